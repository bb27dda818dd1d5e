//! The state graph after the end of faults, with the fairness conditions of its transitions.

use std::ops::Range;

use language::Fairness;

/// The target of an edge that leaves the graph.
pub(super) const OUTSIDE: u32 = u32::MAX;
/// The target of an edge whose event counts as enabled, but which a guard blocks: a timer that is not due.
pub(super) const BLOCKED: u32 = u32::MAX - 1;

/// The number of something that fairness can demand of a cycle: an event, an outcome of a fair choice, or a
/// new copy of a message.
pub(super) type Condition = u32;

/// The meaning of a transition for fairness. Many edges share one label.
#[derive(Clone, Debug, Default)]
pub(super) struct Label {
    /// The key of the step that replays the transition.
    pub step: u64,
    /// The delivery, timer or action. It is enabled in the source state of the edge.
    pub event: Condition,
    pub fairness: Fairness,
    /// The conditions that the transition satisfies, including its event.
    pub satisfies: Vec<Condition>,
    /// The conditions that a cycle must satisfy if it contains the transition.
    pub requires: Vec<Condition>,
    /// Equal for the outcomes of one random draw, whose edges are adjacent.
    pub draw: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    pub to: u32,
    pub label: u32,
}

/// Vertices are numbered in the order in which they are added. An edge may lead to a future vertex.
#[derive(Default)]
pub(super) struct Graph {
    /// The end of each vertex's edges.
    ends: Vec<usize>,
    /// True for each vertex in which the property is false.
    pub is_accepting: Vec<bool>,
    pub edges: Vec<Edge>,
    pub labels: Vec<Label>,
}

/// The strongly connected components of a graph.
pub(super) struct Components {
    /// The component of each vertex.
    of: Vec<u32>,
    /// All vertices, grouped by component.
    members: Vec<u32>,
}

impl Components {
    pub fn iter(&self) -> impl Iterator<Item = &[u32]> {
        self.members.chunk_by(|a, b| self.joins(*a, *b))
    }

    /// True if the target of an edge is in the component of its source.
    pub fn joins(&self, from: u32, to: u32) -> bool {
        self.of.get(to as usize) == Some(&self.of[from as usize])
    }
}

impl Graph {
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Adds a vertex with the edges that were pushed since the last one.
    pub fn end_vertex(&mut self, is_accepting: bool) {
        self.ends.push(self.edges.len());
        self.is_accepting.push(is_accepting);
    }

    /// The indices of the edges from a vertex.
    pub fn edges_from(&self, vertex: u32) -> Range<usize> {
        let vertex = vertex as usize;
        vertex.checked_sub(1).map_or(0, |last| self.ends[last])..self.ends[vertex]
    }

    pub fn label(&self, edge: usize) -> &Label {
        &self.labels[self.edges[edge].label as usize]
    }

    /// The events of one fairness that are enabled in a vertex.
    pub fn enabled(&self, vertex: u32, fairness: Fairness) -> impl Iterator<Item = Condition> {
        let labels = self.edges_from(vertex).map(|edge| self.label(edge));
        labels.filter(move |label| label.fairness == fairness).map(|label| label.event)
    }

    /// The components of the subgraph of the kept edges, by Tarjan's algorithm without recursion.
    pub fn components(&self, is_kept: &[bool]) -> Components {
        const UNVISITED: u32 = 0;
        /// As a low link, this hides a finished component from later vertices.
        const FINISHED: u32 = u32::MAX;
        let mut found = Components { of: vec![0; self.len()], members: Vec::new() };
        let (mut low_links, mut visits) = (vec![UNVISITED; self.len()], 0);
        let (mut stack, mut path) = (Vec::new(), Vec::new());
        for root in 0..self.len() as u32 {
            let mut next = (low_links[root as usize] == UNVISITED).then_some(root);
            loop {
                if let Some(vertex) = next.take() {
                    visits += 1;
                    low_links[vertex as usize] = visits;
                    path.push((vertex as usize, visits, stack.len(), self.edges_from(vertex)));
                    stack.push(vertex);
                }
                let Some((vertex, number, height, edges)) = path.last_mut() else { break };
                if let Some(edge) = edges.find(|edge| is_kept[*edge]) {
                    let to = self.edges[edge].to;
                    match low_links[to as usize] {
                        // The edge is looked at again on the way back.
                        UNVISITED => (next, edges.start) = (Some(to), edge),
                        low_link => low_links[*vertex] = low_link.min(low_links[*vertex]),
                    }
                    continue;
                }
                if low_links[*vertex] == *number {
                    for member in stack.drain(*height..) {
                        (found.of[member as usize], low_links[member as usize]) =
                            (*number, FINISHED);
                        found.members.push(member);
                    }
                }
                path.pop();
            }
        }
        found
    }
}
