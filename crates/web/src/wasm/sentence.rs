//! Bindings for the captions that describe the steps of a run.

use wasm_bindgen::prelude::*;

use super::{Playground, count, plain};

#[wasm_bindgen]
impl Playground {
    /// The caption (a `StepSentence` of `sentence.d.ts`) of step `index`, or null. For our page only.
    #[wasm_bindgen(skip_typescript)]
    pub fn sentence(&mut self, index: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.sentence(count(index)))
    }

    /// The index of the last non-routine step with `from < index <= to`, or null. For our page only.
    #[wasm_bindgen(js_name = lastSignificant, skip_typescript)]
    pub fn last_significant(&self, from: f64, to: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.last_significant(count(from), count(to)))
    }

    /// The index and time, as `[index, ms]`, of at most `steps_max` future steps that show the outcome of the
    /// user's move since step `from`. Empty if no outcome is near. For our page only.
    #[wasm_bindgen(skip_typescript)]
    pub fn outlook(&self, from: f64, steps_max: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.outlook(count(from), count(steps_max) as usize))
    }

    /// The index of the next significant event, or null if none is near. For our page only.
    #[wasm_bindgen(js_name = nextEvent, skip_typescript)]
    pub fn next_event(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.next_event())
    }

    /// The `Slide`s (see `sentence.d.ts`) of the present branch. For our page only.
    #[wasm_bindgen(skip_typescript)]
    pub fn slides(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.slides())
    }

    /// The `Callout`s (see `picture.d.ts`) of the note at `note_index`, anchored in the current figure. For
    /// our page only.
    #[wasm_bindgen(js_name = noteCallouts, skip_typescript)]
    pub fn note_callouts(&mut self, note_index: f64) -> Result<JsValue, JsValue> {
        plain(&self.session.note_callouts(count(note_index) as usize))
    }

    /// The index of the step that best illustrates the run's title. For our page only.
    #[wasm_bindgen(js_name = titleStep, skip_typescript)]
    pub fn title_step(&self) -> f64 {
        self.session.title_step() as f64
    }

    /// A short description of the next action.
    #[wasm_bindgen(js_name = nextClause, skip_typescript)]
    pub fn next_clause(&self) -> Result<JsValue, JsValue> {
        super::plain(&self.session.upcoming())
    }
}
