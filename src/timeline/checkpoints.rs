//! Worlds kept along a branch, so that seeking replays few actions. They thin out as a run grows:
//! replaying a few hundred actions costs less than a frame, and memory stays bounded. Costly actions get
//! more of them: one at each mark of work (`world/cost.rs`), which is never thinned out.

use crate::world::World;
use stdx::sorted_map::SortedMap;

/// The number of actions between two checkpoints at first. Measured: 256 actions replay in about a
/// millisecond (see benches/README.md), a sixteenth of a frame.
const SPACING_FIRST: u64 = 256;
/// The most checkpoints of one branch; beyond it every other one goes.
const CHECKPOINTS_MAX: usize = 512;

/// The most values in a world that is kept between the marks of work. A run's bound counts the others.
const VALUES_MAX: u64 = 10_000;

/// The checkpoints of one branch, by the number of actions applied.
pub(super) struct Checkpoints {
    spacing: u64,
    /// The number of worlds that are at a mark.
    marks: usize,
    worlds: SortedMap<u64, World>,
}

impl Default for Checkpoints {
    fn default() -> Self {
        Checkpoints { spacing: SPACING_FIRST, marks: 0, worlds: SortedMap::new() }
    }
}

impl Checkpoints {
    /// Keeps a world if its moment is one to be kept.
    pub(super) fn offer(&mut self, index: u64, world: &World) {
        let is_due = index.is_multiple_of(self.spacing) && world.values() <= VALUES_MAX;
        if !(is_due || world.is_at_mark()) || self.worlds.contains_key(&index) {
            return;
        }
        self.marks += usize::from(world.is_at_mark());
        self.worlds.insert(index, world.clone());
        if self.worlds.len() > CHECKPOINTS_MAX.max(self.marks + CHECKPOINTS_MAX / 4) {
            self.spacing *= 2;
            self.worlds
                .retain(|index, world| index.is_multiple_of(self.spacing) || world.is_at_mark());
        }
    }

    /// The last world kept at or before a moment.
    pub(super) fn nearest(&self, index: u64) -> Option<(u64, &World)> {
        self.worlds.range(..=index).next_back().map(|(at, world)| (*at, world))
    }
}
