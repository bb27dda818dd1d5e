//! Bindings for the consistency checker of recorded histories.

use consistency::{Limits, Model, formats, judge, report};
use stdx::{Phrase, Say};
use wasm_bindgen::prelude::*;

use super::{count, plain, thrown};
use crate::history::history_files;
use crate::session::SessionError;
use consensus_playground::scenario::{Scenario, expect};

/// Checks a recorded history, as `consensus-playground history` does. The parameters take the values of that
/// command's options. `format` and `object` are detected if absent; `guarantee` defaults to `linearizable`.
///
/// # Errors
/// The history cannot be parsed, or an option is invalid.
#[wasm_bindgen(js_name = judgeHistory, unchecked_return_type = "JudgedFile")]
pub fn judge_history(
    text: &str,
    format: Option<String>,
    object: Option<String>,
    guarantee: Option<String>,
) -> Result<JsValue, JsValue> {
    let wrong = |error: Phrase| thrown(SessionError::text(error));
    let verdict = report::judged(
        text,
        format.as_deref(),
        object.as_deref(),
        guarantee.as_deref().unwrap_or("linearizable"),
    );
    plain(&verdict.map_err(wrong)?)
}

/// For benchmarks: parses a history and checks it `rounds` times. Returns whether it is linearizable, or
/// undefined if that was not decided.
///
/// # Errors
/// The history cannot be parsed.
#[wasm_bindgen(js_name = benchmarkHistory)]
pub fn benchmark_history(text: &str, rounds: u32) -> Result<Option<bool>, JsValue> {
    let recorded = formats::read(text, None, None)
        .map_err(|error| thrown(SessionError::text(error.said())))?;
    let mut holds = None;
    for _ in 0..rounds {
        let limits = Limits::default();
        holds = judge(&recorded.history, recorded.object, Model::Linearizable, limits).holds();
    }
    Ok(holds)
}

/// The consistency models and which implies which.
#[wasm_bindgen(js_name = consistencyModels, unchecked_return_type = "Models")]
pub fn consistency_models() -> Result<JsValue, JsValue> {
    plain(&report::models())
}

/// Picks the files that hold the history among a folder's NUL-separated `paths`; null if there are none.
#[wasm_bindgen(js_name = historyIn, unchecked_return_type = "HistoryFiles | null")]
pub fn history_in(paths: &str) -> Result<JsValue, JsValue> {
    plain(&history_files(&paths.split('\0').collect::<Vec<_>>()))
}

/// An incremental check of a history, which keeps the page responsive. See [`report::Judging`].
#[wasm_bindgen]
pub struct Judging {
    judging: report::Judging,
}

#[wasm_bindgen]
impl Judging {
    /// Parses a history. `format` and `object` are detected if absent. `models` lists the consistency models
    /// to check, separated by spaces; empty means all. `steps` and `memory_bytes` limit each model's check.
    #[wasm_bindgen(js_name = fromText)]
    pub fn from_text(
        text: &str,
        format: Option<String>,
        object: Option<String>,
        models: &str,
        steps: f64,
        memory_bytes: f64,
    ) -> Result<Judging, JsValue> {
        let limits = Limits { steps: count(steps), memory_bytes: count(memory_bytes) };
        let (format, object) = (format.as_deref(), object.as_deref());
        match report::Judging::open(text, format, object, models, limits) {
            Ok(judging) => Ok(Judging { judging }),
            Err((line, message)) => {
                Err(thrown(SessionError { line, ..SessionError::text(message) }))
            }
        }
    }

    /// The first rows of a tabular history, and the choices for mapping its columns. For our page only.
    #[wasm_bindgen(skip_typescript)]
    pub fn preview(text: &str, object: &str, is_readable: bool) -> Result<JsValue, JsValue> {
        plain(&report::Judging::preview(text, object, is_readable))
    }

    /// Summary information about the parsed history.
    #[wasm_bindgen(unchecked_return_type = "Facts")]
    pub fn facts(&self) -> Result<JsValue, JsValue> {
        plain(&self.judging.facts())
    }

    /// Continues the check for about `steps` steps, or until the next verdict.
    #[wasm_bindgen(unchecked_return_type = "Standing")]
    pub fn advance(&mut self, steps: f64) -> Result<JsValue, JsValue> {
        plain(&self.judging.advance(count(steps)))
    }

    /// Checks a transactional history against all isolation levels at once; empty for other histories.
    #[wasm_bindgen(unchecked_return_type = "LevelView[]")]
    pub fn levels(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.judging.levels())
    }

    /// The strongest models or isolation levels that hold so far, and the weakest that are violated.
    #[wasm_bindgen(unchecked_return_type = "Ranking")]
    pub fn ranking(&self) -> Result<JsValue, JsValue> {
        plain(&self.judging.ranking())
    }

    /// The conclusion so far, as the field `conclusion` of the command line's JSON.
    #[wasm_bindgen(unchecked_return_type = "Conclusion")]
    pub fn conclusion(&self) -> Result<JsValue, JsValue> {
        plain(&self.judging.conclusion())
    }

    /// The dependency cycle that violates the consistency model or isolation level `model`, as HTML.
    #[wasm_bindgen(unchecked_return_type = "CycleView")]
    pub fn cycle(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.cycle(model))
    }

    /// An overview of the whole history, which marks the operations that violate the model or level `model`.
    #[wasm_bindgen(unchecked_return_type = "Overview")]
    pub fn overview(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.overview(model))
    }

    /// The data for a diagram of the history, with the verdict for the consistency model `model`.
    #[wasm_bindgen(unchecked_return_type = "PictureView")]
    pub fn picture(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.picture(model))
    }

    /// The diagram of `picture` as HTML: the clients' names and an SVG, with CSS classes but no styles.
    #[wasm_bindgen(js_name = pictureMarkup)]
    pub fn picture_markup(&self, model: &str) -> String {
        self.judging.picture(model).markup(false, &|_| None)
    }
}

/// Fails with an error that makes the page fetch the history checker, if the scenario has an expectation
/// about its history and the checker is not loaded yet.
pub(super) fn require_checker(scenario: &Scenario) -> Result<(), JsValue> {
    expect::require_checker(&scenario.steps).map_err(|why| thrown(SessionError::text(why.into())))
}
