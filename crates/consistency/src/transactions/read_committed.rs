//! Decides read committed for compiled histories, including those that mix transactions with single
//! operations.
//!
//! Source: level PL-2 of Adya, "Weak consistency" (1999). Cost: O(n log n), plus terms quadratic in the
//! length of a transaction and of a list.
//!
//! A read must return the transaction's own write, or the final write of a committed transaction (no
//! G1a or G1b). Reads and the order of list items must form no dependency cycle (no G0 or G1c). Each
//! value must be written only once per key, so that reads identify their writers.

use std::collections::BTreeMap;

use stdx::compact_sort;

use crate::history::compile::{Compiled, Op};
use crate::history::specification::Effect;
use crate::search::relation;

/// The result of checking read committed.
pub(crate) enum ReadCommittedResult {
    /// Read committed holds; these record indices are in an order that respects all dependencies.
    Holds(Vec<u32>),
    /// These records violate read committed, for the given reason.
    Violated(Vec<u32>, &'static str),
    /// The check cannot decide this history, for the given reason.
    Unclear(&'static str),
}

/// The transaction that wrote a value, whether it aborted, and whether this was its final write to the key.
#[derive(Clone, Copy)]
struct Writer {
    index: u32,
    aborted: bool,
    last: bool,
}

/// Maps (key, is a list item, value id) to the transactions that wrote that value.
type Writers = BTreeMap<(u32, bool, u32), Vec<Writer>>;

fn written(effect: Effect) -> Option<(bool, u32)> {
    match effect {
        Effect::Write(value) | Effect::Cas(_, value) => Some((false, value)),
        Effect::Push(item) => Some((true, item)),
        _ => None,
    }
}

fn index_writers(writers: &mut Writers, ops: &[Op], aborted: bool) {
    for (index, op) in (0..).zip(ops) {
        for (at, step) in op.steps.iter().enumerate() {
            let Some((is_item, number)) = written(step.effect) else { continue };
            let mut later = op.steps[at + 1..].iter();
            let last = !later.any(|other| other.key == step.key && written(other.effect).is_some());
            let all = writers.entry((step.key, is_item, number)).or_default();
            all.push(Writer { index, aborted, last });
        }
    }
}

struct Check<'a> {
    compiled: &'a Compiled,
    writers: Writers,
    pairs: Vec<(u32, u32)>,
    /// For each key, the lists that were read, each with the reading transaction.
    lists: BTreeMap<u32, Vec<(Vec<u32>, u32)>>,
}

/// Checks whether a history satisfies read committed.
pub(crate) fn check(compiled: &Compiled) -> ReadCommittedResult {
    let mut check =
        Check { compiled, writers: Writers::new(), pairs: Vec::new(), lists: BTreeMap::new() };
    index_writers(&mut check.writers, &compiled.ops, false);
    index_writers(&mut check.writers, &compiled.aborted, true);
    match check.all() {
        Err(result) => result,
        Ok(()) => check.cycle(),
    }
}

impl Check<'_> {
    fn record(&self, index: u32) -> u32 {
        self.compiled.ops[index as usize].record
    }

    fn violated(&self, indices: &[u32], why: &'static str) -> ReadCommittedResult {
        ReadCommittedResult::Violated(
            indices.iter().map(|index| self.record(*index)).collect(),
            why,
        )
    }

    fn all(&mut self) -> Result<(), ReadCommittedResult> {
        let compiled = self.compiled;
        for (reader, op) in (0..).zip(&compiled.ops) {
            let mut own: BTreeMap<u32, u32> = BTreeMap::new();
            let mut added: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
            for step in &op.steps {
                let key = step.key;
                match step.effect {
                    Effect::Read(value) | Effect::Cas(value, _) => match own.get(&key) {
                        Some(mine) if *mine == value => {}
                        Some(_) => {
                            let why = "a transaction did not find what it had written itself";
                            return Err(self.violated(&[reader], why));
                        }
                        None => self.check_read(reader, key, false, value, true)?,
                    },
                    Effect::Items(list) => {
                        let mine = added.get(&key).map_or(&[][..], |items| items);
                        let list = compiled.spec.sequences.items(list);
                        let Some(others) = list.strip_suffix(mine) else {
                            let why = "a transaction did not find what it had added itself";
                            return Err(self.violated(&[reader], why));
                        };
                        for (at, item) in others.iter().enumerate() {
                            self.check_read(reader, key, true, *item, at + 1 == others.len())?;
                        }
                        // The reader's own appends also reveal the list's order, unless another
                        // transaction appended an equal item.
                        let is_own = |item: &u32| self.writers[&(key, true, *item)].len() == 1;
                        let ordered = if mine.iter().all(is_own) { list } else { others };
                        self.lists.entry(key).or_default().push((ordered.to_vec(), reader));
                    }
                    Effect::Write(_) => {}
                    Effect::Push(item) => added.entry(key).or_default().push(item),
                    _ => {
                        let why = "transfers do not show whose balance they read";
                        return Err(ReadCommittedResult::Unclear(why));
                    }
                }
                if let Effect::Write(value) | Effect::Cas(_, value) = step.effect {
                    own.insert(key, value);
                }
            }
        }
        self.list_orders()
    }

