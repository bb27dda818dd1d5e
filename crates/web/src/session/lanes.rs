//! The events around the current step for the space-time diagram, in which each node has a lane.

mod looping;

use super::Session;
use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{Endpoint, MessageId, NodeId};
use consensus_playground::model::lanes::{Arrow, LaneEvent, LaneMark, LaneMarkKind, Lanes};
use consensus_playground::model::picture::{Cell, CellState};
use consensus_playground::model::view::{Field, NodeView};
use consensus_playground::world::bounds::ACTION_WORK_MAX;
use consensus_playground::world::{Status, World};
use looping::Looping;
use stdx::meter::Meter;
use stdx::{Phrase, phrase};

/// The units of work that replaying one page of the diagram may take. The limit can be high, because a page
/// is computed once and not in every frame.
const PAGE_WORK: u64 = ACTION_WORK_MAX;
/// The minimum and maximum number of steps on one page of the diagram.
const STEPS_MIN: u64 = 8;
const STEPS_MAX: u64 = 512;
/// The names of epochs during which a node holds a role. Other counters, such as versions, describe data.
const TENURES: [&str; 4] = ["term", "ballot", "view", "epoch"];
/// The maximum number of message arrows drawn for one step.
const ARROWS_MAX: usize = 200;
/// The slot number of the mark for a clock jump. It is high, so as not to collide with a protocol's own
/// marks.
const CLOCK_JUMP_SLOT: u64 = 1000;

impl Session {
    /// The page of the space-time diagram that contains the current step. A page spans at most `most` steps
    /// (but at least `STEPS_MIN`), and a longer run is split into pages that overlap by half. The caller
    /// already has the events of `known` steps starting at `known_first`, so those are not replayed.
    pub(crate) fn lanes(&self, most: u64, known_first: u64, known: u64) -> Lanes {
        let (timeline, cursor) = (&self.timeline, self.timeline.cursor());
        let length = timeline.length(cursor.branch);
        // Use smaller pages if actions are costly, because replaying them would block the browser.
        let affordable = PAGE_WORK * (cursor.index + 1) / timeline.world().work().max(1);
        let span = most.min(1 << affordable.max(1).ilog2()).clamp(STEPS_MIN, STEPS_MAX);
        let half = span / 2;
        let behind = if length > span { cursor.index.saturating_sub(half + 1) } else { 0 };
        let page = behind / half * half;
        let (first, last) = self.present_attempt(page, length.min(page + span));
        let overlap =
            first.checked_sub(known_first).map_or(0, |turned| known.saturating_sub(turned));
        let known = if overlap <= last - first + 1 { overlap } else { 0 };
        let is_turned = known > 0 && known_first < first;
        let has_news = is_turned || first + known <= last;
        let looping = has_news.then(|| Looping::of(self, span)).flatten();
        let looping = looping.as_ref();
        let opening =
            is_turned.then(|| event(None, &timeline.world_at(cursor.branch, first), looping));
        let cycle = timeline.loop_of(cursor.branch);
        let mut lanes = Lanes { first, known, opening, cycle, events: Vec::new() };
        if first + known > last {
            return lanes;
        }
        let mut before = timeline.world_at(cursor.branch, first + known.saturating_sub(1));
        if known == 0 {
            lanes.events.push(event(None, &before, looping));
        }
        while let Some(action) = timeline.action(cursor.branch, before.step())
            && before.step() < last
        {
            let after = timeline.world_from(&before, cursor.branch, before.step() + 1);
            lanes.events.push(event(Some((&before, &action.kind)), &after, looping));
            before = after;
        }
        lanes
    }

    /// Narrows the steps `first..=last` to those not separated from the current step by a reset, in which all
    /// nodes lose their disks and restart. Phases and decisions from before a reset would be misleading after
    /// it.
    fn present_attempt(&self, first: u64, last: u64) -> (u64, u64) {
        let (cursor, nodes) = (self.timeline.cursor(), u64::from(self.world().config().nodes));
        let kind = |index| self.timeline.action(cursor.branch, index).map(|action| &action.kind);
        let ends_reset = |end: &u64| {
            *end >= 2 * nodes
                && (end - nodes..*end).all(|it| matches!(kind(it), Some(ActionKind::Restart(_))))
                && (end - 2 * nodes..end - nodes)
                    .all(|it| matches!(kind(it), Some(ActionKind::LoseDisk(_))))
        };
        let next = (cursor.index + 1..=last).find(ends_reset);
        (
            (first..=cursor.index).rfind(ends_reset).unwrap_or(first),
            next.map_or(last, |end| end - 1),
        )
    }
}

