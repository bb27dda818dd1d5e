//! `sweep`: many seeds, each a run through random faults and one through a plain day; a failure prints the
//! line that replays it.

use std::path::Path;
use std::sync::atomic::Ordering;

use clap::Args;
use consensus_playground::experiments::sweep::{Sweep, SweepRun};
use consensus_playground::model::ids::RuleId;
use consensus_playground::protocols;
use consensus_playground::scenario::Scenario;
use consensus_playground::scenario::link::{self, Link};
use serde_json::json;

use crate::cli::caveats;
use crate::cli::progress::{ProgressLine, listen};
use crate::cli::{Diagnostic, Ending, input, say};

/// The end of `sweep --help`.
pub const ENDS: &str = "Each seed gives two runs. The first has random faults; after they are \
    repaired, every client must get an answer. In the second no node or link fails, but the network is \
    slow and unreliable, and clients retry early. \
    An even seed adds a third, with the lost disks and clock skew that the protocol \
    tolerates. All histories must satisfy the protocol's consistency model. The protocol's \
    settings vary with the seed.\n\n\
    A rule may be necessary even if no seed fails without it, because a sweep tries only random runs. \
    `explore PROTOCOL --counterexample RULE` finds the run that the rule prevents. \
    docs/sweeping.md lists the rules that sweeps miss.\n\n\
    It ends with 0 if all held, 1 if a seed failed, 2 for bad input, and 3 if none failed, but Ctrl-C was \
    pressed before the last seed or something declared was not checked.";

/// The arguments of `sweep`.
#[derive(Args)]
pub struct SweepArguments {
    /// The name of a protocol or an example, such as raft or kafka, or a file: election.py, node.wasm.
    protocol: String,
    /// The seeds, such as 1..200; both ends are included.
    #[arg(long, default_value = "1..200")]
    seeds: String,
    /// Rules to switch off.
    #[arg(long, value_name = "RULE")]
    without: Vec<String>,
    /// Print one JSON object instead of text.
    #[arg(long)]
    json: bool,
}

/// The results so far.
#[derive(Default)]
struct Found {
    runs: u64,
    actions: u64,
    answered: usize,
    judged: u64,
    unjudged: u64,
    /// Seeds that failed, with the links that replay them.
    failures: Vec<(SweepRun, String)>,
}

impl Found {
    fn add(&mut self, run: SweepRun) {
        self.runs += 1;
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

/// Sweeps a range of seeds.
pub fn sweep(arguments: &SweepArguments) -> Result<Ending, Diagnostic> {
    let SweepArguments { protocol, seeds, without, json } = arguments;
    let scenario = match protocols::find(protocol)
        .map(|(place, _)| Scenario::new(place))
        .or_else(|| input::example(protocol))
    {
        Some(scenario) => scenario,
        None if input::is_program(Path::new(protocol)) => input::scenario(Path::new(protocol))?,
        None => {
            let names: Vec<&str> = protocols::REGISTRY.iter().map(protocols::Entry::id).collect();
            let names = names.join(", ");
            return Err(format!(
                "there is no protocol “{protocol}”; expected a file such as election.py or node.wasm, \
                 raft-rs, or one of: {names}"
            )
            .into());
        }
    };
    let sheet = scenario.sheet();
    let mut rules: Vec<RuleId> = Vec::new();
    for name in without {
        let rule = sheet.rule(name).ok_or_else(|| {
            let names: Vec<&str> = sheet.rules.iter().map(|rule| rule.id).collect();
            format!("there is no rule “{name}”; expected one of: {}", names.join(", "))
        })?;
        rules.push(rule);
    }
    let (first, last) = range(seeds)?;
    let (mut found, mut told, interrupted) = (Found::default(), ProgressLine::new(), listen());
    let mut sweep = Sweep::new(&scenario, &rules);
    for seed in first..=last {
        if interrupted.load(Ordering::Relaxed) {
            break;
        }
        found.add(sweep.run(seed)?);
        told.tell(|seconds| {
            let (done, failed) = (found.runs, found.failures.len());
            let rate = done as f64 / seconds;
            format!("seed {seed} of {first}..{last}, {failed} failed, {rate:.0} a second")
        });
    }
    told.wipe();
    let is_stopped = found.runs <= last - first;
    let caveats = if found.failures.is_empty() { sweep.caveats() } else { Vec::new() };
    if *json {
        let failed: Vec<_> = (found.failures.iter())
            .map(|(run, link)| json!({ "seed": run.seed, "why": run.failure, "link": link }))
            .collect();
        say!(
            "{}",
            json!({
                "protocol": protocol, "seeds": found.runs, "actions": found.actions,
                "answered": found.answered, "failures": failed, "judged": found.judged,
                "unjudged": found.unjudged, "stopped": is_stopped, "seconds": told.seconds(),
                "caveats": caveats,
            })
        );
    } else {
        // Only built-in protocols have known counterexamples.
        let option =
            if protocols::find(protocol).is_none() { "--without" } else { "--counterexample" };
        tell(protocol, without, option, &found);
        caveats::print(&caveats);
        if is_stopped {
            say!("stopped by Ctrl-C after {} of {} seeds", found.runs, last - first + 1);
        }
    }
    Ok(match (found.failures.is_empty(), is_stopped) {
        (false, _) => Ending::Failed,
        (true, true) => Ending::Limited,
        (true, false) if caveats::is_inconclusive(&caveats) => Ending::Limited,
        (true, false) => Ending::Held,
    })
}

fn tell(protocol: &str, without: &[String], option: &str, found: &Found) {
    for (run, link) in &found.failures {
        say!("seed {}: {}", run.seed, run.failure.as_deref().unwrap_or_default());
        say!("  replay: {}", crate::cli::modules::replay_command(link));
    }
    if !found.failures.is_empty() {
        say!(
            "`consensus-playground why LINK{}` reduces a failing run and explains it.",
            crate::cli::modules::options()
        );
    }
    say!(
        "{protocol}: {} seeds, {} actions, {} operations answered, {} of {} client histories checked, \
         {} failed",
        found.runs,
        found.actions,
        found.answered,
        found.judged,
        found.judged + found.unjudged,
        found.failures.len()
    );
    if found.failures.is_empty() {
        for rule in without {
            say!(
                "No seed needed {rule}, but it may still be necessary: `consensus-playground explore \
                 {protocol} {option} {rule}` looks for the run that it prevents."
            );
        }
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
