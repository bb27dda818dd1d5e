//! The graph of the states that runs reach after faults have stopped, with the fairness conditions of its
//! transitions.

use std::ops::Range;

use language::Fairness;
use stdx::scc::Components;

/// The target of an edge that leaves the graph.
pub(crate) const OUTSIDE: u32 = u32::MAX;
/// The target of an edge whose event counts as enabled, but which a guard blocks: a timer that is not due.
pub(crate) const BLOCKED: u32 = u32::MAX - 1;

/// The id of something that fairness can demand of a cycle: that an event happens, that a fair choice takes a
/// certain outcome, or that a new copy of a message is sent.
pub(crate) type Condition = u32;

/// The fairness conditions that a transition satisfies and requires. Many edges share one label.
#[derive(Clone, Debug, Default)]
pub(crate) struct Label {
    /// The key of the step that replays the transition.
    pub step: u64,
    /// The id of the transition's event: a delivery, a timeout or an action. The event is enabled in the
    /// source state of the edge.
    pub event: Condition,
    pub fairness: Fairness,
    /// The conditions that the transition satisfies, including its event.
    pub satisfies: Vec<Condition>,
    /// The conditions that a cycle must satisfy if it contains the transition.
    pub requires: Vec<Condition>,
    /// Identifies the random draw of which the transition is one outcome, if any. The edges of one draw are
    /// adjacent in `Graph::edges`.
    pub draw: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Edge {
    pub to: u32,
    pub label: u32,
}

/// A state graph. Vertices are numbered in the order in which they are added, and an edge may lead to a
/// vertex that has not been added yet.
#[derive(Default)]
pub(crate) struct Graph {
    /// For each vertex, the index in `edges` just past its last outgoing edge.
    ends: Vec<usize>,
    /// True for each vertex in which the property is false.
    pub is_accepting: Vec<bool>,
    pub edges: Vec<Edge>,
    pub labels: Vec<Label>,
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

    /// The events that are enabled in a vertex and have the given kind of fairness, such as weak or strong.
    pub fn enabled(&self, vertex: u32, fairness: Fairness) -> impl Iterator<Item = Condition> {
        let labels = self.edges_from(vertex).map(|edge| self.label(edge));
        labels.filter(move |label| label.fairness == fairness).map(|label| label.event)
    }

    /// The strongly connected components of the subgraph of the kept edges.
    pub fn components(&self, is_kept: &[bool]) -> Components {
        let target = |_, edge: usize| is_kept[edge].then(|| self.edges[edge].to);
        Components::new(self.len(), |vertex| self.edges_from(vertex), target)
    }
}
