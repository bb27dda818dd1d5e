//! Checking client histories against consistency models.

use consistency::history_files::{judged, read};
use consistency::transactions::{BASES, Isolation};
use consistency::{MODELS, Model};

use super::{Error, ErrorKind, Run};
use crate::history::earned_verdict;

/// Whether a history satisfies a consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// It does.
    Holds,
    /// It does not.
    #[non_exhaustive]
    Violated {
        /// The explanation.
        reason: String,
        /// The lines of the text, from one, on which the conflicting operations are called. Empty for a
        /// [`Run`].
        lines: Vec<u32>,
    },
    /// The checker reached its limit, the model does not apply to these operations, or no result could have
    /// shown a violation.
    #[non_exhaustive]
    Undecided {
        /// Which of these, in words.
        reason: String,
    },
}

/// Checks a recorded history against a consistency model, such as `linearizable` or `causal`, or against an
/// isolation level, such as `repeatable-read`.
///
/// The format (Jepsen's EDN, JSON or log lines, porcupine's, etcd's, JSON lines) and the type of object are
/// guessed from the text. `docs/histories.md` in the repository describes them.
///
/// # Errors
/// There is no such model, or a line cannot be read.
pub fn check_history(text: &str, model: &str) -> Result<Verdict, Error> {
    let checked = match (Model::of_id(model), Isolation::of(model)) {
        (Some(_), _) => judged(text, None, None, model),
        // A level is an option behind the object's name, and takes the place of the model.
        (None, Some(_)) => {
            judged(text, None, Some(&format!("\nguarantee {model}")), "serializable")
        }
        (None, None) => {
            let levels =
                BASES.iter().map(|(_, name)| *name).filter(|name| Model::of_id(name).is_none());
            return Err(unknown_model(model, levels));
        }
    };
    let checked = checked.map_err(|message| match read(text, None, None) {
        // Only the reader's own error has the line as a number.
        Err(error) => Error::new(ErrorKind::History, error.message).at_line(error.line),
        Ok(_) => Error::new(ErrorKind::History, message),
    })?;
    Ok(match checked.holds {
        Some(true) => Verdict::Holds,
        Some(false) => Verdict::Violated { reason: checked.why, lines: checked.culprits },
        None => Verdict::Undecided { reason: checked.why },
    })
}

impl Run {
    /// Checks what the clients of this run have seen against a consistency model, such as `linearizable`.
    ///
    /// # Errors
    /// There is no such model.
    pub fn check_history(&self, model: &str) -> Result<Verdict, Error> {
        use consistency::Verdict::{GaveUp, Holds, NotApplicable, Violated};
        let model = Model::of_id(model).ok_or_else(|| unknown_model(model, std::iter::empty()))?;
        Ok(match earned_verdict(&self.world, model) {
            Ok(Holds(_)) => Verdict::Holds,
            Ok(Violated(violation)) => {
                Verdict::Violated { reason: violation.explanation, lines: Vec::new() }
            }
            Ok(GaveUp(reason) | NotApplicable(reason)) | Err(reason) => {
                Verdict::Undecided { reason: reason.to_owned() }
            }
        })
    }
}

fn unknown_model(found: &str, levels: impl Iterator<Item = &'static str>) -> Error {
    let names: Vec<&str> = MODELS.iter().map(|info| info.id).chain(levels).collect();
    let message =
        format!("there is no consistency model “{found}”; expected one of: {}", names.join(", "));
    Error::new(ErrorKind::History, message)
}
