//! The door to the course: chapters, goals, tasks, hints, questions, reasons and surveys.

use stdx::Say;
use stdx::conclusion::{Conclusion, Findings};
use wasm_bindgen::prelude::*;

use super::{Playground, count, plain, thrown};
use crate::course;
use crate::experiments::survey::survey;
use crate::page::session::SessionError;
use crate::scenario::{TextError, text};

/// Reads a chapter of the course.
///
/// # Errors
/// The fault in the text, with its place.
#[wasm_bindgen(js_name = courseChapter, unchecked_return_type = "Chapter")]
pub fn course_chapter(text: &str) -> Result<JsValue, JsValue> {
    match course::parse(text) {
        Ok(chapter) => plain(&chapter),
        Err(error) => Err(thrown(SessionError::text(error.said()))),
    }
}

#[wasm_bindgen]
impl Playground {
    /// The next question about the future of this run; null if nothing notable happens soon.
    #[wasm_bindgen(unchecked_return_type = "Quiz | null")]
    pub fn quiz(&self) -> Result<JsValue, JsValue> {
        plain(&course::quiz(self.session.timeline()))
    }

    /// The first moment from `from` to the present one at which all goals hold, each on a line; null where
    /// there is none.
    #[wasm_bindgen(unchecked_return_type = "number | null")]
    pub fn reached(&self, goals: &str, from: f64) -> Result<JsValue, JsValue> {
        let reached = course::reached(self.session.timeline(), goals, count(from));
        plain(&reached.map_err(|error| thrown(SessionError::text(error)))?)
    }
}

fn misread(TextError { line, column, message }: TextError) -> JsValue {
    thrown(SessionError { line: Some(line), column: Some(column), ..SessionError::text(message) })
}

/// Reads a teacher's task, or a student's answer to it, from a protocol's text.
///
/// # Errors
/// The mistake in the text, with its line.
#[wasm_bindgen(js_name = assignmentOf, unchecked_return_type = "Assignment")]
pub fn assignment_of(source: &str) -> Result<JsValue, JsValue> {
    plain(&course::assignment::read(source).map_err(misread)?)
}

/// The request of the search that decides the requirement at `index` of a task.
///
/// # Errors
/// The mistake in the text, with its line; or there is no such requirement.
#[wasm_bindgen(js_name = requirementRequest)]
pub fn requirement_request(source: &str, index: usize) -> Result<String, JsValue> {
    let task = course::assignment::read(source).map_err(misread)?;
    let request = task.requirements.get(index).map(|requirement| task.request(requirement));
    request.ok_or_else(|| {
        thrown(SessionError::request(format!("the task has no requirement {index}").into()))
    })
}

/// The verdict on a task, from the conclusion on each requirement. A missing one is inconclusive.
///
/// # Errors
/// A part is no conclusion.
#[wasm_bindgen(js_name = taskConclusion, unchecked_return_type = "Conclusion")]
pub fn task_conclusion(
    #[wasm_bindgen(unchecked_param_type = "(Conclusion | undefined)[]")] parts: JsValue,
) -> Result<JsValue, JsValue> {
    let parts: Vec<Option<Conclusion>> = serde_wasm_bindgen::from_value(parts)?;
    let missing = Findings::default().conclude();
    plain(&Conclusion::of_all(parts.iter().map(|part| part.as_ref().unwrap_or(&missing))))
}

/// The request of the search behind a challenge's hint.
///
/// # Errors
/// A start or a solution that cannot be carried out.
#[wasm_bindgen(js_name = hintRequest)]
pub fn hint_request(start: &str, solution: &str, goals: &str) -> Result<String, JsValue> {
    course::hint_request(start, solution, goals).map_err(|why| thrown(SessionError::text(why)))
}

/// The reasons for the `count` steps that the scenario `found` adds to the scenario `start`.
///
/// # Errors
/// The mistake in a text.
#[wasm_bindgen(js_name = reasonsOf, unchecked_return_type = "StepReason[]")]
pub fn reasons_of(start: &str, found: &str, count: usize) -> Result<JsValue, JsValue> {
    let first = text::parse(start).map_err(misread)?.steps.len();
    plain(&course::reasons(&text::parse(found).map_err(misread)?, first, count))
}

/// Latency and staleness of a scenario's cluster over so many seeds.
///
/// # Errors
/// The mistake in the text, or a protocol without a register.
#[wasm_bindgen(js_name = surveyOf, unchecked_return_type = "Survey")]
pub fn survey_of(scenario: &str, seeds: u32) -> Result<JsValue, JsValue> {
    let survey = survey(&text::parse(scenario).map_err(misread)?, seeds);
    plain(&survey.map_err(|why| thrown(SessionError::text(why)))?)
}
