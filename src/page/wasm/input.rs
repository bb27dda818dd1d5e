//! Bindings for dropped files and for the page's own address.

use wasm_bindgen::prelude::*;

use super::thrown;
use crate::page::input;
use crate::page::session::SessionError;

/// The kind of a file, from its name and its first 256 KiB.
#[wasm_bindgen(js_name = fileKind)]
pub fn file_kind(name: &str, head: &[u8]) -> String {
    if files::is_spreadsheet(name, head) {
        return "spreadsheet".to_owned();
    }
    input::word(input::kind(name, head)).to_owned()
}

/// The way to open a link, export, replay or document with one link: `link`, `text`, `query` or `page`,
/// followed by the value to open. Empty for any other document.
///
/// # Errors
/// The file is damaged, or holds no run.
#[wasm_bindgen(js_name = routeOf)]
pub fn route_of(name: &str, text: &str) -> Result<Vec<String>, JsValue> {
    let kind = files::classify(name, text.as_bytes());
    let route = input::route(kind, text).map_err(|why| thrown(SessionError::text(why)))?;
    Ok(route.map_or(Vec::new(), |(way, value)| vec![way.to_owned(), value]))
}

/// The query and the fragment of an address, without the additions of chat and mail programs.
#[wasm_bindgen(js_name = repairedAddress)]
pub fn repaired_address(address: &str) -> String {
    input::repaired(address)
}

/// The notes on the round trips of a scenario's text that are rounded.
#[wasm_bindgen(js_name = roundingNotes, unchecked_return_type = "string[]")]
pub fn rounding_notes(text: &str) -> Result<JsValue, JsValue> {
    let notes = crate::scenario::sites::rounding_notes(text);
    super::plain(&Vec::from_iter(notes.iter().map(|(_, note)| note)))
}
