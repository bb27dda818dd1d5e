//! Bindings for the table of designs, in which each cell is a state-space search of one design under one set
//! of circumstances. All requests share one export, because each export enlarges the initial download.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;

use super::{plain, thrown};
use crate::fields::Fields;
use crate::session::SessionError;
use consensus_playground::design_table::{Table, TableError, TableSearch};
use consensus_playground::scenario::blocks::BlockKind;
use consensus_playground::scenario::text::parse;

/// The maximum number of states to search for each cell. A web page has less memory than the command line.
const STATES_MAX: u64 = 1_000_000;

thread_local! {
    /// The search of each table, keyed by the request's `id`, because all embedded runs of a page share one
    /// WebAssembly instance.
    static SEARCHES: RefCell<Vec<(String, TableSearch)>> = const { RefCell::new(Vec::new()) };
}

/// Handles the request that the field `request` names, such as `start`, `advance`, `scenario`, `cell` or
/// `end`. The result types are in www/features/design-table/source.js.
#[wasm_bindgen(js_name = tableAnswer, skip_typescript)]
pub fn table_answer(fields: &str, text: &str) -> Result<JsValue, JsValue> {
    let fields = Fields(fields);
    if fields.get("request") == "cell" {
        return plain(&open_cell(text));
    }
    let (id, number) = (fields.get("id"), |name| fields.get(name).parse::<u32>().unwrap_or(1));
    let new =
        (fields.get("request") == "start").then(|| start(text)).transpose().map_err(thrown)?;
    SEARCHES.with_borrow_mut(|searches| {
        let former = searches.iter().position(|(own, _)| own == id).map(|it| searches.remove(it).1);
        let mut search = match (new, former) {
            (Some(mut new), Some(former)) => {
                new.take_over(former);
                new
            }
            (Some(search), None) => search,
            (None, Some(search)) if fields.get("request") != "end" => search,
            (None, _) => return Ok(JsValue::NULL),
        };
        let answer = match fields.get("request") {
            // The view of a large table costs more than the search of one of its cells.
            "advance" => {
                search.advance(number("states").into());
                plain(&search.present().map(|cell| cell as u32))
            }
            "scenario" => match search.run(number("cell") as usize) {
                Ok(run) => plain(&run.as_ref().map(consensus_playground::scenario::text::print)),
                Err(why) => Err(thrown(SessionError::text(why))),
            },
            _ => plain(&search.view()),
        };
        searches.push((id.to_owned(), search));
        answer
    })
}

/// The search options of the table cell that produced the scenario `text`; `None` if no cell did.
fn open_cell(text: &str) -> Option<String> {
    let scenario = parse(text).ok()?;
    Table::read(&scenario).ok()??.request_of(scenario.name(), STATES_MAX)
}

fn start(text: &str) -> Result<TableSearch, SessionError> {
    let wrong = |error: TableError| SessionError::text(error.with_line());
    let mut scenario = parse(text)?;
    // A counterexample carries the event budget of the search that found it. Remove that budget, or it would
    // apply to every column of the table that the source code declares.
    if !scenario.blocks.has(BlockKind::Table) && !scenario.steps.is_empty() {
        scenario.budget = None;
    }
    let table = Table::read(&scenario).map_err(wrong)?;
    let table =
        table.ok_or_else(|| SessionError::text(consensus_playground::design_table::no_table()))?;
    TableSearch::new(table, STATES_MAX).map_err(wrong)
}
