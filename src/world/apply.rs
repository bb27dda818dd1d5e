//! `World::apply`, the only function that changes a world, and `World::check`, which tests whether an action
//! is possible.

use std::sync::Arc;

use super::bounds::{
    ACTION_WORK_MAX, CLOCK_MS_MAX, OPERATIONS_MAX, RATE_PERMILLE_MAX, SPAN_MS_MAX,
};
use super::client::{OpenOperation, REDIRECTIONS_MAX};
use super::network::{Envelope, Payload};
use super::node::Status;
use super::refusal::{changes_something, within};
use super::{Refusal, World};
use crate::model::action::{Action, ActionKind};
use crate::model::cutoff::Cutoff;
use crate::model::history::Completion;
use crate::model::ids::{ClientId, Endpoint, EndpointSet, MessageId, NodeId, TimerId};
use crate::model::operation::Operation;
use crate::protocol::machine::Input;
use crate::protocol::{Answer, Reply, Request};
use stdx::Say;
use stdx::meter::Meter;
use stdx::stable_hash::{Purpose, draw_between};

impl World {
    /// Applies an action: the only way a world changes.
    ///
    /// # Errors
    /// An impossible action is refused with the reason, and the world is as it was.
    pub fn apply(&mut self, action: &Action) -> Result<(), Refusal> {
        self.check(&action.kind)?;
        self.apply_checked(action)
    }

    /// Applies an action that [`World::check`] allowed in this very state.
    ///
    /// # Errors
    /// The clock would pass its bound, and the world is as it was.
    pub(crate) fn apply_checked(&mut self, action: &Action) -> Result<(), Refusal> {
        let now_ms = self.now_ms.max(action.at_ms);
        if now_ms > CLOCK_MS_MAX {
            return Err(Refusal::Bound("milliseconds on the clock", CLOCK_MS_MAX));
        }
        self.now_ms = now_ms;
        self.step += 1;
        let overflow_before = self.network.overflow;
        self.last =
            super::LastAction { sent: std::mem::take(&mut self.last.sent), ..Default::default() };
        self.last.sent.clear();
        let meter = Meter::start(ACTION_WORK_MAX);
        let record = self.record.take();
        if self.config.declares(|it| it.reads_before) {
            self.before = self.nodes.clone();
        }
        self.broken_links.reopen(&action.kind);
        match &action.kind {
            // An invariant may read the clock.
            ActionKind::Wait if self.config.declares(|it| it.reads_clock) => {
                self.observe(NodeId(0), &[], &[])
            }
            ActionKind::Wait => {}
            ActionKind::Deliver(message) => self.deliver(*message),
            ActionKind::Drop(message) => self.drop_message(*message),
            ActionKind::Duplicate(message) => {
                if let Some(original) = self.network.get(*message) {
                    let copy = Envelope { lost: false, ..original.clone() };
                    self.put_under_way(copy);
                }
            }
            ActionKind::Delay { message, by_ms } => {
                self.network.delay(*message, self.now_ms, *by_ms);
            }
            ActionKind::Fire { node, timer } => {
                let input = self.expire(*node, *timer);
                self.run(*node, input);
            }
            ActionKind::Crash(node) => {
                self.power_off(*node);
                self.observe(*node, &[], &[]);
            }
            ActionKind::Restart(node) => self.start(*node),
            ActionKind::Pause(node) => self.set_status(*node, Status::Paused),
            ActionKind::Resume(node) => self.set_status(*node, Status::Up),
            ActionKind::LoseDisk(node) => {
                let slot = Arc::make_mut(&mut self.nodes[node.index()]);
                slot.disk = Some(self.machine.replaced(slot.disk_now(self.machine)));
                slot.touch();
                self.last.touched = Some(*node);
                self.observe(*node, &[], &[]);
            }
            ActionKind::HoldDisk(node) => {
                let slot = Arc::make_mut(&mut self.nodes[node.index()]);
                slot.disk = slot.node.as_ref().map(|node| self.machine.disk_of(node));
                slot.touch();
                self.last.touched = Some(*node);
            }
            ActionKind::SyncDisk(node) => {
                let slot = Arc::make_mut(&mut self.nodes[node.index()]);
                slot.disk = None;
                slot.touch();
                self.last.touched = Some(*node);
                for (to, payload) in std::mem::take(&mut slot.withheld) {
                    self.send(Endpoint::Node(*node), to, payload);
                }
                self.observe(*node, &[], &[]);
            }
            ActionKind::Cut { from, to } => self.network.set_cut(**from, **to, true),
            ActionKind::Heal { from, to } => self.network.set_cut(**from, **to, false),
            ActionKind::Partition(side) => {
                let other = self.other_side(**side);
                self.network.set_cut(**side, other, true);
                self.network.set_cut(other, **side, true);
            }
            ActionKind::HealAll => {
                let all = self.config.members();
                self.network.set_cut(all, all, false);
            }
            ActionKind::SetClockRate { node, rate_permille } => {
                Arc::make_mut(&mut self.nodes[node.index()])
                    .clock
                    .set_rate(self.now_ms, *rate_permille);
                self.expect_timers(*node);
            }
            ActionKind::JumpClock { node, ahead_ms } => {
                Arc::make_mut(&mut self.nodes[node.index()]).clock.jump(*ahead_ms);
                self.expect_timers(*node);
            }
            ActionKind::SetRule { rule, on } => self.set_rule(*rule, *on),
            ActionKind::SetRuleAt { node, rule, on } => self.set_rule_at(*node, *rule, *on),
            ActionKind::Invoke { client, node, operation } => {
                self.invoke(*client, *node, operation.clone());
            }
            ActionKind::Corrupt(node) => self.run(*node, Input::Corrupt),
            ActionKind::Lie { node, to, claim } => self.lie(*node, *to, claim),
            ActionKind::Retry(client) => self.retry(*client),
            ActionKind::GiveUp(client) => self.give_up(*client),
            ActionKind::Command { node, command, argument } => {
                self.command(*node, *command, *argument);
            }
            ActionKind::PlainCommand { node, command }
            | ActionKind::NodeAction { node, action: command } => {
                self.command(*node, *command, *node)
            }
            ActionKind::Choose { node, outcome } => self.set_outcomes(&[(*node, *outcome)]),
            ActionKind::ChooseAtStart { node, outcome } => {
                self.record = record;
                let mut outcomes = self.outcomes_taken();
                outcomes.push((*node, *outcome));
                self.start_anew(&outcomes);
            }
            ActionKind::Loop => {}
            ActionKind::FailSite(site) => self.failed_sites |= 1 << site,
            ActionKind::RecoverSite(site) => self.failed_sites &= !(1 << site),
        }
        self.observe_messages();
        self.hops = 0;
        self.last.overflow = self.network.overflow.saturating_sub(overflow_before);
        self.add_cost(meter.stop());
        Ok(())
    }

