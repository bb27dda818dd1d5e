//! Reads and updates the other nodes' states for an action that has the parameter `everyone`.

use std::borrow::Cow;
use std::sync::Arc;

use language::Graph;

use super::{Node, Python};
use crate::model::ids::NodeId;
use crate::protocol::source_code::Peer;
use crate::protocol::{Context, seen};

/// The fields of each node, and whether it is up. A crashed node has its disk and its initial memory.
pub(super) fn states<'a>(actor: &Node, peers: &'a [Peer]) -> Vec<(Cow<'a, Graph>, bool)> {
    let state = |(id, peer): (NodeId, &'a Peer)| match peer.state.downcast_ref::<Node>() {
        Some(node) => (Cow::Borrowed(&*node.state), true),
        None => (Cow::Owned(actor.setup.node(&actor.code.program, id, seen(&*peer.state))), false),
    };
    (0..).map(NodeId).zip(peers).map(state).collect()
}

/// A node that the action would change, although the node has crashed, is paused or has been corrupted.
pub(super) fn unavailable(peers: &[Peer], others: &[(u16, Option<Graph>)]) -> Option<NodeId> {
    let mut changed = others.iter().filter(|(_, state)| state.is_some()).map(|(id, _)| NodeId(*id));
    changed.find(|id| {
        let peer = &peers[id.index()];
        !peer.is_running || seen::<Node>(&*peer.state).is_liar
    })
}

/// Records the new states of other nodes, for the world to adopt. Returns true if there are any.
pub(super) fn write(
    context: &mut Context<'_, Python>,
    actor: &Node,
    others: Vec<(u16, Option<Graph>)>,
) -> bool {
    let mut has_written = false;
    for (id, state) in others.into_iter().filter_map(|(id, state)| Some((NodeId(id), state?))) {
        let node = Node::new(Arc::clone(&actor.code), Arc::clone(&actor.setup), state);
        let written = &mut context.record().written;
        written.insert(written.partition_point(|(other, _)| *other < id), (id, Arc::new(node)));
        has_written = true;
    }
    has_written
}
