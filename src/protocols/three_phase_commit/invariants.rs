//! Invariants of three-phase commit. They are those of the `bank` module, checked on the nodes' disks.

use super::ThreePhaseCommit;
use crate::model::ids::NodeId;
use crate::protocol::{Cluster, Invariant};
use crate::protocols::bank::{self, Shard};
use stdx::Phrase;

/// All invariants.
pub const INVARIANTS: &[Invariant] = bank::INVARIANTS;

/// Updates the history variables and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut bank::Ghost,
    cluster: &Cluster<'_, ThreePhaseCommit>,
    touched: NodeId,
    report: &mut dyn FnMut(u8, Phrase),
) {
    let disks: Vec<&Shard> = cluster.ids().map(|id| &cluster.disk(id).shard).collect();
    ghost.look(touched, &disks, report);
    if let Some(node) = cluster.node(touched) {
        let seen = (&node.disk.shard, &node.reads);
        ghost.look_at_reads(touched, seen, cluster.replies(), report);
    }
}
