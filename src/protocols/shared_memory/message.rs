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
        /// The identifier of the access.
        id: AccessId,
        /// The access.
        access: Access,
    },
    /// The memory's reply, after it has performed an access.
    Answer {
        /// The identifier of the access that this message answers.
        id: AccessId,
        /// The loaded content, or the lock's content before a compare-and-swap.
        content: Content,
    },
}

/// A unique identifier of one access by one thread. A thread's identifiers are ordered by program order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccessId {
    /// The thread.
    pub thread: NodeId,
    /// The number of times the thread had started when it issued the access.
    pub start: u32,
    /// The sequence number of the access since the thread's last start.
    pub number: u32,
}

/// One step of a thread's program on the memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Access {
    /// Reads a memory location.
    Load(Place),
    /// Writes the given content to a memory location.
    Store(Place, Content),
    /// Atomically sets the lock's holder to the second value if it equals the first.
    CompareAndSwap(Option<NodeId>, Option<NodeId>),
}

/// A location in the memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    /// The lock.
    Lock,
    /// The sequence lock's counter.
    Counter,
    /// A word of a register.
    Word(Text, u32),
}

/// The content of a memory location.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// The holder of the lock; `None` if it is free.
    Owner(Option<NodeId>),
    /// The value of the sequence lock's counter.
    Count(u64),
    /// A word of a register; `None` if the register was never written.
    Word(Option<Word>),
    /// No content: only acknowledges that a store was performed.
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
    /// The number of the write that produced the word in this message; 0 if the message carries no word.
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

    /// The text on the message's arrow, and its details.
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
