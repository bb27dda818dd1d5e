//! The world: nodes, network, clients, clock and history, changed by [`World::apply`] alone.
//!
//! A world is a value. It clones cheaply (nodes are shared until one changes), it never fails (an
//! action that is impossible is refused with a reason and changes nothing), and the same actions
//! always give the same world.

use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

mod apply;
mod client;
mod config;
mod cost;
mod coverage;
pub(crate) mod describe;
mod design;
mod explored;
mod fork;
mod handling;
mod info;
mod lying;
mod members;
mod network;
mod node;
mod node_step;
mod observed;
mod refusal;
pub mod repair;
mod repetition;
mod ruled;
mod schedule;
mod shared_actions;
mod sites;
mod stream;
mod timers;
pub mod tracing;
pub mod workload;

pub use client::Client;
pub use config::{
    ClientConditions, ClockConditions, Config, LinkConditions, WorkloadConditions, bounds,
};
pub use coverage::Coverage;
pub(crate) use explored::{
    Component, GhostState, HandlerResult, InternedNodes, NodeEvent, Remainder, RenamedParts,
    SplitWorld,
};
pub use info::{
    MessageInfo, REPLY_KIND, REQUEST_KIND, SetupError, TimerInfo, kind_name, kind_of_name,
};
use members::WorldMembers;
pub(crate) use network::{Envelope, Network, Payload};
pub(crate) use node::NodeSlot;
pub use node::{ArmedTimer, Clock, Status};
pub use refusal::Refusal;
pub use schedule::Schedule;
pub(crate) use stream::BrokenLinks;
use timers::NextTimers;

use crate::model::history::History;
use crate::model::ids::{ClientId, MessageId, NodeId, RuleSet};
use crate::model::initial_data::{Owner, Past};
use crate::protocol::choice::Record;
use crate::protocol::cluster::ClusterState;
use crate::protocol::machine::Machine;
use crate::protocol::source_code::GhostVariables;
use crate::protocol::{Descriptor, Effects, Execution, Opaque, Reply};
use stdx::Phrase;
use stdx::added::Added;
use stdx::stable_hash::{StableHasher, hash_of};

/// An invariant that is false, since which action, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// An index into [`crate::protocol::Descriptor::invariants`].
    pub invariant: u8,
    /// The number of the action that made it false.
    pub step: u64,
    /// When that was, in milliseconds.
    pub at_ms: u64,
    /// Why it is false, in words.
    pub why: Phrase,
}

/// The effects of the last action, for highlighting and transcripts.
#[derive(Clone, Debug, Default)]
pub struct LastAction {
    /// The node that acted, if one did.
    pub touched: Option<NodeId>,
    /// The messages that were sent.
    pub sent: Vec<MessageId>,
    /// The rules that decided something.
    pub applied: RuleSet,
    /// The rules that would have decided something, had they not been switched off.
    pub missed: RuleSet,
    /// The number of messages that were lost because the network was full.
    pub overflow: u64,
    /// Why a node did not carry out an operator's command, where it refused one.
    pub refused: Option<Phrase>,
}

/// The complete state of a simulation: a protocol's nodes, the network, the clients, the clock and the
/// history.
#[derive(Clone)]
pub struct World {
    descriptor: &'static Descriptor,
    machine: &'static dyn Machine,
    config: Arc<Config>,
    /// A bit mask of the sites that have failed.
    failed_sites: u32,
    now_ms: u64,
    step: u64,
    /// The protocol rules that are on at one node or more.
    rules: RuleSet,
    /// The protocol rules that are on at some nodes and off at others.
    rules_split: RuleSet,
    /// The nodes. Copies of the world share each node until it changes (copy on write).
    nodes: Vec<Arc<NodeSlot>>,
    next_timers: NextTimers,
    clients: Arc<Vec<Client>>,
    next_session: u32,
    network: Network,
    history: History,
    /// The highest position in the agreed order that has been acknowledged to any client.
    acknowledged: u64,
    ghost: Opaque,
    /// The hash of the ghost state, computed on first use after a change.
    ghost_hash: OnceLock<u64>,
    variables: GhostVariables,
    /// The nodes before the last action, if a property reads them.
    before: Vec<Arc<NodeSlot>>,
    record: Option<Arc<Record>>,
    /// See [`World::searched`].
    is_searched: bool,
    symbolic: Option<Arc<explored::symbolic_time::SymbolicClocks>>,
    broken_links: BrokenLinks,
    violations: Vec<Violation>,
    coverage: Coverage,
    last: LastAction,
    scratch: Effects,
    /// The length of the causal chain of messages that led to the current action.
    hops: u32,
    cost: cost::Cost,
}

