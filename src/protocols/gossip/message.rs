//! Messages between nodes. Handling a message needs no state about the exchange that it belongs to, so each
//! can be lost, duplicated or reordered without harm.

use super::merkle::{ALL_BUCKETS, DEPTH};
use super::state::{Items, Stamp};
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::{Phrase, phrase};

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Asks the receiver to send its items.
    Pull {
        /// The buckets asked for.
        buckets: u16,
    },
    /// Versions of keys, which the receiver adopts if they are newer than its own.
    Items {
        /// All items of these buckets, or those of them that the receiver lacks.
        items: Items,
        /// The buckets that the message covers, as a bit mask.
        buckets: u16,
        /// True if the receiver should reply with the items of which it has newer versions.
        back: bool,
    },
    /// Hashes from one level of the sender's Merkle tree: the children of the tree nodes that were found to
    /// differ.
    Compare {
        /// The depth below the root.
        level: u8,
        /// Indexes in the tree, each with its hash.
        hashes: Vec<(u8, u64)>,
    },
    /// A rumor: recent updates that the sender is spreading.
    Rumor {
        /// The versions being spread.
        items: Items,
    },
    /// Tells the sender of a rumor which of its updates were already known.
    RumorReply {
        /// The keys and stamps of the updates that were already known.
        known: Vec<(Text, Stamp)>,
    },
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Pull", tone: Tone::Vote, reply: false },
    MessageKind { name: "Items", tone: Tone::Append, reply: false },
    MessageKind { name: "Compare", tone: Tone::Control, reply: false },
    MessageKind { name: "Rumor", tone: Tone::Append, reply: false },
    MessageKind { name: "RumorReply", tone: Tone::Append, reply: true },
];

/// The maximum number of items listed in a message's label.
const LABEL_ITEMS_MAX: usize = 1;

impl Message {
    /// The time of the newest version that the message carries.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Items { items, .. } | Message::Rumor { items } => {
                items.values().map(|version| version.stamp.time).max().unwrap_or(0)
            }
            _ => 0,
        }
    }

    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Pull { .. } => 0,
            Message::Items { .. } => 1,
            Message::Compare { .. } => 2,
            Message::Rumor { .. } => 3,
            Message::RumorReply { .. } => 4,
        }
    }

    /// The human-readable label of the message.
    pub fn label(&self) -> MessageLabel {
        match self {
            Message::Pull { buckets } => {
                MessageLabel { short: "pull".into(), fields: vec![buckets_field(*buckets)] }
            }
            Message::Items { items, buckets, back } => {
                let mut fields = item_fields(items);
                fields.push(buckets_field(*buckets));
                fields
                    .push(Field::new("send back", if *back { "what is newer" } else { "nothing" }));
                MessageLabel { short: short(items).into(), fields }
            }
            Message::Compare { level, hashes } => MessageLabel {
                short: phrase!("level {0}", level),
                fields: hashes
                    .iter()
                    .map(|(place, hash)| {
                        let first = u32::from(*place) - (1 << level);
                        Field::new(part_name(*level, first), hash_words(*hash))
                    })
                    .collect(),
            },
            Message::Rumor { items } => {
                let mut label = short(items);
                label.insert(0, '!');
                MessageLabel { short: label.into(), fields: item_fields(items) }
            }
            Message::RumorReply { known } => MessageLabel {
                short: "known".into(),
                fields: known
                    .iter()
                    .map(|(key, stamp)| Field::new(Phrase::data(key), stamp))
                    .collect(),
            },
        }
    }
}

/// The display name of a subtree of the Merkle tree, given by the buckets that it covers.
fn part_name(level: u8, first: u32) -> Phrase {
    let width = 1 << (DEPTH - level.min(DEPTH));
    match width {
        1 => phrase!("bucket {0}", first),
        _ => phrase!("buckets {0}–{1}", first * width, first * width + width - 1),
    }
}

/// A hash shortened for display, long enough to compare by eye.
pub fn hash_words(hash: u64) -> String {
    format!("{:04x}", hash & 0xffff)
}

fn short(items: &Items) -> String {
    let mut short = String::new();
    for (key, version) in items.iter().take(LABEL_ITEMS_MAX) {
        short.push_str(key);
        match version.value() {
            Some(value) => {
                short.push('=');
                short.push_str(value);
            }
            None => short.push_str("=∅"),
        }
    }
    match items.len() {
        0 => short.push_str("none"),
        count if count > LABEL_ITEMS_MAX => {
            short.push_str(" +");
            short.push_str(&(count - LABEL_ITEMS_MAX).to_string());
        }
        _ => {}
    }
    short
}

fn item_fields(items: &Items) -> Vec<Field> {
    (items.iter())
        .map(|(key, version)| Field::new(Phrase::data(key), super::view::words(version)))
        .collect()
}

fn buckets_field(buckets: u16) -> Field {
    let words = if buckets == ALL_BUCKETS {
        "all".to_owned()
    } else {
        let set: Vec<String> = (0..u16::BITS)
            .filter(|bucket| buckets & (1 << bucket) != 0)
            .map(|bucket| bucket.to_string())
            .collect();
        set.join(" ")
    };
    Field::new("buckets", words)
}
