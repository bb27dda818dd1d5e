//! `why`: explains the violation of a run.

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use clap::Args;
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, text};
use consensus_playground::why::{
    Analysis, Escape, Events, FUTURES_MAX, Options, RunReport, picture,
};
use serde_json::json;

use crate::cli::progress::{ProgressLine, listen};
use crate::cli::{Diagnostic, Ending, commands::run, input, say};

/// The end of `why --help`.
pub const ENDS: &str = "A long run is first reduced to a short one that fails in the same way. \
    From each step, random futures are run, and the share that ends in the violation shows when the run \
    was lost. A share of 100% is a sample, not a proof. docs/why.md has the method.\n\n\
    It ends with 0 if the violation was explained, 2 for bad input or a run without a violation, and 3 if \
    Ctrl-C stopped it.";

/// The work between two looks at Ctrl-C.
const SLICE_WORK: u64 = 1_000_000;
/// The width of a full bar, in characters.
const BAR_CHARS: u32 = 10;

/// The arguments of `why`.
#[derive(Args)]
pub struct WhyArguments {
    /// A failing run: a scenario's file or name, `-` for standard input, or a share link.
    #[arg(value_name = "SCENARIO|LINK", required_unless_present = "link")]
    file: Option<String>,
    /// A share link, as `run` takes it.
    #[arg(long, conflicts_with = "file")]
    link: Option<String>,
    /// The invariant or consistency model to explain, or `liveness` [default: the first violation].
    #[arg(long, value_name = "NAME")]
    property: Option<String>,
    /// The random futures of each step; a costly run gets fewer.
    #[arg(long, default_value_t = Options::default().futures)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(FUTURES_MAX)))]
    futures: u32,
    /// The seed of the futures.
    #[arg(long, default_value_t = Options::default().seed)]
    seed: u32,
    /// Look for the closest escape at this step of the first run printed [default: its largest jump].
    #[arg(long, value_name = "STEP")]
    escape: Option<u32>,
    /// Write the picture of the first run printed.
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Print one JSON object instead of text.
    #[arg(long)]
    json: bool,
}

/// Explains a violation.
pub fn why(arguments: &WhyArguments) -> Result<Ending, Diagnostic> {
    let name = arguments.file.as_deref().or(arguments.link.as_deref()).unwrap_or_default();
    let is_link = arguments.link.is_some()
        || (!input::is_scenario(Path::new(name))
            && (name.trim_start().starts_with("v1.") || name.contains('#')));
    let (scenario, place) = match is_link {
        true => (run::decode(name)?.scenario, "the link"),
        false => (run::played(Path::new(name))?, name),
    };
    let mut options = Options::default();
    (options.futures, options.seed) = (arguments.futures, arguments.seed);
    let analysis = Analysis::new(&scenario, arguments.property.as_deref(), options);
    let mut analysis = analysis.map_err(|error| format!("{place}: {error}"))?;
    let is_done = finish(&mut analysis);
    let (report, mut escape) = (analysis.report(), None);
    if let Some(first) = report.runs.first() {
        if let Some(step) = arguments.escape.filter(|step| !(1..=first.length).contains(step)) {
            return Err(format!(
                "--escape: expected a step from 1 to {}, found {step}",
                first.length
            )
            .into());
        }
        let largest = first.jumps.iter().max_by_key(|jump| jump.after - jump.before);
        escape = analysis
            .escape(0, arguments.escape.or(largest.map(|jump| jump.step)).unwrap_or(first.length));
        if let Some(file) = &arguments.svg {
            let svg = picture::svg(first, analysis.events(0));
            std::fs::write(file, svg).map_err(|error| format!("{}: {error}", file.display()))?;
        }
    } else if let Some(file) = &arguments.svg {
        eprintln!("{}: not written, since there is no curve yet", file.display());
    }
    let escape_link =
        |escape: &Escape| text::parse(&escape.text).map(link_of).map_err(|error| error.to_string());
    let escape_link = escape.as_ref().map(escape_link).transpose()?;
    if arguments.json {
        let mut value = json!(report);
        for place in 0..report.runs.len() {
            value["runs"][place]["events"] = json!(analysis.events(place));
            value["runs"][place]["link"] = json!(link_of(analysis.scenario(place).clone()));
        }
        value["escape"] = json!(escape);
        if let Some(link) = escape_link {
            value["escape"]["link"] = json!(link);
        }
        say!("{value}");
    } else {
        for (place, run) in report.runs.iter().enumerate() {
            if report.runs.len() > 1 {
                say!(
                    "== The {} run: {} steps",
                    if run.is_reduced { "reduced" } else { "whole" },
                    run.length
                );
            }
            print_run(run, analysis.events(place), place == 0);
            if run.is_reduced {
                say!(
                    "Replay: {}",
                    crate::cli::modules::replay_command(link_of(analysis.scenario(place).clone()))
                );
            }
            match escape.as_ref().zip(escape_link.as_ref()) {
                _ if place > 0 => {}
                Some((escape, link)) => {
                    say!("Closest escape: {}", escape.summary);
                    say!("  replay: {}", crate::cli::modules::replay_command(link));
                }
                None => say!("No future that escapes was found."),
            }
            say!("");
        }
        if !is_done {
            say!("stopped by Ctrl-C while {}", report.phase);
        }
    }
    Ok(if is_done { Ending::Held } else { Ending::Limited })
}

