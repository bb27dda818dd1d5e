//! The bindings of the command `render`. They are no part of the package's API.

use wasm_bindgen::prelude::*;

use super::{plain, thrown};
use crate::render;

/// Resolves an argument of `render` that is not a file, such as a link or a protocol's name, to a
/// `RenderInput` of `render.d.ts`. `scenarios` lists the built-in scenarios, one per line.
#[wasm_bindgen(js_name = renderName, skip_typescript)]
pub fn render_name(name: &str, scenarios: &str) -> Result<JsValue, JsValue> {
    plain(&render::of_name(name, scenarios).map_err(thrown)?)
}

/// Resolves a file's content to a `RenderInput`. With `is_module`, `content` is the result of `addModule`.
#[wasm_bindgen(js_name = renderFile, skip_typescript)]
pub fn render_file(name: &str, content: &str, is_module: bool) -> Result<JsValue, JsValue> {
    plain(&render::of_file(name, content, is_module).map_err(thrown)?)
}
