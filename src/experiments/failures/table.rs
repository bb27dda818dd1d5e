//! Sums the runs up as the table that the page and the command line show.

use serde::Serialize;
use stdx::Phrase;

use super::cells::Runs;
use super::clients::Route;
use super::fault::Fault;
use super::trial::Trial;
use super::{Experiment, Sample, narration, words};

/// The table of failures: for each fault of a site or link, whether writes continue, whether acknowledged
/// writes are lost, and how long recovery takes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Table {
    /// The headings of the four columns.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub headings: Vec<Phrase>,
    /// One row for each fault.
    pub rows: Vec<Row>,
    /// The names of the sites.
    pub sites: Vec<String>,
    /// The write latency from each site without a fault: the median over the seeds whose leader is in the
    /// same site as the scenario's own.
    pub latencies: Latencies,
    /// Sentences below the table on how the runs were made and on the limits of the model.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub remarks: Vec<Phrase>,
    /// The number of runs of each row, without those that look for the worst case.
    pub runs: u32,
}

/// The row of the table for one fault.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Row {
    /// The kind of fault: `fail` if a site fails, `cut` if the network is partitioned, or `link` if one of
    /// several links between sites is cut.
    pub fault: &'static str,
    /// The index of the site that fails or is cut off; `None` if a link is cut.
    pub site: Option<usize>,
    /// The indexes of the two sites whose link is cut; `None` for other faults.
    pub between: Option<[usize; 2]>,
    /// The description of the fault in the first column, such as "east fails".
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub name: Phrase,
    /// The cells of the other three columns: availability, lost writes and recovery time.
    pub cells: Vec<Cell>,
    /// The numbers behind the cells.
    pub measures: Measures,
    /// The seed of the row's example run, which is a typical run among those with the worst outcome.
    pub seed: u32,
    /// The title of the example run, followed by its notes.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub narration: Vec<Phrase>,
    /// The write latencies in the example run before the fault.
    pub healthy: Latencies,
    /// The write latencies in the example run at the end of the fault.
    pub latencies: Latencies,
}

/// One cell of the table of failures.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Cell {
    /// The cell's main text, such as "Yes" or "1 lost".
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// The conditions and reasons shown with the text, such as "if east leads".
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub details: Vec<Phrase>,
    /// How good the result is, which determines the cell's colour.
    pub mood: Mood,
}

/// How good the result in a cell is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Mood {
    /// A neutral result, such as no loss found or no pause.
    Plain,
    /// Writes go on.
    Good,
    /// Writes are limited or delayed, or the answer is unknown.
    Mixed,
    /// Writes stop or are in danger.
    Bad,
}

/// The statistics of a row's runs. The losses, the recovery times and the violation also cover the extra runs
/// that look for the worst case.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Measures {
    /// For each site, the number of runs in which its client can write during the fault.
    pub writing_runs: Vec<usize>,
    /// The number of runs in which no client can write during the fault.
    pub stalled_runs: usize,
    /// The number of runs in which writes resume after a pause.
    pub paused_runs: usize,
    /// The number of runs in which reads could not establish whether every acknowledged write survived.
    pub unchecked_runs: usize,
    /// The largest number of acknowledged writes that one run lost.
    pub lost: usize,
    /// The largest number of acknowledged writes that, in one run, were stored on no running node.
    pub at_risk: usize,
    /// The time from the fault until writes resume, in milliseconds; `None` if no run had a pause.
    pub recovery_ms: Option<Spread>,
    /// The id of an invariant that some run violated, if any.
    pub violated: Option<&'static str>,
    /// The total number of runs, including the extra ones that look for the worst case.
    pub(crate) tried_runs: usize,
    /// True if there is a run, including the extra ones, in which no client can write.
    pub(crate) can_stall: bool,
    /// True if there is a run, including the extra ones, in which two leaders acknowledge writes.
    pub(crate) two_primaries: bool,
}

/// The minimum, median and maximum of a duration over several runs.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Spread {
    /// The shortest duration, in milliseconds.
    pub min: u64,
    /// The median duration, in milliseconds. For an even number of runs, the longer of the middle two.
    pub median: u64,
    /// The longest duration, in milliseconds.
    pub max: u64,
}

/// The latency of a write from each site.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Latencies {
    /// Says whether the latencies were measured with or without the fault, and which site had the leader.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub heading: Phrase,
    /// The latency from each site, in the order of [`Table::sites`].
    pub sites: Vec<Latency>,
}

/// The latency of a write from one site.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Latency {
    /// The latency as text, or "failed" or "cannot write" if there is none.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// The milliseconds from the request to its acknowledgement; `None` if the site cannot write.
    pub total_ms: Option<u64>,
    /// The part of `total_ms` that is the round trip between the client and the node that it contacts.
    pub access_ms: Option<u64>,
}

fn median<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut sorted = Vec::new();
    // An insertion sort, because the standard library's sort adds kilobytes of WebAssembly for each type.
    values.for_each(|value| sorted.insert(sorted.partition_point(|it| *it < value), value));
    sorted.get(sorted.len() / 2).copied()
}

/// The number of trials for which `has` is true.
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

/// Picks a row's example run: among the trials with the worst outcome, the one with the median recovery time.
fn example(samples: &[Sample], fault: Fault) -> Option<(&Sample, &Trial)> {
    let each = || samples.iter().filter_map(|sample| Some((sample, sample.worst(fault)?)));
    let worst = each().map(|(_, trial)| trial.severity()).max()?;
    let candidates = || each().filter(|(_, trial)| trial.severity() == worst);
    let middle = median(candidates().filter_map(|(_, trial)| trial.recovery_ms));
    candidates().find(|(_, trial)| trial.recovery_ms == middle)
}
