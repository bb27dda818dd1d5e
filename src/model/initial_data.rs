//! Infers, from the initial contents of the disks, which operations happened before a run.
//!
//! A key's initial value is the one that all its replicas store. A value that only some replicas store is
//! treated as the write of a client outside the run that never got a reply: like any open operation, it may
//! take effect later or never.

use crate::model::ids::NodeId;
use crate::model::operation::{Operation, Text};
use stdx::compact_sort;

/// The node that an initial disk belongs to, and the configuration of its cluster.
#[derive(Clone, Copy, Debug)]
pub struct Owner<'a> {
    /// The node.
    pub node: NodeId,
    /// The number of nodes.
    pub nodes: u16,
    /// The values of [`crate::protocol::Descriptor::settings`], in order.
    pub settings: &'a [u32],
}

/// An operation from before the run that is recorded on an initial disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Remembered {
    /// The operation's position among all operations on the same data, and the epoch (term, ballot or view)
    /// in which it got that position. Equal versions on two disks identify the same operation.
    pub version: (u64, u64),
    /// The operation.
    pub operation: Operation,
    /// True if no other node keeps a copy of what it changed.
    pub is_only_copy: bool,
}

impl Remembered {
    /// Records an operation on replicated data.
    pub fn asked(version: (u64, u64), operation: &Operation) -> Self {
        Remembered { version, operation: operation.clone(), is_only_copy: false }
    }

    /// Records a write to a replicated key, or a delete if `value` is `None`.
    pub fn written(version: (u64, u64), key: &Text, value: Option<&Text>) -> Self {
        let key = key.clone();
        let operation = match value {
            Some(value) => Operation::Put { key, value: value.clone() },
            None => Operation::Delete { key },
        };
        Remembered { version, operation, is_only_copy: false }
    }

    /// Records the write of a value that no other node replicates.
    pub fn alone(key: &Text, value: Text) -> Self {
        let operation = Operation::Put { key: key.clone(), value };
        Remembered { version: (0, 0), operation, is_only_copy: true }
    }
}

/// The operations from before a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Past {
    /// The initial value of each key.
    pub held: Vec<(Text, Text)>,
    /// The operations that may take effect later or never.
    pub open: Vec<Operation>,
}

impl Past {
    /// Combines the operations recorded on all replicas' disks. Nodes that are not replicas must be left out
    /// of `disks`.
    pub(crate) fn of(disks: Vec<Vec<Remembered>>) -> Self {
        let copies = disks.len();
        let mut all: Vec<Remembered> = disks.into_iter().flatten().collect();
        compact_sort::by(&mut all, Ord::cmp);
        let mut past = Past::default();
        for same in all.chunk_by(|one, other| one == other) {
            let Some(Remembered { operation, is_only_copy, .. }) = same.first() else { continue };
            if !is_only_copy && same.len() < copies {
                past.open.push(operation.clone());
                continue;
            }
            let (key, value) = match operation {
                Operation::Put { key, value } => (key.clone(), Some(value)),
                Operation::Delete { key } => (key.clone(), None),
                Operation::Propose { value } => (Text::default(), Some(value)),
                // Initial disks hold no other kinds of operation.
                _ => continue,
            };
            past.held.retain(|(other, _)| *other != key);
            past.held.extend(value.map(|value| (key, value.clone())));
        }
        past
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn put(version: (u64, u64), key: &str, value: &str) -> Remembered {
        let operation = Operation::Put { key: key.into(), value: value.into() };
        Remembered { version, operation, is_only_copy: false }
    }

    #[test]
    fn what_all_copies_hold_is_there_at_first_and_the_rest_is_open() {
        let (first, second) = (put((1, 1), "x", "a"), put((2, 1), "x", "b"));
        let lost = put((3, 1), "x", "c");
        let other = put((3, 2), "y", "d");
        let past = Past::of(vec![
            vec![first.clone(), second.clone(), lost.clone()],
            vec![first, second, other.clone()],
        ]);
        assert_eq!(past.held, [("x".into(), "b".into())], "the later of two that all hold");
        assert_eq!(past.open, [lost.operation, other.operation]);
    }

    #[test]
    fn an_only_copy_is_enough_and_a_delete_leaves_nothing() {
        let mut alone = put((0, 0), "x", "a");
        alone.is_only_copy = true;
        let mut gone = put((4, 0), "y", "");
        gone.operation = Operation::Delete { key: "y".into() };
        gone.is_only_copy = true;
        let mut before = put((3, 0), "y", "b");
        before.is_only_copy = true;
        let past = Past::of(vec![vec![alone], vec![gone, before], Vec::new()]);
        assert_eq!(past.held, [("x".into(), "a".into())]);
        assert!(past.open.is_empty());
    }
}
