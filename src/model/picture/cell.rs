//! The smallest piece of a lane or of the figure of versions, and the states that all parts share.

use serde::Serialize;
use stdx::Phrase;

/// An entry, row, step or member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Cell {
    /// Its first index, or the node that it is.
    pub at: u64,
    /// Its last index.
    pub to: u64,
    /// Its text.
    pub text: Phrase,
    /// A remark beside or below the text. An entry without one shows its period.
    pub note: Phrase,
    /// The period whose colour it has; zero for none.
    pub colour: u64,
    /// Its state.
    pub state: CellState,
}

/// States look alike in all parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum CellState {
    /// Solid: committed, chosen or done.
    #[default]
    Settled,
    /// Dashed: not settled yet.
    Open,
    /// An empty outline: not there, or still to come.
    Missing,
    /// Struck out: overwritten or deleted.
    Gone,
    /// Red: stale, wrong or stuck.
    Bad,
    /// Red and dashed: not settled, and in conflict with the leader.
    Conflict,
    /// Inverted: the present step.
    Now,
    /// With a padlock.
    Locked,
}

impl Cell {
    /// A cell without an index or a note.
    pub fn new(text: Phrase, colour: u64, state: CellState) -> Self {
        Cell { text, colour, state, ..Cell::default() }
    }

    /// The entry at an index.
    pub fn entry(index: u64, text: Phrase, colour: u64, state: CellState) -> Self {
        Cell { at: index, to: index, ..Cell::new(text, colour, state) }
    }
}
