//! The API of the editor for a protocol's source code. The interpreter is a separate WebAssembly module, and
//! an error of the kind `protocol` means that the page must fetch it first.
//!
//! [`protocol_text`] parses source code while the user types, and returns its first error or the names for
//! completion. [`Session::rewritten`] replays the current run with new source code, and drops the steps from
//! the first impossible one on; the new session's [`Session::divergence`] says where the runs differ.
//! [`Session::program`] returns the current run's source code, and [`shipped_text`] that of a built-in model.
//!
//! A scenario's text contains the source code after its steps, below the line `program`, so opening, saving
//! and sharing a scenario need no special handling for it.

use std::hint::black_box;

use consensus_playground::model::action::ActionKind;
use consensus_playground::model::budget::Budget;
use serde::Serialize;

use super::opening::DONE;
use super::{ANSWER_WORK_MAX, Session, SessionError};
use consensus_playground::protocol::{Definition, Descriptor, Fault, Name, Source};
use consensus_playground::protocols::{self, PYTHON};
use consensus_playground::scenario::{Pace, Scenario, Step, text};
use consensus_playground::timeline::{BranchId, EventRecord, OpenError, Timeline};
use consensus_playground::world::workload::WORKLOADS;
use consensus_playground::world::{Config, kind_name};
use stdx::meter::{self, Meter};
use stdx::{Phrase, Say, phrase};

/// The result of parsing a Python model's source code, for the editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ProtocolText {
    /// The first error in the source code; `None` if the code can run.
    pub problem: Option<TextProblem>,
    /// The names defined by the source code and by the language, for completion. Empty if there is an error,
    /// in which case the editor keeps the names that it had.
    pub names: Vec<Name>,
}

/// An error at a position in source code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TextProblem {
    /// The 1-based line of the error.
    pub line: u32,
    /// The 1-based column of the error.
    pub column: u32,
    /// A description of the error and how to fix it.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub message: Phrase,
}

fn define(source: Source<'_>) -> Result<Result<Definition, Fault>, SessionError> {
    define_for(PYTHON, source)
}

fn define_for(
    protocol: &str,
    source: Source<'_>,
) -> Result<Result<Definition, Fault>, SessionError> {
    // `black_box` hides the protocol's name from the optimiser, which would otherwise link the parser into
    // the calling WebAssembly module instead of leaving it to be fetched on demand.
    let defined = protocols::find(black_box(protocol)).map(|(_, entry)| {
        entry.ready().map_err(|missing| SessionError::text(missing.said()))?;
        entry.define(source).ok_or_else(|| SessionError::text("no source code is read here".into()))
    });
    defined.unwrap_or_else(|| Err(SessionError::text("no source code is read here".into())))
}

/// Parses a Python model's source code, and returns its first error or its names.
///
/// # Errors
///
/// Fails only if the interpreter has not been fetched yet. An error in the source is part of the `Ok` value.
pub fn protocol_text(source: &str) -> Result<ProtocolText, SessionError> {
    Ok(match define(Source::New(source))? {
        Ok(definition) => ProtocolText { problem: None, names: definition.names().to_vec() },
        Err(Fault { line, column, message }) => {
            let problem = Some(TextProblem { line, column, message });
            ProtocolText { problem, names: Vec::new() }
        }
    })
}

/// All errors in a Python model's source code, by line.
#[cfg(target_arch = "wasm32")]
pub(crate) fn protocol_problems(source: &str) -> Result<Vec<TextProblem>, SessionError> {
    let reader = define(Source::Usual)?.map_err(|fault| SessionError::text(fault.message))?;
    let problem = |Fault { line, column, message }| TextProblem { line, column, message };
    Ok(reader.faults(source).into_iter().map(problem).collect())
}

/// The source code of the built-in Python model with this name, such as `election`.
///
/// # Errors
///
/// No model has that name, or the interpreter or the model has not been fetched yet.
pub fn shipped_text(name: &str) -> Result<String, SessionError> {
    let definition = define(Source::Named(name))?;
    let definition = definition.map_err(|fault| SessionError::text(fault.message))?;
    Ok(definition.source().to_string())
}

