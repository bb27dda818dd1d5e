//! Keeps the string "4" apart from the number 4, although the checkers compare values as texts.
//!
//! Most files have either strings alone or none. A file that mixes them with numbers, keywords or booleans is
//! read a second time, and its strings then keep their quotes.

use std::cell::Cell;

use super::edn_json::Value;
use super::recorded::Recorded;
use crate::history::{Command, Object, Record, Step, Text};
use crate::invariants::Invariant;

#[derive(Default)]
pub(super) struct ValueTypes<'a> {
    pub are_quoted: bool,
    /// The initial value from the options, which has no type.
    initial: Option<&'a str>,
    /// The types of all values, and of those that are spelled like the initial one.
    types: Cell<u8>,
    initial_types: Cell<u8>,
}

const STRING: u8 = 1;
const OTHER: u8 = 2;

fn quoted(text: &str) -> Text {
    Text::from(["\"", text, "\""].concat())
}

impl<'a> ValueTypes<'a> {
    pub fn new(initial: Option<&'a str>) -> Self {
        ValueTypes { initial, ..ValueTypes::default() }
    }

    /// Notes the type of a value, and returns the text that stands for it.
    pub fn spelling(&self, value: &Value<'_>, text: Text) -> Text {
        let kind = if matches!(value, Value::Text(_)) { STRING } else { OTHER };
        self.types.update(|types| types | kind);
        if self.initial == Some(&text) {
            self.initial_types.update(|types| types | kind);
        }
        if self.are_quoted && kind == STRING { quoted(&text) } else { text }
    }

    /// True if the history mixes types and only compares its values. Sums and appended texts have no types.
    pub fn need_quotes(&self, recorded: &Recorded) -> bool {
        let computes = |record: &Record| match &record.command {
            Command::Append(_) => recorded.object != Object::List,
            Command::Transaction(steps) => steps.iter().any(|it| matches!(it, Step::Transfer(..))),
            _ => false,
        };
        self.types.get() == STRING | OTHER
            && !matches!(recorded.subject.invariant, Some(Invariant::Counter | Invariant::Total))
            && !recorded.history.records.iter().any(computes)
    }

    /// The initial value, as a string if the file has it only as one.
    pub fn initial(&self) -> Option<Text> {
        let initial = self.initial.filter(|initial| !initial.is_empty())?;
        let is_quoted = self.are_quoted && self.initial_types.get() == STRING;
        Some(if is_quoted { quoted(initial) } else { Text::from(initial) })
    }
}
