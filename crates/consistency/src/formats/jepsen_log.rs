//! Parses Jepsen's log lines: `PROCESS :TYPE :FUNCTION VALUE ERROR`, separated by tabs or spaces.
//!
//! A `history.txt` has only these fields. In a `jepsen.log` they follow the logger's name, whose format
//! varies between versions. Other lines are skipped and reported.

use std::borrow::Cow;

use super::coverage::Coverage;
use super::edn_json::{Notation, Reader};
use super::error::FileError;
use super::events::{Event, Kind, Pair, Pairing, is_nemesis};

/// The name of the logger that writes the events in a `jepsen.log`.
pub(super) const LOGGER: &str = "jepsen.util";

/// The text before each event in the logs of the etcd test.
pub(super) const MARK: &str = "jepsen.util - ";

/// Splits an event line into process, type, function and the rest; `None` for other lines. `is_log` is
/// true if the file mixes events with other log messages.
fn words(line: &str, is_log: bool) -> Option<[&str; 4]> {
    let event = match line.split_once(LOGGER) {
        Some((_, event)) => event.strip_prefix(" -").or(event.strip_prefix(':')).unwrap_or(event),
        None => line,
    };
    let mut rest = event;
    let mut word = || {
        rest = rest.trim_start();
        let (word, after) = rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
        rest = after;
        word
    };
    let (process, kind, function) = (word(), word(), word());
    let is_number = !process.is_empty() && process.bytes().all(|byte| byte.is_ascii_digit());
    // In a full log, look for the logger's name, because a line of a multi-line message can resemble an
    // event.
    let is_in_place = !is_log || line.contains(LOGGER);
    let is_event = match kind.strip_prefix(':') {
        Some(kind) => is_number || is_in_place && Kind::parse(kind).is_some(),
        // Count a misspelt type such as `OK` as an event, so that it causes an error. Skipping it would
        // leave its result unchecked.
        None => is_number && is_in_place && Kind::parse(&kind.to_ascii_lowercase()).is_some(),
    };
    is_event.then_some([process.trim_matches([':', '"']), kind, function, rest])
}

/// True if a line starts like a Jepsen event: a process, then a type such as `:invoke`.
pub(super) fn is_event(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let process = words.next().unwrap_or_default().trim_start_matches(':');
    let kind = words.next().and_then(|word| word.strip_prefix(':'));
    let is_of_name = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    process.bytes().all(is_of_name) && kind.and_then(Kind::parse).is_some()
}

/// Reads the events of a log.
pub(super) fn read<'a>(text: &'a str, coverage: &mut Coverage) -> Result<Vec<Pair<'a>>, FileError> {
    let (mut pairing, is_log) = (Pairing::new(coverage), text.contains(LOGGER));
    for (line, content) in (1..).zip(text.lines()) {
        let Some([process, kind, function, value]) = words(content, is_log) else {
            pairing.coverage.lines.extend((!content.trim().is_empty()).then_some(line));
            continue;
        };
        if is_nemesis(process) {
            pairing.coverage.events += 1;
            continue;
        }
        let Some(kind) = kind.strip_prefix(':').and_then(Kind::parse) else {
            let kind = kind.trim_start_matches(':');
            return Err(FileError::instead(line, "one of :invoke, :ok, :fail, :info", kind));
        };
        let function = function.strip_prefix(':').unwrap_or(function);
        if value.trim().is_empty() {
            return Err(FileError::expected(line, "a tab and a value", "the end of the line"));
        }
        let mut reader = Reader::new(value, line, Notation::Edn);
        let value = reader.read()?;
        // An error description may follow the value, but only after whitespace.
        if !reader.is_apart() {
            return Err(reader.unexpected("the end of the line"));
        }
        if !reader.rest().trim().is_empty() {
            pairing.coverage.ignore_field("error");
        }
        let (process, function) = (Cow::Borrowed(process), Cow::Borrowed(function));
        pairing.add(Event { line, process, kind, function, key: None, value }, None)?;
    }
    Ok(pairing.finish())
}
