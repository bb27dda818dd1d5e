//! The maps of a file, one for each event or operation, whether it has EDN, JSON or a table.

use tables::{Clock, Timestamp};

use super::csv_values::TableValues;
use super::edn_json::{Notation, Reader, Sink, Value};
use super::error::FileError;
use super::fields::Fields;

/// The notation of a file's maps.
#[derive(Clone, Copy)]
pub(super) enum Source<'a> {
    /// One JSON object on each line.
    Lines(&'a str),
    /// EDN or JSON maps, either inside one list or simply concatenated.
    Stream(&'a str, Notation),
    Table(&'a TableValues<'a>),
}

impl<'a> Source<'a> {
    /// Calls `sink` with each map. Only those of a table have the names of the layout.
    pub fn each(self, sink: Sink<'_, 'a>) -> Result<(), FileError> {
        match self {
            Source::Lines(text) => lines(text, sink),
            Source::Stream(text, notation) => stream(text, notation, sink),
            Source::Table(table) => table.each(sink),
        }
    }
}

/// The maps of a file, with the names and words of their layout.
#[derive(Clone, Copy)]
pub(super) struct Maps<'a> {
    pub source: Source<'a>,
    pub fields: &'a Fields<'a>,
}

impl<'a> Maps<'a> {
    pub fn each(self, sink: Sink<'_, 'a>) -> Result<(), FileError> {
        self.source.each(&mut |line, map| {
            let map = if self.is_table() { map } else { self.fields.apply(map) };
            map.check_distinct(line)?;
            sink(line, map)
        })?;
        self.fields.check_met(1)
    }

    pub fn is_table(self) -> bool {
        matches!(self.source, Source::Table(_))
    }

    /// A clock for the times of these maps.
    pub fn clock(self) -> Clock {
        if let Source::Table(table) = self.source { table.clock() } else { self.fields.clock() }
    }
}

/// Reads the value of a field that holds a time; `None` if it is nil.
pub(super) fn time(
    clock: &mut Clock,
    line: u32,
    field: &str,
    value: &Value<'_>,
) -> Result<Option<Timestamp>, FileError> {
    let time = match value {
        Value::Nil => return Ok(None),
        Value::Integer(number @ 0..) => clock.whole(number.unsigned_abs(), field),
        other => clock.read(&other.spelling(), field),
    };
    time.map(Some).map_err(|error| FileError::of_time(line, error))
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
