//! The last part of each seed of a design (a kind of Python model): random walks of the swarm search, within
//! the model's budget. They are needed because timed runs almost never delay one message for whole rounds.

use super::{Chaos, Fault, SWARM, Sweep, SweepRun, design, setting_out};
use crate::explore::{self, Finding, Limits, Progress, Request, Strategy, Way};
use crate::model::budget::BudgetedEvent;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::{Expectation, Scenario, Step};
use consistency::Model;
use stdx::Phrase;

/// The maximum number of steps in the random walks of one seed. A model with costly handlers gets only as
/// many as fit into `WORK` work units.
const STEPS_MAX: u64 = 2_500;
const WORK: u64 = 3_000_000;
/// The random walks end early once they have visited each distinct state this many times on average.
const VISITS_MAX: u64 = 40;

/// Runs the random walks of a seed, and adds their outcome to `run`. `step_work` is the mean cost of a step
/// in the timed runs, in work units.
pub(super) fn walk(
    sweep: &mut Sweep<'_>,
    run: &mut SweepRun,
    step_work: u64,
) -> Result<(), Phrase> {
    let mut chaos = Chaos { seed: run.seed, salt: SWARM, count: 0 };
    let scenario = explore::searchable(&setting_out(sweep, &mut chaos));
    let mut plan = Request::usual(&scenario).plan;
    if limits_crashes(&scenario) {
        plan.budget = plan.budget.with(BudgetedEvent::Crash, 0);
    }
    let mut search = explore::begin(
        explore::worlds_after(&scenario, plan)?.for_walks(),
        Way { strategy: Strategy::Swarm, seed: run.seed },
        Limits { states: STEPS_MAX.min(WORK / step_work.max(1)), ..Limits::default() },
    );
    while search.advance(VISITS_MAX) == Progress::Running
        && search.counts().generated < VISITS_MAX * search.counts().distinct
    {}
    // The search counts the initial state as generated, but no action led to it.
    run.actions += search.counts().generated.saturating_sub(1);
    let evidence = search.space().evidence();
    sweep.coverage.add(evidence.coverage());
    sweep.reached.add_search(&scenario.config, &evidence);
    sweep.left_out.add_search(&evidence);
    let Some(found) = explore::run_of(&*search)? else { return Ok(()) };
    let Finding::Violation { property, why, .. } = &found.finding else { return Ok(()) };
    let fault = match Model::of_id(property) {
        _ if found.loop_start().is_some() => Fault::Stall(why.to_string()),
        Some(_) => Fault::Violation(format!("not {property}: {why}")),
        None => Fault::Violation(format!("violated {property}: {why}")),
    };
    (run.failure, run.is_beyond_budget) = (Some(fault.text().into()), false);
    let mut failing = explore::counterexample_of(&scenario, &found)?.scenario;
    // Remove the lines that expect the violation, so that a replay reports a failure, as for a timed run.
    failing.steps.retain(|step| {
        !matches!(step, Step::Expect(Expectation::Invariant(..) | Expectation::History(..)))
    });
    run.scenario = Some(failing);
    Ok(())
}

/// True if only `tolerates(…)`, which a search ignores, says which crashes may happen.
fn limits_crashes(Scenario { config, .. }: &Scenario) -> bool {
    design::budget(config, BudgetedEvent::Crash).is_none()
        && config.code().is_some_and(|it| it.program().tolerated(FaultKind::Crash.word()).is_some())
}
