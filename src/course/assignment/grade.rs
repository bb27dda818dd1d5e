//! Grading a task: the search for each requirement, and what its result means.

use super::{Assignment, Requirement};
use crate::explore::{Budget, Exploration, SearchFacts};
use stdx::Phrase;
use stdx::conclusion::{Conclusion, INTERRUPTED, LIMIT, Outcome};

/// The result for one requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Grade {
    /// The requirement is met within the task's search budget.
    Met,
    /// The requirement is not met, for the given reason.
    Failed(Phrase),
    /// The search reached a limit, could not judge a history, or had nothing to judge.
    Undecided,
}

/// The conclusion of a finished search for a goal, or for a property that must always hold.
pub fn conclusion(search: &dyn Exploration, is_goal: bool) -> Conclusion {
    // The other requirements of the task have searches of their own.
    let facts = SearchFacts::of(search).without(&["unchecked", "directives", "no-invariant"]);
    // Unless the protocol is a design, a task requires liveness only on one schedule and for the random draws
    // of its seed, and its verdict says so. Otherwise no task with unbounded terms, such as an election,
    // could be passed.
    let is_design = search.scenario().config.is_design();
    let facts = facts.without(if is_design { &[] } else { &["cycles", "unbounded", "sampled"] });
    if is_goal { facts.reachability() } else { facts.conclusion() }
}

impl Grade {
    /// The grade that a finished search gives to a goal, or to a property that must always hold.
    /// If a complete search leaves it undecided, also why.
    pub fn of(search: &dyn Exploration, is_goal: bool) -> (Self, Option<Phrase>) {
        Grade::with_doubt(&conclusion(search, is_goal))
    }

    pub(super) fn with_doubt(conclusion: &Conclusion) -> (Self, Option<Phrase>) {
        let reason = conclusion.reasons()[0].clone();
        match conclusion.outcome() {
            Outcome::Holds => (Grade::Met, None),
            Outcome::Violated => (Grade::Failed(reason.text), None),
            _ if [LIMIT, INTERRUPTED].contains(&&*reason.kind) => (Grade::Undecided, None),
            _ => (Grade::Undecided, Some(reason.text)),
        }
    }
}

impl Assignment {
    /// The request of the search that decides a requirement.
    pub fn request(&self, requirement: &Requirement) -> String {
        let numbers: Vec<u8> = self.budget.iter().map(|(_, number)| *number).collect();
        format!("{}\nbudget {}", requirement.request.join("\n"), Budget::of_numbers(&numbers))
    }
}
