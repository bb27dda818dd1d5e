//! The code that a step has run, and the values that it has read.

use std::sync::OnceLock;

use language::trace::{Line, Trace, Variable};
use serde::Serialize;

use crate::model::action::Action;
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use crate::world::tracing::Tracing;

/// The most conditions that are quoted before the main line.
const GUARDS_MAX: usize = 3;
/// The most characters of a quoted line.
const LINE_CHARS_MAX: usize = 160;

/// The source code of one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WhyCode"))]
pub struct Code {
    /// The handler's name.
    pub function: String,
    /// The number of the main line: the one that failed, lacked a rule, or had the main effect.
    pub line: u32,
    /// The last conditions that led to that line, and the line itself, each with its number.
    pub lines: Vec<(u32, String)>,
    /// The arguments, fields and clock readings of the handler, as names with their values.
    pub values: Vec<(String, String)>,
}

/// The observable behaviour of a step, for comparison with the same event in another run.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Behaviour {
    /// The lines that ran, each once; none for a built-in protocol.
    pub path: Vec<u32>,
    /// The assigned values, and the hashes of the messages sent.
    pub results: (Vec<String>, Vec<u64>),
}

impl Behaviour {
    /// The behaviour of a step of a run.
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

/// Traces steps. The page fetches this code only for a protocol that has source code, so it is reached
/// through [`provide`] alone.
pub(super) trait CodeReader {
    /// The lines that the last of some actions runs.
    fn lines(&self, before: &World, actions: &[Action]) -> Vec<Line>;

    /// `None` if the action runs no source code.
    fn code(&self, before: &World, action: &Action) -> Option<Code>;
}

type Constructor = fn(&World) -> Option<Box<dyn CodeReader>>;

static CONSTRUCTOR: OnceLock<Constructor> = OnceLock::new();

/// Makes tracing available. The page calls this once it has fetched the code.
pub(crate) fn provide() {
    let constructor: Constructor = |world| Some(Box::new(Tracing::of(world)?));
    // The optimiser would turn the only possible value into a direct call.
    CONSTRUCTOR.get_or_init(|| std::hint::black_box(constructor));
}

#[cfg(target_arch = "wasm32")]
pub(crate) fn is_provided() -> bool {
    CONSTRUCTOR.get().is_some()
}

/// `None` for a built-in protocol.
pub(super) fn reader(world: &World) -> Option<Box<dyn CodeReader>> {
    #[cfg(not(target_arch = "wasm32"))]
    provide();
    CONSTRUCTOR.get()?(world)
}

/// The trace and the inputs of the last of some actions.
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
        let text = |line: &Line| {
            let parts = source.lines().take(line.end_line as usize).skip(line.line as usize - 1);
            let text = Vec::from_iter(parts.map(str::trim)).join(" ");
            match text.char_indices().nth(LINE_CHARS_MAX) {
                Some((end, _)) => format!("{}…", &text[..end]),
                None => text,
            }
        };
        let main = main_line(&trace.lines, &text)?;
        let mut quoted = vec![&trace.lines[main]];
        for guard in trace.lines[..main].iter().rev().filter(|it| it.kind == "branch") {
            // A condition that skipped its block would read as if it had led to the main line.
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
}

/// The index of the line that says most about a step.
fn main_line(lines: &[Line], text: &dyn Fn(&Line) -> String) -> Option<usize> {
    let changes = |line: &Line| line.changes.iter().any(|it| !it.name.starts_with("ghost."));
    let sends = |line: &Line| {
        line.effects.iter().any(|it| matches!(it.kind, "send" | "broadcast" | "reply"))
    };
    // `my.done = True` only notes that the step has happened.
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
