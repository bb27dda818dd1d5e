//! The operations around the point at which a search for a linearization is stuck.
//!
//! A write makes a register forget its past. If a history is linearizable, its operations from any write on
//! are too. A short window without an order thus refutes the history, where the search would go back through
//! every order of all earlier operations.

use stdx::compact_sort;

use super::stale_read::is_of_one_value;
use crate::history::compile::{Compiled, OPEN, Op};
use crate::history::specification::Act;

/// Operations beyond the frontier: a search also stops at a write that would destroy what a later read needs.
const AHEAD: usize = 24;

/// A part of one key's history that is linearizable if the whole is.
pub(crate) struct Window {
    /// The operations, in the order of their calls.
    pub places: Vec<u32>,
    /// Operations that return after this position count as open.
    pub cut: u64,
}

/// The window around the return at `frontier`. It grows with `margin` in both directions.
pub(crate) fn around(
    compiled: &Compiled,
    places: &[u32],
    frontier: u64,
    margin: usize,
) -> Option<Window> {
    if !is_of_one_value(compiled, places) {
        return None;
    }
    let op = |place: &u32| &compiled.ops[*place as usize];
    let act = |place: &u32| op(place).steps[0].act;
    let stuck = places.iter().map(op).find(|op| op.returned == frontier)?;
    let ahead = places.partition_point(|place| op(place).call <= frontier) + margin * AHEAD;
    let cut = places.get(ahead).map_or(OPEN, |place| op(place).call - 1);
    let called = &places[..places.partition_point(|place| op(place).call <= cut)];
    let start = start(compiled, called, stuck.call, margin)?;
    let is_inside = |place: &&u32| match op(place) {
        op if op.mutates() => op.returned >= start.call,
        op => op.call > start.returned && op.returned <= cut,
    };
    let mut inside: Vec<u32> = called.iter().filter(is_inside).copied().collect();
    // An explanation must not claim that nobody wrote a value, so one earlier writer of each stays.
    let earlier = called.iter().rev().filter(|place| op(place).returned < start.call);
    let seen = |place| match act(place) {
        Act::Read(value) | Act::Swap(value, _) => Some(value),
        _ => None,
    };
    let mut values: Vec<u32> = inside.iter().filter_map(seen).collect();
    compact_sort::numbers(&mut values);
    values.dedup();
    let is_append = |place: &&u32| matches!(act(place), Act::AppendText(_));
    inside.extend(earlier.clone().find(is_append));
    for place in earlier.clone() {
        if let Act::Write(value) = act(place)
            && let Ok(at) = values.binary_search(&value)
        {
            values.remove(at);
            inside.push(*place);
        }
    }
    if earlier.filter_map(|place| act(place).written()).any(|it| values.binary_search(&it).is_ok())
    {
        return None;
    }
    compact_sort::numbers(&mut inside);
    Some(Window { places: inside, cut })
}

/// A write that returned before a position. No successful cas may overlap it, as that could need the past.
fn start<'a>(compiled: &'a Compiled, places: &[u32], before: u64, skip: usize) -> Option<&'a Op> {
    let (mut writes, mut swapping_until) = (Vec::<&Op>::new(), None);
    for op in places.iter().map(|place| &compiled.ops[*place as usize]) {
        match op.steps[0].act {
            Act::Write(_) if op.returned < before && swapping_until < Some(op.call) => {
                // This keeps the returns in order, so that a cas overlaps only the last writes.
                while writes.pop_if(|last| last.returned > op.returned).is_some() {}
                writes.push(op);
            }
            Act::Swap(..) if op.mutates() => {
                while writes.pop_if(|last| last.returned >= op.call).is_some() {}
                swapping_until = swapping_until.max(Some(op.returned));
            }
            _ => {}
        }
    }
    writes.into_iter().nth_back(skip)
}

impl Window {
    /// Makes the operations that return after the window optional.
    pub fn cut_off(&self, ops: &mut [Op]) {
        for op in ops.iter_mut().filter(|op| op.returned > self.cut) {
            (op.returned, op.required) = (OPEN, false);
        }
    }
}
