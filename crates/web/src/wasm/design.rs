//! Bindings for user-defined Python models: their actions, nondeterministic choices and liveness cycles.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::fields::Fields;

#[wasm_bindgen]
impl Playground {
    /// The model's enabled actions, and what its handlers have chosen, printed and recorded.
    #[wasm_bindgen(unchecked_return_type = "DesignView")]
    pub fn design(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.design())
    }

    /// The next nondeterministic choice that an action would have to make; null if there is none, or if the
    /// action is impossible. `fields` describes the action, the `outcomes` picked so far, and the node that
    /// picks them (`chooser`). The run does not change.
    #[wasm_bindgen(js_name = openChoice, unchecked_return_type = "OpenChoice | null")]
    pub fn open_choice(&self, fields: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.open_choice(Fields(fields)))
    }

    /// Fixes the outcome of a node's next undecided nondeterministic choice. With `is_initial`, the choice is
    /// one in the node's first `on_start` handler, which runs again.
    pub fn choose(&mut self, node: u16, outcome: u16, is_initial: bool) -> Result<(), JsValue> {
        match is_initial {
            true => self.session.choose_initial(node, outcome),
            false => self.session.choose(node, outcome),
        }
        .map_err(thrown)
    }

    /// Changes the text that a node shows as its `editor`. The caret counts characters, not UTF-16 units.
    pub fn edit(&mut self, node: u16, text: &str, caret: Option<u32>) -> Result<(), JsValue> {
        self.session.edit(node, text, caret.map_or(usize::MAX, |it| it as usize)).map_err(thrown)
    }

    /// The schedule of transactions that the Python model displays, with the history checker's verdict at
    /// each isolation level; null if the model displays no schedule.
    #[wasm_bindgen(unchecked_return_type = "VersionsView | null")]
    pub fn versions(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.versions())
    }

    /// The row of the isolation level at index `level` in the table of anomalies; null after the last level.
    /// Not part of the npm package's API.
    #[wasm_bindgen(js_name = levelRow, skip_typescript)]
    pub fn level_row(&self, level: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.level_row(level))
    }

    /// The repeating cycle of a liveness counterexample; null if the run has none.
    #[wasm_bindgen(unchecked_return_type = "Lasso | null")]
    pub fn lasso(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.lasso())
    }
}
