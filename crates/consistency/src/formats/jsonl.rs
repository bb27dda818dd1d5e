//! Parses this crate's own format: one JSON object per operation.
//!
//! `call` and `return` are non-negative timestamps of a clock that all clients share. An operation
//! precedes another only if its `return` is strictly less than the other's `call`. So a client's next
//! call needs a later timestamp than its last return.

use std::collections::BTreeMap;

use stdx::{Say, compact_sort, phrase};
use tables::{Clock, Timestamp, cell};

use super::coverage::Coverage;
use super::edn_json::Value;
use super::error::FileError;
use super::fields::{OPERANDS, OUTCOMES, operands_of};
use super::maps::{Maps, time};
use super::object_types::{check_invariant, check_object, guess};
use super::operations::ValueContext;
use super::recorded::{Format, Recorded};
use super::subjects::Subject;
use super::timestamps::{check_sessions, sort};
use super::unknown_fields::{Carries, Has, UnknownFields, reports_failure};
use super::value_types::ValueTypes;
use crate::history::{Answer, Command, Contents, History, OBJECTS, Object, Record, Step, Text};

/// The format version that the optional header line must state.
pub(super) const VERSION: i64 = 1;

/// The clients named `A` to `Z` get the numbers 0 to 25; other names are numbered from here.
const LETTERS: u32 = 26;

/// The fields that any operation may have.
const COMMON: [&str; 7] = ["client", "session", "call", "return", "do", "key", "result"];

/// Reads the operations of a file.
pub(super) fn read(
    maps: Maps<'_>,
    subject: Option<Subject>,
    value_types: &ValueTypes<'_>,
    coverage: &mut Coverage,
) -> Result<Recorded, FileError> {
    let mut spans = Vec::new();
    let mut found = Recorded::new(Format::Jsonl, *Subject::of_object(Object::Register));
    let (mut named, mut clients, mut header) = (None, Clients::default(), 1);
    let (mut clock, mut unknown) = (maps.clock(), UnknownFields::new(false));
    let (mut has_sessions, mut has_given_up) = (false, false);
    maps.each(&mut |number, map| {
        let line = Line { map: &map, context: ValueContext { line: number, value_types } };
        if map.field("history").is_some() {
            if !found.history.records.is_empty() {
                return Err(
                    line.unexpected("`history` on the first line alone", "it after operations")
                );
            }
            named = line.header(&mut found.history, &mut clients)?;
            map.others(&["history", "object", "initial", "checksum"])
                .for_each(|(name, _)| coverage.ignore_field(name));
            header = number;
            return Ok(());
        }
        coverage.admit(found.history.records.len(), number)?;
        let client = clients.number(&line)?;
        let mut span = line.span(&mut clock)?;
        let outcome = line.outcome()?;
        let has_return = span.1.is_some();
        if outcome == Some("open") {
            (span.1, has_given_up) = (None, true);
        }
        let record = line.record(client, span, outcome)?;
        let key = !record.key.is_empty() || matches!(record.command, Command::Transaction(_));
        let has =
            Has { time: has_return, outcome: outcome.is_some(), key, argument: true, result: true };
        unknown.begin(has, Carries::Neither, false);
        line.check_fields(&record, outcome, &mut unknown)?;
        has_sessions |= record.session > 0;
        spans.push(span);
        found.history.records.push(record);
        found.lines.push(number);
        Ok(())
    })?;
    unknown.finish(&clock, coverage)?;
    if clients.are_named == Some(true) {
        let name = |(client, name): (u32, String)| (client, Text::from(name));
        found.history.names = clients.names.into_iter().map(name).collect();
    }
    found.subject = subject
        .unwrap_or_else(|| *Subject::of_object(named.unwrap_or_else(|| guess(&found.history))));
    found.object = found.subject.object;
    if !found.history.begins_as(found.object) {
        let expected = "as initial what objects of this type hold: a value; a list, of a set, queue \
                        or list; {\"client\": CLIENT}, of a lock";
        return Err(FileError::expected(header, expected, "something else"));
    }
    for (record, line) in found.history.records.iter().zip(&found.lines) {
        match found.subject.invariant.filter(|_| found.object != Object::Bag) {
            Some(invariant) => check_invariant(record, invariant, *line)?,
            None => check_object(record, found.object, *line)?,
        }
    }
    rank_fractions(&mut found.history.records, &spans);
    sort(&mut found);
    if has_given_up && !has_sessions {
        number_sessions(&mut found.history.records);
    }
    check_sessions(&found)?;
    Ok(found)
}

/// Lets each client go on in a new session after an open operation.
fn number_sessions(records: &mut [Record]) {
    let mut sessions: BTreeMap<u32, u32> = BTreeMap::new();
    for record in records {
        let session = sessions.entry(record.client).or_default();
        record.session = *session;
        *session += u32::from(record.returned.is_none());
    }
}

