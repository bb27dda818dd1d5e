//! The bindings of moves and goals. They are for our page only, and so undeclared.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};

#[wasm_bindgen]
impl Playground {
    /// True if the scenario has moves, challenges or setbacks.
    #[wasm_bindgen(js_name = hasPlay, skip_typescript)]
    pub fn has_play(&self) -> bool {
        !self.session.blocks.is_empty()
    }

    /// While true, a manual run continues by itself at its end.
    #[wasm_bindgen(js_name = setContinuing, skip_typescript)]
    pub fn set_continuing(&mut self, is_continuing: bool) {
        self.session.timeline_mut().set_continuing(is_continuing);
    }

    /// The `PlayView` of `play.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn play(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.play().map_err(thrown)?)
    }

    /// Makes the move of this name at the present moment.
    #[wasm_bindgen(js_name = makeMove, skip_typescript)]
    pub fn make_move(&mut self, id: &str) -> Result<(), JsValue> {
        self.session.make_move(id).map_err(thrown)
    }

    /// The text of the scenario that solves the challenge of this name.
    #[wasm_bindgen(skip_typescript)]
    pub fn solution(&mut self, id: &str) -> Result<String, JsValue> {
        self.session.solution(id).map_err(thrown)
    }
}
