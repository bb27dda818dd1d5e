//! Read-only queries on a world, for the code that draws it, picks its next action or checks it.

use std::any::Any;

use serde::Serialize;

use super::{Envelope, Payload, Status, World};
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, EndpointSet, MessageId, NodeId, OperationId, TimerId};
use crate::model::initial_data::Owner;
use crate::model::operation::{Operation, Text};
use crate::model::picture::NodePicture;
use crate::model::view::{Field, Formula, MessageLabel, Meter, NodeView, Shape, WholeLog};
use crate::protocol::cluster::ClusterState;
use crate::protocol::{Answer, Definition, Descriptor};
use consistency::Model;
use stdx::{Phrase, Say, phrase};

/// The kind of a client's request, beside the kinds of [`Descriptor::messages`].
pub const REQUEST_KIND: u8 = 200;
/// The kind of a node's answer to a client.
pub const REPLY_KIND: u8 = 201;

/// The name of a message kind.
pub fn kind_name(descriptor: &Descriptor, kind: u8) -> &'static str {
    match kind {
        REQUEST_KIND => "Request",
        REPLY_KIND => "Reply",
        kind => descriptor.messages.get(usize::from(kind)).map_or("?", |message| message.name),
    }
}

/// The message kind of that name, client messages included.
pub fn kind_of_name(descriptor: &Descriptor, name: &str) -> Option<u8> {
    match name {
        "Request" => Some(REQUEST_KIND),
        "Reply" => Some(REPLY_KIND),
        name => descriptor.message(name),
    }
}

/// Why a world cannot be made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupError {
    /// An initial disk cannot be read.
    Disk {
        /// The owner of the disk.
        node: NodeId,
        /// The words that were expected.
        expected: Phrase,
    },
    /// The protocol cannot run with this configuration, for the given reason.
    Refused(Phrase),
    /// The protocol's code has not been loaded yet.
    NotLoaded(&'static str),
}

impl Say for SetupError {
    fn said(&self) -> Phrase {
        match self {
            SetupError::Disk { node, expected } => {
                phrase!("the disk of {0}: expected {1}", node, Phrase::choices(&expected))
            }
            SetupError::Refused(reason) => reason.said(),
            SetupError::NotLoaded(id) => format!("the code of {id} is not loaded").into(),
        }
    }
}

stdx::printed_as_said!(SetupError);

/// The facts about a message in flight that are needed to draw it or to pick the next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageInfo {
    /// Its id.
    pub id: MessageId,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// Its kind; see [`kind_name`].
    pub kind: u8,
    /// When it was sent, in milliseconds.
    pub sent_ms: u64,
    /// When it is due, in milliseconds.
    pub due_ms: u64,
    /// The number of the action that sent it.
    pub sent_step: u64,
    /// True if it will be lost when it is due: by chance, a cut, or a crashed receiver.
    pub lost: bool,
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TimerInfo {
    /// The timer.
    pub timer: TimerId,
    /// The whole time that it runs, in milliseconds of the node's clock.
    pub span_ms: u64,
    /// When the timer is due, in milliseconds of simulation time; `None` if the node's clock is stopped.
    pub due_ms: Option<u64>,
}

/// A client and what it waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientInfo {
    /// The node it asks next.
    pub contact: NodeId,
    /// The operation it waits for.
    pub open: Option<(OperationId, Operation)>,
}

/// The causal context of a request or a reply as a field of its label, if it has one.
fn context_field(context: &Option<Text>) -> Option<Field> {
    context.as_ref().map(|context| Field::new("context", context))
}

impl World {
    fn info(&self, envelope: &Envelope) -> MessageInfo {
        let receiver = envelope.to.node().map(|node| self.nodes[node.index()].status());
        MessageInfo {
            id: envelope.id,
            from: envelope.from,
            to: envelope.to,
            kind: match &envelope.payload {
                Payload::Protocol(message) => self.machine.message_kind(message),
                Payload::Request(_) | Payload::RepeatedRequest(_) => REQUEST_KIND,
                Payload::Reply(_) => REPLY_KIND,
            },
            sent_ms: envelope.sent_ms,
            due_ms: envelope.due_ms,
            sent_step: envelope.sent_step,
            lost: envelope.lost
                || receiver == Some(Status::Down)
                || self.network.is_cut(envelope.from, envelope.to),
        }
    }

