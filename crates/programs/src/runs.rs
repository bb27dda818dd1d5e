//! Runs of `nodes`: one, or one after the other until a seed breaks something; and what it tells of
//! them.

use std::time::{Duration, Instant};

use serde_json::json;

use crate::command::{Audience, Console, Ending, NodesArguments, Recorder};
use crate::host::{self, Report, Stop};
use crate::settings::Settings;
use crate::steps::Line;
use crate::trace::{Event, Kind, line};
use crate::workload::Outcome;

/// The time for which a failing run is made shorter.
const SHORTENING: Duration = Duration::from_secs(60);

/// Runs programs, and tells whether all held.
///
/// # Errors
/// Bad input: what is wrong, what was expected and what was found.
pub(crate) fn nodes(
    arguments: &NodesArguments,
    console: &mut Console<'_>,
) -> Result<Ending, String> {
    let settings = arguments.settings()?;
    match &arguments.seeds {
        Some(seeds) => search(arguments, settings, range(seeds)?, console),
        None => once(arguments, settings, console),
    }
}

fn range(text: &str) -> Result<std::ops::RangeInclusive<u64>, String> {
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    match (first.parse::<u64>(), last.trim_start_matches('=').parse::<u64>()) {
        (Ok(first), Ok(last)) if first <= last => Ok(first..=last),
        _ => Err(format!("--seeds: expected a range such as 1..200, found “{text}”")),
    }
}

/// The result of a run, in words.
struct Told {
    ending: Ending,
    sentences: Vec<String>,
    log: Vec<String>,
}

/// Tells how a run ended; bad input is an error.
fn result(report: &Report) -> Result<Told, String> {
    let told = |ending, sentences| Told { ending, sentences, log: Vec::new() };
    Ok(match (&report.stop, &report.verdict) {
        (Some(Stop::Input(what)), _) => return Err(what.clone()),
        (Some(Stop::Fault(fault)), _) => Told {
            ending: Ending::Failed,
            sentences: vec![fault.sentence.clone()],
            log: fault.log.clone(),
        },
        (Some(Stop::Limit(why)), _) => told(Ending::Undecided, vec![why.clone()]),
        (Some(Stop::Interrupted), _) | (None, None) => {
            told(Ending::Undecided, vec!["stopped before the end".to_owned()])
        }
        (None, Some(verdict)) => {
            let ending = match verdict.holds {
                Some(true) => Ending::Held,
                Some(false) => Ending::Failed,
                None => Ending::Undecided,
            };
            told(ending, verdict.sentences.clone())
        }
    })
}

/// The requests of all clients in a thousand seconds, where somebody watches them.
const WATCHED_RATE: u64 = 1_000;

/// One run, told while it happens.
fn once(
    arguments: &NodesArguments,
    mut settings: Settings,
    console: &mut Console<'_>,
) -> Result<Ending, String> {
    let record = arguments.record.as_deref();
    let mut recorder = record.map(|file| Recorder::new(file, &settings)).transpose()?;
    let Console { say, progress, is_stopped, audience } = console;
    let (orders, mut show) = match audience {
        Some(Audience { orders, show }) => (Some(*orders), Some(show)),
        None => (None, None),
    };
    if orders.is_some() && arguments.rate.is_none() {
        settings.rate = WATCHED_RATE;
    }
    let settings = &settings;
    if let Some(show) = &mut show {
        show(line(&settings.header()));
    }
    let mut observe = |event: &Event| {
        // A replay is a run of its own, with a recording of its own.
        if event.kind == Kind::Replay {
            recorder.iter_mut().for_each(|recorder| recorder.restart(settings));
            show.iter_mut().for_each(|show| show(line(&settings.header())));
        }
        if let Some(recorder) = &mut recorder {
            recorder.write(event);
        }
        if let Some(show) = &mut show {
            show(line(event));
        }
        let is_told = match event.kind {
            Kind::Step | Kind::Remark | Kind::Late => true,
            Kind::Replay | Kind::Differs | Kind::Replayed => true,
            Kind::Log => arguments.log_stderr,
            _ => false,
        };
        let text = event.text.as_deref().unwrap_or_default();
        match (&event.node, event.kind) {
            _ if arguments.json || !is_told => progress(&format!("{:.1} s", event.at / 1000.0)),
            (Some(node), Kind::Log) => say(&format!("{:>8.0} ms  {node} | {text}", event.at)),
            _ => {
                let mut lines = text.lines();
                say(&format!("{:>8.0} ms  {}", event.at, lines.next().unwrap_or_default()));
                lines.for_each(|line| say(&format!("{:>14} {line}", "|")));
            }
        }
    };
    let report = match orders {
        Some(orders) => host::live(settings, orders, &mut observe, *is_stopped),
        None => host::run(settings, &mut observe, *is_stopped),
    };
    if let Some(recorder) = recorder {
        recorder.end()?;
    }
    if let Some(file) = &arguments.history {
        let text = settings.workload.history(&report.operations)?;
        std::fs::write(file, text).map_err(|error| format!("{}: {error}", file.display()))?;
    }
    let result = result(&report)?;
    let say = &mut console.say;
    if arguments.json {
        say(&object(settings, &report, &result).to_string());
        return Ok(result.ending);
    }
    tell(&result, say);
    if !report.operations.is_empty() {
        facts(&report).lines().for_each(say);
    }
    Ok(result.ending)
}

