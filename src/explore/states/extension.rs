//! The optional components of a search state, which only some user-defined models need: timer deadlines,
//! symbolic times, broken connections and the previous state.

use std::sync::Arc;

use language::symbolic::Term;

use super::base_state::BaseState;
use super::branch::Branch;
use super::moves::{Move, is_key_of};
use super::time::{Derivation, Timing};
use super::worlds::{SearchState, Worlds};
use super::zone::Zone;
use crate::model::action::ActionKind;
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;
use crate::model::ids::NodeId;
use crate::protocol::TimerChange;
use crate::protocol::symmetry::Renaming;
use crate::world::{BrokenLinks, Envelope, World};
use stdx::stable_hash::hash_of;

type TimerChanges<'a> = &'a [(NodeId, TimerChange)];

/// The optional parts of a state: timer deadlines, symbolic times, broken connections and the predecessor.
#[derive(Clone, Default)]
pub(super) struct Extension {
    /// True in the artificial root state, whose successors are the initial states that `on_start` can choose.
    pub is_unstarted: bool,
    /// The timers' possible due times, with `timers="in-order"` in code that does not read the clock.
    zone: Option<Zone>,
    /// The symbolic times and their constraints, if the code reads the clock.
    pub timing: Option<Timing>,
    /// Maps the time variables to those before unused ones were eliminated, so that a replay can compute
    /// concrete times. It is not hashed.
    pub derivation: Option<Arc<Derivation>>,
    pub broken_links: BrokenLinks,
    /// The previous world, kept only if a property that is evaluated on whole states reads it as `before`.
    pub before: Option<Arc<BaseState>>,
    pub hash: u64,
}

impl Extension {
    pub fn hashed(mut self) -> Arc<Self> {
        let before = self.before.as_ref().map(|base| base.split.projection());
        self.hash =
            hash_of(&(self.is_unstarted, &self.zone, &self.timing, &self.broken_links, before));
        Arc::new(self)
    }

    /// The hash with node ids permuted by `names`. It omits `before`, which [`super::orbits`] hashes itself.
    pub fn renamed_hash(&self, names: &Renaming) -> u64 {
        // `timing` can be ignored, because code that reads the clock gets no symmetry reduction.
        let Extension {
            is_unstarted,
            zone,
            broken_links,
            timing: _,
            derivation: _,
            before: _,
            hash: _,
        } = self;
        let links =
            broken_links.iter().map(|(from, to)| hash_of(&(names.node(from), names.node(to))));
        let zone = zone.as_ref().map(|zone| zone.renamed_hash(names));
        hash_of(&(is_unstarted, zone, links.fold(0, u64::wrapping_add)))
    }

    pub fn unstarted() -> Arc<Self> {
        Extension { is_unstarted: true, ..Extension::default() }.hashed()
    }

    /// The timing, connection and predecessor data of an initial state; `None` if the model needs none.
    /// `start` has the timers that `on_start` set, if the scenario has taken no step since.
    pub fn first(
        world: &World,
        base: &Arc<BaseState>,
        start: Option<&Branch>,
    ) -> Option<Arc<Self>> {
        let program = world.config().code()?.program();
        let (design, changes) = (program.design(), start.map_or(&[][..], |start| &start.timers));
        let by_state = program.invariants.iter().filter(|invariant| invariant.reads_messages());
        let reads_before =
            by_state.chain(&program.goals).chain(&design.sometimes).any(|it| it.reads_before());
        let before = reads_before.then(|| Arc::clone(base));
        let mut extension = Extension {
            before,
            broken_links: world.broken_links().clone(),
            ..Extension::default()
        };
        if design.reads_clock {
            update_timing(extension.timing.insert(Timing::new(world)), changes, Vec::new(), world);
        } else if design.has_ordered_timers {
            let zone = extension.zone.insert(Zone::new());
            for (timer, due_ms) in world.due_times() {
                let left_ms = due_ms.saturating_sub(world.now_ms()) as i64;
                zone.arm(timer, left_ms, left_ms);
            }
            update_zone(zone, changes, world);
        }
        (extension.has_due_times() || reads_before || design.is_stream())
            .then(|| extension.hashed())
    }

    pub fn has_due_times(&self) -> bool {
        self.zone.is_some() || self.timing.is_some()
    }

    /// False if timers fire in the order of their due times and the move fires one that cannot be due yet.
    pub fn allows(&self, step: &Move) -> bool {
        match (step, &self.zone) {
            (Move::Act(ActionKind::Fire { node, timer }), Some(zone)) => {
                zone.can_fire((*node, *timer))
            }
            _ => true,
        }
    }

