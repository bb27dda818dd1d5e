//! The bindings for runs with sites.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};

/// Tells that the code that reads `site` and `rtt` lines is there from now on.
#[wasm_bindgen(js_name = sitesLoaded)]
pub fn sites_loaded() {
    crate::scenario::sites::set_reader();
}

#[wasm_bindgen]
impl Playground {
    /// The `SitesView` of `sites.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn sites(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.sites_view())
    }
}
