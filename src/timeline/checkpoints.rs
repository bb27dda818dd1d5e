//! Snapshots of the world along a branch, so that seeking replays few actions. They are thinned out as a run
//! grows: replaying a few hundred actions costs less than a frame, and memory stays bounded. A user-defined
//! protocol can have costly actions, so it also gets a permanent checkpoint at each work mark, where its
//! accumulated work passes a threshold (`world/cost.rs`).

use crate::world::World;
use stdx::sorted_map::SortedMap;

/// The number of actions between two checkpoints at first. Measured: 256 actions replay in about a
/// millisecond (see tests/benches/results.md), a sixteenth of a frame.
const SPACING_FIRST: u64 = 256;
/// The maximum number of checkpoints on one branch, not counting permanent ones. Beyond it, every second one
/// is dropped.
const CHECKPOINTS_MAX: usize = 512;
/// The maximum total number of operations copied into a branch's non-permanent checkpoints. Beyond it, every
/// second checkpoint is dropped. Measured: one operation takes about 70 bytes.
const COPIES_MAX: u64 = 3_000_000;
/// Up to so many checkpoints stay however large they are.
const CHECKPOINTS_MIN: usize = 8;
/// The maximum number of values in a world that is kept as a non-permanent checkpoint. The values in
/// permanent checkpoints count towards the run's own limit.
const VALUES_MAX: u64 = 10_000;

/// The checkpoints of one branch, by the number of actions applied.
pub(super) struct Checkpoints {
    spacing: u64,
    copies_max: u64,
    worlds: SortedMap<u64, World>,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Checkpoints { spacing: SPACING_FIRST, copies_max: COPIES_MAX, worlds: SortedMap::new() }
    }
}

impl Checkpoints {
    /// Stores `world` as a checkpoint if one is due after `index` actions.
    pub(super) fn offer(&mut self, index: u64, world: &World) {
        let is_due = index.is_multiple_of(self.spacing) && world.values() <= VALUES_MAX;
        if !(is_due || stays(world)) || self.worlds.contains_key(&index) {
            return;
        }
        self.worlds.insert(index, world.clone());
        let others = self.worlds.values().filter(|world| !stays(world));
        let (count, all) =
            others.fold((0, 0), |(count, all), world| (count + 1, all + copies(world)));
        if count > CHECKPOINTS_MAX || (count > CHECKPOINTS_MIN && all > self.copies_max) {
            self.spacing *= 2;
            self.worlds.retain(|index, world| index.is_multiple_of(self.spacing) || stays(world));
        }
    }

    /// The last world kept at or before a moment.
    pub(super) fn nearest(&self, index: u64) -> Option<(u64, &World)> {
        self.worlds.range(..=index).next_back().map(|(at, world)| (*at, world))
    }
}

fn stays(world: &World) -> bool {
    world.is_at_mark() && world.config().definition.is_some()
}

/// An estimate of the operations in a world's history and logs. Each copy has taken a request and an answer.
fn copies(world: &World) -> u64 {
    let holders = u64::from(world.config().nodes) + 1;
    (world.history().records().len() as u64 * holders).min(world.step() / 2)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::text;
    use crate::world::Schedule;

    #[test]
    fn checkpoints_of_long_logs_thin_out() {
        let scenario = text::parse("protocol raft\nclients 4\nworkload register\n").unwrap();
        let mut world = scenario.entry().world(scenario.config.clone()).unwrap();
        let mut roomy = Checkpoints::default();
        let mut tight = Checkpoints { copies_max: 100, ..Checkpoints::default() };
        while world.step() < 12 * SPACING_FIRST {
            world.apply(&world.next_action(Schedule::ByTime).unwrap()).unwrap();
            roomy.offer(world.step(), &world);
            tight.offer(world.step(), &world);
        }
        assert_eq!((roomy.worlds.len(), tight.worlds.len()), (12, 6));
    }
}
