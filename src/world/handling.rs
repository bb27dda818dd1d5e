//! Runs a node's handler and applies its effects in three stages: setting timers, checking invariants, and
//! sending messages.
//!
//! The stages are separate because a search caches a handler's result for a node state and a message, and
//! repeats only the invariant check when it meets both again (see `explored::reaction`).

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::members::WorldMembers;
use super::network::{Envelope, Payload};
use super::node::{ArmedTimer, Status};
use super::ruled::kept;
use super::{Violation, World};
use crate::model::cutoff::Cutoff;
use crate::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use crate::protocol::choice::Oracle;
use crate::protocol::cluster::ClusterState;
use crate::protocol::draws::Draws;
use crate::protocol::machine::Input;
use crate::protocol::{Chance, Effects, Execution, Opaque, Reply, Surroundings, TimerChange};
use stdx::Phrase;
use stdx::stable_hash::{Purpose, StableHasher, draw, draw_between};

impl World {
    /// Calls a node's handler and carries out what it asked for.
    pub(super) fn run(&mut self, id: NodeId, input: Input<'_>) {
        let machine = self.machine;
        self.cover(id, &input);
        self.scratch.peers = self.peers_for(&input);
        self.run_with(id, |surroundings, node| match node {
            Some(node) => machine.handle(surroundings, node, input),
            None => unreachable!("check() lets only running nodes act"),
        });
    }

