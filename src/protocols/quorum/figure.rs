//! The figure of the quorum store: each node's copies, and the write quorum that the read quorum should meet.

use super::ring::Sizes;
use super::version::{Version, add, has_all, stamps, values};
use super::{Message, Operation, Phase, Quorum};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::{Operation as Asked, Text};
use crate::model::picture::{
    CellState, Group, LinkLabel, NodePicture, Overlap, Part, Picture, Row, StoredValue, TraceKind,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::arrows;
use crate::protocols::copies::{self, Round};
use crate::protocols::parts::{self, row};
use stdx::{Phrase, Say, phrase};

type Seen<'a> = Observation<'a, Quorum>;

/// The index of `Message::Read` among the message kinds.
const READ: u8 = 0;
/// The index of `Message::ReadReply` among the message kinds.
const READ_REPLY: u8 = 1;
/// The index of `Message::Write` among the message kinds.
const WRITE: u8 = 2;

pub fn node_picture(local: &LocalState<'_, Quorum>) -> NodePicture {
    let (id, disk) = (local.owner.node, local.disk);
    let (status, idle) = if disk.hints.is_empty() {
        ("replica", "keeps a copy")
    } else {
        ("keeps a hint", "stands in")
    };
    let mut picture = NodePicture::new(status, local.node.map_or("", |_| idle));
    if let Some(operation) = local.node.and_then(|node| node.operations.first()) {
        let round = round_of(id, operation, &Sizes::of(local.owner.nodes, local.owner.settings));
        let verb = match operation.phase {
            Phase::Reading(_) => "reads",
            // After its answer, the coordinator repairs only if a reply differs.
            Phase::Repairing(_) => "has read",
            Phase::WritingBack { .. } => "repairs",
            Phase::Writing { .. } => "writes",
        };
        picture.activity = Phrase::field(&verb, &round.operation.key());
        picture.tally = round.tally();
    }
    let mut add = |index, key: &str, versions: &[Version], hint_for| {
        for version in versions {
            let text = values(std::slice::from_ref(version));
            let value = StoredValue::new(index, key, &text, version.stamp.period());
            let (note, is_absent) = (version.stamp.to_string(), version.value.is_none());
            picture.values.push(StoredValue { note: note.into(), is_absent, hint_for, ..value });
        }
    };
    for (index, (key, versions)) in (1..).zip(&disk.data) {
        add(index, key, versions, None);
    }
    for (index, ((home, key), versions)) in (disk.data.len() as u64 + 1..).zip(&disk.hints) {
        add(index, key, versions, Some(*home));
    }
    picture
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let sizes = Sizes::of(seen.node_count(), seen.settings());
    let (rounds, mut figure) = (rounds(seen, &sizes), Picture::default());
    figure.summary = copies::summary(&rounds);
    if seen.is_large() {
        return figure;
    }
    let size = seen.keys().max(1);
    let keys = copies::shown_keys(
        seen.history(),
        &mut seen.ids().flat_map(|id| seen.disk(id).data.keys()),
        size,
    );
    for id in seen.ids() {
        let own = node_picture(&seen.local(id));
        let rows = keys.iter().map(|key| copy(seen, &sizes, id, &own, key)).collect();
        let is_home = keys.is_empty() || keys.iter().any(|key| sizes.homes(key).contains(&id));
        let role = if is_home || !seen.disk(id).hints.is_empty() {
            own.status.said()
        } else {
            "not a replica".into()
        };
        figure.tiles.push(copies::replica(id, role, parts::table(size, rows), &rounds));
    }
    let mut quorums = copies::quorums(&rounds, sizes.n);
    // A put begins with a read. Name both quorums, so that those of two different puts are not mistaken for
    // the two phases of one.
    if let ([Some(write), Some(read)], [Some(written), Some(asked)]) =
        (&mut quorums, copies::compared(&rounds))
        && !asked.operation.is_read()
    {
        write.name = phrase!("write of {0}", written.operation.brief());
        read.name = phrase!("read before {0}", asked.operation.brief());
    }
    let is_answered = match rounds.first().filter(|round| round.is_open && round.reads) {
        Some(read) => add_replier(&mut figure, &mut quorums[1], seen, read).is_some(),
        None => !rounds.iter().any(|round| round.is_open && round.reads),
    };
    if is_answered {
        // No read is waiting for further replies, so draw the remaining read requests as background traffic.
        figure.kind(READ).is_background = true;
    }
    // Label the node in both quorums with the reason why they must overlap. A sloppy quorum has members
    // beyond the N replicas, and overlaps another only by luck.
    let is_replica = |member: &u16| {
        let homes = rounds.first().map(|round| sizes.homes(round.operation.key()));
        homes.is_some_and(|homes| homes.contains(&NodeId(*member)))
    };
    if let [Some(write), Some(read)] = &mut quorums
        && sizes.r + sizes.w > sizes.n
        && write.nodes.iter().chain(&read.nodes).all(is_replica)
        && (write.nodes.len() + read.nodes.len()) as u32 > sizes.n
    {
        let (title, text) = ("in both, because".into(), "R + W > N".into());
        read.overlap = Some(Overlap { title, text });
    }
    // While a read is open, hide the write's messages: the write quorum's outline gives the same information.
    let is_reading =
        rounds.first().is_some_and(|it| it.is_open && it.operation.is_read() && it.reads);
    let mut figure = arrows::with_all(figure, seen);
    if is_reading && let Some(write) = &quorums[0] {
        let has = |node: u16| node != rounds[0].coordinator.0 && write.nodes.contains(&node);
        figure.traces.retain(|it| {
            !(it.kind == TraceKind::Delivered
                && has(it.to)
                && (has(it.from) || it.message_kind != Some(READ)))
        });
        // Also hide a lost read request, which does not matter once enough replies are on their way.
        figure.traces.retain(|it| {
            !(is_answered && it.kind == TraceKind::Lost && it.message_kind == Some(READ))
        });
        add_late_writes(&mut figure, seen, &rounds);
    }
    figure.parts.extend(quorums.into_iter().flatten().map(Part::from));
    figure.has_groups = true;
    figure
}

/// Labels as late the messages of a write that are still in flight although its client has been answered.
fn add_late_writes(figure: &mut Picture, seen: &Seen<'_>, rounds: &[Round<'_>]) -> Option<()> {
    let mut writes = rounds.iter().filter(|round| !round.reads);
    let write = writes.next().filter(|round| !round.is_open)?;
    let Asked::Put { key, value } = write.operation else { return None };
    // With two writes of one coordinator, a message in flight could belong to either.
    if writes.any(|other| other.coordinator == write.coordinator) {
        return None;
    }
    let text = phrase!("{0}, late", format!("{key} = {value}"));
    for id in seen.ids().filter(|id| !write.answered_by.contains(*id)) {
        let (from, text) = (write.coordinator, text.clone());
        figure.link_labels.push(LinkLabel { from, to: id, kind: WRITE, text, is_muted: true });
    }
    Some(())
}

