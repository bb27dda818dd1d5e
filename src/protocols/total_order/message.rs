//! Messages between nodes: to the sequencer and from it (Défago et al. §4.1), and between
//! epochs (Viewstamped Replication).

use std::sync::Arc;

use super::log::{Cast, Entry, Log};
use super::recovery::Told;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::{Phrase, Say, phrase};

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A replica submits a message to the sequencer, which is to number it and send it to all.
    Forward {
        /// The message.
        cast: Cast,
    },
    /// The sequencer sends a message with its number.
    Order {
        /// The sequencer's epoch.
        epoch: u64,
        /// The message and its number.
        entry: Arc<Entry>,
        /// The sequence number up to which all messages are stable.
        stable: u64,
    },
    /// A replica has received everything up to a number.
    Ack {
        /// The epoch of the sequencer to which the acknowledgement is sent.
        epoch: u64,
        /// The sequence number up to which the replica has received every message.
        received: u64,
    },
    /// The sequencer's heartbeat, with the highest stable sequence number.
    Stable {
        /// The sequencer's epoch.
        epoch: u64,
        /// The last sequence number that the sequencer has assigned.
        last: u64,
        /// The last number that is stable.
        stable: u64,
    },
    /// A replica asks the sequencer to resend the messages that it lacks.
    Resend {
        /// The epoch of the sequencer asked.
        epoch: u64,
        /// The first missing sequence number; 0 if the replica lacks the log with which the epoch began.
        first: u64,
    },
    /// A replica that suspects the sequencer starts a new epoch, and asks the others for their logs.
    Collect {
        /// The new epoch.
        epoch: u64,
    },
    /// The answer to `Collect`.
    Received {
        /// The new epoch.
        epoch: u64,
        /// The epoch from which the sender's log comes.
        installed: u64,
        /// The messages received.
        log: Arc<Log>,
    },
    /// The new sequencer gives out the history with which its epoch begins.
    Begin {
        /// The new epoch.
        epoch: u64,
        /// All messages so far.
        log: Arc<Log>,
    },
    /// The answer to a message of an older epoch.
    Refused {
        /// The epoch that the sender has joined.
        epoch: u64,
    },
    /// A replica that has lost its disk asks the others for their epoch and log.
    Recover {
        /// When the recovery began, on the sender's clock. It identifies the request.
        began_ms: u64,
    },
    /// The answer to `Recover`.
    Recovered {
        /// The `began_ms` of the `Recover` that this message answers.
        began_ms: u64,
        /// The sender's state.
        told: Told,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Forward", tone: Tone::Client, reply: false },
    MessageKind { name: "Order", tone: Tone::Append, reply: false },
    MessageKind { name: "Ack", tone: Tone::Append, reply: true },
    MessageKind { name: "Stable", tone: Tone::Control, reply: false },
    MessageKind { name: "Resend", tone: Tone::Append, reply: false },
    MessageKind { name: "Collect", tone: Tone::Vote, reply: false },
    MessageKind { name: "Received", tone: Tone::Vote, reply: true },
    MessageKind { name: "Begin", tone: Tone::Vote, reply: false },
    MessageKind { name: "Refused", tone: Tone::Control, reply: true },
    MessageKind { name: "Recover", tone: Tone::Vote, reply: false },
    MessageKind { name: "Recovered", tone: Tone::Vote, reply: true },
];

impl Message {
    /// The epoch to which the message belongs.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Order { epoch, .. }
            | Message::Ack { epoch, .. }
            | Message::Stable { epoch, .. }
            | Message::Resend { epoch, .. }
            | Message::Collect { epoch }
            | Message::Received { epoch, .. }
            | Message::Begin { epoch, .. }
            | Message::Refused { epoch } => *epoch,
            Message::Recovered { told, .. } => told.epoch,
            Message::Forward { .. } | Message::Recover { .. } => 0,
        }
    }

    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Forward { .. } => 0,
            Message::Order { .. } => 1,
            Message::Ack { .. } => 2,
            Message::Stable { .. } => 3,
            Message::Resend { .. } => 4,
            Message::Collect { .. } => 5,
            Message::Received { .. } => 6,
            Message::Begin { .. } => 7,
            Message::Refused { .. } => 8,
            Message::Recover { .. } => 9,
            Message::Recovered { .. } => 10,
        }
    }

    /// The text on the message's arrow, and its details.
    pub fn label(&self) -> MessageLabel {
        let epoch_field = |epoch: &u64| Field::new("epoch", epoch);
        let (short, fields) = match self {
            Message::Forward { cast } => (
                cast.request.operation.said(),
                vec![
                    Field::new("message", name(cast)),
                    Field::new("carries", &cast.request.operation),
                ],
            ),
            Message::Order { epoch, entry, stable } => (
                phrase!("{0}: {1}", entry.number, entry),
                vec![
                    epoch_field(epoch),
                    Field::new("number", entry.number),
                    Field::new("message", name(&entry.cast)),
                    Field::new("carries", entry),
                    Field::new("stable up to", stable),
                ],
            ),
            Message::Ack { epoch, received } => (
                phrase!("got {0}", received),
                vec![epoch_field(epoch), Field::new("received up to", received)],
            ),
            Message::Stable { epoch, last, stable } => (
                phrase!("stable {0}", stable),
                vec![
                    epoch_field(epoch),
                    Field::new("stable up to", stable),
                    Field::new("last number", last),
                ],
            ),
            Message::Resend { epoch, first: 0 } => {
                ("all?".into(), vec![epoch_field(epoch), Field::new("lacks", "the history")])
            }
            Message::Resend { epoch, first } => {
                (phrase!("{0}?", first), vec![epoch_field(epoch), Field::new("lacks", first)])
            }
            Message::Collect { epoch } => {
                (phrase!("collect E{0}", epoch), vec![epoch_field(epoch)])
            }
            Message::Received { epoch, installed, log } => (
                phrase!("has {0}", log.len()),
                vec![
                    epoch_field(epoch),
                    Field::new("history of epoch", installed),
                    Field::new("received up to", log.len()),
                ],
            ),
            Message::Begin { epoch, log } => (
                phrase!("begin E{0}", epoch),
                vec![epoch_field(epoch), Field::new("history up to", log.len())],
            ),
            Message::Refused { epoch } => (phrase!("now E{0}", epoch), vec![epoch_field(epoch)]),
            Message::Recover { .. } => ("new disk".into(), vec![Field::new("disk", "new")]),
            Message::Recovered { told: Told { epoch, installed, log, .. }, .. } => (
                phrase!("in E{0}", epoch),
                vec![
                    epoch_field(epoch),
                    Field::new("history of epoch", installed),
                    Field::new("history up to", log.len()),
                ],
            ),
        };
        MessageLabel { short, fields }
    }
}

/// A message's identifier for display: its origin, the origin's start count, and its counter.
fn name(cast: &Cast) -> Phrase {
    let id = cast.id;
    phrase!("{0} of {1}, start {2}", id.count, id.origin, id.start)
}
