//! `why`: explains the violation of a run.

use std::path::PathBuf;
use std::sync::atomic::Ordering;

use clap::Args;
use files::Kind;
use serde_json::{Value, json};
use stdx::conclusion::{Conclusion, INTERRUPTED};
use stdx::wording::counted;

use crate::modules::replay_command;
use crate::options::RunOptions;
use crate::progress::{ProgressLine, interrupt_flag};
use crate::{Diagnostic, Ending, output, report, say};
use consensus_playground::scenario::link::{self, Link};
use consensus_playground::scenario::{Scenario, text};
use consensus_playground::why::{
    Analysis, Cause, Code, Escape, Events, FUTURES_MAX, Options, Report, RunReport, picture,
};

/// The units of work between two checks for Ctrl-C.
const SLICE_WORK: u64 = 1_000_000;
/// The width of a full bar, in characters.
const BAR_CHARS: u32 = 10;
/// The indentation of the changes below an event, in a table without distances.
const EVENT_COLUMN: usize = 29;
const AFTER_HELP: &str = "\
Examples:
  consensus-playground why paxos/late-accept-without-the-rule
  consensus-playground why '#v1.…' --svg why.svg

Exit status:
  0  the violation was explained
  2  bad input, or a run without a violation
  3  inconclusive: stopped by Ctrl-C";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct WhyArguments {
    #[command(flatten)]
    run: RunOptions,
    /// The invariant or consistency model to explain, or `liveness` [default: the first violation].
    #[arg(long, value_name = "NAME", aliases = ["consistency-model", "model"])]
    property: Option<String>,
    /// The random futures of each step; a costly run gets fewer.
    #[arg(long, default_value_t = Options::default().futures)]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(FUTURES_MAX)))]
    futures: u32,
    /// The seed of the futures.
    #[arg(long, default_value_t = Options::default().seed)]
    seed: u32,
    /// Look for the closest escape at this step of the first run printed [default: its cause].
    #[arg(long, value_name = "STEP")]
    escape: Option<u32>,
    /// Write the picture of the first run printed.
    #[arg(long, value_name = "FILE", help_heading = output::HEADING)]
    svg: Option<PathBuf>,
    /// Print one JSON object instead of text.
    #[arg(long, help_heading = output::HEADING)]
    json: bool,
}

pub fn execute(arguments: &WhyArguments) -> Result<Ending, Diagnostic> {
    let svg_file = arguments.run.reserve("--svg", arguments.svg.as_deref(), Kind::Picture)?;
    let run = arguments.run.read()?;
    let mut options = Options::default();
    (options.futures, options.seed) = (arguments.futures, arguments.seed);
    let mut analysis = Analysis::new(&run.playable(), arguments.property.as_deref(), options)
        .map_err(|error| {
            run.timeline().err().unwrap_or_else(|| format!("{}: {error}", run.name).into())
        })?;
    let is_explained = work(&mut analysis, &|it| it.explain(1, SLICE_WORK));
    if let (Some(step), Some(RunReport { length, .. })) =
        (arguments.escape, analysis.report().runs.first())
        && !(1..=*length).contains(&step)
    {
        return Err(format!("--escape: expected a step from 1 to {length}, found {step}").into());
    }
    // The curves take far longer than the answer.
    if is_explained && !arguments.json {
        print_answer(&analysis.report(), 0);
    }
    let is_done = is_explained && work(&mut analysis, &|it| it.advance(SLICE_WORK));
    let results = analysis.report();
    let escape = match results.runs.first() {
        Some(first) => closest_escape(&analysis, first, arguments.escape)?,
        None => None,
    };
    let conclusion = match is_done {
        true => analysis.conclusion(),
        false => Conclusion::inconclusive(
            INTERRUPTED,
            format!("The analysis was stopped by Ctrl-C while {}.", results.phase),
        ),
    };
    match arguments.json {
        true => report::json(to_json(&analysis, &results, escape), Some(&conclusion)),
        false if is_explained => print_details(&analysis, &results, escape),
        false => {}
    }
    match (svg_file, results.runs.first()) {
        (Some(file), Some(first)) => {
            file.replace(picture::svg(first, analysis.events(0), &ToString::to_string))?
        }
        (Some(_), None) => report::warning("--svg: not written, since there is no curve yet"),
        (None, _) => {}
    }
    Ok(Ending::Concluded(conclusion))
}

/// The closest escape from a step of the first run, and its link.
fn closest_escape(
    analysis: &Analysis,
    first: &RunReport,
    step: Option<u32>,
) -> Result<Option<(Escape, String)>, Diagnostic> {
    let step = step.or(first.cause.as_ref().and_then(Cause::last_chance)).unwrap_or(first.length);
    let Some(escape) = analysis.escape(0, step) else { return Ok(None) };
    let link = link_of(text::parse(escape.text.as_str()).map_err(|error| error.to_string())?);
    Ok(Some((escape, link)))
}

