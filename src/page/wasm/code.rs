//! Bindings for stepping through the code.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};
use crate::page::fields::Fields;

#[wasm_bindgen]
impl Playground {
    /// The code that the present step ran, opened `at` its `handler` or its `invariant`. Before that, the
    /// field `line` goes to where that line next runs after `trace` and `position`, at most `until` a
    /// step, and `field` to where that field of `node` last changed: with `earlier`, before the present
    /// step. With `playing`, liveness is not checked.
    #[wasm_bindgen(unchecked_return_type = "CodeView")]
    pub fn code(&mut self, fields: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.code(Fields(fields)))
    }
}
