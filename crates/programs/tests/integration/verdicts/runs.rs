//! Whole runs of `nodes`, and their recordings.

use std::collections::BTreeMap;
use std::process::Command;

use programs::host::{Stop, run};
use programs::settings::Settings;
use programs::trace::{Event, Kind};
use programs::workload::Workload;
use stdx::conclusion::Outcome::{Holds, Inconclusive, Violated};

use super::{ends, objects, recorded};

/// A command line for a program of `cases.py`.
fn case(options: &str, name: &str) -> String {
    let nodes = if options.contains("--node-count") { "" } else { "--node-count 1" };
    let counter = if options.contains("counter") { "counter" } else { "" };
    format!("nodes {nodes} --time-limit 2 -w {options} -- cases.py {name} {counter}")
}

#[test]
fn wrong_programs_fail() {
    let weakest = "txn-rw-register --consistency-models read-uncommitted";
    for (options, name, words) in [
        ("kafka", "loses-all", "acknowledged messages were never seen by a poll"),
        ("kafka", "null-polls", "`poll` of c1 with the `msgs` “null”; expected the form"),
        ("broadcast", "null-messages", "n0 never heard of 0"),
        ("broadcast", "forgets-zero", "n0 never heard of 0"),
        ("g-counter", "text-sum", "with the `value` “\"7\"”; expected the form 7"),
        ("g-counter", "no-sum", "n0 still refuses `read` with error 20"),
        ("g-counter --node-count 3", "stale-counter", "but the acknowledged additions make"),
        ("txn-list-append", "empty-transaction", "of c1 with “[]”; expected the same steps"),
        ("unique-ids --node-count 2", "id-is-msg-id", "both gave the id “1”"),
        ("lin-kv", "text-code", "expected a number such as 11"),
        ("echo", "drops-half", "and got no answer"),
        (weakest, "zero-for-missing", "c1 read 0 from key "),
        ("txn-rw-register", "keeps-nothing", "It involves the transaction of c1 at n0 at "),
        (weakest, "misses-own", "misses its own write: it wrote "),
        ("lin-kv --node-count 3 --availability 0.5", "leader-only", "did not succeed"),
    ] {
        ends(Violated, &case(options, name), words);
    }
}

#[test]
fn a_run_that_shows_nothing_is_no_pass() {
    for (workload, kind) in
        [("broadcast", "broadcast"), ("g-counter", "add"), ("lin-kv", "write"), ("kafka", "send")]
    {
        ends(
            Inconclusive,
            &case(workload, "never-acknowledges"),
            &format!("No `{kind}` succeeded"),
        );
    }
    for (options, name, words) in [
        ("lin-kv", "never-swaps", "No `cas` succeeded"),
        ("g-set --rate 0", "right", "No `add` was sent"),
        (
            "txn-rw-register --consistency-models read-committed",
            "keeps-nothing",
            "No transaction read",
        ),
        ("g-set --nemesis partition", "right", "There was no partition: it takes two nodes"),
        ("echo --nemesis partition", "right", "There was no partition: it takes two nodes"),
        ("g-set --node-count 2 --loss 0.01", "right", "no message between nodes was lost"),
        ("echo --nemesis kill --play /dev/null", "right", "the run had no such fault"),
        ("lin-kv --seeds 1..1", "never-swaps", "seed 1: No `cas` succeeded"),
    ] {
        ends(Inconclusive, &case(options, name), words);
    }
    let silent = "nodes -w echo --node-count 2 --loss 50 --time-limit 1 -- plain.py wordy";
    ends(Inconclusive, silent, "was lost (0 sent)");
}

#[test]
fn right_programs_pass() {
    for (options, name, words) in [
        ("lin-kv --node-count 3", "leader-only", "note: n1 still refuses `read` with error 11"),
        ("lin-kv --consistency-models sequential,causal", "right", "operations are causal"),
        ("lin-kv", "no-code", "operations are linearizable"),
        ("kafka --rate 400", "short-lines", "acknowledged messages, in order"),
        ("echo --nemesis pause,kill --rate 100", "right", "that a fault left without an answer"),
        ("echo --consistency-models causal", "right", "--consistency-model has no effect on echo"),
    ] {
        ends(Holds, &case(options, name), words);
    }
}

#[test]
fn a_fault_happens_though_its_interval_is_as_long_as_the_run() {
    let line = "nodes -w broadcast --node-count 3 --time-limit 10 --nemesis partition \
        --nemesis-interval 10 -- forgetful_broadcast.py";
    ends(Violated, line, "faults injected: 1; messages lost: ");
}

#[test]
fn later_requests_do_not_repair_what_the_last_fault_lost() {
    let options = "g-set --node-count 3 --rate 100";
    ends(Holds, &case(options, "tells-once"), "All 3 nodes hold all");
    let cut = case(&format!("{options} --nemesis partition"), "tells-once");
    assert!(ends(Violated, &cut, "never heard of").contains("at 2000 heal"));
}

#[test]
fn a_partition_that_no_message_met_is_named() {
    let (options, words) = ("echo --node-count 2 --nemesis partition", "sent across a partition");
    ends(Holds, &case(options, "right each"), words);
    assert!(!ends(Holds, &case(options, "right"), "").contains(words));
}

#[test]
fn nodes_that_share_nothing_are_named_where_the_level_allows_it() {
    let options = "txn-rw-register --node-count 2 --consistency-models read-committed";
    ends(Holds, &case(options, "right each"), "the nodes may share nothing");
    assert!(!ends(Holds, &case(options, "right"), "").contains("share nothing"));
}

