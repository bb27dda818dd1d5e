//! `sweep`: random runs with faults, and a link for each seed that fails.

use std::sync::atomic::Ordering;

use clap::Args;
use serde_json::json;
use stdx::conclusion::{Findings, INTERRUPTED};
use stdx::wording::counted;

use crate::options::RunOptions;
use crate::progress::{ProgressLine, interrupt_flag};
use crate::{Diagnostic, Ending, modules, output, report, say};
use consensus_playground::experiments::sweep::{self, Sweep, SweepRun};
use consensus_playground::scenario::default_config;
use consensus_playground::scenario::link::{self, Link};

const AFTER_HELP: &str = "\
Examples:
  consensus-playground sweep raft --without session-dedup
  consensus-playground sweep raft --nodes 3 --set reads=lease --seeds 1..50

Exit status:
  0  holds
  1  violated: a seed failed
  2  bad input
  3  inconclusive: a limit or Ctrl-C, or something declared was not checked";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct SweepArguments {
    #[command(flatten)]
    run: RunOptions,
    /// The seeds; both ends are included.
    #[arg(long, alias = "seed", default_value = "1..200", value_name = "RANGE")]
    seeds: String,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

/// The results so far.
#[derive(Default)]
struct Totals {
    seeds: u64,
    actions: u64,
    answered: usize,
    judged: u64,
    unjudged: u64,
    /// Seeds that failed, with the links that replay them.
    failures: Vec<(SweepRun, String)>,
}

impl Totals {
    fn add(&mut self, run: SweepRun) {
        self.seeds += 1;
        self.actions += run.actions;
        self.answered += run.answered;
        self.judged += u64::from(run.judged);
        self.unjudged += run.unjudged.len() as u64;
        if run.failure.is_some() {
            let scenario = run.scenario.clone();
            let link = scenario.map(|scenario| link::encode(&Link { scenario, recorded: None }));
            self.failures.push((run, link.unwrap_or_default()));
        }
    }
}

pub fn execute(arguments: &SweepArguments) -> Result<Ending, Diagnostic> {
    let (run, cluster) = (arguments.run.read()?, &arguments.run.cluster);
    let (scenario, (first, last)) = (&run.scenario, range(&arguments.seeds)?);
    let rules_off = sweep::rules_off(scenario);
    let mut sweep = Sweep::new(scenario, &rules_off);
    let defaults = default_config(scenario.descriptor());
    if !cluster.set.is_empty() || scenario.config.settings != defaults.settings {
        sweep.keep_settings();
    } else if cluster.nodes.is_some() || !run.is_protocol {
        sweep.keep_nodes();
    }
    let (mut totals, mut progress, interrupted) =
        (Totals::default(), ProgressLine::new(), interrupt_flag());
    for seed in (first..=last).take_while(|_| !interrupted.load(Ordering::Relaxed)) {
        totals.add(sweep.run(seed)?);
        progress.update(|seconds| {
            let (rate, failed) = (totals.seeds as f64 / seconds, totals.failures.len());
            format!("seed {seed} of {first}..{last}, {failed} failed, {rate:.0} a second")
        });
    }
    progress.clear();
    let is_stopped = totals.seeds <= last - first;
    let caveats = if totals.failures.is_empty() {
        sweep.caveats()
    } else {
        Vec::from_iter(scenario.config.ignored_directives())
    };
    let failures = totals.failures.iter().filter_map(|(run, _)| {
        Some((run.seed, run.failure.as_ref()?.as_str(), run.is_beyond_budget))
    });
    let mut conclusion = sweep::conclusion(failures, totals.actions, &caveats);
    if is_stopped && !conclusion.is_violated() {
        let text =
            format!("The sweep was stopped by Ctrl-C after {}.", counted(totals.seeds, "seed"));
        conclusion = Findings::default().gap(INTERRUPTED, text).include(&conclusion).conclude();
    }
    if arguments.json {
        let failures: Vec<_> = (totals.failures.iter())
            .map(|(run, link)| {
                json!({
                    "seed": run.seed, "why": run.failure, "link": link,
                    "beyondBudget": run.is_beyond_budget,
                })
            })
            .collect();
        let object = json!({
            "protocol": arguments.run.typed(), "seeds": totals.seeds, "actions": totals.actions,
            "answered": totals.answered, "failures": failures, "judged": totals.judged,
            "unjudged": totals.unjudged, "stopped": is_stopped, "seconds": progress.seconds(),
            "caveats": caveats,
        });
        report::json(object, Some(&conclusion));
        return Ok(Ending::Concluded(conclusion));
    }
    print(&run.name, &totals);
    if !run.is_protocol {
        report::note(
            "Of the scenario, a sweep takes the protocol, `nodes`, sites, `set` and `without`, but no steps.",
        );
    }
    for rule in rules_off.iter().filter(|_| totals.failures.is_empty()) {
        let (descriptor, input) = (scenario.descriptor(), arguments.run.typed());
        let rule = descriptor.rules[usize::from(rule.0)].id;
        // Only built-in protocols are sure to have known counterexamples.
        let search = match scenario.config.definition {
            None => format!("{} --counterexample {rule}", descriptor.id),
            Some(_) => format!("{input} --without {rule}"),
        };
        report::note(&format!(
            "No seed needed {rule}, but it may still be necessary: `consensus-playground explore {search}` \
             looks for the run that it prevents."
        ));
    }
    report::caveats(&caveats, &conclusion);
    Ok(Ending::Concluded(conclusion))
}

fn print(name: &str, totals: &Totals) {
    for (run, link) in &totals.failures {
        let why = run.failure.clone().unwrap_or_default();
        output::styled(output::BAD, &format!("seed {}", run.seed), &format!(": {why}"));
        say!("  replay: {}", modules::replay_command(link));
    }
    if !totals.failures.is_empty() {
        report::note(&format!(
            "`consensus-playground why LINK{}` reduces a failing run and explains it.",
            modules::options()
        ));
    }
    say!("{name}: {}, {} failed", counted(totals.seeds, "seed"), totals.failures.len());
    if output::mode().is_verbose {
        say!(
            "{}, {} answered, {} of {} checked",
            counted(totals.actions, "action"),
            counted(totals.answered, "operation"),
            totals.judged,
            counted(totals.judged + totals.unjudged, "client history")
        );
    }
}

fn range(text: &str) -> Result<(u64, u64), Diagnostic> {
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    match (first.parse::<u64>(), last.trim_start_matches('=').parse::<u64>()) {
        (Ok(first), Ok(last)) if first <= last => Ok((first, last)),
        _ => Err(Diagnostic::new(format!(
            "--seeds: expected a range such as 1..200, found “{text}”"
        ))),
    }
}
