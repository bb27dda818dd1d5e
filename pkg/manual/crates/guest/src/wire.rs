//! Version 1 of the interface: the values that pass between the playground and a module, encoded by
//! [postcard](https://postcard.jamesmunns.com/wire-format).
//!
//! The order of fields and variants is the format. Within a version, enums gain variants only at the end.

use serde::{Deserialize, Serialize};
pub use serde_bytes::ByteBuf;

pub use crate::descriptor::{MessageKind, Rule, Setting, SettingRange};
pub use crate::view::Log;
use crate::{EntryContent, NodeId, RaftState, View};

/// The result of `playground_version`.
pub const VERSION: u32 = 1;

/// A value as bytes, for a message or the disk.
///
/// # Panics
/// If its `Serialize` fails.
pub fn encode<T: Serialize + ?Sized>(value: &T) -> Vec<u8> {
    postcard::to_allocvec(value).expect("the value cannot be encoded")
}

/// The value that [`encode`] was given.
///
/// # Panics
/// If the bytes are those of another type.
#[track_caller]
pub fn decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> T {
    try_decode(bytes).expect("the bytes encode another type")
}

/// Like [`decode`], for bytes that may be anything.
pub fn try_decode<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Option<T> {
    let (value, rest) = postcard::take_from_bytes(bytes).ok()?;
    rest.is_empty().then_some(value)
}

/// An input of `playground_step`.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub enum Call {
    /// The first call. The output is a [`crate::Descriptor`].
    Describe,
    /// Any later call. The output is a list of [`Effect`]s.
    Step {
        /// A bit for each rule that is on, by its index.
        rules: u64,
        /// The node's clock, if the descriptor asks for it.
        now_ms: Option<u64>,
        /// The event to handle.
        event: Event,
    },
}

/// An event at a node. Kinds of message, timers and commands are indices into the descriptor's lists.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub enum Event {
    /// The node starts, with its memory as [`Call::Describe`] left it.
    Boot {
        /// Its number.
        me: NodeId,
        /// The number of nodes.
        nodes: u16,
        /// The value of each setting.
        settings: Vec<u32>,
        /// Its durable records, by ascending key.
        disk: Vec<(u64, ByteBuf)>,
    },
    /// A message arrives.
    Message {
        /// The sender.
        from: NodeId,
        /// As sent.
        kind: u8,
        /// As sent.
        bytes: ByteBuf,
    },
    /// A timer fires.
    Timer(u8),
    /// A client's request arrives.
    Request(Request),
    /// An operator gives a command about a node.
    Command(u8, NodeId),
}

/// An output of a step. Each is made by the method of [`crate::Context`] that has its name.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub enum Effect {
    /// The receiver and the message.
    Send(NodeId, Message),
    /// A timer, with its shortest and longest duration in milliseconds.
    Arm(u8, u32, u32),
    /// A timer.
    Disarm(u8),
    /// A request, its outcome, and the log index that the outcome reflects.
    Reply(Request, Outcome, u64),
    /// A request, and the node to ask instead.
    Redirect(Request, Option<NodeId>),
    /// The reason.
    Refuse(String),
    /// A key and its record.
    Write(u64, ByteBuf),
    /// A key.
    Delete(u64),
    /// The writes of this step become durable at the next.
    DeferSync,
    /// A rule that decided something in this step.
    Enforces(u8),
    /// An epoch.
    Leads(u64),
    /// An index and its value.
    Decides(u64, String),
    /// A log index and its request.
    Executes(u64, Request),
    /// The new state.
    RaftState(RaftState),
    /// An index, a term and the entry.
    RaftEntry(u64, u64, EntryContent),
    /// The new view.
    Show(View),
    /// See [`crate::Node::digest`].
    Digest([u8; 8]),
}

/// A message. The receiver gets its kind and bytes; the rest is for people.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Message {
    /// An index into the descriptor's messages.
    pub kind: u8,
    /// The content.
    pub bytes: ByteBuf,
    /// The sender's term, ballot or view, which gives the message its colour; zero for none.
    pub epoch: u64,
    /// The text on the stage, in which `{0}` to `{9}` stand for values. If empty, the kind's name.
    pub label: String,
    /// The values of the kind's fields.
    pub values: Vec<Value>,
}

/// The value of a message's field.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Value {
    /// A number.
    Number(u64),
    /// A text. If it is empty, the field is not shown.
    Text(String),
}

impl Message {
    /// Sets the epoch.
    pub fn epoch(&mut self, epoch: u64) -> &mut Self {
        self.epoch = epoch;
        self
    }

    /// Sets the label.
    pub fn label(&mut self, label: impl Into<String>) -> &mut Self {
        self.label = label.into();
        self
    }

    /// Gives the next field a number.
    pub fn number(&mut self, value: u64) -> &mut Self {
        self.values.push(Value::Number(value));
        self
    }

    /// Gives the next field a text.
    pub fn text(&mut self, value: impl Into<String>) -> &mut Self {
        self.values.push(Value::Text(value.into()));
        self
    }
}

/// A client's request. A retry repeats all of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Request {
    /// The client; 0 is `A`.
    pub client: u8,
    /// Unique among all clients. A session has one open request at a time.
    pub session: u32,
    /// Counts the requests of the session, from one.
    pub sequence: u32,
    /// As in a scenario: `put x 1`. No word has a space.
    pub operation: String,
}

impl Request {
    /// The words of the operation, to match against `["put", key, value]`.
    pub fn words(&self) -> Vec<&str> {
        self.operation.split_ascii_whitespace().collect()
    }
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Outcome {
    /// A write took effect.
    Done,
    /// A read found this value.
    Found(String),
    /// A read found no value.
    Absent,
    /// A compare-and-set wrote.
    Swapped,
    /// A compare-and-set found another value.
    NotSwapped,
    /// Nothing changed: a lock is taken, say, or an account holds too little.
    Refused,
}
