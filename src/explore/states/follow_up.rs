//! The state spaces of the searches that follow the first one, and the evidence that passes between them.

use std::sync::atomic::Ordering::Relaxed;

use super::abstraction::Abstraction;
use super::base_state::locked;
use super::evidence::Evidence;
use super::worlds::Worlds;
use crate::explore::request::Goal;

impl Worlds {
    /// The same model with a wider bound on copies. Symmetry is off, because fairness tells nodes apart.
    pub(in crate::explore) fn bounded(&self, doublings: u32) -> Worlds {
        let mut plan = self.plan().clone();
        plan.reductions.symmetry = false;
        let worlds = Worlds::new(self.origin().clone(), plan);
        worlds.copies.doublings.store(doublings, Relaxed);
        worlds
    }

    /// The same model with any number of copies, in the [abstraction](super::abstraction).
    pub(in crate::explore) fn abstracted(&self, doublings: u32) -> Worlds {
        let mut worlds = self.bounded(doublings);
        locked(&worlds.bases.evidence).reached = self.evidence().reached;
        worlds.abstraction = Some(Abstraction::new(doublings));
        worlds
    }

    /// Takes over from other workers that made the first search, before [`crate::explore::with_cycles`].
    pub fn take_over(&self, evidence: &Evidence) {
        self.copies.has_blocked_within_budget.fetch_or(evidence.has_blocked_action, Relaxed);
        locked(&self.bases.evidence).reached.extend(&evidence.reached);
    }

    /// Adds the evidence of a later search.
    pub(in crate::explore) fn absorb(&self, later: &Worlds) {
        let mut evidence = locked(&later.bases.evidence).clone();
        if later.abstraction.is_some() {
            // The code may have run in a spurious state.
            (evidence.coverage, evidence.lines, evidence.failures) = Default::default();
        } else {
            evidence.reached = later.verdicts.reached();
            for ([_, count], more) in self.handlers.iter().zip(&later.handlers) {
                count.fetch_add(more.iter().map(|it| it.load(Relaxed)).sum(), Relaxed);
            }
        }
        locked(&self.bases.evidence).add(evidence);
    }

    /// True if the number of copies in flight may decide a finding of the first search.
    pub(super) fn counts_messages(&self) -> bool {
        let Some(program) = self.origin().config().code().map(|it| it.program()) else {
            return true;
        };
        let reached = &locked(&self.bases.evidence).reached;
        let unreached = program.design().sometimes.iter().filter(|it| !reached.contains(&it.line));
        self.plan().goal.iter().any(Goal::needs_messages)
            || program.invariants.iter().chain(unreached).any(|it| program.counts_messages(it))
    }
}
