//! Describes the steps and messages of a run for display, and computes the causal past of its violation.

use super::failure::is_fault_or_repair;
use super::report::{Event, Events, Message};
use super::script::is_choice;
use crate::model::action::ActionKind;
use crate::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use crate::model::view::{Field, MessageLabel};
use crate::protocol::source_code::ChangedPart;
use crate::scenario::transcript::changes_at;
use crate::sentence::{Sentence, Transition, WordedStep, brief};
use crate::timeline::{BranchId, Timeline};
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Envelope, Status, World, kind_name};
use stdx::meter::Meter;
use stdx::{Phrase, Say, phrase};

/// Only this many steps at the end of a run get labels and full sentences. Earlier steps are drawn too close
/// together for labels.
const LABELLED_STEPS: u64 = 500;
/// How many recent messages are searched for an earlier one with the same sender, receiver and kind.
const COMPARED_MAX: usize = 256;

/// Describes the first `length` steps of a run, and marks the causal past of all steps in `roots`. The last
/// step alone would not do as a root, because an invariant may compare nodes that have never communicated.
pub(super) fn events(timeline: &Timeline, length: u64, roots: Vec<u32>) -> Events {
    let mut world = timeline.world_at(BranchId(0), 0);
    let (nodes, clients) = (world.config().nodes, world.config().clients);
    let names = (0..nodes).map(|id| NodeId(id).to_string());
    let lanes = names.chain((0..clients).map(|id| ClientId(id).to_string())).collect();
    let roles =
        (0..nodes).map_while(|id| Some(world.config().role(NodeId(id))?.to_owned())).collect();
    let mut events = Events { lanes, roles, nodes: nodes.into(), ..Events::default() };
    let lane = |endpoint| match endpoint {
        Endpoint::Node(node) => node.index(),
        Endpoint::Client(client) => usize::from(nodes) + client.index(),
    };
    let mut ids: Vec<MessageId> = Vec::new();
    // `parents` has the direct happens-before predecessors of each step: the previous step of its node or
    // client, the sending of its message, and the latest step of each node that it reads.
    let (mut parents, mut latest) = (Vec::new(), vec![0; events.lanes.len()]);
    let (mut recent, mut previous) = (RecentMessages::default(), world.clone());
    for step in 1..=length as u32 + 1 {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let newest = ids.last().copied();
        for envelope in world.envelopes().filter(|it| Some(it.id) > newest) {
            ids.push(envelope.id);
            events.messages.push(Message {
                from: lane(envelope.from),
                to: lane(envelope.to),
                sent: envelope.sent_step as u32,
                text: recent.label(&previous, &world, envelope),
                period: world.message_period(envelope.id),
                ..Message::default()
            });
        }
        let Some(action) =
            timeline.action(BranchId(0), world.step()).filter(|_| world.step() < length)
        else {
            break;
        };
        let after = timeline.world_from(&world, BranchId(0), step.into());
        let (kind, mut sent) = (&action.kind, 0);
        if let ActionKind::Deliver(id) | ActionKind::Drop(id) = kind
            && let Ok(place) = ids.binary_search(id)
        {
            let message = &mut events.messages[place];
            (message.ended, message.is_lost) = (Some(step), matches!(kind, ActionKind::Drop(_)));
            sent = message.sent;
        }
        let sets_outcome = is_choice(timeline, step.into());
        let actor = actor(&world, kind, &after).filter(|_| !sets_outcome);
        let read = after.accessed_others().iter().map(|node| latest[node.index()]);
        parents.push(Vec::from_iter(read.chain([sent, actor.map_or(0, |it| latest[lane(it)])])));
        for written in after.changed_others().map(Endpoint::Node).chain(actor) {
            latest[lane(written)] = step;
        }
        let transition = Transition { before: &world, action: kind, after: &after };
        let is_recent = length - u64::from(step) < LABELLED_STEPS;
        let (text, label) = if is_recent {
            let worded = transition.worded();
            let sentence = worded.sentence();
            (with_choices(&sentence, &after), label(&world, kind, &worded, &sentence))
        } else {
            (transition.event(), Phrase::default())
        };
        let other = |node: NodeId| (node.index(), transition.brief_at(node).unwrap_or_default());
        events.steps.push(Event {
            lane: actor.map(lane),
            text: match kind {
                ActionKind::Loop if u64::from(step) == length => {
                    "nothing more has to happen".into()
                }
                _ => text,
            },
            label,
            is_fault: is_fault_or_repair(kind),
            is_stopped: actor
                .and_then(Endpoint::node)
                .is_some_and(|node| after.status(node) != Status::Up),
            is_cause: false,
            is_choice: sets_outcome,
            changes: if is_recent { changes(&world, &after) } else { Vec::new() },
            others: after.changed_others().filter(|_| is_recent).map(other).collect(),
        });
        previous = std::mem::replace(&mut world, after);
    }
    let mut open = roots;
    while let Some(step) = open.pop() {
        if let Some(place) = (step as usize).checked_sub(1)
            && !std::mem::replace(&mut events.steps[place].is_cause, true)
        {
            open.extend(&parents[place]);
            // A preceding step that fixes the outcome of this step's choice is in the causal past too.
            if is_choice(timeline, place as u64) {
                open.push(step - 1);
            }
        }
    }
    events
}

