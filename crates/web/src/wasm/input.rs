//! Bindings for opening files that the user drops on the page, and for repairing the page's URL.

use wasm_bindgen::prelude::*;

use super::thrown;
use crate::input;
use crate::session::SessionError;

/// The kind of a file, from its name and its first 256 KiB.
#[wasm_bindgen(js_name = fileKind)]
pub fn file_kind(name: &str, head: &[u8]) -> String {
    if files::is_spreadsheet(name, head) {
        return "spreadsheet".to_owned();
    }
    input::word(input::kind(name, head)).to_owned()
}

/// How to open the run in a file, as `[method, value]`. The method is `link`, `text`, `query`, `page` or, for
/// SQL, `draft`. The result is empty for a document that does not contain exactly one link.
///
/// # Errors
/// The file is damaged, or holds no run.
#[wasm_bindgen(js_name = routeOf)]
pub fn route_of(name: &str, text: &str) -> Result<Vec<String>, JsValue> {
    let kind = files::classify(name, text.as_bytes());
    let route = input::route(kind, text).map_err(|why| thrown(SessionError::text(why)))?;
    Ok(route.map_or(Vec::new(), |(way, value)| vec![way.to_owned(), value]))
}

/// The query and fragment of a URL, without what chat and mail programs add, such as tracking parameters.
#[wasm_bindgen(js_name = repairedAddress)]
pub fn repaired_address(address: &str) -> String {
    input::repaired(address)
}

/// A notice for each round-trip time in a scenario's text that the simulator has to round.
#[wasm_bindgen(js_name = roundingNotes, unchecked_return_type = "string[]")]
pub fn rounding_notes(text: &str) -> Result<JsValue, JsValue> {
    let notes = consensus_playground::scenario::sites::rounding_notes(text);
    super::plain(&Vec::from_iter(notes.iter().map(|(_, note)| note)))
}
