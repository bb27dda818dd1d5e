//! Computes the *distance* of each step: the smallest number of further steps that lead to the violation.
//! Steps are measured from the last one backwards.
//!
//! Delta debugging of the rest of the run gives an upper bound. A breadth-first search then looks for a
//! shorter path, and makes the number exact if it ends within its limit.

use std::cell::Cell;

use super::futures::Futures;
use super::reduction::Reduction;
use super::report::Distance;
use super::script::breaches;
use super::successors::{state_key, variants};
use crate::explore::{Breadth, Finding, Limits, Progress, Pruned, Space, Visit};
use crate::model::action::{Action, ActionKind};
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use stdx::stable_hash::hash_of;

/// Tells the user which events the search for the shortest path to the violation may take.
pub(super) const SEARCH_MODEL: &str =
    "Any order of messages and of this run’s later timeouts, faults and requests";
/// The maximum number of states in one breadth-first search.
const STATES_MAX: u64 = 20_000;
/// After `SEARCH_WORK_MAX` work units, no new breadth-first search starts and only upper bounds are computed.
/// After `WORK_MAX`, no further step is measured.
const SEARCH_WORK_MAX: u64 = 40_000_000;
const WORK_MAX: u64 = 120_000_000;

enum Phase {
    Idle,
    Reducing(Box<Reduction>),
    Searching(Box<Breadth<Continuations>>),
}

/// The incremental computation of how many steps each state of a run is from the violation.
pub(super) struct Distances {
    /// The distances measured so far, from the step of the violation backwards.
    pub known: Vec<Distance>,
    /// The shortest known actions that lead to the violation from the earliest step measured so far.
    shortest: Vec<Action>,
    phase: Phase,
    /// Whether to run breadth-first searches. False once one has reached its state limit, because searches
    /// from earlier steps would be even larger.
    searches: bool,
    pub work: u64,
    pub is_done: bool,
}

impl Distances {
    pub fn new(length: u64) -> Self {
        let known = vec![Distance { step: length as u32, steps: 0, is_exact: true }];
        Distances {
            known,
            shortest: Vec::new(),
            phase: Phase::Idle,
            searches: true,
            work: 0,
            is_done: false,
        }
    }

    /// Does one piece of the computation, such as trying one edit of the run or advancing the search.
    pub fn advance(&mut self, timeline: &Timeline, futures: &Futures) {
        let phase = std::mem::replace(&mut self.phase, Phase::Idle);
        match self.after(phase, timeline, futures).filter(|_| self.work < WORK_MAX) {
            Some(phase) => self.phase = phase,
            None => self.is_done = true,
        }
    }

    fn after(&mut self, phase: Phase, timeline: &Timeline, futures: &Futures) -> Option<Phase> {
        let last = self.known.last_mut()?;
        Some(match phase {
            Phase::Idle => {
                let step = u64::from(last.step).checked_sub(1)?;
                let world = timeline.world_at(BranchId(0), step);
                self.shortest.insert(0, timeline.action(BranchId(0), step)?.clone());
                Phase::Reducing(Box::new(Reduction::new(
                    futures.clone(),
                    &world,
                    world.clone(),
                    &self.shortest,
                )?))
            }
            Phase::Reducing(mut reduction) => {
                let goes_on = reduction.advance();
                self.work += std::mem::take(&mut reduction.work);
                if goes_on {
                    return Some(Phase::Reducing(reduction));
                }
                let (step, steps) = (last.step - 1, reduction.entries().len() as u32);
                self.known.push(Distance { step, steps, is_exact: steps <= 1 });
                self.shortest.clone_from(&reduction.best().actions);
                // Simulated time does not pass in the search, so it is skipped if the known path needs a
                // wait.
                let waits = self.shortest.iter().any(|action| action.kind == ActionKind::Wait);
                if steps <= 1 || waits || !self.searches || self.work > SEARCH_WORK_MAX {
                    return Some(Phase::Idle);
                }
                let space = Continuations::new(timeline, futures, step.into());
                Phase::Searching(Box::new(Breadth::new(
                    space,
                    Limits { states: STATES_MAX, depth: steps - 1 },
                )))
            }
            Phase::Searching(mut search) => {
                let progress = search.advance(1);
                self.work += search.space().work.take();
                match progress {
                    Progress::Running => return Some(Phase::Searching(search)),
                    Progress::StatesReached => self.searches = false,
                    Progress::Exhausted | Progress::DepthReached => last.is_exact = true,
                    Progress::Found => {
                        let (_, steps) = search.run()?;
                        (last.steps, last.is_exact) = (steps.len() as u32, true);
                        self.shortest = steps.concat();
                    }
                }
                Phase::Idle
            }
        })
    }
}

