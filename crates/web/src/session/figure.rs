//! Builds the protocol's figure for the current step, and caches the recent worlds that the figure is based
//! on.

pub(super) mod callouts;
mod tiles;
mod traffic;

use super::opening::SLICE_WORK;
use super::stage::CARDS_MAX;
use super::{ACTION_WORK_MAX, Session, TextProblem};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{ClientId, Endpoint, NodeId};
use consensus_playground::model::picture::{Arrangement, Link, Picture, TILED_NODES_MAX};
use consensus_playground::protocol::observation::{Observed, RecentSteps};
use consensus_playground::scenario::blocks::BlockKind;
use consensus_playground::scenario::{Pace, Scenario, Step};
use consensus_playground::timeline::BranchId;
use consensus_playground::world::World;
use stdx::meter::Meter;
use stdx::phrase;

/// The maximum number of earlier steps that a figure can inspect.
const STEPS_MAX: u64 = 96;
/// The maximum number of data keys for which a figure reserves space.
const KEYS_MAX: usize = 3;

/// A cache of consecutive worlds of one branch, ending at the step whose figure was built last.
pub(super) struct RecentWorlds {
    branch: BranchId,
    worlds: Vec<World>,
    keys: u64,
}

/// Intermediate results that are reused between the pictures of successive steps.
#[derive(Default)]
pub(super) struct PictureCache {
    defaults: Vec<tiles::TileDefaults>,
    at_note: Option<Box<callouts::Snapshot>>,
}

impl Session {
    /// Runs a Python model's drawing code at the steps `from..to` of the current branch, and returns the
    /// first error on each source line. Stops early after `STEPS_MAX` steps or `SLICE_WORK` units of work.
    pub(crate) fn figure_failures(&self, from: u64, to: u64) -> Vec<TextProblem> {
        let mut problems: Vec<TextProblem> = Vec::new();
        let (timeline, branch) = (&self.timeline, self.timeline.cursor().branch);
        let to = to.min(timeline.length(branch) + 1).min(from + STEPS_MAX);
        if from >= to || timeline.world().config().nodes > TILED_NODES_MAX {
            return problems;
        }
        let mut before = from.checked_sub(1).map(|step| timeline.world_at(branch, step));
        let work = before.as_ref().map_or(0, World::work);
        for step in from..to {
            let world = match &before {
                Some(before) => timeline.world_from(before, branch, step),
                None => timeline.world_at(branch, step),
            };
            let in_sentence = || {
                let step =
                    world.node_step(before.as_ref()?, &timeline.action(branch, step - 1)?.kind)?;
                Some((step.node, world.config().code()?.sentence_failure(&step)?))
            };
            for (node, fault) in
                world.figure_failures(before.as_ref()).into_iter().chain(in_sentence())
            {
                if problems.iter().all(|known| known.line != fault.line) {
                    let message = phrase!("{0} (at {1}, step {2})", fault.message, node, step);
                    problems.push(TextProblem { line: fault.line, column: fault.column, message });
                }
            }
            // Stop early, because replaying costly actions would make the editor unresponsive.
            if world.work().saturating_sub(work) > SLICE_WORK {
                break;
            }
            before = Some(world);
        }
        problems
    }

    /// The complete picture of the current step, with ids, messages and callouts, ready for the page's
    /// layout.
    pub(crate) fn picture(&mut self) -> Picture {
        let (mut picture, world) = (self.described_picture(), self.timeline.world());
        if picture.tiles.is_empty() {
            picture.arrangement = Arrangement::Circle;
        }
        if world.config().nodes <= CARDS_MAX {
            let _meter = Meter::start(ACTION_WORK_MAX);
            tiles::resolve(&mut picture, world, &mut self.picture_cache.defaults);
            tiles::complete_parts(&mut picture);
            traffic::complete(&mut picture, &self.timeline, self.recent_worlds());
        }
        if let Some(node) = world.violation().and(world.touched())
            && picture.blamed.is_empty()
        {
            picture.blamed.push(node.0);
        }
        picture.changed = world.changed_by_shared_action().map(|node| node.0).collect();
        picture.has_sites = !world.sites().is_empty();
        picture.has_source = world.config().source().is_some();
        picture.is_table = self.timeline.scenario().blocks.has(BlockKind::Table);
        picture.has_table = picture.is_table
            || world.config().code().is_some_and(|code| code.program().designs().is_some());
        picture.is_cell =
            picture.has_table && self.timeline.scenario().blocks.has(BlockKind::Start);
        picture.client_cuts = client_cuts(world);
        self.add_callouts(&mut picture);
        picture
    }

