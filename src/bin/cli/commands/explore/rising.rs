//! `explore --until`: searches within larger and larger budgets, for as long as there is time.

use std::time::{Duration, Instant};

use serde_json::json;

use super::arguments::{ExploreArguments, Query};
use super::{Explored, search_worlds};
use crate::Diagnostic;
use consensus_playground::explore::{Ladder, Progress};
use consensus_playground::model::budget::Budget;

/// The result when the series of searches ends because a larger budget adds no states.
pub(super) const SATURATED: &str = "saturated";
/// The result when the budget cannot be raised: it is empty, or at the maximum for every kind of event.
pub(super) const LARGEST: &str = "largest budget";

/// Searches with increasing budgets. Returns the result for the first budget with a finding, or else for the
/// largest that was searched exhaustively.
pub(super) fn explore(
    arguments: &ExploreArguments,
    query: &Query,
    time: Duration,
) -> Result<Explored, Diagnostic> {
    let (deadline, given) = (Instant::now() + time, query.request.plan.budget);
    let kinds = given.numbers().filter(|number| *number > 0).count();
    let ladder = Ladder::new(given);
    let mut budget = ladder.first();
    let (mut levels, mut largest, mut unchanged) = (Vec::new(), None::<Explored>, 0);
    let mut exhausted = None;
    let (mut result, end) = loop {
        let level = Query { request: query.request.within(budget), ..query.clone() };
        let explored = search_worlds(arguments, &level, Some(deadline))?;
        let (end, distinct) = (explored.value["result"].clone(), explored.distinct);
        levels.push(json!({ "budget": budget.to_string(), "result": end, "distinct": distinct }));
        if explored.progress != Progress::Exhausted {
            break (
                largest.filter(|_| explored.progress != Progress::Found).unwrap_or(explored),
                end,
            );
        }
        exhausted = Some(budget.to_string());
        let is_beyond = !Ladder::covers(given, budget);
        let is_same = largest.is_some_and(|last| last.distinct == distinct);
        unchanged = if is_beyond && is_same { unchanged + 1 } else { 0 };
        budget = match ladder.after(budget) {
            None => break (explored, json!(LARGEST)),
            Some(_) if unchanged == kinds => break (explored, json!(SATURATED)),
            Some(_) if Instant::now() >= deadline => break (explored, json!(super::TIME_REACHED)),
            Some(next) => next,
        };
        largest = Some(explored);
    };
    if let (true, Some(budget)) =
        (result.conclusion.holds(), exhausted.as_ref().filter(|it| !it.is_empty()))
    {
        let budget = format!("the budget {}", Budget::parse(budget)?.in_words());
        let summary = result.conclusion.summary().as_str().replace("the budget", &budget);
        result.conclusion = result.conclusion.with_summary(summary);
    }
    result.value["until"] = json!({ "exhausted": exhausted, "end": end, "levels": levels });
    Ok(result)
}

/// Reads a time such as `500ms`, `60s`, `5m` or `2h`; a number alone is seconds.
pub(crate) fn duration(text: &str) -> Result<Duration, &'static str> {
    let units = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000), ("", 1_000)];
    let read = |(unit, ms): (&str, u64)| {
        Some(u64::from(text.strip_suffix(unit)?.parse::<u32>().ok()?) * ms)
    };
    let ms = units.into_iter().find_map(read).filter(|ms| *ms > 0);
    ms.map(Duration::from_millis).ok_or("expected a time such as 60s, 5m or 2h")
}
