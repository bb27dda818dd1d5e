//! Checking client histories against consistency models.

use consistency::formats::read;
use consistency::report::{Judging, judged};
use consistency::transactions::{BASES, Isolation};
use consistency::{Limits, MODELS, Model};
use stdx::conclusion::Conclusion;

use super::{Error, ErrorKind, Run};
use crate::history::earned_verdict;

/// Whether a history satisfies a consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The history satisfies the model.
    Holds,
    /// The history violates the model.
    #[non_exhaustive]
    Violated {
        /// An explanation of the violation.
        reason: String,
        /// The lines of the history's text, counted from 1, on which the conflicting operations are called.
        /// Empty for a [`Run`].
        lines: Vec<u32>,
    },
    /// The checker reached its limit, the model does not apply to these operations, or no result could have
    /// shown a violation.
    #[non_exhaustive]
    Undecided {
        /// An explanation of why the check is undecided.
        reason: String,
    },
}

/// Checks a recorded history against a consistency model, such as `linearizable` or `causal`, or against an
/// isolation level, such as `repeatable-read`.
///
/// The format (Jepsen's EDN, JSON or log lines, porcupine's, etcd's, JSON lines, CSV) and the type of object
/// are guessed from the text. `docs/histories.md` in the repository describes them.
///
/// # Errors
/// There is no such model, or a line cannot be read.
pub fn check_history(text: &str, model: &str) -> Result<Verdict, Error> {
    let (options, model) = question(model)?;
    let checked = judged(text, None, options.as_deref(), model)
        .map_err(|it| unreadable(text, it.to_string()))?;
    Ok(match checked.holds {
        Some(true) => Verdict::Holds,
        Some(false) => {
            Verdict::Violated { reason: checked.why.to_string(), lines: checked.culprits }
        }
        None => Verdict::Undecided { reason: checked.why.to_string() },
    })
}

/// Like [`check_history`], with the conclusion that the command `history` prints. A history without
/// operations is inconclusive.
///
/// # Errors
/// There is no such model, or a line cannot be read.
pub fn history_conclusion(text: &str, model: &str) -> Result<Conclusion, Error> {
    let (options, model) = question(model)?;
    match Judging::open(text, None, options.as_deref(), model, Limits::default()) {
        Ok(mut judging) => {
            while judging.advance(u64::MAX).verdict.is_none() {}
            Ok(judging.conclusion())
        }
        Err((_, message)) => {
            let empty = read(text, None, None).err().and_then(|error| error.conclusion());
            empty.ok_or_else(|| unreadable(text, message.to_string()))
        }
    }
}

/// Translates the name of a consistency model or isolation level into the options and the model that are
/// passed to the checker.
fn question(model: &str) -> Result<(Option<String>, &str), Error> {
    match (Model::of_id(model), Isolation::of(model)) {
        (Some(_), _) => Ok((None, model)),
        // The checker takes an isolation level as an option after the object's name. It then overrides the
        // model.
        (None, Some(_)) => Ok((Some(format!("\nguarantee {model}")), "serializable")),
        (None, None) => {
            let levels =
                BASES.iter().map(|(_, name)| *name).filter(|name| Model::of_id(name).is_none());
            Err(unknown_model(model, levels))
        }
    }
}

fn unreadable(text: &str, message: String) -> Error {
    match read(text, None, None) {
        // The message has no line number as a field, so parse the history again to get the parser's own
        // error.
        Err(error) => Error::new(ErrorKind::History, error.message).at_line(error.line),
        Ok(_) => Error::new(ErrorKind::History, message),
    }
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
                Verdict::Violated { reason: violation.explanation.to_string(), lines: Vec::new() }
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
