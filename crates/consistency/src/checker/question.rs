//! Questions about a history that take the place of the consistency models, and are answered in one step.

use super::file_checker::{Answered, Checker};
use super::options::Options;
use crate::formats::HistoryFile;
use crate::history::evidence::NO_RESULT;
use crate::invariants::{Bounds, Invariant};
use crate::transactions::Isolation;
use crate::verdict::{Limits, Verdict};

/// The only question about a history.
#[derive(Clone, Copy)]
pub(crate) enum Question {
    /// The rule of a test.
    Rule(Invariant, Bounds),
    /// A level of isolation.
    Level(Isolation),
    /// None, because no operation has a result that could be wrong.
    Idle,
}

impl Question {
    /// `None` if the history is judged by consistency models.
    pub fn of(file: &HistoryFile, options: &Options<'_>) -> Option<Question> {
        match file.recorded.subject.invariant {
            Some(invariant) if !file.recorded.is_idle() => {
                Some(Question::Rule(invariant, options.bounds))
            }
            _ if file.is_idle() => Some(Question::Idle),
            _ => options.level.map(Question::Level),
        }
    }

    /// The word that stands in the place of a model's.
    pub fn id(self) -> &'static str {
        match self {
            Question::Rule(..) => "rule",
            Question::Level(_) => "level",
            Question::Idle => "idle",
        }
    }

    /// The answer; where a level does not hold, with those that do.
    pub fn answer(self, file: &HistoryFile, limits: Limits) -> (Answered, Option<String>) {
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
