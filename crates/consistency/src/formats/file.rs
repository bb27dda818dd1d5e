//! Detects the format of a text, runs the matching parser, and applies the reading options.

use stdx::{compact_sort, text_file, worded};

use super::coverage::Coverage;
use super::csv::Table;
use super::edn_json::{self, Notation};
use super::error::{self, FileError};
use super::jepsen_maps::{self, Maps};
use super::recorded::{FORMATS, Format, Recorded};
use super::subjects::Subject;
use super::value_types::ValueTypes;
use super::{etcd_robustness, jepsen_history, jepsen_log, jsonl, plume};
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
        if text.len() > bytes_max {
            let message = worded!("a history has at most {0} bytes", bytes_max);
            return Err(FileError { line: 1, message });
        }
        let text = &*text_file::plain(text);
        let subject = reading.subject.copied();
        let table = match reading.format {
            None | Some(Format::Jsonl) => Table::read(text)?,
            Some(_) => None,
        };
        let format = match (&table, reading.format) {
            (Some(table), _) => table.format,
            (_, Some(Format::Json)) if is_own_array(text) => Format::Jsonl,
            (_, Some(format)) => format,
            (_, None) => guess(text)?,
        };
        let is_plume = format == Format::Log && plume::is_plume(text);
        let (maps, variant) = match (&table, format) {
            (Some(table), _) => (Maps::Table(table), Some("csv")),
            (_, Format::Jsonl) if is_own_array(text) => {
                (Maps::Stream(text, Notation::Json), Some("array"))
            }
            (_, Format::Jsonl) => (Maps::Lines(text), None),
            (_, Format::Json) => (Maps::Stream(text, Notation::Json), None),
            _ => (Maps::Stream(text, Notation::Edn), is_plume.then_some("plume")),
        };
        let mut value_types = ValueTypes::new(reading.initial);
        let (mut recorded, coverage) = loop {
            let mut coverage =
                Coverage::new(bytes_max.div_ceil(BYTES_MAX).saturating_mul(OPERATIONS_MAX));
            let events = |pairs| jepsen_history::recorded(pairs, format, subject, &value_types);
            let recorded = match format {
                Format::Jsonl => jsonl::read(maps, subject, &value_types, &mut coverage)?,
                Format::Robustness => etcd_robustness::read(text, subject, &mut coverage)?,
                Format::Log if is_plume => plume::read(text, subject, &mut coverage)?,
                Format::Etcd | Format::Log => events(jepsen_log::read(text, &mut coverage)?)?,
                Format::Json | Format::Kv | Format::Edn => {
                    events(jepsen_maps::read(maps, &mut coverage)?)?
                }
            };
            if value_types.are_quoted || table.is_some() || !value_types.need_quotes(&recorded) {
                break (recorded, coverage);
            }
            value_types.are_quoted = true;
        };
        if recorded.history.records.is_empty() && recorded.failed == 0 {
            let message = error::NO_OPERATIONS.to_owned();
            return Err(FileError { line: 1, message });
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

    /// Sentences that tell the user which input was not checked, and which information the file lacks.
    pub fn remarks(&self) -> Vec<String> {
        self.coverage.remarks(&self.recorded)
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
        return Err(FileError { line: 1, message });
    }
    Ok(())
}

/// Tells JSON from EDN: true if the text's first map is empty or starts with a quoted key.
fn is_json(text: &str) -> bool {
    let is_bracket = |c: char| c.is_whitespace() || c == '[';
    let map = text.trim_start_matches(is_bracket).strip_prefix('{');
    map.is_some_and(|map| map.trim_start().starts_with(['"', '}']))
}

/// True for a JSON array that starts with an operation or the header of our own format.
fn is_own_array(text: &str) -> bool {
    let items = text.trim_start().strip_prefix('[');
    let first = items.and_then(|items| edn_json::Reader::new(items, 1, Notation::Json).read().ok());
    first.is_some_and(|first| {
        let has = |name| first.field(name).is_some();
        !has("f") && (has("do") || has("call") || has("history"))
    })
}

/// Guesses the format of a text from its first lines that are not blank.
fn guess(text: &str) -> Result<Format, FileError> {
    /// How many lines are searched for signs of a format, since a log may start with unrelated messages.
    const LINES_MAX: usize = 200;
    let mut lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let Some((number, first)) = lines.clone().next() else {
        return Err(FileError { line: 1, message: error::EMPTY.to_owned() });
    };
    let mut logged =
        lines.by_ref().take(LINES_MAX).filter(|(_, line)| line.contains(jepsen_log::LOGGER));
    if let Some((_, line)) = logged.next() {
        return Ok(if line.contains(jepsen_log::MARK) { Format::Etcd } else { Format::Log });
    }
    let first = first.trim_start();
    match first.as_bytes().first() {
        _ if jepsen_log::is_event(first) || plume::is_plume(first) => Ok(Format::Log),
        Some(b'{' | b'[') if is_json(text) => {
            let has = |word| text.lines().take(LINES_MAX).any(|line| line.contains(word));
            Ok(if has("\"ClientId\"") && has("\"Input\"") {
                Format::Robustness
            } else if is_own_array(text) {
                Format::Jsonl
            } else if has("\"process\"")
                || has("\"type\"") && !has("\"call\"")
                || first.starts_with('[')
            {
                Format::Json
            } else {
                Format::Jsonl
            })
        }
        Some(b'{') if first.contains(":key ") => Ok(Format::Kv),
        Some(b'{' | b'[' | b'(' | b';' | b'#') => Ok(Format::Edn),
        _ => Err(FileError::instead(
            number,
            "etcd log lines, key-value lines, EDN or JSON lines, or the CSV columns client,call,return,do",
            first,
        )),
    }
}
