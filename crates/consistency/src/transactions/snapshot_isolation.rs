//! Snapshot isolation (Berenson et al. 1995; generalised by Adya 1999 to any snapshot, also an old
//! one).
//!
//! Method: each transaction that writes is two events, the snapshot and the commit. At the first it
//! finds what it reads, at the second it writes; between them no other transaction that writes one
//! of its keys commits. Then the search for one legal order. A transaction that only reads is its
//! snapshot alone. What a transaction reads of the keys that it writes is the same at both events.

use stdx::compact_sort;

use crate::history::compile::{Compiled, Op};
use crate::history::specification::{KeyEffect, Outcome};
use crate::search::backtracking::{Problem, WriteSet};
use crate::search::relation;

/// The problem of snapshots and commits.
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
