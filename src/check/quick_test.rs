//! A quick test of all that a protocol declares, by a method that suits the protocol.

use stdx::conclusion::{Conclusion, Findings, LIMIT};
use stdx::wording::counted;
use stdx::{Phrase, Say};

use super::Replay;
use crate::experiments::actions::sample_run;
use crate::experiments::sweep::{self, Sweep};
use crate::explore::{self, Exploration, Progress, SearchFacts};
use crate::model::caveat::{Caveat, UNTESTED_RULES};
use crate::model::ids::RuleSet;
use crate::scenario::Scenario;
use crate::timeline::{BranchId, Timeline};

/// The number of seeds that are run to test a consistency model.
const SEEDS: u64 = 20;
/// The request for a short search without faults, in which liveness is checked too.
const SHORT_SEARCH: &str = "only\nproperty invariants\nstates 200\nbudget timers=0";
/// The beginning of the search that `explore` makes without options.
const DEFAULT_SEARCH: &str = "only\nproperty invariants\nstates 2000";
/// The addition to the search budget for a protocol that does nothing until it gets a command or a client
/// operation.
const STIMULUS: &str = ",commands=1,operations=1";
/// The most states in the search of a design.
const DESIGN_STATES: u32 = 100_000;

/// Returns the message of the caller's time limit once it is reached.
type Deadline<'a> = &'a dyn Fn() -> Option<Phrase>;
/// The error is a conclusion that ends the test early.
type Tested = Result<QuickTest, Conclusion>;

/// The result of a quick test.
pub struct QuickTest {
    /// The verdict. If it holds, its summary names the method.
    pub conclusion: Conclusion,
    /// The limits within which the verdict stands.
    pub notes: Vec<Phrase>,
}

impl QuickTest {
    /// Tests the protocol of a scenario without steps. With `keeps_cluster`, all runs have the scenario's
    /// nodes and settings. The caller has checked its [`sample_run`].
    pub fn of(scenario: &Scenario, keeps_cluster: bool, deadline: Deadline<'_>) -> Self {
        let config = &scenario.config;
        let tested = if config.is_design() {
            search_design(scenario, deadline)
        } else if config.definition.as_ref().is_none_or(|it| it.promised().is_some()) {
            sweep_seeds(scenario, keeps_cluster, deadline)
        } else {
            run_without_faults(scenario, deadline)
        };
        let tested = tested.and_then(|test| test.with_default_budget(scenario, deadline));
        tested.unwrap_or_else(|conclusion| QuickTest { conclusion, notes: Vec::new() })
    }

    /// Handles a design whose `sample` run violates an invariant only beyond the design's declared bounds.
    /// Returns the result of the test within those bounds and a note about the sample run; `None` in any
    /// other case.
    pub fn within_bounds(
        scenario: &Scenario,
        sample: &Replay<'_>,
        deadline: Deadline<'_>,
    ) -> Option<(Self, String)> {
        let design = scenario.config.design().filter(|_| sample.has_only_violations())?;
        let excess = sweep::design::beyond_budget(sample.scenario());
        if excess.is_none() && design.constraint().is_none() && design.max_copies().is_none() {
            return None;
        }
        let test = QuickTest::of(scenario, true, deadline);
        let is_beyond =
            test.conclusion.holds() || excess.is_some() && !test.conclusion.is_violated();
        let violation = sample.conclusion().summary().to_string();
        let violation = violation.trim_start_matches("The run ").trim_end_matches('.');
        let excess = excess.unwrap_or_default();
        is_beyond.then(|| {
            (test, format!("A run {violation}, but only beyond the declared bounds.{excess}"))
        })
    }

    /// Also runs the beginning of the default search of `explore`, if the protocol is source code that was
    /// tested by another method.
    fn with_default_budget(mut self, scenario: &Scenario, deadline: Deadline<'_>) -> Tested {
        let config = &scenario.config;
        if config.design().is_none() || config.is_design() {
            return Ok(self);
        }
        let mut scenario = scenario.clone();
        explore::add_second_client(&mut scenario);
        let search = search(&scenario, DEFAULT_SEARCH, deadline)?;
        if self.conclusion.holds() && config.source().is_some_and(|it| it.promised().is_none()) {
            let mut findings = Findings::default();
            for caveat in search.caveats().iter().filter(|it| it.kind == UNTESTED_RULES) {
                findings.gap(caveat.kind, &caveat.text);
            }
            self.conclusion = findings.include(&self.conclusion).conclude();
        }
        Ok(self)
    }

    fn new(conclusion: Conclusion, method: Phrase, caveats: Vec<Caveat>) -> Self {
        let conclusion =
            if conclusion.holds() { conclusion.with_summary(method) } else { conclusion };
        let notes = caveats.into_iter().filter(|it| !it.inconclusive && !it.is_omission());
        QuickTest { conclusion, notes: notes.map(|it| it.text).collect() }
    }
}