impl Session {
    /// The source code of the run's protocol; `None` for a protocol that is implemented in Rust.
    pub fn program(&self) -> Option<&str> {
        let definition = self.timeline.scenario().config.text();
        definition.map(|definition| &**definition.source())
    }

    /// The cut of a distributed snapshot on the current branch: for each node, the step at which it recorded
    /// its state, or 0 if it has not. Empty unless the Python model declares `show(cut = …)`.
    pub fn snapshot_cut(&self) -> Vec<u32> {
        let (config, end) = (self.world().config(), self.branch_end());
        let Some(cut) = config.definition.as_ref().and_then(|it| it.cut.as_deref()) else {
            return Vec::new();
        };
        let mut world = self.timeline.world_at(end.branch, 0);
        let mut moments = vec![0; usize::from(config.nodes)];
        // This call blocks the page, so a costly run is replayed only up to a limit on work.
        let _meter = Meter::start(ANSWER_WORK_MAX);
        while world.work() < ANSWER_WORK_MAX && meter::left() > 0 && moments.contains(&0) {
            let action = self.timeline.action(end.branch, world.step());
            if action.is_none_or(|action| world.apply(action).is_err()) {
                break;
            }
            let Some(node) = world.last().touched.filter(|node| moments[node.index()] == 0) else {
                continue;
            };
            // Read the node's field directly. The space-time diagram's marks also show the cut, but computing
            // them runs the model's functions outside this work limit.
            let view = world.node_view(node);
            let mut fields = view.durable.iter().chain(&view.volatile);
            if fields.any(|field| field.name == cut && field.value != "None") && meter::left() > 0 {
                moments[node.index()] = world.step() as u32;
            }
        }
        moments
    }

    /// A new session that replays the current run with other source code, with its cursor at the same step.
    ///
    /// # Errors
    ///
    /// The source code has an error, whose line and column are given, or the run cannot start with it.
    pub fn rewritten(&self, source: &str) -> Result<Session, SessionError> {
        let mut session = self.begin_rewriting(source)?;
        while session.rewrite(self)? < DONE {}
        Ok(session)
    }

    /// Starts [`Session::rewritten`] without replaying. Call [`Session::rewrite`] on the result until it
    /// finishes.
    pub(crate) fn begin_rewriting(&self, source: &str) -> Result<Session, SessionError> {
        let old = self.export(self.branch_end());
        let is_scripted = old.config.scripted().is_some();
        let protocol = if is_scripted { old.entry().id() } else { PYTHON };
        let definition =
            define_for(protocol, Source::New(source))?.map_err(|fault| SessionError {
                line: Some(fault.line),
                column: Some(fault.column),
                ..SessionError::text(fault.message)
            })?;
        let config = Config { definition: Some(definition.clone()), ..old.config.clone() };
        let (scenario, left_out) = match (Scenario { config, ..old.clone() }).in_written_order() {
            Some(scenario) => (scenario, None),
            None => carried_over(&old, definition),
        };
        let scenario = scenario.with_blocks_of(self.timeline.scenario());
        let mut session = Session::of(Timeline::begin(scenario).map_err(unopened)?);
        session.opening.left_out = left_out;
        Ok(session)
    }

    /// Replays one slice of a session that `before.begin_rewriting` returned. Returns the progress in
    /// thousandths.
    pub(crate) fn rewrite(&mut self, before: &Session) -> Result<u64, SessionError> {
        match self.slice() {
            Ok(DONE) => {}
            Ok(progress) => return Ok(progress),
            Err(OpenError::Step { text, error, .. }) if self.limit().is_some() => {
                let why = phrase!("the rest of `{0}`: {1}.", text, error);
                self.opening.left_out = Some(why);
                self.timeline.cut();
            }
            Err(OpenError::Step { step, text, error }) => {
                // Drop the impossible step and all later ones, and restart the replay. The earlier steps are
                // known to work.
                self.opening.left_out = Some(phrase!("`{0}` is impossible now: {1}.", text, error));
                let mut scenario = self.timeline.scenario().clone();
                scenario.steps.truncate(step);
                self.timeline = Timeline::begin(scenario).map_err(unopened)?;
                return Ok(0);
            }
            Err(error) => return Err(unopened(error)),
        }
        let turn = before.turn(&self.timeline, self.opening.left_out.take());
        if let Some((same, _)) = turn {
            self.timeline.end_narration(same);
        }
        self.timeline.seek(BranchId(0), before.timeline.cursor().index);
        self.divergence = turn.map(|(_, words)| words);
        Ok(DONE)
    }

