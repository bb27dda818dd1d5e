//! A task that a teacher gives: a protocol's text with gaps, and requirements that searches decide.
//!
//! All of it stands in comments that begin with `#:` (docs/tasks.md). So a task is still Python, and links,
//! files and saved work carry it like any other text. No verdict is stored: each reader searches again.

mod assumptions;
mod gap;
mod grade;
mod marks;
mod markup;
#[cfg(not(target_arch = "wasm32"))]
mod review;

pub use grade::{Grade, conclusion};
pub use marks::TaskMarks;
#[cfg(not(target_arch = "wasm32"))]
pub use markup::difference;
pub use markup::is_task;
#[cfg(not(target_arch = "wasm32"))]
pub use review::{grade, grade_handout, grade_with_doubt, handout_conclusion, review, search};

use serde::Serialize;

use crate::explore::{CONVERGED, LIVENESS, Properties, Request};
use crate::model::budget::Budget;
use crate::scenario::line_reader::Parsed;
use crate::scenario::{TextError, text};
use crate::timeline::Timeline;
use markup::{Directive, Markup, error};
use stdx::{Say, phrase, text_file};

/// The most states of one search, unless the task names a number.
const STATES_MAX: u32 = 1_000_000;

/// A task, with the teacher's solution or a student's answer in its gaps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Assignment {
    /// Its name in the course, if it is part of one.
    pub id: Option<String>,
    /// The task's instructions. The English text is used if there is no Chinese one.
    pub about: super::Words,
    /// A checksum of everything outside the gaps: the same for a task and all answers to it.
    pub checksum: String,
    /// The scenario from which the searches begin.
    pub scenario: String,
    /// The number of its nodes.
    pub nodes: u16,
    /// True if the text makes random choices. The report of a search says if it tried all outcomes.
    pub is_randomised: bool,
    /// The budget of each search, by kind of event.
    pub budget: Vec<(&'static str, u8)>,
    /// The requirements, all of which must be met.
    pub requirements: Vec<Requirement>,
    /// The protocol's text for students; `None` where this is a student's text.
    pub handout: Option<String>,
}

/// A requirement of a task: one search, and the result that the search must have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Requirement {
    /// The line that asks for it.
    pub line: u32,
    /// True if some run must reach a goal, false if no run may break a property.
    pub is_goal: bool,
    /// The goal or the property, as the task writes it.
    pub subject: String,
    /// The lines of the search's request, without the budget.
    pub request: Vec<String>,
}

impl Requirement {
    /// The requirement as it is written in the task, such as `always invariants`.
    pub fn name(&self) -> String {
        [if self.is_goal { "reach " } else { "always " }, &self.subject].concat()
    }
}

/// Why a text is refused before any of its handlers runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// Its `#:` lines or its gaps are malformed.
    Unreadable(TextError),
    /// It was changed outside its gaps.
    Changed(TextError),
    /// A gap changes a field that the task declares `readonly`, its ghost state or its assumptions.
    Forbidden(TextError),
}

impl From<TextError> for Refusal {
    fn from(error: TextError) -> Self {
        Refusal::Unreadable(error)
    }
}

impl From<Refusal> for TextError {
    fn from(refusal: Refusal) -> Self {
        let (Refusal::Unreadable(error) | Refusal::Changed(error) | Refusal::Forbidden(error)) =
            refusal;
        error
    }
}

/// Everything of a task outside its gaps: the same text for the teacher's version and all answers to it.
///
/// # Errors
/// The reason to refuse the text.
pub fn outline(source: &str) -> Result<String, Refusal> {
    Ok(Markup::read(&text_file::plain(source))?.outline)
}

/// Reads a task from a protocol's text.
///
/// # Errors
/// A mistake in the task or the protocol, or a student's change outside the gaps.
pub fn read(source: &str) -> Result<Assignment, TextError> {
    let source = text_file::plain(source);
    let markup = Markup::read(&source)?;
    let Some(task) = markup.first("task") else {
        return error(1, "expected “#: task” and an instruction".into());
    };
    let (scenario, start) = scenario(&markup, &source, task.number)?;
    let usual = Request::usual(start.scenario()).plan;
    let budget = match markup.first("budget") {
        Some(line) => usual.budget.changed_by(line.value).or_else(|expected| {
            error(line.number, phrase!("expected {0}", stdx::Phrase::choices(&expected)))
        })?,
        None => usual.budget,
    };
    let chinese = markup.first("task.zh").unwrap_or(task);
    Ok(Assignment {
        id: markup.first("id").map(|line| line.value.to_owned()),
        about: super::Words { en: task.value.to_owned(), zh: chinese.value.to_owned() },
        scenario,
        nodes: start.world().config().nodes,
        is_randomised: start.scenario().is_randomised(),
        budget: Budget::words().zip(budget.numbers()).collect(),
        requirements: requirements(&markup, usual.properties, task.number),
        checksum: markup.checksum,
        handout: markup.handout,
    })
}

/// Builds the scenario from the text alone, so that switches and settings of the page cannot change a
/// verdict. Returns it as text, and opened.
fn scenario(markup: &Markup<'_>, source: &str, task_line: u32) -> Parsed<(String, Timeline)> {
    let mut whole = format!("protocol {}\n", crate::protocols::PYTHON);
    let mut places = vec![task_line];
    for Directive { number, keyword, value } in markup.all(&markup::OF_SCENARIO) {
        whole.push_str(&format!("{} {value}\n", keyword.replace("task", "about")));
        places.push(*number);
    }
    places.push(task_line);
    whole.push_str("program\n");
    whole.push_str(source);
    let scenario = text::parse(&whole).or_else(|wrong| {
        match places.get(wrong.line.saturating_sub(1) as usize) {
            Some(line) => error(*line, wrong.message),
            None => Err(TextError { line: wrong.line - places.len() as u32, ..wrong }),
        }
    })?;
    let timeline = Timeline::open(scenario).or_else(|why| error(task_line, why.said()))?;
    // A search reports only the violations that come after its first state.
    match timeline.world().violations().first() {
        Some(violation) => error(task_line, phrase!("violated at the start: {0}", violation.why)),
        None => Ok((whole, timeline)),
    }
}

fn requirements(markup: &Markup<'_>, declared: Properties, task_line: u32) -> Vec<Requirement> {
    let mut options = vec![format!("states {STATES_MAX}")];
    let own = markup.all(&markup::OF_SEARCH);
    options.extend(own.map(|line| format!("{} {}", line.keyword, line.value)));
    let is_said = |value: &str| markup.all(&["always"]).any(|line| line.value == value);
    // Convergence includes the `eventually_` functions.
    let converges = declared.converged || is_said(CONVERGED);
    let declared =
        declared.names().filter(|name| !(is_said(name) || converges && *name == LIVENESS));
    let declared: Vec<_> =
        declared.map(|value| Directive { number: task_line, keyword: "always", value }).collect();
    let requirement = |line: &Directive<'_>| {
        let is_goal = line.keyword == "reach";
        let mut request = options.clone();
        match is_goal {
            true => request.extend(super::goal::request(line.value.split(" and "))),
            false => request.extend([format!("property {}", line.value), "only".to_owned()]),
        }
        Requirement { line: line.number, is_goal, subject: line.value.to_owned(), request }
    };
    declared.iter().chain(markup.all(&["always", "reach"])).map(requirement).collect()
}
