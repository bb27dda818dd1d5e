//! Parse errors in history files.

use stdx::conclusion::{Conclusion, NOTHING_CHECKED};
use stdx::{Phrase, Say, phrase};
use tables::{IGNORE, TimeError};

pub(super) const EMPTY: &str = "the file is empty";
pub(super) const NO_OPERATIONS: &str =
    "expected operations of clients, found none in the whole file";

/// The most characters of the input that a message quotes.
const FOUND_MAX: usize = 60;
/// The template of a message with the command-line options that it advises.
const ADVISED: &str = "{0}; add {1}";
const DATE_ORDERS: &str = "--date-order dmy, mdy or ymd";

/// An error in a file, with its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    /// The line number of the error, starting at 1.
    pub line: u32,
    /// The error message, without the line number.
    pub message: Phrase,
}

impl FileError {
    /// An inconclusive result if the only problem is that the file has no operations; `None` for other
    /// errors.
    pub fn conclusion(&self) -> Option<Conclusion> {
        let is_empty = [EMPTY, NO_OPERATIONS].contains(&self.message.as_str());
        is_empty
            .then(|| Conclusion::inconclusive(NOTHING_CHECKED, "The history has no operations."))
    }

    /// The error's column in the text of its line, starting at 1; `None` if it cannot be located.
    // The readers of most formats keep no offsets, so this looks for the text that the message quotes.
    pub fn column(&self, line: &str) -> Option<u32> {
        let message = self.without_advice().as_str();
        let quoted = || {
            let found = message.split_once('“')?.1.rsplit_once('”')?.0.trim_end_matches('…');
            let line = line.replace('\t', " ");
            line.strip_suffix(found).map(str::len).or_else(|| only_word(&line, found))
        };
        let field = || {
            let typed = message.split_once(", found").and_then(|it| it.0.rsplit_once(" as "));
            let name = typed.map(|it| it.1).or_else(|| {
                let unknown = message.strip_prefix("the unknown field `");
                unknown.and_then(|rest| rest.split('`').next()).or(message.rsplit('`').nth(1))
            })?;
            only_word(line, name.trim_start_matches(':'))
        };
        let end = message.ends_with("found the end").then_some(line.len());
        let offset = end.or_else(quoted).or_else(field)?;
        Some(line[..offset].chars().count() as u32 + 1)
    }

    /// Adds options of the command line that would help, such as `--column call=NAME`.
    pub(super) fn advising(mut self, options: &str) -> Self {
        self.message = Phrase::sentence(ADVISED, &[&self.message, &options]);
        self
    }

    pub(super) fn without_advice(&self) -> &Phrase {
        match self.message.template() {
            Some(ADVISED) => &self.message.values()[0],
            _ => &self.message,
        }
    }

    /// The error without options that do not apply.
    pub(crate) fn unadvised(self) -> Self {
        FileError { line: self.line, message: self.without_advice().into() }
    }

    /// The error for a word that is none of the `expected` keywords.
    pub(super) fn unknown_word(line: u32, expected: &str, found: &str) -> Self {
        let error = FileError::instead(line, expected, found);
        let word = &found[..found.floor_char_boundary(FOUND_MAX)];
        error.advising(&format!("--word {}", quoted_for_shell(&format!("MEANING={word}"))))
    }

    /// The error for an unknown field that seems to hold what belongs in `proper`.
    pub(super) fn misplaced(line: u32, proper: &str, name: &str) -> Self {
        let message = phrase!("expected the result in `{0}`, found `{1}`", proper, name);
        FileError { line, message }.mapping(&[proper], name)
    }

    /// Advises to map a column to one of these fields, or to ignore it.
    pub(super) fn mapping(self, fields: &[&str], column: &str) -> Self {
        let option = |field| format!("--column {}", quoted_for_shell(&format!("{field}={column}")));
        self.advising(&Vec::from_iter(fields.iter().chain(&[IGNORE]).map(option)).join(" or "))
    }

    /// Advises to read a text as nil.
    pub(super) fn advising_nil(self, text: &str) -> Self {
        let word = &text[..text.floor_char_boundary(FOUND_MAX)];
        self.advising(&format!(
            "--word {} if it means no value",
            quoted_for_shell(&format!("nil={word}"))
        ))
    }

    pub(super) fn of_time(line: u32, TimeError { message, needs_order }: TimeError) -> Self {
        let error = FileError { line, message };
        if needs_order { error.advising(DATE_ORDERS) } else { error }
    }

    pub(super) fn needs_date_order(&self) -> bool {
        self.message.template() == Some(ADVISED) && self.message.values()[1].as_str() == DATE_ORDERS
    }

    /// The error for a mapping of a column that the file lacks.
    pub(super) fn no_column(line: u32, name: &str) -> Self {
        FileError { line, message: phrase!("the file has no column or field `{0}`", name) }
    }

    /// The error "expected …, found …", where `found` is a description such as "a list".
    pub(super) fn expected(line: u32, expected: impl Say, found: &str) -> Self {
        FileError {
            line,
            message: phrase!("expected {0}, found {1}", Phrase::choices(&expected), found),
        }
    }

    /// The error "expected …, found …", where `found` is input text, which is quoted and truncated.
    pub(super) fn instead(line: u32, expected: impl Say, found: &str) -> Self {
        let mut quoted = String::from("“");
        quoted.extend(found.chars().take(FOUND_MAX).map(|c| if c.is_control() { ' ' } else { c }));
        quoted += if found.chars().nth(FOUND_MAX).is_some() { "…”" } else { "”" };
        FileError::expected(line, expected, &quoted)
    }
}

impl Say for FileError {
    fn said(&self) -> Phrase {
        phrase!("line {0}: {1}", self.line, self.message)
    }
}

stdx::printed_as_said!(FileError);

fn quoted_for_shell(argument: &str) -> String {
    let is_plain = argument.chars().all(|c| c.is_alphanumeric() || "=_-./".contains(c));
    if is_plain { argument.to_owned() } else { format!("'{argument}'") }
}

/// The byte offset of `word` in a line, if it occurs exactly once at the start of a word.
fn only_word(line: &str, word: &str) -> Option<usize> {
    let offsets = line.match_indices(word).map(|(at, _)| at);
    let mut starts = offsets.filter(|at| !line[..*at].ends_with(char::is_alphanumeric));
    starts.next().filter(|_| starts.next().is_none())
}
