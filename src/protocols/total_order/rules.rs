//! The rules of total-order broadcast and of active replication on top of it, each with its source and what
//! goes wrong without it, and the settings.

use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};

rules! {
    0 DELIVER_IN_ORDER "deliver-in-order" "Défago et al., uniform total order"
        "A replica delivers messages in the order of their sequence numbers, and never skips a gap."
        without "One message overtakes another, and replicas deliver them in different orders."
        protects ["total-order", "exactly-once", "reads-are-current"];
    1 DELIVER_ONLY_STABLE "deliver-only-stable" "Défago et al., uniform agreement"
        "A message is delivered only when it is stable: a majority has received it."
        without "A node delivers what only it has and crashes; the others never hear of it."
        protects ["uniform-agreement", "durable-delivered", "total-order", "exactly-once",
            "reads-are-current", "integrity"];
    2 ONE_NUMBER_PER_MESSAGE "one-number-per-message" "Défago et al., uniform integrity"
        "The sequencer gives a retransmitted message no second sequence number."
        without "A message that was sent twice is delivered twice."
        protects ["integrity"];
    3 FIX_OUTCOME_BEFORE_ORDERING "fix-outcome-before-ordering" "Schneider, determinism"
        "For a non-deterministic command, such as one that reads the time, the sequencer fixes the \
         outcome and orders that."
        without "Each replica reads its own clock, and equal histories give different states."
        protects ["replicas-agree"];
    4 COLLECT_BEFORE_ORDERING "collect-before-ordering" "Viewstamped Replication 1988"
        "A new sequencer collects the messages that a majority has received before it orders new \
         ones."
        without "A new sequencer reuses sequence numbers that its predecessor has assigned."
        protects ["uniform-agreement", "total-order", "durable-delivered", "exactly-once",
            "reads-are-current", "one-sequencer-per-epoch"];
    5 TAKE_THE_LATEST_HISTORY "take-the-latest-history" "Viewstamped Replication Revisited, view changes"
        "Of the collected histories, the new sequencer takes the longest one of the latest epoch."
        without "A new sequencer begins with a history that lacks what was delivered."
        protects ["uniform-agreement", "total-order", "durable-delivered", "exactly-once",
            "reads-are-current"];
    6 REFUSE_OLD_EPOCH "refuse-old-epoch" "Viewstamped Replication Revisited, view changes"
        "A replica that has joined an epoch refuses the messages of older ones."
        without "A deposed sequencer goes on ordering, and two messages get the same sequence number."
        protects ["total-order", "uniform-agreement", "durable-delivered", "exactly-once",
            "reads-are-current", "integrity"];
    7 DURABLE_EPOCH "durable-epoch" "Viewstamped Replication 1988"
        "A replica writes the epoch that it joins to its disk before it announces it."
        without "After a restart a node becomes sequencer of an old epoch again, and the others \
                 accept it."
        protects ["epochs-monotone", "one-sequencer-per-epoch"];
    8 DURABLE_RECEIVED "durable-received" "this playground"
        "A received message is on the disk before it is acknowledged."
        without "A crash loses acknowledged messages, even stable ones."
        protects ["durable-delivered", "uniform-agreement", "total-order", "exactly-once",
            "reads-are-current"];
    9 SESSION_DEDUP "session-dedup" "this playground; compare Raft §8"
        "A request that a client retries takes effect once; the retry gets the same result."
        without "A request that reaches the group by two replicas is executed twice."
        protects ["exactly-once"];
    10 ORDER_READS "order-reads" "Schneider, agreement and order"
        "A read is broadcast and ordered like every other command."
        without "A lagging replica answers with stale data."
        protects ["reads-are-current"];
    11 ASK_FOR_MISSING "ask-for-missing" "Chang & Maxemchuk 1984"
        "A replica that finds a gap in the numbers asks the sequencer for what is missing."
        without "One lost message stalls a replica permanently."
        protects [];
    12 RECOVER_BEFORE_COUNTING "recover-before-counting" "after Viewstamped Replication Revisited, recovery"
        "A replica that lost its disk rejoins only when all others have answered it and it has the \
         latest epoch's history."
        without "A replica that lost its disk counts in a quorum, and delivered messages are lost."
        protects ["durable-delivered", "uniform-agreement", "total-order", "epochs-monotone",
            "one-sequencer-per-epoch", "integrity", "exactly-once", "reads-are-current"];
}

settings! {
    0 SUSPECT_MIN_MS "suspect-timeout-min" 150 SettingRange::Number(1, 100_000),
        "Shortest silence after which a replica suspects the sequencer, in milliseconds.";
    1 SUSPECT_MAX_MS "suspect-timeout-max" 300 SettingRange::Number(1, 100_000),
        "Longest silence after which a replica suspects the sequencer, in milliseconds.";
    2 HEARTBEAT_MS "heartbeat" 50 SettingRange::Number(1, 100_000),
        "Time between the sequencer's heartbeats, in milliseconds.";
    3 RETRANSMIT_MS "retransmit" 100 SettingRange::Number(1, 100_000),
        "Time after which a replica sends its undelivered messages to the sequencer again, in \
         milliseconds.";
    4 STABLE_QUORUM "stable-quorum" 0 SettingRange::Number(0, 9),
        "S, how many nodes must have a message before it is stable, the sequencer included; 0 is a \
         majority.";
    5 COLLECT_QUORUM "collect-quorum" 0 SettingRange::Number(0, 9),
        "C, how many histories a new sequencer collects, its own included; 0 is a majority.";
}

/// The two quorum sizes: S, the copies that make a message stable, and C, the logs that a new sequencer
/// collects.
pub fn quorums(nodes: u16, settings: &[u32]) -> (u32, u32) {
    let majority = u32::from(nodes) / 2 + 1;
    let sized = |place: u8| match settings[usize::from(place)] {
        0 => majority,
        size => size,
    };
    (sized(STABLE_QUORUM), sized(COLLECT_QUORUM))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(RECOVER_BEFORE_COUNTING.0);
        assert_eq!(RULES[last].id, "recover-before-counting");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(COLLECT_QUORUM)].id, "collect-quorum");
        assert_eq!(SETTINGS.len(), usize::from(COLLECT_QUORUM) + 1);
    }
}
