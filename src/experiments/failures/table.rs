//! Sums the runs up as the table that the page and the command line show.

use serde::Serialize;
use stdx::Phrase;

use super::cells::Runs;
use super::clients::Route;
use super::fault::Fault;
use super::trial::Trial;
use super::{Experiment, Sample, narration, words};

/// The table of failures.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Table {
    /// Of the four columns.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    pub headings: Vec<Phrase>,
    /// One for each fault.
    pub rows: Vec<Row>,
    /// The names of the sites.
    pub sites: Vec<String>,
    /// Without a fault; the median over the seeds with the scenario's own leader.
    pub latencies: Latencies,
    /// How the runs were made.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    pub remarks: Vec<Phrase>,
    /// The number of runs of each row, without those that look for the worst case.
    pub runs: u32,
}

/// One fault.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Row {
    /// `fail`, `cut`, or `link` for one of several links.
    pub fault: &'static str,
    /// The index of the site; `None` for a link.
    pub site: Option<usize>,
    /// The indices of a link's sites.
    pub(crate) between: Option<[usize; 2]>,
    /// The first column.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub name: Phrase,
    /// The other columns.
    pub cells: Vec<Cell>,
    /// The numbers behind the cells.
    pub measures: Measures,
    /// The seed of the example, a typical run among those with the worst outcome.
    pub seed: u32,
    /// The example's title, and then its notes.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    pub narration: Vec<Phrase>,
    /// In the example, before the fault.
    pub healthy: Latencies,
    /// In the example, at the end of the fault.
    pub latencies: Latencies,
}

/// An answer in words.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Cell {
    /// The answer.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// Its qualifications.
    #[cfg_attr(test, ts(as = "Vec<stdx::Untranslated>"))]
    pub details: Vec<Phrase>,
    /// Its colour.
    pub mood: Mood,
}

/// How good an answer is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Mood {
    /// Nothing to remark.
    Plain,
    /// Writes go on.
    Good,
    /// Writes are limited or delayed, or the answer is unknown.
    Mixed,
    /// Writes stop or are in danger.
    Bad,
}

/// The counts of a row's runs. The losses, the times and the violation include the search for the worst case.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Measures {
    /// For each site, the runs in which its client still writes.
    pub writing_runs: Vec<usize>,
    /// The runs in which no client writes.
    pub stalled_runs: usize,
    /// The runs in which writes resume after a pause.
    pub paused_runs: usize,
    /// The runs in which reads did not decide about every write.
    pub unchecked_runs: usize,
    /// The most acknowledged writes that a run lost.
    pub lost: usize,
    /// The most acknowledged writes that were on no running node.
    pub at_risk: usize,
    /// Over the runs with a pause.
    pub recovery_ms: Option<Spread>,
    /// An invariant that became false in some run.
    pub violated: Option<&'static str>,
    /// All runs, with those that look for the worst case.
    pub(crate) tried_runs: usize,
    /// True if no client writes in any one of those runs.
    pub(crate) can_stall: bool,
    /// True if two leaders acknowledge writes in any one of those runs.
    pub(crate) two_primaries: bool,
}

/// A time over several runs.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Spread {
    /// The shortest.
    pub min: u64,
    /// The middle one; of two, the longer.
    pub median: u64,
    /// The longest.
    pub max: u64,
}

/// The latency of a write from each site.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Latencies {
    /// When it was measured, and who led.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub heading: Phrase,
    /// In the order of the sites.
    pub sites: Vec<Latency>,
}

/// The latency of a write from one site.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Latency {
    /// The time, or why there is none.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// From the request to its acknowledgement.
    pub total_ms: Option<u64>,
    /// The part between the client and the node that it asks.
    pub access_ms: Option<u64>,
}

fn median<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut sorted = Vec::new();
    // The standard library's sort would add kilobytes to the page for each type.
    values.for_each(|value| sorted.insert(sorted.partition_point(|it| *it < value), value));
    sorted.get(sorted.len() / 2).copied()
}

/// The number of runs with a property.
pub(super) fn count(trials: &[&Trial], has: impl Fn(&Trial) -> bool) -> usize {
    trials.iter().filter(|trial| has(trial)).count()
}

