//! Dead ends: states in which a fair run may stutter for ever, because fairness demands no transition. A
//! single such state can violate liveness, so any search order can check it without building a graph.

use std::sync::atomic::Ordering::Relaxed;

use language::Handler;

use super::expand::Scope;
use super::follow_up::Extent;
use super::worlds::{SearchState, Worlds};
use crate::explore::request::{CONVERGED, LIVENESS};
use crate::explore::search::{Finding, Visit};
use stdx::phrase;

impl Worlds {
    /// The liveness violation, if a fair run can stutter here for ever with an `eventually_` function false.
    /// Checked only in user-defined models, with no message in flight and all faults repaired.
    pub(in crate::explore) fn dead_end(&self, state: &SearchState) -> Option<Finding> {
        if !state.messages.is_empty() || self.goals().is_empty() || !self.is_design() {
            return None;
        }
        let enabled = state.base.enabled(&self.bases, self.plan());
        if !self.is_repaired(state) || enabled.fair.iter().any(|(step, _)| !step.is_action()) {
            return None;
        }
        let is_false = |goal: &&Handler| {
            !self.is_true(goal, &state.stuttered())
                && (is_stability(goal) || !self.is_true(goal, state))
        };
        let goal = self.goals().iter().find(is_false)?;
        let is_dead_end = !self.has_successor(state, Scope::FairActions)
            && !self.has_time_stalled()
            && self.is_within_constraint(state);
        is_dead_end.then(|| self.liveness_violation(goal, state, true))
    }

    /// True if nothing but a fault can ever happen in a state of a user-defined model. Always false for
    /// models with client operations or commands, since those could happen at any time.
    pub(super) fn is_dead_end(&self, state: &SearchState) -> bool {
        let (descriptor, design) = (self.origin().descriptor(), self.origin().config().design());
        design.is_some_and(|it| it.is_declared && descriptor.commands.len() == it.actions)
            && descriptor.operations.is_empty()
            && self.is_repaired(state)
            && state.base.enabled(&self.bases, self.plan()).fair.iter().all(|it| it.0.is_action())
            && !self.has_successor(state, Scope::All)
            && !self.has_time_stalled()
    }

    /// In the main search, sets a flag if nothing but a fault can happen in this state. Call it only if no
    /// delivery or action had a transition there.
    pub(super) fn note_if_dead_end(&self, state: &SearchState) {
        let is_first_search = self.variant.extent == Extent::Budget && self.abstraction.is_none();
        if is_first_search && !self.has_dead_end() && self.is_dead_end(state) {
            self.has_dead_end.store(true, Relaxed);
        }
    }

    pub(in crate::explore) fn has_dead_end(&self) -> bool {
        self.has_dead_end.load(Relaxed)
    }

    /// True if the state has a transition within `scope` once faults have stopped.
    fn has_successor(&self, state: &SearchState, scope: Scope) -> bool {
        let state = state.clone().without_faults();
        let mut exists = false;
        let visit: Visit<'_, Self> = &mut |_, _, _| {
            exists = true;
            false
        };
        self.expand_exactly(&state, scope, visit, None);
        exists
    }

    /// Describes the violation of `goal` in a state where a run stutters for ever, or a fair cycle begins.
    pub(in crate::explore) fn liveness_violation(
        &self,
        goal: &Handler,
        state: &SearchState,
        is_dead_end: bool,
    ) -> Finding {
        let name = format!("eventually_{}", goal.name);
        let world = if is_dead_end { state.stuttered().world() } else { state.world() };
        let reason = world.reason_against(goal).unwrap_or_default();
        // The part before the colon becomes the run's headline, so it names no function.
        let why = match (is_dead_end, is_stability(goal)) {
            (true, _) if self.has_successor(state, Scope::All) => {
                phrase!(
                    "Nothing more has to happen, and the goal is not reached: {0} is false. {1}",
                    name,
                    reason
                )
            }
            (true, _) => {
                phrase!(
                    "Nothing can happen any more, and the goal is not reached: {0} is false. {1}",
                    name,
                    reason
                )
            }
            (false, false) => {
                phrase!(
                    "The loop can repeat for ever without reaching the goal: {0} is never true in it. {1}",
                    name,
                    reason
                )
            }
            (false, true) => phrase!(
                "The loop can repeat for ever, and the goal does not last: {0} is false at each start. {1}",
                name,
                reason
            ),
        };
        let property = if self.plan().properties.converged { CONVERGED } else { LIVENESS };
        Finding::Violation { property: property.to_owned(), why, goal: Some(goal.line) }
    }
}

/// True for an `eventually_always_` function, which must become true and then stay true.
pub(in crate::explore) fn is_stability(goal: &Handler) -> bool {
    goal.name.starts_with("always_")
}

/// The line of the `eventually_` function that a dead end or a cycle violates.
pub(in crate::explore) fn violated_goal(finding: &Finding) -> Option<u32> {
    let Finding::Violation { goal, .. } = finding else { return None };
    *goal
}
