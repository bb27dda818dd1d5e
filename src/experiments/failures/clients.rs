//! The table's clients. They repeat a request until it succeeds, and find a new leader at once, so that the
//! measured times are the protocol's and not those of a client's search.

use crate::experiments::load::{LoadedRun, Observer, Request};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, Endpoint, EndpointSet, NodeId};
use crate::model::operation::{Operation, Outcome};
use crate::model::view::Shape;
use crate::scenario::Step;
use crate::scenario::expect::leader;
use crate::world::{Status, World};
use stdx::Phrase;

/// A new leader may ignore requests until it is ready, so a client asks it up to `LEADER_ASKS` times, at
/// intervals of `LEADER_ASK_EVERY_MS` plus a round trip.
const LEADER_ASKS: u32 = 5;
const LEADER_ASK_EVERY_MS: u64 = 100;
/// The maximum number of forced retries of one request. Each is a scenario step, and a run must fit in a
/// shareable link.
const EXTRA_RETRIES_MAX: u32 = 120;

/// The nodes that have acted and the clients that have retried, since the set was last emptied.
#[derive(Clone, Default)]
pub(super) struct Active(EndpointSet);

impl Observer for Active {
    fn observe(&mut self, action: &Action, world: &World) {
        if let ActionKind::Retry(client) = action.kind {
            self.0.insert(client);
        } else if let Some(node) = world.last().touched {
            self.0.insert(node);
        }
    }
}

pub(super) type Run = LoadedRun<Active>;

/// An operation that a client repeats until it succeeds.
pub(super) struct Call {
    pub client: ClientId,
    pub operation: Operation,
    /// The node that took the request: the last one to which the client was redirected before its first
    /// retry.
    pub entry: NodeId,
    /// The successful answer, and the milliseconds since the first attempt.
    pub answer: Option<(Outcome, u64)>,
    start_ms: u64,
    /// The index of the latest attempt among the run's scheduled requests.
    request: usize,
    has_retried: bool,
    extra_retries: u32,
    /// The reachable nodes known to consider themselves leader; `None` if the client does not follow a
    /// leader.
    leaders: Option<EndpointSet>,
    /// A newly elected leader, the time in milliseconds at which to ask it next, and how many more times to
    /// ask.
    asks: Option<(NodeId, u64, u32)>,
}

impl Call {
    /// Schedules a request to `node`. If that is `None` or unreachable, the nearest reachable replica gets
    /// it.
    pub fn new(
        run: &mut Run,
        client: ClientId,
        node: Option<NodeId>,
        operation: &Operation,
    ) -> Self {
        let (world, operation) = (&run.world, operation.clone());
        let distance = |it: &NodeId| {
            let drawbacks = [
                !reaches(world, client, *it),
                Some(*it) != node,
                !world.keeps_copy(*it, operation.key()),
            ];
            (drawbacks, round_trip_ms(world, client, *it))
        };
        let entry = (0..world.config().nodes).map(NodeId).min_by_key(distance).unwrap_or(NodeId(0));
        let start_ms = world.now_ms();
        let first =
            Request { due_ms: start_ms, client, node: Some(entry), operation: operation.clone() };
        Call {
            client,
            operation,
            entry,
            answer: None,
            start_ms,
            request: run.schedule(first),
            has_retried: false,
            extra_retries: 0,
            leaders: None,
            asks: None,
        }
    }

    /// Makes the client resend its request to each new leader that succeeds `leader`.
    pub fn following(self, leader: Option<NodeId>) -> Self {
        Call { leaders: leader.map(EndpointSet::of), ..self }
    }

    fn is_answered(&self) -> bool {
        self.answer.is_some()
    }

    /// The node that served the request; `None` if it is unanswered, or if retries may have reached other
    /// nodes.
    pub fn server(&self) -> Option<NodeId> {
        (self.answer.is_some() && !self.has_retried).then_some(self.entry)
    }

    /// Records the reply if the operation has succeeded, or schedules another attempt if it has failed.
    fn update(&mut self, run: &mut Run, active: EndpointSet) -> Result<(), Phrase> {
        let Some(record) = run.record(self.request) else { return Ok(()) };
        let rest_ms = match &record.completion {
            Some(done)
                if matches!(
                    done.outcome,
                    Outcome::Refused | Outcome::Aborted | Outcome::NotSwapped
                ) =>
            {
                run.world.config().client.retry_ms
            }
            Some(done) => {
                self.answer = Some((done.outcome.clone(), done.return_ms - self.start_ms));
                return Ok(());
            }
            None if record.gave_up_step.is_some() => 0,
            None => return self.steer(run, active),
        };
        // Back off, so that a long outage does not add more steps than a shareable link can hold.
        let now_ms = run.world.now_ms();
        let backoff_ms = if rest_ms > 0 { (now_ms - self.start_ms) / 20 } else { 0 };
        let due_ms = now_ms + backoff_ms.max(rest_ms.into());
        self.request =
            run.schedule(Request { due_ms, node: None, ..run.request(self.request).clone() });
        Ok(())
    }

