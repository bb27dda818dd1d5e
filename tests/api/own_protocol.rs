//! A program runs, explores and sweeps its own protocol.

use consensus_playground::api::{Error, ErrorKind, Run, SearchEnd, Verdict};

use crate::api::register::Register;

fn open(lines: &str) -> Result<Run, Error> {
    Run::parse_with::<Register>(&format!("protocol register\n{lines}"))
}

#[test]
fn it_runs_by_header_lines_and_steps() {
    let mut run =
        open("nodes 3\ndisk n3 0\ninvoke A put x 1 to n2\nrun 200\nexpect reply A ok").unwrap();
    run.step("crash n3\nrestart n3\nexpect n3 value x 1").unwrap();
    assert_eq!(run.node("n2").unwrap().period, 1);
    assert!(matches!(run.check_history("linearizable"), Ok(Verdict::Undecided { .. })));
    assert!(run.step("expect history linearizable").is_err(), "a write alone is no evidence");
    run.step("invoke A get x to n2\nrun 200\nexpect history linearizable").unwrap();
    assert_eq!(run.check_history("linearizable"), Ok(Verdict::Holds));
    assert_eq!(run.check_history("eventual"), Ok(Verdict::Holds));
    assert!(run.transcript().contains("sends version 1 to n2 n3"), "{}", run.transcript());
    assert_eq!(Run::parse_with::<Register>(&run.text()).unwrap().transcript(), run.transcript());
}

#[test]
fn with_all_rules_a_search_is_exhausted() {
    let run = open("").unwrap();
    let search = run.explore().budget("operations=3,crashes=1");
    let result = search
        .option("property", "invariants")
        .option("property", "linearizable")
        .finish()
        .unwrap();
    assert_eq!((result.end(), result.undecided_histories()), (SearchEnd::Exhausted, 0));
    assert!(result.states() > 100 && result.counterexample().is_none(), "{result:?}");
}

#[test]
fn a_violated_invariant_has_a_counterexample_that_replays() {
    let result =
        open("without ignore-old").unwrap().explore().budget("operations=2").finish().unwrap();
    assert_eq!((result.end(), result.violated()), (SearchEnd::Found, Some("versions-grow")));
    let found = result.counterexample().unwrap();
    assert_eq!(found.reason(), "n2 went from version 2 back to 1.");
    let text = found.run().text();
    assert!(text.ends_with("expect violated versions-grow\n"), "{text}");
    let replayed = Run::parse_with::<Register>(&text).unwrap();
    assert_eq!(replayed.violations(), found.run().violations());
    assert_eq!(replayed.violations()[0].action, replayed.actions());
    let mended = Run::parse_with::<Register>(&text.replace("without ignore-old\n", ""));
    assert_eq!(mended.unwrap_err().kind(), ErrorKind::Expectation);
}

#[test]
fn a_stale_read_is_found_by_a_consistency_model() {
    let run = open("without read-at-primary").unwrap();
    let result =
        run.explore().budget("operations=2").option("property", "linearizable").finish().unwrap();
    let replayed =
        Run::parse_with::<Register>(&result.counterexample().unwrap().run().text()).unwrap();
    assert!(matches!(replayed.check_history("linearizable"), Ok(Verdict::Violated { .. })));
}

#[test]
fn a_sweep_passes_with_all_rules_and_fails_without_one() {
    let passed = open("").unwrap().sweep(1..=3).unwrap();
    assert!(passed.failures.is_empty() && passed.answered > 50, "{passed:?}");
    assert_eq!((passed.checked_histories, passed.undecided_histories), (6, 0));
    let failed = open("without read-at-primary").unwrap().sweep(1..=3).unwrap();
    let (_, found) = &failed.failures[0];
    assert!(found.reason().starts_with("not linearizable"), "{}", found.reason());
    let replayed = Run::parse_with::<Register>(&found.run().text()).unwrap();
    assert!(matches!(replayed.check_history("linearizable"), Ok(Verdict::Violated { .. })));
}

#[test]
fn a_link_is_refused_with_the_reason() {
    let error = open("run 10").unwrap().link().unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Link);
    assert!(
        error.to_string().contains("“register” has no link, because the page cannot load"),
        "{error}"
    );
}

#[test]
fn the_protocol_says_whether_it_is_randomised() {
    let is_randomised = |run: Run| run.explore().max_states(1).finish().unwrap().is_randomised();
    assert!(!is_randomised(open("").unwrap()));
    assert!(is_randomised(Run::parse_with::<Register<1>>("protocol random_register").unwrap()));
    assert!(is_randomised(Run::parse("protocol gossip\nnodes 3").unwrap()));
    assert!(!is_randomised(Run::parse("protocol gossip\nnodes 2").unwrap()));
}

#[test]
fn a_wrong_scenario_is_refused_at_its_line() {
    let other = Run::parse_with::<Register>("\nprotocol raft");
    for (result, line, part) in [
        (other, 2, "register"),
        (open("nodes 1"), 2, "one node has no copy"),
        (open("disk n1 new"), 2, "expected a version"),
        (open("without pre-vote"), 2, "read-at-primary"),
        (open("run 1\nprogram\nx = 1"), 3, "program"),
    ] {
        let error = result.unwrap_err();
        assert_eq!((error.kind(), error.line()), (ErrorKind::Scenario, Some(line)), "{error}");
        assert!(error.to_string().contains(part), "{error}");
    }
}

#[test]
fn a_descriptor_that_cannot_be_used_is_refused() {
    for (result, part) in [
        (Run::parse_with::<Register<2>>(""), "“raft”: a built-in protocol has this id"),
        (Run::parse_with::<Register<3>>(""), "expected one word"),
        (Run::parse_with::<Register<4>>(""), "nodes_default is 6 and nodes_range is (1, 5)"),
        (Run::parse_with::<Register<5>>(""), "“same” is twice among its rules"),
        (Run::parse_with::<Register<6>>(""), "it has 65 rules; expected at most 64"),
    ] {
        let error = result.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Protocol);
        assert!(error.to_string().contains(part), "{error}");
    }
}
