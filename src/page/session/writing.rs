//! The questions of the editor of a protocol's text. The code that reads texts is a part of the module of its
//! own: as with every protocol, an error of the kind `protocol` says that it has to be fetched first.
//!
//! - [`protocol_text`] reads a text while it is typed: its problem with line and column, and the names in it,
//!   for completion and for highlighting.
//! - [`Session::rewritten`] is the present run with another text. What could not happen any more is left out
//!   from there on; [`Session::divergence`] of the new session says where the run went another way.
//! - [`Session::program`] is the text of the present run, and [`shipped_text`] one to begin with.
//!
//! A scenario's text carries the protocol's behind its steps (`program`), so whatever opens, saves or shares
//! scenarios has it without knowing.

use std::hint::black_box;

use crate::model::action::ActionKind;
use crate::model::budget::Budget;
use serde::Serialize;

use super::opening::DONE;
use super::{ANSWER_WORK_MAX, Session, SessionError};
use crate::protocol::{Definition, Fault, Name, Sheet, Source};
use crate::protocols::{self, WRITTEN};
use crate::scenario::{Pace, Scenario, Step, text};
use crate::timeline::{BranchId, EventRecord, OpenError, Timeline};
use crate::world::workload::WORKLOADS;
use crate::world::{Config, kind_name};
use stdx::meter::{self, Meter};
use stdx::{Phrase, Say, phrase};

/// A protocol's text as it was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ProtocolText {
    /// The first thing that is wrong with it; `None` where it can run.
    pub problem: Option<TextProblem>,
    /// The names in the text and in the language, for completion; empty while there is a problem, so that an
    /// editor goes on with those of before.
    pub names: Vec<Name>,
}

/// Something wrong with a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TextProblem {
    /// The line, from one.
    pub line: u32,
    /// The column, from one.
    pub column: u32,
    /// The problem and its remedy.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub message: Phrase,
}

fn define(source: Source<'_>) -> Result<Result<Definition, Fault>, SessionError> {
    define_for(WRITTEN, source)
}

fn define_for(
    protocol: &str,
    source: Source<'_>,
) -> Result<Result<Definition, Fault>, SessionError> {
    // Seen through, the name would bring the reader of texts into the module that only asks for it.
    let defined = protocols::find(black_box(protocol)).map(|(_, entry)| {
        entry.ready().map_err(|missing| SessionError::text(missing.said()))?;
        entry.define(source).ok_or_else(|| SessionError::text("no source code is read here".into()))
    });
    defined.unwrap_or_else(|| Err(SessionError::text("no source code is read here".into())))
}

/// Reads a protocol's text.
///
/// # Errors
/// Only that the code for it is not there yet: what is wrong with the text is part of the answer.
pub fn protocol_text(source: &str) -> Result<ProtocolText, SessionError> {
    Ok(match define(Source::New(source))? {
        Ok(definition) => ProtocolText { problem: None, names: definition.names().to_vec() },
        Err(Fault { line, column, message }) => {
            let problem = Some(TextProblem { line, column, message });
            ProtocolText { problem, names: Vec::new() }
        }
    })
}

/// All that is wrong with a text, by line.
#[cfg(target_arch = "wasm32")]
pub(crate) fn protocol_problems(source: &str) -> Result<Vec<TextProblem>, SessionError> {
    let reader = define(Source::Usual)?.map_err(|fault| SessionError::text(fault.message))?;
    let problem = |Fault { line, column, message }| TextProblem { line, column, message };
    Ok(reader.faults(source).into_iter().map(problem).collect())
}

/// A shipped text by its name, such as `election`.
///
/// # Errors
/// There is none of that name, or the code with them is not there yet.
pub fn shipped_text(name: &str) -> Result<String, SessionError> {
    let definition = define(Source::Named(name))?;
    let definition = definition.map_err(|fault| SessionError::text(fault.message))?;
    Ok(definition.source().to_string())
}

impl Session {
    /// The protocol's text; `None` where the protocol is built in.
    pub fn program(&self) -> Option<&str> {
        let definition = self.timeline.scenario().config.text();
        definition.map(|definition| &**definition.source())
    }

    /// The cut of a snapshot on the present branch: for each node the number of actions after which it has
    /// recorded its state, or 0 if it has not. Empty unless the protocol's text says `show(cut = …)`.
    pub fn snapshot_cut(&self) -> Vec<u32> {
        let (config, end) = (self.world().config(), self.branch_end());
        let Some(cut) = config.definition.as_ref().and_then(|it| it.cut.as_deref()) else {
            return Vec::new();
        };
        let mut world = self.timeline.world_at(end.branch, 0);
        let mut moments = vec![0; usize::from(config.nodes)];
        // The page waits for this, so a costly run is looked at only as far as it is cheap.
        let _meter = Meter::start(ANSWER_WORK_MAX);
        while world.work() < ANSWER_WORK_MAX && meter::left() > 0 && moments.contains(&0) {
            let action = self.timeline.action(end.branch, world.step());
            if action.is_none_or(|action| world.apply(action).is_err()) {
                break;
            }
            let Some(node) = world.last().touched.filter(|node| moments[node.index()] == 0) else {
                continue;
            };
            // Not from the marks of the lanes: those call the protocol's functions, beyond this meter.
            let view = world.node_view(node);
            let mut fields = view.durable.iter().chain(&view.volatile);
            if fields.any(|field| field.name == cut && field.value != "None") && meter::left() > 0 {
                moments[node.index()] = world.step() as u32;
            }
        }
        moments
    }

