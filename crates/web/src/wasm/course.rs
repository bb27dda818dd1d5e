//! Bindings for the course: chapters, goals, tasks, hints, quiz questions, explanations and surveys.

use stdx::Say;
use stdx::conclusion::{Conclusion, Findings};
use wasm_bindgen::prelude::*;

use super::{Playground, count, plain, thrown};
use crate::session::SessionError;
use consensus_playground::course;
use consensus_playground::experiments::survey::survey;
use consensus_playground::scenario::{TextError, text};

/// Parses the text of a course chapter.
///
/// # Errors
/// The text is invalid; the message says where.
#[wasm_bindgen(js_name = courseChapter, unchecked_return_type = "Chapter")]
pub fn course_chapter(text: &str) -> Result<JsValue, JsValue> {
    match course::parse(text) {
        Ok(chapter) => plain(&chapter),
        Err(error) => Err(thrown(SessionError::text(error.said()))),
    }
}

#[wasm_bindgen]
impl Playground {
    /// A quiz question about what happens next in this run; null if nothing notable happens soon.
    #[wasm_bindgen(unchecked_return_type = "Quiz | null")]
    pub fn quiz(&self) -> Result<JsValue, JsValue> {
        plain(&course::quiz(self.session.timeline()))
    }

    /// The first step, from `from` to the current one, at which all `goals` (one per line) hold; null if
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

/// Parses a teacher's task, or a student's answer to it, from a protocol's source code.
///
/// # Errors
/// The source code is invalid; the error has the line and column.
#[wasm_bindgen(js_name = assignmentOf, unchecked_return_type = "Assignment")]
pub fn assignment_of(source: &str) -> Result<JsValue, JsValue> {
    plain(&course::assignment::read(source).map_err(misread)?)
}

/// The options, one per line, of the state-space search that checks a task's requirement at `index`.
///
/// # Errors
/// The source code is invalid, or the task has no such requirement.
#[wasm_bindgen(js_name = requirementRequest)]
pub fn requirement_request(source: &str, index: usize) -> Result<String, JsValue> {
    let task = course::assignment::read(source).map_err(misread)?;
    let request = task.requirements.get(index).map(|requirement| task.request(requirement));
    request.ok_or_else(|| {
        thrown(SessionError::request(format!("the task has no requirement {index}").into()))
    })
}

/// Combines the conclusions on a task's requirements into one verdict. An undefined conclusion counts as
/// inconclusive.
///
/// # Errors
/// `parts` is not an array of conclusions.
#[wasm_bindgen(js_name = taskConclusion, unchecked_return_type = "Conclusion")]
pub fn task_conclusion(
    #[wasm_bindgen(unchecked_param_type = "(Conclusion | undefined)[]")] parts: JsValue,
) -> Result<JsValue, JsValue> {
    let parts: Vec<Option<Conclusion>> = serde_wasm_bindgen::from_value(parts)?;
    let missing = Findings::default().conclude();
    plain(&Conclusion::of_all(parts.iter().map(|part| part.as_ref().unwrap_or(&missing))))
}

/// The options, one per line, of the state-space search that computes a hint for a challenge. `start` is the
/// challenge's scenario, and `solution` has the steps that solve it.
///
/// # Errors
/// The scenario or the solution cannot be parsed or run.
#[wasm_bindgen(js_name = hintRequest)]
pub fn hint_request(start: &str, solution: &str, goals: &str) -> Result<String, JsValue> {
    course::hint_request(start, solution, goals).map_err(|why| thrown(SessionError::text(why)))
}

/// Explains each of the `count` steps that the scenario `found` adds to the scenario `start`.
///
/// # Errors
/// The text of either scenario is invalid.
#[wasm_bindgen(js_name = reasonsOf, unchecked_return_type = "StepReason[]")]
pub fn reasons_of(start: &str, found: &str, count: usize) -> Result<JsValue, JsValue> {
    let first = text::parse(start).map_err(misread)?.steps.len();
    plain(&course::reasons(&text::parse(found).map_err(misread)?, first, count))
}

/// Measures the latency and the stale reads of a scenario's cluster with each seed from 1 to `seeds`.
///
/// # Errors
/// The scenario is invalid, its cluster cannot start, or its protocol has no read/write register.
#[wasm_bindgen(js_name = surveyOf, unchecked_return_type = "Survey")]
pub fn survey_of(scenario: &str, seeds: u32) -> Result<JsValue, JsValue> {
    let survey = survey(&text::parse(scenario).map_err(misread)?, seeds);
    plain(&survey.map_err(|why| thrown(SessionError::text(why)))?)
}
