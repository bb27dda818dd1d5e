//! Runs a plan, a timetable of client requests and faults, on one protocol.

use stdx::stable_hash::{Purpose, draw};
use stdx::{Phrase, phrase};

use super::Reach;
use super::recorder::{Recorder, Value};
use consensus_playground::experiments::load::{LoadedRun, Request};
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{ClientId, NodeId};
use consensus_playground::scenario::comparison::{Fault, FaultKind, Plan, helpers_of};
use consensus_playground::scenario::expect::leader;
use consensus_playground::scenario::run::selector_of;
use consensus_playground::scenario::{MessageVerb, Scenario, Step, text};

/// The limit on one run's simulation work. It is far below the usual limit, because a figure is computed in
/// one blocking call.
pub const WORK_MAX: u64 = 8_000_000;
/// How long a run continues after its plan, to see whether it becomes idle. This covers several
/// retransmissions.
const AFTERWARDS_MS: u64 = 600;

#[derive(Clone)]
pub struct Run {
    /// The requests and faults to apply. A fault that targets a role is resolved to a node when it begins.
    pub plan: Plan,
    /// The simulation. Its first scheduled requests are `plan.calls`, with the same indices.
    pub loaded: LoadedRun<Recorder>,
    /// The steps of the plan that were impossible in this run.
    pub skipped: Vec<String>,
    /// The number of nodes, starting at the first, that hold no replica (such as a configuration service).
    pub helpers: u16,
    /// The time up to which the plan has been executed, counted from the start of the figure.
    now_ms: u64,
    reach: Reach,
}

impl Run {
    /// Runs the whole plan and records the nodes' values, appending new ones to `values`. Every request in
    /// `plan` must have a concrete operation.
    pub fn of(
        header: &Scenario,
        plan: &Plan,
        reach: Reach,
        values: Vec<Value>,
    ) -> Result<Self, Phrase> {
        let mut run = Run::warmed_up(header, plan, reach)?;
        run.record(values);
        run.play(plan.end_ms)?;
        Ok(run)
    }

    /// Runs the warm-up, which ends where the figure starts. If the plan names a leader and that node is not
    /// elected, retries with its longest timer fired first.
    pub fn warmed_up(header: &Scenario, plan: &Plan, reach: Reach) -> Result<Self, Phrase> {
        let loaded = LoadedRun::new(header, Recorder::default())?;
        let helpers = helpers_of(&loaded.world);
        let mut cold =
            Run { plan: plan.clone(), loaded, skipped: Vec::new(), helpers, now_ms: 0, reach };
        cold.schedule();
        let mut run = cold.clone();
        run.run_until(0)?;
        let elected = leader(&run.loaded.world);
        if let Some(node) = plan.leader.filter(|node| elected != Some(*node))
            && let Some(longest) = cold.loaded.world.timers(node).iter().max_by_key(|it| it.span_ms)
            // If nobody leads, retry only if the timeout may be too long for the warm-up. Otherwise the
            // protocol has no leader.
            && (elected.is_some() || 2 * longest.span_ms > plan.origin_ms)
        {
            cold.loaded.step(Step::Act(ActionKind::Fire { node, timer: longest.timer }))?;
            cold.run_until(0)?;
            if leader(&cold.loaded.world) == Some(node) {
                run = cold;
            }
        }
        run.loaded.scenario.open_at = run.loaded.world.step();
        Ok(run)
    }

    /// Starts recording the nodes' values. This is optional because it costs more than the simulation itself.
    pub fn record(&mut self, values: Vec<Value>) {
        let LoadedRun { world, observer, .. } = &mut self.loaded;
        let operations = self.plan.calls.iter().filter_map(|call| call.operation.as_ref());
        let mut keys = operations.chain(&self.plan.preparation).map(|operation| operation.key());
        observer.key = keys.next().filter(|first| keys.all(|key| key == *first)).cloned();
        observer.values = values;
        observer.start(world);
    }

    /// A copy of the run that continues with `faults` instead of the plan's, and does not record node values.
    pub fn with_faults(&self, faults: Vec<Fault>) -> Run {
        let mut copy = self.clone();
        copy.loaded.observer.holdings.clear();
        copy.plan.faults = faults;
        copy.aim_calls();
        copy
    }

    /// Executes the plan until `until_ms`, counted from the start of the figure.
    pub fn play(&mut self, until_ms: u64) -> Result<(), Phrase> {
        while self.now_ms < until_ms {
            self.act(self.now_ms)?;
            let times = self.plan.faults.iter().flat_map(|fault| [fault.from_ms, fault.to_ms]);
            let times = times.chain(self.plan.steps.iter().map(|step| step.0));
            self.now_ms = times.filter(|ms| *ms > self.now_ms).fold(until_ms, u64::min);
            self.run_until(self.now_ms)?;
        }
        Ok(())
    }

