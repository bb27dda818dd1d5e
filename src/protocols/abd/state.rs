//! The state of a node: what survives a crash, which is all that it holds as a replica, and the
//! operations that it coordinates, which do not.

use std::fmt;
use std::hash::{Hash, Hasher};

use crate::model::ids::{NodeId, NodeSet, RuleSet};
use crate::model::operation::{Outcome, Text};
use crate::protocol::Request;
use stdx::sorted_map::SortedMap;

use super::rules;

/// The order of writes: the counter first, then the writer's id (LS).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tag {
    /// One more than the highest that the writer knew.
    pub counter: u64,
    /// The coordinator that made it.
    pub writer: NodeId,
}

impl Tag {
    /// The key by which nodes compare tags under these rules. Without the tie-break rule, only the counter
    /// matters.
    pub fn compared(self, rules: RuleSet) -> (u64, NodeId) {
        let breaks_ties = rules.contains(rules::TIE_BROKEN_BY_WRITER_ID);
        (self.counter, if breaks_ties { self.writer } else { NodeId(0) })
    }
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.counter, self.writer)
    }
}

stdx::said_as_printed!(Tag);

/// A client's put: its session and its number there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Put {
    /// The session.
    pub session: u32,
    /// The number of the request in it.
    pub sequence: u32,
}

impl Put {
    /// The identity of the put in a request.
    pub fn of(request: &Request) -> Self {
        Put { session: request.session, sequence: request.sequence }
    }
}

/// A value with its tag, and which put wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// The tag.
    pub tag: Tag,
    /// The value.
    pub value: Text,
    /// The put that wrote the value.
    pub put: Put,
}

/// The last put of a session that a replica was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Known {
    /// Its number in the session.
    pub sequence: u32,
    /// Its tag; the higher where it was given two.
    pub tag: Tag,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of times the node has started, so that no round is numbered twice.
    pub starts: u32,
    /// The registers; a key without one has no value and the lowest tag.
    pub registers: SortedMap<Text, Version>,
    /// For each session its last put. A client has one operation open at a time.
    pub puts: SortedMap<u32, Known>,
}

/// A unique id of one phase of one operation at a coordinator. It is never reused, even after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round {
    /// The number of times the coordinator had started.
    pub start: u32,
    /// The number of the phase, counted since the coordinator last started.
    pub number: u32,
}

/// A running node.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    /// The state that survives a crash.
    pub disk: Disk,
    /// The operations that it coordinates, oldest first.
    pub operations: Vec<Operation>,
    /// The number of rounds it has begun since its start.
    pub rounds: u32,
    /// The number of operations it has begun since its start.
    pub begun: u32,
    /// The last operation it answered.
    pub answered: Option<Answered>,
}

/// A client's operation at its coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The number of the operation, counted since the coordinator last started.
    pub number: u32,
    /// The client's request.
    pub request: Request,
    /// True if it is a put that the client sent to another node first.
    pub is_repeated: bool,
    /// The id of its current phase.
    pub round: Round,
    /// The nodes that have answered in this phase, the coordinator itself included.
    pub heard: NodeSet,
    /// Its current phase, with that phase's data.
    pub phase: Phase,
}

impl Hash for Operation {
    /// Hashes `is_repeated` only if it is true, so that runs without repeated puts keep their recorded
    /// fingerprints.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.number, &self.request, self.round, self.heard, &self.phase).hash(hasher);
        if self.is_repeated {
            self.is_repeated.hash(hasher);
        }
    }
}

/// The phase of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The coordinator asks the replicas for the highest tag.
    Query {
        /// The highest version met so far.
        highest: Option<Version>,
        /// For a put: the last put of its session that anyone remembers.
        known: Option<Known>,
    },
    /// The coordinator writes a version to a quorum.
    Store {
        /// The version.
        version: Version,
        /// The answer for the client.
        outcome: Outcome,
    },
}

/// An operation that a coordinator has completed, with its reply to the client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answered {
    /// The operation's number since the coordinator's start.
    pub number: u32,
    /// The client's request.
    pub request: Request,
    /// The version read or written; `None` for a read that found none.
    pub version: Option<Version>,
    /// The answer to the client.
    pub outcome: Outcome,
    /// The number of nodes that its store should have reached.
    pub stored_on: u32,
}

impl Node {
    /// A node as it starts from its disk.
    pub fn starting(mut disk: Disk) -> Self {
        disk.starts += 1;
        Node { disk, operations: Vec::new(), rounds: 0, begun: 0, answered: None }
    }

    /// Allocates the id of the next phase.
    pub fn next_round(&mut self) -> Round {
        self.rounds += 1;
        Round { start: self.disk.starts, number: self.rounds }
    }
}