fn latency(route: Option<Route>, has_failed: bool) -> Latency {
    let (total_ms, access_ms) = route.map(|it| (it.latency_ms, it.access_ms)).unzip();
    Latency { text: words::latency(total_ms, has_failed), total_ms, access_ms }
}

pub(super) fn of(experiment: &Experiment) -> Table {
    let Experiment { plan, samples, .. } = experiment;
    let runs = samples.len().min(experiment.seeds as usize);
    let site = |sample: &Sample| plan.site_of(sample.baseline.leader);
    let own = || samples.iter().filter(|it| site(it) == site(&samples[0])).map(|it| &it.baseline);
    let usual = |site: usize| median(own().filter_map(|it| it.routes[site]));
    Table {
        headings: words::headings(),
        rows: plan.faults.iter().filter_map(|fault| row(experiment, *fault, runs)).collect(),
        sites: plan.sites.iter().map(|site| site.name.clone()).collect(),
        latencies: Latencies {
            heading: words::before(plan, samples[0].baseline.leader),
            sites: (0..plan.sites.len()).map(|site| latency(usual(site), false)).collect(),
        },
        remarks: words::remarks(experiment, runs),
        runs: runs as u32,
    }
}

fn row(Experiment { plan, samples, .. }: &Experiment, fault: Fault, runs: usize) -> Option<Row> {
    let all: Vec<&Trial> = samples.iter().flat_map(|sample| sample.trials(fault)).collect();
    let plain: Vec<&Trial> = all.iter().copied().filter(|it| it.prelude.is_none()).collect();
    let tried = samples.iter().flat_map(|it| &it.cases).filter(|case| case.0 == fault).count();
    let (measures, (sample, example)) =
        (measures(&plain[..runs], &all, tried), example(samples, fault)?);
    let (baseline, routes) = (&sample.baseline, example.routes.iter().enumerate());
    Some(Row {
        fault: match fault {
            Fault::Fails(_) => "fail",
            _ if fault.splits(plan) => "cut",
            _ => "link",
        },
        site: fault.site(),
        between: if let Fault::LinkCut(one, other) = fault { Some([one, other]) } else { None },
        name: words::name(plan, fault),
        cells: Runs { plan, fault, plain, all, measures: &measures }.cells(),
        measures,
        seed: baseline.seed,
        healthy: Latencies {
            heading: words::before(plan, baseline.leader),
            sites: baseline.routes.iter().map(|route| latency(*route, false)).collect(),
        },
        narration: narration::of(plan, example),
        latencies: Latencies {
            heading: words::during(plan, example),
            sites: routes.map(|(site, it)| latency(*it, fault == Fault::Fails(site))).collect(),
        },
    })
}

fn measures(counted: &[&Trial], all: &[&Trial], tried_runs: usize) -> Measures {
    let times = || all.iter().filter(|it| it.prelude.is_none()).filter_map(|it| it.recovery_ms);
    let spread =
        || Some(Spread { min: times().min()?, median: median(times())?, max: times().max()? });
    let sites = 0..counted[0].routes.len();
    Measures {
        writing_runs: sites.map(|site| count(counted, |it| it.routes[site].is_some())).collect(),
        stalled_runs: count(counted, |trial| trial.writers().is_empty()),
        paused_runs: count(counted, |trial| trial.recovery_ms.is_some()),
        unchecked_runs: count(counted, |trial| trial.gap.is_some()),
        lost: all.iter().map(|trial| trial.lost.len()).fold(0, usize::max),
        at_risk: all.iter().map(|trial| trial.at_risk.len()).fold(0, usize::max),
        recovery_ms: spread(),
        violated: all.iter().find_map(|trial| trial.violated),
        tried_runs,
        can_stall: all.iter().any(|trial| trial.writers().is_empty()),
        two_primaries: all.iter().any(|trial| trial.has_two_primaries()),
    }
}

/// Of the worst trials, the one with the median recovery time.
fn example(samples: &[Sample], fault: Fault) -> Option<(&Sample, &Trial)> {
    let each = || samples.iter().filter_map(|sample| Some((sample, sample.worst(fault)?)));
    let worst = each().map(|(_, trial)| trial.severity()).max()?;
    let candidates = || each().filter(|(_, trial)| trial.severity() == worst);
    let middle = median(candidates().filter_map(|(_, trial)| trial.recovery_ms));
    candidates().find(|(_, trial)| trial.recovery_ms == middle)
}
