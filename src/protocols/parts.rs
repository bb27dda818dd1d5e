//! Short ways to write the tiles and parts that several protocols' figures have.

use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Chip, Entry, Group, KindStyle, Part, Picture, Row, Step, StepState,
    Table, TableStyle, Tally, Tile, Track, shorter,
};
use stdx::Say;

/// The most cells of a log.
pub const LOG_CELLS_MAX: u64 = 24;

/// The last `count` entries of a log, without the indexes for which `entry` gives `None`.
pub fn last_entries(length: u64, count: u64, entry: &dyn Fn(u64) -> Option<Entry>) -> Vec<Entry> {
    (length.saturating_sub(count) + 1..=length).filter_map(entry).collect()
}

/// A figure in these tiers, without tiles yet.
pub fn tiers(names: &[&str], routes: &[[u16; 2]]) -> Picture {
    let style = |&[sender, receiver]: &[u16; 2]| KindStyle {
        sender_tier: Some(sender),
        receiver_tier: Some(receiver),
        ..KindStyle::default()
    };
    Picture {
        arrangement: Arrangement::Tiers,
        tiers: names.iter().map(Say::said).collect(),
        kinds: routes.iter().map(style).collect(),
        ..Picture::default()
    }
}

/// A tile without a chip.
pub fn tile(node: NodeId, tier: u16, status: impl Say, parts: Vec<Part>) -> Tile {
    Tile { tier, activity: Some(status.said()), chip: Chip::None, ..Tile::of(node, parts) }
}

/// A row of a table.
pub fn row(text: impl Say, note: impl Say, colour: u64, state: CellState) -> Row {
    Row { text: text.said(), note: note.said(), colour, state, ..Row::default() }
}

/// A table with space for so many rows.
pub fn table(capacity: u64, rows: Vec<Row>) -> Part {
    styled_table(TableStyle::Remarks, capacity, rows)
}

/// A table whose rows are named, and have their values in their notes.
pub fn fields(rows: Vec<Row>) -> Part {
    styled_table(TableStyle::Values, rows.len() as u64, rows)
}

/// A table in any style.
pub fn styled_table(style: TableStyle, capacity: u64, mut rows: Vec<Row>) -> Part {
    rows.iter_mut().for_each(shorter::shorten_row);
    Table { capacity, style, rows, ..Table::default() }.into()
}

/// The line of a tally while nothing is counted.
pub fn no_tally() -> Part {
    Tally::default().into()
}

/// A step of a track.
pub fn step(text: impl Say, note: impl Say, state: StepState) -> Step {
    Step { text: text.said(), note: note.said(), state, ..Step::default() }
}

/// A track of steps without notes.
pub fn track(steps: &[(impl Say, StepState)]) -> Part {
    track_of(steps.iter().map(|(text, state)| step(text, "", *state)).collect())
}

/// A track of any steps.
pub fn track_of(steps: Vec<Step>) -> Part {
    Track { steps, ..Track::default() }.into()
}

/// A group that has its note once it is a quorum.
pub fn quorum(name: impl Say, nodes: NodeSet, needed: u32, note: impl Say) -> Group {
    let is_open = nodes.len() < needed;
    let note = if is_open { "not a quorum yet".into() } else { note.said() };
    Group { is_open, note, ..Group::new(name, nodes) }
}
