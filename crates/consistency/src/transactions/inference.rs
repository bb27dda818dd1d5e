//! The observations in a history of transactions: who committed, which version of a key each read found, and
//! in which order versions came about.
//!
//! Method: Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations" (2020).
//! A list that was read tells the whole order of the items in it, so that the longest one of a key tells the
//! order of its versions; appends that nobody read come behind it. Of a register, what a transaction wrote
//! comes after what it had read there. Both need each item or value of a key to be written once.

use stdx::compact_sort::{self, pair};

use super::anomaly::{Anomaly, NonCycleAnomaly};
use crate::history::intern::Texts;
use crate::history::{Answer, Command, History, Record, Step, Text};

/// In the place of a transaction: the beginning, or an aborted one.
pub(super) const NO_TRANSACTION: u32 = u32::MAX;

/// More steps in one transaction are not looked at: each is compared with those before.
const STEPS_MAX: usize = 1_000;

const TWICE: &str =
    "a value of one key was written more than once, so it is not known whose was read";

/// A transaction, by its call.
pub(super) struct Transaction {
    pub record: u32,
    pub client: u32,
    pub session: u32,
    pub call: u64,
    pub returned: Option<u64>,
    /// True if it took effect: it committed, or somebody read what it wrote.
    pub is_committed: bool,
    pub writes: bool,
}

/// The versions of a key.
#[derive(Default)]
pub(super) struct Key {
    pub name: Text,
    pub is_list: bool,
    /// Of a list the items in their order.
    items: Vec<u32>,
    /// Of a list who appended each of them.
    pub order: Vec<u32>,
    /// The reader of the longest list.
    pub reader: u32,
    /// Of a list who appended what nobody read; of a register all who write it.
    pub others: Vec<u32>,
}

/// A read of what others had written.
#[derive(Clone, Copy)]
pub(super) struct Read {
    pub by: u32,
    pub key: u32,
    /// Of a list its length, of a register the value.
    pub version: u32,
    /// The writer of that version.
    pub writer: u32,
    /// True if the reader writes the key next.
    pub precedes_write: bool,
}

/// The last write of a transaction to a key.
struct Write {
    /// Key and item, or value.
    key_value: u64,
    by: u32,
    /// The number of writes of its transaction to the key before it.
    earlier: u32,
    /// True if its transaction writes the key no more.
    is_last: bool,
    /// The place in the list, from 1; 0 where nobody read it.
    position: u32,
}

pub(super) struct Observations {
    pub transactions: Vec<Transaction>,
    pub keys: Vec<Key>,
    pub reads: Vec<Read>,
    /// An anomaly that no order of versions can explain.
    pub non_cycle: Vec<NonCycleAnomaly>,
    writes: Vec<Write>,
    initial: Vec<u32>,
    /// By transaction and key the place of the last item.
    lasts: Vec<(u64, u32)>,
}

/// Keys and texts by their numbers.
struct Names {
    /// Of registers and of lists.
    keys: [Texts; 2],
    texts: Texts,
}

impl Names {
    fn key(&mut self, key: &Text, is_list: bool) -> usize {
        self.keys[usize::from(is_list)].number(key) as usize * 2 + usize::from(is_list)
    }
}

/// The steps of a transaction; `None` for anything else.
fn steps(record: &Record) -> Option<&[Step]> {
    match &record.command {
        Command::Transaction(steps) if steps.len() <= STEPS_MAX => Some(steps),
        _ => None,
    }
}

impl Observations {
    /// Reads a history.
    ///
    /// # Errors
    /// Says why it cannot be read in this way.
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

    /// Notes what the last transaction writes.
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

    /// Notes the first anomaly of each kind, with the value that shows it.
    fn report(&mut self, anomaly: Anomaly, key: u32, by: &[u32], value: &str) {
        if !self.non_cycle.iter().any(|non_cycle| non_cycle.anomaly == anomaly) {
            self.non_cycle.push(NonCycleAnomaly {
                value: value.into(),
                ..NonCycleAnomaly::new(anomaly, key, by)
            });
        }
    }

    /// Notes what a transaction found.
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

    /// Notes a list that was read. All of it tells the order of versions, also the reader's own items behind
    /// the first `version`.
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

    /// Checks the items of a list that has no place in the order of versions. They may show a more specific
    /// anomaly. The first `version` of them are not the reader's own.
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

    /// The write of this; `Err` where there are several.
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

    /// Finds who appended the items that were read.
    fn order_lists(&mut self, texts: &Texts) -> Result<(), &'static str> {
        // By transaction, how many of its items stand in the present list.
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
                // The appends of one transaction come whole and in their order.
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

    /// Lets a transaction that was read count if it was left open; whether it does.
    fn commit_if_pending(&mut self, by: u32) -> bool {
        let transaction = &mut self.transactions[by as usize];
        transaction.is_committed |= transaction.returned.is_none();
        transaction.is_committed
    }

    /// Finds who wrote the version that each read found.
    fn find_writers(&mut self, texts: &Texts) -> Result<(), &'static str> {
        for at in 0..self.reads.len() {
            let Read { by, key, version, precedes_write, .. } = self.reads[at];
            let about = &self.keys[key as usize];
            // Its own earlier appends are no part of the version.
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
        // A value that nobody wrote has no place among the versions, so its reader depends on nobody by it.
        self.reads.retain(|read| read.by != NO_TRANSACTION);
        Ok(())
    }

    /// Notes where the last write of each transaction to each key stands.
    fn note_lasts(&mut self) {
        let last = |write: &Write| (pair(write.by, (write.key_value >> 32) as u32), write.position);
        self.lasts = self.writes.iter().filter(|write| write.is_last).map(last).collect();
        compact_sort::sort(&mut self.lasts);
    }

    /// Notes who wrote what nobody read.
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

    /// Each transaction with each key that it writes.
    pub fn written(&self) -> impl Iterator<Item = (u32, u32)> {
        self.lasts.iter().map(|(both, _)| ((both >> 32) as u32, *both as u32))
    }

    /// The place of a transaction's last item in a list, from 1, and 0 where nobody read it or it is no list;
    /// `None` where it does not write the key.
    pub fn position(&self, key: u32, by: u32) -> Option<u32> {
        let key_value = pair(by, key);
        let at = self.lasts.binary_search_by(|(other, _)| other.cmp(&key_value)).ok()?;
        Some(self.lasts[at].1)
    }
}
