//! Seeded futures of a world: what may happen in one, and whether it ends in the violation.

use super::failure::{Failure, Goal};
use crate::model::action::{Action, ActionKind};
use crate::model::command::Command;
use crate::model::ids::{ClientId, NodeId};
use crate::world::repair::{PROGRESS_MS, repairs};
use crate::world::{Schedule, World};
use stdx::stable_hash::{Purpose, draw};
use stdx::worded;

/// The fewest steps that a future gets to reach a violation.
const STEPS_MIN: u64 = 60;
/// The steps that a future gets to make progress, in random order and by the clock.
const PROGRESS_STEPS: u64 = 300;
const TIMED_PROGRESS_STEPS: u64 = 2_000;
/// The futures that must all stall for a state to count as a liveness violation.
const STALLS: u64 = 6;
/// One step in so many is an action of a design, if one is enabled.
const ACTION_PERIOD: u64 = 3;
/// Work that a world does not count: a copy of it, and an operation of a history that is checked.
pub(super) const COPY_WORK: u64 = 100;
const OPERATION_WORK: u64 = 300;

/// The fault model of futures, and their verdict.
#[derive(Clone)]
pub(super) struct Futures {
    pub failure: Failure,
    pub schedule: Schedule,
    /// The step of the violation in the run.
    pub length: u64,
}

impl Futures {
    /// The fault model in words.
    pub fn fault_model(&self) -> String {
        let order = match self.schedule {
            Schedule::Random => "Messages and timers in random order",
            Schedule::ByTime => "Random delays, timers on time",
        };
        let (fewest, most) = (self.horizon(self.length), self.horizon(0));
        match self.failure {
            Failure::Liveness { is_repaired: true, .. } => {
                worded!("{0}; all faults repaired; up to {1} steps to make progress", order, most)
            }
            _ if fewest == most => {
                worded!("{0}; no new faults, repairs or requests; {1} steps each", order, most)
            }
            _ => worded!(
                "{0}; no new faults, repairs or requests; {1} to {2} steps each",
                order,
                fewest,
                most
            ),
        }
    }

    /// The length of a future. It outlasts the run, or a cause long before its symptom would not show.
    pub fn horizon(&self, step: u64) -> u64 {
        match (self.failure.is_liveness(), self.schedule) {
            (true, Schedule::Random) => PROGRESS_STEPS,
            (true, Schedule::ByTime) => TIMED_PROGRESS_STEPS,
            (false, _) => STEPS_MIN.max(self.length.saturating_sub(step) * 3 / 2 + STEPS_MIN / 2),
        }
    }

    /// True if a world violates the property.
    pub fn is_violated(&self, world: &World, work: &mut u64) -> bool {
        match self.failure {
            Failure::Invariant(..) => self.failure.violation(world).is_some(),
            Failure::Model(_) => {
                *work += OPERATION_WORK * (1 + world.history().records().len() as u64);
                self.failure.reason(world).is_some()
            }
            Failure::Liveness { .. } => (0..STALLS).all(|seed| self.fails(world, seed, work)),
        }
    }

    /// True if the future of this seed ends in the violation.
    pub fn fails(&self, world: &World, seed: u64, work: &mut u64) -> bool {
        self.play(world.fork(seed), self.horizon(world.step()), work, &mut drop)
    }

    /// Plays a fork for up to so many steps, and passes on its actions. True if it ends in the violation.
    pub fn play(
        &self,
        mut world: World,
        steps: u64,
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
            self.stalls(&mut world, goal, steps, work, &mut take)
        } else {
            for _ in 0..steps {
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

    /// True if further steps cannot change the verdict. A history is complete once no client waits.
    fn is_decided(&self, world: &World) -> bool {
        match self.failure {
            Failure::Model(_) if !world.sheet().operations.is_empty() => {
                (0..world.config().clients).all(|client| world.is_idle(ClientId(client)))
            }
            _ => self.failure.violation(world).is_some(),
        }
    }

    fn stalls(
        &self,
        world: &mut World,
        goal: &Goal,
        steps: u64,
        work: &mut u64,
        take: &mut dyn FnMut(&mut World, Option<Action>) -> bool,
    ) -> bool {
        let (since, mut has_lapsed) = (world.step(), false);
        let until_ms = world.now_ms() + u64::from(PROGRESS_MS) + 3 * longest_span_ms(world);
        for count in 0..steps {
            *work += COPY_WORK;
            let is_met = goal.is_met(world, since);
            if is_met && !goal.is_lasting() {
                return false;
            }
            has_lapsed |= !is_met && count >= steps / 2;
            let next = match goal {
                Goal::Answer(client, operation) if world.is_idle(*client) => Some(
                    ActionKind::Invoke {
                        client: *client,
                        node: None,
                        operation: operation.clone(),
                    }
                    .at(0),
                ),
                _ => self.next(world, work).filter(|next| next.at_ms <= until_ms),
            };
            if !take(world, next) {
                return !is_met;
            }
        }
        !goal.is_met(world, since) || (goal.is_lasting() && has_lapsed)
    }

    /// The next step of a future: that of the schedule, or now and then an action of a design.
    fn next(&self, world: &World, work: &mut u64) -> Option<Action> {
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
        let end = world.sheet().commands.len();
        let at = |node| (end - design.actions..end).map(move |place| (NodeId(node), place as u8));
        let mut untried: Vec<_> = (0..config.nodes).flat_map(at).collect();
        while !untried.is_empty() {
            let count = untried.len() as u64;
            let (node, place) = untried.swap_remove(below(count, count) as usize);
            let (kind, mut used) = (Command::Action(place).at(node), COPY_WORK);
            let is_enabled = world.may_have_effect(node, &kind, &mut used);
            *work += used;
            if is_enabled {
                return Some(kind.at(world.now_ms()));
            }
        }
        // Code may wait for the clock, which stands still where nothing happens.
        let wait =
            || ActionKind::Wait.at(world.now_ms() + 1 + below(0, 1 + longest_span_ms(world) / 4));
        next.or_else(|| design.reads_clock.then(wait))
    }
}

/// The longest time for which source code may wait.
fn longest_span_ms(world: &World) -> u64 {
    let config = world.config();
    let Some(design) = config.design() else { return 0 };
    let settings = config.settings.iter().map(|it| i64::from(*it));
    settings.fold(design.largest_number, i64::max).clamp(0, 100_000) as u64
}
