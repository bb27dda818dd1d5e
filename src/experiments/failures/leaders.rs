//! Brings about a leader in a chosen site, by steps that any scenario could have.

use super::clients::{Run, wait};
use super::plan::{Plan, election_timer};
use crate::model::action::ActionKind;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::Shape;
use crate::scenario::{MessageVerb, Selector, Step};
use crate::world::{Status, World};
use stdx::Phrase;

/// The maximum number of times that a leader is cut off in one run to get a leader in the wanted site.
const DEPOSITIONS_MAX: u32 = 12;
/// How long to wait for a new leader to be elected, in quarters of the protocol's longest timeout.
const SUCCESSION_QUARTERS: u32 = 16;

/// The running nodes that consider themselves the leader.
pub(super) fn claimants(plan: &Plan, world: &World) -> NodeSet {
    let leads = |node: &NodeId| {
        world.status(*node) == Status::Up && world.node_shape(*node) == Shape::Double
    };
    plan.replicas().iter().filter(leads).collect()
}

/// Starts the cluster and lets it settle, with a leader in `site` if that can be arranged.
pub(super) fn start(plan: &Plan, run: &mut Run, site: Option<usize>) -> Result<(), Phrase> {
    plan.basis.steps.iter().try_for_each(|step| run.step(step.clone()))?;
    let Some(site) = site else { return wait(run, plan.timeout_ms) };
    let wanted = plan.sites[site].members.nodes();
    if plan.candidate.is_none_or(|node| !wanted.contains(node)) {
        campaign_instead(run, wanted)?;
    }
    wait(run, plan.timeout_ms)?;
    depose_others(plan, run, wanted)
}

/// Fires the election timer of a node in `wanted`, and drops the messages of the original election. The run's
/// first step stays as in `Plan::basis`, so that opening this run gives the same table.
fn campaign_instead(run: &mut Run, wanted: NodeSet) -> Result<(), Phrase> {
    let timer_of = |node| Some((node, election_timer(&run.world, node)?.0));
    let Some((node, timer)) = wanted.iter().find_map(timer_of) else { return Ok(()) };
    if run.scenario.steps.is_empty() {
        wait(run, 1)?;
    } else if run.world.messages_sent() > 0 {
        let all = Selector { from: None, to: None, kind: None, nth: 0 };
        run.step(Step::Message(MessageVerb::Drop, all))?;
    }
    let timeout = ActionKind::Fire { node, timer };
    run.world.check(&timeout).map_or(Ok(()), |()| run.step(Step::Act(timeout)))
}

/// Cuts off leaders until a node in `wanted` leads, and then heals the network. Former leaders stay cut off
/// as long as successors are found, or else one of them might be elected again.
fn depose_others(plan: &Plan, run: &mut Run, wanted: NodeSet) -> Result<(), Phrase> {
    let mut deposed = NodeSet::default();
    for _ in 0..DEPOSITIONS_MAX {
        let leaders = claimants(plan, &run.world).without(deposed);
        if leaders.without(wanted).is_empty() {
            break;
        }
        let is_first = deposed.is_empty();
        deposed = deposed.union(leaders);
        run.step(Step::Act(ActionKind::Partition(deposed.into())))?;
        if !finds_successor(plan, run, deposed)? {
            reconnect(plan, run, &mut deposed)?;
            if is_first {
                break;
            }
        }
    }
    reconnect(plan, run, &mut deposed)
}

fn finds_successor(plan: &Plan, run: &mut Run, deposed: NodeSet) -> Result<bool, Phrase> {
    for _ in 0..SUCCESSION_QUARTERS {
        wait(run, plan.timeout_ms / 4)?;
        if !claimants(plan, &run.world).without(deposed).is_empty() {
            return wait(run, plan.timeout_ms).map(|()| true);
        }
    }
    Ok(false)
}

fn reconnect(plan: &Plan, run: &mut Run, deposed: &mut NodeSet) -> Result<(), Phrase> {
    if !std::mem::take(deposed).is_empty() {
        run.step(Step::Act(ActionKind::HealAll))?;
        wait(run, 2 * plan.timeout_ms)?;
    }
    Ok(())
}
