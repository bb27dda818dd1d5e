//! The sentence of a step at a node: a message, a timer, a request, a command, a restart or a crash.

use super::{Sentence, Transition, effects, label, sends, series};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::Shape;
use crate::protocol::wording::{Event, Form, NodeStep, Quorum, Wording, listed};
use crate::world::{Status, World};
use stdx::{Phrase, Say, phrase};

/// The length limit of a caption, in characters. A longer one first omits the receivers when several messages
/// are sent, and then all changes but the main one.
const CHARS_MAX: usize = 130;
/// The most choices of a step that are named.
const CHOICES_MAX: usize = 3;

pub(super) fn sentence(
    transition: Transition<'_>,
    step: &NodeStep<'_>,
    wording: &Wording,
) -> Sentence {
    let last = transition.after.last();
    let refusal = last.refused.clone();
    let sentence =
        match (&wording.form, &refusal.filter(|_| matches!(step.event, Event::Command(..)))) {
            // The protocol's own complete caption would report messages as sent although they still wait for
            // a disk write.
            (Form::Says(_), _)
                if !transition.after.newly_withheld(transition.before, step.node).is_empty() =>
            {
                report(transition, step, wording, &effects::clauses(transition, step))
            }
            (Form::Says(body), _) => body.clone().into(),
            (Form::Ignores(reason) | Form::Refuses(reason), _) | (_, Some(reason)) => {
                rejection(transition, step, wording, reason.clone())
            }
            (Form::Does(clauses), _) => report(transition, step, wording, clauses),
            (Form::Generic, _) => {
                let changes =
                    choice(transition.after).into_iter().chain(effects::clauses(transition, step));
                report(transition, step, wording, &Vec::from_iter(changes))
            }
        };
    match shortage(transition.after, step, wording) {
        Some(shortage) => {
            Sentence { body: phrase!("{0}; {1}", sentence.body, shortage), ..sentence }
        }
        None => sentence,
    }
}

/// The reason why a member of a quorum waits in vain; `None` if enough members can answer.
fn shortage(world: &World, step: &NodeStep<'_>, wording: &Wording) -> Option<Phrase> {
    let (node, Quorum { size, members }) = (step.node, wording.quorum?);
    // A rule that is off may let the node go on without its quorum.
    if step.missed.iter().any(|rule| world.is_safety_rule(rule)) {
        return None;
    }
    let is_cut = |from: NodeId, to| world.cuts()[from.index()].contains(to);
    let can_answer = |other: &NodeId| {
        *other != node
            && world.status(*other) == Status::Up
            && !is_cut(node, *other)
            && !is_cut(*other, node)
    };
    let others = || NodeSet::all(world.config().nodes).iter().filter(can_answer);
    // "Reaches only" would be false if a node outside the quorum's members could answer.
    if others().any(|other| !members.contains(other)) {
        return None;
    }
    let reached =
        Vec::from_iter([phrase!("itself")].into_iter().chain(others().map(|it| it.said())));
    (members.contains(node) && reached.len() < size as usize)
        .then(|| phrase!("it needs {0|node|nodes} but reaches only {1}", size, listed(reached)))
}

pub(super) fn is_significant(
    transition: Transition<'_>,
    step: &NodeStep<'_>,
    wording: Option<&Wording>,
) -> bool {
    if matches!(step.event, Event::Command(..) | Event::Restart | Event::Crash) {
        return true;
    }
    match wording {
        Some(wording) => !wording.is_routine,
        None => {
            // A heartbeat comes from a periodic timer, and is answered only to its sender.
            let is_news = match step.event {
                Event::Timer(timer) => {
                    !step.sent.is_empty() && step.after.timer(step.node, timer).is_none()
                }
                Event::Message(from, _) => step.sent.iter().any(|(to, _)| *to != from),
                _ => true,
            };
            is_news || !step.replies.is_empty() || effects::has_changed(transition, step.node)
        }
    }
}