    /// Finds the first difference between this run and `other`. Returns the number of actions that they share
    /// and a sentence about the difference, or `None` if the runs are equal and no step was left out.
    fn turn(&self, other: &Timeline, left_out: Option<Phrase>) -> Option<(u64, Phrase)> {
        let branch = self.timeline.cursor().branch;
        let (here, there) = (self.timeline.length(branch), other.length(BranchId(0)));
        let descriptors = (self.world().descriptor(), other.world().descriptor());
        let is_same = |index: &u64| {
            let events = (self.timeline.event(branch, *index), other.event(BranchId(0), *index));
            matches!(events, (Some(one), Some(other)) if are_same((one, other), descriptors))
        };
        let same = (0..here.min(there)).take_while(is_same).count() as u64;
        if same == here.max(there) && left_out.is_none() {
            return None;
        }
        let told = |timeline: &Timeline, branch| match timeline.action(branch, same) {
            Some(action) => {
                (timeline.world_at(branch, same).describe(&action.kind), Some(action.at_ms))
            }
            None => ("the end".into(), None),
        };
        let ((before, then_ms), (now, now_ms)) =
            (told(&self.timeline, branch), told(other, BranchId(0)));
        let way = match (now_ms, then_ms) {
            (Some(now_ms), Some(then_ms)) if now == before && now_ms != then_ms => {
                phrase!("{0} at {1} ms, not at {2} ms", now, now_ms, then_ms)
            }
            (Some(_), Some(_)) if now == before => phrase!("{0} has another outcome", now),
            _ => phrase!("{0}, not {1}", now, before),
        };
        let turn = phrase!("From step {0} on the run goes another way: {1}.", same + 1, way);
        Some((same, left_out.map_or(turn.clone(), |why| phrase!("{0} Left out: {1}", turn, why))))
    }
}

fn unopened(error: OpenError) -> SessionError {
    SessionError::text(error.said())
}

/// True if two events from different versions of a protocol are equivalent. Message kinds are compared by
/// name, because an edit of the source code can renumber them.
fn are_same(
    (one, other): (&EventRecord, &EventRecord),
    (old, new): (&Descriptor, &Descriptor),
) -> bool {
    let kind = |event: &EventRecord, descriptor| {
        u8::try_from(event.kind).map(|it| kind_name(descriptor, it))
    };
    let facts = |event: &EventRecord| (event.at_ms, event.code, event.first, event.second);
    facts(one) == facts(other)
        && kind(one, old) == kind(other, new)
        && one.violated.is_some() == other.violated.is_some()
}

/// True if the new source keeps at least half of the old source's lines, and so counts as the same protocol.
fn is_edit_of(new: &str, old: &str) -> bool {
    // Compare only a sample of a long source's lines, since this runs at every keystroke.
    let lines = old.lines().filter(|line| !line.is_empty()).step_by(old.len() / 2000 + 1);
    let balance = lines.map(|line| if new.lines().any(|other| other == line) { 1 } else { -1 });
    balance.sum::<i32>() >= 0
}

/// A model's declared search budget and the text of its table of design variants, without source positions.
fn declared_budgets(config: &Config) -> (Option<Budget>, Option<&str>) {
    let table = config.code().and_then(|code| code.program().designs());
    (config.declared_budget(), table.map(|(text, _)| text))
}

