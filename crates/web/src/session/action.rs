//! Converts the page's requests for actions, such as delivering a message or crashing a node, and applies
//! them.

use super::{Session, SessionError};
use consensus_playground::model::action::{
    ACTION_FORMS, ActionCode, ActionForm, ActionKind, Input, Inputs,
};
use consensus_playground::model::ids::{
    CLIENTS_MAX, ClientId, Endpoint, EndpointSet, MessageId, NODES_MAX, NodeId, TimerId,
};
use consensus_playground::model::operation::Operation;
use consensus_playground::protocol::Descriptor;
use consensus_playground::world::Refusal;
use consensus_playground::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, Say, phrase};

/// An action as the page sends it: the action's name and its arguments. Nodes and clients are numbered from
/// zero. This is a flat record rather than an enum, because an enum's deserialiser alone would take about a
/// sixth of the WebAssembly module.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActionRequest {
    /// The name of the action: `deliver`, `crash`, `heal-all` and so on.
    pub word: String,
    /// The id of the message to deliver, drop, duplicate or delay.
    pub message: Option<u32>,
    /// The node that the action applies to, or that a client sends its request to.
    pub node: Option<u32>,
    /// The index of the timer to fire, in the protocol's list of timers.
    pub timer: Option<u32>,
    /// The client that sends, retries or abandons a request.
    pub client: Option<u32>,
    /// The index of an operator command, in the protocol's list of commands.
    pub command: Option<u32>,
    /// The node that is a command's argument or receives a forged message, or the site that fails or
    /// recovers.
    pub argument: Option<u32>,
    /// A duration in milliseconds, or a clock rate in thousandths of the normal rate.
    pub amount: Option<u32>,
    /// The nodes and clients on one side of a link cut or partition. Clients are numbered from 1000.
    pub from: Vec<u32>,
    /// The nodes and clients on the other side of a link cut, numbered as in `from`.
    pub to: Vec<u32>,
    /// The id of the protocol rule to switch on or off.
    pub rule: Option<String>,
    /// True to switch the rule on, false to switch it off.
    pub on: bool,
    /// The text of a client operation, such as `put x 1`, or of a Byzantine node's forged message.
    pub operation: Option<String>,
}

impl ActionRequest {
    /// Converts the request to an action. The second value is the duration of a `Wait` in milliseconds, and 0
    /// for every other action.
    ///
    /// # Errors
    ///
    /// Returns a sentence for the user if the action or rule is unknown, an argument is missing or out of
    /// range, or the operation cannot be parsed.
    pub fn kind(&self, descriptor: &Descriptor) -> Result<(ActionKind, u32), Phrase> {
        if self.word == "wait" {
            return Ok((ActionKind::Wait, need(self.amount, "an amount")?));
        }
        let is_meant = |form: &&ActionForm| match form.code {
            // The same action name switches a rule at all nodes, or at one node if the request names a node.
            ActionCode::SetRuleAt if self.node.is_none() => false,
            // Requests call all three kinds of command `command`. Choices have their own `Session` methods.
            ActionCode::PlainCommand | ActionCode::NodeAction => false,
            ActionCode::Choose | ActionCode::ChooseAtStart | ActionCode::Loop => false,
            _ => form.word == self.word,
        };
        let form = ACTION_FORMS.iter().rev().find(is_meant);
        let form = form.ok_or_else(|| phrase!("there is no action “{0}”", self.word))?;
        let mut inputs = Inputs::default();
        for input in form.inputs {
            match input {
                Input::message => {
                    inputs.message = need(self.message, "a message").map(MessageId)?
                }
                Input::by_ms => inputs.by_ms = need(self.amount, "an amount")?,
                Input::node => inputs.node = need_node(self.node, &self.word)?,
                Input::timer => inputs.timer = small(self.timer, "a timer").map(TimerId)?,
                Input::from => inputs.from = nodes(&self.from)?,
                Input::to => inputs.to = nodes(&self.to)?,
                Input::rate_permille => inputs.rate_permille = need(self.amount, "an amount")?,
                Input::ahead_ms => inputs.ahead_ms = need(self.amount, "an amount")?,
                Input::rule => {
                    let id = self.rule.as_deref().unwrap_or_default();
                    inputs.rule =
                        descriptor.rule(id).ok_or_else(|| phrase!("there is no rule “{0}”", id))?;
                }
                Input::on => inputs.on = self.on,
                Input::client => inputs.client = need_client(self.client)?,
                Input::asked => {
                    let node = self.node.map(|id| need_node(Some(id), &self.word));
                    inputs.asked = node.transpose()?;
                }
                Input::operation => {
                    let text = self.operation.as_deref().unwrap_or_default();
                    let words: Vec<&str> = text.split_whitespace().collect();
                    inputs.operation = Operation::parse(&words).map_err(|expected| {
                        phrase!("expected {0}, found “{1}”", Phrase::choices(&expected), text)
                    })?;
                }
                Input::command => inputs.command = small(self.command, "a command")?,
                Input::argument => inputs.argument = need_node(self.argument, "argument")?,
                Input::site => inputs.site = small(self.argument, "a site")?,
                Input::outcome => {}
                Input::claim => inputs.claim = self.operation.as_deref().unwrap_or_default().into(),
            }
        }
        Ok((form.action(inputs), 0))
    }
}

