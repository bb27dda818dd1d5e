//! Messages between nodes: a question and an answer for each of the two phases (ABD §3).

use super::state::{Known, Round, Version};
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::phrase;

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Asks a replica for its version of a register.
    Query {
        /// The round (one phase of one operation) that sends the query.
        round: Round,
        /// The register asked about.
        key: Text,
        /// For a put: its client session. The replica also reports the last put that it knows of that
        /// session.
        session: Option<u32>,
    },
    /// The answer to `Query`.
    QueryReply {
        /// The round that this reply belongs to.
        round: Round,
        /// The replica's version; none where the register was never written.
        version: Option<Version>,
        /// The last put that the replica knows of the queried session.
        known: Option<Known>,
    },
    /// Asks a replica to store a version, unless it holds a higher tag.
    Store {
        /// The round (one phase of one operation) that sends the version.
        round: Round,
        /// The register.
        key: Text,
        /// Its tag and value.
        version: Version,
    },
    /// Acknowledges a `Store`: the replica now holds that tag or a higher one.
    StoreReply {
        /// The round that this reply belongs to.
        round: Round,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Query", tone: Tone::Vote, reply: false },
    MessageKind { name: "QueryReply", tone: Tone::Vote, reply: true },
    MessageKind { name: "Store", tone: Tone::Append, reply: false },
    MessageKind { name: "StoreReply", tone: Tone::Append, reply: true },
];

impl Message {
    /// The counter of the version that the message carries.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::QueryReply { version: Some(version), .. } | Message::Store { version, .. } => {
                version.tag.counter
            }
            _ => 0,
        }
    }

    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Query { .. } => 0,
            Message::QueryReply { .. } => 1,
            Message::Store { .. } => 2,
            Message::StoreReply { .. } => 3,
        }
    }

    /// The human-readable label of the message.
    pub fn label(&self) -> MessageLabel {
        let (short, fields) = match self {
            Message::Query { round, key, .. } => {
                (phrase!("{0}?", key), vec![Field::new("register", key), round_field(*round)])
            }
            Message::QueryReply { round, version, known } => {
                let (short, mut fields) = match version {
                    None => ("none".into(), vec![Field::new("tag", "none")]),
                    Some(version) => (phrase!("tag {0}", version.tag), version_fields(version)),
                };
                if let Some(known) = known {
                    fields.push(Field::new("session's last put", known.tag));
                }
                fields.push(round_field(*round));
                (short, fields)
            }
            Message::Store { round, key, version } => {
                let mut fields = vec![Field::new("register", key)];
                fields.extend(version_fields(version));
                fields.push(round_field(*round));
                (format!("{key}={} {}", version.value, version.tag).into(), fields)
            }
            Message::StoreReply { round } => ("stored".into(), vec![round_field(*round)]),
        };
        MessageLabel { short, fields }
    }
}

fn version_fields(version: &Version) -> Vec<Field> {
    vec![Field::new("tag", version.tag), Field::new("value", &version.value)]
}

fn round_field(round: Round) -> Field {
    Field::new("round", phrase!("{0} since start {1}", round.number, round.start))
}
