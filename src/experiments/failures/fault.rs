//! The faults of the table's rows, what may precede them, and the actions that bring them about.

use super::plan::Plan;
use crate::model::action::ActionKind;
use crate::model::ids::{Endpoint, EndpointSet, NodeId};

/// A row's fault, with the indices of its sites.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Fails(usize),
    CutOff(usize),
    LinkCut(usize, usize),
}

/// Network trouble that begins before the last write is acknowledged and ends when the fault occurs. It can
/// keep that write from being replicated, however short the round trips are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Prelude {
    /// Replication lags: messages from the site with this index do not reach the other affected sites.
    Lag(usize),
    /// The link from the writer's site to another is broken, in both directions.
    BrokenLink(usize, usize),
}

fn cut(from: EndpointSet, to: EndpointSet) -> Option<ActionKind> {
    (!from.is_empty() && !to.is_empty())
        .then(|| ActionKind::Cut { from: from.into(), to: to.into() })
}

/// A site's nodes and clients, except a coordination service that is modelled as replicated across all sites.
fn own_members(plan: &Plan, site: usize) -> EndpointSet {
    plan.sites[site]
        .members
        .without(plan.spanning_service().map(Endpoint::Node).into_iter().collect())
}

fn cut_link(plan: &Plan, one: usize, other: usize) -> Vec<ActionKind> {
    let (one, other) = (own_members(plan, one), own_members(plan, other));
    [cut(one, other), cut(other, one)].into_iter().flatten().collect()
}

impl Fault {
    /// The faults for a deployment with this number of sites, one for each row of the table.
    pub fn all(sites: usize) -> Vec<Fault> {
        let cut_off = (0..sites).filter(|_| sites > 2).map(Fault::CutOff);
        let links =
            (0..sites).flat_map(|one| (one + 1..sites).map(move |it| Fault::LinkCut(one, it)));
        (0..sites).map(Fault::Fails).chain(cut_off).chain(links).collect()
    }

    pub fn site(self) -> Option<usize> {
        match self {
            Fault::Fails(site) | Fault::CutOff(site) => Some(site),
            Fault::LinkCut(..) => None,
        }
    }

    /// True if the fault leaves groups of nodes that run but cannot reach each other at all.
    pub fn splits(self, plan: &Plan) -> bool {
        match self {
            Fault::Fails(_) => false,
            Fault::CutOff(_) => true,
            Fault::LinkCut(..) => plan.sites.len() == 2,
        }
    }

    /// True for a cut link whose ends still reach each other through another site.
    pub fn has_detour(self, plan: &Plan) -> bool {
        matches!(self, Fault::LinkCut(..)) && !self.splits(plan)
    }

    /// The coordination service's node, if it is in an affected site but is exempt from the fault because it
    /// models a quorum across all sites.
    pub fn spared(self, plan: &Plan) -> Option<NodeId> {
        let service = plan.spanning_service()?;
        let is_hit = |site: usize| plan.sites[site].members.contains(service);
        match self {
            Fault::Fails(site) | Fault::CutOff(site) => is_hit(site),
            Fault::LinkCut(one, other) => is_hit(one) || is_hit(other),
        }
        .then_some(service)
    }

    pub fn preludes(self, plan: &Plan) -> Vec<Prelude> {
        match self {
            Fault::LinkCut(one, other) => vec![Prelude::Lag(one), Prelude::Lag(other)],
            _ if plan.sites.len() == 1 => Vec::new(),
            Fault::Fails(site) | Fault::CutOff(site) => {
                let others = (0..plan.sites.len()).filter(|it| *it != site);
                let links = others.map(|other| Prelude::BrokenLink(site, other));
                [Prelude::Lag(site)].into_iter().chain(links).collect()
            }
        }
    }

    pub fn actions(self, plan: &Plan) -> Vec<ActionKind> {
        match self {
            // The service's node restarts from its disk at once, to model a takeover by another quorum
            // member.
            Fault::Fails(site) => {
                let failure = ActionKind::FailSite(site as u8);
                [failure].into_iter().chain(self.spared(plan).map(ActionKind::Restart)).collect()
            }
            Fault::CutOff(site) => vec![ActionKind::Partition(own_members(plan, site).into())],
            Fault::LinkCut(one, _) if self.splits(plan) => {
                vec![ActionKind::Partition(plan.sites[one].members.into())]
            }
            Fault::LinkCut(one, other) => cut_link(plan, one, other),
        }
    }

    pub fn repair(self) -> ActionKind {
        match self {
            Fault::Fails(site) => ActionKind::RecoverSite(site as u8),
            _ => ActionKind::HealAll,
        }
    }
}

impl Prelude {
    /// The index of the site whose client writes during the lag or the broken link.
    pub fn site(self) -> usize {
        let (Prelude::Lag(site) | Prelude::BrokenLink(site, _)) = self;
        site
    }

    /// The actions that start the lag or break the link. They cut only links that `fault` severs too, so no
    /// delayed message arrives when the prelude ends.
    pub fn actions(self, plan: &Plan, fault: Fault) -> Vec<ActionKind> {
        let site = match self {
            Prelude::BrokenLink(site, other) => return cut_link(plan, site, other),
            Prelude::Lag(site) => site,
        };
        let reached = match fault {
            Fault::LinkCut(one, other) => plan.sites[one].members.union(plan.sites[other].members),
            _ => plan.sites.members(),
        };
        // Heartbeats to the coordination service still pass, or else the lag would act as a partition.
        let service: EndpointSet = plan.service().map(Endpoint::Node).into_iter().collect();
        let from = plan.sites[site].members.without(service);
        let to = reached.without(from).without(service);
        cut(from, to).into_iter().collect()
    }
}