/// False if Ctrl-C came first.
fn finish(analysis: &mut Analysis) -> bool {
    let (mut told, interrupted, mut is_done) = (ProgressLine::new(), listen(), false);
    while !is_done && !interrupted.load(Ordering::Relaxed) {
        is_done = analysis.advance(SLICE_WORK);
        told.tell(|_| {
            let report = analysis.report();
            match report.runs.first() {
                Some(run) => format!("{}: {}", report.phase, run.sample),
                None => format!("reducing: {} steps", report.shortest),
            }
        });
    }
    told.wipe();
    is_done
}

fn link_of(scenario: Scenario) -> String {
    link::encode(&Link { scenario, recorded: None })
}

fn print_run(run: &RunReport, events: &Events, has_table: bool) {
    say!("{}", run.summary);
    run.reason.lines().for_each(|line| say!("{line}"));
    say!("Sample: {}. {}.", run.sample, run.fault_model);
    if run.is_rare {
        say!("For most of the run, random futures almost never fail.");
    }
    if has_table {
        print_table(run, events);
    }
    for jump in &run.jumps {
        say!("Jump at step {}, from {}% to {}%: {}", jump.step, jump.before, jump.after, jump.text);
    }
    if let Some(step) = run.no_escape_from {
        say!("From step {step} on, no sampled future escapes. That is a sample, not a proof.");
    }
    for missing in &run.missing_rules {
        say!("Missing rule at step {}: {}. {}", missing.step, missing.rule, missing.text);
    }
}

fn print_table(run: &RunReport, events: &Events) {
    let width = if run.distances.is_empty() { 0 } else { 10 };
    if width > 0 {
        say!(
            "Distance: the fewest further steps to the violation (≤: the fewest found). {}.",
            run.search_model
        );
    }
    say!("");
    say!(
        "  step  failing futures{:>width$}  event (*: in the causal past)",
        if width > 0 { "distance" } else { "" }
    );
    for share in &run.curve {
        let bar = "#".repeat((share.percent() * BAR_CHARS).div_ceil(100) as usize);
        let distance = run.distances.iter().find(|it| it.step == share.step);
        let distance =
            distance.map(|it| format!("{}{}", if it.is_exact { "" } else { "≤ " }, it.steps));
        let event = match share.step.checked_sub(1).map(|place| &events.steps[place as usize]) {
            Some(event) => format!("{} {}", if event.is_cause { '*' } else { ' ' }, event.text),
            None => "  start".to_owned(),
        };
        say!(
            "{:>6}  {:>3}% {bar:<10}{:>width$}  {event}",
            share.step,
            share.percent(),
            distance.unwrap_or_default()
        );
    }
    say!("");
}
