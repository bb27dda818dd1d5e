//! Traces which source lines a step of a Python model executed, and which values it read.

use std::sync::OnceLock;

use language::trace::{Line, Trace, Variable};
use serde::Serialize;

use crate::model::action::Action;
use crate::model::ids::NodeId;
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use crate::world::tracing::Tracing;

/// The maximum number of enclosing conditions that are quoted before the blamed source line.
const GUARDS_MAX: usize = 3;
/// A quoted source line is truncated to this many characters.
const LINE_CHARS_MAX: usize = 160;

/// An excerpt of the source code that one step executed, with the values that it read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WhyCode"))]
pub struct Code {
    /// The handler's name, or `memory` if the main line declares a field that a crash erased.
    pub function: String,
    /// The number of the main line: the one that failed, lacked a rule, or had the main effect.
    pub line: u32,
    /// The innermost conditions that enclose the main line, and then that line, each as line number and text.
    pub lines: Vec<(u32, String)>,
    /// The arguments, fields and clock readings of the handler, as names with their values.
    pub values: Vec<(String, String)>,
}

/// A field in `memory(…)` whose value differs between two states of a node.
pub(super) struct ChangedField {
    pub name: String,
    /// The number and the text of the line that declares it.
    pub declaration: (u32, String),
}

/// The observable behaviour of a step, for comparison with the same event in another run.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Behaviour {
    /// The numbers of the executed source lines, each listed once; empty for a built-in protocol.
    pub path: Vec<u32>,
    /// The values that the step assigned, and the hashes of the messages that it sent.
    pub results: (Vec<String>, Vec<u64>),
}

impl Behaviour {
    /// The executed lines and the effects of the given step of the timeline.
    pub fn at(reader: Option<&dyn CodeReader>, timeline: &Timeline, step: u64) -> Self {
        let [before, after] = [step - 1, step].map(|it| timeline.world_at(BranchId(0), it));
        let action = timeline.action(BranchId(0), step - 1).map(std::slice::from_ref);
        Behaviour::of(reader, &before, action.unwrap_or_default(), &after)
    }

    /// The behaviour of the last of the actions that lead from `before` to `after`.
    pub fn of(
        reader: Option<&dyn CodeReader>,
        before: &World,
        actions: &[Action],
        after: &World,
    ) -> Self {
        let (mut path, mut assigned) = (Vec::new(), Vec::new());
        for line in reader.map(|it| it.lines(before, actions)).unwrap_or_default() {
            if !path.contains(&line.line) {
                path.push(line.line);
            }
            assigned.extend(line.value);
        }
        let sent = after.last().sent.iter().filter_map(|id| Some(after.envelope(*id)?.hash));
        Behaviour { path, results: (assigned, sent.collect()) }
    }
}

/// Traces the source code that a step executes. The web page downloads the tracer only for protocols that
/// have source code, so it must be reachable only through [`provide`].
pub(super) trait CodeReader {
    /// Applies `actions` to the state `before`, and returns the source lines that the last action executes.
    fn lines(&self, before: &World, actions: &[Action]) -> Vec<Line>;

    /// The excerpt of source code that `action` executes in the state `before`; `None` if it executes none.
    fn code(&self, before: &World, action: &Action) -> Option<Code>;

    /// The fields that `node` keeps only in memory, and whose values differ between the two states.
    fn changed_memory(&self, node: NodeId, before: &World, after: &World) -> Vec<ChangedField>;
}

type Constructor = fn(&World) -> Option<Box<dyn CodeReader>>;

static CONSTRUCTOR: OnceLock<Constructor> = OnceLock::new();

/// Registers the tracer for `reader`. The web page calls this once it has downloaded the tracer's code.
pub fn provide() {
    let constructor: Constructor = |world| Some(Box::new(Tracing::of(world)?));
    // Without `black_box`, the optimiser would call the tracer directly, and it could not be loaded lazily.
    CONSTRUCTOR.get_or_init(|| std::hint::black_box(constructor));
}

#[cfg(target_arch = "wasm32")]
pub fn is_provided() -> bool {
    CONSTRUCTOR.get().is_some()
}

