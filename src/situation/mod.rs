//! The situation of a run: whether the system still does its job, and which repair would help.
//!
//! Every statement is the result of an experiment on a copy of the world, so every protocol has a situation.
//! With three of five Raft nodes down:
//!
//! 1. [`steady`] lets the copy run on. Its leader never changes, so the run is steady.
//! 2. [`job`] tries a write. No attempt is answered.
//! 3. [`remedy`] restarts each crashed node in turn, and tries again. Each restart is enough.
//! 4. [`words`] says “Only 2 of 5 nodes run. No write of x succeeds until one returns.”
//!
//! The experiments are `async` only so that [`lab`] can interrupt them between two animation frames.

mod acknowledged;
mod job;
mod lab;
mod probe;
mod remedy;
mod steady;
mod words;

use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use crate::course::play::Play;
use crate::world::World;
use acknowledged::Danger;
use job::{Claim, Job, Verdict};
use lab::{Lab, Undecided};
use probe::chosen;
use remedy::{Failure, Remedy};
pub use words::Sentences;

/// The status of the system from some step on, assuming that the user does not intervene in the run.
pub struct Situation {
    /// The first step that it describes.
    pub from: u64,
    /// The step after which no node changes; `None` if the nodes stay busy.
    calm_from: Option<u64>,
    /// The world in which the jobs were tried.
    world: World,
    verdicts: Vec<Verdict>,
    /// The repairs for the first job that fails; `None` if none fails, or if the trials were undecided.
    remedy: Option<Remedy>,
    danger: Option<Danger>,
}

impl Situation {
    /// True if the steps after `step` would show nothing new: the run is stuck, or its jobs work and no node
    /// changes any more.
    pub fn is_settled_at(&self, step: u64) -> bool {
        self.is_stuck()
            || !self.verdicts.is_empty() && self.calm_from.is_some_and(|calm| calm <= step)
    }

    /// True if a job fails, and will not work again by itself.
    fn is_stuck(&self) -> bool {
        self.verdicts.iter().any(|verdict| !verdict.works)
    }
}

/// The experiments for one world, which proceed in slices.
pub struct Assessment {
    /// The result holds until this time: half of the time that the experiments looked ahead.
    pub expires_ms: u64,
    experiments: Pin<Box<dyn Future<Output = Option<Situation>>>>,
}

impl Assessment {
    pub fn new(world: World, play: Rc<Play>) -> Self {
        let lab = Lab::new(&world);
        Assessment {
            expires_ms: world.now_ms() + lab.horizon_ms / 2,
            experiments: Box::pin(async move { assess(&lab, world, &play).await.ok().flatten() }),
        }
    }

    /// Works for one slice. The result is `None` for a run that does not become steady, or is too costly.
    pub fn advance(&mut self) -> Poll<Option<Situation>> {
        self.experiments.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }
}

async fn assess(lab: &Lab, world: World, play: &Play) -> Result<Option<Situation>, Undecided> {
    let jobs = Job::all(&world, play);
    let Some(steady) = steady::find(lab, world, &jobs).await? else { return Ok(None) };
    let mut world = steady.calm.clone().unwrap_or_else(|| steady.first.clone());
    let mut verdicts = job::verdicts(lab, &jobs, &world).await?;
    let mut has_changed = false;
    // Later states are tested too, because a lease can expire although no node changes.
    for later in steady.samples {
        if later.step() > world.step()
            && job::has_stopped_working(lab, &jobs, &verdicts, &later).await?
        {
            verdicts = job::verdicts(lab, &jobs, &later).await?;
            (world, has_changed) = (later, true);
        }
    }
    let mut remedy = None;
    if let Some(failure) = Failure::of(&jobs, &verdicts)
        && let Ok((found, later)) = lasting_remedy(lab, failure, &world).await
    {
        remedy = Some(found);
        has_changed |= later.is_some();
        world = later.unwrap_or(world);
    }
    // An author's words for a failure, such as “no node can enter”, are about new attempts. An earlier
    // attempt may still succeed, so these words are not shown before the nodes have stopped changing.
    let awaits_calm =
        verdicts.iter().any(|it| !it.works && matches!(it.claim, Claim::Declared(..)));
    let holds_earlier = steady.first.step() == world.step()
        || !has_changed
            && !awaits_calm
            && chosen(&steady.first) == chosen(&world)
            && job::verdicts(lab, &jobs, &steady.first).await.is_ok_and(|it| it == verdicts);
    let danger = acknowledged::danger(lab, &world, &verdicts).await.ok().flatten();
    // The risk of losing a write was tested only in `world`, so it cannot be claimed for earlier steps.
    let from = if holds_earlier && danger.is_none() { steady.first.step() } else { world.step() };
    let calm_from = steady.calm.map(|calm| calm.step());
    Ok(Some(Situation { from, calm_from, world, verdicts, remedy, danger }))
}

/// A repair may help only while a message is still in flight, and a reader would come too late for it. Such a
/// remedy is replaced by that of a later world, which is returned with it.
async fn lasting_remedy(
    lab: &Lab,
    failure: Failure<'_>,
    world: &World,
) -> Result<(Remedy, Option<World>), Undecided> {
    let found = remedy::find(lab, failure.clone(), world).await?;
    let mut later = world.clone();
    lab.run_round(&mut later).await?;
    if remedy::still_helps(lab, failure.clone(), &found, &later).await? {
        return Ok((found, None));
    }
    Ok((remedy::find(lab, failure, &later).await?, Some(later)))
}
