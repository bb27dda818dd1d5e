//! A few cases of each native layer, quick enough for an unoptimised build. `cargo xtask test` builds the
//! command first, and runs these tests.

#[allow(dead_code)] // The benchmarks generate more kinds.
#[path = "../benches/history/mod.rs"]
mod history;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use consensus_playground::api::{Run, Verdict, check_history};
use consensus_playground::explore::spec::{ModelSpace, TwoPhaseCommitModel};
use consensus_playground::explore::{Breadth, Limits, Progress};
use consensus_playground::scenario::{presets, text, transcript};

/// The protocols that the playground began with. Each of their rules has a scenario that breaks without it.
const FIRST_PROTOCOLS: [&str; 5] =
    ["raft", "paxos", "primary_backup", "quorum", "two_phase_commit"];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn is_first(id: &str) -> bool {
    FIRST_PROTOCOLS.iter().any(|protocol| id.split('/').next() == Some(protocol))
}

fn assert_golden(presets: impl Iterator<Item = presets::Preset>) {
    let mut count = 0;
    for presets::Preset { id, text } in presets {
        let report = transcript::report(&text::parse(text).unwrap());
        assert_eq!(report.failures, [""; 0], "{id}");
        let golden = fs::read_to_string(root().join(format!("tests/golden/{id}.txt"))).unwrap();
        for (number, (found, expected)) in
            (1..).zip(report.lines.join("\n").lines().zip(golden.lines()))
        {
            assert_eq!(found, expected, "tests/golden/{id}.txt:{number}");
        }
        assert_eq!(report.lines.join("\n") + "\n", golden, "{id}");
        count += 1;
    }
    assert!(count > 50, "{count} scenarios");
}

#[test]
fn every_scenario_of_the_first_protocols_has_its_transcript() {
    assert_golden(presets::all().into_iter().filter(|preset| is_first(preset.id)));
}

#[test]
fn a_sample_of_the_other_scenarios_has_its_transcripts() {
    assert_golden(presets::all().into_iter().filter(|preset| !is_first(preset.id)).step_by(5));
}

#[test]
fn a_printed_scenario_reads_back_unchanged() {
    for presets::Preset { id, text } in presets::all().into_iter().filter(|it| is_first(it.id)) {
        let scenario = text::parse(text).unwrap();
        assert!(text::parse(&text::print(&scenario)).unwrap() == scenario, "{id}");
    }
}

#[test]
fn a_cut_link_stays_cut_until_it_is_healed() {
    let delivers = |faults, receiver| {
        let mut run = Run::parse("protocol raft\nnodes 3\nwithout pre-vote").unwrap();
        run.step(&format!("timeout n1 election\n{faults}")).unwrap();
        run.step(&format!("deliver n1->{receiver}")).is_ok()
    };
    for (faults, expected) in [
        ("cut n2->n1", [true, true]),
        ("cut n1->n2\ncut n1->n3", [false, false]),
        ("partition n1\nheal n1->n2", [true, false]),
        ("partition n1\nheal", [true, true]),
    ] {
        assert_eq!(["n2", "n3"].map(|receiver| delivers(faults, receiver)), expected, "{faults}");
    }
}

#[test]
fn a_sample_of_the_stored_links_replays() {
    let mut files = Vec::from_iter(fs::read_dir(root().join("tests/stored/links/runs")).unwrap());
    files.sort_by_key(|file| file.as_ref().unwrap().path());
    let texts = files.into_iter().map(|file| fs::read_to_string(file.unwrap().path()).unwrap());
    let links = String::from_iter(texts);
    assert!(links.lines().count() > 500);
    for line in links.lines().step_by(23) {
        let (name, link) = line.split_once('\t').unwrap();
        let run = Run::from_link(link).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(run.warnings(), [""; 0], "{name}");
    }
}

#[test]
fn the_first_protocols_survive_random_faults() {
    for protocol in FIRST_PROTOCOLS {
        let sweep = Run::parse(&format!("protocol {protocol}")).unwrap().sweep(1..=2).unwrap();
        assert!(sweep.failures.is_empty(), "{protocol}: {:?}", sweep.failures);
    }
}

