//! The ring, which says which nodes hold a key (Dynamo §4.2, §4.3). All nodes form a ring in the order of
//! their ids. A key belongs to the node at the sum of its bytes, modulo the number of nodes, and to the N −
//! 1 that follow: its *preference list*. The paper hashes with MD5 and gives each node many places; here
//! one can work it out by hand.

use super::rules;
use crate::model::ids::NodeId;

/// The quorum sizes and the other options, as given by the scenario's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sizes {
    /// The number of nodes.
    pub nodes: u32,
    /// N, the number of replicas of a key.
    pub n: u32,
    /// R, the number of replies that a read waits for.
    pub r: u32,
    /// W, the number of nodes that must store a version before a write is answered.
    pub w: u32,
    /// True for sloppy quorums, in which stand-in nodes count towards the quorum.
    pub is_sloppy: bool,
    /// True if the coordinator keeps hints for those that do not answer.
    pub keeps_hints: bool,
    /// True if timestamps order versions.
    pub is_by_time: bool,
    /// True if a client passes the context of its last answer back with its next put.
    pub is_handed_back: bool,
    /// True if a get is answered only once R nodes have the versions that it returns.
    pub repairs_first: bool,
    /// True if replicas discard tombstones after a time.
    pub reaps: bool,
}

impl Sizes {
    /// Computes the sizes and options from the number of nodes and the scenario's settings.
    pub fn of(nodes: u16, settings: &[u32]) -> Self {
        let nodes = u32::from(nodes);
        // A missing setting defaults to 0, which is the behaviour without that setting.
        let set = |place: u8| settings.get(usize::from(place)).copied().unwrap_or(0);
        let n = if set(rules::REPLICAS) == 0 { nodes } else { set(rules::REPLICAS) };
        Sizes {
            nodes,
            n,
            r: set(rules::READ_QUORUM),
            w: set(rules::WRITE_QUORUM),
            is_sloppy: set(rules::QUORUM) == rules::QUORUM_SLOPPY,
            keeps_hints: set(rules::QUORUM) == rules::QUORUM_HINTED,
            is_by_time: set(rules::VERSIONS) == rules::VERSIONS_TIMESTAMPS,
            is_handed_back: set(rules::CONTEXT) == rules::CONTEXT_CLIENT,
            // Not with sloppy quorums: stand-ins have no copies to repair, and may be the only nodes that
            // reply.
            repairs_first: set(rules::REPAIR) == rules::REPAIR_FIRST
                && set(rules::QUORUM) != rules::QUORUM_SLOPPY,
            reaps: set(rules::TOMBSTONES_MS) > 0,
        }
    }

    /// All nodes in ring order from a key's position: first its preference list, then the possible stand-ins.
    fn ring(&self, key: &str) -> impl Iterator<Item = NodeId> + use<> {
        let sum: u32 = key.bytes().map(u32::from).sum();
        let (nodes, start) = (self.nodes, sum % self.nodes);
        (0..nodes).map(move |step| NodeId(((start + step) % nodes) as u16))
    }

    /// A key's preference list: its intended replicas.
    pub fn homes(&self, key: &str) -> Vec<NodeId> {
        self.ring(key).take(self.n as usize).collect()
    }

    /// The nodes that may stand in for a key's replicas: those after its preference list, in ring order.
    pub fn stand_ins(&self, key: &str) -> Vec<NodeId> {
        self.ring(key).skip(self.n as usize).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_belongs_to_n_nodes_and_the_others_stand_in() {
        let sizes = Sizes::of(5, &[3, 2, 2, 1, 1, 100, 150]);
        // The byte of `x` is 120 and that of `y` 121.
        assert_eq!(sizes.homes("x"), [NodeId(0), NodeId(1), NodeId(2)]);
        assert_eq!(sizes.stand_ins("x"), [NodeId(3), NodeId(4)]);
        assert_eq!(sizes.homes("y"), [NodeId(1), NodeId(2), NodeId(3)]);
        assert_eq!(sizes.stand_ins("y"), [NodeId(4), NodeId(0)]);
    }
}
