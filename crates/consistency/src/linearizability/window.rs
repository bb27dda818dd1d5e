//! Selects a short window of a register's history around the point where the linearizability search is
//! stuck.
//!
//! Source: the argument below. Cost: O(n log n) to select the window, which is then searched with a
//! step limit.
//!
//! A write erases a register's past, so a linearizable history is also linearizable from any write on.
//! A non-linearizable window therefore refutes the whole history, without backtracking through all
//! earlier operations.

use stdx::compact_sort;

use super::stale_read::is_single_register;
use crate::history::compile::{Compiled, Op, PENDING};
use crate::history::specification::Effect;

/// How many operations a window extends past the point where the search is stuck, since a later read
/// may be the cause.
const AHEAD: usize = 24;

/// A stretch of one key's history that must be linearizable if the whole history is.
pub(crate) struct Window {
    /// The indices of the window's operations, in call order.
    pub indices: Vec<u32>,
    /// Operations that return after this time are treated as if they never returned.
    pub cut: u64,
}

/// The window around the operation that returns at time `frontier`. A larger `margin` widens it in both
/// directions.
pub(crate) fn around(
    compiled: &Compiled,
    indices: &[u32],
    frontier: u64,
    margin: usize,
) -> Option<Window> {
    if !is_single_register(compiled, indices) {
        return None;
    }
    let op = |index: &u32| &compiled.ops[*index as usize];
    let effect = |index: &u32| op(index).steps[0].effect;
    let stuck = indices.iter().map(op).find(|op| op.returned == frontier)?;
    let ahead = indices.partition_point(|index| op(index).call <= frontier) + margin * AHEAD;
    let cut = indices.get(ahead).map_or(PENDING, |index| op(index).call - 1);
    let called = &indices[..indices.partition_point(|index| op(index).call <= cut)];
    let start = start(compiled, called, stuck.call, margin)?;
    let is_inside = |index: &&u32| match op(index) {
        op if op.mutates() => op.returned >= start.call,
        op => op.call > start.returned && op.returned <= cut,
    };
    let mut inside: Vec<u32> = called.iter().filter(is_inside).copied().collect();
    // Keep one earlier writer of each value read in the window, or the explanation would wrongly say
    // that nobody wrote it.
    let earlier = called.iter().rev().filter(|index| op(index).returned < start.call);
    let seen = |index| match effect(index) {
        Effect::Read(value) | Effect::Cas(value, _) => Some(value),
        _ => None,
    };
    let mut values: Vec<u32> = inside.iter().filter_map(seen).collect();
    compact_sort::numbers(&mut values);
    values.dedup();
    let is_append = |index: &&u32| matches!(effect(index), Effect::AppendText(_));
    inside.extend(earlier.clone().find(is_append));
    for index in earlier.clone() {
        if let Effect::Write(value) = effect(index)
            && let Ok(at) = values.binary_search(&value)
        {
            values.remove(at);
            inside.push(*index);
        }
    }
    if earlier
        .filter_map(|index| effect(index).written())
        .any(|it| values.binary_search(&it).is_ok())
    {
        return None;
    }
    compact_sort::numbers(&mut inside);
    Some(Window { indices: inside, cut })
}

/// A write at which a window can start: it returned before `before`, and overlaps no successful
/// compare-and-set, which could depend on older state. The latest `skip` such writes are skipped.
fn start<'a>(compiled: &'a Compiled, indices: &[u32], before: u64, skip: usize) -> Option<&'a Op> {
    let (mut writes, mut swapping_until) = (Vec::<&Op>::new(), None);
    for op in indices.iter().map(|index| &compiled.ops[*index as usize]) {
        match op.steps[0].effect {
            Effect::Write(_) if op.returned < before && swapping_until < Some(op.call) => {
                // Keep the candidate writes sorted by return time, so that those which a later
                // compare-and-set overlaps are at the end.
                while writes.pop_if(|last| last.returned > op.returned).is_some() {}
                writes.push(op);
            }
            Effect::Cas(..) if op.mutates() => {
                while writes.pop_if(|last| last.returned >= op.call).is_some() {}
                swapping_until = swapping_until.max(Some(op.returned));
            }
            _ => {}
        }
    }
    writes.into_iter().nth_back(skip)
}

impl Window {
    /// Marks the operations that return after the window as pending, so that the search may omit them.
    pub fn cut_off(&self, ops: &mut [Op]) {
        for op in ops.iter_mut().filter(|op| op.returned > self.cut) {
            (op.returned, op.required) = (PENDING, false);
        }
    }
}
