//! A searched world as the properties of source code see it. Its projection is a hash of all that they can
//! read: worlds of one projection get the same verdicts.

use language::Handler;

use super::SplitWorld;
use crate::model::ids::NodeId;
use crate::protocol::cluster::ClusterState;
use crate::world::members::WorldMembers;
use crate::world::{Envelope, NodeSlot, Payload, World};
use stdx::stable_hash::scramble;

impl SplitWorld {
    /// The projection of the nodes.
    pub fn projection(&self) -> u64 {
        let parts =
            (0..).map(NodeId).zip(&self.nodes).map(|(id, slot)| self.projection_of(id, slot));
        parts.fold(0, u64::wrapping_add)
    }

    /// The same with ghost variables and time.
    pub fn projection_with_rest(&self) -> u64 {
        self.projection()
            ^ self.checked.hash.wrapping_add(self.rest.world.now_ms)
            ^ self.rest.world.symbolic_hash()
    }

    pub(super) fn projection_of(&self, id: NodeId, slot: &NodeSlot) -> u64 {
        let state = || slot.state(self.rest.world.machine);
        *slot.projection.get_or_init(|| {
            self.config()
                .code()
                .map_or(0, |code| code.node_projection(id, self.config().nodes, state()))
        })
    }

    /// Whether a property is true with these messages in flight, or why its function failed.
    pub fn is_true(
        &self,
        property: &Handler,
        before: Option<&SplitWorld>,
        messages: &[&Envelope],
    ) -> Result<bool, String> {
        let (world, Some(code)) = (&self.rest.world, self.config().code()) else { return Ok(true) };
        let before = &before.unwrap_or(self).nodes;
        let members = WorldMembers { nodes: &self.nodes, before, messages, ..world.members() };
        code.is_true(
            property,
            ClusterState {
                variables: &self.checked.variables,
                ..world.cluster(&members, &[], &[])
            },
        )
    }
}

impl World {
    /// The projection of a message.
    pub(crate) fn message_projection(&self, envelope: &Envelope) -> u64 {
        match (self.config.code(), envelope.from.node().zip(envelope.to.node()), &envelope.payload)
        {
            (Some(code), Some((from, to)), Payload::Protocol(message)) => {
                scramble(!code.message_projection(from, to, message))
            }
            _ => 0,
        }
    }

    /// Makes a searched world an ordinary one, once its messages are put back.
    pub(crate) fn leave_search(&mut self, before: Option<&SplitWorld>) {
        self.is_searched = false;
        self.before = before.map_or_else(Vec::new, |before| before.nodes.to_vec());
        self.make_concrete();
        self.observe_messages();
    }

    /// The magnitude of all that could grow, by its name in source code.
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
