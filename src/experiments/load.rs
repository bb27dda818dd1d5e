//! A run whose requests are due on a fixed schedule.
//!
//! A client has one operation at a time. A request that falls due meanwhile waits in a queue, and its
//! latency counts from when it was due. Otherwise a blocked client would send less and hardly count
//! (coordinated omission).

use std::collections::VecDeque;

use crate::history::OperationRecord;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, Endpoint, NodeId};
use crate::model::operation::Operation;
use crate::scenario::run::{self, Driver};
use crate::scenario::{Pace, Scenario, Step};
use crate::world::{Refusal, Schedule, World};
use stdx::{Phrase, Say};

#[derive(Clone, Debug)]
pub struct Request {
    pub due_ms: u64,
    pub client: ClientId,
    /// The node to send the request to; `None` for the node that the client contacted last.
    pub node: Option<NodeId>,
    pub operation: Operation,
}

/// A callback that sees the simulation's state after each action.
pub trait Observer {
    fn observe(&mut self, action: &Action, world: &World);
}

impl Observer for () {
    fn observe(&mut self, _: &Action, _: &World) {}
}

/// A run whose client requests follow a fixed schedule. A clone continues independently of the original.
#[derive(Clone)]
pub struct LoadedRun<O = ()> {
    /// The steps so far, as a scenario that replays this run.
    pub scenario: Scenario,
    pub world: World,
    pub observer: O,
    /// Each scheduled request, with the index of its record in the client history once it has been sent.
    requests: Vec<(Request, Option<usize>)>,
    /// For each client, the indices of its unsent requests, earliest first.
    queues: Vec<VecDeque<usize>>,
    /// True if the last action was a wait.
    has_waited: bool,
}

impl<O: Observer> LoadedRun<O> {
    /// Starts a run with the configuration of `header`, ignoring that scenario's workload and steps.
    pub fn new(header: &Scenario, observer: O) -> Result<Self, Phrase> {
        let mut scenario =
            Scenario { steps: Vec::new(), open_at: 0, pace: Pace::ByTime, ..header.clone() };
        scenario.config.workload = None;
        let world = scenario.entry().world(scenario.config.clone());
        let world = world.map_err(|error| error.said())?;
        let queues = vec![VecDeque::new(); scenario.config.clients.into()];
        Ok(LoadedRun { scenario, world, observer, requests: Vec::new(), queues, has_waited: false })
    }

    /// Adds a request of an existing client, and returns the request's index.
    pub fn schedule(&mut self, request: Request) -> usize {
        let (index, queue) = (self.requests.len(), &mut self.queues[request.client.index()]);
        let place = queue.partition_point(|other| self.requests[*other].0.due_ms <= request.due_ms);
        queue.insert(place, index);
        self.requests.push((request, None));
        index
    }

    /// Changes the node that a request goes to, unless the request has been sent.
    pub fn aim(&mut self, index: usize, node: Option<NodeId>) {
        if let (request, None) = &mut self.requests[index] {
            request.node = node;
        }
    }

    /// Runs until `until_ms`. Requests due at exactly that time are left for the next call, so that the
    /// caller can inject a fault first.
    pub fn run_until(&mut self, until_ms: u64) -> Result<(), Phrase> {
        while self.world.now_ms() < until_ms {
            // Only an unsent request needs a look at each millisecond.
            match self.queues.iter().all(VecDeque::is_empty) {
                true => self.step(Step::At(until_ms))?,
                false => self.advance(until_ms)?,
            }
        }
        Ok(())
    }

    /// Sends the requests that are due, and runs through the next millisecond in which anything happens.
    pub fn advance(&mut self, limit_ms: u64) -> Result<(), Phrase> {
        let now_ms = self.world.now_ms();
        while let Some((_, index)) = self.next_request().filter(|(due_ms, _)| *due_ms <= now_ms) {
            let Request { client, node, operation, .. } = self.requests[index].0.clone();
            let record = self.world.history().records().len();
            self.step(Step::Act(ActionKind::Invoke { client, node, operation }))?;
            self.requests[index].1 = Some(record);
            self.queues[client.index()].pop_front();
        }
        let event_ms = self.world.next_action(Schedule::ByTime).map(|action| action.at_ms);
        let request_ms = self.next_request().map(|(due_ms, _)| due_ms);
        let next_ms = [event_ms, request_ms].into_iter().flatten().fold(limit_ms, u64::min);
        self.step(Step::At(next_ms))
    }

    /// The due time and index of the earliest request whose client could send it.
    fn next_request(&self) -> Option<(u64, usize)> {
        let heads = self.queues.iter().filter_map(|queue| {
            let index = *queue.front()?;
            let Request { due_ms, client, .. } = self.requests[index].0;
            let is_idle = self.world.client(client)?.open.is_none();
            (is_idle && !self.world.is_stopped(Endpoint::Client(client))).then_some((due_ms, index))
        });
        heads.min()
    }

    /// Executes one scenario step, such as a fault, and appends it to `scenario`.
    pub fn step(&mut self, step: Step) -> Result<(), Phrase> {
        // Merge consecutive `at` steps, unless the first ended with a wait action, which a replay must
        // repeat.
        if matches!(step, Step::At(_)) && !self.has_waited {
            self.scenario.steps.pop_if(|last| matches!(last, Step::At(_)));
        }
        run::step(self, Pace::ByTime, &step).map_err(|error| error.said())?;
        self.scenario.steps.push(step);
        Ok(())
    }

    pub fn request(&self, index: usize) -> &Request {
        &self.requests[index].0
    }

    /// The history's record of a request that has been sent.
    pub fn record(&self, index: usize) -> Option<&OperationRecord> {
        self.world.history().records().get(self.requests[index].1?)
    }

    /// The milliseconds from when a request was due until its reply; `None` if it has no reply yet.
    pub fn latency_ms(&self, index: usize) -> Option<u64> {
        Some(self.record(index)?.completion.as_ref()?.return_ms - self.request(index).due_ms)
    }
}

impl<O: Observer> Driver for LoadedRun<O> {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        self.world.apply(action)?;
        self.has_waited = action.kind == ActionKind::Wait;
        self.observer.observe(action, &self.world);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::text;
    use crate::timeline::{BranchId, Timeline};

    #[test]
    fn a_queued_request_counts_from_when_it_was_due_and_the_scenario_replays_the_run() {
        let header = text::parse("protocol abd\nnodes 3\nnetwork delay 10..10\n").unwrap();
        let mut run = LoadedRun::new(&header, ()).unwrap();
        let requests = [500, 100, 110].map(|due_ms| {
            let operation = Operation::Put { key: "x".into(), value: "1".into() };
            run.schedule(Request { due_ms, client: ClientId(0), node: None, operation })
        });
        for until_ms in [105, 300, 1000] {
            run.run_until(until_ms).unwrap();
        }
        assert_eq!(requests.map(|index| run.latency_ms(index)), [Some(60), Some(60), Some(110)]);
        let mut replayed = Timeline::open(run.scenario.clone()).unwrap();
        replayed.seek(BranchId(0), u64::MAX);
        assert_eq!(replayed.world().fingerprint(), run.world.fingerprint());
    }
}
