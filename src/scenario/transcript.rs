//! The textual transcript of a run: each action with its effects, each note and each expectation. The command
//! line prints it and golden tests compare it. It is identical in native builds and in WebAssembly.

mod source;

use std::borrow::Cow;
use std::ops::Range;

use super::run::{self, Driver, StepError};
use super::{Language, Scenario, Step, expect, text};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{Endpoint, MessageId, NodeId};
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Coverage, Refusal, World};
use source::Fields;
pub(crate) use source::changes_at;
use stdx::meter::Meter;
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, one_line};

/// The result of running a scenario.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The run in words.
    pub lines: Vec<String>,
    /// The expectations that failed, the steps that were impossible, and the invariants that were
    /// violated without the scenario saying so. Empty means that all is as it should be.
    pub failures: Vec<String>,
    /// The number of expectations.
    pub expectations: usize,
    /// The number of actions applied.
    pub actions: u64,
    /// The fingerprint at the end.
    pub fingerprint: u64,
}

/// Writes the run as it goes.
struct Writer {
    sim: World,
    lines: Vec<String>,
    /// Each node in a line, as it was last printed.
    summaries: Vec<String>,
    /// The number of invariant violations that have been printed so far.
    violations: usize,
    /// The size of the lines of all actions.
    bytes: u64,
    /// Set where changed fields are printed instead of summaries.
    fields: Option<Fields>,
    /// The number of lines that describe the nodes' start. A `choose … at start` action replaces them.
    start_lines: usize,
    /// The index of the line of `loop`, and the number of actions up to it.
    cycle: Option<(usize, u64)>,
    /// The false `eventually_` function that was last printed.
    awaited: Option<Phrase>,
}

/// The maximum size of a transcript in bytes. It needs its own limit, because a node can print far more than
/// it holds in memory.
const BYTES_MAX: u64 = 500_000_000;

impl Writer {
    fn new(sim: World, shows_fields: bool) -> Self {
        let mut writer = Writer {
            fields: shows_fields.then(|| Fields::new(&sim)),
            sim,
            lines: Vec::new(),
            summaries: Vec::new(),
            violations: 0,
            bytes: 0,
            start_lines: 0,
            cycle: None,
            awaited: None,
        };
        writer.start();
        writer
    }

    /// Writes what the nodes did when they started.
    fn start(&mut self) {
        let later = self.lines.split_off(std::mem::take(&mut self.start_lines));
        let nodes: Vec<NodeId> = (0..self.sim.config().nodes).map(NodeId).collect();
        self.summaries = nodes.iter().map(|node| self.sim.summary(*node)).collect();
        self.lines.clear();
        self.violations = 0;
        self.output();
        if self.fields.is_some() {
            self.fields = Some(Fields::new(&self.sim));
            self.lines.insert(0, format!("{:17}start", ""));
            self.node_changes(&nodes);
            let mut in_flight = Vec::new();
            self.sim.for_each_message(&mut |message| in_flight.push(message.id));
            self.messages(&in_flight, |sender| format!("{sender} "));
            self.effects();
        }
        self.start_lines = self.lines.len();
        self.lines.extend(later);
    }

    /// Writes the handler's choices and printed output. Random numbers drawn from the seed are left out.
    fn output(&mut self) {
        for choice in self.sim.choices().iter().filter(|it| !(it.is_random && it.is_drawn)) {
            self.lines.push(format!("{:17}chooses {}", "", choice.value));
        }
        self.lines.extend(self.sim.printed().iter().map(|text| format!("{:17}prints {text}", "")));
    }

    fn node_changes(&mut self, nodes: &[NodeId]) {
        if let Some(fields) = &mut self.fields {
            let changes = fields.changes(&self.sim, nodes);
            return self.lines.extend(changes.iter().map(|line| format!("{:17}{line}", "")));
        }
        for node in nodes {
            let summary = self.sim.summary(*node);
            if self.summaries[node.index()] != summary {
                self.lines.push(format!("{:17}{summary}", ""));
                self.summaries[node.index()] = summary;
            }
        }
    }

    /// Within a loop, says where an `eventually_` function is false.
    fn liveness(&mut self) {
        let awaited = self.cycle.and_then(|_| self.sim.awaited());
        match (&self.awaited, &awaited) {
            (None, Some(why)) => self.lines.push(format!("{:17}FALSE from here: {why}", "")),
            (Some(_), None) => self.lines.push(format!("{:17}true from here", "")),
            _ => {}
        }
        self.awaited = awaited;
    }

    fn finish(mut self) -> (World, Vec<String>) {
        if let Some((line, _)) = self.cycle.filter(|(_, step)| *step == self.sim.step()) {
            "\n-- dead end: nothing changes any more".clone_into(&mut self.lines[line]);
        }
        (self.sim, self.lines)
    }

