//! Messages between nodes, by the paper's names: Paxos phases 1 and 2, one instance for each
//! participant (GL §4.2).

use super::state::{Accepted, Ballot};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Request, Tone};
use crate::protocols::bank::{Tx, Vote};
use stdx::{Phrase, phrase};

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Asks a participant to vote on a transaction.
    Prepare {
        /// The transaction.
        tx: Tx,
        /// The request.
        request: Request,
        /// The participants.
        participants: NodeSet,
    },
    /// A leader asks an acceptor for a promise, for all instances of the transaction.
    Phase1a {
        /// The transaction.
        tx: Tx,
        /// The leader's ballot.
        ballot: Ballot,
    },
    /// The promise, with what the acceptor has accepted in each instance.
    Phase1b {
        /// The transaction.
        tx: Tx,
        /// The ballot promised.
        ballot: Ballot,
        /// The accepted votes.
        accepted: Accepted,
    },
    /// A participant votes in ballot 0, or a leader proposes in its own.
    Phase2a {
        /// The transaction.
        tx: Tx,
        /// The participant whose vote this Paxos instance decides.
        instance: NodeId,
        /// The ballot.
        ballot: Ballot,
        /// The vote: Prepared, or the reason for Aborted.
        vote: Vote,
    },
    /// An acceptor reports that it has accepted a vote.
    Phase2b {
        /// The transaction.
        tx: Tx,
        /// The participant whose vote this Paxos instance decides.
        instance: NodeId,
        /// The ballot.
        ballot: Ballot,
        /// The accepted vote.
        vote: Vote,
    },
    /// Announces whether a transaction commits or aborts.
    Decision {
        /// The transaction.
        tx: Tx,
        /// Commit or abort.
        commit: bool,
    },
}

/// The index in `KINDS` of `Phase2a`, which carries a vote or a proposal.
pub const PHASE_2A: u8 = 3;
/// The index in `KINDS` of `Phase2b`, which reports an acceptance.
pub const PHASE_2B: u8 = 4;

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Append, reply: false },
    MessageKind { name: "Phase1a", tone: Tone::Control, reply: false },
    MessageKind { name: "Phase1b", tone: Tone::Control, reply: true },
    MessageKind { name: "Phase2a", tone: Tone::Vote, reply: false },
    MessageKind { name: "Phase2b", tone: Tone::Vote, reply: true },
    MessageKind { name: "Decision", tone: Tone::Append, reply: false },
];

impl Message {
    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Prepare { .. } => 0,
            Message::Phase1a { .. } => 1,
            Message::Phase1b { .. } => 2,
            Message::Phase2a { .. } => PHASE_2A,
            Message::Phase2b { .. } => PHASE_2B,
            Message::Decision { .. } => 5,
        }
    }

    /// The transaction it is about.
    pub fn tx(&self) -> Tx {
        match self {
            Message::Prepare { tx, .. }
            | Message::Phase1a { tx, .. }
            | Message::Phase1b { tx, .. }
            | Message::Phase2a { tx, .. }
            | Message::Phase2b { tx, .. }
            | Message::Decision { tx, .. } => *tx,
        }
    }

    /// The human-readable label of the message.
    pub fn label(&self) -> MessageLabel {
        let mut fields = vec![Field::new("transaction", self.tx())];
        let tx = self.tx();
        let short = match self {
            Message::Prepare { request, participants, .. } => {
                fields.push(Field::new("operation", &request.operation));
                fields.push(Field::new("participants", participants));
                phrase!("{0} prepare", tx)
            }
            Message::Phase1a { ballot, .. } => {
                fields.push(Field::new("ballot", ballot));
                phrase!("{0} ballot {1}?", tx, ballot)
            }
            Message::Phase1b { ballot, accepted, .. } => {
                fields.push(Field::new("ballot", ballot));
                fields.extend(accepted.iter().map(|(instance, (ballot, vote))| {
                    Field::new(
                        phrase!("accepted for {0}", instance),
                        phrase!("{0} in ballot {1}", word(*vote), ballot),
                    )
                }));
                phrase!("{0} promise {1}", tx, ballot)
            }
            Message::Phase2a { instance, ballot, vote, .. }
            | Message::Phase2b { instance, ballot, vote, .. } => {
                fields.push(Field::new("instance of", instance));
                fields.push(Field::new("ballot", ballot));
                fields.push(Field::new("value", word(*vote)));
                let sign = if vote.is_ok() { "yes" } else { "no" };
                match self {
                    Message::Phase2a { .. } => phrase!("{0} {1} {2}", tx, instance, sign),
                    _ => phrase!("{0} ack {1} {2}", tx, instance, sign),
                }
            }
            Message::Decision { commit, .. } => {
                let words = if *commit { "commit" } else { "abort" };
                fields.push(Field::new("decision", words));
                Phrase::field(&tx, &words)
            }
        };
        MessageLabel { short, fields }
    }
}

/// A vote as the paper calls it.
pub fn word(vote: Vote) -> &'static str {
    if vote.is_ok() { "prepared" } else { "aborted" }
}
