//! Relative time: states count as one if they differ only by a shift of all times, or in gaps that are too
//! long for any comparison in the code (a *guard*) to measure. A model that polls `now()` then has finitely
//! many states.
//!
//! Each reading of the clock is a time variable, called a [moment](language::symbolic::Horizon). After every
//! transition, the state is split into cases that decide its guards. Its constraints are then projected onto
//! the variables still in use, and extrapolated: gaps longer than a limit, the *horizon*, lose their exact
//! lengths. That is exact as long as the horizon covers every guard. A search begins with the smallest
//! horizon, and restarts whenever a guard needs a larger one.
//!
//! A cycle can now repeat without any time passing, so fairness demands *progress*: a timer that fires, or a
//! *tick* after a long time (the strongly non-Zeno construction; Tripakis, Yovine and Bouajjani 2005).

use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Mutex};

use language::Value;
use language::symbolic::{Constraints, Horizon, Term};

use super::advance::visit_stored;
use super::{NEVER_MS, Timing};
use crate::explore::search::{Space, Visit};
use crate::explore::states::base_state::locked;
use crate::explore::states::expand::Transition;
use crate::explore::states::moves::Move;
use crate::explore::states::worlds::{SearchState, Worlds};
use crate::model::action::ActionKind;
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::hash_of;

/// The key of the fairness condition that time passes beyond every bound.
pub(in crate::explore) const PROGRESS: u64 = u64::MAX;
/// A label's case index is multiplied by this when the successor is split on times, so that it cannot collide
/// with the index from a split of the source state.
const CASE_STEP: usize = 1 << 12;

/// How a state represents times.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(in crate::explore) enum TimeModel {
    /// A state keeps a variable for every point in time that its run has reached.
    #[default]
    Absolute,
    /// A state keeps only the time variables that it still refers to. Gaps between them that exceed the
    /// `Horizon` lose their exact lengths; with `None`, all gaps keep them.
    Relative(Option<Horizon>),
}

/// A state's time constraints before unused variables were last eliminated, and the variables that were kept.
pub(in crate::explore::states) struct Derivation {
    pub(super) constraints: Arc<Constraints>,
    pub(super) kept: Vec<usize>,
}

/// The time variables left after eliminating unused ones, and their constraints, split into cases.
type Normalised = Arc<(Vec<usize>, Vec<Arc<Constraints>>)>;

#[derive(Default)]
pub(super) struct Relative {
    /// Set once the code compares times further apart than this search keeps exact: the `Horizon` to restart
    /// with (`None` for unlimited).
    outgrown: Mutex<Option<Option<Horizon>>>,
    /// Caches the elimination of unused time variables and the widening of long gaps, by the constraints and
    /// the set of live variables. The only other input, the `Horizon`, is constant during a search.
    normalised: Mutex<FingerprintTable<Normalised>>,
    has_split_draw: AtomicBool,
}

impl Worlds {
    pub(in crate::explore) fn has_relative_time(&self) -> bool {
        self.variant.time != TimeModel::Absolute
    }

    /// True if a state is split on symbolic times for each move separately, at that move's comparisons only.
    /// Fairness needs one split for all moves, and so do Byzantine messages and duplicates on ordered links.
    pub(in crate::explore::states) fn splits_lazily(&self, state: &SearchState) -> bool {
        self.has_relative_time()
            && !state.is_fair
            && !self.origin().config().has_lies()
            && (!self.keeps_order() || self.plan().budget.of(BudgetedEvent::Duplicate) == 0)
    }

    /// The time model to restart with, if the code compared times further apart than the search keeps exact.
    pub(in crate::explore) fn outgrown_time(&self) -> Option<TimeModel> {
        locked(&self.time.relative.outgrown).map(TimeModel::Relative)
    }

    /// True if a case split on times kept fairness from covering the outcomes of a random draw, so that a
    /// fair cycle may be no counterexample.
    pub(in crate::explore) fn has_split_draw(&self) -> bool {
        self.time.relative.has_split_draw.load(Relaxed)
    }

    pub(super) fn check_horizon(&self, guards: &[Term]) {
        let TimeModel::Relative(Some(own)) = self.variant.time else { return };
        let outgrown = &mut *locked(&self.time.relative.outgrown);
        let cover = |horizon: Horizon, guard| horizon.covering(guard, NEVER_MS);
        let needed = outgrown.unwrap_or(Some(own)).and_then(|it| guards.iter().try_fold(it, cover));
        *outgrown = Some(needed).filter(|it| *it != Some(own));
    }

