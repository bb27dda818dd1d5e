//! Adds the communication to a picture: messages in flight, traces (arrows for earlier messages) and clients.

use consensus_playground::model::action::ActionKind;
use consensus_playground::model::ids::{ClientId, Endpoint, MessageId, NodeId};
use consensus_playground::model::picture::{
    Arrangement, CellState, Entry, Label, MessageStyle, Part, Picture, Priority, Tile, Trace,
    TraceKind, shorter,
};
use consensus_playground::protocol::observation::Observed;
use consensus_playground::timeline::Timeline;
use consensus_playground::world::World;
use stdx::{Phrase, phrase};

/// The maximum number of messages that get a shortened label. The row layout has no space for more labels.
const SHORTENED_MAX: usize = 12;

pub(super) fn complete(picture: &mut Picture, timeline: &Timeline, worlds: &[World]) {
    let (world, past) = (timeline.world(), Past { timeline, worlds });
    add_messages(picture, world);
    complete_clients(picture, world, &past);
    complete_traces(picture, world, &past);
}

/// The recent steps of the present branch.
struct Past<'a> {
    timeline: &'a Timeline,
    worlds: &'a [World],
}

impl Past<'_> {
    /// Finds the latest delivered or lost message whose sender, receiver and kind satisfy `test`. Returns the
    /// arrow for that message, and the world before its step.
    fn last_trace(&self, test: &dyn Fn(u16, u16, u8) -> bool) -> Option<(Trace, &World)> {
        let branch = self.timeline.cursor().branch;
        for before in self.worlds.split_last()?.1.iter().rev() {
            let (id, kind) = match self.timeline.action(branch, before.step())?.kind {
                ActionKind::Deliver(id) => (id, TraceKind::Delivered),
                ActionKind::Drop(id) => (id, TraceKind::Lost),
                _ => continue,
            };
            let message = before.message(id)?;
            if test(message.from.code(), message.to.code(), message.kind) {
                let text =
                    late_answer(before, id).or_else(|| Some(before.message_label(id)?.short))?;
                let mut trace = Trace::new(message.from, message.to, &text, kind);
                trace.message_kind = Some(message.kind);
                return Some((trace, before));
            }
        }
        None
    }

    /// True if the arrow for a lost message should be removed: a later message of the same kind has arrived
    /// on that link, or the sender's link cuts have changed since, so that a new cut would seem to explain
    /// the loss.
    fn is_outdated(&self, loss: &Trace) -> bool {
        let (link, sender) = ((loss.from, loss.to, loss.message_kind), usize::from(loss.from));
        let cuts = self.timeline.world().cuts().get(sender);
        self.last_trace(&|from, to, kind| (from, to, Some(kind)) == link).is_some_and(
            |(last, before)| last.kind != TraceKind::Lost || before.cuts().get(sender) != cuts,
        )
    }
}

/// The label for a reply to a client's earlier request; `None` for any other message. The figure shows only
/// the latest request, so an unmarked reply would seem to answer that one.
fn late_answer(world: &World, id: MessageId) -> Option<Phrase> {
    let label = world.answers_earlier_request(id).then(|| world.message_label(id))??;
    Some(phrase!("earlier request: {0}", label.short))
}

fn add_messages(picture: &mut Picture, world: &World) {
    let mut budget = if picture.arrangement == Arrangement::Rows { SHORTENED_MAX } else { 0 };
    world.for_each_message(&mut |message| {
        let mut style = MessageStyle { id: message.id.0, ..MessageStyle::default() };
        if let Some(text) = late_answer(world, message.id) {
            style.label = Some(Label::new(vec![text]));
            return picture.messages.push(style);
        }
        let Some((from, to)) = message.from.node().zip(message.to.node()) else { return };
        let mut labels = picture.link_labels.iter();
        if let Some(own) = labels.find(|it| (it.from, it.to, it.kind) == (from, to, message.kind)) {
            (style.label, style.is_muted) =
                (Some(Label::new(vec![own.text.clone()])), own.is_muted);
        } else if budget > 0
            && let Some(label) = world.message_label(message.id)
        {
            budget -= 1;
            style.entry = named_entry(label.short.as_str(), &picture.tiles, from.0, to.0);
            if let Some(text) = shorter::of_label(&label.short) {
                style.shorter = vec![label.short.excerpt(text.as_str())];
                style.text = label.short;
            }
        }
        if style.label.is_some() || style.entry.is_some() || !style.shorter.is_empty() {
            picture.messages.push(style);
        }
    });
}