    /// The present run with another text for its protocol, opened where this one stands.
    ///
    /// # Errors
    /// The fault in the text, with line and column; the run stays as it is.
    pub fn rewritten(&self, source: &str) -> Result<Session, SessionError> {
        let mut session = self.begin_rewriting(source)?;
        while session.rewrite(self)? < DONE {}
        Ok(session)
    }

    /// As [`Session::rewritten`], but the result is of use only once [`Session::rewrite`] is over.
    pub(crate) fn begin_rewriting(&self, source: &str) -> Result<Session, SessionError> {
        let old = self.export(self.branch_end());
        let is_scripted = old.config.scripted().is_some();
        let protocol = if is_scripted { old.entry().id() } else { WRITTEN };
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

    /// Replays one slice of a run that `before` has begun to rewrite, and returns the progress per mille.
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
                // The steps before it are still possible when it is opened again.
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

    /// The first difference between another run and this one: after how many actions, and in words. `None`
    /// where both are the same to their end.
    fn turn(&self, other: &Timeline, left_out: Option<Phrase>) -> Option<(u64, Phrase)> {
        let branch = self.timeline.cursor().branch;
        let (here, there) = (self.timeline.length(branch), other.length(BranchId(0)));
        let sheets = (self.world().sheet(), other.world().sheet());
        let is_same = |index: &u64| {
            let events = (self.timeline.event(branch, *index), other.event(BranchId(0), *index));
            matches!(events, (Some(one), Some(other)) if are_same((one, other), sheets))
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

/// True if the same happened, whatever it is called by number.
fn are_same((one, other): (&EventRecord, &EventRecord), (old, new): (&Sheet, &Sheet)) -> bool {
    let kind = |event: &EventRecord, sheet| u8::try_from(event.kind).map(|it| kind_name(sheet, it));
    let facts = |event: &EventRecord| (event.at_ms, event.code, event.first, event.second);
    facts(one) == facts(other)
        && kind(one, old) == kind(other, new)
        && one.violated.is_some() == other.violated.is_some()
}

/// True if a source keeps at least half of the previous one's lines; else it is another protocol.
fn is_edit_of(new: &str, old: &str) -> bool {
    // A sample of the lines, since this runs at every keystroke.
    let lines = old.lines().filter(|line| !line.is_empty()).step_by(old.len() / 2000 + 1);
    let balance = lines.map(|line| if new.lines().any(|other| other == line) { 1 } else { -1 });
    balance.sum::<i32>() >= 0
}

/// The numbers of a source's `budget(…)` and the text of its table, apart from their places.
fn declared_budgets(config: &Config) -> (Option<Budget>, Option<&str>) {
    let table = config.code().and_then(|code| code.program().designs());
    (config.declared_budget(), table.map(|(text, _)| text))
}

/// The scenario for another text, and why the first of its steps that is lost is. Rules, settings, timers and
/// messages are those of the same names.
fn carried_over(old: &Scenario, definition: Definition) -> (Scenario, Option<Phrase>) {
    let old_sheet = old.sheet();
    let is_edited = old
        .config
        .definition
        .as_ref()
        .is_some_and(|it| is_edit_of(definition.source(), it.source()));
    let former = old.config.design().cloned().unwrap_or_default();
    let design = definition.design().cloned().unwrap_or_default();
    let mut new = Scenario::defined(definition);
    // Another design brings its own cluster, and the steps were not made for it.
    if design.is_declared && !is_edited {
        return (new, None);
    }
    let (sheet, config) = (new.sheet(), &old.config);
    // Title, description and notes are about the old protocol.
    if is_edited {
        new.title.clone_from(&old.title);
        new.about.clone_from(&old.about);
    }
    (new.pace, new.budget, new.open_at) = (old.pace, old.budget, old.open_at);
    // A declaration that was edited overrides what the run had.
    if design.nodes == former.nodes {
        new.config.nodes = config.nodes;
    }
    if declared_budgets(&new.config) != declared_budgets(config) {
        new.budget = None;
    }
    // A design has no clients until it gets its first operation.
    if config.clients > 0 || !former.is_declared || !old_sheet.operations.is_empty() {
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
    let off = old_sheet.all_rules().iter().filter(|rule| !config.rules.contains(*rule));
    for rule in off.filter_map(|rule| sheet.rule(old_sheet.rules[usize::from(rule.0)].id)) {
        new.config.rules.remove(rule);
    }
    for (node, off) in config.rules_off_at.iter().filter(|_| has_all_nodes) {
        for rule in
            off.iter().filter_map(|rule| sheet.rule(old_sheet.rules[usize::from(rule.0)].id))
        {
            new.config.rules_off_at.entry(*node).or_default().insert(rule);
        }
    }
    new.config.workload =
        config.workload.filter(|old| WORKLOADS[usize::from(old.workload)].is_carried_by(sheet));
    for (setting, value) in old_sheet.settings.iter().zip(&config.settings) {
        // A number that was not changed is the new text's own.
        if let Some(place) = sheet.setting(setting.id).filter(|_| *value != setting.default) {
            new.config.settings[usize::from(place)] = *value;
        }
    }
    new.config.disks.clone_from(&config.disks);
    if new.config.nodes == config.nodes && new.config.clients >= config.clients {
        new.config.sites.clone_from(&config.sites);
    }
    // A disk may name a field that is gone.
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
