//! The labels of transitions: actions that name a message by its content, since message ids differ between
//! two orders of the same events.

use crate::explore::request::{Plan, leads};
use crate::model::action::{Action, ActionKind};
use crate::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use crate::model::operation::Operation;
use crate::world::bounds::MESSAGES_MAX;
use crate::world::{Envelope, World};
use stdx::stable_hash::hash_of;

/// The label of a transition. It names messages by content, so it is the same in every run that takes it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Move {
    /// The message with this hash is delivered. A hash that belongs to no message labels another move with
    /// particular choices or times; [`super::Worlds::actions`] resolves it.
    Deliver(u64),
    /// The message with this hash is lost. On an ordered link, the number of older equal messages is added to
    /// the hash, to identify one copy.
    Drop(u64),
    /// The message is duplicated. On an ordered link only the first message can be duplicated, and the copy
    /// is delivered at once, so that it stays next to its original.
    Duplicate(u64),
    /// A client calls an allowed operation.
    Call {
        /// The caller.
        client: ClientId,
        /// The node that receives the request.
        node: NodeId,
        /// The index of the operation in [`Plan::offers`].
        offer: u8,
    },
    /// Time passes.
    Wait,
    /// Any other action, such as a timeout, a crash or a command. It never names a message or an operation.
    Act(ActionKind),
}

/// Applies an action to a world; returns `None` if the action is not enabled.
type Apply<'a> = &'a mut dyn FnMut(&mut World, Action) -> Option<()>;

impl Move {
    /// The move's label in case `index` of a state that is split on symbolic times. Case 0 keeps the label.
    pub(super) fn in_case(&self, index: usize) -> Self {
        if index == 0 { self.clone() } else { Move::Deliver(hash_of(&(self, index))) }
    }

    /// A hash that differs between the moves of one state.
    pub(in crate::explore) fn key(&self) -> u64 {
        match self {
            Move::Deliver(hash) => *hash,
            other => hash_of(other),
        }
    }

    /// True if the move runs a spontaneous action of a user-defined model (an `action_` function).
    pub(super) fn is_action(&self) -> bool {
        matches!(self, Move::Act(ActionKind::NodeAction { .. }))
    }

    /// The crashing node, if the move is a crash and the model says that a crash loses incoming messages.
    pub(super) fn loses_inbox(&self, world: &World) -> Option<Endpoint> {
        let Move::Act(ActionKind::Crash(node)) = self else { return None };
        (world.config().crash_loses_messages() == Some(true)).then_some(Endpoint::Node(*node))
    }

    /// A bit mask of the plan's allowed operations and actions that equal this move. The bits index
    /// `plan.offers`, followed by `plan.acts`.
    pub(super) fn offers(&self, plan: &Plan) -> u32 {
        let called = |offer: &Operation| match self {
            Move::Call { offer: own, .. } => plan.offers[usize::from(*own)] == *offer,
            _ => false,
        };
        let done = |act: &ActionKind| matches!(self, Move::Act(own) if own == act);
        let all = plan.offers.iter().map(called).chain(plan.acts.iter().map(done));
        all.rev().fold(0, |bits, matches| bits << 1 | u32::from(matches))
    }

