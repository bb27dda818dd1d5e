//! The parts of a state that only some designs have.

use std::sync::Arc;

use super::base_state::BaseState;
use super::branch::Branch;
use super::moves::Move;
use super::zone::Zone;
use crate::model::action::ActionKind;
use crate::model::ids::NodeId;
use crate::protocol::TimerChange;
use crate::protocol::symmetry::Renaming;
use crate::world::World;
use stdx::stable_hash::hash_of;

/// What a state has beside its world and its budget.
#[derive(Default)]
pub(super) struct Annex {
    /// True if the choices of `on_start` are yet to be made.
    pub is_unstarted: bool,
    zone: Option<Zone>,
    /// The state one step earlier, if a property that is judged by state reads it.
    pub before: Option<Arc<BaseState>>,
    pub hash: u64,
}

impl Annex {
    fn hashed(mut self) -> Arc<Self> {
        let before = self.before.as_ref().map(|base| base.split.projection());
        self.hash = hash_of(&(self.is_unstarted, &self.zone, before));
        Arc::new(self)
    }

    /// The hash with the nodes renamed. [`super::orbits`] renames `before`.
    pub fn renamed_hash(&self, names: &Renaming) -> u64 {
        let Annex { is_unstarted, zone, before: _, hash: _ } = self;
        hash_of(&(is_unstarted, zone.as_ref().map(|zone| zone.renamed_hash(names))))
    }

    pub fn unstarted() -> Arc<Self> {
        Annex { is_unstarted: true, ..Annex::default() }.hashed()
    }

    /// That of a first state. `start` has the timers of `on_start`, if nothing has happened since.
    pub fn first(
        world: &World,
        base: &Arc<BaseState>,
        start: Option<&Branch>,
    ) -> Option<Arc<Self>> {
        let program = world.config().code()?.program();
        let design = program.design();
        let by_state = program.invariants.iter().filter(|invariant| invariant.reads_messages());
        let reads_before =
            by_state.chain(&program.goals).chain(&design.sometimes).any(|it| it.reads_before());
        // Code that reads the clock needs a time, not bounds on it: see `Move::action`.
        let zone = (design.has_ordered_timers && !design.reads_clock).then(|| {
            let mut zone = Zone::new();
            for (timer, due_ms) in world.due_times() {
                let left_ms = due_ms.saturating_sub(world.now_ms()) as i64;
                zone.arm(timer, left_ms, left_ms);
            }
            change_timers(&mut zone, start.map_or(&[], |start| &start.timers), world);
            zone
        });
        let before = reads_before.then(|| Arc::clone(base));
        (zone.is_some() || reads_before)
            .then(|| Annex { zone, before, ..Annex::default() }.hashed())
    }

    pub fn has_zone(&self) -> bool {
        self.zone.is_some()
    }

    /// False if a move fires a timer that cannot be due yet.
    pub fn allows(&self, step: &Move) -> bool {
        match (step, &self.zone) {
            (Move::Act(ActionKind::Fire { node, timer }), Some(zone)) => {
                zone.can_fire((*node, *timer))
            }
            _ => true,
        }
    }

    /// That of the state after a move that it allows, made in `base`.
    pub fn after(
        self: &Arc<Self>,
        base: &Arc<BaseState>,
        step: &Move,
        branch: &Branch,
        origin: &World,
    ) -> Arc<Self> {
        use ActionKind::{Corrupt, Crash, Fire, JumpClock};
        let is_timed =
            matches!(step, Move::Act(Fire { .. } | Crash(_) | Corrupt(_) | JumpClock { .. }));
        if !is_timed && branch.timers.is_empty() && self.before.is_none() {
            return Arc::clone(self);
        }
        let mut zone = self.zone.clone();
        if let Some(zone) = &mut zone {
            match step {
                Move::Act(Fire { node, timer }) => zone.fire((*node, *timer)),
                Move::Act(Crash(node) | Corrupt(node) | JumpClock { node, .. }) => {
                    zone.remove(|(owner, _)| owner == *node);
                }
                _ => {}
            }
            change_timers(zone, &branch.timers, origin);
        }
        let before = self.before.as_ref().map(|_| Arc::clone(base));
        Annex { zone, before, ..Annex::default() }.hashed()
    }
}

/// Ends a step. The rates of clocks are those of the origin, since a search changes none.
fn change_timers(zone: &mut Zone, changes: &[(NodeId, TimerChange)], origin: &World) {
    for &(node, change) in changes {
        match change {
            TimerChange::Disarm(timer) => zone.remove(|other| other == (node, timer)),
            TimerChange::Arm { timer, min_ms, max_ms } => {
                let true_ms =
                    |local_ms| i64::from(local_ms) * 1000 / i64::from(origin.clock(node).1.max(1));
                zone.arm((node, timer), true_ms(min_ms), true_ms(max_ms));
            }
        }
    }
    zone.elapse();
}
