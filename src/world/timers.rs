//! An index of the timers that are due next, so that not every node must be looked at.

use crate::model::ids::{NodeId, TimerId};

/// A node's next timer: its due time in milliseconds of simulation time, the node, and the timer's id.
type Due = (u64, NodeId, TimerId);

/// A tournament tree over the next timer of every node: the leaves are the nodes, and each inner entry holds
/// the earlier of its two children. An update takes one step per level, and a clone copies a single array.
#[derive(Clone, Debug)]
pub(super) struct NextTimers {
    /// The tree as an array. The root is at index 1, the children of `p` are at `2 p` and `2 p + 1`, and the
    /// second half holds the leaves.
    places: Vec<Due>,
}

/// The entry of a node without a running timer. It sorts after every real timer.
const NEVER: Due = (u64::MAX, NodeId(u16::MAX), TimerId(u8::MAX));

impl NextTimers {
    /// `nodes` nodes, none with a running timer.
    pub fn new(nodes: u16) -> Self {
        NextTimers { places: vec![NEVER; 2 * usize::from(nodes).next_power_of_two()] }
    }

    /// From now on this is the node's next timer.
    pub fn set(&mut self, node: NodeId, next: Option<(u64, TimerId)>) {
        let mut place = self.places.len() / 2 + node.index();
        self.places[place] = next.map_or(NEVER, |(due_ms, timer)| (due_ms, node, timer));
        while place > 1 {
            place /= 2;
            let earlier = self.places[2 * place].min(self.places[2 * place + 1]);
            if self.places[place] == earlier {
                break;
            }
            self.places[place] = earlier;
        }
    }

    /// The timer that is due first. Ties go to the node with the lowest id.
    pub fn first(&self) -> Option<Due> {
        Some(self.places[1]).filter(|due| *due != NEVER)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_is_the_earliest_of_all() {
        for nodes in [1, 2, 3, 7, 64, 1000] {
            let mut tree = NextTimers::new(nodes);
            let mut all = vec![None; usize::from(nodes)];
            assert_eq!(tree.first(), None);
            for change in 0..3000_u64 {
                let draw = stdx::stable_hash::scramble(change);
                let node = NodeId((draw % u64::from(nodes)) as u16);
                let timer = TimerId((draw >> 20) as u8 % 3);
                let next = (draw >> 60 > 3).then_some(((draw >> 30) % 50, timer));
                all[node.index()] = next;
                tree.set(node, next);
                let expected = (0..nodes)
                    .map(NodeId)
                    .filter_map(|node| all[node.index()].map(|(due, timer)| (due, node, timer)))
                    .min();
                assert_eq!(tree.first(), expected);
            }
        }
    }
}
