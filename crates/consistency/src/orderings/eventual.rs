//! Decides eventual consistency, as far as a finite history can show it: after the last write to a key
//! has returned, the final reads of all sessions agree.
//!
//! Source: Vogels, "Eventually consistent" (2009). Cost: O(n log n) for n operations.
//!
//! A pending write may take effect between two final reads, so with one, disagreement proves nothing.
//! Later convergence is invisible, so a test should keep reading after its faults have healed. This
//! model does not check that the values read were ever written.

use std::collections::BTreeMap;

use stdx::compact_sort;

use crate::history::compile::{Compiled, PENDING};
use crate::history::specification::Effect;
use crate::verdict::{Order, Verdict, Violation};

/// The id of a read's result, and whether the result is a set of concurrent values. `None` for other
/// effects.
fn found(effect: Effect) -> Option<(u32, bool)> {
    match effect {
        Effect::Read(value) | Effect::Items(value) => Some((value, false)),
        Effect::ReadSiblings(values) => Some((values, true)),
        _ => None,
    }
}

/// Checks that the final reads of each key agree.
pub(crate) fn check(compiled: &Compiled) -> Verdict {
    // For each key: the time at which its last write returned, and whether a write never returned.
    let mut quiet = vec![(0, false); compiled.start.len()];
    for op in compiled.ops.iter().filter(|op| op.mutates()) {
        for step in op.steps.iter().filter(|step| step.effect.mutates()) {
            let (moment, open) = &mut quiet[step.key as usize];
            match op.returned {
                PENDING => *open = true,
                returned => *moment = returned.max(*moment),
            }
        }
    }
    let mut last: BTreeMap<(u32, u32), ((u32, bool), u32)> = BTreeMap::new();
    for op in &compiled.ops {
        for step in &op.steps {
            if let Some(value) = found(step.effect)
                && op.call > quiet[step.key as usize].0
            {
                last.insert((step.key, op.process), (value, op.record));
            }
        }
    }
    let mut first: BTreeMap<u32, ((u32, bool), u32)> = BTreeMap::new();
    let mut agreeing: Vec<u32> = Vec::new();
    let mut unclear = false;
    for ((key, _), (value, record)) in last {
        let (other, earlier) = *first.entry(key).or_insert((value, record));
        if earlier == record {
            continue;
        }
        if other == value {
            agreeing.extend([earlier, record]);
        } else if quiet[key as usize].1 {
            unclear = true;
        } else {
            let culprits = vec![earlier.min(record), earlier.max(record)];
            return Verdict::Violated(Violation { culprits, ..Violation::default() });
        }
    }
    compact_sort::numbers(&mut agreeing);
    agreeing.dedup();
    match (unclear, agreeing.is_empty()) {
        (true, _) => Verdict::NotApplicable("the last reads differ, but a write is still open"),
        (false, true) => Verdict::NotApplicable(
            "no two sessions read the same key after its last write had ended",
        ),
        (false, false) => Verdict::Holds(vec![Order { viewer: None, records: agreeing }]),
    }
}