/// The diagram's event for the step that led to `world`. `step` is the previous world and the action. If it
/// is `None`, the event opens a page and describes all messages and marks of `world`.
fn event(
    step: Option<(&World, &ActionKind)>,
    world: &World,
    looping: Option<&Looping>,
) -> LaneEvent {
    let _meter = Meter::start(ACTION_WORK_MAX);
    let before = step.map(|(before, _)| before);
    let mut event = LaneEvent {
        ms: world.now_ms(),
        is_cut: world.has_cuts(),
        is_violation: before.is_some_and(|it| it.violations().len() < world.violations().len()),
        ..LaneEvent::default()
    };
    if let Some((before, action)) = step {
        describe(&mut event, before, action, world);
    }
    let mut sent = Vec::new();
    world.for_each_message(&mut |info| {
        if sent.len() < ARROWS_MAX && before.is_none_or(|before| before.message(info.id).is_none())
        {
            sent.push(info.id);
        }
    });
    event.starts_anew = matches!(step, Some((_, ActionKind::ChooseAtStart { .. })));
    event.sent = sent.iter().filter_map(|id| arrow(world, *id)).collect();
    let additions = world.lane_additions(before, &sent);
    for id in (0..world.config().nodes).map(NodeId) {
        let fault = fault(world, id);
        if before.map_or("", |before| self::fault(before, id)) != fault {
            event.marks.push(span(LaneMarkKind::Fault, id, fault.into(), 0));
        }
        let has_acted = before.is_none() || event.at == Some(id.0);
        if additions.is_none() && has_acted {
            usual_marks(before, world, id, &mut event.marks);
            if let Some(looping) = looping {
                looping.mark(before, world, id, &mut event);
            }
        }
    }
    if let Some(additions) = additions {
        event.marks.extend(additions.marks);
        for (arrow, phase) in event.sent.iter_mut().zip(additions.phases) {
            arrow.phase = phase;
        }
        for (arrow, colour) in event.sent.iter_mut().zip(additions.main.unwrap_or_default()) {
            arrow.is_main = Some(colour.is_some());
            arrow.period = colour.filter(|it| *it > 0).unwrap_or(arrow.period);
        }
    }
    event
}

/// Fills in the node or client at which an action happens, and the message, timer or command that caused it.
fn describe(event: &mut LaneEvent, before: &World, action: &ActionKind, world: &World) {
    let descriptor = world.descriptor();
    event.at = world.last().touched.map(|id| id.0);
    match action {
        ActionKind::Deliver(id) | ActionKind::Drop(id) => {
            event.taken = Some(id.0);
            event.is_lost = matches!(action, ActionKind::Drop(_));
            event.at = before.message(*id).filter(|_| !event.is_lost).map(|info| info.to.code());
        }
        ActionKind::Duplicate(id) => event.copied = Some(id.0),
        ActionKind::Fire { timer, .. } => {
            event.cause = descriptor.timers[usize::from(timer.0)].words();
        }
        _ if let Some(call) = action.command_call() => {
            event.cause = descriptor.commands[usize::from(call.command)].name.into();
            event.is_command = true;
        }
        // These actions belong to no lane. A choice is drawn at the later step that consumes it.
        ActionKind::Choose { .. }
        | ActionKind::ChooseAtStart { .. }
        | ActionKind::Loop
        | ActionKind::FailSite(_)
        | ActionKind::RecoverSite(_) => event.at = None,
        ActionKind::Invoke { client, .. } | ActionKind::Retry(client) => {
            event.at = Some(Endpoint::Client(*client).code());
        }
        ActionKind::JumpClock { node, ahead_ms } => {
            let cell = Cell::new(phrase!("clock +{0} ms", ahead_ms), 0, CellState::Open);
            event.at = Some(node.0);
            event.marks.push(LaneMark::new(LaneMarkKind::Stamp, node.0, CLOCK_JUMP_SLOT, cell));
        }
        ActionKind::Crash(id)
        | ActionKind::Restart(id)
        | ActionKind::Pause(id)
        | ActionKind::Resume(id)
        | ActionKind::Corrupt(id)
        | ActionKind::Lie { node: id, .. } => event.at = Some(id.0),
        _ => {}
    }
}

fn arrow(world: &World, id: MessageId) -> Option<Arrow> {
    let info = world.message(id)?;
    Some(Arrow {
        id: id.0,
        from: info.from.code(),
        to: info.to.code(),
        text: world.message_label(id)?.short,
        period: world.message_period(id),
        is_forged: info.from.node().is_some_and(|node| world.is_liar(node)),
        is_main: None,
        phase: None,
    })
}

