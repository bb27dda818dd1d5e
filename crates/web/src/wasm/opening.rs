//! Bindings for replaying a run in small increments, so that the page stays responsive.

use wasm_bindgen::prelude::*;

use super::{Playground, count, optional, thrown};
use crate::session::Session;

#[wasm_bindgen]
impl Playground {
    /// Like `fromText`, but does not replay the run yet. Call `replay` until it returns 1000, or call `stop`.
    #[wasm_bindgen(js_name = beginText)]
    pub fn begin_text(text: &str) -> Result<Playground, JsValue> {
        Session::begin_text(text).map(|session| Playground { session }).map_err(thrown)
    }

    /// As `beginText`, for a link.
    #[wasm_bindgen(js_name = beginLink)]
    pub fn begin_link(link: &str) -> Result<Playground, JsValue> {
        Session::begin_link(link).map(|session| Playground { session }).map_err(thrown)
    }

    /// Continues the replay for a few milliseconds. Returns the progress in thousandths: 1000 means finished.
    pub fn replay(&mut self) -> Result<u32, JsValue> {
        self.session.replay().map(|progress| progress as u32).map_err(thrown)
    }

    /// Abandons a replay that is unfinished, or that threw an error with the code `bound`. The run keeps the
    /// actions replayed so far.
    pub fn stop(&mut self) {
        self.session.timeline_mut().cut();
    }

    /// Like `rewritten`, but does not replay the run yet. Call `rewrite` on the result until it returns 1000.
    #[wasm_bindgen(js_name = beginRewriting)]
    pub fn begin_rewriting(&self, source: &str) -> Result<Playground, JsValue> {
        self.session.begin_rewriting(source).map(|session| Playground { session }).map_err(thrown)
    }

    /// Like `replay`, for a `Playground` that `before.beginRewriting` returned.
    pub fn rewrite(&mut self, before: &Playground) -> Result<u32, JsValue> {
        self.session.rewrite(&before.session).map(|progress| progress as u32).map_err(thrown)
    }

    /// Like `runUntil`, but stops early once it has used the work budget of one animation frame.
    #[wasm_bindgen(js_name = playUntil)]
    pub fn play_until(&mut self, ms: f64) -> f64 {
        self.session.play_until(count(ms)) as f64
    }

    /// Describes the work or memory limit that keeps the run from continuing; undefined if none does.
    #[wasm_bindgen(unchecked_return_type = "string | undefined")]
    pub fn limit(&self) -> Result<JsValue, JsValue> {
        optional(self.session.limit().as_ref())
    }
}
