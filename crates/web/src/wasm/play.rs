//! Bindings for interactive scenarios, in which the user makes predefined moves to solve challenges. They are
//! not part of the npm package's API.

use wasm_bindgen::prelude::*;

use super::{Playground, count, plain, thrown};
use consensus_playground::scenario::Language;

#[wasm_bindgen]
impl Playground {
    /// True if the scenario is interactive: it defines moves, challenges, setbacks or jobs.
    #[wasm_bindgen(js_name = hasPlay, skip_typescript)]
    pub fn has_play(&self) -> bool {
        self.session.has_play()
    }

    /// While true, a manually scheduled run goes on past its last recorded step, oldest message first.
    #[wasm_bindgen(js_name = setContinuing, skip_typescript)]
    pub fn set_continuing(&mut self, is_continuing: bool) {
        self.session.timeline_mut().set_continuing(is_continuing);
    }

    /// The scenario's moves and challenges at the current step, as a `PlayView` of `play.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn play(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.play().map_err(thrown)?)
    }

    /// Applies the scenario's predefined move `id` at the current step.
    #[wasm_bindgen(js_name = makeMove, skip_typescript)]
    pub fn make_move(&mut self, id: &str) -> Result<(), JsValue> {
        self.session.make_move(id).map_err(thrown)
    }

    /// True if it is too late for the challenge `id`: its solution works from the step at which the scenario
    /// opens, but not from step `index`.
    #[wasm_bindgen(js_name = isLate, skip_typescript)]
    pub fn is_late(&mut self, id: &str, index: f64) -> Result<bool, JsValue> {
        self.session.is_late(id, count(index)).map_err(thrown)
    }

    /// Whether the cluster still does its job, as a `SituationView` of `play.d.ts`. This is found by
    /// experiments on copies of the state, and each call advances them a little.
    #[wasm_bindgen(skip_typescript)]
    pub fn situation(&mut self, is_chinese: bool) -> Result<JsValue, JsValue> {
        let language = if is_chinese { Language::Zh } else { Language::En };
        plain(&self.session.situation(language).map_err(thrown)?)
    }

    /// The text of the scenario that solves the challenge `id`.
    #[wasm_bindgen(skip_typescript)]
    pub fn solution(&mut self, id: &str) -> Result<String, JsValue> {
        self.session.solution(id).map_err(thrown)
    }
}
