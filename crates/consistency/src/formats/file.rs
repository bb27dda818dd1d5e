//! Runs the parser for a text's format, and applies the reading options.

use stdx::{Phrase, compact_sort, phrase, text_file};
use tables::Mapping;

use super::coverage::Coverage;
use super::csv::Columns;
use super::csv_values::TableValues;
use super::detection::Detected;
use super::error::{self, FileError};
use super::fields::Fields;
use super::maps::{Maps, Source};
use super::recorded::{FORMATS, Format, Recorded};
use super::subjects::Subject;
use super::value_types::ValueTypes;
use super::{etcd_robustness, jepsen_history, jepsen_log, jepsen_maps, jsonl, plume};
use crate::history::{Answer, Command, History, Object, Step, Text};

/// The maximum size of a history file in bytes, unless [`HistoryFile::read`] is given another limit.
pub const BYTES_MAX: usize = 64 << 20;

/// The maximum number of operations in a file. It scales up when the size limit is raised above
/// [`BYTES_MAX`].
pub const OPERATIONS_MAX: usize = 1_000_000;

/// Options for parsing a history.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reading<'a> {
    /// The file format; `None` detects it from the text.
    pub format: Option<Format>,
    /// The object type or workload; `None` infers it from the operations.
    pub subject: Option<&'a Subject>,
    /// The initial value of all registers and keys; `None` means nil.
    pub initial: Option<&'a str>,
    /// Whether a read of nil counts as an unknown result; `None` uses the workload's default.
    pub nil_is_unknown: Option<bool>,
}

/// Parses a history. The format and the type of object are detected if not given.
///
/// # Errors
/// The text is malformed, too large or has no operations.
pub fn read(
    text: &str,
    format: Option<Format>,
    object: Option<Object>,
) -> Result<Recorded, FileError> {
    let subject = object.map(Subject::of_object);
    read_as(text, &Reading { format, subject, ..Reading::default() })
}

/// Parses a history with the given options. If the file records no real-time order, its operations get
/// consecutive times; [`Checker`](crate::checker::Checker) knows not to rely on those.
///
/// # Errors
/// The text is malformed, too large or has no operations.
pub fn read_as(text: &str, reading: &Reading<'_>) -> Result<Recorded, FileError> {
    HistoryFile::read(text, reading, BYTES_MAX).map(|file| file.recorded)
}

/// A parsed history, with notes on the information that its file lacks and the input that was ignored.
#[derive(Clone, Debug)]
pub struct HistoryFile {
    pub(crate) recorded: Recorded,
    pub(crate) coverage: Coverage,
    /// The identifier of the format's variant, such as `csv`, if [`Recorded::format`] does not determine it.
    variant: Option<&'static str>,
    /// The reason why any pass would be vacuous; `None` if the history could have shown a violation.
    pub(crate) lack: Option<&'static str>,
}

impl HistoryFile {
    /// Parses a text of at most `bytes_max` bytes.
    ///
    /// # Errors
    /// The text is malformed, too large or has no operations.
    pub fn read(text: &str, reading: &Reading<'_>, bytes_max: usize) -> Result<Self, FileError> {
        Self::read_mapped(text, reading, &Mapping::default(), bytes_max)
    }

