//! Parses and checks a history in one call, and returns a serialisable summary.

use serde::Serialize;
use stdx::{Phrase, Say};

use crate::checker::Checker;
use crate::checker::options::{Options, unknown};
use crate::checker::question::Question;
use crate::formats::named;
use crate::model::Model;
use crate::verdict::{Limits, Verdict};

/// A summary of a history file and of the verdict on one model.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JudgedFile {
    /// The identifier of the file's format, such as `edn`.
    pub format: &'static str,
    /// The name of the object type or workload, such as `register`.
    pub object: &'static str,
    /// The number of operations.
    pub operations: u32,
    /// The number of clients.
    pub clients: u32,
    /// Whether the model holds; `None` if the check was inconclusive.
    pub holds: Option<bool>,
    /// The explanation of a violation or of an inconclusive check; empty if the model holds.
    pub why: Phrase,
    /// The line numbers of the operations that together prove a violation.
    pub culprits: Vec<u32>,
}

/// Parses a history and checks the model named `guarantee`. The format and object are detected if not given.
///
/// # Errors
/// The text cannot be parsed, or an option is invalid.
pub fn judged(
    text: &str,
    format: Option<&str>,
    object: Option<&str>,
    guarantee: &str,
) -> Result<JudgedFile, Phrase> {
    let options = Options::parse(format, object)?;
    let Some(model) = Model::of_id(guarantee) else {
        return Err(unknown("guarantee", guarantee));
    };
    let file = options.read(text).map_err(|error| error.said())?;
    let recorded = file.recorded();
    let verdict = match Question::of(&file, &options) {
        Some(Question::Level(level)) => Checker::new(&file, Limits::default()).level(level).verdict,
        Some(question) => question.answer(&file, Limits::default()).0.verdict,
        None => Checker::new(&file, Limits::default()).model(model).verdict,
    };
    let holds = verdict.holds();
    let (why, culprits) = match verdict {
        Verdict::Holds(_) => (Phrase::default(), Vec::new()),
        Verdict::Violated(violation) => (violation.explanation, violation.culprits),
        Verdict::GaveUp(why) | Verdict::NotApplicable(why) => (why.into(), Vec::new()),
    };
    let line = |index: &u32| recorded.lines.get(*index as usize).copied();
    let (format, object) = (file.format().0, named(recorded).1);
    Ok(JudgedFile {
        format,
        object,
        operations: recorded.lines.len() as u32,
        clients: recorded.history.clients() as u32,
        holds,
        why,
        culprits: culprits.iter().filter_map(line).collect(),
    })
}