    /// Applies the move to a world and reports each simulator action that it takes; `None` if it is disabled.
    pub(super) fn apply(
        &self,
        world: &mut World,
        plan: &Plan,
        report: &mut dyn FnMut(Action),
    ) -> Option<()> {
        let mut apply = |world: &mut World, action: Action| {
            world.apply(&action).ok()?;
            report(action);
            Some(())
        };
        // In a replay, an ordered link still holds the obsolete messages that the search discarded.
        let clear_link = |world: &mut World, message, apply: Apply<'_>| {
            while let Some(ahead) = world.ahead_of(message) {
                let kind = if plan.is_timely { ActionKind::Drop } else { ActionKind::Deliver };
                apply(world, kind(ahead).at(world.now_ms()))?;
            }
            Some(())
        };
        let action = self.action(world, plan)?;
        let mut is_ordered_copy = false;
        if let ActionKind::Deliver(message) | ActionKind::Duplicate(message) = action.kind {
            clear_link(world, message, &mut apply)?;
            is_ordered_copy =
                matches!(self, Move::Duplicate(_)) && world.is_ordered(world.envelope(message)?);
        }
        // A counterexample is saved as a script whose timeouts take no time, so wait explicitly first.
        if action.kind != ActionKind::Wait && action.at_ms > world.now_ms() {
            apply(world, ActionKind::Wait.at(action.at_ms))?;
        }
        let mut lost = Vec::new();
        if let ActionKind::Drop(message) = action.kind {
            lost.extend(world.behind(world.envelope(message)?).map(|it| it.id));
        }
        apply(world, action)?;
        if let Some(node) = self.loses_inbox(world) {
            lost.extend(world.envelopes().filter(|it| it.to == node).map(|it| it.id));
        }
        for message in lost {
            apply(world, ActionKind::Drop(message).at(world.now_ms()))?;
        }
        let is_lie = matches!(self, Move::Act(ActionKind::Lie { .. }));
        let is_prompt = matches!(self, Move::Call { .. }) && plan.reductions.prompt;
        if is_lie || is_prompt || is_ordered_copy {
            let sent = *world.last().sent.first()?;
            // If the receiver is down or unreachable, the message stays in flight.
            if world.check(&ActionKind::Deliver(sent)).is_ok() {
                if !is_ordered_copy {
                    clear_link(world, sent, &mut apply)?;
                }
                apply(world, ActionKind::Deliver(sent).at(world.now_ms()))?;
            }
        }
        Some(())
    }

    /// The main simulator action that the move stands for in a world; `None` if the move is not enabled.
    fn action(&self, world: &World, plan: &Plan) -> Option<Action> {
        let message = |hash: u64| message_of(world, hash);
        let now_ms = world.now_ms();
        // Only in WebAssembly protocols that read the clock does firing a timer advance it.
        let is_timed_module = world.config().declares(|it| it.reads_clock && it.code.is_none());
        let kind = match self {
            Move::Deliver(hash) => ActionKind::Deliver(message(*hash)?),
            Move::Drop(hash) => ActionKind::Drop(message(*hash)?),
            Move::Duplicate(hash) => ActionKind::Duplicate(message(*hash)?),
            Move::Call { node, .. } if plan.asks_leaders && !leads(world, *node) => return None,
            Move::Call { client, node, offer } => ActionKind::Invoke {
                client: *client,
                node: Some(*node),
                operation: plan.offers.get(usize::from(*offer))?.clone(),
            },
            Move::Wait => return Some(ActionKind::Wait.at(now_ms + u64::from(plan.wait_ms))),
            Move::Act(kind @ ActionKind::Fire { node, timer }) if is_timed_module => {
                let (_, due_ms) = world.due_times().find(|(it, _)| *it == (*node, *timer))?;
                return Some(kind.clone().at(due_ms.max(now_ms)));
            }
            Move::Act(kind) => kind.clone(),
        };
        Some(kind.at(now_ms))
    }
}

/// True if `key` is this message hash plus a small count of older copies, so that it names one such message.
pub(super) fn is_key_of(key: u64, hash: u64) -> bool {
    key.wrapping_sub(hash) < MESSAGES_MAX as u64
}

/// The message in flight with this key. A key is the hash of sender, receiver and content, plus the number of
/// older equal messages.
pub(in crate::explore) fn message_of(world: &World, key: u64) -> Option<MessageId> {
    let first = world.envelopes().find(|envelope| is_key_of(key, envelope.hash))?;
    let mut equal = world.envelopes().filter(|envelope| envelope.hash == first.hash);
    equal.nth(key.wrapping_sub(first.hash) as usize).map(|envelope| envelope.id)
}

/// The key of a message, as [`message_of`] expects it. Equal messages share a key unless their link is
/// ordered.
pub(in crate::explore) fn key_of(world: &World, message: MessageId) -> Option<u64> {
    let own = world.envelope(message)?;
    let is_older = |other: &&Envelope| other.hash == own.hash && other.id < own.id;
    let older = if world.is_ordered(own) { world.envelopes().filter(is_older).count() } else { 0 };
    Some(own.hash.wrapping_add(older as u64))
}
