//! Shared actions: those of a design that have the input `everyone`, and so read and write several nodes.

use std::sync::Arc;

use super::{Config, NodeSlot, Status, World};
use crate::model::ids::NodeId;
use crate::protocol::machine::Input;
use crate::protocol::source_code::Peer;

impl Config {
    pub(crate) fn is_shared_action(&self, command: u8) -> bool {
        let handler = || self.code()?.program().commands.get(usize::from(command));
        self.declares(|it| it.has_shared_actions) && handler().is_some_and(|it| it.reads_everyone())
    }
}

impl World {
    /// All nodes if the input is a shared action, and otherwise none.
    pub(super) fn peers_for(&self, input: &Input<'_>) -> Vec<Peer> {
        let peer = |slot: &Arc<NodeSlot>| {
            let state = slot.node.clone().or_else(|| slot.disk.clone())?;
            Some(Peer { state, is_running: slot.status == Status::Up })
        };
        match input {
            Input::Command { command, .. } if self.config.is_shared_action(*command) => {
                self.nodes.iter().filter_map(peer).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Applies to the other nodes the new states that the last shared action has recorded for them.
    pub(super) fn write_others(&mut self) {
        for (id, state) in self.record.iter().flat_map(|record| &record.written) {
            let slot = Arc::make_mut(&mut self.nodes[id.index()]);
            slot.node = Some(Arc::clone(state));
            slot.touch();
        }
    }

    /// The nodes that the last action has changed beside its own, ascending.
    pub fn changed_others(&self) -> impl Iterator<Item = NodeId> {
        self.record().into_iter().flat_map(|record| &record.written).map(|(id, _)| *id)
    }

    /// The nodes whose fields the last action has changed, if it is a shared one.
    pub fn changed_by_shared_action(&self) -> impl Iterator<Item = NodeId> {
        let own = self.last.touched.filter(|_| self.record().is_some_and(|it| it.has_written_own));
        own.into_iter().chain(self.changed_others())
    }

    /// The node that acted last, and then the others that its action has changed.
    pub fn touched_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.last.touched.into_iter().chain(self.changed_others())
    }

    /// The nodes whose fields the last action has read or written beside its own.
    pub(crate) fn accessed_others(&self) -> &[NodeId] {
        self.record().map_or(&[], |record| &record.accessed)
    }
}
