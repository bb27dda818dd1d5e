//! Parses checking options from text, for callers without a command line. The first line names the
//! object type and may be empty. Each further line is an option, such as `total-amount 100`.

use stdx::{Phrase, phrase};

use crate::formats::{BYTES_MAX, FORMATS, FileError, HistoryFile, Mapping, Reading, Subject};
use crate::invariants::Bounds;
use crate::transactions::Isolation;

/// The user's options for parsing and checking a history.
#[derive(Default)]
pub(crate) struct Options<'a> {
    pub reading: Reading<'a>,
    pub mapping: Mapping,
    pub bounds: Bounds,
    /// An isolation level to check instead of the consistency models.
    pub level: Option<Isolation>,
    /// True if the caller shows the conclusion's omissions and has controls for the mapping, so that no
    /// other text needs to mention them.
    pub is_for_page: bool,
}

pub(crate) fn unknown(what: &str, word: &str) -> Phrase {
    phrase!("there is no {0} “{1}”", what, word)
}

impl<'a> Options<'a> {
    pub fn parse(format: Option<&str>, object: Option<&'a str>) -> Result<Self, Phrase> {
        let mut options = Options::default();
        if let Some(word) = format {
            let found = FORMATS.iter().find(|(_, name, _)| *name == word);
            options.reading.format = Some(found.ok_or_else(|| unknown("format", word))?.0);
        }
        let mut lines = object.unwrap_or_default().lines();
        if let Some(word) = lines.next().filter(|word| !word.is_empty()) {
            options.reading.subject =
                Some(Subject::of(word).ok_or_else(|| unknown("object", word))?);
        }
        for line in lines {
            let (name, value) = line.split_once(' ').unwrap_or((line, ""));
            let no_number = |_| phrase!("{0}: expected a whole number, found “{1}”", name, value);
            match (name, value) {
                ("initial", _) => options.reading.initial = Some(value),
                ("column", _) => options.mapping.add_columns(value)?,
                ("word", _) => options.mapping.add_words(value)?,
                ("date-order", _) => options.mapping.date_order = Some(value.parse()?),
                ("for", "page") => options.is_for_page = true,
                ("nil", "value" | "unknown") => {
                    options.reading.nil_is_unknown = Some(value == "unknown")
                }
                ("total-amount", _) => {
                    options.bounds.total = Some(value.parse().map_err(no_number)?)
                }
                ("negative-balances", "allowed") => options.bounds.negative = true,
                ("group-size", _) => options.bounds.group = Some(value.parse().map_err(no_number)?),
                ("guarantee", _) => {
                    options.level = Some(Isolation::of(value).ok_or_else(|| unknown(name, value))?)
                }
                _ => return Err(unknown("option", line)),
            }
        }
        Ok(options)
    }

    pub fn read(&self, text: &str) -> Result<HistoryFile, FileError> {
        let file = HistoryFile::read_mapped(text, &self.reading, &self.mapping, BYTES_MAX);
        file.map_err(|error| if self.is_for_page { error.unadvised() } else { error })
    }
}
