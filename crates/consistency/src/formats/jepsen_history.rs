//! Converts paired Jepsen events into a history, and infers the type of object.
//!
//! `:fail` means that an operation did not happen, so it is dropped. A failed transaction is kept,
//! because nobody may read its writes. In etcd's logs, a failed `:cas` is a result: the comparison did
//! not match.

use std::collections::BTreeMap;

use stdx::phrase;

use super::edn_json::Value;
use super::error::FileError;
use super::events::{Completion, Pair, is_named};
use super::operations::{Dialect, ValueContext, are_steps};
use super::recorded::{Format, Recorded};
use super::subjects::Subject;
use super::value_types::ValueTypes;
use crate::history::{Answer, Command, Object, Record, Text};
use crate::invariants::Invariant;

/// Builds a history from paired call and return events. The workload is inferred if `subject` is `None`.
pub(super) fn recorded(
    pairs: Vec<Pair<'_>>,
    format: Format,
    subject: Option<Subject>,
    value_types: &ValueTypes<'_>,
) -> Result<Recorded, FileError> {
    pairs.iter().try_for_each(check_workload)?;
    let is_independent = is_independent(&pairs);
    let mut subject = subject.unwrap_or_else(|| guess(&pairs, is_independent));
    // The name `bank` covers both general transactions and Jepsen's bank workload. Only the latter has
    // a total to check.
    if subject == *Subject::of_object(Object::Bank) && has_accounts(&pairs) {
        subject.invariant = Some(Invariant::Total);
    }
    let has_lists = subject.object == Object::Bank
        && subject.reads_lists.unwrap_or_else(|| pairs.iter().any(has_list));
    let dialect = Dialect { subject, has_lists };
    let mut found = Recorded::new(format, subject);
    let clients = clients(&pairs, &mut found.history.names)?;
    for (pair, client) in pairs.into_iter().zip(clients) {
        let Pair { call, position, session, completion } = pair;
        let line = ValueContext { line: call.line, value_types };
        let mut record = Record {
            client,
            session,
            key: Text::default(),
            command: Command::Read,
            answer: Answer::Unknown,
            call: u64::from(position),
            returned: None,
        };
        if call.function == "drain" && matches!(subject.object, Object::Queue | Object::Bag) {
            let key = Text::from(call.key.as_deref().unwrap_or_default());
            drain(&mut found, Record { key, ..record }, completion, line)?;
            continue;
        }
        let (key, argument) = split_key(call.value, call.key.as_deref(), is_independent, line)?;
        record.command = line.command(dialect, &call.function, &argument)?;
        match completion {
            Completion::Open => {}
            Completion::Returned { is_failed: true, position, .. } => {
                found.failed += 1;
                record.answer = match &record.command {
                    Command::Cas(..) if format == Format::Etcd => Answer::Refused,
                    Command::Transaction(_) => Answer::Aborted,
                    // Keep a failed enqueue, because the queue invariant allows dequeuing any item
                    // whose enqueue was attempted.
                    Command::Enqueue(_) if subject.invariant.is_some() => Answer::Aborted,
                    _ => continue,
                };
                record.returned = Some(u64::from(position));
            }
            Completion::Returned { position, value, line, .. } => {
                let line = ValueContext { line, value_types };
                let (of_return, value) =
                    split_key(value, call.key.as_deref(), is_independent, line)?;
                if of_return != key {
                    return Err(FileError::instead(line.line, "the key of the call", &of_return));
                }
                if contradicts(&record.command, &argument, &value) {
                    return Err(FileError::expected(
                        line.line,
                        "the value of the call",
                        "another value",
                    ));
                }
                record.answer = line.answer(dialect, &mut record.command, &value)?;
                record.returned = Some(u64::from(position));
            }
        }
        record.key = key;
        found.lines.push(call.line);
        found.history.records.push(record);
    }
    Ok(found)
}

