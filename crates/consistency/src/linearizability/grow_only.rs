//! Decides linearizability of a grow-only set or list to which each item was added once.
//!
//! Source: the argument below. Cost: O(n log n), where n counts the operations and the items in all results.
//!
//! Of two full reads, one must contain the other (for lists, as a prefix). So sorting the reads by size
//! orders them, and each item was added between the last read without it and the first read with it.
//! The longest list also orders the appends. Scheduling every operation as early as this order allows
//! meets all return times exactly if the history is linearizable. A membership test is ordered only
//! against the addition of its item.

use std::collections::BTreeMap;

use stdx::compact_sort::{self, pair};

use crate::history::compile::Compiled;
use crate::history::specification::Effect;
use crate::search::fast_path::{FastPath, Point, order_by_point};

/// The operation that added an item, with the constraints on when it took effect.
struct Addition {
    index: u32,
    /// The index of the first read result that contains the item, with results sorted by size; past the
    /// end if none does.
    group: u32,
    /// The item's position in the first read result that contains it.
    rank: u32,
    /// The latest call time of a membership test that did not find the item.
    absent_until: u64,
    /// The time chosen as the addition's linearization point.
    moment: u64,
}

/// Linearizes the operations on one grow-only set or list.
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
            // In a list, a new item cannot precede items that a shorter read already returned.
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
    // Assume that an addition never happened if it did not return and no read saw its item.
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

/// Linearization points, each with the index of its operation.
type Points = Vec<(Point, u32)>;

/// Gives each addition and read its earliest possible linearization point; `None` if one would lie
/// after the operation's return.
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
            // List appends that were read must keep their order; other additions need only follow the
            // previous reads.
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
