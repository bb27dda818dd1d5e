//! Linearizability of a set or list from which nothing is taken and to which each item was added
//! once, in n log n of the operations and of the items in the answers.
//!
//! Method: of two reads of the whole one must have found all that the other found (of a list, as its
//! beginning), so the answers by their size are the order of the reads, and an item was added between
//! the last read that lacks it and the first that has it. Of a list the longest answer says also the
//! order of what was added. With that order everything happens as early as it can, which is in time
//! for all or there is no order. Questions for one item come before or after its addition alone.
//!
//! Questions about single items are decided for each item alone by the same method.

use std::collections::BTreeMap;

use stdx::compact_sort::{self, pair};

use crate::history::compile::Compiled;
use crate::history::specification::Effect;
use crate::search::fast_path::{FastPath, Point, order_by_point};

/// The addition of an item.
struct Addition {
    index: u32,
    /// The first answer that has it, in the order of answers; their number where none has.
    group: u32,
    /// The place in that answer.
    rank: u32,
    /// The latest call of a question that did not find it.
    absent_until: u64,
    /// When it happens.
    moment: u64,
}

/// The records of one set's or list's operations in order.
pub(super) fn order(compiled: &Compiled, indices: &[u32]) -> FastPath {
    let ops = &compiled.ops;
    let mut additions: BTreeMap<u32, Addition> = BTreeMap::new();
    let mut absent: Vec<u32> = Vec::new();
    let mut reads: Vec<(u32, u32)> = Vec::new();
    let mut membership_tests: Vec<(u32, bool, u32)> = Vec::new();
    let mut is_list = false;
    for index in indices {
        let op = &ops[*index as usize];
        let [step] = op.steps[..] else { return FastPath::NeedsSearch };
        if compiled.start[step.key as usize] != 0 {
            return FastPath::NeedsSearch;
        }
        match step.effect {
            Effect::Add(item) | Effect::Push(item) => {
                is_list |= matches!(step.effect, Effect::Push(_));
                let (index, group) = (*index, u32::MAX);
                let new = Addition { index, group, rank: 0, absent_until: 0, moment: 0 };
                if additions.insert(item, new).is_some() {
                    return FastPath::NeedsSearch;
                }
                if !op.required {
                    absent.push(item);
                }
            }
            Effect::Items(list) => reads.push((list, *index)),
            Effect::Has(item) => membership_tests.push((item, true, *index)),
            Effect::Lacks(item) => membership_tests.push((item, false, *index)),
            _ => return FastPath::NeedsSearch,
        }
    }
    let items = |list: u32| compiled.spec.sequences.items(list);
    compact_sort::pairs(&mut reads);
    compact_sort::by_number(&mut reads, |(list, _)| items(*list).len() as u64);
    let groups: Vec<&[(u32, u32)]> = reads.chunk_by(|one, other| one.0 == other.0).collect();
    let mut last: &[u32] = &[];
    for (group, reads) in (0..).zip(&groups) {
        let list = items(reads[0].0);
        let mut old = last.iter().peekable();
        for (rank, item) in (0..).zip(list) {
            if old.next_if_eq(&item).is_some() {
                continue;
            }
            // Of a list the old items come first; of a set both are in one order.
            if is_list && old.peek().is_some() {
                return FastPath::Impossible;
            }
            match additions.get_mut(item) {
                Some(addition) if addition.group == u32::MAX => {
                    (addition.group, addition.rank) = (group, rank);
                }
                _ => return FastPath::Impossible,
            }
        }
        if old.next().is_some() || (group > 0 && list.len() == last.len()) {
            return FastPath::Impossible;
        }
        last = list;
    }
    // An open addition that nobody saw has not happened.
    for item in absent {
        if additions.get(&item).is_some_and(|addition| addition.group == u32::MAX) {
            additions.remove(&item);
        }
    }
    for (item, present, index) in &membership_tests {
        match (additions.get_mut(item), present) {
            (Some(addition), false) => {
                addition.absent_until = addition.absent_until.max(ops[*index as usize].call);
            }
            (None, true) => return FastPath::Impossible,
            _ => {}
        }
    }
    let Some(mut moments) = schedule(compiled, &mut additions, &groups, is_list) else {
        return FastPath::Impossible;
    };
    for (item, present, index) in membership_tests {
        let op = &ops[index as usize];
        match additions.get(&item) {
            Some(addition) if present => {
                let moment = addition.moment.max(op.call);
                if moment > op.returned {
                    return FastPath::Impossible;
                }
                moments.push(((moment, pair(addition.group, u32::MAX)), index));
            }
            _ => moments.push(((op.call, 0), index)),
        }
    }
    order_by_point(compiled, moments)
}

/// When additions and reads happen: the moment, and then the group and the place in it.
type Points = Vec<(Point, u32)>;

/// The earliest moments of additions and reads; `None` where one is too late.
fn schedule(
    compiled: &Compiled,
    additions: &mut BTreeMap<u32, Addition>,
    groups: &[&[(u32, u32)]],
    is_list: bool,
) -> Option<Points> {
    let ops = &compiled.ops;
    let mut waiting: Vec<&mut Addition> = additions.values_mut().collect();
    compact_sort::by_number(&mut waiting, |addition| pair(addition.group, addition.rank));
    let mut waiting = waiting.into_iter().peekable();
    let mut moments = Vec::new();
    let mut now = 0;
    for group in 0..=groups.len() as u32 {
        let reads = groups.get(group as usize);
        let mut added = now;
        while let Some(addition) =
            waiting.next_if(|addition| reads.is_none() || addition.group == group)
        {
            let op = &ops[addition.index as usize];
            // The order of those that nobody read is free.
            let after = if is_list && reads.is_some() { added } else { now };
            addition.moment = after.max(op.call).max(addition.absent_until);
            if addition.moment > op.returned {
                return None;
            }
            added = added.max(addition.moment);
            let rank = if is_list { addition.rank + 1 } else { 1 };
            addition.group = group;
            moments.push(((addition.moment, pair(group, rank)), addition.index));
        }
        now = added;
        for (_, index) in reads.copied().into_iter().flatten() {
            let op = &ops[*index as usize];
            let moment = added.max(op.call);
            if moment > op.returned {
                return None;
            }
            now = now.max(moment);
            moments.push(((moment, pair(group, u32::MAX)), *index));
        }
    }
    Some(moments)
}
