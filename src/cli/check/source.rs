//! `check FILE.py` and `run FILE.py` for source code that is no task: a quick test of all that it declares.

use std::time::{Duration, Instant};

use consensus_playground::experiments::sweep::Sweep;
use consensus_playground::explore::{self, Progress};
use consensus_playground::model::caveat::Caveat;
use consensus_playground::protocol::Definition;
use consensus_playground::scenario::{Scenario, transcript};

use super::grading::{Verdict, time_is_over};
use crate::cli::{caveats, run};

/// The seeds that test a consistency model.
const SEEDS: u64 = 20;
/// The search that tests `eventually_`. It has no faults: a design may assume that there are none.
const LIVENESS_SEARCH: &str = "property liveness\nonly\nbudget timers=0\nstates 200";

type Finding = (String, Verdict);

/// The findings, each with its verdict.
pub(super) fn check(scenario: &Scenario, time_limit: Duration) -> Vec<Finding> {
    let failures = transcript::report(&run::for_a_while(scenario.clone())).failures;
    if !failures.is_empty() {
        return failures.into_iter().map(|failure| (failure, Verdict::Failed)).collect();
    }
    properties(scenario, time_limit)
}

/// The findings about what one run cannot show.
pub(in crate::cli) fn properties(scenario: &Scenario, time_limit: Duration) -> Vec<Finding> {
    let (config, begun) = (&scenario.config, Instant::now());
    let in_time = || match begun.elapsed() > time_limit {
        true => Err((format!("no verdict: {}", time_is_over(time_limit)), Verdict::Undecided)),
        false => Ok(()),
    };
    let checked = match config.definition.as_ref().and_then(Definition::promised) {
        Some(_) => sweep(scenario, &in_time),
        None if config.has_only_invariants() => Ok(passed(
            "The invariants were checked in one run without requests, commands or faults.",
            &config.source_caveats(),
        )),
        None => search_liveness(scenario, &in_time),
    };
    checked.unwrap_or_else(|finding| vec![finding])
}

fn sweep(
    scenario: &Scenario,
    in_time: &dyn Fn() -> Result<(), Finding>,
) -> Result<Vec<Finding>, Finding> {
    let mut sweep = Sweep::new(scenario, &[]);
    for seed in 1..=SEEDS {
        in_time()?;
        if let Some(why) = sweep.run(seed).map_or_else(Some, |run| run.failure) {
            let why = format!("{why} (`sweep --seeds {seed}` prints the link to this run)");
            return Err((why, Verdict::Failed));
        }
    }
    Ok(passed(
        &format!("All properties were checked in a sweep of {SEEDS} seeds."),
        &sweep.caveats(),
    ))
}

fn search_liveness(
    scenario: &Scenario,
    in_time: &dyn Fn() -> Result<(), Finding>,
) -> Result<Vec<Finding>, Finding> {
    let mut search =
        explore::open(scenario, LIVENESS_SEARCH).map_err(|why| (why, Verdict::Unreadable))?;
    while search.advance(1) == Progress::Running {
        in_time()?;
    }
    if let Some(why) = search.view().why {
        return Err((
            format!("violated liveness: {why} (`explore` prints the run)"),
            Verdict::Failed,
        ));
    }
    let method =
        "The invariants and eventually_ were checked without requests, commands or faults.";
    Ok(passed(method, &scenario.config.source_caveats()))
}

/// The method of a check that found nothing, and its limits.
fn passed(method: &str, limits: &[Caveat]) -> Vec<Finding> {
    let method = format!("note: {method} `explore` tries every run within a budget.");
    let finding = |caveat: &Caveat| {
        (
            caveats::line(caveat),
            if caveat.inconclusive { Verdict::Undecided } else { Verdict::Passed },
        )
    };
    [(method, Verdict::Passed)].into_iter().chain(limits.iter().map(finding)).collect()
}
