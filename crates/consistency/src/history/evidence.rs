//! Detects histories that satisfy every model vacuously.
//!
//! A store that loses all writes looks correct as long as nobody reads a written key. So a history
//! counts as evidence only if some result concerns a key that was written.

use stdx::compact_sort;

use super::record::{Answer, Command, History, Record, Step, Text};

pub(crate) const NO_RESULT: &str = "no operation has a result that could be wrong";
pub(crate) const NO_WRITE: &str = "no result depends on a write that is known to have happened";

/// Evidence is first sought among this many leading operations, which usually avoids sorting the whole
/// history.
const PREFIX_LENGTH: usize = 64;

/// The kinds of key. A value, a collection and a lock with the same name are separate objects.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Namespace {
    Value,
    Items,
    Lock,
}

/// One access to a key, by an operation or by a step of a transaction.
struct Access<'a> {
    key: (Namespace, &'a Text),
    /// The index of the accessing operation in the history.
    by: usize,
    /// True if the access has a result that depends on the key's state, and so could be wrong.
    is_checked: bool,
    /// True if the access may have written to the key. Dequeues and refused operations do not count.
    writes: bool,
    /// True if the access proves that a write happened: it is an acknowledged write, or it read a
    /// written value.
    shows_write: bool,
}

impl History {
    /// The reason why a pass on this history would be vacuous; `None` if the history could have shown a
    /// violation.
    ///
    /// That requires a result about a key which has an initial value, or which several operations share
    /// and on which a write was acknowledged or observed.
    pub fn lack_of_evidence(&self) -> Option<&'static str> {
        let first = &self.records[..self.records.len().min(PREFIX_LENGTH)];
        self.lack_in(first).and_then(|_| self.lack_in(&self.records))
    }

    fn lack_in(&self, records: &[Record]) -> Option<&'static str> {
        let mut all = Vec::new();
        for (by, record) in records.iter().enumerate() {
            add_accesses(&mut all, by, record);
        }
        if !all.iter().any(|one| one.is_checked) {
            return Some(NO_RESULT);
        }
        compact_sort::by(&mut all, |one, other| one.key.cmp(&other.key));
        let is_initial = |key: &Text| {
            self.initial.iter().any(|(other, _)| other == key)
                || self.contents.iter().any(|(other, _)| other == key)
        };
        let is_evidence = |same: &[Access<'_>]| {
            let any = |predicate: fn(&Access<'_>) -> bool| same.iter().any(predicate);
            let is_shared = same.iter().any(|one| one.by != same[0].by);
            let is_written = any(|one| one.writes) && any(|one| one.shows_write);
            any(|one| one.is_checked) && (is_shared && is_written || is_initial(same[0].key.1))
        };
        (!all.chunk_by(|one, other| one.key == other.key).any(is_evidence)).then_some(NO_WRITE)
    }
}

fn add_accesses<'a>(all: &mut Vec<Access<'a>>, by: usize, record: &'a Record) {
    use Command::{Cas, Contains, Dequeue, Enqueue, Lock, Read, ReadAll, Unlock};
    let answer = &record.answer;
    if *answer == Answer::Aborted {
        return;
    }
    let (is_done, is_known) = (*answer == Answer::Done, *answer != Answer::Unknown);
    let mut add = |namespace, key, is_checked, writes, has_found| {
        let shows_write = writes && is_done || has_found;
        all.push(Access { key: (namespace, key), by, is_checked, writes, shows_write });
    };
    let Command::Transaction(steps) = &record.command else {
        let command = &record.command;
        let namespace = match command {
            Enqueue(_) | Dequeue => Namespace::Items,
            Lock | Unlock => Namespace::Lock,
            _ => Namespace::Value,
        };
        let has_found = match answer {
            Answer::Found(value) => value.is_some(),
            Answer::Items(items) => !items.is_empty(),
            Answer::Present(is_present) => *is_present,
            Answer::Refused => matches!(command, Lock | Cas(None, _)),
            _ => false,
        };
        let is_checked = is_known && (!is_done || matches!(command, Cas(..) | Lock | Unlock));
        let writes = *answer != Answer::Refused
            && !matches!(command, Read | ReadAll | Contains(_) | Dequeue);
        return add(namespace, &record.key, is_checked, writes, has_found);
    };
    let (has_returned, writes) = (record.returned.is_some(), *answer != Answer::Refused);
    for step in steps {
        match step {
            Step::Read(_, None) | Step::ReadList(_, None) => {}
            Step::Read(key, Some(value)) => {
                add(Namespace::Value, key, has_returned, false, value.is_some())
            }
            Step::ReadList(key, Some(items)) => {
                add(Namespace::Items, key, has_returned, false, !items.is_empty());
            }
            Step::Write(key, _) => add(Namespace::Value, key, false, writes, false),
            Step::Append(key, _) => add(Namespace::Items, key, false, writes, false),
            Step::Transfer(payer, payee, _) => {
                add(Namespace::Value, payer, is_known, writes, false);
                add(Namespace::Value, payee, false, writes, false);
            }
        }
    }
}
