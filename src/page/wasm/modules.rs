//! Adding a user's WebAssembly module.

use wasm_bindgen::prelude::*;

use super::thrown;
use crate::page::session::SessionError;
use crate::protocols::wasm;

/// Lets scenarios and links name the module in this file. Returns the text of an empty scenario of it, whose
/// last word is the module's name with its hash.
///
/// # Errors
/// Why the file is no such module.
#[wasm_bindgen(js_name = addModule)]
pub fn add_module(file: &[u8]) -> Result<String, JsValue> {
    let definition = wasm::add_module(file).map_err(|why| thrown(SessionError::text(why)))?;
    Ok(format!("protocol {} {}", wasm::ID, definition.source()))
}
