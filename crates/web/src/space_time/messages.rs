//! Tracks each message from its sending to its delivery or loss, and assigns its [`Role`] in the diagram.

use stdx::Phrase;

use super::intern;
use super::model::{Bar, BarKind, Content, Message, NEVER, Role, SpaceTime, Stamp, Tone};
use consensus_playground::model::ids::Endpoint;
use consensus_playground::model::lanes::LaneEvent;

/// The candidates for a label, longest first: `text`, and its part before `separator` if it contains one.
pub(super) fn alternatives(text: &Phrase, separator: &str) -> Vec<Phrase> {
    std::iter::once(text.clone()).chain(text.before(separator)).collect()
}

/// Builds the diagram's messages from the events. In a counterexample every message needs a label, so the
/// message's kind alone is added as a shorter label for tight spaces.
pub(super) fn follow(events: &[LaneEvent], is_counterexample: bool) -> Vec<Message> {
    let (mut messages, mut wordings) = (Vec::<Message>::new(), Vec::new());
    for (step, event) in events.iter().enumerate() {
        if event.starts_anew {
            messages.clear();
        }
        let mut sent = step;
        if let Some(id) = event.taken.or(event.copied)
            && let Some(message) = messages.iter_mut().rfind(|it| it.id == id)
        {
            if event.taken.is_some() {
                (message.ended, message.is_lost) = (step, event.is_lost);
            } else {
                (sent, message.is_duplicated) = (message.sent, true);
            }
        }
        messages.extend(event.sent.iter().map(|arrow| Message {
            id: arrow.id,
            from: arrow.from,
            to: arrow.to,
            sent,
            ended: NEVER,
            texts: if is_counterexample {
                alternatives(&arrow.text, ":")
            } else {
                vec![arrow.text.clone()]
            },
            wording: intern(&mut wordings, &arrow.text),
            colour: arrow.period,
            role: arrow.is_main.map_or(Role::Usual, |it| if it { Role::Main } else { Role::Minor }),
            is_forged: arrow.is_forged,
            is_duplicated: event.copied.is_some(),
            ..Message::default()
        }));
    }
    messages
}

/// The index of the message that was delivered or lost at `step`, which caused whatever that step sent.
pub(super) fn trigger(messages: &[Message], step: usize) -> Option<usize> {
    messages.iter().rposition(|it| it.ended == step)
}

fn covers(bar: &Bar, node: u16, step: usize) -> bool {
    bar.node == node && (bar.step..bar.until).contains(&step)
}

pub(super) fn assign_roles(diagram: &mut SpaceTime) {
    assign_rounds(diagram);
    let is_decisive =
        |it: &&Stamp| matches!(it.content, Content::Refusal | Content::Recorded { .. });
    let stamps: Vec<_> =
        diagram.stamps.iter().filter(|it| it.step <= diagram.now).filter(is_decisive).collect();
    for index in 0..diagram.messages.len() {
        let message = &mut diagram.messages[index];
        let last = message.ended.min(diagram.now);
        message.meets_fault =
            diagram.bars.iter().any(|it| it.kind == BarKind::Fault && covers(it, message.to, last));
        let role = role(diagram, &stamps, &diagram.messages[index]);
        let message = &mut diagram.messages[index];
        message.role = role;
        // These messages are what the diagram is about, so offer a shortened label in case space is tight.
        let is_decisive = matches!(role, Role::Refused | Role::Harmful | Role::Delayed);
        if is_decisive && message.texts.len() == 1 {
            message.texts = alternatives(&message.texts[0], ", ");
        }
    }
}

/// Assigns messages to quorum rounds: a request to its sender's round, and an answer to its request's round.
fn assign_rounds(SpaceTime { messages, bars, .. }: &mut SpaceTime) {
    if bars.iter().all(|it| it.kind != BarKind::Round) {
        return;
    }
    for index in 0..messages.len() {
        let Message { from, to, sent, colour, .. } = messages[index];
        let cause = trigger(&messages[..index], sent);
        let answered = cause.and_then(|it| messages[it].round).filter(|it| bars[*it].node == to);
        let is_open = |it: &Bar| it.kind == BarKind::Round && covers(it, from, sent);
        // A retransmission could belong to any open round, so assign it only if exactly one is open.
        let is_only = cause.is_none() && bars.iter().filter(|it| is_open(it)).count() == 1;
        let own = bars
            .iter()
            .position(|it| is_open(it) && (is_only || (sent > 0 && it.step == sent)))
            .filter(|_| Endpoint::from_code(to).is_some_and(|it| it.node().is_some()));
        messages[index].round = answered.or(own);
        // The round's bar already names its messages. Only an answer that carries a version, and so has a
        // colour, needs its own label.
        messages[index].is_implied = answered.map_or(own.is_some(), |_| colour == 0);
    }
}

/// True if the message has been delivered, and made its receiver store a value that is marked as wrong.
fn is_harmful(diagram: &SpaceTime, message: &Message) -> bool {
    let is_wrong = |it: &Bar| it.kind == BarKind::Band && it.tone == Tone::Failure;
    let begins_there = |it: &Bar| (it.node, it.step) == (message.to, message.ended);
    message.ended <= diagram.now && diagram.bars.iter().any(|it| is_wrong(it) && begins_there(it))
}

/// Decides a message's role. `stamps` has the refusals and the snapshot recordings up to the current step.
fn role(diagram: &SpaceTime, stamps: &[&Stamp], message: &Message) -> Role {
    let Message { from, to, sent, ended, is_lost, .. } = *message;
    if stamps.iter().any(|it| it.content == Content::Refusal && (it.node, it.step) == (to, ended)) {
        return Role::Refused;
    }
    if is_harmful(diagram, message) {
        let overtakes =
            |it: &Message| it.to == to && it.sent > sent && it.ended < ended && !it.is_lost;
        return if diagram.messages.iter().any(overtakes) { Role::Delayed } else { Role::Harmful };
    }
    let cut = |node| {
        Some(stamps.iter().find(|it| it.node == node && it.content != Content::Refusal)?.step)
    };
    let is_held_back = || diagram.bars.iter().any(|it| covers(it, to, ended));
    let is_broadcast = || {
        let is_copy = |it: &Message| (it.sent, it.wording) == (sent, message.wording);
        diagram.messages.iter().any(|it| it.id != message.id && is_copy(it))
    };
    let round_end = message.round.map_or(NEVER, |it| diagram.bars[it].until);
    match (cut(from), cut(to).filter(|_| !is_lost)) {
        (Some(here), _) if sent == here => Role::Marker,
        (Some(here), Some(there)) if sent < here && ended > there => Role::InChannel,
        (Some(here), Some(there)) if sent > here && ended < there && !is_held_back() => {
            Role::Orphan
        }
        _ if round_end <= diagram.now && round_end < ended => Role::Late,
        _ if message.role != Role::Usual && is_lost && message.meets_fault && is_broadcast() => {
            Role::Futile
        }
        _ if sent == 0 && diagram.first > 0 && ended < diagram.now => Role::Background,
        _ => message.role,
    }
}
