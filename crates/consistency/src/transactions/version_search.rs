//! Decides whether some version order makes the dependency graph acyclic, when reads do not reveal the
//! order, as with blind writes to registers.
//!
//! Source: this is the acyclicity of a polygraph, which is NP-complete (Papadimitriou, "The
//! serializability of concurrent database updates", 1979). Cost: exponential in the worst case, so the
//! search has a step limit linear in the number of transactions.
//!
//! The writers of a key form *chains*, in which each read the previous one's version. Ordering two
//! chains adds edges to the graph. The search maintains a topological order, initially close to real
//! time, and guesses only for chains that overlap in it. On a cycle, it reverses the latest guess that
//! the cycle depends on.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use stdx::compact_sort::{self, pair};

use super::graph::{Edge, Graph, Kind, View};
use super::inference::{NO_TRANSACTION, Observations};

/// The fixed part of the step limit for one search for a version order.
const STEPS: u64 = 5_000_000;
/// The steps added to the search limit for each transaction.
const STEPS_EACH: u64 = 2_000;
/// The steps charged for each ordering decision, so that the step limit also bounds memory.
const CHOICE_STEPS: u64 = 200;
/// A placeholder choice index for an edge that is in the original graph, and was not added by the search.
const NO_CHOICE: u32 = u32::MAX;

/// Consecutive versions of a key, where each writer read the version of the previous writer.
#[derive(Clone)]
pub(super) struct Chain {
    key: u32,
    pub first: u32,
    last: u32,
    /// The transactions that read the chain's last version.
    readers: Vec<u32>,
    /// True if this chain must precede the key's other chains, because its first writer read the
    /// version before them all.
    is_initial: bool,
}

impl Chain {
    /// The chains of consecutive writers for all keys, sorted by key. The history must have no lost update.
    pub fn all(observed: &Observations) -> Vec<Chain> {
        let mut reads: Vec<_> = observed.reads.iter().collect();
        compact_sort::by_number(&mut reads, |read| pair(read.key, read.writer));
        let reads_of = |key: u32, writer: u32| {
            let from = reads.partition_point(|read| (read.key, read.writer) < (key, writer));
            reads[from..].iter().take_while(move |read| (read.key, read.writer) == (key, writer))
        };
        let mut chains = Vec::new();
        for (key, about) in (0..).zip(&observed.keys).filter(|(_, key)| key.others.len() > 1) {
            let next =
                |writer| reads_of(key, writer).find(|read| read.precedes_write).map(|read| read.by);
            let initial = next(about.order.last().copied().unwrap_or(NO_TRANSACTION));
            let mut followers: Vec<u32> = about.others.iter().filter_map(|by| next(*by)).collect();
            compact_sort::numbers(&mut followers);
            for &first in about.others.iter().filter(|by| followers.binary_search(by).is_err()) {
                let last =
                    std::iter::successors(Some(first), |by| next(*by)).last().unwrap_or(first);
                let readers = reads_of(key, last).map(|read| read.by).collect();
                chains.push(Chain {
                    key,
                    first,
                    last,
                    readers,
                    is_initial: initial == Some(first),
                });
            }
        }
        chains
    }

    /// The dependencies that arise if another chain comes after this one.
    pub fn before(&self, other: &Chain) -> impl Iterator<Item = Edge> {
        let (to, key) = (other.first, self.key);
        let readers = self.readers.iter().map(|reader| (*reader, Kind::Anti));
        let sources = [(self.last, Kind::Write)].into_iter().chain(readers);
        sources.filter(move |(from, _)| *from != to).map(move |(from, kind)| Edge {
            from,
            to,
            kind,
            key,
        })
    }
}

/// The proof that every version order leads to a dependency cycle.
pub(super) struct Conflict {
    /// Pairs of chains of writes that cause a cycle whichever way each pair is ordered.
    pub pairs: Vec<[Chain; 2]>,
    /// The transactions on the cycles that rule out every order.
    pub transactions: Vec<u32>,
}

impl Conflict {
    /// The distinct chains of writes in this conflict, sorted by key.
    pub fn chains(&self) -> Vec<Chain> {
        let mut chains = self.pairs.as_flattened().to_vec();
        compact_sort::by_number(&mut chains, |chain| pair(chain.key, chain.first));
        chains.dedup_by_key(|chain| (chain.key, chain.first));
        chains
    }
}

/// A decision, guessed or forced, to order one chain of writes before another.
#[derive(Default)]
struct Choice {
    chains: [u32; 2],
    /// The indices of the guesses that this decision depends on. A guess lists only itself.
    guesses: Vec<u32>,
    is_withdrawn: bool,
    /// The cycle that ruled out the opposite order; empty for a guess.
    reason: Cycle,
}

/// The nodes of a cycle, each with the index of the decision that added its outgoing edge.
type Cycle = Vec<(u32, u32)>;