/// The description of a step, with the outcomes of its choices appended if the run fixed them and the
/// sentence does not name them already.
fn with_choices(sentence: &Sentence, after: &World) -> Phrase {
    let (text, choices) = (sentence.body.clone(), after.choices());
    let named = crate::sentence::choice(after);
    if choices.iter().all(|it| it.is_drawn)
        || named.is_some_and(|clause| text.as_str().contains(clause.as_str()))
    {
        return text;
    }
    phrase!(
        "{0} (choices: {1})",
        text,
        Vec::from_iter(choices.iter().map(|it| &*it.value)).join(", ")
    )
}

/// The state changes that a step's sentence has no room for: those inside nested values, or all changes if
/// the step affects several nodes.
fn changes(before: &World, after: &World) -> Vec<String> {
    if after.changed_others().next().is_some() {
        return after.touched_nodes().filter_map(|node| changes_at(before, after, node)).collect();
    }
    let parts = after.touched_nodes().flat_map(|node| changed_parts(before, after, node));
    parts.map(|part| part.text()).collect()
}

/// The parts of nested field values that a step changed at `node`. Empty unless the protocol is a design (a
/// kind of Python model) and the node is up before and after the step.
fn changed_parts(before: &World, after: &World, node: NodeId) -> Vec<ChangedPart> {
    let is_up = [before, after].iter().all(|it| it.status(node) == Status::Up);
    let code = after.config().code().filter(|_| is_up && after.config().is_design());
    let fields = code.into_iter().flat_map(|code| &code.program().fields);
    fields.flat_map(|field| after.changed_parts(before, Some(node), &field.name)).collect()
}

/// The node or client at which an action happens.
fn actor(before: &World, kind: &ActionKind, after: &World) -> Option<Endpoint> {
    use ActionKind::*;
    match kind {
        Deliver(message) => Some(before.envelope(*message)?.to),
        Invoke { client, .. } | Retry(client) | GiveUp(client) => Some(Endpoint::Client(*client)),
        SetClockRate { node, .. } | JumpClock { node, .. } | Lie { node, .. } => {
            Some(Endpoint::Node(*node))
        }
        _ => after.last().touched.map(Endpoint::Node),
    }
}

/// The effect of a step in a few words.
fn label(
    before: &World,
    kind: &ActionKind,
    worded: &WordedStep<'_>,
    sentence: &Sentence,
) -> Phrase {
    match kind {
        ActionKind::Invoke { operation, .. } => operation.said(),
        ActionKind::Crash(_) => "crashed".into(),
        ActionKind::Pause(_) => "paused".into(),
        ActionKind::Restart(_) => "restarted".into(),
        ActionKind::Duplicate(_) => "duplicated".into(),
        _ if is_fault_or_repair(kind) => before.describe(kind),
        _ => worded.brief(sentence).unwrap_or_default(),
    }
}

