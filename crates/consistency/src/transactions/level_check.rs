//! Decides an isolation level by looking for the anomalies and dependency cycles that it forbids.
//!
//! Source: Adya, "Weak consistency" (1999); Kingsbury and Alvaro, "Elle" (2020). Cost: a few O(n log n)
//! passes over the graph. Parallel snapshot isolation and update serializability may need quadratic
//! reachability tests, within a step limit.
//!
//! Without a forbidden cycle, the level holds if the order of all versions is known. Otherwise
//! `unknown_order` looks for a version order that satisfies it.

use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, OnceLock};

use stdx::compact_sort;
use stdx::scc::Components;

use super::anomaly::{Anomaly, NonCycleAnomaly};
use super::cycles::Hop;
use super::finding::{Finding, to_finding};
use super::graph::{Graph, Kind, Kinds, View};
use super::inference::{NO_TRANSACTION, Observations};
use super::isolation::{Base, Isolation, Reach};
use crate::history::History;
use crate::model::Model;
use crate::verdict::{Order, Verdict, Violation};

/// The step limit for improving a reported cycle, by finding a shorter one or a more severe kind.
const SHORTER_STEPS: u64 = 5_000_000;
/// The step limit for ruling out kinds of cycle that strongly connected components alone cannot detect.
const REACHABILITY_STEPS: u64 = 2_000_000_000;
/// The estimated cost of the graph passes for one isolation level, in steps per transaction.
const PASSES_STEPS: u64 = 64;

const NO_ORDER: &str = "what was read shows no order of versions";
const TOO_MANY: &str = "there are too many dependencies to look for a cycle of this kind";
const UNORDERED: &str = "the order in which values of a key were written does not show";
const UNREAD: &str = "nobody read in which order some writes came, and none was found that fits";

/// The result of checking one isolation level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// The level holds; these record indices are an order of the transactions that satisfies it.
    Holds(Vec<u32>),
    /// The level is violated by this anomaly.
    Broken(Box<Finding>),
    /// The level could not be decided, for the given reason.
    Unclear(&'static str),
}

/// A history of transactions with its dependency graph, ready to be checked against isolation levels.
pub struct Transactions<'a> {
    pub(super) history: &'a History,
    pub(super) observed: Arc<Observations>,
    pub(super) graph: Arc<Graph>,
    /// The remaining step budget shared by levels that the user did not request; `None` for requested
    /// checks.
    allowance: Option<AtomicU64>,
    /// A cache of each level's own verdict, before any inference from other levels.
    verdicts: Vec<OnceLock<Judged>>,
}

/// Checks a model with the dependency graph, and returns the verdict and any anomaly. `None` if the
/// graph cannot decide it.
pub(crate) fn check_by_dependencies(
    history: &History,
    model: Model,
) -> Option<(Verdict, Option<Box<Finding>>)> {
    let isolation = Isolation::of_model(model)?;
    let transactions = Transactions::new(history).ok()?;
    match transactions.judge(isolation) {
        Judged::Holds(records) => {
            Some((Verdict::Holds(vec![Order { viewer: None, records }]), None))
        }
        Judged::Broken(finding) => {
            Some((Verdict::Violated(finding.violation(history)), Some(finding)))
        }
        Judged::Unclear(_) => None,
    }
}

impl Finding {
    /// True if this anomaly violates `level`, or a variant of it with weaker session or real-time
    /// guarantees.
    pub(crate) fn rules_out(&self, level: Isolation) -> bool {
        self.excludes.iter().any(|out| out.base == level.base && out.reach <= level.reach)
    }

    /// Converts the anomaly into the general [`Violation`] type.
    pub fn violation(&self, history: &History) -> Violation {
        let ends =
            self.culprits.iter().filter_map(|index| history.records[*index as usize].returned);
        Violation {
            culprits: self.culprits.clone(),
            at: ends.max().unwrap_or_default(),
            explanation: self.explanation.clone(),
            ..Violation::default()
        }
    }
}

