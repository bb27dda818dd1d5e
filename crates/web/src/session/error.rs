//! The errors of a session, as the page shows them.

use std::fmt;

use serde::Serialize;
use stdx::{Phrase, Say};

use consensus_playground::scenario::link::LinkError;
use consensus_playground::world::Refusal;

/// An error that a session returns to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SessionError {
    /// The category: `text`, `link`, `refused`, `bound` or `edit`; `protocol` or `part` if code must be
    /// fetched first; `module` if a file must first be passed to `addModule`.
    pub kind: &'static str,
    /// A stable identifier of the cause, by which the page can look up a translation.
    pub code: String,
    /// One sentence that says what is wrong, where, and what was expected.
    pub message: Phrase,
    /// The 1-based line of the error in the scenario or source code; `None` if the error has no location.
    pub line: Option<u32>,
    /// The 1-based column of the error; `None` if the error has no location.
    pub column: Option<u32>,
    /// If a link fails to open and contains an SQL script, that script, so that the editor can still show it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub sql: Option<String>,
}

impl SessionError {
    pub(super) fn new(kind: &'static str, code: &str, message: Phrase) -> Self {
        SessionError { kind, code: code.to_owned(), message, line: None, column: None, sql: None }
    }

    /// A syntax error in a scenario or in source code, without a location.
    pub fn text(message: Phrase) -> Self {
        SessionError::new("text", "syntax", message)
    }

    /// An error for an invalid request from the page, such as one that names an unknown action or rule.
    pub fn request(message: Phrase) -> Self {
        SessionError::new("refused", "no-such-name", message)
    }

    /// An error for an operator command that a node declined, with the reason that the node gave.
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

impl From<consensus_playground::scenario::TextError> for SessionError {
    fn from(error: consensus_playground::scenario::TextError) -> Self {
        let (line, column) = (Some(error.line), Some(error.column));
        SessionError { line, column, ..SessionError::new("text", "syntax", error.message) }
    }
}
