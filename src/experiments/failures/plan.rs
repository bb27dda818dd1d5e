//! What all runs of a table share: the cluster, a client in each site, the faults and the length of a run.

use stdx::{Phrase, Say, phrase};

use super::fault::Fault;
use super::models::{Model, SERVICE_NODE, Service};
use super::writes;
use crate::model::action::ActionKind;
use crate::model::ids::{CLIENTS_MAX, ClientId, Endpoint, NodeId, NodeSet, TimerId};
use crate::model::operation::{OperationKind, PROPOSE};
use crate::model::sites::Sites;
use crate::scenario::expect::leader;
use crate::scenario::{Scenario, Step};
use crate::world::{Config, World};

const TIMEOUT_MS_MIN: u64 = 500;
const TIMEOUT_MS_MAX: u64 = 120_000;

pub(super) struct Plan {
    /// The scenario reduced to what the table depends on. Its only step, if any, starts the first election. A
    /// row's example run gives the same basis as the scenario that it was computed from.
    pub basis: Scenario,
    pub model: Model,
    pub sites: Sites,
    /// The client that writes from each site, in the order of `sites`.
    pub clients: Vec<ClientId>,
    pub faults: Vec<Fault>,
    /// The minimum number of seeds needed for the runs' keys to cover every shard.
    pub samples_min: u32,
    pub write_kind: OperationKind,
    /// The node that starts the first election.
    pub candidate: Option<NodeId>,
    /// An estimate of the protocol's longest timeout, in milliseconds. The waits of a run are derived from
    /// it.
    pub timeout_ms: u64,
    /// True if a node's first election timer is shorter than its round trip to another node.
    pub has_short_election_timeout: bool,
}

impl Plan {
    pub fn new(scenario: &Scenario) -> Result<Self, Phrase> {
        let mut config = Config { seed: 1, workload: None, ..scenario.config.clone() };
        if config.sites.is_empty() {
            return Err(phrase!(
                "This run has no sites; expected lines such as `site east n1 n2 A`."
            ));
        }
        let write_kind = writes::kind_for(scenario.descriptor())
            .ok_or(phrase!("This protocol takes no writes from clients, so it has no table."))?;
        for step in &scenario.steps {
            match step {
                Step::Act(ActionKind::SetRule { rule, on: true }) => config.rules.insert(*rule),
                Step::Act(ActionKind::SetRule { rule, on: false }) => config.rules.remove(*rule),
                _ => {}
            }
        }
        let clients = client_for_each_site(&mut config)?;
        let world = scenario.entry().world(config.clone()).map_err(|error| error.said())?;
        let (candidate, start) = first_election(scenario, &world).unzip();
        let (sites, steps) = (config.sites.clone(), start.map(Step::Act).into_iter().collect());
        let empty = Scenario::of(scenario.protocol, config.definition.clone());
        let (basis, timeout_ms) = (Scenario { config, steps, ..empty }, longest_timeout_ms(&world));
        let model = Model::of(&basis);
        // If a coordination service assigns the replicas, all keys get the same ones, so one seed is enough.
        let samples_min =
            model.service.map_or_else(|| writes::variants_for_all_shards(&world), |_| 1);
        Ok(Plan {
            model,
            basis,
            faults: Fault::all(sites.len()),
            sites,
            clients,
            samples_min,
            write_kind,
            candidate,
            timeout_ms,
            has_short_election_timeout: has_short_election_timeout(&world),
        })
    }

    /// The time after which an unanswered request counts as stalled.
    pub fn patience_ms(&self) -> u64 {
        10 * self.timeout_ms
    }

    /// True if the protocol chooses only one value, so that no write may precede the fault.
    pub fn writes_once(&self) -> bool {
        self.write_kind == PROPOSE
    }

    pub fn service(&self) -> Option<NodeId> {
        self.model.service.map(|_| SERVICE_NODE)
    }

    /// The coordination service's node, if it models a quorum across all sites. That needs three sites with
    /// nodes, so that the quorum survives the loss of any one.
    pub fn spanning_service(&self) -> Option<NodeId> {
        let with_nodes = self.sites.iter().filter(|site| !site.members.nodes().is_empty());
        self.service().filter(|_| with_nodes.count() > 2 && self.witness().is_none())
    }

