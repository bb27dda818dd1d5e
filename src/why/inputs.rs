//! The *inputs* of a run (faults, repairs and requests), which a random continuation would never produce by
//! itself, and how a continuation repeats them.
//!
//! A continuation orders its events differently, so repeating a crash at the same step number or time would
//! put it at an arbitrary point of the protocol. Each input therefore waits until the nodes have handled the
//! same kinds of event as in the original run.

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

/// If a run has more faults and requests to repeat than this, its random continuations repeat none.
const INPUTS_MAX: usize = 32;
/// A continuation postpones a repeated fault or request by at most this many steps for each event that the
/// original run had since the previous one.
const PATIENCE: u64 = 4;

/// Identifies a step so that it can be matched in another run: by the kind and link of its message, or else
/// by its action.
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

/// What brings a step of a run about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// The scheduler: a random continuation may take such a step by itself.
    Schedule,
    /// A fault or a repair.
    Fault,
    /// A client request, a command, switching a rule, or (for liveness) an action without fairness.
    User,
    /// Bookkeeping rather than an event: a wait, a delay, the outcome of a choice, or a loop marker.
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
    /// The step's action if random continuations must repeat it, and `None` otherwise.
    input: Option<ActionKind>,
}

/// The steps of a run, marked with those that random continuations repeat: faults and repairs, and for a
/// design (a kind of Python model) also requests and commands.
pub(super) struct Inputs {
    steps: Vec<RunStep>,
    /// The step of the last fault or request that continuations repeat; 0 if they repeat none.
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
            // This cannot fail, because the timeline has already applied the same action.
            let _ = world.apply(&action);
        }
        let inputs = || (1..).zip(&steps).filter(|(_, step)| step.input.is_some());
        let last = inputs().last().filter(|_| inputs().count() <= INPUTS_MAX).map_or(0, |it| it.0);
        Inputs { steps, last }
    }

    pub fn origin(&self, step: u32) -> Origin {
        self.steps[step as usize - 1].origin
    }

    /// The step of the input to blame if no earlier step matters: the first fault among the `needed` steps,
    /// or else the last input.
    pub fn suspect(&self, needed: &[u32]) -> u32 {
        let is_suspect = |step: &u32| self.origin(*step) == Origin::Fault && needed.contains(step);
        (1..self.last).find(is_suspect).unwrap_or(self.last)
    }

    /// Continues the state `fork` at random while injecting the run's remaining faults and requests, except
    /// those up to the step `after`. Returns the state after the last injection.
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

/// A kind of message, and the drop or duplication to apply to the next such message (`None` to deliver it).
type Fate<'a> = (EventKind, Option<&'a ActionKind>);

/// Lists, latest first, the drops and duplications after the first `omitted` steps. Earlier deliveries of the
/// same kind of message are listed too, so that a continuation hits the corresponding message.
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

/// A random continuation into which the run's faults and requests are still being injected.
struct Future<'a> {
    world: World,
    futures: &'a Futures,
    /// For each kind of event, how many the original run had before the next input, minus how many this
    /// continuation has had.
    owed: SortedMap<EventKind, i32>,
    /// Whether to drop, duplicate or deliver upcoming messages of certain kinds, in reverse order.
    fates: Vec<Fate<'a>>,
    work: &'a mut u64,
}

impl Future<'_> {
    /// Injects a fault or request that came `gap` events after the previous one in the run. It first plays
    /// until all nodes have caught up with the run, or until the input's own node would get ahead of it.
    fn inject(&mut self, input: &ActionKind, gap: u64) {
        let node = node_of(input);
        let is_network = node.is_none() && is_fault_or_repair(input);
        self.play_until(if is_network { gap } else { PATIENCE * gap }, &|future, next| {
            let is_own = node.is_some() && next.node == node;
            future.owed.iter().all(|(event, count)| *count <= 0 || is_own && event.node != node)
        });
        // The input may be impossible in this continuation, and is then skipped.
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

    /// Turns the delivery `next` into a drop or a duplication, if the run did that to the corresponding
    /// message.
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
