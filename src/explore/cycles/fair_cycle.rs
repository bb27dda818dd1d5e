//! The search for a fair accepting cycle in a graph: the emptiness check of a Streett automaton.
//!
//! A cycle is fair if it takes each weakly fair event that is enabled in all its states, takes each strongly
//! fair event that is enabled in one of them, and satisfies the requirements of its own transitions. Edges
//! that can be on no fair cycle are removed, and the strongly connected components computed again, until
//! nothing changes. In each remaining component, the cycle through all edges is fair.
//!
//! A random draw stays only if all its outcomes remain in the component, since otherwise a run leaves with
//! probability one (an end component; de Alfaro 1997).

use std::collections::VecDeque;

use language::Fairness;

use super::graph::{BLOCKED, Condition, Graph};
use stdx::scc::Components;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Cycle {
    /// The cycle begins in this accepting vertex, and takes the steps with these keys.
    Found(u32, Vec<u64>),
    None,
    /// There is no fair cycle, but in some runs a guard blocks for ever an event that fairness demands, so
    /// the property is not proved.
    Blocked,
}

/// Searches for a fair cycle through an accepting vertex. The cycle begins in the first accepting vertex that
/// lies on any fair cycle.
pub(crate) fn fair_cycle(graph: &Graph) -> Cycle {
    let conditions = graph.labels.iter().flat_map(|it| it.satisfies.iter().chain(&it.requires));
    let mut subgraph = Subgraph {
        graph,
        is_kept: graph.edges.iter().map(|edge| (edge.to as usize) < graph.len()).collect(),
        satisfied_in: vec![0; conditions.max().map_or(0, |last| *last as usize + 1)],
        component: 0,
        is_blocked: false,
    };
    while subgraph.remove_unfair_edges() {}
    let is_on_cycle = |vertex: u32| graph.edges_from(vertex).any(|edge| subgraph.is_kept[edge]);
    match (0..graph.len() as u32).find(|it| graph.is_accepting[*it as usize] && is_on_cycle(*it)) {
        Some(first) => Cycle::Found(first, subgraph.cycle_from(first)),
        None if subgraph.is_blocked => Cycle::Blocked,
        None => Cycle::None,
    }
}

/// The edges that may still be on a fair cycle.
struct Subgraph<'a> {
    graph: &'a Graph,
    is_kept: Vec<bool>,
    /// For each fairness condition, the serial number of the last strongly connected component in which an
    /// edge satisfied it.
    satisfied_in: Vec<u64>,
    /// The serial number of the component that is being examined.
    component: u64,
    is_blocked: bool,
}

