//! The rules that the register's proof needs, each with its source and what goes wrong without it,
//! and the quantities that may be adjusted.

use super::Abd;
use crate::model::ids::RuleSet;
use crate::model::view::{self, Formula};
use crate::protocol::descriptor_macros::{rules, settings};
use crate::protocol::{Context, SettingRange};
use stdx::{Phrase, phrase};

rules! {
    0 READ_WRITE_BACK "read-write-back" "Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997"
        "A read writes back the tag and value that it found before it answers."
        without "A read returns the value of an unfinished write, and a later read returns the \
                 older one."
        protects ["atomicity"];
    1 MAJORITY_QUORUMS "majority-quorums" "Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997"
        "Every query quorum intersects every store quorum: R + W > n."
        without "A query asks only nodes that the last store did not reach, and the read is stale."
        protects ["atomicity"];
    2 WRITE_QUERIES_FIRST "write-queries-first" "Lynch & Shvartsman 1997"
        "With several writers, a write first queries for the highest tag, then picks a higher one."
        without "A writer that missed the newest write picks a lower tag, and its own write is lost."
        protects ["atomicity"];
    3 TIE_BROKEN_BY_WRITER_ID "tie-broken-by-writer-id" "Lynch & Shvartsman 1997"
        "Of two tags with the same counter, the one with the higher writer id is higher."
        without "Two concurrent writes get the same tag, and replicas diverge permanently."
        protects ["one-value-per-tag"];
    4 KEEP_THE_HIGHER_TAG "keep-the-higher-tag" "Attiya, Bar-Noy & Dolev 1995"
        "A replica adopts a tag and value only if the tag is higher than its own."
        without "A late store overwrites a new value with an old one."
        protects ["tags-monotone", "durable-acknowledged", "atomicity", "one-value-per-tag"];
    5 DURABLE_TAG_AND_VALUE "durable-tag-and-value"
        "after Attiya, Bar-Noy & Dolev 1995, where a crashed node stays so"
        "A replica writes a tag and value to its disk before it acknowledges or reports them."
        without "A crash loses acknowledged values, so that they are no longer on a majority."
        protects ["tags-monotone", "durable-acknowledged", "atomicity", "one-value-per-tag"];
    6 ANSWER_AFTER_MAJORITY "answer-after-majority" "Attiya, Bar-Noy & Dolev 1995"
        "A coordinator answers the client only when the store phase has reached its quorum."
        without "A write is acknowledged that only its coordinator has; another read misses it."
        protects ["durable-acknowledged", "atomicity"];
    7 REPEATED_PUT_KEEPS_ITS_TAG "repeated-put-keeps-its-tag" "this playground; compare Raft §8"
        "If a replica reports that a retried put already has a tag, the coordinator reuses that tag."
        without "A put that was answered long ago is stored again, over newer writes."
        protects ["one-tag-per-put"];
    8 FIRST_ASKED_GIVES_THE_TAG "first-asked-gives-the-tag"
        "this playground; in Attiya, Bar-Noy & Dolev 1995 a writer is its own coordinator"
        "Only the first node to get a put assigns its tag; other nodes can only finish it with \
         that tag."
        without "Two coordinators give one put two tags, and its value comes back after a newer one."
        protects ["one-tag-per-put"];
}

/// The value of the `WRITERS` setting with which only n1 writes.
pub const WRITERS_SINGLE: u32 = 1;

settings! {
    0 WRITERS "writers" 0 SettingRange::Choice(&["multi", "single"]),
        "Who coordinates writes: every node, or only n1, which then needs no query.";
    1 READ_QUORUM "read-quorum" 0 SettingRange::Number(0, 9),
        "R, the nodes a query waits for, the coordinator included; 0 is a majority.";
    2 WRITE_QUORUM "write-quorum" 0 SettingRange::Number(0, 9),
        "W, the nodes a store waits for, the coordinator included; 0 is a majority.";
    3 RETRANSMIT_MS "retransmit" 100 SettingRange::Number(1, 100_000),
        "Time after which a coordinator retransmits, in milliseconds.";
}

