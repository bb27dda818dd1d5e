//! The persistent and volatile state of a Raft node (paper figure 2). State that belongs to one role is
//! stored in that variant of [`Role`], so a change of role discards it.

use std::collections::VecDeque;
use std::sync::Arc;

use super::configuration::Configuration;
use super::log::Log;
use super::membership::Change;
use super::snapshot::Snapshot;
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::Request;
use crate::protocols::store::{Sessions, Store};
use stdx::added::Added;
use stdx::sorted_map::SortedMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The latest term that the node has seen (`currentTerm`).
    pub term: u64,
    /// The candidate that the node voted for in `term` (`votedFor`).
    pub voted_for: Option<NodeId>,
    /// The log entries after the snapshot.
    pub log: Log,
    /// The snapshot that replaces the compacted prefix of the log, if any.
    pub snapshot: Option<Arc<Snapshot>>,
    /// The disk's serial number: how many disks the server lost before this one.
    pub serial: Added<u32>,
    /// The commit index that the scenario set at the start of the run. The node never updates it.
    pub commit: Added<u64, 1>,
    /// The uncompacted initial log, kept for the invariant checks if the scenario starts with a snapshot.
    pub whole: Added<Log, 2>,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The node's own id.
    pub id: NodeId,
    /// The state that survives a crash.
    pub disk: Disk,
    /// The current role, with the state that belongs to it.
    pub role: Role,
    /// The leader of the current term, if the node knows it.
    pub leader: Option<NodeId>,
    /// When the node last heard from a leader or restarted, on its own clock. `None` if its election timer
    /// has fired since, or if it has never been in a term.
    pub heard_ms: Option<u64>,
    /// The number of pre-vote rounds that the node has started since it booted.
    pub attempts: u64,
    /// The highest index known to be committed (`commitIndex`).
    pub commit: u64,
    /// The highest index applied to the state machine (`lastApplied`).
    pub applied: u64,
    /// The state machine.
    pub store: Store,
    /// The client sessions, which let the state machine detect retried requests.
    pub sessions: Sessions,
    /// The configuration to use while neither the log nor the snapshot contains one.
    pub initial: Arc<Configuration>,
    /// The reads that this node received as a follower or learner and has not answered yet.
    pub reads: Added<Vec<WaitingRead>>,
}

/// The role of a node.
#[derive(Clone, Debug, Hash)]
#[allow(clippy::large_enum_variant)] // There is only one per node.
pub enum Role {
    /// Follows a leader, or waits to hear from one.
    Follower,
    /// Collects pre-votes to find out whether it could win an election.
    PreCandidate {
        /// The nodes that granted a pre-vote, including this one.
        granted: NodeSet,
    },
    /// Collects votes in an election.
    Candidate {
        /// The nodes that granted their vote, including this one.
        granted: NodeSet,
    },
    /// Leads the current term.
    Leader(Leader),
}

/// The state of a leader.
#[derive(Clone, Debug, Hash)]
pub struct Leader {
    /// For each node, the index of the next entry to send (`nextIndex`).
    pub next: Vec<u64>,
    /// For each node, the highest index known to match the leader's log (`matchIndex`).
    pub matched: Vec<u64>,
    /// The nodes that answered since the leader last checked that it still has a quorum.
    pub heard: NodeSet,
    /// The number of the latest heartbeat round. Rounds confirm leadership for reads and leases.
    pub round: u64,
    /// For each node, the latest heartbeat round that it acknowledged.
    pub answered: Vec<u64>,
    /// The number and send time (on the leader's clock) of each round that no quorum has acknowledged yet.
    pub rounds: VecDeque<(u64, u64)>,
    /// When the read lease expires, on the leader's clock.
    pub lease_until_ms: u64,
    /// The reads that wait for a quorum to acknowledge their heartbeat round.
    pub reads: Vec<PendingRead>,
    /// The target of the leadership transfer in progress.
    pub transferee: Option<NodeId>,
    /// The deadline of the leadership transfer, on the leader's clock.
    pub transfer_until_ms: u64,
    /// True once the leader has sent `TimeoutNow`. Its lease is then unsafe for the rest of the term, because
    /// that message can start a successful election however late it arrives.
    pub handed_over: bool,
    /// The next membership change, not yet appended to the log.
    pub change: Option<Box<Change>>,
    /// The membership changes queued after `change`, each building on the configuration of the one before.
    pub queue: Added<Vec<Change>, 1>,
    /// How many disks each server has lost, if any. Replies sent before the latest loss are ignored.
    pub disks: Added<SortedMap<NodeId, u32>, 2>,
}

