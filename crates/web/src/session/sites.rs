//! The view of a run's sites (data centres) at the current step: their states, links and reachable quorum.

mod carry_over;
mod edit;
mod protocol;

use consensus_playground::model::action::ActionKind;
use serde::Serialize;

use super::Session;
use consensus_playground::model::ids::{ClientId, Endpoint, EndpointSet, NodeId, NodeSet};
use consensus_playground::model::view::{Quorum, Shape};
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use consensus_playground::world::{Status, World};
use stdx::meter::Meter;

/// The sites and the links between them at the current step. Nodes are numbered from 0, clients from 1000.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct SitesView {
    sites: Vec<SiteView>,
    /// One link for each pair of sites.
    links: Vec<SiteLink>,
    /// The clients that are in no site.
    outside: Vec<u16>,
    /// For each client, the latency of its latest operation; `None` if there is none or it has no response.
    latencies_ms: Vec<Option<u64>>,
    /// The sender and receiver of each cut link that is not already shown as part of a cut between sites.
    other_cuts: Vec<(u16, u16)>,
    quorum: Option<QuorumLine>,
    /// The index of the site for which the page offers a button to fail or repair it; `None` if the scenario
    /// declares its own moves.
    featured: Option<usize>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct SiteView {
    name: String,
    members: Vec<u16>,
    state: SiteState,
    /// The nodes and clients whose links to this site are healed when the user reconnects the site; empty if
    /// none of those links is cut.
    reconnects_to: Vec<u16>,
}

/// The condition of a site. `down` means that all its nodes have crashed individually, whereas `failed` means
/// that the site has failed as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
enum SiteState {
    Up,
    NoLeader,
    Down,
    CutOff,
    Failed,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct SiteLink {
    sites: (usize, usize),
    round_trip_ms: u32,
    /// True if no message passes in either direction.
    is_cut: bool,
}

/// The largest group of connected nodes, and the quorum sizes to compare it with.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct QuorumLine {
    /// The largest set of running nodes that a single node can exchange messages with, including that node.
    nodes: Vec<u16>,
    /// True if cut links keep some running node out of `nodes`.
    is_split: bool,
    /// The size of the largest quorum.
    needed: u32,
    /// The protocol's quorums with their sizes; empty if every quorum is a simple majority.
    sizes: Vec<Quorum>,
}

fn codes(set: EndpointSet) -> Vec<u16> {
    set.iter().map(|member| member.code()).collect()
}

/// All directed links from one set of endpoints to another, except links between two clients.
fn links(from: EndpointSet, to: EndpointSet) -> impl Iterator<Item = (Endpoint, Endpoint)> {
    from.iter()
        .flat_map(move |one| to.iter().map(move |other| (one, other)))
        .filter(|(one, other)| one != other && one.node().or(other.node()).is_some())
}

fn are_separated(world: &World, one: EndpointSet, other: EndpointSet) -> bool {
    links(one, other).next().is_some()
        && links(one, other).all(|(from, to)| world.is_cut(from, to) && world.is_cut(to, from))
}

fn has_cut(world: &World, one: EndpointSet, other: EndpointSet) -> bool {
    world.has_cuts()
        && links(one, other).any(|(from, to)| world.is_cut(from, to) || world.is_cut(to, from))
}

/// The nodes and clients of the sites that can reach no other site. If every site is isolated, as happens
/// when two sites are separated, a site with a majority of the nodes does not count as cut off.
fn cut_off_members(world: &World) -> EndpointSet {
    let (sites, all) = (world.sites(), world.sites().members());
    let alone = sites.iter().filter(|it| are_separated(world, it.members, all.without(it.members)));
    let alone = alone.fold(EndpointSet::default(), |set, site| set.union(site.members));
    match sites.iter().find(|site| 2 * site.members.nodes().len() > all.nodes().len()) {
        Some(largest) if alone == all => all.without(largest.members),
        _ => alone,
    }
}

fn site_views(world: &World, running: NodeSet) -> Vec<SiteView> {
    let cut_off = cut_off_members(world);
    let (mut has_leader, mut candidates) = (false, NodeSet::default());
    for node in running.iter() {
        let view = world.node_view(node);
        has_leader |= view.shape == Shape::Double;
        if view.role.ends_with("candidate") {
            candidates.insert(node);
        }
    }
    let views = world.sites().iter().enumerate().map(|(index, site)| {
        let (members, nodes) = (site.members, site.members.nodes());
        let state = if world.has_failed(index) {
            SiteState::Failed
        } else if !members.intersection(cut_off).is_empty() {
            SiteState::CutOff
        } else if !nodes.is_empty() && nodes.iter().all(|it| world.status(it) == Status::Down) {
            SiteState::Down
        } else if !has_leader && !nodes.intersection(candidates).is_empty() {
            SiteState::NoLeader
        } else {
            SiteState::Up
        };
        // Reconnecting this site leaves other isolated sites isolated, unless they hold all other nodes.
        let others = world.config().members().without(members);
        let connected = Some(others.without(cut_off)).filter(|it| !it.nodes().is_empty());
        let peers = Some(connected.unwrap_or(others)).filter(|it| has_cut(world, members, *it));
        let reconnects_to = codes(peers.unwrap_or_default());
        SiteView { name: site.name.clone(), members: codes(members), state, reconnects_to }
    });
    views.collect()
}

