//! The text files that the commands read, and the positions of errors in them.

use std::path::Path;

use files::{Diagnostic, Input, Kind};

use crate::TextError;
use crate::steps::TEXT_BYTES_MAX;

const RECORDING_BYTES_MAX: usize = 2 << 30;

/// A decoded input.
pub(crate) struct Text {
    pub name: String,
    pub content: String,
    kind: Kind,
}

impl Text {
    /// Reads steps or names. `what` names the file in the error about its size.
    pub(crate) fn read(path: &Path, what: &str) -> Result<Self, Diagnostic> {
        let input = Input::open(path)?;
        let (name, kind) = (input.name().to_owned(), input.kind());
        Ok(Text { name, kind, content: input.text(TEXT_BYTES_MAX, what)? })
    }

    /// Reads a recording, which an interruption may have cut off within a character.
    pub(crate) fn read_recording(input: Input) -> Result<Self, Diagnostic> {
        let (name, kind) = (input.name().to_owned(), input.kind());
        let what = Kind::Recording.description();
        let text = Text { name, kind, content: String::new() };
        match input.log(RECORDING_BYTES_MAX, what) {
            Ok(content) => Ok(Text { content, ..text }),
            // A file that fails to decode may still be a log, which can be read once its encoding is given.
            Err(error) => {
                Err(text.wrong_kind(what).filter(|_| kind == Kind::Module).unwrap_or(error))
            }
        }
    }

    /// The error for a file that could not be parsed, if another command reads its kind.
    pub(crate) fn wrong_kind(&self, expected: &str) -> Option<Diagnostic> {
        let has_protocol = || self.content.lines().any(|line| line.starts_with("protocol "));
        let is_other = match self.kind {
            // Steps have the syntax of a scenario.
            Kind::Scenario => has_protocol(),
            Kind::Recording | Kind::ForeignRecording => expected != Kind::Recording.description(),
            Kind::Document | Kind::Unknown => false,
            _ => true,
        };
        is_other.then(|| format!("{}: {}", self.name, self.kind.refusal(expected)).into())
    }

    /// Turns a parse error into a diagnostic with its line and column in this file.
    pub(crate) fn locate(&self, TextError { line, column, message }: &TextError) -> Diagnostic {
        let Some(line) = *line else { return format!("{}: {message}", self.name).into() };
        Diagnostic::new(message).at(
            &self.name,
            &self.content,
            line as u32,
            column.unwrap_or(0) as u32,
        )
    }
}
