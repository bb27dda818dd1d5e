//! The transitions of [symbolic time](crate::explore::states::time).

use super::{Caches, Expansion, Scope, Step};
use crate::explore::search::{Space, Visit};
use crate::explore::states::base_state::locked;
use crate::explore::states::branch::Branch;
use crate::explore::states::effect::SuccessorCache;
use crate::explore::states::moves::Move;
use crate::explore::states::time::{Delay, Timing};
use crate::explore::states::worlds::{SearchState, Worlds};
use crate::model::action::ActionKind;
use crate::world::bounds::SPAN_MS_MAX;

impl Expansion<'_> {
    /// Visits the transitions that only concern symbolic time: waits, and case splits on comparisons of
    /// times. Returns true if they cover all runs from the state, so that no other move is needed.
    pub(super) fn split_or_wait(&mut self, timing: &Timing, scope: Scope) -> bool {
        let &SearchState { ref left, called, is_fair, .. } = self.state;
        let wait = &Step { step: &Move::Wait, key: Move::Wait.key(), message: None, left, called };
        if self.space.must_wait(self.state) {
            if scope != Scope::FirstMessage {
                let later = self.space.delay(self.state, timing).state();
                self.visit_later(wait, Some(later.unwrap_or_else(|| self.state.clone())));
            }
            return true;
        }
        let is_relative = self.space.has_relative_time();
        if !self.space.splits_lazily(self.state)
            && let Some(cases) = self.space.cases(self.state, None)
        {
            // Mark the cases of this split on time as outcomes of one random draw. A fair cycle must take
            // every outcome, so it cannot stay before a deadline for ever.
            let mut draw = Branch::default();
            draw.draw = 1;
            for (index, case) in
                cases.into_iter().enumerate().filter(|_| scope != Scope::FirstMessage)
            {
                self.visit_state(wait, &Move::Wait.in_case(index + 1), &draw, case);
            }
            return true;
        }
        if !is_fair || scope == Scope::FirstMessage {
            return false;
        }
        let delay = self.space.delay(self.state, timing);
        match delay {
            Delay::Nothing => {}
            Delay::NewMoment(_) | Delay::Extended(_) if !self.waits_for_messages(wait.step) => {
                // A wait that adds a time variable may take no time, so it can be the only move. One that
                // reuses a variable (`Extended`) must not be: the next case split would undo it.
                let is_forced = matches!(delay, Delay::NewMoment(_)) && !is_relative;
                self.visit_later(wait, delay.state());
                return is_forced;
            }
            _ => self.record(wait, &Branch::default(), false),
        }
        false
    }

    /// Visits the successors by a move that advances a clock or needs a case split on symbolic times. Returns
    /// false, without visiting any, for all other moves.
    pub(super) fn act_in_time(
        &mut self,
        caches: &mut Caches<'_>,
        step: &Step<'_>,
        timing: &Timing,
    ) -> bool {
        let (space, state) = (self.space, self.state);
        match *step.step {
            Move::Wait if timing.has_waited => {}
            Move::Wait => self.visit_later(step, space.delay(state, timing).state()),
            Move::Act(ActionKind::JumpClock { node, ahead_ms }) => {
                let offers = step.step.offers(space.plan());
                locked(&space.bases.evidence).offers |= offers;
                let most = if space.defaults.has_default_jump { SPAN_MS_MAX } else { ahead_ms };
                let lengths = if offers == 0 { [1, most.min(SPAN_MS_MAX)] } else { [ahead_ms; 2] };
                self.visit_later(step, space.jumped(state, node, lengths));
            }
            Move::Act(ActionKind::Fire { node, timer }) if !self.waits_for_messages(step.step) => {
                let due = space.when_due(state, timing, (node, timer));
                if due.is_empty() && state.is_fair {
                    self.record(step, &Branch::default(), false);
                }
                let cases = due
                    .into_iter()
                    .flat_map(|due| space.cases(&due, Some(step.step)).unwrap_or(vec![due]));
                cases.enumerate().for_each(|(index, case)| self.act_in(caches, step, index, &case));
            }
            _ if space.splits_lazily(state)
                && let Some(cases) = space.cases(state, Some(step.step)) =>
            {
                (0..).zip(cases).for_each(|(index, case)| self.act_in(caches, step, index, &case));
            }
            _ => return false,
        }
        true
    }

    /// Visits the successors by a move from `case`: the state under stronger time constraints, such as that a
    /// timer is due. `index` goes into the labels.
    fn act_in(
        &mut self,
        caches: &mut Caches<'_>,
        step: &Step<'_>,
        index: usize,
        case: &SearchState,
    ) {
        // Under the stronger constraints, the times in a message may have other values, which changes the
        // message's hash.
        let message = step.message.map(|index| &*case.messages[index].envelope);
        let acts_as = message.map_or_else(|| step.step.clone(), |it| Move::Deliver(it.hash));
        let visit: Visit<'_, Worlds> =
            &mut |name, fingerprint, make| (self.visit)(&name.in_case(index), fingerprint, make);
        let mut nested = Expansion::new(self.space, case, visit, self.transitions.as_deref_mut());
        nested.should_continue = self.should_continue;
        let (nodes, locals) = (self.space.origin().config().nodes, &mut *caches.locals);
        locals.enter(nodes);
        nested.act_as(
            &mut Caches { successors: &mut SuccessorCache::default(), locals },
            step,
            &acts_as,
            message,
        );
        locals.enter(nodes);
        self.should_continue = nested.should_continue;
    }

    /// Visits `next`, if any: the state after a wait or a jump of a node's clock.
    fn visit_later(&mut self, step: &Step<'_>, next: Option<SearchState>) {
        let (Some(next), branch) = (next, &Branch::default()) else { return };
        self.space.note_transition(self.state, step.left);
        let extension = self.space.extension_after(&next, step.step, branch);
        let next = SearchState { left: *step.left, called: step.called, extension, ..next };
        self.visit_state(step, step.step, branch, next);
    }

    fn visit_state(&mut self, step: &Step<'_>, name: &Move, branch: &Branch, next: SearchState) {
        if self.should_continue {
            self.record(step, branch, true);
            self.should_continue =
                (self.visit)(name, self.space.fingerprint(&next), &mut || next.clone());
        }
    }
}
