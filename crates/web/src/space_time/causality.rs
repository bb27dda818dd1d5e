//! Causal relations: those between vector clocks, and the chains of messages in a counterexample.

use super::messages::trigger;
use super::model::{BarKind, Cone, Content, NEVER, Relation, Role, SpaceTime};
use super::{Lasting, Log, intern};
use consensus_playground::model::lanes::LaneMarkKind;

/// The colour indices of a held-back message whose bar has no colour, and of the message that it waits for.
const HELD_BACK_COLOUR: u64 = 5;
const AWAITED_COLOUR: u64 = 2;

/// Chooses one event, compares every vector clock with its clock, and returns its causal past and future. The
/// event is the latest of the node in focus, or else that of the current step or of the sending of the
/// message that it delivers, or else the latest of all. `None` if no event has a vector clock yet.
pub(super) fn cone(log: &Log<'_>, diagram: &mut SpaceTime) -> Option<Cone> {
    let vectors: Vec<_> =
        log.of_kind(LaneMarkKind::Vector).filter(|it| it.step <= log.now).collect();
    let last_own = |test: &dyn Fn(&Lasting<'_>) -> bool| {
        vectors.iter().rfind(|it| it.is_own_event && test(it))
    };
    let sent = trigger(&diagram.messages, log.now).map(|it| diagram.messages[it].sent);
    let chosen = last_own(&|it| Some(it.mark.node) == log.focus)
        .or_else(|| last_own(&|it| it.step == log.now || Some(it.step) == sent))
        .or_else(|| last_own(&|_| true))?;
    compare(diagram, chosen);
    mark_reordered(diagram);

    let entry = |vector: &Lasting<'_>, node: u16| vector.mark.numbers[usize::from(node)];
    let origin = chosen.mark.node;
    let counted_at = |node| {
        let counts = |it: &Lasting<'_>| entry(it, origin) >= entry(chosen, origin);
        vectors.iter().find(|it| it.mark.node == node && counts(it)).map_or(NEVER, |it| it.step)
    };
    let mut cone = Cone { node: origin, step: chosen.step, ..Cone::default() };
    for node in 0..log.byzantine.len() as u16 {
        let past = last_own(&|it| it.mark.node == node && entry(it, node) <= entry(chosen, node));
        cone.past.push(past.map(|it| it.step));
        // A held-back message has no effect yet, so a node enters the causal future only once its own clock
        // includes the chosen event.
        let first = counted_at(node);
        cone.future.push((first <= log.now).then_some(first));
    }
    Some(cone)
}

fn compare(diagram: &mut SpaceTime, chosen: &Lasting<'_>) {
    for stamp in &mut diagram.stamps {
        let Content::Vector { entries, signs, relation } = &mut stamp.content else { continue };
        *signs = entries.iter().zip(&chosen.mark.numbers).map(|(a, b)| a.cmp(b) as i8).collect();
        *relation = match (signs.contains(&-1), signs.contains(&1)) {
            _ if (stamp.node, stamp.step) == (chosen.mark.node, chosen.step) => Relation::Chosen,
            (true, false) => Relation::Past,
            (false, true) => Relation::Future,
            _ => Relation::Concurrent,
        };
    }
}

/// Highlights messages that arrived out of causal order. In a diagram with vector clocks, a state bar begins
/// when a message is held back, and ends when the message that it waits for arrives.
fn mark_reordered(SpaceTime { bars, messages, now, .. }: &mut SpaceTime) {
    for bar in bars.iter().filter(|it| it.kind == BarKind::State) {
        let own = if bar.colour > 0 { bar.colour } else { HELD_BACK_COLOUR };
        for (step, colour) in [(bar.step, own), (bar.until, AWAITED_COLOUR)] {
            if let Some(index) = trigger(messages, step).filter(|_| step <= *now) {
                (messages[index].role, messages[index].colour) = (Role::Reordered, colour);
            }
        }
    }
    if messages.iter().any(|it| it.role == Role::Reordered) {
        messages.iter_mut().for_each(|it| it.is_implied = it.role != Role::Reordered);
    }
}

#[derive(PartialEq)]
enum ColourKey<'a> {
    Origin(u16),
    Text(&'a str),
}

/// Colours a liveness counterexample, unless its protocol has colours. A message gets the colour of the node
/// that began its causal chain, or that of its label if one node began all chains. A change of state gets the
/// colour of the message that caused it.
pub(super) fn colour_loop(SpaceTime { cycle, first, messages, bars, stamps, .. }: &mut SpaceTime) {
    let Some((start, _)) = *cycle else { return };
    if messages.iter().any(|it| it.colour > 0)
        || bars.iter().any(|it| it.colour > 0)
        || stamps.iter().any(|it| it.colour > 0)
    {
        return;
    }
    // Drop the bar of an initial value that ends before the cycle and never recurs. It would only use up a
    // colour and space.
    let later: Vec<_> = bars.iter().filter(|it| it.step > 0).map(|it| it.text.clone()).collect();
    bars.retain(|it| *first > 0 || it.until as u64 > start || later.contains(&it.text));

    let mut origins = Vec::new();
    for (index, message) in messages.iter().enumerate() {
        origins
            .push(trigger(&messages[..index], message.sent).map_or(message.from, |it| origins[it]));
    }
    let has_rivals = origins.iter().any(|it| *it != origins[0]);
    let (mut keys, mut colours) = (Vec::new(), Vec::new());
    for (message, origin) in messages.iter().zip(origins) {
        let key = if has_rivals {
            ColourKey::Origin(origin)
        } else {
            ColourKey::Text(message.texts[0].as_str())
        };
        colours.push(intern(&mut keys, key) as u64 + 1);
    }
    let caused = |step| trigger(messages, step).map(|it| colours[it]);
    for bar in bars.iter_mut().filter(|it| it.kind != BarKind::Fault) {
        let key = ColourKey::Text(bar.text.as_str());
        bar.colour = caused(bar.step).unwrap_or_else(|| intern(&mut keys, key) as u64 + 1);
    }
    stamps.iter_mut().for_each(|it| it.colour = caused(it.step).unwrap_or(0));
    messages.iter_mut().zip(colours).for_each(|(message, colour)| message.colour = colour);
}
