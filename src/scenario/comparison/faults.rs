//! Which nodes and clients a planned fault affects, and the simulator actions that begin and end it.

use super::{Call, Fault, FaultKind, Plan, Role};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, EndpointSet, NodeId};
use crate::model::sites::Sites;
use crate::scenario::expect::leader;
use crate::world::{Status, World};

impl Fault {
    pub fn lasts_at(&self, ms: u64) -> bool {
        (self.from_ms..self.to_ms).contains(&ms)
    }

    pub fn is_partition(&self) -> bool {
        matches!(self.kind, FaultKind::Partition(_) | FaultKind::PartitionOf(_))
    }

    pub fn role(&self) -> Option<Role> {
        match self.kind {
            FaultKind::PartitionOf(role) | FaultKind::CrashOf(role) => Some(role),
            _ => None,
        }
    }

    /// If the fault targets a role (leader or follower), replaces the role by the node that has it now. If
    /// there is no leader, the first running replica counts as the leader.
    pub fn resolve(&mut self, world: &World, helpers: u16) {
        let Some(role) = self.role() else { return };
        let replicas = (helpers..world.config().nodes).map(NodeId);
        let running = replicas.filter(|node| world.status(*node) != Status::Down);
        let first = leader(world).filter(|node| node.0 >= helpers).or(running.clone().next());
        let node = match role {
            Role::Leader => first,
            Role::Follower => running.rev().find(|node| Some(*node) != first),
        };
        match node {
            Some(node) if self.is_partition() => {
                self.kind = FaultKind::Partition(EndpointSet::of(node))
            }
            Some(node) => self.kind = FaultKind::Crash(node),
            None => {}
        }
    }

    /// The nodes and clients that the fault stops or cuts off; empty for message loss or an unresolved role.
    pub fn members(&self, sites: &Sites) -> EndpointSet {
        match self.kind {
            FaultKind::Partition(side) => side,
            FaultKind::Crash(node) => EndpointSet::of(node),
            FaultKind::SiteFailure(site) => sites[usize::from(site)].members,
            FaultKind::Loss(_) | FaultKind::PartitionOf(_) | FaultKind::CrashOf(_) => {
                EndpointSet::default()
            }
        }
    }

    pub fn affects(&self, client: ClientId, sites: &Sites) -> bool {
        self.members(sites).contains(client)
    }
}

impl Plan {
    pub fn faults_at(&self, ms: u64) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(move |fault| fault.lasts_at(ms))
    }

    pub fn is_down(&self, node: NodeId, ms: u64, world: &World) -> bool {
        self.faults_at(ms)
            .any(|fault| !fault.is_partition() && fault.members(world.sites()).contains(node))
    }

    /// True if a partition separates the request's client from `node` at the time when the request is due.
    pub fn separates(&self, call: &Call, node: NodeId, world: &World) -> bool {
        let mut partitions = self.faults_at(call.at_ms).filter(|fault| fault.is_partition());
        partitions.any(|it| {
            it.affects(call.client, world.sites()) != it.members(world.sites()).contains(node)
        })
    }

    /// The actions that end and begin faults at the time `ms`. If faults overlap, some of these actions may
    /// be redundant, so the caller must skip those that are impossible.
    pub fn transitions(&self, ms: u64, world: &World, clients: Reach) -> Vec<ActionKind> {
        let others = |side| world.config().members().without(side);
        let mut actions = Vec::new();
        for fault in self.faults.iter().filter(|fault| fault.to_ms == ms) {
            match fault.kind {
                kind if self.faults_at(ms).any(|other| other.kind == kind) => {}
                FaultKind::Partition(_) if self.steps.is_empty() => {
                    actions.push(ActionKind::HealAll)
                }
                // Heal only this partition's links, so that links cut by the plan's other steps stay cut.
                FaultKind::Partition(side) => {
                    for (from, to) in [(side, others(side)), (others(side), side)] {
                        actions.push(ActionKind::Heal { from: Box::new(from), to: Box::new(to) });
                    }
                }
                FaultKind::Crash(node) if !self.is_down(node, ms, world) => {
                    actions.push(ActionKind::Restart(node));
                }
                FaultKind::SiteFailure(site) => actions.push(ActionKind::RecoverSite(site)),
                _ => {}
            }
        }
        // Ending one fault may undo part of another, so in that case reapply all active faults.
        let has_ended = !actions.is_empty();
        for fault in self.faults_at(ms).filter(|fault| has_ended || fault.from_ms == ms) {
            actions.push(match fault.kind {
                // A partition affects clients only if it names one, so name the side that has the clients.
                FaultKind::Partition(side) if clients == Reach::OwnSide && !side.has_clients() => {
                    ActionKind::Partition(Box::new(others(side)))
                }
                FaultKind::Partition(side) => ActionKind::Partition(Box::new(side)),
                FaultKind::Crash(node) => ActionKind::Crash(node),
                FaultKind::SiteFailure(site) => ActionKind::FailSite(site),
                FaultKind::Loss(_) | FaultKind::PartitionOf(_) | FaultKind::CrashOf(_) => continue,
            });
        }
        actions
    }
}

/// The nodes that a client can reach during a partition.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    OwnSide,
    BothSides,
}
