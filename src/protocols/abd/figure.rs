//! ABD's figure: lanes with the two rounds of each operation, and cards with the registers and their tags.

use super::rules::{self, Quorum};
use super::{Abd, Phase};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::lanes::{LaneAdditions, LaneMark, LaneMarkKind};
use crate::model::operation::Text;
use crate::model::picture::{Arrangement, Cell, CellState, NodePicture, Picture, StoredValue};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::copies::{self, Round};
use crate::protocols::parts;
use stdx::{Phrase, phrase};

type Seen<'a> = Observation<'a, Abd>;

pub fn node_picture(local: &LocalState<'_, Abd>) -> NodePicture {
    let mut picture = match open(local).last() {
        None => NodePicture::new("replica", local.node.map_or("", |_| "keeps a copy")),
        Some(round) => {
            let verb = if round.operation.is_read() { "reads" } else { "writes" };
            NodePicture::new("replica", Phrase::field(&verb, &round.operation.key()))
                .with_tally(round.tally())
        }
    };
    for (index, (key, version)) in (1..).zip(&local.disk.registers) {
        let value = StoredValue::new(index, key, &version.value, version.tag.counter);
        picture.values.push(StoredValue { note: phrase!("tag {0}", version.tag), ..value });
    }
    picture
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let size = seen.keys().max(1);
    let mut on_disks = seen.ids().flat_map(|id| seen.disk(id).registers.keys());
    let keys = copies::shown_keys(seen.history(), &mut on_disks, size);
    let keys: Vec<_> = keys.iter().map(|key| (key, latest(seen, key))).collect();
    let (rounds, mut figure) = (rounds(seen), Picture::new(Arrangement::Lanes));
    for id in seen.ids() {
        let own = node_picture(&seen.local(id));
        let row = |(key, latest): &(&&Text, NodeSet)| match own.value(key) {
            Some(value) => copies::copy(value, !latest.contains(id)),
            None => copies::no_copy(key, !latest.is_empty()),
        };
        let rows = keys.iter().map(row).collect();
        figure.tiles.push(copies::replica(id, &own.status, parts::table(size, rows), &rounds));
    }
    for id in in_both_quorums(&rounds).unwrap_or_default().iter() {
        let tile = &mut figure.tiles[id.index()];
        (tile.activity, tile.colour) = (Some("in both quorums".into()), 3);
    }
    figure.summary = match keys.iter().find(|(_, nodes)| !nodes.is_empty()) {
        Some((key, nodes)) => {
            phrase!(
                "{0} of {1|replica holds|replicas hold} the latest {2}.",
                nodes.len(),
                seen.node_count(),
                key
            )
        }
        None => "No replica holds a value.".into(),
    };
    figure
}

/// The replicas that hold a key with its highest tag.
fn latest(seen: &Seen<'_>, key: &Text) -> NodeSet {
    let tag = |id| Some(seen.disk(id).registers.get(key)?.tag.compared(seen.rules(id)));
    let highest = seen.ids().filter_map(tag).max();
    seen.ids().filter(|id| highest.is_some() && tag(*id) == highest).collect()
}

/// The timeline marks (a bar and a count of replies) of each round that a node coordinates. Each operation
/// has its own slot.
fn round_marks(seen: &Seen<'_>, id: NodeId) -> Vec<LaneMark> {
    let mut marks = Vec::new();
    for round in open(&seen.local(id)) {
        let stores = if round.operation.is_read() { "write back" } else { "store" };
        let (name, colour) = if round.reads { ("query", 4) } else { (stores, 3) };
        let mark = |kind, cell, numbers| LaneMark {
            numbers,
            ..LaneMark::new(kind, id.0, round.number.into(), cell)
        };
        let bar = Cell::new(name.into(), colour, CellState::Settled);
        marks.push(mark(LaneMarkKind::Span, bar, vec![round.needed.into()]));
        let tally = Cell { to: round.needed.into(), ..Cell::default() };
        let voters = round.answered_by.iter().map(|it| it.0.into()).collect();
        marks.push(mark(LaneMarkKind::Tally, tally, voters));
    }
    marks
}

