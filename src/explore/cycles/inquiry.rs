//! The questions that follow the first search, in the order in which they are asked.

use language::Handler;
use language::symbolic::Horizon;

use crate::explore::states::{Extent, TimeModel, Variant, Verdict, Worlds, is_stability};
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;

/// These events, and the retries of clients, cost nothing after the end of faults.
const LEADING_BEYOND: [BudgetedEvent; 2] = [BudgetedEvent::Timer, BudgetedEvent::Wait];

#[derive(Clone)]
pub(super) enum Question {
    /// Would the first search have found more in a larger space?
    Safety,
    Liveness(Handler),
}

/// A question, and the space in which it is asked.
#[derive(Clone)]
pub(super) struct Inquiry {
    pub question: Question,
    pub variant: Variant,
    /// The verdict with the other model of time, if that was tried and decided nothing.
    pub earlier: Option<Verdict>,
}

impl Inquiry {
    /// Absolute time decides most questions within the budget sooner. Larger spaces rarely end without
    /// relative time.
    pub fn new(worlds: &Worlds, question: Question, extent: Extent) -> Self {
        let time = if extent == Extent::Budget { TimeModel::Absolute } else { relative(worlds) };
        Inquiry { question, variant: Variant { extent, time, doublings: 0 }, earlier: None }
    }

    /// The questions beyond the budget, after a complete search within it.
    pub fn beyond_budget(worlds: &Worlds) -> Vec<Inquiry> {
        let (cutoffs, mut all) = (worlds.cutoffs(), Vec::new());
        if cutoffs.has_limit() {
            return all;
        }
        let goals = || worlds.goals().iter().cloned();
        let widened: Vec<BudgetedEvent> = worlds.defaults.widened().collect();
        let lacks_offers = cutoffs.contains(Cutoff::Offers) && worlds.has_default_offers();
        if lacks_offers || widened.iter().any(|kind| cutoffs.has_refused(*kind)) {
            let questions = [Question::Safety].into_iter().chain(goals().map(Question::Liveness));
            all.extend(questions.map(|it| Inquiry::new(worlds, it, Extent::Widened)));
        }
        if LEADING_BEYOND.iter().any(|kind| cutoffs.has_refused(*kind)) || has_clients(worlds) {
            let questions = goals().filter(|it| !is_stability(it)).map(Question::Liveness);
            all.extend(questions.map(|it| Inquiry::new(worlds, it, Extent::WholeGraph)));
        }
        all
    }

    /// True if runs without faults can reach states that even a widened search lacks.
    pub fn leaves_states_out(worlds: &Worlds) -> bool {
        let is_cut = |kind: &BudgetedEvent| {
            worlds.cutoffs().has_refused(*kind) && worlds.defaults.widened().all(|it| it != *kind)
        };
        LEADING_BEYOND.iter().any(is_cut) || has_clients(worlds)
    }

    /// The same question with the other model of time, if that may decide what this one has not.
    pub fn retried(&self, worlds: &Worlds, verdict: &Verdict) -> Option<Inquiry> {
        let may_help = self.earlier.is_none()
            && *verdict != Verdict::Holds
            && relative(worlds) != TimeModel::Absolute
            && matches!(self.question, Question::Liveness(_));
        let time = match self.variant.extent {
            Extent::Budget if verdict.blames_clock() => relative(worlds),
            Extent::Widened => TimeModel::Absolute,
            _ => return None,
        };
        let variant = Variant { time, ..self.variant };
        may_help.then(|| Inquiry { variant, earlier: Some(verdict.clone()), ..self.clone() })
    }

    pub fn is_about(&self, goal: &Handler) -> bool {
        matches!(&self.question, Question::Liveness(own) if own.line == goal.line)
    }
}

/// Relative time with the least horizon, for code that reads the clock. The length of a jump is no moment, so
/// no horizon covers it.
fn relative(worlds: &Worlds) -> TimeModel {
    match worlds.origin().config().declares(|it| it.reads_clock) {
        true => TimeModel::Relative(
            (worlds.plan().budget.of(BudgetedEvent::Jump) == 0).then(Horizon::default),
        ),
        false => TimeModel::Absolute,
    }
}

fn has_clients(worlds: &Worlds) -> bool {
    !worlds.origin().descriptor().operations.is_empty()
}
