//! The dependency graph of transactions.
//!
//! Source: the direct serialization graph of Adya, "Weak consistency" (1999). Cost: O(n log n) time and
//! linear space in the size of the history.
//!
//! *Auxiliary vertices* keep the number of edges linear. A chain with one vertex per return represents
//! real time, and similar chains represent sessions and "all writers of this key". A path through
//! auxiliary vertices counts as one edge, of the kind by which it entered them.

use stdx::compact_sort::{self, pair};
use stdx::scc::Components;

use super::inference::{NO_TRANSACTION, Observations};

/// The kind of a dependency from one transaction to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Kind {
    /// Write-write: the second transaction overwrote, or appended after, a write of the first.
    Write,
    /// Write-read: the second transaction read a write of the first.
    Read,
    /// Read-write: the first transaction read a version older than the one that the second wrote.
    Anti,
    /// The second transaction follows the first in the same session.
    Session,
    /// The second transaction was called after the first had returned.
    Time,
    /// An internal edge that leaves an auxiliary vertex of the graph, and continues the dependency that
    /// entered it.
    Through,
}

/// A bit set of dependency kinds.
pub(super) type Kinds = u32;

impl Kind {
    /// The abbreviation that labels such an edge in pictures, such as `rw`.
    pub fn sign(self) -> &'static str {
        match self {
            Kind::Write => "ww",
            Kind::Read => "wr",
            Kind::Anti => "rw",
            Kind::Session => "so",
            Kind::Time | Kind::Through => "rt",
        }
    }

    /// The English name of this kind of dependency.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Write => "write dependency",
            Kind::Read => "read dependency",
            Kind::Anti => "anti-dependency",
            Kind::Session => "order of the session",
            Kind::Time | Kind::Through => "real time",
        }
    }

    pub(super) const fn bit(self) -> Kinds {
        1 << self as u32
    }
}

#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub from: u32,
    pub to: u32,
    pub kind: Kind,
    pub key: u32,
}

/// A filter that selects the part of the dependency graph in which an isolation level forbids cycles.
#[derive(Clone, Copy)]
pub(super) struct View {
    /// The kinds of edge that the view includes.
    pub kinds: Kinds,
    /// True to exclude paths with two adjacent anti-dependencies, as snapshot isolation allows such
    /// cycles (Cerone and Gotsman, "Analysing snapshot isolation", 2016). Each transaction is then
    /// split into a snapshot node and a commit node. Anti-dependencies lead from a snapshot to a
    /// commit, and other edges to a snapshot.
    pub is_split: bool,
    /// True if the view excludes all read-only transactions except `kept_reader`.
    pub is_writers_only: bool,
    pub kept_reader: u32,
}

impl View {
    pub fn of(kinds: Kinds) -> Self {
        View {
            kinds: kinds | Kind::Through.bit(),
            is_split: false,
            is_writers_only: false,
            kept_reader: NO_TRANSACTION,
        }
    }
}

pub(super) struct Graph {
    edges: Vec<Edge>,
    /// For each vertex, the index of its first outgoing edge in `edges`.
    starts: Vec<u32>,
    pub transactions: u32,
    /// For each transaction, whether it writes any key.
    writes: Vec<bool>,
    /// True if within each session every transaction returned before the next was called.
    pub sessions_follow_time: bool,
}

impl Graph {
    pub fn new(observed: &Observations) -> Self {
        let transactions = observed.transactions.len() as u32;
        let mut graph = Graph {
            edges: Vec::new(),
            starts: Vec::new(),
            transactions,
            writes: observed.transactions.iter().map(|one| one.writes).collect(),
            sessions_follow_time: true,
        };
        let mut nodes = transactions;
        graph.add_dependencies(observed, &mut nodes);
        graph.add_session_order(observed, &mut nodes);
        graph.add_real_time(observed, &mut nodes);
        graph.index(nodes);
        graph
    }

    fn add(&mut self, from: u32, to: u32, kind: Kind, key: u32) {
        if from != to && from != NO_TRANSACTION && to != NO_TRANSACTION {
            self.edges.push(Edge { from, to, kind, key });
        }
    }