fn complete_traces(picture: &mut Picture, world: &World, past: &Past<'_>) {
    for tile in &picture.tiles {
        for part in &tile.parts {
            let Part::Tally(tally) = part else { continue };
            for voter in
                tally.voters.iter().filter(|it| **it != tile.node && !tally.answer.is_empty())
            {
                let [from, to] = [*voter, tile.node].map(|node| Endpoint::Node(NodeId(node)));
                picture.traces.push(Trace::new(from, to, tally.answer, TraceKind::Counted));
            }
        }
    }
    picture.traces.retain(|trace| match trace.kind {
        // Hide arrows from a crashed node, because they would suggest that the node is running.
        TraceKind::Delivered | TraceKind::Counted => {
            Observed::node(world, NodeId(trace.from)).is_some()
        }
        TraceKind::Lost => !past.is_outdated(trace),
        _ => true,
    });
    // The caption mentions the message of the current step, so the layout must not omit its arrow's label.
    if let Some((mut trace, before)) = past.last_trace(&|_, _, _| true)
        && before.step() + 1 == world.step()
    {
        trace.label.priority = Priority::Required;
        picture.traces.push(trace);
    }
    for trace in &mut picture.traces {
        let Some(kind) = trace.message_kind else { continue };
        trace.step = picture.kinds.get(usize::from(kind)).and_then(|style| style.step);
        trace.entry = named_entry(trace.label.text(), &picture.tiles, trace.from, trace.to);
        if picture.arrangement == Arrangement::Rows {
            trace.label.texts.extend(trace.label.texts.first().and_then(shorter::of_label));
        }
    }
}

fn complete_clients(picture: &mut Picture, world: &World, past: &Past<'_>) {
    for (_, record) in world.history().latest_records() {
        let client = picture.client(record.client.0);
        if !client.request.is_empty() {
            client.request.push(record.operation.brief().to_string());
        }
        let answer =
            record.completion.as_ref().map(|it| it.outcome.to_string()).unwrap_or_default();
        // A `|` separates concurrent versions (siblings) or the halves of a torn read. Break the line there.
        if let Some((first, rest)) = answer.split_once('|') {
            client.answer_lines = vec![format!("{first}|"), rest.to_owned()];
        }
    }
    for id in (0..world.config().clients).map(ClientId) {
        let Some(info) = world.client(id).filter(|info| info.open.is_some()) else { continue };
        let from = Endpoint::Client(id);
        if let Some(own) = picture.traces.iter_mut().find(|trace| trace.from == from.code()) {
            // Show the warning that a client is blocked beside the client instead of on its arrow.
            if own.kind == TraceKind::Blocked {
                let warning = own.label.texts.pop().unwrap_or_default();
                picture.client(id.0).warning = warning;
            }
        } else if !picture.client(id.0).is_bystander {
            let to = Endpoint::Node(info.contact);
            picture.traces.push(match past.last_trace(&|sender, _, _| sender == from.code()) {
                Some((request, _)) if request.kind == TraceKind::Lost => request,
                _ => Trace::new(from, to, "", TraceKind::Waiting),
            });
        }
    }
}

/// In a cluster of two nodes, the index of the single log entry whose text or id occurs in a message's label.
/// The label is searched because Python models provide it only as plain text. Among several matches, an entry
/// that would change the receiver's log is preferred, and then one that is not deleted.
fn named_entry(label: &str, tiles: &[Tile], from: u16, to: u16) -> Option<u64> {
    if tiles.len() != 2 || from + to != 1 {
        return None;
    }
    let [own, theirs] = [from, to].map(|node| tiles[usize::from(node)].entries());
    let twin =
        |entry: &Entry| theirs.iter().find(|it| it.first == entry.first && it.text == entry.text);
    let by_text = |entry: &Entry| label.split([' ', '“', '”']).any(|word| entry.text == word);
    let by_note = |entry: &Entry| {
        entry.note_lines.iter().any(|id| {
            id.as_str().bytes().any(|it| it.is_ascii_digit()) && label.contains(id.as_str())
        })
    };
    let is_news = |entry: &Entry| {
        twin(entry).is_none_or(|it| ![entry.state, CellState::Gone].contains(&it.state))
    };
    let mut named: Vec<&Entry> = own.iter().filter(|it| it.state != CellState::Missing).collect();
    narrow(&mut named, &by_text, &by_note);
    if named.len() > 1 {
        narrow(&mut named, &is_news, &|entry| entry.state != CellState::Gone);
    }
    let [only] = named[..] else { return None };
    twin(only).map(|entry| entry.first)
}

/// Keeps the entries that pass a test, or if none does, those that pass the fallback.
fn narrow(
    entries: &mut Vec<&Entry>,
    test: &dyn Fn(&Entry) -> bool,
    fallback: &dyn Fn(&Entry) -> bool,
) {
    let test = if entries.iter().any(|entry| test(entry)) { test } else { fallback };
    entries.retain(|entry| test(entry));
}
