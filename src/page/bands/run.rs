//! Plays a script on one protocol, in an ordinary world, and notes what each replica holds.

use super::script::{CLIENTS, END_MS, REPLICAS, Script};
use crate::history::OperationRecord;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, NodeId};
use crate::model::operation::Operation;
use crate::scenario::run::{self, Driver};
use crate::scenario::{Pace, Scenario, Step, text};
use crate::world::{Refusal, Schedule, World};

/// The time of the run at which the figure begins. Before it the old value reaches every replica.
pub const ORIGIN_MS: u64 = 1000;
/// How long a run goes on after its script, to learn whether it comes to rest: several retransmissions.
const AFTERWARDS_MS: u64 = 600;
const KEY: &str = "x";

/// The values of all replicas from a time of the figure on, as indices into [`Script::values`].
pub type Holding = (u64, [usize; REPLICAS.len()]);

/// A script, played to its end and beyond that of the figure.
pub struct Run {
    /// The same run for the playground, which opens it where the figure begins.
    pub scenario: Scenario,
    pub world: World,
    /// The first is at 0 ms; each other one differs from the one before, and is later.
    pub holdings: Vec<Holding>,
    values: Vec<String>,
    /// For each call of the script, its index in the history once it is sent.
    sent: Vec<Option<usize>>,
}

impl Run {
    /// Plays a script in the cluster of a scenario's header.
    pub fn of(header: &str, script: &Script) -> Result<Run, String> {
        let scenario = text::parse(header).map_err(|error| error.to_string())?;
        let world = scenario.entry().world(scenario.config.clone());
        let mut run = Run {
            scenario,
            world: world.map_err(|error| error.to_string())?,
            holdings: Vec::new(),
            values: script.values(),
            sent: vec![None; script.calls.len()],
        };
        run.invoke(0, Some(0))?;
        run.advance(0)?;
        run.scenario.open_at = run.world.step();
        run.holdings.push((0, run.held()));
        run.play(script)?;
        let ordinary = run.scenario.steps.clone();
        run.advance(run.now_ms() + AFTERWARDS_MS)?;
        run.scenario.steps = ordinary;
        Ok(run)
    }

    /// The record of a call of the script.
    pub fn record(&self, call: usize) -> Option<&OperationRecord> {
        self.world.history().records().get(self.sent[call]?)
    }

    /// The index of a value's name.
    pub fn value(&self, name: &str) -> Option<usize> {
        self.values.iter().position(|value| value == name)
    }

    /// True if nothing more happens by itself, ever.
    pub fn is_at_rest(&self) -> bool {
        self.world.next_action(Schedule::ByTime).is_none()
    }

    /// A client has one operation at a time, so a call that is due while it waits is sent after the answer.
    fn play(&mut self, script: &Script) -> Result<(), String> {
        let mut faults = script.partition.map_or_else(Vec::new, |partition| {
            let side = [NodeId(partition.replica as u16)].into_iter().collect();
            let cut = ActionKind::Partition(Box::new(side));
            vec![(partition.to_ms, ActionKind::HealAll), (partition.from_ms, cut)]
        });
        let order = script.in_order();
        loop {
            let now_ms = self.now_ms();
            if let Some((_, fault)) = faults.pop_if(|(at_ms, _)| *at_ms <= now_ms) {
                self.step(Step::Act(fault))?;
            }
            let mut next = vec![faults.last().map(|(at_ms, _)| *at_ms)];
            for &index in &order {
                let call = script.calls[index];
                if self.sent[index].is_some() {
                    continue;
                }
                let client = self.world.client(ClientId(call.client as u8));
                if call.at_ms > now_ms {
                    next.push(Some(call.at_ms));
                } else if client.is_some_and(|client| client.open.is_some()) {
                    let due = self.world.next_action(Schedule::ByTime);
                    next.push(due.map(|action| action.at_ms - ORIGIN_MS));
                } else {
                    self.sent[index] = Some(self.world.history().records().len());
                    self.invoke(call.client, script.written_by(index))?;
                }
            }
            next.push((now_ms < END_MS).then_some(END_MS));
            let Some(next_ms) = next.into_iter().flatten().min() else { return Ok(()) };
            self.advance(next_ms)?;
        }
    }

    fn now_ms(&self) -> u64 {
        self.world.now_ms().saturating_sub(ORIGIN_MS)
    }

    fn invoke(&mut self, client: usize, written: Option<usize>) -> Result<(), String> {
        let key = KEY.into();
        let operation = match written {
            Some(value) => Operation::Put { key, value: self.values[value].as_str().into() },
            None => Operation::Get { key },
        };
        let node = Some(NodeId(CLIENTS[client].1 as u16));
        let client = ClientId(client as u8);
        self.step(Step::Act(ActionKind::Invoke { client, node, operation }))
    }

    fn advance(&mut self, until_ms: u64) -> Result<(), String> {
        // One step is enough for all the waiting between two acts. The playground opens at the origin.
        self.scenario.steps.pop_if(|step| matches!(step, Step::At(ms) if *ms > ORIGIN_MS));
        self.step(Step::At(ORIGIN_MS + until_ms))
    }

    fn step(&mut self, step: Step) -> Result<(), String> {
        run::step(self, Pace::ByTime, &step).map_err(|error| error.to_string())?;
        self.scenario.steps.push(step);
        Ok(())
    }

    fn held(&self) -> [usize; REPLICAS.len()] {
        std::array::from_fn(|replica| {
            let data = self.world.node_view(NodeId(replica as u16)).data;
            data.first().and_then(|field| self.value(&field.value)).unwrap_or(0)
        })
    }
}

impl Driver for Run {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        self.world.apply(action)?;
        // Only a message brings a replica a value.
        if !self.holdings.is_empty() && matches!(action.kind, ActionKind::Deliver(_)) {
            let (now_ms, held) = (self.now_ms(), self.held());
            self.holdings.pop_if(|(since_ms, _)| *since_ms == now_ms);
            if self.holdings.last().is_none_or(|(_, before)| *before != held) {
                self.holdings.push((now_ms, held));
            }
        }
        Ok(())
    }
}
