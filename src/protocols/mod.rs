//! The protocols. Each is one module; the registry is the one list of them.

pub mod abd;
mod arrows;
pub mod bank;
mod clients;
mod copies;
pub mod gossip;
mod interned;
pub mod multi_paxos;
mod parts;
pub mod paxos;
pub mod paxos_commit;
pub mod primary_backup;
pub mod python;
pub mod quorum;
pub mod raft;
mod role_names;
pub mod shared_memory;
pub mod sql;
pub mod store;
pub mod three_phase_commit;
pub mod total_order;
pub mod two_phase_commit;
pub mod wasm;
mod wording;

use std::marker::PhantomData;

use crate::lazy_modules;
use crate::protocol::machine::{Machine, Typed};
use crate::protocol::wording::{NodeStep, Wording};
use crate::protocol::{Definition, Descriptor, Fault, Protocol, Source};
use crate::world::{Config, SetupError, World};
use stdx::{Phrase, Say};

/// A protocol by name.
#[derive(Clone, Copy)]
pub struct Entry {
    id: &'static str,
    /// A function rather than the descriptor itself: its words come with the protocol's code.
    descriptor: fn() -> &'static Descriptor,
    machine: &'static dyn Machine,
}

impl Entry {
    /// The protocol's name in scenarios, the descriptor's `id`.
    pub fn id(&self) -> &'static str {
        self.id
    }

    /// The protocol's description. Its code must be there; natively it always is, and in the page
    /// whoever makes a scenario asks [`Entry::ready`] before.
    pub fn descriptor(&self) -> &'static Descriptor {
        (self.descriptor)()
    }

    /// True if its handlers make random choices in this configuration.
    pub(crate) fn is_randomised(&self, config: &Config) -> bool {
        config.definition.as_ref().is_some_and(|definition| definition.is_randomised)
            || self.machine.is_randomised(config.nodes, &config.settings)
    }

    /// The entry that runs this configuration: this one, unless the configuration brings a native protocol.
    pub(crate) fn for_config(self, config: &Config) -> Entry {
        let native = config.definition.as_ref().and_then(Definition::machine);
        Entry { machine: native.unwrap_or(self.machine), ..self }
    }

    /// Makes sure that the protocol's code is there.
    ///
    /// # Errors
    /// It is not; what is missing has been noted.
    pub fn ready(&self) -> Result<(), SetupError> {
        if self.is_loaded() { Ok(()) } else { Err(SetupError::NotLoaded(self.id)) }
    }

    /// Makes a world.
    ///
    /// # Errors
    /// A configuration that cannot run, or an initial disk that cannot be read.
    pub fn world(&self, mut config: Config) -> Result<World, SetupError> {
        self.ready()?;
        if config.definition.is_none() {
            config.definition = self.usual();
        }
        let descriptor =
            config.definition.as_ref().map_or_else(|| self.descriptor(), Definition::descriptor);
        World::new(descriptor, self.machine, config)
    }

    /// Reads a text that defines a protocol; `None` where this one is defined in code.
    pub fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        self.machine.define(source)
    }

    /// The text of a scenario that brings none, where texts define this protocol.
    pub(crate) fn usual(&self) -> Option<Definition> {
        self.define(Source::Usual)?.ok()
    }

    /// Checks a configuration without starting its nodes.
    ///
    /// # Errors
    /// As [`Entry::world`].
    pub(crate) fn check(&self, config: &Config) -> Result<(), SetupError> {
        self.ready()?;
        World::disks(self.machine, config).map(drop)
    }

    fn is_loaded(&self) -> bool {
        find(self.id).is_some_and(|(place, _)| lazy_modules::is_loaded(place))
    }

    /// True if the arithmetic holds on which safety rests.
    pub fn is_sound(&self, nodes: u16, settings: &[u32]) -> bool {
        self.machine.formulas(nodes, settings).iter().all(|formula| formula.holds)
    }

    /// The reason why a configuration cannot run, if it cannot.
    pub fn refuses(&self, nodes: u16, settings: &[u32]) -> Option<Phrase> {
        if let Err(missing) = self.ready() {
            return Some(missing.said());
        }
        self.machine.refuses(nodes, settings)
    }
}

/// All protocols. Append only: links hold the index.
pub const REGISTRY: &[Entry] = &ENTRIES;

/// A value with a name, by which xtask/splitter finds where the protocols' own code begins.
static ENTRIES: [Entry; 15] = [
    entry::<raft::Raft>(),
    entry::<abd::Abd>(),
    entry::<multi_paxos::MultiPaxos>(),
    entry::<paxos::Paxos>(),
    entry::<primary_backup::PrimaryBackup>(),
    entry::<total_order::TotalOrder>(),
    entry::<shared_memory::SharedMemory>(),
    entry::<quorum::Quorum>(),
    entry::<gossip::Gossip>(),
    entry::<two_phase_commit::TwoPhaseCommit>(),
    entry::<three_phase_commit::ThreePhaseCommit>(),
    entry::<paxos_commit::PaxosCommit>(),
    entry::<python::Python>(),
    entry::<wasm::Wasm>(),
    entry::<sql::Sql>(),
];

const fn entry<P: Protocol>() -> Entry {
    Entry {
        id: P::DESCRIPTOR.id,
        descriptor: descriptor_of::<P>,
        machine: &Typed::<P>(PhantomData),
    }
}

fn descriptor_of<P: Protocol>() -> &'static Descriptor {
    P::descriptor()
}

/// The name of the protocol that a scenario's own text defines.
pub const PYTHON: &str = python::Python::DESCRIPTOR.id;

/// The place and entry of a protocol in [`REGISTRY`].
pub fn find(id: &str) -> Option<(u8, Entry)> {
    let place = REGISTRY.iter().position(|entry| entry.id == id)?;
    Some((place as u8, REGISTRY[place]))
}

/// The protocol's own words for the step that led to a world.
pub(crate) fn wording(world: &World, step: &NodeStep<'_>) -> Option<Wording> {
    // Whatever the registry reaches is in the protocol's own module, and Raft's is part of the first load.
    if world.config().definition.is_none()
        && world.descriptor().id == const { raft::Raft::DESCRIPTOR.id }
    {
        return Some(raft::wording::wording(step));
    }
    world.wording(step)
}