/// Adapts a scenario to new source code, matching rules, settings, timers and messages by name. If steps have
/// to be dropped, also returns the reason for the first of them.
fn carried_over(old: &Scenario, definition: Definition) -> (Scenario, Option<Phrase>) {
    let old_descriptor = old.descriptor();
    let is_edited = old
        .config
        .definition
        .as_ref()
        .is_some_and(|it| is_edit_of(definition.source(), it.source()));
    let former = old.config.design().cloned().unwrap_or_default();
    let design = definition.design().cloned().unwrap_or_default();
    let mut new = Scenario::defined(definition);
    // An unrelated model declares its own cluster, and the old steps were not written for it.
    if design.is_declared && !is_edited {
        return (new, None);
    }
    let (descriptor, config) = (new.descriptor(), &old.config);
    // The title, description and notes describe the old protocol, so keep them only for an edit of it.
    if is_edited {
        new.title.clone_from(&old.title);
        new.about.clone_from(&old.about);
    }
    (new.pace, new.budget, new.open_at) = (old.pace, old.budget, old.open_at);
    // Keep the run's node count and search budget only if the source's declarations of them are unchanged.
    if design.nodes == former.nodes {
        new.config.nodes = config.nodes;
    }
    if declared_budgets(&new.config) != declared_budgets(config) {
        new.budget = None;
    }
    // A design without client operations has zero clients. Do not copy that zero, so that the model gets
    // clients when its first operation is added.
    if config.clients > 0 || !former.is_declared || !old_descriptor.operations.is_empty() {
        new.config.clients = config.clients;
    }
    new.config.seed = config.seed;
    new.config.network = config.network;
    if design.is_ordered != former.is_ordered {
        new.config.network.ordered = design.is_ordered;
    }
    let has_all_nodes = new.config.nodes >= config.nodes;
    if has_all_nodes {
        new.config.links.clone_from(&config.links);
        new.config.clocks.clone_from(&config.clocks);
    }
    new.config.client = config.client;
    let off = old_descriptor.all_rules().iter().filter(|rule| !config.rules.contains(*rule));
    for rule in off.filter_map(|rule| descriptor.rule(old_descriptor.rules[usize::from(rule.0)].id))
    {
        new.config.rules.remove(rule);
    }
    for (node, off) in config.rules_off_at.iter().filter(|_| has_all_nodes) {
        for rule in off
            .iter()
            .filter_map(|rule| descriptor.rule(old_descriptor.rules[usize::from(rule.0)].id))
        {
            new.config.rules_off_at.entry(*node).or_default().insert(rule);
        }
    }
    new.config.workload = config
        .workload
        .filter(|old| WORKLOADS[usize::from(old.workload)].is_carried_by(descriptor));
    for (setting, value) in old_descriptor.settings.iter().zip(&config.settings) {
        // Copy only settings that the user changed. The others take the new source's defaults.
        if let Some(place) = descriptor.setting(setting.id).filter(|_| *value != setting.default) {
            new.config.settings[usize::from(place)] = *value;
        }
    }
    new.config.disks.clone_from(&config.disks);
    if new.config.nodes == config.nodes && new.config.clients >= config.clients {
        new.config.sites.clone_from(&config.sites);
    }
    // The initial disk contents may name a field that the new source lacks; if so, discard them.
    if !config.disks.is_empty() && Timeline::open(new.clone()).is_err() {
        new.config.disks.clear();
    }
    for step in &old.steps {
        if matches!(step, Step::Expect(_)) || !is_edited && matches!(step, Step::Note(..)) {
            continue;
        }
        if *step == Step::Act(ActionKind::Loop) {
            return (new, Some(phrase!("the loop, which only a new search can confirm.")));
        }
        let line = old.step_text(step);
        match text::parse_steps(&new, line.as_str()) {
            Ok(steps) => new.steps.extend(steps),
            Err(error) => {
                return (new, Some(phrase!("`{0}` is impossible now: {1}.", line, error.message)));
            }
        }
    }
    if new.pace == Pace::AtRandom {
        new.steps.retain(|step| !matches!(step, Step::Run(_) | Step::At(_)));
    }
    (new, None)
}