/// The label for a node's fault, such as "crashed"; empty for a healthy node.
fn fault(world: &World, id: NodeId) -> &'static str {
    match world.status(id) {
        Status::Down => "crashed",
        Status::Paused => "paused",
        Status::Up if world.is_liar(id) => "Byzantine",
        Status::Up => "",
    }
}

/// A mark that starts a bar along a node's lane, or that ends the bar if `text` is empty.
fn span(kind: LaneMarkKind, id: NodeId, text: Phrase, colour: u64) -> LaneMark {
    let state = if text.is_empty() { CellState::Missing } else { CellState::Settled };
    LaneMark::new(kind, id.0, 0, Cell::new(text, colour, state))
}

fn fields(view: &NodeView) -> impl Iterator<Item = &Field> {
    view.durable.iter().chain(&view.volatile)
}

/// The first field of a node whose value differs between two views.
fn changed_field<'a>(earlier: &NodeView, now: &'a NodeView) -> Option<&'a Field> {
    Some(fields(now).zip(fields(earlier)).find(|(field, former)| field != former)?.0)
}

/// Adds the default marks for a protocol that defines none: the node's role in its term or ballot, and the
/// data that the node has just stored or else its new activity.
fn usual_marks(before: Option<&World>, world: &World, id: NodeId, marks: &mut Vec<LaneMark>) {
    let seen = |world: &World| (fault(world, id).is_empty(), world.node_in_words(id));
    let ((is_sound, now), earlier) = (seen(world), before.map(seen));
    let stamp = |text, colour| {
        LaneMark::new(LaneMarkKind::Stamp, id.0, 0, Cell::new(text, colour, CellState::Settled))
    };
    let period = world.descriptor().period;
    let tenure = |is_sound, view: &NodeView| {
        (is_sound && view.period > 0 && TENURES.contains(&period))
            .then_some((view.role, view.period))
    };
    let present = tenure(is_sound, &now);
    if present != earlier.as_ref().and_then(|(was_sound, view)| tenure(*was_sound, view)) {
        let mut mark = span(LaneMarkKind::Span, id, Phrase::default(), 0);
        if let Some((role, number)) = present {
            mark = span(LaneMarkKind::Span, id, role.into(), number);
            mark.cell.note = Phrase::field(&period, &number);
        }
        marks.push(mark);
    }
    let Some((true, earlier)) = earlier.filter(|_| is_sound) else { return };
    let newest = |view: &NodeView| {
        let cell = view.logs.first()?.cells.last()?;
        Some((cell.index, cell.text.clone(), cell.period))
    };
    if let Some(field) = now.data.iter().find(|field| !earlier.data.contains(field)) {
        marks.push(stamp(phrase!("{0} = {1}", field.name, field.value), 0));
    } else if let Some((_, text, colour)) =
        newest(&now).filter(|it| Some(it) != newest(&earlier).as_ref())
    {
        // For a Python model, prefer the entry's text in the figure, which omits the client's request.
        let brief =
            world.config().source().and_then(|_| world.node_picture(id).last_entries().pop());
        let brief = brief.map(|cell| cell.text).filter(|text| !text.is_empty());
        marks.push(stamp(brief.unwrap_or(text), colour));
    } else if world.config().is_design() {
        if let Some(field) = changed_field(&earlier, &now) {
            let part =
                before.and_then(|it| world.changed_parts(it, Some(id), field.name.as_str()).pop());
            // `changed_parts` prints collections and `None` in Python syntax. For those values, use the
            // field's display text instead, which matches the node's box in the figure.
            let is_plain = |text: &str| !text.contains(['(', '[', '{']) && !text.contains("None");
            let (text, note) = match part.filter(|part| is_plain(&part.assignment())) {
                Some(part) => (part.assignment().into(), part.path.into()),
                None => (field.value.clone(), field.name.clone()),
            };
            let mut mark = stamp(text, 0);
            mark.cell.note = note;
            marks.push(mark);
        }
    } else if let Some(before) = before.filter(|_| present.is_none()) {
        let [was, is] = [before, world].map(|it| it.node_picture(id).activity);
        if was != is && !is.is_empty() {
            let cell = Cell::new(is, 0, CellState::Open);
            marks.push(LaneMark::new(LaneMarkKind::Stamp, id.0, 0, cell));
        }
    }
}

#[cfg(test)]
mod tests;
