//! The transitions of actions, cached by the parts of the node that each branch reads.
//!
//! Every action is tried in every state, with every outcome of its choices. Most branches read a few fields
//! and find their guard false. A cache by the whole node would run them again for each change elsewhere.
//!
//! Each action has a decision tree, which grows by a path whenever the interpreter runs a branch. A vertex is
//! stored under the hash of the answers that lead to it.
//!
//! An action on `everyone` is keyed by the whole state of each node that it reads, so its cached transition
//! is reused unchanged.

use std::sync::Arc;

use language::{Cells, Location, Patch, Read};

use super::branch::Branches;
use super::effect::LocalTransition;
use super::local_cache::Call;
use crate::model::command::OUTCOMES_MAX;
use crate::model::ids::NodeId;
use crate::world::KnownNodes;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// With more vertices, the trees are dropped.
const VERTICES_MAX: usize = 400_000;
/// An action is no longer cached once it has had so many more misses than hits.
const DEFICIT_MAX: i64 = 32_768;

enum Vertex {
    /// Has a child for each content of a cell.
    Cell(Location),
    /// Has a child for each state of another node.
    Node(NodeId),
    /// Has a child for each of so many outcomes.
    Choice(u16),
    /// The branch does nothing.
    Disabled,
    /// The branch writes some cells of its node.
    Patched(Box<Leaf>),
    /// The branch of an action on `everyone`.
    Shared(Arc<LocalTransition>),
}

struct Leaf {
    /// The transition in the state in which the branch ran.
    local: LocalTransition,
    patch: Patch,
    /// The key of the node after the branch, without its fields.
    key: u64,
}

#[derive(Default)]
pub(super) struct ActionCache {
    vertices: FingerprintTable<Vertex>,
    /// The misses minus the hits of each action.
    deficits: Vec<i64>,
    cells: Cells,
    /// The outcomes on the path to the present vertex.
    outcomes: Vec<(NodeId, u16)>,
    /// For each choice on that path, its vertex and its number of outcomes.
    choices: Vec<(u64, u16)>,
}

fn child(parent: u64, answer: u64) -> u64 {
    scramble(parent.wrapping_add(answer))
}

impl ActionCache {
    /// The enabled branches of an action; `None` if the caller must run them all.
    pub fn branches(
        &mut self,
        call: &Call<'_>,
        action: usize,
        nodes: &mut KnownNodes,
    ) -> Option<Vec<Arc<LocalTransition>>> {
        let (world, (node, event)) = (&call.base.split, call.stimulus.identity()?);
        self.deficits.resize(self.deficits.len().max(action + 1), 0);
        if self.deficits[action] > DEFICIT_MAX {
            return None;
        }
        if self.vertices.len() > VERTICES_MAX {
            self.vertices.clear();
        }
        // The trees try every outcome of a choice, which is wrong if the scenario has fixed one.
        if world.outcomes_set(node) > 0 {
            return None;
        }
        let (root, unchanged) = if call.is_shared {
            (call.key, None)
        } else {
            self.cells.load(world.config().code()?.program(), world.patchable_fields(node)?);
            let unchanged = self.cells.hash_after(&Patch::default())?;
            (child(world.key_without_fields(node), event), Some(unchanged))
        };
        let (mut enabled, mut key, mut count) = (Vec::new(), root, 0);
        self.outcomes.clear();
        self.choices.clear();
        while count < OUTCOMES_MAX {
            match self.vertices.get(key) {
                None => {
                    // The leaf will count as a hit.
                    self.deficits[action] += 2;
                    self.learn(call, root, nodes)?;
                    self.vertices.get(key)?;
                    continue;
                }
                Some(Vertex::Node(other)) => {
                    key = child(key, world.handling_key(*other));
                    continue;
                }
                Some(Vertex::Cell(location)) => {
                    key = child(key, self.cells.read(*location));
                    continue;
                }
                Some(Vertex::Choice(outcomes)) => {
                    self.choices.push((key, *outcomes));
                    self.outcomes.push((node, 0));
                    key = child(key, 0);
                    continue;
                }
                Some(Vertex::Disabled) => {}
                Some(Vertex::Shared(local)) => enabled.push(Arc::clone(local)),
                Some(Vertex::Patched(leaf)) => {
                    let local = leaf.apply(call, &mut self.cells, unchanged?, nodes)?;
                    enabled.extend(call.if_enabled(local).map(Arc::new));
                }
            }
            count += 1;
            self.deficits[action] -= 1;
            match self.backtrack() {
                Some(next) => key = next,
                None => return Some(enabled),
            }
        }
        None
    }

