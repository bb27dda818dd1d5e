//! Finds the writer of each value that was read, in n log n: reads of what nobody wrote, and open operations
//! that certainly took effect because they alone can have written what somebody found.

use stdx::compact_sort::{self, pair};

use super::compile::{OPEN, Op};
use super::specification::{Act, KeyAct, Machine, Whole};

/// The values that operations write: key and value or item as one number, and who writes it.
struct Written {
    writes: Vec<(u64, u32)>,
    /// By key, whether values come about there in other ways than by being written.
    grows: Vec<bool>,
}

impl Written {
    fn new(ops: &[Op], keys: usize) -> Self {
        let mut written = Written { writes: Vec::new(), grows: vec![false; keys] };
        for (place, op) in (0..).zip(ops) {
            for step in &op.steps {
                match step.act {
                    Act::Write(number) | Act::Swap(_, number) | Act::MaySwap(_, number) => {
                        written.writes.push((pair(step.key, number), place));
                    }
                    Act::Push(number)
                    | Act::Add(number)
                    | Act::Take(number)
                    | Act::MayTake(number) => {
                        written.writes.push((pair(step.key, number), place));
                    }
                    Act::AppendText(_) | Act::Pay(_) | Act::Receive(_) => {
                        written.grows[step.key as usize] = true;
                    }
                    _ => {}
                }
            }
        }
        compact_sort::sort(&mut written.writes);
        written.writes.dedup();
        written
    }

    /// Those who write this.
    fn of(&self, what: u64) -> &[(u64, u32)] {
        let from = self.writes.partition_point(|(other, _)| *other < what);
        let count = self.writes[from..].partition_point(|(other, _)| *other == what);
        &self.writes[from..from + count]
    }
}

/// Goes through what an operation that returned found of others, where it was not there at the beginning.
fn each_found(op: &Op, machine: &Machine, start: &[u32], mut see: impl FnMut(u64)) {
    if op.returned == OPEN || op.whole != Whole::Done {
        return;
    }
    for (at, step) in op.steps.iter().enumerate() {
        let is_own = |own: &KeyAct| own.key == step.key && own.act.mutates();
        let first = start[step.key as usize];
        let items = match step.act {
            _ if op.steps[..at].iter().any(is_own) => continue,
            Act::Read(value) | Act::Swap(value, _) if value != first => {
                see(pair(step.key, value));
                continue;
            }
            Act::Among(values) => {
                let values = machine.sequences.items(values).iter();
                values
                    .filter(|value| **value != first)
                    .for_each(|value| see(pair(step.key, *value)));
                continue;
            }
            Act::Has(ref item) | Act::Pop(ref item) => std::slice::from_ref(item),
            Act::Items(list) => machine.sequences.items(list),
            _ => continue,
        };
        let there = machine.sequences.items(first);
        let brought = items.iter().filter(|item| there.is_empty() || !there.contains(item));
        brought.for_each(|item| see(pair(step.key, *item)));
    }
}

/// The first operation that found what nobody ever wrote.
pub(crate) fn unwritten(ops: &[Op], machine: &Machine, start: &[u32]) -> Option<u32> {
    let written = Written::new(ops, start.len());
    let is_unwritten = |op: &Op| {
        let mut any = false;
        each_found(op, machine, start, |what| {
            any = any || !written.grows[(what >> 32) as usize] && written.of(what).is_empty();
        });
        any
    };
    (0..).zip(ops).find(|(_, op)| is_unwritten(op)).map(|(place, _)| place)
}

/// Marks what certainly took effect: an open operation that alone can have written what was read.
pub(crate) fn require_writers(ops: &mut [Op], machine: &Machine, start: &[u32]) {
    if ops.iter().all(|op| op.required) {
        return;
    }
    let written = Written::new(ops, start.len());
    let mut required = Vec::new();
    for (reader, op) in (0..).zip(&*ops) {
        each_found(op, machine, start, |what| {
            let mut others = written.of(what).iter().filter(|(_, writer)| *writer != reader);
            if let (Some((_, writer)), None) = (others.next(), others.next())
                && !written.grows[(what >> 32) as usize]
            {
                required.push(*writer);
            }
        });
    }
    required.into_iter().for_each(|writer| ops[writer as usize].required = true);
}
