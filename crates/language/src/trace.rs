//! Traces: the lines that a handler or a property ran, in order and with their values.
//!
//! Values are printed as by `repr`, with `n1` for node 0 where a number is known to stand for a node.

mod conditions;
mod layout;
mod lines;
mod printer;
mod recorder;

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::sync::Arc;

use crate::program::Inferred;
use crate::{
    Environment, Event, Graph, Handler, Node, Program, Snapshot, Spot, Step, Surroundings,
};
use layout::Layout;
pub use printer::abridged;
use recorder::Recorder;
use stdx::Phrase;

/// The line limit of a trace. A longer trace keeps its first and last `LINES_MAX / 2` executed lines, and the
/// first execution of each source line.
pub const LINES_MAX: usize = 5_000;
/// The most effects of a trace.
pub const EFFECTS_MAX: usize = 5_000;
/// The most characters of a value.
pub const VALUE_CHARS_MAX: usize = 160;

/// A name with its printed value.
pub type Variable = (Arc<str>, String);

/// One call of a handler or a property.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Trace {
    /// The function's name; empty if none ran.
    pub name: Arc<str>,
    /// The executed lines, in the order in which they began: a call comes before the lines of the called
    /// function.
    pub lines: Vec<Line>,
    /// The effects of all lines, in order; empty if the function did not run to its end.
    pub effects: Vec<LineEffect>,
    /// True if a limit has left out lines, values, effects or changes.
    pub is_abridged: bool,
}

/// One execution of a statement, or of the head of a function, a branch or a loop.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Line {
    /// Its first line.
    pub line: u32,
    /// Its last line.
    pub end_line: u32,
    /// The call depth at which the line ran.
    pub depth: usize,
    /// The number of executed lines that are left out before it.
    pub skipped: usize,
    /// `def`, `branch`, `loop`, `assert`, `return` or `statement`.
    pub kind: &'static str,
    /// Whether the branch is taken, the loop goes on, or the assertion holds.
    pub taken: Option<bool>,
    /// What is assigned or returned.
    pub value: Option<String>,
    /// The arguments, or the variables that it set.
    pub variables: Vec<Variable>,
    /// The variable values that decided `all` or `any`. At a `return` or a failure, this includes the
    /// variables of the enclosing loops.
    pub witnesses: Vec<Variable>,
    /// The conditions that the line evaluated, in source order. None overlaps another.
    pub conditions: Vec<Condition>,
    /// The first lines of the functions that it called.
    pub calls: Vec<u32>,
    /// The rules that it asked for, as indices into [`Program::rules`], and whether each is on.
    pub rules: Vec<(u8, bool)>,
    /// The fields and history variables that it changed.
    pub changes: Vec<Change>,
    /// The line's effects, such as sent messages and set timers.
    pub effects: Vec<LineEffect>,
    /// Why it failed.
    pub error: Option<Phrase>,
}

/// A comparison, or another expression whose truth was asked for.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Condition {
    /// Its first character.
    pub start: Spot,
    /// The position after the condition's last character.
    pub end: Spot,
    /// Whether the condition was true.
    pub holds: bool,
    /// What is true of its operands, as in `1 ≤ 2`, or its value unless that is `True` or `False`.
    pub detail: Option<String>,
    /// The rule that it asks for, as in [`Line::rules`].
    pub rule: Option<(u8, bool)>,
}

/// A change of a field's value.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Change {
    /// Its name; that of a history variable begins with `ghost.`, and that of another node's field as `n2.`.
    pub name: Arc<str>,
    /// The value before.
    pub old: String,
    /// The value after.
    pub new: String,
}

/// An effect, a choice or a printed text.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LineEffect {
    /// `send`, `broadcast`, `reply`, `redirect`, `set-timer`, `stop-timer`, `choice` or `print`.
    pub kind: &'static str,
    /// The message, the answer, the timer's name, or the value.
    pub text: String,
    /// The receiver, the timer's duration, or the options.
    pub detail: Option<String>,
    /// The client that is answered.
    pub client: Option<i64>,
}

