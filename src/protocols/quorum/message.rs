//! Messages between nodes: reads and writes with their replies, read repair, and hinted handoff (Dynamo §4.5,
//! §4.6, §5).

use super::state::Round;
use super::version::{Stamp, Version, stamps, value_words, values};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::{Phrase, phrase};

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A coordinator's request for the versions that a replica holds of a key.
    Read {
        /// The coordinator's phase that sent the request; the reply echoes it.
        round: Round,
        /// The key asked about.
        key: Text,
    },
    /// The answer to `Read`.
    ReadReply {
        /// The `round` of the request that this message answers.
        round: Round,
        /// The versions that the node holds: none, one, or siblings.
        versions: Vec<Version>,
    },
    /// A coordinator's request that a replica store a new version.
    Write {
        /// The coordinator's phase that sent the request; the reply echoes it.
        round: Round,
        /// The key.
        key: Text,
        /// The new version.
        version: Version,
    },
    /// A request that a stand-in store a version on behalf of a replica that does not respond.
    Hint {
        /// The coordinator's phase that sent the request; the reply echoes it.
        round: Round,
        /// The key.
        key: Text,
        /// The new version.
        version: Version,
        /// The replica for which the version is intended.
        home: NodeId,
    },
    /// The answer to `Write`, `WriteBack` and `Hint`: the sender has stored the version, or has a newer one.
    WriteReply {
        /// The `round` of the request that this message answers.
        round: Round,
        /// The replica for which the version is stored: the sender itself, or the node that it stands in for.
        home: NodeId,
    },
    /// Read repair: after a read, the coordinator updates a replica whose reply was stale.
    Repair {
        /// The key.
        key: Text,
        /// The newest versions that the read found.
        versions: Vec<Version>,
    },
    /// Hinted handoff: a stand-in delivers the versions that it kept to the replica for which they were
    /// intended.
    HandOff {
        /// The key.
        key: Text,
        /// The versions that the stand-in kept.
        versions: Vec<Version>,
    },
    /// The answer to `HandOff`: the intended replica now has the versions, so the stand-in may delete its
    /// hint.
    HandOffReply {
        /// The key.
        key: Text,
        /// The stamps of what was handed off.
        stamps: Vec<Stamp>,
    },
    /// Blocking read repair: the coordinator updates a stale replica before it answers the read.
    WriteBack {
        /// The coordinator's phase that sent the request; the reply echoes it.
        round: Round,
        /// The key.
        key: Text,
        /// The versions that the read found.
        versions: Vec<Version>,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Read", tone: Tone::Vote, reply: false },
    MessageKind { name: "ReadReply", tone: Tone::Vote, reply: true },
    MessageKind { name: "Write", tone: Tone::Append, reply: false },
    MessageKind { name: "Hint", tone: Tone::Append, reply: false },
    MessageKind { name: "WriteReply", tone: Tone::Append, reply: true },
    MessageKind { name: "Repair", tone: Tone::Control, reply: false },
    MessageKind { name: "HandOff", tone: Tone::Control, reply: false },
    MessageKind { name: "HandOffReply", tone: Tone::Control, reply: true },
    MessageKind { name: "WriteBack", tone: Tone::Control, reply: false },
];

impl Message {
    /// The greatest `Stamp::period` of the versions that the message carries; 0 if it carries none.
    pub(super) fn period(&self) -> u64 {
        let newest = |versions: &[Version]| versions.iter().map(|it| it.stamp.period()).max();
        match self {
            Message::ReadReply { versions, .. }
            | Message::Repair { versions, .. }
            | Message::HandOff { versions, .. }
            | Message::WriteBack { versions, .. } => newest(versions).unwrap_or(0),
            Message::Write { version, .. } | Message::Hint { version, .. } => {
                version.stamp.period()
            }
            _ => 0,
        }
    }

    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Read { .. } => 0,
            Message::ReadReply { .. } => 1,
            Message::Write { .. } => 2,
            Message::Hint { .. } => 3,
            Message::WriteReply { .. } => 4,
            Message::Repair { .. } => 5,
            Message::HandOff { .. } => 6,
            Message::HandOffReply { .. } => 7,
            Message::WriteBack { .. } => 8,
        }
    }

    /// The text on the message's arrow, and its details.
    pub fn label(&self) -> MessageLabel {
        let (short, fields) = match self {
            Message::Read { round, key } => {
                (phrase!("what is {0}?", key), vec![Field::new("key", key), round_field(*round)])
            }
            Message::ReadReply { round, versions } if versions.is_empty() => {
                ("none".into(), vec![Field::new("version", "none"), round_field(*round)])
            }
            Message::ReadReply { round, versions } => {
                let mut fields = versions_fields(versions);
                fields.push(round_field(*round));
                (phrase!("has {0}", values(versions)), fields)
            }
            Message::Write { round, key, version } => {
                (assignment(key, version), version_fields(*round, key, version))
            }
            Message::Hint { round, key, version, home } => {
                let mut fields = version_fields(*round, key, version);
                fields.push(Field::new("for", home));
                (phrase!("{0} for {1}", assignment(key, version), home), fields)
            }
            Message::WriteReply { round, home } => {
                ("ack".into(), vec![Field::new("for", home), round_field(*round)])
            }
            Message::Repair { key, versions }
            | Message::HandOff { key, versions }
            | Message::WriteBack { key, versions, .. } => {
                let mut fields = vec![Field::new("key", key)];
                fields.extend(versions_fields(versions));
                if let Message::WriteBack { round, .. } = self {
                    fields.push(round_field(*round));
                }
                (phrase!("{0}={1}", key, values(versions)), fields)
            }
            Message::HandOffReply { key, stamps } => {
                let words: Vec<String> = stamps.iter().map(Stamp::to_string).collect();
                let fields = vec![Field::new("key", key), Field::new("versions", words.join("|"))];
                ("home".into(), fields)
            }
        };
        MessageLabel { short, fields }
    }
}

fn assignment(key: &Text, version: &Version) -> Phrase {
    phrase!("{0}={1}", key, value_words(version.value.as_ref()))
}

fn version_fields(round: Round, key: &Text, version: &Version) -> Vec<Field> {
    vec![
        Field::new("key", key),
        Field::new("value", value_words(version.value.as_ref())),
        Field::new("version", &version.stamp),
        round_field(round),
    ]
}

fn versions_fields(versions: &[Version]) -> Vec<Field> {
    vec![Field::new("value", values(versions)), Field::new("version", stamps(versions))]
}

fn round_field(round: Round) -> Field {
    Field::new("round", phrase!("{0} since start {1}", round.number, round.start))
}
