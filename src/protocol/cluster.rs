//! The checkers' view of a cluster: every node, and what the last action did.

use std::any::Any;
use std::marker::PhantomData;

use crate::model::ids::{ClientId, NodeId, RuleSet};
use crate::protocol::source_code::GhostVariables;
use crate::protocol::{Execution, Opaque, Protocol, Reply, seen};

/// A cluster, and what the last action did.
pub struct Cluster<'a, P: Protocol> {
    pub(crate) state: ClusterState<'a>,
    protocol: PhantomData<P>,
    /// The rules that hold.
    pub rules: RuleSet,
    /// The values of [`crate::protocol::Descriptor::settings`], in order.
    pub settings: &'a [u32],
}

/// Read access to the nodes and clients of a cluster, which their owner provides to the invariant checkers.
pub(crate) trait Members {
    /// The number of nodes.
    fn node_count(&self) -> u16;
    /// The state of a running node.
    fn node(&self, id: NodeId) -> Option<&Opaque>;
    /// The present content of a node's disk.
    fn disk(&self, id: NodeId) -> &dyn Any;
    /// The number of times a node has started.
    fn boots(&self, id: NodeId) -> u32;
    /// A node one step earlier, or its disk if it was down.
    fn before(&self, id: NodeId) -> &dyn Any;
    /// Visits the messages between nodes, the oldest first, with sender and receiver, and with true where
    /// their link keeps the order.
    fn messages<'a>(&'a self, visit: &mut dyn FnMut(NodeId, NodeId, &'a Opaque, bool));
    /// See [`Cluster::floor`].
    fn floor(&self, client: ClientId, reply: &Reply) -> Option<u64>;
    /// True if no client has sent this request. Of an operation that its client has ended, only the number
    /// is compared: a search merges states that differ in such operations.
    fn is_invented(&self, request: &crate::protocol::Request) -> bool;
}

/// The type-erased form of `Cluster`.
#[derive(Clone, Copy)]
pub struct ClusterState<'a> {
    pub(crate) members: &'a dyn Members,
    pub(crate) executions: &'a [Execution],
    pub(crate) replies: &'a [(ClientId, Reply)],
    pub(crate) rules: RuleSet,
    pub(crate) settings: &'a [u32],
    /// A bit mask, by property index, of the properties whose violation needs no explanation because nobody
    /// will read it.
    pub(crate) unexplained: u64,
    pub(crate) variables: &'a GhostVariables,
    pub(crate) now_ms: u64,
    pub(crate) symbolic_now: Option<&'a language::Value>,
    /// True to check the invariants that read messages, and false to check the others.
    pub(crate) checks_messages: bool,
}

impl<'a, P: Protocol> Cluster<'a, P> {
    pub(crate) fn new(state: ClusterState<'a>) -> Self {
        let (rules, settings) = (state.rules, state.settings);
        Cluster { state, protocol: PhantomData, rules, settings }
    }

    /// The number of nodes.
    pub fn node_count(&self) -> u16 {
        self.state.members.node_count()
    }

    /// All node ids.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.node_count()).map(NodeId)
    }

    /// A running (or paused) node's state; `None` where it is crashed.
    pub fn node(&self, id: NodeId) -> Option<&'a P::Node> {
        self.state.members.node(id).map(|node| seen(&**node))
    }

    /// The present content of a node's disk.
    pub fn disk(&self, id: NodeId) -> &'a P::Disk {
        seen(self.state.members.disk(id))
    }

    /// The number of times a node has started.
    pub fn boots(&self, id: NodeId) -> u32 {
        self.state.members.boots(id)
    }

    /// False if nobody will read why the property at this place is false; a reason may be costly.
    /// Only the first 64 properties get one.
    pub(crate) fn needs_reason(&self, place: usize) -> bool {
        place < 64 && self.state.unexplained >> place & 1 == 0
    }

    /// The requests that took effect in the last action.
    pub fn executions(&self) -> &'a [Execution] {
        self.state.executions
    }

    /// The replies sent in the last action.
    pub fn replies(&self) -> &'a [(ClientId, Reply)] {
        self.state.replies
    }

    /// The highest log position that had been acknowledged to any client when the operation that `reply`
    /// answers was invoked. A response based on an earlier position is stale. `None` if the client no longer
    /// waits for the reply.
    pub fn floor(&self, client: ClientId, reply: &Reply) -> Option<u64> {
        self.state.members.floor(client, reply)
    }
}
