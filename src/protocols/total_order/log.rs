//! Broadcast messages, and the log (history) of those that the sequencer has numbered, in order.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::Request;
use stdx::stable_hash::hash_of;

/// The maximum length of the log. The sequencer numbers no more messages once it is full.
pub const NUMBERS_MAX: u64 = 10_000;

/// The unique identifier of a broadcast message: its origin, the origin's start count, and a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CastId {
    /// The replica that broadcast it.
    pub origin: NodeId,
    /// The origin's start count when it broadcast the message; 0 for messages in a scenario's initial log.
    pub start: u32,
    /// The number of the message among those that the origin broadcast since that start, counted from 1.
    pub count: u32,
}

/// A message to be delivered by all replicas in one order: a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cast {
    /// The message's unique identifier.
    pub id: CastId,
    /// Its request.
    pub request: Request,
}

/// A message with its number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The sequence number: the message's position in the total order, counted from 1.
    pub number: u64,
    /// The epoch whose sequencer numbered it.
    pub epoch: u64,
    /// The message.
    pub cast: Cast,
    /// The result of a nondeterministic command, where the sequencer has fixed it.
    pub fixed: Option<Text>,
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.cast.request.operation.fmt(f)?;
        match &self.fixed {
            Some(value) => write!(f, " → {value}"),
            None => Ok(()),
        }
    }
}

stdx::said_as_printed!(Entry);

/// A sequence of messages. They are shared between the nodes and messages that hold them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    entries: Vec<Arc<Entry>>,
    /// For each position, a hash over all entries up to it. Two logs with the same hash at a position are
    /// identical up to that position.
    chain: Vec<u64>,
}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // The last hash of the chain covers every entry, so the entries need no hashing.
        (self.entries.len() as u64, self.chain.last()).hash(state);
    }
}

impl Log {
    /// The number of messages.
    pub(crate) fn len(&self) -> u64 {
        self.entries.len() as u64
    }

    /// The message at a place, counted from one.
    pub fn get(&self, place: u64) -> Option<&Arc<Entry>> {
        self.entries.get(usize::try_from(place.checked_sub(1)?).ok()?)
    }

    /// The last message.
    pub fn last(&self) -> Option<&Arc<Entry>> {
        self.entries.last()
    }

    /// The hash over all messages up to a place; `None` beyond the last.
    pub fn chain_at(&self, place: u64) -> Option<u64> {
        match usize::try_from(place).ok()? {
            0 => Some(0),
            place => self.chain.get(place - 1).copied(),
        }
    }

    /// All messages in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Arc<Entry>> {
        self.entries.iter()
    }

    /// Adds a message at the end.
    pub fn push(&mut self, entry: Arc<Entry>) {
        let before = self.chain.last().copied().unwrap_or(0);
        self.chain.push(hash_of(&(before, &*entry)));
        self.entries.push(entry);
    }

    /// True if the log already contains this message.
    pub fn has(&self, cast: &Cast) -> bool {
        self.entries.iter().rev().any(|entry| entry.cast == *cast)
    }
}
