//! Messages between nodes. The first four are phase 1 and phase 2 (p1a, p1b, p2a and p2b in
//! "Paxos Made Moderately Complex").

use std::sync::Arc;

use super::pvalue::{Ballot, Command, Pvalue};
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::phrase;

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise a ballot, for all slots at once.
    Prepare {
        /// The candidate's ballot.
        ballot: Ballot,
        /// The first slot whose decision the candidate does not know.
        first: u64,
    },
    /// Phase 1b: promises to accept nothing below this ballot, and reports the values accepted so far.
    Promise {
        /// The ballot promised.
        ballot: Ballot,
        /// The accepted values, from the slot asked about on.
        pvalues: Vec<(u64, Arc<Pvalue>)>,
    },
    /// Phase 2a: asks an acceptor to accept a command for a slot.
    Accept {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot.
        slot: u64,
        /// The proposed command.
        command: Arc<Command>,
    },
    /// Phase 2b: the acceptor has accepted the proposal.
    Accepted {
        /// The ballot of the proposal.
        ballot: Ballot,
        /// Its slot.
        slot: u64,
    },
    /// Rejects a message because the acceptor has promised a higher ballot.
    Preempted {
        /// The ballot promised.
        promised: Ballot,
    },
    /// Announces the decisions for consecutive slots.
    Decision {
        /// The first slot.
        first: u64,
        /// The decided commands of slot `first` and the slots after it.
        commands: Vec<Arc<Command>>,
    },
    /// The leader's periodic announcement that it is alive.
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
        /// All slots up to this one are decided.
        decided: u64,
    },
    /// Asks for the decisions that the sender has missed.
    CatchUp {
        /// The first slot whose decision is missing.
        first: u64,
    },
}

/// The kinds, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Prepare", tone: Tone::Vote, reply: false },
    MessageKind { name: "Promise", tone: Tone::Vote, reply: true },
    MessageKind { name: "Accept", tone: Tone::Append, reply: false },
    MessageKind { name: "Accepted", tone: Tone::Append, reply: true },
    MessageKind { name: "Preempted", tone: Tone::Control, reply: true },
    MessageKind { name: "Decision", tone: Tone::Append, reply: false },
    MessageKind { name: "Heartbeat", tone: Tone::Control, reply: false },
    MessageKind { name: "CatchUp", tone: Tone::Control, reply: false },
];

impl Message {
    /// The number of the ballot that the message belongs to.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Prepare { ballot, .. }
            | Message::Promise { ballot, .. }
            | Message::Accept { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Preempted { promised: ballot }
            | Message::Heartbeat { ballot, .. } => ballot.number(),
            Message::Decision { .. } | Message::CatchUp { .. } => 0,
        }
    }

    /// The message's index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Prepare { .. } => 0,
            Message::Promise { .. } => 1,
            Message::Accept { .. } => 2,
            Message::Accepted { .. } => 3,
            Message::Preempted { .. } => 4,
            Message::Decision { .. } => 5,
            Message::Heartbeat { .. } => 6,
            Message::CatchUp { .. } => 7,
        }
    }

    /// The human-readable label of the message.
    pub fn label(&self) -> MessageLabel {
        let (short, fields) = match self {
            Message::Prepare { ballot, first } => (
                phrase!("prepare B{0}", ballot),
                vec![Field::new("ballot", ballot), Field::new("from slot", first)],
            ),
            Message::Promise { ballot, pvalues } => {
                let list: Vec<String> = pvalues
                    .iter()
                    .map(|(slot, pvalue)| format!("{slot}: B{} {}", pvalue.ballot, pvalue.command))
                    .collect();
                let list = if list.is_empty() { "nothing".to_owned() } else { list.join(", ") };
                (
                    phrase!("promise B{0}", ballot),
                    vec![Field::new("ballot", ballot), Field::new("accepted", list)],
                )
            }
            Message::Accept { ballot, slot, command } => (
                phrase!("accept {0}?", slot),
                vec![
                    Field::new("ballot", ballot),
                    Field::new("slot", slot),
                    Field::new("command", command),
                ],
            ),
            Message::Accepted { ballot, slot } => (
                phrase!("accepted {0}", slot),
                vec![Field::new("ballot", ballot), Field::new("slot", slot)],
            ),
            Message::Preempted { promised } => {
                (phrase!("no: B{0}", promised), vec![Field::new("promised", promised)])
            }
            Message::Decision { first, commands } => {
                let list: Vec<String> =
                    commands.iter().map(|command| command.to_string()).collect();
                let short = match commands.len() as u64 {
                    0 | 1 => phrase!("decided {0}", first),
                    count => phrase!("decided {0}–{1}", first, first + count - 1),
                };
                (short, vec![Field::new("slot", first), Field::new("commands", list.join(", "))])
            }
            Message::Heartbeat { ballot, decided } => (
                "heartbeat".into(),
                vec![Field::new("ballot", ballot), Field::new("decided up to", decided)],
            ),
            Message::CatchUp { first } => {
                (phrase!("catch up {0}", first), vec![Field::new("from slot", first)])
            }
        };
        MessageLabel { short, fields }
    }
}
