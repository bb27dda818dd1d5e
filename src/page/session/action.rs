//! The actions that a page asks for, as plain data: the inverse of what it is shown.

use super::{Session, SessionError};
use crate::model::action::{ACTION_FORMS, ActionCode, ActionForm, ActionKind, Input, Inputs};
use crate::model::ids::{
    CLIENTS_MAX, ClientId, Endpoint, EndpointSet, MessageId, NODES_MAX, NodeId, TimerId,
};
use crate::model::operation::Operation;
use crate::protocol::Sheet;
use crate::world::Refusal;
use crate::world::bounds::SPAN_MS_MAX;
use stdx::{Phrase, Say, phrase};

/// An action as the page sends it: a word, and what belongs to it. Nodes and clients are numbers
/// from zero. One flat record rather than an enum, because an enum's deserialiser alone was a
/// sixth of the whole module.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActionRequest {
    /// The word: `deliver`, `crash`, `heal-all` and so on.
    pub word: String,
    /// The message it is about.
    pub message: Option<u32>,
    /// The node it is about, or that is asked.
    pub node: Option<u32>,
    /// The timer that fires.
    pub timer: Option<u32>,
    /// The client that acts.
    pub client: Option<u32>,
    /// The operator's command.
    pub command: Option<u32>,
    /// The node that a command is about, or that is lied to; the site that fails or recovers.
    pub argument: Option<u32>,
    /// A span in milliseconds, or a rate per mille.
    pub amount: Option<u32>,
    /// One side of a cut, or of a partition. Clients count from 1000.
    pub from: Vec<u32>,
    /// The other side of a cut.
    pub to: Vec<u32>,
    /// A rule's id.
    pub rule: Option<String>,
    /// True if the rule is to hold.
    pub on: bool,
    /// An operation or a lie in words.
    pub operation: Option<String>,
}

impl ActionRequest {
    /// The action, or what is wrong with the request. `Wait` gives its span beside.
    ///
    /// # Errors
    /// A sentence for the person who asked: an operation that cannot be read, an unknown rule, a
    /// number that no node or client can have.
    pub fn kind(&self, sheet: &Sheet) -> Result<(ActionKind, u32), Phrase> {
        if self.word == "wait" {
            return Ok((ActionKind::Wait, need(self.amount, "an amount")?));
        }
        let is_meant = |form: &&ActionForm| match form.code {
            // One word switches a rule everywhere, or at the node that is named.
            ActionCode::SetRuleAt if self.node.is_none() => false,
            // `command` stands for all three kinds of call; choices have methods of their own.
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
                        sheet.rule(id).ok_or_else(|| phrase!("there is no rule “{0}”", id))?;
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
    /// As [`ActionRequest::kind`]. The argument of a command that takes none is ignored.
    pub(crate) fn requested(&self, request: &ActionRequest) -> Result<(ActionKind, u32), Phrase> {
        let world = self.world();
        let mut requested = request.kind(world.sheet())?;
        if let ActionKind::Command { node, command, argument } = requested.0 {
            requested.0 = world.config().command(node, command, argument);
        }
        Ok(requested)
    }

    /// Applies an action now.
    ///
    /// # Errors
    /// Why it is impossible.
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

    /// Why an action is impossible now; `None` where it is possible.
    pub fn refusal(&self, request: &ActionRequest) -> Option<SessionError> {
        match self.requested(request) {
            Ok((kind, _)) => self.impossible(&kind),
            Err(message) => Some(SessionError::request(message)),
        }
    }

    /// The reason why a person cannot do something now: it is impossible, its node refuses it, or all would
    /// stay as it is. A recorded run may hold what has no effect.
    fn impossible(&self, kind: &ActionKind) -> Option<SessionError> {
        let world = self.world();
        if let Err(refusal) = world.check(kind) {
            return Some(refusal.into());
        }
        // Outcomes that were picked for it must not be left over for a later step.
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
