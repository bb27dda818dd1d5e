//! Fair cycles in a graph whose edges are labelled with events.
//!
//! An event is pending in a vertex if an edge from it has its label. A cycle is (weakly) fair if it takes
//! each event that is pending in all its vertices. A strongly connected component has a fair cycle exactly if
//! the cycle through all its edges is fair. A vertex without edges is a fair cycle of no steps.
//!
//! Chance cannot be steered: a draw counts only if all its outcomes stay in the component, since otherwise a
//! run leaves it with probability one (an end component; de Alfaro 1997).

use std::collections::VecDeque;

/// The target of an edge that leaves the graph.
pub(super) const OUTSIDE: u32 = u32::MAX;
/// The target of an edge that only says that its event is pending.
pub(super) const NOWHERE: u32 = u32::MAX - 1;

#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    pub to: u32,
    pub event: u32,
    /// The name of its transition, which may serve several events.
    pub transition: u32,
    /// The edges of a vertex that are outcomes of one draw stand together and share this; else it is zero.
    pub lottery: u32,
}

/// Vertices are numbered in the order in which they are added. Edges may lead to those that are yet to come.
#[derive(Default)]
pub(super) struct Graph {
    /// The end of each vertex's edges, and whether the property is false in it.
    vertices: Vec<(usize, bool)>,
    edges: Vec<Edge>,
}

/// The result of looking for a fair cycle.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Cycle {
    /// It begins in this vertex, in which the property is false, and takes these transitions.
    Found(u32, Vec<u32>),
    None,
    /// There is none, but from some vertex an event that stays pending can never be taken.
    Blocked,
}

impl Graph {
    pub fn len(&self) -> usize {
        self.vertices.len()
    }

    pub fn add(&mut self, is_false: bool, edges: &[Edge]) {
        self.edges.extend(edges);
        self.vertices.push((self.edges.len(), is_false));
    }

    fn range(&self, vertex: usize) -> std::ops::Range<usize> {
        vertex.checked_sub(1).map_or(0, |last| self.vertices[last].0)..self.vertices[vertex].0
    }

    fn is_pending(&self, vertex: usize, event: u32) -> bool {
        self.edges[self.range(vertex)].iter().any(|edge| edge.event == event)
    }

    /// A fair cycle through the first vertex that is on one and in which the property is false.
    pub fn fair_cycle(&self) -> Cycle {
        let (components, is_inner) = self.end_components();
        let (mut first, mut is_blocked) = (None::<u32>, false);
        for members in components
            .members
            .chunk_by(|a, b| components.of[*a as usize] == components.of[*b as usize])
        {
            let places = || members.iter().flat_map(|vertex| self.range(*vertex as usize));
            let is_served = |edge: &Edge| {
                members.iter().any(|vertex| !self.is_pending(*vertex as usize, edge.event))
                    || places()
                        .any(|place| is_inner[place] && self.edges[place].event == edge.event)
            };
            if self.edges[self.range(members[0] as usize)].iter().all(is_served) {
                let bad =
                    members.iter().copied().filter(|vertex| self.vertices[*vertex as usize].1);
                first = bad.chain(first).min();
            } else {
                is_blocked |=
                    places().all(|place| is_inner[place] || self.edges[place].to == NOWHERE);
            }
        }
        match first {
            Some(first) => Cycle::Found(first, self.cycle_from(first as usize, &is_inner)),
            None if is_blocked => Cycle::Blocked,
            None => Cycle::None,
        }
    }

    /// The components, and for each edge whether a run can take it again and again within one.
    fn end_components(&self) -> (Components, Vec<bool>) {
        let mut is_inner: Vec<bool> =
            self.edges.iter().map(|it| (it.to as usize) < self.len()).collect();
        loop {
            let (components, mut is_stable) = (self.components(&is_inner), true);
            for vertex in 0..self.len() {
                let mut place = self.range(vertex).start;
                let stays = |edge: &Edge| {
                    components.of.get(edge.to as usize) == Some(&components.of[vertex])
                };
                for draw in self.edges[self.range(vertex)]
                    .chunk_by(|a, b| a.lottery != 0 && a.lottery == b.lottery)
                {
                    let flags = &mut is_inner[place..place + draw.len()];
                    if !draw.iter().all(stays) {
                        is_stable &=
                            !draw.iter().zip(&*flags).any(|(edge, was)| *was && stays(edge));
                        flags.fill(false);
                    }
                    place += draw.len();
                }
            }
            if is_stable {
                return (components, is_inner);
            }
        }
    }

    /// Tarjan's algorithm, without recursion.
    fn components(&self, is_used: &[bool]) -> Components {
        let mut found = Components { of: vec![OUTSIDE; self.len()], members: Vec::new() };
        // Vertices are numbered from one as they are entered.
        let (mut low, mut entered, mut open) = (vec![0_u32; self.len()], 0, Vec::new());
        let mut path = Vec::new();
        for root in 0..self.len() {
            let mut next = (low[root] == 0).then_some(root);
            loop {
                if let Some(vertex) = next.take() {
                    entered += 1;
                    low[vertex] = entered;
                    path.push((vertex, entered, open.len(), self.range(vertex)));
                    open.push(vertex as u32);
                }
                let Some((vertex, number, height, places)) = path.last_mut() else { break };
                if places.start == places.end {
                    if low[*vertex] == *number {
                        open[*height..]
                            .iter()
                            .for_each(|member| found.of[*member as usize] = *number);
                        found.members.extend(open.drain(*height..));
                    }
                    path.pop();
                    continue;
                }
                let to = self.edges[places.start].to as usize;
                if is_used[places.start] && low[to] == 0 {
                    // The edge is looked at again on the way back.
                    next = Some(to);
                    continue;
                }
                if is_used[places.start] && found.of[to] == OUTSIDE {
                    low[*vertex] = low[*vertex].min(low[to]);
                }
                places.start += 1;
            }
        }
        found
    }

