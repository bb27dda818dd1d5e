//! The state of a world under other names, for a search that takes states for one that differ in who is
//! who, or in which value is which ([`crate::protocol::symmetry`]).

use std::hash::{Hash, Hasher};
use std::slice;

use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Text;
use crate::protocol::Answer;
use crate::protocol::Opaque;
use crate::protocol::machine::{Machine, Renamer, Value};
use crate::protocol::symmetry::Renaming;
use crate::world::network::{Envelope, Payload};
use crate::world::node::NodeSlot;
use crate::world::{SplitWorld, World};
use stdx::fingerprint_table::FingerprintTable;
use stdx::stable_hash::{StableHasher, hash_of, hash_reading, scramble};

/// The parts of a state's sum under each renaming, by what was hashed for them.
pub(crate) type RenamedParts = FingerprintTable<Box<[u64]>>;

/// A sum under each renaming, to which part after part is added. What was hashed before is looked up.
pub(in crate::world) struct RenamedSums<'a> {
    pub sums: Vec<u64>,
    all: &'a [Renaming],
    known: &'a mut RenamedParts,
}

impl<'a> RenamedSums<'a> {
    /// Nothing yet.
    pub fn new(all: &'a [Renaming], known: &'a mut RenamedParts) -> Self {
        RenamedSums { sums: vec![0; all.len()], all, known }
    }

    /// Adds a part: by what it is known, and how it is hashed under a renaming.
    fn add(&mut self, key: u64, part: &dyn Fn(&Renaming) -> u64) {
        let parts = self.known.get_or_make(key, || self.all.iter().map(part).collect());
        for (sum, part) in self.sums.iter_mut().zip(parts) {
            *sum = sum.wrapping_add(*part);
        }
    }

    /// From now on all that was added is taken away.
    pub fn negate(&mut self) {
        self.sums.iter_mut().for_each(|sum| *sum = sum.wrapping_neg());
    }
}

impl World {
    /// True if its nodes are alike: for the protocol, and for links and clocks.
    pub(crate) fn has_symmetry(&self) -> bool {
        self.has_uniform_setup() && self.machine.are_alike(self.config.nodes, &self.config.settings)
    }

    /// True if a scenario has set disks, sites or the outcomes of choices, none of which can be renamed.
    pub(crate) fn has_presets(&self) -> bool {
        self.config.initial_disks().next().is_some()
            || !self.sites.is_empty()
            || self.nodes.iter().any(|slot| !slot.outcomes.is_empty())
    }

    /// True if links, clocks and clients treat all nodes alike.
    pub(crate) fn has_uniform_setup(&self) -> bool {
        let config = &self.config;
        let mut rates = self.nodes.iter().map(|slot| slot.clock.rate_permille());
        let first = rates.next();
        rates.all(|rate| Some(rate) == first)
            && config.links.is_empty()
            && !self.locates_clients()
            && config.network.duplicate_permille == 0
    }

    /// True if a written value is to its protocol like any other, and nothing in it, in its history or in
    /// what it began with tells of that value.
    pub(crate) fn is_like_others(&self, value: &Text) -> bool {
        // Nobody can write that.
        let other = Renaming::default().with_texts(&[(value.clone(), Text::from("\n"))]);
        let same = Renaming::default();
        let core = |names| self.core_sums(slice::from_ref(names), &mut FingerprintTable::default());
        let is_same =
            |envelope| self.renamed_hash(envelope, &same) == self.renamed_hash(envelope, &other);
        let records = self.history.records();
        self.machine.is_like_others(value, &self.config.settings)
            && self.config.initial_disks().all(|(_, disk)| !disk.contains(&**value))
            && hash_of(records) == hash_reading(records, other.texts())
            && self.network.in_flight().all(is_same)
            && core(&same) == core(&other)
    }

    /// [`World::core_sum`] under each renaming, without whom idle clients asked last.
    pub(crate) fn core_sums(&self, all: &[Renaming], known: &mut RenamedParts) -> Vec<u64> {
        let mut sums = RenamedSums::new(all, known);
        sums.add(self.rest_part(StableHasher::default()), &|names| self.renamed_rest(names));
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

    /// The clients that wait for an answer, each with the node that it has asked.
    fn contacts(&self) -> impl Iterator<Item = (u8, NodeId)> {
        let waiting = (0..).zip(self.clients.iter()).filter(|(_, state)| state.open.is_some());
        waiting.map(|(client, state)| (client, state.contact))
    }

    /// A node's part.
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

    /// The part of what the checkers remember.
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

    /// [`World::rest_part`] under other names.
    fn renamed_rest(&self, names: &Renaming) -> u64 {
        let hasher = StableHasher::reading(names.texts());
        // Nodes keep their names if a client is cut off: see `has_symmetry`.
        if !self.has_cuts() || self.network.has_client_cuts() {
            return self.rest_part(hasher);
        }
        let mut renamed = self.clone();
        let all = NodeSet::all(self.config.nodes);
        renamed.network.set_cut(all, all, false);
        for (sender, unreachable) in (0..).map(NodeId).zip(self.network.cuts()) {
            let sender = NodeSet::of(names.node(sender));
            renamed.network.set_cut(sender, names.set(*unreachable), true);
        }
        renamed.rest_part(hasher)
    }

    /// The hash of a message under other names.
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

/// A part of a design's world that is hashed by itself.
#[derive(Clone, Copy)]
pub(crate) enum Component {
    Node(NodeId),
    Ghost,
    /// Clients, cuts and rules.
    Rest,
}

impl SplitWorld {
    /// The nodes and the ghost variables, each after its part of [`World::core_sum`].
    pub(crate) fn components(&self) -> impl Iterator<Item = (u64, Component)> {
        let nodes = (0..self.config().nodes)
            .map(NodeId)
            .map(|id| (self.node_part(id), Component::Node(id)));
        nodes.chain([(self.checked.part(), Component::Ghost)])
    }

    /// The hash of a component under other names.
    pub(crate) fn renamed(
        &self,
        component: Component,
        renamer: &dyn Renamer,
        names: &Renaming,
    ) -> u64 {
        let world = &self.rest.world;
        match component {
            Component::Node(id) => {
                let slot = self.slot(id);
                world.node_part(
                    names.node(id),
                    slot,
                    slot.hash_renamed(world.machine, renamer, names),
                )
            }
            Component::Ghost => self.checked.variables.as_ref().map_or(0, |variables| {
                hash_with(names, |it| {
                    renamer.hash_renamed(Value::Ghost(&variables.values), names, it)
                })
            }),
            Component::Rest => {
                world.contacts().fold(world.renamed_rest(names), |hash, (client, node)| {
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
    /// [`Payload::hash`] under other names.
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
    /// [`NodeSlot::hash`] under other names.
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
