//! The lines that `mysql` and `psql` print between statements.
//!
//! A line counts as output only if it has one of the forms below. Any other line may be a heading.

use super::labels::{first_word, starts_statement};

/// The beginnings of lines that report a result.
const RESULTS: [&str; 7] =
    ["Query OK", "Empty set", "Rows matched:", "Records:", "Database changed", "Time: ", "Table:"];

/// The beginnings of `psql`'s messages, and of their further lines.
const MESSAGES: [&str; 9] = [
    "ERROR:",
    "DETAIL:",
    "HINT:",
    "CONTEXT:",
    "WARNING:",
    "NOTICE:",
    "LINE ",
    "SQL statement \"",
    "^",
];

/// The kind of output to which the previous line belonged.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Output {
    #[default]
    None,
    /// A table of `mysql`, which has borders.
    Framed,
    /// A table of `psql`, which ends with its number of rows.
    Aligned,
    /// One field on each line, after `\G` or `\x`.
    Vertical,
}

/// True for a standalone line that only a database client would print.
pub(super) fn is_report(text: &str) -> bool {
    let is_counted =
        |rest: &str| text.starts_with(|it: char| it.is_ascii_digit()) && text.contains(rest);
    let is_error = text.strip_prefix("ERROR ").is_some_and(|it| it.starts_with(char::is_numeric));
    RESULTS.iter().chain(&MESSAGES).any(|start| text.starts_with(start))
        || is_error
        || is_counted(" in set")
        || is_row_count(text)
        || text.starts_with("Process ") && text.contains("; blocked by process ")
}

fn is_row_count(text: &str) -> bool {
    let inner = text.strip_prefix('(').and_then(|it| it.strip_suffix(')'));
    inner.is_some_and(|it| {
        it.starts_with(|it: char| it.is_ascii_digit())
            && (it.contains(" row") || it.contains(" 行"))
    })
}

/// True for the line below the names of the columns in a table of `psql`.
fn is_rule(line: &str) -> bool {
    let text = line.trim();
    text.starts_with("---") && text.chars().all(|it| it == '-' || it == '+')
}

/// True for a command tag of `psql`, such as `UPDATE 1`, after a statement with this first word.
pub(super) fn is_tag(line: &str, verb: &str) -> bool {
    let is_detail = |word: &str| {
        word.parse::<u32>().is_ok() || ["TABLE", "INDEX", "TRANSACTION"].contains(&word)
    };
    let tag = first_word(line);
    let ends = ["commit", "rollback", "end", "abort"];
    (tag == verb || ends.contains(&verb) && ends.contains(&&*tag))
        && starts_statement(line)
        && !line.contains(|it: char| it.is_lowercase() || it == ';')
        && line.split_whitespace().skip(1).all(is_detail)
}

impl Output {
    /// The kind of output that includes a line, given the lines after it; `None` if it is no output.
    pub fn after(self, line: &str, later: &[&str]) -> Option<Output> {
        let text = line.trim();
        let is_border = text.starts_with("+-") && text.chars().all(|it| it == '-' || it == '+');
        let starts_record =
            text.starts_with("***") && text.contains(". row *") || text.starts_with("-[ RECORD");
        // Without the closing row count, a table's rows cannot be distinguished from a heading.
        let has_end = || {
            let mut rows = later
                .iter()
                .map(|it| it.trim())
                .take_while(|it| !it.is_empty() && !it.ends_with(';'));
            rows.any(is_row_count)
        };
        match self {
            _ if is_report(text)
                && (self != Output::Aligned || is_row_count(text))
                && !text.starts_with("Table:") =>
            {
                Some(Output::None)
            }
            _ if is_border => Some(Output::Framed),
            _ if starts_record => Some(Output::Vertical),
            Output::Aligned => Some(self),
            Output::Framed if text.starts_with('|') => Some(self),
            Output::Vertical if text.contains(": ") || text.contains(" | ") => Some(self),
            _ if text.starts_with("Table:") => Some(Output::None),
            _ if later.first().is_some_and(|it| is_rule(it)) && has_end() => Some(Output::Aligned),
            _ => None,
        }
    }
}
