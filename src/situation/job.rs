//! The jobs of a system, and the experiments that show whether it does them.

use super::lab::{Lab, ROUNDS, Undecided};
use crate::course::Words;
use crate::course::play::Play;
use crate::course::play::job::Statement;
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::model::operation::{Operation, Outcome, Text};
use crate::world::{Status, World};
use consistency::Model;

/// The most clients whose requests are tried, where clients differ by their place in the network.
const CLIENTS_MAX: u8 = 6;

pub(super) enum Job<'a> {
    /// A client's request succeeds.
    Request(ClientId, Operation),
    /// The running copies of a key are equal.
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
    /// The properties that are false; or all of them, if all hold.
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
    /// The scenario's own jobs. Without any, those that every protocol with clients or liveness has.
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

    /// The verdict of a job that is a condition on one world; `None` for a job that takes steps.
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
                let works = meters.iter().all(|meter| meter.value == meter.of);
                let named = meters.into_iter().filter(|meter| works || meter.value != meter.of);
                Some((works, Claim::Liveness(named.map(|meter| meter.name).collect())))
            }
            Job::Declared(play, id) if play.job_takes_steps(id) => None,
            Job::Declared(play, id) => {
                let mut attempt = play.attempt(world, id)?;
                let works = attempt.is_met(play, world);
                Some((works, Claim::Declared(attempt.words(works), attempt.statement())))
            }
        }
    }

    /// Tries the job until it works, or until the horizon. `None` if the job does not apply to this world.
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
                let mut works = lab.count(|| attempt.is_met(play, world)).await?;
                while !works && attempt.has_goal() && lab.step(world, until_ms).await? {
                    works = lab.count(|| attempt.is_met(play, world)).await?;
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

/// The refusal of a lock that is taken is a proper answer. The refusal of a write is not.
pub(super) fn is_served(operation: &Operation, outcome: &Outcome) -> bool {
    match outcome {
        Outcome::Aborted => false,
        Outcome::Refused => matches!(operation, Operation::Lock { .. } | Operation::Unlock { .. }),
        _ => true,
    }
}

pub(super) fn nodes_where(world: &World, test: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
    (0..world.config().nodes).map(NodeId).filter(|node| test(*node)).collect()
}

pub(super) fn running(world: &World) -> Vec<NodeId> {
    nodes_where(world, |node| world.status(node) == Status::Up)
}

pub(super) fn act(world: &mut World, action: ActionKind) -> Result<(), Undecided> {
    world.apply(&action.at(world.now_ms())).map_err(|_| Undecided)
}

/// Makes a request, and runs the world until it is answered or the client gives up.
pub(super) async fn ask(
    lab: &Lab,
    world: &mut World,
    (client, node): (ClientId, Option<NodeId>),
    operation: &Operation,
) -> Result<Option<Outcome>, Undecided> {
    let waits = |world: &World| world.client(client).is_some_and(|it| it.open.is_some());
    if waits(world) {
        act(world, ActionKind::GiveUp(client))?;
    }
    let index = world.history().records().len();
    act(world, ActionKind::Invoke { client, node, operation: operation.clone() })?;
    while waits(world) && lab.step(world, u64::MAX).await? {}
    Ok(world.history().records()[index].completion.as_ref().map(|it| it.outcome.clone()))
}

/// One client stands for all, unless clients differ by their sites or links.
pub(super) fn askers(world: &World) -> impl Iterator<Item = ClientId> {
    let clients = (0..world.config().clients).map(ClientId);
    let running = clients.filter(|client| !world.is_stopped(Endpoint::Client(*client)));
    running.take(if world.locates_clients() { CLIENTS_MAX.into() } else { 1 })
}

/// The running nodes that keep a key, each with its value.
pub(super) fn copies(world: &World, key: &str) -> impl Iterator<Item = (NodeId, Option<String>)> {
    let keepers = nodes_where(world, |node| {
        world.status(node) != Status::Down && world.keeps_copy(node, key)
    });
    keepers.into_iter().map(move |node| {
        let data = world.node_view(node).data;
        (node, data.into_iter().find(|field| field.name == key).map(|field| field.value))
    })
}

/// A write like the run's latest one, and a read of the same key, as far as the protocol offers them.
fn typical_operations(world: &World) -> Vec<Operation> {
    let mut asked = world.history().records().iter().rev().map(|record| &record.operation);
    let key: Text = asked.clone().next().map_or("x".into(), |latest| latest.key().clone());
    let write = match asked.find(|operation| !operation.is_read()).cloned() {
        // An empty account must not pass for a broken system.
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
    let offered = |operation: &Operation| world.sheet().operations.contains(&operation.kind());
    [write].into_iter().chain(read).filter(offered).collect()
}
