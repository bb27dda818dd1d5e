//! Shorthand constructors for the tiles and parts that several protocols' figures use.

use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Chip, Entry, Group, KindStyle, Part, Picture, Row, Step, StepState,
    Table, TableStyle, Tally, Tile, Track, shorter,
};
use stdx::Say;

/// The maximum number of log cells that a figure shows.
pub const LOG_CELLS_MAX: u64 = 24;

/// The last `count` entries of a log, without the indexes for which `entry` gives `None`.
pub fn last_entries(length: u64, count: u64, entry: &dyn Fn(u64) -> Option<Entry>) -> Vec<Entry> {
    (length.saturating_sub(count) + 1..=length).filter_map(entry).collect()
}

/// An empty figure with these named tiers (rows of tiles).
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

/// A node's tile without a chip (a small coloured label).
pub fn tile(node: NodeId, tier: u16, status: impl Say, parts: Vec<Part>) -> Tile {
    Tile { tier, activity: Some(status.said()), chip: Chip::None, ..Tile::of(node, parts) }
}

/// A row of a table.
pub fn row(text: impl Say, note: impl Say, colour: u64, state: CellState) -> Row {
    Row { text: text.said(), note: note.said(), colour, state, ..Row::default() }
}

/// A table with space for `capacity` rows.
pub fn table(capacity: u64, rows: Vec<Row>) -> Part {
    styled_table(TableStyle::Remarks, capacity, rows)
}

/// A table of name-value pairs: each row's text is the name, and its note is the value.
pub fn fields(rows: Vec<Row>) -> Part {
    styled_table(TableStyle::Values, rows.len() as u64, rows)
}

/// A table in any style.
pub fn styled_table(style: TableStyle, capacity: u64, mut rows: Vec<Row>) -> Part {
    rows.iter_mut().for_each(shorter::shorten_row);
    Table { capacity, style, rows, ..Table::default() }.into()
}

/// A placeholder for the line of a tally (a counter of replies), for when nothing is being counted.
pub fn no_tally() -> Part {
    Tally::default().into()
}

/// One step of a progress track.
pub fn step(text: impl Say, note: impl Say, state: StepState) -> Step {
    Step { text: text.said(), note: note.said(), state, ..Step::default() }
}

/// A progress track whose steps have no notes.
pub fn track(steps: &[(impl Say, StepState)]) -> Part {
    track_of(steps.iter().map(|(text, state)| step(text, "", *state)).collect())
}

/// A progress track with the given steps.
pub fn track_of(steps: Vec<Step>) -> Part {
    Track { steps, ..Track::default() }.into()
}

/// A named group of nodes, which shows `note` once it has the `needed` number of members.
pub fn quorum(name: impl Say, nodes: NodeSet, needed: u32, note: impl Say) -> Group {
    let is_open = nodes.len() < needed;
    let note = if is_open { "not a quorum yet".into() } else { note.said() };
    Group { is_open, note, ..Group::new(name, nodes) }
}