fn in_time(deadline: Deadline<'_>) -> Result<(), Conclusion> {
    deadline().map_or(Ok(()), |text| Err(Conclusion::inconclusive(LIMIT, text)))
}

/// Runs a search to its end and returns it. A counterexample, or reaching the deadline, is returned as the
/// error.
fn search(
    scenario: &Scenario,
    request: &str,
    deadline: Deadline<'_>,
) -> Result<Box<dyn Exploration>, Conclusion> {
    let mut search =
        explore::open(scenario, request).map_err(|why| Conclusion::violated("replay", why))?;
    while search.advance(1) == Progress::Running {
        in_time(deadline)?;
    }
    let view = search.view();
    let Some((property, why)) = view.property.zip(view.why) else { return Ok(search) };
    let text = format!("violated {property}: {why} (`explore` prints the run)");
    Err(Conclusion::violated("counterexample", text)
        .with_summary(SearchFacts::of(&*search).conclusion().summary()))
}

/// A design states its assumptions, so it gets the search of `explore`, with fewer states.
fn search_design(scenario: &Scenario, deadline: Deadline<'_>) -> Tested {
    let mut scenario = scenario.clone();
    explore::add_second_client(&mut scenario);
    let mut search = search(&scenario, &format!("states {DESIGN_STATES}"), deadline)?;
    let states = counted(search.view().distinct, "state");
    let is_cut = search.advance(0) != Progress::Exhausted;
    let cut = is_cut
        .then(|| (LIMIT, format!("Nothing failed in {states}; `explore` searches on.").into()));
    let facts = SearchFacts::of(&*search).cut_short(cut);
    let method = facts.with_completeness(&format!(
        "A complete search of {states} within the budget found no violation; `explore` prints the report."
    ));
    Ok(QuickTest::new(facts.conclusion(), method, search.caveats()))
}

fn sweep_seeds(scenario: &Scenario, keeps_cluster: bool, deadline: Deadline<'_>) -> Tested {
    let without = sweep::rules_off(scenario);
    let (mut sweep, mut actions) = (Sweep::new(scenario, &without), 0);
    if keeps_cluster {
        sweep.keep_settings();
    }
    for seed in 1..=SEEDS {
        in_time(deadline)?;
        let run = sweep.run(seed).inspect(|run| actions += run.actions);
        let is_beyond_budget = run.as_ref().is_ok_and(|run| run.is_beyond_budget);
        if let Some(why) = run.map_or_else(Some, |run| run.failure) {
            let why = format!("{why} (`sweep --seeds {seed}` prints the link to this run)");
            return Err(sweep::conclusion([(seed, &*why, is_beyond_budget)], actions, &[]));
        }
    }
    let method = format!(
        "All properties were checked in a sweep of {SEEDS} seeds; `explore` tries every run within a budget."
    );
    let caveats = sweep.caveats();
    Ok(QuickTest::new(sweep::conclusion([], actions, &caveats), method.into(), caveats))
}

fn run_without_faults(scenario: &Scenario, deadline: Deadline<'_>) -> Tested {
    let run = Timeline::open(sample_run(scenario.clone()))
        .map_err(|error| Conclusion::violated("replay", error.said()))?;
    let end = run.world_at(BranchId(0), run.length(BranchId(0)));
    let mut caveats = end.coverage().caveats(end.descriptor(), &scenario.config, RuleSet(0));
    let is_of_handlers = |caveat: &Caveat| caveat.kind == "handlers";
    let is_idle = caveats.iter().any(|caveat| is_of_handlers(caveat) && caveat.inconclusive);
    let has_liveness = !scenario.config.has_only_invariants();
    if is_idle || has_liveness {
        let stimulus = if is_idle { STIMULUS } else { "" };
        let liveness = if has_liveness { "\nproperty liveness" } else { "" };
        let search = search(scenario, &[SHORT_SEARCH, stimulus, liveness].concat(), deadline)?;
        if is_idle {
            caveats.retain(|caveat| !is_of_handlers(caveat));
            caveats.extend(search.caveats().into_iter().filter(is_of_handlers));
        }
    }
    let what = if has_liveness { "invariants and eventually_ functions" } else { "invariants" };
    let how = match (is_idle, has_liveness) {
        (true, _) => "a short search with one request and one command, without faults",
        (false, true) => "one run and a short search without requests, commands or faults",
        (false, false) => "one run without requests, commands or faults",
    };
    let method =
        format!("The {what} were checked in {how}; `explore` tries every run within a budget.");
    let mut findings = Findings::default();
    Caveat::record_all(&caveats, &mut findings);
    let states = end.step() + 1;
    Ok(QuickTest::new(findings.evidence(states, &method).conclude(), method.into(), caveats))
}
