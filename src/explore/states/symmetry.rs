//! Symmetry reduction for built-in protocols: states that differ by a renaming of nodes or
//! [values](super::values) get one fingerprint. Designs use [`super::orbits`].
//!
//! A state has a sum under each [renaming](crate::protocol::symmetry). The renamings form a group, so the
//! least sum is canonical. The base state, each message and the budget are hashed once for each renaming, and
//! a successor's sums take only additions. No state is ever renamed, so a counterexample is an ordinary run.
//!
//! Only Raft has symmetric nodes. The other protocols break ties by name, order their nodes or have fixed
//! roles. The models of specifications use no symmetry, so that their counts match the published ones.

use std::ops::Deref;
use std::sync::Arc;

use super::values::{Values, value_renamings};
use crate::explore::request::history_sum;
use crate::explore::request::{Goal, Plan};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::ids::Endpoint;
use crate::protocol::symmetry::{Renaming, renamings};
use crate::world::{Envelope, GhostState, HandlerResult, RenamedParts, SplitWorld, World};
use stdx::stable_hash::{hash_of, scramble};

/// The largest symmetry group that is used: the 24 permutations of four nodes.
pub(super) const RENAMINGS_MAX: usize = 24;

/// A hash under each symmetry permutation. Unused entries are zero.
#[derive(Clone, Copy)]
pub(super) struct Sums(pub [u64; RENAMINGS_MAX]);

/// The symmetry group of a search.
pub(super) struct Renamings {
    /// Every combination of a value permutation and a node permutation, grouped by the value permutation;
    /// empty if the symmetry group is trivial.
    names: Vec<Renaming>,
    /// The number of node permutations.
    orders: usize,
    values: Vec<Values>,
    /// True if the node that an idle client last contacted is part of the state's hash.
    hashes_idle_contacts: bool,
    /// The initial world, kept for its protocol, which hashes renamed messages.
    origin: World,
}

/// A message in flight, with its hash under each symmetry permutation.
#[derive(Clone)]
pub(super) struct InFlight {
    /// The hash and the link are copied from the envelope, to save an indirection.
    pub hash: u64,
    pub from: Endpoint,
    pub is_ordered: bool,
    /// True if the counter abstraction lets this message stand for one copy or more.
    pub is_summary: bool,
    pub to: Endpoint,
    pub parts: SymmetryHashes,
    /// A hash of those fields of the message that user-defined properties can read.
    pub projection: u64,
    pub envelope: Arc<Envelope>,
}

impl Renamings {
    /// The permutations of nodes and values that preserve the initial world and the search's settings.
    pub fn new(origin: &World, plan: &Plan) -> Self {
        // A client retries at the next node in cyclic order, and only rotations preserve that order.
        let is_ring = plan.budget.of(BudgetedEvent::Retry) > 0;
        let names_nodes = plan.goal.iter().any(|goal| matches!(goal, Goal::Expect(_)));
        let is_tried = plan.reductions.symmetry
            && !names_nodes
            && plan.acts.is_empty()
            // The liveness check repairs faults in an order that depends on node ids.
            && !plan.properties.look_ahead()
            && plan.budget.of(BudgetedEvent::Command) == 0
            && !origin.keeps_order()
            && origin.has_symmetry();
        let mut nodes = vec![Renaming::default()];
        if is_tried {
            nodes = renamings(origin.config().nodes, is_ring);
            nodes.truncate(if nodes.len() > RENAMINGS_MAX { 1 } else { RENAMINGS_MAX });
        }
        let mut values = value_renamings(origin, plan);
        let orders = nodes.len();
        if orders * values.len() > RENAMINGS_MAX {
            values.truncate(1);
        }
        let of_values = |values: &Values| {
            let texts = values.texts.clone();
            nodes.iter().map(move |names| names.with_texts(&texts)).collect::<Vec<_>>()
        };
        let mut names: Vec<Renaming> = values.iter().flat_map(of_values).collect();
        if names.len() == 1 {
            names.clear();
        }
        let hashes_idle_contacts = !plan.reductions.clients;
        Renamings { names, orders, values, hashes_idle_contacts, origin: origin.clone() }
    }

