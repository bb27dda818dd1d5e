//! The bindings of the command `render`. They are no part of the package's API.

use wasm_bindgen::prelude::*;

use super::{plain, thrown};
use crate::page::render;

/// The `RenderInput` of `render.d.ts` for an argument that is no file.
#[wasm_bindgen(js_name = renderName, skip_typescript)]
pub fn render_name(name: &str, scenarios: &str) -> Result<JsValue, JsValue> {
    plain(&render::of_name(name, scenarios).map_err(thrown)?)
}

/// The same for the content of a file.
#[wasm_bindgen(js_name = renderFile, skip_typescript)]
pub fn render_file(name: &str, content: &str, is_module: bool) -> Result<JsValue, JsValue> {
    plain(&render::of_file(name, content, is_module).map_err(thrown)?)
}