/// The state of the search for a version order that keeps one view of the dependency graph acyclic.
pub(super) struct VersionSearch<'a> {
    graph: &'a Graph,
    view: View,
    chains: &'a [Chain],
    /// The nodes in the current topological order. `ranks` is the inverse permutation.
    order: Vec<u32>,
    pub ranks: Vec<u32>,
    /// For each node, the outgoing edges that the search added, as (target, index of the decision).
    chosen: Vec<Vec<(u32, u32)>>,
    choices: Vec<Choice>,
    /// For each node that the current traversal has reached, its predecessor and the decision that
    /// added that edge.
    parents: Vec<Option<(u32, u32)>>,
    pub steps: u64,
}

impl<'a> VersionSearch<'a> {
    /// Starts from the topological order closest to real time; `None` if the view already has a cycle.
    pub fn new(
        observed: &Observations,
        graph: &'a Graph,
        view: View,
        chains: &'a [Chain],
    ) -> Option<Self> {
        let count = graph.nodes(view) as usize;
        let entry = |node: u32| {
            let is_snapshot = view.is_split && node.is_multiple_of(2);
            let transaction = observed.transactions.get(Graph::vertex(view, node) as usize);
            let moment = transaction
                .map_or(0, |one| one.returned.filter(|_| !is_snapshot).unwrap_or(one.call));
            Reverse((moment, node))
        };
        let mut incoming = vec![0_u32; count];
        (0..count as u32)
            .flat_map(|node| graph.targets(view, node))
            .for_each(|to| incoming[to as usize] += 1);
        let mut ready = BinaryHeap::new();
        (0..count as u32)
            .filter(|node| incoming[*node as usize] == 0)
            .for_each(|node| ready.push(entry(node)));
        let (mut order, mut ranks) = (Vec::with_capacity(count), vec![0; count]);
        while let Some(Reverse((_, node))) = ready.pop() {
            ranks[node as usize] = order.len() as u32;
            order.push(node);
            for to in graph.targets(view, node) {
                incoming[to as usize] -= 1;
                if incoming[to as usize] == 0 {
                    ready.push(entry(to));
                }
            }
        }
        (order.len() == count).then(|| VersionSearch {
            graph,
            view,
            chains,
            order,
            ranks,
            chosen: vec![Vec::new(); count],
            choices: Vec::new(),
            parents: vec![None; count],
            steps: STEPS + STEPS_EACH * u64::from(graph.transactions),
        })
    }

    /// Finds a topological order in which no two chains of writes to a key overlap, and returns each
    /// node's rank.
    ///
    /// # Errors
    /// The proof that no such order exists, or `None` if the steps ran out.
    pub fn search(&mut self) -> Result<Vec<u32>, Option<Conflict>> {
        let chains = self.chains;
        let all: Vec<u32> = (0..chains.len() as u32).collect();
        let by_key = all.chunk_by(|a, b| chains[*a as usize].key == chains[*b as usize].key);
        let mut by_key: Vec<Vec<u32>> = by_key.map(<[u32]>::to_vec).collect();
        loop {
            let before = self.choices.len();
            for of_key in &mut by_key {
                while self.separate(of_key)? {}
            }
            if self.choices.len() == before {
                return Ok(std::mem::take(&mut self.ranks));
            }
        }
    }

    /// Orders each two adjacent chains of writes to one key that overlap in the current order. Returns
    /// false if none overlap.
    fn separate(&mut self, of_key: &mut Vec<u32>) -> Result<bool, Option<Conflict>> {
        let (chains, before) = (self.chains, self.choices.len());
        self.spend(of_key.len() as u64 * 4)?;
        let start = |search: &Self, chain: &u32| {
            let Chain { first, is_initial, .. } = chains[*chain as usize];
            pair(u32::from(!is_initial), search.ranks[search.node(first, true) as usize])
        };
        compact_sort::by_number(of_key, |chain| start(self, chain));
        for both in of_key.windows(2) {
            // An earlier decision in this loop may have reordered these two chains since they were sorted.
            let is_sorted = start(self, &both[0]) < start(self, &both[1]);
            let (one, other) = (&chains[both[0] as usize], &chains[both[1] as usize]);
            let is_backward =
                |(from, to): (u32, u32)| self.ranks[from as usize] > self.ranks[to as usize];
            if is_sorted && one.before(other).filter_map(|edge| self.ends(edge)).any(is_backward) {
                let guesses =
                    if one.is_initial { Vec::new() } else { vec![self.choices.len() as u32] };
                self.choose(Choice { chains: [both[0], both[1]], guesses, ..Choice::default() })?;
            }
        }
        Ok(self.choices.len() > before)
    }

    /// Adds the edges of an ordering decision, and reverses earlier guesses until the graph is acyclic
    /// again.
    fn choose(&mut self, choice: Choice) -> Result<(), Option<Conflict>> {
        let mut pending = vec![self.choices.len() as u32];
        self.choices.push(choice);
        while let Some(&number) = pending.last() {
            self.spend(CHOICE_STEPS)?;
            let Some(reason) = self.add_edges(number) else {
                pending.pop();
                continue;
            };
            let involved =
                reason.iter().filter_map(|(_, choice)| self.choices.get(*choice as usize));
            let mut guesses: Vec<u32> =
                involved.flat_map(|choice| &choice.guesses).copied().collect();
            self.spend((guesses.len() + reason.len()) as u64 * 8)?;
            compact_sort::numbers(&mut guesses);
            guesses.dedup();
            let Some(latest) = guesses.pop() else { return Err(Some(self.conflict(reason))) };
            self.choices[latest as usize].is_withdrawn = true;
            let [one, other] = self.choices[latest as usize].chains;
            pending.push(self.choices.len() as u32);
            self.choices.push(Choice {
                chains: [other, one],
                guesses,
                is_withdrawn: false,
                reason,
            });
        }
        Ok(())
    }

