//! Parses events written as maps: Jepsen's and Knossos's EDN, the same in JSON or a table, and Porcupine's
//! key-value lines.
//!
//! Each map has `:process`, `:type`, `:f` and `:value`, and Porcupine's also `:key`. Transactions may
//! omit `:f`. Events of the `:nemesis`, which injects faults, are skipped.

use std::borrow::Cow;

use stdx::compact_sort;
use tables::{Clock, Timestamp};

use super::coverage::Coverage;
use super::edn_json::{Notation, Value};
use super::error::FileError;
use super::events::{Event, Kind, Pair, Pairing, is_nemesis};
use super::fields::READS;
use super::maps::{Maps, Source, time};
use super::operations::are_steps;
use super::unknown_fields::{Carries, Has, UnknownFields, reports_failure};

/// Fields in which a recorder may have put a result by mistake.
const RESULTS: [&str; 9] =
    ["result", "results", "found", "output", "values", "val", "ret", "got", "items"];
/// The `:time` that Jepsen gives an event without one.
const NO_TIME: Value<'static> = Value::Integer(-1);

type Timed<'a> = (Event<'a>, Option<Timestamp>);

/// Reads the events of a file.
pub(super) fn read<'a>(
    maps: Maps<'a>,
    coverage: &mut Coverage,
) -> Result<Vec<Pair<'a>>, FileError> {
    let mut reader = EventReader {
        is_edn: matches!(maps.source, Source::Stream(_, Notation::Edn)),
        is_table: maps.is_table(),
        clock: maps.clock(),
        unknown: UnknownFields::new(true),
        is_numbered: true,
        index: -1,
    };
    let (mut pairing, mut rows, mut paired) = (Pairing::new(coverage), Vec::new(), Ok(()));
    maps.each(&mut |line, map| {
        if map.field("process").and_then(Value::word).is_some_and(is_nemesis) {
            pairing.coverage.events += 1;
            return Ok(());
        }
        match reader.event(line, map)? {
            (event, time) if time.is_some() && maps.is_table() || !rows.is_empty() => {
                rows.push((event, time))
            }
            (event, time) if paired.is_ok() => paired = pairing.add(event, time),
            _ => {}
        }
        // A missing mapping may be the cause of an error in a table, so the whole table is read first.
        if maps.is_table() { Ok(()) } else { paired.clone() }
    })?;
    reader.unknown.finish(&reader.clock, pairing.coverage)?;
    paired?;
    pairing.coverage.inversions += sort(&mut rows);
    rows.into_iter().try_for_each(|(event, time)| pairing.add(event, time))?;
    pairing.coverage.is_numbered = reader.is_numbered;
    Ok(pairing.finish())
}

/// Sorts the rows of a table, whose order is arbitrary, if their times alone tell the order of calls and
/// returns. Returns the number of rows that were earlier than the row above.
fn sort(rows: &mut Vec<Timed<'_>>) -> u32 {
    let inversions = rows.windows(2).filter(|both| both[1].1 < both[0].1).count();
    if inversions == 0 || rows.iter().any(|(_, time)| time.is_none()) {
        return 0;
    }
    let mut order: Vec<usize> = (0..rows.len()).collect();
    compact_sort::by(&mut order, |one, other| rows[*one].1.cmp(&rows[*other].1));
    let moment = |index: usize| (rows[index].1, rows[index].0.kind == Kind::Invoke);
    let mut neighbours = order.windows(2).map(|both| (moment(both[0]), moment(both[1])));
    if neighbours.any(|(one, next)| one.0 == next.0 && one.1 != next.1) {
        return 0;
    }
    *rows = order.into_iter().map(|index| rows[index].clone()).collect();
    inversions as u32
}

struct EventReader {
    is_edn: bool,
    is_table: bool,
    clock: Clock,
    unknown: UnknownFields,
    /// True while every event has an `index` above that of the last.
    is_numbered: bool,
    index: i64,
}

