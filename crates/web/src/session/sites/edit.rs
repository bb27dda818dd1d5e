//! Edits of a run's sites. An edit is not a membership change: it produces a new scenario that runs from step
//! 0.

use super::carry_over::{self, Change};
use crate::session::{Session, SessionError};
use consensus_playground::model::ids::{CLIENTS_MAX, ClientId, Endpoint, EndpointSet, NodeSet};
use consensus_playground::model::sites::{SITES_MAX, Site};
use consensus_playground::scenario::line_reader::{Line, endpoint};
use consensus_playground::scenario::{Scenario, Step, default_network, sites, text};
use consensus_playground::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, phrase};

/// The round-trip time between the first two sites, in milliseconds. It is the default network's mean, which
/// suits the default timeouts of all protocols.
const ROUND_TRIP_MS: u32 = 40;
const NAMES: [&str; 4] = ["east", "west", "north", "south"];

fn number(word: &str, what: &'static str, low: u64, high: u64) -> Result<u64, Phrase> {
    let mut line = Line::new(1, word);
    let parsed = line.number(what, low, high).and_then(|value| line.end().map(|()| value));
    parsed.map_err(|error| error.message)
}

impl Change<'_> {
    fn site(&self, index: &str) -> Result<usize, Phrase> {
        let index = index.parse().ok().filter(|it| *it < self.sites.len());
        index.ok_or_else(|| phrase!("expected {0}", "a site"))
    }

    fn member(&self, name: &str) -> Result<Endpoint, Phrase> {
        let member = endpoint(name).filter(|it| self.members.contains(*it));
        member.ok_or_else(|| phrase!("expected {0}", "a node such as n1 or a client such as A"))
    }

    fn apply(&mut self, edit: &str, value: &str) -> Result<(), Phrase> {
        let (first, rest) = value.split_once(' ').unwrap_or((value, ""));
        let nodes = self.members.nodes().into();
        let clients = self.members.without(nodes);
        match edit {
            "split" if self.sites.is_empty() => {
                self.add_site()?;
                self.add_site()?;
                for set in [nodes, clients] {
                    for (rank, member) in (0..).zip(set.iter()) {
                        self.place(member, usize::from(rank >= set.len().div_ceil(2)));
                    }
                }
            }
            "add" if !self.sites.is_empty() => self.add_site()?,
            "remove" => self.remove_site(self.site(first)?),
            "rename" => self.rename(self.site(first)?, rest)?,
            "rtt" => {
                let (second, ms) = rest.split_once(' ').unwrap_or((rest, ""));
                let (one, other) = (self.site(first)?, self.site(second)?);
                let ms = number(ms, "a round trip in milliseconds", 0, SPAN_MS_MAX.into())?;
                let row = &mut self.sites.0[one.max(other)].round_trips;
                row.resize(row.len().max(one.min(other) + 1), 0);
                row[one.min(other)] = ms as u32;
            }
            "move" => self.place(self.member(first)?, self.site(rest)?),
            "removeMember" => self.members.remove(self.member(first)?),
            "addNode" => {
                self.resize_nodes(&(nodes.len() + 1).to_string(), Some(self.site(first)?))?
            }
            "addClient" => {
                self.resize_clients(&(clients.len() + 1).to_string(), Some(self.site(first)?))?;
            }
            "nodes" => self.resize_nodes(value, None)?,
            "clients" => self.resize_clients(value, None)?,
            _ => return Err(phrase!("there is no action “{0}”", edit)),
        }
        self.check_node_count(self.members.nodes().len().into())
    }

    fn check_node_count(&self, count: u64) -> Result<(), Phrase> {
        let descriptor = self.old.descriptor();
        let (low, high) = descriptor.nodes_range;
        if (low.into()..=high.into()).contains(&count) {
            return Ok(());
        }
        Err(phrase!(
            "{0} takes {1} to {2|node|nodes}, here are {3}",
            descriptor.title,
            low,
            high,
            count
        ))
    }

    fn resize_nodes(&mut self, count: &str, site: Option<usize>) -> Result<(), Phrase> {
        let count = number(count, "a number of nodes", 0, u16::MAX.into())?;
        self.check_node_count(count)?;
        self.replace(
            self.members.nodes().into(),
            EndpointSet::from(NodeSet::all(count as u16)),
            site,
        );
        Ok(())
    }

    fn resize_clients(&mut self, count: &str, site: Option<usize>) -> Result<(), Phrase> {
        let count = number(count, "a number of clients", 0, CLIENTS_MAX.into())? as u8;
        let wanted = (0..count).map(|id| Endpoint::Client(ClientId(id))).collect();
        self.replace(self.members.without(self.members.nodes().into()), wanted, site);
        Ok(())
    }

    /// Replaces the members `present` by `wanted`. Each new member joins `site`, or if that is `None`, the
    /// site with the fewest members of `wanted`.
    fn replace(&mut self, present: EndpointSet, wanted: EndpointSet, site: Option<usize>) {
        self.members = self.members.without(present).union(wanted);
        for member in wanted.without(present).iter() {
            let count = |index: &usize| self.sites[*index].members.intersection(wanted).len();
            if let Some(site) = site.or((0..self.sites.len()).min_by_key(count)) {
                self.place(member, site);
            }
        }
    }

    fn place(&mut self, member: Endpoint, site: usize) {
        self.sites.0.iter_mut().for_each(|it| it.members.remove(member));
        self.sites.0[site].members.insert(member);
    }

    /// Adds an empty site, whose round-trip time to every other site is the largest between existing sites.
    fn add_site(&mut self) -> Result<(), Phrase> {
        let sites = &mut self.sites.0;
        if sites.len() >= SITES_MAX.into() {
            return Err(phrase!("a scenario has at most {0} sites", SITES_MAX));
        }
        let numbered = (sites.len() + 1..).map(|number| format!("site-{number}"));
        let compass = NAMES.iter().skip(sites.len()).map(|name| (*name).to_owned());
        let name = compass.chain(numbered).find(|name| sites.iter().all(|it| it.name != *name));
        let between = sites.iter().enumerate().flat_map(|(index, it)| &it.round_trips[..index]);
        let round_trips = vec![between.max().copied().unwrap_or(ROUND_TRIP_MS); sites.len()];
        sites.push(Site {
            name: name.unwrap_or_default(),
            members: EndpointSet::default(),
            round_trips,
        });
        Ok(())
    }

    /// Removes a site, and moves its nodes and clients to the site with the shortest round trip to it.
    fn remove_site(&mut self, index: usize) {
        let others = (0..self.sites.len()).filter(|other| *other != index);
        if let Some(nearest) = others.min_by_key(|other| self.sites.round_trip_ms(index, *other)) {
            let members = self.sites[nearest].members.union(self.sites[index].members);
            self.sites.0[nearest].members = members;
        }
        self.sites.0.remove(index);
        for site in &mut self.sites.0[index..] {
            site.round_trips.remove(index);
        }
        self.removed_site = Some(index);
    }

    fn rename(&mut self, index: usize, typed: &str) -> Result<(), Phrase> {
        let word = typed.split_whitespace().collect::<Vec<_>>().join("-");
        let mut others = self.sites.clone();
        others.0.remove(index);
        let name = sites::name(&mut Line::new(1, &word), &others);
        self.sites.0[index].name = name.map_err(|error| error.message)?;
        Ok(())
    }
}

