//! The bindings of the Steps panel, with the types of `steps.d.ts`. They are for our page only.

use wasm_bindgen::prelude::*;

use super::editing::moment;
use super::{Playground, plain, thrown};
use crate::page::fields::Fields;
use crate::timeline::edit::Edit;

#[wasm_bindgen]
impl Playground {
    /// The `StepRow`s `from..=to`, or the first of them.
    #[wasm_bindgen(js_name = stepRows, skip_typescript)]
    pub fn step_rows(&self, from: u32, to: u32) -> Result<JsValue, JsValue> {
        plain(&self.session.step_rows(from.into(), to.into()))
    }

    /// The `ListedNote`s of the present branch.
    #[wasm_bindgen(js_name = listedNotes, skip_typescript)]
    pub fn listed_notes(&self) -> Result<JsValue, JsValue> {
        plain(&self.session.listed_notes())
    }

    /// Makes an insertion of the action that was just applied at this moment.
    #[wasm_bindgen(js_name = keepLaterSteps, skip_typescript)]
    pub fn keep_later_steps(&mut self, branch: u32, index: u32) -> Result<(), JsValue> {
        self.session.edit_steps(Edit::Insert { former: moment(branch, index) }).map_err(thrown)
    }

    /// Deletes a step, counted from one.
    #[wasm_bindgen(js_name = deleteStep, skip_typescript)]
    pub fn delete_step(&mut self, step: u32) -> Result<(), JsValue> {
        self.session.edit_steps(Edit::Delete { step: step.into() }).map_err(thrown)
    }

    /// Moves a step so that it follows another.
    #[wasm_bindgen(js_name = moveStep, skip_typescript)]
    pub fn move_step(&mut self, step: u32, after: u32) -> Result<(), JsValue> {
        self.session
            .edit_steps(Edit::Move { step: step.into(), after: after.into() })
            .map_err(thrown)
    }

    /// Writes one note from its remarks.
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

    /// Replaces all notes of a step.
    #[wasm_bindgen(js_name = restoreNotes, skip_typescript)]
    pub fn restore_notes(&mut self, branch: u32, index: u32, form: &str) -> Result<(), JsValue> {
        self.session.restore_notes(moment(branch, index), Fields(form)).map_err(thrown)
    }

    /// Goes on with a branch that ends at the present step.
    #[wasm_bindgen(js_name = endHere, skip_typescript)]
    pub fn end_here(&mut self) -> Result<(), JsValue> {
        self.session.timeline_mut().end_here().map_err(|refusal| thrown(refusal.into()))
    }
}
