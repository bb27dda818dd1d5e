//! Infers which transactions committed, which version each read saw, and the order of each key's versions.
//!
//! Source: Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations"
//! (2020). Cost: O(n log n) in the size of the history, and quadratic in the length of a transaction.
//!
//! The longest list read from a key gives the order of its appends, and unread appends come after
//! those. For a register, a transaction's write follows the version that it read. Both rules need each
//! value to be written only once per key.

use stdx::compact_sort::{self, pair};

use super::anomaly::{Anomaly, NonCycleAnomaly};
use crate::history::intern::Texts;
use crate::history::{Answer, Command, History, Record, Step, Text};

/// A placeholder for a missing transaction index, such as the writer of an initial value.
pub(super) const NO_TRANSACTION: u32 = u32::MAX;

/// The maximum number of steps in a transaction, because analysing one takes quadratic time.
const STEPS_MAX: usize = 1_000;

const TWICE: &str =
    "a value of one key was written more than once, so it is not known whose was read";

/// A transaction's client, times and outcome. Transactions are numbered in call order.
pub(super) struct Transaction {
    pub record: u32,
    pub client: u32,
    pub session: u32,
    pub call: u64,
    pub returned: Option<u64>,
    /// True if the transaction took effect: it was acknowledged, or it never returned but one of its
    /// writes was read.
    pub is_committed: bool,
    pub writes: bool,
}

/// A key, with the inferred order of its versions.
#[derive(Default)]
pub(super) struct Key {
    pub name: Text,
    pub is_list: bool,
    /// The items of the longest list that was read from this key.
    items: Vec<u32>,
    /// The transaction that appended each item of the longest list read.
    pub order: Vec<u32>,
    /// The transaction that read the longest list from this key.
    pub reader: u32,
    /// The writers whose order is unknown: for a list, those whose appends were never read; for a
    /// register, all.
    pub others: Vec<u32>,
}

/// A transaction's read of a version that it did not write itself.
#[derive(Clone, Copy)]
pub(super) struct Read {
    pub by: u32,
    pub key: u32,
    /// The version read: a list's length without the reader's own appends, or the id of a register's value.
    pub version: u32,
    /// The transaction that wrote the version read; `NO_TRANSACTION` for the initial state.
    pub writer: u32,
    /// True if this is the transaction's last read of the key before it first writes the key.
    pub precedes_write: bool,
}

/// One write or append by a transaction.
struct Write {
    /// The ids of the key and of the written value, packed into one integer.
    key_value: u64,
    by: u32,
    /// The number of earlier writes to the same key in the same transaction.
    earlier: u32,
    /// True if this is the transaction's final write to the key.
    is_last: bool,
    /// The appended item's position in its list, starting at 1; 0 if it was never read.
    position: u32,
}

pub(super) struct Observations {
    pub transactions: Vec<Transaction>,
    pub keys: Vec<Key>,
    pub reads: Vec<Read>,
    /// The anomalies found without a cycle search, at most one of each kind.
    pub non_cycle: Vec<NonCycleAnomaly>,
    writes: Vec<Write>,
    initial: Vec<u32>,
    /// For each packed (transaction, key) pair, the list position of the transaction's final write,
    /// sorted by pair.
    lasts: Vec<(u64, u32)>,
}

/// The interners for keys and values.
struct Names {
    /// Separate interners for register keys (index 0) and list keys (index 1).
    keys: [Texts; 2],
    texts: Texts,
}

impl Names {
    fn key(&mut self, key: &Text, is_list: bool) -> usize {
        self.keys[usize::from(is_list)].number(key) as usize * 2 + usize::from(is_list)
    }
}

/// The steps of a transaction; `None` if the record is not a transaction or has too many steps.
fn steps(record: &Record) -> Option<&[Step]> {
    match &record.command {
        Command::Transaction(steps) if steps.len() <= STEPS_MAX => Some(steps),
        _ => None,
    }
}