fn to_json(analysis: &Analysis, results: &Report, escape: Option<(Escape, String)>) -> Value {
    let mut object = json!(results);
    for index in 0..results.runs.len() {
        object["runs"][index]["events"] = json!(analysis.events(index));
        object["runs"][index]["link"] = json!(link_of(analysis.scenario(index).clone()));
    }
    object["escape"] = Value::Null;
    if let Some((escape, link)) = escape {
        object["escape"] = json!(escape);
        object["escape"]["link"] = json!(link);
    }
    object
}

fn print_answer(results: &Report, index: usize) {
    let run = &results.runs[index];
    let cause = run.cause.as_ref();
    if results.runs.len() > 1 {
        let name = if run.is_reduced { "reduced" } else { "whole" };
        say!("== The {name} run: {}", counted(run.length, "step"));
    }
    say!("{}", run.summary);
    if let Some(code) = cause.and_then(|it| it.code.as_ref()) {
        print_code(code);
    }
    run.reason.as_str().lines().for_each(|line| say!("{line}"));
    if let Some(remedy) = &run.remedy {
        say!("The rule: {}", remedy.text);
        say!("{}", remedy.outcome);
    }
    cause.iter().flat_map(|it| &it.notes).for_each(|note| say!("{note}"));
}

fn print_code(code: &Code) {
    say!("  in {}:", code.function);
    for (number, text) in &code.lines {
        say!("  {} {number:>3}  {text}", if *number == code.line { '>' } else { ' ' });
    }
    let values =
        Vec::from_iter(code.values.iter().map(|(name, value)| format!("{name} = {value}")));
    if !values.is_empty() {
        say!("  read: {}", values.join(" · "));
    }
}

/// All that follows the answer for the first run.
fn print_details(analysis: &Analysis, results: &Report, escape: Option<(Escape, String)>) {
    for (index, run) in results.runs.iter().enumerate() {
        if index > 0 {
            print_answer(results, index);
        }
        print_sample(run, analysis.events(index), index == 0);
        if run.is_reduced {
            say!("Replay: {}", replay_command(link_of(analysis.scenario(index).clone())));
        }
        match &escape {
            _ if index > 0 => {}
            Some((escape, link)) => {
                say!("Closest escape: {}", escape.summary);
                say!("  replay: {}", replay_command(link));
            }
            None => say!("No future that escapes was found."),
        }
        say!("");
    }
}

/// Repeats a slice of work until it returns true. False if Ctrl-C came first.
fn work(analysis: &mut Analysis, slice: &dyn Fn(&mut Analysis) -> bool) -> bool {
    let (mut progress, interrupted, mut is_done) = (ProgressLine::new(), interrupt_flag(), false);
    while !is_done && !interrupted.load(Ordering::Relaxed) {
        is_done = slice(analysis);
        progress.update(|_| {
            let report = analysis.report();
            match report.runs.first() {
                Some(run) => format!("{}: {}", report.phase, run.sample),
                None => format!("reducing: {}", counted(report.shortest, "step")),
            }
        });
    }
    progress.clear();
    is_done
}

fn link_of(scenario: Scenario) -> String {
    link::encode(&Link { scenario, recorded: None })
}

fn print_sample(run: &RunReport, events: &Events, has_table: bool) {
    let remedy = run.remedy.as_ref();
    say!("Sample: {}. {}.", run.sample, run.fault_model);
    if run.is_rare {
        say!("For most of the run, random futures almost never fail.");
    }
    if has_table {
        print_table(run, events);
    }
    for jump in &run.jumps {
        let is_main = run.jumps.len() > 1 && run.turning_step == Some(jump.step);
        let mark = if is_main { " (the turning step)" } else { "" };
        say!(
            "Jump at step {}{mark}, from {}% to {}%: {}",
            jump.step,
            jump.before,
            jump.after,
            jump.text
        );
    }
    if let Some(step) = run.no_escape_from {
        say!("From step {step} on, no sampled future escapes. That is a sample, not a proof.");
    }
    for missing in run.missing_rules.iter().skip(remedy.iter().len()) {
        say!("Switched off at step {}: {}. {}", missing.step, missing.rule, missing.text);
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
    let role = |(lane, name)| Some(format!("{name} {}", events.roles.get(lane)?));
    let roles: Vec<String> = events.lanes.iter().enumerate().filter_map(role).collect();
    if !roles.is_empty() {
        say!("Roles: {}.", roles.join(", "));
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
        let event = share.step.checked_sub(1).map(|place| &events.steps[place as usize]);
        let text = match event {
            Some(event) if event.is_choice => continue,
            Some(event) => format!("{} {}", if event.is_cause { '*' } else { ' ' }, event.text),
            None => "  start".to_owned(),
        };
        say!(
            "{:>6}  {:>3}% {bar:<10}{:>width$}  {text}",
            share.step,
            share.percent(),
            distance.unwrap_or_default()
        );
        let changes = event.map(|event| event.changes.join(" · ")).unwrap_or_default();
        if !text.contains(&changes) {
            say!("{:indent$}{changes}", "", indent = EVENT_COLUMN + width);
        }
    }
    say!("");
}
