//! The bindings of the table of designs. All requests share one export, because each export adds to the
//! first load.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;

use super::{plain, thrown};
use crate::design_table::{Table, TableError, TableSearch};
use crate::page::fields::Fields;
use crate::page::session::SessionError;
use crate::scenario::blocks::BlockKind;
use crate::scenario::text::parse;

/// The limit of each cell. A page has less memory than the command line.
const STATES_MAX: u64 = 1_000_000;

thread_local! {
    /// By the field `id`: the embedded runs of a page share one core.
    static SEARCHES: RefCell<Vec<(String, TableSearch)>> = const { RefCell::new(Vec::new()) };
}

/// Answers the field `request`; www/features/design-table/source.js has the types of the answers.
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
        if fields.get("request") == "advance" {
            search.advance(number("states").into());
        }
        let answer = match fields.get("request") {
            "scenario" => match search.run(number("cell") as usize) {
                Ok(run) => plain(&run.as_ref().map(crate::scenario::text::print)),
                Err(why) => Err(thrown(SessionError::text(why))),
            },
            _ => plain(&search.view()),
        };
        searches.push((id.to_owned(), search));
        answer
    })
}

/// The request of the cell whose run this is.
fn open_cell(text: &str) -> Option<String> {
    let scenario = parse(text).ok()?;
    Table::read(&scenario).ok()??.request_of(scenario.name(), STATES_MAX)
}

fn start(text: &str) -> Result<TableSearch, SessionError> {
    let wrong = |error: TableError| SessionError::text(error.with_line());
    let mut scenario = parse(text)?;
    // A found run brings the budget of its search, which would enter every column of the source's table.
    if !scenario.blocks.has(BlockKind::Table) && !scenario.steps.is_empty() {
        scenario.budget = None;
    }
    let table = Table::read(&scenario).map_err(wrong)?;
    let table = table.ok_or_else(|| SessionError::text(crate::design_table::no_table()))?;
    TableSearch::new(table, STATES_MAX).map_err(wrong)
}
