//! The changes at a node whose protocol has no words of its own for a step.

use super::Transition;
use super::difference::{Difference, differences};
use crate::model::ids::NodeId;
use crate::model::lanes::LaneMarkKind;
use crate::model::picture::{CellState, TILED_NODES_MAX};
use crate::model::view::{Field, NodeView};
use crate::protocol::observation::RecentSteps;
use crate::protocol::source_code::{ChangedPart, Notation};
use crate::protocol::wording::{Event, NodeStep, listed, quoted};
use crate::world::World;
use stdx::{Phrase, phrase};

/// The longest value that a clause spells out, in characters.
const VALUE_CHARS_MAX: usize = 24;
/// The longest changed part of a value, including its path, that a clause spells out, in characters.
const PART_CHARS_MAX: usize = 40;
/// The rows that a figure reserves for keys.
const KEYS: u64 = 3;

/// True if any field of the node has changed.
pub(super) fn has_changed(transition: Transition<'_>, node: NodeId) -> bool {
    transition.before.fields_hash(node) != transition.after.fields_hash(node)
}

/// The other nodes that an action on `everyone` has changed.
pub(super) fn at_others(transition: Transition<'_>) -> Option<Phrase> {
    let others = Vec::from_iter(transition.after.changed_others());
    (!others.is_empty()).then(|| phrase!("updates {0}", listed(others)))
}

/// Clauses for at most two changes at the node that acted, the main one last.
pub(super) fn clauses(transition: Transition<'_>, step: &NodeStep<'_>) -> Vec<Phrase> {
    let node = step.node;
    let has_disk = (transition.after)
        .config()
        .code()
        .is_none_or(|it| it.program().fields.iter().any(|field| field.is_durable));
    match step.event {
        Event::Crash if has_disk => vec![phrase!("keeps only what is on its disk")],
        Event::Crash => vec![phrase!("loses all its state")],
        Event::Restart if has_disk => vec![phrase!("reads its state from its disk")],
        Event::Restart => vec![phrase!("begins with its initial state")],
        _ if has_changed(transition, node) => changes(transition, node),
        _ => Vec::from_iter(lane_mark(transition, node)),
    }
}

/// Clauses for the changes at a node whose fields have changed, the main one last.
pub(super) fn changes(transition: Transition<'_>, node: NodeId) -> Vec<Phrase> {
    let Transition { before, after, .. } = transition;
    let [old, new] = [before, after].map(|world| world.node_in_words(node));
    let mut found = Vec::new();
    if old.role != new.role && !new.role.is_empty() {
        found.push(phrase!("is now “{0}”", new.role));
    }
    if old.period != new.period && !after.descriptor().period.is_empty() {
        found.push(phrase!("moves to {0} {1}", after.descriptor().period, new.period));
    }
    // The figure usually shows a new role again, as a status.
    if old.role == new.role {
        found.extend(in_figure(transition, node, &new));
    }
    if found.is_empty() {
        found.extend(lane_mark(transition, node).or_else(|| in_view(transition, node, &old, &new)));
    }
    found.truncate(2);
    match &found[..] {
        [first, second] if found.iter().all(|it| it.template() == Some("now has {0}")) => {
            vec![phrase!(
                "now has {0}",
                listed(first.values().iter().chain(second.values()).cloned())
            )]
        }
        _ => found.into_iter().rev().collect(),
    }
}

/// The pictures are made without earlier steps, so that they differ only where the state does.
fn in_figure(transition: Transition<'_>, node: NodeId, view: &NodeView) -> Vec<Phrase> {
    let Transition { before, after, .. } = transition;
    if after.config().nodes > TILED_NODES_MAX {
        return Vec::new();
    }
    let picture =
        |world: &World| world.figure(RecentSteps { steps: &[world], keys: KEYS, is_manual: false });
    // A node's card flattens or counts a design's nested values, so quoting it would introduce a second
    // notation for them.
    let clause = |difference: Difference| {
        let mut fields = view.durable.iter().chain(&view.volatile);
        match fields.find(|it| it.name == difference.name && after.config().is_design()) {
            Some(field) if !difference.clause.as_ref()?.as_str().contains(field.value.as_str()) => {
                Some(field_change(transition, node, field))
            }
            _ => difference.clause,
        }
    };
    differences(&picture(before), &picture(after), node).into_iter().filter_map(clause).collect()
}

