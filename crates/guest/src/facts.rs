//! The state of a Raft node in the paper's terms, on which Raft's invariants are checked.

use serde::{Deserialize, Serialize};

use crate::{NodeId, Request};

/// All but the log. A set of nodes has the bit `1 << node` for each.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RaftState {
    /// The current term.
    pub term: u64,
    /// The vote in that term.
    pub voted_for: Option<NodeId>,
    /// The role.
    pub role: RaftRole,
    /// The node that it takes for the leader.
    pub leader: Option<NodeId>,
    /// The commit index.
    pub commit: u64,
    /// The last index applied to the state machine.
    pub applied: u64,
    /// The configuration by which it counts majorities now.
    pub configuration: Configuration,
}

/// A role, with its state.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum RaftRole {
    /// Also a learner, or a node outside the configuration.
    #[default]
    Follower,
    /// With the set of nodes that would vote for it.
    PreCandidate(u16),
    /// With the set of nodes that voted for it.
    Candidate(u16),
    /// The leader.
    Leader {
        /// The next index and the match index of each node.
        progress: Vec<(u64, u64)>,
        /// The set of nodes that have answered since the last quorum check.
        active: u16,
        /// The target of a leadership transfer.
        transferee: Option<NodeId>,
    },
}

/// The members, as sets of nodes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Configuration {
    /// The voters; in joint consensus the new ones.
    pub voters: u16,
    /// In joint consensus the old voters; otherwise empty.
    pub outgoing: u16,
    /// The non-voting members.
    pub learners: u16,
}

/// The content of a log entry.
#[derive(Clone, Serialize, Deserialize)]
#[non_exhaustive]
pub enum EntryContent {
    /// The entry with which a leader begins its term.
    NoOp,
    /// A client's request.
    Request(Request),
    /// A membership change, by its result.
    Configuration(Configuration),
}
