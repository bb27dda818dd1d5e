//! Schedules pick the next action: by time (every message and timer when it is due), or at random.
//!
//! Manual mode needs no schedule, because the user applies the actions.

use super::node::Status;
use super::{Payload, World};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, NodeId, TimerId};
use crate::world::workload::WORKLOADS;
use stdx::stable_hash::{Purpose, draw};

/// The way in which the next action is picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schedule {
    /// Everything happens when it is due, the earliest first.
    ByTime,
    /// Any message or timer may be next, by the seed; no time passes.
    Random,
}

/// The order among events that are due in the same millisecond: fixed, so that runs repeat.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Turn {
    Message(u32),
    Timer(NodeId, TimerId),
    Client(ClientId),
}

impl World {
    /// The next thing that happens by itself, or `None` where nothing ever will.
    pub fn next_action(&self, schedule: Schedule) -> Option<Action> {
        match schedule {
            Schedule::ByTime => self.next_due(),
            Schedule::Random => random_action(self),
        }
    }

    fn next_due(&self) -> Option<Action> {
        // Messages for a paused node are passed over.
        let mut first = self.network.by_due().find_map(|envelope| {
            let kind = self.fate(envelope)?;
            Some(((envelope.due_ms, Turn::Message(envelope.id.0)), kind))
        });
        // This runs before every action, so build a candidate action only if it is the earliest so far.
        let mut offer = |key, make: &dyn Fn() -> Option<ActionKind>| {
            if first.as_ref().is_none_or(|(other, _)| key < *other)
                && let Some(kind) = make()
            {
                first = Some((key, kind));
            }
        };
        if let Some((due_ms, node, timer)) = self.next_timers.first() {
            offer((due_ms, Turn::Timer(node, timer)), &|| Some(ActionKind::Fire { node, timer }));
        }
        for (id, client) in (0..).map(ClientId).zip(self.clients.iter()) {
            let turn = Turn::Client(id);
            match &client.open {
                None => offer((client.next_ms, turn), &|| self.generated(id)),
                Some(open) if open.give_up_ms <= open.retry_ms => {
                    offer((open.give_up_ms, turn), &|| Some(ActionKind::GiveUp(id)));
                }
                Some(open) => offer((open.retry_ms, turn), &|| Some(ActionKind::Retry(id))),
            }
        }
        let ((due_ms, _), kind) = first?;
        // An overdue event happens now, in the order in which it fell due.
        (due_ms <= super::bounds::CLOCK_MS_MAX).then(|| kind.at(due_ms.max(self.now_ms)))
    }

    /// The call of an idle client's next workload operation, if there is one.
    fn generated(&self, id: ClientId) -> Option<ActionKind> {
        let conditions = self.config.workload?;
        let workload = WORKLOADS.get(usize::from(conditions.workload))?;
        let called = self.clients[id.index()].called;
        let operation = workload.operation_in(self, id, called);
        let kind = ActionKind::Invoke { client: id, node: None, operation };
        // The check fails once the history has reached its limit of operations.
        self.check(&kind).is_ok().then_some(kind)
    }

    /// The fate of a message that is due: it arrives, is lost, or waits for a paused node.
    pub(crate) fn fate(&self, envelope: &super::Envelope) -> Option<ActionKind> {
        if envelope.lost || self.is_undeliverable(envelope) || self.is_stopped(envelope.to) {
            return Some(ActionKind::Drop(envelope.id));
        }
        let waits = envelope.to.node().is_some_and(|node| self.status(node) != Status::Up)
            || self.check_stream(envelope).is_err();
        (!waits).then_some(ActionKind::Deliver(envelope.id))
    }
}

/// Picks one of the possible deliveries, timeouts and retries at random, keyed by the seed and the step
/// number. Messages are more likely than timers, so that protocol rounds get a chance to finish.
fn random_action(world: &World) -> Option<Action> {
    let mut choices: Vec<(u64, ActionKind)> = Vec::new();
    for envelope in world.network.in_flight() {
        let weight = if matches!(envelope.payload, Payload::Protocol(_)) { 8 } else { 4 };
        choices.extend(world.fate(envelope).map(|kind| (weight, kind)));
    }
    for (index, client) in world.clients.iter().enumerate() {
        let id = ClientId(index as u8);
        if client.open.is_some() {
            choices.push((1, ActionKind::Retry(id)));
        } else {
            choices.extend(world.generated(id).map(|kind| (2, kind)));
        }
    }
    for (index, slot) in world.nodes.iter().enumerate() {
        if slot.status() != Status::Up {
            continue;
        }
        let node = NodeId(index as u16);
        choices.extend(
            slot.timers().iter().map(|armed| (1, ActionKind::Fire { node, timer: armed.timer })),
        );
    }
    let total: u64 = choices.iter().map(|(weight, _)| weight).sum();
    if total == 0 {
        return None;
    }
    let mut pick = draw(world.config().seed, Purpose::Schedule, [world.step(), 0, 0]) % total;
    for (weight, kind) in choices {
        if pick < weight {
            return Some(kind.at(world.now_ms()));
        }
        pick -= weight;
    }
    None
}