    /// Checks that an action is possible now.
    ///
    /// # Errors
    /// The reason why not.
    pub fn check(&self, kind: &ActionKind) -> Result<(), Refusal> {
        let descriptor = self.descriptor;
        match kind {
            ActionKind::Wait => Ok(()),
            ActionKind::HealAll => {
                changes_something(self.has_cuts() || !self.broken_links.is_empty())
            }
            ActionKind::Duplicate(message)
                if self.config.stream_of(self.in_flight(*message)?).is_some() =>
            {
                Err(Refusal::Stream)
            }
            ActionKind::Drop(message) | ActionKind::Duplicate(message) => {
                self.in_flight(*message).map(|_| ())
            }
            ActionKind::Delay { message, by_ms } => {
                self.in_flight(*message)?;
                changes_something(*by_ms > 0)?;
                within(*by_ms, SPAN_MS_MAX, "milliseconds of delay")
            }
            ActionKind::Deliver(message) => {
                let envelope = self.in_flight(*message)?;
                if let Endpoint::Node(node) = envelope.to {
                    self.must_be_up(node)?;
                }
                if self.network.is_cut(envelope.from, envelope.to) {
                    return Err(Refusal::LinkCut(envelope.from, envelope.to));
                }
                self.check_stream(envelope)
            }
            ActionKind::Fire { node, timer } => {
                self.must_be_up(*node)?;
                let slot = &self.nodes[node.index()];
                if slot.timers.iter().any(|armed| armed.timer == *timer) {
                    Ok(())
                } else {
                    Err(Refusal::TimerNotArmed(*node))
                }
            }
            ActionKind::Crash(_) if self.config.scripted().is_some() => Err(Refusal::NoCrashes),
            ActionKind::Crash(node) => match self.known_status(*node)? {
                Status::Up | Status::Paused => Ok(()),
                Status::Down => Err(Refusal::NotUp(*node, Status::Down)),
            },
            ActionKind::Pause(node) => self.must_be_up(*node),
            ActionKind::Corrupt(node) => {
                self.must_be_up(*node)?;
                if !self.config.has_lies() {
                    return Err(Refusal::NoLies);
                }
                changes_something(!self.is_liar(*node))
            }
            ActionKind::Lie { node, to, claim } => {
                self.must_be_up(*node)?;
                self.known_status(*to)?;
                changes_something(node != to)?;
                self.forged(*node, claim).map(|_| ())
            }
            ActionKind::Restart(node) | ActionKind::LoseDisk(node) => {
                match self.known_status(*node)? {
                    Status::Down => Ok(()),
                    _ => Err(Refusal::NotDown(*node)),
                }
            }
            ActionKind::Resume(node) => match self.known_status(*node)? {
                Status::Paused => Ok(()),
                _ => Err(Refusal::NotPaused(*node)),
            },
            ActionKind::HoldDisk(node) => match self.known_status(*node)? {
                Status::Down => Err(Refusal::NotUp(*node, Status::Down)),
                _ if self.nodes[node.index()].is_disk_held() => Err(Refusal::DiskHeld(*node)),
                _ => Ok(()),
            },
            ActionKind::SyncDisk(node) => {
                // Syncing makes the node send the messages that waited for the disk, so it must be running.
                self.must_be_up(*node)?;
                if self.nodes[node.index()].is_disk_held() {
                    Ok(())
                } else {
                    Err(Refusal::DiskNotHeld(*node))
                }
            }
            ActionKind::Cut { from, to } | ActionKind::Heal { from, to } => {
                self.known(**from)?;
                self.known(**to)?;
                let leads_elsewhere = from.len() > 1 || !to.without(**from).is_empty();
                changes_something(!from.is_empty() && !to.is_empty() && leads_elsewhere)
            }
            ActionKind::Partition(side) => {
                self.known(**side)?;
                changes_something(!side.is_empty() && !self.other_side(**side).is_empty())
            }
            ActionKind::SetClockRate { node, rate_permille } => {
                self.known_status(*node)?;
                within(*rate_permille, RATE_PERMILLE_MAX, "per mille of true time")
            }
            ActionKind::JumpClock { node, ahead_ms } => {
                self.known_status(*node)?;
                changes_something(*ahead_ms > 0)?;
                within(*ahead_ms, SPAN_MS_MAX, "milliseconds of jump")
            }
            ActionKind::SetRule { rule, on } => {
                if usize::from(rule.0) >= descriptor.rules.len() {
                    Err(Refusal::NoSuchName)
                } else {
                    let is_split = self.rules_split.contains(*rule);
                    changes_something(is_split || self.rules.contains(*rule) != *on)
                }
            }
            ActionKind::SetRuleAt { node, rule, on } => {
                self.known_status(*node)?;
                if usize::from(rule.0) >= descriptor.rules.len() {
                    return Err(Refusal::NoSuchName);
                }
                changes_something(self.rules_of(*node).contains(*rule) != *on)
            }
            ActionKind::Invoke { client, node, operation } => {
                if !descriptor.operations.contains(&operation.kind()) {
                    return Err(Refusal::NoSuchName);
                }
                if let Some(node) = node {
                    self.known_status(*node)?;
                }
                if self.history.records().len() >= OPERATIONS_MAX {
                    return Err(Refusal::Bound("operations in a history", OPERATIONS_MAX as u64));
                }
                match self.clients.get(client.index()) {
                    None => Err(Refusal::NoSuchClient(*client)),
                    Some(_) if self.is_stopped(Endpoint::Client(*client)) => {
                        Err(Refusal::SiteFailed)
                    }
                    Some(state) if state.open.is_some() => Err(Refusal::ClientBusy(*client)),
                    Some(_) => Ok(()),
                }
            }
            ActionKind::Retry(client) | ActionKind::GiveUp(client) => {
                match self.clients.get(client.index()) {
                    None => Err(Refusal::NoSuchClient(*client)),
                    Some(state) if state.open.is_none() => Err(Refusal::ClientIdle(*client)),
                    Some(_) => Ok(()),
                }
            }
            ActionKind::Command { node, command, argument } => {
                self.must_be_up(*node)?;
                self.known_status(*argument)?;
                self.check_command(kind, *node, *command, *argument)
            }
            ActionKind::PlainCommand { node, command }
            | ActionKind::NodeAction { node, action: command } => {
                self.must_be_up(*node)?;
                self.check_command(kind, *node, *command, *node)
            }
            ActionKind::Choose { node, .. } => self.check_choice(*node),
            ActionKind::ChooseAtStart { node, .. } => self.check_initial_choice(*node),
            ActionKind::Loop => Ok(()),
            ActionKind::FailSite(site) | ActionKind::RecoverSite(site) => {
                changes_something(usize::from(*site) < self.sites().len())
            }
        }
    }

