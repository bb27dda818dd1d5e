//! Distinguishes the string "4" from the number 4, although the checkers compare all values as strings.
//!
//! A file that mixes strings with numbers, keywords or booleans is parsed a second time, and its
//! strings then keep their quotes.

use std::cell::Cell;

use super::edn_json::Value;
use super::recorded::Recorded;
use crate::history::{Command, Object, Record, Step, Text};
use crate::invariants::Invariant;

#[derive(Default)]
pub(super) struct ValueTypes<'a> {
    pub are_quoted: bool,
    /// The initial value that the user gave as an option, which could mean a string or a number.
    initial: Option<&'a str>,
    /// A bit set of the value types seen in the file: `STRING`, `OTHER` or both.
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

    /// Records a value's type, and returns its text, in quotes if it is a string in a file of mixed types.
    pub fn spelling(&self, value: &Value<'_>, text: Text) -> Text {
        let kind = if matches!(value, Value::Text(_)) { STRING } else { OTHER };
        self.types.update(|types| types | kind);
        if self.initial == Some(&text) {
            self.initial_types.update(|types| types | kind);
        }
        if self.are_quoted && kind == STRING { quoted(&text) } else { text }
    }

    /// True if strings must keep their quotes, because the history mixes types. False if it sums or
    /// concatenates values, which quotes would break.
    pub(crate) fn need_quotes(&self, recorded: &Recorded) -> bool {
        let computes = |record: &Record| match &record.command {
            Command::Append(_) => recorded.object != Object::List,
            Command::Transaction(steps) => steps.iter().any(|it| matches!(it, Step::Transfer(..))),
            _ => false,
        };
        self.types.get() == STRING | OTHER
            && !matches!(recorded.subject.invariant, Some(Invariant::Counter | Invariant::Total))
            && !recorded.history.records.iter().any(computes)
    }

    /// The user's initial value. In a file of mixed types it is quoted if it occurs there only as a string.
    pub fn initial(&self) -> Option<Text> {
        let initial = self.initial.filter(|initial| !initial.is_empty())?;
        let is_quoted = self.are_quoted && self.initial_types.get() == STRING;
        Some(if is_quoted { quoted(initial) } else { Text::from(initial) })
    }
}
