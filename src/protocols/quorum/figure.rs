//! The figure of the quorum store: each node's copies, and the write quorum that the read quorum should meet.

use super::ring::Sizes;
use super::state::{Disk, Node};
use super::version::{Version, add, has_all, stamps, values};
use super::{Message, Operation, Phase, Quorum};
use crate::model::card::Card;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::initial_data::Owner;
use crate::model::operation::{Operation as Asked, Text};
use crate::model::picture::{CellState, Group, LinkLabel, Overlap, Part, Picture, Row, TraceKind};
use crate::model::view::LogCell;
use crate::protocol::observation::Observation;
use crate::protocols::arrows;
use crate::protocols::copies::{self, Round};
use crate::protocols::parts::{self, row};
use stdx::worded;

type Seen<'a> = Observation<'a, Quorum>;

/// The kind of `Message::Read`.
const READ: u8 = 0;
/// The kind of `Message::ReadReply`.
const READ_REPLY: u8 = 1;
/// The kind of `Message::Write`.
const WRITE: u8 = 2;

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
        let rows = keys.iter().map(|key| copy(seen, &sizes, id, key)).collect();
        let role = if !seen.disk(id).hints.is_empty() {
            "keeps a hint"
        } else if keys.is_empty() || keys.iter().any(|key| sizes.homes(key).contains(&id)) {
            "replica"
        } else {
            "not a replica"
        };
        figure.tiles.push(copies::replica(id, role, parts::table(size, rows), &rounds));
    }
    let mut quorums = copies::quorums(&rounds, sizes.n);
    let is_answered = match rounds.first().filter(|round| round.is_open && round.reads) {
        Some(read) => add_replier(&mut figure, &mut quorums, seen, read, sizes.n).is_some(),
        None => !rounds.iter().any(|round| round.is_open && round.reads),
    };
    if is_answered {
        // Nobody waits for further answers.
        figure.kind(READ).is_background = true;
    }
    // The member that the two quorums share is told why there must be one. A sloppy quorum has members
    // beyond the N replicas, and meets another only by luck.
    let is_replica = |member: &u16| {
        let homes = rounds.first().map(|round| sizes.homes(round.operation.key()));
        homes.is_some_and(|homes| homes.contains(&NodeId(*member)))
    };
    if let [Some(write), Some(read)] = &mut quorums
        && sizes.r + sizes.w > sizes.n
        && write.nodes.iter().chain(&read.nodes).all(is_replica)
        && (write.nodes.len() + read.nodes.len()) as u32 > sizes.n
    {
        let (title, text) = ("in both, because".to_owned(), "R + W > N".to_owned());
        read.overlap = Some(Overlap { title, text });
    }
    // While a read is open, the write quorum's outline says all that the write's messages would.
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
        // Nor does a question that was lost matter, once enough answers are on their way.
        figure.traces.retain(|it| {
            !(is_answered && it.kind == TraceKind::Lost && it.message_kind == Some(READ))
        });
        add_late_writes(&mut figure, seen, &rounds);
    }
    figure.parts.extend(quorums.into_iter().flatten().map(Part::from));
    figure.has_groups = true;
    figure
}

/// Marks the copies of a write that are still on their way, though its client has the answer.
fn add_late_writes(figure: &mut Picture, seen: &Seen<'_>, rounds: &[Round<'_>]) -> Option<()> {
    let mut writes = rounds.iter().filter(|round| !round.reads);
    let write = writes.next().filter(|round| !round.is_open)?;
    let Asked::Put { key, value } = write.operation else { return None };
    // With two writes of one coordinator, a message in flight could belong to either.
    if writes.any(|other| other.coordinator == write.coordinator) {
        return None;
    }
    let text = worded!("{0}, late", format!("{key} = {value}"));
    for id in seen.ids().filter(|id| !write.answered_by.contains(*id)) {
        let (from, text) = (write.coordinator, text.clone());
        figure.link_labels.push(LinkLabel { from, to: id, kind: WRITE, text, is_muted: true });
    }
    Some(())
}

/// Widens the group of an open read by the replica whose reply would complete its quorum: the quorums meet
/// when that replica answers, not when the answer arrives. `None` if there is no such replica.
fn add_replier(
    figure: &mut Picture,
    [write_quorum, read_quorum]: &mut [Option<Group>; 2],
    seen: &Seen<'_>,
    read: &Round<'_>,
    replicas: u32,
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
    // Beside a write quorum, the note serves the sum R + W, and the tally shows the missing reply.
    group.note = match write_quorum.is_some() {
        true => worded!("{0} = {1} of N = {2}", 'R', read.needed, replicas),
        false => worded!("R = {0}, one reply due", read.needed),
    };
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
        let text = format!("{key} = {} {}", values(own), stamps(own));
        let (from, to) = (replier, read.coordinator);
        figure.link_labels.push(LinkLabel { from, to, kind: READ_REPLY, text, is_muted: false });
    }
    Some(())
}

