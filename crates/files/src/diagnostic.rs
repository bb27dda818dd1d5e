//! An error for the user, with its position in a file if it has one.

use std::fmt;

use crate::Kind;

/// Bad input, or an output that cannot be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The fault, and what was expected.
    pub message: String,
    /// The position of the fault.
    pub position: Option<Box<Position>>,
    /// The kind of the faulty input.
    pub kind: Option<Kind>,
}

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Position {
    /// The file's name.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// The text of the line.
    pub excerpt: String,
}

impl Diagnostic {
    /// An error without a position.
    pub fn new(message: impl fmt::Display) -> Self {
        Diagnostic { message: message.to_string(), position: None, kind: None }
    }

    /// Places the error in the file with this text. Column 0 stands for the first word of the line.
    #[must_use]
    pub fn at(self, file: &str, text: &str, line: u32, column: u32) -> Self {
        let line = line.max(1);
        let excerpt = text.lines().nth(line as usize - 1).unwrap_or_default().to_owned();
        let indent = excerpt.chars().take_while(|c| c.is_whitespace()).count() as u32;
        let column = if column == 0 { indent + 1 } else { column };
        let position = Position { file: file.to_owned(), line, column, excerpt };
        Diagnostic { position: Some(Box::new(position)), ..self }
    }
}

impl From<String> for Diagnostic {
    fn from(message: String) -> Self {
        Diagnostic::new(message)
    }
}

impl From<stdx::Phrase> for Diagnostic {
    fn from(message: stdx::Phrase) -> Self {
        Diagnostic::new(message)
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(Position { file, line, column, .. }) = self.position.as_deref() {
            write!(formatter, "{file}:{line}:{column}: ")?;
        }
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Diagnostic {}

impl Kind {
    /// The message for an input of this kind where something else was expected, with the command that reads
    /// it.
    pub fn refusal(self, expected: &str) -> String {
        let found = format!("expected {expected}, found {}", self.description());
        let command = match self {
            Kind::Task | Kind::Chapter | Kind::Document => "check",
            Kind::History | Kind::ForeignHistory => "history",
            Kind::Recording | Kind::ForeignRecording => "trace",
            Kind::Sql => "sql",
            Kind::Scenario
            | Kind::Source
            | Kind::Module
            | Kind::Export
            | Kind::Replay
            | Kind::Link => "run",
            Kind::Report | Kind::Picture | Kind::Unknown => return found,
        };
        format!("{found}; `consensus-playground {command}` reads it")
    }
}
