//! Bindings for the space-time diagram, which has one lane for each node or client.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};

#[wasm_bindgen]
impl Playground {
    /// The diagram's events for at most `most` steps around the current one. The caller already has `known`
    /// steps starting at step `first`, so these are left out.
    #[wasm_bindgen(unchecked_return_type = "Lanes")]
    pub fn lanes(&self, most: u32, first: u32, known: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.lanes(most.into(), first.into(), known.into()))
    }

    /// The changes to the diagram since the caller's `revision`, as an `Update` of `space-time.d.ts`. `focus`
    /// is the node that the user points at, or negative for none. Not part of the npm package's API.
    #[wasm_bindgen(js_name = spaceTime, skip_typescript)]
    pub fn space_time(&mut self, most: u32, focus: i32, revision: u32) -> Result<JsValue, JsValue> {
        let nodes = self.session.timeline().world().config().nodes;
        let focus = u16::try_from(focus).ok().filter(|it| *it < nodes);
        plain(&self.session.space_time(most.into(), focus, revision))
    }
}