/// Adds to the drawn quorum of an open read the replica whose reply would complete it, because the quorums
/// overlap when that replica replies, not when the reply arrives. `None` if there is no such replica.
fn add_replier(
    figure: &mut Picture,
    read_quorum: &mut Option<Group>,
    seen: &Seen<'_>,
    read: &Round<'_>,
) -> Option<()> {
    let group = read_quorum.as_mut()?;
    let operations = &seen.node(read.coordinator)?.operations;
    let asking = operations
        .iter()
        .find(|it| it.number == read.number && matches!(it.phase, Phase::Reading(_)))?;
    let (mut settled, mut first) = (read.answered_by, None);
    for (from, to, message, has_arrived) in seen.backwards().filter_map(|step| step.departed()) {
        match message {
            Message::ReadReply { round, .. }
                if to == read.coordinator && *round == asking.round =>
            {
                settled.insert(from);
            }
            Message::Read { round, .. } if from == read.coordinator && *round == asking.round => {
                first = Some(to).filter(|to| has_arrived && !settled.contains(*to)).or(first);
            }
            _ => {}
        }
    }
    let replier = first.filter(|_| read.answered_by.len() + 1 == read.needed)?;
    let mut members = read.answered_by;
    members.insert(replier);
    group.nodes = members.iter().map(|id| id.0).collect();
    group.note = phrase!("R = {0}, one reply due", read.needed);
    if operations.len() == 1 {
        label_reply(figure, seen, read, replier);
    }
    Some(())
}

/// Labels a reply in flight with its version, which the coordinator will compare.
fn label_reply<'a>(
    figure: &mut Picture,
    seen: &Seen<'a>,
    read: &Round<'_>,
    replier: NodeId,
) -> Option<()> {
    let key = read.operation.key();
    let copy = |step: &Seen<'a>| step.disk(replier).data.get(key);
    let asked = seen.backwards().find(|step| {
        step.received(replier).is_some_and(|it| it.0 == read.coordinator && it.1.kind() == READ)
    })?;
    if let Some(own) = copy(&asked).filter(|own| own.len() == 1 && own[0].value.is_some()) {
        let text = phrase!("has {0}", format!("{} {}", values(own), stamps(own)));
        let (from, to) = (replier, read.coordinator);
        figure.link_labels.push(LinkLabel { from, to, kind: READ_REPLY, text, is_muted: false });
    }
    Some(())
}