/// A stamp or a span that the step puts on the node's lane.
fn lane_mark(Transition { before, after, .. }: Transition<'_>, node: NodeId) -> Option<Phrase> {
    if after.config().nodes > TILED_NODES_MAX {
        return None;
    }
    let mark = after.lane_additions(Some(before), &[])?.marks.into_iter().find(|mark| {
        matches!(mark.kind, LaneMarkKind::Stamp | LaneMarkKind::Span | LaneMarkKind::Band)
            && mark.node == node.0
            && mark.cell.state != CellState::Missing
            && !mark.cell.text.is_empty()
    })?;
    Some(phrase!("shows “{0}”", mark.cell.text))
}

fn in_view(
    transition: Transition<'_>,
    node: NodeId,
    old: &NodeView,
    new: &NodeView,
) -> Option<Phrase> {
    fn changed<'a>(old: &[Field], new: &'a [Field]) -> Option<&'a Field> {
        new.iter().find(|field| !old.contains(field))
    }
    if let Some(field) = changed(&old.data, &new.data).filter(|it| fits(&it.value)) {
        return Some(phrase!("now has {0}", quoted(format!("{} = {}", field.name, field.value))));
    }
    for (old, new) in old.logs.iter().zip(&new.logs) {
        let Some(last) = new.cells.last() else { continue };
        if old.cells.last().is_none_or(|it| it.index < last.index && it.text != last.text)
            && fits(&last.text)
        {
            return Some(phrase!("stores “{0}”", last.text));
        }
    }
    let field =
        changed(&old.durable, &new.durable).or_else(|| changed(&old.volatile, &new.volatile))?;
    Some(field_change(transition, node, field))
}

fn fits(value: &Phrase) -> bool {
    (1..=VALUE_CHARS_MAX).contains(&value.as_str().chars().count())
}

/// The new value of a field, or else that of a part of it.
fn field_change(transition: Transition<'_>, node: NodeId, field: &Field) -> Phrase {
    if fits(&field.value) {
        return phrase!("sets “{0}” to {1}", field.name, field.value);
    }
    // The other parts would not fit into a caption.
    let parts = changed_parts(transition, node, field.name.as_str());
    let shown =
        parts.last().map(ChangedPart::text).filter(|it| it.chars().count() <= PART_CHARS_MAX);
    match shown {
        Some(part) if parts.len() == 1 => phrase!("updates “{0}” ({1})", field.name, part),
        Some(part) => phrase!("updates “{0}” ({1})", field.name, format!("…, {part}")),
        None => phrase!("updates “{0}”", field.name),
    }
}

/// The changed parts of a field, in the notation that sentences have for whole fields.
pub(super) fn changed_parts(
    transition: Transition<'_>,
    node: NodeId,
    field: &str,
) -> Vec<ChangedPart> {
    transition.after.changed_parts_in(Notation::Words, transition.before, Some(node), field)
}

/// A change of the node's timers, other than the end of the timer that has fired.
pub(super) fn timer(
    Transition { before, after, .. }: Transition<'_>,
    step: &NodeStep<'_>,
) -> Option<Phrase> {
    let [old, new] = [before, after].map(|world| world.timers(step.node));
    let fired = if let Event::Timer(timer) = step.event { Some(timer) } else { None };
    if let Some(armed) = new.iter().find(|it| !old.contains(it) || Some(it.timer) == fired) {
        let name = after.descriptor().timers[usize::from(armed.timer.0)].words();
        return Some(match old.iter().any(|it| it.timer == armed.timer) {
            true if Some(armed.timer) == fired => phrase!("has nothing to do yet"),
            true => phrase!("restarts its {0} timer", name),
            false => phrase!("starts its {0} timer", name),
        });
    }
    let stopped = old.iter().find(|it| !new.contains(it) && Some(it.timer) != fired)?;
    Some(phrase!(
        "stops its {0} timer",
        after.descriptor().timers[usize::from(stopped.timer.0)].words()
    ))
}
