//! Finds the step from which a run is steady.

use super::job::{Claim, Job};
use super::lab::{Lab, ROUNDS, Undecided};
use super::probe::{is_served, nodes_where};
use crate::explore::leads;
use crate::model::ids::NodeId;
use crate::sentence::Transition;
use crate::world::{Schedule, World};

pub(super) struct Steady {
    /// The first state from which the `Outline` (leaders, violations, served requests and job conditions)
    /// stays the same.
    pub first: World,
    /// The first world from which no node changes either; `None` if the nodes stay busy.
    pub calm: Option<World>,
    /// States sampled at doubling intervals, up to half of the simulated look-ahead time.
    pub samples: Vec<World>,
}

/// The facts about a state that a status report mentions, or whose change would make the report outdated.
#[derive(PartialEq)]
struct Outline {
    leaders: Vec<NodeId>,
    violations: usize,
    /// The number of served requests. It is kept at zero under a workload, whose requests never end.
    served: usize,
    conditions: Vec<Option<(bool, Claim)>>,
}

impl Outline {
    fn of(world: &World, jobs: &[Job<'_>]) -> Self {
        let records =
            world.history().records().iter().filter(|_| world.config().workload.is_none());
        Outline {
            leaders: leaders(world),
            violations: world.violations().len(),
            served: records
                .filter(|it| {
                    it.completion
                        .as_ref()
                        .is_some_and(|done| is_served(&it.operation, &done.outcome))
                })
                .count(),
            conditions: jobs.iter().map(|job| job.condition(world)).collect(),
        }
    }
}

pub(super) fn leaders(world: &World) -> Vec<NodeId> {
    nodes_where(world, |node| leads(world, node))
}

/// Runs a copy of the world ahead to find where it becomes steady. `None` if its `Outline` still changes in
/// the second half of the look-ahead time.
pub(super) async fn find(
    lab: &Lab,
    mut world: World,
    jobs: &[Job<'_>],
) -> Result<Option<Steady>, Undecided> {
    let (middle_ms, mut end_ms) =
        (world.now_ms() + lab.horizon_ms / 2, world.now_ms() + lab.horizon_ms);
    let mut extensions = 0..ROUNDS;
    let sample_ms = [16, 8, 4, 2].map(|part| world.now_ms() + lab.horizon_ms / part);
    let mut samples = Vec::new();
    let reads_messages = jobs.iter().any(Job::may_be_condition);
    let mut outline = lab.count(|| Outline::of(&world, jobs)).await?;
    let (mut first, mut calm) = (world.clone(), world.clone());
    while let Some(action) = world.next_action(Schedule::ByTime) {
        if action.at_ms > end_ms {
            let has_long_timer = lab.long_timers_end_ms(&world).is_some();
            if !has_long_timer || extensions.next().is_none() {
                break;
            }
            end_ms = lab.round_end_ms(&world);
            continue;
        }
        let before = world.clone();
        lab.apply(&mut world, &action).await?;
        if sample_ms.get(samples.len()).is_some_and(|at_ms| *at_ms <= world.now_ms()) {
            samples.push(world.clone());
        }
        let step = Transition { before: &before, action: &action.kind, after: &world };
        if calm.now_ms() <= middle_ms && lab.count(|| step.changes_a_node()).await? {
            calm = world.clone();
        }
        // Most steps are heartbeats, and an outline costs more than a step. Conditions may read messages.
        let is_same = |node| before.fields_hash(node) == world.fields_hash(node);
        if !reads_messages
            && world.touched_nodes().all(is_same)
            && world.history().is_same(before.history())
        {
            continue;
        }
        let next = lab.count(|| Outline::of(&world, jobs)).await?;
        if next != outline {
            (outline, first, calm) = (next, world.clone(), world.clone());
        }
    }
    let has_ended = world.next_action(Schedule::ByTime).is_none();
    let lasts = |world: &World| has_ended || world.now_ms() <= middle_ms;
    Ok(lasts(&first).then(|| Steady { calm: lasts(&calm).then_some(calm), first, samples }))
}
