//! The liveness property that a loop violates.

use language::Handler;

use super::Timeline;

/// The most evaluations of properties along a run. Each may take the work of a whole action.
const EVALUATIONS_MAX: u64 = 256;
/// The maximum units of work for replaying the run, since the page waits for the result.
const WORK_MAX: u64 = 1_000_000;

impl Timeline {
    /// Among the liveness properties that are false at the start of the loop, returns the one that has been
    /// unmet for longest. A property that must stay true counts as never met.
    pub fn failing_goal(&self, start: u64, end: u64) -> Option<&Handler> {
        let branch = self.cursor.branch;
        let first = self.world_at(branch, start);
        let goals = self.world().config().code()?.program().goals.iter();
        let mut met: Vec<_> = goals.filter(|it| !first.is_true(it)).map(|it| (None, it)).collect();
        let mut world = self.world_at(branch, 0);
        let end = end.min(EVALUATIONS_MAX / met.len().max(1) as u64);
        while met.len() > 1 && world.step() < end && world.work() < WORK_MAX {
            for (step, goal) in &mut met {
                if !goal.name.starts_with("always_") && world.is_true(goal) {
                    *step = Some(world.step());
                }
            }
            world = self.world_from(&world, branch, world.step() + 1);
        }
        met.into_iter().min_by_key(|(step, _)| *step).map(|(_, goal)| goal)
    }
}
