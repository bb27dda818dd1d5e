//! Hashes of a world under a renaming: a permutation of nodes or values ([`crate::protocol::symmetry`]).
//! Symmetry reduction uses the least of a state's renamed hashes as its fingerprint.

use std::hash::{Hash, Hasher};
use std::slice;

use crate::model::ids::{EndpointSet, NodeId, NodeSet};
use crate::model::operation::Text;
use crate::protocol::machine::{Machine, Renamer, Value};
use crate::protocol::symmetry::Renaming;
use crate::protocol::{Answer, Opaque};
use crate::world::network::{Envelope, Payload};
use crate::world::node::NodeSlot;
use crate::world::{SplitWorld, World};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{StableHasher, hash_of, hash_reading, scramble};

/// Maps the hash of one part of a state, such as a node, to its hashes under each symmetry permutation. A
/// search always uses the same permutations, so entries stay valid.
pub(crate) type RenamedParts = FingerprintTable<Box<[u64]>>;

/// A state's hash under every symmetry permutation, built up by adding the hashes of its parts.
pub(in crate::world) struct RenamedSums<'a> {
    pub sums: Vec<u64>,
    all: &'a [Renaming],
    known: &'a mut RenamedParts,
}

impl<'a> RenamedSums<'a> {
    pub fn new(all: &'a [Renaming], known: &'a mut RenamedParts) -> Self {
        RenamedSums { sums: vec![0; all.len()], all, known }
    }

    /// Adds one part of the state, such as a node, to the hash under each symmetry permutation. `part` hashes
    /// it under one permutation, and is called only if `key` is not cached.
    fn add(&mut self, key: u64, part: &dyn Fn(&Renaming) -> u64) {
        let parts = self.known.get_or_make(key, || self.all.iter().map(part).collect());
        for (sum, part) in self.sums.iter_mut().zip(parts) {
            *sum = sum.wrapping_add(*part);
        }
    }

    /// Negates the hashes added so far, so that adding a successor's parts gives the change of the hash.
    pub fn negate(&mut self) {
        self.sums.iter_mut().for_each(|sum| *sum = sum.wrapping_neg());
    }
}

impl World {
    /// True if the nodes are interchangeable, both in the protocol and in the links and clocks.
    pub(crate) fn has_symmetry(&self) -> bool {
        self.has_uniform_setup() && self.machine.are_alike(self.config.nodes, &self.config.settings)
    }

    /// True if the scenario gives nodes initial disk contents, locations (*sites*, such as data centres) or
    /// fixed outcomes of choices. Symmetry reduction cannot permute those.
    pub(crate) fn has_presets(&self) -> bool {
        !self.config.disks.is_empty()
            || !self.sites().is_empty()
            || self.nodes.iter().any(|slot| !slot.outcomes.is_empty())
    }

    /// True if no link, clock rate or client location distinguishes one node from another.
    pub(crate) fn has_uniform_setup(&self) -> bool {
        let config = &self.config;
        let mut rates = self.nodes.iter().map(|slot| slot.clock.rate_permille());
        let first = rates.next();
        rates.all(|rate| Some(rate) == first)
            && config.links.is_empty()
            && !self.locates_clients()
            && config.network.duplicate_permille == 0
    }

    /// True if symmetry reduction may rename this value: the protocol gives it no special meaning, and it
    /// occurs nowhere in this world, its history or its initial disks.
    pub(crate) fn is_like_others(&self, value: &Text) -> bool {
        // No operation can write a newline, so renaming to one changes every hash that contains the value.
        let other = Renaming::default().with_texts(&[(value.clone(), Text::from("\n"))]);
        let same = Renaming::default();
        let core = |names| self.core_sums(slice::from_ref(names), &mut FingerprintTable::default());
        let is_same =
            |envelope| self.renamed_hash(envelope, &same) == self.renamed_hash(envelope, &other);
        let records = self.history.records();
        self.machine.is_like_others(value, &self.config.settings)
            && self.config.disks.values().all(|disk| !disk.contains(&**value))
            && hash_of(records) == hash_reading(records, other.texts())
            && self.network.in_flight().all(is_same)
            && core(&same) == core(&other)
    }

    /// The hash of the world without its messages, under each symmetry permutation in `all`. It omits which
    /// node an idle client last contacted.
    pub(crate) fn core_sums(&self, all: &[Renaming], known: &mut RenamedParts) -> Vec<u64> {
        let mut sums = RenamedSums::new(all, known);
        sums.add(self.remainder_part(StableHasher::default()), &|names| {
            self.renamed_remainder(names)
        });
        for (id, slot) in (0..).map(NodeId).zip(&self.nodes) {
            self.renamed_node(id, slot, &mut sums);
        }
        self.renamed_ghost((&self.ghost, self.ghost_hash()), &mut sums);
        for (client, node) in self.contacts() {
            let contact = |node: NodeId| scramble(hash_of(&(client, node)));
            sums.add(contact(node), &|names| contact(names.node(node)));
        }
        sums.sums
    }

    /// The clients with an open operation, each with the node that it contacted.
    fn contacts(&self) -> impl Iterator<Item = (u8, NodeId)> {
        let waiting = (0..).zip(self.clients.iter()).filter(|(_, state)| state.open.is_some());
        waiting.map(|(client, state)| (client, state.contact))
    }

    /// Adds a node's hash to the state's hash, under each symmetry permutation.
    pub(in crate::world) fn renamed_node(
        &self,
        id: NodeId,
        slot: &NodeSlot,
        sums: &mut RenamedSums<'_>,
    ) {
        let machine = self.machine;
        sums.add(self.node_part(id, slot, slot.hash(machine)), &|names| {
            self.node_part(names.node(id), slot, slot.hash_renamed(machine, machine, names))
        });
    }

