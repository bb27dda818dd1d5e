//! The jobs of a system (what it should be able to do, such as serving a write), and the experiments that
//! test them.

use super::lab::{Lab, ROUNDS, Undecided};
use super::probe::{act, ask, askers, copies, is_served, running};
use crate::course::Words;
use crate::course::play::Play;
use crate::course::play::job::Statement;
use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::{Operation, Text};
use crate::world::World;
use consistency::Model;

pub(super) enum Job<'a> {
    /// A client's request succeeds.
    Request(ClientId, Operation),
    /// The running copies of a key have the same value.
    Copies(Text),
    /// The protocol's `eventually_` properties hold.
    Liveness,
    /// A `job` block of the scenario, by its name.
    Declared(&'a Play, &'a str),
}

/// The subject of a verdict.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Claim {
    Request(ClientId, Operation),
    Copies(Text),
    /// The first property that is false; or all of them, if all hold.
    Liveness(Vec<&'static str>),
    Declared(Words, Option<Statement>),
}

#[derive(Debug, PartialEq)]
pub(super) struct Verdict {
    /// An index into the list of jobs.
    pub job: usize,
    pub works: bool,
    pub claim: Claim,
}

impl<'a> Job<'a> {
    /// The jobs that the scenario declares. If it declares none, the default jobs of a protocol with clients
    /// or liveness properties.
    pub fn all(world: &World, play: &'a Play) -> Vec<Self> {
        let mut jobs = Vec::from_iter(play.job_ids().into_iter().map(|id| Job::Declared(play, id)));
        if !jobs.is_empty() {
            return jobs;
        }
        let operations = typical_operations(world);
        for operation in &operations {
            jobs.extend(askers(world).map(|client| Job::Request(client, operation.clone())));
        }
        if world.config().declares(|it| it.has_liveness) {
            jobs.push(Job::Liveness);
        } else if world.promises() == Model::Eventual {
            jobs.extend(operations.first().map(|write| Job::Copies(write.key().clone())));
        }
        jobs
    }

    /// True if the job can be a mere condition on a state; false if testing it always requires running steps.
    pub fn may_be_condition(&self) -> bool {
        match self {
            Job::Request(..) => false,
            Job::Copies(_) | Job::Liveness => true,
            Job::Declared(play, id) => play.job_has_block_without_steps(id),
        }
    }

    /// The verdict of a job that is a condition on this world; `None` for a job that takes steps.
    pub fn condition(&self, world: &World) -> Option<(bool, Claim)> {
        match self {
            Job::Request(..) => None,
            Job::Copies(key) => {
                let values = Vec::from_iter(copies(world, key).map(|(_, value)| value));
                // A protocol need not show its data, so copies without a value say nothing.
                let value = values.iter().find(|value| value.is_some() && values.len() > 1)?;
                Some((values.iter().all(|other| other == value), Claim::Copies(key.clone())))
            }
            Job::Liveness if running(world).is_empty() => None,
            Job::Liveness => {
                let meters = world.meters();
                Some(match meters.iter().find(|meter| meter.value != meter.of) {
                    Some(unmet) => (false, Claim::Liveness(vec![unmet.name])),
                    None => (true, Claim::Liveness(meters.iter().map(|it| it.name).collect())),
                })
            }
            Job::Declared(..) if !self.may_be_condition() => None,
            Job::Declared(play, id) => {
                let mut attempt = play.attempt(world, id).filter(|it| it.actions.is_empty())?;
                let works = attempt.is_met(play, world)?;
                Some((works, Claim::Declared(attempt.words(works), attempt.statement())))
            }
        }
    }