/// Rejects operations of Maelstrom's unsupported `echo` and `kafka` workloads, with an error that names
/// the workload.
fn check_workload(Pair { call, .. }: &Pair<'_>) -> Result<(), FileError> {
    let is_of_kafka = |step: &Value<'_>| match step {
        Value::List(parts) => matches!(parts.first().and_then(Value::word), Some("send" | "poll")),
        _ => false,
    };
    let workload = match (&*call.function, &call.value) {
        ("echo", _) => "echo",
        ("assign" | "subscribe", Value::List(_)) => "kafka",
        (_, Value::List(steps)) if steps.iter().any(is_of_kafka) => "kafka",
        _ => return Ok(()),
    };
    let message = phrase!(
        "“{0}” belongs to the {1} workload, whose histories are not supported; \
         `test -w {1}` checks the running nodes",
        call.function,
        workload
    );
    Err(FileError { line: call.line, message })
}

/// The client number of each operation. Named processes are numbered after the numeric ones, and each
/// operation without a process is its own client.
fn clients(pairs: &[Pair<'_>], names: &mut Vec<(u32, Text)>) -> Result<Vec<u32>, FileError> {
    let numbers = pairs.iter().filter_map(|pair| pair.call.process.parse::<u32>().ok());
    let free = numbers.max().map_or(0, |last| u64::from(last) + 1);
    let mut named = BTreeMap::new();
    let mut clients = Vec::with_capacity(pairs.len());
    for (position, Pair { call, .. }) in (0..).zip(pairs) {
        let next = u32::try_from(free + names.len() as u64).ok();
        let client = match &*call.process {
            "" => Some(position),
            name if is_named(name) => *named.entry(name).or_insert_with(|| {
                names.extend(next.map(|next| (next, Text::from(name))));
                next
            }),
            number => number.parse().ok(),
        };
        let expected = "a process that is a number below 2^32";
        clients.push(client.ok_or_else(|| FileError::instead(call.line, expected, &call.process))?);
    }
    Ok(clients)
}

/// True if an update's `:ok` event carries a different value than its call, or `false` to signal failure.
fn contradicts(command: &Command, argument: &Value<'_>, response: &Value<'_>) -> bool {
    let is_same_kind = std::mem::discriminant(argument) == std::mem::discriminant(response);
    let is_other = match (command, response) {
        (Command::Read | Command::ReadAll | Command::Dequeue | Command::Transaction(_), _) => false,
        // A generated id appears only in the return, so it may differ from the call's value.
        (Command::Add(id), _) if id.is_empty() => false,
        (_, Value::Boolean(boolean)) => !boolean,
        // PostgreSQL and R abbreviate `false`.
        (_, Value::Text(text)) if text.eq_ignore_ascii_case("f") => true,
        // Lock operations may return a fencing token, which differs from the call's value.
        (Command::Lock | Command::Unlock, _) => false,
        (_, Value::Integer(_)) => is_same_kind || *argument == Value::Nil,
        (_, Value::List(_)) => is_same_kind,
        (_, Value::Text(text)) => {
            is_same_kind && !text.is_empty() && !text.eq_ignore_ascii_case("ok")
        }
        _ => false,
    };
    is_other && argument != response
}

/// Expands a queue's `drain` into one dequeue per item and a final empty dequeue, all with the drain's
/// call and return times.
fn drain(
    found: &mut Recorded,
    record: Record,
    completion: Completion<'_>,
    at: ValueContext<'_>,
) -> Result<(), FileError> {
    let line = at.line;
    let (position, value) = match completion {
        Completion::Returned { is_failed: true, .. } => {
            found.failed += 1;
            return Ok(());
        }
        Completion::Returned { position, value, .. } => (position, value),
        Completion::Open => {
            let expected = "a drain that returned";
            return Err(FileError::expected(
                line,
                expected,
                "one of which nobody knows what it took",
            ));
        }
    };
    let items = at.items(&value)?;
    for item in items.into_iter().map(Some).chain([None]) {
        found.lines.push(line);
        found.history.records.push(Record {
            command: Command::Dequeue,
            answer: Answer::Found(item),
            returned: Some(u64::from(position)),
            ..record.clone()
        });
    }
    Ok(())
}

/// An event's key and value. With `is_independent`, both come from a `[key value]` pair in the event's
/// value.
fn split_key<'a>(
    value: Value<'a>,
    key: Option<&str>,
    is_independent: bool,
    context: ValueContext<'_>,
) -> Result<(Text, Value<'a>), FileError> {
    if !is_independent {
        return Ok((Text::from(key.unwrap_or_default()), value));
    }
    match value {
        Value::List(mut both) if both.len() == 2 => {
            let rest = both.pop().unwrap_or(Value::Nil);
            Ok((context.key(&both[0])?, rest))
        }
        other => Err(FileError::expected(context.line, "a pair of key and value", other.kind())),
    }
}

