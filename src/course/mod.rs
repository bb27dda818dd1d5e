//! The course: lessons and challenges, as data that people write and the engine checks.
//!
//! **Problem.** Text that describes a run goes out of date: when the run changes, a caption, the correct
//! answer to a question, or the goal of an exercise can become wrong. And no author's claim should have to be
//! taken on trust.
//!
//! **Method.** A chapter is a text file (`content/course/*.txt`, read by [`parse()`]). A lesson is a built-in
//! scenario with captions, each attached to a step of its run, counted in actions. What a caption claims is
//! written next to it in the syntax of a scenario's `expect`. A question asks for a prediction: each choice
//! has a condition, and the correct choice is the one whose condition holds when the run reaches that step,
//! so there is no answer key that could be wrong. A challenge is a starting scenario, a goal in the
//! explorer's syntax ([`crate::explore::Goal`]) and a stored run that reaches it. `verify` replays all of it.
//!
//! **Left out.** The learner's progress, which the page stores, and anything specific to one protocol.

pub mod assignment;
mod condition;
mod goal;
mod hint;
mod parse;
pub mod play;
mod quiz;
mod reasons;
#[cfg(not(target_arch = "wasm32"))]
pub mod shipped;
#[cfg(not(target_arch = "wasm32"))]
mod verify;

pub use goal::reached;
pub use hint::hint_request;
pub use parse::parse;
pub(crate) use parse::{split_language, words};
pub use quiz::{Quiz, QuizKind, quiz};
pub use reasons::{StepReason, reasons};
#[cfg(not(target_arch = "wasm32"))]
pub use verify::{Complaint, validate_blocks, verify, verify_blocks};
#[cfg(not(target_arch = "wasm32"))]
pub use verify::{Finding, verify_challenges, verify_item};

use serde::Serialize;

/// The bounds on a chapter. A text beyond one is refused, with the bound named.
pub mod bounds {
    /// Bytes of a chapter's text.
    pub const CHAPTER_BYTES_MAX: usize = 131_072;
    /// Lessons and challenges of a chapter.
    pub const ITEMS_MAX: usize = 40;
    /// Steps of a lesson.
    pub const STEPS_MAX: usize = 40;
    /// Choices of a question.
    pub const CHOICES_MAX: usize = 4;
}

/// A text in every language that the page speaks; the reader refuses a chapter that lacks one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Words {
    /// English.
    pub en: String,
    /// Simplified Chinese.
    pub zh: String,
}

impl Words {
    /// Copies a text that was written in only one language to the other, so that no reader gets an empty one.
    pub(crate) fn fill_missing_language(&mut self) {
        if self.en.is_empty() {
            self.en.clone_from(&self.zh);
        } else if self.zh.is_empty() {
            self.zh.clone_from(&self.en);
        }
    }
}

/// Lessons and challenges about one thing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Chapter {
    /// The chapter's identifier in URLs and in the progress that the page stores.
    pub id: String,
    /// Its title.
    pub title: Words,
    /// Its lessons and challenges, in order.
    pub items: Vec<Item>,
}

/// A lesson or a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Item {
    /// The item's identifier in URLs and in the progress that the page stores.
    pub id: String,
    /// The line on which it begins.
    #[serde(skip)]
    pub line: u32,
    /// Its title.
    pub title: Words,
    /// Its subject, or the task.
    pub about: Words,
    /// Its content.
    pub task: Task,
}

/// The content of an item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Task {
    /// A run that is explained step by step.
    Lesson(Lesson),
    /// A goal that the learner must reach in a run.
    Challenge(Challenge),
    /// A protocol to be completed.
    Exercise(Exercise),
}

/// A task of the course: see [`assignment`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Exercise {
    /// The teacher's text, followed by the item's name, title and instruction as directives.
    pub program: String,
    /// The number of the chapter's line just before the first line of `program`.
    #[serde(skip)]
    pub program_line: u32,
}

/// A lesson: a run with captions that explain it step by step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Lesson {
    /// The shipped scenario that is played.
    pub scenario: String,
    /// The lesson's captions, in the order of the run.
    pub steps: Vec<Step>,
}

/// One caption of a lesson, and the point in the run that it describes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Step {
    /// The moment, in actions from the beginning of the run.
    pub at: u64,
    /// The line on which it begins.
    #[serde(skip)]
    pub line: u32,
    /// The sentence.
    pub say: Words,
    /// Conditions that must hold at this moment for the sentence to be true; goals, as
    /// [`crate::explore::goal_of`] reads them.
    #[serde(skip)]
    pub claims: Vec<String>,
    /// The question that is asked at the lesson's previous step and answered at this one.
    pub question: Option<Question>,
}

/// A prediction that is asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Question {
    /// The line on which it is asked.
    #[serde(skip)]
    pub line: u32,
    /// The question.
    pub ask: Words,
    /// The predictions to choose from.
    pub choices: Vec<Choice>,
}

/// A prediction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Choice {
    /// Its text.
    pub say: Words,
    /// The conditions under which this choice is correct: goals, one per line, that must all hold at the step
    /// that answers the question.
    pub when: String,
}

/// Something that a learner is to bring about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Challenge {
    /// The scenario from whose end it begins.
    pub start: String,
    /// The line of the chapter on which the `start` scenario begins.
    #[serde(skip)]
    pub start_line: u32,
    /// The goals to reach, one a line, all at once.
    pub goal: String,
    /// A hint.
    pub hint: Words,
    /// Scenario steps that reach the goal from the end of `start`.
    pub solution: String,
    /// The line of the chapter on which the solution begins.
    #[serde(skip)]
    pub solution_line: u32,
}
