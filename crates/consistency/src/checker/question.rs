//! Single checks that replace the list of consistency models, such as a workload's invariant.

use super::file_checker::{Answered, Checker};
use super::options::Options;
use crate::formats::HistoryFile;
use crate::history::evidence::NO_RESULT;
use crate::invariants::{Bounds, Invariant};
use crate::transactions::Isolation;
use crate::verdict::{Limits, Verdict};
use stdx::Phrase;

/// A single check that is run instead of the consistency models.
#[derive(Clone, Copy)]
pub(crate) enum Question {
    /// Check a workload's invariant, with the workload's parameters.
    Rule(Invariant, Bounds),
    /// Check one isolation level.
    Level(Isolation),
    /// Check nothing, because no operation has a result that could be wrong.
    Idle,
}

impl Question {
    /// The single check that the file or the options call for; `None` if the consistency models apply.
    pub fn of(file: &HistoryFile, options: &Options<'_>) -> Option<Question> {
        match file.recorded.subject.invariant {
            Some(invariant) if !file.recorded.is_idle() => {
                Some(Question::Rule(invariant, options.bounds))
            }
            _ if file.is_idle() => Some(Question::Idle),
            _ => options.level.map(Question::Level),
        }
    }

    /// The identifier that reports use for this check in place of a model's id.
    pub fn id(self) -> &'static str {
        match self {
            Question::Rule(..) => "rule",
            Question::Level(_) => "level",
            Question::Idle => "idle",
        }
    }

    /// Runs the check. For a violated isolation level, also returns a sentence that names the strongest
    /// levels that hold.
    pub fn answer(self, file: &HistoryFile, limits: Limits) -> (Answered, Option<Phrase>) {
        let verdict = match self {
            Question::Rule(invariant, bounds) => invariant.judge(&file.recorded.history, &bounds),
            Question::Idle => Verdict::NotApplicable(NO_RESULT),
            Question::Level(level) => {
                let checker = Checker::new(file, limits);
                let answered = checker.level(level);
                let strongest = if answered.verdict.holds() == Some(false) {
                    checker.strongest()
                } else {
                    None
                };
                return (answered, strongest.map(|strongest| strongest.sentence()));
            }
        };
        (verdict.into(), None)
    }
}
