//! One side as it runs. A side with a helper has a node more than the comparison, so its replica n1 is its
//! node n2. Nothing outside this file and [`super::side`] sees a side's own numbers.

use crate::model::ids::{EndpointSet, NodeId};
use crate::page::bands::{Reach, Run};
use crate::scenario::Scenario;
use crate::scenario::comparison::{
    Comparison, FaultKind, Plan, helpers_of, moved, renumbered, with_helper,
};
use stdx::{Phrase, Say};

pub struct Contender {
    pub header: Scenario,
    plan: Plan,
    /// The number of nodes before the comparison's n1.
    pub added: u16,
    /// The site of these nodes.
    pub helper_site: Option<String>,
}

impl Contender {
    /// `plan` is the comparison's resolved plan.
    pub fn of(comparison: &Comparison, plan: &Plan, side: usize) -> Contender {
        // A helper stands for a replicated service, so it avoids the faults.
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

impl Comparison {
    fn helpers(&self, side: usize) -> Result<u16, Phrase> {
        let header = &self.headers[side];
        let world = header.entry().world(header.config.clone());
        Ok(helpers_of(&world.map_err(|error| error.said())?))
    }

    /// As [`Comparison::with_extra_helpers`], unless something happens to the first side's helper.
    pub(super) fn with_equal_replicas(&self) -> Option<Comparison> {
        let sites = &self.headers[0].config.sites;
        let is_hit = self.plan.faults.iter().any(|it| it.members(sites).contains(NodeId(0)));
        if is_hit && self.helpers(0).ok()? > 0 {
            return None;
        }
        self.with_extra_helpers(0).ok().filter(|it| it.omitted.len() == self.omitted.len())
    }

    /// Takes one side's helper out of the cluster, with all that names it. That side's replicas keep their
    /// faults and their clients.
    pub(super) fn with_extra_helpers(&self, side: usize) -> Result<Comparison, Phrase> {
        let taken = if self.has_extra_helpers { 0 } else { self.helpers(side)? };
        let mut text =
            format!("helpers extra\nboth nodes {}\n", self.headers[0].config.nodes - taken);
        for line in self.to_string().lines() {
            let new = renumbered(line, -i32::from(taken));
            let names_helper = new.split(|it: char| !it.is_alphanumeric()).any(|word| word == "n0");
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["first" | "second", ..] => text += line,
                ["both", "nodes", ..] => continue,
                _ if taken == 0 || !names_helper => text += &new,
                ["both", "site", ..] => text += &new.replace(" n0", ""),
                ["home" | "request", ..] => text += &new.replace(" n0", " n1"),
                ["fault", _, _, "partition", ..] if new.matches(" n").count() > 1 => {
                    text += &new.replace(" n0", "");
                }
                ["fault", _, _, ref what @ ..] | ["step", _, ref what @ ..] => {
                    text += &format!("omitted {}", what.join(" "));
                }
                _ => continue,
            }
            text.push('\n');
        }
        Comparison::parse(&text)
    }
}
