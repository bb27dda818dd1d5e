//! The state of a node. The versions that it stores, for its own keys and for other nodes, survive a crash.
//! The operations that it coordinates do not.

use super::version::{Stamp, Version, add};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::Request;
use stdx::added::Added;
use stdx::sorted_map::SortedMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The number of times the node has started, which keeps round numbers unique across restarts.
    pub starts: u32,
    /// The last timestamp that the node issued, so that it never issues one twice.
    pub last_ms: u64,
    /// For each of the node's keys, the versions that no other supersedes: one version, or several siblings.
    pub data: SortedMap<Text, Vec<Version>>,
    /// The versions that the node keeps for another replica until that one takes them, by replica and key.
    pub hints: SortedMap<(NodeId, Text), Vec<Version>>,
    /// If tombstones expire: for each key, when the node stored its tombstone, on the node's own clock.
    pub buried: Added<SortedMap<Text, u64>>,
}

impl Disk {
    /// All versions of a key that the node holds, as a replica or as hints for other nodes.
    pub fn known(&self, key: &Text) -> Vec<Version> {
        let mut known = self.data.get(key).cloned().unwrap_or_default();
        for (_, versions) in self.hints.iter().filter(|((_, of), _)| of == key) {
            versions.iter().for_each(|version| add(&mut known, version));
        }
        known
    }
}

/// A unique identifier of one phase of an operation, which its coordinator never reuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round {
    /// The number of times the coordinator had started.
    pub start: u32,
    /// The sequence number of the phase since the coordinator's last start.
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
    /// The last version that this node created as a coordinator.
    pub made: Option<Made>,
    /// The last operation it answered.
    pub answered: Option<Answered>,
    /// True if the node discards tombstones after a time.
    pub reaps: Added<bool>,
}

/// A client's operation at its coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Operation {
    /// The sequence number of the operation since the coordinator's last start.
    pub number: u32,
    /// The client's request.
    pub request: Request,
    /// The identifier of the operation's current phase.
    pub round: Round,
    /// True if the operation began after the retransmission timer was set, and so skips the next timeout.
    pub is_young: bool,
    /// The number of retransmissions in the current phase.
    pub tries: u32,
    /// The current phase, with its state.
    pub phase: Phase,
}

/// The phase of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Waits for R replies. Holds the versions that each node has replied with, in order of arrival.
    Reading(Vec<(NodeId, Vec<Version>)>),
    /// The get has been answered, and stale replicas are being repaired. Holds the versions that each node
    /// now has.
    Repairing(Vec<(NodeId, Vec<Version>)>),
    /// Waits until W nodes have stored the version.
    Writing {
        /// The version.
        version: Version,
        /// The replicas whose copy is stored, each with the node that stores it: the replica itself or a
        /// stand-in.
        holders: Vec<(NodeId, NodeId)>,
        /// True if the client has its answer.
        is_answered: bool,
    },
    /// The read is done, and waits until R nodes have the versions that it found.
    WritingBack {
        /// The versions that it found.
        found: Vec<Version>,
        /// The versions that each node has now.
        replies: Vec<(NodeId, Vec<Version>)>,
    },
}

/// A version that a coordinator made.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Made {
    /// The number of the operation for which the version was created.
    pub number: u32,
    /// The key.
    pub key: Text,
    /// The version.
    pub version: Version,
    /// The versions that the coordinator knew of when it created this one, and so meant to supersede. If the
    /// client supplied the context, only that is known: one stamp for all versions, and no value.
    pub follows: Vec<Version>,
}

/// An answer of a coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answered {
    /// The operation's number since the coordinator's start.
    pub number: u32,
    /// The client's request.
    pub request: Request,
    /// The versions read, or the one written.
    pub versions: Vec<Version>,
}

impl Node {
    /// Creates a node from its disk. An initial disk from a scenario has version vectors with one entry,
    /// which become timestamps under last-writer-wins.
    pub fn starting(mut disk: Disk, is_by_time: bool) -> Self {
        disk.starts += 1;
        let versions = disk.data.values_mut().flatten().filter(|_| is_by_time);
        for version in versions {
            if let Stamp::Vector(entries) = &version.stamp
                && let [(node, count)] = entries[..]
            {
                version.stamp = Stamp::Time { at_ms: count, node };
            }
        }
        Node {
            disk,
            operations: Vec::new(),
            rounds: 0,
            begun: 0,
            made: None,
            answered: None,
            reaps: Added(false),
        }
    }

    /// Allocates the identifier of a new phase.
    pub fn next_round(&mut self) -> Round {
        self.rounds += 1;
        Round { start: self.disk.starts, number: self.rounds }
    }
}
