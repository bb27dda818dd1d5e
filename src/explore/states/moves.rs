//! The steps of a search through worlds: actions whose messages are known by content, since ids
//! differ between two orders of the same events.

use crate::explore::request::{Plan, leads};
use crate::model::action::{Action, ActionKind};
use crate::model::command::Command;
use crate::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use crate::model::operation::Operation;
use crate::world::bounds::MESSAGES_MAX;
use crate::world::{Envelope, World};
use stdx::stable_hash::{hash_of, scramble};

/// An action, wherever it happens.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Move {
    /// The message of this hash arrives. A hash that no message has stands for any move with the outcomes of
    /// its choices; [`super::Worlds::actions`] resolves it.
    Deliver(u64),
    /// It is lost. On an ordered link the number of equal messages before it is added to the hash.
    Drop(u64),
    /// It is copied. On an ordered link a copy stays beside its original: the first message is copied, and
    /// the copy arrives at once.
    Duplicate(u64),
    /// A client calls an operation on offer.
    Call {
        /// The caller.
        client: ClientId,
        /// The node that it asks.
        node: NodeId,
        /// The operation, among those on offer.
        offer: u8,
    },
    /// Time passes.
    Wait,
    /// Anything else; never about a message, and no operation.
    Act(ActionKind),
}

/// Applies an action; `None` where it is impossible.
type Apply<'a> = &'a mut dyn FnMut(&mut World, Action) -> Option<()>;

/// In a jump of the clock, all nodes.
const EVERYONE: NodeId = NodeId(u16::MAX);

impl Move {
    /// A wait of its own length. [`Move::Wait`] is released and has no place for one, so all clocks jump.
    pub(super) fn wait(ms: u32) -> Self {
        Move::Act(ActionKind::JumpClock { node: EVERYONE, ahead_ms: ms })
    }

    pub(super) fn is_wait(&self) -> bool {
        matches!(self, Move::Wait | Move::Act(ActionKind::JumpClock { node: EVERYONE, .. }))
    }

    /// A number that tells it apart from other messages and calls that may happen in one world.
    pub(in crate::explore) fn key(&self) -> u64 {
        match self {
            Move::Deliver(hash) => *hash,
            Move::Act(ActionKind::Command { node, command, argument }) if self.is_action() => {
                scramble(
                    u64::from(node.0) << 32 | u64::from(*command) << 16 | u64::from(argument.0),
                )
            }
            other => hash_of(other),
        }
    }

    /// True if it calls an `action_` function.
    pub(super) fn is_action(&self) -> bool {
        matches!(self, Move::Act(kind) if matches!(Command::of(kind), Some(Command::Action(_))))
    }

    /// The node whose incoming messages it loses.
    pub(super) fn loses_inbox(&self, world: &World) -> Option<Endpoint> {
        let Move::Act(ActionKind::Crash(node)) = self else { return None };
        (world.config().crash_loses_messages() == Some(true)).then_some(Endpoint::Node(*node))
    }

    /// A bit for each operation or other action on offer that it is.
    pub(super) fn offers(&self, plan: &Plan) -> u32 {
        let called = |offer: &Operation| match self {
            Move::Call { offer: own, .. } => plan.offers[usize::from(*own)] == *offer,
            _ => false,
        };
        let done = |act: &ActionKind| matches!(self, Move::Act(own) if own == act);
        let all = plan.offers.iter().map(called).chain(plan.acts.iter().map(done));
        all.rev().fold(0, |bits, is_it| bits << 1 | u32::from(is_it))
    }

    /// Makes the move in a world and tells of each of its actions; `None` where it is impossible.
    pub(super) fn carry_out(
        &self,
        world: &mut World,
        plan: &Plan,
        tell: &mut dyn FnMut(Action),
    ) -> Option<()> {
        let mut apply = |world: &mut World, action: Action| {
            world.apply(&action).ok()?;
            tell(action);
            Some(())
        };
        // In a whole run, a link still holds the messages that the search has taken out.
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
        // A scenario's `timeout` takes no time.
        if action.kind != ActionKind::Wait && action.at_ms > world.now_ms() {
            apply(world, ActionKind::Wait.at(action.at_ms))?;
        }
        apply(world, action)?;
        if let Some(node) = self.loses_inbox(world) {
            let lost: Vec<_> =
                world.envelopes().filter(|it| it.to == node).map(|it| it.id).collect();
            for message in lost {
                apply(world, ActionKind::Drop(message).at(world.now_ms()))?;
            }
        }
        let is_lie = matches!(self, Move::Act(ActionKind::Lie { .. }));
        let is_prompt = matches!(self, Move::Call { .. }) && plan.reductions.prompt;
        if is_lie || is_prompt || is_ordered_copy {
            let sent = *world.last().sent.first()?;
            // A node that does not run, or cannot be reached, gets it later or never.
            if world.check(&ActionKind::Deliver(sent)).is_ok() {
                if !is_ordered_copy {
                    clear_link(world, sent, &mut apply)?;
                }
                apply(world, ActionKind::Deliver(sent).at(world.now_ms()))?;
            }
        }
        Some(())
    }

    /// The action in a world, the first one where a move has two; `None` where it is impossible.
    fn action(&self, world: &World, plan: &Plan) -> Option<Action> {
        let message = |hash: u64| message_of(world, hash);
        let now_ms = world.now_ms();
        let reads_clock = world.config().declares(|it| it.reads_clock);
        // With timers in order, the clock cannot pass a due time.
        let is_in_order =
            reads_clock && world.config().design().is_some_and(|it| it.has_ordered_timers);
        let first_due_ms =
            is_in_order.then(|| world.due_times().map(|(_, due_ms)| due_ms).min()).flatten();
        let latest_ms = first_due_ms.unwrap_or(u64::MAX).max(now_ms);
        let wait = |ms: u32| Some(ActionKind::Wait.at(latest_ms.min(now_ms + u64::from(ms))));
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
            Move::Wait => return wait(plan.wait_ms),
            Move::Act(ActionKind::JumpClock { node: EVERYONE, ahead_ms }) => {
                return wait(*ahead_ms);
            }
            Move::Act(kind @ ActionKind::Fire { node, timer }) if reads_clock => {
                let (_, due_ms) = world.due_times().find(|(it, _)| *it == (*node, *timer))?;
                return (due_ms <= latest_ms).then(|| kind.clone().at(due_ms.max(now_ms)));
            }
            Move::Act(kind) => kind.clone(),
        };
        Some(kind.at(now_ms))
    }
}

/// The message of a key: the hash of sender, receiver and content, plus the number of older equal messages.
pub(in crate::explore) fn message_of(world: &World, key: u64) -> Option<MessageId> {
    let older = |envelope: &Envelope| key.wrapping_sub(envelope.hash);
    let first = world.envelopes().find(|envelope| older(envelope) < MESSAGES_MAX as u64)?;
    let mut equal = world.envelopes().filter(|envelope| envelope.hash == first.hash);
    equal.nth(older(first) as usize).map(|envelope| envelope.id)
}

/// The key of a message. Equal messages have one key, unless their link keeps their order.
pub(in crate::explore) fn key_of(world: &World, message: MessageId) -> Option<u64> {
    let own = world.envelope(message)?;
    let is_older = |other: &&Envelope| other.hash == own.hash && other.id < own.id;
    let older = if world.is_ordered(own) { world.envelopes().filter(is_older).count() } else { 0 };
    Some(own.hash.wrapping_add(older as u64))
}
