//! The initial states: one for each combination of the choices in `on_start`. If there are several, a search
//! begins in an *unstarted* state, whose successors they are.

use super::base_state::locked;
use super::branch::{Branch, Branches};
use super::expand::Transition;
use super::extension::Extension;
use super::moves::Move;
use super::worlds::{SearchState, Worlds};
use crate::explore::search::{Space, Visit};
use crate::model::action::OUTCOMES_MAX;
use crate::world::World;

/// The limit on initial states. They are all built in one expansion, which cannot be interrupted.
pub(in crate::explore) const STARTS_MAX: u32 = 300_000;

impl Worlds {
    /// Reduces the maximum number of initial states, since each random walk builds all of them again.
    pub(crate) fn for_walks(mut self) -> Self {
        self.starts_max = OUTCOMES_MAX.into();
        self
    }

    pub(super) fn initial_state(&self) -> SearchState {
        let is_new = self.origin().step() == 0;
        let start = self.start(&mut Branches::new()).filter(|_| is_new).map(|(_, it)| it);
        let mut first = self.first(self.origin().clone(), start.as_ref());
        if start.is_some_and(|start| !start.outcomes.is_empty()) {
            first.extension = Some(Extension::unstarted());
        }
        first
    }

    /// Visits the initial states, one for each combination of the choices in `on_start`, up to a limit.
    pub(super) fn visit_starts(
        &self,
        visit: Visit<'_, Self>,
        mut transitions: Option<&mut Vec<Transition>>,
    ) {
        // With far more initial states than the limit, the verdict is inconclusive anyway, so try only a few.
        let counts = self.origin().choices().iter().map(|choice| u32::from(choice.count));
        let is_hopeless = counts.fold(1, u32::saturating_mul) / 16 > self.starts_max;
        let mut branches =
            Branches::up_to(if is_hopeless { OUTCOMES_MAX.into() } else { self.starts_max });
        while let Some((world, branch)) = self.start(&mut branches) {
            let (next, step) = (self.first(world, Some(&branch)), branch.step(&Move::Wait));
            if let Some(all) = &mut transitions {
                all.push(Transition { branch, is_taken: true, ..Transition::default() });
            }
            if !step.is_some_and(|step| visit(&step, self.fingerprint(&next), &mut || next.clone()))
            {
                break;
            }
        }
    }

    /// The initial world for the next combination of choices in `on_start`; `None` after the last, or unless
    /// the protocol is user-defined code.
    fn start(&self, branches: &mut Branches) -> Option<(World, Branch)> {
        let outcomes = branches.take().filter(|_| self.origin().config().code().is_some())?;
        let mut world = self.origin().clone().searched();
        world.start_anew(&outcomes);
        let evidence = &mut *locked(&self.bases.evidence);
        evidence.coverage.add(world.coverage());
        let branch = branches.ran(world.record(), 0, evidence);
        Some((world, branch))
    }

    fn first(&self, world: World, start: Option<&Branch>) -> SearchState {
        let mut searched = world.clone().searched();
        searched.forget_broken_links();
        let (base, messages) = self.bases.of(searched, self.plan());
        let (left, extension) = (self.plan().budget, Extension::first(&world, &base, start));
        SearchState { base, messages, left, called: 0, extension, is_fair: false }
    }
}
