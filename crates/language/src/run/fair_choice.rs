//! The record of `choose(…, fair=True)`, from which a search derives fairness conditions.

use super::{Observer, Run};
use crate::problem::Spot;
use stdx::stable_hash::hash_of;

/// One call of `choose(…, fair=True)`. An outcome is a hash of the call and the value, because the position
/// of a value among the options may differ from one step to the next.
#[derive(Clone, Debug)]
pub struct FairChoice {
    spot: Spot,
    outcomes: Vec<u64>,
    taken: u64,
}

impl FairChoice {
    /// The outcomes that were offered.
    pub fn outcomes(&self) -> &[u64] {
        &self.outcomes
    }

    /// The outcome that was taken.
    pub fn taken(&self) -> u64 {
        self.taken
    }
}

/// The maximum number of outcomes recorded for one choice. No search tries more in one step.
const OUTCOMES_MAX: usize = 1024;

impl<O: Observer> Run<'_, O> {
    /// Records a call of `choose(…, fair=True)`. This is charged no work, so that a step reaches the same
    /// limits in a search and in its replay.
    pub(super) fn record_fair_choice(&mut self, options: u32, taken: usize, spot: Spot) {
        let work = self.heap.work();
        let earlier_calls = self.trace.fair_choices.iter().filter(|it| it.spot == spot).count();
        let outcome = |index| {
            let value = self.heap.graph(&[self.heap.at(options, index)]);
            hash_of(&(spot.line, spot.column, earlier_calls, value))
        };
        let outcomes =
            (0..self.heap.object(options).len().min(OUTCOMES_MAX)).map(outcome).collect();
        self.trace.fair_choices.push(FairChoice { spot, outcomes, taken: outcome(taken) });
        self.heap.replace_work(work);
    }
}
