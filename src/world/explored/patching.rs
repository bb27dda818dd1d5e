//! The result of a handler of source code, carried over to a node that differs only in its fields.

use std::sync::Arc;

use language::Graph;

use super::{HandlerResult, KnownNodes, SplitWorld};
use crate::model::ids::NodeId;
use crate::world::NodeSlot;
use stdx::stable_hash::hash_of;

impl SplitWorld {
    /// The fields of a node, if [`SplitWorld::key_without_fields`] covers the rest of its state.
    pub fn patchable_fields(&self, node: NodeId) -> Option<&Graph> {
        self.fields_in(self.slot(node))
    }

    /// True if the same holds for the node after a handler.
    pub fn is_patchable(&self, result: &HandlerResult) -> bool {
        self.fields_in(&result.slot).is_some()
    }

    fn fields_in<'a>(&self, slot: &'a NodeSlot) -> Option<&'a Graph> {
        let is_plain = !slot.is_disk_held()
            && slot.outcomes.is_empty()
            && !self.config().declares(|it| it.reads_clock);
        self.config().code().filter(|_| is_plain)?.fields(slot.node()?)
    }

    /// [`SplitWorld::handling_key`] without the node's fields.
    pub fn key_without_fields(&self, node: NodeId) -> u64 {
        self.surroundings_key(node) ^ self.slot_key(node, self.slot(node))
    }

    /// A hash of the node after a handler, without its fields.
    pub fn result_key_without_fields(&self, result: &HandlerResult) -> u64 {
        self.slot_key(result.node, &result.slot)
    }

    fn slot_key(&self, node: NodeId, slot: &NodeSlot) -> u64 {
        let world = &self.rest.world;
        let hash = hash_of(&(slot.outline(), slot.rules_off, slot.boots, world.now_ms));
        world.node_part(node, slot, hash)
    }

    /// A result with other fields in its node. `key` identifies that node, which is built only if it is new.
    pub fn with_fields(
        &self,
        result: &HandlerResult,
        key: u64,
        fields: impl FnOnce() -> Option<Graph>,
        known: &mut KnownNodes,
    ) -> Option<HandlerResult> {
        let slot = match known.0.get(key) {
            Some(slot) => slot,
            None => {
                let mut slot = NodeSlot::clone(&result.slot);
                slot.node = Some(self.config().code()?.with_fields(slot.node()?, fields()?));
                slot.touch();
                known.0.get_or_make(key, || Arc::new(slot))
            }
        };
        let mut result = result.with_slot(Arc::clone(slot));
        self.project(&mut result);
        Some(result)
    }
}
