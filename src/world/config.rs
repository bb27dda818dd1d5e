//! The configuration of a world: everything that is fixed before the first action.

use crate::model::ids::{Endpoint, NodeId, RuleSet};
use crate::model::sites::Sites;
use crate::protocol::Definition;
use stdx::sorted_map::SortedMap;

/// The conditions of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LinkConditions {
    /// The shortest delay, in milliseconds.
    pub delay_min_ms: u32,
    /// The longest delay, in milliseconds.
    pub delay_max_ms: u32,
    /// The probability that a message is lost, per mille.
    pub loss_permille: u32,
    /// The probability that a message arrives twice, per mille.
    pub duplicate_permille: u32,
    /// True if a message never overtakes another on the same link.
    pub ordered: bool,
}

impl Default for LinkConditions {
    fn default() -> Self {
        LinkConditions {
            delay_min_ms: 10,
            delay_max_ms: 30,
            loss_permille: 0,
            duplicate_permille: 0,
            ordered: false,
        }
    }
}

/// A node's clock at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClockConditions {
    /// The local milliseconds that pass in 1000 ms of simulation time.
    pub rate_permille: u32,
    /// The time that it is ahead, in milliseconds.
    pub ahead_ms: u32,
}

/// The clients' timeouts for retrying and for giving up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClientConditions {
    /// After how long without an answer a client asks the next node, in milliseconds.
    pub retry_ms: u32,
    /// After how long it gives up, in milliseconds.
    pub patience_ms: u32,
}

impl Default for ClientConditions {
    fn default() -> Self {
        ClientConditions { retry_ms: 300, patience_ms: 3000 }
    }
}

/// The configuration of a workload, with which clients send requests automatically.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct WorkloadConditions {
    /// An index into [`crate::world::workload::WORKLOADS`].
    pub workload: u8,
    /// The shortest pause between two operations of a client, in milliseconds.
    pub rest_min_ms: u32,
    /// The longest pause between two operations of a client, in milliseconds.
    pub rest_max_ms: u32,
}

/// Everything a world starts from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The number of nodes.
    pub nodes: u16,
    /// The number of clients.
    pub clients: u8,
    /// The seed of every random draw.
    pub seed: u64,
    /// The conditions of all links that have none of their own.
    pub network: LinkConditions,
    /// Links that differ, by sender and receiver.
    pub links: SortedMap<(Endpoint, Endpoint), LinkConditions>,
    /// The clients' timeouts for retrying and for giving up.
    pub client: ClientConditions,
    /// The workload with which clients send requests automatically, if any.
    pub workload: Option<WorkloadConditions>,
    /// The nodes whose clocks drift or start ahead of the simulation time.
    pub clocks: SortedMap<NodeId, ClockConditions>,
    /// The protocol rules that are turned on at the start.
    pub rules: RuleSet,
    /// The protocol rules that are turned off at individual nodes, while they are on at others.
    pub rules_off_at: SortedMap<NodeId, RuleSet>,
    /// The values of the protocol's settings, in order.
    pub settings: Vec<u32>,
    /// The initial contents of the disks that are not empty, in the protocol's own syntax.
    pub disks: SortedMap<NodeId, String>,
    /// The data centres in which nodes and clients are; empty for none.
    pub sites: Sites,
    /// The protocol's definition, if it is user-defined.
    pub definition: Option<Definition>,
}

impl Config {
    pub(super) fn is_ordered(&self, envelope: &super::Envelope) -> bool {
        let own = self.links.get(&(envelope.from, envelope.to));
        own.unwrap_or(&self.network).ordered
    }
}

/// The limits of the simulator. Reaching one is always reported.
pub mod bounds {
    /// The maximum number of messages in flight. Further messages are lost at once, and counted.
    pub const MESSAGES_MAX: usize = 4096;
    /// The maximum number of messages in flight to one receiver, so that a paused node cannot fill the
    /// network.
    pub const RECEIVER_MESSAGES_MAX: usize = 512;
    /// Client operations in the history.
    pub const OPERATIONS_MAX: usize = 10_000;
    /// The clock, in milliseconds: about eleven days.
    pub const CLOCK_MS_MAX: u64 = 1_000_000_000;
    /// Delays, waits and jumps of one action, in milliseconds.
    pub const SPAN_MS_MAX: u32 = 10_000_000;
    /// The maximum units of work for one action, its handler and all invariants together. The same limit
    /// applies to starting all nodes.
    pub const ACTION_WORK_MAX: u64 = language::WORK_MAX;
    /// The maximum units of work in a run, which take a few seconds.
    pub const RUN_WORK_MAX: u64 = 100_000_000;
    /// Values in the memory of a run, those of its checkpoints included.
    pub const RUN_VALUES_MAX: u64 = 10_000_000;
    /// The maximum rate of a node's clock, in local milliseconds per 1000 ms of simulation time.
    pub const RATE_PERMILLE_MAX: u32 = 10_000;
}
