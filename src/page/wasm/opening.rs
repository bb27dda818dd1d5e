//! Bindings for replays in slices, between which a page answers.

use wasm_bindgen::prelude::*;

use super::{Playground, count, optional, thrown};
use crate::page::session::Session;

#[wasm_bindgen]
impl Playground {
    /// As `fromText`, without the replay: call `replay` until it is over, or `stop`.
    #[wasm_bindgen(js_name = beginText)]
    pub fn begin_text(text: &str) -> Result<Playground, JsValue> {
        Session::begin_text(text).map(|session| Playground { session }).map_err(thrown)
    }

    /// As `beginText`, for a link.
    #[wasm_bindgen(js_name = beginLink)]
    pub fn begin_link(link: &str) -> Result<Playground, JsValue> {
        Session::begin_link(link).map(|session| Playground { session }).map_err(thrown)
    }

    /// Replays for a few milliseconds. Returns the progress per mille: 1000 when it is over.
    pub fn replay(&mut self) -> Result<u32, JsValue> {
        self.session.replay().map(|progress| progress as u32).map_err(thrown)
    }

    /// Ends a replay that is not over, or has thrown the code `bound`. The run keeps its actions so far.
    pub fn stop(&mut self) {
        self.session.timeline_mut().cut();
    }

    /// As `rewritten`, without the replay: call `rewrite` on the result until it is over.
    #[wasm_bindgen(js_name = beginRewriting)]
    pub fn begin_rewriting(&self, source: &str) -> Result<Playground, JsValue> {
        self.session.begin_rewriting(source).map(|session| Playground { session }).map_err(thrown)
    }

    /// As `replay`, for the result of `before.beginRewriting`.
    pub fn rewrite(&mut self, before: &Playground) -> Result<u32, JsValue> {
        self.session.rewrite(&before.session).map(|progress| progress as u32).map_err(thrown)
    }

    /// As `runUntil`, but it stops early when it has done the work of a frame.
    #[wasm_bindgen(js_name = playUntil)]
    pub fn play_until(&mut self, ms: f64) -> f64 {
        self.session.play_until(count(ms)) as f64
    }

    /// The bound on work or memory at which the run cannot go on from the present moment, in words.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn limit(&self) -> Result<JsValue, JsValue> {
        optional(self.session.limit().as_ref())
    }
}
