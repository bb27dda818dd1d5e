//! Projections: hashes of only those fields that user-defined properties can read.
//!
//! A static analysis of the source code finds the fields (`language::Program::node_projection`). Properties
//! cannot tell two worlds with equal projections apart, so the search caches verdicts by projection.

use language::Handler;
use stdx::Phrase;

use super::SplitWorld;
use crate::model::ids::NodeId;
use crate::protocol::cluster::ClusterState;
use crate::world::members::WorldMembers;
use crate::world::{Envelope, NodeSlot, Payload, World};
use stdx::stable_hash::scramble;

impl SplitWorld {
    /// A hash of those fields of all nodes that user-defined properties can read.
    pub fn projection(&self) -> u64 {
        let parts =
            (0..).map(NodeId).zip(&self.nodes).map(|(id, slot)| self.projection_of(id, slot));
        parts.fold(0, u64::wrapping_add)
    }

    /// A hash of what a property can read of the nodes, the ghost variables and the time. It omits the
    /// messages and the previous state (`before`).
    pub fn property_key(&self) -> u64 {
        self.projection()
            ^ self.ghost_state.hash.wrapping_add(self.remainder.world.now_ms)
            ^ self.remainder.world.symbolic_hash()
    }

    pub(super) fn projection_of(&self, id: NodeId, slot: &NodeSlot) -> u64 {
        let state = || slot.state(self.remainder.world.machine);
        *slot.projection.get_or_init(|| {
            self.config()
                .code()
                .map_or(0, |code| code.node_projection(id, self.config().nodes, state()))
        })
    }

    /// Evaluates a property with these messages in flight. Returns an error if its function fails.
    pub fn is_true(
        &self,
        property: &Handler,
        before: Option<&SplitWorld>,
        messages: &[&Envelope],
    ) -> Result<bool, Phrase> {
        let (world, Some(code)) = (&self.remainder.world, self.config().code()) else {
            return Ok(true);
        };
        let before = &before.unwrap_or(self).nodes;
        let members = WorldMembers { nodes: &self.nodes, before, messages, ..world.members() };
        code.is_true(
            property,
            ClusterState {
                variables: &self.ghost_state.variables,
                ..world.cluster(&members, &[], &[])
            },
        )
    }
}

impl World {
    /// A hash of the parts of a message that properties can read; zero if they cannot see the message.
    pub(crate) fn message_projection(&self, envelope: &Envelope) -> u64 {
        match (self.config.code(), envelope.from.node().zip(envelope.to.node()), &envelope.payload)
        {
            (Some(code), Some((from, to)), Payload::Protocol(message)) => {
                scramble(!code.message_projection(from, to, message))
            }
            _ => 0,
        }
    }

    /// Turns a searched world, with its messages put back, into one that the simulator can run: makes
    /// symbolic times concrete, and checks the invariants that read messages. `before` is its predecessor.
    pub(crate) fn leave_search(&mut self, before: Option<&SplitWorld>) {
        self.is_searched = false;
        self.before = before.map_or_else(Vec::new, |before| before.nodes.to_vec());
        self.make_concrete();
        self.observe_messages();
    }

    /// The size of each field, of the network and of the clock, by its name in source code. A search that
    /// does not end uses these sizes to report which values grow without bound.
    pub(crate) fn magnitudes(&self) -> Vec<(String, u64)> {
        let Some(code) = self.config.code() else { return Vec::new() };
        let messages = self.envelopes().filter_map(|envelope| match &envelope.payload {
            Payload::Protocol(message) => Some(message),
            _ => None,
        });
        let nodes = self.nodes.iter().filter_map(|slot| slot.node());
        let states = nodes.chain(messages).chain(self.variables.iter().map(|it| &it.values));
        let mut all: Vec<_> = states.flat_map(|state| code.magnitudes(&**state)).collect();
        all.push(("len(messages)".to_owned(), self.envelopes().count() as u64));
        all.push(("now()".to_owned(), self.now_ms));
        all
    }
}
