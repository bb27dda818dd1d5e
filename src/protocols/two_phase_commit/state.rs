//! The persistent and volatile state of a node. n1 uses the coordinator's fields, all other nodes the
//! shard's.

use std::hash::{Hash, Hasher};

use crate::model::ids::NodeSet;
use crate::protocol::Request;
use crate::protocols::bank::{Reads, Register, Shard, Tx};
use stdx::sorted_map::SortedMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// As a participant: accounts and records.
    pub shard: Shard,
    /// At n1: the transaction numbers issued so far, and the answers given to clients.
    pub register: Register,
    /// The commits that not all participants have acknowledged, with the participants.
    pub commits: SortedMap<Tx, NodeSet>,
    /// As a participant: the transactions that an operator ended manually.
    pub by_hand: ByHand,
}

/// The transactions that an operator ended at this shard, each with whether the real decision is known to
/// differ. An empty map adds nothing to the disk's hash, which keeps the hashes of runs without operators
/// stable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ByHand(pub SortedMap<Tx, bool>);

impl Hash for ByHand {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(state);
        }
    }
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// True if it is the coordinator.
    pub coordinates: bool,
    /// As the coordinator: the transactions being voted on.
    pub voting: SortedMap<Tx, Voting>,
    /// The participants that have acknowledged each commit.
    pub acknowledged: SortedMap<Tx, NodeSet>,
    /// As a participant: the transactions it has asked about, and who is in doubt as well.
    pub in_doubt: SortedMap<Tx, NodeSet>,
    /// Reads of its accounts.
    pub reads: Reads,
}

/// A transaction that the coordinator has no decision about yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Voting {
    /// The request.
    pub request: Request,
    /// The participants that vote.
    pub participants: NodeSet,
    /// The sites that have voted yes.
    pub yes: NodeSet,
    /// True if the transaction began after the vote timer was set, and so is not aborted at the next timeout.
    pub is_fresh: bool,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(disk: Disk, coordinates: bool) -> Self {
        Node {
            disk,
            coordinates,
            voting: SortedMap::new(),
            acknowledged: SortedMap::new(),
            in_doubt: SortedMap::new(),
            reads: Reads::default(),
        }
    }
}
