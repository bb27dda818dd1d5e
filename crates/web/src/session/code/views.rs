//! The data that the page's source-level debugger displays. [`language::trace`] documents the parts of a
//! trace.

use language::trace::{Change, Condition, Line, LineEffect, Trace, Variable};
use serde::Serialize;
use stdx::Phrase;

use consensus_playground::model::ids::{ClientId, NodeId};
use consensus_playground::model::view::Field;
use consensus_playground::protocol::Descriptor;

/// The debugger's view of one step: the code that ran, and its effects.
#[derive(Default, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeView {
    pub step: u64,
    pub search: Option<CodeSearch>,
    /// The number of steps that were searched.
    pub searched: u64,
    /// The model's source code; `None` for a protocol implemented in Rust, which has no traces either.
    pub source: Option<String>,
    pub functions: Vec<CodeFunction>,
    /// The tokens for syntax highlighting; empty unless the query sets `tokens`.
    pub tokens: Vec<CodeToken>,
    /// The traces of the handlers that ran, followed by those of the properties violated at this step.
    pub traces: Vec<CodeTrace>,
    pub focus: Option<CodeFocus>,
    /// The node that acted.
    pub node: Option<u16>,
    pub rules: Vec<CodeRule>,
    pub changes: Vec<CodeChange>,
    pub fields: Vec<CodeField>,
    pub effects: Vec<CodeEffect>,
}

/// The result of searching the run for a step that executes a given line or changes a given field.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CodeSearch {
    Found,
    NotFound,
    Limit,
    /// No handler can run the line.
    NoCode,
}

/// A function of the source code.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeFunction {
    pub name: String,
    pub line: u32,
    pub end_line: u32,
}

/// A token for syntax highlighting. Columns count code points from 1, and the end is exclusive.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeToken {
    #[cfg_attr(test, ts(type = r#""keyword" | "string" | "comment""#))]
    pub kind: &'static str,
    pub line: u32,
    pub column: u32,
    pub end_column: u32,
}

/// The executed line to highlight: an index into `traces`, and an index into that trace's `lines`.
#[derive(Clone, Copy, PartialEq, PartialOrd, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeFocus {
    pub trace: usize,
    pub position: usize,
}

/// The execution trace of one call of a handler, an invariant or a liveness property.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeTrace {
    #[cfg_attr(test, ts(type = r#""handler" | "invariant""#))]
    pub kind: &'static str,
    pub node: Option<u16>,
    pub name: String,
    pub lines: Vec<CodeLine>,
    pub is_abridged: bool,
}

/// One execution of a source line, with its variables, conditions and effects.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeLine {
    pub line: u32,
    pub end_line: u32,
    pub depth: usize,
    pub skipped: usize,
    #[cfg_attr(
        test,
        ts(type = r#""def" | "branch" | "loop" | "assert" | "return" | "statement""#)
    )]
    pub kind: &'static str,
    pub taken: Option<bool>,
    pub value: Option<String>,
    pub variables: Vec<Field>,
    pub witnesses: Vec<Field>,
    pub conditions: Vec<CodeCondition>,
    pub calls: Vec<u32>,
    pub rules: Vec<CodeRule>,
    pub changes: Vec<CodeChange>,
    pub effects: Vec<CodeEffect>,
    pub error: Option<Phrase>,
}

/// An evaluated condition and its source range. Columns count code points from 1, and the end is exclusive.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeCondition {
    pub line: u32,
    pub column: u32,
    pub end_line: u32,
    pub end_column: u32,
    pub holds: bool,
    pub detail: Option<String>,
    pub rule: Option<CodeRule>,
}

/// A protocol rule that the code consulted, and whether the rule was switched on.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeRule {
    pub id: &'static str,
    pub on: bool,
}

/// A field of the acting node, with its value after the step.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeField {
    /// The field's identifier, which the page passes as `field` to search for the step that changed it.
    pub name: String,
    /// The field's name for display.
    pub label: Phrase,
    pub value: Phrase,
}

/// A field whose value changed. `old` is empty if the field was added, and `new` is empty if it was removed.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeChange {
    /// The field's identifier, which the page passes as `field` to search for the step that changed it.
    pub name: String,
    /// The field's name for display.
    pub label: Phrase,
    pub old: Phrase,
    pub new: Phrase,
}

/// A side effect of a handler: a message, a timer change, a nondeterministic choice or printed text.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeEffect {
    #[cfg_attr(
        test,
        ts(type = r#""send" | "broadcast" | "reply" | "redirect"
            | "set-timer" | "stop-timer" | "choice" | "print""#)
    )]
    pub kind: &'static str,
    pub text: Phrase,
    /// The receiver of a message, the duration of a timer, or the options of a choice.
    pub detail: Option<String>,
}

impl CodeTrace {
    /// Converts an interpreter trace. `node` ran the handler, and is `None` for the trace of an invariant.
    pub(super) fn of(trace: Trace, node: Option<NodeId>, descriptor: &Descriptor) -> Self {
        CodeTrace {
            kind: if node.is_some() { "handler" } else { "invariant" },
            node: node.map(|node| node.0),
            name: trace.name.to_string(),
            lines: trace.lines.into_iter().map(|line| CodeLine::of(line, descriptor)).collect(),
            is_abridged: trace.is_abridged,
        }
    }
}

impl CodeLine {
    fn of(line: Line, descriptor: &Descriptor) -> Self {
        let field = |(name, value): Variable| Field::new(Phrase::data(&name), Phrase::data(&value));
        let condition = |it: Condition| CodeCondition {
            line: it.start.line,
            column: it.start.column,
            end_line: it.end.line,
            end_column: it.end.column,
            holds: it.holds,
            detail: it.detail,
            rule: it.rule.map(|rule| CodeRule::of(rule, descriptor)),
        };
        CodeLine {
            line: line.line,
            end_line: line.end_line,
            depth: line.depth,
            skipped: line.skipped,
            kind: line.kind,
            taken: line.taken,
            value: line.value,
            variables: line.variables.into_iter().map(field).collect(),
            witnesses: line.witnesses.into_iter().map(field).collect(),
            conditions: line.conditions.into_iter().map(condition).collect(),
            calls: line.calls,
            rules: line.rules.iter().map(|rule| CodeRule::of(*rule, descriptor)).collect(),
            changes: line.changes.into_iter().map(CodeChange::of).collect(),
            effects: line.effects.iter().map(CodeEffect::of).collect(),
            error: line.error,
        }
    }
}

impl CodeRule {
    pub(super) fn of((index, on): (u8, bool), descriptor: &Descriptor) -> Self {
        CodeRule { id: descriptor.rules[usize::from(index)].id, on }
    }
}

impl CodeChange {
    pub(super) fn of(change: Change) -> Self {
        let [label, old, new] = [&*change.name, &change.old, &change.new].map(Phrase::data);
        CodeChange { name: change.name.to_string(), label, old, new }
    }
}

impl CodeEffect {
    pub(super) fn of(effect: &LineEffect) -> Self {
        let client = effect.client.and_then(|client| u8::try_from(client).ok());
        let detail = client.map(|it| ClientId(it).to_string()).or_else(|| effect.detail.clone());
        CodeEffect { kind: effect.kind, text: Phrase::data(&effect.text), detail }
    }
}
