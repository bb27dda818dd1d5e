//! The search behind a challenge's hint: a shortest run to its goal, from wherever the learner is.
//!
//! The search budget, the operations and the commands are derived from the stored solution, so an author
//! writes nothing more. Each hint gets that whole budget. The next search can therefore still find the rest
//! of the previous hint's run, and a learner who follows the hints gets closer with each.

use super::goal;
use crate::explore::{Budget, BudgetedEvent, budgeted_event_of};
use crate::model::action::ActionKind;
use crate::scenario::text;
use crate::timeline::{BranchId, Timeline};
use stdx::{Phrase, Say};

/// The maximum number of states in the search for a hint. It is limited because the user waits for the
/// result.
const STATES_MAX: u32 = 500_000;

/// The request of that search, from the three texts of a challenge.
///
/// # Errors
/// A start or a solution that cannot be carried out.
pub fn hint_request(start: &str, solution: &str, goals: &str) -> Result<String, Phrase> {
    let open = |source: &str| {
        let scenario = text::parse(source).map_err(|error| error.said())?;
        Timeline::open(scenario).map_err(|error| error.said())
    };
    let (begun, solved) = (open(start)?, open(&[start, solution].concat())?);
    let mut lines = goal::request(goals.lines());
    let mut budget = Budget::default();
    let places = begun.own_length()..solved.own_length();
    for action in places.filter_map(|place| solved.action(BranchId(0), place)) {
        let cost = match &action.kind {
            ActionKind::Invoke { operation, .. } => {
                lines.push(format!("allow {operation}"));
                Some(BudgetedEvent::Operation)
            }
            kind if budgeted_event_of(kind) == Some(BudgetedEvent::Command) => {
                lines.push(format!("allow {}", solved.world().describe(kind)));
                Some(BudgetedEvent::Command)
            }
            ActionKind::Drop(_) => Some(BudgetedEvent::Drop),
            ActionKind::Duplicate(_) => Some(BudgetedEvent::Duplicate),
            ActionKind::Wait => Some(BudgetedEvent::Wait),
            kind => budgeted_event_of(kind),
        };
        if let Some(cost) = cost {
            budget = budget.with(cost, budget.of(cost).saturating_add(1));
        }
    }
    let kinds = Budget::words().zip(budget.numbers());
    let kinds: Vec<String> = kinds.map(|(kind, number)| format!("{kind}={number}")).collect();
    lines.push(format!("budget {}\nstates {STATES_MAX}", kinds.join(",")));
    Ok(lines.join("\n"))
}