    /// Ends the faults, sends the remaining requests, and lets more time pass so that the run can settle. The
    /// extra time is not added to the recorded scenario.
    pub fn drain(&mut self) -> Result<(), Phrase> {
        self.act(self.plan.end_ms)?;
        let loaded = &mut self.loaded;
        while (0..self.plan.calls.len()).any(|call| loaded.record(call).is_none()) {
            loaded.advance(loaded.world.now_ms() + AFTERWARDS_MS)?;
        }
        let mut steps = loaded.scenario.steps.clone();
        let end_ms = self.plan.origin_ms + self.plan.end_ms;
        steps.pop_if(|step| matches!(step, Step::At(ms) if *ms > end_ms));
        loaded.run_until(loaded.world.now_ms() + AFTERWARDS_MS)?;
        loaded.scenario.steps = steps;
        Ok(())
    }

    /// Converts a simulation time to the figure's time, which starts after the warm-up; `None` after its end.
    pub fn shown(&self, world_ms: u64) -> Option<u64> {
        Some(world_ms.saturating_sub(self.plan.origin_ms)).filter(|ms| *ms <= self.plan.end_ms)
    }

    fn schedule(&mut self) {
        for call in &self.plan.calls {
            let Some(operation) = call.operation.clone() else { continue };
            let due_ms = self.plan.origin_ms + call.at_ms;
            self.loaded.schedule(Request { due_ms, client: call.client, node: None, operation });
        }
        self.aim_calls();
        let plan = &self.plan;
        let Some(&home) = plan.homes.first() else { return };
        for operation in plan.preparation.iter().cloned() {
            self.loaded.schedule(Request {
                due_ms: 0,
                client: ClientId(0),
                node: Some(home),
                operation,
            });
        }
    }

    /// Chooses the node to which each request is sent first: the client's home replica, unless it is down.
    /// With `plan.fails_over`, it is the first replica from there on that is up and reachable.
    fn aim_calls(&mut self) {
        let (plan, nodes) = (&self.plan, self.loaded.world.config().nodes);
        for (index, call) in plan.calls.iter().filter(|it| it.operation.is_some()).enumerate() {
            let (home, world) = (plan.homes[call.client.index()], &self.loaded.world);
            let is_up = |node: &NodeId| !plan.is_down(*node, call.at_ms, world);
            let mut in_turn = (home.0..nodes).chain(self.helpers..home.0).map(NodeId).filter(is_up);
            let node = match plan.fails_over {
                true => in_turn.find(|node| !plan.separates(call, *node, world)),
                false => Some(home).filter(is_up),
            };
            self.loaded.aim(index, call.node.or(node));
        }
    }

    fn act(&mut self, now_ms: u64) -> Result<(), Phrase> {
        for fault in self.plan.faults.iter_mut().filter(|fault| fault.from_ms == now_ms) {
            fault.resolve(&self.loaded.world, self.helpers);
        }
        self.aim_calls();
        let loaded = &mut self.loaded;
        for action in self.plan.transitions(now_ms, &loaded.world, self.reach) {
            if loaded.world.check(&action).is_ok() {
                loaded.step(Step::Act(action))?;
            }
        }
        for (_, line) in self.plan.steps.iter().filter(|(at_ms, _)| *at_ms == now_ms) {
            // Refuse steps that advance the clock, since only the plan may do that.
            let is_instant =
                |step: &Step| matches!(step, Step::Act(_) | Step::Message(..) | Step::Settle);
            let is_applied = text::parse_steps(&loaded.scenario, line).is_ok_and(|steps| {
                steps.into_iter().all(|step| is_instant(&step) && loaded.step(step).is_ok())
            });
            self.skipped.extend((!is_applied).then(|| line.clone()));
        }
        Ok(())
    }

    fn run_until(&mut self, until_ms: u64) -> Result<(), Phrase> {
        let until_ms = self.plan.origin_ms + until_ms;
        while self.loaded.world.now_ms() < until_ms {
            let world = &self.loaded.world;
            if world.work() > WORK_MAX {
                return Err(phrase!(
                    "{0} reaches a figure's limit of work at {1} ms; use a shorter run or fewer nodes",
                    world.descriptor().title,
                    world.now_ms()
                ));
            }
            self.lose_messages()?;
            self.loaded.advance(until_ms)?;
        }
        Ok(())
    }

    /// Drops newly sent messages between nodes while a loss fault is active. The random draw depends only on
    /// the seed, sender, receiver and send time, so moving a fault does not reshuffle which messages are
    /// lost.
    fn lose_messages(&mut self) -> Result<(), Phrase> {
        let world = &self.loaded.world;
        let Some(now_ms) = world.now_ms().checked_sub(self.plan.origin_ms) else { return Ok(()) };
        let mut lost = Vec::new();
        for fault in self.plan.faults_at(now_ms) {
            let FaultKind::Loss(percent) = fault.kind else { continue };
            world.for_each_message(&mut |message| {
                let (Some(from), Some(to)) = (message.from.node(), message.to.node()) else {
                    return;
                };
                let key = [from.0.into(), to.0.into(), message.sent_ms];
                let is_new = message.sent_ms == world.now_ms() && !message.lost;
                if is_new
                    && from != to
                    && draw(world.config().seed, Purpose::Loss, key) % 100 < percent
                {
                    lost.push(message.id);
                }
            });
        }
        for message in lost {
            if let Some(selector) = selector_of(&self.loaded.world, message) {
                self.loaded.step(Step::Message(MessageVerb::Drop, selector))?;
            }
        }
        Ok(())
    }
}
