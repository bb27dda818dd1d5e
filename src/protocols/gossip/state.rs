//! The state of a node: its items with their versions, which survive a crash, and what it is spreading,
//! which does not.

use std::fmt;

use super::rules;
use crate::model::ids::{NodeId, RuleSet};
use crate::model::operation::Text;
use crate::protocols::store::Sessions;
use stdx::sorted_map::SortedMap;

/// A version's timestamp, which orders all writes: by time first, then by node (Demers §1.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// A Lamport counter, or the writer's local time in milliseconds.
    pub time: u64,
    /// The node that wrote.
    pub node: NodeId,
}

impl Stamp {
    /// The key by which nodes compare stamps under these rules. Without the tie-break rule, only the time
    /// matters.
    pub fn compared(self, rules: RuleSet) -> (u64, NodeId) {
        let breaks_ties = rules.contains(rules::TIE_BROKEN_BY_NODE);
        (self.time, if breaks_ties { self.node } else { NodeId(0) })
    }
}

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.time, self.node)
    }
}

stdx::said_as_printed!(Stamp);

/// The version of a key: a value, or that it was deleted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// Its place in the order of writes.
    pub stamp: Stamp,
    /// The value or the death certificate.
    pub content: Content,
}

/// The content of a version.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// The key has this value.
    Value(Text),
    /// A death certificate: the key was deleted, at this time on the deleting node's clock.
    Deleted {
        /// The time of the deletion in milliseconds, from which the certificate's expiry is counted.
        at_ms: u64,
    },
}

impl Version {
    /// The value, unless it is a death certificate.
    pub fn value(&self) -> Option<&Text> {
        match &self.content {
            Content::Value(value) => Some(value),
            Content::Deleted { .. } => None,
        }
    }
}

/// Items by key; what nodes hold and what they send.
pub type Items = SortedMap<Text, Version>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The highest timestamp given or, with Lamport's rule, received.
    pub clock: u64,
    /// The number of partner choices made so far. It is on disk so that a restart does not repeat earlier
    /// choices.
    pub choices: u64,
    /// The items.
    pub items: Items,
    /// The requests executed at this node, so that a duplicate is not executed again.
    pub sessions: Sessions,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// The hash tree over the items, if anti-entropy compares hashes; see [`super::merkle`].
    pub tree: Vec<u64>,
    /// The hot rumors: news that this node spreads.
    pub hot: SortedMap<Text, Rumor>,
    /// The write of the last request, if it wrote anything.
    pub written: Option<Written>,
    /// True if death certificates are never dropped.
    pub keeps_certificates: bool,
}

/// An update that a node spreads until too many of its partners already know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumor {
    /// The stamp of the version being spread.
    pub stamp: Stamp,
    /// The number of partners that had heard it before.
    pub unnecessary: u32,
}

/// The write that a client's request performed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Written {
    /// The key.
    pub key: Text,
    /// The version that the write was given.
    pub stamp: Stamp,
    /// True if it was a delete.
    pub deletes: bool,
}

impl Node {
    /// A node as it starts from its disk. The caller still has to build its Merkle tree.
    pub fn starting(disk: Disk) -> Self {
        Node {
            disk,
            tree: Vec::new(),
            hot: SortedMap::new(),
            written: None,
            keeps_certificates: true,
        }
    }
}
