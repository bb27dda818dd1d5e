//! The rules that the proof of Multi-Paxos needs, each with its source and what goes wrong without
//! it, and the quantities that may be adjusted.

use super::Quorums;
use crate::model::view::{self, Formula, intersecting_quorum};
use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};
use stdx::{Phrase, phrase};

rules! {
    0 PROMISE_ONLY_HIGHER_BALLOTS "promise-only-higher-ballots" "Paxos Made Simple §2.2, phase 1 (b)"
        "An acceptor promises no ballot below one that it has promised."
        without "An acceptor goes back to an old ballot, and accepts what it promised not to."
        protects ["ballots-are-monotone", "promised-covers-accepted", "agreement"];
    1 ACCEPT_ONLY_AT_PROMISED_BALLOT "accept-only-at-promised-ballot" "Paxos Made Simple §2.2, P1a"
        "An acceptor accepts nothing in a ballot below the one it has promised."
        without "A late message of an old leader overwrites what a new one has decided."
        protects ["ballots-are-monotone", "agreement", "durable-decided"];
    2 ADOPT_HIGHEST_ACCEPTED_VALUE "adopt-highest-accepted-value" "Paxos Made Simple §2.2, P2c"
        "In each slot, a new leader proposes the value of the highest ballot reported in phase 1."
        without "A new leader proposes its own value where another may have been decided already."
        protects ["agreement", "durable-decided"];
    3 PHASE_1_NEEDS_MAJORITY "phase-1-needs-majority" "Paxos Made Simple §2.2, phase 2 (a)"
        "A candidate leads only with the promises of a phase-1 quorum, by default a majority."
        without "A new leader misses the acceptors that accepted a decided value."
        protects ["agreement", "durable-decided", "one-value-per-ballot"];
    4 PHASE_2_NEEDS_MAJORITY "phase-2-needs-majority" "Paxos Made Simple §2.2, §2.3"
        "A value is decided only when a phase-2 quorum, by default a majority, has accepted it."
        without "A leader decides what only it has accepted, and the next leader decides otherwise."
        protects ["decided-by-a-quorum", "durable-decided", "agreement"];
    5 DURABLE_PROMISE "durable-promise" "Paxos Made Simple §2.5"
        "A promise is on the disk before it is sent."
        without "After a restart an acceptor accepts what it promised not to."
        protects ["ballots-are-monotone", "promised-covers-accepted", "agreement", "one-value-per-ballot"];
    6 DURABLE_ACCEPTED_VALUE "durable-accepted-value" "Paxos Made Simple §2.5"
        "An accepted value is on the disk before the acceptor replies."
        without "A crash loses accepted values, and a decided value is forgotten."
        protects ["durable-decided", "agreement"];
    7 ONE_VALUE_PER_BALLOT_AND_SLOT "one-value-per-ballot-and-slot" "Paxos Made Moderately Complex"
        "A leader never proposes two values for one slot of its ballot."
        without "Acceptances of one value are counted for another."
        protects ["one-value-per-ballot", "agreement", "decided-by-a-quorum", "durable-decided"];
    8 APPLY_IN_SLOT_ORDER "apply-in-slot-order" "Paxos Made Moderately Complex"
        "A replica executes a slot only after all slots before it."
        without "Replicas execute the same commands in different orders."
        protects ["same-prefix"];
    9 SESSION_DEDUP "session-dedup" "Paxos Made Moderately Complex"
        "A request that a client retries takes effect once; the retry gets the same result."
        without "A retry after a lost answer is executed twice."
        protects ["exactly-once"];
    10 FILL_HOLES "fill-holes" "Paxos Made Simple §3"
        "A new leader proposes a no-op for each hole: a slot below the last for which phase 1 \
         found no value."
        without "A slot stays empty for ever, and nothing after it is executed."
        protects [];
    11 BACK_OFF "back-off" "Paxos Made Simple §2.4; Paxos Made Moderately Complex"
        "A leader that was preempted waits for a random, growing time before it tries again."
        without "Two leaders preempt each other for ever, and nothing is decided."
        protects [];
    12 QUORUMS_INTERSECT "quorums-intersect" "Howard, Malkhi & Spiegelman, Flexible Paxos, 2016"
        "Every phase-1 quorum intersects every phase-2 quorum: if they are set too small, a \
         candidate waits for more promises."
        without "A new leader hears from no acceptor that accepted a decided value."
        protects ["agreement", "durable-decided"];
    13 COUNT_PRESENT_BALLOT "count-present-ballot" "Paxos Made Simple §2.2, phase 2 (a)"
        "A leader or candidate counts only promises and acceptances for its current ballot."
        without "A promise for an old ballot omits what was accepted since, and a slot gets a \
                 second decision."
        protects ["agreement", "durable-decided", "decided-by-a-quorum"];
    14 ACCEPTING_PROMISES "accepting-promises" "Lamport's TLA+ specification of Paxos, Phase2b"
        "Accepting a proposal also raises the acceptor's promised ballot to that proposal's ballot."
        without "The acceptor later accepts in a lower ballot, and overwrites a decided value."
        protects ["promised-covers-accepted", "agreement", "durable-decided"];
}