/// The timestamps of a call and, if there is one, its return.
type Span = (Timestamp, Option<Timestamp>);

/// If any timestamp has a fraction, replaces all timestamps by their ranks, because records store integers.
fn rank_fractions(records: &mut [Record], spans: &[Span]) {
    let timestamps =
        spans.iter().flat_map(|(call, returned)| returned.iter().chain([call]).copied());
    if timestamps.clone().all(|(_, fraction)| fraction == 0) {
        return;
    }
    let mut timestamps: Vec<Timestamp> = timestamps.collect();
    compact_sort::by(&mut timestamps, Ord::cmp);
    let rank = |timestamp: Timestamp| timestamps.partition_point(|other| *other < timestamp) as u64;
    for (record, (call, returned)) in records.iter_mut().zip(spans) {
        (record.call, record.returned) = (rank(*call), returned.map(rank));
    }
}

/// The parsed JSON object of one line, with its line number for errors.
struct Line<'a> {
    map: &'a Value<'a>,
    context: ValueContext<'a>,
}

impl Line<'_> {
    fn unexpected(&self, expected: impl Say, found: &str) -> FileError {
        FileError::expected(self.context.line, expected, found)
    }

    fn instead(&self, expected: &str, found: &str) -> FileError {
        FileError::instead(self.context.line, expected, found)
    }

    fn number(&self, name: &str) -> Result<Option<u64>, FileError> {
        match self.map.field(name) {
            None | Some(Value::Nil) => Ok(None),
            Some(Value::Integer(number)) if *number >= 0 => Ok(Some(number.unsigned_abs())),
            Some(other) => {
                let expected = phrase!("a whole number from 0 on as {0}", name);
                Err(self.unexpected(&expected, other.kind()))
            }
        }
    }

    fn needed(&self, name: &str) -> Result<&Value<'_>, FileError> {
        self.map.field(name).ok_or_else(|| {
            let expected = phrase!("the field {0}", name);
            self.unexpected(&expected, "an object without it")
                .advising(&format!("--column {name}=NAME"))
        })
    }

    fn word(&self, name: &str) -> Result<&str, FileError> {
        match self.needed(name)? {
            Value::Text(text) => Ok(text),
            other => {
                let expected = phrase!("a text as {0}", name);
                Err(self.unexpected(&expected, other.kind()))
            }
        }
    }

    /// Reads the header line: stores the initial state in `history`, and returns the type of object if
    /// one is named.
    fn header(
        &self,
        history: &mut History,
        clients: &mut Clients,
    ) -> Result<Option<Object>, FileError> {
        if self.map.field("history") != Some(&Value::Integer(VERSION)) {
            return Err(self.unexpected("version 1 as history", "another version"));
        }
        match self.map.field("initial") {
            None => {}
            Some(Value::Map(entries)) => {
                for (key, value) in entries {
                    let key = self.context.key(key)?;
                    let contents = match value {
                        Value::List(_) => Contents::Items(self.context.items(value)?),
                        Value::Map(_) => {
                            let holder = Line { map: value, context: self.context };
                            Contents::Holder(clients.number(&holder)?)
                        }
                        _ => {
                            let nullable = self.context.nullable(value)?;
                            history.initial.extend(nullable.map(|value| (key, value)));
                            continue;
                        }
                    };
                    history.contents.push((key, contents));
                }
            }
            Some(other) => {
                return Err(
                    self.unexpected("an object of keys and values as initial", other.kind())
                );
            }
        }
        if self.map.field("object").is_none() {
            return Ok(None);
        }
        let word = self.word("object")?;
        match OBJECTS.iter().find(|(_, name)| *name == word) {
            Some((object, _)) => Ok(Some(*object)),
            None => {
                let names = "register, kv, set, queue, list, lock, bank, store, consensus, mutex \
                             or unordered-queue as object";
                Err(self.instead(names, word))
            }
        }
    }

    fn span(&self, clock: &mut Clock) -> Result<Span, FileError> {
        let mut timestamp = |name| {
            time(clock, self.context.line, name, self.map.field(name).unwrap_or(&Value::Nil))
        };
        let Some(call) = timestamp("call")? else {
            let error = self.unexpected("the time of the call as call", "an operation without it");
            return Err(error.advising("--column call=NAME"));
        };
        let returned = timestamp("return")?;
        if returned.is_some_and(|returned| returned < call) {
            return Err(self.unexpected("a return that is not before the call", "one that is"));
        }
        Ok((call, returned))
    }

    /// The word in `result`, if there is one.
    fn outcome(&self) -> Result<Option<&str>, FileError> {
        let Some(result) = self.map.field("result").filter(|it| **it != Value::Nil) else {
            return Ok(None);
        };
        let word = result.word().filter(|word| OUTCOMES.contains(word));
        let expected = "ok, refused, aborted, unknown or open as result";
        word.map(Some)
            .ok_or_else(|| FileError::unknown_word(self.context.line, expected, &result.spelling()))
    }

    /// Joins the concurrent values of a read with `|`, as the `found` field spells them.
    fn siblings(&self, items: &[Text]) -> String {
        let joined = items.join("|");
        if self.context.value_types.are_quoted { joined.replace('"', "") } else { joined }
    }

    /// Rejects a result that is misplaced or contradictory, and would otherwise go unchecked. Notes
    /// unknown fields as ignored.
    fn check_fields(
        &self,
        record: &Record,
        outcome: Option<&str>,
        unknown: &mut UnknownFields,
    ) -> Result<(), FileError> {
        let (line, operation) = (self.context.line, self.word("do")?);
        let (arguments, results) = operands_of(operation);
        let is_open = record.returned.is_none();
        let is_success = !is_open && outcome.is_none_or(|outcome| outcome == "ok");
        let lacks_result = is_success && matches!(record.answer, Answer::Unknown | Answer::Done);
        let error = |message| FileError { line, message };
        let refuse = |message| Err(error(message));
        let unreturned = || match outcome {
            Some("open") => refuse(phrase!(
                "`{0}` contradicts `{1}`",
                results.first().unwrap_or(&"steps"),
                "result"
            )),
            _ => Err(error("an operation with a result needs `return`".into())
                .advising("--column return=NAME")),
        };
        for (name, value) in self.map.others(&COMMON).filter(|(name, _)| !arguments.contains(name))
        {
            if results.contains(&name) {
                // With an explicit `"return":null`, a null result field is a placeholder and not a read
                // of nil.
                let has_result = !value.is_blank() || self.map.field("return").is_none();
                if is_open && has_result {
                    return unreturned();
                }
                if !value.is_blank() && matches!(record.answer, Answer::Unknown | Answer::Aborted) {
                    return refuse(phrase!("`{0}` contradicts `{1}`", name, "result"));
                }
                // Our writer repeats a read's concurrent values in `found` for parsers that ignore
                // `items`, so the two fields must agree.
                if let ("found", Answer::Items(items)) = (name, &record.answer)
                    && !value.is_blank()
                    && value.word() != Some(&self.siblings(items))
                {
                    return refuse(phrase!("`{0}` contradicts `{1}`", name, "items"));
                }
            } else if is_success && reports_failure(name, value) {
                return Err(FileError::misplaced(line, "result", name));
            } else if let Some(result) = results.first().filter(|_| lacks_result) {
                return Err(FileError::misplaced(line, result, name));
            } else if !OPERANDS.contains(&name) {
                unknown.add(line, name, value);
            } else if !value.is_blank()
                && self.map.field("found").filter(|_| !results.is_empty()) != Some(value)
            {
                let error = error(phrase!("`{0}` has no field `{1}`", operation, name));
                return Err(error.advising_nil(&value.spelling()));
            }
        }
        let has_result =
            |step: &Step| matches!(step, Step::Read(_, Some(_)) | Step::ReadList(_, Some(_)));
        let has_read =
            matches!(&record.command, Command::Transaction(steps) if steps.iter().any(has_result));
        if is_open && (has_read || matches!(outcome, Some("ok" | "refused" | "aborted"))) {
            return unreturned();
        }
        Ok(())
    }

    fn record(
        &self,
        client: u32,
        (call, returned): Span,
        outcome: Option<&str>,
    ) -> Result<Record, FileError> {
        let (call, returned) = (call.0, returned.map(|returned| returned.0));
        let session = self.number("session")?.unwrap_or(0);
        let Ok(session) = u32::try_from(session) else {
            return Err(self.unexpected("a session below 2^32", "a larger one"));
        };
        let key = match self.map.field("key") {
            None => Text::default(),
            Some(key) => self.context.key(key)?,
        };
        let command = self.command()?;
        let answer =
            if returned.is_some() { self.answer(&command, outcome)? } else { Answer::Unknown };
        Ok(Record { client, session, key, command, answer, call, returned })
    }

    fn command(&self) -> Result<Command, FileError> {
        let item = || self.context.item(self.needed("value")?);
        Ok(match self.word("do")? {
            "read" => Command::Read,
            "write" => Command::Write(self.context.nullable(self.needed("value")?)?),
            "cas" => {
                let expected = self.context.nullable(self.needed("expected")?)?;
                Command::Cas(expected, self.context.nullable(self.needed("value")?)?)
            }
            "append" => Command::Append(item()?),
            "add" => Command::Add(item()?),
            "remove" => Command::Remove(item()?),
            "contains" => Command::Contains(item()?),
            "read-all" => Command::ReadAll,
            "enqueue" => Command::Enqueue(item()?),
            "dequeue" => Command::Dequeue,
            "propose" => Command::Propose(item()?),
            "lock" => Command::Lock,
            "unlock" => Command::Unlock,
            "transaction" => match self.needed("steps")? {
                Value::List(steps) => {
                    let steps: Result<_, _> = steps.iter().map(|step| self.step(step)).collect();
                    Command::Transaction(steps?)
                }
                other => return Err(self.unexpected("a list as steps", other.kind())),
            },
            other => {
                let names = "read, write, cas, append, add, remove, contains, read-all, enqueue, \
                             dequeue, propose, lock, unlock or transaction as do";
                return Err(FileError::unknown_word(self.context.line, names, other));
            }
        })
    }

    fn step(&self, value: &Value<'_>) -> Result<Step, FileError> {
        const FORM: &str = "a step such as [\"read\", \"x\", \"1\"], [\"write\", \"x\", \"1\"], \
                            [\"append\", \"x\", \"1\"], [\"read-list\", \"x\", [\"1\"]] or \
                            [\"transfer\", \"x\", \"y\", 5]";
        let unexpected = |found: &str| Err(self.unexpected(FORM, found));
        let Value::List(parts) = value else { return unexpected(value.kind()) };
        let [Value::Text(name), key, rest @ ..] = &parts[..] else {
            return unexpected("a list of other parts");
        };
        let key = self.context.key(key)?;
        Ok(match (&**name, rest) {
            ("read", []) => Step::Read(key, None),
            ("read", [found]) => Step::Read(key, Some(self.context.nullable(found)?)),
            ("write", [value]) => Step::Write(key, self.context.nullable(value)?),
            ("append", [item]) => Step::Append(key, self.context.item(item)?),
            ("read-list", []) => Step::ReadList(key, None),
            ("read-list", [found]) => Step::ReadList(key, Some(self.context.items(found)?)),
            ("transfer", [to, Value::Integer(amount @ 0..)]) => {
                Step::Transfer(key, self.context.key(to)?, amount.unsigned_abs())
            }
            (name, _) => return Err(self.instead(FORM, name)),
        })
    }

    /// Parses the result of an operation that returned.
    fn answer(&self, command: &Command, outcome: Option<&str>) -> Result<Answer, FileError> {
        let default_answer = match outcome {
            None => Answer::Unknown,
            Some("ok") => Answer::Done,
            Some("refused") => return Ok(Answer::Refused),
            Some("aborted") => return Ok(Answer::Aborted),
            Some(_) => return Ok(Answer::Unknown),
        };
        let field = |name: &str| self.map.field(name);
        Ok(match command {
            Command::Read
                if field("items")
                    .is_some_and(|items| !items.is_blank() || field("found").is_none()) =>
            {
                Answer::Items(self.context.items(self.needed("items")?)?)
            }
            Command::Read | Command::Dequeue | Command::Propose(_) => match field("found") {
                Some(found) => Answer::Found(self.context.nullable(found)?),
                None => default_answer,
            },
            Command::ReadAll => match field("items") {
                Some(items) => Answer::Items(self.context.items(items)?),
                None => default_answer,
            },
            Command::Contains(_) => match field("present") {
                None | Some(Value::Nil) => default_answer,
                Some(present) => {
                    let (text, expected) = (present.spelling(), "true or false as present");
                    let unknown = || FileError::unknown_word(self.context.line, expected, &text);
                    Answer::Present(cell::boolean(&text).ok_or_else(unknown)?)
                }
            },
            _ => Answer::Done,
        })
    }
}

