//! Detects the format of a text.

use tables::Mapping;

use super::csv::Header;
use super::edn_json::{Notation, Reader};
use super::error::{self, FileError};
use super::fields::{EVENTS, Layout, OPERATIONS};
use super::maps::Source;
use super::recorded::Format;
use super::{jepsen_log, plume};

pub(super) struct Detected {
    pub format: Format,
    /// The identifier of the format's variant, such as `csv`.
    pub variant: Option<&'static str>,
    /// The header, if the text is a table.
    pub header: Option<Header>,
}

impl Detected {
    /// Detects what `given` leaves open.
    pub fn of(text: &str, given: Option<Format>, mapping: &Mapping) -> Result<Self, FileError> {
        let table = |header: Header| Detected {
            format: header.layout.format,
            variant: Some("csv"),
            header: Some(header),
        };
        let may_be_table = matches!(given, None | Some(Format::Jsonl));
        if let Some(header) = may_be_table.then(|| Header::known(text, mapping)).flatten() {
            return Ok(table(header));
        }
        let guessed = guess(text);
        if let Some(header) =
            (may_be_table && guessed.is_err()).then(|| Header::any(text, mapping)).flatten()
        {
            return Ok(table(header));
        }
        let format = match (given.map_or(guessed, Ok)?, Layout::of(mapping)) {
            (Format::Json | Format::Jsonl, Some(layout)) => layout.format,
            (Format::Json, None) if is_own_array(text) => Format::Jsonl,
            (format, _) => format,
        };
        let variant = match format {
            Format::Log if plume::is_plume(text) => Some("plume"),
            Format::Jsonl
                if is_own_array(text)
                    || !mapping.is_empty() && text.trim_start().starts_with('[') =>
            {
                Some("array")
            }
            _ => None,
        };
        Ok(Detected { format, variant, header: None })
    }

    pub fn layout(&self) -> &'static Layout {
        if self.format == Format::Jsonl { &OPERATIONS } else { &EVENTS }
    }

    /// True if the user can map the format's fields.
    pub(crate) fn has_names(&self) -> bool {
        !matches!(self.format, Format::Etcd | Format::Log | Format::Robustness)
    }

    /// Refuses a mapping that would have no effect.
    pub fn check_mapping(&self, mapping: &Mapping) -> Result<(), FileError> {
        let has_pairs = mapping.columns().chain(mapping.words()).next().is_some();
        if (has_pairs || mapping.date_order.is_some()) && !self.has_names() {
            return Err(FileError::expected(
                1,
                "a table, JSON or EDN for a mapping",
                "another format",
            ));
        }
        Ok(())
    }

    /// The maps of a text that is no table.
    pub fn source<'a>(&self, text: &'a str) -> Source<'a> {
        match self.format {
            Format::Jsonl if self.variant.is_none() => Source::Lines(text),
            Format::Jsonl | Format::Json => Source::Stream(text, Notation::Json),
            _ => Source::Stream(text, Notation::Edn),
        }
    }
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
    let first = items.and_then(|items| Reader::new(items, 1, Notation::Json).read().ok());
    first.is_some_and(|first| {
        let has = |name| first.others(&[]).any(|(it, _)| it.eq_ignore_ascii_case(name));
        !has("f") && (has("do") || has("call") || has("history"))
    })
}

/// Guesses the format of a text from its first lines that are not blank.
fn guess(text: &str) -> Result<Format, FileError> {
    /// How many lines are searched for signs of a format, since a log may start with unrelated messages.
    const LINES_MAX: usize = 200;
    /// The part in which names count in any letter case.
    const START_BYTES: usize = 1 << 10;
    let mut lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let Some((number, first)) = lines.clone().next() else {
        return Err(FileError { line: 1, message: error::EMPTY.into() });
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
            let start = text[..text.floor_char_boundary(START_BYTES)].to_ascii_lowercase();
            let has = |word| {
                start.contains(word) || text.lines().take(LINES_MAX).any(|line| line.contains(word))
            };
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
