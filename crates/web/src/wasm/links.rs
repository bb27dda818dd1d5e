//! Bindings for short links, which store a run as a delta against an archive in `scenarios/frozen/`.

use wasm_bindgen::prelude::*;

use super::thrown;
use consensus_playground::lazy_modules::frozen;
use consensus_playground::scenario::link;

/// The shortest link to the same run.
///
/// # Errors
/// The link is damaged, or archive files are missing and must first be passed to `addFrozen`.
#[wasm_bindgen(js_name = shortenLink)]
pub fn shorten_link(link: &str) -> Result<String, JsValue> {
    link::shorten(link).map_err(|error| thrown(error.into()))
}

/// Adds the parsed content of the archive file `scenarios/frozen/NAME.json`. A call that lacks such files
/// throws an error of the kind `frozen`, whose `code` has their names, separated by spaces.
#[wasm_bindgen(js_name = addFrozen)]
pub fn add_frozen(name: String, content: Vec<String>) {
    frozen::add(name, content);
}
