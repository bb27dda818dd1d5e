//! The errors of a session, as the page shows them.

use std::fmt;

use serde::Serialize;
use stdx::{Phrase, Say};

use crate::scenario::link::LinkError;
use crate::world::Refusal;

/// An error as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SessionError {
    /// `text`, `link`, `refused`, `bound`; `protocol` or `part` for code to be fetched; `module` for a
    /// file that `addModule` must be given.
    pub kind: &'static str,
    /// A stable word for the reason, for translation.
    pub code: String,
    /// One sentence that says what, where and what was expected.
    pub message: Phrase,
    /// The line of a text, from one.
    pub line: Option<u32>,
    /// The column of a text, from one.
    pub column: Option<u32>,
    /// The SQL of a link that does not open, for the editor.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sql: Option<String>,
}

impl SessionError {
    pub(super) fn new(kind: &'static str, code: &str, message: Phrase) -> Self {
        SessionError { kind, code: code.to_owned(), message, line: None, column: None, sql: None }
    }

    /// Something wrong with a text, told in one sentence.
    pub fn text(message: Phrase) -> Self {
        SessionError::new("text", "syntax", message)
    }

    /// Something wrong with an action that a page asked for.
    pub fn request(message: Phrase) -> Self {
        SessionError::new("refused", "no-such-name", message)
    }

    /// A node refuses an operator's command, in its own words.
    pub(super) fn declined(reason: Phrase) -> Self {
        SessionError::new("refused", "declined", reason)
    }
}

impl fmt::Display for SessionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.message.as_str())
    }
}

impl std::error::Error for SessionError {}

impl From<LinkError> for SessionError {
    fn from(error: LinkError) -> Self {
        SessionError::new("link", error.code(), error.said())
    }
}

impl From<Refusal> for SessionError {
    fn from(refusal: Refusal) -> Self {
        SessionError::new("refused", refusal.code(), refusal.said())
    }
}

impl From<crate::scenario::TextError> for SessionError {
    fn from(error: crate::scenario::TextError) -> Self {
        let (line, column) = (Some(error.line), Some(error.column));
        SessionError { line, column, ..SessionError::new("text", "syntax", error.message) }
    }
}
