//! The status that each worker sends to all after a round. All add up the same, and so decide alike.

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
    /// States of the current level that are yet to be expanded.
    pub waiting: u64,
    /// States of the next level.
    pub next: u64,
    pub found: Option<Found>,
    pub interruption: Option<Interruption>,
}

/// A finding, and the state that has it.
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
