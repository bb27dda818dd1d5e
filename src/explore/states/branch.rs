//! Nondeterministic choice: a move has a branch for each combination of the outcomes of its handler's
//! choices.

use super::evidence::Evidence;
use super::moves::Move;
use crate::model::action::OUTCOMES_MAX;
use crate::model::cutoff::Cutoff;
use crate::model::ids::NodeId;
use crate::protocol::TimerChange;
use crate::protocol::choice::{Record, next_outcomes};
use stdx::stable_hash::{hash_of, scramble};

/// One combination of outcomes of a handler's nondeterministic choices, with the timer changes and fair
/// choices that it led to.
#[derive(Clone, Default)]
pub(in crate::explore) struct Branch {
    pub outcomes: Box<[(NodeId, u16)]>,
    hash: u64,
    /// Groups the outcomes of one random draw, for fairness: a hash of the choices up to the last non-random
    /// one. Zero if no random choice follows that.
    pub draw: u64,
    /// The index of the handler that ran, for coverage counts; see [`Record::handler`].
    pub handler: Option<u16>,
    pub timers: Box<[(NodeId, TimerChange)]>,
    pub fair_choices: Box<[(NodeId, language::FairChoice)]>,
}

impl Branch {
    /// The choices and timer changes of one run of a handler. Omits the first `fixed` choices, whose outcomes
    /// the scenario has set.
    pub(super) fn new(record: Option<&Record>, fixed: usize) -> Self {
        let Some(record) = record else { return Branch::default() };
        let choices = record.choices.get(fixed..).unwrap_or_default();
        let outcomes: Box<[_]> = choices.iter().map(|it| (it.node, it.outcome)).collect();
        // A nondeterministic `choose` can react to an earlier random draw, so only the draws after the last
        // `choose` count as random.
        let chosen = choices.iter().rposition(|it| !it.is_random).map_or(0, |last| last + 1);
        Branch {
            hash: hash_of(&outcomes),
            draw: if chosen < choices.len() { hash_of(&outcomes[..chosen]) } else { 0 },
            outcomes,
            handler: record.handler,
            timers: record.timers.as_slice().into(),
            fair_choices: record.fair_choices.as_slice().into(),
        }
    }

    /// The label of the move `step` with these outcomes; `None` if it has no choices. A label only has to
    /// tell a state's moves apart, so it is a `Deliver` with a hash that belongs to no message.
    pub(super) fn step(&self, step: &Move) -> Option<Move> {
        (!self.outcomes.is_empty()).then(|| Move::Deliver(scramble(step.key() ^ self.hash)))
    }
}

/// Enumerates the combinations of a handler's choices. The choices of one run give the next combination.
pub(super) struct Branches {
    next: Option<Vec<(NodeId, u16)>>,
    /// The number of combinations of choices that may still be tried.
    left: u32,
}

impl Branches {
    pub fn new() -> Self {
        Branches::up_to(OUTCOMES_MAX.into())
    }

    pub fn up_to(most: u32) -> Self {
        Branches { next: Some(Vec::new()), left: most }
    }

    /// The outcomes to force in the next run of the handler; `None` if no combination is left to try.
    pub fn take(&mut self) -> Option<Vec<(NodeId, u16)>> {
        self.next.take()
    }

    /// Records the coverage of the handler run that has just ended, prepares the next combination of choices,
    /// and returns the one that ran. The scenario has set the first `fixed` choices.
    pub fn ran(
        &mut self,
        record: Option<&Record>,
        fixed: usize,
        evidence: &mut Evidence,
    ) -> Branch {
        if let Some(record) = record {
            evidence.add_record(record);
            self.left = self.left.saturating_sub(1);
            self.next = record.choices.get(fixed..).and_then(next_outcomes);
            if self.left == 0 && self.next.take().is_some() {
                evidence.coverage.cutoffs.insert(Cutoff::Outcomes);
            }
        }
        Branch::new(record, fixed)
    }
}
