//! The state of a node: what survives a crash and what does not. Every site of a transaction, the
//! coordinator included, has a record of it.

use crate::model::ids::{NodeId, NodeSet};
use crate::protocols::bank::{COORDINATOR, Reads, Register, Shard, State, Tx};
use stdx::sorted_map::SortedMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// Accounts, and a record of each transaction.
    pub shard: Shard,
    /// At n1: the transaction numbers issued so far, and the answers given to clients.
    pub register: Register,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// True if this node is the coordinator, which begins transactions.
    pub coordinates: bool,
    /// At n1: the transactions being voted on.
    pub voting: SortedMap<Tx, Voting>,
    /// For each transaction that this site is trying to finish: the latest state that each other site has
    /// reported. A report stays valid, because a site never switches between pre-commit and pre-abort.
    pub heard: SortedMap<Tx, SortedMap<NodeId, State>>,
    /// Reads of its accounts.
    pub reads: Reads,
}

/// A transaction whose votes the coordinator is waiting for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Voting {
    /// The sites that have voted yes.
    pub yes: NodeSet,
    /// True if the transaction began after the vote timer was set, and so is not aborted at the next timeout.
    pub is_fresh: bool,
}

/// The quorum sizes for committing and for aborting a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorums {
    /// V, the total number of sites.
    pub sites: u32,
    /// Vc, the number of pre-committed sites needed to commit.
    pub commit: u32,
    /// Va, the number of pre-aborted sites needed to abort.
    pub abort: u32,
}

impl Quorums {
    /// Chooses sizes with Vc + Va = V + 1. A commit and an abort quorum then always overlap, and one of them
    /// exists once every site has pre-committed or pre-aborted.
    pub fn of(sites: u32) -> Self {
        let abort = sites / 2 + 1;
        Quorums { sites, commit: sites + 1 - abort, abort }
    }
}

/// The sites of a transaction: its participants and the coordinator.
pub fn sites(participants: NodeSet) -> NodeSet {
    participants.union(NodeSet::of(COORDINATOR))
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(disk: Disk, coordinates: bool) -> Self {
        Node {
            disk,
            coordinates,
            voting: SortedMap::new(),
            heard: SortedMap::new(),
            reads: Reads::default(),
        }
    }
}