fn object(settings: &Settings, report: &Report, result: &Told) -> serde_json::Value {
    let holds = match result.ending {
        Ending::Held => Some(true),
        Ending::Failed => Some(false),
        Ending::Undecided => None,
    };
    json!({
        "workload": settings.workload.name(),
        "nodes": settings.nodes,
        "seed": settings.seed,
        "holds": holds,
        "why": result.sentences,
        "log": result.log,
        "requests": report.operations.len(),
        "messages": report.messages,
        "messages_between_nodes": report.between,
        "milliseconds": report.duration / 1000,
        "repeatable": report.is_repeatable,
        "late_milliseconds": report.late / 1000,
    })
}

fn tell(result: &Told, say: &mut dyn FnMut(&str)) {
    let word = match result.ending {
        Ending::Held => "held:",
        Ending::Failed => "FAILED",
        Ending::Undecided => "not decided:",
    };
    result.sentences.iter().for_each(|sentence| say(&format!("= {word} {sentence}")));
    if !result.log.is_empty() {
        say("  the last lines that it logged:");
        result.log.iter().for_each(|line| say(&format!("  | {line}")));
    }
}

/// Later than this a message came too late for a latency that is judged.
const LATE: u64 = 10_000;

fn facts(report: &Report) -> String {
    let count = |what: fn(&Outcome) -> bool| {
        report.operations.iter().filter(|one| what(&one.outcome)).count()
    };
    let done = count(|outcome| matches!(outcome, Outcome::Done(_)));
    let refused = count(|outcome| matches!(outcome, Outcome::Failed(_)));
    let open = count(|outcome| matches!(outcome, Outcome::Open));
    let seconds = report.duration as f64 / 1e6;
    let clock = match report.is_repeatable {
        true => "the host's clock: the same seed gives the same run",
        false => "real time",
    };
    let late = match report.late {
        LATE.. => format!(
            "; this machine was too slow, messages came up to {} ms late",
            report.late / 1000
        ),
        _ => String::new(),
    };
    let asked = report.operations.iter().filter(|one| !one.is_final).count().max(1);
    let between = match report.between {
        0 => String::new(),
        count => format!("; {:.1} messages between nodes for each", count as f64 / asked as f64),
    };
    format!(
        "  {done} requests done, {refused} refused, {open} without an answer{between}\n  \
         {seconds:.1} s of {clock}{late}"
    )
}