/// The evidence against an isolation level: a dependency cycle or, if that is empty, an anomaly without
/// a cycle.
type Counterexample = (NonCycleAnomaly, Vec<Hop>);

fn cycle(cycle: Vec<Hop>) -> Counterexample {
    (NonCycleAnomaly::new(Anomaly::G2Item, 0, &[]), cycle)
}

pub(super) const ANTI: Kinds = Kind::Anti.bit();

/// The kind of edge that session order or real time adds to the data dependencies.
pub(super) fn order_of(reach: Reach) -> Kinds {
    match reach {
        Reach::Nothing => 0,
        Reach::Session => Kind::Session.bit(),
        Reach::Time => Kind::Time.bit(),
    }
}

impl<'a> Transactions<'a> {
    /// Builds the dependency graph of a history.
    ///
    /// # Errors
    /// The dependencies cannot be inferred, for example because a value was written twice.
    pub fn new(history: &'a History) -> Result<Self, &'static str> {
        let observed = Observations::new(history)?;
        let graph = Graph::new(&observed);
        let verdicts = Isolation::all().map(|_| OnceLock::new()).collect();
        let (observed, graph) = (Arc::new(observed), Arc::new(graph));
        Ok(Transactions { history, observed, graph, allowance: None, verdicts })
    }

    /// A copy whose checks share a budget of `steps`, and are undecided once it is spent. Used for
    /// levels that the user did not request.
    pub(crate) fn with_allowance(&self, steps: u64) -> Self {
        Transactions {
            history: self.history,
            observed: self.observed.clone(),
            graph: self.graph.clone(),
            allowance: Some(AtomicU64::new(steps)),
            verdicts: self.verdicts.clone(),
        }
    }

    /// Runs `search` with the `usual` step limit, capped at a quarter of the remaining shared budget if
    /// there is one.
    pub(super) fn within<T>(&self, usual: u64, search: impl FnOnce(&mut u64) -> T) -> T {
        let share = self.allowance.as_ref().map_or(usual, |left| usual.min(left.load(Relaxed) / 4));
        let mut steps = share;
        let found = search(&mut steps);
        self.allowance.iter().for_each(|left| _ = left.fetch_sub(share - steps, Relaxed));
        found
    }

    /// Charges the shared step budget for a few passes over the graph; false if too little is left.
    pub(super) fn pay_for_passes(&self) -> bool {
        let cost = PASSES_STEPS * u64::from(self.graph.transactions);
        let pay = |left: &AtomicU64| {
            left.fetch_update(Relaxed, Relaxed, |it| it.checked_sub(cost)).is_ok()
        };
        self.allowance.as_ref().is_none_or(pay)
    }

    /// Checks one isolation level. If its own check is inconclusive, the verdict is inferred from
    /// stronger or weaker levels where possible.
    pub fn judge(&self, isolation: Isolation) -> Judged {
        let alone = self.alone(isolation);
        let decides = |level: &Isolation| match self.alone(*level) {
            Judged::Holds(_) => {
                level.implies(isolation) && self.implies(level.reach, isolation.reach)
            }
            Judged::Broken(finding) => {
                finding.rules_out(isolation)
                    && self.implies(isolation.reach, finding.excludes[0].reach)
            }
            Judged::Unclear(_) => false,
        };
        let better = match alone {
            Judged::Unclear(_) => Isolation::all().find(decides),
            // G2-item is the mildest anomaly, so report a violation of snapshot isolation instead if
            // there is one.
            Judged::Broken(finding) if finding.anomaly == Anomaly::G2Item => {
                let reach = finding.excludes[0].reach;
                Some(Isolation { base: Base::SnapshotIsolation, reach }).filter(decides)
            }
            _ => None,
        };
        better.map_or(alone, |level| self.alone(level)).clone()
    }

    /// An anomaly that remains when reads of never-written values are ignored. An excerpt of a longer
    /// history has such reads, because it lacks the earlier writers.
    pub(crate) fn beside_garbage(&self, isolation: Isolation) -> Option<Box<Finding>> {
        match self.ignoring_garbage(isolation) {
            Judged::Broken(finding) => Some(finding),
            _ => None,
        }
    }

    /// The cached verdict of a level's own check, without inference from other levels.
    fn alone(&self, isolation: Isolation) -> &Judged {
        self.verdicts[isolation.base as usize * 3 + isolation.reach as usize].get_or_init(|| {
            // Report a read of a never-written value first, because other anomalies may be its consequences.
            let Some(garbage) = self.non_cycle(Anomaly::GarbageRead) else {
                return self.ignoring_garbage(isolation);
            };
            match isolation.base {
                Base::ReadUncommitted => {
                    self.beside_garbage(isolation).map_or(Judged::Unclear(NO_ORDER), Judged::Broken)
                }
                _ => self.verdict((garbage.clone(), Vec::new())),
            }
        })
    }

    fn non_cycle(&self, anomaly: Anomaly) -> Option<&NonCycleAnomaly> {
        self.observed.non_cycle.iter().find(|non_cycle| non_cycle.anomaly == anomaly)
    }

    fn verdict(&self, (non_cycle, cycle): Counterexample) -> Judged {
        Judged::Broken(Box::new(to_finding(
            self.history,
            &self.observed,
            &non_cycle,
            &cycle,
            Reach::Nothing,
        )))
    }

    /// Checks an isolation level, ignoring reads of values that no transaction wrote.
    fn ignoring_garbage(&self, isolation: Isolation) -> Judged {
        use Anomaly::{
            DirtyUpdate, DuplicateElements, FutureRead, G1a, G1b, IncompatibleOrder, Internal,
        };
        let broken = |broken| self.verdict(broken);
        let is_weakest = isolation.base == Base::ReadUncommitted;
        // Report the most specific anomaly first: a list with a duplicate item, for example, also has
        // an incompatible order.
        let kinds =
            [DuplicateElements, DirtyUpdate, G1a, FutureRead, Internal, IncompatibleOrder, G1b];
        match kinds.into_iter().find_map(|anomaly| self.non_cycle(anomaly)) {
            Some(non_cycle) if non_cycle.anomaly.excludes(isolation.base, 0) => {
                return broken((non_cycle.clone(), Vec::new()));
            }
            Some(non_cycle) if non_cycle.anomaly != G1b => return Judged::Unclear(NO_ORDER),
            _ => {}
        }
        if !self.pay_for_passes() {
            return Judged::Unclear("the limit of steps was reached");
        }
        // Report cycles that violate even read committed before milder anomalies such as lost updates.
        if isolation.base > Base::ReadCommitted {
            if let Ok(Some(cycle)) =
                self.forbidden_cycle(&self.graph, Base::ReadCommitted, Reach::Nothing)
            {
                return broken(cycle);
            }
            if let Some(non_cycle) = self.find_non_cycle(isolation.base) {
                return broken((non_cycle, Vec::new()));
            }
        }
        for reach in [Reach::Nothing, Reach::Session, Reach::Time] {
            // If a session's transactions overlap in time, real-time order does not imply session
            // order, so skip the latter.
            let is_other = reach == Reach::Session && !self.graph.sessions_follow_time;
            if reach > isolation.reach || is_other && isolation.reach == Reach::Time {
                continue;
            }
            match self.forbidden_cycle(&self.graph, isolation.base, reach) {
                // A register's version order is inferred from reads, which read uncommitted does not
                // constrain, so this cycle proves nothing.
                Ok(Some(_)) if is_weakest && !self.is_ordered() => {
                    return Judged::Unclear(UNORDERED);
                }
                Ok(Some(cycle)) => return broken(cycle),
                Ok(None) => {}
                Err(why) => return Judged::Unclear(why),
            }
        }
        if isolation.base == Base::ReadAtomic && isolation.reach > Reach::Nothing {
            // Check plain read atomic first, so that a fractured read is not blamed on session order or
            // real time.
            let plain = Isolation { reach: Reach::Nothing, ..isolation };
            return match self.ignoring_garbage(plain) {
                Judged::Holds(_) => self.atomic(isolation),
                other => other,
            };
        }
        match self.witness(isolation) {
            Ok(order) => Judged::Holds(order),
            Err(why) => self.check_unknown_order(isolation).unwrap_or(Judged::Unclear(why)),
        }
    }

    /// True if reads reveal the version order: every key is a list, or has at most one writer.
    fn is_ordered(&self) -> bool {
        self.observed.keys.iter().all(|key| key.is_list || key.others.len() < 2)
    }

    /// Finds a lost update or a partly visible transaction that violates the level. These need no
    /// search for cycles.
    fn find_non_cycle(&self, base: Base) -> Option<NonCycleAnomaly> {
        let is_out = |anomaly: Anomaly| anomaly.excludes(base, 0);
        let non_cycle = |anomaly, key, by: &[u32]| Some(NonCycleAnomaly::new(anomaly, key, by));
        if is_out(Anomaly::LostUpdate) {
            // The transactions that read a version and then wrote its key. Two for the same version are
            // a lost update.
            let mut precedes_write: Vec<(u64, u32)> = Vec::new();
            for read in self.observed.reads.iter().filter(|read| read.precedes_write) {
                let key = &self.observed.keys[read.key as usize];
                match key.order.get(read.version as usize) {
                    Some(next) if key.is_list && *next != read.by && *next != NO_TRANSACTION => {
                        return non_cycle(
                            Anomaly::LostUpdate,
                            read.key,
                            &[read.by, *next, key.reader],
                        );
                    }
                    Some(_) if key.is_list => {}
                    _ => precedes_write.push((compact_sort::pair(read.key, read.version), read.by)),
                }
            }
            compact_sort::sort(&mut precedes_write);
            if let Some(both) = precedes_write.windows(2).find(|both| both[0].0 == both[1].0) {
                let key = (both[0].0 >> 32) as u32;
                return non_cycle(Anomaly::LostUpdate, key, &[both[0].1, both[1].1]);
            }
        }
        if base == Base::MonotonicAtomicView || base == Base::ReadAtomic {
            for reads in self.observed.reads.chunk_by(|one, other| one.by == other.by) {
                for (at, seen) in
                    reads.iter().enumerate().filter(|(_, seen)| seen.writer != NO_TRANSACTION)
                {
                    let from = if base == Base::ReadAtomic { 0 } else { at + 1 };
                    for other in &reads[from..] {
                        let Some(position) = self.observed.position(other.key, seen.writer) else {
                            continue;
                        };
                        let missed = match self.observed.keys[other.key as usize].is_list {
                            true => position == 0 || other.version < position,
                            false => other.writer == NO_TRANSACTION,
                        };
                        if missed {
                            let by = [seen.writer, seen.by];
                            let anomaly = match base {
                                Base::ReadAtomic => Anomaly::FracturedRead,
                                _ => Anomaly::Vanishing,
                            };
                            return non_cycle(anomaly, other.key, &by);
                        }
                    }
                }
            }
        }
        None
    }

    /// Finds a dependency cycle that the level forbids, preferring the most severe kind. `Err` if the
    /// step limit is reached.
    pub(super) fn forbidden_cycle(
        &self,
        graph: &Graph,
        base: Base,
        reach: Reach,
    ) -> Result<Option<Counterexample>, &'static str> {
        let order = order_of(reach);
        let writes = View::of(Kind::Write.bit() | order);
        let reads = View::of(Kind::Write.bit() | Kind::Read.bit() | order);
        let all = View::of(reads.kinds | ANTI);
        let split = View { is_split: true, ..all };
        // Cycles of levels that the user did not request are never displayed, so spend few steps on
        // shortening them.
        let mut steps =
            if self.allowance.is_some() { graph.transactions.into() } else { SHORTER_STEPS };
        let mut seek = |first: Kinds, view: View, around: (&Components, View)| {
            graph.shortest_cycle(first, view, around, &mut steps).map(cycle)
        };
        let widest = match base {
            Base::ReadUncommitted => writes,
            Base::ReadCommitted
            | Base::CursorStability
            | Base::MonotonicAtomicView
            | Base::ReadAtomic => reads,
            Base::ParallelSnapshotIsolation | Base::SnapshotIsolation => split,
            Base::UpdateSerializable | Base::RepeatableRead | Base::Serializable => all,
        };
        let around = graph.components(widest);
        if !around.has_cycle() {
            return Ok(None);
        }
        for (first, view) in [(Kind::Write.bit(), writes), (Kind::Read.bit(), reads)] {
            let inner = graph.components(view);
            if inner.has_cycle() {
                return Ok(seek(first | Kind::Write.bit(), view, (&inner, view)));
            }
        }
        let inner = graph.components(split);
        // Update serializability allows cycles with several read-only transactions, so it has a
        // separate search below.
        if inner.has_cycle() && base != Base::UpdateSerializable {
            if let Some(single) = seek(ANTI, reads, (&inner, split)) {
                return Ok(Some(single));
            }
            if base == Base::ParallelSnapshotIsolation {
                let candidates: Vec<u32> =
                    (0..graph.transactions).filter(|one| inner.is_on_cycle(one * 2)).collect();
                let search =
                    |steps: &mut u64| graph.first_on_cycle(ANTI, reads, &candidates, steps);
                return match self.within(REACHABILITY_STEPS, search) {
                    Ok(None) => Ok(None),
                    // Such a cycle is now known to exist, so search for its edges without the usual
                    // step limit.
                    Ok(Some(_)) => {
                        let search = |steps: &mut u64| {
                            graph.shortest_cycle(ANTI, reads, (&inner, split), steps)
                        };
                        self.within(u64::MAX, search)
                            .map(|found| Some(cycle(found)))
                            .ok_or(TOO_MANY)
                    }
                    Err(()) => Err(TOO_MANY),
                };
            }
            return Ok(seek(ANTI, split, (&inner, split)));
        }
        if base != Base::UpdateSerializable {
            return Ok(seek(ANTI, all, (&around, all)));
        }
        let updates = View { is_writers_only: true, ..all };
        let inner = graph.components(updates);
        if inner.has_cycle() {
            return Ok(seek(ANTI, updates, (&inner, updates)));
        }
        let is_reader = |one: &u32| !self.observed.transactions[*one as usize].writes;
        let candidates: Vec<u32> = (0..graph.transactions)
            .filter(|one| is_reader(one) && around.is_on_cycle(*one))
            .collect();
        match self.within(REACHABILITY_STEPS, |steps| {
            graph.first_on_cycle(all.kinds, updates, &candidates, steps)
        }) {
            Ok(None) => Ok(None),
            Ok(Some(reader)) => Ok(graph.cycle_through(reader, updates).map(cycle)),
            Err(()) => Err(TOO_MANY),
        }
    }

