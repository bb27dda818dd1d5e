//! Adapts a scenario's configuration and steps after an edit of its sites.

use super::links;
use crate::session::{ANSWER_WORK_MAX, SessionError};
use consensus_playground::model::action::{ActionKind, Input};
use consensus_playground::model::ids::{ClientId, Endpoint, EndpointSet, NodeId};
use consensus_playground::model::sites::Sites;
use consensus_playground::scenario::run::{StepError, Unfolding};
use consensus_playground::scenario::{Pace, Scenario, Step};
use consensus_playground::timeline::Timeline;
use consensus_playground::world::{Config, LinkConditions, World};
use stdx::Say;
use stdx::sorted_map::SortedMap;

/// The maximum units of work for a replay that blocks the page. Steps beyond the limit are kept unchecked,
/// and are checked when the page opens the scenario incrementally.
const REPLAY_WORK_MAX: u64 = 10 * ANSWER_WORK_MAX;

/// The sites, nodes and clients after an edit. Nodes and clients keep their old numbers here, so removals
/// leave gaps.
pub(super) struct Change<'a> {
    pub old: &'a Scenario,
    pub old_sites: Sites,
    pub sites: Sites,
    pub members: EndpointSet,
    pub removed_site: Option<usize>,
}

impl<'a> Change<'a> {
    pub fn of(old: &'a Scenario) -> Self {
        let (sites, members) = (old.config.sites.clone(), old.config.members());
        Change { old, old_sites: sites.clone(), sites, members, removed_site: None }
    }

    /// The new id of a node or client once the gaps left by removals are closed; `None` if it was removed.
    fn renumbered_endpoint(&self, member: Endpoint) -> Option<Endpoint> {
        let rank = self.members.iter().position(|it| it == member)? as u32;
        Some(match rank.checked_sub(self.members.nodes().len()) {
            Some(client) => ClientId(client as u8).into(),
            None => NodeId(rank as u16).into(),
        })
    }

    fn renumbered(&self, node: NodeId) -> Option<NodeId> {
        self.renumbered_endpoint(node.into())?.node()
    }

    fn renumbered_set(&self, set: EndpointSet) -> EndpointSet {
        set.iter().filter_map(|member| self.renumbered_endpoint(member)).collect()
    }

    fn rekeyed<T: Clone>(&self, map: &SortedMap<NodeId, T>) -> SortedMap<NodeId, T> {
        let mut new = SortedMap::new();
        for (node, value) in map.iter() {
            if let Some(node) = self.renumbered(*node) {
                new.insert(node, value.clone());
            }
        }
        new
    }

    fn site_index(&self, old: usize) -> Option<usize> {
        match self.removed_site {
            Some(removed) if removed <= old => (removed < old).then(|| old - 1),
            _ => Some(old),
        }
    }

    /// Maps a set of nodes and clients to the edited cluster. If the set contains a whole site, the result
    /// contains all members that this site has after the edit.
    fn set(&self, old: EndpointSet) -> EndpointSet {
        let (mut single, mut of_sites) = (old, EndpointSet::default());
        for (index, site) in self.old_sites.iter().enumerate() {
            if !site.members.is_empty() && site.members.without(old).is_empty() {
                single = single.without(site.members);
                let now = self.site_index(index).map(|index| self.sites[index].members);
                of_sites = of_sites.union(now.unwrap_or_default());
            }
        }
        self.renumbered_set(single.union(of_sites))
    }

    pub fn config(&self) -> Config {
        let (old, nodes) = (&self.old.config, self.members.nodes().len());
        let mut config = Config {
            nodes: nodes as u16,
            clients: (self.members.len() - nodes) as u8,
            clocks: self.rekeyed(&old.clocks),
            rules_off_at: self.rekeyed(&old.rules_off_at),
            ..old.clone()
        };
        // Initial disk contents may name removed nodes in a protocol-specific syntax, so they cannot be
        // renumbered.
        if config.nodes < old.nodes {
            config.disks.clear();
        }
        let mut sites = self.sites.clone();
        sites.0.iter_mut().for_each(|site| site.members = self.renumbered_set(site.members));
        config.sites = sites;
        config.links = self.links(&config);
        config
    }

