//! The code of a step as the page gets it. [`language::trace`] describes the parts of a trace.

use language::trace::{Change, Condition, Line, LineEffect, Trace, Variable};
use serde::Serialize;
use stdx::Phrase;

use crate::model::ids::{ClientId, NodeId};
use crate::model::view::Field;
use crate::protocol::Sheet;

/// What a step ran, and what it did.
#[derive(Default, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeView {
    pub step: u64,
    pub search: Option<CodeSearch>,
    /// The number of steps that were searched.
    pub searched: u64,
    /// A built-in protocol has none, and no traces.
    pub source: Option<String>,
    pub functions: Vec<CodeFunction>,
    /// Empty unless the query asks for `tokens`.
    pub tokens: Vec<CodeToken>,
    /// The handlers, then the properties that are violated at this step.
    pub traces: Vec<CodeTrace>,
    pub focus: Option<CodeFocus>,
    /// The node that acted.
    pub node: Option<u16>,
    pub rules: Vec<CodeRule>,
    pub changes: Vec<CodeChange>,
    pub fields: Vec<CodeField>,
    pub effects: Vec<CodeEffect>,
}

/// The result of a search for a line or a change.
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

/// A part of a line that is highlighted. Columns are as in [`CodeCondition`].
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

/// The index of a trace, and that of a line in it.
#[derive(Clone, Copy, PartialEq, PartialOrd, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeFocus {
    pub trace: usize,
    pub position: usize,
}

/// One call of a handler, or of an invariant or liveness property.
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

/// One execution of a line.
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

/// A condition. Columns count code points from one, and the end is exclusive.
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

/// A rule that was asked for.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeRule {
    pub id: &'static str,
    pub on: bool,
}

/// A field of the node after the step.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeField {
    /// As the page asks for the step that changed it.
    pub name: String,
    /// The name as it is shown.
    pub label: Phrase,
    pub value: Phrase,
}

/// A field with another value, which is empty where the field does not exist.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CodeChange {
    /// As the page asks for the step that changed it.
    pub name: String,
    /// The name as it is shown.
    pub label: Phrase,
    pub old: Phrase,
    pub new: Phrase,
}

/// An effect, a choice or a printed text.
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
    /// The receiver, the timer's duration, or the options.
    pub detail: Option<String>,
}

impl CodeTrace {
    /// Without a node, of an invariant.
    pub(super) fn of(trace: Trace, node: Option<NodeId>, sheet: &Sheet) -> Self {
        CodeTrace {
            kind: if node.is_some() { "handler" } else { "invariant" },
            node: node.map(|node| node.0),
            name: trace.name.to_string(),
            lines: trace.lines.into_iter().map(|line| CodeLine::of(line, sheet)).collect(),
            is_abridged: trace.is_abridged,
        }
    }
}

impl CodeLine {
    fn of(line: Line, sheet: &Sheet) -> Self {
        let field = |(name, value): Variable| Field::new(Phrase::data(&name), Phrase::data(&value));
        let condition = |it: Condition| CodeCondition {
            line: it.start.line,
            column: it.start.column,
            end_line: it.end.line,
            end_column: it.end.column,
            holds: it.holds,
            detail: it.detail,
            rule: it.rule.map(|rule| CodeRule::of(rule, sheet)),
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
            rules: line.rules.iter().map(|rule| CodeRule::of(*rule, sheet)).collect(),
            changes: line.changes.into_iter().map(CodeChange::of).collect(),
            effects: line.effects.iter().map(CodeEffect::of).collect(),
            error: line.error,
        }
    }
}

impl CodeRule {
    pub(super) fn of((index, on): (u8, bool), sheet: &Sheet) -> Self {
        CodeRule { id: sheet.rules[usize::from(index)].id, on }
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