    /// The view service's node, if it is the only node of its site, which is how a single witness is
    /// deployed.
    pub fn witness(&self) -> Option<NodeId> {
        let is_alone =
            |node: &NodeId| self.sites.iter().any(|it| it.members.nodes() == NodeSet::of(*node));
        self.service().filter(|_| self.model.service == Some(Service::Views)).filter(is_alone)
    }

    pub fn longest_round_trip_ms(&self) -> u64 {
        self.sites.iter().flat_map(|site| &site.round_trips).copied().fold(0, u32::max).into()
    }

    /// All nodes except the coordination service.
    pub fn replicas(&self) -> NodeSet {
        NodeSet::all(self.basis.config.nodes).without(self.service().into_iter().collect())
    }

    /// The current leader; `None` if there is none, or if it is the coordination service.
    pub fn leader(&self, world: &World) -> Option<NodeId> {
        leader(world).filter(|node| self.replicas().contains(*node))
    }

    pub fn site_of(&self, node: Option<NodeId>) -> Option<usize> {
        self.sites.locate(node?.into())
    }

    /// The indexes of the sites that keep running during `fault`, even if they are cut off.
    pub fn survivors(&self, fault: Fault) -> Vec<usize> {
        (0..self.sites.len()).filter(|site| fault != Fault::Fails(*site)).collect()
    }
}

/// The first client of each site. A site without a client gets a new one.
fn client_for_each_site(config: &mut Config) -> Result<Vec<ClientId>, Phrase> {
    let (mut sites, mut clients) = (config.sites.clone(), Vec::new());
    for site in 0..sites.len() {
        let first_in = |place| {
            (0..CLIENTS_MAX).map(ClientId).find(|id| sites.locate(Endpoint::Client(*id)) == place)
        };
        let client = first_in(Some(site)).or_else(|| first_in(None)).ok_or(phrase!(
            "The table needs a client in each site, and a run has at most {0} clients.",
            CLIENTS_MAX
        ))?;
        sites.0[site].members.insert(client);
        config.clients = config.clients.max(client.0 + 1);
        clients.push(client);
    }
    config.sites = sites;
    Ok(clients)
}

/// The node that starts the first election, and the action that fires its timer. That node is n1, unless the
/// scenario begins by firing another node's timer. `None` if the node has no election timer.
fn first_election(scenario: &Scenario, world: &World) -> Option<(NodeId, ActionKind)> {
    let first = scenario.steps.iter().find(|it| !matches!(it, Step::Note(..) | Step::Expect(_)));
    let node = match first {
        Some(Step::Act(ActionKind::Fire { node, .. })) => *node,
        _ => NodeId(0),
    };
    let (timer, _) = election_timer(world, node)?;
    Some((node, ActionKind::Fire { node, timer }))
}

/// A node's election timer and its length in milliseconds.
pub(super) fn election_timer(world: &World, node: NodeId) -> Option<(TimerId, u64)> {
    let mut timers = world.timers(node).into_iter().map(|armed| (armed.timer, armed.span_ms));
    timers.find(|(timer, _)| world.descriptor().timers[usize::from(timer.0)].name == "election")
}

fn has_short_election_timeout(world: &World) -> bool {
    let nodes = || (0..world.config().nodes).map(NodeId);
    let delay =
        |from: NodeId, to: NodeId| u64::from(world.link(from.into(), to.into()).delay_max_ms);
    nodes().any(|node| {
        election_timer(world, node)
            .is_some_and(|(_, ms)| nodes().any(|peer| ms < delay(node, peer) + delay(peer, node)))
    })
}

/// Estimates the protocol's longest timeout from its timers, round trips and settings. All settings are taken
/// as milliseconds, because a short periodic timer may check a long timeout.
fn longest_timeout_ms(world: &World) -> u64 {
    let config = world.config();
    let timers = (0..config.nodes).flat_map(|node| world.timers(NodeId(node))).map(|it| it.span_ms);
    let links = config.links.values().chain([&config.network]).map(|link| 2 * link.delay_max_ms);
    let round_trips = world.sites().iter().flat_map(|site| &site.round_trips).copied().chain(links);
    let spans = round_trips.map(|ms| 2 * ms).chain(config.settings.iter().copied());
    let longest_ms = spans.map(u64::from).chain(timers).fold(1, u64::max);
    longest_ms.next_multiple_of(TIMEOUT_MS_MIN).min(TIMEOUT_MS_MAX)
}