    /// The hash of a message-free world under each symmetry permutation. It covers the client history from
    /// step `history_since` on, if set.
    pub fn base_sums(
        &self,
        world: &World,
        history_since: Option<u64>,
        known: &mut RenamedParts,
    ) -> Vec<u64> {
        let mut sums = match self.names.is_empty() {
            true => vec![world.core_sum(self.hashes_idle_contacts)],
            false => world.core_sums(&self.names, known),
        };
        if let Some(since) = history_since {
            // A history contains no node ids, so only the renaming of values changes its hash.
            for (sums, values) in sums.chunks_mut(self.orders).zip(&self.values) {
                let seen = history_sum(world, since, &values.texts);
                sums.iter_mut().for_each(|sum| *sum = sum.wrapping_add(seen));
            }
        }
        sums
    }

    /// The hash of the remaining budget and of the once-only events used, under each symmetry permutation.
    pub fn budget(&self, left: &Budget, called: u32) -> Sums {
        let mut sums = Sums::ZERO;
        for (parts, values) in sums.0.chunks_mut(self.orders).zip(&self.values) {
            parts.fill(hash_of(&(left, values.called(called))));
        }
        sums
    }

    /// The amount that a handler's changes to nodes add to a world's hash, under each symmetry permutation.
    pub fn node_change(
        &self,
        world: &SplitWorld,
        result: &HandlerResult,
        known: &mut RenamedParts,
    ) -> SymmetryHashes {
        match self.names.is_empty() {
            true => SymmetryHashes::One(world.node_change(result)),
            false => SymmetryHashes::Many(world.node_changes(result, &self.names, known).into()),
        }
    }

    /// The amount that replacing the ghost state adds to a world's hash, under each symmetry permutation.
    pub fn ghost_change(
        &self,
        world: &SplitWorld,
        ghost_state: &GhostState,
        known: &mut RenamedParts,
    ) -> SymmetryHashes {
        match self.names.is_empty() {
            true => SymmetryHashes::One(world.ghost_change(ghost_state)),
            false => {
                SymmetryHashes::Many(world.ghost_changes(ghost_state, &self.names, known).into())
            }
        }
    }

    /// Wraps a message with its hash under each symmetry permutation.
    pub fn in_flight(&self, envelope: Arc<Envelope>) -> InFlight {
        let part = |names| scramble(self.origin.renamed_hash(&envelope, names));
        let parts = match self.names.is_empty() {
            true => SymmetryHashes::One(scramble(envelope.hash)),
            false => SymmetryHashes::Many(self.names.iter().map(part).collect()),
        };
        InFlight {
            is_summary: false,
            hash: envelope.hash,
            to: envelope.to,
            from: envelope.from,
            is_ordered: self.origin.is_ordered(&envelope),
            parts,
            projection: self.origin.message_projection(&envelope),
            envelope,
        }
    }
}

impl Sums {
    pub const ZERO: Self = Sums([0; RENAMINGS_MAX]);

    pub fn add(&mut self, parts: &[u64]) {
        for (sum, part) in self.0.iter_mut().zip(parts) {
            *sum = sum.wrapping_add(*part);
        }
    }

    pub fn subtract(&mut self, parts: &[u64]) {
        for (sum, part) in self.0.iter_mut().zip(parts) {
            *sum = sum.wrapping_sub(*part);
        }
    }

    /// Adds `parts` to the hashes entry by entry, and returns the least result, which is the canonical hash.
    pub fn least_with(&self, parts: &[u64]) -> u64 {
        let sums = self.0.iter().zip(parts).map(|(sum, part)| sum.wrapping_add(*part));
        sums.min().unwrap_or_default()
    }
}

/// A hash under each symmetry permutation.
#[derive(Clone)]
pub(super) enum SymmetryHashes {
    /// Without symmetry there is a single hash, which needs no allocation.
    One(u64),
    Many(Box<[u64]>),
}

impl SymmetryHashes {
    pub fn add(&mut self, parts: &[u64]) {
        let sums = match self {
            SymmetryHashes::One(sum) => std::slice::from_mut(sum),
            SymmetryHashes::Many(sums) => sums,
        };
        sums.iter_mut().zip(parts).for_each(|(sum, part)| *sum = sum.wrapping_add(*part));
    }
}

impl From<&[u64]> for SymmetryHashes {
    fn from(parts: &[u64]) -> Self {
        match parts {
            [part] => SymmetryHashes::One(*part),
            _ => SymmetryHashes::Many(parts.into()),
        }
    }
}

impl Deref for SymmetryHashes {
    type Target = [u64];

    fn deref(&self) -> &[u64] {
        match self {
            SymmetryHashes::One(part) => std::slice::from_ref(part),
            SymmetryHashes::Many(parts) => parts,
        }
    }
}
