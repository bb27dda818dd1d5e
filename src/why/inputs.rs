//! The steps of a run that a future would never take by itself, and their repetition in a future.
//!
//! A future orders its events differently, so a step number or a time would put a crash anywhere. An input
//! therefore waits until the nodes have handled the same kinds of event as in the run.

use language::Fairness;
use stdx::sorted_map::SortedMap;

use super::failure::is_fault_or_repair;
use super::futures::Futures;
use super::script::is_chosen_loss;
use crate::model::action::{Action, ActionKind, Input};
use crate::model::ids::NodeId;
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use stdx::stable_hash::hash_of;

/// Futures repeat no inputs of a run that has more than these. Its reduction has fewer.
const INPUTS_MAX: usize = 32;
/// An input waits for at most so many steps of a future for each step of the run.
const PATIENCE: u64 = 4;

/// What two runs can have in common of a step: a kind of message on a link, a timer or an action.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct EventKind {
    node: Option<NodeId>,
    hash: u64,
}

impl EventKind {
    fn of(world: &World, action: &ActionKind) -> Self {
        match action.message().and_then(|id| world.message(id)) {
            Some(it) => EventKind { node: it.to.node(), hash: hash_of(&(it.from, it.to, it.kind)) },
            None => EventKind { node: node_of(action), hash: hash_of(action) },
        }
    }
}

fn node_of(action: &ActionKind) -> Option<NodeId> {
    matches!(action.form().inputs.first(), Some(Input::node)).then(|| action.inputs().node)
}

/// Who decides on a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// A future may take the step by itself.
    Schedule,
    /// A fault or a repair.
    Fault,
    /// A request, a command, a switch of a rule, or an action that need not happen.
    User,
    /// No event: a wait, a delay, a choice or the mark of a loop.
    Notation,
}

impl Origin {
    fn of(world: &World, action: &ActionKind, is_liveness: bool) -> Self {
        use ActionKind::{Delay, Drop, Duplicate, Invoke, Lie, SetRule, SetRuleAt, Wait};
        let is_loss = |id| world.envelope(id).is_some_and(|it| is_chosen_loss(world, it));
        match action {
            _ if is_liveness && world.config().fairness(action) == Fairness::None => Origin::User,
            ActionKind::NodeAction { .. } => Origin::Schedule,
            ActionKind::Command { .. } | ActionKind::PlainCommand { .. } => Origin::User,
            ActionKind::FailSite(_) | ActionKind::RecoverSite(_) => Origin::Fault,
            ActionKind::Choose { .. } | ActionKind::ChooseAtStart { .. } | ActionKind::Loop => {
                Origin::Notation
            }
            Drop(id) if is_loss(*id) => Origin::Fault,
            Duplicate(_) | Lie { .. } => Origin::Fault,
            Invoke { .. } | SetRule { .. } | SetRuleAt { .. } => Origin::User,
            Wait | Delay { .. } => Origin::Notation,
            _ if is_fault_or_repair(action) => Origin::Fault,
            _ => Origin::Schedule,
        }
    }
}

struct RunStep {
    origin: Origin,
    event: EventKind,
    /// The action, if futures repeat it.
    input: Option<ActionKind>,
}

/// The steps of a run, with the inputs that futures repeat: its faults, and in a design its users' steps.
pub(super) struct Inputs {
    steps: Vec<RunStep>,
    /// The step of the last input, or zero.
    pub last: u32,
}

impl Inputs {
    pub fn new(timeline: &Timeline, futures: &Futures) -> Self {
        let mut world = timeline.world_at(BranchId(0), 0);
        let (is_design, mut steps) = (world.config().is_design(), Vec::new());
        for action in timeline.actions(BranchId(0), futures.length) {
            let origin = Origin::of(&world, &action.kind, futures.failure.is_liveness());
            let is_input = origin == Origin::Fault || origin == Origin::User && is_design;
            let event = EventKind::of(&world, &action.kind);
            steps.push(RunStep { origin, event, input: is_input.then(|| action.kind.clone()) });
            // The timeline has applied the action before.
            let _ = world.apply(&action);
        }
        let inputs = || (1..).zip(&steps).filter(|(_, step)| step.input.is_some());
        let last = inputs().last().filter(|_| inputs().count() <= INPUTS_MAX).map_or(0, |it| it.0);
        Inputs { steps, last }
    }

    pub fn origin(&self, step: u32) -> Origin {
        self.steps[step as usize - 1].origin
    }