    /// Tries the job until it works or the time limit `Lab::horizon_ms` is reached. `None` if the job does
    /// not apply to this world.
    pub async fn verdict(
        &self,
        lab: &Lab,
        world: &World,
    ) -> Result<Option<(bool, Claim)>, Undecided> {
        if let Some(verdict) = lab.count(|| self.condition(world)).await? {
            return Ok(Some(verdict));
        }
        let (mut world, mut failure) = (world.clone().without_workload(), None);
        // Some protocols ignore a request that was first sent to another node, so each node gets to be first.
        let contacts = if matches!(self, Job::Request(..)) { running(&world) } else { Vec::new() };
        for round in 0..contacts.len().max(ROUNDS as usize) {
            let until_ms = lab.round_end_ms(&world);
            match self.attempt(lab, &mut world, contacts.get(round).copied(), until_ms).await? {
                Some((true, claim)) => return Ok(Some((true, claim))),
                Some(failed) => failure = failure.or(Some(failed)),
                None => break,
            }
            lab.run_until(&mut world, until_ms).await?;
        }
        Ok(failure)
    }

    async fn attempt(
        &self,
        lab: &Lab,
        world: &mut World,
        contact: Option<NodeId>,
        until_ms: u64,
    ) -> Result<Option<(bool, Claim)>, Undecided> {
        match self {
            Job::Request(client, operation) => {
                let outcome = ask(lab, world, (*client, contact), operation).await?;
                let works = outcome.is_some_and(|outcome| is_served(operation, &outcome));
                Ok(Some((works, Claim::Request(*client, operation.clone()))))
            }
            Job::Declared(play, id) => {
                let Some(mut attempt) = lab.count(|| play.attempt(world, id)).await? else {
                    return Ok(None);
                };
                for action in std::mem::take(&mut attempt.actions) {
                    act(world, action)?;
                }
                let mut works =
                    lab.count(|| attempt.is_met(play, world)).await?.ok_or(Undecided)?;
                while !works && attempt.has_goal() && lab.step(world, until_ms).await? {
                    works = lab.count(|| attempt.is_met(play, world)).await?.ok_or(Undecided)?;
                }
                Ok(Some((works, Claim::Declared(attempt.words(works), attempt.statement()))))
            }
            Job::Copies(_) | Job::Liveness => Ok(None),
        }
    }
}

pub(super) async fn verdicts(
    lab: &Lab,
    jobs: &[Job<'_>],
    world: &World,
) -> Result<Vec<Verdict>, Undecided> {
    let mut verdicts = Vec::new();
    for (index, job) in jobs.iter().enumerate() {
        let verdict = job.verdict(lab, world).await?;
        verdicts.extend(verdict.map(|(works, claim)| Verdict { job: index, works, claim }));
    }
    Ok(verdicts)
}

/// True if a job that worked fails in the world `later`. Jobs that failed are skipped, since they were
/// already tried up to the time limit.
pub(super) async fn has_stopped_working(
    lab: &Lab,
    jobs: &[Job<'_>],
    verdicts: &[Verdict],
    later: &World,
) -> Result<bool, Undecided> {
    for verdict in verdicts.iter().filter(|verdict| verdict.works) {
        if jobs[verdict.job].verdict(lab, later).await?.is_some_and(|(works, _)| !works) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A write like the run's latest one, and a read of the same key, as far as the protocol offers them.
fn typical_operations(world: &World) -> Vec<Operation> {
    let mut asked = world.history().records().iter().rev().map(|record| &record.operation);
    let key: Text = asked.clone().next().map_or("x".into(), |latest| latest.key().clone());
    let write = match asked.find(|operation| !operation.is_read()).cloned() {
        // A transfer that fails for lack of funds must not be mistaken for a failure of the system.
        Some(Operation::Transfer { payer, payee, .. }) => {
            Operation::Transfer { payer, payee, amount: 0 }
        }
        Some(write) => write,
        None => Operation::Put { key, value: "1".into() },
    };
    let reads = !matches!(
        write,
        Operation::Transfer { .. } | Operation::Lock { .. } | Operation::Unlock { .. }
    );
    let read = reads.then(|| Operation::Get { key: write.key().clone() });
    let offered = |operation: &Operation| world.descriptor().operations.contains(&operation.kind());
    [write].into_iter().chain(read).filter(offered).collect()
}
