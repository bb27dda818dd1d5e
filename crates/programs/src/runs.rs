//! Runs of `nodes` and `test`: one, or one after the other until a seed breaks something; and what is told
//! of them.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use traces::picture;

use crate::command::{Audience, Console, Ending, NodesArguments, Recorder, TestArguments};
use crate::figures;
use crate::host::{self, Run, Stop};
use crate::options::Options;
use crate::settings::Settings;
use crate::steps::{Line, node_names};
use crate::trace::{Event, Kind, line};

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
    let options = arguments.options(&settings);
    match &arguments.seeds {
        Some(seeds) => search(arguments, settings, &options, range(seeds)?, console),
        None => once(arguments, settings, &options, Traffic::default(), console),
    }
}

/// The same for Maelstrom's command line: so many runs, up to the first that does not pass.
///
/// # Errors
/// Bad input: what is wrong, what was expected and what was found.
pub(crate) fn test(test: &TestArguments, console: &mut Console<'_>) -> Result<Ending, String> {
    let (arguments, mut settings, options) = test.plan()?;
    let mut ending = Ending::Held;
    for number in 0..test.test_count {
        settings.seed = arguments.seed.wrapping_add(number);
        arguments.add_faults(&mut settings)?;
        rename(&mut settings, &options);
        if test.test_count > 1 && !arguments.json {
            let (number, count, seed) = (number + 1, test.test_count, settings.seed);
            (console.say)(&format!("run {number} of {count}, with --seed {seed}:"));
        }
        let traffic =
            Traffic { sent: test.log_net_send, arrived: test.log_net_recv, ..Traffic::default() };
        ending = once(&arguments, settings.clone(), &options, traffic, console)?;
        if ending != Ending::Held {
            break;
        }
    }
    // Scripts that grade exercises look for Maelstrom's last words.
    match ending {
        _ if arguments.json => {}
        Ending::Held => (console.say)("Everything looks good!"),
        Ending::Failed => (console.say)("Analysis invalid!"),
        Ending::Undecided => {}
    }
    Ok(ending)
}

/// Puts the names of the nodes into the texts of steps, which number them from n0.
fn rename(settings: &mut Settings, options: &Options) {
    let numbered = node_names(settings.nodes);
    for line in &mut settings.steps {
        let words = line.text.split(' ').map(|word| {
            numbered
                .iter()
                .position(|name| **name == *word)
                .map_or(word, |node| &options.names[node])
        });
        line.text = words.collect::<Vec<_>>().join(" ");
    }
}

/// The printing of messages, when they are sent and when they arrive.
#[derive(Default)]
struct Traffic {
    sent: bool,
    arrived: bool,
    flights: BTreeMap<u64, String>,
}

