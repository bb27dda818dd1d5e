//! `check FILE.py` and `run FILE.py` for source code that is no task: a quick test of all that it declares.

use std::time::{Duration, Instant};

use consensus_playground::experiments::sweep::Sweep;
use consensus_playground::explore::{self, Exploration, Progress};
use consensus_playground::model::caveat::Caveat;
use consensus_playground::model::ids::RuleSet;
use consensus_playground::protocol::Definition;
use consensus_playground::scenario::{Scenario, transcript};
use consensus_playground::timeline::{BranchId, Timeline};

use super::grading::{Verdict, time_is_over};
use crate::cli::{caveats, commands::run};

/// The seeds that test a consistency model.
const SEEDS: u64 = 20;
/// The searches have no faults: a design may assume that there are none.
const SEARCH: &str = "only\nproperty invariants\nstates 200\nbudget timers=0";
/// What a design gets that does nothing by itself.
const STIMULUS: &str = ",commands=1,operations=1";
/// The most states in the search of a design.
const DESIGN_STATES: u32 = 100_000;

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
        _ if config.is_design() => design(scenario, &in_time),
        Some(_) => sweep(scenario, &in_time),
        None => without_faults(scenario, &in_time),
    };
    checked.unwrap_or_else(|finding| vec![finding])
}

/// A search that has ended without a counterexample.
fn search(
    scenario: &Scenario,
    request: &str,
    in_time: &dyn Fn() -> Result<(), Finding>,
) -> Result<Box<dyn Exploration>, Finding> {
    let mut search = explore::open(scenario, request).map_err(|why| (why, Verdict::Unreadable))?;
    while search.advance(1) == Progress::Running {
        in_time()?;
    }
    let view = search.view();
    let Some(why) = view.why else { return Ok(search) };
    let property = view.property.unwrap_or_default();
    Err((format!("violated {property}: {why} (`explore` prints the run)"), Verdict::Failed))
}

/// A design states its assumptions, so it gets the search of `explore`, with fewer states.
fn design(
    scenario: &Scenario,
    in_time: &dyn Fn() -> Result<(), Finding>,
) -> Result<Vec<Finding>, Finding> {
    let mut scenario = scenario.clone();
    explore::add_second_client(&mut scenario);
    let search = search(&scenario, &format!("states {DESIGN_STATES}"), in_time)?;
    let (view, limits) = (search.view(), search.caveats());
    if view.progress != Progress::Exhausted.word() {
        let why = match limits.iter().find(|caveat| caveat.kind == "unbounded") {
            Some(caveat) => caveats::line(caveat),
            None => format!(
                "no verdict: Nothing failed in {} states. `explore` searches on.",
                view.distinct
            ),
        };
        return Err((why, Verdict::Undecided));
    }
    if let Some(unreached) = search.report().and_then(|it| it.unreached(&limits).first().copied()) {
        return Err((unreached.text.clone(), Verdict::Failed));
    }
    let method = format!(
        "note: All {} states within the budget were searched. `explore` prints the report.",
        view.distinct
    );
    Ok(with_limits(method, &limits))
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

fn without_faults(
    scenario: &Scenario,
    in_time: &dyn Fn() -> Result<(), Finding>,
) -> Result<Vec<Finding>, Finding> {
    let unreadable = |why: String| (why, Verdict::Unreadable);
    let run = Timeline::open(run::for_a_while(scenario.clone()))
        .map_err(|error| unreadable(error.to_string()))?;
    let end = run.world_at(BranchId(0), run.length(BranchId(0)));
    let mut limits = end.coverage().caveats(end.sheet(), &scenario.config, RuleSet(0));
    let is_of_handlers = |caveat: &Caveat| caveat.kind == "handlers";
    let is_idle = limits.iter().any(|caveat| is_of_handlers(caveat) && caveat.inconclusive);
    let has_liveness = !scenario.config.has_only_invariants();
    if is_idle || has_liveness {
        let stimulus = if is_idle { STIMULUS } else { "" };
        let liveness = if has_liveness { "\nproperty liveness" } else { "" };
        let request = [SEARCH, stimulus, liveness].concat();
        let search = search(scenario, &request, in_time)?;
        if is_idle {
            limits.retain(|caveat| !is_of_handlers(caveat));
            limits.extend(search.caveats().into_iter().filter(is_of_handlers));
        }
    }
    let what = if has_liveness { "invariants and eventually_ functions" } else { "invariants" };
    let how = match (is_idle, has_liveness) {
        (true, _) => "a short search with one request and one command, without faults",
        (false, true) => "one run and a short search without requests, commands or faults",
        (false, false) => "one run without requests, commands or faults",
    };
    Ok(passed(&format!("The {what} were checked in {how}."), &limits))
}

/// The method of a check that found nothing, and its limits.
fn passed(method: &str, limits: &[Caveat]) -> Vec<Finding> {
    with_limits(format!("note: {method} `explore` tries every run within a budget."), limits)
}

fn with_limits(method: String, limits: &[Caveat]) -> Vec<Finding> {
    let finding = |caveat: &Caveat| {
        (
            caveats::line(caveat),
            if caveat.inconclusive { Verdict::Undecided } else { Verdict::Passed },
        )
    };
    [(method, Verdict::Passed)].into_iter().chain(limits.iter().map(finding)).collect()
}