impl EventReader {
    fn event<'a>(&mut self, line: u32, map: Value<'a>) -> Result<Timed<'a>, FileError> {
        let Value::Map(entries) = map else {
            return Err(FileError::expected(line, "a map", map.kind()));
        };
        let (mut process, mut kind, mut function, mut key, mut value) =
            (None, None, None, None, None);
        let (mut moment, mut index, mut others) = (None, None, Vec::new());
        for (name, found) in entries {
            let slot = match name.word() {
                Some("process") => &mut process,
                Some("type") => &mut kind,
                Some("f") => &mut function,
                Some("key") => &mut key,
                Some("value") => &mut value,
                Some("time") => &mut moment,
                Some("index") => &mut index,
                _ => {
                    others.push((name, found));
                    continue;
                }
            };
            *slot = Some(found);
        }
        let value = value.unwrap_or(Value::Nil);
        let event = Event {
            line,
            process: process_of(line, process)?,
            kind: kind_of(line, kind)?,
            function: self.function_of(line, function, &value)?,
            key: key_of(line, key)?,
            value,
        };
        let moment = moment.filter(|moment| *moment != NO_TIME).unwrap_or(Value::Nil);
        let moment = time(&mut self.clock, line, "time", &moment)?;
        let number = if let Some(Value::Integer(number)) = index { number } else { -1 };
        // A table's `index` may number its rows after any sorting.
        self.is_numbered &= !self.is_table && std::mem::replace(&mut self.index, number) < number;
        let carries = match (event.kind, &*event.function) {
            (Kind::Ok, function) if READS.contains(&function) => Carries::Result,
            (Kind::Invoke, "write" | "put") => Carries::Argument,
            _ => Carries::Neither,
        };
        let has_value = |of| carries == of && event.value != Value::Nil;
        let has = Has {
            time: moment.is_some(),
            outcome: true,
            key: event.key.is_some()
                || event.function == "txn"
                || event.kind == Kind::Invoke
                    && event.function != "cas"
                    && matches!(event.value, Value::List(_) | Value::Map(_)),
            argument: has_value(Carries::Argument),
            result: has_value(Carries::Result),
        };
        self.unknown.begin(has, carries, event.kind == Kind::Invoke);
        index.iter().for_each(|index| self.unknown.add(line, "index", index));
        for (name, found) in &others {
            let name = name.word().unwrap_or("…");
            check_other(&event, carries == Carries::Result, name, found)?;
            self.unknown.add(line, name, found);
        }
        Ok((event, moment))
    }

    fn function_of<'a>(
        &self,
        line: u32,
        function: Option<Value<'a>>,
        value: &Value<'_>,
    ) -> Result<Cow<'a, str>, FileError> {
        match function {
            Some(Value::Name(name)) => Ok(Cow::Borrowed(name)),
            Some(Value::Text(name)) if !self.is_edn => Ok(name),
            None | Some(Value::Nil) if are_steps(value) => Ok(Cow::Borrowed("txn")),
            None => Err(lacks(line, ":f")),
            Some(other) => Err(FileError::expected(line, "a keyword as :f", other.kind())),
        }
    }
}

fn lacks(line: u32, field: &str) -> FileError {
    FileError::expected(line, field, "a map without it")
        .advising(&format!("--column {}=NAME", &field[1..]))
}

fn process_of(line: u32, process: Option<Value<'_>>) -> Result<Cow<'_, str>, FileError> {
    match process {
        None | Some(Value::Nil) => Ok(Cow::Borrowed("")),
        Some(Value::Integer(number)) => Ok(Cow::Owned(number.to_string())),
        Some(Value::Name(name)) => Ok(Cow::Borrowed(name)),
        // Exports from spreadsheets write even numeric process ids as strings.
        Some(Value::Text(name)) => Ok(name),
        Some(other) => {
            Err(FileError::expected(line, "a number or a name as :process", other.kind()))
        }
    }
}

fn kind_of(line: u32, kind: Option<Value<'_>>) -> Result<Kind, FileError> {
    let kind = kind.ok_or_else(|| lacks(line, ":type"))?;
    kind.word().and_then(Kind::parse).ok_or_else(|| {
        let kinds = "one of :invoke, :ok, :fail, :info as :type";
        FileError::unknown_word(line, kinds, &kind.spelling())
    })
}

fn key_of(line: u32, key: Option<Value<'_>>) -> Result<Option<Cow<'_, str>>, FileError> {
    match key {
        None | Some(Value::Nil) => Ok(None),
        Some(Value::Text(key)) => Ok(Some(key)),
        Some(Value::Name(key)) => Ok(Some(Cow::Borrowed(key))),
        Some(Value::Integer(key)) => Ok(Some(Cow::Owned(key.to_string()))),
        Some(other) => Err(FileError::expected(line, "a text as :key", other.kind())),
    }
}

/// Refuses an unknown field that holds the result of a successful event, or contradicts its success.
fn check_other(
    event: &Event<'_>,
    is_read: bool,
    name: &str,
    found: &Value<'_>,
) -> Result<(), FileError> {
    if event.kind != Kind::Ok || *found == event.value {
        return Ok(());
    }
    let is_result = RESULTS.contains(&name) && !found.is_blank();
    if is_result && (is_read && event.value.is_blank() || are_steps(found)) {
        Err(FileError::misplaced(event.line, "value", name))
    } else if reports_failure(name, found) {
        Err(FileError::misplaced(event.line, "type", name))
    } else {
        Ok(())
    }
}
