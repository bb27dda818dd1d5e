//! Translates Jepsen's function names and values into a [`Command`] and its [`Answer`].

use super::edn_json::Value;
use super::error::FileError;
use super::subjects::Subject;
use super::value_types::ValueTypes;
use crate::history::{Answer, Command, Object, Step, Text, Value as Nullable};
use crate::invariants::Invariant;

/// Converts a scalar into a string, or into `Some(None)` if it is nil. Returns `None` for lists and maps.
pub(super) fn plain(value: &Value<'_>) -> Option<Nullable> {
    let text: Text = match value {
        Value::Nil => return Some(None),
        Value::Text(text) => Text::from(&**text),
        Value::Name(name) | Value::Other(name) => Text::from(*name),
        Value::Integer(number) => Text::from(number.to_string()),
        Value::Boolean(boolean) => Text::from(if *boolean { "true" } else { "false" }),
        Value::List(_) | Value::Map(_) => return None,
    };
    // The checkers treat the empty string as nil.
    Some(if text.is_empty() { None } else { Some(text) })
}

/// The function names that may start a step of a transaction.
const STEPS: [&str; 5] = ["r", "w", "append", "read", "write"];

/// True if a value is a non-empty list of transaction steps, such as `[[:r x nil]]`.
pub(super) fn are_steps(value: &Value<'_>) -> bool {
    let is_step = |step: &Value<'_>| match step {
        Value::List(parts) => match &parts[..] {
            [name, _, _] => name.word().is_some_and(|word| STEPS.contains(&word)),
            [name, _] => name.word() == Some("r"),
            _ => false,
        },
        _ => false,
    };
    matches!(value, Value::List(steps) if !steps.is_empty() && steps.iter().all(is_step))
}

/// True if a step in a transaction's return matches the step in its call. The return may fill in a
/// read's result, or a write's value that was nil.
fn is_answer(request: &Step, response: &Step) -> bool {
    match (request, response) {
        (Step::Read(key, _), Step::Read(other, _))
        | (Step::ReadList(key, _), Step::ReadList(other, _))
        | (Step::Write(key, None), Step::Write(other, _)) => key == other,
        _ => request == response,
    }
}

/// The settings that determine how a file's operations are interpreted.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    /// The object type or workload, as given by the user or inferred.
    pub(super) subject: Subject,
    /// True if a transaction's `:r` reads a list.
    pub(super) has_lists: bool,
}

/// The context for converting parsed values: the line number for errors, and the file's rule for
/// quoting strings.
#[derive(Clone, Copy)]
pub(super) struct ValueContext<'a> {
    pub(super) line: u32,
    pub(super) value_types: &'a ValueTypes<'a>,
}

