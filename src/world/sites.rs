//! Sites in a world: their delays, their failures, and the clients that a partition separates.

use super::{Config, LinkConditions, World};
use crate::model::action::ActionKind;
use crate::model::ids::{CLIENTS_MAX, ClientId, Endpoint, EndpointSet, NodeSet};
use crate::model::sites::Sites;
use crate::model::view::Quorum;

impl Config {
    /// All nodes and clients.
    #[inline(never)]
    pub fn members(&self) -> EndpointSet {
        let mut members = EndpointSet::from(NodeSet::all(self.nodes));
        for client in 0..self.clients.min(CLIENTS_MAX) {
            members.insert(ClientId(client));
        }
        members
    }

    /// The conditions of a link without a `link` line.
    pub fn default_link(&self, from: Endpoint, to: Endpoint) -> LinkConditions {
        match self.sites.delay_ms(from, to) {
            Some(ms) => LinkConditions { delay_min_ms: ms, delay_max_ms: ms, ..self.network },
            None => self.network,
        }
    }
}

impl World {
    pub fn sites(&self) -> &Sites {
        &self.config.sites
    }

    /// The conditions of a link.
    pub fn link(&self, from: Endpoint, to: Endpoint) -> LinkConditions {
        let own = self.config.links.get(&(from, to));
        own.copied().unwrap_or_else(|| self.config.default_link(from, to))
    }

    /// The nodes and clients from which a partition separates `side`. A client without a site reaches both
    /// sides, unless the partition names a client.
    pub(crate) fn other_side(&self, side: EndpointSet) -> EndpointSet {
        let affected = match side.has_clients() {
            true => self.config.members(),
            false => {
                EndpointSet::from(NodeSet::all(self.config.nodes)).union(self.sites().members())
            }
        };
        affected.without(side)
    }

    /// True if clients differ by their sites, links or cuts.
    pub(crate) fn locates_clients(&self) -> bool {
        let has_client = |(from, to): &(Endpoint, Endpoint)| from.max(to).node().is_none();
        !self.sites().is_empty()
            || self.network.has_client_cuts()
            || self.config.links.keys().any(has_client)
    }

    /// The number of voters in the first formula that has quorums, and those quorums.
    pub fn voters_and_quorums(&self) -> Option<(u16, Vec<Quorum>)> {
        let formula = self.formulas().into_iter().find(|it| !it.quorums.is_empty())?;
        Some((formula.voters, formula.quorums))
    }

    /// True between a site's `fail` and its `recover`.
    pub fn has_failed(&self, site: usize) -> bool {
        self.failed_sites & 1 << site != 0
    }

    /// True for a client of a failed site.
    pub(crate) fn is_stopped(&self, endpoint: Endpoint) -> bool {
        self.failed_sites != 0
            && endpoint.node().is_none()
            && self.sites().locate(endpoint).is_some_and(|site| self.has_failed(site))
    }

    /// The ordinary actions that are applied before a site's `fail` or `recover`; empty for any other action.
    /// This way checkers, figures and searches still see only one node or message change at a time.
    pub(crate) fn prelude(&self, kind: &ActionKind) -> Vec<ActionKind> {
        let mut actions = Vec::new();
        let (site, fails) = match *kind {
            ActionKind::FailSite(site) => (site, true),
            ActionKind::RecoverSite(site) => (site, false),
            _ => return actions,
        };
        let Some(site) = self.sites().get(usize::from(site)) else { return actions };
        for member in site.members.iter() {
            let action = match member {
                Endpoint::Node(node) if fails => ActionKind::Crash(node),
                Endpoint::Node(node) => ActionKind::Restart(node),
                Endpoint::Client(client) if fails => ActionKind::GiveUp(client),
                Endpoint::Client(_) => continue,
            };
            if self.check(&action).is_ok() {
                actions.push(action);
            }
        }
        for message in self.network.in_flight().filter(|_| fails) {
            if [message.from, message.to].iter().any(|end| site.members.contains(*end)) {
                actions.push(ActionKind::Drop(message.id));
            }
        }
        actions
    }
}