impl Subgraph<'_> {
    /// Makes one pass over the strongly connected components, and removes edges that no fair cycle can take.
    /// Returns true if that may have split a component, so that another pass is needed.
    fn remove_unfair_edges(&mut self) -> bool {
        let (graph, mut has_split) = (self.graph, false);
        let components = graph.components(&self.is_kept);
        for members in components.iter() {
            self.component += 1;
            let edges = || members.iter().flat_map(|vertex| graph.edges_from(*vertex));
            for edge in edges() {
                self.is_kept[edge] &= components.joins(members[0], graph.edges[edge].to);
                for condition in graph.label(edge).satisfies.iter().filter(|_| self.is_kept[edge]) {
                    self.satisfied_in[*condition as usize] = self.component;
                }
            }
            // If a weakly fair event is enabled throughout the component but never taken in it, no cycle
            // within the component is fair.
            let starves = graph.enabled(members[0], Fairness::Weak).any(|event| {
                !self.satisfies(event) && members.iter().all(|it| self.is_enabled(*it, event))
            });
            let mut is_fair = !starves;
            if starves {
                edges().for_each(|edge| self.is_kept[edge] = false);
            } else {
                for vertex in members {
                    let (is_vertex_fair, has_removed) = self.restrict(*vertex);
                    is_fair &= is_vertex_fair;
                    has_split |= has_removed;
                }
            }
            self.is_blocked |= !is_fair && self.is_trap(members, &components);
        }
        has_split
    }

    /// Removes the outgoing edges of a vertex that no fair cycle within its component can take. Returns
    /// whether the component meets all fairness obligations of the vertex, and whether an edge was removed.
    fn restrict(&mut self, vertex: u32) -> (bool, bool) {
        let (graph, mut has_removed) = (self.graph, false);
        let is_fair = graph.enabled(vertex, Fairness::Strong).all(|event| self.satisfies(event));
        let mut edges = graph.edges_from(vertex);
        while let Some(first) = edges.next() {
            let draw = graph.label(first).draw;
            let is_outcome = |edge: &usize| draw.is_some() && graph.label(*edge).draw == draw;
            edges.start += edges.clone().take_while(is_outcome).count();
            let stays = |edge: usize| {
                self.is_kept[edge]
                    && graph.label(edge).requires.iter().all(|it| self.satisfies(*it))
            };
            if !is_fair || !(first..edges.start).all(stays) {
                has_removed |= self.is_kept[first..edges.start].contains(&true);
                self.is_kept[first..edges.start].fill(false);
            }
        }
        (is_fair && !has_removed, has_removed)
    }

    /// True if a guard blocks a fair event in this strongly connected component, and no fair event leads out
    /// of the component.
    fn is_trap(&self, members: &[u32], components: &Components) -> bool {
        let graph = self.graph;
        let edges = members.iter().flat_map(|vertex| graph.edges_from(*vertex));
        let forced = edges.filter(|edge| graph.label(*edge).fairness != Fairness::None);
        let targets = forced.map(|edge| graph.edges[edge].to);
        let mut exits = targets.filter(|to| !components.joins(members[0], *to));
        exits.next() == Some(BLOCKED) && exits.all(|to| to == BLOCKED)
    }

    fn satisfies(&self, condition: Condition) -> bool {
        self.satisfied_in[condition as usize] == self.component
    }

    fn is_enabled(&self, vertex: u32, weak_event: Condition) -> bool {
        self.graph.enabled(vertex, Fairness::Weak).any(|event| event == weak_event)
    }

    /// Builds a short fair cycle from the vertex `first`, and returns the keys of its steps. It repeatedly
    /// goes to the nearest edge that meets an outstanding fairness obligation, and finally back to `first`.
    fn cycle_from(&self, first: u32) -> Vec<u64> {
        let graph = self.graph;
        let mut weak: Vec<Condition> = graph.enabled(first, Fairness::Weak).collect();
        let mut required: Vec<Condition> = graph.enabled(first, Fairness::Strong).collect();
        let mut is_satisfied = vec![false; self.satisfied_in.len()];
        let satisfies =
            |edge, condition: &Condition| graph.label(edge).satisfies.contains(condition);
        let takes_or_disables = |edge: usize, event: &Condition| {
            satisfies(edge, event) || !self.is_enabled(graph.edges[edge].to, *event)
        };
        let (mut at, mut steps) = (first, Vec::new());
        loop {
            let is_fair = weak.is_empty() && required.is_empty();
            if is_fair && at == first && !steps.is_empty() {
                return steps;
            }
            let path = self.shortest_path(at, &|edge| {
                (is_fair && graph.edges[edge].to == first)
                    || weak.iter().any(|event| takes_or_disables(edge, event))
                    || required.iter().any(|condition| satisfies(edge, condition))
            });
            for edge in path {
                let label = graph.label(edge);
                at = graph.edges[edge].to;
                steps.push(label.step);
                label.satisfies.iter().for_each(|it| is_satisfied[*it as usize] = true);
                weak.retain(|event| !takes_or_disables(edge, event));
                required.extend(graph.enabled(at, Fairness::Strong).chain(label.requires.clone()));
                required.retain(|condition| !is_satisfied[*condition as usize]);
            }
        }
    }

    /// The edges of a shortest path that ends with a wanted edge.
    fn shortest_path(&self, start: u32, is_wanted: &dyn Fn(usize) -> bool) -> Vec<usize> {
        let (mut parents, mut frontier) = (vec![None; self.graph.len()], VecDeque::from([start]));
        while let Some(from) = frontier.pop_front() {
            for edge in self.graph.edges_from(from).filter(|edge| self.is_kept[*edge]) {
                if is_wanted(edge) {
                    let back =
                        std::iter::successors(Some((from, edge)), |it| parents[it.0 as usize]);
                    let mut path: Vec<usize> = back.map(|(_, edge)| edge).collect();
                    path.reverse();
                    return path;
                }
                let to = self.graph.edges[edge].to;
                if to != start && parents[to as usize].is_none() {
                    parents[to as usize] = Some((from, edge));
                    frontier.push_back(to);
                }
            }
        }
        unreachable!("a fair component satisfies each condition, and is strongly connected")
    }
}

#[cfg(test)]
mod tests {
    use super::super::graph::{Edge, Label};
    use super::*;
    use stdx::stable_hash::scramble;

