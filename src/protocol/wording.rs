//! A protocol's own words for a step. They are derived afterwards from the states before and after the step,
//! so handlers and searches do no work for them.

use super::observation::Observed;
use super::{Opaque, Protocol, Reply, Request, seen};
use crate::model::ids::{ClientId, NodeId, NodeSet, RuleId, RuleSet, TimerId};
use stdx::{Phrase, Say, phrase};

/// The most members that a list names.
const LISTED_MAX: usize = 6;

/// The cause of a step at a node.
pub(crate) enum Event<'a, M> {
    Message(NodeId, &'a M),
    Timer(TimerId),
    Request(&'a Request),
    /// The index of a command, and its argument.
    Command(u8, NodeId),
    Restart,
    Crash,
}

/// A step at one node, before the protocol's types are known.
pub struct NodeStep<'a> {
    pub node: NodeId,
    pub(crate) event: Event<'a, Opaque>,
    pub(crate) before: &'a dyn Observed,
    pub(crate) after: &'a dyn Observed,
    /// Messages with their receivers, including messages that wait for the disk.
    pub(crate) sent: Vec<(NodeId, &'a Opaque)>,
    pub(crate) replies: Vec<(ClientId, &'a Reply)>,
    /// The time on the node's own clock.
    pub(crate) clock_ms: u64,
    pub(crate) applied: RuleSet,
    pub(crate) missed: RuleSet,
    /// False in a run without clients and prepared disks, whose figure shows no data.
    pub(crate) has_data: bool,
}

impl<'a> NodeStep<'a> {
    pub(crate) fn event<P: Protocol>(&self) -> Event<'a, P::Message> {
        match self.event {
            Event::Message(from, message) => Event::Message(from, seen(&**message)),
            Event::Timer(timer) => Event::Timer(timer),
            Event::Request(request) => Event::Request(request),
            Event::Command(command, argument) => Event::Command(command, argument),
            Event::Restart => Event::Restart,
            Event::Crash => Event::Crash,
        }
    }

    /// The node before and after the step; `None` for a crash or a restart.
    pub(crate) fn states<P: Protocol>(&self) -> Option<(&'a P::Node, &'a P::Node)> {
        Some((seen(&**self.before.node(self.node)?), seen(&**self.after.node(self.node)?)))
    }

    /// The node before the step; `None` for a restart.
    pub(crate) fn state_before<P: Protocol>(&self) -> Option<&'a P::Node> {
        Some(seen(&**self.before.node(self.node)?))
    }

    /// The node's disk before and after the step.
    pub(crate) fn disks<P: Protocol>(&self) -> (&'a P::Disk, &'a P::Disk) {
        (seen(self.before.disk(self.node)), seen(self.after.disk(self.node)))
    }

    pub(crate) fn sent<P: Protocol>(&self) -> impl Iterator<Item = &'a P::Message> {
        self.sent.iter().map(|(_, message)| seen(&***message))
    }

    pub(crate) fn all_nodes(&self) -> NodeSet {
        NodeSet::all(self.after.node_count())
    }

    /// True if the node has sent nothing, neither to a node nor to a client.
    pub(crate) fn is_silent(&self) -> bool {
        self.sent.is_empty() && self.replies.is_empty()
    }

    /// True if a rule has decided something in this step.
    pub(crate) fn applied(&self, rule: RuleId) -> bool {
        self.applied.contains(rule)
    }

    /// True if a rule would have decided something, had it been on.
    pub(crate) fn missed(&self, rule: RuleId) -> bool {
        self.missed.contains(rule)
    }
}

/// A protocol's contribution to the sentence of a step.
pub struct Wording {
    pub(crate) form: Form,
    /// True for a step that a playing run need not report, such as a heartbeat.
    pub(crate) is_routine: bool,
    /// The rules that the sentence explains. `None` cites every rule that changed the step's result.
    pub(crate) rules: Option<RuleSet>,
    /// The quorum that the node waits for. The sentence says so if too few members are reachable.
    pub(crate) quorum: Option<Quorum>,
    /// False to omit the role of a crashing node, or the argument of a command.
    pub(crate) has_event_details: bool,
}

#[derive(Clone, Copy)]
pub(crate) struct Quorum {
    pub(crate) size: u32,
    pub(crate) members: NodeSet,
}

pub(crate) enum Form {
    /// The protocol has no wording of its own, so the change is derived from its figure.
    Generic,
    /// Clauses whose subject is the node, such as "locks account a". The last one is the main change.
    Does(Vec<Phrase>),
    /// The reason why the node refuses a message, a request or a command.
    Refuses(Phrase),
    /// The reason why the event has no effect.
    Ignores(Phrase),
    /// The whole sentence, without its full stop.
    Says(Phrase),
}

impl Wording {
    pub(crate) fn new(form: Form) -> Self {
        Wording { form, is_routine: false, rules: None, quorum: None, has_event_details: true }
    }

    pub(crate) fn without_rules(self) -> Self {
        self.citing_rules_if(false)
    }

    pub(crate) fn citing_rules_if(self, cites_rules: bool) -> Self {
        Wording { rules: (!cites_rules).then(RuleSet::default), ..self }
    }

    /// Cites this rule whenever it is on, and no rule that is not named in this way.
    pub(crate) fn citing(mut self, rule: RuleId) -> Self {
        self.rules.get_or_insert_default().insert(rule);
        self
    }

    pub(crate) fn awaiting(self, size: u32, members: NodeSet) -> Self {
        Wording { quorum: Some(Quorum { size, members }), ..self }
    }

    pub(crate) fn without_event_details(self) -> Self {
        Wording { has_event_details: false, ..self }
    }

    pub(crate) fn routine(self) -> Self {
        self.routine_if(true)
    }

    pub(crate) fn routine_if(self, is_routine: bool) -> Self {
        Wording { is_routine, ..self }
    }
}

pub(crate) fn does(clause: Phrase) -> Wording {
    does_all(vec![clause])
}

/// Without clauses, the sentence names only the event and the messages sent.
pub(crate) fn does_all(clauses: Vec<Phrase>) -> Wording {
    Wording::new(Form::Does(clauses))
}

pub(crate) fn refuses(reason: Phrase) -> Wording {
    Wording::new(Form::Refuses(reason))
}

pub(crate) fn ignores(reason: Phrase) -> Wording {
    Wording::new(Form::Ignores(reason)).routine()
}

/// A list such as "n1, n2 and n3".
pub(crate) fn listed<T: Say>(members: impl IntoIterator<Item = T>) -> Phrase {
    join(&members.into_iter().map(|member| member.said()).collect::<Vec<_>>())
}

fn join(members: &[Phrase]) -> Phrase {
    match members {
        [] => phrase!("nobody"),
        [only] => only.clone(),
        [first, second] => phrase!("{0} and {1}", *first, *second),
        [first, second, rest @ ..] if members.len() > LISTED_MAX => {
            phrase!("{0}, {1} and {2|other|others}", *first, *second, rest.len())
        }
        // Chinese lists have a comma of their own, so this template must differ from that of `Phrase::list`.
        [first, rest @ ..] => phrase!("{1}, {0}", join(rest), *first),
    }
}

/// A client's text in quotation marks, which also keep it from being translated.
pub(crate) fn quoted(text: impl Say) -> Phrase {
    format!("“{}”", text.said()).into()
}
