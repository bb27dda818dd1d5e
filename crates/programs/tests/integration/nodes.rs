//! Programs on the stage: correct ones hold, and each planted mistake is told in the right words.
//!
//! Most of these programs run on simulated time, so the speed of this machine does not matter.
#![cfg(unix)]

use std::cell::Cell;
use std::ffi::OsString;
use std::io::Write;
use std::process::Command;

use programs::host::{Fault, Report, Stop, run};
use programs::settings::Settings;
use programs::steps;
use programs::trace::{Event, Kind};
use programs::workload::Workload;

use crate::python::{folder, program as python};

fn javascript(file: &str) -> Vec<OsString> {
    vec!["node".into(), folder("../../examples/nodes/javascript").join(file).into()]
}

/// Only a program that hangs takes so long.
const HANG_MS: u64 = 300_000;

fn settings(workload: Workload, command: Vec<OsString>) -> Settings {
    Settings {
        duration_ms: 3_000,
        recovery_ms: 3_000,
        start_ms: HANG_MS,
        ..Settings::new(workload, command)
    }
}

/// Without the host's clock. Clients wait for each answer, however busy the machine is.
fn in_real_time(settings: Settings) -> Settings {
    Settings { offers_clock: false, patience_ms: HANG_MS, recovery_ms: 10_000, ..settings }
}

fn played(mut settings: Settings, text: &str) -> Report {
    settings.steps = steps::parse(text, settings.workload, settings.nodes).unwrap();
    run(&settings, &mut |_| {}, &|| false)
}

/// Fails unless all held, in these words.
fn holds(report: &Report, words: &str) {
    assert_eq!(report.stop, None);
    let verdict = report.verdict.as_ref().unwrap();
    assert_eq!(verdict.holds, Some(true), "{:?}", verdict.sentences);
    assert!(verdict.sentences[0].contains(words), "{:?}", verdict.sentences);
    assert!(report.is_repeatable);
}

/// Fails unless the verdict is that something broke, in these words.
fn breaks(report: &Report, words: &[&str]) {
    assert_eq!(report.stop, None);
    let verdict = report.verdict.as_ref().unwrap();
    assert_eq!(verdict.holds, Some(false), "{:?}", verdict.sentences);
    for words in words {
        assert!(verdict.sentences[0].contains(words), "{:?}", verdict.sentences);
    }
}

/// While n0 is cut off, it is told something.
const TOLD_ALONE: &str = "partition n0\ninvoke c9 broadcast 777 to n0\nrun 500\nheal";

/// The leader and one other are cut off, and it is asked to write. Who that is shows in its messages.
const TWO_OF_FIVE: &str = "
until message $leader->$friend append_entries
invoke c1 write x 1 to $leader
until reply c1
partition $leader $friend
invoke c1 write x 2 to $leader
until reply c1
until message $next->$third append_entries
run 500
invoke c2 read x to $next
until reply c2
";

#[test]
fn correct_programs_hold() {
    holds(
        &played(settings(Workload::Echo, python("echo.py")), ""),
        "answers repeat their requests",
    );
    holds(&played(settings(Workload::Echo, javascript("echo.mjs")), ""), "answers repeat");
    for command in [python("broadcast.py"), javascript("broadcast.mjs")] {
        let report = played(settings(Workload::Broadcast, command), TOLD_ALONE);
        holds(&report, "all 5 nodes hold all");
    }
}

#[test]
#[ignore = "large"]
fn every_workload_tells_shared_state_from_what_each_keeps_alone() {
    for workload in Workload::ALL.iter().copied() {
        let mut central =
            Settings { nodes: 2, duration_ms: 2_000, ..settings(workload, python("central.py")) };
        central.command.extend(workload.name().ends_with("counter").then(|| "counter".into()));
        holds(&played(central.clone(), ""), "");
        let mut each = central;
        each.command.push("each".into());
        let verdict = played(each, "").verdict.unwrap();
        assert_eq!(verdict.holds, Some(workload == Workload::Echo), "{workload:?}: {verdict:?}");
    }
}

#[test]
fn a_broadcast_that_forgets_after_a_partition_is_caught() {
    let report =
        played(settings(Workload::Broadcast, python("forgetful_broadcast.py")), TOLD_ALONE);
    breaks(
        &report,
        &["n1, n2, n3 and n4 never heard of 777, which n0 had acknowledged", "only n0 has it"],
    );
}

