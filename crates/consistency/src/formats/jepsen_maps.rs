//! Parses events written as maps: Jepsen's and Knossos's EDN, the same in JSON, and Porcupine's
//! key-value lines.
//!
//! Each map has `:process`, `:type`, `:f` and `:value`, and Porcupine's also `:key`. Transactions may
//! omit `:f`. Events of the `:nemesis`, which injects faults, are skipped.

use std::borrow::Cow;

use stdx::worded;

use super::coverage::Coverage;
use super::csv::Table;
use super::edn_json::{Notation, Reader, Sink, Value};
use super::error::FileError;
use super::events::{Event, Kind, Pair, Pairing, is_nemesis};
use super::operations::are_steps;

/// Standard fields of Jepsen's events that carry no result, and so can usually be ignored without a remark.
const USUAL: [&str; 3] = ["error", "exception", "node"];
/// Fields in which a recorder may have put a result by mistake.
const RESULTS: [&str; 9] =
    ["result", "results", "found", "output", "values", "val", "ret", "got", "items"];

/// A source of maps, one for each event or operation of a file.
#[derive(Clone, Copy)]
pub(super) enum Maps<'a> {
    /// One JSON object on each line.
    Lines(&'a str),
    /// EDN or JSON maps, either inside one list or simply concatenated.
    Stream(&'a str, Notation),
    Table(&'a Table),
}

impl<'a> Maps<'a> {
    pub fn each(self, sink: Sink<'_, 'a>) -> Result<(), FileError> {
        let sink = &mut |line, map: Value<'a>| {
            map.check_distinct(line)?;
            sink(line, map)
        };
        match self {
            Maps::Lines(text) => lines(text, sink),
            Maps::Stream(text, notation) => stream(text, notation, sink),
            Maps::Table(table) => table.each(sink),
        }
    }
}

fn lines<'a>(text: &'a str, sink: Sink<'_, 'a>) -> Result<(), FileError> {
    for (number, content) in (1..).zip(text.lines()) {
        let mut reader = Reader::new(content, number, Notation::Json);
        if reader.peek()?.is_none() {
            continue;
        }
        let map = reader.read()?;
        if reader.peek()?.is_some() {
            return Err(reader.unexpected("the end of the line after an object"));
        }
        if !matches!(map, Value::Map(_)) {
            return Err(FileError::expected(number, "an object in braces", map.kind()));
        }
        sink(number, map)?;
    }
    Ok(())
}

fn stream<'a>(text: &'a str, notation: Notation, sink: Sink<'_, 'a>) -> Result<(), FileError> {
    let mut reader = Reader::new(text, 1, notation);
    let is_json = notation == Notation::Json;
    let closing = match reader.peek()? {
        Some(b'[') => Some(b']'),
        Some(b'(') if !is_json => Some(b')'),
        _ => None,
    };
    if closing.is_some() {
        reader.step();
    }
    let mut is_first = true;
    loop {
        let mut next = reader.peek()?;
        if next.is_none() && closing.is_none() {
            break;
        }
        if next.is_some() && next == closing {
            reader.step();
            if reader.peek()?.is_some() {
                return Err(reader.unexpected("nothing after the end of the history"));
            }
            break;
        }
        if is_json && closing.is_some() && !is_first {
            if next != Some(b',') {
                return Err(reader.unexpected("`,` or the end of the list"));
            }
            reader.step();
            next = reader.peek()?;
        }
        is_first = false;
        if !matches!(next, Some(b'{' | b'#')) {
            let expected = if is_json {
                "an object in braces"
            } else {
                "a map such as {:process 0, :type :invoke, …}"
            };
            return Err(reader.unexpected(expected));
        }
        sink(reader.line(), reader.read()?)?;
    }
    Ok(())
}

