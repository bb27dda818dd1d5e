//! The protocols that the user can choose for a side of a comparison. The page fetches a protocol only once
//! it is chosen, so this table repeats facts from the protocols' descriptors. A test checks that they agree.

use super::Comparison;
use super::requests::VOCABULARIES;
use crate::model::operation::{GET, OperationKind, TRANSFER};

const STORE: &str = "get put append cas delete enqueue dequeue lock unlock transfer";
/// The operations of the atomic commit protocols. These spread accounts over the nodes, so they are listed
/// only for comparisons that contain a transfer.
const BANK: &str = "get put transfer";

/// For each protocol: its name as written after `protocol` in a scenario, its minimum and maximum number of
/// replicas, and the operations that it supports.
pub const CHOICES: [(&str, (u16, u16), &str); 16] = [
    ("raft", (1, 101), STORE),
    ("wasm raft-rs", (1, 9), STORE),
    ("multi_paxos", (2, 9), STORE),
    ("written vr", (1, 9), "get put"),
    ("written zab", (1, 9), "get put"),
    ("primary_backup", (2, 99), STORE),
    ("written chain", (2, 8), "get put"),
    ("written craq-chain", (2, 8), "get put"),
    ("written kafka", (2, 8), "get append"),
    ("quorum", (3, 100), "get put delete"),
    ("abd", (1, 9), "get put"),
    ("total_order", (2, 9), STORE),
    ("gossip", (2, 1000), "get put delete"),
    ("two_phase_commit", (3, 9), BANK),
    ("three_phase_commit", (3, 9), BANK),
    ("paxos_commit", (3, 9), BANK),
];

impl Comparison {
    /// The protocols that can be chosen for `side`: those that support this number of nodes, and can serve
    /// the same requests as the other side.
    pub fn choices(&self, side: usize) -> Vec<&'static str> {
        let other = &self.headers[1 - side];
        let theirs = |kind: &OperationKind| other.descriptor().operations.contains(kind);
        let given = self.plan.calls.iter().filter_map(|call| Some(call.operation.as_ref()?.kind()));
        let given: Vec<OperationKind> = given.filter(theirs).collect();
        let fits = |(_, (least, most), requests): &(&str, (u16, u16), &str)| {
            let takes = |kind: &OperationKind| requests.split(' ').any(|name| name == kind.name);
            (*least..=*most).contains(&other.config.nodes)
                && given.iter().all(takes)
                && (*requests != BANK || given.contains(&TRANSFER))
                && (given.iter().any(|kind| *kind != GET)
                    || VOCABULARIES
                        .iter()
                        .any(|pair| pair.iter().all(|it| takes(it) && theirs(it))))
        };
        CHOICES.into_iter().filter(fits).map(|choice| choice.0).collect()
    }
}
