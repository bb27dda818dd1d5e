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

/// A protocol's entry in the registry.
#[derive(Clone, Copy)]
pub struct Entry {
    id: &'static str,
    /// Returns the descriptor. It is a function so that the descriptor's texts are loaded lazily, with the
    /// protocol's code.
    descriptor: fn() -> &'static Descriptor,
    machine: &'static dyn Machine,
}

impl Entry {
    /// The protocol's name in scenarios, the descriptor's `id`.
    pub fn id(&self) -> &'static str {
        self.id
    }

    /// The protocol's descriptor. The protocol's code must be loaded: natively it always is, and in the
    /// browser the code that creates a scenario calls [`Entry::ready`] first.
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

    /// Checks that the protocol's code is loaded.
    ///
    /// # Errors
    /// The code is not loaded. The missing module has then been recorded.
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

    /// Parses the source code of a user-defined protocol; `None` if this protocol is built in.
    pub fn define(&self, source: Source<'_>) -> Option<Result<Definition, Fault>> {
        self.machine.define(source)
    }

    /// For a user-defined protocol, the default definition, used when a scenario has no source code of its
    /// own.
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

    /// True if all the formulas on which the protocol's safety depends, such as quorum intersection, hold for
    /// these settings.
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

/// The registry's entries. This is a named static so that xtask/splitter can find where each protocol's own
/// code begins.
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

/// The id of the protocol that is defined by Python source code in the scenario.
pub const PYTHON: &str = python::Python::DESCRIPTOR.id;

/// The index and entry of a protocol in [`REGISTRY`].
pub fn find(id: &str) -> Option<(u8, Entry)> {
    let place = REGISTRY.iter().position(|entry| entry.id == id)?;
    Some((place as u8, REGISTRY[place]))
}

/// The protocol's own description of the step that led to `world`.
pub(crate) fn wording(world: &World, step: &NodeStep<'_>) -> Option<Wording> {
    // Raft's wording is called directly: code reached through the registry goes into the protocol's own
    // WebAssembly module, and Raft's is part of the page's first load.
    if world.config().definition.is_none()
        && world.descriptor().id == const { raft::Raft::DESCRIPTOR.id }
    {
        return Some(raft::wording::wording(step));
    }
    world.wording(step)
}