#[test]
fn a_counter_that_loses_an_increment_is_caught() {
    let counter = Settings { rate: 0, ..settings(Workload::GCounter, python("losing_counter.py")) };
    let report = played(
        counter,
        "invoke c1 add 1 to n0\ninvoke c2 add 1 to n1\nuntil reply c1\nuntil reply c2",
    );
    breaks(&report, &["n0 counts 1, but the acknowledged additions make 2."]);
}

#[test]
fn ids_that_repeat_are_caught() {
    let report = played(settings(Workload::UniqueIds, python("repeated_ids.py")), "");
    breaks(&report, &["both gave the id “0”"]);
}

#[test]
fn a_raft_that_acknowledges_with_two_of_five_is_caught() {
    let raft =
        |file| Settings { rate: 0, duration_ms: 0, ..settings(Workload::LinKv, python(file)) };
    breaks(&played(raft("hasty_raft.py"), TWO_OF_FIVE), &["not linearizable", "read"]);
    holds(&played(raft("raft.py"), TWO_OF_FIVE), "operations are linearizable");
}

/// All nodes are killed at once, after a write that was acknowledged.
const ALL_CRASH: &str = "
run 1500
invoke c1 write x 1
until reply c1
crash n0 n1 n2
";

#[test]
fn what_is_in_a_nodes_folder_survives_a_crash() {
    let raft = Settings {
        nodes: 3,
        rate: 0,
        duration_ms: 0,
        ..settings(Workload::LinKv, python("raft.py"))
    };
    holds(&played(raft.clone(), ALL_CRASH), "4 operations are linearizable");
    let lost = format!("{ALL_CRASH}lose-disk n0 n1 n2");
    breaks(&played(raft, &lost), &["read x=nil after client c1 had already written x=1"]);
}

#[test]
#[ignore = "large"]
fn a_raft_survives_crashes_and_lost_messages_the_same_way_each_time() {
    survives_faults_the_same_way_each_time(python("raft.py"));
}

fn survives_faults_the_same_way_each_time(raft: Vec<OsString>) {
    let settings = Settings { loss_permille: 50, ..settings(Workload::LinKv, raft) };
    let text = "at 800 crash n0 n1\nat 1200 restart n0 n1\nat 1800 pause n2\nat 2500 resume n2";
    let once = || {
        let mut events: Vec<Event> = Vec::new();
        let steps = steps::parse(text, settings.workload, settings.nodes).unwrap();
        let report = run(
            &Settings { steps, ..settings.clone() },
            &mut |event| events.push(event.clone()),
            &|| false,
        );
        holds(&report, "are linearizable");
        events
    };
    let (one, other) = (once(), once());
    assert!(one.len() > 500);
    assert!(one == other, "{:?}", one.iter().zip(&other).find(|(one, other)| one != other));
}

/// The mistake that ends an echo run of the program that does this.
fn mistake(what: &str) -> Fault {
    let mut command = python("faulty.py");
    command.push(what.into());
    match played(Settings { patience_ms: HANG_MS, ..settings(Workload::Echo, command) }, "").stop {
        Some(Stop::Fault(fault)) => fault,
        other => panic!("{what}: {other:?}"),
    }
}

#[test]
fn what_no_node_may_do_is_told_at_once() {
    for (what, words) in [
        ("exits", "n0 ended with exit code 3"),
        (
            "prints",
            "n0 wrote a line that is no JSON: “got a message”; standard output is for messages",
        ),
        (
            "strays",
            "n0 sent `echo` to “n7”, which does not exist; expected n0, a client such as c1",
        ),
        ("forges", "n0 sent `echo_ok` with the `src` “n1”; expected “n0”"),
        ("mistypes", "n0 answered `echo` with `echo`; expected `echo_ok` or `error`"),
        ("omits", "n0 answered `echo` without `echo`"),
    ] {
        let fault = mistake(what);
        assert!(fault.sentence.contains(words), "{what}: {fault:?}");
        assert_eq!(fault.log, if what == "exits" { vec!["the last words"] } else { vec![] });
    }
}

#[test]
fn an_end_is_seen_though_something_holds_the_output_open() {
    let command = ["sh", "-c", "sleep 600 & exit 4"].map(Into::into).to_vec();
    let Some(Stop::Fault(fault)) = played(settings(Workload::Echo, command), "").stop else {
        panic!()
    };
    assert_eq!(fault.sentence, "n0 ended with exit code 4");
}