    /// Adds the ghost state's hash to the state's hash, under each symmetry permutation.
    pub(in crate::world) fn renamed_ghost(
        &self,
        (ghost, hash): (&Opaque, u64),
        sums: &mut RenamedSums<'_>,
    ) {
        sums.add(hash, &|names| {
            scramble(hash_with(names, |hasher| {
                self.machine.hash_renamed(Value::Ghost(ghost), names, hasher);
            }))
        });
    }

    /// The hash of clients, violations, time, rules and network faults, with nodes and values permuted.
    fn renamed_remainder(&self, names: &Renaming) -> u64 {
        let hasher = StableHasher::reading(names.texts());
        // Only cut links name nodes here. If a client is cut off, nodes are never permuted (`has_symmetry`).
        if !self.has_cuts() || self.network.has_client_cuts() {
            return self.remainder_part(hasher);
        }
        let mut renamed = self.clone();
        let all = NodeSet::all(self.config.nodes).into();
        renamed.network.set_cut(all, all, false);
        for (sender, unreachable) in (0..).map(NodeId).zip(self.network.cuts()) {
            let sender = EndpointSet::of(names.node(sender));
            renamed.network.set_cut(sender, names.set(unreachable.nodes()).into(), true);
        }
        renamed.remainder_part(hasher)
    }

    /// The hash of a message, with node ids and values permuted by `names`.
    pub(crate) fn renamed_hash(&self, envelope: &Envelope, names: &Renaming) -> u64 {
        self.renamed_message(envelope, self.machine, names)
    }

    pub(crate) fn renamed_message(
        &self,
        envelope: &Envelope,
        renamer: &dyn Renamer,
        names: &Renaming,
    ) -> u64 {
        hash_with(names, |hasher| {
            (names.endpoint(envelope.from), names.endpoint(envelope.to)).hash(hasher);
            envelope.payload.hash_renamed(self.machine, renamer, names, hasher);
        })
    }
}

/// A part of a world that is hashed separately for the symmetry reduction of user-defined models.
#[derive(Clone, Copy)]
pub(crate) enum Component {
    Node(NodeId),
    Ghost,
    /// Everything but nodes and ghost variables, such as clients, cut links and the time.
    Remainder,
}

impl SplitWorld {
    /// Each node and the ghost state, with the amount that it adds to the world's hash.
    pub(crate) fn components(&self) -> impl Iterator<Item = (u64, Component)> {
        let nodes = (0..self.config().nodes)
            .map(NodeId)
            .map(|id| (self.node_part(id), Component::Node(id)));
        nodes.chain([(self.ghost_state.part(), Component::Ghost)])
    }

    /// The hash of one part of the world (a node, the ghost variables or the rest), permuted by `names`.
    pub(crate) fn renamed(
        &self,
        component: Component,
        renamer: &dyn Renamer,
        names: &Renaming,
    ) -> u64 {
        let world = &self.remainder.world;
        match component {
            Component::Node(id) => {
                let slot = self.slot(id);
                world.node_part(
                    names.node(id),
                    slot,
                    slot.hash_renamed(world.machine, renamer, names),
                )
            }
            Component::Ghost => self.ghost_state.variables.as_ref().map_or(0, |variables| {
                hash_with(names, |it| {
                    renamer.hash_renamed(Value::Ghost(&variables.values), names, it)
                })
            }),
            Component::Remainder => {
                world.contacts().fold(world.renamed_remainder(names), |hash, (client, node)| {
                    hash_of(&(hash, client, names.node(node)))
                })
            }
        }
    }
}

fn hash_with(names: &Renaming, write: impl FnOnce(&mut StableHasher)) -> u64 {
    let mut hasher = StableHasher::reading(names.texts());
    write(&mut hasher);
    hasher.finish()
}

impl Payload {
    /// Hashes a message's content, with node ids and values permuted by `names`.
    fn hash_renamed(
        &self,
        machine: &dyn Machine,
        renamer: &dyn Renamer,
        names: &Renaming,
        hasher: &mut StableHasher,
    ) {
        match self {
            Payload::Protocol(message) => {
                0_isize.hash(hasher);
                renamer.hash_renamed(Value::Message(message), names, hasher);
            }
            Payload::Reply(reply) => {
                let mut reply = reply.clone();
                if let Answer::Redirect(Some(hint)) = &mut reply.answer {
                    *hint = names.node(*hint);
                }
                Payload::Reply(reply).hash(machine, hasher);
            }
            Payload::Request(_) | Payload::RepeatedRequest(_) => self.hash(machine, hasher),
        }
    }
}

impl NodeSlot {
    /// The hash of a node's state, disk, timers and withheld messages, with node ids and values permuted.
    fn hash_renamed(&self, machine: &dyn Machine, renamer: &dyn Renamer, names: &Renaming) -> u64 {
        hash_with(names, |hasher| {
            let timers: u64 = self.timers.iter().map(|armed| 1 << armed.timer.0).sum();
            (self.status, timers, self.node.is_some(), self.disk.is_some()).hash(hasher);
            self.rules_off.hash(hasher);
            self.outcomes.iter().for_each(|outcome| hasher.write_u16(*outcome));
            if let Some(node) = &self.node {
                renamer.hash_renamed(Value::Node(node), names, hasher);
            }
            if let Some(disk) = &self.disk {
                renamer.hash_renamed(Value::Disk(disk), names, hasher);
            }
            self.withheld.len().hash(hasher);
            for (to, payload) in &self.withheld {
                names.endpoint(*to).hash(hasher);
                payload.hash_renamed(machine, renamer, names, hasher);
            }
        })
    }
}
