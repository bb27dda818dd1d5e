//! The small numbers that name things: nodes, clients, messages, operations, rules, timers.
//!
//! All are newtypes over fixed-width integers, so that state hashes alike on 32 and 64 bits, and
//! so that a node can never be passed where a client is meant. People count from one, the core
//! from zero: `NodeId(0)` is printed `n1`, `ClientId(0)` is printed `A`.

use std::fmt;

use serde::Serialize;

pub use super::sets::{EndpointSet, NodeSet};

/// The most nodes a world may have.
pub const NODES_MAX: u16 = 1000;
/// The most clients a world may have: one letter each.
pub const CLIENTS_MAX: u8 = 26;

/// A node, counted from zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct NodeId(pub u16);

impl NodeId {
    /// The node's index in a vector of nodes.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }

    /// Parses a name such as `n3`; `None` unless a cluster of `nodes` nodes has that node.
    pub fn from_name(name: &str, nodes: u16) -> Option<Self> {
        let digits = name.strip_prefix('n').filter(|digits| !digits.starts_with(['+', '0']))?;
        let count = digits.parse::<u16>().ok()?;
        (1..=nodes).contains(&count).then(|| NodeId(count - 1))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0 + 1)
    }
}

stdx::said_as_printed!(NodeId);

/// A client, counted from zero and printed as a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The client's index in a vector of clients.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", char::from(b'A' + self.0.min(CLIENTS_MAX - 1)))
    }
}

stdx::said_as_printed!(ClientId);

/// Either end of a message: a node or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Endpoint {
    /// A node of the cluster.
    Node(NodeId),
    /// A client outside it.
    Client(ClientId),
}

impl Endpoint {
    /// Encodes the endpoint as one number: nodes keep their index, and clients follow after [`NODES_MAX`].
    pub fn code(self) -> u16 {
        match self {
            Endpoint::Node(node) => node.0,
            Endpoint::Client(client) => NODES_MAX + u16::from(client.0),
        }
    }

    /// The inverse of [`Endpoint::code`]; `None` where no endpoint has that number.
    pub fn from_code(code: u16) -> Option<Self> {
        if code < NODES_MAX {
            Some(Endpoint::Node(NodeId(code)))
        } else if code < NODES_MAX + u16::from(CLIENTS_MAX) {
            Some(Endpoint::Client(ClientId((code - NODES_MAX) as u8)))
        } else {
            None
        }
    }

    /// The node, where it is one.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Endpoint::Node(node) => Some(node),
            Endpoint::Client(_) => None,
        }
    }
}

impl From<NodeId> for Endpoint {
    fn from(node: NodeId) -> Self {
        Endpoint::Node(node)
    }
}

impl From<ClientId> for Endpoint {
    fn from(client: ClientId) -> Self {
        Endpoint::Client(client)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Node(node) => node.fmt(f),
            Endpoint::Client(client) => client.fmt(f),
        }
    }
}

stdx::said_as_printed!(Endpoint);

/// A message in flight. Ids count up along a run and stay out of the fingerprint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct MessageId(pub u32);

/// A client operation, numbered in the order of invocation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct OperationId(pub u32);

/// A timer of a protocol: an index into [`crate::protocol::Descriptor::timers`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct TimerId(pub u8);

/// A rule of a protocol: an index into [`crate::protocol::Descriptor::rules`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct RuleId(pub u8);

/// A set of rules, at most 64.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(transparent)]
pub struct RuleSet(pub u64);

impl RuleSet {
    /// True if `rule` is in the set.
    pub fn contains(self, rule: RuleId) -> bool {
        self.0 & (1 << rule.0) != 0
    }

    /// Adds `rule`.
    pub fn insert(&mut self, rule: RuleId) {
        self.0 |= 1 << rule.0;
    }

    /// Takes `rule` out.
    pub fn remove(&mut self, rule: RuleId) {
        self.0 &= !(1 << rule.0);
    }

    /// The members in order.
    pub fn iter(self) -> impl Iterator<Item = RuleId> {
        (0..64).map(RuleId).filter(move |rule| self.contains(*rule))
    }
}