    /// The status of a node.
    pub fn status(&self, node: NodeId) -> Status {
        self.nodes[node.index()].status()
    }

    /// The number of times that a node has started.
    pub fn boots(&self, node: NodeId) -> u32 {
        self.nodes[node.index()].boots
    }

    /// True if a node's writes are held back.
    pub fn is_disk_held(&self, node: NodeId) -> bool {
        self.nodes[node.index()].is_disk_held()
    }

    /// The view of a node for a person.
    pub fn node_view(&self, node: NodeId) -> NodeView {
        let slot = &self.nodes[node.index()];
        match slot.node() {
            Some(state) => self.machine.view(state),
            None => self.machine.disk_view(slot.disk_now(self.machine)),
        }
    }

    /// The shape in a node's view. For a running node, this is much cheaper than the whole view.
    pub(crate) fn node_shape(&self, node: NodeId) -> Shape {
        match self.nodes[node.index()].node() {
            Some(state) => self.machine.shape(state),
            None => self.node_view(node).shape,
        }
    }

    /// The picture of one node.
    pub fn node_picture(&self, node: NodeId) -> NodePicture {
        let owner = Owner { node, nodes: self.config.nodes, settings: &self.config.settings };
        self.machine.node_picture(
            owner,
            self.rules_of(node),
            self.disk_seen(node),
            self.nodes[node.index()].node(),
        )
    }

    /// A summary of the node's entire log, for a scenario's expectations. A view may hold only the log's end.
    pub(crate) fn whole_log(&self, node: NodeId) -> Option<WholeLog> {
        self.machine.whole_log(self.disk_seen(node), self.nodes[node.index()].node())
    }

    /// A field of a node that its view may leave out.
    pub(crate) fn fact(&self, node: NodeId, name: &str) -> Option<String> {
        self.machine.fact(self.disk_seen(node), name)
    }

    /// The node's view with its values formatted for reading. It differs from `node_view` only for a
    /// user-defined protocol.
    pub fn node_in_words(&self, node: NodeId) -> NodeView {
        let (mut view, state) = (self.node_view(node), self.nodes[node.index()].node());
        self.machine.put_in_words(&mut view, self.disk_seen(node), state, self.config.nodes);
        view
    }

    /// Formats the fields of a message's label for reading. This changes them only for a user-defined
    /// protocol.
    pub fn put_fields_in_words(&self, id: MessageId, fields: &mut [Field]) {
        if let Some(Payload::Protocol(message)) = self.network.get(id).map(|it| &it.payload) {
            self.machine.put_fields_in_words(fields, message, self.config.nodes);
        }
    }

    /// True if an invariant needs a rule in this configuration.
    pub fn is_safety_rule(&self, rule: crate::model::ids::RuleId) -> bool {
        let usual = || !self.descriptor().rules[usize::from(rule.0)].protects.is_empty();
        self.machine.is_safety_rule(rule, &self.config.settings).unwrap_or_else(usual)
    }

    /// A disk as its node believes it to be, or as a crash left it.
    pub(super) fn disk_seen(&self, node: NodeId) -> &dyn Any {
        let slot = &self.nodes[node.index()];
        let running = slot.node().map(|node| self.machine.disk(node));
        running.unwrap_or_else(|| slot.disk_now(self.machine))
    }

    /// True if the node is one of the replicas of `key`.
    pub fn keeps_copy(&self, node: NodeId, key: &str) -> bool {
        let owner = Owner { node, nodes: self.config.nodes, settings: &self.config.settings };
        let state = self.nodes[node.index()].node();
        state.is_none_or(|state| self.machine.keeps_copy(state, key, &owner))
    }

