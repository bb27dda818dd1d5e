//! Wording that several protocols share.

use crate::protocol::Answer;
use crate::protocol::wording::{NodeStep, Wording, does, does_all, ignores, refuses};
use stdx::{Phrase, phrase};

/// Describes the refusal of a request; `None` unless the node answered it with a redirection.
pub(super) fn redirection(step: &NodeStep<'_>, reason: Phrase) -> Option<Wording> {
    match step.replies.first()?.1.answer {
        Answer::Redirect(Some(other)) => {
            Some(refuses(phrase!("{0}, so it redirects the client to {1}", reason, other)))
        }
        Answer::Redirect(None) => Some(refuses(reason)),
        Answer::Done { .. } => None,
    }
}

pub(super) fn request_in_progress() -> Wording {
    ignores(phrase!("it is already working on this request"))
}

pub(super) fn repeated_request() -> Wording {
    does(phrase!("recognises a request that it has already handled"))
}

pub(super) fn late_answer() -> Wording {
    ignores(phrase!("it no longer waits for this answer"))
}

pub(super) fn duplicate_answer() -> Wording {
    ignores(phrase!("it has already counted this answer"))
}

/// Describes a crash or a restart that loses no data.
pub(super) fn keeps_copies() -> Wording {
    does(phrase!("keeps its copies on its disk"))
}

pub(super) fn local_read() -> Wording {
    does(phrase!("reads its own copy"))
}

/// A routine step, of which only the event and the messages are reported.
pub(super) fn uneventful() -> Wording {
    does_all(Vec::new()).routine()
}

/// Describes a step by its changes, or as routine if there are none.
pub(super) fn changes_or_routine(clauses: Vec<Phrase>) -> Wording {
    if clauses.is_empty() { uneventful() } else { does_all(clauses) }
}

/// Describes a timeout on which a node resends unanswered messages.
pub(super) fn retransmission(step: &NodeStep<'_>) -> Wording {
    if step.sent.is_empty() { uneventful() } else { does(phrase!("still lacks answers")) }
}

/// A phrase that says how many of the replies needed for a quorum have been counted.
pub(super) fn counted(count: u32, needed: u32, noun: Phrase) -> Phrase {
    match count < needed {
        true => phrase!("has {0} of the {1} {2} that it needs", count, needed, noun),
        false => phrase!("has {0} {1} so far", count, noun),
    }
}

/// A number, or a range such as `3–5`.
pub(super) fn range(first: u64, last: u64) -> String {
    if first < last { format!("{first}–{last}") } else { last.to_string() }
}