    /// Checks that a value read has a committed writer, and records the dependency. With `whole`, the
    /// value must also be the writer's final write to the key.
    fn check_read(
        &mut self,
        reader: u32,
        key: u32,
        is_item: bool,
        number: u32,
        whole: bool,
    ) -> Result<(), ReadCommittedResult> {
        let all = self.writers.get(&(key, is_item, number)).map_or(&[][..], |all| all);
        let is_first = !is_item && self.compiled.start[key as usize] == number;
        let writer = match (all, is_first) {
            ([], true) => return Ok(()),
            ([], false) => {
                return Err(self.violated(&[reader], "a transaction read what nobody had written"));
            }
            ([writer], false) => *writer,
            _ => {
                return Err(ReadCommittedResult::Unclear(
                    "a value of one key was written more than once, so it is not known whose was read",
                ));
            }
        };
        if writer.aborted {
            let aborted = self.compiled.aborted[writer.index as usize].record;
            return Err(ReadCommittedResult::Violated(
                vec![aborted, self.record(reader)],
                "a transaction read what an aborted transaction had written",
            ));
        }
        if writer.index == reader {
            let why = "a transaction read what it wrote only later";
            return Err(self.violated(&[reader], why));
        }
        if whole && !writer.last {
            return Err(self.violated(
                &[writer.index, reader],
                "a transaction read what another wrote in the middle and then overwrote",
            ));
        }
        self.pairs.push((writer.index, reader));
        Ok(())
    }

    /// Checks that the lists read from a key are prefixes of each other, and orders their writers
    /// accordingly. Appends that were never read come last.
    fn list_orders(&mut self) -> Result<(), ReadCommittedResult> {
        for (key, mut lists) in std::mem::take(&mut self.lists) {
            compact_sort::by_number(&mut lists, |(list, _)| list.len() as u64);
            for pair in lists.windows(2) {
                if !pair[1].0.starts_with(&pair[0].0) {
                    let why = "a list was read in orders that exclude each other";
                    return Err(self.violated(&[pair[0].1, pair[1].1], why));
                }
            }
            let Some((longest, _)) = lists.pop() else { continue };
            let owner = |item: u32| {
                let all = self.writers.get(&(key, true, item));
                all.and_then(|all| all.first()).map_or(0, |writer| writer.index)
            };
            let owners: Vec<u32> = longest.iter().map(|item| owner(*item)).collect();
            let mut pairs: Vec<(u32, u32)> =
                owners.windows(2).map(|pair| (pair[0], pair[1])).collect();
            if let Some(newest) = owners.last() {
                for ((_, _, item), all) in
                    self.writers.range((key, true, 0)..=(key, true, u32::MAX))
                {
                    if !longest.contains(item) {
                        let committed = all.iter().filter(|writer| !writer.aborted);
                        pairs.extend(committed.map(|writer| (*newest, writer.index)));
                    }
                }
            }
            self.pairs.extend(pairs.into_iter().filter(|(first, second)| first != second));
        }
        Ok(())
    }

    fn cycle(&self) -> ReadCommittedResult {
        let count = self.compiled.ops.len();
        let Some(cycle) = relation::find_cycle(count, &self.pairs) else {
            let order = relation::topological_order(count, &self.pairs);
            return ReadCommittedResult::Holds(order.iter().map(|op| self.record(*op)).collect());
        };
        self.violated(&cycle, "each of these transactions depends on the others, in a cycle")
    }
}
