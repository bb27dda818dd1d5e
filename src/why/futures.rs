//! Plays *futures*, which are seeded random continuations from a state, and checks whether each ends in the
//! violation.

use std::iter::once;

use language::Fairness;

use super::failure::{Failure, Goal};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, NodeId};
use crate::world::repair::{PROGRESS_MS, repairs};
use crate::world::{Schedule, World};
use stdx::stable_hash::{Purpose, draw};
use stdx::{Phrase, phrase};

/// The minimum number of steps that a random continuation gets to reach a safety violation.
const STEPS_MIN: u64 = 60;
/// The number of steps that a random continuation gets to make progress: `PROGRESS_STEPS` if events come in
/// random order, and `TIMED_PROGRESS_STEPS` if they follow simulated time.
const PROGRESS_STEPS: u64 = 300;
const TIMED_PROGRESS_STEPS: u64 = 2_000;
/// The maximum length in steps of a random continuation that is extended to wait for a long timer.
const WAITING_STEPS_MAX: u64 = 50_000;
/// A state counts as violating liveness if this many continuations from it all fail to make progress.
const STALLS: u64 = 6;
/// On average, one step in this many of a random continuation calls an enabled `action_` function.
const ACTION_PERIOD: u64 = 3;
/// The work units charged for what the simulator does not count itself: `COPY_WORK` for cloning a state, and
/// `OPERATION_WORK` for each operation in a consistency check.
pub(super) const COPY_WORK: u64 = 100;
const OPERATION_WORK: u64 = 300;

/// When a random continuation stops.
#[derive(Clone, Copy)]
pub(super) enum Extent {
    /// After its full length. An `eventually_` function must become true from every state, so the
    /// continuation does not stop when the function is first true.
    Whole,
    /// As soon as the liveness goal is met. A goal that must stay true still gets the full length.
    UntilProgress,
    /// After at most this many steps.
    Steps(u64),
}

/// Plays random continuations (*futures*) of a failing run, and checks them for the run's violation.
#[derive(Clone)]
pub(super) struct Futures {
    pub failure: Failure,
    pub schedule: Schedule,
    /// The step at which the original run violates the property.
    pub length: u64,
}

impl Futures {
    /// Describes for the user what can happen in a random continuation. The continuations repeat the run's
    /// faults and requests after the step `repeats_after`, or none if that is `None`.
    pub fn fault_model(&self, repeats_after: Option<u32>, is_design: bool) -> Phrase {
        let order = match self.schedule {
            Schedule::Random => "Messages and timers in random order",
            Schedule::ByTime => "Random delays, timers on time",
        };
        let inputs = match is_design {
            true => phrase!("this run’s later faults and requests"),
            false => phrase!("this run’s later faults"),
        };
        let order = match repeats_after {
            None => order.into(),
            Some(0) => phrase!("{0}, first with {1}", order, inputs),
            Some(step) => {
                phrase!("{0}, first with {1} (those after step {2})", order, inputs, step)
            }
        };
        let (fewest, most) = (self.horizon(self.length), self.horizon(0));
        match self.failure {
            Failure::Liveness { is_repaired: true, .. } if self.schedule == Schedule::ByTime => {
                phrase!(
                    "{0}; all faults repaired; up to {1|step|steps} to make progress, more for a long timer",
                    order,
                    most
                )
            }
            Failure::Liveness { is_repaired: true, .. } => {
                phrase!(
                    "{0}; all faults repaired; up to {1|step|steps} to make progress",
                    order,
                    most
                )
            }
            _ if fewest == most => {
                phrase!("{0}; no new faults, repairs or requests; {1|step|steps} each", order, most)
            }
            _ => phrase!(
                "{0}; no new faults, repairs or requests; {1} to {2|step|steps} each",
                order,
                fewest,
                most
            ),
        }
    }