    /// The transitions of a short fair cycle: to the nearest edge that serves a pending event, and so on.
    fn cycle_from(&self, first: usize, is_inner: &[bool]) -> Vec<u32> {
        let mut pending: Vec<u32> =
            self.edges[self.range(first)].iter().map(|it| it.event).collect();
        let (mut at, mut transitions) = (first, Vec::new());
        let serves = |from: usize, edge: &Edge, event: u32| {
            let is_it = |other: &Edge| {
                (other.transition, other.to, other.event) == (edge.transition, edge.to, event)
            };
            self.edges[self.range(from)].iter().any(is_it)
                || !self.is_pending(edge.to as usize, event)
        };
        while !pending.is_empty() || at != first {
            let path = self.path(at, is_inner, &|from, edge| match pending.is_empty() {
                true => edge.to as usize == first,
                false => pending.iter().any(|event| serves(from, edge, *event)),
            });
            for edge in path {
                pending.retain(|event| !serves(at, &edge, *event));
                transitions.push(edge.transition);
                at = edge.to as usize;
            }
        }
        transitions
    }

    /// A shortest path within a fair component that ends with a wanted edge.
    fn path(
        &self,
        start: usize,
        is_inner: &[bool],
        is_wanted: &dyn Fn(usize, &Edge) -> bool,
    ) -> Vec<Edge> {
        let (mut parents, mut waiting) = (vec![None; self.len()], VecDeque::from([start]));
        while let Some(from) = waiting.pop_front() {
            for place in self.range(from).filter(|place| is_inner[*place]) {
                let to = self.edges[place].to as usize;
                if is_wanted(from, &self.edges[place]) {
                    let back =
                        std::iter::successors(Some((from, place)), |(from, _)| parents[*from]);
                    let mut path: Vec<Edge> = back.map(|(_, place)| self.edges[place]).collect();
                    path.reverse();
                    return path;
                }
                if to != start && parents[to].is_none() {
                    parents[to] = Some((from, place));
                    waiting.push_back(to);
                }
            }
        }
        unreachable!("a fair component serves each event, and is strongly connected")
    }
}

struct Components {
    /// The component of each vertex.
    of: Vec<u32>,
    /// All vertices, those of a component together.
    members: Vec<u32>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use stdx::stable_hash::scramble;

    const VERTICES: usize = 5;

    fn generated(seed: u64) -> Graph {
        let (mut graph, mut word) = (Graph::default(), seed);
        let mut below = |bound: usize| {
            word = scramble(word + 1) >> 1;
            (word % bound as u64) as u32
        };
        for _ in 0..VERTICES {
            let (count, drawn) = (1 + below(3), below(3));
            let edge = |transition| {
                let lottery = u32::from(transition < drawn);
                Edge { to: below(VERTICES + 1), event: below(2), transition, lottery }
            };
            let edges: Vec<Edge> = (0..count).map(edge).collect();
            graph.add(below(2) == 0, &edges);
        }
        graph
    }

    /// By the definition: a run can stay in this set of vertices, visit them all, and be fair.
    fn is_fair_set(graph: &Graph, set: u32) -> bool {
        let members = || (0..VERTICES).filter(move |vertex| set >> vertex & 1 == 1);
        let inner = |vertex| {
            let (all, stays) =
                (&graph.edges[graph.range(vertex)], move |it: &Edge| set >> it.to & 1 == 1);
            let draw_stays = all.iter().filter(|it| it.lottery != 0).all(stays);
            all.iter().filter(move |it| stays(it) && (it.lottery == 0 || draw_stays))
        };
        let further = |reached: u32, _| {
            let edges = members().filter(|vertex| reached >> vertex & 1 == 1).flat_map(inner);
            edges.fold(reached, |reached, edge| reached | 1 << edge.to)
        };
        members().all(|vertex| (0..VERTICES).fold(1 << vertex, further) == set)
            && members().flat_map(inner).next().is_some()
            && members().any(|vertex| graph.vertices[vertex].1)
            && (0..2).all(|event| {
                members().any(|vertex| !graph.is_pending(vertex, event))
                    || members().flat_map(inner).any(|edge| edge.event == event)
            })
    }

    #[test]
    fn it_agrees_with_trying_every_set_of_vertices() {
        let mut found = 0;
        for seed in 0..2000 {
            let graph = generated(seed);
            let exists = (1..1 << VERTICES).any(|set| is_fair_set(&graph, set));
            let Cycle::Found(first, transitions) = graph.fair_cycle() else {
                assert!(!exists, "seed {seed}");
                continue;
            };
            let (mut at, mut starved) = (first as usize, vec![0, 1]);
            for transition in transitions {
                let edge = graph.edges[graph.range(at)][transition as usize];
                starved.retain(|event| *event != edge.event && graph.is_pending(at, *event));
                at = edge.to as usize;
            }
            assert!(exists && at == first as usize && graph.vertices[at].1, "seed {seed}");
            assert!(starved.is_empty(), "seed {seed}");
            found += 1;
        }
        assert!((400..1600).contains(&found), "{found}");
    }

    #[test]
    fn a_dead_end_is_a_cycle_and_a_postponed_event_is_no_proof() {
        let postponed = Edge { to: NOWHERE, event: 0, transition: 0, lottery: 0 };
        for (edges, cycle) in
            [(&[][..], Cycle::Found(0, Vec::new())), (&[postponed], Cycle::Blocked)]
        {
            let mut graph = Graph::default();
            graph.add(true, edges);
            assert_eq!(graph.fair_cycle(), cycle);
        }
    }
}
