//! Another protocol in the same sites.

use super::carry_over::{self, Change};
use crate::model::action::ActionKind;
use crate::page::session::SessionError;
use crate::protocol::Sheet;
use crate::scenario::{Scenario, Step, text};
use crate::world::workload::WORKLOADS;
use crate::world::{REPLY_KIND, REQUEST_KIND};

/// `name` is the rest of a `protocol` line. Steps and a workload that this protocol cannot run are dropped.
pub(super) fn replaced(old: &Scenario, name: &str) -> Result<Scenario, SessionError> {
    let parse = |text: &str| text::parse(text).map_err(|error| SessionError::text(error.message));
    let mut new = parse(&format!("protocol {name}"))?;
    let (sheet, needs_order) = (new.sheet(), new.config.network.ordered);
    take_cluster(&mut new, old);
    new.config.network.ordered |= needs_order;
    new.config.workload.take_if(|it| !WORKLOADS[usize::from(it.workload)].is_carried_by(sheet));
    if let Some(settings) = shared_settings(old, &new) {
        new.config.settings = settings;
    }
    parse(&text::print(&new))?;
    let mut steps = Change::of(old).steps()?;
    steps.retain(|step| !is_foreign(step, sheet));
    new.steps = carry_over::possible(&new, steps)?;
    Ok(new)
}

/// Timeouts depend on each other, so changed settings are kept only if the new protocol has them all.
fn shared_settings(old: &Scenario, new: &Scenario) -> Option<Vec<u32>> {
    let (settings, mut values) = (new.sheet().settings, new.config.settings.clone());
    for (setting, value) in old.sheet().settings.iter().zip(&old.config.settings) {
        if *value != setting.default {
            let index = settings.iter().position(|it| it.id == setting.id)?;
            values[index] = settings[index].parse(&setting.print(*value)).ok()?;
        }
    }
    new.entry().refuses(new.config.nodes, &values).is_none().then_some(values)
}

/// Copies the parts of a header that belong to no protocol.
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

/// True if a step of another protocol has no meaning in this one.
fn is_foreign(step: &Step, sheet: &Sheet) -> bool {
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
            ActionKind::Invoke { operation, .. } => !sheet.operations.contains(&operation.kind()),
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