    /// As [`Worlds::transitions`], but each successor forgets unused time variables and the exact lengths of
    /// long gaps, so that states can repeat.
    pub(in crate::explore::states) fn relative_transitions(
        &self,
        state: &SearchState,
        visit: Visit<'_, Self>,
    ) -> Vec<Transition> {
        let mut successors = Vec::new();
        let transitions = self.absolute_transitions(state, &mut |step, _, make| {
            successors.push((step.clone(), make()));
            true
        });
        let (taken, mut all): (Vec<_>, Vec<_>) =
            transitions.into_iter().partition(|it| it.is_taken);
        let mut taken: Vec<_> = taken.into_iter().zip(successors).collect();
        if state.is_fair {
            let wait = Transition { step: Some(Move::Wait), event: PROGRESS, ..Default::default() };
            all.iter_mut().for_each(|it| it.event = self.lasting_key(state, it.event));
            // To exclude Zeno cycles, the passing of time is a weakly fair event that is always enabled.
            all.push(wait.clone());
            let tick = self.ticked(state).map(|next| (Move::Deliver(PROGRESS), next));
            taken.extend(tick.map(|tick| (Transition { is_taken: true, ..wait }, tick)));
        }
        let cases: Vec<_> = taken.iter().map(|(_, (_, next))| self.normal_forms(next)).collect();
        let split = taken.iter().zip(&cases).filter(|(_, cases)| cases.len() > 1);
        let split: Vec<u64> = split.map(|((transition, _), _)| transition.event).collect();
        for ((mut transition, (step, next)), cases) in taken.into_iter().zip(cases) {
            // Symbolic times, not chance, select among these successors, so fairness must not treat them as
            // outcomes of a random draw.
            if state.is_fair && transition.branch.draw != 0 && split.contains(&transition.event) {
                transition.branch.draw = 0;
                self.time.relative.has_split_draw.store(true, Relaxed);
            }
            if state.is_fair {
                transition.event = self.lasting_key(state, transition.event);
                transition.merged.iter_mut().for_each(|it| *it = self.lasting_key(&next, *it));
                transition.is_progress =
                    matches!(transition.step, Some(Move::Act(ActionKind::Fire { .. })));
            }
            for (index, case) in cases.into_iter().enumerate() {
                all.push(transition.clone());
                let step = step.in_case(index * CASE_STEP);
                if !visit(&step, self.fingerprint(&case), &mut || case.clone()) {
                    return all;
                }
            }
        }
        all
    }

    /// Maps a message's hash to a key for fairness that stays constant while the message is in flight: it
    /// omits the current values of its symbolic times, and in the counter abstraction the times altogether.
    fn lasting_key(&self, state: &SearchState, key: u64) -> u64 {
        let erase = &mut |term: &Term, _| match self.abstraction {
            Some(_) => Value::None,
            None => Value::symbolic(term, 0),
        };
        let message = state.messages.iter().find(|it| it.hash == key);
        let erased = message.and_then(|it| self.origin().map_message(&it.envelope, erase));
        erased.map_or(key, |it| it.hash)
    }

    /// The state after a *tick*, a step which shows that a long time has passed; `None` if none is possible
    /// or needed. None is needed while timers run and end only by firing, since that shows the same.
    fn ticked(&self, state: &SearchState) -> Option<SearchState> {
        let (TimeModel::Relative(Some(horizon)), timing) = (self.variant.time, state.timing()?)
        else {
            return None;
        };
        let constraints = match &timing.last_tick {
            None if timing.timers.is_empty() => Arc::clone(&timing.constraints),
            None => return None,
            Some(last) => {
                let is_long = timing.now.minus(last).offset(-horizon.span());
                self.assume(&timing.constraints, &[is_long])?
            }
        };
        let last_tick = Some(timing.now.clone());
        self.retimed(state, Timing { constraints, last_tick, ..timing.clone() })
    }

    fn normal_forms(&self, state: &SearchState) -> Vec<SearchState> {
        // A wait runs no handler, so splitting for it splits only on the times that properties compare.
        let only = self.splits_lazily(state).then_some(&Move::Wait);
        let cases = (!self.must_wait(state)).then(|| self.cases(state, only)).flatten();
        let cases = cases.unwrap_or_else(|| vec![state.clone()]);
        let mut forms = Vec::new();
        for case in cases {
            let Some(timing) = case.timing().filter(|it| it.variables() > 0) else {
                forms.push(case);
                continue;
            };
            let mut is_live = vec![false; timing.variables()];
            let mut mark = |term: &Term| {
                (0..).zip(&mut is_live).for_each(|(index, it)| *it |= term.mentions(index))
            };
            timing.terms().for_each(&mut mark);
            visit_stored(&case, &mut mark);
            let normalised = self.normalised(&timing.constraints, &is_live);
            let (kept, parts) = &*normalised;
            let rename = |term: &Term| term.restricted_to(kept);
            for constraints in parts {
                let derivation =
                    Derivation { constraints: Arc::clone(&timing.constraints), kept: kept.clone() };
                let timing =
                    Timing { constraints: Arc::clone(constraints), ..timing.renamed(&rename) };
                forms.extend(self.renamed(&case, timing, &rename, Some(Arc::new(derivation))));
            }
        }
        forms
    }

    fn normalised(&self, constraints: &Constraints, is_live: &[bool]) -> Normalised {
        let make = || {
            let normalised = constraints
                .projected(is_live)
                .and_then(|(projected, kept)| Some((kept, self.extrapolated(projected)?)));
            Arc::new(normalised.unwrap_or_else(|| {
                self.cut_off(Cutoff::ComplexTime);
                Default::default()
            }))
        };
        let known = &mut *locked(&self.time.relative.normalised);
        Arc::clone(known.get_or_make(hash_of(&(constraints, is_live)), make))
    }

    fn extrapolated(&self, constraints: Constraints) -> Option<Vec<Arc<Constraints>>> {
        let TimeModel::Relative(Some(horizon)) = self.variant.time else {
            return Some(vec![Arc::new(constraints)]);
        };
        // Allow one split into “short” and “long” per gap between times. A gap can still look undecided after
        // its split, if it depends on more than a difference constraint.
        let gaps = constraints.solution().len();
        let (mut waiting, mut parts) = (vec![(Arc::new(constraints), gaps)], Vec::new());
        while let Some((part, splits_left)) = waiting.pop() {
            let part = part.extrapolated(horizon)?;
            match part.open_gap(horizon).filter(|_| splits_left > 0) {
                None => parts.push(Arc::new(part)),
                Some(is_long) => {
                    let sides = [is_long.complement(), is_long];
                    let sides = sides.into_iter().filter_map(|it| self.assume(&part, &[it]));
                    waiting.extend(sides.map(|side| (side, splits_left - 1)));
                }
            }
        }
        Some(parts)
    }
}
