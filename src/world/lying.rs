//! Byzantine nodes ("liars"), which have stopped following the protocol and send whatever the user or a
//! search chooses.
//!
//! The protocol lists the messages that a Byzantine node can make. So signatures need no cryptography: a
//! message with a forged signature is simply not on the list.

use super::network::Payload;
use super::{Config, Refusal, World};
use crate::model::ids::{Endpoint, NodeId};
use crate::model::operation::Text;
use crate::protocol::Opaque;

impl Config {
    /// True if the protocol defines which messages a Byzantine node can forge.
    pub fn has_lies(&self) -> bool {
        self.definition.as_ref().is_some_and(|definition| definition.has_lies)
    }
}

impl World {
    /// True if the node was corrupted.
    pub fn is_liar(&self, node: NodeId) -> bool {
        node.0 < self.config.nodes && self.machine.is_liar(self.disk_seen(node))
    }

    /// The messages that a Byzantine node can forge now, in the syntax of a `lie` step.
    ///
    /// # Errors
    /// The node is honest, or the protocol's source code fails while listing them.
    pub fn lies(&self, liar: NodeId) -> Result<Vec<Text>, Refusal> {
        self.must_lie(liar)?;
        self.machine.lies(self.cluster(&self.members(), &[], &[]), liar).map_err(Refusal::NoSuchLie)
    }

    fn must_lie(&self, node: NodeId) -> Result<(), Refusal> {
        if self.is_liar(node) { Ok(()) } else { Err(Refusal::Honest(node)) }
    }

    pub(super) fn forged(&self, liar: NodeId, claim: &str) -> Result<Opaque, Refusal> {
        self.must_lie(liar)?;
        self.machine
            .forge(self.cluster(&self.members(), &[], &[]), liar, claim)
            .map_err(Refusal::NoSuchLie)
    }

    pub(super) fn lie(&mut self, liar: NodeId, to: NodeId, claim: &str) {
        if let Ok(message) = self.forged(liar, claim) {
            self.last.touched = Some(liar);
            self.send(Endpoint::Node(liar), Endpoint::Node(to), Payload::Protocol(message));
        }
    }
}