    /// The per-link network conditions after the edit. Conditions shared by all links between two sites also
    /// apply to those sites' new members. A delay derived from a round-trip time follows the new round-trip
    /// time.
    fn links(&self, config: &Config) -> SortedMap<(Endpoint, Endpoint), LinkConditions> {
        let (old, mut new) = (&self.old.config, SortedMap::new());
        let site_of = |member: Endpoint| {
            let site = self.old_sites.locate(member);
            site.map_or(EndpointSet::of(member), |index| self.old_sites[index].members)
        };
        for (&(from, to), conditions) in old.links.iter() {
            let is_shared = links(site_of(from), site_of(to))
                .all(|(one, other)| old.links.get(&(one, other)) == Some(conditions));
            let [senders, receivers] = [from, to].map(|end| match is_shared {
                true => self.set(site_of(end)),
                false => self.renumbered_set(EndpointSet::of(end)),
            });
            let delay = |it: LinkConditions| (it.delay_min_ms, it.delay_max_ms);
            let usual = old.default_link(from, to);
            for (from, to) in links(senders, receivers) {
                let mut link = *conditions;
                if delay(link) == delay(usual) {
                    (link.delay_min_ms, link.delay_max_ms) = delay(config.default_link(from, to));
                }
                new.insert((from, to), link);
            }
        }
        new
    }

    /// The scenario's steps, renumbered for the edited cluster. Notes, expectations and steps that refer to a
    /// removed node, client or site are dropped.
    pub fn steps(&self) -> Result<Vec<Step>, SessionError> {
        let (mut world, pace, mut steps) = (start_of(self.old)?, self.old.pace, Vec::new());
        for step in &self.old.steps {
            let is_replayed = replay(&mut world, pace, step) == Ok(true);
            steps.extend(match step {
                // Replace a count of actions by its end time, since the same count would end at another time
                // after the edit.
                Step::Steps(_) if is_replayed && pace == Pace::ByTime => {
                    Some(Step::At(world.now_ms()))
                }
                step => self.step(step),
            });
        }
        Ok(steps)
    }

    fn step(&self, step: &Step) -> Option<Step> {
        let mut step = step.clone();
        match &mut step {
            Step::Note(..) | Step::Expect(_) => return None,
            Step::Message(_, selector) => {
                for end in [&mut selector.from, &mut selector.to].into_iter().flatten() {
                    *end = self.renumbered_endpoint(*end)?;
                }
            }
            Step::Act(kind) => *kind = self.action(kind)?,
            _ => {}
        }
        Some(step)
    }

    fn action(&self, kind: &ActionKind) -> Option<ActionKind> {
        let mut inputs = kind.inputs();
        let site = |old: u8| self.site_index(old.into()).map(|index| index as u8);
        let set = |old: EndpointSet| Some(self.set(old)).filter(|it| !it.is_empty());
        if *kind == ActionKind::Loop {
            return None;
        }
        for input in kind.form().inputs {
            match (input, inputs.asked) {
                (Input::node, _) => inputs.node = self.renumbered(inputs.node)?,
                (Input::argument, _) => inputs.argument = self.renumbered(inputs.argument)?,
                (Input::site, _) => inputs.site = site(inputs.site)?,
                (Input::asked, Some(node)) => inputs.asked = self.renumbered(node),
                (Input::from, _) => *inputs.from = set(*inputs.from)?,
                (Input::to, _) => *inputs.to = set(*inputs.to)?,
                (Input::client, _) => {
                    let member = self.renumbered_endpoint(inputs.client.into())?;
                    let Endpoint::Client(client) = member else { return None };
                    inputs.client = client;
                }
                _ => {}
            }
        }
        Some(kind.form().action(inputs))
    }
}

fn start_of(scenario: &Scenario) -> Result<World, SessionError> {
    let timeline = Timeline::begin(Scenario { steps: Vec::new(), open_at: 0, ..scenario.clone() });
    Ok(timeline.map_err(|error| SessionError::text(error.said()))?.world().clone())
}

/// Applies one scenario step to `world`. Returns false if [`REPLAY_WORK_MAX`] is exceeded first.
fn replay(world: &mut World, pace: Pace, step: &Step) -> Result<bool, StepError> {
    if world.work() > REPLAY_WORK_MAX {
        return Ok(false);
    }
    let mut rest = Unfolding::of(world, step)?;
    while world.work() <= REPLAY_WORK_MAX && rest.advance(world, pace)? {}
    Ok(world.work() <= REPLAY_WORK_MAX)
}

/// Replays `steps` from the scenario's initial state, and drops each step that is impossible.
pub(super) fn possible(
    scenario: &Scenario,
    mut steps: Vec<Step>,
) -> Result<Vec<Step>, SessionError> {
    let mut world = start_of(scenario)?;
    steps.retain(|step| {
        let mut after = world.clone();
        replay(&mut after, scenario.pace, step).map(|_| world = after).is_ok()
    });
    Ok(steps)
}
