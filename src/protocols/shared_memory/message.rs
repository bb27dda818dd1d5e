//! Messages between a thread and the memory: an access, which is one step, and its answer.

use std::fmt;

use super::state::Word;
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::model::view::{Field, MessageLabel};
use crate::protocol::{MessageKind, Tone};
use stdx::{Phrase, Say, phrase};

/// A message between a thread and the memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A thread asks for one access.
    Access {
        /// Its number.
        id: AccessId,
        /// The access.
        access: Access,
    },
    /// The memory has done it.
    Answer {
        /// The access answered.
        id: AccessId,
        /// The loaded content, or the lock's content before a compare-and-swap.
        content: Content,
    },
}

/// Names one access of one thread for ever. The order is that of the thread's program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccessId {
    /// The thread.
    pub thread: NodeId,
    /// The number of times it had started.
    pub start: u32,
    /// Counts its accesses since then.
    pub number: u32,
}

/// One step of a thread's program on the memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Access {
    /// Reads a place.
    Load(Place),
    /// Put this there.
    Store(Place, Content),
    /// Sets the lock to the second if it is the first, in one step.
    CompareAndSwap(Option<NodeId>, Option<NodeId>),
}

/// A place in the memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    /// The lock.
    Lock,
    /// The sequence lock's counter.
    Counter,
    /// A word of a register.
    Word(Text, u32),
}

/// The content of a place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// Of the lock: its holder.
    Owner(Option<NodeId>),
    /// Of the counter.
    Count(u64),
    /// Of a word; nothing where the register was never written.
    Word(Option<Word>),
    /// Nothing but that a store is done.
    Stored,
}

/// The kinds of message, in the order of [`Message::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "Load", tone: Tone::Vote, reply: false },
    MessageKind { name: "Store", tone: Tone::Append, reply: false },
    MessageKind { name: "CompareAndSwap", tone: Tone::Control, reply: false },
    MessageKind { name: "Answer", tone: Tone::Vote, reply: true },
];

impl Message {
    /// The write that the word is from which the message carries.
    pub(super) fn period(&self) -> u64 {
        match self {
            Message::Access { access: Access::Store(_, Content::Word(Some(word))), .. }
            | Message::Answer { content: Content::Word(Some(word)), .. } => word.write,
            _ => 0,
        }
    }

    /// An index into [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Message::Access { access: Access::Load(_), .. } => 0,
            Message::Access { access: Access::Store(..), .. } => 1,
            Message::Access { access: Access::CompareAndSwap(..), .. } => 2,
            Message::Answer { .. } => 3,
        }
    }

    /// The message in words.
    pub fn label(&self) -> MessageLabel {
        let (short, mut fields, id) = match self {
            Message::Access { id, access } => (access.said(), access.fields(), id),
            Message::Answer { id, content } => {
                let short = match content {
                    Content::Owner(Some(holder)) => phrase!("held by {0}", holder),
                    Content::Owner(None) => "was free".into(),
                    other => other.said(),
                };
                (short, vec![Field::new("content", content)], id)
            }
        };
        fields.push(Field::new("access", id));
        MessageLabel { short, fields }
    }
}

impl Access {
    fn fields(&self) -> Vec<Field> {
        match self {
            Access::Load(place) => vec![Field::new("place", place)],
            Access::Store(place, content) => {
                let mut fields = vec![Field::new("place", place), Field::new("content", content)];
                if let Content::Word(Some(word)) = content {
                    fields.push(Field::new("write", word.write));
                }
                fields
            }
            Access::CompareAndSwap(expected, new) => vec![
                Field::new("place", Place::Lock),
                Field::new("expected", Content::Owner(*expected)),
                Field::new("new", Content::Owner(*new)),
            ],
        }
    }
}

impl Say for AccessId {
    fn said(&self) -> Phrase {
        phrase!("{0} of {1} since start {2}", self.number, self.thread, self.start)
    }
}

stdx::printed_as_said!(AccessId);

impl Say for Access {
    fn said(&self) -> Phrase {
        match self {
            Access::Load(place) => phrase!("{0}?", place),
            Access::Store(place, content) => phrase!("{0}={1}", place, content),
            Access::CompareAndSwap(_, Some(_)) => "CAS: lock".into(),
            Access::CompareAndSwap(_, None) => "CAS: unlock".into(),
        }
    }
}

stdx::printed_as_said!(Access);

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Place::Lock => f.write_str("lock"),
            Place::Counter => f.write_str("seq"),
            Place::Word(key, place) => write!(f, "{key}[{place}]"),
        }
    }
}

stdx::said_as_printed!(Place);

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Content::Owner(None) => f.write_str("free"),
            Content::Owner(Some(owner)) => owner.fmt(f),
            Content::Count(count) => count.fmt(f),
            Content::Word(None) => f.write_str("-"),
            Content::Word(Some(word)) => f.write_str(&word.value),
            Content::Stored => f.write_str("done"),
        }
    }
}

stdx::said_as_printed!(Content);
