//! Decides snapshot isolation by reducing it to the search for a legal order. This is the fallback for
//! histories that the dependency graph cannot decide.
//!
//! Source: Berenson et al., "A critique of ANSI SQL isolation levels" (1995); as in Adya (1999), a
//! snapshot may be old. Cost: that of the backtracking search, exponential in the worst case.
//!
//! A writing transaction becomes two events: it reads at its snapshot and writes at its commit. No
//! other writer of its keys may commit in between, so reads of those keys can be checked at the commit.
//! A read-only transaction is one event.

use stdx::compact_sort;

use crate::history::compile::{Compiled, Op};
use crate::history::specification::{KeyEffect, Outcome};
use crate::search::backtracking::{Problem, WriteSet};
use crate::search::relation;

/// Builds the search problem in which each writing transaction is split into a snapshot event and a
/// commit event.
pub(crate) fn problem(compiled: &Compiled) -> Problem {
    let mut ops: Vec<Op> = Vec::new();
    let mut before = Vec::new();
    let mut write_sets: Vec<WriteSet> = Vec::new();
    for op in &compiled.ops {
        if !op.mutates() {
            ops.push(op.clone());
            write_sets.push(WriteSet::default());
            continue;
        }
        let mut keys: Vec<u32> =
            op.steps.iter().filter(|step| step.effect.mutates()).map(|step| step.key).collect();
        compact_sort::numbers(&mut keys);
        keys.dedup();
        let is_written = |step: &&KeyEffect| keys.binary_search(&step.key).is_ok();
        let commit: Vec<KeyEffect> = op.steps.iter().filter(is_written).copied().collect();
        let snapshot: Vec<KeyEffect> =
            op.steps.iter().filter(|step| !is_written(step)).copied().collect();
        let index = ops.len() as u32;
        ops.push(Op { steps: snapshot, outcome: Outcome::Done, is_snapshot: true, ..op.clone() });
        ops.push(Op { steps: commit, ..op.clone() });
        before.push((index, index + 1));
        write_sets.push(WriteSet { keys: keys.clone(), ends: false });
        write_sets.push(WriteSet { keys, ends: true });
    }
    let before = relation::saturate(&ops, &compiled.spec, &compiled.start, before);
    Problem { ops, before, real_time: false, write_sets, start: compiled.start.clone() }
}
