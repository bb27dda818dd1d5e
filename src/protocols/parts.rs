//! Short ways to write the tiles and parts that several protocols' figures have.

use crate::model::figure::{Arrangement, Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{NodeId, NodeSet};

/// The most cells of a log.
pub const LOG_CELLS_MAX: u64 = 24;

/// A figure in these tiers, without tiles yet.
pub fn tiers(names: &[&str], routes: &[[u16; 2]]) -> Figure {
    Figure {
        arrangement: Arrangement::Tiers,
        tiers: names.iter().map(|name| (*name).to_owned()).collect(),
        routes: routes.iter().map(|route| route.to_vec()).collect(),
        ..Figure::default()
    }
}

/// A tile without a chip.
pub fn tile(node: NodeId, tier: u16, status: &str, parts: Vec<Part>) -> Tile {
    let (status, chip) = (Some(status.to_owned()), Some(String::new()));
    Tile { tier, status, chip, ..Tile::of(node, parts) }
}

/// A row of a table, or a step of a wide track.
pub fn row(text: &str, note: &str, colour: u64, state: CellState) -> Cell {
    Cell { note: note.to_owned(), ..Cell::new(text.to_owned(), colour, state) }
}

/// A table with room for so many rows.
pub fn table(size: u64, rows: Vec<Cell>) -> Part {
    Part::new(PartKind::Table, "", size, rows)
}

/// A table whose rows are named, and have their values in their notes.
pub fn fields(rows: Vec<Cell>) -> Part {
    Part { state: CellState::Now, ..table(rows.len() as u64, rows) }
}

/// A table whose cells stand side by side, each above its note.
pub fn side_by_side(cells: Vec<Cell>) -> Part {
    Part { state: CellState::Open, ..table(2, cells) }
}

/// Those who have answered, of so many that are needed.
pub fn tally(name: &str, needed: u32, nodes: NodeSet) -> Part {
    Part::of_nodes(PartKind::Tally, name, needed.into(), nodes)
}

/// A tally or a group in the colour of a period.
pub fn coloured(mut part: Part, colour: u64) -> Part {
    for member in &mut part.cells {
        member.colour = colour;
    }
    part
}

/// The line of a tally while nothing is counted.
pub fn no_tally() -> Part {
    tally("", 0, NodeSet::default())
}

/// A track of short steps.
pub fn track(steps: &[(&str, CellState)]) -> Part {
    let cells = steps.iter().map(|(text, state)| row(text, "", 0, *state)).collect();
    Part::new(PartKind::Track, "", 0, cells)
}

/// A wide track of steps with notes. It is done before the step `present`, which has the given state.
pub fn banner(steps: &[(&str, &str)], present: usize, state: CellState) -> Part {
    let cell = |(place, (text, note)): (usize, &(&str, &str))| match place.cmp(&present) {
        std::cmp::Ordering::Less => row(text, note, 0, CellState::Settled),
        std::cmp::Ordering::Equal => row(text, note, 0, state),
        std::cmp::Ordering::Greater => row(text, note, 0, CellState::Missing),
    };
    Part::new(PartKind::Track, "", 0, steps.iter().enumerate().map(cell).collect())
}

/// A group at a tier or an index, which says whether it is a quorum.
pub fn quorum(name: &str, at: u64, nodes: NodeSet, needed: u32, note: &str) -> Part {
    let mut group = Part::of_nodes(PartKind::Group, name, at, nodes);
    if nodes.len() < needed {
        group.state = CellState::Open;
    }
    group.note.push_str(if nodes.len() < needed { "not a quorum yet" } else { note });
    group
}
