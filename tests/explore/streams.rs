//! `cluster(ordered="stream")`: a link loses only a suffix.

use consensus_playground::experiments::sweep::sweep_seed_of;
use consensus_playground::scenario::{Scenario, text, transcript};
use consensus_playground::timeline::Timeline;

use crate::explore::designs::{search, verdicts};

const ENTRIES: &str = "disk(sent=0, last=0)
def action_emit():
  if me == 0 and my.sent < 3:
    my.sent += 1
    send(1, Entry(my.sent))
def on_Entry(sender, n):
  assert n == my.last + 1, 'a gap'
  my.last = n\n";

const RETRANSMITTING: &str =
    "cluster(nodes=2, ordered='stream')\nbudget(drops=1, timers=1)\nmemory(done=False)
def on_start():\n  if me == 0: timeout_t()
def timeout_t():\n  send(1, Entry())\n  $
def on_Entry(sender): my.done = True\ndef eventually_done(nodes): return nodes[1].done";

fn scenario(steps: &str, source: &str) -> Scenario {
    text::parse(&format!("protocol written\n{steps}\nprogram\n{source}")).unwrap()
}

#[test]
fn a_gap_needs_a_new_connection() {
    for (assumptions, budget, verdict) in [
        ("", "drops=1", "violated"),
        ("crash_loses_messages=True, restarts=False", "crashes=1", "holds"),
        ("crash_loses_messages=True, may_crash=[0]", "crashes=1", "violated"),
        ("may_crash=[0]", "crashes=1, drops=1", "violated"),
        ("", "cuts=1", "violated"),
    ] {
        let source =
            format!("cluster(nodes=2, ordered=$, {assumptions})\nbudget({budget})\n{ENTRIES}");
        verdicts(&source, &[("True", "violated"), ("'stream'", verdict)]);
    }
}

#[test]
fn earlier_messages_arrive_and_later_ones_are_lost() {
    let source = format!(
        "cluster(nodes=2, ordered='stream')\nbudget(drops=1)\n{}
def always_so(nodes, messages): return nodes[0].sent < 3 or [m.n for m in messages] != $",
        ENTRIES
            .replace("def action_emit():\n  if", "def on_start():\n  while")
            .replace("assert n ==", "n ==")
    );
    verdicts(&source, &[("[1]", "violated"), ("[1, 3]", "holds")]);
    let report = search(&source.replace('$', "0"), "").report;
    assert!(report.assumptions.iter().any(|it| it.as_str().contains("is a stream")));
}

#[test]
fn the_end_of_faults_reopens_a_connection() {
    verdicts(RETRANSMITTING, &[("set_timer('t', 50)", "holds"), ("pass", "violated")]);
    let source = format!(
        "cluster(nodes=2, ordered='stream')\nbudget(drops=1)\n{ENTRIES}
def eventually_always_sent(nodes): return nodes[0].sent == 3"
    );
    assert!(search(&source, "").caveat("beyond-budget").text.as_str().contains("reconnects"));
}

#[test]
fn a_liveness_property_does_not_change_the_network() {
    let source = format!("cluster(nodes=2, ordered='stream')\nbudget(drops=1)\n{ENTRIES}$");
    verdicts(
        &source,
        &[("", "violated"), ("def eventually_so(nodes): return nodes[0].sent == 3", "violated")],
    );
}

#[test]
fn the_verdict_says_that_an_old_connection_never_overtakes() {
    let source = "cluster(nodes=2, ordered=$, may_crash=[0])\nbudget(crashes=1)\nmemory(v=0)
def on_start():\n  if me == 0: send(1, Put(2 if is_restart() else 1))
def on_Put(sender, v):\n  assert v > my.v\n  my.v = v";
    let stream = search(&source.replace('$', "'stream'"), "").conclusion;
    assert!(stream.holds() && stream.to_string().contains("old connection"), "{stream}");
    verdicts(source, &[("False", "violated")]);
}

#[test]
fn a_sweep_keeps_to_streams() {
    let fails = |source: &str| {
        (1..6)
            .any(|seed| sweep_seed_of(&scenario("", source), seed, &[]).unwrap().failure.is_some())
    };
    assert!(fails(&format!("cluster(nodes=2, ordered=True)\nbudget(drops=1)\n{ENTRIES}")));
    let at_once = ENTRIES.replace("def action_emit():\n  if", "def on_start():\n  while");
    assert!(!fails(&format!("cluster(nodes=2, ordered='stream')\nbudget(drops=1)\n{at_once}")));
    assert!(!fails(&RETRANSMITTING.replace('$', "set_timer('t', 50)")));
    assert!(fails(&RETRANSMITTING.replace('$', "pass")));
}

#[test]
fn a_run_by_hand_keeps_to_streams() {
    let source = format!("cluster(nodes=2, ordered='stream')\n{ENTRIES}");
    let run = |steps: &str| {
        scenario(&steps.replace("emit", "action n1 emit").replace("; ", "\n"), &source)
    };
    for steps in [
        "emit; emit; drop n1->n2 Entry; emit; run 500; expect n2 last 0; expect all hold",
        "emit; delay n1->n2 Entry by 300; emit; run 500; expect n2 last 2",
        "emit; drop n1->n2 Entry; heal; emit; run 500; expect violated assertions",
    ] {
        assert_eq!(transcript::report(&run(steps)).failures, [""; 0], "{steps}");
    }
    for steps in
        ["emit; duplicate n1->n2 Entry", "emit; emit; drop n1->n2 Entry; deliver n1->n2 Entry"]
    {
        assert!(
            Timeline::open(run(steps)).is_err_and(|it| it.to_string().contains("a stream")),
            "{steps}"
        );
    }
}
