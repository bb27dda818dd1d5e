//! The strongly connected components of a directed graph.
//!
//! The algorithm is Tarjan's ("Depth-first search and linear graph algorithms", 1972), in time linear in
//! the nodes and edges. It has no recursion, because a path may have millions of nodes.

use std::ops::Range;

/// A partition of the nodes: two nodes share a component if each is reachable from the other.
pub struct Components {
    ids: Vec<u32>,
    /// The number of nodes in each component.
    sizes: Vec<u32>,
    /// All nodes, grouped by component.
    members: Vec<u32>,
}

impl Components {
    /// Finds the components of the nodes `0..count`. `edges(node)` numbers the edges that leave a node, and
    /// `target(node, edge)` follows one of them, or returns `None` to ignore it.
    pub fn new(
        count: usize,
        edges: impl Fn(u32) -> Range<usize>,
        target: impl Fn(u32, usize) -> Option<u32>,
    ) -> Self {
        const UNVISITED: u32 = 0;
        /// As a low link, this hides a finished component from later nodes.
        const FINISHED: u32 = u32::MAX;
        // Until a node's component is finished, `ids` holds the node's preorder number.
        let (mut ids, mut sizes, mut members) =
            (vec![0; count], Vec::new(), Vec::with_capacity(count));
        let (mut low_links, mut visits) = (vec![UNVISITED; count], 0);
        let (mut stack, mut path) = (Vec::new(), Vec::new());
        for root in 0..count as u32 {
            let mut entered = (low_links[root as usize] == UNVISITED).then_some(root);
            loop {
                if let Some(node) = entered.take() {
                    visits += 1;
                    (ids[node as usize], low_links[node as usize]) = (visits, visits);
                    path.push((node, stack.len() as u32, edges(node)));
                    stack.push(node);
                }
                let Some(&mut (node, height, ref mut remaining)) = path.last_mut() else { break };
                let low_link = low_links[node as usize];
                if let Some(to) = remaining.find_map(|edge| target(node, edge)) {
                    match low_links[to as usize] {
                        UNVISITED => entered = Some(to),
                        other => low_links[node as usize] = low_link.min(other),
                    }
                    continue;
                }
                path.pop();
                if low_link == ids[node as usize] {
                    let id = sizes.len() as u32;
                    sizes.push(stack.len() as u32 - height);
                    for member in stack.drain(height as usize..) {
                        (ids[member as usize], low_links[member as usize]) = (id, FINISHED);
                        members.push(member);
                    }
                } else if let Some(&(parent, ..)) = path.last() {
                    low_links[parent as usize] = low_link.min(low_links[parent as usize]);
                }
            }
        }
        Components { ids, sizes, members }
    }

    /// The component of each node. Ids are in reverse topological order: no edge leads to a larger id.
    #[inline]
    pub fn ids(&self) -> &[u32] {
        &self.ids
    }

    /// The nodes of each component, in the order of the ids.
    pub fn iter(&self) -> impl Iterator<Item = &[u32]> {
        self.members.chunk_by(|a, b| self.joins(*a, *b))
    }

    /// True if `to` is in the component of `from`; false also if `to` is not in the graph.
    #[inline]
    pub fn joins(&self, from: u32, to: u32) -> bool {
        self.ids.get(to as usize) == Some(&self.ids[from as usize])
    }

    /// True if the graph has a cycle of at least two nodes.
    pub fn has_cycle(&self) -> bool {
        self.sizes.len() < self.ids.len()
    }

    /// True if a node is on a cycle of at least two nodes.
    #[inline]
    pub fn is_on_cycle(&self, node: u32) -> bool {
        self.sizes[self.ids[node as usize] as usize] > 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stable_hash::scramble;

    #[test]
    fn components_are_the_classes_of_mutual_reachability() {
        for seed in 0..5_000 {
            let count = seed as usize % 11;
            let has_edge = |from: usize, to: usize| {
                scramble(seed << 8 | (from * 16 + to) as u64).is_multiple_of(2 + seed % 7)
            };
            let pairs = || (0..count).flat_map(|from| (0..count).map(move |to| (from, to)));
            let mut reaches = vec![vec![false; count]; count];
            pairs().for_each(|(from, to)| reaches[from][to] = from == to || has_edge(from, to));
            for via in 0..count {
                pairs().for_each(|(from, to)| {
                    reaches[from][to] |= reaches[from][via] && reaches[via][to]
                });
            }
            let target = |from, to| has_edge(from as usize, to).then_some(to as u32);
            let found = Components::new(count, |_| 0..count, target);
            for (from, to) in pairs() {
                let is_mutual = reaches[from][to] && reaches[to][from];
                assert_eq!(found.joins(from as u32, to as u32), is_mutual, "seed {seed}");
                assert!(!reaches[from][to] || found.ids()[to] <= found.ids()[from], "seed {seed}");
            }
            for (id, members) in (0..).zip(found.iter()) {
                assert!(
                    members.iter().all(|node| found.ids()[*node as usize] == id),
                    "seed {seed}"
                );
                assert_eq!(found.is_on_cycle(members[0]), members.len() > 1, "seed {seed}");
            }
            assert_eq!(found.iter().flatten().count(), count, "seed {seed}");
            assert_eq!(
                found.has_cycle(),
                found.iter().any(|members| members.len() > 1),
                "seed {seed}"
            );
        }
    }

    #[test]
    fn a_long_cycle_does_not_overflow_the_stack() {
        let ring = Components::new(500_000, |_| 0..1, |node, _| Some((node + 1) % 500_000));
        assert_eq!(ring.iter().count(), 1);
    }
}
