//! Adding a user's WebAssembly module.

use wasm_bindgen::prelude::*;

use super::thrown;
use crate::session::SessionError;
use consensus_playground::protocols::wasm;

/// Registers the WebAssembly module in `file`, so that scenarios and links can name it as their protocol.
/// Returns the text of an empty scenario for it, whose last word is the module's name with its hash.
///
/// # Errors
/// The file is not a valid protocol module.
#[wasm_bindgen(js_name = addModule)]
pub fn add_module(file: &[u8]) -> Result<String, JsValue> {
    let definition = wasm::add_module(file).map_err(|why| thrown(SessionError::text(why)))?;
    Ok(format!("protocol {} {}", wasm::ID, definition.source()))
}
