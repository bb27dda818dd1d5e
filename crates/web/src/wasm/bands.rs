//! Bindings for the figure "Strong, weak, eventual", and for the page that compares two protocols.

use wasm_bindgen::prelude::*;

use super::{plain, thrown};

/// Applies `edit` to a script of client requests and a partition, and runs the result under strong, weak and
/// eventual consistency. An empty `script` stands for the default script.
///
/// # Errors
/// The script or the edit is invalid.
#[wasm_bindgen(js_name = bandsOf, unchecked_return_type = "Bands")]
pub fn bands_of(script: &str, edit: &str) -> Result<JsValue, JsValue> {
    plain(&crate::bands::bands(script, edit).map_err(thrown)?)
}

/// Applies `edit` to the comparison of two protocols that `address` names, and returns the figure's data (see
/// `compare.d.ts`). `known` is the concatenated results of `trialsOf`. Not part of the npm package's API.
#[wasm_bindgen(js_name = comparisonOf, skip_typescript)]
pub fn comparison_of(address: &str, edit: &str, known: Option<String>) -> Result<JsValue, JsValue> {
    plain(&crate::compare::compared(address, edit, known.as_deref()).map_err(thrown)?)
}

/// Runs both protocols of a comparison with the additional seed at `index`, and returns the encoded results
/// to pass to `comparisonOf`. Not part of the npm package's API.
#[wasm_bindgen(js_name = trialsOf, skip_typescript)]
pub fn trials_of(address: &str, index: usize) -> Result<String, JsValue> {
    crate::compare::trials_of(address, index).map_err(thrown)
}

/// A share link to the run of one side (0 or 1) of a comparison, which opens at the figure's time `at_ms`.
/// Not part of the npm package's API.
#[wasm_bindgen(js_name = linkOfSide, skip_typescript)]
pub fn link_of_side(address: &str, side: usize, at_ms: u32) -> Result<String, JsValue> {
    crate::compare::link_of_side(address, side, at_ms.into()).map_err(thrown)
}
