//! Paxos's rules, each with its source and what goes wrong when it is switched off, and its settings.

use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};

rules! {
    0 PROMISE_ONLY_HIGHER_BALLOTS "promise-only-higher-ballots" "Paxos Made Simple §2.2, phase 1 (b)"
        "An acceptor makes no promise for a ballot below one it has promised."
        without "An acceptor goes back to an old ballot, and accepts what it promised not to."
        protects ["promises-are-kept", "promised-covers-accepted", "one-value-chosen", "chosen-is-on-disks"];
    1 ACCEPT_ONLY_AT_PROMISED_BALLOT "accept-only-at-promised-ballot" "Paxos Made Simple §2.2, P1a"
        "An acceptor accepts nothing in a ballot below the one it has promised."
        without "A late proposal of an old ballot is accepted over a newer one."
        protects ["promises-are-kept", "one-value-chosen", "chosen-is-on-disks"];
    2 ADOPT_HIGHEST_ACCEPTED_VALUE "adopt-highest-accepted-value" "Paxos Made Simple §2.2, P2c"
        "A proposer proposes the value of the highest-ballot proposal reported in its promises, if \
         there is one."
        without "A proposer proposes its own value where another may have been chosen already."
        protects ["one-value-chosen", "chosen-is-on-disks"];
    3 PHASE_1_NEEDS_QUORUM "phase-1-needs-quorum" "Paxos Made Simple §2.2, phase 2 (a)"
        "A proposer proposes only with the promises of a phase-1 quorum, by default a majority."
        without "A proposer misses the acceptors that accepted the chosen value."
        protects ["one-value-chosen", "chosen-is-on-disks"];
    4 LEARN_ONLY_WHEN_CHOSEN "learn-only-when-chosen" "Paxos Made Simple §2.1, §2.3"
        "A learner learns a value only when a phase-2 quorum, by default a majority, has accepted it."
        without "A learner learns a value that is never chosen."
        protects ["learned-only-if-chosen"];
    5 COUNT_ONE_BALLOT "count-one-ballot" "Paxos Made Simple §2.3"
        "A learner counts acceptances of one proposal: the same value in the same ballot."
        without "Acceptances of one value in two ballots are mistaken for a majority."
        protects ["learned-only-if-chosen"];
    6 DURABLE_PROMISE "durable-promise" "Paxos Made Simple §2.5"
        "A promise is on the disk before it is sent."
        without "After a restart an acceptor accepts what it promised not to."
        protects ["promises-are-kept", "promised-covers-accepted", "one-value-chosen", "chosen-is-on-disks"];
    7 DURABLE_ACCEPTED_VALUE "durable-accepted-value" "Paxos Made Simple §2.5"
        "An accepted proposal is on the disk before the acceptor replies."
        without "A crash loses accepted values, and the chosen value is forgotten."
        protects ["chosen-is-on-disks", "one-value-chosen", "learned-only-if-chosen"];
    8 DURABLE_ATTEMPT "durable-attempt" "Paxos Made Simple §2.5"
        "A proposer writes each new ballot to its disk before it sends it."
        without "After a restart a proposer uses a ballot again, for another value."
        protects ["one-value-per-ballot", "one-value-chosen", "chosen-is-on-disks"];
    9 BALLOTS_ARE_NOT_SHARED "ballots-are-not-shared" "Paxos Made Simple §2.5"
        "Different proposers choose their ballots from disjoint sets of numbers."
        without "Two proposers propose different values in one ballot, and acceptors cannot tell \
                 them apart."
        protects ["one-value-per-ballot", "one-value-chosen", "chosen-is-on-disks"];
    10 ONE_VALUE_PER_BALLOT "one-value-per-ballot" "Paxos Made Simple §2.2, phase 2 (a)"
        "A proposer proposes one value in a ballot, whatever clients request meanwhile."
        without "Two values get accepted in one ballot, and each by a majority."
        protects ["one-value-per-ballot", "one-value-chosen", "chosen-is-on-disks"];
    11 PROPOSE_ONLY_WHAT_WAS_ASKED "propose-only-what-was-asked" "Paxos Made Simple §2.1"
        "A proposer proposes nothing if it has no value from a client and no acceptor reports one."
        without "A value is chosen that nobody proposed."
        protects ["only-proposed-chosen"];
    12 QUORUMS_INTERSECT "quorums-intersect" "Howard, Malkhi & Spiegelman, Flexible Paxos, 2016"
        "Every phase-1 quorum intersects every phase-2 quorum: if they are set too small, a \
         proposer waits for more promises."
        without "A proposer hears from no acceptor that accepted the chosen value."
        protects ["one-value-chosen", "chosen-is-on-disks"];
    13 BACK_OFF "back-off" "Paxos Made Simple §2.4"
        "A proposer that was refused waits for a random, growing time before it tries again."
        without "Two proposers preempt each other for ever, and nothing is chosen."
        protects [];
    14 COUNT_PRESENT_BALLOT "count-present-ballot" "Paxos Made Simple §2.2, phase 2 (a)"
        "A proposer counts only promises for its current ballot."
        without "A promise for an old ballot omits what was accepted since, and a second value is \
                 chosen."
        protects ["one-value-chosen", "chosen-is-on-disks"];
    15 ACCEPTING_PROMISES "accepting-promises" "Lamport's TLA+ specification of Paxos, Phase2b"
        "Accepting a proposal also raises the acceptor's promised ballot to that proposal's ballot."
        without "The acceptor later accepts in a lower ballot, and overwrites a chosen value."
        protects ["promised-covers-accepted", "one-value-chosen", "chosen-is-on-disks"];
}

settings! {
    0 LEARNERS "learners" 0 SettingRange::Choice(&["told-by-proposer", "told-by-acceptors"]),
        "Who informs the learners: the proposer, which counts the acceptances, or every acceptor \
         directly.";
    1 ACCEPTORS "acceptors" 0 SettingRange::Number(0, 9),
        "How many nodes are acceptors, n1 first; 0 for all. The others propose and learn.";
    2 PROPOSERS "proposers" 0 SettingRange::Number(0, 9),
        "How many nodes propose, n1 first; 0 for all, 1 for a distinguished proposer. The others \
         redirect clients to them.";
    3 PHASE_1_QUORUM "phase-1-quorum" 0 SettingRange::Number(0, 9),
        "|Q1|, how many promises a proposer needs, its own included; 0 for a majority.";
    4 PHASE_2_QUORUM "phase-2-quorum" 0 SettingRange::Number(0, 9),
        "|Q2|, how many acceptances make a value chosen; 0 for a majority.";
    5 RETRANSMIT_MS "retransmit" 100 SettingRange::Number(1, 100_000),
        "Time after which a proposer resends to the acceptors that have not answered, in milliseconds.";
    6 BACK_OFF_MIN_MS "back-off-min" 50 SettingRange::Number(1, 100_000),
        "Shortest time that a refused proposer waits, in milliseconds.";
    7 BACK_OFF_MAX_MS "back-off-max" 150 SettingRange::Number(1, 100_000),
        "Longest time that a proposer waits when it was refused once, in milliseconds.";
}

/// The value of the `learners` setting with which acceptors send `Accepted` to every node.
pub const TOLD_BY_ACCEPTORS: u32 = 1;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_indexes() {
        let last = usize::from(ACCEPTING_PROMISES.0);
        assert_eq!(RULES[last].id, "accepting-promises");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(BACK_OFF_MAX_MS)].id, "back-off-max");
        assert_eq!(SETTINGS.len(), usize::from(BACK_OFF_MAX_MS) + 1);
    }
}
