//! Switches a scenario to another protocol while keeping its sites.

use super::carry_over::{self, Change};
use crate::session::SessionError;
use consensus_playground::model::action::ActionKind;
use consensus_playground::protocol::Descriptor;
use consensus_playground::scenario::{Scenario, Step, text};
use consensus_playground::world::workload::WORKLOADS;
use consensus_playground::world::{REPLY_KIND, REQUEST_KIND};

/// A copy of the scenario with the protocol `name`, given as in a `protocol` line. Steps and a workload that
/// the new protocol cannot run are dropped.
pub(super) fn replaced(old: &Scenario, name: &str) -> Result<Scenario, SessionError> {
    let parse = |text: &str| text::parse(text).map_err(|error| SessionError::text(error.message));
    let mut new = parse(&format!("protocol {name}"))?;
    let (descriptor, needs_order) = (new.descriptor(), new.config.network.ordered);
    take_cluster(&mut new, old);
    new.config.network.ordered |= needs_order;
    new.config
        .workload
        .take_if(|it| !WORKLOADS[usize::from(it.workload)].is_carried_by(descriptor));
    if let Some(settings) = shared_settings(old, &new) {
        new.config.settings = settings;
    }
    parse(&text::print(&new))?;
    let mut steps = Change::of(old).steps()?;
    steps.retain(|step| !is_foreign(step, descriptor));
    new.steps = carry_over::possible(&new, steps)?;
    Ok(new)
}

/// The new protocol's settings with the old scenario's non-default values. Timeouts depend on each other, so
/// the result is `None` unless the new protocol accepts all of those values.
fn shared_settings(old: &Scenario, new: &Scenario) -> Option<Vec<u32>> {
    let (settings, mut values) = (new.descriptor().settings, new.config.settings.clone());
    for (setting, value) in old.descriptor().settings.iter().zip(&old.config.settings) {
        if *value != setting.default {
            let index = settings.iter().position(|it| it.id == setting.id)?;
            values[index] = settings[index].parse(&setting.print(*value)).ok()?;
        }
    }
    new.entry().refuses(new.config.nodes, &values).is_none().then_some(values)
}

/// Copies the protocol-independent configuration, such as nodes, clients, network and sites, into `new`.
fn take_cluster(new: &mut Scenario, scenario: &Scenario) {
    let config = &scenario.config;
    new.pace = scenario.pace;
    new.config.nodes = config.nodes;
    new.config.clients = config.clients;
    new.config.seed = config.seed;
    new.config.network = config.network;
    new.config.links.clone_from(&config.links);
    new.config.sites.clone_from(&config.sites);
    new.config.client = config.client;
    new.config.workload = config.workload;
    new.config.clocks.clone_from(&config.clocks);
}

/// True if a step written for another protocol has no meaning in the protocol of `descriptor`.
fn is_foreign(step: &Step, descriptor: &Descriptor) -> bool {
    match step {
        Step::Message(_, selector) => {
            selector.kind.is_some_and(|kind| ![REQUEST_KIND, REPLY_KIND].contains(&kind))
        }
        Step::Act(kind) => match kind {
            ActionKind::Fire { .. }
            | ActionKind::Command { .. }
            | ActionKind::PlainCommand { .. }
            | ActionKind::NodeAction { .. }
            | ActionKind::Choose { .. }
            | ActionKind::ChooseAtStart { .. }
            | ActionKind::Loop
            | ActionKind::Corrupt(_)
            | ActionKind::Lie { .. }
            | ActionKind::SetRule { .. }
            | ActionKind::SetRuleAt { .. } => true,
            ActionKind::Invoke { operation, .. } => {
                !descriptor.operations.contains(&operation.kind())
            }
            _ => false,
        },
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sites_and_their_failures_stay_and_foreign_steps_go() {
        let sites = "site east n1 n2 A\nsite west n3\nrtt east west 70\n";
        let parse =
            |header, steps| text::parse(&format!("protocol {header}\n{sites}\n{steps}")).unwrap();
        let old =
            parse("raft\nset heartbeat 70", "timeout n1 election\nnote n1 asks.\nfail east\n");
        assert_eq!(replaced(&old, "abd").unwrap(), parse("abd", "fail east\n"));
        let expected = parse("multi_paxos\nset heartbeat 70", "fail east\n");
        assert_eq!(replaced(&old, "multi_paxos").unwrap(), expected);
        let single = text::parse("protocol raft\nsite east n1\n").unwrap();
        assert!(replaced(&single, "two_phase_commit").is_err());
    }
}
