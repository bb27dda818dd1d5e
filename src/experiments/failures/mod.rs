//! The table of failures: what happens to writes when a site fails or is cut off. Every entry is measured in
//! runs; docs/sites.md describes the method.

mod clients;
mod plan;
mod table;
#[cfg(test)]
mod tests;
mod trial;
mod words;
mod writes;

use stdx::{Phrase, Say, phrase};

use crate::model::ids::{Endpoint, NodeId};
use crate::scenario::{Language, Scenario, Step};
use plan::Plan;
pub use table::{Cell, Latencies, Latency, Measures, Mood, Row, Spread, Table};
use trial::{Baseline, Trial};

/// The default number of runs of each row.
pub const SEEDS: u32 = 20;
/// The most runs of each row.
pub const SEEDS_MAX: u32 = 1000;
/// The most seeds that are tried for one run, to find one with the wanted leader.
const ATTEMPTS: u32 = 8;

/// The runs of one seed: a trial for each row.
struct Sample {
    baseline: Baseline,
    trials: Vec<Trial>,
}

/// A table that is computed run by run.
pub struct Experiment {
    plan: Plan,
    seeds: u32,
    samples: Vec<Sample>,
    /// The sample that lacks some trials.
    partial: Option<Sample>,
    /// The number of seeds with which no write succeeded even before the failure.
    unusable: u32,
}

impl Experiment {
    /// Prepares `seeds` runs for each row.
    ///
    /// # Errors
    /// Why the scenario has no table.
    pub fn new(scenario: &Scenario, seeds: u32) -> Result<Self, Phrase> {
        let (plan, seeds) = (Plan::new(scenario)?, seeds.clamp(1, SEEDS_MAX));
        Ok(Experiment { plan, seeds, samples: Vec::new(), partial: None, unusable: 0 })
    }

    /// True if both give the same table.
    pub fn is_same(&self, other: &Experiment) -> bool {
        (&self.plan.basis, self.seeds) == (&other.plan.basis, other.seeds)
    }

    /// The number of seeds whose runs are complete.
    pub fn seeds_done(&self) -> u32 {
        self.samples.len() as u32 + self.unusable
    }

    /// True once all runs are complete.
    pub fn is_done(&self) -> bool {
        self.seeds_done() >= self.seeds
    }

    /// Makes the next run, and returns its units of work.
    ///
    /// # Errors
    /// No write succeeds even without a failure, or a run reaches a bound.
    pub fn advance(&mut self) -> Result<u64, Phrase> {
        let stopped = |why: String| phrase!("A run of the table ended early: {0}", why);
        if self.partial.is_none() {
            let baseline = self.next_baseline().map_err(stopped)?;
            self.partial = baseline.map(|baseline| Sample { baseline, trials: Vec::new() });
        }
        let Some(Sample { baseline, trials }) = &mut self.partial else {
            if self.samples.is_empty() {
                return Err(words::no_write(&self.plan));
            }
            self.unusable += 1;
            return Ok(0);
        };
        let faults = &self.plan.faults;
        let (trial, run) = baseline.suffer(&self.plan, faults[trials.len()]).map_err(stopped)?;
        trials.push(trial);
        self.samples.extend(self.partial.take_if(|sample| sample.trials.len() == faults.len()));
        Ok(run.world.work())
    }

    /// A row means little if the leader's site differs between its runs, so other seeds are tried first.
    fn next_baseline(&self) -> Result<Option<Baseline>, String> {
        let site = |node: Option<NodeId>| self.plan.sites.locate(Endpoint::Node(node?));
        let first = self.samples.first();
        let wanted = site(first.map_or(self.plan.candidate, |first| first.baseline.leader));
        let (number, mut fallback) = (self.seeds_done(), None);
        for attempt in 0..ATTEMPTS {
            let seed = 1 + number + attempt * SEEDS_MAX;
            let Some(baseline) = Baseline::new(&self.plan, seed, number)? else { continue };
            if wanted.is_none() || site(baseline.leader) == wanted {
                return Ok(Some(baseline));
            }
            fallback.get_or_insert(baseline);
        }
        Ok(fallback)
    }

    /// The table of the seeds that are done, if any is.
    pub fn table(&self) -> Option<Table> {
        (!self.samples.is_empty()).then(|| table::of(self))
    }

    /// A row's run with one seed, narrated, and opened at the step that shows its result. `chinese` is empty,
    /// or translates [`Row::narration`].
    ///
    /// # Errors
    /// The table has no such run.
    pub fn scenario(&self, row: usize, seed: u32, chinese: &[&str]) -> Result<Scenario, Phrase> {
        let sample = self.samples.iter().find(|sample| sample.baseline.seed == seed);
        let (sample, fault) =
            sample.zip(self.plan.faults.get(row)).ok_or(phrase!("The table has no such run."))?;
        let (trial, run) = sample.baseline.suffer(&self.plan, *fault).map_err(|why| why.said())?;
        let narration = words::narration(&self.plan, *fault, &trial);
        let mut texts = narration.iter().enumerate().map(|(index, english)| {
            let translation = chinese.get(index).map(|text| (Language::Zh, (*text).to_owned()));
            [(Language::En, english.to_text())].into_iter().chain(translation)
        });
        let mut scenario = Scenario { open_at: trial.telling_step, ..run.scenario };
        for (language, title) in texts.next().into_iter().flatten() {
            scenario.title.insert(language, title);
        }
        for step in std::mem::take(&mut scenario.steps) {
            if matches!(step, Step::Note(..)) {
                let note = texts.next().into_iter().flatten();
                scenario.steps.extend(note.map(|(language, text)| Step::Note(language, text)));
            } else {
                scenario.steps.push(step);
            }
        }
        Ok(scenario)
    }
}