#[test]
fn a_search_finds_a_counterexample_or_ends_with_a_pass() {
    let search =
        |header, budget| Run::parse(header).unwrap().explore().budget(budget).finish().unwrap();
    let broken =
        search("protocol paxos\nwithout durable-promise", "operations=1,crashes=1,timers=1");
    let link = broken.counterexample().expect("a counterexample").link().unwrap();
    assert!(!Run::from_link(&link).unwrap().violations().is_empty());
    assert!(search("protocol paxos", "operations=1").holds());
}

#[test]
fn a_depth_limit_admits_a_counterexample_of_exactly_that_length() {
    let run = Run::parse("protocol raft\nnodes 3\nwithout vote-once-per-term pre-vote").unwrap();
    let length_within = |depth: u64| {
        let search = run.explore().budget("timers=2").option("depth", &depth.to_string());
        search.finish().unwrap().counterexample().map(|found| found.run().actions())
    };
    let length = length_within(20).expect("a counterexample");
    assert_eq!([length, length - 1].map(length_within), [Some(length), None]);
}

#[test]
fn every_search_order_finds_a_counterexample_that_replays() {
    let run = Run::parse("protocol raft\nnodes 3\nwithout vote-once-per-term pre-vote").unwrap();
    for order in ["depth", "deepening", "guided", "random", "swarm"] {
        let search = run.explore().budget("timers=2").option("search", order).max_states(20_000);
        let result = search.option("depth", "8").finish().unwrap();
        assert!(!result.counterexample().expect(order).run().violations().is_empty(), "{order}");
    }
}

#[test]
fn a_search_visits_the_published_number_of_states() {
    let model = ModelSpace(Box::new(TwoPhaseCommitModel::new(3).unwrap()));
    let mut search = Breadth::new(model, Limits::default());
    while search.advance(100) == Progress::Running {}
    assert_eq!((search.counts().distinct, search.counts().generated), (288, 1_146));
}

#[test]
fn histories_of_correct_stores_hold() {
    let shape = history::Shape { operations: 120, clients: 4, keys: 4, seed: 1 };
    for (text, model) in [
        (history::register(shape), "linearizable"),
        (history::key_value(shape), "linearizable"),
        (history::queue(shape), "linearizable"),
        (history::transactions(shape, true), "serializable"),
    ] {
        assert_eq!(check_history(&text, model).unwrap(), Verdict::Holds, "{text}");
    }
}

#[test]
fn a_stale_read_is_not_linearizable() {
    let verdict = |found| {
        let write = r#"{"client":1,"call":0,"return":1,"do":"write","value":"1"}"#;
        let read = format!(r#"{{"client":2,"call":2,"return":3,"do":"read","found":{found}}}"#);
        check_history(&format!("{write}\n{read}"), "linearizable").unwrap()
    };
    assert_eq!(verdict(r#""1""#), Verdict::Holds);
    assert!(matches!(verdict("null"), Verdict::Violated { .. }));
}

#[test]
fn each_main_command_ends_with_its_verdict() {
    let binary = std::env::var_os("PLAYGROUND_BINARY").expect("run `cargo xtask test`");
    for (line, status, words) in [
        ("run raft/figure-8", 0, "holds: "),
        ("run tests/stored/files/unmet.txt", 1, "unmet.txt:3"),
        ("run raft/figure-8 --set no-such=1", 2, "no-such"),
        ("check tests/stored/files/unmet.txt", 1, "violated: "),
        ("history tests/stored/files/stale.csv", 1, "violated: "),
        ("sql tests/stored/files/orders.sql --level postgresql/read-committed", 0, "13.50"),
        ("explore tests/stored/files/design.py", 1, "violated: "),
        ("why paxos/late-accept-without-the-rule", 0, "one-value-chosen"),
        ("run no/such-scenario", 2, "error:"),
    ] {
        let output =
            Command::new(&binary).args(line.split(' ')).current_dir(root()).output().unwrap();
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(status), "{line}: {printed}");
        assert!(printed.contains(words), "{line}: {printed}");
    }
}
