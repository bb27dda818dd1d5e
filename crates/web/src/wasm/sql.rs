//! Bindings for runs of concurrent SQL sessions. They are not part of the npm package's API.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};

#[wasm_bindgen]
impl Playground {
    /// The figure of the SQL sessions, as a `SessionsView` of `sessions.d.ts`; null if the run has none.
    #[wasm_bindgen(skip_typescript)]
    pub fn sessions(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.sessions())
    }

    /// One isolation level's row in the table of anomalies, as an `AnomalyRow`; null after the last row.
    #[wasm_bindgen(js_name = anomalyRow, skip_typescript)]
    pub fn anomaly_row(&mut self, row: usize) -> Result<JsValue, JsValue> {
        plain(&self.session.anomaly_row(row))
    }

    /// Advances the search over all interleavings of the SQL statements. Returns null while the search is
    /// running, and its result, an `Offer`, once it has ended.
    #[wasm_bindgen(skip_typescript)]
    pub fn orders(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.orders().map_err(thrown)?)
    }
}
