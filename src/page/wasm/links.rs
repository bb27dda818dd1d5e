//! Short links, and the files that they need.

use wasm_bindgen::prelude::*;

use super::thrown;
use crate::lazy_modules::frozen;
use crate::scenario::link;

/// The shortest link to the same run.
///
/// # Errors
/// A damaged link, or the files to give to `addFrozen`.
#[wasm_bindgen(js_name = shortenLink)]
pub fn shorten_link(link: &str) -> Result<String, JsValue> {
    link::shorten(link).map_err(|error| thrown(error.into()))
}

/// Adds the parsed file `scenarios/frozen/NAME.json`. An error of the kind `frozen` has the names that a call
/// lacks in its `code`, separated by spaces.
#[wasm_bindgen(js_name = addFrozen)]
pub fn add_frozen(name: String, content: Vec<String>) {
    frozen::add(name, content);
}