/// A tracer for the protocol's source code; `None` for a built-in protocol, or before [`provide`] is called.
pub(super) fn reader(world: &World) -> Option<Box<dyn CodeReader>> {
    #[cfg(not(target_arch = "wasm32"))]
    provide();
    CONSTRUCTOR.get()?(world)
}

/// Applies `actions` to `world` with tracing on, and returns the last action's trace and the variables it
/// read.
fn traced(tracing: &Tracing, world: &World, actions: &[Action]) -> Option<(Trace, Vec<Variable>)> {
    let (mut traced, mut traces) = (tracing.attach(world, true), Vec::new());
    for action in actions {
        traces = traced.step(Some(action))?;
    }
    Some((traces.pop()?.1, traced.inputs()))
}

impl CodeReader for Tracing {
    fn lines(&self, before: &World, actions: &[Action]) -> Vec<Line> {
        traced(self, before, actions).map(|(trace, _)| trace.lines).unwrap_or_default()
    }

    fn code(&self, before: &World, action: &Action) -> Option<Code> {
        let (trace, inputs) = traced(self, before, std::slice::from_ref(action))?;
        let source = before.config().source()?.source();
        let text = |line: &Line| excerpt(source, line.line, line.end_line);
        let main = main_line(&trace.lines, &text)?;
        let mut quoted = vec![&trace.lines[main]];
        for guard in trace.lines[..main].iter().rev().filter(|it| it.kind == "branch") {
            // Quote only conditions whose block contains the main line; others would seem to have led to it.
            let encloses = guard.taken == Some(true)
                && self.tracer.block_end(guard.line) >= quoted[0].line
                && guard.line < quoted[0].line;
            if encloses && quoted.len() <= GUARDS_MAX {
                quoted.insert(0, guard);
            }
        }
        Some(Code {
            function: trace.name.to_string(),
            line: trace.lines[main].line,
            lines: quoted.into_iter().map(|line| (line.line, text(line))).collect(),
            values: inputs.into_iter().map(|(name, value)| (name.to_string(), value)).collect(),
        })
    }

    fn changed_memory(&self, node: NodeId, before: &World, after: &World) -> Vec<ChangedField> {
        let [old, new] = [before, after].map(|it| it.source_fields(node).unwrap_or_default());
        let source = before.config().source().map_or("", |it| it.source());
        let fields = self.program().fields.iter().zip(old.iter().zip(&new));
        let changed = fields.filter(|(field, (old, new))| !field.is_durable && old != new);
        Vec::from_iter(changed.map(|(field, _)| ChangedField {
            name: field.name.to_string(),
            declaration: (field.line, excerpt(source, field.line, field.line)),
        }))
    }
}

/// The source lines from `first` to `last` as one line of limited length.
fn excerpt(source: &str, first: u32, last: u32) -> String {
    let parts = source.lines().take(last as usize).skip(first as usize - 1);
    let text = Vec::from_iter(parts.map(str::trim)).join(" ");
    match text.char_indices().nth(LINE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// The index of the executed line that best explains a step. In order of preference, that line checks a
/// switched-off rule, fails, or sends or changes something.
fn main_line(lines: &[Line], text: &dyn Fn(&Line) -> String) -> Option<usize> {
    let changes = |line: &Line| line.changes.iter().any(|it| !it.name.starts_with("ghost."));
    let sends = |line: &Line| {
        line.effects.iter().any(|it| matches!(it.kind, "send" | "broadcast" | "reply"))
    };
    // Setting a flag, as in `my.done = True`, only records that the step happened, so prefer other lines.
    let is_flag =
        |line: &Line| ["= True", "= False", "= None"].iter().any(|it| text(line).ends_with(it));
    let preferences: [&dyn Fn(&Line) -> bool; 4] = [
        &|line| line.rules.iter().any(|(_, is_on)| !is_on),
        &|line| line.error.is_some(),
        &|line| changes(line) && !is_flag(line) || sends(line),
        &|line| !line.changes.is_empty() || !line.effects.is_empty(),
    ];
    let preferred = preferences.iter().find_map(|passes| lines.iter().position(passes));
    // A step without an effect has ignored its event, and its last line says why.
    preferred.or(lines.len().checked_sub(1))
}
