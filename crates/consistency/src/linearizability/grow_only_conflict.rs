//! Finds two operations that prove a grow-only set or list not linearizable: a read misses an item that
//! was already present, returns an item before its addition began, or is incomparable with another
//! read.
//!
//! Source: these follow directly from the definition. Cost: O(n log n), where n counts the operations
//! and the items in all results.

use std::collections::BTreeMap;

use stdx::compact_sort::{self, pair};

use crate::history::compile::Compiled;
use crate::history::specification::Effect;

/// Two records whose results contradict each other, and the items that show it.
pub(crate) enum Conflict {
    /// (reader, earlier operation, item): the reader missed an item that the earlier operation had
    /// added or seen.
    Lost(u32, u32, u32),
    /// (reader, writer, item): the reader returned the item before the writer began to add it.
    Early(u32, u32, u32),
    /// Two reads and two items: each read contains its own item and lacks the other's.
    Incomparable([u32; 2], [u32; 2]),
}

/// Finds two contradictory operations on one grow-only set or list.
pub(crate) fn conflict(compiled: &Compiled, indices: &[u32]) -> Option<Conflict> {
    let ops = &compiled.ops;
    let record = |index: u32| ops[index as usize].record;
    let items = |list: u32| compiled.spec.sequences.items(list);
    // For each item, the operation that added it.
    let mut added: BTreeMap<u32, u32> = BTreeMap::new();
    let mut present_since: BTreeMap<u32, (u64, u32)> = BTreeMap::new();
    let mut reads = Vec::new();
    for index in indices {
        let op = &ops[*index as usize];
        let [step] = op.steps[..] else { return None };
        let mut shows = |item: u32| {
            let first = present_since.entry(item).or_insert((op.returned, *index));
            *first = (*first).min((op.returned, *index));
        };
        match step.effect {
            Effect::Add(item) | Effect::Push(item) => {
                shows(item);
                if added.insert(item, *index).is_some() {
                    return None;
                }
            }
            Effect::Items(list) => {
                items(list).iter().copied().for_each(&mut shows);
                reads.push((list, *index));
            }
            Effect::Has(item) => shows(item),
            Effect::Lacks(_) => {}
            _ => return None,
        }
    }
    let mut moments: Vec<(u64, u32)> =
        present_since.iter().map(|(item, (at, _))| (*at, *item)).collect();
    compact_sort::sort(&mut moments);
    let mut sorted: Vec<u32> = Vec::new();
    for (list, reader) in &reads {
        let op = &ops[*reader as usize];
        sorted.clear();
        sorted.extend(items(*list));
        compact_sort::numbers(&mut sorted);
        let is_early =
            |item: &&u32| added.get(item).is_some_and(|add| ops[*add as usize].call > op.returned);
        if let Some(item) = sorted.iter().find(is_early) {
            return Some(Conflict::Early(record(*reader), record(added[item]), *item));
        }
        let before = &moments[..moments.partition_point(|(at, _)| *at < op.call)];
        let is_there = |item: &&u32| present_since.get(item).is_some_and(|(at, _)| *at < op.call);
        if sorted.iter().filter(is_there).count() < before.len() {
            let (_, lost) = before.iter().find(|(_, item)| sorted.binary_search(item).is_err())?;
            return Some(Conflict::Lost(record(*reader), record(present_since[lost].1), *lost));
        }
    }
    compact_sort::by_number(&mut reads, |(list, index)| pair(items(*list).len() as u32, *index));
    reads.windows(2).find_map(|both| {
        let lacking = |from: u32, other: u32| {
            let mut other = items(other).to_vec();
            compact_sort::numbers(&mut other);
            items(from).iter().copied().find(|item| other.binary_search(item).is_err())
        };
        let [(one, first), (other, second)] = [both[0], both[1]];
        let (mine, theirs) = (lacking(one, other)?, lacking(other, one)?);
        Some(Conflict::Incomparable([record(first), record(second)], [mine, theirs]))
    })
}
