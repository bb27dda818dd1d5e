//! The bindings of the Steps panel, with the types of `steps.d.ts`. They are for our page only.

use wasm_bindgen::prelude::*;

use super::editing::moment;
use super::{Playground, plain, thrown};
use crate::fields::Fields;
use consensus_playground::timeline::edit::Edit;

#[wasm_bindgen]
impl Playground {
    /// The `StepRow`s of the steps `from..=to`; only the first few if the steps are costly to replay.
    #[wasm_bindgen(js_name = stepRows, skip_typescript)]
    pub fn step_rows(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.step_rows(from.into(), to.into()))
    }

    /// The `ListedNote`s of the present branch.
    #[wasm_bindgen(js_name = listedNotes, skip_typescript)]
    pub fn listed_notes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.listed_notes())
    }

    /// Turns the action that was just applied into an insertion: the steps that followed step `index` of the
    /// former `branch` are replayed after it.
    #[wasm_bindgen(js_name = keepLaterSteps, skip_typescript)]
    pub fn keep_later_steps(&mut self, branch: u32, index: u32) -> Result<(), JsValue> {
        self.session.edit_steps(Edit::Insert { former: moment(branch, index) }).map_err(thrown)
    }

    /// Deletes a step of the current branch. Steps are numbered from 1.
    #[wasm_bindgen(js_name = deleteStep, skip_typescript)]
    pub fn delete_step(&mut self, step: u32) -> Result<(), JsValue> {
        self.session.edit_steps(Edit::Delete { step: step.into() }).map_err(thrown)
    }

    /// Moves the step with the number `step` so that it follows the step with the number `after`.
    #[wasm_bindgen(js_name = moveStep, skip_typescript)]
    pub fn move_step(&mut self, step: u32, after: u32) -> Result<(), JsValue> {
        self.session
            .edit_steps(Edit::Move { step: step.into(), after: after.into() })
            .map_err(thrown)
    }

    /// Replaces or adds the note at `position` among the notes of step `index`, and moves it to step `to`.
    /// `form` has the lists `label`, `en` and `zh`, with one item for each remark of the note.
    #[wasm_bindgen(js_name = writeNote, skip_typescript)]
    pub fn write_note(
        &mut self,
        branch: u32,
        index: u32,
        position: u32,
        to: u32,
        form: &str,
    ) -> Result<(), JsValue> {
        let at = moment(branch, index);
        self.session.write_note(at, position as usize, to.into(), Fields(form)).map_err(thrown)
    }

    /// Replaces all notes of step `index` with the texts in the lists `en` and `zh` of `form`.
    #[wasm_bindgen(js_name = restoreNotes, skip_typescript)]
    pub fn restore_notes(&mut self, branch: u32, index: u32, form: &str) -> Result<(), JsValue> {
        self.session.restore_notes(moment(branch, index), Fields(form)).map_err(thrown)
    }

    /// Switches to a new branch that ends at the current step.
    #[wasm_bindgen(js_name = endHere, skip_typescript)]
    pub fn end_here(&mut self) -> Result<(), JsValue> {
        self.session.timeline_mut().end_here().map_err(|refusal| thrown(refusal.into()))
    }
}
