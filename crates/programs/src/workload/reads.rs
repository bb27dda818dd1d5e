//! Finds transactional reads that are wrong at every isolation level, and reads that show that transactions
//! interacted.

use std::collections::BTreeMap;

use serde_json::Value;

use super::shape::items;
use super::{Datum, Operation, Workload};
use crate::message::{Name, shortened};
use crate::sentence::{Sentence, sentence};

/// The result of checking each read on its own.
#[derive(Default)]
pub(super) struct Reads {
    /// Reads of values that nobody wrote, and reads that miss a write of their own transaction.
    pub wrong: Vec<Sentence>,
    /// True if a transaction found what another wrote. Otherwise any order explains the run.
    pub has_dependency: bool,
    /// True if a transaction found what was written at another node.
    pub has_crossed: bool,
}

/// The key and value of a step that writes.
fn write(step: &Value) -> Option<(Datum, Datum)> {
    (step[0] != "r").then(|| (Datum::of(&step[1]), Datum::of(&step[2])))
}

impl Reads {
    pub(super) fn of(workload: Workload, operations: &[Operation]) -> Self {
        let is_list = workload == Workload::TxnListAppend;
        let mut written: BTreeMap<(Datum, Datum), &Name> = BTreeMap::new();
        for one in operations {
            let writes = items(&one.request["txn"]).iter().filter_map(write);
            written.extend(writes.map(|write| (write, &one.node)));
        }
        let mut reads = Reads::default();
        for one in operations {
            let Some(answer) = one.answer() else { continue };
            let mut own: BTreeMap<Datum, Vec<Datum>> = BTreeMap::new();
            for step in items(answer.field("txn")) {
                let (key, value) = (Datum::of(&step[1]), &step[2]);
                let own = own.entry(key.clone()).or_default();
                if let Some((_, value)) = write(step) {
                    // A write to a register replaces the transaction's earlier writes, whereas appends to a
                    // list accumulate.
                    own.retain(|_| is_list);
                    own.push(value);
                    continue;
                }
                let found: Vec<Datum> = match is_list || value.is_null() {
                    true => items(value).iter().map(Datum::of).collect(),
                    false => vec![Datum::of(value)],
                };
                reads.has_dependency |= found.len() > own.len();
                let node_of = |value: &Datum| written.get(&(key.clone(), value.clone()));
                reads.has_crossed |=
                    found.iter().filter_map(node_of).any(|node| **node != one.node);
                let is_stray = |value: &&Datum| node_of(value).is_none();
                let missed = own.iter().find(|value| !found.contains(value)).or(own.last());
                let wrong = match (found.iter().find(is_stray), missed) {
                    (Some(value), _) => sentence!(
                        "garbage-read",
                        "{client} read {value} from key {key} at {node} at {at} ms, but nobody wrote \
                         {value} there; a key without a value reads as null.",
                        value
                    ),
                    (_, Some(written)) if !found.ends_with(own) && found.contains(written) => {
                        sentence!(
                            "own-order",
                            "a transaction of {client} at {node} at {at} ms appended {written} to key {key}, \
                             and then read {found} there; expected its own appends at the end, in order.",
                            written,
                            found = shortened(&value.to_string())
                        )
                    }
                    (_, Some(written)) if !found.ends_with(own) && *written != Datum::NULL => {
                        sentence!(
                            "own-write",
                            "a transaction of {client} at {node} at {at} ms misses its own write: it wrote \
                             {written} to key {key}, and then read {found} there.",
                            written,
                            found = shortened(&value.to_string())
                        )
                    }
                    _ => continue,
                };
                reads.wrong.push(one.named_in(wrong).with("key", &key));
            }
        }
        reads
    }
}
