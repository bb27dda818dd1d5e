//! Raft's rules, each with its source and what goes wrong when it is switched off, and its settings.

use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};

rules! {
    0 VOTE_ONCE_PER_TERM "vote-once-per-term" "Raft §5.2"
        "A node votes for at most one candidate in a term, first come, first served."
        without "Two candidates can both collect a majority, and one term has two leaders."
        protects ["election-safety"];
    1 VOTE_NEEDS_UP_TO_DATE_LOG "vote-needs-up-to-date-log" "Raft §5.4.1"
        "A node refuses its vote to a candidate whose log is less up to date than its own."
        without "A candidate that lacks committed entries can win and overwrite them."
        protects ["leader-completeness", "state-machine-safety"];
    2 ELECTION_NEEDS_MAJORITY "election-needs-majority" "Raft §5.2"
        "A candidate leads only with the votes of a majority of the voting members."
        without "Any candidate becomes leader on its own vote, and one term has two leaders."
        protects ["election-safety"];
    3 DURABLE_TERM_AND_VOTE "durable-term-and-vote" "Raft figure 2; dissertation §3.8"
        "Term and vote are on the disk before a node answers."
        without "After a restart a node votes a second time in the same term."
        protects ["election-safety", "term-monotone"];
    4 DURABLE_LOG "durable-log" "Raft figure 2; dissertation §3.8"
        "Entries are on the disk before a node acknowledges them."
        without "A crash loses acknowledged entries, even committed ones."
        protects ["durable-committed", "leader-completeness"];
    5 LOG_MATCHING_CHECK "log-matching-check" "Raft §5.3"
        "A follower appends entries only if its log matches the index and term of the entry before \
         them."
        without "Logs get holes and diverge: one index holds different commands."
        protects ["log-matching", "state-machine-safety"];
    6 TRUNCATE_ONLY_ON_CONFLICT "truncate-only-on-conflict" "Raft figure 2, §5.3"
        "A follower deletes entries only where one conflicts with the leader's."
        without "A late message with few entries makes a follower forget later ones it acknowledged."
        protects ["durable-committed"];
    7 COMMIT_ONLY_OWN_TERM "commit-only-own-term" "Raft §5.4.2"
        "A leader counts replicas only for entries of its own term; older ones are committed with \
         them."
        without "An old entry on a majority is committed, and later overwritten (figure 8)."
        protects ["leader-completeness", "state-machine-safety"];
    8 COMMIT_NEEDS_MAJORITY "commit-needs-majority" "Raft §5.3"
        "An entry is committed only when a majority of the voting members has stored it."
        without "A leader acknowledges what only it has; when it crashes the write is lost."
        protects ["durable-committed", "leader-completeness"];
    9 STEP_DOWN_ON_HIGHER_TERM "step-down-on-higher-term" "Raft §5.1"
        "A leader or candidate that sees a higher term adopts it and becomes a follower."
        without "An old leader stays leader in the new term, which then has two leaders."
        protects ["election-safety"];
    10 REFUSE_STALE_TERM "refuse-stale-term" "Raft §5.1"
        "A message of an older term is refused."
        without "A deposed leader goes on writing, and votes of a past election count in the next."
        protects ["election-safety", "state-machine-safety", "durable-committed"];
    11 NO_OP_ON_ELECTION "no-op-on-election" "Raft §8"
        "A new leader first appends a no-op entry, and reads wait until it is committed."
        without "A new leader does not know yet what is committed, and its reads are stale."
        protects ["reads-are-current"];
    12 NO_STALE_LEADER_READS "no-stale-leader-reads" "Raft §8; dissertation §6.4"
        "A leader answers a read only when it is sure that it still leads."
        without "A leader that does not know it is deposed answers with stale data."
        protects ["reads-are-current"];
    13 SESSION_DEDUP "session-dedup" "Raft §8; dissertation §6.3"
        "A request that a client retries takes effect once; the retry gets the same result."
        without "A retry after a lost answer is executed twice."
        protects ["exactly-once"];
    14 PRE_VOTE "pre-vote" "dissertation §9.6"
        "A node asks whether it could win before it raises its term; nodes that still hear from a \
         leader refuse."
        without "A node that was cut off comes back with a high term and deposes a good leader."
        protects [];
    15 CHECK_QUORUM "check-quorum" "dissertation §6.2"
        "A leader that has not heard from a majority for an election timeout steps down."
        without "A leader that is cut off never steps down, and keeps its clients waiting."
        protects [];
    16 LEADER_STICKINESS "leader-stickiness" "dissertation §4.2.3, §6.4.1"
        "A node that has just heard from a leader ignores vote requests, except in a leadership \
         transfer."
        without "A new leader is elected during the old one's lease, and the old one's reads are \
                 stale."
        protects ["reads-are-current"];
    17 SNAPSHOT_KEEPS_NEWER "snapshot-keeps-newer-entries" "Raft §7, figure 13"
        "A node whose log has a received snapshot's last entry keeps the entries after it."
        without "A late snapshot makes a follower forget later entries that it acknowledged."
        protects ["commit-monotone", "durable-committed"];
    18 DURABLE_SNAPSHOT "durable-snapshot" "Raft §7; dissertation §5.1"
        "A snapshot is on the disk before the entries it covers are discarded."
        without "A crash loses both the snapshot and the entries it replaced."
        protects ["durable-committed", "leader-completeness"];
    19 SNAPSHOT_HAS_SESSIONS "snapshot-has-sessions" "dissertation §5.1"
        "A snapshot includes the client sessions."
        without "After a snapshot, a retry is executed as a new request."
        protects ["exactly-once"];
    20 SNAPSHOT_HAS_CONFIGURATION "snapshot-has-configuration" "Raft §7; dissertation §5.1"
        "A snapshot holds the latest configuration it covers."
        without "A node falls back to an older configuration, and counts the wrong majorities."
        protects ["election-safety", "durable-committed"];
    21 OLD_AND_NEW_TOGETHER "old-and-new-together" "Raft §6; dissertation §4.3"
        "A change of several servers goes through a joint configuration of the old and the new one."
        without "The old and the new configuration each elect a leader in the same term."
        protects ["election-safety", "leader-completeness"];
    22 JOINT_NEEDS_BOTH "joint-needs-both-majorities" "Raft §6; dissertation §4.3"
        "In a joint configuration, elections and commits need majorities of both the old and the \
         new one."
        without "A majority of the new configuration decides without a majority of the old one."
        protects ["election-safety", "leader-completeness", "durable-committed"];
    23 LATEST_CONFIGURATION_COUNTS "latest-configuration-counts" "Raft §6; dissertation §4.1"
        "A node uses the latest configuration in its log, whether it is committed or not."
        without "Nodes that have not heard of the commit keep using an outdated configuration."
        protects ["election-safety", "durable-committed"];
    24 ONE_CHANGE_AT_A_TIME "one-change-at-a-time" "dissertation §4.1"
        "A leader begins a membership change only when the previous one is committed."
        without "After two changes at once, majorities of the old and new configuration need not \
                 overlap."
        protects ["election-safety", "leader-completeness"];
    25 OWN_TERM_BEFORE_CHANGE "own-term-before-change" "Ongaro, raft-dev, 10 July 2015"
        "A leader begins a membership change only when it has committed an entry of its own term."
        without "Two leaders, each unaware of the other's change, commit with disjoint majorities."
        protects ["leader-completeness", "state-machine-safety", "durable-committed"];
    26 ONLY_MEMBERS_COUNT "only-members-count" "Raft §6; dissertation §4.2.1"
        "Only voting members count in a majority, and a node that knows it is not one does not \
         campaign."
        without "Learners and non-members form a second majority beside the real one."
        protects ["election-safety", "durable-committed"];
    27 CATCH_UP_BEFORE_VOTING "catch-up-before-voting" "dissertation §4.2.1"
        "A new server gets the log before it becomes a voting member."
        without "A majority needs a server with an empty log, and commits stall until it catches up."
        protects [];
    28 REMOVED_LEADER_STEPS_DOWN "removed-leader-steps-down" "Raft §6; dissertation §4.2.2"
        "A leader that is not in the new configuration steps down once that is committed."
        without "A server that was removed goes on leading a cluster to which it does not belong."
        protects [];
    29 COMMIT_ONLY_WHAT_AGREES "commit-only-what-agrees" "Raft figure 2, §5.3"
        "A follower commits only up to the last entry that the message shows to match the leader's \
         log."
        without "A follower commits an old entry of its own at an index where another is committed."
        protects ["state-machine-safety"];
    30 HANDING_OVER_ENDS_LEASE "handing-over-ends-lease" "dissertation §6.4.1"
        "A leader that told another node to campaign (leadership transfer) stops serving lease reads."
        without "The other node is elected before the lease ends, and the old leader's reads are \
                 stale."
        protects ["reads-are-current"];
    31 FOLLOWERS_ASK_FIRST "followers-ask-first" "dissertation §6.4"
        "A follower or learner asks the leader for its commit index before it answers a read."
        without "A follower answers from its own state, and a client reads a value overwritten \
                 long ago."
        protects ["reads-are-current"];
    32 EXECUTE_BEFORE_READING "execute-before-reading" "dissertation §6.4"
        "A node answers a read only after executing every entry committed before the read was sent."
        without "A follower knows the commit index, but answers from an older state."
        protects ["reads-are-current"];
}

