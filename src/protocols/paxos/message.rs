//! Messages between nodes. The first four are 1a, 1b, 2a and 2b of the papers.

use super::ballot::{Ballot, Proposal};
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::worded;

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// "Promise me this ballot, and tell me what you have accepted."
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
    },
    /// "I promise: nothing below this ballot. Here is what I have accepted."
    Promise {
        /// The ballot promised.
        ballot: Ballot,
        /// The proposal accepted in the highest ballot, if there is one.
        accepted: Option<Proposal>,
    },
    /// "Accept this."
    Accept {
        /// The proposal.
        proposal: Proposal,
    },
    /// "I have accepted it."
    Accepted {
        /// The proposal.
        proposal: Proposal,
    },
    /// "I have promised a higher ballot": to whom it may save time (§2.4).
    Rejected {
        /// The ballot refused.
        ballot: Ballot,
        /// The ballot promised.
        promised: Ballot,
    },
    /// "This is chosen": from a distinguished learner to the others (§2.3).
    Chosen {
        /// The value.
        value: Text,
    },
}

/// The kinds, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Vote, reply: false },
    MessageKind { name: "Promise", tone: Tone::Vote, reply: true },
    MessageKind { name: "Accept", tone: Tone::Append, reply: false },
    MessageKind { name: "Accepted", tone: Tone::Append, reply: true },
    MessageKind { name: "Rejected", tone: Tone::Control, reply: true },
    MessageKind { name: "Chosen", tone: Tone::Append, reply: false },
];

impl Message {
    /// The ballot that the message is of.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Prepare { ballot }
            | Message::Promise { ballot, .. }
            | Message::Rejected { promised: ballot, .. } => ballot.number(),
            Message::Accept { proposal } | Message::Accepted { proposal } => {
                proposal.ballot.number()
            }
            Message::Chosen { .. } => 0,
        }
    }

    /// The message's place in [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Prepare { .. } => 0,
            Message::Promise { .. } => 1,
            Message::Accept { .. } => 2,
            Message::Accepted { .. } => 3,
            Message::Rejected { .. } => 4,
            Message::Chosen { .. } => 5,
        }
    }

    /// Its view for a person.
    pub fn label(&self) -> MessageLabel {
        let (short, fields) = match self {
            Message::Prepare { ballot } => {
                (worded!("prepare {0}", ballot), vec![Field::new("ballot", ballot)])
            }
            Message::Promise { ballot, accepted } => (
                match accepted {
                    Some(it) => {
                        worded!("promise {0}, accepted {1}: {2}", ballot, it.ballot, it.value)
                    }
                    None => worded!("promise {0}", ballot),
                },
                vec![Field::new("ballot", ballot), Field::new("accepted", or_nothing(accepted))],
            ),
            Message::Accept { proposal } => (worded!("accept {0}", proposal), fields_of(proposal)),
            Message::Accepted { proposal } => {
                (worded!("accepted {0}", proposal.ballot), fields_of(proposal))
            }
            Message::Rejected { ballot, promised } => (
                worded!("no: {0}", promised),
                vec![Field::new("ballot", ballot), Field::new("promised", promised)],
            ),
            Message::Chosen { value } => {
                (worded!("chosen {0}", value), vec![Field::new("value", value)])
            }
        };
        MessageLabel { short, fields }
    }
}

fn fields_of(proposal: &Proposal) -> Vec<Field> {
    vec![Field::new("ballot", proposal.ballot), Field::new("value", &proposal.value)]
}

/// Prints an optional value.
pub fn or_nothing(what: &Option<impl ToString>) -> String {
    what.as_ref().map_or_else(|| "nothing".to_owned(), ToString::to_string)
}