settings! {
    0 ELECTION_MIN_MS "election-timeout-min" 150 SettingRange::Number(1, 100_000),
        "Shortest time without a leader after which a replica tries to lead, in milliseconds.";
    1 ELECTION_MAX_MS "election-timeout-max" 300 SettingRange::Number(1, 100_000),
        "Longest time without a leader after which a replica tries to lead, in milliseconds.";
    2 HEARTBEAT_MS "heartbeat" 50 SettingRange::Number(1, 100_000),
        "Time between a leader's heartbeats, in milliseconds.";
    3 WINDOW "window" 8 SettingRange::Number(1, 1000),
        "How many slots a leader may be ahead of the last one executed.";
    4 PHASE_1_QUORUM "phase-1-quorum" 0 SettingRange::Number(0, 9),
        "How many promises a leader needs, itself included; 0 for a majority, at least 2.";
    5 PHASE_2_QUORUM "phase-2-quorum" 0 SettingRange::Number(0, 9),
        "How many acceptances decide a value, the leader's included; 0 for a majority, at least 2.";
}

/// An error message if a configured quorum is larger than the cluster.
pub fn refuses(nodes: u16, settings: &[u32]) -> Option<Phrase> {
    [PHASE_1_QUORUM, PHASE_2_QUORUM]
        .into_iter()
        .map(usize::from)
        .find_map(|place| view::larger_than_cluster(SETTINGS[place].id, settings[place], nodes))
}

/// The guarantees that follow from the sizes of the quorums.
pub fn formulas(nodes: u16, settings: &[u32]) -> Vec<Formula> {
    let size = |place: u8| settings[usize::from(place)];
    let Quorums { phase_1, phase_2 } =
        Quorums::of(nodes, size(PHASE_1_QUORUM), size(PHASE_2_QUORUM));
    let quorums = [("phase 1", phase_1), ("phase 2", phase_2)];
    let meet = Formula::quorums_meet(
        "|Q1| + |Q2| > N",
        nodes,
        quorums.map(|(name, size)| view::Quorum { name, size }),
        |shared| match shared {
            Some(1) => "Every new leader hears from a node that knows what was decided.".into(),
            Some(least) => {
                phrase!(
                    "Every new leader hears from at least {0|node that knows|nodes that know} \
                     what was decided.",
                    least
                )
            }
            None => "A new leader can miss what was decided, and decide otherwise. While the rule \
                     quorums-intersect is on, it waits for more promises than are set."
                .into(),
        },
    );
    // However small the configured phase-1 quorum is, a candidate waits for enough promises to intersect
    // every phase-2 quorum.
    let promises = intersecting_quorum(nodes, phase_1, phase_2);
    vec![meet, Formula::nodes_down(nodes, promises.max(phase_2))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(ACCEPTING_PROMISES.0);
        assert_eq!(RULES[last].id, "accepting-promises");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(PHASE_2_QUORUM)].id, "phase-2-quorum");
        assert_eq!(SETTINGS.len(), usize::from(PHASE_2_QUORUM) + 1);
    }
}
