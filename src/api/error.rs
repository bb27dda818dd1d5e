//! The one error type of the interface.

use std::fmt;

use crate::scenario::TextError;

/// Bad input. It prints as one line: where, what was found, and what was expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    kind: ErrorKind,
    line: Option<u32>,
    column: Option<u32>,
    message: String,
}

/// The input that an [`Error`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorKind {
    /// A scenario or step cannot be parsed, or there is no scenario of that name.
    Scenario,
    /// A step is impossible in the present state, such as the restart of a running node.
    Step,
    /// An `expect` line is false.
    Expectation,
    /// A link cannot be read or made.
    Link,
    /// An option of a search is wrong.
    Search,
    /// A history cannot be read, or there is no consistency model of that name.
    History,
    /// The [`Descriptor`](super::protocol::Descriptor) of your own protocol, or a module, cannot be used.
    Protocol,
}

impl Error {
    pub(super) fn new(kind: ErrorKind, message: impl ToString) -> Self {
        Error { kind, line: None, column: None, message: message.to_string() }
    }

    pub(super) fn at_line(self, line: u32) -> Self {
        Error { line: Some(line), ..self }
    }

    pub(super) fn syntax(TextError { line, column, message }: TextError) -> Self {
        Error {
            kind: ErrorKind::Scenario,
            line: Some(line),
            column: Some(column),
            message: message.to_string(),
        }
    }

    /// The kind of input that the error is about.
    pub fn kind(&self) -> ErrorKind {
        self.kind
    }

    /// The line of the error in the text that was given, counted from 1.
    pub fn line(&self) -> Option<u32> {
        self.line
    }

    /// The column of the error in its line, in characters counted from 1.
    pub fn column(&self) -> Option<u32> {
        self.column
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.column) {
            (Some(line), Some(column)) => write!(f, "line {line}, column {column}: ")?,
            (Some(line), None) => write!(f, "line {line}: ")?,
            (None, _) => {}
        }
        f.write_str(&self.message)
    }
}

stdx::said_as_printed!(Error);

impl std::error::Error for Error {}
