//! Whether a history could have shown a failure. Files, sweeps and searches give a pass by this one rule.
//!
//! A store that does nothing satisfies every model as long as nobody asks it for something that was written.
//! So a history is evidence only if it has a result about a key that was written.

use stdx::compact_sort;

use super::record::{Answer, Command, History, Record, Step, Text};

pub(crate) const NO_RESULT: &str = "no operation has a result that could be wrong";
pub(crate) const NO_WRITE: &str = "no result depends on a write that is known to have happened";

/// Most histories have their evidence among so many first operations, which spares sorting the others.
const PREFIX_LENGTH: usize = 64;

/// One name may stand for one of each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Namespace {
    Value,
    Items,
    Lock,
}

/// What an operation, or a step of one, has to do with a key.
struct Access<'a> {
    key: (Namespace, &'a Text),
    /// The place of the operation.
    by: usize,
    /// True if some state of the key would have made its result wrong.
    is_checked: bool,
    /// True if it may have changed the key.
    writes: bool,
    /// True if its result shows that a write happened: its own, or one that it found.
    shows_write: bool,
}

impl History {
    /// Why a model that holds says nothing about the system that made this history, if that is so. It takes
    /// a result about a key that had an initial value, or about one that several operations share and on
    /// which a write was acknowledged or seen. A violation needs no such evidence.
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
