//! Bindings for the actions, choices and loops of designs.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::page::fields::Fields;

#[wasm_bindgen]
impl Playground {
    /// The possible actions, and what handlers have chosen, printed and recorded.
    #[wasm_bindgen(unchecked_return_type = "DesignView")]
    pub fn design(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.design())
    }

    /// The next choice that an action would meet. Takes the action's fields, with the `outcomes` that
    /// have been picked and their `chooser`. Nothing changes.
    #[wasm_bindgen(js_name = openChoice, unchecked_return_type = "OpenChoice | null")]
    pub fn open_choice(&self, fields: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.open_choice(Fields(fields)))
    }

    /// Sets the outcome of a node's next choice that has none yet; if `is_initial`, in its first `on_start`.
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

    /// The schedule of transactions that the source shows, with the history checker's verdict at each level.
    #[wasm_bindgen(unchecked_return_type = "VersionsView | null")]
    pub fn versions(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.versions())
    }

    /// One level's row in the table of anomalies; null after the last. It is no part of the package's API.
    #[wasm_bindgen(js_name = levelRow, skip_typescript)]
    pub fn level_row(&self, level: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.level_row(level))
    }

    /// The loop of a liveness counterexample.
    #[wasm_bindgen(unchecked_return_type = "Lasso | null")]
    pub fn lasso(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.lasso())
    }
}
