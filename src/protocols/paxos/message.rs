//! Messages between Paxos nodes. The first four are those of phases 1a, 1b, 2a and 2b.

use super::ballot::{Ballot, Proposal};
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::{Phrase, Say, phrase};

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise a ballot and to report its last accepted proposal.
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the acceptor's promise to accept no proposal below `ballot`.
    Promise {
        /// The ballot promised.
        ballot: Ballot,
        /// The highest-numbered proposal that the acceptor has accepted, if any.
        accepted: Option<Proposal>,
    },
    /// Phase 2a: asks an acceptor to accept a proposal.
    Accept {
        /// The proposal to accept.
        proposal: Proposal,
    },
    /// Phase 2b: the acceptor has accepted a proposal.
    Accepted {
        /// The accepted proposal.
        proposal: Proposal,
    },
    /// Tells a proposer that a higher ballot is promised, so that it can abandon its own. Safety does not
    /// depend on this message (§2.2).
    Rejected {
        /// The ballot of the rejected `Prepare` or `Accept`.
        ballot: Ballot,
        /// The higher ballot that the acceptor has promised.
        promised: Ballot,
    },
    /// Announces the chosen value, from a distinguished learner to other learners (§2.3).
    Chosen {
        /// The chosen value.
        value: Text,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Vote, reply: false },
    MessageKind { name: "Promise", tone: Tone::Vote, reply: true },
    MessageKind { name: "Accept", tone: Tone::Append, reply: false },
    MessageKind { name: "Accepted", tone: Tone::Append, reply: true },
    MessageKind { name: "Rejected", tone: Tone::Control, reply: true },
    MessageKind { name: "Chosen", tone: Tone::Append, reply: false },
];

impl Message {
    /// The number of the message's ballot: the promised one for `Rejected`, and 0 for `Chosen`.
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

    /// The message's index into [`KINDS`].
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

    /// The text on the message's arrow, and the name-value pairs shown as its details.
    pub fn label(&self) -> MessageLabel {
        let (short, fields) = match self {
            Message::Prepare { ballot } => {
                (phrase!("prepare {0}", ballot), vec![Field::new("ballot", ballot)])
            }
            Message::Promise { ballot, accepted } => (
                match accepted {
                    Some(it) => {
                        phrase!("promise {0}, accepted {1}: {2}", ballot, it.ballot, it.value)
                    }
                    None => phrase!("promise {0}", ballot),
                },
                vec![Field::new("ballot", ballot), Field::new("accepted", or_nothing(accepted))],
            ),
            Message::Accept { proposal } => (phrase!("accept {0}", proposal), fields_of(proposal)),
            Message::Accepted { proposal } => {
                (phrase!("accepted {0}", proposal.ballot), fields_of(proposal))
            }
            Message::Rejected { ballot, promised } => (
                phrase!("no: {0}", promised),
                vec![Field::new("ballot", ballot), Field::new("promised", promised)],
            ),
            Message::Chosen { value } => {
                (phrase!("chosen {0}", value), vec![Field::new("value", value)])
            }
        };
        MessageLabel { short, fields }
    }
}

fn fields_of(proposal: &Proposal) -> Vec<Field> {
    vec![Field::new("ballot", proposal.ballot), Field::new("value", &proposal.value)]
}

/// Formats an optional value, with "nothing" for `None`.
pub fn or_nothing(what: &Option<impl Say>) -> Phrase {
    what.as_ref().map_or_else(|| "nothing".into(), Say::said)
}
