//! Invariants over all replicas, checked after every action against history variables that no handler sees.
//! Each violation comes with an explanation.
//!
//! Convergence is a liveness property, so the invariants check what it depends on: a replica's version of a
//! key never goes back, a version identifies one value, and acknowledged writes have the versions that they
//! should have. Nodes that have received the same versions are then equal, whatever the order in which they
//! received them.

use std::hash::{Hash, Hasher};

use super::Gossip;
use super::state::{Content, Node, Stamp, Version};
use super::view::words;
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::{Cluster, Invariant};
use stdx::sorted_map::{SortedMap, SortedSet};
use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

const VERSIONS_MONOTONE: u8 = 0;
const DELETES_STAY: u8 = 1;
const ONE_VALUE_PER_VERSION: u8 = 2;
const ONLY_WRITTEN: u8 = 3;
const LATER_WRITE_WINS: u8 = 4;
const EQUAL_HASHES_EQUAL_STATES: u8 = 5;

/// All invariants, in the order of their index constants.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "versions-monotone",
        source: "Demers §1.3",
        text: "The version that a node holds of a key never goes back; a death certificate may be \
               dropped.",
    },
    Invariant {
        id: "deletes-stay",
        source: "Demers §2",
        text: "Once a node has deleted an item or held its death certificate, no older version of \
               it returns there.",
    },
    Invariant {
        id: "one-value-per-version",
        source: "Demers §1.1",
        text: "Nodes that hold the same version of a key hold the same value.",
    },
    Invariant {
        id: "only-written",
        source: "Demers §1.1",
        text: "A node holds a version only if the node named in that version has written it.",
    },
    Invariant {
        id: "later-write-wins",
        source: "Lamport 1978, IR2",
        text: "A write's version is newer than the one that its node knew at the time.",
    },
    Invariant {
        id: "equal-hashes-equal-states",
        source: "Dynamo §4.7",
        text: "Nodes whose hash trees have the same root hold the same items, death certificates \
               included.",
    },
];

/// History variables.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The version that each node's disk held of each key.
    held: SortedMap<(NodeId, Text), Version>,
    /// The newest delete of each key that each node has executed or heard of.
    buried: SortedMap<(NodeId, Text), Stamp>,
    /// For each node and key, the newest death certificate that the node received while its disk writes were
    /// delayed. It may be dropped before it ever reaches the disk.
    met: Met,
    /// The content first seen for each key and stamp, with stamps in the form in which nodes compare them.
    contents: SortedMap<(Text, (u64, NodeId)), Content>,
    /// The versions that have been seen on the node that wrote them.
    made: SortedSet<(Text, Stamp)>,
    /// The nodes that have started.
    started: SortedSet<NodeId>,
    /// For each Merkle root seen so far, an independent hash of the items that it was computed from.
    roots: SortedMap<u64, u64>,
}

impl Ghost {
    /// The newest delete of a key, even if no certificate of it is left.
    pub(super) fn newest_delete(&self, key: &Text) -> Option<Stamp> {
        self.buried.iter().filter(|((_, own), _)| own == key).map(|(_, stamp)| *stamp).max()
    }
}

/// Death certificates that are not on disk yet. An empty map adds nothing to the state's fingerprint.
#[derive(Clone, Debug, Default)]
struct Met(SortedMap<(NodeId, Text), Stamp>);

impl Hash for Met {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(state);
        }
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after the node `touched` has changed.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Gossip>,
    touched: NodeId,
    report: Report<'_>,
) {
    if let Some(node) = cluster.node(touched) {
        check_memory(ghost, touched, node, report);
        meet(ghost, cluster, touched, node);
        check_write(ghost, cluster, touched, node, report);
        check_tree(ghost, cluster, touched, node, report);
    } else {
        // A certificate that never reached the node's disk counts as never received.
        ghost.met.0.retain(|(id, _), _| *id != touched);
    }
    check_disk(ghost, cluster, touched, report);
}

/// Checks the origins of a node's versions, and their contents.
fn check_memory(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) {
    // Versions that are there when nodes first start were written before the run.
    let is_beginning = ghost.started.insert(id);
    for (key, version) in &node.disk.items {
        let name = (key.clone(), version.stamp);
        if version.stamp.node == id || is_beginning {
            ghost.made.insert(name);
        } else if !ghost.made.contains(&name) {
            report(
                ONLY_WRITTEN,
                phrase!(
                    "{0} holds {1} = {2}, which {3} never wrote.",
                    id,
                    key,
                    words(version),
                    version.stamp.node
                ),
            );
        }
    }
}

/// Records the death certificates that a node has in memory but not yet on disk.
fn meet(ghost: &mut Ghost, cluster: &Cluster<'_, Gossip>, id: NodeId, node: &Node) {
    let disk = &cluster.disk(id).items;
    for (key, version) in &node.disk.items {
        if version.value().is_none() && disk.get(key) != Some(version) {
            let newest = ghost.met.0.entry((id, key.clone())).or_insert(version.stamp);
            *newest = version.stamp.max(*newest);
        }
    }
}

