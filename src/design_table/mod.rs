//! The table of designs: rows are designs, columns are circumstances, and each cell is an exhaustive search.
//!
//! `declaration.rs` reads the table, `cell.rs` gives each cell a scenario and a request, `search.rs` searches
//! the cells in turn, and `view.rs` words the results for the command line and the page.

mod cell;
mod declaration;
mod search;
#[cfg(test)]
mod tests;
mod view;

pub(crate) use declaration::{Table, TableError};
pub(crate) use search::TableSearch;
use stdx::Phrase;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use view::{CellView, HeadingView, TableView};

/// Checks the table of a scenario or of its source code, if there is one.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn validate(scenario: &crate::scenario::Scenario) -> Result<(), TableError> {
    Table::read(scenario)?.map_or(Ok(()), |table| table.cells(u64::MAX).map(drop))
}

/// The message for an input that declares no table.
pub(crate) fn no_table() -> Phrase {
    stdx::phrase!(
        "there is no table; expected lines such as `design NAME:` and `circumstance NAME:`"
    )
}
