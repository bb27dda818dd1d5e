//! Creates a new run from a template, the interactive scenario of a protocol, adapted to any number of nodes
//! and clients.

use super::SessionError;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::NodeId;
use consensus_playground::model::operation::TRANSFER;
use consensus_playground::scenario::blocks::with_lines;
use consensus_playground::scenario::line_reader::node;
use consensus_playground::scenario::{Scenario, Step, run, text};
use consensus_playground::timeline::Timeline;
use consensus_playground::world::World;
use consensus_playground::world::workload::WORKLOADS;
use stdx::Say;

/// The maximum units of work for the steps copied from the template. A large cluster thus gets fewer steps.
pub(super) const STEPS_WORK_MAX: u64 = 3_000_000;

/// The words that identify what a header line sets: the keyword, and after `set` also the setting's name.
fn header_key(line: &str) -> Vec<&str> {
    line.split(' ').take(if line.starts_with("set ") { 2 } else { 1 }).collect()
}

/// The text of the template `source` with the header lines in `chosen`, and with those of its steps that are
/// possible in the resulting cluster. A chosen line that is only a keyword removes the template's line.
pub(super) fn from_template(source: &str, chosen: &[String]) -> Result<String, SessionError> {
    let template = text::parse(source)?;
    let nodes = chosen.iter().find_map(|line| line.strip_prefix("nodes ")?.parse().ok());
    let nodes = nodes.unwrap_or(template.config.nodes);
    let header = text::print(&Scenario { steps: Vec::new(), open_at: 0, ..template.clone() });
    let is_kept = |line: &&str| {
        chosen.iter().all(|other| header_key(other) != header_key(line))
            && line.split([' ', '-', '>']).filter_map(node).all(|id| id.0 < nodes)
    };
    let kept = header.lines().skip(1).take_while(|line| !line.is_empty()).filter(is_kept);
    let added = chosen.iter().map(String::as_str).filter(|line| line.contains(' '));
    let lines: Vec<&str> = added.chain(kept).collect();
    let mut scenario = text::parse(&with_lines(&template, &lines.join("\n")))
        .map_err(|error| SessionError::text(error.message))?;
    // A bank workload needs two clients, because a transfer involves two clients' accounts.
    let clients_min =
        if is_bank(&scenario) { 2 } else { scenario.config.workload.is_some().into() };
    scenario.config.clients = scenario.config.clients.max(clients_min);
    let length = adapt_steps(&template, &mut scenario, STEPS_WORK_MAX)?;
    let (new, old) = (&scenario.config, &template.config);
    if (&new.settings, new.rules) != (&old.settings, old.rules) {
        scenario.about.clear();
    } else if new != old {
        // End with the description as a note. Otherwise the caption would describe the last step, often a
        // mere wait.
        scenario.steps.extend(
            template.about.iter().map(|(language, text)| Step::Note(*language, text.clone())),
        );
    }
    scenario.open_at = if template.open_at > 0 { length } else { 0 };
    Ok(text::print(&scenario.with_blocks_of(&template)))
}

fn is_bank(scenario: &Scenario) -> bool {
    let workload = scenario.config.workload.map(|it| &WORKLOADS[usize::from(it.workload)]);
    workload.is_some_and(|it| it.operations.contains(&TRANSFER))
}

/// Gives a scenario without steps those of the template that are possible in its cluster within so much work,
/// and returns the number of their actions.
pub(super) fn adapt_steps(
    template: &Scenario,
    scenario: &mut Scenario,
    work_max: u64,
) -> Result<u64, SessionError> {
    let timeline =
        Timeline::begin(scenario.clone()).map_err(|why| SessionError::text(why.said()))?;
    let mut world = timeline.world().clone();
    let (is_same, is_bank) = (scenario.config == template.config, is_bank(scenario));
    let nodes = scenario.config.nodes;
    let applies = |step: &&Step| match step {
        // Notes and expectations may be false in another cluster.
        Step::Note(..) | Step::Expect(_) => is_same,
        // In a bank, each client's first request must fund its account.
        Step::Act(ActionKind::Invoke { .. }) => is_same || !is_bank,
        _ => true,
    };
    for step in template.steps.iter().filter(applies) {
        let line = template.step_text(step);
        // The last node may have a special role, such as PBFT's client, so its actions go to the new last
        // node.
        let first_replaced = if line.as_str().starts_with("action ") {
            nodes.min(template.config.nodes - 1)
        } else {
            nodes
        };
        let adapted =
            text::parse_steps(scenario, &with_last_node(line.as_str(), first_replaced, nodes));
        for step in adapted.unwrap_or_default() {
            if let Some(after) = affordable(&world, scenario, &step, work_max) {
                world = after;
                scenario.steps.push(step);
            }
        }
    }
    Ok(world.step())
}

/// Rewrites a step's line so that every node with index `first_replaced` or higher becomes the last node.
fn with_last_node(line: &str, first_replaced: u16, nodes: u16) -> String {
    let last = NodeId(nodes - 1).to_string();
    let present =
        |word| if node(word).is_some_and(|id| id.0 >= first_replaced) { &last } else { word };
    line.split(' ').map(present).collect::<Vec<&str>>().join(" ")
}

/// The world after a step; `None` if the step is impossible or too costly.
fn affordable(world: &World, scenario: &Scenario, step: &Step, work_max: u64) -> Option<World> {
    let (mut world, mut rest) = (world.clone(), run::Unfolding::of(world, step).ok()?);
    while rest.advance(&mut world, scenario.pace).ok()? {
        if world.work() > work_max {
            return None;
        }
    }
    Some(world)
}