    /// Why a node would refuse an operator's command now, if it would; `None` for all other actions.
    pub fn refused(&self, kind: &ActionKind) -> Option<Phrase> {
        kind.command_call()?;
        let mut world = self.clone();
        world.apply(&kind.clone().at(self.now_ms())).ok()?;
        world.last.refused
    }

    /// True if a fault or a repair would have no effect, such as cutting a link that is already cut, or
    /// losing an empty disk.
    pub fn changes_nothing(&self, kind: &ActionKind) -> bool {
        match kind {
            ActionKind::SetClockRate { node, rate_permille } => (self.nodes.get(node.index()))
                .is_some_and(|slot| slot.clock().rate_permille() == *rate_permille),
            ActionKind::Cut { .. }
            | ActionKind::Heal { .. }
            | ActionKind::Partition(_)
            | ActionKind::LoseDisk(_) => {
                let mut after = self.clone();
                let done = after.apply(&kind.clone().at(self.now_ms())).is_ok();
                done && after.cluster_fingerprint() == self.cluster_fingerprint()
            }
            _ => false,
        }
    }

    /// The longest timer armed by the last handler that changed any timer, as its maximum duration, its
    /// minimum duration (both in milliseconds) and its id.
    pub fn longest_armed(&self) -> Option<(u32, u32, TimerId)> {
        self.scratch.longest_armed
    }

    /// A node's running timers.
    pub fn timers(&self, node: NodeId) -> Vec<TimerInfo> {
        let slot = &self.nodes[node.index()];
        let info = |armed: &crate::world::ArmedTimer| TimerInfo {
            timer: armed.timer,
            span_ms: armed.due_local_ms - armed.armed_local_ms,
            due_ms: Some(slot.clock().true_ms(armed.due_local_ms)).filter(|due| *due < u64::MAX),
        };
        slot.timers().iter().map(info).collect()
    }

    /// The time on a node's clock, and its rate per mille.
    pub fn clock(&self, node: NodeId) -> (u64, u32) {
        let clock = self.nodes[node.index()].clock();
        (clock.local_ms(self.now_ms()), clock.rate_permille())
    }

    /// Calls `visit` with each message in flight, oldest first.
    pub fn for_each_message(&self, visit: &mut dyn FnMut(&MessageInfo)) {
        for envelope in self.network.in_flight() {
            visit(&self.info(envelope));
        }
    }

    /// A message in flight.
    pub fn message(&self, id: MessageId) -> Option<MessageInfo> {
        self.network.get(id).map(|envelope| self.info(envelope))
    }

    /// The term, ballot, view or version that a message is about; zero where it is about none.
    pub fn message_period(&self, id: MessageId) -> u64 {
        match self.network.get(id).map(|envelope| &envelope.payload) {
            Some(Payload::Protocol(message)) => self.machine.period_of(message),
            _ => 0,
        }
    }

    /// A client's operation in the protocol's own terms, such as “add milk” for `put milk 1`.
    pub(crate) fn request_label(&self, operation: &Operation) -> Phrase {
        let own = self.config().code().and_then(|code| code.request_label(operation));
        own.unwrap_or_else(|| operation.said())
    }

    /// True for a result whose client has called another operation since.
    pub fn answers_earlier_request(&self, id: MessageId) -> bool {
        let Some(envelope) = self.network.get(id) else { return false };
        let (Payload::Reply(reply), Endpoint::Client(to)) = (&envelope.payload, envelope.to) else {
            return false;
        };
        let client = &self.clients[to.index()];
        // A client that gave up has a new session, in which it may not have called anything yet.
        matches!(reply.answer, Answer::Done { .. })
            && client.sequence > 0
            && (reply.session, reply.sequence) != (client.session, client.sequence)
    }