/// A read that waits for the leader to confirm its leadership.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PendingRead {
    /// The client's read request.
    pub request: Request,
    /// The heartbeat round that a quorum must acknowledge first.
    pub round: u64,
    /// The follower that asked for a read index; `None` if the client asked the leader directly.
    pub by: Added<Option<NodeId>>,
}

/// A read that waits at a follower or learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WaitingRead {
    /// The client's read request.
    pub request: Request,
    /// The read index, up to which the node must apply its log; `None` until the leader has sent it.
    pub index: Option<u64>,
}

impl Disk {
    /// The uncompacted initial log if the scenario started with a snapshot, otherwise the current log.
    pub fn whole_log(&self) -> &Log {
        if self.whole.0.last_index() > 0 { &self.whole.0 } else { &self.log }
    }

    /// The latest configuration at or before `index` in the log, with its index. Falls back to the snapshot's
    /// configuration and last included index.
    pub fn configuration_up_to(&self, index: u64) -> Option<(u64, &Arc<Configuration>)> {
        let covered = || {
            let snapshot = self.snapshot.as_ref()?;
            Some((snapshot.last_index, snapshot.configuration.as_ref()?))
        };
        self.log.configuration_up_to(index).or_else(covered)
    }
}

impl Node {
    /// Creates a follower from its disk, at the first boot or after a crash.
    pub fn starting(id: NodeId, disk: Disk, now_ms: u64, initial: Configuration) -> Self {
        // The node may have acknowledged a leader's lease just before it crashed, so a restart counts as
        // hearing from a leader. The exception is a node that is still in term 0 on its first disk.
        let heard_ms = (disk.term > 0 || disk.serial.0 > 0).then_some(now_ms);
        let mut node = Node {
            id,
            disk,
            role: Role::Follower,
            leader: None,
            heard_ms,
            attempts: 0,
            commit: 0,
            applied: 0,
            store: Store::default(),
            sessions: Sessions::default(),
            initial: Arc::new(initial),
            reads: Added::default(),
        };
        node.restore();
        node.commit = node.commit.max(node.disk.commit.0.min(node.disk.log.last_index()));
        node
    }

    /// Resets the state machine, commit index and last applied index to the snapshot, if there is one.
    pub fn restore(&mut self) {
        let Some(snapshot) = self.disk.snapshot.as_deref() else { return };
        (self.commit, self.applied) = (snapshot.last_index, snapshot.last_index);
        self.store = snapshot.store.clone();
        self.sessions = snapshot.sessions.clone();
    }

    /// The latest configuration at or before `index`, with its index (0 for the initial configuration).
    pub fn configuration_up_to(&self, index: u64) -> (u64, &Arc<Configuration>) {
        self.disk.configuration_up_to(index).unwrap_or((0, &self.initial))
    }

    /// The leader state, or `None` if the node is not a leader.
    pub fn leader_mut(&mut self) -> Option<&mut Leader> {
        match &mut self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// True if the node leads.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }
}

impl Leader {
    /// The pending membership changes, in the order in which they will begin.
    pub fn changes(&self) -> impl DoubleEndedIterator<Item = &Change> {
        self.change.as_deref().into_iter().chain(&self.queue.0)
    }

    /// The state of a newly elected leader. It knows nothing about the other logs, so every next index starts
    /// just after its own last entry and every match index at 0 (figure 2).
    pub fn beginning(node_count: u16, last_index: u64) -> Self {
        let count = usize::from(node_count);
        Leader {
            next: vec![last_index + 1; count],
            matched: vec![0; count],
            heard: NodeSet::default(),
            round: 0,
            answered: vec![0; count],
            rounds: VecDeque::new(),
            lease_until_ms: 0,
            reads: Vec::new(),
            transferee: None,
            transfer_until_ms: 0,
            handed_over: false,
            change: None,
            queue: Added::default(),
            disks: Added::default(),
        }
    }
}
