//! Bindings for runs whose nodes are spread over sites, such as data centres.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};

/// Records that the page has loaded the code that parses a scenario's `site` and `rtt` lines.
#[wasm_bindgen(js_name = sitesLoaded)]
pub fn sites_loaded() {
    consensus_playground::scenario::sites::set_reader();
}

#[wasm_bindgen]
impl Playground {
    /// The run's sites, as a `SitesView` of `sites.d.ts`.
    #[wasm_bindgen(skip_typescript)]
    pub fn sites(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.sites_view())
    }
}
