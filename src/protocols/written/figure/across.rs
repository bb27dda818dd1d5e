//! The parts that span nodes: the marks and arcs of rows, the order of a line, and a track.

use super::super::view;
use super::sources::{Call, Sources, field_at};
use super::tile;
use crate::model::figure::{Cell, CellState, Figure, Part, PartKind};
use crate::model::ids::NodeId;
use stdx::worded;

/// The nodes of a line. The first and the last have the words of `ends`; a lone one has both.
pub fn line(sources: &Sources<'_>, call: Call<'_>, at: NodeId, mut order: Vec<Cell>) -> Part {
    let ends = call.text("ends").and_then(|ends| sources.value(ends, at));
    let ends = ends.map(|ends| ends.first(2)).unwrap_or_default();
    for (end, place) in ends.iter().map(tile::described).zip([0, order.len().saturating_sub(1)]) {
        let Some(cell) = order.get_mut(place) else { break };
        for (words, more) in [(&mut cell.text, end.text), (&mut cell.note, end.note)] {
            words.push_str(if words.is_empty() || more.is_empty() { "" } else { " · " });
            words.push_str(&more);
        }
    }
    Part::new(PartKind::Order, "", 0, order)
}

/// The most steps of a track.
const STEPS_MAX: usize = 6;

/// The steps above the nodes.
pub fn track(sources: &Sources<'_>, at: NodeId) -> Option<Part> {
    let steps = sources.value(sources.calls("track").next()?.1, at)?.first(STEPS_MAX);
    let cells: Vec<Cell> = steps.iter().map(tile::described).collect();
    (!cells.is_empty()).then(|| Part::new(PartKind::Track, "", 0, cells))
}

/// For each node, arrows from the last entries of its log to those that they name.
pub fn arcs(sources: &Sources<'_>) -> Vec<Part> {
    let Some((call, source)) = sources.calls("arcs").next() else { return Vec::new() };
    let of_node = |id: NodeId| {
        let mut cells = Vec::new();
        if let Some(targets) = sources.value(source, id) {
            for place in targets.len().saturating_sub(tile::ENTRIES_MAX)..targets.len() {
                let target = targets.pair(place).and_then(|(_, target)| target.number());
                let target = target.filter(|it| *it < targets.len() as u64 && *it != place as u64);
                cells.extend(target.map(|it| Cell {
                    at: place as u64 + 1,
                    to: it + 1,
                    ..Cell::default()
                }));
            }
        }
        Part::new(PartKind::Arcs, call.text("name").unwrap_or(""), id.0.into(), cells)
    };
    sources.seen.ids().map(of_node).collect()
}

/// A copy of a committed entry is committed, whether or not its node has heard so.
fn settle_copies(figure: &mut Figure, witness: NodeId, committed: u64) {
    let is_log = |part: &&mut Part| part.kind == PartKind::Log;
    let log = figure.tiles[usize::from(witness.0)].parts.iter_mut().find(is_log);
    let originals = log.map(|log| log.cells.clone()).unwrap_or_default();
    for log in figure.tiles.iter_mut().flat_map(|tile| &mut tile.parts).filter(is_log) {
        for cell in log.cells.iter_mut().filter(|it| it.state == CellState::Open) {
            let settled = Cell { state: CellState::Settled, ..cell.clone() };
            if cell.to <= committed && originals.contains(&settled) {
                *cell = settled;
            }
        }
    }
}

/// The leader's mark, or else the furthest one. Where a mark was further before, that stands there too. If
/// the leader lacks entries up to there, its mark is red and its log shows the gap.
pub fn marks(
    sources: &Sources<'_>,
    name: &str,
    source: &str,
    leader: Option<NodeId>,
    figure: &mut Figure,
) {
    let seen = sources.seen;
    let length = |id| tile::log_source(sources).and_then(|(_, log)| sources.value(log, id));
    let length = |id| length(id).map_or(0, |log| log.len() as u64);
    let ids = seen.ids().filter(|id| leader.is_none_or(|leader| leader == *id));
    let now = ids.filter_map(|id| Some(sources.value(source, id)?.number()?.min(length(id))));
    let now = now.max().unwrap_or(0);
    let mut mark = Part::new(PartKind::Mark, &worded!("{0} {1}", name, now), now, Vec::new());
    let mut former = 0;
    if let Some(place) = sources.field(source) {
        for past in seen.backwards() {
            for id in past.ids() {
                former =
                    former.max(field_at(&past, id, place).and_then(|it| it.number()).unwrap_or(0));
            }
        }
    }
    if view::committed_field(sources.program) == Some(source) {
        let knows = |id: &NodeId| {
            sources.value(source, *id).and_then(|it| it.number()).is_some_and(|it| it >= now)
        };
        if let Some(witness) = leader.or_else(|| seen.ids().find(knows)) {
            settle_copies(figure, witness, now);
        }
        let legend = |side, text: &str| Cell::entry(side, text.to_owned(), 0, CellState::Open);
        mark.cells = match former > now {
            true => vec![legend(1, "dashed: not known to be committed")],
            false => vec![legend(0, "← committed"), legend(1, "not committed →")],
        };
    }
    // A number far beyond all logs is no index.
    let Some(leader) = leader.filter(|_| (now + 1..=now + 16).contains(&former)) else {
        return figure.parts.push(mark);
    };
    let parts = &mut figure.tiles[usize::from(leader.0)].parts;
    let mut log = parts.iter_mut().find(|part| part.kind == PartKind::Log);
    let field = tile::log_source(sources).and_then(|(_, log)| sources.field(log));
    let longest = field.map(|place| {
        let lengths =
            seen.backwards().filter_map(|past| Some(field_at(&past, leader, place)?.len()));
        lengths.max().unwrap_or(0) as u64
    });
    for index in length(leader) + 1..=former {
        mark.state = CellState::Bad;
        if let Some(log) = log.as_mut().filter(|log| log.cells.iter().all(|cell| cell.at != index))
        {
            let text =
                if longest.is_some_and(|it| it < index) { "never had it" } else { "missing" };
            log.cells.push(Cell::entry(index, text.to_owned(), 0, CellState::Missing));
        }
    }
    // A new leader that has the entries only lags in knowing: nothing was undone.
    let knows = |id: &NodeId| sources.value(source, *id).and_then(|it| it.number()) == Some(former);
    let words =
        match seen.ids().find(knows).filter(|id| mark.state != CellState::Bad && *id != leader) {
            Some(id) => {
                mark.name = worded!("{0} {1} at {2}", name, now, leader);
                worded!("{0} at {1}", former, id)
            }
            None => worded!("was {0}", former),
        };
    let was = Part::new(PartKind::Mark, &words, former, Vec::new());
    figure.parts.extend([mark, Part { state: CellState::Open, ..was }]);
}
