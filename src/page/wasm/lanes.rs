//! The door to the space-time diagram.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};

#[wasm_bindgen]
impl Playground {
    /// At most `most` steps around the present one, without the `known` ones from `first` on.
    #[wasm_bindgen(unchecked_return_type = "Lanes")]
    pub fn lanes(&self, most: u32, first: u32, known: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.lanes(most.into(), first.into(), known.into()))
    }

    /// The typed diagram, an `Update` of `space-time.d.ts`. It is for our page only, and so undeclared.
    #[wasm_bindgen(js_name = spaceTime, skip_typescript)]
    pub fn space_time(&mut self, most: u32, focus: i32, revision: u32) -> Result<JsValue, JsValue> {
        let nodes = self.session.timeline().world().config().nodes;
        let focus = u16::try_from(focus).ok().filter(|it| *it < nodes);
        plain(&self.session.space_time(most.into(), focus, revision))
    }
}
