//! The error for a script that the model cannot run.

use std::fmt;

use stdx::{Phrase, phrase};

/// A place in a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Position {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column in characters, starting at 1.
    pub column: u32,
}

impl Position {
    pub const START: Position = Position { line: 1, column: 1 };

    pub fn refuse(self, message: Phrase) -> Refusal {
        Refusal { position: self, message }
    }
}

/// SQL that is invalid, not modelled, or beyond a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    position: Position,
    message: Phrase,
}

impl Refusal {
    /// The line, from one.
    pub fn line(&self) -> u32 {
        self.position.line
    }

    /// The column, from one, in characters.
    pub fn column(&self) -> u32 {
        self.position.column
    }

    /// What is wrong, and what was expected.
    pub fn message(&self) -> &Phrase {
        &self.message
    }

    /// The message with its position.
    pub fn description(&self) -> Phrase {
        phrase!("line {0}, column {1}: {2}", self.line(), self.column(), self.message)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.description().as_str())
    }
}

impl std::error::Error for Refusal {}
