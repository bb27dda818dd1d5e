//! Decides linearizability of a queue whose items were each enqueued once.
//!
//! Source: Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs" (2013); Bouajjani,
//! Emmi, Enea and Hamza, "On reducing linearizability to state reachability" (2015). Cost: O(n log n)
//! for n operations.
//!
//! The history is linearizable exactly if:
//!
//! - No item is dequeued twice, before its enqueue, or without one.
//! - Some order of the items respects the real-time order of both their enqueues and their dequeues,
//!   with items that stay in the queue last. An unordered queue skips this condition.
//! - Each empty dequeue has a time at which the queue can be empty. An item is certainly present from
//!   the return of its enqueue to the call of its dequeue.
//!
//! The linearization then schedules every operation as early as possible. Pending dequeues take the
//! leftover items, earliest first; any other legal assignment can be exchanged for this one.

use stdx::compact_sort::{self, pair};

use crate::history::compile::{Compiled, Op, PENDING};
use crate::history::specification::Effect;
use crate::search::fast_path::{FastPath, order_by_point};

/// A queue item, with the time intervals in which its enqueue and its dequeue can take effect.
struct Item {
    push: u32,
    pop: Option<u32>,
    enqueued: (u64, u64),
    /// The earliest and latest time of the dequeue; both are `PENDING` if the item stays in the queue.
    dequeued: (u64, u64),
}

/// Linearizes the operations on one queue.
pub(super) fn order(compiled: &Compiled, indices: &[u32]) -> FastPath {
    let ops = &compiled.ops;
    // Each entry is (2 × item + 1 for a dequeue, operation index), so sorting puts an item's enqueue
    // just before its dequeue.
    let mut found: Vec<(u64, u32)> = Vec::with_capacity(indices.len());
    let mut empty_dequeues: Vec<u32> = Vec::new();
    let mut pending = Vec::new();
    for index in indices {
        let op = &ops[*index as usize];
        match op.steps[..] {
            [step] => match step.effect {
                Effect::Push(item) => found.push((u64::from(item) * 2, *index)),
                Effect::Pop(item) => found.push((u64::from(item) * 2 + 1, *index)),
                Effect::PopNone => empty_dequeues.push(*index),
                Effect::PopAny if !op.required => pending.push(*index),
                _ => return FastPath::NeedsSearch,
            },
            _ => return FastPath::NeedsSearch,
        }
    }
    compact_sort::sort(&mut found);
    let mut items = Vec::with_capacity(found.len());
    let is_push = |number: u64| number.is_multiple_of(2);
    for group in found.chunk_by(|one, other| one.0 / 2 == other.0 / 2) {
        match *group {
            [(of, push)] if is_push(of) => {
                if ops[push as usize].required {
                    items.push(item(ops, push, None));
                }
            }
            [_, (of, _), ..] if is_push(of) => return FastPath::NeedsSearch,
            [(of, push), (_, pop)] if is_push(of) => items.push(item(ops, push, Some(pop))),
            _ => return FastPath::Impossible,
        }
    }
    if items.iter().any(|item| item.dequeued.1 < item.enqueued.0) {
        return FastPath::Impossible;
    }
    assign_pending_dequeues(ops, &mut items, &pending);
    let Some(empty) = empty_moments(ops, &items, &empty_dequeues) else {
        return FastPath::Impossible;
    };
    // If an enqueue can be delayed until after a dequeue that found the queue empty, delay it.
    for item in &mut items {
        let before = empty.partition_point(|(moment, _)| *moment <= item.enqueued.1);
        if let Some(last) = before.checked_sub(1) {
            item.enqueued.0 = item.enqueued.0.max(empty[last].0);
            item.dequeued.0 = item.dequeued.0.max(item.enqueued.0);
        }
    }
    let sequence = if compiled.spec.is_bag { Some(by_latest(&items)) } else { sequence(&items) };
    let Some(sequence) = sequence else { return FastPath::Impossible };
    let mut latest: Vec<u64> = items.iter().map(|item| item.enqueued.1).collect();
    latest.sort_unstable();
    // Linearization points sort by time, then by the item's position in the queue, with its enqueue
    // before its dequeue.
    let mut moments = Vec::with_capacity(indices.len());
    for (moment, index) in empty {
        let gone = latest.partition_point(|latest| *latest < moment) as u32;
        moments.push(((moment, pair(gone, 0)), index));
    }
    let (mut enqueued, mut dequeued) = (0, 0);
    for (at, item) in (0..).zip(sequence.iter().map(|item| &items[*item as usize])) {
        if compiled.spec.is_bag {
            (enqueued, dequeued) = (0, 0);
        }
        enqueued = item.enqueued.0.max(enqueued);
        moments.push(((enqueued, pair(at, 1)), item.push));
        dequeued = item.dequeued.0.max(enqueued).max(dequeued);
        if let Some(pop) = item.pop {
            moments.push(((dequeued, pair(at, 2)), pop));
        }
    }
    order_by_point(compiled, moments)
}