    /// Adds the write-write, write-read and read-write edges that follow from the known version order.
    fn add_dependencies(&mut self, observed: &Observations, nodes: &mut u32) {
        // For each key, the first auxiliary vertex that leads to all its writers of unknown order.
        let mut rows = vec![NO_TRANSACTION; observed.keys.len()];
        for (number, key) in (0..).zip(&observed.keys) {
            for both in key.order.windows(2) {
                self.add(both[0], both[1], Kind::Write, number);
            }
            if let Some(last) = key.order.last() {
                key.others.iter().for_each(|other| self.add(*last, *other, Kind::Write, number));
            }
            if key.others.len() > 1 {
                rows[number as usize] = self.add_fan_out(&key.others, nodes);
            }
        }
        // For each register version (key and value), the transactions that read it and then overwrote it.
        let mut over: Vec<(u64, u32)> = Vec::new();
        for read in &observed.reads {
            let key = &observed.keys[read.key as usize];
            self.add(read.writer, read.by, Kind::Read, read.key);
            if !key.is_list && read.precedes_write {
                over.push((pair(read.key, read.version), read.by));
                self.add(read.writer, read.by, Kind::Write, read.key);
            }
        }
        compact_sort::sort(&mut over);
        for read in &observed.reads {
            let (number, key) = (read.key, &observed.keys[read.key as usize]);
            let is_last = match key.is_list {
                true => {
                    if let Some(next) = key.order.get(read.version as usize) {
                        self.add(read.by, *next, Kind::Anti, number);
                    }
                    read.version as usize == key.order.len()
                }
                false => {
                    let key_value = pair(number, read.version);
                    let from = over.partition_point(|(other, _)| *other < key_value);
                    let next = over[from..].iter().take_while(|(other, _)| *other == key_value);
                    next.take(2).for_each(|(_, by)| self.add(read.by, *by, Kind::Anti, number));
                    read.writer == NO_TRANSACTION
                }
            };
            if !is_last {
                continue;
            }
            let row = rows[number as usize];
            match (key.others.binary_search(&read.by), &key.others[..]) {
                (_, []) => {}
                (_, [only]) => self.add(read.by, *only, Kind::Anti, number),
                (Err(_), _) => self.add(read.by, row, Kind::Anti, number),
                // The reader is one of the key's writers, so link it to the writers listed before and
                // after it, but not to itself.
                (Ok(at), others) => {
                    let (at, count) = (at as u32, others.len() as u32);
                    if at > 0 {
                        self.add(read.by, row + count + at - 1, Kind::Anti, number);
                    }
                    if at + 1 < count {
                        self.add(read.by, row + at + 1, Kind::Anti, number);
                    }
                }
            }
        }
    }

    /// Adds two chains of auxiliary vertices, so that a single edge can reach any suffix or any prefix
    /// of `all`. Returns the first new vertex.
    fn add_fan_out(&mut self, all: &[u32], nodes: &mut u32) -> u32 {
        let (first, count) = (*nodes, all.len() as u32);
        *nodes += count * 2;
        for (at, one) in (0..).zip(all) {
            for point in [first + at, first + count + at] {
                self.add(point, *one, Kind::Through, 0);
            }
            if at > 0 {
                self.add(first + at - 1, first + at, Kind::Through, 0);
                self.add(first + count + at, first + count + at - 1, Kind::Through, 0);
            }
        }
        first
    }

    /// Adds session-order edges. They pass through auxiliary vertices, so the order survives when a
    /// view excludes a transaction in between.
    fn add_session_order(&mut self, observed: &Observations, nodes: &mut u32) {
        let all = &observed.transactions;
        let mut order: Vec<u32> =
            (0..self.transactions).filter(|one| all[*one as usize].is_committed).collect();
        let session = |one: u32| pair(all[one as usize].client, all[one as usize].session);
        compact_sort::by_number(&mut order, |one| session(*one));
        let (mut last, mut point) = (NO_TRANSACTION, NO_TRANSACTION);
        for one in order {
            if last != NO_TRANSACTION && session(last) == session(one) {
                self.add(point, *nodes, Kind::Through, 0);
                point = *nodes;
                *nodes += 1;
                self.add(last, point, Kind::Session, 0);
                self.add(point, one, Kind::Through, 0);
                let returned = all[last as usize].returned;
                self.sessions_follow_time &=
                    returned.is_some_and(|end| end < all[one as usize].call);
            } else {
                point = NO_TRANSACTION;
            }
            if all[one as usize].returned.is_some()
                || last == NO_TRANSACTION
                || session(last) != session(one)
            {
                last = one;
            }
        }
    }

    /// Adds real-time edges, through a chain with one auxiliary vertex per return.
    fn add_real_time(&mut self, observed: &Observations, nodes: &mut u32) {
        let counted = || (0..).zip(&observed.transactions).filter(|(_, one)| one.is_committed);
        let mut returns: Vec<(u64, u32)> =
            counted().filter_map(|(at, one)| Some((one.returned?, at))).collect();
        compact_sort::sort(&mut returns);
        let first = *nodes;
        *nodes += returns.len() as u32;
        for (point, (_, one)) in (first..).zip(&returns) {
            self.add(*one, point, Kind::Time, 0);
            if point > first {
                self.add(point - 1, point, Kind::Through, 0);
            }
        }
        for (at, one) in counted() {
            let before = returns.partition_point(|(returned, _)| *returned < one.call) as u32;
            if before > 0 {
                self.add(first + before - 1, at, Kind::Through, 0);
            }
        }
    }

