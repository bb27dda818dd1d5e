//! Bindings for stepping through a protocol's source code, as in a debugger.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};
use crate::fields::Fields;

#[wasm_bindgen]
impl Playground {
    /// The source code that the current step executed. `fields` holds `name=value` options, separated by NUL:
    ///
    /// - `at` opens the view at the step's `handler` or at its `invariant`.
    /// - `line` first moves to the next execution of that line after `trace` and `position`, looking no
    ///   further than the step `until`.
    /// - `field` first moves to the last change of that field of `node`; with `earlier`, to the last change
    ///   before the current step.
    /// - `playing` skips the liveness check.
    #[wasm_bindgen(unchecked_return_type = "CodeView")]
    pub fn code(&mut self, fields: &str) -> Result<JsValue, JsValue> {
        plain(&self.session.code(Fields(fields)))
    }
}
