//! Messages between nodes (BHG §7.4): the two phases, and what a participant in doubt asks.

use crate::model::ids::NodeSet;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Request, Tone};
use crate::protocols::bank::{Tx, Vote};
use stdx::Phrase;

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(clippy::large_enum_variant)] // Messages in flight are shared, and public code takes them apart.
pub enum Message {
    /// Phase 1: "Can you commit this?"
    Prepare {
        /// The transaction.
        tx: Tx,
        /// The request.
        request: Request,
        /// The participants.
        participants: NodeSet,
    },
    /// A participant's answer to `Prepare`: yes, which binds it, or no.
    Vote {
        /// The transaction.
        tx: Tx,
        /// The vote.
        vote: Vote,
    },
    /// Phase 2: the decision.
    Decision {
        /// The transaction.
        tx: Tx,
        /// True for commit, false for abort.
        commit: bool,
    },
    /// The participant has committed.
    Acknowledge {
        /// The transaction.
        tx: Tx,
    },
    /// A participant in doubt asks for the decision.
    Inquiry {
        /// The transaction.
        tx: Tx,
    },
    /// A participant's answer to an `Inquiry` if it does not know the decision either.
    Uncertain {
        /// The transaction.
        tx: Tx,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Append, reply: false },
    MessageKind { name: "Vote", tone: Tone::Vote, reply: true },
    MessageKind { name: "Decision", tone: Tone::Control, reply: false },
    MessageKind { name: "Acknowledge", tone: Tone::Control, reply: true },
    MessageKind { name: "Inquiry", tone: Tone::Vote, reply: false },
    MessageKind { name: "Uncertain", tone: Tone::Vote, reply: true },
];

impl Message {
    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Prepare { .. } => 0,
            Message::Vote { .. } => 1,
            Message::Decision { .. } => 2,
            Message::Acknowledge { .. } => 3,
            Message::Inquiry { .. } => 4,
            Message::Uncertain { .. } => 5,
        }
    }

    /// The transaction it is about.
    pub fn tx(&self) -> Tx {
        match self {
            Message::Prepare { tx, .. }
            | Message::Vote { tx, .. }
            | Message::Decision { tx, .. }
            | Message::Acknowledge { tx }
            | Message::Inquiry { tx }
            | Message::Uncertain { tx } => *tx,
        }
    }

    /// The text on the message's arrow, and its details.
    pub fn label(&self) -> MessageLabel {
        let mut fields = vec![Field::new("transaction", self.tx())];
        match self {
            Message::Prepare { request, participants, .. } => {
                fields.push(Field::new("operation", &request.operation));
                fields.push(Field::new("participants", participants));
            }
            Message::Vote { vote, .. } => {
                let words = vote.map_or_else(|refusal| refusal.words(), |()| "yes");
                fields.push(Field::new("vote", words));
            }
            Message::Decision { .. } => fields.push(Field::new("decision", self.word())),
            _ => {}
        }
        MessageLabel { short: Phrase::field(&self.tx(), &self.word()), fields }
    }

    /// The message's name, such as `prepare`. A full label puts the transaction's id before the name.
    pub(super) fn word(&self) -> &'static str {
        match self {
            Message::Prepare { .. } => "prepare",
            Message::Vote { vote: Ok(()), .. } => "yes",
            Message::Vote { .. } => "no",
            Message::Decision { commit: true, .. } => "commit",
            Message::Decision { .. } => "abort",
            Message::Acknowledge { .. } => "done",
            Message::Inquiry { .. } => "decided?",
            Message::Uncertain { .. } => "in doubt",
        }
    }
}
