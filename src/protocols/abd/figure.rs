//! ABD's figure: lanes with the two rounds of each operation, and cards with the registers and their tags.

use super::rules::{self, Quorum};
use super::state::{Disk, Node};
use super::{Abd, Phase};
use crate::model::card::Card;
use crate::model::figure::{Cell, CellState};
use crate::model::ids::{NodeId, NodeSet, RuleSet};
use crate::model::initial_data::Owner;
use crate::model::lanes::{LaneAdditions, LaneMark, LaneMarkKind};
use crate::model::operation::Text;
use crate::model::picture::{Arrangement, Picture, Row};
use crate::model::view::LogCell;
use crate::protocol::observation::Observation;
use crate::protocols::copies::{self, Round};
use crate::protocols::parts;
use stdx::worded;

type Seen<'a> = Observation<'a, Abd>;

pub fn figure(seen: &Seen<'_>) -> Picture {
    let size = seen.keys().max(1);
    let mut on_disks = seen.ids().flat_map(|id| seen.disk(id).registers.keys());
    let keys = copies::shown_keys(seen.history(), &mut on_disks, size);
    let keys: Vec<_> = keys.iter().map(|key| (key, latest(seen, key))).collect();
    let (rounds, mut figure) = (rounds(seen), Picture::new(Arrangement::Lanes));
    for id in seen.ids() {
        let rows = keys.iter().map(|(key, latest)| copy(seen, id, key, *latest)).collect();
        figure.tiles.push(copies::replica(id, "replica", parts::table(size, rows), &rounds));
    }
    for id in in_both_quorums(&rounds).unwrap_or_default().iter() {
        let tile = &mut figure.tiles[id.index()];
        (tile.activity, tile.colour) = (Some("in both quorums".to_owned()), 3);
    }
    figure.summary = match keys.iter().find(|(_, nodes)| !nodes.is_empty()) {
        Some((key, nodes)) => {
            worded!("{0} of {1} replicas hold the latest {2}.", nodes.len(), seen.node_count(), key)
        }
        None => "No replica holds a value.".to_owned(),
    };
    figure
}

/// The replicas that hold a key with its highest tag.
fn latest(seen: &Seen<'_>, key: &Text) -> NodeSet {
    let tag = |id| Some(seen.disk(id).registers.get(key)?.tag.compared(seen.rules(id)));
    let highest = seen.ids().filter_map(tag).max();
    seen.ids().filter(|id| highest.is_some() && tag(*id) == highest).collect()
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
            let numbers = match &open(seen, id)[..] {
                [only] => vec![only.needed.into()],
                _ => Vec::new(),
            };
            marks.push(LaneMark { numbers, ..LaneMark::new(LaneMarkKind::Span, id.0, 0, now) });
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
    LaneAdditions { marks, ..LaneAdditions::default() }
}

/// While no write has followed the latest read: those of its query's quorum that were also in the quorum
/// which stored the last write of its key.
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

fn copy(seen: &Seen<'_>, id: NodeId, key: &Text, latest: NodeSet) -> Row {
    let Some(own) = seen.disk(id).registers.get(key) else {
        return copies::no_copy(key, !latest.is_empty());
    };
    let tag = worded!("tag {0}", own.tag);
    copies::copy(key, Some(&own.value), &tag, own.tag.counter, !latest.contains(id))
}

/// The answers that a node needs in a query, or in a store.
fn needed(seen: &Seen<'_>, id: NodeId, reads: bool) -> u32 {
    quorum(seen.node_count(), seen.settings(), reads).size(seen.rules(id))
}

fn quorum(nodes: u16, settings: &[u32], reads: bool) -> Quorum {
    let (query, store) = Quorum::of(nodes, settings);
    if reads { query } else { store }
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
            is_forgotten: false,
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
                    is_forgotten: seen.has_crashed_since(id, &after),
                });
            }
        }
        for mut round in waited.into_iter().filter(|it| !is_among(&waiting, it.number, it.reads)) {
            if let Some((from, _)) = after.received(id) {
                round.answered_by.insert(from);
            }
            rounds.push(Round {
                is_open: false,
                is_forgotten: seen.has_crashed_since(id, &after),
                ..round
            });
        }
    }
    rounds
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(owner: &Owner<'_>, disk: &Disk, node: Option<&Node>) -> Card {
    let registers = (1..).zip(&disk.registers).map(|(index, (key, version))| LogCell {
        index,
        period: version.tag.counter,
        text: format!("{key}={}", version.value),
        committed: false,
    });
    let card = match node.map(|node| node.operations.first()) {
        None => Card::default(),
        Some(None) => Card::of("keeps a copy"),
        Some(Some(open)) => {
            let verb = if open.request.operation.is_read() { "reads" } else { "writes" };
            let activity = worded!("{0} {1}", verb, open.request.operation.key());
            let reads = matches!(open.phase, Phase::Query { .. });
            // A card is not told which rules are off.
            let needed = quorum(owner.nodes, owner.settings, reads).size(RuleSet(!0));
            Card::counting(activity, open.heard.len(), needed)
        }
    };
    card.with_data(registers.collect())
}