impl ValueContext<'_> {
    /// Converts a scalar or nil into a register value; fails for lists and maps.
    pub(super) fn nullable(self, value: &Value<'_>) -> Result<Nullable, FileError> {
        Ok(self.untyped(value)?.map(|text| self.value_types.spelling(value, text)))
    }

    fn untyped(self, value: &Value<'_>) -> Result<Nullable, FileError> {
        plain(value)
            .ok_or_else(|| FileError::expected(self.line, "a plain value or nil", value.kind()))
    }

    /// Converts a scalar into a collection item; fails for nil, lists and maps.
    pub(super) fn item(self, value: &Value<'_>) -> Result<Text, FileError> {
        let unexpected = || FileError::expected(self.line, "a value that is not nil", value.kind());
        plain(value)
            .flatten()
            .map(|text| self.value_types.spelling(value, text))
            .ok_or_else(unexpected)
    }

    /// Converts a scalar into a key; nil becomes the empty key.
    pub(super) fn key(self, value: &Value<'_>) -> Result<Text, FileError> {
        Ok(self.untyped(value)?.unwrap_or_default())
    }

    /// Converts a set element, which may be a scalar or a nested list, into a string.
    fn element(self, value: &Value<'_>) -> Result<Text, FileError> {
        let Value::List(parts) = value else { return self.item(value) };
        let parts: Result<Vec<Text>, _> = parts.iter().map(|part| self.element(part)).collect();
        Ok(Text::from(["[", &parts?.join(" "), "]"].concat()))
    }

    /// Converts the elements of a set into strings. Nil is the empty set, and a nil element becomes the
    /// empty string.
    fn elements(self, value: &Value<'_>) -> Result<Vec<Text>, FileError> {
        let Value::List(items) = value else { return self.items(value) };
        let element = |item: &Value<'_>| match item {
            Value::Nil => Ok(Text::default()),
            item => self.element(item),
        };
        items.iter().map(element).collect()
    }

    /// Converts a list of scalars into items; nil counts as the empty list.
    pub(super) fn items(self, value: &Value<'_>) -> Result<Vec<Text>, FileError> {
        match value {
            Value::Nil => Ok(Vec::new()),
            Value::List(items) => items.iter().map(|item| self.item(item)).collect(),
            other => Err(FileError::expected(self.line, "a list of all items", other.kind())),
        }
    }

    /// Parses the `[expected new]` argument of a compare-and-set.
    fn two(self, value: &Value<'_>) -> Result<(Nullable, Nullable), FileError> {
        match value {
            Value::List(both) if both.len() == 2 => {
                Ok((self.nullable(&both[0])?, self.nullable(&both[1])?))
            }
            other => Err(FileError::expected(
                self.line,
                "a list of the expected and the new value",
                other.kind(),
            )),
        }
    }

    /// Translates a call's function name and argument into a command.
    pub(super) fn command(
        self,
        dialect: Dialect,
        function: &str,
        value: &Value<'_>,
    ) -> Result<Command, FileError> {
        let object = dialect.subject.object;
        if let Some(invariant) = dialect.subject.invariant
            && object != Object::Bag
            && !are_steps(value)
        {
            return self.workload_command(invariant, function, value);
        }
        Ok(match (object, function) {
            (Object::Bank, _) if are_steps(value) => {
                Command::Transaction(self.steps(value, dialect.has_lists, false)?)
            }
            (Object::Register | Object::Kv, "read" | "get") => Command::Read,
            (Object::Register | Object::Kv, "write" | "put") => {
                Command::Write(self.nullable(value)?)
            }
            (Object::Register | Object::Kv, "cas") => {
                let (expected, new) = self.two(value)?;
                Command::Cas(expected, new)
            }
            (Object::Kv | Object::List, "append") => Command::Append(self.item(value)?),
            (Object::List | Object::Set, "read") => Command::ReadAll,
            (Object::Set, "add") => Command::Add(self.element(value)?),
            (Object::Set, "remove") => Command::Remove(self.element(value)?),
            (Object::Queue | Object::Bag, "enqueue") => Command::Enqueue(self.element(value)?),
            (Object::Queue | Object::Bag, "dequeue") => Command::Dequeue,
            (Object::Lock | Object::Mutex, "acquire" | "lock") => Command::Lock,
            (Object::Lock | Object::Mutex, "release" | "unlock") => Command::Unlock,
            (Object::Bank, "txn") => {
                Command::Transaction(self.steps(value, dialect.has_lists, false)?)
            }
            _ => {
                let expected = match object {
                    Object::Register => "read, write or cas, the operations of a register",
                    Object::Kv => "get, put, append or cas, the operations of a key-value store",
                    Object::Set => "add, remove or read, the operations of a set",
                    Object::Queue | Object::Bag => "enqueue or dequeue, the operations of a queue",
                    Object::List => "append or read, the operations of a list",
                    Object::Lock | Object::Mutex => "acquire or release, the operations of a lock",
                    Object::Bank => "txn, a transaction of reads and writes",
                    Object::Store | Object::Consensus => {
                        "another model: it is for JSON lines alone"
                    }
                };
                return Err(FileError::unknown_word(self.line, expected, function));
            }
        })
    }

    /// Translates a call of a workload that has its own invariant, such as bank or counter.
    fn workload_command(
        self,
        invariant: Invariant,
        function: &str,
        value: &Value<'_>,
    ) -> Result<Command, FileError> {
        let expected = match (invariant, function) {
            (Invariant::Total, "read") => return Ok(Command::Transaction(Vec::new())),
            (Invariant::Total, "transfer") => return self.transfer(value),
            (Invariant::Counter, "read") => return Ok(Command::Read),
            (Invariant::Lasting | Invariant::Foregone | Invariant::Gapless, "read") => {
                return Ok(Command::ReadAll);
            }
            // The generated id is filled in later, from the return event.
            (Invariant::Unique, "generate") => return Ok(Command::Add(Text::default())),
            (Invariant::Counter | Invariant::Lasting | Invariant::Gapless, "add")
            | (Invariant::Lasting, "broadcast")
            | (Invariant::Foregone | Invariant::Gapless, "write") => {
                return Ok(Command::Add(self.element(value)?));
            }
            (Invariant::Total, _) => "transfer or read, the operations of a bank",
            (Invariant::Unique, _) => "generate, which gives an id",
            (Invariant::Unforked, _) => "transactions that write one key, or read several",
            (Invariant::Foregone, _) => "write or read",
            (Invariant::Counter | Invariant::Lasting | Invariant::Gapless, _) => "add or read",
        };
        Err(FileError::unknown_word(self.line, expected, function))
    }

    /// A transfer such as `{:from 0, :to 1, :amount 3}`.
    fn transfer(self, value: &Value<'_>) -> Result<Command, FileError> {
        let field = |name: &str| value.field(name);
        let (Some(from), Some(to), Some(Value::Integer(amount @ 0..))) =
            (field("from"), field("to"), field("amount"))
        else {
            let form = "a transfer such as {:from 0, :to 1, :amount 3}";
            return Err(FileError::expected(self.line, form, value.kind()));
        };
        let transfer = Step::Transfer(self.key(from)?, self.key(to)?, amount.unsigned_abs());
        Ok(Command::Transaction(vec![transfer]))
    }

    /// The balances that a read of all accounts found.
    fn balances(self, value: &Value<'_>) -> Result<Vec<Step>, FileError> {
        let entries = match value {
            Value::Map(entries) => &entries[..],
            Value::Nil => &[],
            // In a table, `{}` is also an array of PostgreSQL.
            Value::List(items) if items.is_empty() => &[],
            other => {
                let form = "a map of accounts and what they hold";
                return Err(FileError::expected(self.line, form, other.kind()));
            }
        };
        let read = |(key, balance): &(Value<'_>, Value<'_>)| {
            Ok(Step::Read(self.key(key)?, Some(self.nullable(balance)?)))
        };
        entries.iter().map(read).collect()
    }

    /// Translates a return event's value into a result. For a transaction or a generated id, it also
    /// fills in `command`.
    pub(super) fn answer(
        self,
        dialect: Dialect,
        command: &mut Command,
        value: &Value<'_>,
    ) -> Result<Answer, FileError> {
        let invariant = dialect.subject.invariant;
        Ok(match command {
            Command::Read => Answer::Found(self.nullable(value)?),
            Command::Dequeue if matches!(value, Value::Nil) => Answer::Found(None),
            Command::Dequeue => Answer::Found(Some(self.element(value)?)),
            Command::ReadAll => match value {
                // In Jepsen's `sequential` workload a read returns `[key [subkeys]]`, and only the
                // subkeys matter.
                Value::List(both) if invariant == Some(Invariant::Gapless) && both.len() == 2 => {
                    Answer::Items(self.elements(&both[1])?)
                }
                _ => Answer::Items(self.elements(value)?),
            },
            Command::Add(id) if invariant == Some(Invariant::Unique) => {
                *id = self.element(value)?;
                Answer::Done
            }
            Command::Transaction(steps)
                if steps.is_empty() && invariant == Some(Invariant::Total) =>
            {
                *steps = self.balances(value)?;
                Answer::Done
            }
            // A transfer's return adds no information to its call.
            Command::Transaction(steps) if matches!(steps[..], [Step::Transfer(..)]) => {
                Answer::Done
            }
            Command::Transaction(steps) => {
                let response = self.steps(value, dialect.has_lists, true)?;
                if response.len() != steps.len() {
                    let expected = "the steps of the transaction as it was called";
                    return Err(FileError::expected(
                        self.line,
                        expected,
                        "another number of steps",
                    ));
                }
                if !steps
                    .iter()
                    .zip(&response)
                    .all(|(request, response)| is_answer(request, response))
                {
                    let expected = "the steps of the transaction as it was called";
                    return Err(FileError::expected(self.line, expected, "another value"));
                }
                *steps = response;
                Answer::Done
            }
            _ => Answer::Done,
        })
    }

    /// The steps of a transaction, such as `[[:append x 1] [:r y nil]]`.
    fn steps(
        self,
        value: &Value<'_>,
        has_lists: bool,
        has_result: bool,
    ) -> Result<Vec<Step>, FileError> {
        let form = "a list of steps such as [:r x nil], [:w x 1] or [:append x 1]";
        let unexpected = |found: &Value<'_>| FileError::expected(self.line, form, found.kind());
        let Value::List(steps) = value else { return Err(unexpected(value)) };
        let step = |step: &Value<'_>| {
            let Value::List(parts) = step else { return Err(unexpected(step)) };
            let (name, key, value) = match &parts[..] {
                [name, key, value] => (name, key, value),
                [name, key] if matches!(name.word(), Some("r" | "read")) => {
                    (name, key, &Value::Nil)
                }
                _ => return Err(unexpected(step)),
            };
            let key = self.key(key)?;
            Ok(match name.word() {
                Some("r" | "read") if has_lists => {
                    Step::ReadList(key, if has_result { Some(self.items(value)?) } else { None })
                }
                Some("r" | "read") => {
                    Step::Read(key, if has_result { Some(self.nullable(value)?) } else { None })
                }
                // A history reads either lists or registers. Reject writes of the other kind, since no
                // read could check them.
                Some(name @ ("w" | "write")) if has_lists => {
                    return Err(FileError::instead(
                        self.line,
                        ":append, since reads find lists",
                        name,
                    ));
                }
                Some(name @ "append") if !has_lists => {
                    return Err(FileError::instead(self.line, ":w, since reads find values", name));
                }
                Some("w" | "write") => Step::Write(key, self.nullable(value)?),
                Some("append") => Step::Append(key, self.item(value)?),
                Some(name) => return Err(FileError::instead(self.line, form, name)),
                None => return Err(unexpected(step)),
            })
        };
        steps.iter().map(step).collect()
    }
}