    /// The pictures of the previous and the current step, with their tiles (the nodes' boxes) completed.
    /// `None` if the cluster is too large for tiles, or the previous world is not cached.
    pub(super) fn last_two_pictures(&mut self) -> Option<[Picture; 2]> {
        if self.world().config().nodes > TILED_NODES_MAX {
            return None;
        }
        let new = self.figure_of_protocol();
        let recent = self.recent.as_ref()?;
        let (after, earlier) = recent.worlds.split_last()?;
        let before = earlier.last()?;
        let steps: Vec<&dyn Observed> = earlier.iter().map(|world| world as _).collect();
        let is_manual = self.timeline.scenario().pace == Pace::ByHand;
        let old = before.figure(RecentSteps { steps: &steps, keys: recent.keys, is_manual });
        Some([(old, before), (new, after)].map(|(mut picture, world)| {
            let _meter = Meter::start(ACTION_WORK_MAX);
            tiles::resolve(&mut picture, world, &mut self.picture_cache.defaults);
            tiles::complete_parts(&mut picture);
            picture
        }))
    }

    /// The picture of the current step as the protocol describes it, before defaults and ids are filled in.
    /// The result does not depend on which steps were displayed earlier.
    pub(crate) fn described_picture(&mut self) -> Picture {
        let mut figure = self.figure_of_protocol();
        let has_loop = self.timeline.loop_of(self.timeline.cursor().branch).is_some();
        figure.is_design |= has_loop
            || figure.is_declared && !self.world().violations().is_empty()
            || self.recent_worlds().iter().chain([self.world()]).any(|it| !it.printed().is_empty());
        // Only the space-time diagram can show both the prefix and the loop of a liveness counterexample.
        if has_loop && figure.arrangement == Arrangement::Circle {
            figure.arrangement = Arrangement::Lanes;
        }
        figure
    }

    /// The cached worlds from which the last figure was built; empty if they belong to another branch.
    pub(super) fn recent_worlds(&self) -> &[World] {
        let recent = self.recent.as_ref().filter(|it| it.branch == self.timeline.cursor().branch);
        recent.map_or(&[], |recent| &recent.worlds)
    }

    fn figure_of_protocol(&mut self) -> Picture {
        let (timeline, cursor) = (&self.timeline, self.timeline.cursor());
        let world = timeline.world();
        let is_manual = timeline.scenario().pace == Pace::ByHand;
        if world.config().nodes > TILED_NODES_MAX {
            return world.figure(RecentSteps { steps: &[world], keys: 0, is_manual });
        }
        // Look back fewer steps if actions are costly, because replaying them would delay the animation
        // frame.
        let affordable = SLICE_WORK * cursor.index / world.work().max(1);
        let first = cursor.index.saturating_sub(STEPS_MAX.min(affordable));
        let recent = self.recent.get_or_insert_with(|| RecentWorlds {
            branch: cursor.branch,
            worlds: Vec::new(),
            keys: key_count(timeline.scenario()),
        });
        let worlds = &mut recent.worlds;
        let is_usable = recent.branch == cursor.branch
            && worlds.first().is_some_and(|oldest| oldest.step() <= first);
        worlds.retain(|old| is_usable && (first..=cursor.index).contains(&old.step()));
        recent.branch = cursor.branch;
        if worlds.is_empty() {
            worlds.push(timeline.world_at(cursor.branch, first));
        }
        while let Some(last) = worlds.last().filter(|last| last.step() < cursor.index) {
            worlds.push(timeline.world_from(last, cursor.branch, last.step() + 1));
        }
        let mut steps: Vec<&dyn Observed> = Vec::new();
        for world in worlds.iter() {
            steps.push(world);
        }
        let mut figure = world.figure(RecentSteps { steps: &steps, keys: recent.keys, is_manual });
        for tile in &mut figure.tiles {
            tile.is_byzantine = world.is_liar(NodeId(tile.node));
        }
        figure
    }
}

fn client_cuts(world: &World) -> Vec<Link> {
    let mut cuts = Vec::new();
    for client in (0..world.config().clients).map(ClientId).map(Endpoint::Client) {
        for node in (0..world.config().nodes).map(NodeId).map(Endpoint::Node) {
            for (from, to) in [(client, node), (node, client)] {
                if world.is_cut(from, to) {
                    cuts.push(Link { from: from.code().into(), to: to.code().into() });
                }
            }
        }
    }
    cuts
}

/// The number of distinct data keys in a scenario's requests, at most [`KEYS_MAX`]. A workload counts as the
/// maximum, and initial disk contents count as at least one key.
pub(super) fn key_count(scenario: &Scenario) -> u64 {
    if scenario.config.workload.is_some() {
        return KEYS_MAX as u64;
    }
    let mut keys: Vec<&str> = Vec::new();
    for step in &scenario.steps {
        if let Step::Act(ActionKind::Invoke { operation, .. }) = step
            && keys.len() < KEYS_MAX
            && !keys.contains(&&**operation.key())
        {
            keys.push(operation.key());
        }
    }
    (keys.len() as u64).max((!scenario.config.disks.is_empty()).into())
}

#[cfg(test)]
mod tests;
