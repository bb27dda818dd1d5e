//! The table of failures: what happens to writes when a site fails or is cut off. Every entry is measured in
//! simulated runs; docs/sites.md describes the method.
//!
//! Each row is one fault. A *baseline* is a healthy cluster, and a *trial* continues a copy of it with a
//! row's fault. A *prelude* is replication lag or a broken link just before the fault, to provoke the worst
//! case.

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
pub use models::subjects_with_a_table;
use plan::Plan;
pub use table::{Cell, Latencies, Row, Table};
use trial::Trial;

/// The default number of seeds with which each row's fault is simulated.
pub const SEEDS: u32 = 20;
/// The maximum number of seeds with which each row's fault is simulated.
pub const SEEDS_MAX: u32 = 1000;
/// The maximum number of seeds tried to start a cluster whose leader is in the wanted site.
const ATTEMPTS: u32 = 4;

/// The runs of one seed: a healthy cluster, continued with each row's fault. The first seed for each
/// combination of leading site and shard also has runs with lag or a broken link before the fault.
struct Sample {
    baseline: Baseline,
    cases: Vec<(Fault, Option<Prelude>)>,
    /// The outcome of each of `cases` run so far; `None` if no write was acknowledged during the case's
    /// prelude.
    trials: Vec<Option<Trial>>,
}

impl Sample {
    fn trials(&self, fault: Fault) -> impl DoubleEndedIterator<Item = &Trial> {
        self.trials.iter().flatten().filter(move |trial| trial.fault == fault)
    }

    /// The trial of `fault` with the most severe outcome; the first if several are equal.
    fn worst(&self, fault: Fault) -> Option<&Trial> {
        self.trials(fault).rev().max_by_key(|trial| trial.severity())
    }
}

/// The incremental computation of a table of site failures, one simulated run at a time.
pub struct Experiment {
    plan: Plan,
    seeds: u32,
    samples: Vec<Sample>,
    /// The seed in progress, whose trials have not all been run yet.
    partial: Option<Sample>,
    /// The number of seeds with which no write succeeded even before the failure.
    unusable: u32,
    /// The indexes of the sites that have yet to be tried as the leader's site, the next one last.
    untried: Vec<usize>,
}

impl Experiment {
    /// Prepares `seeds` runs for each row. However few those are, extra runs look for the worst case.
    ///
    /// # Errors
    ///
    /// Fails if the scenario has no sites, if its protocol takes no writes, or if a site can get no client.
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

    /// True if both experiments have the same setup and number of seeds, and so produce the same table.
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

    /// True once the runs with each site as leader and on each shard are complete. Until then, the table may
    /// miss a lost write.
    pub fn has_worst_cases(&self) -> bool {
        let has_preludes = |it: &Sample| it.cases.len() > self.plan.faults.len();
        self.seeds_used() >= self.plan.samples_min
            && self.untried.is_empty()
            && !self.partial.as_ref().is_some_and(has_preludes)
    }

    /// Simulates the next run, and returns its cost in work units.
    ///
    /// # Errors
    ///
    /// Fails if no write succeeds even without a fault, or if a run reaches a size limit.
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

    /// The indexes of the sites that have had the leader in some seed, in order of first appearance.
    fn leading_sites(&self) -> Vec<usize> {
        let mut sites = Vec::new();
        for site in self.samples.iter().filter_map(|it| self.plan.site_of(it.baseline.leader)) {
            if !sites.contains(&site) {
                sites.push(site);
            }
        }
        sites
    }

    /// Starts the cluster for the next seed. The first seed uses the scenario's own leader, then each other
    /// site is tried once as the leader's site, and then the sites that can lead take turns.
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

    /// Starts a healthy cluster, trying several seeds to get a leader in the site `wanted` before accepting
    /// another. `None` if no write succeeds with any of them.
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

    /// The table for the seeds completed so far; `None` before the first is complete.
    pub fn table(&self) -> Option<Table> {
        (!self.samples.is_empty()).then(|| table::of(self))
    }

    /// A row's worst run with the given seed, as a scenario with notes that opens at the step showing its
    /// result. `chinese` is empty, or translates [`Row::narration`].
    ///
    /// # Errors
    ///
    /// Fails if the table has no such run.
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
