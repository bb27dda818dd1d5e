//! Bindings for editing a run and exporting it: title, notes, setup, Mermaid and JSON.

use stdx::Phrase;
use wasm_bindgen::prelude::*;

use super::{Playground, plain, thrown};
use crate::fields::Fields;
use crate::session::setup::described;
use consensus_playground::timeline::{BranchId, Moment};

pub(super) fn moment(branch: u32, index: u32) -> Moment {
    Moment { branch: BranchId(branch), index: index.into() }
}

/// The simulation work allowed for one chunk of a JSON export. Each chunk replays from a checkpoint, so
/// smaller chunks would repeat more work.
const JSON_SLICE_WORK: u64 = 100_000;

#[wasm_bindgen]
impl Playground {
    /// Sets the run's English and Chinese titles; either may be empty. Exported text and links include them.
    #[wasm_bindgen(js_name = setTitle)]
    pub fn set_title(&mut self, en: &str, zh: &str) -> Result<(), JsValue> {
        self.session.set_title(en, zh).map_err(thrown)
    }

    /// Records the actions by which the user changed the run, oldest first. `moments` has two numbers for
    /// each: the branch and the step index after the action. Exported text and links then mark where the run
    /// departs from the one that its notes describe.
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

    /// The scenario's text with one configuration field set to `value`. `field` is a field of `Setup`, or
    /// `nodes`, `clients`, `seed`, `network`, `rest`, `busyWorkload`, or `setting.ID` for a protocol setting.
    #[wasm_bindgen(js_name = withSetup)]
    pub fn with_setup(&self, field: &str, value: &str) -> Result<String, JsValue> {
        self.session.with_setup(field, value).map_err(thrown)
    }

    /// The scenario's text without the user's actions.
    #[wasm_bindgen(js_name = originText)]
    pub fn origin_text(&self) -> Result<String, JsValue> {
        self.session.origin_text().map_err(thrown)
    }

    /// The text of the scenario that the fields of the page's form for a new run describe.
    #[wasm_bindgen(js_name = newRun)]
    pub fn new_run(&self, fields: &str) -> Result<String, JsValue> {
        self.session.new_run(Fields(fields)).map_err(thrown)
    }

    /// A scenario's text with its title and description set from the form fields `title`, `title.zh`, `about`
    /// and `about.zh`.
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

    /// The current branch as a Mermaid sequence diagram. `notes` has a translation of each result of
    /// `mermaidNotes`, separated by NUL.
    pub fn mermaid(&self, notes: Option<String>) -> String {
        let timeline = self.session.timeline();
        let mut notes = notes.iter().flat_map(|notes| notes.split('\0'));
        let translate = &mut |note: Phrase| notes.next().unwrap_or(note.as_str()).to_owned();
        timeline.mermaid(timeline.cursor().branch, translate).join("\n") + "\n"
    }

    /// Exports the current branch in the JSON format `consensus-playground/run`, including `link` if given.
    /// The `actions` array is left empty: fetch it in chunks with `jsonActions`.
    #[wasm_bindgen(unchecked_return_type = "object")]
    pub fn json(&self, link: Option<String>) -> Result<JsValue, JsValue> {
        plain(&self.session.json(link))
    }

    /// The next chunk of actions for the export that `json` returns, skipping the first `from` actions.
    #[wasm_bindgen(js_name = jsonActions, unchecked_return_type = "object[]")]
    pub fn json_actions(&self, from: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.actions_json(from.into(), JSON_SLICE_WORK))
    }
}
