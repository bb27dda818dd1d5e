//! Why a site's client cannot write at the end of a fault.

use stdx::{Phrase, phrase};

use super::clients::reaches;

use super::leaders::claimants;
use super::models::{SERVICE_NODE, Service, setting};
use super::plan::Plan;
use super::trial::Trial;
use super::writes::replicas_of;
use crate::model::ids::{NodeId, NodeSet};
use crate::world::World;

/// Explains why the blocked site that reaches the most nodes cannot write, since that site had the best
/// chance. `key` is the key of an unanswered write. `None` if no site is blocked.
pub(super) fn of(plan: &Plan, world: &World, trial: &Trial, key: &str) -> Option<Phrase> {
    let all = NodeSet::all(world.config().nodes);
    let reached_from =
        |site: usize| all.iter().filter(|it| reaches(world, plan.clients[site], *it)).collect();
    let stalled =
        plan.survivors(trial.fault).into_iter().filter(|site| trial.routes[*site].is_none());
    let chance = |it: &NodeSet| (it.len(), plan.service().is_some_and(|node| it.contains(node)));
    Some(explanation(plan, world, trial, stalled.map(reached_from).max_by_key(chance)?, key))
}

/// The most fundamental reason why a client that can reach only the nodes in `reached` cannot write.
fn explanation(plan: &Plan, world: &World, trial: &Trial, reached: NodeSet, key: &str) -> Phrase {
    if reached.intersection(plan.replicas()).is_empty() {
        return phrase!("no replica is within reach");
    }
    let leaders = claimants(plan, world);
    let is_served = |node: NodeId| leaders.contains(node) && !reached.contains(node);
    if trial.fault.has_detour(plan)
        && trial.routes.iter().flatten().any(|route| is_served(route.node))
    {
        return phrase!("no direct path to the leader");
    }
    if let Some(cause) =
        no_quorum(plan, world, reached, key).or_else(|| no_service(plan, world, reached, leaders))
    {
        return cause;
    }
    if plan.has_short_election_timeout {
        return phrase!("elections time out");
    }
    if plan.model.slow_heartbeat(&plan.basis).is_some() {
        return phrase!("healthy nodes time out");
    }
    match (leaders.intersection(reached).iter().next(), trial.first_leader) {
        (Some(leader), _) => phrase!("{0} waits for a node that it cannot reach", leader),
        (None, Some(_)) if plan.service().is_some() => {
            phrase!("no in-sync replica is left to lead")
        }
        (None, Some(leader)) => phrase!("no node takes over from {0}", leader),
        (None, None) => phrase!("a write needs a node that is out of reach"),
    }
}

fn no_quorum(plan: &Plan, world: &World, reached: NodeSet, key: &str) -> Option<Phrase> {
    let nodes = world.config().nodes;
    let (count, sizes) = match world.voters_and_quorums() {
        Some((count, quorums)) if plan.service().is_none() => {
            (count, quorums.iter().map(|it| it.size).collect())
        }
        _ if plan.model.needs_majority => {
            let members =
                setting(&plan.basis, "members").filter(|it| (1..nodes.into()).contains(it));
            let count = members.map_or(nodes, |count| count as u16);
            (count, vec![u32::from(count / 2 + 1)])
        }
        _ => return None,
    };
    // The voters are the key's replicas if there are `count` of those, and otherwise the first `count` nodes.
    let voters = Some(replicas_of(world, key)).filter(|it| it.len() == u32::from(count));
    let left = voters.unwrap_or(NodeSet::all(count)).intersection(reached).len();
    let needed = sizes.into_iter().filter(|size| *size > left).max()?;
    Some(phrase!("no quorum: {0} of {1}, needs {2}", left, count, needed))
}

/// The explanation if the coordination service is unreachable, or if fewer replicas remain than the settings
/// require.
fn no_service(plan: &Plan, world: &World, reached: NodeSet, leaders: NodeSet) -> Option<Phrase> {
    let service = plan.model.service?;
    if !reached.contains(SERVICE_NODE) {
        let site = &plan.sites[plan.sites.locate(SERVICE_NODE.into())?].name;
        return Some(phrase!("{0} is out of reach, in {1}", service.name(), site));
    }
    let leader = leaders.intersection(reached).iter().next();
    let follows =
        |it: &NodeId| leader.is_none_or(|leader| !world.is_cut(leader.into(), (*it).into()));
    let left = reached.intersection(plan.replicas()).iter().filter(follows).count() as u32;
    let least = |id, left: u32| setting(&plan.basis, id).filter(|least| *least > left);
    match service {
        Service::Controller => least("min-insync-replicas", left).map(|least| {
            phrase!("too few replicas: {0}, but min-insync-replicas is {1}", left, least)
        }),
        Service::Views => least("least-backups", left - 1).map(|least| {
            phrase!("too few backups: {0}, but least-backups is {1}", left - 1, least)
        }),
        Service::Master => None,
    }
}

impl Service {
    pub fn name(self) -> Phrase {
        match self {
            Service::Controller => phrase!("the controller"),
            Service::Views => phrase!("the view service"),
            Service::Master => phrase!("the master"),
        }
    }
}