    /// Writes the messages that were sent. `sender` formats the prefix that names each message's sender.
    fn messages(&mut self, ids: &[MessageId], sender: fn(Endpoint) -> String) {
        let sim = &self.sim;
        // One line for messages that differ only in their receiver.
        let mut sent: Vec<(String, Vec<String>)> = Vec::new();
        for id in ids {
            let (Some(info), Some(label)) = (sim.message(*id), sim.message_label(*id)) else {
                continue;
            };
            let payload = self.fields.as_ref().and_then(|_| source::payload(sim, *id));
            let words = format!(
                "{}sends {}",
                sender(info.from),
                payload.unwrap_or_else(|| label.short.to_string())
            );
            let receiver = source::with_role(sim, info.to);
            match sent.iter_mut().find(|(known, _)| *known == words) {
                Some((_, receivers)) => receivers.push(receiver),
                None => sent.push((words, vec![receiver])),
            }
        }
        for (words, receivers) in sent {
            self.lines.push(format!("{:17}{words} to {}", "", receivers.join(" ")));
        }
    }

    fn effects(&mut self) {
        let sim = &self.sim;
        let (last, descriptor) = (sim.last(), sim.descriptor());
        let names = |set: crate::model::ids::RuleSet| -> Vec<&str> {
            set.iter().map(|rule| descriptor.rules[usize::from(rule.0)].id).collect()
        };
        if last.applied.0 != 0 {
            self.lines.push(format!("{:17}by {}", "", names(last.applied).join(", ")));
        }
        if last.missed.0 != 0 {
            self.lines.push(format!("{:17}missing {}", "", names(last.missed).join(", ")));
        }
        if let Some(reason) = &last.refused {
            self.lines.push(format!("{:17}refused: {reason}", ""));
        }
        for violation in &sim.violations()[self.violations..] {
            let id = descriptor.invariants[usize::from(violation.invariant)].id;
            self.lines.push(format!("{:17}VIOLATED {id}: {}", "", violation.why));
        }
        self.violations = sim.violations().len();
    }
}

impl Driver for Writer {
    fn world(&self) -> &World {
        &self.sim
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        if self.bytes >= BYTES_MAX {
            return Err(Refusal::Bound("bytes in a transcript", BYTES_MAX));
        }
        let _meter = Meter::start(ACTION_WORK_MAX);
        let text = match self.fields {
            Some(_) => source::heading(&self.sim, &action.kind),
            None => self.sim.describe(&action.kind).to_string(),
        };
        self.sim.apply(action)?;
        let (step, now_ms, first) = (self.sim.step(), self.sim.now_ms(), self.lines.len());
        let ignores_time =
            self.sim.config().design().is_some_and(|it| it.is_declared && !it.reads_clock);
        match action.kind {
            // The outcome is printed later, with the step that makes the choice.
            ActionKind::Choose { .. } => {}
            ActionKind::ChooseAtStart { .. } => self.start(),
            ActionKind::Loop => {
                self.cycle = Some((first, step));
                self.lines.push("\n-- loop: these steps repeat for ever".to_owned());
            }
            ActionKind::Wait if ignores_time => {}
            _ => {
                self.lines.push(format!("{step:>5} {now_ms:>6} ms  {text}"));
                self.output();
                let touched = Vec::from_iter(self.sim.touched_nodes());
                self.node_changes(&touched);
                self.messages(&self.sim.last().sent.clone(), |_| String::new());
                self.effects();
            }
        }
        self.liveness();
        self.bytes += self.lines.iter().skip(first).map(|line| line.len() as u64).sum::<u64>();
        Ok(())
    }
}

/// Runs a scenario and reports on it.
pub fn report(scenario: &Scenario) -> Report {
    report_with_end(scenario).0
}

/// Like [`report`], but if a step is impossible, also returns the index of that step and the index of its
/// entry in the report's failures.
pub fn report_with_end(scenario: &Scenario) -> (Report, Option<(usize, usize)>) {
    let (report, causes, _) = report_with_causes(scenario);
    let end = causes.iter().enumerate().find_map(|(index, cause)| match cause {
        Cause::Impossible(step, _) => Some((*step, index)),
        _ => None,
    });
    (report, end)
}