/// Reads the events of a file.
pub(super) fn read<'a>(
    maps: Maps<'a>,
    coverage: &mut Coverage,
) -> Result<Vec<Pair<'a>>, FileError> {
    let (mut pairing, mut index) = (Pairing::new(coverage), None);
    let is_json = !matches!(maps, Maps::Stream(_, Notation::Edn));
    maps.each(&mut |line, value| {
        // Recorders use `index` in different ways, so it never orders events. If it decreases, tell the
        // user that it was ignored.
        let next = value.field("index").and_then(Value::timestamp);
        if next.is_some() && next < index && value.field("time").is_none() {
            pairing.coverage.ignore_field("index");
        }
        index = next;
        add(&mut pairing, line, value, is_json)
    })?;
    Ok(pairing.finish())
}

/// Converts a map into an event, and passes it on to be paired with its call or return.
fn add<'a>(
    pairing: &mut Pairing<'a, '_>,
    line: u32,
    map: Value<'a>,
    is_json: bool,
) -> Result<(), FileError> {
    if map.field("process").and_then(Value::word).is_some_and(is_nemesis) {
        pairing.coverage.events += 1;
        return Ok(());
    }
    let Value::Map(entries) = map else {
        return Err(FileError::expected(line, "a map", map.kind()));
    };
    let (mut process, mut kind, mut function, mut key, mut value) = (None, None, None, None, None);
    let (mut time, mut others) = (None, Vec::new());
    for (name, found) in entries {
        let slot = match name.word() {
            Some("process") => &mut process,
            Some("type") => &mut kind,
            Some("f") => &mut function,
            Some("key") => &mut key,
            Some("value") => &mut value,
            Some("time") if found.time().is_some() => &mut time,
            Some("index") => continue,
            _ => {
                others.push((name, found));
                continue;
            }
        };
        *slot = Some(found);
    }
    let lacks = |name: &str| FileError::expected(line, name, "a map without it");
    let process = match process {
        None | Some(Value::Nil) => Cow::Borrowed(""),
        Some(Value::Integer(number)) => Cow::Owned(number.to_string()),
        Some(Value::Name(name)) => Cow::Borrowed(name),
        // Exports from spreadsheets write even numeric process ids as strings.
        Some(Value::Text(name)) => name,
        Some(other) => {
            return Err(FileError::expected(line, "a number or a name as :process", other.kind()));
        }
    };
    let kind = kind.ok_or_else(|| lacks(":type"))?;
    let Some(kind) = kind.word().and_then(Kind::parse) else {
        let kinds = "one of :invoke, :ok, :fail, :info as :type";
        return Err(match kind.word() {
            Some(name) => FileError::instead(line, kinds, name),
            None => FileError::expected(line, kinds, kind.kind()),
        });
    };
    let function = match function {
        Some(Value::Name(name)) => Cow::Borrowed(name),
        Some(Value::Text(name)) if is_json => name,
        None | Some(Value::Nil) if value.as_ref().is_some_and(are_steps) => Cow::Borrowed("txn"),
        None => return Err(lacks(":f")),
        Some(other) => return Err(FileError::expected(line, "a keyword as :f", other.kind())),
    };
    let key = match key {
        None | Some(Value::Nil) => None,
        Some(Value::Text(key)) => Some(key),
        Some(Value::Name(key)) => Some(Cow::Borrowed(key)),
        Some(Value::Integer(key)) => Some(Cow::Owned(key.to_string())),
        Some(other) => return Err(FileError::expected(line, "a text as :key", other.kind())),
    };
    let value = value.unwrap_or(Value::Nil);
    let is_read = ["read", "get", "dequeue", "drain"].contains(&&*function);
    for (name, found) in &others {
        let name = name.word().unwrap_or("…");
        let is_result = RESULTS.contains(&name) && !found.is_blank() && *found != value;
        let proper = if is_result && (is_read && value.is_blank() || are_steps(found)) {
            Some("value")
        } else {
            (found.reports_failure(name) && *found != value).then_some("type")
        };
        if let Some(proper) = proper.filter(|_| kind == Kind::Ok) {
            let message = worded!("expected the result in `{0}`, found `{1}`", proper, name);
            return Err(FileError { line, message });
        }
        let is_odd = kind == Kind::Ok && name != "node" && !found.is_blank();
        if is_odd || !USUAL.contains(&name) {
            pairing.coverage.ignore_field(name);
        }
    }
    let time = time.and_then(|time| time.time());
    pairing.add(Event { line, process, kind, function, key, value }, time)
}
