//! Searching the possible continuations of a run.

use super::{Caveat, Conclusion, Counterexample, Error, ErrorKind, Run, SearchReport};
use crate::explore::{self, Progress, SearchFacts};

/// A search that has not begun: see [`Run::explore`].
#[derive(Clone, Debug)]
#[must_use = "a search runs when `finish` is called"]
pub struct Search<'a> {
    start: &'a Run,
    options: Vec<String>,
}

/// Why a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SearchEnd {
    /// It found a counterexample, or a run to the goal.
    Found,
    /// It visited every state within the budget and found nothing.
    Exhausted,
    /// It found nothing before it reached the limit on states or depth.
    LimitReached,
}

/// The result of a search.
#[derive(Clone, Debug)]
pub struct SearchResult {
    end: SearchEnd,
    states: u64,
    is_randomised: bool,
    undecided_histories: u64,
    property: Option<String>,
    counterexample: Option<Counterexample>,
    caveats: Vec<Caveat>,
    report: SearchReport,
    conclusion: Conclusion,
}

impl Run {
    /// Prepares a search of all runs that continue this one, shortest first, for one that violates
    /// what the protocol declares. Messages arrive in any order; the budget limits all other events.
    /// Invariants that this run's steps have violated are not searched for.
    pub fn explore(&self) -> Search<'_> {
        Search { start: self, options: Vec::new() }
    }
}

impl Search<'_> {
    /// Sets the budget: the maximum number of events of each kind in a run, such as
    /// `timers=2,crashes=1,operations=1`. The default is the scenario's `budget` line, or else that of
    /// `consensus-playground explore`. `+crashes=1` adds to it.
    pub fn budget(self, budget: &str) -> Self {
        self.option("budget", budget)
    }

    /// Sets the maximum number of distinct states to visit; the default is ten million.
    pub fn max_states(self, states: u32) -> Self {
        self.option("states", &states.to_string())
    }

    /// Sets an option as `consensus-playground explore --NAME VALUE` does: `property`, `goal`, `allow`,
    /// `silent`, `search`, `seed`, `depth`, `wait`, `no`, or, with an empty value, `only`,
    /// `ask-leaders` and `drop-stale`. `docs/search-reference.md` in the repository explains them.
    pub fn option(mut self, name: &str, value: &str) -> Self {
        self.options.push(format!("{name} {value}"));
        self
    }

    /// Runs the search to its end, on this thread.
    ///
    /// # Errors
    /// The first wrong option.
    pub fn finish(self) -> Result<SearchResult, Error> {
        let failed = |message| Error::new(ErrorKind::Search, message);
        let mut search =
            explore::open(&self.start.scenario, &self.options.join("\n")).map_err(failed)?;
        let end = loop {
            match search.advance(u64::MAX) {
                Progress::Running => {}
                Progress::Found => break SearchEnd::Found,
                Progress::Exhausted => break SearchEnd::Exhausted,
                Progress::StatesReached | Progress::DepthReached => break SearchEnd::LimitReached,
            }
        };
        let view = search.view();
        let counterexample = match search.run().map_err(failed)? {
            Some(found) => {
                let scenario =
                    explore::counterexample_of(search.scenario(), &found).map_err(failed)?.scenario;
                Some(Counterexample {
                    reason: view.why.unwrap_or_default().to_string(),
                    run: Run::replayed(scenario)?,
                })
            }
            None => None,
        };
        Ok(SearchResult {
            end,
            states: view.distinct,
            is_randomised: self.start.scenario.is_randomised(),
            undecided_histories: view.judged.1,
            property: view.property,
            counterexample,
            conclusion: SearchFacts::of(&*search).conclusion(),
            caveats: search.caveats(),
            report: search.report().ok_or_else(|| failed("the search has no report".into()))?,
        })
    }
}

impl SearchResult {
    /// Why the search ended.
    pub fn end(&self) -> SearchEnd {
        self.end
    }

    /// True if the search was exhausted, and checked all that the protocol declares.
    pub fn holds(&self) -> bool {
        self.conclusion.holds()
    }

    /// The verdict with its reasons, as `consensus-playground explore` prints it.
    pub fn conclusion(&self) -> &Conclusion {
        &self.conclusion
    }

    /// The verdict on each property, the assumptions, and how much of the protocol ran.
    pub fn report(&self) -> &SearchReport {
        &self.report
    }

    /// The assumptions of the counterexample or, if there is no counterexample, what the search did not
    /// check.
    pub fn caveats(&self) -> &[Caveat] {
        &self.caveats
    }

    /// The run that was found. Its text ends with `expect` lines for what it shows. If it is a fair
    /// cycle, the steps after the line `loop` repeat for ever.
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref()
    }

    /// The id of the invariant, consistency model or liveness property that the counterexample violates.
    pub fn violated(&self) -> Option<&str> {
        self.property.as_deref()
    }

    /// The number of distinct states visited.
    pub fn states(&self) -> u64 {
        self.states
    }

    /// True if the protocol makes random choices. [`SearchReport::is_sampled`] says if one had too many
    /// outcomes to try them all.
    pub fn is_randomised(&self) -> bool {
        self.is_randomised
    }

    /// The number of histories that the checker could not decide, in a search with a consistency model as its
    /// `property`. [`SearchEnd::Exhausted`] says nothing about them.
    pub fn undecided_histories(&self) -> u64 {
        self.undecided_histories
    }
}
