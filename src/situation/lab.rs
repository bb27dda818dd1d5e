//! Runs experiments on copies of a world, within a work budget and in short time slices.

use std::cell::Cell;
use std::task::Poll;

use super::probe::running;
use crate::model::action::Action;
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::repair::{PROGRESS_MS, progress_ms};
use crate::world::{Schedule, World};
use stdx::meter::Meter;

/// The units of work between two interruptions: about a millisecond in a browser.
const SLICE_WORK: u64 = 10_000;
/// The units of work for all experiments on one world.
const WORK_MAX: u64 = 30_000_000;
/// The fixed cost of evaluating a condition, since the meter counts only interpreted code.
const INSPECTION_WORK: u64 = 300;
/// The minimum number of attempts, spread over the duration of an experiment, before a job counts as failed.
pub(super) const ROUNDS: u64 = 3;

/// An experiment has reached a limit or could not be made, so it shows nothing.
#[derive(Debug)]
pub(super) struct Undecided;

pub(super) struct Lab {
    /// The minimum simulated time for which a copy of the world runs. It is long enough for each round of
    /// attempts to outlast a client's timeout.
    pub horizon_ms: u64,
    work: Cell<u64>,
}

impl Lab {
    pub fn new(world: &World) -> Self {
        let config = world.config();
        // Source code that reads the clock may wait long without a long timer.
        let least_ms = match config.declares(|it| it.reads_clock) {
            true => progress_ms(config),
            false => PROGRESS_MS.into(),
        };
        let horizon_ms = least_ms.max(u64::from(config.client.patience_ms) * (ROUNDS + 1));
        Lab { horizon_ms, work: Cell::new(0) }
    }

    /// The time at which the last of the long timers fires, meaning those that last longer than one round of
    /// attempts.
    pub fn long_timers_end_ms(&self, world: &World) -> Option<u64> {
        let timers = running(world).into_iter().flat_map(|node| world.timers(node));
        timers
            .filter(|timer| timer.span_ms > self.horizon_ms / ROUNDS)
            .filter_map(|timer| timer.due_ms)
            .max()
    }

    /// Runs `task`, charges its work to the budget, and yields if the current time slice is used up.
    pub async fn count<T>(&self, task: impl FnOnce() -> T) -> Result<T, Undecided> {
        let meter = Meter::start(ACTION_WORK_MAX);
        let result = task();
        self.spend(INSPECTION_WORK + meter.stop()).await.map(|()| result)
    }

    async fn spend(&self, work: u64) -> Result<(), Undecided> {
        let before = self.work.replace(self.work.get() + work);
        let mut gives_way = self.work.get() / SLICE_WORK > before / SLICE_WORK;
        std::future::poll_fn(|_| match std::mem::take(&mut gives_way) {
            true => Poll::Pending,
            false => Poll::Ready(()),
        })
        .await;
        if self.work.get() > WORK_MAX { Err(Undecided) } else { Ok(()) }
    }

    /// Applies the next action that is due by `until_ms`; false if there is none.
    pub async fn step(&self, world: &mut World, until_ms: u64) -> Result<bool, Undecided> {
        let Some(action) = world.next_action(Schedule::ByTime).filter(|it| it.at_ms <= until_ms)
        else {
            return Ok(false);
        };
        self.apply(world, &action).await.map(|()| true)
    }

    pub async fn apply(&self, world: &mut World, action: &Action) -> Result<(), Undecided> {
        let before = world.work();
        world.apply(action).map_err(|_| Undecided)?;
        self.spend(world.work() - before).await
    }

    /// The time at which a round that begins now ends, after every timer that is running.
    pub fn round_end_ms(&self, world: &World) -> u64 {
        world.now_ms().max(self.long_timers_end_ms(world).unwrap_or(0)) + self.horizon_ms / ROUNDS
    }

    pub async fn run_until(&self, world: &mut World, until_ms: u64) -> Result<(), Undecided> {
        while self.step(world, until_ms).await? {}
        Ok(())
    }

    pub async fn run_round(&self, world: &mut World) -> Result<(), Undecided> {
        self.run_until(world, self.round_end_ms(world)).await
    }
}
