//! The status that each worker sends to all others after a round. Every worker computes the same total from
//! these, so all take the same decisions.

use serde::{Deserialize, Serialize};
use stdx::Phrase;

use crate::progress::Interruption;
use consensus_playground::explore::{Finding, Pruned};

/// The status of one worker, or the sum of all.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Status {
    pub distinct: u64,
    pub generated: u64,
    #[serde(with = "PrunedFields")]
    pub pruned: Pruned,
    pub table_bytes: u64,
    /// The number of states of the current breadth-first level that are yet to be expanded.
    pub waiting: u64,
    /// The number of states in the next breadth-first level.
    pub next: u64,
    pub found: Option<Found>,
    pub interruption: Option<Interruption>,
}

/// A violation or goal that the search found, and the state in which it found it.
#[derive(Clone, Serialize, Deserialize)]
pub struct Found {
    pub fingerprint: u64,
    pub parent: u64,
    #[serde(with = "FindingFields")]
    pub finding: Finding,
}

impl Status {
    /// Adds the status of another worker.
    pub fn plus(mut self, other: Status) -> Status {
        self.pruned.add(other.pruned);
        Status {
            distinct: self.distinct + other.distinct,
            generated: self.generated + other.generated,
            pruned: self.pruned,
            table_bytes: self.table_bytes + other.table_bytes,
            waiting: self.waiting + other.waiting,
            next: self.next + other.next,
            found: self.found.or(other.found),
            interruption: self.interruption.or(other.interruption),
        }
    }
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Pruned")]
struct PrunedFields {
    dead: u64,
    idle: u64,
    equal: u64,
    reordered: u64,
    budget: u64,
    depth: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Finding")]
enum FindingFields {
    Violation { property: String, why: Phrase, goal: Option<u32> },
    Goal,
}