fn item(ops: &[Op], push: u32, pop: Option<u32>) -> Item {
    let details = &ops[push as usize];
    let mut item = Item {
        push,
        pop,
        enqueued: (details.call, details.returned),
        dequeued: (PENDING, PENDING),
    };
    if let Some(pop) = pop {
        let pop = &ops[pop as usize];
        item.enqueued.1 = details.returned.min(pop.returned);
        item.dequeued = (pop.call.max(details.call), pop.returned);
    }
    item
}

/// Assigns the items that no completed dequeue returned to the dequeues that never returned.
fn assign_pending_dequeues(ops: &[Op], items: &mut [Item], pending: &[u32]) {
    let mut taken: Vec<&mut Item> = items.iter_mut().filter(|item| item.pop.is_none()).collect();
    compact_sort::by_number(&mut taken, |item| item.enqueued.1);
    for (item, pop) in taken.into_iter().zip(pending) {
        item.pop = Some(*pop);
        // A pending dequeue has no deadline, but `PENDING - 1` orders its item before the items that
        // stay in the queue.
        item.dequeued = (ops[*pop as usize].call.max(item.enqueued.0), PENDING - 1);
    }
}

/// For each dequeue that found nothing, the earliest time at which the queue can be empty, sorted;
/// `None` if some dequeue has no such time.
fn empty_moments(ops: &[Op], items: &[Item], empty_dequeues: &[u32]) -> Option<Vec<(u64, u32)>> {
    let mut times: Vec<(u64, u64)> = items
        .iter()
        .map(|item| (item.enqueued.1, item.dequeued.0))
        .filter(|(from, to)| from < to)
        .collect();
    compact_sort::by_number(&mut times, |(from, _)| *from);
    let mut unions: Vec<(u64, u64)> = Vec::new();
    for (from, to) in times {
        match unions.last_mut() {
            Some(last) if from < last.1 => last.1 = last.1.max(to),
            _ => unions.push((from, to)),
        }
    }
    let mut moments = Vec::with_capacity(empty_dequeues.len());
    for index in empty_dequeues {
        let op = &ops[*index as usize];
        let before = unions.partition_point(|(from, _)| *from < op.call);
        let last = before.checked_sub(1).map_or(0, |last| unions[last].1);
        let moment = op.call.max(last);
        if moment > op.returned {
            return None;
        }
        moments.push((moment, *index));
    }
    compact_sort::sort(&mut moments);
    Some(moments)
}

/// The indices of the items, sorted by the latest possible time of their enqueue.
fn by_latest(items: &[Item]) -> Vec<u32> {
    let mut all: Vec<u32> = (0..items.len() as u32).collect();
    compact_sort::by_number(&mut all, |item| items[*item as usize].enqueued.1);
    all
}

/// A FIFO order of the items that respects the real-time order of both enqueues and dequeues; `None` if
/// there is none.
fn sequence(items: &[Item]) -> Option<Vec<u32>> {
    let sorted = |of: fn(&Item) -> u64| {
        let mut all: Vec<u32> = (0..items.len() as u32).collect();
        compact_sort::by_number(&mut all, |item| of(&items[*item as usize]));
        all
    };
    // In these arrays, index 0 is for enqueues and index 1 for dequeues.
    let earliest: [fn(&Item) -> u64; 2] = [|item| item.enqueued.0, |item| item.dequeued.0];
    let latest: [fn(&Item) -> u64; 2] = [|item| item.enqueued.1, |item| item.dequeued.1];
    let by_earliest = earliest.map(sorted);
    let by_latest = latest.map(sorted);
    let (mut started, mut ended) = ([0; 2], [0; 2]);
    let mut sides = vec![0_u8; items.len()];
    let mut is_taken = vec![false; items.len()];
    let mut ready = Vec::new();
    let mut sequence = Vec::with_capacity(items.len());
    while sequence.len() < items.len() {
        for side in 0..2 {
            while is_taken[by_latest[side][ended[side]] as usize] {
                ended[side] += 1;
            }
            let limit = latest[side](&items[by_latest[side][ended[side]] as usize]);
            while let Some(item) = by_earliest[side].get(started[side])
                && earliest[side](&items[*item as usize]) <= limit
            {
                sides[*item as usize] += 1;
                if sides[*item as usize] == 2 {
                    ready.push(*item);
                }
                started[side] += 1;
            }
        }
        let next = ready.pop()?;
        is_taken[next as usize] = true;
        sequence.push(next);
    }
    Some(sequence)
}