/// True if the scenario's title, description or a note contains `name`, ignoring case.
fn mentions(scenario: &Scenario, name: &str) -> bool {
    let notes = scenario.steps.iter().filter_map(|step| match step {
        Step::Note(_, text) => Some(text),
        _ => None,
    });
    let mut texts = scenario.title.values().chain(scenario.about.values()).chain(notes);
    texts.any(|text| text.to_ascii_lowercase().contains(&name.to_ascii_lowercase()))
}

impl Session {
    /// The scenario text of the current branch after an edit of its sites. A site is given by its index, and
    /// a member (node or client) by its name. `edit` and `value` form one of: `split`, `add`, `remove SITE`,
    /// `rename SITE NAME`, `rtt SITE SITE MS`, `move MEMBER SITE`, `addNode SITE`, `addClient SITE`,
    /// `removeMember MEMBER`, `nodes COUNT`, `clients COUNT` or `protocol NAME`.
    pub(crate) fn with_sites(&self, edit: &str, value: &str) -> Result<String, SessionError> {
        let mut old = self.export(self.branch_end());
        // Drop the trailing steps that playback appended, because minutes of them would be slow to replay.
        while old.steps.len() > self.timeline.scenario().steps.len()
            && old.steps.pop_if(|step| matches!(step, Step::At(_) | Step::Steps(_))).is_some()
        {
        }
        if edit == "protocol" {
            return Ok(text::print(&super::protocol::replaced(&old, value)?));
        }
        let mut change = Change::of(&old);
        change.apply(edit, value).map_err(SessionError::text)?;
        let mut new = Scenario { config: change.config(), open_at: 0, ..old.clone() };
        if new.config.sites.is_empty() != old.config.sites.is_empty() {
            let (usual, own) = (default_network(&new.config), &mut new.config.network);
            (own.delay_min_ms, own.delay_max_ms) = (usual.delay_min_ms, usual.delay_max_ms);
        }
        let mut pairs = change.old_sites.iter().zip(change.sites.iter());
        // Adding an empty site or renaming a site does not change the run, so its notes stay true.
        if edit == "add" {
            // Drop the title and description, which may state the number of sites.
            (new.title, new.about) = Default::default();
            new.blocks = self.timeline.scenario().blocks.clone();
            return Ok(text::print(&new));
        }
        if edit == "rename" && pairs.all(|(was, is)| was == is || !mentions(&old, &was.name)) {
            return Ok(text::print(&new));
        }
        (new.title, new.about, new.steps) = Default::default();
        text::parse(&text::print(&new)).map_err(|error| SessionError::text(error.message))?;
        new.steps = carry_over::possible(&new, change.steps()?)?;
        Ok(text::print(&new))
    }
}
