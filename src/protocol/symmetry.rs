//! Symmetry reduction over node names and over the values that clients write. If nodes are symmetric, two
//! states that differ only by a permutation of the nodes have the same future, and so do two that differ only
//! by a permutation of values. A search needs to visit only one of them (Ip and Dill, *Better verification
//! through symmetry*, 1996).
//!
//! **Nodes.** A protocol whose handlers treat all nodes alike defines how its state is renamed
//! ([`Symmetry`]). One whose nodes compare names, or give some nodes a special role, does not.
//!
//! **Values.** Nearly every handler only stores and forwards what a client writes, and compares values only
//! for equality. Such a protocol declares this. Values are always strings, so the hasher itself substitutes
//! them ([`StableHasher::reading`](stdx::stable_hash::StableHasher)). A protocol only has to deal with what
//! is not a plain string: a hash stored instead of its input, or an ordering of values.

use crate::model::ids::{Endpoint, NodeId, NodeSet};
use crate::model::operation::Text;
use crate::protocol::Protocol;

/// The largest cluster for which every permutation of the nodes is tried. For larger ones only rotations are.
const NODES_PERMUTED_MAX: u16 = 4;

/// A permutation of the node names, and a substitution for some of the written values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renaming {
    nodes: Vec<NodeId>,
    texts: Vec<(Text, Text)>,
}

impl Renaming {
    /// Gives each node the name at its index.
    pub(crate) fn new(nodes: Vec<NodeId>) -> Self {
        Renaming { nodes, texts: Vec::new() }
    }

    /// Numbers the nodes in this order.
    pub(crate) fn numbering(order: &[NodeId]) -> Self {
        let numbers: Vec<NodeId> = (0..order.len() as u16).map(NodeId).collect();
        Renaming::new(Renaming::new(order.to_vec()).list(&numbers))
    }

    /// The new number of each node.
    pub(crate) fn numbers(&self) -> Vec<u16> {
        self.nodes.iter().map(|node| node.0).collect()
    }

    /// A copy with the same node permutation and with `texts` as its substitution of values.
    pub(crate) fn with_texts(&self, texts: &[(Text, Text)]) -> Self {
        Renaming { nodes: self.nodes.clone(), texts: texts.to_vec() }
    }

    /// A node's new name.
    pub fn node(&self, node: NodeId) -> NodeId {
        self.nodes.get(node.index()).copied().unwrap_or(node)
    }

    /// The substituted values, each with its replacement.
    pub fn texts(&self) -> &[(Text, Text)] {
        &self.texts
    }

    /// The replacement of a written value, or the value itself if it has none.
    pub fn text<'a>(&'a self, text: &'a Text) -> &'a Text {
        self.texts.iter().find(|(known, _)| known == text).map_or(text, |(_, other)| other)
    }

    /// The new name of a message's sender or receiver.
    pub fn endpoint(&self, endpoint: Endpoint) -> Endpoint {
        match endpoint {
            Endpoint::Node(node) => Endpoint::Node(self.node(node)),
            Endpoint::Client(_) => endpoint,
        }
    }

    /// The new names of the nodes of a set.
    pub fn set(&self, nodes: NodeSet) -> NodeSet {
        nodes.iter().map(|node| self.node(node)).collect()
    }

    /// A list that has a value for each node, in the order of the new names.
    pub fn list<T: Clone>(&self, values: &[T]) -> Vec<T> {
        let mut renamed = values.to_vec();
        for (node, value) in (0..).map(NodeId).zip(values) {
            renamed[self.node(node).index()] = value.clone();
        }
        renamed
    }
}

/// The permutations of `nodes` nodes that a search tries, the identity first. They form a group. If the nodes
/// are arranged in a ring, as for a client that retries with the next node, only rotations preserve that
/// order.
pub(crate) fn renamings(nodes: u16, is_ring: bool) -> Vec<Renaming> {
    if !is_ring && nodes <= NODES_PERMUTED_MAX {
        let mut all = vec![Vec::new()];
        for node in (0..nodes).map(NodeId) {
            // Insert the next node at every position, the last position first, so that the identity comes
            // first.
            let longer = all.iter().flat_map(|names: &Vec<NodeId>| {
                (0..=names.len()).rev().map(move |place| {
                    let mut longer = names.clone();
                    longer.insert(place, node);
                    longer
                })
            });
            all = longer.collect();
        }
        return all.into_iter().map(|nodes| Renaming { nodes, texts: Vec::new() }).collect();
    }
    let rotated = |by| (0..nodes).map(|node| NodeId((node + by) % nodes)).collect();
    (0..nodes).map(|by| Renaming { nodes: rotated(by), texts: Vec::new() }).collect()
}

/// The symmetry of a protocol: how its state is renamed. Handlers must commute with renaming: whatever one
/// does to a state, it must do correspondingly to the renamed state. The results are only hashed, by a hasher
/// that substitutes written values itself, so these methods leave strings as they are.
pub trait Symmetry<P: Protocol>: Sync {
    /// True if the nodes are symmetric in a cluster of this size with these settings.
    fn are_alike(&self, _nodes: u16, _settings: &[u32]) -> bool {
        false
    }

    /// True if a written value is interchangeable with others: handlers and invariants only compare it for
    /// equality, and derive no other value from it.
    fn is_like_others(&self, _value: &str, _settings: &[u32]) -> bool {
        false
    }

    /// The state of a running node after renaming.
    fn node(&self, node: &P::Node, _names: &Renaming) -> P::Node {
        node.clone()
    }

    /// A disk after renaming.
    fn disk(&self, disk: &P::Disk, _names: &Renaming) -> P::Disk {
        disk.clone()
    }

    /// A message after renaming.
    fn message(&self, message: &P::Message, _names: &Renaming) -> P::Message {
        message.clone()
    }

    /// The history variables after renaming.
    fn ghost(&self, ghost: &P::Ghost, _names: &Renaming) -> P::Ghost {
        ghost.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renamings_are_a_group_that_begins_with_the_identity() {
        for (nodes, is_ring, count) in
            [(1, false, 1), (3, false, 6), (4, false, 24), (3, true, 3), (5, false, 5)]
        {
            let all = renamings(nodes, is_ring);
            assert_eq!(all.len(), count);
            assert!((0..nodes).map(NodeId).all(|node| all[0].node(node) == node));
            for (place, one) in all.iter().enumerate() {
                assert!(!all[..place].contains(one));
                for other in &all {
                    let both = (0..nodes).map(|node| other.node(one.node(NodeId(node)))).collect();
                    assert!(all.contains(&Renaming { nodes: both, texts: Vec::new() }));
                }
            }
        }
    }

    #[test]
    fn lists_and_sets_follow_the_names() {
        let nodes = vec![NodeId(2), NodeId(0), NodeId(1)];
        let names = Renaming { nodes, texts: Vec::new() };
        assert_eq!(names.list(&["a", "b", "c"]), ["b", "c", "a"]);
        assert_eq!(names.set(NodeSet::of(NodeId(0))), NodeSet::of(NodeId(2)));
        assert_eq!(names.endpoint(Endpoint::Node(NodeId(1))), Endpoint::Node(NodeId(0)));
    }
}
