//! The runs of `nodes` and `test`, printed while they happen.

mod seeds;
mod summary;

use std::collections::BTreeMap;

use files::Diagnostic;
use stdx::conclusion::{Findings, Outcome};

use crate::command::{Audience, Completion, Console, Plan, TestArguments};
use crate::outputs::Recorder;
use crate::settings::Settings;
use crate::steps::node_names;
use crate::trace::{Event, Kind, line};
use crate::{figures, host};
use stdx::wording::counted;

pub(crate) fn run(mut plan: Plan, console: &mut Console<'_>) -> Result<Completion, Diagnostic> {
    if let Some(test) = plan.test.take() {
        return run_test(plan, &test, console);
    }
    if let Some(seeds) = plan.arguments.seeds.clone() {
        let conclusion = seeds::search(plan, &seeds, console)?;
        return Ok(Completion { conclusion, write_errors: Vec::new() });
    }
    if console.audience.is_some() && plan.arguments.rate.is_none() {
        plan.settings.rate = WATCHED_RATE;
    }
    once(&plan, Traffic::default(), console)
}

/// Makes `--test-count` runs, up to the first that does not pass.
fn run_test(
    mut plan: Plan,
    test: &TestArguments,
    console: &mut Console<'_>,
) -> Result<Completion, Diagnostic> {
    let (count, is_text) = (test.test_count, !plan.arguments.json);
    let (mut findings, mut write_errors) = (Findings::default(), Vec::new());
    for number in 1..=count {
        let seed = plan.arguments.seed.wrapping_add(number - 1);
        plan.settings.seed = seed;
        plan.arguments.add_faults(&mut plan.settings)?;
        rename(&mut plan.settings);
        if count > 1 && is_text {
            (console.say)(&format!("run {number} of {count}, with --seed {seed}:"));
        }
        let traffic =
            Traffic { sent: test.log_net_send, arrived: test.log_net_recv, ..Traffic::default() };
        let run = once(&plan, traffic, console)?;
        findings.include(&run.conclusion);
        // Each run overwrites the output files, so only the last run's write errors matter.
        write_errors = run.write_errors;
        if !run.conclusion.holds() {
            break;
        }
        if count > 1 && is_text {
            (console.say)(&format!("  {}", run.conclusion));
        }
    }
    let conclusion = findings.conclude();
    let summary = match count > 1 && conclusion.holds() {
        true => format!("No violation in {}.", counted(count, "run")),
        false => conclusion.summary().to_string(),
    };
    // Scripts that grade exercises look for Maelstrom's words in the last line.
    let words = match conclusion.outcome() {
        Outcome::Holds if is_text => " Everything looks good!",
        Outcome::Violated if is_text => " Analysis invalid!",
        _ => "",
    };
    Ok(Completion { conclusion: conclusion.with_summary(summary + words), write_errors })
}

/// Puts the names of the nodes into the texts of steps, which number them from n0.
fn rename(settings: &mut Settings) {
    let (numbered, names) = (node_names(settings.nodes), settings.node_names());
    for line in &mut settings.steps {
        let words = line.text.split(' ').map(|word| {
            numbered.iter().position(|name| **name == *word).map_or(word, |node| &names[node])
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

/// The total request rate of the clients in a live run, in requests per 1,000 seconds.
const WATCHED_RATE: u64 = 1_000;

/// Makes one run, and writes its files.
fn once(
    plan: &Plan,
    mut traffic: Traffic,
    console: &mut Console<'_>,
) -> Result<Completion, Diagnostic> {
    let Plan { arguments, settings, files, .. } = plan;
    let header = settings.header();
    let mut recorder = Recorder::new(files, &header);
    let Console { say, progress, is_stopped, audience } = console;
    let (orders, mut show) = match audience {
        Some(Audience { orders, show }) => (Some(*orders), Some(show)),
        None => (None, None),
    };
    if let Some(show) = &mut show {
        show(line(&header));
    }
    let mut remarks = Vec::new();
    let mut observe = |event: &Event| {
        // A replay is a run of its own, with a recording of its own.
        if event.kind == Kind::Replay {
            show.iter_mut().for_each(|show| show(line(&header)));
        }
        recorder.record(event);
        if let Some(show) = &mut show {
            show(line(event));
        }
        if event.kind == Kind::Remark && event.node.is_some() {
            remarks.extend(event.text.clone());
        }
        if let Some(line) = traffic.line(event).filter(|_| !arguments.json) {
            say(&format!("{:>8.0} ms  {line}", event.at));
        }
        let is_printed = match event.kind {
            Kind::Step | Kind::Remark | Kind::Late => true,
            Kind::Replay | Kind::Differs | Kind::Replayed => true,
            Kind::Log => arguments.log_stderr,
            _ => false,
        };
        let text = event.text.as_deref().unwrap_or_default();
        match (&event.node, event.kind) {
            _ if arguments.json || !is_printed => progress(&format!("{:.1} s", event.at / 1000.0)),
            (Some(node), Kind::Log) => say(&format!("{:>8.0} ms  {node} | {text}", event.at)),
            _ => {
                let mut lines = text.lines();
                say(&format!("{:>8.0} ms  {}", event.at, lines.next().unwrap_or_default()));
                lines.for_each(|line| say(&format!("{:>14} {line}", "|")));
            }
        }
    };
    let run = host::run_with(settings, orders, &mut observe, *is_stopped);
    let mut report = summary::completed(run, plan)?;
    report.notes.extend(recorder.notes());
    let operations = &report.operations;
    let write_errors = recorder.finish(|| settings.workload.history(operations));
    if arguments.json {
        let mut object = summary::json(&report, plan);
        object["remarks"] = remarks.into();
        say(&object.to_string());
    } else {
        if !operations.is_empty() {
            figures::lines(&report, plan.is_verbose).iter().for_each(|line| say(line));
        }
        summary::print(&report, say);
    }
    Ok(Completion { conclusion: report.conclusion, write_errors })
}
