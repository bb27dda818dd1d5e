//! Estimates the *curve*: for each step, the fraction of random continuations that end in the violation.
//!
//! Sampling proceeds in rounds of growing size, so a rough estimate is available early. If the run is costly
//! to simulate, later rounds sample only the steps where the fraction may rise significantly.

use super::Options;
use super::futures::{Extent, Futures};
use super::inputs::{Inputs, Origin};
use super::jumps::{Rise, jumps};
use super::report::Share;
use super::script::is_choice;
use crate::timeline::{BranchId, Timeline};
use crate::world::World;
use stdx::stable_hash::hash_of;

/// In a run of at most this many steps, the chance of failure is sampled at every step.
pub(super) const DENSE_STEPS_MAX: u64 = 200;
/// A long run is first sampled at the ends of `INTERVALS` equal intervals. An interval is bisected if the
/// chance of failure rises in it by at least `BISECTED_RISE` percentage points, until `POINTS_MAX` steps are
/// sampled.
const INTERVALS: u64 = 16;
const BISECTED_RISE: u32 = 20;
const POINTS_MAX: usize = 80;
/// The number of random continuations per step in the first round of sampling.
const FIRST_ROUND: u32 = 4;
/// *Even* rounds sample every step. Together they may use the curve's work limit divided by this number, and
/// at least `EVEN_WORK_MIN`. The rest is left for the steps around possible jumps.
const EVEN_WORK_DIVISOR: u64 = 4;
const EVEN_WORK_MIN: u64 = 25_000_000;

/// The incremental sampling of the chance of failure after each step of a run.
pub(super) struct Curve {
    points: Vec<(Share, World)>,
    pub inputs: Inputs,
    /// Random continuations repeat only those faults and requests of the run that come after this step.
    pub repeats_after: u32,
    /// The step of the fault or request to blame if no earlier step matters; see [`Inputs::suspect`].
    pub suspect: u32,
    seed: u32,
    /// The number of random continuations per step at which the current round ends.
    pub round: u32,
    /// The number of random continuations per step at which the final round ends.
    futures: u32,
    /// The number of random continuations that every sampled step has had so far.
    even_round: u32,
    /// The steps that the current round samples; `None` if it samples all of them.
    focus: Option<Vec<u32>>,
    work_max: u64,
    pub work: u64,
    /// The value of `work` when sampling last started over. The work limit counts from there.
    resampled_at: u64,
    pub is_done: bool,
}

fn point(timeline: &Timeline, step: u64) -> (Share, World) {
    (Share { step: step as u32, futures: 0, failed: 0 }, timeline.world_at(BranchId(0), step))
}

impl Curve {
    /// Prepares the sampling. `needed` lists the steps without which the run would not fail.
    pub fn new(
        timeline: &Timeline,
        futures: &Futures,
        needed: &[u32],
        options: Options,
        work_max: u64,
    ) -> Self {
        let (length, inputs) = (futures.length, Inputs::new(timeline, futures));
        let Options { seed, futures } = options;
        let intervals = if length <= DENSE_STEPS_MAX { length } else { INTERVALS };
        let points =
            (0..=intervals).map(|it| point(timeline, it * length / intervals.max(1))).collect();
        Curve {
            points,
            suspect: inputs.suspect(needed),
            inputs,
            repeats_after: 0,
            seed,
            round: FIRST_ROUND.min(futures),
            futures,
            even_round: 0,
            focus: None,
            work_max,
            work: 0,
            resampled_at: 0,
            is_done: false,
        }
    }

    /// The counts of failing continuations, for each step that has had at least one continuation.
    pub fn shares(&self) -> Vec<Share> {
        self.points.iter().map(|(share, _)| *share).filter(|share| share.futures > 0).collect()
    }

    /// Does one piece of the sampling: runs one random continuation, adds a step to sample, or begins the
    /// next round.
    pub fn advance(&mut self, timeline: &Timeline, futures: &Futures) {
        let (round, work) = (self.round, self.work - self.resampled_at);
        let is_wanted = |step| self.focus.as_ref().is_none_or(|steps| steps.contains(&step));
        let is_short = |(share, _): &(Share, World)| share.futures < round && is_wanted(share.step);
        if work > 2 * self.work_max {
            self.is_done = true;
        } else if let Some(index) = self.points.iter().rposition(is_short) {
            self.sample(timeline, futures, index);
        } else if let Some(place) = self.steepest_gap().filter(|_| self.focus.is_none()) {
            let step = (self.points[place - 1].0.step + self.points[place].0.step) / 2;
            self.points.insert(place, point(timeline, step.into()));
        } else if !self.begin_round(work) {
            (self.focus, self.round) = (None, self.even_round);
            self.is_done = true;
            self.examine_suspect();
        }
    }

