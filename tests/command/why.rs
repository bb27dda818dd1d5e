//! `why`: its inputs, its three outputs, and its refusals.

use crate::common::command::{complains, ends, json};
use crate::common::scratch::Scratch;

const LATE_ACCEPT: &str = "paxos/late-accept-without-the-rule";

#[test]
fn the_text_and_the_picture_state_the_sample_and_the_missing_rule() {
    let svg = Scratch::new("why.svg", b"");
    let text = ends(0, &["why", LATE_ACCEPT, "--svg", svg.path()], None);
    let picture = std::fs::read_to_string(svg.path()).unwrap();
    assert!(picture.starts_with("<svg") && text.contains("a sample, not a proof"));
    let answer = "Without the rule “accept-only-at-promised-ballot”, at step 16, n2 ";
    assert!(text.starts_with(answer) && text.contains("“one-value-chosen” is not violated"));
    for words in [answer, "400 random futures a step", "no new faults"] {
        assert!(text.contains(words) && picture.contains(words), "{words}: {text}");
    }
}

#[test]
fn a_link_of_a_sweep_gives_links_of_a_short_failure_and_of_an_escape() {
    let sweep = ["sweep", "raft", "--without", "session-dedup", "--seeds", "4", "--json"];
    let link = json(&ends(1, &sweep, None))["failures"][0]["link"].take();
    let address = format!("http://127.0.0.1:8080/#{}", link.as_str().unwrap());
    let report = json(&ends(0, &["why", &address, "--futures", "4", "--json"], None));
    let replay =
        |run: &serde_json::Value| ends(0, &["run", "--link", run["link"].as_str().unwrap()], None);
    assert!(report["runs"][0]["length"].as_u64().unwrap() < 20);
    assert!(replay(&report["runs"][0]).contains("exactly-once"));
    assert!(!replay(&report["escape"]).contains("exactly-once"));
}

#[test]
fn bad_input_is_named() {
    for (arguments, expected) in [
        (&["why", "raft/figure-8"][..], "raft/figure-8: this run has no violation"),
        (&["why", "v1.AAAA"], "the link: "),
        (&["why", LATE_ACCEPT, "--futures", "0"], "--futures"),
        (&["why", LATE_ACCEPT, "--escape", "17"], "expected a step from 1 to 16, found 17"),
        (&["why", LATE_ACCEPT, "--svg", "no/such/folder.svg"], "no/such/folder.svg: "),
    ] {
        let message = complains(arguments, b"");
        assert!(message.contains(expected), "{message}");
    }
}
