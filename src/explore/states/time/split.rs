//! Splits a state into cases in which the properties and the enabled handlers each take one path, whatever
//! the times are.

use std::sync::Arc;

use language::symbolic::{self, Constraints, Dependencies, Term};

use super::Timing;
use crate::explore::states::base_state::locked;
use crate::explore::states::branch::{Branch, Branches};
use crate::explore::states::evidence::Evidence;
use crate::explore::states::lies::claims;
use crate::explore::states::moves::Move;
use crate::explore::states::worlds::{SearchState, Worlds};
use crate::model::action::ActionKind;
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;
use crate::model::ids::NodeId;
use crate::world::Envelope;
use stdx::stable_hash::hash_of;

/// The maximum number of case splits of one state on symbolic times. Without a limit, a loop that counts up
/// to `now()` would be split for ever.
const SPLITS_MAX: usize = 512;
/// If code needs a symbolic time's exact value, each possible value gets a case, provided that all are within
/// this distance of its value in the constraints' solution. Otherwise two values are sampled.
const VALUES_MAX: i128 = 64;

/// A move that runs a handler: its node, and its message if it is a delivery.
type Event<'a> = (NodeId, Move, Option<&'a Envelope>);

impl Worlds {
    /// Splits a state into cases that decide every comparison of symbolic times in the properties and in the
    /// move `only` (if `None`, all moves that take no time). Returns `None` if no split is needed.
    pub(in crate::explore::states) fn cases(
        &self,
        state: &SearchState,
        only: Option<&Move>,
    ) -> Option<Vec<SearchState>> {
        let (mut waiting, mut cases, mut splits) = (self.split(state, only)?, Vec::new(), 0);
        while let Some(case) = waiting.pop() {
            match self.split(&case, only) {
                None => cases.push(case),
                Some(_) if splits == SPLITS_MAX => self.cut_off(Cutoff::ComplexTime),
                Some(parts) => {
                    splits += 1;
                    waiting.extend(parts);
                }
            }
        }
        Some(cases)
    }

    /// True if a property's result may differ between the times that the state's constraints allow.
    pub(in crate::explore::states) fn has_open_verdicts(&self, state: &SearchState) -> bool {
        let timing = state.timing().filter(|timing| timing.variables() > 0);
        timing.is_some_and(|timing| {
            self.parts(timing, &[], &[self.property_dependencies(state)]).is_some()
        })
    }

    /// The state under stronger constraints on its symbolic times.
    pub(super) fn narrowed(
        &self,
        state: &SearchState,
        constraints: Arc<Constraints>,
    ) -> Option<SearchState> {
        let mut extension = (**state.extension.as_ref()?).clone();
        let timing = extension.timing.as_mut()?;
        let former = std::mem::replace(&mut timing.constraints, constraints);
        match former.solution() == timing.constraints.solution() {
            true => Some(SearchState { extension: Some(extension.hashed()), ..state.clone() }),
            false => self.retimed(state, extension.timing?),
        }
    }

    /// Splits a state at the first comparison of times that its constraints do not decide; `None` if there is
    /// none.
    fn split(&self, state: &SearchState, only: Option<&Move>) -> Option<Vec<SearchState>> {
        let timing = state.timing().filter(|timing| timing.variables() > 0)?;
        let events = match only {
            Some(step) => self.event(state, step).into_iter().collect(),
            None => self.events(state),
        };
        let mut all = vec![self.property_dependencies(state)];
        all.extend(events.iter().map(|event| self.handler_dependencies(state, event, None)));
        let urgency = timing.urgency(&timing.now, &state.base.split, self.origin());
        let parts = self.parts(timing, &urgency, &all)?;
        Some(parts.into_iter().filter_map(|part| self.narrowed(state, part)).collect())
    }

