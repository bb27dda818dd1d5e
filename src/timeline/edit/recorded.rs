//! Records the steps of the branch before an edit, and matches its messages with those of the edited branch.

use std::collections::BTreeMap;

use super::Obstacle;
use crate::model::action::{Action, ActionKind};
use crate::model::ids::MessageId;
use crate::scenario::Pace;
use crate::world::{MessageInfo, Refusal, Status, World};

pub(super) struct RecordedStep {
    pub number: u64,
    pub action: Action,
    /// The time since the previous step.
    pub span_ms: u64,
    /// True if the step happened by itself. For a wait: nothing was due meanwhile.
    pub is_scheduled: bool,
    pub is_moved: bool,
    pub message: Option<MessageInfo>,
    sent: Vec<MessageInfo>,
}

impl RecordedStep {
    /// Applies an action to the world before it.
    pub fn take(world: &mut World, pace: Pace, action: &Action) -> Result<Self, Obstacle> {
        let next = world.next_action(pace.schedule());
        let is_scheduled = match action.kind {
            ActionKind::Wait => next.is_none_or(|next| next.at_ms > action.at_ms),
            _ => next.as_ref() == Some(action),
        };
        let span_ms = action.at_ms - world.now_ms();
        let message = action.kind.message().and_then(|id| world.message(id));
        world.apply(action).map_err(Obstacle::Refused)?;
        let (number, action, sent) = (world.step(), action.clone(), last_sent(world));
        Ok(RecordedStep { number, action, span_ms, is_scheduled, is_moved: false, message, sent })
    }
}

fn last_sent(world: &World) -> Vec<MessageInfo> {
    world.last().sent.iter().filter_map(|id| world.message(*id)).collect()
}

fn is_similar(one: &MessageInfo, other: &MessageInfo) -> bool {
    (one.from, one.to, one.kind) == (other.from, other.to, other.kind)
}

/// Pairs messages by sender, receiver and kind. Messages that the same step has sent are paired first, so a
/// step never takes an older message that the author has left in flight on purpose.
#[derive(Default)]
pub(super) struct MessagePairs {
    /// Messages that were sent up to this step are the same on both branches.
    fork: u64,
    edited_of: BTreeMap<MessageId, MessageId>,
    former_of: BTreeMap<MessageId, MessageId>,
}

impl MessagePairs {
    pub fn new(fork: u64) -> Self {
        MessagePairs { fork, ..Self::default() }
    }

    /// Pairs the messages of a step with those of its replay, which has led to `world`.
    pub fn add_step(&mut self, step: &RecordedStep, replayed: &ActionKind, world: &World) {
        if let Some((former, edited)) = step.message.zip(replayed.message()) {
            self.add(former.id, edited);
        }
        let mut sent = last_sent(world);
        for former in &step.sent {
            if let Some(position) = sent.iter().position(|it| is_similar(it, former)) {
                self.add(former.id, sent.remove(position).id);
            }
        }
    }

    fn add(&mut self, former: MessageId, edited: MessageId) {
        self.edited_of.insert(former, edited);
        self.former_of.insert(edited, former);
    }

    /// The message in flight on the edited branch that corresponds to `former`, a message of the original
    /// branch.
    pub fn find(&self, former: &MessageInfo, world: &World) -> Result<MessageInfo, Obstacle> {
        let shared = (former.sent_step <= self.fork).then_some(&former.id);
        if let Some(id) = shared.or_else(|| self.edited_of.get(&former.id)) {
            let crashed = former.to.node().filter(|node| world.status(*node) == Status::Down);
            let refusal =
                crashed.map_or(Refusal::NoSuchMessage, |node| Refusal::NotUp(node, Status::Down));
            return world.message(*id).ok_or(Obstacle::Refused(refusal));
        }
        let unpaired = world.envelopes().filter(|it| {
            (it.from, it.to) == (former.from, former.to)
                && it.sent_step > self.fork
                && !self.former_of.contains_key(&it.id)
        });
        let mut candidates = unpaired.filter_map(|it| world.message(it.id));
        candidates.find(|it| is_similar(it, former)).ok_or(Obstacle::NotSent)
    }
}
