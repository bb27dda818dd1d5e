//! Finds short cycles of a given kind in the dependency graph.
//!
//! Source: as in Elle (Kingsbury and Alvaro 2020), breadth-first searches within strongly connected
//! components. Cost: one linear search per starting edge, so quadratic in the worst case, within a step
//! limit.

use stdx::compact_sort;
use stdx::scc::Components;

use super::graph::{Edge, Graph, Kind, Kinds, View};

/// An edge between two transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Hop {
    pub from: u32,
    pub to: u32,
    pub kind: Kind,
    pub key: u32,
}

const NONE: u32 = u32::MAX;

/// Scratch space that successive breadth-first searches reuse.
struct Bfs {
    /// The serial number of the current search, which avoids clearing `seen` between searches.
    number: u32,
    /// For each node, the serial number of the last search that visited it.
    seen: Vec<u32>,
    /// For each visited node, its parent in the search tree and the index of the parent's edge to it.
    parents: Vec<(u32, u32)>,
}

impl Graph {
    /// Finds a short cycle that starts with an edge of a kind in `first` and continues within `view`.
    ///
    /// The search stays inside the components of `around`. When `steps` run out, it returns the
    /// shortest cycle so far. If `around` has the same kinds of edge as `view`, it continues until it
    /// has found one.
    pub(crate) fn shortest_cycle(
        &self,
        first: Kinds,
        view: View,
        around: (&Components, View),
        steps: &mut u64,
    ) -> Option<Vec<Hop>> {
        let count = self.nodes(view) as usize;
        let mut walk =
            Bfs { number: 0, seen: vec![NONE; count], parents: vec![(NONE, NONE); count] };
        let mut best: Option<Vec<Hop>> = None;
        let node = |view: View, vertex: u32, is_commit: bool| match view.is_split {
            true => vertex * 2 + u32::from(is_commit),
            false => vertex,
        };
        for from in 0..self.transactions {
            let (components, outer) = around;
            let begin = node(outer, from, false);
            if !components.is_on_cycle(begin) {
                continue;
            }
            for edge in self.leaving(from).iter().filter(|edge| first & edge.kind.bit() != 0) {
                let length = best.as_ref().map_or(usize::MAX, Vec::len);
                if length <= 2 || *steps == 0 && (best.is_some() || view.kinds != outer.kinds) {
                    return best;
                }
                let is_anti = edge.kind == Kind::Anti;
                let around = components.ids()[node(outer, edge.to, is_anti) as usize];
                if around != components.ids()[begin as usize] {
                    continue;
                }
                let start = node(view, edge.to, is_anti);
                let is_inside = |vertex: u32| {
                    [false, true].iter().any(|is_commit| {
                        components.ids()[node(outer, vertex, *is_commit) as usize] == around
                    })
                };
                let Some(end) =
                    self.walk(&mut walk, (view, &is_inside), start, from, is_anti, length, steps)
                else {
                    continue;
                };
                let hops = self.trace_back(&walk, view, edge, start, end);
                if hops.len() < length {
                    best = Some(hops);
                }
            }
        }
        best
    }

    /// A shortest cycle through the transaction `from`, even if the view otherwise excludes that
    /// transaction.
    pub(crate) fn cycle_through(&self, from: u32, view: View) -> Option<Vec<Hop>> {
        let count = self.nodes(view) as usize;
        let mut walk =
            Bfs { number: 0, seen: vec![NONE; count], parents: vec![(NONE, NONE); count] };
        let mut best: Option<Vec<Hop>> = None;
        for edge in self.leaving(from) {
            if self.step(view, from, edge).is_none() {
                continue;
            }
            let length = best.as_ref().map_or(usize::MAX, Vec::len);
            let open = View { kept_reader: from, ..view };
            let (mut steps, start) = (u64::MAX, edge.to);
            if let Some(end) =
                self.walk(&mut walk, (open, &|_| true), start, from, false, length, &mut steps)
            {
                let hops = self.trace_back(&walk, open, edge, start, end);
                best = Some(hops).filter(|hops| hops.len() < length).or(best);
            }
        }
        best
    }