fn copy(seen: &Seen<'_>, sizes: &Sizes, id: NodeId, key: &Text) -> Row {
    let mut newest = Vec::new();
    for version in seen.ids().flat_map(|other| seen.disk(other).known(key)) {
        add(&mut newest, &version);
    }
    let disk = seen.disk(id);
    let hint = disk.hints.iter().find(|((_, of), _)| of == key);
    let Some(own) = disk.data.get(key).or(hint.map(|(_, it)| it)).filter(|own| !own.is_empty())
    else {
        if !sizes.homes(key).contains(&id) {
            return row(key, "not its key", 0, CellState::Missing);
        }
        return copies::no_copy(key, newest.iter().any(|version| version.value.is_some()));
    };
    let value = own.iter().any(|version| version.value.is_some()).then(|| values(own));
    let version = match (own.len(), &value) {
        (_, None) => "tombstone".to_owned(),
        (1, _) => stamps(own),
        _ => "siblings".to_owned(),
    };
    let colour = own.iter().map(|version| version.stamp.period()).max().unwrap_or(0);
    let is_superseded =
        own.iter().all(|version| !newest.iter().any(|it| it.stamp == version.stamp));
    let mut cell = copies::copy(key, value.as_deref(), &version, colour, is_superseded);
    if let Some(((home, _), _)) = hint.filter(|_| !disk.data.contains_key(key)) {
        (cell.note, cell.state) = (worded!("hint for {0}", home), CellState::Open);
    } else if !is_superseded && !has_all(own, &newest) {
        (cell.note, cell.state) = ("concurrent".to_owned(), CellState::Open);
    }
    cell
}

/// The round that an operation waits in; `None` once its client has the answer.
fn open<'a>(id: NodeId, operation: &'a Operation, sizes: &Sizes) -> Option<Round<'a>> {
    let (reads, answered_by): (bool, NodeSet) = match &operation.phase {
        Phase::Reading(replies) => (true, replies.iter().map(|(who, _)| *who).collect()),
        Phase::WritingBack { found, replies } => (
            true,
            replies.iter().filter(|(_, told)| has_all(told, found)).map(|(who, _)| *who).collect(),
        ),
        Phase::Writing { holders, is_answered: false, .. } => {
            (false, holders.iter().map(|(_, holder)| *holder).collect())
        }
        Phase::Writing { .. } | Phase::Repairing(_) => return None,
    };
    let (number, operation) = (operation.number, &operation.request.operation);
    let needed = if reads { sizes.r } else { sizes.w };
    Some(Round {
        coordinator: id,
        number,
        operation,
        reads,
        answered_by,
        needed,
        is_open: true,
        is_forgotten: false,
    })
}

/// The open rounds, then those that ended with an answer to the client, from the latest back.
fn rounds<'a>(seen: &Seen<'a>, sizes: &Sizes) -> Vec<Round<'a>> {
    let open_at = |step: &Seen<'a>, id| {
        let operations = step.node(id).map_or(&[][..], |node| &node.operations);
        operations.iter().rev().filter_map(move |operation| open(id, operation, sizes))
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
        // Without a wait, the coordinator's own copy was enough.
        let mut answered_by = waited.map_or(NodeSet::of(id), |round| round.answered_by);
        if let Some((from, _)) = after.received(id).filter(|_| waited.is_some()) {
            answered_by.insert(from);
        }
        let needed = if reads { sizes.r } else { sizes.w };
        rounds.push(Round {
            coordinator: id,
            number,
            operation,
            reads,
            answered_by,
            needed,
            is_open: false,
            is_forgotten: seen.has_crashed_since(id, &after),
        });
    }
    rounds
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(owner: &Owner<'_>, disk: &Disk, node: Option<&Node>) -> Card {
    let mut cells = Vec::new();
    let mut put = |index, key: &str, versions: &[Version], home: &str| {
        // Siblings stand side by side under one index.
        cells.extend(versions.iter().map(|version| LogCell {
            index,
            period: version.stamp.period(),
            text: worded!("{0}={1}{2}", key, values(std::slice::from_ref(version)), home),
            committed: false,
        }));
    };
    for (index, (key, versions)) in (1..).zip(&disk.data) {
        put(index, key, versions, "");
    }
    for (index, ((home, key), versions)) in (disk.data.len() as u64 + 1..).zip(&disk.hints) {
        put(index, key, versions, &format!("→{home}"));
    }
    let card = match node {
        None => Card::default(),
        Some(node) => match node.operations.first() {
            Some(open) => activity(open, &Sizes::of(owner.nodes, owner.settings)),
            None if !disk.hints.is_empty() => Card::of("stands in"),
            None => Card::of("keeps a copy"),
        },
    };
    card.with_data(cells)
}

fn activity(open: &Operation, sizes: &Sizes) -> Card {
    let (verb, heard, needed) = match &open.phase {
        Phase::Reading(replies) => ("reads", replies.len(), sizes.r),
        Phase::Repairing(replies) => ("repairs", replies.len(), sizes.n),
        Phase::WritingBack { replies, .. } => ("repairs", replies.len(), sizes.r),
        Phase::Writing { holders, .. } => ("writes", holders.len(), sizes.w),
    };
    Card::counting(worded!("{0} {1}", verb, open.request.operation.key()), heard as u32, needed)
}
