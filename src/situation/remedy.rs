//! Finds the repairs after which a failed job works again.

use super::job::{Claim, Job, Verdict};
use super::lab::{Lab, ROUNDS, Undecided};
use super::probe::act;
use crate::model::action::ActionKind;
use crate::world::World;
use crate::world::repair::repairs;

#[derive(Debug, PartialEq)]
pub(super) enum Remedy {
    /// Nothing is broken that could be repaired.
    NoFault,
    /// Each of these repairs is enough. `is_needed` is true if the job still fails after all other repairs.
    Any { repairs: Vec<ActionKind>, is_needed: bool },
    /// These repairs are enough together. `is_needed` is true if the job fails when any one is left out.
    /// `is_simultaneous` is true if the job fails when a round passes after each repair.
    Together { repairs: Vec<ActionKind>, is_needed: bool, is_simultaneous: bool },
    /// The job still fails after all repairs.
    Incurable,
}

pub(super) async fn find(
    lab: &Lab,
    mut failure: Failure<'_>,
    world: &World,
) -> Result<Remedy, Undecided> {
    let possible = possible_repairs(world);
    if possible.is_empty() {
        return Ok(Remedy::NoFault);
    }
    let (mut enough, mut others) = (Vec::new(), Vec::new());
    for repair in possible {
        match failure.ends_after(lab, world, std::slice::from_ref(&repair)).await? {
            true => enough.push(repair),
            false => others.push(repair),
        }
    }
    let others_suffice = others.len() > 1 && failure.ends_after(lab, world, &others).await?;
    if !enough.is_empty() {
        return Ok(Remedy::Any {
            repairs: enough,
            is_needed: !others_suffice && !failure.has_partly_ended,
        });
    } else if !others_suffice {
        return if failure.has_partly_ended { Err(Undecided) } else { Ok(Remedy::Incurable) };
    }
    let mut needed = others.clone();
    for repair in others.iter().rev() {
        let rest = Vec::from_iter(needed.iter().filter(|other| *other != repair).cloned());
        if rest.len() > 1 && failure.ends_after(lab, world, &rest).await? {
            needed = rest;
        }
    }
    let is_needed = needed.len() == others.len() && !failure.has_partly_ended;
    let (earlier, last) = needed.split_at(needed.len() - 1);
    let mut partly_repaired = world.clone();
    for repair in earlier.chunks(1) {
        partly_repaired = repaired(lab, &partly_repaired, repair).await?;
    }
    let is_simultaneous = !failure.ends_after(lab, &partly_repaired, last).await?;
    Ok(Remedy::Together { repairs: needed, is_needed, is_simultaneous })
}

/// True if each way out that `remedy` names also ends the failure in the world `later`.
pub(super) async fn still_helps(
    lab: &Lab,
    mut failure: Failure<'_>,
    remedy: &Remedy,
    later: &World,
) -> Result<bool, Undecided> {
    let ways = match remedy {
        Remedy::NoFault | Remedy::Incurable => return Ok(true),
        Remedy::Any { repairs, .. } => repairs.chunks(1),
        Remedy::Together { repairs, .. } => repairs.chunks(repairs.len()),
    };
    for repairs in ways {
        if !failure.ends_after(lab, later, repairs).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The recovery of a site restarts its nodes, so they are no repairs of their own.
fn possible_repairs(world: &World) -> Vec<ActionKind> {
    let mut possible = repairs(world);
    let recoveries = possible.iter().filter(|repair| repair.is_about_site());
    let included = Vec::from_iter(recoveries.flat_map(|recovery| world.prelude(recovery)));
    possible.retain(|repair| !included.contains(repair));
    possible
}

/// A copy of the world in which these repairs were applied and one round of simulated time has passed.
async fn repaired(lab: &Lab, world: &World, repairs: &[ActionKind]) -> Result<World, Undecided> {
    let mut world = world.clone().without_workload();
    for repair in repairs {
        for action in world.prelude(repair).into_iter().chain([repair.clone()]) {
            act(&mut world, action)?;
        }
    }
    lab.run_round(&mut world).await?;
    Ok(world)
}

/// The failed jobs that are reported together in one clause, such as a write and a read.
#[derive(Clone)]
pub(super) struct Failure<'a> {
    failed: Vec<(&'a Job<'a>, &'a Claim)>,
    /// True once some repairs have ended the failure of only some of the jobs.
    has_partly_ended: bool,
}

impl<'a> Failure<'a> {
    /// The first job that fails; if that is a request, all requests that fail.
    pub fn of(jobs: &'a [Job<'a>], verdicts: &'a [Verdict]) -> Option<Self> {
        let all =
            verdicts.iter().filter(|verdict| !verdict.works).map(|it| (&jobs[it.job], &it.claim));
        let mut failed = Vec::from_iter(all);
        match failed.first()?.0 {
            Job::Request(..) => failed.retain(|(job, _)| matches!(job, Job::Request(..))),
            _ => failed.truncate(1),
        }
        Some(Failure { failed, has_partly_ended: false })
    }

    async fn ends_after(
        &mut self,
        lab: &Lab,
        world: &World,
        repairs: &[ActionKind],
    ) -> Result<bool, Undecided> {
        let (world, mut ended) = (repaired(lab, world, repairs).await?, 0);
        for (job, claim) in &self.failed {
            ended += usize::from(has_ended(lab, job, claim, world.clone()).await?);
        }
        self.has_partly_ended |= (1..self.failed.len()).contains(&ended);
        Ok(ended == self.failed.len())
    }
}

/// True if the claimed failure is over in a repaired world. Undecided if the job no longer applies.
async fn has_ended(
    lab: &Lab,
    job: &Job<'_>,
    claim: &Claim,
    mut world: World,
) -> Result<bool, Undecided> {
    // Another block of the job may fail now, but the sentence is about this one.
    let statement = match (job, claim) {
        (Job::Declared(play, _), Claim::Declared(_, Some(statement))) => Some((play, statement)),
        _ => None,
    };
    // A request is tried in several rounds. A condition gets as much time.
    if statement.is_some() || job.condition(&world).is_some() {
        for _ in 1..ROUNDS {
            lab.run_round(&mut world).await?;
        }
    }
    match (statement, claim) {
        (Some((play, statement)), _) => {
            Ok(!lab.count(|| statement.holds(play, &world)).await?.ok_or(Undecided)?)
        }
        (_, Claim::Liveness(names)) => {
            let meters = lab.count(|| world.meters()).await?;
            Ok(meters.iter().all(|it| it.value == it.of || !names.contains(&it.name)))
        }
        _ => Ok(job.verdict(lab, &world).await?.ok_or(Undecided)?.0),
    }
}