/// The marks added to the nodes' timeline lanes: the rounds that a node coordinates, and each value that it
/// stores.
pub fn lane_additions(seen: &Seen<'_>) -> LaneAdditions {
    let (before, mut marks) = (seen.before(), Vec::new());
    for id in seen.ids() {
        let now = round_marks(seen, id);
        let earlier = before.as_ref().map(|it| round_marks(it, id)).unwrap_or_default();
        for bar in earlier.iter().filter(|it| it.kind == LaneMarkKind::Span) {
            if now.iter().all(|it| it.slot != bar.slot) {
                let end = Cell::new(Phrase::default(), 0, CellState::Missing);
                marks.push(LaneMark::new(LaneMarkKind::Span, id.0, bar.slot, end));
            }
        }
        marks.extend(now.into_iter().filter(|it| !earlier.contains(it)));
        let held = |key: &Text| Some(before.as_ref()?.disk(id).registers.get(key)?.tag);
        if let Some((key, own)) =
            seen.disk(id).registers.iter().find(|(key, own)| held(key) != Some(own.tag))
        {
            let cell = Cell::new(
                format!("{key} = {}", own.value).into(),
                own.tag.counter,
                CellState::Settled,
            );
            let note = phrase!("tag {0}", own.tag);
            marks.push(LaneMark::new(LaneMarkKind::Stamp, id.0, 0, Cell { note, ..cell }));
        }
    }
    LaneAdditions { marks, ..LaneAdditions::default() }
}

/// The nodes that were both in the query quorum of the latest read and in the quorum that stored the last
/// write of its key. `None` once a write has followed that read.
fn in_both_quorums(rounds: &[Round<'_>]) -> Option<NodeSet> {
    let mut reads = rounds.iter().take_while(|it| it.operation.is_read());
    let read = reads.find(|it| it.reads).filter(|it| !it.is_open)?;
    let write = rounds.iter().find(|it| {
        !it.is_open
            && !it.reads
            && !it.operation.is_read()
            && it.operation.key() == read.operation.key()
    })?;
    Some(read.answered_by.intersection(write.answered_by))
}

/// The number of replies that a node needs in a query phase (if `reads`) or in a store phase.
fn needed(local: &LocalState<'_, Abd>, reads: bool) -> u32 {
    let (query, store) = Quorum::of(local.owner.nodes, local.owner.settings);
    if reads { query } else { store }.size(local.rules)
}

/// The rounds that a node coordinates, the latest first.
fn open<'a>(local: &LocalState<'a, Abd>) -> Vec<Round<'a>> {
    let mut rounds = Vec::new();
    for open in local.node.map_or(&[][..], |node| &node.operations).iter().rev() {
        let (operation, reads) =
            (&open.request.operation, matches!(open.phase, Phase::Query { .. }));
        let round =
            Round::new(local.owner.node, open.number, operation, reads, needed(local, reads));
        rounds.push(Round { answered_by: open.heard, ..round });
    }
    rounds
}

/// The rounds in progress, followed by those that have ended, latest first.
fn rounds<'a>(seen: &Seen<'a>) -> Vec<Round<'a>> {
    let mut rounds: Vec<Round<'a>> = seen.ids().flat_map(|id| open(&seen.local(id))).collect();
    for (before, after, id) in seen.changes() {
        let Some((earlier, node)) = before.node(id).zip(after.node(id)) else { continue };
        let (waited, waiting) = (open(&before.local(id)), open(&after.local(id)));
        let is_among = |all: &[Round<'_>], number, reads| {
            all.iter().any(|round| (round.number, round.reads) == (number, reads))
        };
        // A store phase that needs no other node's reply ends in the step in which it begins.
        if let Some(answer) = &node.answered
            && earlier.answered.as_ref().is_none_or(|earlier| earlier.number != answer.number)
            && !is_among(&waited, answer.number, false)
        {
            let (number, operation) = (answer.number, &answer.request.operation);
            let writes_back =
                answer.version.is_some() && after.rules(id).contains(rules::READ_WRITE_BACK);
            let reads = operation.is_read() && !writes_back;
            if !is_among(&waited, number, reads) {
                let round =
                    Round::new(id, number, operation, reads, needed(&after.local(id), reads));
                rounds.push(round.ended(Some(id), seen.has_crashed_since(id, &after)));
            }
        }
        for round in waited.into_iter().filter(|it| !is_among(&waiting, it.number, it.reads)) {
            let sender = after.received(id).map(|(from, _)| from);
            rounds.push(round.ended(sender, seen.has_crashed_since(id, &after)));
        }
    }
    rounds
}
