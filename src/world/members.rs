//! Gives invariant checks access to a world's nodes and clients.
//!
//! [`ReadTracker`] records whether a check read any node other than the one that took the step. If it did
//! not, a search can cache the result, because it does not depend on the other nodes' states.

use std::any::Any;
use std::cell::Cell;
use std::sync::Arc;

use super::{Client, Config, Envelope, Network, NodeSlot, Payload};
use crate::model::ids::{ClientId, NodeId};
use crate::protocol::cluster::Members;
use crate::protocol::machine::Machine;
use crate::protocol::{Opaque, Reply, Request};

/// The nodes and clients of a world.
#[derive(Clone, Copy)]
pub(super) struct WorldMembers<'a> {
    pub nodes: &'a [Arc<NodeSlot>],
    /// The nodes as they were before the last action; empty if no property needs them.
    pub before: &'a [Arc<NodeSlot>],
    /// The messages in flight that a search stores separately from the world.
    pub messages: &'a [&'a Envelope],
    pub network: &'a Network,
    pub config: &'a Config,
    pub clients: &'a [Client],
    pub machine: &'static dyn Machine,
    /// The new state of the node that took the step, if `nodes` does not hold that state yet.
    pub tracker: Option<&'a ReadTracker<'a>>,
}

/// Holds the new state of the node that took a step, and records whether an invariant check read any other
/// node.
pub(super) struct ReadTracker<'a> {
    acted: NodeId,
    slot: &'a NodeSlot,
    read_other_node: Cell<bool>,
}

impl<'a> ReadTracker<'a> {
    /// Starts tracking, with no other node read so far.
    pub fn new(acted: NodeId, slot: &'a NodeSlot) -> Self {
        ReadTracker { acted, slot, read_other_node: Cell::new(false) }
    }

    /// True if another node was read than the one that acted.
    pub fn read_other_node(&self) -> bool {
        self.read_other_node.get()
    }
}

impl WorldMembers<'_> {
    fn slot(&self, id: NodeId) -> &NodeSlot {
        match self.tracker {
            Some(tracker) if tracker.acted == id => return tracker.slot,
            Some(tracker) => tracker.read_other_node.set(true),
            None => {}
        }
        &self.nodes[id.index()]
    }
}

impl Members for WorldMembers<'_> {
    fn node_count(&self) -> u16 {
        self.nodes.len() as u16
    }

    fn node(&self, id: NodeId) -> Option<&Opaque> {
        self.slot(id).node()
    }

    fn disk(&self, id: NodeId) -> &dyn Any {
        self.slot(id).disk_now(self.machine)
    }

    fn boots(&self, id: NodeId) -> u32 {
        self.slot(id).boots
    }

    fn before(&self, id: NodeId) -> &dyn Any {
        self.before.get(id.index()).unwrap_or(&self.nodes[id.index()]).state(self.machine)
    }

    fn messages<'a>(&'a self, visit: &mut dyn FnMut(NodeId, NodeId, &'a Opaque, bool)) {
        for envelope in self
            .network
            .in_flight()
            .filter(|it| !it.is_severed)
            .chain(self.messages.iter().copied())
        {
            if let (Some(from), Some(to), Payload::Protocol(message)) =
                (envelope.from.node(), envelope.to.node(), &envelope.payload)
            {
                visit(from, to, message, self.config.is_ordered(envelope));
            }
        }
    }

    fn floor(&self, client: ClientId, reply: &Reply) -> Option<u64> {
        let open = self.clients[client.index()].open.as_ref()?;
        let awaited = (open.request.session, open.request.sequence);
        (awaited == (reply.session, reply.sequence)).then_some(open.floor)
    }

    fn is_invented(&self, request: &Request) -> bool {
        let Some(client) = self.clients.get(request.client.index()) else { return true };
        let (number, latest) =
            ((request.session, request.sequence), (client.session, client.sequence));
        match &client.open {
            Some(open) if number == latest => open.request != *request,
            _ => number > latest,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::action::{Action, ActionKind};
    use crate::model::operation::Operation;

    /// The invariants that are violated if the leader gets a client's request with this change.
    fn violated(protocol: &str, change: fn(&mut Request)) -> Vec<&'static str> {
        let text = format!(
            "protocol {protocol}\nnodes 3\ntimeout n1 election\nrun 100\ninvoke A put x 1 to n1\n"
        );
        let timeline =
            crate::timeline::Timeline::open(crate::scenario::text::parse(&text).unwrap()).unwrap();
        let branch = timeline.cursor().branch;
        let mut world = timeline.world_at(branch, timeline.length(branch));
        let mut request = world.clients[0].open.as_ref().unwrap().request.clone();
        change(&mut request);
        world.run(NodeId(0), crate::protocol::machine::Input::Request(&request));
        loop {
            let Some(message) = world.envelopes().next().map(|it| it.id) else { break };
            world
                .apply(&Action { at_ms: world.now_ms, kind: ActionKind::Deliver(message) })
                .unwrap();
        }
        let invariants = world.descriptor().invariants;
        world.violations.iter().map(|it| invariants[usize::from(it.invariant)].id).collect()
    }

    #[test]
    fn a_log_that_commits_what_no_client_sent_violates_validity() {
        for protocol in ["raft", "multi_paxos"] {
            assert_eq!(violated(protocol, |_| ()), [""; 0]);
            assert_eq!(violated(protocol, |it| it.sequence += 1), ["validity"]);
            assert_eq!(violated(protocol, |it| it.session += 9), ["validity"]);
            let other_value = |it: &mut Request| {
                it.operation = Operation::Put { key: "x".into(), value: "2".into() }
            };
            assert_eq!(violated(protocol, other_value), ["validity"]);
        }
    }
}
