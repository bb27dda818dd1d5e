//! Derives ordering constraints that every linearization of a set or queue with unique items must
//! satisfy. They prune the backtracking search without changing its verdict.
//!
//! Source, for queues: Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs"
//! (2013). Cost: every pair of operations is compared, so long histories are skipped.
//!
//! A set item that is never removed is added before every read that contains it, and after every read
//! that lacks it. Queue items are dequeued in the order of their enqueues, and items that stay in the
//! queue were enqueued last.

use std::collections::BTreeMap;

use crate::history::compile::Op;
use crate::history::specification::{Effect, Specification};
use crate::search::relation::Pairs;

/// No constraints are derived for more operations than this, because the cost is quadratic.
const ITEMS_MAX: usize = 2048;

/// The (earlier, later) index pairs that every linearization of these operations on one set or queue
/// must respect.
pub(crate) fn pairs(ops: &[Op], spec: &Specification) -> Pairs {
    let single = ops.iter().all(|op| op.steps.len() == 1);
    if !single || ops.len() > ITEMS_MAX {
        return Vec::new();
    }
    if ops.iter().any(|op| matches!(op.steps[0].effect, Effect::Push(_) | Effect::Pop(_))) {
        queue(ops)
    } else {
        set(ops, spec)
    }
}

fn set(ops: &[Op], spec: &Specification) -> Pairs {
    // For each item, the operation that added it; `None` if the item is added twice or ever removed.
    let mut added: BTreeMap<u32, Option<u32>> = BTreeMap::new();
    for (index, op) in (0..).zip(ops) {
        match op.steps[0].effect {
            Effect::Add(item) => {
                let only = if added.contains_key(&item) { None } else { Some(index) };
                added.insert(item, only);
            }
            Effect::Remove(item) => {
                added.insert(item, None);
            }
            _ => {}
        }
    }
    let mut pairs = Vec::new();
    for (reader, op) in (0..).zip(ops) {
        for (item, add) in &added {
            let Some(add) = *add else { continue };
            let found = match op.steps[0].effect {
                Effect::Items(list) => spec.sequences.items(list).binary_search(item).is_ok(),
                Effect::Has(one) if one == *item => true,
                Effect::Lacks(one) if one == *item => false,
                _ => continue,
            };
            match found {
                true if ops[add as usize].required => pairs.push((add, reader)),
                true => {}
                false => pairs.push((reader, add)),
            }
        }
    }
    pairs
}

fn queue(ops: &[Op]) -> Pairs {
    // For each item, the indices of its enqueue and its dequeue.
    let mut items: BTreeMap<u32, (Option<u32>, Option<u32>)> = BTreeMap::new();
    for (index, op) in (0..).zip(ops) {
        let slot = match op.steps[0].effect {
            Effect::Push(item) => &mut items.entry(item).or_default().0,
            Effect::Pop(item) => &mut items.entry(item).or_default().1,
            Effect::PopNone => continue,
            _ => return Vec::new(),
        };
        if slot.replace(index).is_some() {
            return Vec::new();
        }
    }
    let certain = |index: u32| ops[index as usize].required;
    let earlier = |one: u32, other: u32| ops[one as usize].returned < ops[other as usize].call;
    let whole: Vec<(u32, u32)> = items
        .values()
        .filter_map(|(push, pop)| push.zip(*pop))
        .filter(|(push, pop)| certain(*push) && certain(*pop))
        .collect();
    let mut pairs: Pairs = whole.clone();
    for (push, pop) in &whole {
        for (other_push, other_pop) in &whole {
            if earlier(*pop, *other_pop) {
                pairs.push((*push, *other_push));
            }
            if earlier(*push, *other_push) {
                pairs.push((*pop, *other_pop));
            }
        }
        for (left, pop) in items.values() {
            if let (Some(left), None) = (left, pop) {
                pairs.push((*push, *left));
            }
        }
    }
    pairs
}
