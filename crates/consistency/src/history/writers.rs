//! Matches reads with writes, to find reads of never-written values, and pending writes that must have
//! taken effect because their value was read.

use stdx::compact_sort::{self, pair};

use super::compile::{Op, PENDING};
use super::specification::{Effect, KeyEffect, Outcome, Specification};

/// An index from each (key, value) pair to the operations that write it.
struct WriterIndex {
    writes: Vec<(u64, u32)>,
    /// For each key, whether appends or transfers can give it values that no operation wrote literally.
    is_computed: Vec<bool>,
}

impl WriterIndex {
    fn new(ops: &[Op], keys: usize) -> Self {
        let mut written = WriterIndex { writes: Vec::new(), is_computed: vec![false; keys] };
        for (index, op) in (0..).zip(ops) {
            for step in &op.steps {
                match step.effect {
                    Effect::Write(number)
                    | Effect::Cas(_, number)
                    | Effect::MaybeCas(_, number) => {
                        written.writes.push((pair(step.key, number), index));
                    }
                    Effect::Push(number)
                    | Effect::Add(number)
                    | Effect::Acquire(number)
                    | Effect::MaybeAcquire(number) => {
                        written.writes.push((pair(step.key, number), index));
                    }
                    Effect::AppendText(_) | Effect::Pay(_) | Effect::Receive(_) => {
                        written.is_computed[step.key as usize] = true;
                    }
                    _ => {}
                }
            }
        }
        compact_sort::sort(&mut written.writes);
        written.writes.dedup();
        written
    }

    /// The index entries of all operations that write this packed (key, value) pair.
    fn of(&self, key_value: u64) -> &[(u64, u32)] {
        let from = self.writes.partition_point(|(other, _)| *other < key_value);
        let count = self.writes[from..].partition_point(|(other, _)| *other == key_value);
        &self.writes[from..from + count]
    }
}

/// Calls `visit` with each packed (key, value) pair that a completed operation read, except for initial
/// values and its own writes.
fn for_each_external_read(
    op: &Op,
    spec: &Specification,
    start: &[u32],
    mut visit: impl FnMut(u64),
) {
    if op.returned == PENDING || op.outcome != Outcome::Done {
        return;
    }
    for (at, step) in op.steps.iter().enumerate() {
        let is_own = |own: &KeyEffect| own.key == step.key && own.effect.mutates();
        let first = start[step.key as usize];
        let items = match step.effect {
            _ if op.steps[..at].iter().any(is_own) => continue,
            Effect::Read(value) | Effect::Cas(value, _) if value != first => {
                visit(pair(step.key, value));
                continue;
            }
            Effect::ReadSiblings(values) => {
                let values = spec.sequences.items(values).iter();
                values
                    .filter(|value| **value != first)
                    .for_each(|value| visit(pair(step.key, *value)));
                continue;
            }
            Effect::Has(ref item) | Effect::Pop(ref item) => std::slice::from_ref(item),
            Effect::Items(list) => spec.sequences.items(list),
            _ => continue,
        };
        let initial_items = spec.sequences.items(first);
        let added =
            items.iter().filter(|item| initial_items.is_empty() || !initial_items.contains(item));
        added.for_each(|item| visit(pair(step.key, *item)));
    }
}

/// The first operation that read a value which no operation wrote.
pub(crate) fn unwritten(ops: &[Op], spec: &Specification, start: &[u32]) -> Option<u32> {
    let written = WriterIndex::new(ops, start.len());
    let is_unwritten = |op: &Op| {
        let mut any = false;
        for_each_external_read(op, spec, start, |key_value| {
            any = any
                || !written.is_computed[(key_value >> 32) as usize]
                    && written.of(key_value).is_empty();
        });
        any
    };
    (0..).zip(ops).find(|(_, op)| is_unwritten(op)).map(|(index, _)| index)
}

/// Marks a pending operation as required if it is the only possible writer of a value that was read.
pub(crate) fn require_writers(ops: &mut [Op], spec: &Specification, start: &[u32]) {
    if ops.iter().all(|op| op.required) {
        return;
    }
    let written = WriterIndex::new(ops, start.len());
    let mut required = Vec::new();
    for (reader, op) in (0..).zip(&*ops) {
        for_each_external_read(op, spec, start, |key_value| {
            let mut others = written.of(key_value).iter().filter(|(_, writer)| *writer != reader);
            if let (Some((_, writer)), None) = (others.next(), others.next())
                && !written.is_computed[(key_value >> 32) as usize]
            {
                required.push(*writer);
            }
        });
    }
    required.into_iter().for_each(|writer| ops[writer as usize].required = true);
}