fn site_links(world: &World) -> Vec<SiteLink> {
    let mut found = Vec::new();
    for (other, site) in world.sites().iter().enumerate() {
        for (one, &round_trip_ms) in site.round_trips.iter().enumerate().take(other) {
            let is_cut = are_separated(world, world.sites()[one].members, site.members);
            found.push(SiteLink { sites: (one, other), round_trip_ms, is_cut });
        }
    }
    found
}

fn other_cuts(world: &World, site_links: &[SiteLink], cut_off: EndpointSet) -> Vec<(u16, u16)> {
    if !world.has_cuts() {
        return Vec::new();
    }
    let (sites, all) = (world.sites(), world.config().members());
    let is_shown = |from: Endpoint, to: Endpoint| match sites.locate(from).zip(sites.locate(to)) {
        Some((a, b)) => site_links.iter().any(|it| it.is_cut && it.sites == (a.min(b), a.max(b))),
        None => cut_off.contains(from) || cut_off.contains(to),
    };
    let cuts = links(all, all).filter(|&(from, to)| world.is_cut(from, to) && !is_shown(from, to));
    cuts.map(|(from, to)| (from.code(), to.code())).collect()
}

impl Session {
    pub(crate) fn sites_view(&self) -> SitesView {
        let (world, _meter) = (self.world(), Meter::start(ACTION_WORK_MAX));
        let all = world.config().members();
        let running = all.nodes().iter().filter(|it| world.status(*it) == Status::Up).collect();
        let (sites, links) = (site_views(world, running), site_links(world));
        let latency_ms = |client: u8| {
            let mut records = world.history().records().iter().rev();
            let record = records.find(|record| record.client == ClientId(client))?;
            Some(record.completion.as_ref()?.return_ms - record.call_ms)
        };
        let featured = (0..sites.len()).rev().max_by_key(|index| {
            let (state, nodes) = (sites[*index].state, world.sites()[*index].members.nodes());
            (state == SiteState::Failed, state == SiteState::CutOff, nodes.len())
        });
        SitesView {
            outside: codes(all.without(world.sites().members())),
            latencies_ms: (0..world.config().clients).map(latency_ms).collect(),
            other_cuts: other_cuts(world, &links, cut_off_members(world)),
            quorum: self.quorum_line(running),
            featured: featured.filter(|_| !self.has_play()),
            sites,
            links,
        }
    }

    /// Compares the connected nodes with the protocol's quorum sizes. `None` if the protocol declares no
    /// quorums, if not all nodes vote, or if the quorums may differ from the declared ones.
    fn quorum_line(&self, running: NodeSet) -> Option<QuorumLine> {
        let (world, count) = (self.world(), self.world().config().nodes);
        let (voters, quorums) = world.voters_and_quorums()?;
        if voters != count || self.may_have_other_quorums() {
            return None;
        }
        let group_of = |node: NodeId| -> NodeSet {
            running
                .iter()
                .filter(|it| !has_cut(world, EndpointSet::of(node), EndpointSet::of(*it)))
                .collect()
        };
        let groups = running.iter().filter(|_| world.has_cuts()).map(group_of);
        let group = groups.max_by_key(|it| it.len()).unwrap_or(running);
        let is_majority = quorums.iter().all(|it| it.size == u32::from(count / 2 + 1));
        Some(QuorumLine {
            nodes: codes(group.into()),
            is_split: group != running,
            needed: quorums.iter().map(|it| it.size).max()?,
            sizes: if is_majority { Vec::new() } else { quorums },
        })
    }

    /// True if the actual quorums may differ from those computed from the settings, because a rule is
    /// switched off, a disk has initial contents, or an operator command (such as a membership change) has
    /// run.
    fn may_have_other_quorums(&self) -> bool {
        let (world, cursor) = (self.world(), self.timeline.cursor());
        let mut actions =
            (0..cursor.index).filter_map(|at| self.timeline.action(cursor.branch, at));
        self.notable_rules_off() > 0
            || !world.config().disks.is_empty()
            || actions.any(|it| matches!(it.kind, ActionKind::Command { .. }))
    }
}

#[cfg(test)]
mod tests;