/// The value of the `reads` setting with which reads go through the log like writes.
pub const READS_LOG: u32 = 0;
/// The value of the `reads` setting with which a leader answers reads at once while its lease lasts.
pub const READS_LEASE: u32 = 2;
/// The value of the membership setting that selects joint consensus.
pub const MEMBERSHIP_JOINT: u32 = 1;
/// The value of the heartbeat setting with which heartbeats carry no entries.
pub const HEARTBEATS_EMPTY: u32 = 1;
/// The value of the `reads-at` setting with which followers and learners answer reads too.
pub const READS_AT_ANY_NODE: u32 = 1;

settings! {
    0 ELECTION_MIN_MS "election-timeout-min" 150 SettingRange::Number(1, 100_000),
        "Shortest election timeout, in milliseconds.";
    1 ELECTION_MAX_MS "election-timeout-max" 300 SettingRange::Number(1, 100_000),
        "Longest election timeout, in milliseconds. A value below the shortest counts as the shortest.";
    2 HEARTBEAT_MS "heartbeat" 50 SettingRange::Number(1, 100_000),
        "Time between a leader's heartbeats, in milliseconds.";
    3 READS "reads" 0 SettingRange::Choice(&["log", "read-index", "lease"]),
        "How reads are served: as log entries, after a round of heartbeats, or under a lease.";
    4 LEASE_MS "lease" 120 SettingRange::Number(1, 100_000),
        "How long a lease lasts after heartbeats were sent, in milliseconds of the leader's clock; \
         safe only below the shortest election timeout.";
    5 ENTRIES_PER_MESSAGE "entries-per-message" 64 SettingRange::Number(1, 1000),
        "The most entries one AppendEntries carries.";
    6 COMPACT_AFTER "compact-after" 0 SettingRange::Number(0, 10_000),
        "How many executed entries a node gathers before a snapshot replaces them; 0 for never.";
    7 MEMBERS "members" 0 SettingRange::Number(0, 9),
        "How many nodes, from n1 on, are voting members at the start; 0 for all. The others wait outside.";
    8 MEMBERSHIP "membership" 0 SettingRange::Choice(&["one-at-a-time", "joint"]),
        "How members change: by one server at a time, or several together by joint consensus.";
    9 HEARTBEATS "heartbeats" 0 SettingRange::Choice(&["with-entries", "empty"]),
        "What heartbeats carry: the entries that a follower lacks, or none, as in the paper.";
    10 READS_AT "reads-at" 0 SettingRange::Choice(&["leader", "any-node"]),
        "Who answers reads: the leader, or any node that gets one, followers and learners too.";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(EXECUTE_BEFORE_READING.0);
        assert_eq!(RULES[last].id, "execute-before-reading");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(READS_AT)].id, "reads-at");
        assert_eq!(SETTINGS.len(), usize::from(READS_AT) + 1);
    }
}
