//! ABD's figure: the two rounds of the latest operation, the registers with their tags, and the quorums.

use super::rules::{self, Quorum};
use super::{Abd, Phase};
use crate::model::figure::{Cell, CellState, Figure, Part};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::lanes::{LaneAdditions, LaneMark, LaneMarkKind};
use crate::model::operation::Text;
use crate::protocol::observation::Observation;
use crate::protocols::copies::{self, Round};
use crate::protocols::parts;
use stdx::worded;

type Seen<'a> = Observation<'a, Abd>;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let size = seen.keys().max(1);
    let mut on_disks = seen.ids().flat_map(|id| seen.disk(id).registers.keys());
    let keys = copies::shown_keys(seen.history(), &mut on_disks, size);
    let (rounds, mut figure) = (rounds(seen), Figure::default());
    for id in seen.ids() {
        let rows = keys.iter().map(|key| copy(seen, id, key)).collect();
        figure.tiles.push(copies::replica(id, "replica", parts::table(size, rows), &rounds));
    }
    figure.parts.push(steps(seen, rounds.first()));
    copies::add_quorums(&mut figure, &rounds, seen.node_count().into());
    figure
}

/// On a node's lane: the round that it coordinates, and each value that it stores.
pub fn lane_additions(seen: &Seen<'_>) -> LaneAdditions {
    let round = |seen: &Seen<'_>, id| match open(seen, id).first() {
        None => Cell::new(String::new(), 0, CellState::Missing),
        Some(round) => {
            let stores = if round.operation.is_read() { "write back" } else { "store" };
            let (name, colour) = if round.reads { ("query", 4) } else { (stores, 3) };
            Cell {
                at: round.number.into(),
                ..Cell::new(name.to_owned(), colour, CellState::Settled)
            }
        }
    };
    let (before, mut marks) = (seen.before(), Vec::new());
    for id in seen.ids() {
        let now = round(seen, id);
        if before.as_ref().map_or(now.state != CellState::Missing, |it| round(it, id) != now) {
            marks.push(LaneMark::new(LaneMarkKind::Span, id.0, 0, now));
        }
        let held = |key: &Text| Some(before.as_ref()?.disk(id).registers.get(key)?.tag);
        if let Some((key, own)) =
            seen.disk(id).registers.iter().find(|(key, own)| held(key) != Some(own.tag))
        {
            let cell =
                Cell::new(format!("{key} = {}", own.value), own.tag.counter, CellState::Settled);
            let note = worded!("tag {0}", own.tag);
            marks.push(LaneMark::new(LaneMarkKind::Stamp, id.0, 0, Cell { note, ..cell }));
        }
    }
    LaneAdditions { marks, phases: Vec::new() }
}

fn copy(seen: &Seen<'_>, id: NodeId, key: &Text) -> Cell {
    let compared = |other| Some(seen.disk(other).registers.get(key)?.tag.compared(seen.rules(id)));
    let highest = seen.ids().filter_map(compared).max();
    let Some(own) = seen.disk(id).registers.get(key) else {
        return copies::no_copy(key, highest.is_some());
    };
    let tag = worded!("tag {0}", own.tag);
    copies::copy(key, Some(&own.value), &tag, own.tag.counter, compared(id) < highest)
}

/// The answers that a node needs in a query, or in a store.
fn needed(seen: &Seen<'_>, id: NodeId, reads: bool) -> u32 {
    let (query, store) = Quorum::of(seen.node_count(), seen.settings());
    if reads { query } else { store }.size(seen.rules(id))
}

fn open<'a>(seen: &Seen<'a>, id: NodeId) -> Vec<Round<'a>> {
    let mut rounds = Vec::new();
    for open in seen.node(id).map_or(&[][..], |node| &node.operations).iter().rev() {
        let reads = matches!(open.phase, Phase::Query { .. });
        let (number, operation, answered_by) = (open.number, &open.request.operation, open.heard);
        let needed = needed(seen, id, reads);
        rounds.push(Round {
            coordinator: id,
            number,
            operation,
            reads,
            answered_by,
            needed,
            is_open: true,
        });
    }
    rounds
}

/// The open rounds, then those that have ended, from the latest back.
fn rounds<'a>(seen: &Seen<'a>) -> Vec<Round<'a>> {
    let mut rounds: Vec<Round<'a>> = seen.ids().flat_map(|id| open(seen, id)).collect();
    for (before, after, id) in seen.changes() {
        let Some((earlier, node)) = before.node(id).zip(after.node(id)) else { continue };
        let (waited, waiting) = (open(&before, id), open(&after, id));
        let is_among = |all: &[Round<'_>], number, reads| {
            all.iter().any(|round| (round.number, round.reads) == (number, reads))
        };
        // A store that needs nobody else ends in the step in which it begins.
        if let Some(answer) = &node.answered
            && earlier.answered.as_ref().is_none_or(|earlier| earlier.number != answer.number)
            && !is_among(&waited, answer.number, false)
        {
            let (number, operation) = (answer.number, &answer.request.operation);
            let writes_back =
                answer.version.is_some() && after.rules(id).contains(rules::READ_WRITE_BACK);
            let reads = operation.is_read() && !writes_back;
            if !is_among(&waited, number, reads) {
                let (answered_by, needed) = (NodeSet::of(id), needed(&after, id, reads));
                rounds.push(Round {
                    coordinator: id,
                    number,
                    operation,
                    reads,
                    answered_by,
                    needed,
                    is_open: false,
                });
            }
        }
        for mut round in waited.into_iter().filter(|it| !is_among(&waiting, it.number, it.reads)) {
            if let Some((from, _)) = after.received(id) {
                round.answered_by.insert(from);
            }
            rounds.push(Round { is_open: false, ..round });
        }
    }
    rounds
}

/// How far the operation of the latest round has come.
fn steps(seen: &Seen<'_>, round: Option<&Round<'_>>) -> Part {
    let is_read = round.is_some_and(|round| round.operation.is_read());
    let steps = [
        ("round 1: query", "find the highest tag"),
        if is_read {
            ("round 2: write back", "store what was found")
        } else {
            ("round 2: store", "with a higher tag")
        },
        ("answer", "tell the client"),
    ];
    let Some(round) = round else { return parts::banner(&steps, 0, CellState::Missing) };
    let id = round.coordinator;
    let answered = seen.latest(|past| past.node(id)).and_then(|(node, _)| node.answered.as_ref());
    let is_answered = !round.reads || answered.is_some_and(|answer| answer.number == round.number);
    let mut banner = match (round.is_open, is_answered) {
        (true, _) => parts::banner(&steps, (!round.reads).into(), CellState::Now),
        (false, true) => parts::banner(&steps, steps.len(), CellState::Now),
        (false, false) => parts::banner(&steps, 1, CellState::Bad),
    };
    let has_one_writer = seen.settings()[usize::from(rules::WRITERS)] == rules::WRITERS_SINGLE;
    let queries =
        is_read || (!has_one_writer && seen.rules(id).contains(rules::WRITE_QUERIES_FIRST));
    let is_skipped = [!queries && !round.reads, !round.is_open && round.reads && is_answered];
    for (cell, _) in banner.cells.iter_mut().zip(is_skipped).filter(|(_, is_skipped)| *is_skipped) {
        (cell.note, cell.state) = ("skipped".to_owned(), CellState::Missing);
    }
    banner.name = format!("{id}: {}", round.operation);
    banner
}
