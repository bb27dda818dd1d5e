//! Text in, verdict out, as plain data: what the page is told of a file.

use serde::Serialize;

use crate::checker::Checker;
use crate::checker::options::{Options, unknown};
use crate::checker::question::Question;
use crate::formats::{BYTES_MAX, HistoryFile, named};
use crate::model::Model;
use crate::verdict::{Limits, Verdict};

/// A file and the verdict on it.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct JudgedFile {
    /// The word of the format it was read in.
    pub format: &'static str,
    /// The word of the object it was taken to be about.
    pub object: &'static str,
    /// The number of operations.
    pub operations: u32,
    /// The number of clients.
    pub clients: u32,
    /// True if the guarantee holds; `None` where that could not be said.
    pub holds: Option<bool>,
    /// Why not, or why that could not be said.
    pub why: String,
    /// The lines on which the operations are called that cannot be ordered.
    pub culprits: Vec<u32>,
}

/// Reads and judges a history; words that are absent are guessed from the text.
///
/// # Errors
/// The fault in the text or the options.
pub fn judged(
    text: &str,
    format: Option<&str>,
    object: Option<&str>,
    guarantee: &str,
) -> Result<JudgedFile, String> {
    let options = Options::parse(format, object)?;
    let Some(model) = Model::of_id(guarantee) else {
        return Err(unknown("guarantee", guarantee));
    };
    let file =
        HistoryFile::read(text, &options.reading, BYTES_MAX).map_err(|error| error.to_string())?;
    let recorded = file.recorded();
    let verdict = match Question::of(&file, &options) {
        Some(Question::Level(level)) => Checker::new(&file, Limits::default()).level(level).verdict,
        Some(question) => question.answer(&file, Limits::default()).0.verdict,
        None => Checker::new(&file, Limits::default()).model(model).verdict,
    };
    let holds = verdict.holds();
    let (why, culprits) = match verdict {
        Verdict::Holds(_) => (String::new(), Vec::new()),
        Verdict::Violated(violation) => (violation.explanation, violation.culprits),
        Verdict::GaveUp(why) | Verdict::NotApplicable(why) => (why.to_owned(), Vec::new()),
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
