//! Bindings for the table of site failures. Each web worker holds one experiment. All requests share one
//! export, because each export enlarges the initial download.

use std::cell::RefCell;

use stdx::{Phrase, Say};
use wasm_bindgen::prelude::*;

use super::{plain, thrown};
use crate::fields::Fields;
use crate::session::SessionError;
use consensus_playground::experiments::failures::{Experiment, SEEDS, subjects_with_a_table};
use consensus_playground::scenario::text::{parse, print};

/// The simulation work that one `advance` request does before it returns, so the page can switch tables.
const SLICE_WORK: u64 = 1_000_000;

thread_local! {
    /// The current experiment, or the reason why the scenario has no table of failures.
    static EXPERIMENT: RefCell<Result<Experiment, Phrase>> =
        const { RefCell::new(Err(Phrase::Plain(String::new()))) };
}

fn refused(message: impl Say) -> JsValue {
    thrown(SessionError::text(message.said()))
}

/// Handles the request that the field `request` names: `start`, `advance` or `scenario`. The result types are
/// in www/features/failures/computation.js.
#[wasm_bindgen(js_name = failuresAnswer, skip_typescript)]
pub fn failures_answer(fields: &str, text: &str) -> Result<JsValue, JsValue> {
    let fields = Fields(fields);
    let mut offered = Vec::new();
    if fields.get("request") == "start" {
        let scenario = parse(text).map_err(refused)?;
        scenario.entry().ready().map_err(refused)?;
        offered = subjects_with_a_table(scenario.config.nodes);
        let new = Experiment::new(&scenario, SEEDS);
        let is_same = EXPERIMENT
            .with_borrow(|old| matches!((old, &new), (Ok(old), Ok(new)) if old.is_same(new)));
        if !is_same {
            EXPERIMENT.set(new);
        }
    }
    EXPERIMENT.with_borrow_mut(|slot| {
        if fields.get("request") == "scenario" {
            let number = |name| fields.get(name).parse().unwrap_or(u32::MAX);
            let experiment = slot.as_ref().map_err(refused)?;
            let run =
                experiment.scenario(number("row") as usize, number("seed"), &fields.all("chinese"));
            return plain(&print(&run.map_err(refused)?));
        }
        if fields.get("request") == "advance"
            && let Ok(Err(why)) = slot.as_mut().map(advance)
        {
            *slot = Err(why);
        }
        let experiment = slot.as_ref().ok();
        let is_done = experiment.is_none_or(Experiment::is_done);
        let table = experiment.filter(|it| it.has_worst_cases()).and_then(Experiment::table);
        plain(&(table, slot.as_ref().err(), is_done, offered))
    })
}

fn advance(experiment: &mut Experiment) -> Result<(), Phrase> {
    let mut work = 0;
    while work < SLICE_WORK && !experiment.is_done() {
        work += experiment.advance()?;
    }
    Ok(())
}
