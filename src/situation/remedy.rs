//! Finds the repairs after which a failed job works again.

use super::job::{Claim, Job, Verdict, act};
use super::lab::{Lab, ROUNDS, Undecided};
use crate::model::action::ActionKind;
use crate::model::command::Command;
use crate::world::World;
use crate::world::repair::repairs;

#[derive(Debug, PartialEq)]
pub(super) enum Remedy {
    /// Nothing is broken that could be repaired.
    NoFault,
    /// Each of these repairs is enough. One `is_needed` if the other repairs do not help.
    Any { repairs: Vec<ActionKind>, is_needed: bool },
    /// No single repair is enough, but these together are. Each `is_needed` if fewer do not help.
    Together { repairs: Vec<ActionKind>, is_needed: bool },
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
    Ok(Remedy::Together { repairs: needed, is_needed })
}

/// The recovery of a site restarts its nodes, so they are no repairs of their own.
fn possible_repairs(world: &World) -> Vec<ActionKind> {
    let mut possible = repairs(world);
    let recoveries = possible.iter().filter(|repair| Command::of(repair).is_some());
    let included = Vec::from_iter(recoveries.flat_map(|recovery| world.prelude(recovery)));
    possible.retain(|repair| !included.contains(repair));
    possible
}

/// The world a round after these repairs.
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

/// The jobs that one clause calls failed, such as a write and a read.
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

/// # Errors
/// Also if the job cannot be tried in this world, which shows neither result.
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
    match statement {
        Some((play, statement)) => lab.count(|| !statement.holds(play, &world)).await,
        None => Ok(job.verdict(lab, &world).await?.ok_or(Undecided)?.0),
    }
}
