//! Clients' requests to nodes, the nodes' replies, and the records of requests being executed.

use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::{Operation, Outcome, Text};
use stdx::added::Added;

/// The session of what was written before a run began; nobody waits for its answers.
pub const SESSION_BEFORE_THE_RUN: u32 = 0;

/// A client's request to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client, who is also to be answered.
    pub client: ClientId,
    /// The client's session: it changes when the client gives up on an operation, whose fate it
    /// then no longer knows.
    pub session: u32,
    /// Counts the session's operations from one; a retry repeats the number.
    pub sequence: u32,
    /// The operation.
    pub operation: Operation,
    /// The causal context that the client was last given with an answer about the same key, which it
    /// hands back with a write. Only the protocol reads it; most give none.
    pub context: Added<Option<Text>>,
}

/// A node's answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The session answered.
    pub session: u32,
    /// The request answered.
    pub sequence: u32,
    /// The answer.
    pub answer: Answer,
    /// A causal context for the client to keep: see [`Request::context`].
    pub context: Added<Option<Text>>,
}

/// The content of a reply: the operation's result, or a redirect to another node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The operation's result.
    Done {
        /// The result.
        outcome: Outcome,
        /// The position in the agreed order of operations that the result reflects, for checking freshness.
        as_of: u64,
    },
    /// This node cannot serve the request. It may suggest another node to try.
    Redirect(Option<NodeId>),
}

/// A client's request took effect on a node's state machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Execution {
    /// The request's position in the agreed order of operations.
    pub slot: u64,
    /// The session whose request it is.
    pub session: u32,
    /// The request's number in its session.
    pub sequence: u32,
}
