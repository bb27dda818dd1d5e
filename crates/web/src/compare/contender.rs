//! The scenario and plan that one side of a comparison actually runs.
//!
//! Some protocols need a *helper*: a node that holds no replica, such as a configuration service. Such a side
//! has one node more than the comparison, so the comparison's replica n1 is its node n2. Only this file and
//! [`super::side`] see a side's own node numbers; the page gets them only as names.

use crate::bands::{Reach, Run};
use consensus_playground::model::ids::EndpointSet;
use consensus_playground::scenario::Scenario;
use consensus_playground::scenario::comparison::{
    Comparison, FaultKind, Plan, moved, renumbered, with_helper,
};
use stdx::Phrase;

pub struct Contender {
    pub header: Scenario,
    plan: Plan,
    /// The number of helper nodes (0 or 1) inserted before the first replica, which shifts all node numbers.
    pub added: u16,
    /// The site of the inserted helper node; `None` without such a node or without sites.
    pub helper_site: Option<String>,
}

impl Contender {
    /// Prepares side 0 or 1 for running. `plan` is the result of [`Comparison::resolved`].
    pub fn of(comparison: &Comparison, plan: &Plan, side: usize) -> Contender {
        // The helper node models a fault-tolerant service, so put it in a site that no fault hits, if any.
        let sites = &comparison.headers[side].config.sites;
        let hit =
            plan.faults.iter().fold(EndpointSet::default(), |all, it| all.union(it.members(sites)));
        let spared =
            sites.iter().position(|site| site.members.intersection(hit).is_empty()).unwrap_or(0);
        let own = &comparison.sides[side];
        match comparison
            .has_extra_helpers
            .then(|| with_helper(&comparison.cluster, own, spared))
            .flatten()
        {
            Some(header) => Contender {
                header,
                plan: shifted(plan.clone()),
                added: 1,
                helper_site: sites.get(spared).map(|site| site.name.clone()),
            },
            None => Contender {
                header: comparison.headers[side].clone(),
                plan: plan.clone(),
                added: 0,
                helper_site: None,
            },
        }
    }

    pub fn warmed_up(&self) -> Result<Run, Phrase> {
        Run::warmed_up(&self.header, &self.plan, Reach::OwnSide)
    }
}

fn shifted(mut plan: Plan) -> Plan {
    let asked = plan.calls.iter_mut().filter_map(|call| call.node.as_mut());
    for node in asked.chain(&mut plan.homes).chain(&mut plan.leader) {
        node.0 += 1;
    }
    for fault in &mut plan.faults {
        match &mut fault.kind {
            FaultKind::Crash(node) => node.0 += 1,
            FaultKind::Partition(side) => *side = moved(*side, 1),
            _ => {}
        }
    }
    for (_, line) in &mut plan.steps {
        *line = renumbered(line, 1);
    }
    plan
}
