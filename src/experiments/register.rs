//! Prepares measurements in which clients read and write one register.
//!
//! Any fixed wait would be too short for some network or timeout, so all waits are derived from the cluster's
//! own delays and timers.

use super::load::{LoadedRun, Request};
use crate::history::OperationRecord;
use crate::model::ids::{ClientId, Endpoint, NodeId, NodeSet};
use crate::model::operation::{GET, Operation, Outcome, PUT};
use crate::scenario::Scenario;
use crate::world::{ClientConditions, Config, World, bounds};
use stdx::{Phrase, Say};

/// Removes a scenario's workload and initial disk contents, and raises its clients' timeouts to suit its
/// cluster. Returns the longest one-way delay of any link, in milliseconds.
pub(super) fn prepare(scenario: &mut Scenario) -> Result<u64, Phrase> {
    let descriptor = scenario.descriptor();
    if ![GET, PUT].iter().all(|kind| descriptor.operations.contains(kind))
        || reads_unwritten_value(scenario)
    {
        return Err(format!("{} has no register to read and write", descriptor.title).into());
    }
    scenario.config.workload = None;
    scenario.config.disks.clear();
    let world = scenario.entry().world(scenario.config.clone());
    let world = world.map_err(|error| error.said())?;
    let delay_ms = longest_delay_ms(&world);
    let timers = (0..scenario.config.nodes).flat_map(|node| world.timers(NodeId(node)));
    let timer_ms = timers.filter_map(|timer| timer.due_ms).max().unwrap_or(0);

    let bounded = |ms: u64| ms.min(bounds::SPAN_MS_MAX.into()) as u32;
    let client = &mut scenario.config.client;
    client.patience_ms = client.patience_ms.max(bounded(16 * timer_ms + 64 * delay_ms));
    // Allow for a redirection and two phases (four round trips) before a retry, unless the scenario sets its
    // own interval.
    if client.retry_ms == ClientConditions::default().retry_ms {
        client.retry_ms = client.retry_ms.max(bounded(10 * delay_ms));
    }
    Ok(delay_ms)
}

/// True for a user-defined protocol that gives `put` and `get` another meaning, such as a set's.
pub fn reads_unwritten_value(scenario: &Scenario) -> bool {
    const VALUE: usize = 73;
    const TRIAL_MS: u64 = 1_000;
    let trial = || {
        scenario.config.code()?;
        let mut header = scenario.clone();
        header.config.clients = header.config.clients.max(1);
        header.config.disks.clear();
        let mut run = LoadedRun::new(&header, ()).ok()?;
        let [before, _, after] = [get(), put(VALUE), get()].map(|operation| {
            run.schedule(Request { due_ms: 0, client: ClientId(0), node: None, operation })
        });
        run.run_until(TRIAL_MS).ok()?;
        let outcome = |read| Some(&run.record(read)?.completion.as_ref()?.outcome);
        let is_other =
            matches!(outcome(after)?, Outcome::Found(value) if **value != VALUE.to_string());
        Some(is_other && outcome(after) != outcome(before))
    };
    trial().unwrap_or(false)
}

fn longest_delay_ms(world: &World) -> u64 {
    let (members, mut longest_ms) = (world.config().members(), 0);
    for node in members.nodes().iter().map(Endpoint::Node) {
        for other in members.iter().filter(|other| *other != node) {
            for link in [world.link(node, other), world.link(other, node)] {
                longest_ms = longest_ms.max(link.delay_max_ms);
            }
        }
    }
    longest_ms.into()
}

/// The milliseconds that a cluster gets to finish starting after its first reply: a few round trips and
/// heartbeats. The seed adds a fraction of a heartbeat, so that requests are not in phase with the timers.
pub(super) fn settling_ms(world: &World, delay_ms: u64) -> u64 {
    let timers = (0..world.config().nodes).flat_map(|node| world.timers(NodeId(node)));
    let heartbeat_ms = timers.map(|timer| timer.span_ms).min().unwrap_or(0);
    8 * delay_ms + 3 * heartbeat_ms + heartbeat_ms * (world.config().seed % 31) / 31
}

/// Assigns `client` to the site of `node`, if the client has no site yet and the node has one.
pub(super) fn place_beside(config: &mut Config, client: ClientId, node: NodeId) {
    let (mut sites, client) = (config.sites.clone(), Endpoint::Client(client));
    if let (None, Some(site)) = (sites.locate(client), sites.locate(Endpoint::Node(node))) {
        sites.0[site].members.insert(client);
        config.sites = sites;
    }
}

/// The nodes of the site nearest to `client` that has any nodes; all nodes if the client has no site.
pub(super) fn nearest_nodes(config: &Config, client: ClientId) -> Vec<NodeId> {
    let sites = config.sites.clone();
    let site = sites.nearest_node(client).and_then(|node| sites.locate(Endpoint::Node(node)));
    site.map_or(NodeSet::all(config.nodes), |site| sites[site].members.nodes()).iter().collect()
}

pub(super) fn get() -> Operation {
    Operation::Get { key: "x".into() }
}

pub(super) fn put(value: usize) -> Operation {
    Operation::Put { key: "x".into(), value: value.to_string().into() }
}

/// False for a request that is unanswered, refused or aborted.
pub fn has_succeeded(record: &OperationRecord) -> bool {
    let end = record.completion.as_ref();
    end.is_some_and(|end| !matches!(end.outcome, Outcome::Refused | Outcome::Aborted))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::text;

    #[test]
    fn a_set_is_not_measured_as_a_register() {
        for (source, is_register) in [("or-set", false), ("chain", true)] {
            let mut scenario = text::parse(&format!("protocol written {source}")).unwrap();
            assert_eq!(prepare(&mut scenario).is_ok(), is_register, "{source}");
        }
    }
}
