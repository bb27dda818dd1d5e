//! Why a set or list that only grows has no order, in two operations: an answer lacks what was there, has
//! what was not, or two answers each have what the other lacks. In time that grows with the answers.

use std::collections::BTreeMap;

use stdx::compact_sort::{self, pair};

use crate::history::compile::Compiled;
use crate::history::specification::Act;

/// Two operations that cannot be together, by their records, and the items that show it.
pub(crate) enum Clash {
    /// The first did not find an item that the second had added or found before.
    Lost(u32, u32, u32),
    /// The first found an item before the second began to add it.
    Early(u32, u32, u32),
    /// The first found the first item and not the second, the second the other way round.
    Torn([u32; 2], [u32; 2]),
}

/// The clash between operations on one set or list, where there is one.
pub(crate) fn clash(compiled: &Compiled, places: &[u32]) -> Option<Clash> {
    let ops = &compiled.ops;
    let record = |place: u32| ops[place as usize].record;
    let items = |list: u32| compiled.machine.sequences.items(list);
    // By item, who adds it; and from when on it was certainly there, and who shows that.
    let mut added: BTreeMap<u32, u32> = BTreeMap::new();
    let mut there: BTreeMap<u32, (u64, u32)> = BTreeMap::new();
    let mut reads = Vec::new();
    for place in places {
        let op = &ops[*place as usize];
        let [step] = op.steps[..] else { return None };
        let mut shows = |item: u32| {
            let first = there.entry(item).or_insert((op.returned, *place));
            *first = (*first).min((op.returned, *place));
        };
        match step.act {
            Act::Add(item) | Act::Push(item) => {
                shows(item);
                if added.insert(item, *place).is_some() {
                    return None;
                }
            }
            Act::Items(list) => {
                items(list).iter().copied().for_each(&mut shows);
                reads.push((list, *place));
            }
            Act::Has(item) => shows(item),
            Act::Lacks(_) => {}
            _ => return None,
        }
    }
    let mut moments: Vec<(u64, u32)> = there.iter().map(|(item, (at, _))| (*at, *item)).collect();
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
            return Some(Clash::Early(record(*reader), record(added[item]), *item));
        }
        let before = &moments[..moments.partition_point(|(at, _)| *at < op.call)];
        let is_there = |item: &&u32| there.get(item).is_some_and(|(at, _)| *at < op.call);
        if sorted.iter().filter(is_there).count() < before.len() {
            let (_, lost) = before.iter().find(|(_, item)| sorted.binary_search(item).is_err())?;
            return Some(Clash::Lost(record(*reader), record(there[lost].1), *lost));
        }
    }
    compact_sort::by_number(&mut reads, |(list, place)| pair(items(*list).len() as u32, *place));
    reads.windows(2).find_map(|both| {
        let lacking = |from: u32, other: u32| {
            let mut other = items(other).to_vec();
            compact_sort::numbers(&mut other);
            items(from).iter().copied().find(|item| other.binary_search(item).is_err())
        };
        let [(one, first), (other, second)] = [both[0], both[1]];
        let (mine, theirs) = (lacking(one, other)?, lacking(other, one)?);
        Some(Clash::Torn([record(first), record(second)], [mine, theirs]))
    })
}
