//! The three ways in which clocks advance: a wait, a jump, and a timer that falls due.

use std::sync::atomic::Ordering::Relaxed;

use language::Value;
use language::symbolic::{Constraints, Term};

use super::Timing;
use super::timing::Timer;
use crate::explore::states::base_state::locked;
use crate::explore::states::worlds::{SearchState, Worlds};
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;
use crate::model::ids::NodeId;

/// The most time variables in a state. A wait, a jump or a timer with a range of durations can add one.
const VARIABLES_MAX: usize = 32;
/// The maximum number of time variables once faults have stopped. Needing more than this nearly always means
/// that a loop stores the time.
const FAIR_VARIABLES_MAX: usize = 14;

/// The result of letting an arbitrary symbolic time pass.
pub(in crate::explore::states) enum Delay {
    /// The current time becomes a new variable, which is no earlier than the previous time.
    NewMoment(SearchState),
    /// No value or timer refers to the current time, so its variable is reused without its upper bounds.
    Extended(SearchState),
    /// Waiting gives no new state: this one includes all later times already, or a timer has to fire first.
    Nothing,
    /// Time could pass, but the search cannot represent the result, for example with too many variables.
    Stalled,
}

impl Delay {
    pub fn state(self) -> Option<SearchState> {
        match self {
            Delay::NewMoment(next) | Delay::Extended(next) => Some(next),
            Delay::Nothing | Delay::Stalled => None,
        }
    }
}

impl Worlds {
    /// Lets an arbitrary time pass, possibly zero.
    pub(in crate::explore::states) fn delay(&self, state: &SearchState, timing: &Timing) -> Delay {
        let unstored = timing.now.as_variable().filter(|_| !self.has_relative_time());
        let unstored = unstored.filter(|it| !is_stored(state, timing, *it));
        if let Some(delayed) = unstored.and_then(|it| timing.constraints.delayed(it)) {
            let next = self.advanced(state, timing, &delayed, timing.now.clone(), Vec::new());
            let is_too_late = || self.cutoffs().contains(Cutoff::LateTime);
            return match next.filter(|next| next != timing).and_then(|it| self.retimed(state, it)) {
                Some(next) => Delay::Extended(next),
                None if state.is_fair && is_too_late() => self.stall(state),
                None => Delay::Nothing,
            };
        }
        // In the fault-free suffix, add no variable for a time that nothing stores: waits are unlimited
        // there, and a periodic test of the clock would split each new variable into cases again.
        if !may_add_variable(state, timing) || (state.is_fair && unstored.is_some()) {
            return self.stall(state);
        }
        let next = self.advanced(
            state,
            timing,
            &timing.constraints,
            timing.constraints.next_variable(),
            Vec::new(),
        );
        next.and_then(|it| self.retimed(state, it)).map_or(Delay::Nothing, Delay::NewMoment)
    }

    /// True if a wait is the state's only transition. If waits cost no budget, exactly one follows every
    /// other event until faults stop. That loses no run: a wait may take no time, and two in a row equal one.
    pub(in crate::explore::states) fn must_wait(&self, state: &SearchState) -> bool {
        self.is_free(BudgetedEvent::Wait)
            && !state.is_fair
            && state.timing().is_some_and(|it| !it.has_waited)
    }

    fn stall(&self, state: &SearchState) -> Delay {
        match state.is_fair {
            true => self.time.has_stalled.store(true, Relaxed),
            false => self.cut_off(Cutoff::ComplexTime),
        }
        Delay::Stalled
    }

    /// The symbolic times after advancing to `now`, assuming that each of `guards` is `>= 0`; `None` if that
    /// is unsatisfiable.
    fn advanced(
        &self,
        state: &SearchState,
        timing: &Timing,
        constraints: &Constraints,
        now: Term,
        mut guards: Vec<Term>,
    ) -> Option<Timing> {
        guards.push(now.minus(&timing.now));
        guards.extend(timing.urgency(&now, &state.base.split, self.origin()));
        let mut next = timing.clone();
        (next.constraints, next.now) = (self.assume(constraints, &guards)?, now);
        locked(&self.bases.evidence).has_time_passed |= next.now != timing.now;
        Some(next)
    }

    /// The state after a node's clock jumps ahead by between `least` and `most` milliseconds.
    pub(in crate::explore::states) fn jumped(
        &self,
        state: &SearchState,
        node: NodeId,
        [least, most]: [u32; 2],
    ) -> Option<SearchState> {
        let (mut timing, mut length) = (state.timing()?.clone(), Term::constant(most));
        if least != most {
            length = timing.constraints.next_variable();
            let guards =
                [length.minus(&Term::constant(least)), Term::constant(most).minus(&length)];
            timing.constraints = self.assume(&timing.constraints, &guards)?;
        }
        timing.jumps[node.index()] = timing.jumps[node.index()].plus(&length);
        locked(&self.bases.evidence).has_time_passed = true;
        self.retimed(state, timing)
    }

    /// The states in which a timer is about to fire: at its due time, or now if it is overdue.
    pub(in crate::explore::states) fn when_due(
        &self,
        state: &SearchState,
        timing: &Timing,
        timer: Timer,
    ) -> Vec<SearchState> {
        let Some([earliest, latest]) = timing.due(timer, self.origin()) else {
            let is_running = self.origin().node_clock(timer.0).rate_permille() > 0;
            return is_running.then(|| state.clone()).into_iter().collect();
        };
        if timing.has_waited {
            let is_due = self.assume(&timing.constraints, &[timing.now.minus(&earliest)]);
            return is_due.and_then(|it| self.narrowed(state, it)).into_iter().collect();
        }
        let moment = if earliest == latest && !self.has_relative_time() {
            latest.clone()
        } else if may_add_variable(state, timing) {
            timing.constraints.next_variable()
        } else {
            self.stall(state);
            latest.clone()
        };
        let guards = vec![moment.minus(&earliest), latest.minus(&moment)];
        let on_time = self.advanced(state, timing, &timing.constraints, moment, guards);
        let overdue = self.assume(&timing.constraints, &[latest.minus(&timing.now).complement()]);
        let on_time = on_time.and_then(|it| self.retimed(state, it));
        on_time.into_iter().chain(overdue.and_then(|it| self.narrowed(state, it))).collect()
    }
}

fn may_add_variable(state: &SearchState, timing: &Timing) -> bool {
    timing.variables() < if state.is_fair { FAIR_VARIABLES_MAX } else { VARIABLES_MAX }
}

/// True if a stored value or a timer's due time depends on this time variable.
fn is_stored(state: &SearchState, timing: &Timing, variable: usize) -> bool {
    let mut is_stored =
        timing.timers.iter().flat_map(|(_, due)| due).any(|it| it.mentions(variable));
    visit_stored(state, &mut |term| is_stored |= term.mentions(variable));
    is_stored
}

/// Visits the symbolic times stored in nodes, ghost variables and messages.
pub(super) fn visit_stored(state: &SearchState, visit: &mut dyn FnMut(&Term)) {
    let visit = &mut |term: &Term, _| {
        visit(term);
        Value::None
    };
    state.before().iter().for_each(|before| before.to_world().map_symbolic(visit));
    let mut world = state.base.split.to_world();
    world.map_symbolic(visit);
    state.messages.iter().for_each(|it| drop(world.map_message(&it.envelope, visit)));
}