/// Checks a disk: no version goes back, no delete is undone, and no version has two values. Only the disk
/// counts, because what never reached it was not sent to anybody.
fn check_disk(ghost: &mut Ghost, cluster: &Cluster<'_, Gossip>, id: NodeId, report: Report<'_>) {
    let (items, rules) = (&cluster.disk(id).items, cluster.rules);
    // A delete that was executed without a death certificate leaves no version on disk, so it is taken from
    // the node's last write.
    let deleted_here = cluster
        .node(id)
        .filter(|node| node.written.as_ref().is_some_and(|written| written.deletes))
        .filter(|node| node.disk == *cluster.disk(id))
        .and_then(|node| node.written.clone());
    if let Some(written) = deleted_here {
        let name = (id, written.key);
        bury(ghost, name.clone(), written.stamp);
        ghost.held.retain(|held, version| *held != name || version.stamp > written.stamp);
    }
    let last = (NodeId(id.0 + 1), Text::from(""));
    let before: Vec<_> = (ghost.held.range((id, Text::from(""))..last))
        .map(|((_, key), version)| (key.clone(), version.clone()))
        .collect();
    for (key, before) in before {
        let now = items.get(&key);
        let met = ghost.met.0.get(&(id, key.clone())).copied();
        let was_certificate = before.value().is_none() || met.is_some_and(|it| it > before.stamp);
        let has_dropped = now.is_none() && was_certificate && cluster.node(id).is_some();
        let goes_back =
            now.map(|now| now.stamp.compared(rules)) < Some(before.stamp.compared(rules));
        if goes_back && !has_dropped {
            let now = now.map_or("nothing".into(), words);
            let before = words(&before);
            report(
                VERSIONS_MONOTONE,
                phrase!("{0} held {1} = {2} and now holds {3}.", id, key, before, now),
            );
        }
        if has_dropped {
            let name = (id, key);
            if let Some(met) = met {
                bury(ghost, name.clone(), met);
            }
            ghost.held.remove(&name);
        }
    }
    let memory = cluster.node(id).map(|node| &node.disk);
    if memory.is_none_or(|memory| memory == cluster.disk(id)) {
        ghost.met.0.retain(|(other, _), _| *other != id);
    }
    for (key, version) in items {
        let name = (id, key.clone());
        if ghost.held.get(&name) == Some(version) {
            continue;
        }
        match (&version.content, ghost.buried.get(&name)) {
            (Content::Deleted { .. }, _) => bury(ghost, name.clone(), version.stamp),
            (Content::Value(_), Some(buried)) if version.stamp < *buried => report(
                DELETES_STAY,
                phrase!(
                    "{0} holds {1} = {2} again, though its delete, version {3}, is newer.",
                    id,
                    key,
                    words(version),
                    buried
                ),
            ),
            _ => {}
        }
        let compared = (key.clone(), version.stamp.compared(rules));
        let first = ghost.contents.entry(compared).or_insert_with(|| version.content.clone());
        if *first != version.content {
            // Without the tie-break, the first version may have the stamp of another node.
            let first = match first {
                Content::Value(value) => value.to_string(),
                Content::Deleted { .. } => "a death certificate".into(),
            };
            report(
                ONE_VALUE_PER_VERSION,
                phrase!(
                    "{0} holds {1} = {2}, and a version that is neither older nor newer had {1} = {3}.",
                    id,
                    key,
                    words(version),
                    first
                ),
            );
        }
        ghost.held.insert(name, version.clone());
    }
}

fn bury(ghost: &mut Ghost, name: (NodeId, Text), stamp: Stamp) {
    let buried = ghost.buried.entry(name).or_insert(stamp);
    *buried = stamp.max(*buried);
}

/// Checks that a node holds the version of a write that it has just acknowledged.
fn check_write(
    ghost: &Ghost,
    cluster: &Cluster<'_, Gossip>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    let Some(written) = &node.written else { return };
    let knew = ghost.held.get(&(id, written.key.clone()));
    let Some(knew) = knew.filter(|_| !cluster.replies().is_empty()) else { return };
    if written.stamp.compared(cluster.rules) < knew.stamp.compared(cluster.rules) {
        report(
            LATER_WRITE_WINS,
            phrase!(
                "{0} gives a write of {1} the version {2}, but it held version {3} already: the \
                 write is lost, and its client is told ok.",
                id,
                written.key,
                written.stamp,
                knew.stamp
            ),
        );
    }
}

/// Checks that different sets of items never have the same Merkle root.
fn check_tree(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Gossip>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) {
    let Some(root) = node.tree.get(usize::from(super::merkle::ROOT)) else { return };
    let items = hash_of(&node.disk.items);
    if *ghost.roots.entry(*root).or_insert(items) == items {
        return;
    }
    let is_other = |other: &NodeId| {
        cluster.node(*other).is_some_and(|other| {
            other.tree.get(usize::from(super::merkle::ROOT)) == Some(root)
                && other.disk.items != node.disk.items
        })
    };
    let whose = match cluster.ids().find(is_other) {
        Some(other) => phrase!("{0} holds other items under the same hash", other),
        None => phrase!("that hash has stood for other items before"),
    };
    report(
        EQUAL_HASHES_EQUAL_STATES,
        phrase!(
            "{0} shows the root hash {1}, but {2}: comparing hashes finds no difference.",
            id,
            super::message::hash_words(*root),
            whose
        ),
    );
}