/// The versions of a key at a node, combined into one displayed value.
fn siblings(picture: &NodePicture, key: &str) -> Option<StoredValue> {
    let first = picture.value(key)?;
    let versions = || picture.values.iter().filter(|value| value.index == first.index);
    let texts: Vec<&str> = versions().map(|value| &*value.text).collect();
    let (text, note) = match texts.len() {
        _ if versions().all(|value| value.is_absent) => ("∅".into(), "tombstone".into()),
        1 => (first.text.clone(), first.note.clone()),
        _ => (texts.join("|"), "siblings".into()),
    };
    let colour = versions().map(|value| value.colour).max()?;
    Some(StoredValue { key: key.into(), text, note, colour, ..*first })
}

/// A node's copy of a key, compared with the copies of all other nodes.
fn copy(seen: &Seen<'_>, sizes: &Sizes, id: NodeId, picture: &NodePicture, key: &Text) -> Row {
    let mut newest = Vec::new();
    for version in seen.ids().flat_map(|other| seen.disk(other).known(key)) {
        add(&mut newest, &version);
    }
    let disk = seen.disk(id);
    let hint = disk.hints.iter().find(|((_, of), _)| of == key);
    let own = disk.data.get(key).or(hint.map(|(_, it)| it)).filter(|own| !own.is_empty());
    let Some((own, value)) = own.zip(siblings(picture, key)) else {
        if !sizes.homes(key).contains(&id) {
            return row(key, "not its key", 0, CellState::Missing);
        }
        return copies::no_copy(key, newest.iter().any(|version| version.value.is_some()));
    };
    let is_superseded =
        own.iter().all(|version| !newest.iter().any(|it| it.stamp == version.stamp));
    let mut cell = copies::copy(&value, is_superseded);
    if let Some(home) = value.hint_for {
        (cell.note, cell.state) = (phrase!("hint for {0}", home), CellState::Open);
    } else if !is_superseded && !has_all(own, &newest) {
        (cell.note, cell.state) = ("concurrent".into(), CellState::Open);
    }
    cell
}

/// The current round of an operation. The round is open until the client has its answer.
fn round_of<'a>(id: NodeId, operation: &'a Operation, sizes: &Sizes) -> Round<'a> {
    let (reads, needed, is_open) = match &operation.phase {
        Phase::Reading(_) | Phase::WritingBack { .. } => (true, sizes.r, true),
        Phase::Repairing(_) => (true, sizes.n, false),
        Phase::Writing { is_answered, .. } => (false, sizes.w, !is_answered),
    };
    let answered_by: NodeSet = match &operation.phase {
        Phase::Reading(replies) | Phase::Repairing(replies) => {
            replies.iter().map(|(who, _)| *who).collect()
        }
        Phase::WritingBack { found, replies } => {
            replies.iter().filter(|(_, told)| has_all(told, found)).map(|(who, _)| *who).collect()
        }
        Phase::Writing { holders, .. } => holders.iter().map(|(_, holder)| *holder).collect(),
    };
    let round = Round::new(id, operation.number, &operation.request.operation, reads, needed);
    Round { answered_by, is_open, ..round }
}

/// The open rounds, followed by those that ended with an answer to the client, latest first.
fn rounds<'a>(seen: &Seen<'a>, sizes: &Sizes) -> Vec<Round<'a>> {
    let open_at = |step: &Seen<'a>, id| {
        let operations = step.node(id).map_or(&[][..], |node| &node.operations);
        operations.iter().rev().map(move |it| round_of(id, it, sizes)).filter(|round| round.is_open)
    };
    let mut rounds: Vec<Round<'a>> = seen.ids().flat_map(|id| open_at(seen, id)).collect();
    for (before, after, id) in seen.changes() {
        let answered = |step: &Seen<'a>| step.node(id)?.answered.as_ref();
        let Some(answer) = answered(&after) else { continue };
        let (number, operation) = (answer.number, &answer.request.operation);
        if answered(&before).is_some_and(|earlier| earlier.number == number) {
            continue;
        }
        let reads = operation.is_read();
        let waited =
            open_at(&before, id).find(|round| round.number == number && round.reads == reads);
        let needed = if reads { sizes.r } else { sizes.w };
        let (round, last_answer) = match waited {
            Some(round) => (round, after.received(id).map(|(from, _)| from)),
            // If the operation never waited, the coordinator's own copy was a quorum.
            None => (Round::new(id, number, operation, reads, needed), Some(id)),
        };
        rounds.push(round.ended(last_answer, seen.has_crashed_since(id, &after)));
    }
    rounds
}