    /// The constraints for both outcomes of the first undecided comparison of times, if any. The case that
    /// contains the current solution comes last.
    fn parts(
        &self,
        timing: &Timing,
        guards: &[Term],
        all: &[Arc<Dependencies>],
    ) -> Option<Vec<Arc<Constraints>>> {
        let constraints = &*timing.constraints;
        let assume = |guard: Term| self.assume(constraints, &[guard]);
        let sides = |guard: &Term| {
            let holds = guard.value(constraints.solution()) >= 0;
            let own = if holds { guard.clone() } else { guard.complement() };
            Some(vec![assume(own.complement())?, assume(own)?])
        };
        let guards = guards.iter().chain(all.iter().flat_map(|it| &it.guards));
        guards.filter(|it| it.as_constant().is_none()).find_map(sides).or_else(|| {
            all.iter().flat_map(|it| &it.exact).find_map(|term| {
                let equal = equality(term, constraints);
                match equal.iter().all(|it| assume(it.offset(-VALUES_MAX)).is_none()) {
                    true => equal.iter().find_map(sides),
                    false => Some(self.samples(timing, term)),
                }
            })
        })
    }

    /// Fixes a symbolic time with too many possible values to two samples: its current value, and its value
    /// `plan.wait_ms` later. Records that the search is incomplete.
    fn samples(
        &self,
        Timing { constraints, now, .. }: &Timing,
        term: &Term,
    ) -> Vec<Arc<Constraints>> {
        self.cut_off(Cutoff::ExactTime);
        let later_ms = now.value(constraints.solution()) + i128::from(self.plan().wait_ms);
        let later = self.assume(constraints, &[now.offset(-later_ms)]);
        later
            .iter()
            .chain([constraints])
            .filter_map(|it| self.assume(it, &equality(term, it)))
            .collect()
    }

    /// The moves that run a handler, take no time and are within the budget.
    fn events<'a>(&'a self, state: &'a SearchState) -> Vec<Event<'a>> {
        let (split, enabled) = (&state.base.split, state.base.enabled(&self.bases, self.plan()));
        let lies = enabled.lies.iter().map(|lie| &*lie.envelope);
        let messages = state.messages.iter().map(|it| &*it.envelope).chain(lies);
        let mut events: Vec<Event<'_>> = (messages.filter(|it| split.could_arrive(it)))
            .filter_map(|it| Some((it.to.node()?, Move::Deliver(it.hash), Some(it))))
            .collect();
        for (step, cost, _) in &enabled.moves {
            if cost.is_none_or(|cost| cost != BudgetedEvent::Timer && state.left.of(cost) > 0) {
                events.extend(self.event(state, step));
            }
        }
        for (step, _) in enabled.fair.iter().filter(|_| state.is_fair) {
            if let Move::Act(ActionKind::Fire { node, timer }) = *step
                && state.timing().is_some_and(|it| it.due((node, timer), self.origin()).is_none())
            {
                events.extend(self.event(state, step));
            }
        }
        for &client in
            enabled.callers.iter().filter(|_| state.left.of(BudgetedEvent::Operation) > 0)
        {
            for offer in
                (0..self.plan().offers.len() as u8).filter(|it| state.called >> it & 1 == 0)
            {
                let nodes = (0..split.config().nodes).map(NodeId);
                events.extend(nodes.map(|node| (node, Move::Call { client, node, offer }, None)));
            }
        }
        events
    }

    fn event<'a>(&'a self, state: &'a SearchState, step: &Move) -> Option<Event<'a>> {
        use ActionKind::{Command, Crash, Fire, LoseDisk, NodeAction, PlainCommand, Restart};
        match step {
            Move::Act(
                Command { node, .. }
                | PlainCommand { node, .. }
                | NodeAction { node, .. }
                | Fire { node, .. }
                | Restart(node)
                | Crash(node)
                | LoseDisk(node),
            )
            | Move::Call { node, .. } => Some((*node, step.clone(), None)),
            Move::Deliver(_) => self.events(state).into_iter().find(|event| event.1 == *step),
            _ => None,
        }
    }

