//! The interface through which callers drive a search: advance it by some states, read its progress in
//! between, and fetch the run once something is found.
//!
//! A search starts where its scenario's own steps end. To search from a given point of a timeline, export the
//! scenario up to that point ([`crate::timeline::Timeline::export`]). The result is that scenario followed by
//! the found actions, without those that do not matter.
//!
//! The trait has no type parameter, so a worker, a server or a test can hold any search, whatever its
//! strategy.

use std::cell::OnceCell;

use serde::Serialize;
use stdx::{Phrase, Say};

use super::caveats::{run_caveats, search_caveats};
use super::counterexample::{FoundRun, searchable};
use super::found::{dead_end_run, run_of};
use super::report::{SearchReport, search_report};
use crate::explore::cycles::with_cycles;
use crate::explore::request::{Plan, Request};
use crate::explore::search::{Finding, Progress, Search, begin};
use crate::explore::states::Worlds;
use crate::model::caveat::Caveat;
use crate::scenario::Scenario;
use crate::timeline::{BranchId, Timeline};

/// A search that can be advanced and watched.
pub trait Exploration {
    /// Expands up to `states` states.
    fn advance(&mut self, states: u64) -> Progress;

    /// The progress so far.
    fn view(&self) -> ExplorationView;

    /// The run that leads to the violation or goal; `None` if nothing was found.
    ///
    /// # Errors
    /// Fails if the run cannot be replayed, which is a bug.
    fn run(&self) -> Result<Option<FoundRun>, Phrase>;

    /// The scenario from whose end the search began, for [`crate::explore::counterexample_of`].
    fn scenario(&self) -> &Scenario;

    /// The assumptions of the found run or, if none was found, what the search did not check.
    fn caveats(&self) -> Vec<Caveat> {
        Vec::new()
    }

    /// The verdicts so far, and what they rest on.
    fn report(&self) -> Option<SearchReport> {
        None
    }

    /// A run to a state in which nothing can happen any more, if a complete search has met one.
    fn dead_end(&self) -> Option<FoundRun> {
        None
    }
}

/// The progress of an exploration, as plain data.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ExplorationView {
    /// The status of the search, as [`Progress::word`] names it.
    pub progress: &'static str,
    /// The number of distinct states.
    pub distinct: u64,
    /// The number of generated states, counting repeated ones.
    pub generated: u64,
    /// The depth of the search: the number of states on the longest of the shortest runs to each state.
    pub depth: u32,
    /// States that wait to be expanded.
    pub frontier: u64,
    /// Bytes of the table of visited states.
    pub table_bytes: u64,
    /// The numbers of pruned transitions for each reason, in the order of the fields of
    /// [`Pruned`](crate::explore::Pruned).
    pub pruned: Vec<u64>,
    /// The expected number of states missed because two share a fingerprint, times a million.
    pub collisions_millionths: u64,
    /// The budget of the search, as text.
    pub budget: String,
    /// The name of the search strategy.
    pub search: &'static str,
    /// The number of distinct client histories that were checked for consistency, and the number of those
    /// that stayed undecided.
    pub judged: (u64, u64),
    /// The stable name of the violated property, if any.
    pub property: Option<String>,
    /// The explanation of the violation, or a statement that the goal was reached. Absent if nothing was
    /// found.
    #[cfg_attr(feature = "typescript", ts(as = "Option<stdx::Untranslated>"))]
    pub why: Option<Phrase>,
}

struct WorldsExploration {
    scenario: Scenario,
    search: Box<dyn Search<Worlds>>,
    strategy: &'static str,
    /// The minimised run to the finding, computed on first use after the search has found something.
    found: OnceCell<Result<Option<FoundRun>, Phrase>>,
}

/// Begins to explore what can happen after a scenario's steps.
///
/// # Errors
/// The wrong option of the request, or why the scenario cannot be carried out.
pub fn open(scenario: &Scenario, request: &str) -> Result<Box<dyn Exploration>, Phrase> {
    let mut scenario = searchable(scenario);
    let request = Request::parse(&scenario, request)?;
    let Request { way, limits, .. } = request;
    scenario.budget = Some(request.plan.budget).filter(|budget| !budget.is_empty());
    let worlds = request.worlds(&scenario)?;
    let strategy = way.strategy.word();
    let search = with_cycles(begin(worlds, way, limits), limits);
    Ok(Box::new(WorldsExploration { search, strategy, scenario, found: OnceCell::new() }))
}

/// The worlds that can be reached from where a scenario's steps end.
///
/// # Errors
/// Why the scenario cannot be carried out.
pub fn worlds_after(scenario: &Scenario, plan: Plan) -> Result<Worlds, Phrase> {
    let timeline = Timeline::open(scenario.clone()).map_err(|error| error.said())?;
    Ok(Worlds::new(timeline.world_at(BranchId(0), timeline.length(BranchId(0))), plan))
}

impl Exploration for WorldsExploration {
    fn advance(&mut self, states: u64) -> Progress {
        self.search.advance(states)
    }

    fn view(&self) -> ExplorationView {
        let counts = self.search.counts();
        let pruned = counts.pruned;
        let (judged, open, _) = self.search.space().judged();
        let run = self.run().ok().flatten();
        let (property, why) = match run.as_ref().map(|run| &run.finding).or(self.search.finding()) {
            Some(Finding::Violation { property, why, .. }) => {
                (Some(property.clone()), Some(why.clone()))
            }
            Some(Finding::Goal) => (None, Some("the goal is reached".into())),
            None => (None, None),
        };
        ExplorationView {
            progress: self.search.progress().word(),
            distinct: counts.distinct,
            generated: counts.generated,
            depth: counts.depth,
            frontier: counts.frontier,
            table_bytes: counts.table_bytes,
            pruned: vec![
                pruned.dead,
                pruned.idle,
                pruned.equal,
                pruned.reordered,
                pruned.budget,
                pruned.depth,
            ],
            collisions_millionths: counts.expected_collisions_millionths(),
            budget: self.search.space().plan().budget.to_string(),
            search: self.strategy,
            judged: (judged, open),
            property,
            why,
        }
    }

    fn run(&self) -> Result<Option<FoundRun>, Phrase> {
        match self.search.finding() {
            Some(_) => self.found.get_or_init(|| run_of(&*self.search)).clone(),
            None => Ok(None),
        }
    }

    fn caveats(&self) -> Vec<Caveat> {
        let worlds = self.search.space();
        match self.run() {
            Ok(Some(run)) => run_caveats(worlds, &run),
            _ => search_caveats(worlds, &worlds.evidence()),
        }
    }

    fn report(&self) -> Option<SearchReport> {
        let (search, worlds) = (&self.search, self.search.space());
        Some(search_report(worlds, &worlds.evidence(), search.progress(), search.finding()))
    }

    fn dead_end(&self) -> Option<FoundRun> {
        dead_end_run(self.search.space())
    }

    fn scenario(&self) -> &Scenario {
        &self.scenario
    }
}
