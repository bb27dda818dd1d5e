//! The table of designs (docs/designs.md). Each row is a *design*, a variant of a protocol. Each column is a
//! *circumstance*, such as a set of faults. Each cell is an exhaustive search.
//!
//! `declaration.rs` parses the table, `cell.rs` builds each cell's scenario and search options, `search.rs`
//! searches the cells in turn, and `view.rs` describes the results for the command line and the page.

mod cell;
mod declaration;
mod search;
#[cfg(test)]
mod tests;
mod view;

pub use declaration::{Table, TableError};
pub use search::TableSearch;
use stdx::Phrase;
#[cfg(not(target_arch = "wasm32"))]
pub use view::{CellView, HeadingView, TableView};

/// Checks the table that a scenario or its source code declares for errors, without searching it.
#[cfg(not(target_arch = "wasm32"))]
pub fn validate(scenario: &crate::scenario::Scenario) -> Result<(), TableError> {
    Table::read(scenario)?.map_or(Ok(()), |table| table.cells(u64::MAX).map(drop))
}

/// The message for an input that declares no table.
pub fn no_table() -> Phrase {
    stdx::phrase!(
        "there is no table; expected lines such as `design NAME:` and `circumstance NAME:`"
    )
}
