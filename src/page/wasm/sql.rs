//! The bindings for runs of SQL. They are no part of the package's API.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};

#[wasm_bindgen]
impl Playground {
    /// The `SessionsView` of `sessions.d.ts`, or null.
    #[wasm_bindgen(skip_typescript)]
    pub fn sessions(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.sessions())
    }

    /// An `AnomalyRow`, or null after the last.
    #[wasm_bindgen(js_name = anomalyRow, skip_typescript)]
    pub fn anomaly_row(&mut self, row: usize) -> Result<JsValue, JsValue> {
        plain(&self.session.anomaly_row(row))
    }

    /// Advances the search for all orders by one slice. Returns its `Offer` once it has ended.
    #[wasm_bindgen(skip_typescript)]
    pub fn orders(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.orders().map_err(thrown)?)
    }
}