/// What traces need to know of a program. Its methods must be given the program that it was made for.
#[derive(Debug)]
pub struct Tracer {
    layout: Layout,
    types: Inferred,
}

impl Tracer {
    /// Creates a tracer for a program and the source code from which it was parsed.
    pub fn new(program: &Program, source: &str) -> Self {
        Tracer { layout: Layout::of(source), types: Inferred::of(program, true) }
    }

    /// [`Program::step`] with its trace. Without `has_values` that is much faster, and has only the first
    /// visit of each line, with nothing but its number.
    pub fn step(
        &self,
        program: &Program,
        (node, event): (&Node, &Event<'_>),
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
        has_values: bool,
    ) -> (Step, Trace) {
        let (step, trace, _) =
            self.step_with_inputs(program, (node, event), surroundings, environment, has_values);
        (step, trace)
    }

    /// [`Tracer::step`] with the values that the handler read before it changed them: its arguments, `now()`,
    /// and fields such as `my.term` or `n2.term`.
    pub fn step_with_inputs(
        &self,
        program: &Program,
        (node, event): (&Node, &Event<'_>),
        surroundings: Surroundings<'_>,
        environment: Environment<'_>,
        has_values: bool,
    ) -> (Step, Trace, Vec<Variable>) {
        let recorder = RefCell::new(Recorder::new(self, program, surroundings.nodes, has_values));
        let step = program.observed_step(node, event, surroundings, environment, &recorder);
        let error = step.result.as_ref().err().map(|problem| problem.text.clone());
        let mut recorder = recorder.into_inner();
        let inputs = std::mem::take(&mut recorder.inputs);
        (step, recorder.finish(error), inputs)
    }

    /// The trace of [`Program::evaluate`].
    pub fn property(
        &self,
        program: &Program,
        property: &Handler,
        snapshot: &Snapshot<'_>,
        surroundings: Surroundings<'_>,
    ) -> Trace {
        let recorder = RefCell::new(Recorder::new(self, program, surroundings.nodes, true));
        let verdict = program.observed_verdict(property, snapshot, surroundings, &recorder);
        let recorder = recorder.into_inner();
        let error = match verdict {
            Ok(crate::Verdict::Broken(reason)) if recorder.has_failed() => Some(reason),
            other => other.err().map(|problem| problem.text),
        };
        recorder.finish(error)
    }

    /// The name and the lines of each function.
    pub fn functions<'a>(&self, program: &'a Program) -> Vec<(&'a str, RangeInclusive<u32>)> {
        let lines = |first| first..=self.layout.block_end(first);
        program.functions.iter().map(|it| (&*it.name, lines(it.spot.line))).collect()
    }

    /// The last line of the block that begins on a line.
    pub fn block_end(&self, line: u32) -> u32 {
        self.layout.block_end(line)
    }

    /// Each `keyword`, `string` and `comment` with its start and the column after it, in order. A string has
    /// an entry for each of its lines.
    pub fn highlights(&self) -> Vec<(&'static str, Spot, u32)> {
        self.layout.highlights()
    }

    /// The [`Line::line`] that stands for a line of the source; for `else`, that of its first statement.
    /// `None` for a comment, a docstring or an empty line.
    pub fn statement_at(&self, line: u32) -> Option<u32> {
        self.layout.statement_at(line)
    }
}

/// The printed fields of a node in a cluster of `nodes` nodes, and the history variables, named as in
/// [`Change`]. The values are not [`abridged`].
pub fn fields(program: &Program, nodes: u16, node: &Node, ghost: Option<&Graph>) -> Vec<Variable> {
    let mut heap = crate::value::Heap::default();
    let roots = heap.load(node);
    printer::Printer::new(program, nodes).fields(&heap, &roots, ghost)
}