    /// The vertex after the next outcome of the last choice that has one.
    fn backtrack(&mut self) -> Option<u64> {
        loop {
            let (&(key, count), (_, outcome)) = (self.choices.last()?, self.outcomes.last_mut()?);
            *outcome += 1;
            if *outcome < count {
                return Some(child(key, (*outcome).into()));
            }
            self.choices.pop();
            self.outcomes.pop();
        }
    }

    /// Runs the first branch that begins with the present outcomes, and adds its path to the tree.
    fn learn(&mut self, call: &Call<'_>, root: u64, nodes: &mut KnownNodes) -> Option<()> {
        let (local, record) = call.run(&self.outcomes, true, &mut Branches::new(), nodes)?;
        let record = Arc::unwrap_or_clone(record?);
        let world = &call.base.split;
        let has_failed = !call.is_shared && !world.is_patchable(&local.handled);
        let footprint = record.footprint.filter(|_| !record.has_large_choice && !has_failed)?;
        let (mut key, mut choices) = (root, record.choices.iter());
        for read in footprint.reads {
            let (vertex, answer) = match read {
                // The root's key already includes the whole state of the action's own node.
                Read::Cell(_) if call.is_shared => continue,
                Read::Cell(location) => (Vertex::Cell(location), self.cells.read(location)),
                Read::Node(other) => {
                    (Vertex::Node(NodeId(other)), world.handling_key(NodeId(other)))
                }
                Read::Choice => {
                    choices.next().map(|it| (Vertex::Choice(it.count), it.outcome.into()))?
                }
                _ => return None,
            };
            self.vertices.insert(key, vertex);
            key = child(key, answer);
        }
        let leaf = if call.is_shared {
            call.if_enabled(local).map(|local| Vertex::Shared(Arc::new(local)))
        } else {
            // Keep every branch that writes: a swap of two lists has no effect while they are equal, but
            // the same patch also applies to states in which they differ.
            let patch = footprint.patch;
            let local = if patch.is_empty() { call.if_enabled(local) } else { Some(local) };
            local.map(|local| {
                let key = world.result_key_without_fields(&local.handled);
                Vertex::Patched(Box::new(Leaf { local, patch, key }))
            })
        };
        self.vertices.insert(key, leaf.unwrap_or(Vertex::Disabled));
        Some(())
    }
}

impl Leaf {
    /// The transition at a node that has these cells, whose hash is `unchanged`.
    fn apply(
        &self,
        call: &Call<'_>,
        cells: &mut Cells,
        unchanged: u64,
        nodes: &mut KnownNodes,
    ) -> Option<LocalTransition> {
        let (world, LocalTransition { handled, branch, sent, .. }) =
            (&call.base.split, &self.local);
        let handled = match cells.hash_after(&self.patch)? {
            // As in a handler, such a node keeps its sharing.
            hash if hash == unchanged => {
                let fields = || world.patchable_fields(handled.node).cloned();
                world.with_fields(handled, child(self.key, call.key), fields, nodes)
            }
            hash => {
                let fields = || cells.patched(&self.patch);
                world.with_fields(handled, child(self.key, hash), fields, nodes)
            }
        }?;
        Some(call.local(handled, branch.clone(), Arc::clone(sent)))
    }
}