    const VERTICES: u32 = 4;
    const EVENTS: [Fairness; 4] =
        [Fairness::Weak, Fairness::Weak, Fairness::Strong, Fairness::None];

    /// Each edge has its own label, whose step is the edge's index.
    fn generated(seed: u64) -> Graph {
        let (mut graph, mut word) = (Graph::default(), seed);
        let mut below = |bound: u32| {
            word = scramble(word + 1) >> 1;
            (word % u64::from(bound)) as u32
        };
        for _ in 0..VERTICES {
            let (count, drawn) = (1 + below(3), below(3));
            for index in 0..count {
                let (label, event) = (graph.edges.len() as u32, below(4));
                graph.edges.push(Edge { to: below(VERTICES + 1), label });
                graph.labels.push(Label {
                    step: label.into(),
                    event,
                    fairness: EVENTS[event as usize],
                    satisfies: vec![event, 4 + below(2)],
                    requires: Some(4 + below(6)).filter(|it| *it < 6).into_iter().collect(),
                    draw: (index < drawn).then_some(0),
                });
            }
            graph.end_vertex(below(2) == 0);
        }
        graph
    }

    fn source(graph: &Graph, edge: usize) -> u32 {
        (0..VERTICES).find(|vertex| graph.edges_from(*vertex).contains(&edge)).unwrap()
    }

    /// The definition of fairness, for a run that repeats exactly these edges.
    fn is_fair(graph: &Graph, edges: &[usize]) -> bool {
        let satisfies =
            |it: u32| edges.iter().any(|edge| graph.label(*edge).satisfies.contains(&it));
        let vertices = || edges.iter().map(|edge| source(graph, *edge));
        let stays_enabled =
            |event| vertices().all(|it| graph.enabled(it, Fairness::Weak).any(|it| it == event));
        vertices().any(|vertex| graph.is_accepting[vertex as usize])
            && (0..2).all(|event| satisfies(event) || !stays_enabled(event))
            && vertices().flat_map(|vertex| graph.enabled(vertex, Fairness::Strong)).all(satisfies)
            && edges.iter().flat_map(|edge| graph.label(*edge).requires.clone()).all(satisfies)
    }

    fn is_end_component(graph: &Graph, edges: &[usize]) -> bool {
        let further = |reached: u32, _| {
            let out = edges.iter().filter(|edge| reached >> source(graph, **edge) & 1 == 1);
            out.fold(reached, |reached, edge| reached | 1 << graph.edges[*edge].to)
        };
        let all = edges.iter().fold(0, |all, edge| all | 1 << source(graph, *edge));
        let is_drawn = |edge: &usize| graph.label(*edge).draw.is_some();
        edges.iter().all(|edge| {
            let mut outcomes = graph.edges_from(source(graph, *edge)).filter(is_drawn);
            (!is_drawn(edge) || outcomes.all(|it| edges.contains(&it)))
                && (0..VERTICES).fold(1 << graph.edges[*edge].to, further) == all
        })
    }

    #[test]
    fn the_search_agrees_with_trying_every_set_of_edges() {
        let mut found = 0;
        for seed in 0..1500 {
            let graph = generated(seed);
            let exists = (1..1 << graph.edges.len()).any(|set: u32| {
                let edges: Vec<_> =
                    (0..graph.edges.len()).filter(|it| set >> it & 1 == 1).collect();
                is_end_component(&graph, &edges) && is_fair(&graph, &edges)
            });
            let Cycle::Found(first, steps) = fair_cycle(&graph) else {
                assert!(!exists, "seed {seed}");
                continue;
            };
            let edges: Vec<usize> = steps.iter().map(|step| *step as usize).collect();
            let end = edges.iter().fold(first, |at, edge| {
                assert_eq!(source(&graph, *edge), at, "seed {seed}");
                graph.edges[*edge].to
            });
            assert!(exists && end == first && is_fair(&graph, &edges), "seed {seed}");
            found += 1;
        }
        assert!((300..1200).contains(&found), "{found}");
    }

    #[test]
    fn an_event_that_is_blocked_for_ever_is_no_proof() {
        for fairness in [Fairness::Weak, Fairness::Strong] {
            let mut graph = Graph::default();
            graph.labels.push(Label { fairness, satisfies: vec![0], ..Label::default() });
            graph.edges.push(Edge { to: BLOCKED, label: 0 });
            graph.end_vertex(true);
            assert_eq!(fair_cycle(&graph), Cycle::Blocked);
        }
    }
}