impl World {
    /// A world whose nodes have just started.
    ///
    /// # Errors
    /// A configuration that cannot run, or an initial disk that the protocol cannot read.
    pub(crate) fn new(
        descriptor: &'static Descriptor,
        machine: &'static dyn Machine,
        config: Config,
    ) -> Result<Self, SetupError> {
        let _meter = stdx::meter::Meter::start(bounds::ACTION_WORK_MAX);
        let mut world = Self::unstarted(descriptor, machine, Arc::new(config))?;
        world.start_all();
        world.last = LastAction::default();
        Ok(world)
    }

    fn unstarted(
        descriptor: &'static Descriptor,
        machine: &'static dyn Machine,
        config: Arc<Config>,
    ) -> Result<Self, SetupError> {
        let disks = Self::disks(machine, &config)?;
        let mut nodes = Vec::with_capacity(disks.len());
        for (id, disk) in (0..config.nodes).map(NodeId).zip(disks) {
            let clock = match config.clocks.get(&id) {
                Some(clock) => Clock::new(clock.rate_permille, clock.ahead_ms),
                None => Clock::new(1000, 0),
            };
            nodes.push(Arc::new(NodeSlot::new(disk, clock)));
        }
        let clients = (0..config.clients)
            .map(|client| {
                let nearest = config.sites.nearest_node(ClientId(client));
                let contact = nearest.map_or(client.into(), |node| node.0) % config.nodes;
                Client::new(u32::from(client) + 1, NodeId(contact))
            })
            .collect();
        let mut world = World {
            descriptor,
            machine,
            failed_sites: 0,
            now_ms: 0,
            step: 0,
            rules: config.rules,
            rules_split: RuleSet::default(),
            next_timers: NextTimers::new(config.nodes),
            nodes,
            clients: Arc::new(clients),
            next_session: u32::from(config.clients) + 1,
            network: Network::new(config.nodes),
            history: History::default(),
            acknowledged: 0,
            ghost: machine.empty_ghost(),
            ghost_hash: OnceLock::new(),
            variables: None,
            before: Vec::new(),
            record: None,
            is_searched: false,
            symbolic: None,
            broken_links: BrokenLinks::default(),
            violations: Vec::new(),
            coverage: Coverage::default(),
            last: LastAction::default(),
            scratch: Effects::default(),
            hops: 0,
            cost: cost::Cost::default(),
            config,
        };
        let config = Arc::clone(&world.config);
        let ruled = config.rules_off_at.iter().filter(|(node, _)| node.0 < config.nodes);
        for (node, off) in ruled {
            off.iter().for_each(|rule| world.set_rule_at(*node, rule, false));
        }
        for id in (0..world.config.clients).map(ClientId) {
            world.rest(id);
        }
        Ok(world)
    }

    /// The disks with which the nodes of a configuration start.
    ///
    /// # Errors
    /// As [`World::new`].
    pub(crate) fn disks(
        machine: &'static dyn Machine,
        config: &Config,
    ) -> Result<Vec<Opaque>, SetupError> {
        if let Some(reason) =
            machine.refuses(config.nodes, &config.settings).or_else(|| config.source_refusal())
        {
            return Err(SetupError::Refused(reason));
        }
        let empty = Self::empty_disk(machine, config);
        let disk = |id: NodeId| match config.disks.get(&id) {
            Some(text) => {
                let words: Vec<&str> = text.split_whitespace().collect();
                machine
                    .parse_disk(&*empty, &words, config.nodes)
                    .map_err(|expected| SetupError::Disk { node: id, expected })
            }
            None => Ok(Arc::clone(&empty)),
        };
        (0..config.nodes).map(|id| disk(NodeId(id))).collect()
    }

    /// The disk of a node that never ran.
    fn empty_disk(machine: &'static dyn Machine, config: &Config) -> Opaque {
        let defined = config.definition.as_ref().map(|definition| Arc::clone(&definition.disk));
        defined.unwrap_or_else(|| machine.empty_disk())
    }