    /// The input to blame if no earlier step matters: the first fault among the steps that the violation
    /// needs, or else the last input.
    pub fn suspect(&self, needed: &[u32]) -> u32 {
        let is_suspect = |step: &u32| self.origin(*step) == Origin::Fault && needed.contains(step);
        (1..self.last).find(is_suspect).unwrap_or(self.last)
    }

    /// Plays a fork of the run at random, until it has had the run's later inputs after the step `after`.
    pub fn repeat(&self, fork: World, after: u32, futures: &Futures, work: &mut u64) -> World {
        let rest = self.steps.get(fork.step() as usize..self.last as usize).unwrap_or_default();
        let omitted = u64::from(after).saturating_sub(fork.step()) as usize;
        let (before, mut gap) = (fork.work(), 0);
        let mut future = Future {
            world: fork,
            futures,
            owed: SortedMap::new(),
            fates: fates(rest, omitted),
            work,
        };
        for (index, RunStep { origin, event, input }) in rest.iter().enumerate() {
            match input.as_ref().filter(|input| input.message().is_none()) {
                Some(_) if index < omitted => {}
                Some(input) => future.inject(input, std::mem::take(&mut gap)),
                None if matches!(origin, Origin::Notation | Origin::User) => {}
                None => {
                    *future.owed.entry(*event).or_default() += 1;
                    gap += 1;
                }
            }
        }
        let patience = PATIENCE * (gap + future.world.envelopes().count() as u64);
        future.play_until(patience, &|future, _| future.fates.is_empty());
        *future.work += future.world.work() - before;
        future.world
    }
}

/// A kind of message, with the loss or duplication that meets the next such message, if any.
type Fate<'a> = (EventKind, Option<&'a ActionKind>);

/// The losses and duplications after the first `omitted` steps, and the earlier arrivals of such messages.
fn fates(steps: &[RunStep], omitted: usize) -> Vec<Fate<'_>> {
    let mut fates: Vec<Fate<'_>> = Vec::new();
    for (index, step) in steps.iter().enumerate().rev() {
        let fault =
            step.input.as_ref().filter(|input| index >= omitted && input.message().is_some());
        if fault.is_some() || fates.iter().any(|later| later.0 == step.event) {
            fates.push((step.event, fault));
        }
    }
    fates
}

/// A future that still has inputs to come.
struct Future<'a> {
    world: World,
    futures: &'a Futures,
    /// For each kind of event, how many more the run had before the next input than this future has had.
    owed: SortedMap<EventKind, i32>,
    /// What becomes of the next messages of some kinds, the next one last.
    fates: Vec<Fate<'a>>,
    work: &'a mut u64,
}

impl Future<'_> {
    /// Takes an input that came `gap` events after the previous one. The input is due when all nodes have
    /// caught up with the run, or when its own node would get ahead.
    fn inject(&mut self, input: &ActionKind, gap: u64) {
        let node = node_of(input);
        let is_network = node.is_none() && is_fault_or_repair(input);
        self.play_until(if is_network { gap } else { PATIENCE * gap }, &|future, next| {
            let is_own = node.is_some() && next.node == node;
            future.owed.iter().all(|(event, count)| *count <= 0 || is_own && event.node != node)
        });
        // In this future the input may be impossible.
        let _ = self.world.apply(&input.clone().at(self.world.now_ms()));
    }

    /// Takes up to `steps` steps, and stops before an event for which `is_due` is true.
    fn play_until(&mut self, steps: u64, is_due: &dyn Fn(&Self, EventKind) -> bool) {
        for _ in 0..steps {
            let Some(next) = self.futures.next(&self.world, self.work) else { return };
            let event = EventKind::of(&self.world, &next.kind);
            if is_due(self, event) || self.futures.failure.violation(&self.world).is_some() {
                return;
            }
            let next = self.with_fate(next, event);
            if self.world.within_bounds().and_then(|()| self.world.apply(&next)).is_err() {
                return;
            }
            *self.owed.entry(event).or_default() -= 1;
        }
    }

    /// Loses or copies a message that is about to arrive, if the run did so with its counterpart.
    fn with_fate(&mut self, mut next: Action, event: EventKind) -> Action {
        if let Some(index) = self.fates.iter().rposition(|fate| fate.0 == event)
            && let Some(fault) = self.fates.remove(index).1
            && let ActionKind::Deliver(message) = next.kind
        {
            next.kind = fault.clone();
            next.kind.set_message(message);
        }
        next
    }
}