    /// Sorts the edges by source vertex with a counting sort, and records where each vertex's edges start.
    fn index(&mut self, nodes: u32) {
        let mut starts = vec![0_u32; nodes as usize + 2];
        for edge in &self.edges {
            starts[edge.from as usize + 2] += 1;
        }
        for at in 2..starts.len() {
            starts[at] += starts[at - 1];
        }
        let mut sorted = self.edges.clone();
        for edge in &self.edges {
            let slot = &mut starts[edge.from as usize + 1];
            sorted[*slot as usize] = *edge;
            *slot += 1;
        }
        starts.pop();
        (self.edges, self.starts) = (sorted, starts);
    }

    /// A copy of the graph with additional write-write edges, given as (from, to, key).
    pub fn with(&self, more: &[(u32, u32, u32)]) -> Graph {
        let edges = more.iter().map(|&(from, to, key)| Edge { from, to, kind: Kind::Write, key });
        self.with_edges(&edges.collect::<Vec<_>>())
    }

    /// A copy of the graph with additional edges.
    pub(crate) fn with_edges(&self, more: &[Edge]) -> Graph {
        let mut graph = Graph {
            edges: self.edges.clone(),
            starts: Vec::new(),
            transactions: self.transactions,
            writes: self.writes.clone(),
            sessions_follow_time: self.sessions_follow_time,
        };
        more.iter().for_each(|edge| graph.add(edge.from, edge.to, edge.kind, edge.key));
        graph.index(self.starts.len() as u32 - 1);
        graph
    }

    pub fn nodes(&self, view: View) -> u32 {
        (self.starts.len() as u32 - 1) * if view.is_split { 2 } else { 1 }
    }

    fn edges_of(&self, vertex: u32) -> std::ops::Range<u32> {
        self.starts[vertex as usize]..self.starts[vertex as usize + 1]
    }

    pub fn leaving(&self, vertex: u32) -> &[Edge] {
        let range = self.edges_of(vertex);
        &self.edges[range.start as usize..range.end as usize]
    }

    /// True if the view excludes the transaction `one` because it is read-only.
    pub fn is_left_out(&self, view: View, one: u32) -> bool {
        view.is_writers_only
            && self.writes.get(one as usize) == Some(&false)
            && one != view.kept_reader
    }

    /// The node reached by following `edge` from `node`; `None` if the view excludes that edge.
    pub fn step(&self, view: View, node: u32, edge: &Edge) -> Option<u32> {
        if view.kinds & edge.kind.bit() == 0 || self.is_left_out(view, edge.to) {
            return None;
        }
        if !view.is_split {
            return Some(edge.to);
        }
        let is_commit = node % 2 == 1;
        match edge.kind {
            Kind::Anti if is_commit => None,
            Kind::Anti => Some(edge.to * 2 + 1),
            Kind::Through => Some(edge.to * 2 + node % 2),
            _ => Some(edge.to * 2),
        }
    }

    /// The successors of a node in a view. A transaction's snapshot node also leads to its commit node.
    pub fn targets(&self, view: View, node: u32) -> impl Iterator<Item = u32> {
        let commit = (view.is_split && node.is_multiple_of(2)).then_some(node + 1);
        let edges = self.leaving(Self::vertex(view, node)).iter();
        edges.filter_map(move |edge| self.step(view, node, edge)).chain(commit)
    }

    /// The graph vertex behind a view's node. A split view has two nodes per vertex: a snapshot and a
    /// commit.
    pub fn vertex(view: View, node: u32) -> u32 {
        if view.is_split { node / 2 } else { node }
    }

    /// The strongly connected components of the part of the graph that `view` selects.
    pub fn components(&self, view: View) -> Components {
        let edges = |node: u32| {
            let vertex = Self::vertex(view, node);
            let range = self.edges_of(vertex);
            // A snapshot node has one extra edge, which leads to the commit node of its transaction.
            let end = range.end as usize + usize::from(view.is_split && node.is_multiple_of(2));
            if self.is_left_out(view, vertex) { 0..0 } else { range.start as usize..end }
        };
        let target = |node: u32, edge: usize| {
            let is_extra = view.is_split && edge == self.edges_of(node / 2).end as usize;
            if is_extra { Some(node + 1) } else { self.step(view, node, &self.edges[edge]) }
        };
        Components::new(self.nodes(view) as usize, edges, target)
    }
}
