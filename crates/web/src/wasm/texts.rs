//! Bindings for the page's translation of the simulator's English messages.

use wasm_bindgen::prelude::*;

use super::{Playground, plain};

#[wasm_bindgen]
impl Playground {
    /// Sets whether later calls return messages as translatable phrases (a template with arguments) or as
    /// plain English strings. Returns the previous setting.
    #[wasm_bindgen(js_name = answerInPhrases)]
    pub fn answer_in_phrases(as_phrases: bool) -> bool {
        stdx::serialise_with_parts(as_phrases)
    }

    /// The user's keys, values and site names, for the translator. Each is returned by only one call.
    #[wasm_bindgen(js_name = newUserWords, skip_typescript)]
    pub fn new_user_words(&mut self) -> Result<JsValue, JsValue> {
        plain(&self.session.timeline_mut().new_user_words())
    }

    /// The names and strings of the run's source code or module. `known` is the number of words that earlier
    /// calls returned: a module's list grows during the run, and only the new words are returned.
    #[wasm_bindgen(js_name = sourceWords, skip_typescript)]
    pub fn source_words(&self, known: usize) -> Result<JsValue, JsValue> {
        let config = self.session.timeline().world().config();
        let words = match config.code().zip(config.source()) {
            Some((code, it)) if known == 0 => Some(code.words(it.source())),
            None if config.scripted().is_some() => config.text().filter(|_| known == 0).map(|it| {
                let words =
                    it.source().split(|letter: char| !letter.is_alphanumeric() && letter != '_');
                words.chain(["true", "false"]).map(Into::into).collect()
            }),
            _ => config.module().map(|module| module.words(known)),
        };
        plain(&words.unwrap_or_default())
    }
}