/// The state space that is searched from one step of the run. Each of the run's later inputs (timeouts,
/// faults and requests) may happen once, at any point. A loss or a duplication may affect any message.
struct Continuations {
    start: World,
    inputs: Vec<ActionKind>,
    futures: Futures,
    work: Cell<u64>,
}

/// A search state: the simulation's state, and the indexes into `inputs` of the inputs not yet used.
type State = (World, Vec<u16>);

impl Continuations {
    fn new(timeline: &Timeline, futures: &Futures, step: u64) -> Self {
        let start = timeline.world_at(BranchId(0), step);
        // Unless links are ordered or the model inspects the messages in flight, never delivering a message
        // has the same effect as dropping it.
        let losses_matter = start.keeps_order() || start.config().declares(|it| it.reads_messages);
        let later = (step..futures.length).filter_map(|index| timeline.action(BranchId(0), index));
        let mut inputs: Vec<ActionKind> = later.map(|action| action.kind.clone()).collect();
        inputs.retain(|kind| match kind {
            ActionKind::Wait | ActionKind::Deliver(_) | ActionKind::Delay { .. } => false,
            ActionKind::Drop(_) => losses_matter,
            _ => !matches!(kind, ActionKind::Choose { .. } | ActionKind::NodeAction { .. }),
        });
        inputs.iter_mut().for_each(|kind| kind.set_message(crate::model::ids::MessageId(0)));
        Continuations { start, inputs, futures: futures.clone(), work: Cell::new(0) }
    }

    /// The actions enabled in a state, each with the index of the input that it uses up, if any.
    fn enabled(&self, (world, left): &State) -> Vec<(ActionKind, Option<u16>)> {
        let messages = || world.envelopes().map(|it| it.id);
        let arrivals = messages()
            .map(ActionKind::Deliver)
            .filter(|kind| breaches(world, &kind.clone().at(0)) == 0);
        let mut enabled: Vec<_> =
            arrivals.chain(world.possible_actions()).map(|kind| (kind, None)).collect();
        let input = |place: &u16| &self.inputs[usize::from(*place)];
        for (count, place) in left.iter().enumerate() {
            let mut kind = input(place).clone();
            if left[..count].iter().any(|earlier| *input(earlier) == kind) {
                continue;
            }
            if kind.message().is_none() {
                enabled.push((kind, Some(*place)));
                continue;
            }
            for message in messages() {
                kind.set_message(message);
                enabled.push((kind.clone(), Some(*place)));
            }
        }
        enabled.retain(|(kind, _)| world.check(kind).is_ok());
        enabled
    }
}

impl Space for Continuations {
    type State = State;
    type Step = Vec<Action>;

    fn initial(&self) -> Vec<State> {
        vec![(self.start.clone(), (0..self.inputs.len() as u16).collect())]
    }

    fn successors(&self, state: &State, visit: Visit<'_, Self>) -> Pruned {
        for (kind, used) in self.enabled(state) {
            let mut work = self.work.get();
            let variants = variants(&state.0, &kind.at(state.0.now_ms()), &mut work);
            self.work.set(work);
            for (actions, world) in variants.unwrap_or_default() {
                let next =
                    (world, state.1.iter().copied().filter(|place| Some(*place) != used).collect());
                if !visit(&actions, self.fingerprint(&next), &mut || next.clone()) {
                    return Pruned::default();
                }
            }
        }
        Pruned::default()
    }

    fn fingerprint(&self, (world, left): &State) -> u64 {
        hash_of(&(state_key(world, &self.futures.failure), left))
    }

    fn finding(&self, (world, _): &State) -> Option<Finding> {
        let mut work = self.work.get();
        let is_violated = self.futures.is_violated(world, &mut work);
        self.work.set(work);
        is_violated.then_some(Finding::Goal)
    }
}