    /// Like [`HistoryFile::read`], with the user's names for fields and words.
    ///
    /// # Errors
    /// As for [`HistoryFile::read`], or the mapping does not fit the text.
    pub fn read_mapped(
        text: &str,
        reading: &Reading<'_>,
        mapping: &Mapping,
        bytes_max: usize,
    ) -> Result<Self, FileError> {
        if text.len() > bytes_max {
            let message = phrase!("a history has at most {0} bytes", bytes_max);
            return Err(FileError { line: 1, message });
        }
        let text = &*text_file::plain(text);
        let subject = reading.subject.copied();
        let detected = Detected::of(text, reading.format, mapping)?;
        let Detected { format, variant, .. } = detected;
        let is_plume = variant == Some("plume");
        let fields = Fields::new(detected.layout(), mapping);
        detected.check_mapping(mapping)?;
        fields.check_mapping()?;
        let header = detected.header.as_ref();
        let mut columns = header.map(|header| Columns::read(text, header, &fields)).transpose()?;
        columns.iter_mut().try_for_each(|columns| columns.check(text))?;
        let table = columns.as_ref().map(TableValues::new).transpose()?;
        let source = table.as_ref().map_or(detected.source(text), Source::Table);
        let maps = Maps { source, fields: &fields };
        let mut value_types = ValueTypes::new(reading.initial);
        let (mut recorded, mut coverage) = loop {
            let mut coverage =
                Coverage::new(bytes_max.div_ceil(BYTES_MAX).saturating_mul(OPERATIONS_MAX));
            let events = |pairs| jepsen_history::recorded(pairs, format, subject, &value_types);
            let recorded = match format {
                Format::Jsonl => jsonl::read(maps, subject, &value_types, &mut coverage)?,
                Format::Robustness => etcd_robustness::read(text, subject, &mut coverage)?,
                Format::Log if is_plume => plume::read(text, subject, &mut coverage)?,
                Format::Etcd | Format::Log => {
                    events(jepsen_log::read(text, &mut coverage)?).map_err(FileError::unadvised)?
                }
                Format::Json | Format::Kv | Format::Edn => {
                    events(jepsen_maps::read(maps, &mut coverage)?)?
                }
            };
            if value_types.are_quoted || table.is_some() || !value_types.need_quotes(&recorded) {
                break (recorded, coverage);
            }
            value_types.are_quoted = true;
        };
        table.iter().for_each(|table| table.account(&mut coverage));
        fields.account(&mut coverage);
        if recorded.history.records.is_empty() && recorded.failed == 0 {
            let message = error::NO_OPERATIONS.to_owned();
            return Err(FileError { line: 1, message: message.into() });
        }
        recorded.format = format;
        if let Some(initial) = value_types.initial() {
            set_initial_value(&mut recorded, &initial)?;
        }
        if recorded.subject.allows_duplicates() {
            drop_duplicates(&mut recorded.history);
        }
        if reading.nil_is_unknown.unwrap_or(recorded.subject.nil_is_unknown) {
            forget_nil(&mut recorded.history);
        }
        let lack = recorded.history.lack_of_evidence();
        // Plume's implicit initial value is set only after the test for a vacuous history, because
        // reading it proves as little as reading nil.
        if is_plume && recorded.history.initial.is_empty() {
            set_initial_value(&mut recorded, plume::INITIAL)?;
        }
        Ok(HistoryFile { recorded, coverage, variant, lack })
    }

    /// The parsed history.
    pub fn recorded(&self) -> &Recorded {
        &self.recorded
    }

    /// The identifier and the display name of the file's format.
    pub fn format(&self) -> (&'static str, &'static str) {
        let row = FORMATS.iter().find(|(format, word, _)| {
            self.variant.map_or(*format == self.recorded.format, |variant| variant == *word)
        });
        row.map_or(("", ""), |(_, word, name)| (word, name))
    }

    /// The [omissions](HistoryFile::omissions), followed by the [notes](HistoryFile::notes).
    pub fn remarks(&self) -> Vec<Phrase> {
        [self.omissions(), self.notes()].concat()
    }

    /// Sentences on the input that was not checked, and why. Every conclusion on the file carries them.
    pub fn omissions(&self) -> Vec<Phrase> {
        self.coverage.omissions(&self.recorded)
    }

    /// Sentences on the order of operations that the file tells, or does not tell.
    pub fn notes(&self) -> Vec<Phrase> {
        self.coverage.notes()
    }
}

/// Removes duplicate items from the result of each read.
fn drop_duplicates(history: &mut History) {
    for record in &mut history.records {
        if let Answer::Items(items) = &mut record.answer {
            let mut distinct = items.clone();
            compact_sort::by(&mut distinct, Ord::cmp);
            distinct.dedup();
            if distinct.len() < items.len() {
                *items = distinct;
            }
        }
    }
}

/// Replaces every read result of nil by an unknown result.
fn forget_nil(history: &mut History) {
    for record in &mut history.records {
        match &mut record.command {
            Command::Read if record.answer == Answer::Found(None) => {
                record.answer = Answer::Unknown
            }
            Command::Transaction(steps) => {
                for step in steps {
                    if let Step::Read(_, found @ Some(None)) = step {
                        *found = None;
                    }
                }
            }
            _ => {}
        }
    }
}

/// Sets the initial value of every key that the history uses.
fn set_initial_value(recorded: &mut Recorded, value: &str) -> Result<(), FileError> {
    let history = &mut recorded.history;
    let mut keys: Vec<Text> = Vec::new();
    for record in &history.records {
        match &record.command {
            Command::Transaction(steps) => {
                keys.extend(steps.iter().filter_map(|step| match step {
                    Step::Read(key, _) | Step::Write(key, _) => Some(key.clone()),
                    _ => None,
                }))
            }
            _ => keys.push(record.key.clone()),
        }
    }
    compact_sort::by(&mut keys, Ord::cmp);
    keys.dedup();
    let value = Text::from(value);
    history.initial = keys.into_iter().map(|key| (key, value.clone())).collect();
    if recorded.subject.invariant.is_some() || !history.begins_as(recorded.object) {
        let message = "an initial value is for registers and keys alone".to_owned();
        return Err(FileError { line: 1, message: message.into() });
    }
    Ok(())
}
