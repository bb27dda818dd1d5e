//! The table of failures: what happens to writes when a site fails or is cut off. Every entry is measured in
//! runs; docs/sites.md describes the method.

mod baseline;
mod cause;
mod cells;
mod clients;
mod fault;
mod leaders;
mod models;
mod narration;
mod plan;
mod table;
#[cfg(test)]
mod tests;
mod trial;
mod words;
mod writes;

use stdx::{Phrase, Say, phrase};

use crate::scenario::{Language, Scenario, Step};
use baseline::Baseline;
use fault::{Fault, Prelude};
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use models::subjects_with_a_table;
use plan::Plan;
pub use table::{Cell, Latencies, Row, Table};
use trial::Trial;

/// The default number of runs of each row.
pub const SEEDS: u32 = 20;
/// The most runs of each row.
pub const SEEDS_MAX: u32 = 1000;
/// The most seeds that are tried for one run, to find one with the wanted leader.
const ATTEMPTS: u32 = 4;

/// The runs of one seed: a trial for each row. The first seed of each leader's site and shard has preludes
/// too.
struct Sample {
    baseline: Baseline,
    cases: Vec<(Fault, Option<Prelude>)>,
    /// For each case so far; `None` if its prelude let no write be acknowledged.
    trials: Vec<Option<Trial>>,
}

impl Sample {
    fn trials(&self, fault: Fault) -> impl DoubleEndedIterator<Item = &Trial> {
        self.trials.iter().flatten().filter(move |trial| trial.fault == fault)
    }

    /// The first of a fault's worst trials.
    fn worst(&self, fault: Fault) -> Option<&Trial> {
        self.trials(fault).rev().max_by_key(|trial| trial.severity())
    }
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
    /// The sites in which a leader has yet to be tried, the next one last.
    untried: Vec<usize>,
}

impl Experiment {
    /// Prepares `seeds` runs for each row. The worst cases are tried besides, however few the seeds are.
    ///
    /// # Errors
    /// Why the scenario has no table.
    pub fn new(scenario: &Scenario, seeds: u32) -> Result<Self, Phrase> {
        let (plan, seeds) = (Plan::new(scenario)?, seeds.clamp(1, SEEDS_MAX));
        Ok(Experiment {
            plan,
            seeds,
            samples: Vec::new(),
            partial: None,
            unusable: 0,
            untried: Vec::new(),
        })
    }

    /// True if both give the same table.
    pub fn is_same(&self, other: &Experiment) -> bool {
        (&self.plan.basis, self.seeds) == (&other.plan.basis, other.seeds)
    }

    /// The number of seeds whose runs are complete.
    pub fn seeds_done(&self) -> u32 {
        self.seeds_used().min(self.seeds)
    }

    fn seeds_used(&self) -> u32 {
        self.samples.len() as u32 + self.unusable
    }

    /// True once all runs are complete.
    pub fn is_done(&self) -> bool {
        self.has_worst_cases() && self.seeds_used() >= self.seeds && self.partial.is_none()
    }

    /// True once every leader's site and every shard has had its runs. Until then, a loss may be missing.
    pub(crate) fn has_worst_cases(&self) -> bool {
        let has_preludes = |it: &Sample| it.cases.len() > self.plan.faults.len();
        self.seeds_used() >= self.plan.samples_min
            && self.untried.is_empty()
            && !self.partial.as_ref().is_some_and(has_preludes)
    }

    /// Makes the next run, and returns its units of work.
    ///
    /// # Errors
    /// No write succeeds even without a failure, or a run reaches a bound.
    pub fn advance(&mut self) -> Result<u64, Phrase> {
        let stopped = |why: Phrase| phrase!("A run of the table ended early: {0}", why);
        let Some(Sample { baseline, cases, trials }) = &mut self.partial else {
            self.partial = self.next_sample().map_err(stopped)?;
            return match &self.partial {
                None if self.samples.is_empty() => Err(words::no_write(&self.plan)),
                _ => Ok(0),
            };
        };
        let (fault, prelude) = cases[trials.len()];
        let (trial, run) = baseline.suffer(&self.plan, fault, prelude).map_err(stopped)?;
        trials.push(trial);
        self.samples.extend(self.partial.take_if(|it| it.trials.len() == it.cases.len()));
        Ok(run.world.work())
    }

