//! Why a set or list that only grows has no order, in two operations: an answer lacks what was there, has
//! what was not, or two answers each have what the other lacks. In time that grows with the answers.

use std::collections::BTreeMap;

use stdx::compact_sort::{self, pair};

use crate::history::compile::Compiled;
use crate::history::specification::Effect;

/// Two operations that cannot be together, by their records, and the items that show it.
pub(crate) enum Conflict {
    /// The first did not find an item that the second had added or found before.
    Lost(u32, u32, u32),
    /// The first found an item before the second began to add it.
    Early(u32, u32, u32),
    /// The first found the first item and not the second, the second the other way round.
    Incomparable([u32; 2], [u32; 2]),
}

/// The clash between operations on one set or list, where there is one.
pub(crate) fn conflict(compiled: &Compiled, indices: &[u32]) -> Option<Conflict> {
    let ops = &compiled.ops;
    let record = |index: u32| ops[index as usize].record;
    let items = |list: u32| compiled.spec.sequences.items(list);
    // By item, who adds it; and from when on it was certainly there, and who shows that.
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
