//! A comparison: two protocols in one cluster, with the same requests and faults.
//!
//! Its link is `c1.` and its text in the envelope of a share link, so later versions must read this text.
//!
//! ```text
//! both nodes 3                 a header line of both scenarios
//! first protocol raft          a line of one scenario; also `second`
//! window 1000 1200             the warm-up and the figure's length; later times count from the warm-up's end
//! helpers extra                `nodes` counts replicas; a side gets its controller or the like in addition
//! lead n1                      this node wins the election of the warm-up
//! prepare put a 100            a request of the warm-up
//! home B n3                    the node beside which a client is located
//! fault 100 750 partition n3   or `crash n1`, `fail SITE`, `loss PERCENT`; `leader` or `follower` for a node
//! request 140 A write          or `read`, or an operation as in `invoke`
//! step 300 pause n1            any other step
//! omitted settle               a step of the original run that has no place on the time axis
//! ```

mod choices;
mod edit;
mod faults;
mod helper;
mod replicas;
mod requests;
mod text;

use super::Scenario;
use super::link::{self, LinkError};
use crate::model::ids::{ClientId, EndpointSet, NodeId};
use crate::model::operation::Operation;

pub use choices::CHOICES;
pub use edit::{side_beside, split_header, with_line};
pub use faults::Reach;
pub use helper::{helpers_of, moved, renumbered, with_helper};
pub use text::{headers, is_shared, number, unreadable, word_and_rest};

/// The maximum duration of a comparison's figure, and of its warm-up.
pub const LENGTH_MS_MAX: u64 = 60_000;
pub const CALLS_MAX: usize = 200;
pub const FAULTS_MAX: usize = 50;

/// The built-in comparisons, each with the name that stored URLs use for it. The page opens with the first.
pub const QUESTIONS: [(&str, &str); 9] = [
    ("quorums", include_str!("questions/quorums.txt")),
    ("consensus", include_str!("questions/consensus.txt")),
    ("gossip", include_str!("questions/gossip.txt")),
    ("commit", include_str!("questions/commit.txt")),
    ("leaders", include_str!("questions/leaders.txt")),
    ("views", include_str!("questions/views.txt")),
    ("reads", include_str!("questions/reads.txt")),
    ("loss", include_str!("questions/loss.txt")),
    ("library", include_str!("questions/library.txt")),
];

#[derive(Clone, Debug)]
pub struct Comparison {
    /// The header lines that both sides have.
    pub cluster: String,
    /// Each side's own lines: its protocol, then its settings, rules, disks and source.
    pub sides: [String; 2],
    /// Each side's scenario, parsed from `cluster` and that side's own lines.
    pub headers: [Scenario; 2],
    /// True if the cluster's node count covers only replicas, and a side's helper node is added on top. In
    /// old links the count includes the helper.
    pub has_extra_helpers: bool,
    pub plan: Plan,
    pub omitted: Vec<String>,
}

/// The requests and faults of all runs of a figure. Times count from `origin_ms`.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    pub origin_ms: u64,
    pub end_ms: u64,
    /// The node that is to lead after the warm-up, where a protocol elects its leader.
    pub leader: Option<NodeId>,
    /// True if a client that cannot reach its home replica tries the next replica, rather than the node that
    /// it contacted last.
    pub fails_over: bool,
    /// The operations that the first client sends when the run starts.
    pub preparation: Vec<Operation>,
    /// For each client, the node that it asks first.
    pub homes: Vec<NodeId>,
    pub faults: Vec<Fault>,
    pub calls: Vec<Call>,
    /// Further steps, each as a time and a scenario line that is parsed separately for each protocol.
    pub steps: Vec<(u64, String)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    pub kind: FaultKind,
    pub from_ms: u64,
    pub to_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Partition(EndpointSet),
    Crash(NodeId),
    SiteFailure(u8),
    /// This percentage of the messages between nodes is lost.
    Loss(u64),
    /// Cuts off the node that has this role when the fault begins. No client is cut off with it.
    PartitionOf(Role),
    CrashOf(Role),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Role {
    Leader,
    Follower,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    pub at_ms: u64,
    pub client: ClientId,
    pub is_write: bool,
    /// `None` for whichever read or write both protocols offer.
    pub operation: Option<Operation>,
    /// The node that receives the request; `None` for the client's home replica.
    pub node: Option<NodeId>,
}

impl Comparison {
    /// Reads a fragment that begins with `c` and a version.
    pub fn decode(fragment: &str) -> Result<Comparison, LinkError> {
        let content = link::unsealed(&fragment.replacen('c', "v", 1))?;
        Comparison::parse(&String::from_utf8_lossy(&content))
            .map_err(|what| LinkError::Invalid { what })
    }

    pub fn encode(&self) -> Result<String, LinkError> {
        let fragment = link::sealed(self.to_string().into_bytes()).replacen('v', "c", 1);
        let (chars, most) = (fragment.len(), super::bounds::LINK_CHARS_MAX);
        if chars > most { Err(LinkError::TooLong { chars, most }) } else { Ok(fragment) }
    }
}