    /// A message in words.
    pub fn message_label(&self, id: MessageId) -> Option<MessageLabel> {
        let envelope = self.network.get(id)?;
        Some(match &envelope.payload {
            Payload::Protocol(message) => self.machine.label(message),
            Payload::Request(request) | Payload::RepeatedRequest(request) => {
                let mut fields = vec![
                    Field::new("operation", &request.operation),
                    Field::new("session", request.session),
                    Field::new("number", request.sequence),
                ];
                fields.extend(context_field(&request.context));
                let short = self.request_label(&request.operation);
                MessageLabel { short, fields }
            }
            Payload::Reply(reply) => {
                let (short, meaning) = match &reply.answer {
                    Answer::Done { outcome, .. } => (outcome.said(), outcome.said()),
                    Answer::Redirect(Some(node)) => {
                        (phrase!("ask {0}", node), phrase!("ask {0}", node))
                    }
                    Answer::Redirect(None) => ("not now".into(), "nobody takes it now".into()),
                };
                let mut fields = vec![
                    Field::new("answer", meaning),
                    Field::new("session", reply.session),
                    Field::new("number", reply.sequence),
                ];
                fields.extend(context_field(&reply.context));
                MessageLabel { short, fields }
            }
        })
    }

    /// True if a message can never matter again at its receiver.
    pub fn is_dead(&self, id: MessageId) -> bool {
        let Some(envelope) = self.network.get(id) else { return false };
        let Some(to) = envelope.to.node() else { return false };
        match (&envelope.payload, self.nodes[to.index()].node()) {
            (Payload::Protocol(message), Some(node)) => {
                let is_dead = |rules| self.machine.is_dead(node, message, rules);
                self.under_all_rules(&self.nodes, is_dead)
            }
            _ => false,
        }
    }

    /// A client.
    pub fn client(&self, client: ClientId) -> Option<ClientInfo> {
        let state = self.clients.get(client.index())?;
        Some(ClientInfo {
            contact: state.contact(),
            open: state.open().map(|open| (open.id(), open.request().operation.clone())),
        })
    }

    /// For each node, the nodes and clients that it cannot reach.
    pub fn cuts(&self) -> &[EndpointSet] {
        &self.network.cuts()[..self.nodes.len()]
    }

    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.network.is_cut(from, to)
    }

    pub fn has_cuts(&self) -> bool {
        self.network.cuts().iter().any(|unreachable| !unreachable.is_empty())
    }

    /// The number of messages sent, copies included.
    pub fn messages_sent(&self) -> u32 {
        self.network.sent()
    }

    /// The number of messages that were lost because the network was full.
    pub fn overflow(&self) -> u64 {
        self.network.overflow
    }

    /// True if an action lets an operator overrule the protocol.
    pub fn overrules(&self, kind: &ActionKind) -> bool {
        kind.command_call().is_some_and(|call| self.machine.overrules(call.command))
    }

    /// The consistency model that the protocol guarantees to clients while all its rules are on.
    pub fn promises(&self) -> Model {
        let promised = self.config.definition.as_ref().and_then(Definition::promised);
        promised.unwrap_or_else(|| self.machine.promises(self.config.nodes, &self.config.settings))
    }

    /// Describes a liveness condition that is still false, but must become true once all faults are repaired.
    pub fn awaited(&self) -> Option<Phrase> {
        let members = self.members();
        self.machine.awaited(ClusterState { unexplained: 0, ..self.cluster(&members, &[], &[]) })
    }

    /// True if a liveness condition is still false; see `awaited`.
    pub(crate) fn is_awaiting(&self) -> bool {
        self.machine.awaited(self.cluster(&self.members(), &[], &[])).is_some()
    }

    /// The inequalities that the protocol's safety depends on, evaluated for this cluster.
    pub fn formulas(&self) -> Vec<Formula> {
        self.machine.formulas(self.config.nodes, &self.config.settings)
    }

    /// Measurements over the whole cluster now.
    pub fn meters(&self) -> Vec<Meter> {
        self.machine.meters(self.cluster(&self.members(), &[], &[]))
    }
}