    /// An order of the transactions that proves a level, given that no forbidden cycle was found. `Err`
    /// if the version order is too uncertain.
    fn witness(&self, isolation: Isolation) -> Result<Vec<u32>, &'static str> {
        let order = order_of(isolation.reach);
        let reads = View::of(Kind::Write.bit() | Kind::Read.bit() | order);
        let all = View::of(reads.kinds | ANTI);
        if isolation.base <= Base::ReadCommitted {
            let writes = View::of(Kind::Write.bit() | order);
            let view = if isolation.base == Base::ReadCommitted { reads } else { writes };
            return Ok(self.sorted(&self.graph.components(view), view));
        }
        if !self.is_ordered() {
            return Err(UNORDERED);
        }
        let around = self.graph.components(all);
        if !around.has_cycle() {
            return Ok(self.sorted(&around, all));
        }
        if isolation.base == Base::CursorStability {
            // To avoid a lost update, a transaction that read the longest list and then appended must
            // precede all other unread appends.
            let mut more = Vec::new();
            for read in self.observed.reads.iter().filter(|read| read.precedes_write) {
                let key = &self.observed.keys[read.key as usize];
                if key.is_list && read.version as usize == key.order.len() {
                    more.extend(key.others.iter().map(|other| (read.by, *other, read.key)));
                }
            }
            let graph = self.graph.with(&more);
            return match self.forbidden_cycle(&graph, Base::ReadCommitted, isolation.reach)? {
                Some(_) => Err(UNREAD),
                None => Ok(self.sorted(&graph.components(reads), reads)),
            };
        }
        let view = match isolation.base {
            Base::SnapshotIsolation => View { is_split: true, ..all },
            _ => reads,
        };
        // Appends that were never read have no known order. If their transactions lie on a cycle, an
        // order must be chosen and tested.
        let is_free = isolation.base <= Base::ReadAtomic;
        let contested: Vec<(u32, Vec<u32>)> = (0..)
            .zip(&self.observed.keys)
            .filter(|(_, key)| key.is_list && key.others.len() > 1 && !is_free)
            .map(|(number, key)| (number, key.others.clone()))
            .filter(|(_, others)| others.iter().any(|other| around.is_on_cycle(*other)))
            .collect();
        let components = self.graph.components(view);
        if contested.is_empty() {
            return Ok(self.sorted(&components, view));
        }
        let position = |one: u32| if view.is_split { one * 2 + 1 } else { one };
        let transactions = &self.observed.transactions;
        let by_graph = |one: u32| u64::from(!components.ids()[position(one) as usize]);
        let by_call = |one: u32| transactions[one as usize].call;
        let by_return = |one: u32| transactions[one as usize].returned.unwrap_or(u64::MAX);
        let ways: [&dyn Fn(u32) -> u64; 3] = [&by_graph, &by_return, &by_call];
        for way in ways {
            let mut more = Vec::new();
            for (key, others) in &contested {
                let mut others = others.clone();
                compact_sort::by_number(&mut others, |one| way(*one));
                // Writers in different strongly connected components keep their topological order, so
                // that no new cycle joins those components.
                compact_sort::by_number(&mut others, |one| u64::from(!around.ids()[*one as usize]));
                more.extend(others.windows(2).map(|both| (both[0], both[1], *key)));
            }
            let graph = self.graph.with(&more);
            if self.forbidden_cycle(&graph, isolation.base, isolation.reach)?.is_none() {
                return Ok(self.sorted(&graph.components(view), view));
            }
        }
        Err(UNREAD)
    }

    /// The record indices in a topological order of an acyclic view. In a split view, a writer appears
    /// twice: at its snapshot and at its commit.
    pub(super) fn sorted(&self, components: &Components, view: View) -> Vec<u32> {
        self.ranked(&|node| !components.ids()[node], view)
    }

    /// The record indices of the committed transactions, sorted by the `rank` of their nodes.
    pub(super) fn ranked(&self, rank: &dyn Fn(usize) -> u32, view: View) -> Vec<u32> {
        let transactions = &self.observed.transactions;
        let mut nodes: Vec<u32> = (0..self.graph.nodes(view))
            .filter(|node| {
                let one = transactions.get(Graph::vertex(view, *node) as usize);
                one.is_some_and(|one| {
                    one.is_committed && (one.writes || !view.is_split || node % 2 == 0)
                })
            })
            .collect();
        compact_sort::by_number(&mut nodes, |node| u64::from(rank(*node as usize)));
        nodes.iter().map(|node| transactions[Graph::vertex(view, *node) as usize].record).collect()
    }
}
