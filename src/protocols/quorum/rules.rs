//! The quorum protocol's rules, each with its source and what goes wrong without it, and its settings.

use crate::protocol::SettingRange;
use crate::protocol::descriptor_macros::{rules, settings};

rules! {
    0 WAIT_FOR_W "wait-for-w" "Gifford 1979; Dynamo §4.5"
        "A put is answered only when W nodes have its version."
        without "A put is acknowledged that only its coordinator has; readers elsewhere miss it."
        protects ["durable-acknowledged", "reads-see-completed-puts"];
    1 WAIT_FOR_R "wait-for-r" "Gifford 1979; Dynamo §4.5"
        "A get is answered, and a put chooses its version, only when R nodes have reported their \
         versions."
        without "A get reads a single node, which may have missed the last put: the read is stale."
        protects ["reads-see-completed-puts"];
    2 NEWEST_REPLY_WINS "newest-reply-wins" "Gifford 1979; Dynamo §4.4"
        "From the replies, a coordinator keeps every version that no other one supersedes."
        without "The last reply wins, even if another replica replied with a newer version."
        protects ["reads-see-completed-puts"];
    3 READ_REPAIR "read-repair" "Dynamo §5"
        "A coordinator sends the result of a read to the replicas whose replies were out of date."
        without "A replica that missed a put stays behind until the next put of the same key."
        protects [];
    4 HINT_KEPT_UNTIL_HANDED_OFF "hint-kept-until-handed-off" "Dynamo §4.6"
        "A stand-in deletes a hint only when the intended replica has acknowledged it."
        without "The only hand-off message is lost, and the version with it."
        protects ["hint-never-lost", "durable-acknowledged"];
    5 DURABLE_VERSIONS "durable-versions" "Dynamo, where the store is on disks"
        "A node writes versions and hints to its disk before it acknowledges or sends them."
        without "A crash loses acknowledged versions, and a read of R nodes can miss them."
        protects ["replica-monotone", "durable-acknowledged", "hint-never-lost",
            "reads-see-completed-puts", "siblings-preserved", "one-value-per-version"];
    6 SIBLINGS_KEPT "siblings-kept" "Dynamo §4.4"
        "A version replaces only those that it supersedes: concurrent ones stay as siblings."
        without "Of two concurrent puts, each replica keeps the one that arrived last; the other \
                 is lost."
        protects ["siblings-preserved", "replica-monotone", "durable-acknowledged",
            "reads-see-completed-puts", "hint-never-lost", "one-value-per-version"];
    7 OWN_ENTRY_INCREMENTED "own-entry-incremented" "Dynamo §4.4"
        "A coordinator increments its own entry in the vector of a new version."
        without "A new version has the same vector as its predecessor, and replicas refuse it."
        protects ["versions-grow", "one-value-per-version", "durable-acknowledged",
            "reads-see-completed-puts"];
    8 MERGE_KEEPS_MAXIMUM "merge-keeps-maximum" "Dynamo §4.4; Parker et al. 1983"
        "A put that merges several versions takes the element-wise maximum of their vectors."
        without "A put that merges siblings supersedes only one of them; the others live on."
        protects ["versions-grow"];
    9 REFUSE_OLDER_VERSION "refuse-older-version" "Gifford 1979; Dynamo §4.4"
        "A replica refuses a version that is older than one it holds."
        without "A late message overwrites a newer value with an old one."
        protects ["replica-monotone", "durable-acknowledged", "reads-see-completed-puts",
            "siblings-preserved", "one-value-per-version", "hint-never-lost"];
    10 PUT_READS_FIRST "put-reads-first" "Dynamo §4.4, where the client brings the context"
        "With version vectors, a put first reads from R nodes, and its version descends from all \
         that they report."
        without "A put through a node that missed the previous put looks concurrent with it: false \
                 siblings."
        protects ["reads-see-completed-puts"];
    11 TOMBSTONES_KEPT "tombstones-kept" "this playground; in Dynamo's successors"
        "A delete writes a tombstone, a version without a value, and replicas keep it."
        without "A replica forgets that a key was deleted, and a late or stale copy revives it."
        protects ["replica-monotone", "siblings-preserved", "durable-acknowledged",
            "reads-see-completed-puts"];
}

/// The value of the versions setting with which the greatest timestamp wins.
pub const VERSIONS_TIMESTAMPS: u32 = 0;
/// The value of the quorum setting with which stand-in nodes count towards a quorum.
pub const QUORUM_SLOPPY: u32 = 1;
/// The value of the quorum setting with which stand-ins do not count, and the coordinator keeps the hints.
pub const QUORUM_HINTED: u32 = 2;
/// The value of the context setting with which a client passes back the context of its last answer.
pub const CONTEXT_CLIENT: u32 = 1;
/// The value of the repair setting with which a get waits for its read repairs before it is answered.
pub const REPAIR_FIRST: u32 = 1;

settings! {
    0 REPLICAS "replicas" 3 SettingRange::Number(0, 100),
        "N, how many nodes hold each key: its preference list; 0 is all nodes.";
    1 READ_QUORUM "read-quorum" 2 SettingRange::Number(1, 100),
        "R, how many nodes must report their versions before a read is answered.";
    2 WRITE_QUORUM "write-quorum" 2 SettingRange::Number(1, 100),
        "W, how many nodes must have a version before its put is answered.";
    3 VERSIONS "versions" 1 SettingRange::Choice(&["last-writer-wins", "version-vectors"]),
        "Which version wins: the greater timestamp, by its coordinator's clock, or the greater \
         version vector, with concurrent versions kept as siblings.";
    4 QUORUM "quorum" 0 SettingRange::Choice(&["strict", "sloppy", "strict-with-hints"]),
        "Which nodes count. Strict: only the key's preference list. Sloppy: also the next nodes on \
         the ring, which stand in for silent ones and hand off later. Strict with hints: as \
         strict, and the coordinator keeps a hint for each silent node.";
    5 RETRANSMIT_MS "retransmit" 100 SettingRange::Number(1, 100_000),
        "Time after which a coordinator retransmits, and turns to stand-ins, in milliseconds.";
    6 HAND_OFF_MS "hand-off" 150 SettingRange::Number(1, 100_000),
        "Time between two attempts to hand hints off, in milliseconds.";
    7 CONTEXT "context" 0 SettingRange::Choice(&["coordinator", "client"]),
        "With version vectors, what a put supersedes: the versions that its coordinator reads \
         first, or the context that its client passes back from its last answer for that key.";
    8 REPAIR "repair" 0 SettingRange::Choice(&["after-answer", "before-answer"]),
        "When read repair runs: after the get is answered, or before, so that R nodes have the \
         result; with sloppy quorums always after.";
    9 TOMBSTONES_MS "tombstones" 0 SettingRange::Number(0, 10_000_000),
        "How long a replica keeps the tombstone of a deleted key, in milliseconds; 0 is for ever.";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(TOMBSTONES_KEPT.0);
        assert_eq!(RULES[last].id, "tombstones-kept");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(TOMBSTONES_MS)].id, "tombstones");
        assert_eq!(SETTINGS.len(), usize::from(TOMBSTONES_MS) + 1);
    }
}
