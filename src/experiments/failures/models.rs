//! What the table of failures knows about each built-in protocol beyond its descriptor, such as which
//! settings are timeouts. A protocol that a user wrote or edited gets no such assumptions.

use crate::model::ids::NodeId;
use crate::protocol::Setting;
use crate::protocols::python::{self, examples};
use crate::protocols::wasm;
use crate::scenario::Scenario;

/// The node that is the [`Service`], where a model has one.
pub(super) const SERVICE_NODE: NodeId = NodeId(0);

/// The coordination service that appoints leaders and members. One node models it, but real deployments
/// replicate it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Service {
    Controller,
    Views,
    Master,
}

#[derive(Clone, Copy)]
pub(super) struct Model {
    /// The id of the built-in protocol, or the name of the bundled Python model or wasm module.
    id: &'static str,
    nodes_min: u16,
    /// The ids of the settings that determine how long a failure goes unnoticed. The first is the heartbeat
    /// timeout.
    timeouts: &'static [&'static str],
    pub service: Option<Service>,
    /// True if a write needs a majority of the members, although the protocol declares no quorum sizes.
    pub needs_majority: bool,
    /// True if the real system elects its leader by another algorithm.
    pub simplifies_elections: bool,
}

const fn model(id: &'static str, nodes_min: u16, timeouts: &'static [&'static str]) -> Model {
    Model {
        id,
        nodes_min,
        timeouts,
        service: None,
        needs_majority: false,
        simplifies_elections: false,
    }
}

const ELECTION: &[&str] = &["election-timeout-min", "election-timeout-max"];

/// The built-in protocols and models for which a table of failures can be computed.
const MODELS: &[Model] = &[
    model("raft", 1, ELECTION),
    Model { needs_majority: true, ..model(wasm::BUILT_IN, 1, &["tick"]) },
    model("paxos", 1, &[]),
    model("multi_paxos", 2, ELECTION),
    Model { needs_majority: true, ..model("vr", 1, ELECTION) },
    Model { needs_majority: true, simplifies_elections: true, ..model("zab", 1, ELECTION) },
    Model {
        service: Some(Service::Views),
        ..model("primary_backup", 2, &["dead-after", "ping", "fall-back"])
    },
    Model { service: Some(Service::Master), ..model("chain", 2, &["lease"]) },
    Model { service: Some(Service::Master), ..model("craq-chain", 2, &["lease"]) },
    Model {
        service: Some(Service::Controller),
        ..model("kafka", 2, &["session-timeout", "replica-lag-time"])
    },
    model("quorum", 3, &["retransmit"]),
    model("abd", 1, &[]),
    model("hlc", 1, &[]),
    model("truetime", 1, &[]),
    model("total_order", 2, &["suspect-timeout-min", "suspect-timeout-max"]),
    model("hash-ring", 2, &[]),
    model("two_phase_commit", 3, &[]),
    model("three_phase_commit", 3, &[]),
    model("paxos_commit", 3, &[]),
    model("lock-server", 1, &[]),
    model("shared_memory", 3, &[]),
    model("gossip", 2, &["round"]),
    model("or-set", 1, &[]),
    model("rga", 1, &[]),
];

/// The ids of the built-in protocols and models that have a table of failures with this number of nodes. The
/// page lists them without loading them.
pub fn subjects_with_a_table(nodes: u16) -> Vec<&'static str> {
    MODELS.iter().filter(|it| it.nodes_min <= nodes).map(|it| it.id).collect()
}

impl Model {
    pub fn of(scenario: &Scenario) -> Model {
        let id = match (scenario.descriptor().id, &scenario.config.definition) {
            (python::ID, Some(definition)) => examples::name_of(definition.source()),
            (wasm::ID, Some(definition)) => Some(&**definition.source()),
            (id, _) => Some(id),
        };
        let nodes = scenario.config.nodes;
        let known = MODELS.iter().find(|it| Some(it.id) == id && it.nodes_min <= nodes);
        known.copied().unwrap_or(model("", 1, &[]))
    }

    /// The nonzero timeout settings, with their values in milliseconds. If the model lists no timeouts, every
    /// setting in milliseconds counts.
    pub fn timeouts(&self, scenario: &Scenario) -> Vec<(&'static Setting, u32)> {
        let is_timeout = |setting: &Setting| match self.timeouts {
            [] => setting.text.to_lowercase().contains("millisecond"),
            ids => ids.contains(&setting.id),
        };
        let settings =
            scenario.descriptor().settings.iter().zip(scenario.config.settings.iter().copied());
        settings.filter(|(setting, ms)| is_timeout(setting) && *ms > 0).collect()
    }

    /// The ids of the heartbeat interval and of its timeout, if the timeout is no longer than the interval,
    /// so that healthy nodes time out.
    pub fn slow_heartbeat(&self, scenario: &Scenario) -> Option<[&'static str; 2]> {
        let timeout = *self.timeouts.first()?;
        let timeout_ms = setting(scenario, timeout)?;
        let is_slow = |id: &&str| setting(scenario, id).is_some_and(|ms| ms >= timeout_ms);
        Some([["heartbeat", "ping"].into_iter().find(is_slow)?, timeout])
    }
}

pub(super) fn setting(scenario: &Scenario, id: &str) -> Option<u32> {
    let index = scenario.descriptor().settings.iter().position(|it| it.id == id)?;
    scenario.config.settings.get(index).copied()
}
