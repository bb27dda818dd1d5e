//! The steps and messages of a run in its own words, and the causal past of its violation.

use super::failure::is_fault;
use super::report::{Event, Events, Message};
use super::script::is_choice;
use crate::model::action::ActionKind;
use crate::model::command::Command;
use crate::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use crate::model::view::{Field, NodeView};
use crate::protocol::source_code::ChangedPart;
use crate::scenario::transcript::changes_at;
use crate::sentence::Transition;
use crate::timeline::{BranchId, Timeline};
use crate::world::bounds::ACTION_WORK_MAX;
use crate::world::{Status, World};
use stdx::meter::Meter;
use stdx::worded;

/// The last steps of a run get labels and whole sentences. Earlier ones are drawn too close together.
const LABELLED_STEPS: u64 = 500;
/// The longest value in a label, in characters.
const VALUE_CHARS_MAX: usize = 20;

/// The first `length` steps of a run. The causal past is that of the steps in `roots`, and not only of the
/// last one: an invariant may compare nodes that have never heard of each other.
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
    // For each step, those that happened directly before it: on its lane, at the sender of its message,
    // and at the nodes that it reads.
    let (mut parents, mut latest) = (Vec::new(), vec![0; events.lanes.len()]);
    for step in 1..=length as u32 + 1 {
        let _meter = Meter::start(ACTION_WORK_MAX);
        let newest = ids.last().copied();
        for envelope in world.envelopes().filter(|it| Some(it.id) > newest) {
            ids.push(envelope.id);
            events.messages.push(Message {
                from: lane(envelope.from),
                to: lane(envelope.to),
                sent: envelope.sent_step as u32,
                text: label_of(&world, envelope.id),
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
        let other = |node: NodeId| (node.index(), effect(&world, &after, node).unwrap_or_default());
        events.steps.push(Event {
            lane: actor.map(lane),
            text: match Command::of(kind) {
                Some(Command::Loop) if u64::from(step) == length => {
                    "nothing more has to happen".to_owned()
                }
                _ if is_recent => sentence(transition),
                _ => transition.event().english(),
            },
            label: if is_recent { label(&world, kind, &after) } else { String::new() },
            is_fault: is_fault(kind),
            is_stopped: actor
                .and_then(Endpoint::node)
                .is_some_and(|node| after.status(node) != Status::Up),
            is_cause: false,
            is_choice: sets_outcome,
            changes: if is_recent { changes(&world, &after) } else { Vec::new() },
            others: after.changed_others().filter(|_| is_recent).map(other).collect(),
        });
        world = after;
    }
    let mut open = roots;
    while let Some(step) = open.pop() {
        if let Some(place) = (step as usize).checked_sub(1)
            && !std::mem::replace(&mut events.steps[place].is_cause, true)
        {
            open.extend(&parents[place]);
            // A choice is set just before the step that meets it.
            if is_choice(timeline, place as u64) {
                open.push(step - 1);
            }
        }
    }
    events
}

/// The sentence of a step, with the outcomes that the run has set. A caption omits them if it gets too long.
fn sentence(transition: Transition<'_>) -> String {
    let (text, choices) =
        (transition.worded().sentence().body.english(), transition.after.choices());
    let named = crate::sentence::choice(transition.after).map(|clause| clause.english());
    if choices.iter().all(|it| it.is_drawn) || named.is_some_and(|clause| text.contains(&clause)) {
        return text;
    }
    worded!(
        "{0} (choices: {1})",
        text,
        Vec::from_iter(choices.iter().map(|it| &*it.value)).join(", ")
    )
}

/// The changes that a sentence has no room for: parts of nested values, or those of several nodes.
fn changes(before: &World, after: &World) -> Vec<String> {
    if after.changed_others().next().is_some() {
        return after.touched_nodes().filter_map(|node| changes_at(before, after, node)).collect();
    }
    let parts = after.touched_nodes().flat_map(|node| changed_parts(before, after, node));
    parts.map(|part| part.text()).collect()
}

/// The parts of nested values that a step of a design has changed at a running node.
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

fn label_of(world: &World, message: MessageId) -> String {
    world.message_label(message).map(|label| label.short).unwrap_or_default()
}

/// The effect of a step in a few words.
fn label(before: &World, kind: &ActionKind, after: &World) -> String {
    match kind {
        ActionKind::Invoke { operation, .. } => operation.to_string(),
        ActionKind::Crash(_) => "crashed".to_owned(),
        ActionKind::Pause(_) => "paused".to_owned(),
        ActionKind::Restart(_) => "restarted".to_owned(),
        _ if is_fault(kind) => before.describe(kind),
        _ => after.last().touched.and_then(|node| effect(before, after, node)).unwrap_or_default(),
    }
}

/// The change that a step has made at a node: to its data, its activity, its log, or a field.
fn effect(before: &World, after: &World, node: NodeId) -> Option<String> {
    let [was, is] = [before, after].map(|world| world.node_in_words(node));
    let changed = |fields: fn(&NodeView) -> &[Field]| {
        let is_news =
            |it: &&Field| !fields(&was).contains(it) && it.value.chars().count() <= VALUE_CHARS_MAX;
        let field = fields(&is).iter().find(is_news)?;
        Some(worded!("{0} {1}", field.name, format!("= {}", field.value)))
    };
    let [former, card] = [before, after].map(|world| world.node_card(node));
    let activity = Some(card.activity).filter(|it| *it != former.activity && !it.is_empty());
    let newest =
        |view: &NodeView| view.logs.first()?.cells.last().map(|cell| (cell.index, cell.period));
    let entry = card.cells.last().filter(|it| newest(&is) != newest(&was) && !it.text.is_empty());
    (changed(|view| &view.data).or(activity))
        .or_else(|| (was.role != is.role).then(|| is.role.to_owned()))
        .or_else(|| entry.map(|cell| worded!("stores {0}", cell.text)))
        .or_else(|| changed(|view| &view.durable))
        .or_else(|| after.config().source().and_then(|_| changed(|view| &view.volatile)))
        .or_else(|| {
            let part = changed_parts(before, after, node).pop()?;
            Some(format!("{} {}", part.path, part.assignment()))
        })
}