/// The number of nodes that a phase must hear from, the coordinator included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The size when the rule that quorums intersect is enforced.
    sound: u32,
    /// The size when that rule is switched off.
    unsound: u32,
}

impl Quorum {
    /// The quorums of the query phase and the store phase (R and W). Majorities are used if the sizes are not
    /// set, or if the configured quorums would not intersect.
    pub fn of_query_and_store(context: &Context<'_, Abd>) -> (Self, Self) {
        Self::of(context.node_count, context.settings)
    }

    /// The query and store quorums for a cluster size and settings, for use outside a handler.
    pub fn of(nodes: u16, settings: &[u32]) -> (Self, Self) {
        let count = u32::from(nodes);
        let sized = |place: u8, default: u32| match settings[usize::from(place)] {
            0 => default,
            size => size.min(count),
        };
        let majority = count / 2 + 1;
        let (read, write) = (sized(READ_QUORUM, majority), sized(WRITE_QUORUM, majority));
        let (read, write) = if read + write > count { (read, write) } else { (majority, majority) };
        // With the rule off, the default size is half of the nodes, which is not a majority.
        let half = (count / 2).max(1);
        let query = Quorum { sound: read, unsound: sized(READ_QUORUM, half) };
        let store = Quorum { sound: write, unsound: sized(WRITE_QUORUM, half) };
        (query, store)
    }

    /// True if replies from `heard` nodes make a quorum.
    pub fn is_reached(self, context: &mut Context<'_, Abd>, heard: u32) -> bool {
        heard >= self.sound || (heard >= self.unsound && !context.enforces(MAJORITY_QUORUMS))
    }

    /// The size of the quorum under these rules.
    pub fn size(self, rules: RuleSet) -> u32 {
        if rules.contains(MAJORITY_QUORUMS) { self.sound } else { self.sound.min(self.unsound) }
    }
}

/// An error message if a configured quorum is larger than the cluster.
pub fn refuses(nodes: u16, settings: &[u32]) -> Option<Phrase> {
    [READ_QUORUM, WRITE_QUORUM]
        .into_iter()
        .map(usize::from)
        .find_map(|place| view::larger_than_cluster(SETTINGS[place].id, settings[place], nodes))
}

/// The guarantees that follow from the sizes of the quorums.
pub fn formulas(nodes: u16, settings: &[u32]) -> Vec<Formula> {
    let size = |place: u8| match settings[usize::from(place)] {
        0 => u32::from(nodes) / 2 + 1,
        size => size,
    };
    let (read, write) = (size(READ_QUORUM), size(WRITE_QUORUM));
    let quorums = [("read", read), ("write", write)];
    let meet = Formula::quorums_meet(
        "R + W > N",
        nodes,
        quorums.map(|(name, size)| view::Quorum { name, size }),
        |shared| match shared {
            Some(1) => "Every query asks at least one node that has the last store.".into(),
            Some(least) => {
                phrase!(
                    "Every query asks at least {0|node that has|nodes that have} the last store.",
                    least
                )
            }
            None => "A query can miss the last store, and a read be stale. While the rule \
                     majority-quorums is on, majorities are used instead."
                .into(),
        },
    );
    vec![meet, Formula::nodes_down(nodes, read.max(write))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_places() {
        let last = usize::from(FIRST_ASKED_GIVES_THE_TAG.0);
        assert_eq!(RULES[last].id, "first-asked-gives-the-tag");
        assert_eq!(RULES.len(), last + 1);
        assert_eq!(SETTINGS[usize::from(RETRANSMIT_MS)].id, "retransmit");
        assert_eq!(SETTINGS.len(), usize::from(RETRANSMIT_MS) + 1);
    }
}