impl Observations {
    /// Infers writers and version orders from a history.
    ///
    /// # Errors
    /// The history has unsupported operations, or a read does not identify its writer.
    pub fn new(history: &History) -> Result<Self, &'static str> {
        if !history.contents.is_empty() {
            return Err("who appended what was there at the beginning is not known");
        }
        let mut indices: Vec<u32> = (0..history.records.len() as u32).collect();
        compact_sort::by_number(&mut indices, |index| history.records[*index as usize].call);
        let mut found = Observations {
            transactions: Vec::with_capacity(indices.len()),
            keys: Vec::new(),
            reads: Vec::new(),
            non_cycle: Vec::new(),
            writes: Vec::new(),
            initial: Vec::new(),
            lasts: Vec::new(),
        };
        let mut names = Names { keys: [Texts::new(), Texts::new()], texts: Texts::new() };
        let mut all = Vec::with_capacity(indices.len());
        for index in indices {
            let record = &history.records[index as usize];
            let (Some(steps), Answer::Done | Answer::Unknown | Answer::Aborted) =
                (steps(record), &record.answer)
            else {
                return Err("the history has more than reads, writes and appends");
            };
            let has_result =
                |step: &Step| matches!(step, Step::Read(_, Some(_)) | Step::ReadList(_, Some(_)));
            if record.returned.is_none() && steps.iter().any(has_result) {
                return Err("a transaction that never returned was told something");
            }
            found.transactions.push(Transaction {
                record: index,
                client: record.client,
                session: record.session,
                call: record.call,
                returned: record.returned,
                is_committed: record.returned.is_some() && record.answer != Answer::Aborted,
                writes: false,
            });
            found.note_writes(steps, &mut names)?;
            all.push(steps);
        }
        compact_sort::by_number(&mut found.writes, |write| write.key_value);
        found.initial = vec![0; found.keys.len()];
        for (key, value) in &history.initial {
            let key = names.key(key, false);
            if let Some(initial) = found.initial.get_mut(key) {
                *initial = names.texts.number(value);
            }
        }
        for (by, steps) in (0..).zip(&all) {
            if found.transactions[by as usize].is_committed {
                found.note_reads(by, steps, &mut names)?;
            }
        }
        found.order_lists(&names.texts)?;
        found.note_lasts();
        found.find_writers(&names.texts)?;
        found.note_others();
        Ok(found)
    }

    fn key(&mut self, names: &mut Names, key: &Text, is_list: bool) -> usize {
        let number = names.key(key, is_list);
        while self.keys.len() <= number {
            self.keys.push(Key { reader: NO_TRANSACTION, ..Key::default() });
        }
        if self.keys[number].name.is_empty() {
            self.keys[number].name = key.clone();
            self.keys[number].is_list = is_list;
        }
        number
    }

    /// Records the writes of the most recently added transaction.
    fn note_writes(&mut self, steps: &[Step], names: &mut Names) -> Result<(), &'static str> {
        let by = self.transactions.len() as u32 - 1;
        let first = self.writes.len();
        for step in steps {
            let (key, number) = match step {
                Step::Write(key, value) => {
                    let number = value.as_ref().map_or(0, |value| names.texts.number(value));
                    (self.key(names, key, false), number)
                }
                Step::Append(key, item) => (self.key(names, key, true), names.texts.number(item)),
                Step::Read(key, _) => {
                    self.key(names, key, false);
                    continue;
                }
                Step::ReadList(key, _) => {
                    self.key(names, key, true);
                    continue;
                }
                Step::Transfer(..) => return Err("transfers do not show whose balance they read"),
            };
            let key_value = pair(key as u32, number);
            let mut earlier = 0;
            let own = self.writes[first..]
                .iter_mut()
                .filter(|own| own.key_value >> 32 == key_value >> 32);
            own.for_each(|own| {
                own.is_last = false;
                earlier += 1;
            });
            self.writes.push(Write { key_value, by, earlier, is_last: true, position: 0 });
            self.transactions[by as usize].writes = true;
        }
        Ok(())
    }

    /// Records an anomaly, unless one of the same kind is already recorded.
    fn report(&mut self, anomaly: Anomaly, key: u32, by: &[u32], value: &str) {
        if !self.non_cycle.iter().any(|non_cycle| non_cycle.anomaly == anomaly) {
            self.non_cycle.push(NonCycleAnomaly {
                value: value.into(),
                ..NonCycleAnomaly::new(anomaly, key, by)
            });
        }
    }

    /// Records the reads of transaction `by`, and checks them against its own earlier writes.
    fn note_reads(
        &mut self,
        by: u32,
        steps: &[Step],
        names: &mut Names,
    ) -> Result<(), &'static str> {
        let first = self.reads.len();
        for (at, step) in steps.iter().enumerate() {
            let before = &steps[..at];
            match step {
                Step::Write(key, _) | Step::Append(key, _) => {
                    let key = names.key(key, matches!(step, Step::Append(..))) as u32;
                    let is_first = !before.iter().any(|own| match (own, step) {
                        (Step::Write(own, _), Step::Write(other, _)) => own == other,
                        (Step::Append(own, _), Step::Append(other, _)) => own == other,
                        _ => false,
                    });
                    let mut reads = self.reads[first..].iter_mut().rev();
                    if let Some(read) = reads.find(|read| read.key == key).filter(|_| is_first) {
                        read.precedes_write = true;
                    }
                }
                Step::Read(key, Some(value)) => {
                    let own = before.iter().rev().find_map(|own| match own {
                        Step::Write(other, value) if other == key => Some(value),
                        _ => None,
                    });
                    let key = names.key(key, false) as u32;
                    let version = value.as_ref().map_or(0, |value| names.texts.number(value));
                    match own {
                        Some(own)
                            if own.as_ref().filter(|own| !own.is_empty())
                                == value.as_ref().filter(|value| !value.is_empty()) => {}
                        Some(_) => {
                            self.report(Anomaly::Internal, key, &[by], names.texts.text(version))
                        }
                        None => {
                            self.reads.push(Read {
                                by,
                                key,
                                version,
                                writer: NO_TRANSACTION,
                                precedes_write: false,
                            });
                        }
                    }
                }
                Step::ReadList(key, Some(items)) => {
                    let own = before.iter().rev().filter_map(|own| match own {
                        Step::Append(other, item) if other == key => Some(item),
                        _ => None,
                    });
                    let own: Vec<&Text> = own.collect();
                    let others = items.len().checked_sub(own.len());
                    let others =
                        others.filter(|_| items.iter().rev().zip(&own).all(|(a, b)| a == *b));
                    let key = names.key(key, true) as u32;
                    match others {
                        Some(others) => self.note_list(by, key, items, others as u32, names),
                        None => {
                            let list = ["[", &items.join(" "), "]"].concat();
                            self.report(Anomaly::Internal, key, &[by], &list);
                            self.check_stray(by, key, items, 0, names);
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Records a read of a list, and extends the key's known order of items. The items after the first
    /// `version` are the reader's own appends.
    fn note_list(&mut self, by: u32, key: u32, items: &[Text], version: u32, names: &mut Names) {
        let known = &mut self.keys[key as usize];
        let is_same = |(number, item): (&u32, &Text)| names.texts.text(*number) == item;
        if !known.items.iter().zip(items).all(is_same) {
            let other = known.reader;
            self.report(Anomaly::IncompatibleOrder, key, &[other, by], "");
            return self.check_stray(by, key, items, version, names);
        }
        if items.len() > known.items.len() {
            let more = &items[known.items.len()..];
            known.items.extend(more.iter().map(|item| names.texts.number(item)));
            known.reader = by;
        }
        self.reads.push(Read { by, key, version, writer: NO_TRANSACTION, precedes_write: false });
    }

    /// Looks for a more specific anomaly, such as a duplicate or aborted item, in a list that
    /// contradicts the known order. The first `version` items should come from other transactions.
    fn check_stray(&mut self, by: u32, key: u32, items: &[Text], version: u32, names: &mut Names) {
        let mut found = Vec::new();
        for (position, item) in (0..).zip(items) {
            let at = match self.write(pair(key, names.texts.number(item))) {
                Ok(Some(at)) => at,
                Ok(None) => {
                    self.report(Anomaly::GarbageRead, key, &[by], item);
                    continue;
                }
                Err(_) => continue,
            };
            let writer = self.writes[at].by;
            let Transaction { is_committed, returned, .. } = self.transactions[writer as usize];
            if writer == by && position < version {
                self.report(Anomaly::FutureRead, key, &[by], item);
            } else if returned.is_some() && !is_committed {
                self.report(Anomaly::G1a, key, &[writer, by], item);
            }
            found.push((at as u64, position));
        }
        compact_sort::sort(&mut found);
        if let Some(both) = found.windows(2).find(|both| both[0].0 == both[1].0) {
            let (writer, item) = (self.writes[both[0].0 as usize].by, &items[both[0].1 as usize]);
            self.report(Anomaly::DuplicateElements, key, &[writer, by], item);
        }
    }

    /// The index of the write of this packed (key, value) pair, if any; `Err` if the pair was written
    /// more than once.
    fn write(&self, key_value: u64) -> Result<Option<usize>, &'static str> {
        let from = self.writes.partition_point(|write| write.key_value < key_value);
        let is_it =
            |at: usize| self.writes.get(at).is_some_and(|write| write.key_value == key_value);
        match (is_it(from), is_it(from + 1)) {
            (false, _) => Ok(None),
            (true, false) => Ok(Some(from)),
            (true, true) => Err(TWICE),
        }
    }

    /// Finds the transaction that appended each item that was read, and records any anomalies among the
    /// items.
    fn order_lists(&mut self, texts: &Texts) -> Result<(), &'static str> {
        // For each transaction, how many of its appends have appeared so far in the current list.
        let mut found = vec![0_u32; self.transactions.len()];
        for key in 0..self.keys.len() as u32 {
            let items = std::mem::take(&mut self.keys[key as usize].items);
            let reader = self.keys[key as usize].reader;
            let mut aborted = None;
            for (position, item) in (1..).zip(&items) {
                let value = texts.text(*item);
                let Some(at) = self.write(pair(key, *item))? else {
                    self.report(Anomaly::GarbageRead, key, &[reader], value);
                    self.keys[key as usize].order.push(NO_TRANSACTION);
                    continue;
                };
                let by = self.writes[at].by;
                if self.writes[at].position > 0 {
                    self.report(Anomaly::DuplicateElements, key, &[by, reader], value);
                }
                self.writes[at].position = position;
                // A transaction's appends must appear in the list in their original order, with none
                // skipped.
                if self.writes[at].earlier != found[by as usize] {
                    self.report(Anomaly::IncompatibleOrder, key, &[by, reader], value);
                }
                found[by as usize] += 1;
                let is_committed = self.commit_if_pending(by);
                if !is_committed {
                    self.report(Anomaly::G1a, key, &[by, reader], value);
                    aborted = Some((by, value));
                } else if let Some((aborted, value)) = aborted
                    && self.transactions[by as usize].returned.is_some()
                {
                    self.report(Anomaly::DirtyUpdate, key, &[aborted, by, reader], value);
                }
                self.keys[key as usize].order.push(if is_committed { by } else { NO_TRANSACTION });
            }
            for item in &items {
                if let Some(at) = self.write(pair(key, *item))? {
                    found[self.writes[at].by as usize] = 0;
                }
            }
            self.keys[key as usize].items = items;
        }
        Ok(())
    }

    /// Marks a transaction that never returned as committed, because its write was read. Returns false
    /// if the transaction aborted.
    fn commit_if_pending(&mut self, by: u32) -> bool {
        let transaction = &mut self.transactions[by as usize];
        transaction.is_committed |= transaction.returned.is_none();
        transaction.is_committed
    }

    /// Finds the transaction that wrote the version which each read returned.
    fn find_writers(&mut self, texts: &Texts) -> Result<(), &'static str> {
        for at in 0..self.reads.len() {
            let Read { by, key, version, precedes_write, .. } = self.reads[at];
            let about = &self.keys[key as usize];
            // The version excludes the reader's earlier appends, so any item of its own in there must
            // be from a later step.
            let mut writers = about.order.iter().take(version as usize);
            if let Some(own) = writers.position(|writer| *writer == by) {
                self.report(Anomaly::FutureRead, key, &[by], texts.text(about.items[own]));
                continue;
            }
            let item = match about.is_list {
                true if version == 0 => continue,
                true => about.items[version as usize - 1],
                false => version,
            };
            let value = texts.text(item);
            let is_initial = !about.is_list && item == self.initial[key as usize];
            let write = match self.write(pair(key, item))? {
                Some(_) if is_initial => return Err(TWICE),
                Some(write) => &self.writes[write],
                None if is_initial || about.is_list => continue,
                None => {
                    self.report(Anomaly::GarbageRead, key, &[by], value);
                    self.reads[at].by = NO_TRANSACTION;
                    continue;
                }
            };
            let (writer, is_last) = (write.by, write.is_last);
            if writer == by {
                self.report(Anomaly::FutureRead, key, &[by], value);
            } else if !self.commit_if_pending(writer) {
                let anomaly = if precedes_write { Anomaly::DirtyUpdate } else { Anomaly::G1a };
                self.report(anomaly, key, &[writer, by], value);
            } else {
                if !is_last {
                    self.report(Anomaly::G1b, key, &[writer, by], value);
                }
                self.reads[at].writer = writer;
            }
        }
        // Drop the reads of never-written values, which create no dependencies.
        self.reads.retain(|read| read.by != NO_TRANSACTION);
        Ok(())
    }

    /// Indexes the list position of each transaction's final write to each key.
    fn note_lasts(&mut self) {
        let last = |write: &Write| (pair(write.by, (write.key_value >> 32) as u32), write.position);
        self.lasts = self.writes.iter().filter(|write| write.is_last).map(last).collect();
        compact_sort::sort(&mut self.lasts);
    }

    /// Collects, for each key, the committed writers whose position in the version order is unknown.
    fn note_others(&mut self) {
        for write in &self.writes {
            let key = &mut self.keys[(write.key_value >> 32) as usize];
            let is_unread = !key.is_list || write.position == 0;
            if is_unread && self.transactions[write.by as usize].is_committed {
                key.others.push(write.by);
            }
        }
        for key in &mut self.keys {
            compact_sort::numbers(&mut key.others);
            key.others.dedup();
        }
    }

    /// All (transaction, key) pairs in which the transaction writes the key.
    pub fn written(&self) -> impl Iterator<Item = (u32, u32)> {
        self.lasts.iter().map(|(both, _)| ((both >> 32) as u32, *both as u32))
    }

    /// The list position, starting at 1, of the last item that transaction `by` appended to `key`. It
    /// is 0 for an unread item or a register, and `None` if the transaction does not write the key.
    pub fn position(&self, key: u32, by: u32) -> Option<u32> {
        let key_value = pair(by, key);
        let at = self.lasts.binary_search_by(|(other, _)| other.cmp(&key_value)).ok()?;
        Some(self.lasts[at].1)
    }
}
