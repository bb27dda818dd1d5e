//! Heuristics for the guided and the swarm search, the same for all protocols.
//!
//! A state seems near a finding if it meets many of the goal's conditions, or if a switched-off protocol rule
//! would have applied. Its novelty is estimated from the running nodes, their timers, and the rules that the
//! last action applied.

use std::hash::{Hash, Hasher};

use super::moves::Move;
use super::worlds::{SearchState, Worlds};
use crate::explore::search::Hints;
use crate::model::ids::NodeId;
use crate::world::World;
use stdx::stable_hash::{StableHasher, hash_of};

impl Hints for Worlds {
    fn names(&self, step: &Move) -> [u64; 2] {
        let kind = match step {
            Move::Deliver(_) => 0,
            Move::Drop(_) => 1,
            Move::Duplicate(_) => 2,
            Move::Call { .. } => 3,
            Move::Wait => 4,
            Move::Act(kind) => hash_of(&std::mem::discriminant(kind)),
        };
        [kind, step.key()]
    }

    fn nearness(&self, state: &SearchState) -> Option<u32> {
        let goal = &self.plan().goal;
        let progress = |world: &World| goal.iter().map(|goal| goal.progress(world)).sum();
        let has_goal = !goal.is_empty();
        has_goal.then(|| match self.plan().needs_messages() {
            true => progress(&state.world()),
            false => progress(&state.base.split.to_world()),
        })
    }

    fn is_forbidden(&self, state: &SearchState) -> bool {
        // True if the last action skipped a switched-off protocol rule. States that share a world all see the
        // first action that led to it, which is enough for a heuristic.
        state.base.split.missed().0 != 0
    }

    fn outline(&self, state: &SearchState) -> u64 {
        let world = &state.base.split;
        let mut hasher = StableHasher::default();
        for node in (0..world.config().nodes).map(NodeId) {
            (world.status(node) as u8).hash(&mut hasher);
            world.timer_ids(node).for_each(|timer| timer.0.hash(&mut hasher));
        }
        (&state.left, state.called, world.applied().0).hash(&mut hasher);
        hasher.finish()
    }
}