    fn steer(&mut self, run: &mut Run, active: EndpointSet) -> Result<(), Phrase> {
        let (world, client, now_ms) = (&run.world, self.client, run.world.now_ms());
        let is_retrying = active.contains(client);
        let contact = self.contact(world);
        self.has_retried |= is_retrying;
        if !self.has_retried {
            self.entry = contact;
        }
        let Some(leaders) = &mut self.leaders else {
            let onwards = (contact.0..world.config().nodes).chain(0..contact.0);
            return match onwards.map(NodeId).find(|node| reaches(world, client, *node)) {
                Some(node) if is_retrying && node != contact => self.turn_to(run, node),
                _ => Ok(()),
            };
        };
        for node in active.nodes().iter().filter(|node| reaches(world, client, *node)) {
            if world.node_shape(node) != Shape::Double {
                leaders.remove(node);
            } else if !leaders.contains(node) {
                leaders.insert(node);
                self.asks = Some((node, now_ms, LEADER_ASKS));
            }
        }
        match self.asks {
            Some((node, due_ms, left @ 1..)) if due_ms <= now_ms => {
                let next_ms = now_ms + LEADER_ASK_EVERY_MS + round_trip_ms(world, client, node);
                self.asks = Some((node, next_ms, left - 1));
                self.turn_to(run, node)
            }
            _ => Ok(()),
        }
    }

    fn contact(&self, world: &World) -> NodeId {
        world.client(self.client).map_or(self.entry, |client| client.contact)
    }

    /// Makes the client retry until it contacts `node`, as retries go to the nodes in turn. Unlike a new
    /// request, a retry cannot make a write happen twice.
    fn turn_to(&mut self, run: &mut Run, node: NodeId) -> Result<(), Phrase> {
        while self.extra_retries < EXTRA_RETRIES_MAX {
            self.extra_retries += 1;
            run.step(Step::Act(ActionKind::Retry(self.client)))?;
            if self.contact(&run.world) == node {
                break;
            }
        }
        Ok(())
    }
}

pub(super) fn wait(run: &mut Run, span_ms: u64) -> Result<(), Phrase> {
    run.run_until(run.world.now_ms() + span_ms)
}

/// Runs until all calls have succeeded, but for at most `span_ms`.
pub(super) fn complete(run: &mut Run, calls: &mut [Call], span_ms: u64) -> Result<(), Phrase> {
    run_unless(run, calls, span_ms, &|calls| calls.iter().all(Call::is_answered))
}

/// Runs until one call has succeeded, but for at most `span_ms`.
pub(super) fn until_first_answer(
    run: &mut Run,
    calls: &mut [Call],
    span_ms: u64,
) -> Result<(), Phrase> {
    run_unless(run, calls, span_ms, &|calls| {
        calls.is_empty() || calls.iter().any(Call::is_answered)
    })
}

fn run_unless(
    run: &mut Run,
    calls: &mut [Call],
    span_ms: u64,
    is_over: &dyn Fn(&[Call]) -> bool,
) -> Result<(), Phrase> {
    let until_ms = run.world.now_ms() + span_ms;
    while run.world.now_ms() < until_ms && !is_over(calls) {
        run.observer = Active::default();
        run.advance(until_ms)?;
        let active = run.observer.0;
        for call in calls.iter_mut().filter(|call| call.answer.is_none()) {
            call.update(run, active)?;
        }
    }
    Ok(())
}

/// Sends one operation, and simulates until it succeeds or `span_ms` has passed.
pub(super) fn call(
    run: &mut Run,
    client: ClientId,
    node: Option<NodeId>,
    operation: &Operation,
    span_ms: u64,
) -> Result<Call, Phrase> {
    let mut call = Call::new(run, client, node, operation);
    complete(run, std::slice::from_mut(&mut call), span_ms)?;
    Ok(call)
}

/// The node through which a client writes fastest, with the latency of a write there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Route {
    pub latency_ms: u64,
    /// The part of `latency_ms` that is the round trip between the client and `node`.
    pub access_ms: u64,
    pub node: NodeId,
}

/// Finds the client's fastest way to write, by trying the write in copies of the run: at the leader, at the
/// nearest replica, and wherever these redirect. `None` if none succeeds within `span_ms`.
pub(super) fn best_route(
    run: &Run,
    client: ClientId,
    write: &Operation,
    span_ms: u64,
) -> Result<Option<Route>, Phrase> {
    let (mut targets, mut tried) = (vec![None, leader(&run.world)], EndpointSet::default());
    let mut routes: Vec<(bool, Route)> = Vec::new();
    while let Some(target) = targets.pop() {
        let mut copy = run.clone();
        let mut call = Call::new(&mut copy, client, target, write);
        let node = call.entry;
        if tried.contains(node) {
            continue;
        }
        tried.insert(node);
        // A redirection to a node that is known to take the write itself cannot give a better route.
        let is_known =
            |entry| routes.iter().any(|(is_redirected, it)| !is_redirected && it.node == entry);
        let is_over =
            |calls: &[Call]| calls.iter().all(|it| it.is_answered() || is_known(it.entry));
        run_unless(&mut copy, std::slice::from_mut(&mut call), span_ms, &is_over)?;
        if let Some((_, latency_ms)) = call.answer {
            let access_ms = round_trip_ms(&run.world, client, node).min(latency_ms);
            routes.push((call.entry != node, Route { latency_ms, access_ms, node }));
            targets.push(Some(call.entry));
        }
    }
    Ok(routes.into_iter().min().map(|(_, route)| route))
}

pub(super) fn reaches(world: &World, client: ClientId, node: NodeId) -> bool {
    world.status(node) == Status::Up
        && !world.is_cut(Endpoint::Client(client), Endpoint::Node(node))
}

/// The mean round-trip time between a client and a node, in milliseconds.
fn round_trip_ms(world: &World, client: ClientId, node: NodeId) -> u64 {
    let (client, node) = (Endpoint::Client(client), Endpoint::Node(node));
    let links = [world.link(client, node), world.link(node, client)];
    links.iter().map(|link| u64::from(link.delay_min_ms + link.delay_max_ms)).sum::<u64>() / 2
}