impl Session {
    /// Converts a request like [`ActionRequest::kind`], but drops the argument of a command that takes none.
    pub(crate) fn requested(&self, request: &ActionRequest) -> Result<(ActionKind, u32), Phrase> {
        let world = self.world();
        let mut requested = request.kind(world.descriptor())?;
        if let ActionKind::Command { node, command, argument } = requested.0 {
            requested.0 = world.config().command(node, command, argument);
        }
        Ok(requested)
    }

    /// Applies an action at the current step.
    ///
    /// # Errors
    ///
    /// The request is malformed, or the action is impossible or would have no effect.
    pub fn act(&mut self, request: &ActionRequest) -> Result<(), SessionError> {
        let (kind, span_ms) = self.requested(request).map_err(SessionError::request)?;
        if kind == ActionKind::Wait {
            if span_ms > SPAN_MS_MAX {
                let most = u64::from(SPAN_MS_MAX);
                return Err(Refusal::Bound("milliseconds of waiting", most).into());
            }
            let at_ms = self.timeline.moment_ms() + u64::from(span_ms);
            return Ok(self.timeline.act(&kind.at(at_ms))?);
        }
        match self.impossible(&kind) {
            Some(reason) => Err(reason),
            None => Ok(self.timeline.act_now(kind)?),
        }
    }

    /// The reason why the requested action cannot be applied at the current step; `None` if it can.
    pub fn refusal(&self, request: &ActionRequest) -> Option<SessionError> {
        match self.requested(request) {
            Ok((kind, _)) => self.impossible(&kind),
            Err(message) => Some(SessionError::request(message)),
        }
    }

    /// The reason why the user may not take an action at the current step: it is impossible, the node
    /// declines it, or it would change nothing. A recorded run, in contrast, may contain actions without
    /// effect.
    fn impossible(&self, kind: &ActionKind) -> Option<SessionError> {
        let world = self.world();
        if let Err(refusal) = world.check(kind) {
            return Some(refusal.into());
        }
        // If the user has already picked outcomes for this command's choices, always allow the command.
        // Otherwise a later step would consume those outcomes.
        if kind.command_call().is_some_and(|call| world.outcomes_set(call.node) > 0) {
            return None;
        }
        let declined = world.refused(kind).map(SessionError::declined);
        declined.or_else(|| world.changes_nothing(kind).then(|| Refusal::NothingToDo.into()))
    }
}

fn need(value: Option<u32>, what: impl Say) -> Result<u32, Phrase> {
    value.ok_or_else(|| phrase!("expected {0}", what))
}

fn small(value: Option<u32>, what: &str) -> Result<u8, Phrase> {
    u8::try_from(need(value, what)?).map_err(|_| phrase!("expected {0}", what))
}

fn need_node(id: Option<u32>, word: &str) -> Result<NodeId, Phrase> {
    match u16::try_from(need(id, &phrase!("a node for `{0}`", word))?) {
        Ok(id) if id < NODES_MAX => Ok(NodeId(id)),
        _ => Err("there is no such node".into()),
    }
}

fn need_client(id: Option<u32>) -> Result<ClientId, Phrase> {
    match u8::try_from(need(id, "a client")?) {
        Ok(id) if id < CLIENTS_MAX => Ok(ClientId(id)),
        _ => Err("there is no such client".into()),
    }
}

fn nodes(ids: &[u32]) -> Result<Box<EndpointSet>, Phrase> {
    let member = |id: &u32| Endpoint::from_code((*id).try_into().ok()?);
    let members: Option<EndpointSet> = ids.iter().map(member).collect();
    members.map(Box::new).ok_or_else(|| "there is no such node".into())
}