    /// Stops a timer that fires.
    pub(super) fn expire(&mut self, node: NodeId, timer: TimerId) -> Input<'static> {
        Arc::make_mut(&mut self.nodes[node.index()]).timers.retain(|armed| armed.timer != timer);
        self.expect_timers(node);
        Input::Timer(timer)
    }

    fn command(&mut self, node: NodeId, command: u8, argument: NodeId) {
        let ghost = |world: &World| world.variables.as_ref().map(|variables| variables.hash);
        let (before, ghost_before) = (Arc::clone(&self.nodes[node.index()]), ghost(self));
        self.run(node, Input::Command { command, argument });
        let after = &self.nodes[node.index()];
        let is_same = before.hash(self.machine) == after.hash(self.machine)
            && before.timers == after.timers
            && self.changed_others().next().is_none()
            && ghost_before == ghost(self)
            && self.last.sent.is_empty();
        if is_same && self.last.refused.is_none() {
            self.last.refused = Some(Refusal::NothingToDo.said());
        }
    }

    fn in_flight(&self, message: MessageId) -> Result<&Envelope, Refusal> {
        self.network.get(message).ok_or(Refusal::NoSuchMessage)
    }

    pub(super) fn known_status(&self, node: NodeId) -> Result<Status, Refusal> {
        self.nodes.get(node.index()).map(|slot| slot.status).ok_or(Refusal::NoSuchNode(node))
    }

    pub(super) fn must_be_up(&self, node: NodeId) -> Result<(), Refusal> {
        match self.known_status(node)? {
            Status::Up => Ok(()),
            status => Err(Refusal::NotUp(node, status)),
        }
    }

    fn known(&self, nodes: EndpointSet) -> Result<(), Refusal> {
        let strangers = nodes.without(self.config.members());
        match strangers.iter().next() {
            Some(Endpoint::Node(node)) => Err(Refusal::NoSuchNode(node)),
            Some(Endpoint::Client(client)) => Err(Refusal::NoSuchClient(client)),
            None => Ok(()),
        }
    }

    fn deliver(&mut self, id: MessageId) {
        let Some(envelope) = self.network.remove(id) else { return };
        self.hops = envelope.hops;
        match (&envelope.payload, envelope.to, envelope.from) {
            (Payload::Protocol(message), Endpoint::Node(to), Endpoint::Node(from)) => {
                self.run(to, Input::Message { from, message });
            }
            (Payload::Request(request), Endpoint::Node(to), _) => {
                self.run(to, Input::Request(request));
            }
            (Payload::RepeatedRequest(request), Endpoint::Node(to), _) => {
                self.run(to, Input::RepeatedRequest(request));
            }
            (Payload::Reply(reply), Endpoint::Client(client), Endpoint::Node(from)) => {
                self.on_reply(client, from, reply);
            }
            _ => unreachable!("payloads travel only between endpoints that understand them"),
        }
    }

    fn set_status(&mut self, id: NodeId, status: Status) {
        let slot = Arc::make_mut(&mut self.nodes[id.index()]);
        slot.status = status;
        slot.touch();
        self.last.touched = Some(id);
        self.expect_timers(id);
    }

    /// Crashes a node, without checking the invariants afterwards.
    pub(super) fn power_off(&mut self, id: NodeId) {
        self.cover_crash(id);
        let rules = self.rules_of(id);
        let slot = Arc::make_mut(&mut self.nodes[id.index()]);
        // If writes are held back, `slot.disk` already holds what is really on the disk.
        if !slot.is_disk_held() {
            slot.disk = Some(self.machine.surviving(slot.disk_now(self.machine), rules));
        }
        slot.node = None;
        slot.timers.clear();
        slot.withheld.clear();
        if self.config.crash_loses_messages() == Some(true) {
            self.network.lose_those_of(Endpoint::Node(id));
        }
        self.set_status(id, Status::Down);
    }

    /// Boots a crashed node: whatever is not on the disk is gone.
    fn start(&mut self, id: NodeId) {
        let (machine, disk) = (self.machine, self.power_on(id));
        self.run_with(id, |surroundings, node| *node = Some(machine.boot(surroundings, disk)));
    }

    /// Marks a crashed node as running, and takes the disk from which it boots.
    pub(super) fn power_on(&mut self, id: NodeId) -> crate::protocol::Opaque {
        let slot = Arc::make_mut(&mut self.nodes[id.index()]);
        slot.boots += 1;
        slot.status = Status::Up;
        slot.disk.take().unwrap_or_else(|| self.machine.empty_disk())
    }

    fn invoke(&mut self, id: ClientId, node: Option<NodeId>, operation: Operation) {
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        if let Some(node) = node {
            client.contact = node;
        }
        client.sequence += 1;
        client.called += 1;
        let request = Request {
            client: id,
            session: client.session,
            sequence: client.sequence,
            context: client.context(&operation),
            operation: operation.clone(),
        };
        let operation_id = self.history.call(id, client.session, operation, self.now_ms, self.step);
        if self.history.records().len() >= OPERATIONS_MAX {
            self.coverage.cutoffs.insert(Cutoff::Operations);
        }
        client.open = Some(OpenOperation {
            id: operation_id,
            request,
            first: client.contact,
            retry_ms: 0,
            give_up_ms: self.now_ms + u64::from(self.config.client.patience_ms),
            redirections: 0,
            floor: self.acknowledged,
        });
        self.ask(id);
    }

    /// Sends a client's open request to the node that it currently contacts.
    fn ask(&mut self, id: ClientId) {
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        let (contact, asked_before) = (client.contact, client.asked_before(self.machine));
        let Some(open) = &mut client.open else { return };
        open.retry_ms = self.now_ms + u64::from(self.config.client.retry_ms);
        let request = open.request.clone();
        let payload = match asked_before {
            Some(_) => Payload::RepeatedRequest(request),
            None => Payload::Request(request),
        };
        self.send(Endpoint::Client(id), Endpoint::Node(contact), payload);
    }

    fn retry(&mut self, id: ClientId) {
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        client.contact = NodeId((client.contact.0 + 1) % self.config.nodes);
        if let Some(open) = &mut client.open {
            open.redirections = 0;
        }
        self.ask(id);
    }

    fn give_up(&mut self, id: ClientId) {
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        if let Some(open) = client.open.take() {
            self.history.give_up(open.id, self.step);
            // The abandoned operation may still take effect, so later ones need a new session to be distinct.
            client.session = self.next_session;
            client.sequence = 0;
            self.next_session += 1;
            self.rest(id);
        }
    }

    /// Schedules the client's next workload operation after a random pause. Does nothing without a workload.
    pub(super) fn rest(&mut self, id: ClientId) {
        let Some(workload) = self.config.workload else { return };
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        let (low, high) = (u64::from(workload.rest_min_ms), u64::from(workload.rest_max_ms));
        let key = [u64::from(id.0), u64::from(client.called), 0];
        client.next_ms =
            self.now_ms + draw_between(self.config.seed, Purpose::Workload, key, low, high);
    }

    fn on_reply(&mut self, id: ClientId, from: NodeId, reply: &Reply) {
        let client = &mut Arc::make_mut(&mut self.clients)[id.index()];
        let Some(open) = &mut client.open else { return };
        if (reply.session, reply.sequence) != (open.request.session, open.request.sequence) {
            return; // An answer to an earlier attempt or operation: the client no longer waits.
        }
        match &reply.answer {
            Answer::Done { outcome, as_of } => {
                self.acknowledged = self.acknowledged.max(*as_of);
                let completion = Completion {
                    outcome: outcome.clone(),
                    return_ms: self.now_ms,
                    return_step: self.step,
                    hops: self.hops,
                };
                self.history.complete(open.id, completion);
                if let Some(context) = &reply.context.0 {
                    let key = open.request.operation.key().clone();
                    client.contexts.insert(key, context.clone());
                }
                client.contact = from;
                client.open = None;
                self.rest(id);
            }
            // Ignore a redirect from any node but the one that the client is waiting for.
            Answer::Redirect(_) if from != client.contact => {}
            Answer::Redirect(None) => {}
            Answer::Redirect(Some(hint)) => {
                client.contact = *hint;
                if open.first == from {
                    open.first = *hint;
                }
                if open.redirections < REDIRECTIONS_MAX {
                    open.redirections += 1;
                    self.ask(id);
                }
            }
        }
    }
}
