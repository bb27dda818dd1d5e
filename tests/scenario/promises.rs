//! A broken promise: the rules that would have kept it are found, and the same run with one of them on is a
//! branch that keeps it.

use consensus_playground::scenario::{Pace, presets};
use consensus_playground::timeline::BranchId;
use web::session::{CheckState, Session};

/// The shipped runs that break a promise although every rule is on: disks are lost, clocks run apart,
/// operators guess, quorums were set so that they need not meet, no majority is asked, or a third lies.
const BEYOND_RULES: [&str; 17] = [
    "gossip/partition-outlasts-the-certificate",
    "paxos/lost-disk",
    "quorum/one-node-one-disk",
    "quorum/stale-read",
    "quorum/tombstone-given-up-too-early",
    // A fault of the library.
    "raft-rs/stale-read",
    "raft/lease-read-under-clock-skew",
    "raft/lost-disk-takes-a-vote",
    "total_order/quorums-that-do-not-meet",
    "two_phase_commit/heuristic-hazard",
    "two_phase_commit/lost-log",
    "written/clock-beyond-its-bound",
    "written/pbft-three-replicas",
    "written/pbft-with-three",
    "written/three-generals",
    "written/truetime-beyond-the-bound",
    "written/two-masters",
];

fn at_the_end_of(branch: u32, session: &mut Session) -> Vec<CheckState> {
    let length = session.cursor().length;
    session.timeline_mut().seek(BranchId(branch), length);
    session.checks()
}

#[test]
fn shipped_runs_keep_the_promise_with_the_rule_on() {
    let (mut broken, mut beyond) = (0, Vec::new());
    for preset in presets::all() {
        let mut session = Session::from_text(preset.text).unwrap();
        let checks = at_the_end_of(0, &mut session);
        let violated = checks.iter().filter_map(|check| Some((check.violated.as_ref()?, check.id)));
        let first = violated.min_by_key(|(violation, _)| violation.index);
        let Some((violation, invariant)) = first else { continue };
        broken += 1;
        let found = session.preventions(invariant);
        let Some(prevention) = found.first() else {
            beyond.push(preset.id);
            continue;
        };
        assert!(prevention.from < violation.index, "{}: {prevention:?}", preset.id);
        session.replay_with(prevention.rule, prevention.from).unwrap();
        let cursor = session.cursor();
        assert_eq!((cursor.index, cursor.branches), (prevention.from, 2), "{}", preset.id);
        let checks = at_the_end_of(cursor.branch, &mut session);
        let check = checks.iter().find(|check| check.id == invariant);
        assert_eq!(check.and_then(|check| check.violated.as_ref()), None, "{}", preset.id);
    }
    beyond.sort_unstable();
    assert!(broken > 100, "{broken}");
    assert_eq!(beyond, BEYOND_RULES);
}

#[test]
fn a_rule_is_switched_on_early_enough_not_only_to_put_the_violation_off() {
    let preset = presets::find("paxos_commit/one-acceptor-is-enough").unwrap();
    let mut session = Session::from_text(preset.text).unwrap();
    let checks = at_the_end_of(0, &mut session);
    let invariant = checks.iter().find(|check| check.violated.is_some()).unwrap().id;
    let prevention = session.preventions(invariant).remove(0);
    assert_eq!(prevention.at, Some(6), "the first leader commits at that step");
    session.replay_with(prevention.rule, prevention.from).unwrap();
    at_the_end_of(1, &mut session);
    let timeline = session.timeline_mut();
    timeline.set_pace(Pace::ByTime);
    assert!(timeline.run_until(5000) > 10);
    assert_eq!(timeline.world().violations(), []);
}

#[test]
fn figure_8_is_told_when_its_rule_would_have_applied() {
    let preset = presets::find("raft/figure-8-without-the-rule").unwrap();
    let mut session = Session::from_text(preset.text).unwrap();
    session.timeline_mut().seek(BranchId(0), 79);
    let missed = session.missed();
    let of = |rule: &str| missed.iter().find(|missed| missed.rule == rule).unwrap();
    assert_eq!(
        (of("commit-only-own-term").count, &*of("commit-only-own-term").at),
        (2, &[15, 61][..])
    );
    assert_eq!((of("pre-vote").count, &*of("pre-vote").at), (6, &[51, 69, 74][..]));
    let found = session.preventions("leader-completeness");
    let [prevention] = &found[..] else { panic!("{found:?}") };
    assert_eq!(
        (prevention.rule, prevention.from, prevention.at),
        ("commit-only-own-term", 60, Some(61))
    );
    assert!(session.preventions("election-safety").is_empty(), "it holds");
    assert!(session.replay_with("no-such-rule", 3).is_err());
    assert!(session.replay_with("vote-once-per-term", 3).is_err(), "it is on already");
    assert_eq!((session.cursor().index, session.cursor().branches), (79, 1), "nothing changed");
}

#[test]
fn a_rule_that_only_puts_the_violation_off_is_not_the_first_choice() {
    let preset = presets::find("written/majority-reads-position-reused").unwrap();
    let mut session = Session::from_text(preset.text).unwrap();
    at_the_end_of(0, &mut session);
    let rules: Vec<_> = session.preventions("reads-own-writes").iter().map(|it| it.rule).collect();
    assert_eq!(rules, ["majority-write", "majority-read"]);
}
