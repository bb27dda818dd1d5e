//! The door to the figure "Strong, weak, eventual".

use wasm_bindgen::prelude::*;

use super::{plain, thrown};

/// Three runs under one script, after an edit of it. An empty script is the one that the figure opens with.
///
/// # Errors
/// What is wrong with the script or the edit.
#[wasm_bindgen(js_name = bandsOf, unchecked_return_type = "Bands")]
pub fn bands_of(script: &str, edit: &str) -> Result<JsValue, JsValue> {
    plain(&crate::page::bands::bands(script, edit).map_err(thrown)?)
}