#[test]
fn messages_are_counted_through_the_quiet_period() {
    let printed = ends(Holds, &case("broadcast --json", "gossips"), "");
    let result = &objects(&printed)[0];
    // One at the start, and five a second for two seconds and ten more.
    assert_eq!(result["messages_between_nodes"], 61);
    assert_eq!(result["msgs_per_op"], 61.0 / result["requests"].as_f64().unwrap());
    assert_eq!(result["stable_latencies"]["0.5"], 0);
}

#[test]
fn each_client_has_one_open_request_and_numbers_its_own() {
    ends(Holds, &case("lin-kv --node-count 3 --record TMP/clients.jsonl", "right"), "");
    let mut clients: BTreeMap<String, (bool, u64)> = BTreeMap::new();
    for event in recorded("clients.jsonl") {
        let Some(name) = event["node"].as_str().filter(|name| name.starts_with('c')) else {
            continue;
        };
        let (waits, count) = clients.entry(name.to_owned()).or_default();
        if event["do"] == "say" {
            *count += 1;
            assert_eq!(event["body"]["msg_id"], *count, "{event}");
        } else {
            assert_eq!(*waits, event["do"] == "return", "{event}");
            *waits = !*waits;
        }
    }
    assert_eq!(clients.len(), 6);
}

#[test]
fn nodes_start_together_and_talk_before_they_are_ready() {
    std::fs::write(concat!(env!("CARGO_TARGET_TMPDIR"), "/all-crash.txt"), "crash n0 n1").unwrap();
    ends(
        Holds,
        "nodes -w echo --node-count 2 --play TMP/all-crash.txt -- plain.py talks",
        "All 2 answers",
    );
}

#[test]
fn a_start_that_fails_is_told_with_its_likely_cause() {
    ends(Violated, "nodes -w echo -- plain.py strict", "pass --real-time");
    ends(Violated, "nodes -w echo -- plain.py refuses", "n0 refused `init`");
    let folder = tempfile::tempdir().unwrap();
    let pipe = folder.path().join("written");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let script = r#"printf '{"body":{"type":"init_ok"}}'; : > "$0"; while read line; do :; done"#;
    let command = vec!["sh".into(), "-c".into(), script.into(), pipe.clone().into()];
    // The host's time for `init` begins only when the program has written its line.
    let mut observe = |event: &Event| {
        if event.kind == Kind::Start {
            std::fs::read(&pipe).unwrap();
        }
    };
    let settings = Settings { start_ms: 2_000, ..Settings::new(Workload::Echo, command) };
    let Some(Stop::Fault(fault)) = run(&settings, &mut observe, &|| false).stop else { panic!() };
    assert!(fault.sentence.contains("last line has no end"), "{fault:?}");
}

#[test]
fn a_long_line_of_a_log_is_cut() {
    let printed = ends(Holds, &case("echo --rate 0 --log-stderr", "long-log"), "xxx…\n");
    assert!(printed.len() < 5_000);
}

#[test]
fn a_recording_ends_as_its_run_did() {
    let options = "txn-rw-register --consistency-models read-committed --record TMP/ends.jsonl";
    for (ending, name, words) in [
        (Holds, "right", "holds: "),
        (Violated, "zero-for-missing", "violated: c1 read 0"),
        (Violated, "empty-transaction", "violated: n0 answered"),
        (Inconclusive, "keeps-nothing", "inconclusive: No transaction read"),
    ] {
        ends(ending, &case(options, name), words);
        ends(ending, "trace TMP/ends.jsonl", words);
        ends(ending, "trace TMP/ends.jsonl --from 1 --to 2", words);
        assert!(recorded("ends.jsonl").last().unwrap()["phrase"]["key"].is_string());
    }
    let cut = "{\"trace\":1,\"nodes\":[\"n0\"]}\n{\"at\":0,\"do\":\"start\",\"node\":\"n0\"}\n{\"text\":\"é";
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/cut.jsonl");
    std::fs::write(file, &cut.as_bytes()[..cut.len() - 1]).unwrap();
    ends(Inconclusive, "trace TMP/cut.jsonl", "start n0\n");
    // The same where the file ends between two lines.
    let lines: Vec<String> = recorded("ends.jsonl")[..9].iter().map(ToString::to_string).collect();
    std::fs::write(file, lines.join("\n")).unwrap();
    ends(Inconclusive, "trace TMP/cut.jsonl", "nothing was checked");
    std::fs::write(file, "a {\"a\":1}\nsent\nb {\"a\":1,\"b\":1}\ngot\n").unwrap();
    ends(Inconclusive, "trace TMP/cut.jsonl", "no known properties");
}

#[test]
fn a_wrong_or_impossible_step_has_its_position() {
    for (steps, words) in [
        ("run 1\ncrash n7\n", "wrong-steps.txt:2:7: there is no n7"),
        ("run 1\n\n  crash $leader\n", "wrong-steps.txt:3:3: nobody is called $leader"),
    ] {
        std::fs::write(concat!(env!("CARGO_TARGET_TMPDIR"), "/wrong-steps.txt"), steps).unwrap();
        let error = super::command(&case("echo --play TMP/wrong-steps.txt", "right")).unwrap_err();
        assert!(error.contains(words), "{error}");
    }
}