    pub(super) fn run_with(
        &mut self,
        id: NodeId,
        call: impl FnOnce(Surroundings<'_>, &mut Option<Opaque>),
    ) {
        let mut effects = std::mem::take(&mut self.scratch);
        self.run_handler(id, call, &mut effects);
        self.last.touched = Some(id);
        self.observe(id, &effects.executions, &effects.replies);
        self.dispatch(id, &mut effects);
        self.scratch = effects;
    }

    /// Starts the nodes of a new world. Invariants are checked only once all nodes run, because a
    /// half-started cluster is not a state of the run, and would violate an invariant such as “the coins add
    /// up”.
    pub(super) fn start_all(&mut self) {
        let mut started = Vec::new();
        for id in (0..self.config.nodes).map(NodeId) {
            let mut effects = Effects::default();
            self.boot(id, &mut effects);
            started.push((id, effects));
        }
        for (id, mut effects) in started {
            self.observe(id, &effects.executions, &effects.replies);
            self.dispatch(id, &mut effects);
        }
        self.observe_messages();
    }

    /// Starts a node from its disk and sets its timers. Its other effects are left in `effects`.
    pub(super) fn boot(&mut self, id: NodeId, effects: &mut Effects) {
        let (machine, disk) = (self.machine, self.power_on(id));
        self.run_handler(
            id,
            |surroundings, node| *node = Some(machine.boot(surroundings, disk)),
            effects,
        );
    }

    /// Calls a node's handler and sets its timers. What else it asked for is left in `effects`.
    pub(super) fn run_handler(
        &mut self,
        id: NodeId,
        call: impl FnOnce(Surroundings<'_>, &mut Option<Opaque>),
        effects: &mut Effects,
    ) {
        let mut down = Vec::new();
        if self.config.declares(|it| it.detects_failures) {
            // A node that is about to start for the first time has not crashed.
            let has_crashed =
                |slot: &super::NodeSlot| slot.status == Status::Down && slot.boots > 0;
            down.extend(
                (0..self.config.nodes).filter(|id| has_crashed(&self.nodes[usize::from(*id)])),
            );
        }
        self.swap_lent(effects);
        let slot = Arc::make_mut(&mut self.nodes[id.index()]);
        let draws = Draws::after(slot.drawn.at(self.now_ms));
        let surroundings = Surroundings {
            me: id,
            node_count: self.config.nodes,
            now_ms: slot.clock.local_ms(self.now_ms),
            rules: kept(self.rules, slot),
            settings: &self.config.settings,
            is_disk_held: slot.is_disk_held(),
            chance: Chance {
                seed: self.config.seed,
                now_ms: self.now_ms,
                clients: self.config.clients,
            },
            draws: &draws,
            oracle: Oracle {
                outcomes: &slot.outcomes,
                down: &down,
                is_searched: self.is_searched,
                symbolic_now: self.symbolic.as_ref().map(|it| &it.of_nodes[id.index()]),
                restarts: slot.boots.saturating_sub(1),
                definition: &self.config.definition,
            },
            effects,
        };
        call(surroundings, &mut slot.node);
        if let Some(event) = draws.event() {
            slot.drawn.add(self.now_ms, event);
        }
        if effects.outcomes_used > 0 {
            slot.outcomes.drain(..std::mem::take(&mut effects.outcomes_used));
        }
        slot.touch();
        self.swap_lent(effects);
        self.write_others();
        self.last.applied.0 |= effects.applied.0;
        self.last.missed.0 |= effects.missed.0;
        self.coverage.miss(effects.missed);
        self.coverage.witnessed |= effects.witnessed;
        self.coverage.cutoffs.add(effects.cutoffs);
        effects.applied = Default::default();
        effects.missed = Default::default();
        self.last.refused = effects.refused.take();
        if !effects.timers.is_empty() {
            effects.longest_armed = None;
            for change in effects.timers.drain(..) {
                if let TimerChange::Arm { timer, min_ms, max_ms } = change {
                    effects.longest_armed =
                        effects.longest_armed.max(Some((max_ms, min_ms, timer)));
                }
                self.change_timer(id, change);
            }
            self.expect_timers(id);
        }
    }

    fn swap_lent(&mut self, effects: &mut Effects) {
        std::mem::swap(&mut self.record, &mut effects.record);
        std::mem::swap(&mut self.variables, &mut effects.variables);
    }

    /// Sends a handler's messages and replies, or withholds those that must wait for the disk. Call it after
    /// the invariants have been checked.
    pub(super) fn dispatch(&mut self, id: NodeId, effects: &mut Effects) {
        effects.executions.clear();
        let (from, rules) = (Endpoint::Node(id), self.rules_of(id));
        for (to, message) in effects.sends.drain(..) {
            let must_wait = self.machine.waits_for_disk(&message, rules);
            self.send_or_withhold(from, Endpoint::Node(to), Payload::Protocol(message), must_wait);
        }
        for (client, reply) in effects.replies.drain(..) {
            let to = Endpoint::Client(client);
            let must_wait = self.machine.reply_waits_for_disk(rules);
            self.send_or_withhold(from, to, Payload::Reply(reply), must_wait);
        }
    }

    /// Sends a message, or withholds it if it `must_wait` and the sender's disk writes are held back. A write
    /// must be durable before any message that depends on it is sent.
    fn send_or_withhold(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        payload: Payload,
        must_wait: bool,
    ) {
        if let (true, Endpoint::Node(node)) = (must_wait, from) {
            let slot = &mut self.nodes[node.index()];
            if slot.is_disk_held() {
                let slot = Arc::make_mut(slot);
                slot.withheld.push((to, payload));
                slot.touch();
                return;
            }
        }
        self.send(from, to, payload);
    }

    fn change_timer(&mut self, id: NodeId, change: TimerChange) {
        let slot = Arc::make_mut(&mut self.nodes[id.index()]);
        let armed_local_ms = slot.clock.local_ms(self.now_ms);
        match change {
            TimerChange::Disarm(timer) => slot.timers.retain(|armed| armed.timer != timer),
            TimerChange::Arm { timer, min_ms, max_ms } => {
                slot.timers.retain(|armed| armed.timer != timer);
                // The random draw is keyed by node, timer and time, so that it does not affect any other
                // draw.
                let key = [u64::from(id.0), u64::from(timer.0), self.now_ms];
                let span_ms = draw_between(
                    self.config.seed,
                    Purpose::Timer,
                    key,
                    u64::from(min_ms),
                    u64::from(max_ms),
                );
                let due_local_ms = armed_local_ms + span_ms;
                let place = slot.timers.partition_point(|armed| armed.timer < timer);
                slot.timers.insert(place, ArmedTimer { timer, armed_local_ms, due_local_ms });
            }
        }
    }

    /// Brings `next_timers` up to date: call it when a node's timers, clock or status changed.
    pub(super) fn expect_timers(&mut self, id: NodeId) {
        let slot = &self.nodes[id.index()];
        let next = match slot.status {
            Status::Up => {
                let due =
                    |armed: &ArmedTimer| (slot.clock.true_ms(armed.due_local_ms), armed.timer);
                slot.timers.iter().map(due).min()
            }
            Status::Paused | Status::Down => None,
        };
        self.next_timers.set(id, next);
    }

    /// Sends a message. Its delay, and whether it is lost, are drawn now, keyed by the message and the time.
    pub(super) fn send(&mut self, from: Endpoint, to: Endpoint, payload: Payload) {
        let conditions = self.link(from, to);
        let seed = self.config.seed;
        let hash = self.message_hash(from, to, &payload);
        let key = [hash, self.now_ms, 0];
        let happens = |purpose, permille: u32| {
            permille > 0 && draw(seed, purpose, key) % 1000 < u64::from(permille)
        };
        let (low, high) = (u64::from(conditions.delay_min_ms), u64::from(conditions.delay_max_ms));
        let lost = happens(Purpose::Loss, conditions.loss_permille);
        let ordered = conditions.ordered;
        let is_stream =
            ordered && self.config.has_streams() && from.node().and(to.node()).is_some();
        let copied = !is_stream && happens(Purpose::Duplication, conditions.duplicate_permille);
        for (copy, payload) in (0..).zip(std::iter::repeat_n(payload, 1 + usize::from(copied))) {
            let delay_ms = draw_between(seed, Purpose::Delay, [hash, self.now_ms, copy], low, high);
            let mut due_ms = self.now_ms + delay_ms;
            if ordered {
                due_ms = due_ms.max(self.network.last_due_ms(from, to).unwrap_or(0));
            }
            self.put_under_way(Envelope {
                id: MessageId(0),
                from,
                to,
                payload,
                sent_ms: self.now_ms,
                due_ms,
                sent_step: self.step,
                hops: self.hops + 1,
                lost: lost && copy == 0,
                is_severed: false,
                hash,
            });
        }
    }

    pub(super) fn message_hash(&self, from: Endpoint, to: Endpoint, payload: &Payload) -> u64 {
        let mut hasher = StableHasher::default();
        (from, to).hash(&mut hasher);
        payload.hash(self.machine, &mut hasher);
        hasher.finish()
    }

    pub(super) fn put_under_way(&mut self, mut envelope: Envelope) {
        self.enter_stream(&mut envelope);
        match self.network.insert(envelope) {
            Some(id) => self.last.sent.push(id),
            None => self.coverage.cutoffs.insert(Cutoff::Network),
        }
    }

    /// Checks the invariants after the node `touched` has taken a step.
    pub(super) fn observe(
        &mut self,
        touched: NodeId,
        executions: &[Execution],
        replies: &[(ClientId, Reply)],
    ) {
        self.check_invariants(Some(touched), executions, replies);
    }

    /// Checks the invariants that read messages. Call it once an action has added and removed all its
    /// messages.
    pub(super) fn observe_messages(&mut self) {
        if !self.is_searched && self.config.declares(|it| it.reads_messages) {
            self.check_invariants(None, &[], &[]);
        }
    }

    fn check_invariants(
        &mut self,
        touched: Option<NodeId>,
        executions: &[Execution],
        replies: &[(ClientId, Reply)],
    ) {
        if self.symbolic.as_ref().is_some_and(|it| it.skips_invariants) {
            return;
        }
        let known = self.violations.iter().filter(|violation| violation.invariant < 64);
        let unexplained = known.fold(0, |bits, violation| bits | 1 << violation.invariant);
        let (step, at_ms, violations) = (self.step, self.now_ms, &mut self.violations);
        let mut report = |invariant: u8, why: Phrase| {
            // Keep only the first violation of each invariant, since later ones follow from it.
            if violations.iter().all(|violation| violation.invariant != invariant) {
                violations.push(Violation { invariant, step, at_ms, why });
            }
        };
        let (nodes, clients, machine) = (&self.nodes, &self.clients, self.machine);
        let (before, network, config) = (&self.before, &self.network, &self.config);
        let members = &WorldMembers {
            nodes,
            before,
            messages: &[],
            network,
            config,
            clients,
            machine,
            tracker: None,
        };
        let (rules, settings) = (self.rules, &*self.config.settings);
        let cluster = ClusterState {
            members,
            executions,
            replies,
            rules,
            settings,
            unexplained,
            variables: &self.variables,
            now_ms: at_ms,
            symbolic_now: self.symbolic.as_ref().map(|it| &it.of_properties),
            checks_messages: touched.is_none(),
        };
        self.machine.observe(&mut self.ghost, cluster, touched.unwrap_or(NodeId(0)), &mut report);
        self.ghost_hash.take();
    }
}
