//! The functions that the page calls. An error is thrown as its text.

use wasm_bindgen::prelude::wasm_bindgen;

use crate::{picture, readers, trace};

/// A recording of any format, in ours.
#[wasm_bindgen]
pub fn convert(text: &str, expression: Option<String>) -> Result<String, String> {
    let trace = readers::read(text, expression.as_deref()).map_err(|error| error.to_string())?;
    Ok(trace.lines().map(|line| line + "\n").collect())
}

/// The sequence diagram of a recording in our format, from a time on.
#[wasm_bindgen]
pub fn mermaid(text: &str, from: f64) -> Result<String, String> {
    let trace = trace::read(text.as_bytes()).map_err(|error| error.to_string())?;
    Ok(picture::mermaid(&trace, from..=f64::INFINITY).join("\n") + "\n")
}