/// The cause of one of a report's failures. The numbers are indices of steps.
#[cfg_attr(
    target_arch = "wasm32",
    expect(dead_code, reason = "only native checks read the details")
)]
pub(crate) enum Cause {
    Unmet(usize),
    /// An expectation that a limit may have kept from being met.
    Undecided(usize),
    Impossible(usize, StepError),
    /// The id of an invariant that is violated unexpectedly.
    Violated(&'static str),
    /// The run cannot start, or differs from the record of its link.
    Replay,
}

/// As [`report`], with the cause of each failure.
pub(crate) fn report_with_causes(scenario: &Scenario) -> (Report, Vec<Cause>, Coverage) {
    let (mut report, mut causes) = (Report::default(), Vec::new());
    let entry = scenario.entry();
    let sim = match entry.world(scenario.config.clone()) {
        Ok(sim) => sim,
        Err(error) => {
            report.failures.push(error.to_string());
            return (report, vec![Cause::Replay], Coverage::default());
        }
    };
    let descriptor = scenario.descriptor();
    let is_design = scenario.config.is_design();
    let mut writer = Writer::new(sim, is_design);
    let mut impossible: Option<(usize, StepError)> = None;
    for (place, step) in scenario.steps.iter().enumerate() {
        match step {
            Step::Note(Language::En, words) => writer.lines.push(format!("\n-- {words}")),
            Step::Note(..) => {}
            Step::Expect(expectation) => {
                report.expectations += 1;
                let words = text::print_step(descriptor, step);
                match expect::check(&writer.sim, expectation) {
                    Ok(()) => writer.lines.push(format!("{:17}{words}: yes", "")),
                    Err(found) => {
                        writer.lines.push(format!("{:17}{words}: NO, {found}", ""));
                        causes.push(match expect::is_undecided(&writer.sim, expectation) {
                            true => Cause::Undecided(place),
                            false => Cause::Unmet(place),
                        });
                        let (number, now_ms) = (writer.sim.step(), writer.sim.now_ms());
                        report.failures.push(format!(
                            "{words}: {found} (after action {number}, at {now_ms} ms)"
                        ));
                    }
                }
            }
            step => {
                if let Err(error) = run::step(&mut writer, scenario.pace, step) {
                    impossible = Some((place, error));
                    break;
                }
            }
        }
    }
    let (sim, mut lines) = writer.finish();
    lines.insert(0, format!("# {} · {}", descriptor.title, scenario.name()));
    if let Some((place, error)) = impossible {
        let words = scenario.step_text(&scenario.steps[place]);
        let failure = format!("{words}: {error} (after action {})", sim.step());
        lines.push(format!("{:17}IMPOSSIBLE {failure}", ""));
        report.failures.push(failure);
        causes.push(Cause::Impossible(place, error));
    }
    for (id, failure) in unexpected_violations(scenario, &sim) {
        report.failures.push(failure);
        causes.push(Cause::Violated(id));
    }
    report.actions = sim.step();
    report.fingerprint = sim.fingerprint();
    lines.push(format!(
        "\n= {}, {} ms, fingerprint {:016x}",
        stdx::wording::counted(sim.step(), "action"),
        sim.now_ms(),
        sim.fingerprint()
    ));
    report.lines = escaped(lines);
    (report, causes, sim.coverage())
}

/// The transcript of some steps of a scenario, such as those that a search has added. It has all changed
/// fields of source code, and no notes or expectations.
///
/// # Errors
/// Why the steps cannot be carried out.
pub fn excerpt(scenario: &Scenario, steps: Range<usize>) -> Result<Vec<String>, Phrase> {
    let mut sim = scenario.entry().world(scenario.config.clone()).map_err(|it| it.to_string())?;
    let play = |driver: &mut dyn Driver, steps: Range<usize>| {
        let mut steps = scenario.steps.iter().take(steps.end).skip(steps.start);
        steps
            .try_for_each(|step| run::step(driver, scenario.pace, step))
            .map_err(|it| it.to_string())
    };
    play(&mut sim, 0..steps.start)?;
    let mut writer = Writer::new(sim, scenario.config.source().is_some());
    if writer.sim.step() > 0 {
        writer.lines.drain(..std::mem::take(&mut writer.start_lines));
        writer.violations = writer.sim.violations().len();
    }
    play(&mut writer, steps)?;
    Ok(escaped(writer.finish().1))
}

/// Escapes each line, because reasons, values and labels come from the user and must not be able to fake a
/// transcript line. A leading newline is kept: the transcript itself puts one before notes and the last line.
fn escaped(mut lines: Vec<String>) -> Vec<String> {
    for line in &mut lines {
        let start = usize::from(line.starts_with('\n'));
        if let Cow::Owned(shown) = one_line::shown(&line[start..]) {
            line.replace_range(start.., &shown);
        }
    }
    lines
}

/// The violated invariants that the scenario does not expect to be violated. An invariant that no expectation
/// mentions is expected to hold.
fn unexpected_violations(scenario: &Scenario, sim: &World) -> Vec<(&'static str, String)> {
    let mut expected: SortedMap<u8, bool> = SortedMap::new();
    for step in &scenario.steps {
        if let Step::Expect(super::Expectation::Invariant(place, violated)) = step {
            expected.insert(*place, *violated);
        }
    }
    sim.violations()
        .iter()
        .filter(|violation| expected.get(&violation.invariant) != Some(&true))
        .map(|violation| {
            let id = sim.descriptor().invariants[usize::from(violation.invariant)].id;
            (id, format!("violated {id} at action {}: {}", violation.step, violation.why))
        })
        .collect()
}

/// Plays a scenario's steps, and then continues in order of due time until `actions` actions have been
/// applied. Used for benchmarks. Returns the fingerprint.
///
/// # Errors
/// Why the scenario cannot be played.
pub fn play(scenario: &Scenario, actions: u32) -> Result<u64, Phrase> {
    let entry = scenario.entry();
    let mut sim = entry.world(scenario.config.clone()).map_err(|error| error.to_string())?;
    for step in &scenario.steps {
        run::step(&mut sim, scenario.pace, step).map_err(|error| error.to_string())?;
    }
    while sim.step() < u64::from(actions) {
        let Some(next) = sim.next_action(scenario.pace.schedule()) else { break };
        sim.apply(&next).map_err(|error| error.to_string())?;
    }
    Ok(sim.fingerprint())
}