/// Runs one seed after the other until one breaks something.
fn search(
    arguments: &NodesArguments,
    mut settings: Settings,
    seeds: std::ops::RangeInclusive<u64>,
    console: &mut Console<'_>,
) -> Result<Ending, String> {
    let (first, last) = (*seeds.start(), *seeds.end());
    let mut undecided = 0;
    for seed in seeds {
        settings.seed = seed;
        arguments.add_faults(&mut settings)?;
        let mut progress =
            |_: &Event| (console.progress)(&format!("seed {seed} of {first}..{last}"));
        let report = host::run(&settings, &mut progress, console.is_stopped);
        let found = result(&report)?;
        if report.stop == Some(Stop::Interrupted) {
            (console.say)(&format!("stopped before seed {seed} of {first}..{last} had ended"));
            return Ok(Ending::Undecided);
        }
        undecided += u64::from(found.ending == Ending::Undecided);
        if found.ending != Ending::Failed {
            continue;
        }
        let all = settings.steps.len();
        let found = match report.is_repeatable {
            true => shortened(&mut settings, found, console)?,
            false => found,
        };
        if arguments.json {
            let mut object = object(&settings, &report, &found);
            object["steps"] = settings.steps.iter().map(|line| line.text.clone()).collect();
            (console.say)(&object.to_string());
            return Ok(Ending::Failed);
        }
        (console.say)(&format!("seed {seed}:"));
        tell(&found, console.say);
        tell_steps(arguments, &settings, all, report.is_repeatable, console.say);
        return Ok(Ending::Failed);
    }
    let count = last - first + 1;
    let ending = if undecided == 0 { Ending::Held } else { Ending::Undecided };
    (console.say)(&match (arguments.json, undecided) {
        (true, _) => {
            json!({ "workload": settings.workload.name(), "seeds": count, "undecided": undecided,
            "holds": (undecided == 0).then_some(true) })
            .to_string()
        }
        (false, 0) => format!("= held: {count} seeds found no violation"),
        _ => format!("= not decided: {undecided} of {count} seeds; the others found no violation"),
    });
    Ok(ending)
}

/// Prints the steps that break something, and how to play them again.
fn tell_steps(
    arguments: &NodesArguments,
    settings: &Settings,
    all: usize,
    is_repeatable: bool,
    say: &mut dyn FnMut(&str),
) {
    let count = settings.steps.len();
    say(&match (count, all - count) {
        (0, _) => "  It takes no fault.".to_owned(),
        (_, 0) => "  The steps:".to_owned(),
        (_, left_out) => format!("  The steps, without {left_out} that it does not take:"),
    });
    settings.steps.iter().for_each(|line| say(&format!("    {}", line.text)));
    let seconds = settings.duration_ms as f64 / 1000.0;
    let rate = settings.rate as f64 / 1000.0;
    let seeds = arguments.seeds.as_deref().unwrap_or_default();
    let seed = settings.seed;
    say(&match count {
        0 => format!("  Again: --seed {seed} in place of --seeds {seeds}"),
        _ => format!(
            "  Again: write them to a file; --seed {seed} --rate {rate} --time-limit {seconds} --play FILE \
             in place of --seeds {seeds}"
        ),
    });
    if !is_repeatable {
        say("  The programs run in real time, so another run may differ; with the host's clock \
             (docs/programs.md) the same seed gives the same run.");
    }
}

/// Leaves out faults as long as something breaks without them.
fn shortened(
    settings: &mut Settings,
    mut found: Told,
    console: &mut Console<'_>,
) -> Result<Told, String> {
    let begun = Instant::now();
    let mut place = 0;
    // A fault and its end are two lines. What is left out at once is halved until it is one of these.
    let mut size = (settings.steps.len() / 2).next_power_of_two() * 2;
    while size >= 2 && begun.elapsed() < SHORTENING && !(console.is_stopped)() {
        if place >= settings.steps.len() {
            (place, size) = (0, size / 2);
            continue;
        }
        let end = (place + size).min(settings.steps.len());
        let without: Vec<Line> = [&settings.steps[..place], &settings.steps[end..]].concat();
        let shorter = Settings { steps: without, ..settings.clone() };
        let mut progress = |_: &Event| {
            (console.progress)(&format!("leaving out what seed {} does not take", settings.seed))
        };
        let report = host::run(&shorter, &mut progress, console.is_stopped);
        match result(&report)? {
            again if again.ending == Ending::Failed => {
                settings.steps = shorter.steps;
                found = again;
            }
            _ => place = end,
        }
    }
    Ok(found)
}