    /// Starts the next round with up to twice the sample size. Returns false if no step needs more samples,
    /// or if the work limit is reached.
    fn begin_round(&mut self, work: u64) -> bool {
        let (round, doubled) = (self.round, self.futures.min(2 * self.round));
        let even_work = EVEN_WORK_MIN.max(self.work_max / EVEN_WORK_DIVISOR);
        let affordable = u64::from(round) * even_work / work.max(1);
        if self.focus.is_none() {
            self.even_round = round;
            if affordable > u64::from(round) {
                self.round = affordable.min(doubled.into()) as u32;
                return self.round > round;
            }
        }
        let rises = self.points.windows(2).map(|pair| Rise { before: pair[0].0, after: pair[1].0 });
        let open = rises.filter(|rise| rise.is_undecided());
        let steps = Vec::from_iter(open.flat_map(|rise| [rise.before.step, rise.after.step]));
        let goes_on =
            doubled > round && !steps.is_empty() && work < self.work_max.max(even_work) / 2;
        (self.focus, self.round) = (Some(steps), doubled);
        goes_on
    }

    /// Runs one random continuation from `points[index]`. A continuation makes its own random choices, so a
    /// step that only fixes the outcome of a choice shares the sample of the step before it.
    fn sample(&mut self, timeline: &Timeline, futures: &Futures, index: usize) {
        let is_shared = |index: &usize| {
            let step = self.points[*index].0.step;
            is_choice(timeline, step.into()) && self.points[index - 1].0.step + 1 == step
        };
        let first = (1..=index).rfind(|index| !is_shared(index)).unwrap_or(0);
        let (mut share, world) = (self.points[first].0, &self.points[first].1);
        if share.futures < self.round {
            let mut future = world.fork(hash_of(&(self.seed, share.step, share.futures)));
            if share.step.max(self.repeats_after) < self.inputs.last {
                future = self.inputs.repeat(future, self.repeats_after, futures, &mut self.work);
            }
            share.failed +=
                u32::from(futures.play(future, Extent::Whole, &mut self.work, &mut drop));
            share.futures += 1;
        }
        for (own, _) in &mut self.points[first..=index] {
            *own = Share { step: own.step, ..share };
        }
    }

    /// Samples the steps before the suspected fault again, without that fault, if none of them raises the
    /// chance of failure. This is needed because a fault that all continuations repeat cannot show as a rise.
    /// If the continuations still fail nearly as often, sampling starts over without repeating any fault or
    /// request.
    fn examine_suspect(&mut self) {
        if self.repeats_after > 0 {
            let index = self.points.partition_point(|(share, _)| share.step < self.suspect);
            let [before, after] = [index - 1, index].map(|index| self.points[index].0.percent());
            if self.suspect == self.inputs.last || 3 * before <= 2 * after {
                return;
            }
            self.suspect = self.inputs.last;
        }
        let suspect = self.suspect;
        let is_earlier_cause = |rise: &Rise| {
            rise.after.step < suspect && self.inputs.origin(rise.after.step) != Origin::User
        };
        let mut earlier = self.points.iter().take_while(|(share, _)| share.step < suspect);
        if earlier.all(|(share, _)| share.failed == 0)
            || jumps(&self.shares(), 0).iter().any(is_earlier_cause)
        {
            return;
        }
        for (share, _) in self.points.iter_mut().take_while(|(share, _)| share.step < suspect) {
            (share.futures, share.failed) = (0, 0);
        }
        (self.repeats_after, self.futures, self.is_done) = (suspect, self.round, false);
        self.round = FIRST_ROUND.min(self.futures);
        self.resampled_at = self.work;
    }

    /// The index in `points` of the end of the interval to bisect next: the one with the largest rise among
    /// those that span several steps. `None` if no interval qualifies, or if `points` is full.
    fn steepest_gap(&self) -> Option<usize> {
        let rise_at = |place: &usize| {
            let rise = Rise { before: self.points[place - 1].0, after: self.points[*place].0 };
            let is_clear = rise.points() > 50 || rise.is_jump();
            if is_clear && rise.after.step > rise.before.step + 1 { rise.points() } else { 0 }
        };
        let steepest = (1..self.points.len()).max_by_key(rise_at)?;
        (self.points.len() < POINTS_MAX && rise_at(&steepest) >= BISECTED_RISE).then_some(steepest)
    }
}