/// Assigns numbers to the clients that a file names.
#[derive(Default)]
struct Clients {
    numbers: BTreeMap<String, u32>,
    names: BTreeMap<u32, String>,
    are_named: Option<bool>,
}

impl Clients {
    fn number(&mut self, line: &Line<'_>) -> Result<u32, FileError> {
        let client = line.needed("client")?;
        let (name, number) = match client {
            Value::Integer(number) => match u32::try_from(*number) {
                Ok(found) => (number.to_string(), Some(found)),
                Err(_) => {
                    return Err(line.unexpected("a client from 0 to 2^32 - 1", "another number"));
                }
            },
            Value::Text(name) => (name.to_string(), None),
            other => return Err(line.unexpected("a number or a text as client", other.kind())),
        };
        let is_named = number.is_none();
        if *self.are_named.get_or_insert(is_named) != is_named {
            return Err(line.instead("clients that are all numbers or all texts", &name));
        }
        if let Some(known) = self.numbers.get(&name) {
            return Ok(*known);
        }
        let number = number.unwrap_or(match name.as_bytes() {
            [letter @ b'A'..=b'Z'] => u32::from(letter - b'A'),
            _ => LETTERS + self.numbers.len() as u32,
        });
        self.names.insert(number, name.clone());
        self.numbers.insert(name, number);
        Ok(number)
    }
}