impl Traffic {
    /// The line to print for an event.
    fn line(&mut self, event: &Event) -> Option<String> {
        let number = event.msg.filter(|_| self.sent || self.arrived)?;
        if event.kind != Kind::Say {
            let message = self.flights.remove(&number)?;
            return (self.arrived && event.kind == Kind::Arrive).then(|| format!("recv {message}"));
        }
        let (from, to, body) = (event.node.as_ref()?, event.to.as_ref()?, event.body.as_ref()?);
        let message = format!("{from} -> {to} {}", body.text());
        let line = self.sent.then(|| format!("send {message}"));
        self.flights.insert(number, message);
        line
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
    holds: Option<bool>,
    sentences: Vec<String>,
    notes: Vec<String>,
    log: Vec<String>,
}

/// Tells how a run ended; bad input is an error.
fn result(run: &Run, options: &Options) -> Result<Told, String> {
    let notes = [&run.notes[..], &options.notes].concat();
    let told = |holds, sentences| Told { holds, sentences, notes, log: Vec::new() };
    Ok(match (&run.report.stop, &run.report.verdict) {
        (Some(Stop::Input(what)), _) => return Err(what.clone()),
        (Some(Stop::Fault(fault)), _) => {
            Told { log: fault.log.clone(), ..told(Some(false), vec![fault.sentence.clone()]) }
        }
        (Some(Stop::Limit(why)), _) => told(None, vec![why.clone()]),
        (Some(Stop::Interrupted), _) | (None, None) => {
            told(None, vec!["stopped before the end".to_owned()])
        }
        (None, Some(verdict)) => told(verdict.holds, verdict.sentences.clone()),
    })
}

/// The requests of all clients in a thousand seconds, where somebody watches them.
const WATCHED_RATE: u64 = 1_000;

/// One run, told while it happens.
fn once(
    arguments: &NodesArguments,
    mut settings: Settings,
    options: &Options,
    mut traffic: Traffic,
    console: &mut Console<'_>,
) -> Result<Ending, String> {
    let header = options.header(&settings);
    let record = arguments.record.as_deref();
    let mut recorder = record.map(|file| Recorder::new(file, &header)).transpose()?;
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
        show(line(&header));
    }
    let mut remarks = Vec::new();
    let mut observe = |event: &Event| {
        // A replay is a run of its own, with a recording of its own.
        if event.kind == Kind::Replay {
            recorder.iter_mut().for_each(|recorder| recorder.restart(&header));
            show.iter_mut().for_each(|show| show(line(&header)));
        }
        if let Some(recorder) = &mut recorder {
            recorder.write(event);
        }
        if let Some(show) = &mut show {
            show(line(event));
        }
        if event.kind == Kind::Remark && event.node.is_some() {
            remarks.extend(event.text.clone());
        }
        if let Some(line) = traffic.line(event).filter(|_| !arguments.json) {
            say(&format!("{:>8.0} ms  {line}", event.at));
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
    let run = host::run_with(settings, options, orders, &mut observe, *is_stopped);
    if let Some(recorder) = recorder {
        recorder.end()?;
    }
    if let Some(file) = &arguments.history {
        let text = settings.workload.history(&run.report.operations)?;
        std::fs::write(file, text).map_err(|error| format!("{}: {error}", file.display()))?;
    }
    let result = result(&run, options)?;
    let say = &mut console.say;
    if arguments.json {
        let mut object = object(settings, &run, &result);
        object["remarks"] = remarks.into();
        say(&object.to_string());
    } else {
        tell(&result, say);
        if !run.report.operations.is_empty() {
            figures::lines(&run).iter().for_each(|line| say(line));
        }
    }
    Ok(Ending::of(result.holds))
}

fn object(settings: &Settings, run: &Run, result: &Told) -> Value {
    let mut object = figures::fields(settings.workload, run);
    for (name, value) in [
        ("workload", json!(settings.workload.name())),
        ("nodes", json!(settings.nodes)),
        ("seed", json!(settings.seed)),
        ("holds", json!(result.holds)),
        ("why", json!(result.sentences)),
        ("notes", json!(result.notes)),
        ("log", json!(result.log)),
    ] {
        object[name] = value;
    }
    object
}

fn tell(result: &Told, say: &mut dyn FnMut(&str)) {
    result.sentences.iter().for_each(|sentence| say(&picture::verdict(result.holds, sentence)));
    if !result.log.is_empty() {
        say("  the last lines that it logged:");
        result.log.iter().for_each(|line| say(&format!("  | {line}")));
    }
    result.notes.iter().for_each(|note| say(&format!("  note: {note}")));
}

/// Runs one seed after the other until one breaks something.
fn search(
    arguments: &NodesArguments,
    mut settings: Settings,
    options: &Options,
    seeds: std::ops::RangeInclusive<u64>,
    console: &mut Console<'_>,
) -> Result<Ending, String> {
    let (first, last) = (*seeds.start(), *seeds.end());
    let (mut undecided, mut faults) = (0, 0);
    let (mut why, mut notes) = (Vec::new(), options.notes.clone());
    for seed in seeds {
        settings.seed = seed;
        arguments.add_faults(&mut settings)?;
        let mut progress =
            |_: &Event| (console.progress)(&format!("seed {seed} of {first}..{last}"));
        let run = host::run_with(&settings, options, None, &mut progress, console.is_stopped);
        let (found, report) = (result(&run, options)?, &run.report);
        if report.stop == Some(Stop::Interrupted) {
            (console.say)(&format!("stopped before seed {seed} of {first}..{last} had ended"));
            return Ok(Ending::Undecided);
        }
        faults += run.faults;
        undecided += u64::from(found.holds.is_none());
        if found.holds.is_none() && why.is_empty() {
            why.extend(found.sentences.iter().map(|sentence| format!("seed {seed}: {sentence}")));
        }
        if seed == first {
            notes.clone_from(&found.notes);
        }
        // Only what is true of every run is told.
        notes.retain(|note| found.notes.contains(note));
        if found.holds != Some(false) {
            continue;
        }
        let all = settings.steps.len();
        let found = match report.is_repeatable {
            true => shortened(&mut settings, options, found, console)?,
            false => found,
        };
        if arguments.json {
            let mut object = object(&settings, &run, &found);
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
    let holds = (undecided == 0).then_some(true);
    if arguments.json {
        let object = json!({ "workload": settings.workload.name(), "seeds": count, "holds": holds,
            "undecided": undecided, "why": why, "notes": notes, "faults": faults });
        (console.say)(&object.to_string());
        return Ok(Ending::of(holds));
    }
    why.insert(
        0,
        match undecided {
            0 => format!("{count} seeds found no violation; faults injected: {faults}"),
            _ if undecided == count => format!("{count} of {count} seeds"),
            _ => format!("{undecided} of {count} seeds; the others found no violation"),
        },
    );
    tell(&Told { holds, sentences: why, notes, log: Vec::new() }, console.say);
    Ok(Ending::of(holds))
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
        (_, left_out) => format!("  The steps, without {left_out} that the failure does not need:"),
    });
    settings.steps.iter().for_each(|line| say(&format!("    {}", line.text)));
    let seconds = settings.duration_ms as f64 / 1000.0;
    let rate = settings.rate as f64 / 1000.0;
    let seeds = arguments.seeds.as_deref().unwrap_or_default();
    let seed = settings.seed;
    say(&match count {
        0 => format!("  To replay: --seed {seed} in place of --seeds {seeds}"),
        _ => format!(
            "  To replay, save them to a file: --seed {seed} --rate {rate} --time-limit {seconds} \
             --play FILE in place of --seeds {seeds}"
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
    options: &Options,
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
        let run = host::run_with(&shorter, options, None, &mut progress, console.is_stopped);
        match result(&run, options)? {
            again if again.holds == Some(false) => {
                settings.steps = shorter.steps;
                found = again;
            }
            _ => place = end,
        }
    }
    Ok(found)
}