#[test]
fn what_is_strange_is_remarked() {
    for (what, words) in [
        ("forges", "n0 speaks under the name of n1"),
        ("mutters", "a message without `in_reply_to`"),
        ("lags", "in time; if it should have, check that it flushes"),
    ] {
        let mut command = python("faulty.py");
        command.push(what.into());
        let (mut remarks, is_remarked) = (Vec::new(), Cell::new(false));
        let settings = Settings {
            nodes: 2,
            patience_ms: 50,
            recovery_ms: 0,
            duration_ms: HANG_MS,
            ..settings(Workload::Echo, command)
        };
        let mut observe = |event: &Event| {
            if event.kind == Kind::Remark {
                remarks.extend(event.text.clone());
                is_remarked.set(remarks.iter().any(|remark: &String| remark.contains(words)));
            }
        };
        run(&settings, &mut observe, &|| is_remarked.get());
        assert!(is_remarked.get(), "{remarks:?}");
    }
}

#[test]
fn a_program_that_keeps_back_its_answer_is_told_the_likely_cause() {
    let silent = settings(Workload::Echo, python("silent.py"));
    let Some(Stop::Fault(fault)) = played(Settings { start_ms: 200, ..silent }, "").stop else {
        panic!()
    };
    assert!(
        fault.sentence.contains("within 0.2 s. It has written nothing: does it flush"),
        "{fault:?}"
    );
}

#[test]
#[ignore = "large"]
fn programs_without_the_hosts_clock_run_in_real_time() {
    let broadcast = settings(Workload::Broadcast, python("broadcast.py"));
    let report = played(Settings { duration_ms: 300, ..in_real_time(broadcast) }, TOLD_ALONE);
    assert_eq!(report.verdict.unwrap().holds, Some(true));
    assert!(!report.is_repeatable);
}

#[test]
fn what_cannot_be_started_is_bad_input() {
    let report = played(settings(Workload::Echo, vec!["/no/such/program".into()]), "");
    let Some(Stop::Input(why)) = report.stop else { panic!("{:?}", report.stop) };
    assert!(why.starts_with("/no/such/program cannot be started: "), "{why}");
}

/// Checks the three examples of one language: through faults, with the host's clock and without it.
fn examples_hold(program: impl Fn(&str) -> Vec<OsString>) {
    holds(&played(settings(Workload::Echo, program("echo")), ""), "answers repeat");
    let broadcast = settings(Workload::Broadcast, program("broadcast"));
    holds(&played(broadcast.clone(), TOLD_ALONE), "all 5 nodes hold all");
    let real = played(Settings { duration_ms: 0, ..in_real_time(broadcast) }, TOLD_ALONE);
    assert_eq!(real.verdict.unwrap().holds, Some(true));
    let raft = Settings { rate: 0, duration_ms: 0, ..settings(Workload::LinKv, program("raft")) };
    holds(&played(raft.clone(), TWO_OF_FIVE), "operations are linearizable");
    holds(&played(Settings { nodes: 3, ..raft }, ALL_CRASH), "4 operations are linearizable");
    survives_faults_the_same_way_each_time(program("raft"));
}

#[test]
#[ignore = "large"]
fn the_examples_in_rust_hold() {
    // With these options their dependencies are those that the tests were built with.
    let options = "build --workspace --exclude xtask --locked --profile test --message-format json \
        --example echo --example broadcast --example raft";
    let built = Command::new(env!("CARGO")).args(options.split(' ')).output().unwrap();
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    let lines = String::from_utf8(built.stdout).unwrap();
    let artifacts: Vec<serde_json::Value> = lines.lines().flat_map(str::parse).collect();
    examples_hold(|name| {
        let mut own = artifacts.iter().filter(|artifact| artifact["target"]["name"] == name);
        vec![own.find_map(|artifact| artifact["executable"].as_str()).unwrap().into()]
    });
}

#[test]
#[ignore = "large"]
fn the_examples_in_go_hold() {
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/go/");
    let mut go = Command::new("go");
    go.args(["build", "-buildvcs=false", "-o", out, "./..."]);
    let Ok(built) = go.current_dir(folder("../../examples/nodes/go")).output() else {
        // The harness would hide the output of `eprintln!`.
        return std::io::stderr().write_all(b"skipped: the examples in Go need `go`\n").unwrap();
    };
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    examples_hold(|name| vec![format!("{out}{name}").into()]);
}

#[test]
fn a_log_without_end_is_stopped() {
    let command = ["sh", "-c", "yes >&2"].map(Into::into).to_vec();
    let flood = settings(Workload::Echo, command);
    let Some(Stop::Fault(fault)) = played(flood, "").stop else { panic!() };
    assert_eq!(fault.sentence, "n0 wrote more than 1000000 lines for one message");
}