    /// The sites that have led so far, that of the scenario's own leader first.
    fn leading_sites(&self) -> Vec<usize> {
        let mut sites = Vec::new();
        for site in self.samples.iter().filter_map(|it| self.plan.site_of(it.baseline.leader)) {
            if !sites.contains(&site) {
                sites.push(site);
            }
        }
        sites
    }

    /// After the scenario's own leader, every other site is tried once. Then those that can lead take turns.
    fn next_sample(&mut self) -> Result<Option<Sample>, Phrase> {
        let (plan, leading) = (&self.plan, self.leading_sites());
        let new_site = self.untried.pop();
        let wanted = new_site.or_else(|| match leading.len() {
            0 => plan.site_of(plan.candidate),
            count => Some(leading[self.samples.len() % count]),
        });
        let Some(baseline) = self.baseline(wanted)? else {
            self.unusable += u32::from(new_site.is_none());
            return Ok(None);
        };
        let site = plan.site_of(baseline.leader);
        if new_site.is_some() && site != new_site {
            return Ok(None);
        }
        if leading.is_empty() && site.is_some() {
            let has_replica = |it: &usize| {
                !plan.sites[*it].members.nodes().intersection(plan.replicas()).is_empty()
            };
            self.untried = (0..plan.sites.len())
                .rev()
                .filter(|it| Some(*it) != site)
                .filter(has_replica)
                .collect();
        }
        let is_like = |it: &Baseline| plan.site_of(it.leader) == site && it.shard == baseline.shard;
        let is_new = !self.samples.iter().any(|sample| is_like(&sample.baseline));
        let mut cases = Vec::new();
        for fault in plan.faults.iter().copied() {
            let preludes = baseline.preludes(plan, fault).into_iter().filter(|_| is_new).map(Some);
            cases.extend([None].into_iter().chain(preludes).map(|prelude| (fault, prelude)));
        }
        Ok(Some(Sample { baseline, cases, trials: Vec::new() }))
    }

    /// Tries some seeds for a leader in the wanted site, and then settles for another.
    fn baseline(&self, wanted: Option<usize>) -> Result<Option<Baseline>, Phrase> {
        let (number, mut fallback) = (self.seeds_used(), None);
        for attempt in 0..ATTEMPTS {
            let seed = 1 + number + attempt * SEEDS_MAX;
            let Some(baseline) = Baseline::new(&self.plan, seed, number, wanted)? else { continue };
            if wanted.is_none() || self.plan.site_of(baseline.leader) == wanted {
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

    /// A row's worst run with one seed, narrated, and opened at the step that shows its result. `chinese` is
    /// empty, or translates [`Row::narration`].
    ///
    /// # Errors
    /// The table has no such run.
    pub fn scenario(&self, row: usize, seed: u32, chinese: &[&str]) -> Result<Scenario, Phrase> {
        let sample = self.samples.iter().find(|sample| sample.baseline.seed == seed);
        let worst = || Some((&sample?.baseline, sample?.worst(*self.plan.faults.get(row)?)?));
        let (baseline, trial) = worst().ok_or(phrase!("The table has no such run."))?;
        let (_, run) =
            baseline.suffer(&self.plan, trial.fault, trial.prelude).map_err(|why| why.said())?;
        let narration = narration::of(&self.plan, trial);
        let mut texts = narration.iter().enumerate().map(|(index, english)| {
            let translation = chinese.get(index).map(|text| (Language::Zh, (*text).to_owned()));
            [(Language::En, english.to_string())].into_iter().chain(translation)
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
