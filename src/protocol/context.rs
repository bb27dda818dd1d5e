//! What a handler is told of the world, and the effects that it asks for.

use std::marker::PhantomData;
use std::sync::Arc;

use super::draws::Draws;
use super::{Answer, Execution, Opaque, Protocol, Reply, Request, choice, source_code};
use crate::model::cutoff::{Cutoff, Cutoffs};
use crate::model::ids::{ClientId, NodeId, RuleId, RuleSet, TimerId};
use crate::model::operation::Text;
use stdx::Phrase;
use stdx::added::Added;
use stdx::stable_hash::{Purpose, draw};

/// The mask with every invariant's bit. Once there is a leader, all invariants have something to judge.
pub(crate) const EVERY_INVARIANT: u16 = !0;

/// The effects that a handler asks of the world.
#[derive(Clone, Debug, Default)]
pub(crate) struct Effects {
    pub(crate) sends: Vec<(NodeId, Opaque)>,
    pub(crate) replies: Vec<(ClientId, Reply)>,
    pub(crate) timers: Vec<TimerChange>,
    /// The longest timer armed by the last handler that changed a timer: its maximum and minimum delay in
    /// milliseconds, and its id.
    pub(crate) longest_armed: Option<(u32, u32, TimerId)>,
    pub(crate) executions: Vec<Execution>,
    pub(crate) applied: RuleSet,
    pub(crate) missed: RuleSet,
    pub(crate) witnessed: u16,
    pub(crate) cutoffs: Cutoffs,
    pub(crate) refused: Option<Phrase>,
    pub(crate) outcomes_used: usize,
    pub(crate) peers: Vec<source_code::Peer>,
    /// This field and the next belong to the world, which lends them for the duration of the call.
    pub(crate) record: Option<Arc<choice::Record>>,
    pub(crate) variables: source_code::GhostVariables,
}

/// A change to one of a node's timers.
#[derive(Clone, Copy, Debug)]
pub(crate) enum TimerChange {
    Arm { timer: TimerId, min_ms: u32, max_ms: u32 },
    Disarm(TimerId),
}

/// The context of a handler call: the node's id and clock, the enabled rules, and the collector of the
/// handler's effects.
pub struct Context<'a, P: Protocol> {
    /// The node whose handler runs.
    pub me: NodeId,
    /// The number of nodes.
    pub node_count: u16,
    /// The node's own clock, in milliseconds; it may run fast or slow.
    pub now_ms: u64,
    /// The rules that hold.
    pub rules: RuleSet,
    /// The values of [`Descriptor::settings`], in order.
    pub settings: &'a [u32],
    /// True if writes are held back: what the node writes now is not on its disk yet.
    pub is_disk_held: bool,
    chance: Chance,
    draws: &'a Draws<'a>,
    pub(crate) oracle: choice::Oracle<'a>,
    pub(super) effects: &'a mut Effects,
    protocol: PhantomData<P>,
}

/// The values that, together with the event, determine a handler's random draws.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Chance {
    pub(crate) seed: u64,
    /// The global simulated time in milliseconds, as opposed to a node's clock.
    pub(crate) now_ms: u64,
    /// The number of clients there are.
    pub(crate) clients: u8,
}

/// The type-erased form of `Context`.
pub(crate) struct Surroundings<'a> {
    pub(crate) me: NodeId,
    pub(crate) node_count: u16,
    pub(crate) now_ms: u64,
    pub(crate) rules: RuleSet,
    pub(crate) settings: &'a [u32],
    pub(crate) is_disk_held: bool,
    pub(crate) chance: Chance,
    pub(crate) draws: &'a Draws<'a>,
    pub(crate) oracle: choice::Oracle<'a>,
    pub(crate) effects: &'a mut Effects,
}

impl<'a, P: Protocol> Context<'a, P> {
    pub(crate) fn new(surroundings: Surroundings<'a>) -> Self {
        let Surroundings {
            me,
            node_count,
            now_ms,
            rules,
            settings,
            is_disk_held,
            chance,
            draws,
            oracle,
            effects,
        } = surroundings;
        let protocol = PhantomData;
        Context {
            me,
            node_count,
            now_ms,
            rules,
            settings,
            is_disk_held,
            chance,
            draws,
            oracle,
            effects,
            protocol,
        }
    }