    /// Reconstructs a cycle from the search's parent links, starting with the edge `first` and skipping
    /// auxiliary vertices.
    fn trace_back(&self, walk: &Bfs, view: View, first: &Edge, start: u32, end: u32) -> Vec<Hop> {
        let mut edges = Vec::new();
        let mut at = end;
        while at != start {
            let (before, by) = walk.parents[at as usize];
            edges.push(self.leaving(Self::vertex(view, before))[by as usize]);
            at = before;
        }
        edges.push(*first);
        let mut hops: Vec<Hop> = Vec::new();
        let mut hop = Hop { from: first.from, to: NONE, kind: first.kind, key: first.key };
        for edge in edges.iter().rev() {
            if edge.kind != Kind::Through {
                (hop.kind, hop.key) = (edge.kind, edge.key);
            }
            if edge.to < self.transactions {
                hops.push(Hop { to: edge.to, ..hop });
                hop.from = edge.to;
            }
        }
        hops
    }

    /// Searches breadth-first from `start` to the transaction `goal`, in fewer than `length` hops.
    /// Returns the node reached.
    #[expect(clippy::too_many_arguments, reason = "a search is all of these")]
    fn walk(
        &self,
        walk: &mut Bfs,
        (view, is_inside): (View, &dyn Fn(u32) -> bool),
        start: u32,
        goal: u32,
        is_anti: bool,
        length: usize,
        steps: &mut u64,
    ) -> Option<u32> {
        walk.number += 1;
        let number = walk.number;
        walk.seen[start as usize] = number;
        let (mut layer, mut next) = (vec![start], Vec::new());
        let mut depth = 1;
        while !layer.is_empty() && depth < length {
            let mut at = 0;
            while let Some(node) = layer.get(at).copied() {
                at += 1;
                let vertex = Self::vertex(view, node);
                // A split view forbids adjacent anti-dependencies. So a cycle that starts with one must
                // not end at a commit node, which is reached by another.
                if vertex == goal && !(is_anti && view.is_split && node % 2 == 1) {
                    return Some(node);
                }
                for (by, edge) in (0..).zip(self.leaving(vertex)) {
                    *steps = steps.saturating_sub(1);
                    let Some(to) = self.step(view, node, edge) else { continue };
                    if walk.seen[to as usize] == number || !is_inside(edge.to) {
                        continue;
                    }
                    walk.seen[to as usize] = number;
                    walk.parents[to as usize] = (node, by);
                    // Auxiliary vertices do not add to a cycle's length, so they stay in the current layer.
                    if edge.to < self.transactions { next.push(to) } else { layer.push(to) }
                }
            }
            layer.clear();
            std::mem::swap(&mut layer, &mut next);
            depth += 1;
        }
        None
    }

    /// Finds a candidate on a cycle that leaves it by an edge of a kind in `first` and returns within
    /// the acyclic `view`. Tests 64 candidates per pass with bit masks. `Err` if `steps` run out.
    pub(crate) fn first_on_cycle(
        &self,
        first: Kinds,
        view: View,
        candidates: &[u32],
        steps: &mut u64,
    ) -> Result<Option<u32>, ()> {
        let components = self.components(view);
        let mut order: Vec<u32> = (0..self.nodes(view)).collect();
        compact_sort::by_number(&mut order, |node| u64::from(!components.ids()[*node as usize]));
        let mut slots = vec![0_u64; order.len()];
        for batch in candidates.chunks(64) {
            let mut bits = vec![0_u64; order.len()];
            for (slot, leaver) in (0..).zip(batch) {
                slots[*leaver as usize] = 1 << slot;
                let left = self.leaving(*leaver).iter().filter(|edge| first & edge.kind.bit() != 0);
                let there = left.filter(|edge| !self.is_left_out(view, edge.to));
                there.for_each(|edge| bits[edge.to as usize] |= 1 << slot);
            }
            for node in &order {
                let found = bits[*node as usize];
                if found == 0 {
                    continue;
                }
                for edge in self.leaving(*node) {
                    *steps = steps.checked_sub(1).ok_or(())?;
                    if view.kinds & edge.kind.bit() == 0 {
                        continue;
                    }
                    if slots[edge.to as usize] & found != 0 {
                        return Ok(Some(edge.to));
                    }
                    if let Some(to) = self.step(view, *node, edge) {
                        bits[to as usize] |= found;
                    }
                }
            }
            batch.iter().for_each(|leaver| slots[*leaver as usize] = 0);
        }
        Ok(None)
    }
}
