//! The cache for actions with the input `everyone`.
//!
//! Such an action may read any node, and a key made of all nodes would be met only once. But each outcome of
//! its choices reads few nodes, above all where its guard is false. So each outcome has a decision tree: an
//! inner entry names the node that the handler reads next, and that node's state selects the child.

use std::sync::Arc;

use super::effect::LocalTransition;
use crate::model::ids::NodeId;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// At this size the cache starts anew: an action that reads all nodes adds entries in every state.
const ENTRIES_MAX: usize = 1 << 18;

/// The result of one call of the handler.
#[derive(Clone)]
pub(super) struct Leaf {
    /// `None` if the action is disabled with these outcomes.
    pub local: Option<Arc<LocalTransition>>,
    /// The outcomes for the next call, if there is one.
    pub next: Option<Outcomes>,
}

/// The outcomes of an action's first choices.
#[derive(Clone, Default)]
pub(super) struct Outcomes {
    pub list: Arc<[(NodeId, u16)]>,
    pub hash: u64,
}

enum Entry {
    Reads(NodeId),
    Leaf(Leaf),
}

/// The entries of all trees, each by the hash of its path.
#[derive(Default)]
pub(super) struct DecisionTrees(FingerprintTable<Entry>);

impl DecisionTrees {
    /// The leaf of the tree at `root` for nodes whose states have these hashes.
    pub fn get(&self, root: u64, nodes: &[u64]) -> Option<&Leaf> {
        let mut key = root;
        loop {
            match self.0.get(key)? {
                Entry::Reads(node) => key = child(key, nodes[node.index()]),
                Entry::Leaf(leaf) => return Some(leaf),
            }
        }
    }

    /// Adds the result of a call that has accessed these nodes, in this order.
    pub fn insert(&mut self, root: u64, nodes: &[u64], accessed: &[NodeId], leaf: Leaf) -> &Leaf {
        if self.0.len() >= ENTRIES_MAX {
            self.0 = FingerprintTable::default();
        }
        let key = accessed.iter().fold(root, |key, node| {
            self.0.get_or_make(key, || Entry::Reads(*node));
            child(key, nodes[node.index()])
        });
        match self.0.get_or_make(key, || Entry::Leaf(leaf)) {
            Entry::Leaf(leaf) => leaf,
            Entry::Reads(_) => {
                unreachable!("a handler that has read the same values does the same")
            }
        }
    }
}

fn child(parent: u64, state: u64) -> u64 {
    scramble(parent ^ state)
}
