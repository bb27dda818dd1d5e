//! Circles in the graph of dependencies: the shortest of a kind, and whether there is one.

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

/// A search from one place after the other.
struct Bfs {
    /// The number of the present search.
    number: u32,
    /// By node, the last search that came there.
    seen: Vec<u32>,
    /// By node, where that search came from, and by which edge.
    parents: Vec<(u32, u32)>,
}

impl Graph {
    /// The shortest circle that was found which begins with an edge of `first` and goes on along the view. It
    /// stops looking for a shorter one when the steps are used up, but not before it has found one, or tried
    /// from everywhere. `around` has all circles that are sought. If it is of another view, there may be
    /// none, and the search ends with the steps.
    pub fn shortest_cycle(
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

    /// A shortest circle through one transaction, which may be left out of the view.
    pub fn cycle_through(&self, from: u32, view: View) -> Option<Vec<Hop>> {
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

    /// The hops of a walk that began with this edge.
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

    /// Goes from a node to a transaction in fewer than so many hops; the node where it arrives.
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
                // After an anti-dependency no other may follow, so the circle must close at a snapshot.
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
                    // Points are no transactions, and cost nothing.
                    if edge.to < self.transactions { next.push(to) } else { layer.push(to) }
                }
            }
            layer.clear();
            std::mem::swap(&mut layer, &mut next);
            depth += 1;
        }
        None
    }

    /// The first transaction that can be left by an edge of `first` and reached again along a view,
    /// which has no circle of its own; `Err` where the steps are used up. Sixty-four are tried at a
    /// time.
    pub fn first_on_cycle(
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
