//! The state of a node: what survives a crash and what does not.

use std::fmt;

use super::{Ctx, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocols::bank::{COORDINATOR, Reads, Register, Shard, Tx, Vote};
use stdx::sorted_map::SortedMap;

/// A ballot: a round and the node that leads it. In round 0 each participant proposes its own vote, and the
/// acceptors reply to n1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round.
    pub round: u32,
    /// Its leader.
    pub node: NodeIndex,
}

/// A node's index. The default, 0, is n1.
pub type NodeIndex = u16;

impl Ballot {
    /// The ballot in which participants vote.
    pub const ZERO: Ballot = Ballot { round: 0, node: COORDINATOR.0 };

    /// The leader of the ballot, which counts its acceptances.
    pub fn leader(self) -> NodeId {
        NodeId(self.node)
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.round {
            0 => f.write_str("0"),
            round => write!(f, "{round}.{}", self.leader()),
        }
    }
}

stdx::said_as_printed!(Ballot);

/// The accepted vote of each participant's instance, and its ballot.
pub type Accepted = SortedMap<NodeId, (Ballot, Vote)>;

/// The state of an acceptor for one transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// The highest ballot promised. Lower ballots are ignored.
    pub promised: Ballot,
    /// The accepted votes.
    pub accepted: Accepted,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// Accounts, and a record of each transaction.
    pub shard: Shard,
    /// Used at n1: the transaction counter and the replies to clients.
    pub register: Register,
    /// The last round that this node began.
    pub round: u32,
    /// As an acceptor: promises and accepted values.
    pub acceptors: SortedMap<Tx, Acceptor>,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// True if this node is the coordinator, which starts transactions.
    pub coordinates: bool,
    /// The transactions that it leads.
    pub leading: SortedMap<Tx, Leading>,
    /// Reads of its accounts.
    pub reads: Reads,
}

/// The state of a leader for one transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Leading {
    /// Its ballot.
    pub ballot: Ballot,
    /// The acceptors that have promised it; none needs to promise ballot 0.
    pub promised: NodeSet,
    /// True once a quorum has promised and the leader has proposed values.
    pub proposes: bool,
    /// For each instance, the vote with the highest ballot that any promise has reported.
    pub found: Accepted,
    /// The acceptors that have accepted in its ballot, for each instance, and the vote.
    pub accepted: SortedMap<NodeId, (Vote, NodeSet)>,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(disk: Disk, coordinates: bool) -> Self {
        Node { disk, coordinates, leading: SortedMap::new(), reads: Reads::default() }
    }
}

/// The number of acceptors: 2F + 1.
pub fn acceptor_count(settings: &[u32]) -> u32 {
    2 * settings.get(usize::from(rules::FAULTS)).copied().unwrap_or(0) + 1
}

/// The acceptors: the first 2F + 1 nodes. A cluster with fewer nodes is refused.
pub fn acceptors(context: &Ctx<'_>) -> NodeSet {
    NodeSet::all((acceptor_count(context.settings) as u16).min(context.node_count))
}

/// The size of a majority of the acceptors: F + 1.
pub fn majority(context: &Ctx<'_>) -> u32 {
    context.setting(rules::FAULTS) + 1
}