    /// The maximum number of steps of a random continuation that starts at `step`. For safety it exceeds the
    /// rest of the run, or else a cause long before its symptom would go unnoticed.
    pub fn horizon(&self, step: u64) -> u64 {
        match (self.failure.is_liveness(), self.schedule) {
            (true, Schedule::Random) => PROGRESS_STEPS,
            (true, Schedule::ByTime) => TIMED_PROGRESS_STEPS,
            (false, _) => STEPS_MIN.max(self.length.saturating_sub(step) * 3 / 2 + STEPS_MIN / 2),
        }
    }

    /// True if the state `world` violates the property. For liveness, this is judged by random continuations.
    pub fn is_violated(&self, world: &World, work: &mut u64) -> bool {
        match self.failure {
            Failure::Invariant(..) => self.failure.violation(world).is_some(),
            Failure::Model(_) => {
                *work += OPERATION_WORK * (1 + world.history().records().len() as u64);
                self.failure.reason(world).is_some()
            }
            // The first continuation keeps the run's own seed, because that is the one that a shared link
            // replays.
            Failure::Liveness { .. } => {
                let futures = once(world.clone()).chain((1..STALLS).map(|seed| world.fork(seed)));
                { futures }.all(|it| self.play(it, Extent::UntilProgress, work, &mut drop))
            }
        }
    }

    /// True if the random continuation of `world` with this seed ends in the violation.
    pub fn fails(&self, world: &World, seed: u64, work: &mut u64) -> bool {
        self.play(world.fork(seed), Extent::Whole, work, &mut drop)
    }

    fn steps(&self, extent: Extent, world: &World) -> u64 {
        match extent {
            Extent::Steps(steps) => steps,
            _ => self.horizon(world.step()),
        }
    }

    /// Continues `world` at random, and passes each action to `record`. Returns true if the continuation ends
    /// in the violation.
    pub fn play(
        &self,
        mut world: World,
        extent: Extent,
        work: &mut u64,
        record: &mut dyn FnMut(Action),
    ) -> bool {
        let before = world.work();
        let mut take = |world: &mut World, action: Option<Action>| {
            let action =
                action.filter(|it| world.within_bounds().and_then(|()| world.apply(it)).is_ok());
            action.map(&mut *record).is_some()
        };
        let fails = if let Failure::Liveness { goal, is_repaired } = &self.failure {
            for repair in repairs(&world).into_iter().filter(|_| *is_repaired) {
                take(&mut world, Some(repair.at(0)));
            }
            self.stalls(&mut world, goal, extent, work, &mut take)
        } else {
            for _ in 0..self.steps(extent, &world) {
                let next = if self.is_decided(&world) { None } else { self.next(&world, work) };
                if !take(&mut world, next) {
                    break;
                }
            }
            self.is_violated(&world, work)
        };
        *work += COPY_WORK + world.work() - before;
        fails
    }

    /// True if further steps cannot change the verdict: the invariant is violated, or, for a consistency
    /// model, no client is waiting for a reply.
    pub fn is_decided(&self, world: &World) -> bool {
        match self.failure {
            Failure::Model(_) if !world.descriptor().operations.is_empty() => {
                (0..world.config().clients).all(|client| world.is_idle(ClientId(client)))
            }
            _ => self.failure.violation(world).is_some(),
        }
    }

