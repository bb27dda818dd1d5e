//! An error in a text, with its position.

use std::fmt;

/// What is wrong in a recording or in a file of steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextError {
    /// The line, from 1; `None` if the error is about the whole text.
    pub line: Option<usize>,
    /// The column in characters, from 1; `None` if the error is about the whole line.
    pub column: Option<usize>,
    /// What was expected, and what was found.
    pub message: String,
}

impl TextError {
    /// An error about a whole line.
    pub fn at(line: usize, message: impl Into<String>) -> Self {
        TextError { line: Some(line), column: None, message: message.into() }
    }

    /// The error for a line of JSON, with this text, that is not what was expected.
    pub(crate) fn in_json(
        line: usize,
        text: &str,
        expected: &str,
        error: &serde_json::Error,
    ) -> Self {
        // serde_json appends the position to its message, and counts the column in bytes.
        let (message, position) =
            (error.to_string(), format!(" at line 1 column {}", error.column()));
        let why = message.strip_suffix(&position).unwrap_or(&message);
        let column = text.char_indices().take_while(|(offset, _)| *offset < error.column()).count();
        let column = (column > 0).then_some(column);
        TextError { column, ..TextError::at(line, format!("expected {expected}: {why}")) }
    }
}

impl From<String> for TextError {
    fn from(message: String) -> Self {
        TextError { line: None, column: None, message }
    }
}

impl fmt::Display for TextError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.column) {
            (Some(line), Some(column)) => write!(formatter, "line {line}, column {column}: ")?,
            (Some(line), None) => write!(formatter, "line {line}: ")?,
            (None, _) => {}
        }
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for TextError {}
