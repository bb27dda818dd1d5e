//! Invariants of two-phase commit. They are those of the `bank` module, checked on the nodes' disks.

use super::TwoPhaseCommit;
use crate::model::ids::NodeId;
use crate::protocol::{Cluster, Invariant};
use crate::protocols::bank::{self, COORDINATOR, Shard, State, Tx};
use stdx::Phrase;

/// All invariants.
pub const INVARIANTS: &[Invariant] = bank::INVARIANTS;

/// History variables: facts about the run so far, recorded for the invariant checks.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    bank: bank::Ghost,
    /// The commits on the coordinator's disk.
    commits: Vec<Tx>,
}

/// Updates the history variables and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, TwoPhaseCommit>,
    touched: NodeId,
    report: &mut dyn FnMut(u8, Phrase),
) {
    let disks: Vec<&Shard> = cluster.ids().map(|id| &cluster.disk(id).shard).collect();
    if touched == COORDINATOR {
        for (tx, voting) in cluster.node(touched).iter().flat_map(|node| &node.voting) {
            // A transaction number that never reached the disk was never sent, so it may be issued again.
            if tx.0 <= cluster.disk(touched).register.last {
                ghost.bank.begun(touched, *tx, &voting.request, report);
            }
        }
        let commits: Vec<Tx> = cluster.disk(touched).commits.keys().copied().collect();
        for tx in commits.iter().filter(|tx| !ghost.commits.contains(tx)) {
            ghost.bank.decided(touched, *tx, true, report);
        }
        for tx in ghost.commits.iter().filter(|tx| !commits.contains(tx)) {
            // A shard that an operator aborted, and that has since learned of the commit, will not ask again
            // either.
            let has_heard = |node: NodeId| {
                disks[node.index()].state(*tx) == Some(State::Committed)
                    || cluster.disk(node).by_hand.0.get(tx) == Some(&true)
            };
            ghost.bank.forgot(*tx, has_heard, report);
        }
        ghost.commits = commits;
    }
    ghost.bank.look(touched, &disks, report);
    if let Some(node) = cluster.node(touched) {
        let seen = (&node.disk.shard, &node.reads);
        ghost.bank.look_at_reads(touched, seen, cluster.replies(), report);
    }
}