    /// This data once faults have stopped: broken connections reopen, and time may pass again.
    pub fn without_faults(self: Arc<Self>) -> Arc<Self> {
        if self.broken_links.is_empty() && !self.has_waited() {
            return self;
        }
        let mut extension = Extension { broken_links: BrokenLinks::default(), ..(*self).clone() };
        extension.timing.iter_mut().for_each(|timing| timing.has_waited = false);
        extension.hashed()
    }

    fn has_waited(&self) -> bool {
        self.timing.as_ref().is_some_and(|timing| timing.has_waited)
    }
}

impl Worlds {
    /// The successor's timer deadlines, symbolic times, broken connections and predecessor; `None` if the
    /// model tracks none of them.
    #[inline(always)]
    pub(super) fn extension_after(
        &self,
        state: &SearchState,
        step: &Move,
        branch: &Branch,
    ) -> Option<Arc<Extension>> {
        let extension = state.extension.as_ref()?;
        let is_plain =
            (matches!(step, Move::Deliver(_)) || step.is_action()) && !extension.has_waited();
        Some(match is_plain && branch.timers.is_empty() && extension.before.is_none() {
            true => Arc::clone(extension),
            false => self.updated(extension, state, step, branch),
        })
    }

    fn updated(
        &self,
        former: &Extension,
        state: &SearchState,
        step: &Move,
        branch: &Branch,
    ) -> Arc<Extension> {
        use ActionKind::{Corrupt, Crash, Fire, JumpClock};
        let mut extension = former.clone();
        let fired =
            if let Move::Act(Fire { node, timer }) = *step { Some((node, timer)) } else { None };
        let stops =
            |owner| matches!(*step, Move::Act(Crash(node) | Corrupt(node)) if node == owner);
        if let Some(zone) = &mut extension.zone {
            let jumps = |owner| matches!(*step, Move::Act(JumpClock { node, .. }) if node == owner);
            fired.into_iter().for_each(|timer| zone.fire(timer));
            zone.remove(|(owner, _)| stops(owner) || jumps(owner));
            update_zone(zone, &branch.timers, self.origin());
        }
        if let Some(timing) = &mut extension.timing {
            let are_waits_free = self.is_free(BudgetedEvent::Wait) && !state.is_fair;
            timing.has_waited = are_waits_free && *step == Move::Wait;
            if state.is_fair && self.has_relative_time() {
                timing.watch_progress(fired.is_some(), &branch.timers);
            }
            timing.remove_timers(|timer| fired == Some(timer) || stops(timer.0));
            update_timing(timing, &branch.timers, self.delays(state, step, branch), self.origin());
            let widens = state.is_fair
                && self.abstraction.as_ref().is_some_and(|it| it.is_coarse)
                && !self.has_relative_time();
            for &(node, change) in branch.timers.iter().filter(|_| widens) {
                if let TimerChange::Arm { timer, .. } = change {
                    timing.widen((node, timer), fired == Some((node, timer)));
                }
            }
        }
        match step {
            Move::Act(action) => {
                extension.broken_links.reopen(action);
                let is_old = |message: &Envelope| {
                    let Some((sender, _)) = self.origin().config().stream_of(message) else {
                        return false;
                    };
                    *action == ActionKind::Restart(sender)
                        || former.broken_links.lose(message)
                            && !extension.broken_links.lose(message)
                };
                if state.messages.iter().any(|it| is_old(&it.envelope)) {
                    self.cut_off(Cutoff::OldConnection);
                }
            }
            Move::Drop(key) => {
                let lost = state.messages.iter().find(|it| is_key_of(*key, it.hash));
                if let Some(link) =
                    lost.and_then(|it| self.origin().config().stream_of(&it.envelope))
                {
                    extension.broken_links.insert(link);
                }
            }
            _ => {}
        }
        extension.before = extension.before.map(|_| Arc::clone(&state.base));
        extension.hashed()
    }
}

/// Applies a handler's timer changes to a zone (a difference bound matrix), and lets time pass. Clock rates
/// never change in a search, so they are read from the initial world `origin`.
fn update_zone(zone: &mut Zone, changes: TimerChanges<'_>, origin: &World) {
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

/// Applies a handler's timer changes to symbolic times. `delays` is empty if all delays are constants.
fn update_timing(
    timing: &mut Timing,
    changes: TimerChanges<'_>,
    delays: Vec<[Term; 2]>,
    origin: &World,
) {
    let mut delays = delays.into_iter();
    for &(node, change) in changes {
        match change {
            TimerChange::Disarm(timer) => timing.remove_timers(|other| other == (node, timer)),
            TimerChange::Arm { timer, min_ms, max_ms } => {
                timing.arm(
                    (node, timer),
                    delays.next().unwrap_or([min_ms, max_ms].map(Term::constant)),
                    origin,
                );
            }
        }
    }
}
