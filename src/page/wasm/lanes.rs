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
}
