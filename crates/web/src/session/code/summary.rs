//! Summarises the effects of a step by comparing the worlds before and after it. This needs no source code.

use language::trace::{Change, abridged};
use stdx::Phrase;
use stdx::meter::Meter;

use super::views::{CodeChange, CodeEffect, CodeField, CodeRule, CodeView};
use consensus_playground::model::action::{Action, ActionKind};
use consensus_playground::model::ids::{NodeId, RuleSet};
use consensus_playground::model::view::{Field, LOG_CELLS_MAX, NodeView};
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use consensus_playground::world::{TimerInfo, World};

/// The debugger's view of a step, without execution traces. `action` is `None` for step 0.
pub(super) fn of(before: &World, action: Option<&Action>, after: &World) -> CodeView {
    let last = after.last();
    let mut view =
        CodeView { step: after.step(), node: last.touched.map(|it| it.0), ..CodeView::default() };
    for rule in RuleSet(last.applied.0 | last.missed.0).iter() {
        view.rules.push(CodeRule::of((rule.0, last.applied.contains(rule)), after.descriptor()));
    }
    for (info, label) in
        last.sent.iter().filter_map(|id| after.message(*id).zip(after.message_label(*id)))
    {
        let kind = if info.to.node().is_some() { "send" } else { "reply" };
        view.effects.push(CodeEffect {
            kind,
            text: label.short,
            detail: Some(info.to.to_string()),
        });
    }
    let Some((node, action)) = last.touched.zip(action) else { return view };
    let [old, new] = source_fields([before, after], node).unwrap_or_else(|| {
        let views = [before, after].map(|world| world.node_in_words(node));
        view.changes = differences(&log_entries(&views, None));
        views.each_ref().map(view_fields)
    });
    view.fields = new
        .iter()
        .map(|it| CodeField {
            name: it.name.to_string(),
            label: it.name.clone(),
            value: it.value.part(&abridged(it.value.as_str())),
        })
        .collect();
    view.changes.splice(0..0, differences(&[old, new]));
    for other in after.changed_others() {
        let mut fields = source_fields([before, after], other).unwrap_or_default();
        for all in &mut fields {
            all.retain(|field| !field.name.as_str().starts_with("ghost."));
            all.iter_mut()
                .for_each(|field| field.name = Phrase::data(&format!("{other}.{}", field.name)));
        }
        view.changes.extend(differences(&fields));
    }
    view.effects.extend(timer_changes(before, &action.kind, after, node));
    view
}

fn timer_changes(
    before: &World,
    action: &ActionKind,
    after: &World,
    node: NodeId,
) -> Vec<CodeEffect> {
    let (mut old, new) = (before.timers(node), after.timers(node));
    old.retain(|it| *action != ActionKind::Fire { node, timer: it.timer });
    let effect = |kind, info: &TimerInfo, detail| {
        let text = after.descriptor().timers[usize::from(info.timer.0)].name.to_owned();
        CodeEffect { kind, text: text.into(), detail }
    };
    let stopped = old.iter().filter(|old| new.iter().all(|new| new.timer != old.timer));
    let set = new.iter().filter(|new| !old.contains(new));
    let set = set.map(|it| effect("set-timer", it, Some(format!("{} ms", it.span_ms))));
    stopped.map(|it| effect("stop-timer", it, None)).chain(set).collect()
}

/// True if a handler at `writer` can change a field of `node`. All nodes share the ghost variables.
pub(super) fn can_write(writer: NodeId, node: NodeId, field: &str) -> bool {
    writer == node || field.starts_with("ghost.")
}

/// True if the step changed `field` of a node. The name is looked up among a Python model's variables, and
/// otherwise among the fields, logs and log entries of the node's view.
pub(super) fn has_changed(
    before: &World,
    action: Option<&Action>,
    after: &World,
    node: NodeId,
    field: &str,
) -> bool {
    let starts_anew = action.is_some_and(|it| matches!(it.kind, ActionKind::ChooseAtStart { .. }));
    if !starts_anew && !after.touched_nodes().any(|writer| can_write(writer, node, field)) {
        return false;
    }
    let _meter = Meter::start(ACTION_WORK_MAX);
    let differs = |[old, new]: [Vec<Field>; 2]| {
        let (old, new) = (value_of(&old, field), value_of(&new, field));
        old.or(new).map(|_| old != new)
    };
    source_fields([before, after], node).and_then(differs).unwrap_or_else(|| {
        let views = [before, after].map(|world| world.node_in_words(node));
        let [old, new] = log_entries(&views, Some(field));
        old != new
            || differs(views.each_ref().map(view_fields))
                .or_else(|| differs(log_entries(&views, None)))
                == Some(true)
    })
}

fn source_fields([before, after]: [&World; 2], node: NodeId) -> Option<[Vec<Field>; 2]> {
    let fields = |world: &World| {
        let all = world.source_fields(node)?.into_iter();
        Some(
            all.map(|(name, value)| Field::new(Phrase::data(&name), Phrase::data(&value)))
                .collect(),
        )
    };
    Some([fields(before)?, fields(after)?])
}

fn view_fields(view: &NodeView) -> Vec<Field> {
    let mut fields = [&view.durable[..], &view.volatile, &view.data].concat();
    if value_of(&fields, "role").is_none() {
        fields.insert(0, Field::new("role", view.role));
    }
    fields
}

/// The log entries in two views of a node, before and after a step, as fields; only those of the log `title`
/// if given. A view holds only the tail of a long log, so entries before either view's tail are omitted.
fn log_entries(views: &[NodeView; 2], title: Option<&str>) -> [Vec<Field>; 2] {
    views.each_ref().map(|view| {
        let mut entries = Vec::new();
        for log in view.logs.iter().filter(|log| title.is_none_or(|title| title == log.title)) {
            let both = views.iter().flat_map(|view| &view.logs).filter(|it| it.title == log.title);
            let first =
                both.filter(|it| it.cells.len() >= LOG_CELLS_MAX).map(|it| it.cells[0].index).max();
            for cell in log.cells.iter().filter(|cell| Some(cell.index) >= first) {
                // Append the term, because entries of different terms may have the same text.
                let value = match cell.period {
                    0 => cell.text.clone(),
                    period => Phrase::field(&cell.text, &format!("({period})")),
                };
                entries.push(Field { name: Phrase::field(&log.title, &cell.index), value });
            }
        }
        entries
    })
}

fn value_of<'a>(fields: &'a [Field], name: &str) -> Option<&'a str> {
    fields.iter().find(|field| field.name == name).map(|field| field.value.as_str())
}

fn change(name: &Phrase, old: &Phrase, new: &Phrase) -> CodeChange {
    let shown = Change::new(name.as_str(), old.as_str(), new.as_str());
    CodeChange {
        name: name.to_string(),
        label: name.clone(),
        old: old.part(&shown.old),
        new: new.part(&shown.new),
    }
}

/// The fields that were added, changed or removed. A client's key may have the same name as a protocol field,
/// so each old field is paired with at most one new field.
fn differences([old, new]: &[Vec<Field>; 2]) -> Vec<CodeChange> {
    let (mut unpaired, mut changes) = (old.iter().collect::<Vec<_>>(), Vec::new());
    for field in new {
        let index = unpaired.iter().position(|it| it.name == field.name);
        let old = index.map_or_else(Phrase::default, |index| unpaired.remove(index).value.clone());
        if old != field.value {
            changes.push(change(&field.name, &old, &field.value));
        }
    }
    let gone = |it: &Field| change(&it.name, &it.value, &Phrase::default());
    changes.extend(unpaired.into_iter().map(gone));
    changes
}
