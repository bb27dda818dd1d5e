//! Parse errors in history files.

use std::fmt;

use stdx::conclusion::{Conclusion, NOTHING_CHECKED};
use stdx::worded;

pub(super) const EMPTY: &str = "the file is empty";
pub(super) const NO_OPERATIONS: &str =
    "expected operations of clients, found none in the whole file";

/// An error in a file, with its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    /// The line number of the error, starting at 1.
    pub line: u32,
    /// The error message, without the line number.
    pub message: String,
}

impl FileError {
    /// An inconclusive result if the only problem is that the file has no operations; `None` for other
    /// errors.
    pub fn conclusion(&self) -> Option<Conclusion> {
        let is_empty = [EMPTY, NO_OPERATIONS].contains(&&*self.message);
        is_empty
            .then(|| Conclusion::inconclusive(NOTHING_CHECKED, "The history has no operations."))
    }

    /// The error's column in the text of its line, starting at 1; `None` if it cannot be located.
    // Adding a column field would break the public struct, so the column is recovered from the text
    // that the message quotes.
    pub fn column(&self, line: &str) -> Option<u32> {
        let message = &*self.message;
        let quoted = || {
            let found = message.split_once('“')?.1.rsplit_once('”')?.0.trim_end_matches('…');
            let line = line.replace('\t', " ");
            line.strip_suffix(found).map(str::len).or_else(|| only_word(&line, found))
        };
        let field = || {
            let typed = message.split_once(", found").and_then(|it| it.0.rsplit_once(" as "));
            let name = typed.map(|it| it.1).or_else(|| message.rsplit('`').nth(1))?;
            only_word(line, name.trim_start_matches(':'))
        };
        let end = message.ends_with("found the end").then_some(line.len());
        let offset = end.or_else(quoted).or_else(field)?;
        Some(line[..offset].chars().count() as u32 + 1)
    }

    /// The error "expected …, found …", where `found` is a description such as "a list".
    pub(super) fn expected(line: u32, expected: &str, found: &str) -> Self {
        FileError { line, message: worded!("expected {0}, found {1}", expected, found) }
    }

    /// The error "expected …, found …", where `found` is input text, which is quoted and truncated.
    pub(super) fn instead(line: u32, expected: &str, found: &str) -> Self {
        const FOUND_MAX: usize = 60;
        let mut quoted = String::from("“");
        quoted.extend(found.chars().take(FOUND_MAX).map(|c| if c.is_control() { ' ' } else { c }));
        quoted += if found.chars().nth(FOUND_MAX).is_some() { "…”" } else { "”" };
        FileError::expected(line, expected, &quoted)
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&worded!("line {0}: {1}", self.line, self.message))
    }
}

/// The byte offset of `word` in a line, if it occurs exactly once at the start of a word.
fn only_word(line: &str, word: &str) -> Option<usize> {
    let offsets = line.match_indices(word).map(|(at, _)| at);
    let mut starts = offsets.filter(|at| !line[..*at].ends_with(char::is_alphanumeric));
    starts.next().filter(|_| starts.next().is_none())
}
