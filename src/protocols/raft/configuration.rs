//! Cluster configurations and their quorums (paper §6; dissertation ch. 4). A configuration is stored,
//! committed and truncated like any other log entry.
//!
//! ```text
//! voters     outgoing   a quorum is
//! n1 n2 n3              any 2 of n1 n2 n3
//! n3 n4 n5   n1 n2 n3   any 2 of n3 n4 n5 together with any 2 of n1 n2 n3
//! ```
//!
//! Invariant: any two quorums of one configuration share a voter. Learners never count.

use super::{Raft, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::Context;
use stdx::sorted_map::SortedSet;
use stdx::{Phrase, Say, phrase};

/// The voting and non-voting members of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Configuration {
    /// The voting members; C_new in a joint configuration.
    pub voters: NodeSet,
    /// The voting members of C_old in a joint configuration; empty otherwise.
    pub outgoing: NodeSet,
    /// The non-voting members (dissertation §4.2.1), which receive entries but count in no quorum.
    pub learners: NodeSet,
}

impl Configuration {
    /// The configuration at the start of a run: the first `members` nodes, or all nodes if `members` is 0.
    pub fn initial(members: u32, node_count: u16) -> Self {
        // `Raft::refuses` has already rejected a scenario with more members than nodes.
        let count = if members == 0 { node_count } else { node_count.min(members as u16) };
        Configuration { voters: NodeSet::all(count), ..Configuration::default() }
    }

    /// True for a joint configuration, C_old,new (§6).
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// The voters of both C_new and C_old.
    pub fn electorate(&self) -> NodeSet {
        self.voters.union(self.outgoing)
    }

    /// All nodes that receive entries: voters and learners.
    pub fn members(&self) -> NodeSet {
        self.electorate().union(self.learners)
    }

    /// The voter sets in each of which a quorum needs a majority: `voters`, and `outgoing` if joint.
    pub fn parts(&self) -> impl Iterator<Item = NodeSet> + use<> {
        [self.voters, self.outgoing].into_iter().filter(|part| !part.is_empty())
    }

    /// True if `nodes` include a majority of the voters; if joint, a majority of both C_old and C_new.
    pub fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.parts().all(|part| is_majority(nodes, part))
    }

    /// True if `nodes` are a quorum, or would be one under a safety rule that the user has switched off: a
    /// majority of C_new alone, or a majority that counts non-voters.
    pub fn decides(&self, context: &mut Context<'_, Raft>, nodes: NodeSet) -> bool {
        if self.is_quorum(nodes) {
            return true;
        }
        // A majority of C_new alone is unsafe, because it may share no node with a majority of C_old.
        let by_new = self.is_joint() && is_majority(nodes, self.voters);
        if by_new && !context.enforces(rules::JOINT_NEEDS_BOTH) {
            return true;
        }
        let with_non_members = self.parts().all(|part| nodes.len() > part.len() / 2);
        with_non_members && !context.enforces(rules::ONLY_MEMBERS_COUNT)
    }

    /// The highest value that a quorum has reached, given one value per node, such as its match index.
    pub fn reached(&self, context: &mut Context<'_, Raft>, values: &[u64]) -> u64 {
        let distinct: SortedSet<u64> = values.iter().copied().collect();
        let reached_by = |threshold: u64| -> NodeSet {
            let nodes = (0..).map(NodeId).zip(values);
            nodes.filter(|(_, value)| **value >= threshold).map(|(node, _)| node).collect()
        };
        let decided =
            distinct.iter().rev().find(|threshold| self.decides(context, reached_by(**threshold)));
        decided.copied().unwrap_or(0)
    }
}

fn is_majority(nodes: NodeSet, of: NodeSet) -> bool {
    nodes.intersection(of).len() > of.len() / 2
}

impl Say for Configuration {
    fn said(&self) -> Phrase {
        let voters = match self.is_joint() {
            true => phrase!("{0} and {1}", self.outgoing, self.voters),
            false => self.voters.said(),
        };
        match self.learners.is_empty() {
            true => voters.said(),
            false => phrase!("{0}, learning {1}", voters, self.learners),
        }
    }
}

stdx::printed_as_said!(Configuration);
