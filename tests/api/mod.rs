//! The module `api`, as a program uses it.

mod own_protocol;
mod register;

use consensus_playground::api::{ErrorKind, Run, SearchEnd, Verdict, check_history};
use consensus_playground::scenario::link::{Link, Recorded, encode};
use consensus_playground::scenario::text;

const ELECTED: &str = "protocol raft\nnodes 3\nrun 400\nexpect leader n2";

#[test]
fn steps_give_the_run_that_a_scenario_of_them_gives() {
    let steps = "crash n2\n\n# The others elect a leader.\nrun 1000\ninvoke A put x 1\nrun 1000";
    let mut run = Run::parse(ELECTED).unwrap();
    assert_eq!(run.node("n2").unwrap().role, "leader");
    run.step(steps).unwrap();
    let whole = Run::parse(&format!("{ELECTED}\n{steps}")).unwrap();
    assert_eq!((run.text(), run.actions(), run.now_ms()), (whole.text(), whole.actions(), 2_400));
    assert!(run.violations().is_empty() && run.node("n4").is_none());
}

#[test]
fn a_failed_step_says_where_and_changes_nothing() {
    let mut run = Run::parse(ELECTED).unwrap();
    let before = (run.text(), run.actions());
    for (step, kind, start) in [
        ("crash n9", ErrorKind::Scenario, "line 2, column 7: there is no n9"),
        ("explode", ErrorKind::Scenario, "line 2, column 1: “explode” is no step; expected note"),
        ("restart n1", ErrorKind::Step, "line 2: `restart n1` is impossible: "),
        ("expect leader n3", ErrorKind::Expectation, "line 2: `expect leader n3` is false: "),
    ] {
        let error = run.step(&format!("run 100\n{step}")).unwrap_err();
        assert_eq!((error.kind(), error.line()), (kind, Some(2)));
        assert!(error.to_string().starts_with(start), "{error}");
        assert_eq!((run.text(), run.actions()), before);
        let parsed = Run::parse(&format!("{ELECTED}\n{step}")).unwrap_err();
        assert_eq!(
            (parsed.kind(), parsed.line(), parsed.column()),
            (kind, Some(5), error.column())
        );
    }
}

#[test]
fn a_step_that_no_scenario_could_hold_is_refused() {
    let mut random = Run::parse("protocol raft\npace at-random").unwrap();
    assert!(random.step("run 10").unwrap_err().to_string().contains("no time passes"));
    let error = random.step(&"note a\n".repeat(10_001)).unwrap_err();
    assert_eq!((error.kind(), error.line()), (ErrorKind::Scenario, Some(10_001)));
}

#[test]
fn a_link_replays_the_run() {
    let run = Run::built_in("raft/figure-8").unwrap();
    let opened =
        Run::from_link(&format!("https://playground.example/#{}", run.link().unwrap())).unwrap();
    assert_eq!((opened.transcript(), opened.warnings()), (run.transcript(), &[][..]));
    assert_eq!(Run::from_link("v1.AAAA").unwrap_err().kind(), ErrorKind::Link);
    assert!(
        Run::built_in("raft/figure-9")
            .unwrap_err()
            .to_string()
            .contains("“raft/figure-9”; expected")
    );
}

#[test]
fn a_link_opens_with_warnings_if_its_run_has_changed() {
    let scenario = text::parse("protocol raft\nrun 10\nexpect leader n1").unwrap();
    let recorded = Some(Recorded { fingerprint: 1, actions: 1, digests: vec![0] });
    let run = Run::from_link(&encode(&Link { scenario, recorded })).unwrap();
    let [expectation, divergence] = run.warnings() else { panic!("{:?}", run.warnings()) };
    assert!(
        expectation.starts_with("`expect leader n1` is false") && divergence.contains("differs")
    );
}

#[test]
fn a_search_finds_exhausts_or_reaches_its_limit() {
    let run = Run::parse("protocol paxos\nwithout durable-promise").unwrap();
    let search = run.explore().budget("operations=1,crashes=1,timers=1");
    assert_eq!(search.clone().max_states(5).finish().unwrap().end(), SearchEnd::LimitReached);
    assert_eq!(search.clone().budget("operations=1").finish().unwrap().end(), SearchEnd::Exhausted);
    let result = search.finish().unwrap();
    let opened = Run::from_link(&result.counterexample().unwrap().link().unwrap()).unwrap();
    assert_eq!(Some(opened.violations()[0].invariant.as_str()), result.violated());
    let error = run.explore().budget("storms=1").finish().unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Search);
    assert!(error.to_string().starts_with("budget: expected "), "{error}");
}

#[test]
fn a_sweep_keeps_the_rules_of_the_scenario() {
    assert!(Run::parse("protocol raft").unwrap().sweep([1]).unwrap().failures.is_empty());
    let swept =
        Run::parse("protocol raft\nwithout election-needs-majority").unwrap().sweep(1..=3).unwrap();
    let (seed, found) = &swept.failures[0];
    assert!(found.run().text().contains(&format!("seed {seed}")));
    assert!(!Run::from_link(&found.link().unwrap()).unwrap().violations().is_empty());
}

#[test]
fn a_history_is_checked_against_models_and_isolation_levels() {
    let stale = include_str!("../stored/files/stale.jsonl");
    let verdict = check_history(stale, "linearizable").unwrap();
    assert!(matches!(&verdict, Verdict::Violated { lines, .. } if lines == &[1, 2]), "{verdict:?}");
    assert_eq!(check_history(stale, "sequential"), Ok(Verdict::Holds));
    let write_skew = include_str!("../history_files/write-skew.edn");
    assert_eq!(check_history(write_skew, "read-atomic"), Ok(Verdict::Holds));
    assert!(matches!(check_history(write_skew, "repeatable-read"), Ok(Verdict::Violated { .. })));
    assert!(matches!(check_history(stale, "repeatable-read"), Ok(Verdict::Undecided { .. })));

    let error = check_history(&format!("{stale}{{\"client\":"), "causal").unwrap_err();
    assert_eq!((error.kind(), error.line()), (ErrorKind::History, Some(3)));
    for nothing in ["", "\n \n", "[]", "no history"] {
        let verdict = check_history(nothing, "linearizable");
        assert!(verdict.is_err(), "{nothing:?}: {verdict:?}");
    }
    let error = check_history(stale, "luck").unwrap_err().to_string();
    assert!(
        error.contains("“luck”; expected one of: linearizable, ") && error.contains("read-atomic")
    );
}