    /// The least and greatest delay of each timer that a move sets; empty if none of them can be symbolic.
    pub(in crate::explore::states) fn delays(
        &self,
        state: &SearchState,
        step: &Move,
        branch: &Branch,
    ) -> Vec<[Term; 2]> {
        let is_symbolic =
            !branch.timers.is_empty() && state.timing().is_some_and(|it| it.variables() > 0);
        let event = is_symbolic.then(|| self.event(state, step)).flatten();
        event.map_or_else(Vec::new, |event| {
            self.handler_dependencies(state, &event, Some(branch)).delays.clone()
        })
    }

    fn dependencies(&self, key: u64, run: &mut dyn FnMut()) -> Arc<Dependencies> {
        Arc::clone(
            locked(&self.time.dependencies).get_or_make(key, || Arc::new(symbolic::record(run))),
        )
    }

    /// The comparisons and other uses of symbolic times in an event's handler, with the choices in `only` or
    /// with all choices.
    fn handler_dependencies(
        &self,
        state: &SearchState,
        (node, step, message): &Event<'_>,
        only: Option<&Branch>,
    ) -> Arc<Dependencies> {
        let split = &state.base.split;
        // An invariant that compares two states (`before`) must run with the handler to record its time
        // comparisons. The others are recorded in the successor.
        let reads_before = split.config().declares(|it| it.reads_before);
        let beyond_node = match step {
            _ if reads_before || split.config().declares(|it| it.has_shared_actions) => {
                state.base.sums[0]
            }
            Move::Call { .. } => split.guard_key(),
            _ => 0,
        };
        let only = only.map(|branch| &*branch.outcomes).filter(|outcomes| !outcomes.is_empty());
        self.dependencies(
            hash_of(&(split.handler_key(*node), beyond_node, step, only)),
            &mut || {
                let mut branches = Branches::new();
                while let Some(outcomes) = branches.take() {
                    let mut world = split.to_world();
                    if !reads_before {
                        world.skip_invariants();
                    }
                    world.set_outcomes(only.unwrap_or(&outcomes));
                    message.and_then(|message| world.put_back(message));
                    if step.apply(&mut world, self.plan(), &mut |_| ()).is_some() && only.is_none()
                    {
                        branches.ran(
                            world.record(),
                            split.outcomes_set(*node),
                            &mut Evidence::default(),
                        );
                    }
                }
            },
        )
    }

    /// The comparisons and other uses of symbolic times in code that reads the whole state: properties, goals
    /// and `lies()`.
    fn property_dependencies(&self, state: &SearchState) -> Arc<Dependencies> {
        let (split, goal) = (&state.base.split, &self.plan().goal);
        let reads_messages = split.config().declares(|it| it.reads_messages);
        let messages: Vec<_> =
            state.messages.iter().filter(|_| reads_messages).map(|it| &*it.envelope).collect();
        let reads_all = split.config().has_lies() || !goal.is_empty();
        let nodes = if reads_all { state.base.sums[0] } else { split.property_key() };
        let key = hash_of(&(nodes, state.before().map(|it| it.projection())));
        self.dependencies(
            messages.iter().fold(key, |key, it| hash_of(&(key, it.hash))),
            &mut || {
                for property in
                    split.config().code().iter().flat_map(|it| it.program().properties())
                {
                    let _ = split.is_true(property, state.before(), &messages);
                }
                if reads_all {
                    let world = split.to_world();
                    let _ = (claims(&world), goal.iter().all(|goal| goal.is_reached(&world)));
                }
            },
        )
    }
}

/// Two terms that are both `>= 0` exactly if `term` keeps its value in the constraints' current solution.
fn equality(term: &Term, constraints: &Constraints) -> [Term; 2] {
    let excess = term.offset(-term.value(constraints.solution()));
    [excess.times(-1), excess]
}
