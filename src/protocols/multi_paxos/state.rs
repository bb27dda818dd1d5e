//! The state of a node: what survives a crash and what does not. Data of a role lives in the role, so
//! that it cannot outlive it.

use std::collections::VecDeque;
use std::sync::Arc;

use super::pvalue::{Ballot, Command, Pvalue, Slots};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::Request;
use crate::protocols::store::{Sessions, Store};
use stdx::sorted_map::{SortedMap, SortedSet};

/// The state that survives a crash: the acceptor's two variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The highest ballot promised.
    pub promised: Ballot,
    /// For each slot, what was accepted in the highest ballot.
    pub accepted: Slots<Pvalue>,
}

/// A running node: acceptor, replica and possible leader.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// Its role as a proposer. Every node is also an acceptor and a replica.
    pub role: Role,
    /// The node that it believes to be the leader.
    pub leader: Option<NodeId>,
    /// The highest ballot it has heard of without having promised it.
    pub seen: Ballot,
    /// The number of times it was preempted since it last heard from a leader or led.
    pub preempted: u32,
    /// The sizes of its phase-1 and phase-2 quorums.
    pub quorums: Quorums,
    /// The decisions that it knows. A crash forgets them: they are learned again.
    pub decided: Slots<Command>,
    /// The last slot up to which all slots have been executed.
    pub executed: u64,
    /// The slots executed out of order. Empty unless a rule is switched off.
    pub early: SortedSet<u64>,
    /// The state machine.
    pub store: Store,
    /// The clients' sessions in the state machine.
    pub sessions: Sessions,
}

/// The quorum sizes of the two phases. Each includes the node that counts the replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Quorums {
    /// The number of promises needed to become leader.
    pub phase_1: u32,
    /// The number of acceptances needed to decide a slot.
    pub phase_2: u32,
}

/// A node's role as a proposer. Every node is also an acceptor and a replica.
#[derive(Clone, Debug, Hash)]
pub enum Role {
    /// The node does not propose: it follows a leader, or waits for one.
    Replica,
    /// It is in phase 1 of its ballot (the paper's scout).
    Candidate(Candidate),
    /// It has finished phase 1 and proposes (the paper's commanders).
    Leader(Leader),
}

/// The state of a candidate.
#[derive(Clone, Debug, Hash)]
pub struct Candidate {
    /// Its ballot.
    pub ballot: Ballot,
    /// The first slot it asked about: it knows all decisions before.
    pub first: u64,
    /// The nodes that promised.
    pub promised: NodeSet,
    /// For each slot, the value with the highest ballot that any promise has reported.
    pub found: SortedMap<u64, Arc<Pvalue>>,
}

/// The state of a leader.
#[derive(Clone, Debug, Hash)]
pub struct Leader {
    /// Its ballot.
    pub ballot: Ballot,
    /// Its proposals that are not decided.
    pub proposals: SortedMap<u64, Proposal>,
    /// The first slot that it has never proposed anything for.
    pub next: u64,
    /// Client requests queued until the window of undecided slots has room.
    pub waiting: VecDeque<Request>,
}

/// A command on its way through phase 2.
#[derive(Clone, Debug, Hash)]
pub struct Proposal {
    /// The proposed command.
    pub command: Arc<Command>,
    /// The nodes that accepted it.
    pub accepted: NodeSet,
    /// True if it was proposed since the last heartbeat, so that it is too early to resend it.
    pub is_fresh: bool,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(disk: Disk, quorums: Quorums) -> Self {
        Node {
            disk,
            role: Role::Replica,
            leader: None,
            seen: Ballot::NONE,
            preempted: 0,
            quorums,
            decided: Slots::default(),
            executed: 0,
            early: SortedSet::new(),
            store: Store::default(),
            sessions: Sessions::default(),
        }
    }

    /// The leader's data, where the node leads.
    pub fn leading(&mut self) -> Option<&mut Leader> {
        match &mut self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// True if the node leads.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The node's own ballot, while it leads or tries to.
    pub fn own_ballot(&self) -> Option<Ballot> {
        match &self.role {
            Role::Replica => None,
            Role::Candidate(candidate) => Some(candidate.ballot),
            Role::Leader(leader) => Some(leader.ballot),
        }
    }
}

impl Quorums {
    /// The quorum sizes for these settings, in which zero means a majority. A quorum has at least two nodes,
    /// because a node that decided alone could not wait for its own disk.
    pub fn of(node_count: u16, phase_1: u32, phase_2: u32) -> Self {
        let count = u32::from(node_count);
        let size = |set: u32| if set == 0 { count / 2 + 1 } else { set.clamp(2, count) };
        Quorums { phase_1: size(phase_1), phase_2: size(phase_2) }
    }
}
