//! Grading a task: the search for each requirement, and what its result means.

use super::{Assignment, Requirement};
use crate::explore::{Budget, Exploration, Progress};

/// The result for one requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Grade {
    /// It is met within the task's budget.
    Met,
    /// It is not met, for this reason.
    Failed(String),
    /// The search reached a limit, could not judge a history, or had nothing to judge.
    Undecided,
}

impl Grade {
    /// Why finding nothing would be no pass. A misnamed property is a requirement that nothing checks.
    fn missing_evidence(search: &dyn Exploration) -> Option<String> {
        // Each search leaves the other requirements out, and those decide whether enough happens.
        let is_reason =
            |kind| !["unchecked", "directives", "handlers", "no-invariant"].contains(&kind);
        search
            .caveats()
            .into_iter()
            .find(|it| it.inconclusive && is_reason(it.kind))
            .map(|it| it.text)
    }

    /// The grade that a finished search gives to a goal, or to a property that must always hold.
    /// If a complete search leaves it undecided, also why.
    pub fn of(search: &dyn Exploration, is_goal: bool) -> (Self, Option<String>) {
        let view = search.view();
        let is_found = view.progress == Progress::Found.word();
        let is_exhausted = view.progress == Progress::Exhausted.word();
        if is_exhausted
            && let Some(report) = search.report()
            && let Some(caveat) = report.unreached(&search.caveats()).first()
        {
            return (Grade::Failed(caveat.text.clone()), None);
        }
        let doubt = (is_exhausted && !is_goal).then(|| Self::missing_evidence(search)).flatten();
        let grade = match is_goal {
            true if is_found => Grade::Met,
            true if is_exhausted => Grade::Failed("no run reaches it".to_owned()),
            false if is_found => Grade::Failed(view.why.unwrap_or_default()),
            false if is_exhausted && doubt.is_none() => Grade::Met,
            _ => Grade::Undecided,
        };
        (grade, doubt)
    }
}

impl Assignment {
    /// The request of the search that decides a requirement.
    pub(crate) fn request(&self, requirement: &Requirement) -> String {
        let numbers: Vec<u8> = self.budget.iter().map(|(_, number)| *number).collect();
        format!("{}\nbudget {}", requirement.request.join("\n"), Budget::of_numbers(&numbers))
    }
}
