//! Sites: the data centres, regions or availability zones in which nodes and clients are located.

use std::ops::Deref;

use super::ids::{ClientId, Endpoint, EndpointSet, NodeId};

/// The most sites of a scenario.
pub const SITES_MAX: u8 = 32;
/// The most characters of a site's name.
pub(crate) const NAME_CHARS_MAX: usize = 40;

/// A data centre, with its nodes and clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Site {
    /// The site's name in scenarios.
    pub name: String,
    /// Nodes and clients.
    pub members: EndpointSet,
    /// Round trips in milliseconds to each earlier site, and then within this site if a scenario gives one.
    pub round_trips: Vec<u32>,
}

/// The sites of a scenario, in the order of their lines. If there are any, every node is in exactly one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sites(pub Vec<Site>);

impl Deref for Sites {
    type Target = [Site];

    fn deref(&self) -> &[Site] {
        &self.0
    }
}

impl Sites {
    /// The index of the site of a node or client.
    pub fn locate(&self, endpoint: Endpoint) -> Option<usize> {
        self.iter().position(|site| site.members.contains(endpoint))
    }

    /// The members of all sites.
    pub fn members(&self) -> EndpointSet {
        self.iter().fold(EndpointSet::default(), |all, site| all.union(site.members))
    }

    /// The round trip between two sites, by their indices.
    pub fn round_trip_ms(&self, one: usize, other: usize) -> Option<u32> {
        self.get(one.max(other))?.round_trips.get(one.min(other)).copied()
    }

    /// The one-way delay. The two directions of an odd round trip differ by 1 ms, so that their sum is exact.
    pub fn delay_ms(&self, from: Endpoint, to: Endpoint) -> Option<u32> {
        let (sender, receiver) = (self.locate(from)?, self.locate(to)?);
        let is_longer = (sender, from) < (receiver, to);
        Some((self.round_trip_ms(sender, receiver)? + u32::from(is_longer)) / 2)
    }

    /// The first node of the client's own site, or else of the nearest site that has one.
    pub fn nearest_node(&self, client: ClientId) -> Option<NodeId> {
        let own = self.locate(Endpoint::Client(client))?;
        let candidates = self.iter().enumerate().filter_map(|(index, site)| {
            let distance = self.round_trip_ms(own, index).filter(|_| index != own);
            Some((distance, site.members.nodes().iter().next()?))
        });
        candidates.min().map(|(_, node)| node)
    }

    /// The names of a set's members, with a site's name in place of a whole site.
    pub fn names(&self, mut set: EndpointSet) -> Vec<String> {
        let mut names = Vec::new();
        for site in self.iter() {
            if !site.members.is_empty() && site.members.without(set).is_empty() {
                names.push(site.name.clone());
                set = set.without(site.members);
            }
        }
        names.extend(set.iter().map(|member| member.to_string()));
        names
    }
}
