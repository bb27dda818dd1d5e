//! Infers the type of object from operations in this crate's own format, and checks that they fit it.

use super::error::FileError;
use crate::history::{Command, History, Object, Record};
use crate::invariants::Invariant;

/// Infers the type of object from the kinds of operation in a history.
pub(super) fn guess(history: &History) -> Object {
    let has = |predicate: fn(&Command) -> bool| {
        history.records.iter().any(|record| predicate(&record.command))
    };
    let has_locks = has(|command| matches!(command, Command::Lock | Command::Unlock));
    let has_queues = has(|command| matches!(command, Command::Enqueue(_) | Command::Dequeue));
    let has_transactions = has(|command| matches!(command, Command::Transaction(_)));
    let has_changes = has(|command| matches!(command, Command::Append(_) | Command::Cas(..)));
    let has_values =
        has_changes || has(|command| matches!(command, Command::Read | Command::Write(_)));
    let several = [has_locks, has_queues, has_transactions || has_values];
    let is_store = several.iter().filter(|kind| **kind).count() > 1;
    if has(|command| matches!(command, Command::Propose(_))) {
        Object::Consensus
    } else if is_store || has_transactions && has_changes {
        Object::Store
    } else if has_transactions {
        Object::Bank
    } else if has_locks {
        Object::Lock
    } else if has_queues {
        Object::Queue
    } else if has(|command| {
        matches!(command, Command::Add(_) | Command::Remove(_) | Command::Contains(_))
    }) {
        Object::Set
    } else if has(|command| matches!(command, Command::ReadAll)) {
        Object::List
    } else if has(|command| matches!(command, Command::Append(_)))
        || history.records.iter().any(|record| !record.key.is_empty())
    {
        Object::Kv
    } else {
        Object::Register
    }
}

/// Fails if this type of object does not support the operation.
pub(super) fn check_object(record: &Record, object: Object, line: u32) -> Result<(), FileError> {
    use Command::{
        Add, Append, Cas, Contains, Dequeue, Enqueue, Lock, Propose, Read, ReadAll, Remove,
        Transaction, Unlock, Write,
    };
    let (is_one, expected) = match object {
        Object::Register => (
            matches!(record.command, Read | Write(_) | Cas(..)) && record.key.is_empty(),
            "read, write or cas without a key, the operations of a register",
        ),
        Object::Kv => (
            matches!(record.command, Read | Write(_) | Cas(..) | Append(_)),
            "read, write, cas or append, the operations of a key-value store",
        ),
        Object::Set => (
            matches!(record.command, Add(_) | Remove(_) | Contains(_) | ReadAll),
            "add, remove, contains or read-all, the operations of a set",
        ),
        Object::Queue | Object::Bag => (
            matches!(record.command, Enqueue(_) | Dequeue),
            "enqueue or dequeue, the operations of a queue",
        ),
        Object::List => (
            matches!(record.command, Append(_) | ReadAll),
            "append or read-all, the operations of a list",
        ),
        Object::Lock | Object::Mutex => {
            (matches!(record.command, Lock | Unlock), "lock or unlock, the operations of a lock")
        }
        Object::Bank => (
            matches!(record.command, Transaction(_) | Read | Write(_)),
            "transaction, read or write, the operations of a bank",
        ),
        Object::Store => (
            !matches!(record.command, Add(_) | Remove(_) | Contains(_) | ReadAll | Propose(_)),
            "read, write, cas, append, enqueue, dequeue, lock, unlock or transaction, the operations \
             of a store",
        ),
        Object::Consensus => (matches!(record.command, Propose(_)), "propose"),
    };
    if is_one { Ok(()) } else { Err(FileError::expected(line, expected, "another operation")) }
}

/// Refuses an operation that the workload's invariant does not check, since it would pass unseen.
pub(super) fn check_invariant(
    record: &Record,
    invariant: Invariant,
    line: u32,
) -> Result<(), FileError> {
    use Command::{Add, Read, ReadAll, Transaction};
    let (is_one, expected) = match (invariant, &record.command) {
        (Invariant::Total | Invariant::Unforked, command) => {
            (matches!(command, Transaction(_)), "transaction")
        }
        (Invariant::Unique, command) => (matches!(command, Add(_)), "add"),
        (Invariant::Counter, command) => (matches!(command, Add(_) | Read), "add or read"),
        (_, command) => (matches!(command, Add(_) | ReadAll), "add or read-all"),
    };
    if is_one { Ok(()) } else { Err(FileError::expected(line, expected, "another operation")) }
}
