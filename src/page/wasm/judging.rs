//! The door to the judge of recorded histories.

use consistency::{Limits, Model, formats, judge, report};
use stdx::{Phrase, Say};
use wasm_bindgen::prelude::*;

use super::{count, plain, thrown};
use crate::page::history::history_files;
use crate::page::session::SessionError;
use crate::scenario::{Scenario, expect};

/// Judges a history that others recorded, as `consensus-playground history` does. The words are those
/// of its options; format and object are guessed where they are absent.
///
/// # Errors
/// The fault in the text, with its line.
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

/// Reads a history and judges it so many times, for measuring; returns whether it is linearizable.
///
/// # Errors
/// The fault in the text.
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

/// The files that make the history of a folder, among paths with NUL between them; null if there is none.
#[wasm_bindgen(js_name = historyIn, unchecked_return_type = "HistoryFiles | null")]
pub fn history_in(paths: &str) -> Result<JsValue, JsValue> {
    plain(&history_files(&paths.split('\0').collect::<Vec<_>>()))
}

/// A history that is judged in slices. See [`report::Judging`].
#[wasm_bindgen]
pub struct Judging {
    judging: report::Judging,
}

#[wasm_bindgen]
impl Judging {
    /// Reads a history. Format and object are guessed where they are absent; `models` names models with
    /// blanks between them, and empty all. The limits are those of each model.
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

    /// The first rows of a history and the choices for its mapping, for the playground's own page.
    #[wasm_bindgen(skip_typescript)]
    pub fn preview(text: &str, object: &str, is_readable: bool) -> Result<JsValue, JsValue> {
        plain(&report::Judging::preview(text, object, is_readable))
    }

    /// The facts of the history.
    #[wasm_bindgen(unchecked_return_type = "Facts")]
    pub fn facts(&self) -> Result<JsValue, JsValue> {
        plain(&self.judging.facts())
    }

    /// Goes on for about so many steps, or to the next verdict.
    #[wasm_bindgen(unchecked_return_type = "Standing")]
    pub fn advance(&mut self, steps: f64) -> Result<JsValue, JsValue> {
        plain(&self.judging.advance(count(steps)))
    }

    /// Judges transactions by all levels of isolation at once; empty for other histories.
    #[wasm_bindgen(unchecked_return_type = "LevelView[]")]
    pub fn levels(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.judging.levels())
    }

    /// The conclusion so far, as the field `conclusion` of the command line's JSON.
    #[wasm_bindgen(unchecked_return_type = "Conclusion")]
    pub fn conclusion(&self) -> Result<JsValue, JsValue> {
        plain(&self.judging.conclusion())
    }

    /// The dependency cycle that violates that model or level, as HTML.
    #[wasm_bindgen(unchecked_return_type = "CycleView")]
    pub fn cycle(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.cycle(model))
    }

    /// The whole history at a glance, with the operations that violate that model or level.
    #[wasm_bindgen(unchecked_return_type = "Overview")]
    pub fn overview(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.overview(model))
    }

    /// The history drawn, with the verdict of that model.
    #[wasm_bindgen(unchecked_return_type = "PictureView")]
    pub fn picture(&self, model: &str) -> Result<JsValue, JsValue> {
        plain(&self.judging.picture(model))
    }

    /// The same picture as HTML: the clients' names and an SVG, with classes and without styles.
    #[wasm_bindgen(js_name = pictureMarkup)]
    pub fn picture_markup(&self, model: &str) -> String {
        self.judging.picture(model).markup(false, &|_| None)
    }
}

/// Asks for this part if the scenario has an expectation about its history.
pub(super) fn require_checker(scenario: &Scenario) -> Result<(), JsValue> {
    expect::require_checker(&scenario.steps).map_err(|why| thrown(SessionError::text(why.into())))
}
