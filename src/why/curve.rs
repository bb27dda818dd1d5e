//! The share of failing futures at each step, sampled in rounds so that a rough curve comes first.

use super::futures::Futures;
use super::report::Share;
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use stdx::stable_hash::hash_of;

/// A run of up to so many steps is sampled at each one.
pub(super) const DENSE_STEPS_MAX: u64 = 200;
/// A longer one is sampled in so many intervals at first, and bisected where its share rises by so many
/// percentage points, up to so many samples.
const INTERVALS: u64 = 16;
const BISECTED_RISE: u32 = 20;
const POINTS_MAX: usize = 80;
/// The futures of each step in the first round.
const FIRST_ROUND: u32 = 4;
/// A jump is at least so many percentage points, and the square of its z-score at least so large: about one
/// step in 4,000 passes by chance.
const JUMP_MIN: u32 = 5;
const Z_SQUARED_MIN: u128 = 12;

/// A curve as it is sampled.
pub(super) struct Curve {
    points: Vec<(Share, World)>,
    seed: u32,
    /// The futures that each step gets in this round, and in the last one.
    pub round: u32,
    futures: u32,
    work_max: u64,
    pub work: u64,
    pub is_done: bool,
}

fn point(timeline: &Timeline, step: u64) -> (Share, World) {
    (Share { step: step as u32, futures: 0, failed: 0 }, timeline.world_at(BranchId(0), step))
}

impl Curve {
    pub fn new(timeline: &Timeline, length: u64, seed: u32, futures: u32, work_max: u64) -> Self {
        let intervals = if length <= DENSE_STEPS_MAX { length } else { INTERVALS };
        let points =
            (0..=intervals).map(|it| point(timeline, it * length / intervals.max(1))).collect();
        Curve {
            points,
            seed,
            round: FIRST_ROUND.min(futures),
            futures,
            work_max,
            work: 0,
            is_done: false,
        }
    }

    /// The steps that have a sample.
    pub fn shares(&self) -> Vec<Share> {
        self.points.iter().map(|(share, _)| *share).filter(|share| share.futures > 0).collect()
    }

    /// Runs one future, adds a step, or begins the next round.
    pub fn advance(&mut self, timeline: &Timeline, futures: &Futures) {
        let round = self.round;
        if self.work > 2 * self.work_max {
            self.is_done = true;
        } else if let Some((share, world)) =
            self.points.iter_mut().rfind(|(share, _)| share.futures < round)
        {
            let seed = hash_of(&(self.seed, share.step, share.futures));
            share.failed += u32::from(futures.fails(world, seed, &mut self.work));
            share.futures += 1;
        } else if let Some(place) = self.steepest_gap() {
            let step = (self.points[place - 1].0.step + self.points[place].0.step) / 2;
            self.points.insert(place, point(timeline, step.into()));
        } else {
            let affordable = u64::from(round) * self.work_max / self.work.max(1);
            self.round = u64::from(self.futures.min(2 * round)).min(affordable) as u32;
            self.is_done = self.round <= round;
        }
    }

    /// The point after the largest rise whose step is not known yet.
    fn steepest_gap(&self) -> Option<usize> {
        let rise_at = |place: &usize| {
            let (before, after) = (self.points[place - 1].0, self.points[*place].0);
            let is_clear = rise(before, after) > 50 || is_jump(before, after);
            if is_clear && after.step > before.step + 1 { rise(before, after) } else { 0 }
        };
        let steepest = (1..self.points.len()).max_by_key(rise_at)?;
        (self.points.len() < POINTS_MAX && rise_at(&steepest) >= BISECTED_RISE).then_some(steepest)
    }
}

fn rise(before: Share, after: Share) -> u32 {
    after.percent().saturating_sub(before.percent())
}

/// True if a share has risen by more than the sampling error, by a two-proportion z-test.
pub(super) fn is_jump(before: Share, after: Share) -> bool {
    let [a, m, b, n] = [before.failed, before.futures, after.failed, after.futures].map(u128::from);
    let difference = (b * m).saturating_sub(a * n);
    rise(before, after) >= JUMP_MIN
        && difference * difference * (m + n) >= Z_SQUARED_MIN * m * n * (a + b) * (m + n - a - b)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn share(failed: u32, futures: u32) -> Share {
        Share { step: 0, futures, failed }
    }

    #[test]
    fn noise_and_falls_are_no_jumps() {
        assert!(is_jump(share(0, 400), share(32, 400)));
        assert!(is_jump(share(0, 8), share(8, 8)));
        assert!(!is_jump(share(185, 400), share(215, 400)));
        assert!(!is_jump(share(0, 4), share(3, 4)));
        assert!(!is_jump(share(400, 400), share(0, 400)));
    }

    #[test]
    fn rounding_hides_no_future() {
        assert_eq!(
            [0, 1, 102, 399, 400].map(|failed| share(failed, 400).percent()),
            [0, 1, 26, 99, 100]
        );
    }
}