/// True if values are `[key value]` pairs, as `jepsen.independent` writes them. This shows in the calls
/// of reads, which otherwise have no argument.
fn is_independent(pairs: &[Pair<'_>]) -> bool {
    let mut reads = pairs.iter().filter(|pair| pair.call.function == "read").peekable();
    let has_key = |pair: &Pair<'_>| {
        let value = &pair.call.value;
        let is_pair = matches!(value, Value::List(both) if both.len() == 2) && !are_steps(value);
        is_pair && pair.call.key.is_none()
    };
    reads.peek().is_some() && reads.all(has_key)
}

/// True if some successful call of `function` returned a value that satisfies `predicate`.
fn returned(pairs: &[Pair<'_>], function: &str, predicate: fn(&Value<'_>) -> bool) -> bool {
    pairs.iter().any(|pair| match &pair.completion {
        Completion::Returned { is_failed: false, value, .. } => {
            pair.call.function == function && predicate(value)
        }
        _ => false,
    })
}

/// True if the history looks like the bank workload: it has a transfer, or a read that returns a map of
/// balances.
fn has_accounts(pairs: &[Pair<'_>]) -> bool {
    pairs.iter().any(|pair| pair.call.function == "transfer")
        || returned(pairs, "read", |value| matches!(value, Value::Map(_)))
}

/// Infers the object type or workload from the history's function names and results.
fn guess(pairs: &[Pair<'_>], is_independent: bool) -> Subject {
    let has = |names: &[&str]| pairs.iter().any(|pair| names.contains(&&*pair.call.function));
    let reads_lists =
        || !is_independent && returned(pairs, "read", |value| matches!(value, Value::List(_)));
    let has_steps = || pairs.iter().any(|pair| are_steps(&pair.call.value));
    let object = if has(&["txn"]) || has_steps() || has_accounts(pairs) {
        Object::Bank
    } else if has(&["acquire", "release"]) {
        Object::Mutex
    } else if has(&["lock", "unlock"]) {
        Object::Lock
    } else if has(&["enqueue", "dequeue"]) {
        Object::Queue
    } else if let Some(name) = ["generate", "broadcast"].into_iter().find(|name| has(&[name])) {
        let name = if name == "generate" { "unique-ids" } else { name };
        return *Subject::of(name).unwrap_or(Subject::of_object(Object::Set));
    } else if has(&["add", "remove"]) {
        // Counters and sets both have `add`, but only a counter's reads return a number.
        if returned(pairs, "read", |value| matches!(value, Value::Integer(_)))
            && let Some(counter) = Subject::of("counter")
        {
            return *counter;
        }
        Object::Set
    } else if has(&["append"]) && reads_lists() {
        Object::List
    } else if is_independent
        || has(&["get", "put", "append"])
        || pairs.iter().any(|pair| pair.call.key.is_some())
    {
        Object::Kv
    } else {
        Object::Register
    };
    *Subject::of_object(object)
}

/// True if a transaction appends to a list or reads one.
fn has_list(pair: &Pair<'_>) -> bool {
    let is_of_lists = |step: &Value<'_>| match step {
        Value::List(parts) => {
            let first = parts.first().and_then(Value::word);
            let has_read = || matches!(parts.get(2), Some(Value::List(_)));
            first == Some("append") || matches!(first, Some("r" | "read")) && has_read()
        }
        _ => false,
    };
    let any =
        |value: &Value<'_>| matches!(value, Value::List(steps) if steps.iter().any(is_of_lists));
    any(&pair.call.value)
        || matches!(&pair.completion, Completion::Returned { value, .. } if any(value))
}
