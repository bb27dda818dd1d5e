//! `Cell`, the smallest element of a space-time diagram or of a figure of row versions, and the drawing
//! states that all parts of a picture share.

use serde::Serialize;
use stdx::Phrase;

/// A piece of text with a colour and a state, which shows a log entry, a table row, a step or a member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Cell {
    /// The first index that the cell covers, or the node that it represents.
    pub at: u64,
    /// Its last index.
    pub to: u64,
    /// Its text.
    pub text: Phrase,
    /// A remark beside or below the text. An entry without one shows its period.
    pub note: Phrase,
    /// The epoch (term, ballot or view) that determines the colour; zero for none.
    pub colour: u64,
    /// Its state.
    pub state: CellState,
}

/// The state of an element, which is drawn the same way in all parts of a picture.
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
