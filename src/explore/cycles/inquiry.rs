//! The safety and liveness questions that further searches answer after the main search, in the order in
//! which they are asked.

use language::Handler;
use language::symbolic::Horizon;

use crate::explore::states::{Extent, TimeModel, Variant, Verdict, Worlds, is_stability};
use crate::model::budget::BudgetedEvent;
use crate::model::cutoff::Cutoff;

/// The kinds of event that can take a run beyond its budget, because they cost nothing once faults have
/// stopped. Client retries are free then too.
const LEADING_BEYOND: [BudgetedEvent; 2] = [BudgetedEvent::Timer, BudgetedEvent::Wait];

#[derive(Clone)]
pub(super) enum Question {
    /// Does a larger state space contain a violation or goal state that the main search did not find?
    Safety,
    Liveness(Handler),
}

/// A safety or liveness question, and the variant of the state space that is searched to answer it.
#[derive(Clone)]
pub(super) struct Inquiry {
    pub question: Question,
    pub variant: Variant,
    /// The inconclusive verdict of an earlier attempt at this question with the other time model (absolute or
    /// relative), if there was one.
    pub earlier: Option<Verdict>,
}

impl Inquiry {
    /// Creates an inquiry and chooses its time model. Within the budget, absolute time decides most questions
    /// sooner; searches of larger spaces rarely terminate without relative time.
    pub fn new(worlds: &Worlds, question: Question, extent: Extent) -> Self {
        let time = if extent == Extent::Budget { TimeModel::Absolute } else { relative(worlds) };
        Inquiry { question, variant: Variant { extent, time, doublings: 0 }, earlier: None }
    }

    /// The inquiries about runs that exceed the budget. They follow a complete search within the budget.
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

    /// True if fault-free runs can reach states that are missed even by a search with the default bounds
    /// lifted.
    pub fn leaves_states_out(worlds: &Worlds) -> bool {
        let is_cut = |kind: &BudgetedEvent| {
            worlds.cutoffs().has_refused(*kind) && worlds.defaults.widened().all(|it| it != *kind)
        };
        LEADING_BEYOND.iter().any(is_cut) || has_clients(worlds)
    }

    /// This inquiry with the other time model (absolute or relative), if a second attempt may decide what
    /// `verdict` left undecided.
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

/// Relative time if the protocol's code reads the clock, otherwise absolute time. It starts with the smallest
/// `Horizon`, the limit up to which gaps between times stay exact. If the budget has clock jumps, all gaps
/// stay exact, because a jump's length is not a point in time and so no `Horizon` covers it.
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
