//! Bindings for editing a run and exporting it: title, notes, setup, Mermaid and JSON.

use stdx::Phrase;
use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::page::fields::Fields;
use crate::page::session::setup::described;
use crate::timeline::{BranchId, Moment};

pub(super) fn moment(branch: u32, index: u32) -> Moment {
    Moment { branch: BranchId(branch), index: index.into() }
}

/// The work of one slice of an export. Each begins at a checkpoint, so a smaller one would repeat more.
const JSON_SLICE_WORK: u64 = 100_000;

#[wasm_bindgen]
impl Playground {
    /// Replaces the title, in English and in Chinese; either may be empty. Texts and links contain it.
    #[wasm_bindgen(js_name = setTitle)]
    pub fn set_title(&mut self, en: &str, zh: &str) -> Result<(), JsValue> {
        self.session.set_title(en, zh).map_err(thrown)
    }

    /// Names the actions by which a person changed the run: branch and index of the moment after each, oldest
    /// first. Texts and links then say where the run leaves its notes.
    #[wasm_bindgen(js_name = setInterventions)]
    pub fn set_interventions(&mut self, moments: &[u32]) {
        let (pairs, _) = moments.as_chunks();
        self.session.set_interventions(
            pairs.iter().map(|[branch, index]| moment(*branch, *index)).collect(),
        );
    }

    /// The network and the workload, as the fields of a form.
    #[wasm_bindgen(unchecked_return_type = "Setup")]
    pub fn setup(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.setup())
    }

    /// The scenario's text with one field changed: one of `Setup`, `nodes`, `clients`, `seed`, `network`,
    /// `rest`, `busyWorkload`, or `setting.` and the id of a protocol's setting.
    #[wasm_bindgen(js_name = withSetup)]
    pub fn with_setup(&self, field: &str, value: &str) -> Result<String, JsValue> {
        self.session.with_setup(field, value).map_err(thrown)
    }

    /// The scenario that the page's form for a new run describes.
    #[wasm_bindgen(js_name = newRun)]
    pub fn new_run(&self, fields: &str) -> Result<String, JsValue> {
        self.session.new_run(Fields(fields)).map_err(thrown)
    }

    /// A scenario's text with the fields `title`, `title.zh`, `about` and `about.zh` in its header.
    pub fn described(text: &str, fields: &str) -> Result<String, JsValue> {
        described(text, Fields(fields)).map_err(thrown)
    }

    /// The notes of the Mermaid diagram, for a caller that translates them.
    #[wasm_bindgen(js_name = mermaidNotes, unchecked_return_type = "string[]")]
    pub fn mermaid_notes(&self) -> Result<JsValue, JsValue> {
        let (timeline, mut notes) = (self.session.timeline(), Vec::new());
        timeline.mermaid(timeline.cursor().branch, &mut |note| {
            notes.push(note.clone());
            note.to_string()
        });
        super::plain(&notes)
    }

    /// The present branch as a Mermaid sequence diagram. `notes` replaces those of `mermaidNotes`, with NUL
    /// between them.
    pub fn mermaid(&self, notes: Option<String>) -> String {
        let timeline = self.session.timeline();
        let mut notes = notes.iter().flat_map(|notes| notes.split('\0'));
        let translate = &mut |note: Phrase| notes.next().unwrap_or(note.as_str()).to_owned();
        timeline.mermaid(timeline.cursor().branch, translate).join("\n") + "\n"
    }

    /// The present branch in the format `consensus-playground/run`, with its link if it has one. Its
    /// `actions` are empty: they come from `jsonActions`.
    #[wasm_bindgen(unchecked_return_type = "object")]
    pub fn json(&self, link: Option<String>) -> Result<JsValue, JsValue> {
        plain(&self.session.json(link))
    }

    /// One slice of the actions of `json`, after the first `from`.
    #[wasm_bindgen(js_name = jsonActions, unchecked_return_type = "object[]")]
    pub fn json_actions(&self, from: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.actions_json(from.into(), JSON_SLICE_WORK))
    }
}