    /// Adds the edges of a decision, unless it was withdrawn. Stops and returns the cycle if an edge
    /// would close one.
    fn add_edges(&mut self, choice: u32) -> Option<Cycle> {
        if !is_in_force(&self.choices, choice) {
            return None;
        }
        let chains = self.chains;
        let [one, other] =
            self.choices[choice as usize].chains.map(|chain| &chains[chain as usize]);
        for edge in one.before(other) {
            let Some((from, to)) = self.ends(edge) else { continue };
            if let Some(cycle) = self.reorder(from, to, choice) {
                return Some(cycle);
            }
            self.chosen[from as usize].push((to, choice));
        }
        None
    }

    /// Updates the topological order for a new edge, by moving `to` and its descendants after `from`.
    /// Returns the cycle if `to` reaches `from`.
    fn reorder(&mut self, from: u32, to: u32, choice: u32) -> Option<Cycle> {
        let (low, high) = (self.ranks[to as usize], self.ranks[from as usize]);
        if low > high {
            return None;
        }
        self.parents[to as usize] = Some((from, choice));
        let (mut reached, mut at) = (vec![to], 0);
        while at < reached.len() && self.parents[from as usize].is_none() {
            let node = reached[at];
            at += 1;
            self.chosen[node as usize].retain(|(_, choice)| is_in_force(&self.choices, *choice));
            let given = self.graph.targets(self.view, node).map(|next| (next, NO_CHOICE));
            for (next, choice) in given.chain(self.chosen[node as usize].iter().copied()) {
                self.steps = self.steps.saturating_sub(1);
                if self.ranks[next as usize] <= high && self.parents[next as usize].is_none() {
                    self.parents[next as usize] = Some((node, choice));
                    reached.push(next);
                }
            }
        }
        let back = |&(node, _): &(u32, u32)| self.parents[node as usize].filter(|_| node != from);
        let cycle: Cycle = std::iter::successors(self.parents[from as usize], back).collect();
        if cycle.is_empty() {
            self.steps = self.steps.saturating_sub(u64::from(high - low) / 4);
            let window = self.order[low as usize..=high as usize].iter();
            let (mut kept, moved): (Vec<u32>, Vec<u32>) =
                window.partition(|node| self.parents[**node as usize].is_none());
            kept.extend(moved);
            for (rank, node) in (low..).zip(kept) {
                (self.order[rank as usize], self.ranks[node as usize]) = (node, rank);
            }
        }
        reached.iter().for_each(|node| self.parents[*node as usize] = None);
        (!cycle.is_empty()).then_some(cycle)
    }

    /// Builds the proof of failure from a cycle that depends on no guess, by collecting the forced
    /// decisions behind it.
    fn conflict(&self, mut open: Cycle) -> Conflict {
        let mut conflict = Conflict { pairs: Vec::new(), transactions: Vec::new() };
        let mut is_seen = vec![false; self.choices.len()];
        while let Some((node, choice)) = open.pop() {
            let vertex = Graph::vertex(self.view, node);
            conflict.transactions.extend((vertex < self.graph.transactions).then_some(vertex));
            if choice != NO_CHOICE && !std::mem::replace(&mut is_seen[choice as usize], true) {
                let Choice { chains, reason, .. } = &self.choices[choice as usize];
                let chains = chains.map(|chain| self.chains[chain as usize].clone());
                conflict
                    .transactions
                    .extend(chains.iter().flat_map(|chain| [chain.first, chain.last]));
                conflict.pairs.push(chains);
                open.extend(reason);
            }
        }
        conflict
    }

    fn spend(&mut self, steps: u64) -> Result<(), Option<Conflict>> {
        self.steps = self.steps.checked_sub(steps).ok_or(None)?;
        Ok(())
    }

    fn node(&self, transaction: u32, is_commit: bool) -> u32 {
        if self.view.is_split { transaction * 2 + u32::from(is_commit) } else { transaction }
    }

    /// The source and target node of an edge in the current view; `None` if the view excludes the edge.
    fn ends(&self, edge: Edge) -> Option<(u32, u32)> {
        let from = self.node(edge.from, edge.kind != Kind::Anti);
        Some((from, self.graph.step(self.view, from, &edge)?))
    }
}

/// True if none of the guesses that a decision depends on has been withdrawn.
fn is_in_force(choices: &[Choice], choice: u32) -> bool {
    choices[choice as usize].guesses.iter().all(|guess| !choices[*guess as usize].is_withdrawn)
}