/// Builds the caption of a step from its event, the node's changes and the messages sent.
fn report(
    transition: Transition<'_>,
    step: &NodeStep<'_>,
    wording: &Wording,
    changes: &[Phrase],
) -> Sentence {
    let opening = opening(transition, step, wording.has_event_details);
    let compose = |changes: &[Phrase], is_brief| {
        let mut clauses = changes.to_vec();
        clauses.extend(effects::at_others(transition));
        clauses.extend(sends::clauses(transition, step.node, is_brief));
        if clauses.is_empty() {
            clauses.extend(effects::timer(transition, step));
        }
        match step.event {
            _ if clauses.is_empty() && effects::has_changed(transition, step.node) => {
                opening.clone()
            }
            _ if clauses.is_empty() => phrase!("{0}, which changes nothing", opening),
            Event::Timer(_) => phrase!("{0}: it {1}", opening, series(&clauses)),
            _ => {
                clauses.insert(0, opening.clone());
                series(&clauses)
            }
        }
    };
    let main = &changes[changes.len().saturating_sub(1)..];
    let mut body = compose(changes, false);
    let reserved = shortage(transition.after, step, wording).map_or(0, |it| it.as_str().len());
    for shown in [changes, main] {
        if body.as_str().chars().count() + reserved >= CHARS_MAX {
            body = compose(shown, true);
        }
    }
    let is_fault = matches!(step.event, Event::Crash | Event::Restart);
    Sentence { body, marked: if is_fault { Some(opening) } else { main.first().cloned() } }
}

pub(crate) fn choice(after: &World) -> Option<Phrase> {
    let values = after.choices().iter().map(|choice| &choice.value);
    (1..=CHOICES_MAX).contains(&values.len()).then(|| phrase!("chooses {0}", listed(values)))
}

pub(super) fn opening(
    transition: Transition<'_>,
    step: &NodeStep<'_>,
    has_details: bool,
) -> Phrase {
    let (before, node) = (transition.before, step.node);
    if let Some(message) = transition.action.message().and_then(|id| before.message(id)) {
        let label = label(before, message.id);
        return match message.from.node() == Some(node) {
            true => phrase!("{0} receives its own {1}", node, label),
            false => phrase!("{0} receives {1} from {2}", node, label, message.from),
        };
    }
    match step.event {
        Event::Timer(timer) => {
            phrase!(
                "{0}’s {1} timer fires",
                node,
                before.descriptor().timers[usize::from(timer.0)].words()
            )
        }
        Event::Command(index, argument) => {
            command_opening(before, node, index, argument, has_details)
        }
        Event::Crash => match before.node_view(node) {
            view if view.shape == Shape::Double && has_details => {
                phrase!("{0} ({1}) crashes", node, view.role)
            }
            _ => phrase!("{0} crashes", node),
        },
        _ => phrase!("{0} restarts", node),
    }
}

pub(super) fn command_opening(
    world: &World,
    node: NodeId,
    index: u8,
    argument: NodeId,
    has_target: bool,
) -> Phrase {
    let name = command_name(world, node, index, argument, has_target);
    let scripted = world.config().scripted().and(world.config().definition.as_ref());
    if let Some(connection) = scripted.and_then(|it| it.names().get(usize::from(index))) {
        return phrase!("{0} sends its next statement", connection.text);
    }
    match world.config().is_action(index) {
        true => phrase!("{0} takes the action {1}", node, name),
        false => phrase!("{0} gets the command {1}", node, name),
    }
}

fn command_name(
    world: &World,
    node: NodeId,
    index: u8,
    argument: NodeId,
    has_target: bool,
) -> Phrase {
    let name = world.descriptor().commands[usize::from(index)].name;
    match has_target && argument != node {
        true => phrase!("“{0}” for {1}", name, argument),
        false => phrase!("“{0}”", name),
    }
}

/// An event that the node refuses or ignores, with the reason.
fn rejection(
    transition: Transition<'_>,
    step: &NodeStep<'_>,
    wording: &Wording,
    reason: Phrase,
) -> Sentence {
    let (before, node) = (transition.before, step.node);
    let body = match (transition.action.message().and_then(|id| before.message(id)), &step.event) {
        (Some(message), _) => {
            let (label, from) = (label(before, message.id), message.from);
            match matches!(wording.form, Form::Refuses(_)) {
                true => phrase!("{0} refuses {1} from {2}: {3}", node, label, from, reason),
                false => phrase!("{0} ignores {1} from {2}: {3}", node, label, from, reason),
            }
        }
        (_, &Event::Command(index, argument)) => {
            phrase!(
                "{0} does not carry out {1}: {2}",
                node,
                command_name(before, node, index, argument, wording.has_event_details),
                reason
            )
        }
        _ => phrase!("{0}, but {1}", opening(transition, step, wording.has_event_details), reason),
    };
    Sentence { body, marked: Some(reason) }
}