    /// True if `rule` holds; call it where the rule decides what happens next. The world records
    /// that the rule was applied, or, where it is switched off, that it was missed.
    pub fn enforces(&mut self, rule: RuleId) -> bool {
        let on = self.rules.contains(rule);
        if on {
            self.effects.applied.insert(rule);
        } else {
            self.effects.missed.insert(rule);
        }
        on
    }

    /// Returns a random number for a user-defined protocol. It is determined by the node, the time, the event
    /// being handled, the number of draws the handler has made, and how often that event has drawn at this
    /// time before. So it is the same in every replay.
    pub fn draw(&self, event: u64, count: u64) -> u64 {
        let asker = self.draws.repetitions(event) << 48 | u64::from(self.me.0) << 32;
        let key = [asker | count, self.chance.now_ms, event];
        draw(self.chance.seed, Purpose::Handler, key)
    }

    /// The client of that number, if there is one.
    pub fn client(&self, number: i64) -> Option<ClientId> {
        let number = u8::try_from(number).ok();
        number.filter(|number| *number < self.chance.clients).map(ClientId)
    }

    pub(crate) fn client_count(&self) -> u8 {
        self.chance.clients
    }

    /// Records the invariants for which a module has reported facts, a bit for each.
    pub(crate) fn witness(&mut self, invariants: u16) {
        self.effects.witnessed |= invariants;
    }

    /// Records that this node has won an election. A built-in protocol with a timer `election` must call it.
    pub(crate) fn witness_election(&mut self) {
        self.witness(EVERY_INVARIANT);
    }

    /// Records a limit of the simulator if it is reached, and returns whether it is.
    pub(crate) fn reaches(&mut self, limit: Cutoff, is_reached: bool) -> bool {
        if is_reached {
            self.effects.cutoffs.insert(limit);
        }
        is_reached
    }

    /// A setting's value.
    pub fn setting(&self, place: u8) -> u32 {
        self.settings[usize::from(place)]
    }

    /// All nodes but this one.
    pub fn others(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let me = self.me;
        (0..self.node_count).map(NodeId).filter(move |node| *node != me)
    }

    /// More than half of the nodes.
    pub fn majority(&self) -> u32 {
        u32::from(self.node_count) / 2 + 1
    }

    /// Sends a message to another node.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        debug_assert_ne!(to, self.me, "a node does not send to itself");
        self.send_to_any(to, message);
    }

    /// Sends a message to every other node.
    pub fn broadcast(&mut self, message: &P::Message) {
        // All receivers share one allocation of the message.
        let message: Opaque = Arc::new(message.clone());
        for to in self.others() {
            self.effects.sends.push((to, Arc::clone(&message)));
        }
    }

    /// Arms a timer to fire after a random time in `min_ms..=max_ms` on this node's clock;
    /// replaces the same timer where it is armed.
    pub fn arm(&mut self, timer: TimerId, min_ms: u32, max_ms: u32) {
        self.effects.timers.push(TimerChange::Arm { timer, min_ms, max_ms });
    }

    /// Disarms a timer; nothing where it is not armed.
    pub fn disarm(&mut self, timer: TimerId) {
        self.effects.timers.push(TimerChange::Disarm(timer));
    }

    /// Answers a client.
    pub fn reply(&mut self, request: &Request, answer: Answer) {
        self.reply_with(request, answer, None);
    }

    /// Answers an earlier request, identified by its session and its sequence number in that session.
    pub fn reply_to(&mut self, client: ClientId, request: (u32, u32), answer: Answer) {
        let (session, sequence) = request;
        self.effects
            .replies
            .push((client, Reply { session, sequence, answer, context: Added(None) }));
    }

    /// Answers a client, and gives it a causal context to hand back with its next write of the key.
    pub fn reply_with(&mut self, request: &Request, answer: Answer, context: Option<Text>) {
        let Request { session, sequence, .. } = *request;
        let reply = Reply { session, sequence, answer, context: Added(context) };
        self.effects.replies.push((request.client, reply));
    }

    /// Refuses an operator's command. `reason` is a sentence without a full stop, such as `n4 is a member
    /// already`. The handler must have changed nothing and requested no effects. Also used to abandon a
    /// pending command when a later event keeps it from being carried out.
    pub fn refuse(&mut self, reason: Phrase) {
        self.effects.refused = Some(reason);
    }

    /// Tells the checkers that a request took effect on this node's state machine.
    pub fn executed(&mut self, slot: u64, request: &Request) {
        self.effects.executions.push(Execution {
            slot,
            session: request.session,
            sequence: request.sequence,
        });
    }
}
