//! Messages between nodes: the three phases (Skeen 1981 §5) and the termination protocol
//! (Skeen 1982).

use crate::model::ids::NodeSet;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Request, Tone};
use crate::protocols::bank::{State, Tx, Vote};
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
    /// A participant's answer to `Prepare`: yes or no.
    Vote {
        /// The transaction.
        tx: Tx,
        /// The vote.
        vote: Vote,
    },
    /// Phase 2: announces that all have voted yes. Sent by the coordinator, or by a site that took over.
    PreCommit {
        /// The transaction.
        tx: Tx,
    },
    /// A site that took over wants to abort.
    PreAbort {
        /// The transaction.
        tx: Tx,
    },
    /// The state of this site: the answer to `PreCommit`, `PreAbort` and `Inquiry`.
    Acknowledge {
        /// The transaction.
        tx: Tx,
        /// The transaction's state at the sender.
        state: State,
    },
    /// Phase 3: the decision.
    Decision {
        /// The transaction.
        tx: Tx,
        /// True for commit, false for abort.
        commit: bool,
    },
    /// A site that took over asks another for its state in the transaction.
    Inquiry {
        /// The transaction.
        tx: Tx,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Append, reply: false },
    MessageKind { name: "Vote", tone: Tone::Vote, reply: true },
    MessageKind { name: "PreCommit", tone: Tone::Append, reply: false },
    MessageKind { name: "PreAbort", tone: Tone::Append, reply: false },
    MessageKind { name: "Acknowledge", tone: Tone::Vote, reply: true },
    MessageKind { name: "Decision", tone: Tone::Control, reply: false },
    MessageKind { name: "Inquiry", tone: Tone::Control, reply: false },
];

impl Message {
    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Prepare { .. } => 0,
            Message::Vote { .. } => 1,
            Message::PreCommit { .. } => 2,
            Message::PreAbort { .. } => 3,
            Message::Acknowledge { .. } => 4,
            Message::Decision { .. } => 5,
            Message::Inquiry { .. } => 6,
        }
    }

    /// The transaction it is about.
    pub fn tx(&self) -> Tx {
        match self {
            Message::Prepare { tx, .. }
            | Message::Vote { tx, .. }
            | Message::PreCommit { tx }
            | Message::PreAbort { tx }
            | Message::Acknowledge { tx, .. }
            | Message::Decision { tx, .. }
            | Message::Inquiry { tx } => *tx,
        }
    }

    /// The text on the message's arrow, and its details.
    pub fn label(&self) -> MessageLabel {
        let mut fields = vec![Field::new("transaction", self.tx())];
        let what = match self {
            Message::Prepare { request, participants, .. } => {
                fields.push(Field::new("operation", &request.operation));
                fields.push(Field::new("participants", participants));
                "prepare"
            }
            Message::Vote { vote, .. } => {
                let words = vote.map_or_else(|refusal| refusal.words(), |()| "yes");
                fields.push(Field::new("vote", words));
                if vote.is_ok() { "yes" } else { "no" }
            }
            Message::PreCommit { .. } => "pre-commit",
            Message::PreAbort { .. } => "pre-abort",
            Message::Acknowledge { state, .. } => {
                fields.push(Field::new("state", state.word()));
                state.word()
            }
            Message::Decision { commit, .. } => {
                let words = if *commit { "commit" } else { "abort" };
                fields.push(Field::new("decision", words));
                words
            }
            Message::Inquiry { .. } => "how far?",
        };
        MessageLabel { short: Phrase::field(&self.tx(), &what), fields }
    }
}