/// The messages that a Python model has sent so far, so that a label can show what is new in the next one.
#[derive(Default)]
struct RecentMessages(Vec<RecentMessage>);

struct RecentMessage {
    /// The message's sender, its receiver, and the index of its kind.
    key: (Endpoint, Endpoint, u8),
    fields: Vec<Field>,
    label: Phrase,
}

impl RecentMessages {
    /// The label of a message sent by the step from `before` to `after`. The usual short label shows only the
    /// first fields, which are often the same in all messages, so an abridged label is rebuilt from the
    /// fields that changed.
    fn label(&mut self, before: &World, after: &World, envelope: &Envelope) -> Phrase {
        let Some(MessageLabel { short, mut fields }) = after.message_label(envelope.id) else {
            return Phrase::default();
        };
        let Some(kind) = after.protocol_kind(envelope).filter(|_| after.config().is_design())
        else {
            return short;
        };
        after.put_fields_in_words(envelope.id, &mut fields);
        let key = (envelope.from, envelope.to, kind);
        let mut earlier = self.0.iter().rev().take(COMPARED_MAX).filter(|it| it.key == key);
        let name = kind_name(after.descriptor(), kind);
        let label = match earlier.clone().find(|it| it.fields == fields) {
            _ if !is_abridged(short.as_str(), name, &fields) => short,
            // A duplicate or a retransmission gets the same label as the original message.
            Some(original) => original.label.clone(),
            None => {
                let (previous, changed) =
                    (earlier.next(), new_values(before, after, envelope.from));
                with_news(name, &fields, &|field| match previous {
                    Some(previous) => !previous.fields.contains(field),
                    None => changed.contains(&field.value),
                })
            }
        };
        self.0.push(RecentMessage { key, fields, label: label.clone() });
        label
    }
}

/// True if `label` is an automatically generated message label that omits the value of some field.
fn is_abridged(label: &str, kind: &str, fields: &[Field]) -> bool {
    let is_hidden = |it: &Field| {
        !["none", "yes", "no"].contains(&it.value.as_str()) && !label.contains(it.value.as_str())
    };
    match label.strip_prefix(kind) {
        Some("") => fields.iter().any(|it| it.value != "none"),
        Some(rest) if rest.starts_with(": ") => rest.ends_with('…') || fields.iter().any(is_hidden),
        _ => false,
    }
}

/// The new values of those fields of the node `sender` that changed between `before` and `after`.
fn new_values(before: &World, after: &World, sender: Endpoint) -> Vec<Phrase> {
    let Some(node) = sender.node() else { return Vec::new() };
    let [old, new] = [before, after].map(|world| {
        let view = world.node_in_words(node);
        [view.durable, view.volatile].concat()
    });
    new.into_iter().filter(|field| !old.contains(field)).map(|field| field.value).collect()
}

/// A message label with all fields if they fit. Otherwise it has the fields for which `is_new` is true, as
/// far as they fit, and “…” for the others.
fn with_news(kind: &str, fields: &[Field], is_new: &dyn Fn(&Field) -> bool) -> Phrase {
    let text = |shown: &[&Field]| {
        let field = |it: &&Field| Phrase::field(&it.name.as_str().replace('_', " "), &it.value);
        let rest = (shown.len() < fields.len()).then(|| "…".into());
        phrase!("{0}: {1}", kind, Phrase::join(shown.iter().map(field).chain(rest).collect(), ", "))
    };
    let fits = |shown: &[&Field]| text(shown).as_str().chars().count() <= brief::CHARS_MAX;
    let mut shown = Vec::from_iter(fields);
    if !fits(&shown) && fields.iter().any(is_new) {
        shown.retain(|field| is_new(field));
    }
    while shown.len() > 1 && !fits(&shown) {
        shown.pop();
    }
    text(&shown)
}
