//! The action cache: the transitions of `action_` functions, by the parts of the node that each branch reads.
//!
//! Every action is tried in every state, with every outcome of its choices. Most branches read a few fields
//! and find their guard false. The [handler cache](super::local_cache) is keyed by the whole node, so it
//! would run them again whenever an unrelated field changes.
//!
//! - **Key:** a path in the action's decision tree. The root covers the action and all its inputs except the
//!   node's fields. Each edge is the content of one *cell* (a field or an object) that the branch read, or
//!   the outcome of one choice. A vertex is stored under the hash of its path.
//! - **Value:** at an inner vertex, what the branch reads next. At a leaf, the branch's writes as a patch,
//!   with its messages and timer changes, or else the fact that the branch is disabled.
//! - **Why equal keys give equal results:** the interpreter is deterministic and logs the first access to
//!   each cell, including cells that it writes. At a node that agrees on the reads so far, it would read the
//!   same cell next, and in the end make the same writes.
//!
//! On a miss the interpreter runs the branch, which adds one path. For `if my.a == 0: my.b = my.c`:
//!
//! ```text
//! read a ─┬─ 1 ─ disabled
//!         └─ 0 ─ read c ─ 5 ─ read b ─ 0 ─ patch: b = 5
//! ```
//!
//! For an action on `everyone`, the root covers the whole acting node, and an edge the whole of another node
//! that the branch read. So its cached transition is reused without patching.

use std::sync::Arc;

use language::{Cells, Location, Patch, Read};

use super::branch::Branches;
use super::effect::LocalTransition;
use super::local_cache::Call;
use crate::model::action::OUTCOMES_MAX;
use crate::model::ids::NodeId;
use crate::world::InternedNodes;
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::scramble;

/// The most vertices in the cached decision trees of all actions. Beyond it, all trees are cleared.
const VERTICES_MAX: usize = 400_000;
/// An action is no longer cached once its misses exceed its hits by this number.
const DEFICIT_MAX: i64 = 32_768;

enum Vertex {
    /// The action reads this field or object of its node next. There is a child for each content seen so far.
    Cell(Location),
    /// The action reads this other node next. There is a child for each state of it seen so far.
    Node(NodeId),
    /// The branch makes a choice with this number of outcomes. There is a child for each.
    Choice(u16),
    /// A leaf of the decision tree: on this path the action has no effect.
    Disabled,
    /// A leaf of the decision tree: the action's writes, valid for any node whose reads lead here.
    Patched(Box<Leaf>),
    /// A leaf of the decision tree: the complete transition of an action that can access all nodes.
    Shared(Arc<LocalTransition>),
}

struct Leaf {
    /// The transition as it was recorded, in the state in which the interpreter ran the action.
    local: LocalTransition,
    patch: Patch,
    /// A hash of the node after the action, except the variables of its user-defined code.
    key: u64,
}

#[derive(Default)]
pub(super) struct ActionCache {
    vertices: FingerprintTable<Vertex>,
    /// For each user-defined action, its cache misses minus its hits.
    deficits: Vec<i64>,
    cells: Cells,
    /// The outcomes of the action's choices on the path to the current vertex of its decision tree.
    outcomes: Vec<(NodeId, u16)>,
    /// For each choice on the current path, the key of its vertex and its number of outcomes.
    choices: Vec<(u64, u16)>,
}

fn child(parent: u64, answer: u64) -> u64 {
    scramble(parent.wrapping_add(answer))
}

impl ActionCache {
    /// The transitions of a user-defined action, one for each combination of choices that has an effect.
    /// `None` if the cache does not apply and the caller must run the action.
    pub fn branches(
        &mut self,
        call: &Call<'_>,
        action: usize,
        nodes: &mut InternedNodes,
    ) -> Option<Vec<Arc<LocalTransition>>> {
        let (world, (node, event)) = (&call.base.split, call.node_event.key()?);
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
                    // Count the miss twice: reaching the new leaf below subtracts one, as for a hit.
                    self.deficits[action] += 2;
                    self.learn(call, root, nodes)?;
                    self.vertices.get(key)?;
                    continue;
                }
                Some(Vertex::Node(other)) => {
                    key = child(key, world.handler_key(*other));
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

    /// Advances the last choice that has an untried outcome, and returns the key of the tree vertex that it
    /// leads to; `None` if all have been tried.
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

    /// After a cache miss, runs the action once with the current outcomes of its choices, and adds what it
    /// read and wrote to its decision tree as a path.
    fn learn(&mut self, call: &Call<'_>, root: u64, nodes: &mut InternedNodes) -> Option<()> {
        let (local, record) = call.run(&self.outcomes, true, &mut Branches::new(), nodes)?;
        let record = Arc::unwrap_or_clone(record?);
        let world = &call.base.split;
        let has_failed = !call.is_shared && !world.is_patchable(&local.result);
        let footprint = record.footprint.filter(|_| !record.has_large_choice && !has_failed)?;
        let (mut key, mut choices) = (root, record.choices.iter());
        for read in footprint.reads {
            let (vertex, answer) = match read {
                // For an action that can access all nodes, the root's key already covers its own node.
                Read::Cell(_) if call.is_shared => continue,
                Read::Cell(location) => (Vertex::Cell(location), self.cells.read(location)),
                Read::Node(other) => {
                    (Vertex::Node(NodeId(other)), world.handler_key(NodeId(other)))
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
            // Cache writes even if they change nothing here: a swap of two equal lists has no effect, but the
            // same writes also apply to states in which the lists differ.
            let patch = footprint.patch;
            let local = if patch.is_empty() { call.if_enabled(local) } else { Some(local) };
            local.map(|local| {
                let key = world.result_key_without_fields(&local.result);
                Vertex::Patched(Box::new(Leaf { local, patch, key }))
            })
        };
        self.vertices.insert(key, leaf.unwrap_or(Vertex::Disabled));
        Some(())
    }
}

impl Leaf {
    /// Applies the cached writes to the node whose fields are loaded in `cells`. `unchanged` is the hash of
    /// those fields without any writes.
    fn apply(
        &self,
        call: &Call<'_>,
        cells: &mut Cells,
        unchanged: u64,
        nodes: &mut InternedNodes,
    ) -> Option<LocalTransition> {
        let (world, LocalTransition { result, branch, sent, .. }) = (&call.base.split, &self.local);
        let result = match cells.hash_after(&self.patch)? {
            // The interpreter leaves an unchanged node as it is, without unsharing its objects. Do the same.
            hash if hash == unchanged => {
                let fields = || world.patchable_fields(result.node).cloned();
                world.with_fields(result, child(self.key, call.key), fields, nodes)
            }
            hash => {
                let fields = || cells.patched(&self.patch);
                world.with_fields(result, child(self.key, hash), fields, nodes)
            }
        }?;
        Some(call.local(result, branch.clone(), Arc::clone(sent)))
    }
}