    /// Continues `world`, and returns true if the liveness goal is not reached. A goal that must stay true or
    /// recur is judged on the later part of the continuation, or on its last state if nothing more can
    /// happen.
    fn stalls(
        &self,
        world: &mut World,
        goal: &Goal,
        extent: Extent,
        work: &mut u64,
        take: &mut dyn FnMut(&mut World, Option<Action>) -> bool,
    ) -> bool {
        let (since, steps) = (world.step(), self.steps(extent, world));
        let until_ms = world.now_ms() + u64::from(PROGRESS_MS) + 3 * longest_span_ms(world);
        let waits = self.schedule == Schedule::ByTime && !matches!(extent, Extent::Steps(_));
        let goes_on =
            goal.is_lasting() || matches!((goal, extent), (Goal::Property(_), Extent::Whole));
        // The last steps at which the goal was false and true.
        let mut latest = [None; 2];
        let (mut last_step, mut timers) = (since + steps, Vec::new());
        loop {
            *work += COPY_WORK;
            let is_met = goal.is_met(world, since);
            if is_met && !goes_on {
                return false;
            }
            latest[usize::from(is_met)] = Some(world.step());
            let next = match goal {
                Goal::Answer(client, operation) if world.is_idle(*client) => {
                    let operation = operation.clone();
                    Some(ActionKind::Invoke { client: *client, node: None, operation }.at(0))
                }
                _ => self.next(world, work),
            };
            let Some(next) = next else { return !is_met };
            // Extend the continuation while a long timer is pending, or heartbeats would use up its steps.
            if waits && (world.step() - since).is_multiple_of(steps / 2) {
                let earlier = std::mem::replace(&mut timers, world.due_times().collect());
                if timers.iter().any(|timer| timer.1 <= until_ms && earlier.contains(timer)) {
                    last_step = (world.step() + steps).min(since + WAITING_STEPS_MAX);
                }
            }
            if world.step() == last_step || next.at_ms > until_ms || !take(world, Some(next)) {
                break;
            }
        }
        let ([last_false, last_true], middle) = (latest, (since + world.step()).div_ceil(2));
        match goal.is_lasting() {
            true => last_false >= Some(middle.max(world.step().saturating_sub(steps / 2))),
            false => last_true < Some(middle),
        }
    }

    /// Picks the next action of a random continuation: the scheduler's, or sometimes an `action_` function of
    /// the model. For liveness, actions without fairness are never picked, since progress must not depend on
    /// them.
    pub fn next(&self, world: &World, work: &mut u64) -> Option<Action> {
        let mut next = world.next_action(self.schedule);
        if let Some(Action { kind, .. }) = &mut next
            && let ActionKind::Deliver(message) = *kind
            && let Some(first) = world.ahead_of(message)
        {
            let is_lost = world.envelope(first)?.lost;
            *kind = if is_lost { ActionKind::Drop(first) } else { ActionKind::Deliver(first) };
        }
        let config = world.config();
        let Some(design) = config.design() else { return next };
        let below = |salt, bound: u64| {
            draw(config.seed, Purpose::Schedule, [world.step(), 2, salt]) % bound
        };
        if next.is_some() && below(0, ACTION_PERIOD) > 0 {
            return next;
        }
        let end = world.descriptor().commands.len();
        let at = |node| (end - design.actions..end).map(move |place| (NodeId(node), place as u8));
        let mut untried: Vec<_> = (0..config.nodes).flat_map(at).collect();
        while !untried.is_empty() {
            let count = untried.len() as u64;
            let (node, place) = untried.swap_remove(below(count, count) as usize);
            let (kind, mut used) = (ActionKind::NodeAction { node, action: place }, COPY_WORK);
            let is_optional =
                self.failure.is_liveness() && config.fairness(&kind) == Fairness::None;
            let is_enabled = !is_optional && world.may_have_effect(node, &kind, &mut used);
            *work += used;
            if is_enabled {
                return Some(kind.at(world.now_ms()));
            }
        }
        // The model may be polling the clock, which does not advance without events, so let time pass.
        let wait =
            || ActionKind::Wait.at(world.now_ms() + 1 + below(0, 1 + longest_span_ms(world) / 4));
        next.or_else(|| design.reads_clock.then(wait))
    }
}

/// An estimate of the longest time that a Python model may wait, in milliseconds: the largest number in its
/// source or settings, capped at 100,000.
fn longest_span_ms(world: &World) -> u64 {
    let config = world.config();
    let Some(design) = config.design() else { return 0 };
    let settings = config.settings.iter().map(|it| i64::from(*it));
    settings.fold(design.largest_number, i64::max).clamp(0, 100_000) as u64
}
