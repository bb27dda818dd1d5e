//! The state of a node: what survives a crash and what does not. Data of a role lives in the role, so
//! that it cannot outlive it.

use std::sync::Arc;

use super::log::{Cast, Entry, Log};
use super::recovery::Recovery;
use crate::model::ids::{NodeId, NodeSet};
use crate::protocols::store::{Sessions, Store};
use stdx::added::Added;
use stdx::sorted_map::{SortedMap, SortedSet};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The latest epoch the node has joined; zero on a disk never written.
    pub epoch: u64,
    /// The epoch from which its log comes: that of the sequencer whose log it last adopted.
    pub installed: u64,
    /// The messages it has received, without a gap.
    pub log: Log,
    /// The number of times the node has started, which keeps its message identifiers unique across restarts.
    pub starts: u32,
    /// True if this disk replaces a lost one, and has not recovered the log yet.
    pub is_new: Added<bool, 0>,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// The current role, with the state that belongs to it.
    pub role: Role,
    /// The number of nodes, among which epochs are assigned round robin.
    pub count: u16,
    /// Messages received before one of a lower number.
    pub early: SortedMap<u64, Arc<Entry>>,
    /// The last number known to be stable.
    pub stable: u64,
    /// All numbers up to this one are delivered.
    pub delivered_up_to: u64,
    /// The numbers above `delivered_up_to` that were delivered out of order, which happens only with a rule
    /// off.
    pub delivered_early: SortedSet<u64>,
    /// The messages it has delivered since its start, in the order in which it did.
    pub delivered: Log,
    /// The number of messages it has broadcast since its start.
    pub casts: u32,
    /// The messages that the node has broadcast but not yet delivered.
    pub pending: Vec<Cast>,
    /// The state machine.
    pub store: Store,
    /// The clients' sessions in the state machine.
    pub sessions: Sessions,
}

/// The role of a node.
#[derive(Clone, Debug, Hash)]
pub enum Role {
    /// It receives what the sequencer orders.
    Replica,
    /// It wants to be the sequencer of its epoch and collects what the others have received.
    Collector(Collector),
    /// It numbers messages.
    Sequencer {
        /// For each node, how far it has acknowledged without a gap in this epoch.
        acked: Vec<u64>,
    },
    /// Its disk was lost: it asks the others what it must know before it takes part.
    Recovering(Recovery),
}

/// The answers that a collector has got.
#[derive(Clone, Debug, Hash)]
pub struct Collector {
    /// The nodes whose logs the collector has, including itself.
    pub heard: NodeSet,
    /// The epoch of the most up-to-date log received so far.
    pub installed: u64,
    /// The most up-to-date log received so far.
    pub log: Arc<Log>,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(disk: Disk, count: u16) -> Self {
        Node {
            disk,
            role: Role::Replica,
            count,
            early: SortedMap::new(),
            stable: 0,
            delivered_up_to: 0,
            delivered_early: SortedSet::new(),
            delivered: Log::default(),
            casts: 0,
            pending: Vec::new(),
            store: Store::default(),
            sessions: Sessions::default(),
        }
    }

    /// The sequencer of its epoch.
    pub fn sequencer(&self) -> NodeId {
        owner(self.disk.epoch, self.count)
    }

    /// True if it numbers messages.
    pub fn is_sequencer(&self) -> bool {
        matches!(self.role, Role::Sequencer { .. })
    }
}

/// The node that may sequence an epoch. Epochs go round the nodes: 1 is n1's, 2 is n2's, and with
/// three nodes 4 is n1's again, so that no two nodes can claim one.
pub fn owner(epoch: u64, count: u16) -> NodeId {
    NodeId((epoch.saturating_sub(1) % u64::from(count.max(1))) as u16)
}

/// The first epoch after `after` in which `node` is the sequencer.
pub fn next_epoch_of(node: NodeId, after: u64, count: u16) -> u64 {
    (after + 1..).find(|epoch| owner(*epoch, count) == node).unwrap_or(after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn epochs_go_round_the_nodes() {
        let owners: Vec<u16> = (1..=7).map(|epoch| owner(epoch, 3).0).collect();
        assert_eq!(owners, [0, 1, 2, 0, 1, 2, 0]);
        assert_eq!(next_epoch_of(NodeId(1), 1, 3), 2);
        assert_eq!(next_epoch_of(NodeId(1), 2, 3), 5);
        assert_eq!(next_epoch_of(NodeId(0), 1, 3), 4);
    }
}