    /// The protocol's description.
    pub fn descriptor(&self) -> &'static Descriptor {
        self.descriptor
    }

    /// The configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The operations from before the run, as inferred from the initial contents of the disks.
    pub fn past(&self) -> Past {
        let Config { nodes, disks, settings, .. } = self.config();
        if self.config.disks.is_empty() {
            return Past::default();
        }
        let empty = Self::empty_disk(self.machine, &self.config);
        let of_node = |node: NodeId| {
            let text = disks.get(&node).map_or("", |text| text);
            let words: Vec<&str> = text.split_whitespace().collect();
            // Parsing cannot fail here, because the world could not have been created with an invalid disk.
            let disk = self.machine.parse_disk(&*empty, &words, *nodes).ok()?;
            self.machine.remembers(&*disk, &Owner { node, nodes: *nodes, settings })
        };
        Past::of((0..*nodes).map(NodeId).filter_map(of_node).collect())
    }

    /// The global simulation time, in milliseconds.
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// The number of actions applied.
    pub fn step(&self) -> u64 {
        self.step
    }

    /// The history.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// The invariants that have been false, each with the first reason.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The effects of the last action.
    pub fn last(&self) -> &LastAction {
        &self.last
    }

    /// A 64-bit hash of the cluster's state, identical in native builds and in WebAssembly. It covers the
    /// nodes, the messages as a multiset, cut links, rules, clients' open operations and the ghost state.
    ///
    /// It omits clocks, message ids and due times, so that two orders of the same events that lead to the
    /// same cluster give the same hash. If nodes store timestamps, those still distinguish the two once time
    /// passes.
    pub fn cluster_fingerprint(&self) -> u64 {
        let nodes: Vec<u64> = self.nodes.iter().map(|slot| slot.hash(self.machine)).collect();
        let open: Vec<_> = self
            .clients
            .iter()
            .map(|client| {
                let open = client.open.as_ref().map(|open| (&open.request, open.floor));
                (client.session, client.sequence, client.contact, open, &client.contexts)
            })
            .collect();
        let network = self.network.fingerprint();
        let mut hasher = StableHasher::default();
        (nodes, network, self.rules_off(), open, self.acknowledged).hash(&mut hasher);
        for (place, client) in (0_u8..).zip(self.clients.iter()) {
            if let Some(first) = client.asked_before(self.machine) {
                (place, first).hash(&mut hasher);
            }
        }
        Added::<u32>(self.failed_sites).hash(&mut hasher);
        self.machine.hash_ghost(&self.ghost, &mut hasher);
        self.variables.iter().for_each(|variables| hasher.write_u64(variables.hash));
        hasher.finish()
    }

    /// The whole run as 64 bits: the cluster, all clocks and due times, the number of actions, the
    /// history and the violations. This is what a link carries.
    pub fn fingerprint(&self) -> u64 {
        let violations: Vec<_> =
            self.violations.iter().map(|violation| (violation.invariant, violation.step)).collect();
        let cluster = self.cluster_fingerprint();
        // The future depends on clocks and due times too.
        let clocks: Vec<_> = self.nodes.iter().map(|slot| (slot.clock(), slot.timers())).collect();
        let due: Vec<_> = (self.network.in_flight())
            .map(|envelope| (envelope.hash, envelope.due_ms, envelope.lost))
            .collect();
        let run = (self.now_ms, self.step, self.history.records(), violations);
        let run = hash_of(&(cluster, clocks, due, run));
        if self.config.workload.is_none() {
            return run;
        }
        let turns: Vec<_> =
            self.clients.iter().map(|client| (client.called, client.next_ms)).collect();
        hash_of(&(run, turns))
    }

    /// The view of the nodes and clients that invariant checks read.
    fn members(&self) -> WorldMembers<'_> {
        let World { nodes, before, network, config, clients, machine, .. } = self;
        WorldMembers {
            nodes,
            before,
            messages: &[],
            network,
            config,
            clients,
            machine: *machine,
            tracker: None,
        }
    }

    /// The cluster state that properties are evaluated on, after these executions and replies. It tells the
    /// properties not to compute explanations.
    fn cluster<'a>(
        &'a self,
        members: &'a WorldMembers<'_>,
        executions: &'a [Execution],
        replies: &'a [(ClientId, Reply)],
    ) -> ClusterState<'a> {
        let (rules, settings) = (self.rules, &*self.config.settings);
        ClusterState {
            members,
            executions,
            replies,
            rules,
            settings,
            unexplained: u64::MAX,
            variables: &self.variables,
            now_ms: self.now_ms,
            symbolic_now: self.symbolic.as_ref().map(|it| &it.of_properties),
            checks_messages: false,
        }
    }
}
