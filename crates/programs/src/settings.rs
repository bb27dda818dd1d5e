//! The settings of a run, which are fixed before it begins.

use std::ffi::OsString;

use crate::faults::Fault;
use crate::message::Name;
use crate::steps::{Line, node_names};
use crate::trace::{Header, VERSION};
use crate::workload::{Keys, Request, Workload};

/// The most nodes of a run.
pub const NODES_MAX: u16 = 64;

/// The latency of messages between nodes, in microseconds. Clients have no latency, since it would hide
/// anomalies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latency {
    /// The minimum latency.
    pub low: u64,
    /// The maximum latency, or the mean if the distribution is exponential.
    pub high: u64,
    /// The distribution of the latencies.
    pub spread: Spread,
}

/// The probability distribution of latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spread {
    /// A uniform distribution between the minimum and the maximum.
    Even,
    /// An exponential distribution: most latencies are short and a few are very long.
    Exponential,
}

/// The settings of a run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The program with its arguments.
    pub command: Vec<OsString>,
    /// The number of nodes.
    pub nodes: u16,
    /// The names of the first nodes. A node without one is called by its number, as in `n0`.
    pub names: Vec<Name>,
    /// The requests of clients, and what is checked.
    pub workload: Workload,
    /// The keys that clients use.
    pub keys: Keys,
    /// The consistency model that is asked for; the workload's own otherwise.
    pub model: Option<String>,
    /// The fraction of requests that must succeed.
    pub availability: Option<f64>,
    /// The seed of delays, losses, requests and faults.
    pub seed: u64,
    /// The latency between nodes.
    pub latency: Latency,
    /// The number of messages between nodes that are lost, per thousand.
    pub loss_permille: u32,
    /// The number of clients that send requests automatically.
    pub clients: u16,
    /// The number of automatic client requests per 1,000 seconds. Zero turns them off.
    pub rate: u64,
    /// How long the clients send automatic requests, in milliseconds.
    pub duration_ms: u64,
    /// The time that a client waits for an answer, in milliseconds.
    pub patience_ms: u64,
    /// The time that a program may take to answer `init`, in milliseconds of real time.
    pub start_ms: u64,
    /// The time that nodes may take to agree after all has healed, in milliseconds.
    pub recovery_ms: u64,
    /// The neighbours that `topology` tells each node.
    pub topology: Topology,
    /// The scripted steps, such as faults, that are executed during the run.
    pub steps: Vec<Line>,
    /// True if programs are offered the host's clock.
    pub offers_clock: bool,
    /// The kinds of fault that were requested. A run in which one of them never happens cannot pass.
    pub faults: Vec<Fault>,
    /// True if Maelstrom's rules apply where they differ from ours: a reply must have no extra fields, and a
    /// store need not answer the final requests.
    pub is_maelstrom: bool,
}

impl Settings {
    /// The usual settings for a program.
    pub fn new(workload: Workload, command: Vec<OsString>) -> Self {
        Settings {
            command,
            nodes: if workload == Workload::Echo { 1 } else { 5 },
            names: Vec::new(),
            workload,
            keys: Keys::of(workload),
            model: None,
            availability: None,
            seed: 1,
            latency: Latency { low: 5_000, high: 15_000, spread: Spread::Even },
            loss_permille: 0,
            clients: 5,
            rate: 20_000,
            duration_ms: 10_000,
            patience_ms: 5_000,
            start_ms: 10_000,
            recovery_ms: 10_000,
            topology: Topology::Grid,
            steps: Vec::new(),
            offers_clock: true,
            faults: Vec::new(),
            is_maelstrom: false,
        }
    }

    /// The names of all nodes.
    pub fn node_names(&self) -> Vec<Name> {
        let mut names = node_names(self.nodes);
        names.iter_mut().zip(&self.names).for_each(|(name, given)| name.clone_from(given));
        names
    }

    /// The first line of the run's recording.
    pub fn header(&self) -> Header {
        let request = |request: &Request| {
            [request.kind].iter().chain(request.fields).map(|word| (*word).to_owned()).collect()
        };
        Header {
            trace: VERSION,
            workload: self.workload.name().to_owned(),
            nodes: self.node_names(),
            seed: self.seed,
            clients: Some(self.clients),
            requests: self.workload.requests().iter().map(request).collect(),
            ..Header::default()
        }
    }
}

/// The layout that determines which nodes are neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topology {
    /// A grid, in which each node has up to four neighbours.
    Grid,
    /// A line, in which each node has up to two neighbours.
    Line,
    /// All are neighbours of all.
    Total,
    /// A tree, in which each node has one parent and up to this many children.
    Tree(usize),
}

impl Topology {
    /// The topology of a name.
    pub fn of(name: &str) -> Option<Self> {
        Some(match name {
            "grid" => Topology::Grid,
            "line" => Topology::Line,
            "total" => Topology::Total,
            "tree" | "tree2" => Topology::Tree(2),
            "tree3" => Topology::Tree(3),
            "tree4" => Topology::Tree(4),
            _ => return None,
        })
    }

    /// True if two of `count` nodes are neighbours.
    pub fn joins(self, one: usize, other: usize, count: usize) -> bool {
        let (low, high) = (one.min(other), one.max(other));
        match self {
            _ if low == high => false,
            Topology::Total => true,
            Topology::Line => high - low == 1,
            Topology::Tree(width) => (high - 1) / width == low,
            Topology::Grid => {
                let side = (1..).find(|side| side * side >= count).unwrap_or(1);
                high - low == side || high - low == 1 && high % side != 0
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_are_those_of_the_drawing() {
        let pairs = |topology: Topology, count: usize| -> Vec<(usize, usize)> {
            let all = (0..count).flat_map(|one| (one + 1..count).map(move |other| (one, other)));
            all.filter(|(one, other)| topology.joins(*one, *other, count)).collect()
        };
        assert_eq!(pairs(Topology::Grid, 5), [(0, 1), (0, 3), (1, 2), (1, 4), (3, 4)]);
        assert_eq!(pairs(Topology::Line, 3), [(0, 1), (1, 2)]);
        assert_eq!(pairs(Topology::Tree(2), 5), [(0, 1), (0, 2), (1, 3), (1, 4)]);
        assert_eq!(pairs(Topology::Total, 3).len(), 3);
    }
}
