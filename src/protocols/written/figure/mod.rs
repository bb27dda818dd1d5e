//! The figure of a written protocol: what `show(…)` asks for, or else its log and a table of its fields.
//! A value of the wrong type, or a function that fails, shows less and does no harm.

mod datum;
pub(super) mod label;
mod panel;
mod sources;
#[cfg(test)]
mod tests;
mod tile;

use crate::model::figure::{Arrangement, Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::NodeId;
use sources::{Call, Seen, Sources, field_at};
use stdx::meter::Meter;
use stdx::worded;

/// The work of all functions of one figure. A frame must not wait for them.
const WORK_MAX: u64 = 400_000;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let Some(code) = super::code_of(seen.disk(NodeId(0))) else { return Figure::default() };
    let _meter = Meter::start(WORK_MAX);
    let sources = &Sources::new(seen, &code.program);
    let (call, word) = sources.calls("arrange").next().unwrap_or((Call::default(), "circle"));
    let apart = seen.ids().find(|id| call.number("apart") == Some(id.0.into()));
    let arrangement = match word {
        "rows" => Arrangement::Rows,
        "tiers" => Arrangement::Tiers,
        "line" => Arrangement::Line,
        _ => Arrangement::Circle,
    };
    let mut figure = Figure { arrangement, tiers: vec![String::new(); 2], ..Figure::default() };
    for id in seen.ids() {
        figure.tiles.push(tile(sources, id, word, apart == Some(id)));
    }
    // Of what nodes may disagree about, the figure shows the opinion that counts.
    let leader = sources.leader();
    let authority = apart.or(leader).unwrap_or(NodeId(0));
    let order = match call.text("order") {
        Some(source) => members(sources, source, authority),
        None => seen.ids().filter(|id| Some(*id) != apart).map(member).collect(),
    };
    let mut panel = Vec::new();
    match word {
        "line" => figure.parts.push(Part::new(PartKind::Order, "", 0, order)),
        "ring" => panel.extend(panel::ring(sources, call, authority, &order).into_iter().flatten()),
        "circle" => {
            let matrix = sources.calls("matrix").next();
            panel.extend(matrix.map(|(call, source)| panel::matrix(sources, call, source)));
        }
        _ => {}
    }
    if !panel.is_empty() {
        (figure.arrangement, figure.parts) = (Arrangement::Panel, panel);
    }
    for (call, source) in sources.calls("group") {
        let cells = members(sources, source, authority);
        figure.parts.push(Part::new(
            PartKind::Group,
            call.text("name").unwrap_or(source),
            0,
            cells,
        ));
    }
    for (call, source) in sources.calls("mark") {
        marks(sources, call.text("name").unwrap_or(source), source, leader, &mut figure.parts);
    }
    figure
}

fn tile(sources: &Sources<'_>, id: NodeId, arrangement: &str, is_apart: bool) -> Tile {
    let is_row = arrangement == "rows";
    let log = tile::log(sources, id).filter(|_| !(is_row && is_apart));
    let table = if is_row { None } else { tile::table(sources, id) };
    // A table that shows the log's content makes the usual log needless.
    let has_log =
        is_row || sources.calls("log").next().is_some() || sources.calls("table").next().is_none();
    let parts = [table, log.filter(|_| has_log), tile::tally(sources, id)];
    let mut tile = Tile::of(id, parts.into_iter().flatten().collect());
    tile.tier = (!is_apart).into();
    let role = sources.calls("role").find(|(_, source)| sources.field(source).is_none());
    tile.status = role.and_then(|(_, source)| Some(sources.value(source, id)?.words(false)));
    if sources.seen.disk(id).is_liar {
        // Its fields mean nothing. Its parts keep their room.
        for part in &mut tile.parts {
            part.cells.clear();
            part.size *= u64::from(part.kind == PartKind::Table);
        }
        (tile.status, tile.chip) = (Some("Byzantine".to_owned()), Some(String::new()));
    }
    tile
}

fn member(id: NodeId) -> Cell {
    Cell { at: id.0.into(), ..Cell::default() }
}

/// The nodes that a field or function names at a node.
fn members(sources: &Sources<'_>, source: &str, id: NodeId) -> Vec<Cell> {
    let nodes = sources.value(source, id).map(|nodes| nodes.nodes(sources.count()));
    nodes.into_iter().flatten().map(member).collect()
}

/// The leader's mark, or else the furthest one. Where a mark was further before, that stands there too.
fn marks(
    sources: &Sources<'_>,
    name: &str,
    source: &str,
    leader: Option<NodeId>,
    to: &mut Vec<Part>,
) {
    let seen = sources.seen;
    let length = |id| tile::log_source(sources).and_then(|(_, log)| sources.value(log, id));
    let length = |id| length(id).map_or(0, |log| log.len() as u64);
    let ids = seen.ids().filter(|id| leader.is_none_or(|leader| leader == *id));
    let now = ids.filter_map(|id| Some(sources.value(source, id)?.number()?.min(length(id))));
    let now = now.max().unwrap_or(0);
    to.push(Part::new(PartKind::Mark, &format!("{name} {now}"), now, Vec::new()));
    let (Some(place), Some(leader)) = (sources.field(source), leader) else { return };
    let mut former = 0;
    for past in seen.backwards() {
        for id in past.ids() {
            former = former.max(field_at(&past, id, place).and_then(|it| it.number()).unwrap_or(0));
        }
    }
    // A number far beyond all logs is no index.
    if (now + 1..=now + 16).contains(&former) {
        let mut mark = Part::new(PartKind::Mark, &worded!("was {0}", former), former, Vec::new());
        mark.state = if length(leader) < former { CellState::Bad } else { CellState::Open };
        to.push(mark);
    }
}
