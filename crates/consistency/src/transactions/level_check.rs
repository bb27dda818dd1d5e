//! Transactions judged by the graph of their dependencies (Adya 1999; Kingsbury and Alvaro 2020), in
//! time and memory that grow with the history.
//!
//! A level of isolation is broken by a circle of some kind. Where there is none the level holds if the
//! order of all versions is known; where it is not, `versions.rs` searches for one that fits.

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

/// Steps to look for a shorter circle, or for one of a worse kind.
const SHORTER_STEPS: u64 = 5_000_000;
/// Steps to make sure that there is no circle of a kind that components do not tell.
const REACHABILITY_STEPS: u64 = 2_000_000_000;
/// The time that the linear work for one level takes, in steps for each transaction.
const PASSES_STEPS: u64 = 64;

const NO_ORDER: &str = "what was read shows no order of versions";
const TOO_MANY: &str = "there are too many dependencies to look for a cycle of this kind";
const UNORDERED: &str = "the order in which values of a key were written does not show";
const UNREAD: &str = "nobody read in which order some writes came, and none was found that fits";

/// The result of judging one level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// It holds, because of this order of operations.
    Holds(Vec<u32>),
    /// It does not.
    Broken(Box<Finding>),
    /// The history does not show it, for this reason.
    Unclear(&'static str),
}

/// A history of transactions with its dependencies.
pub struct Transactions<'a> {
    pub(super) history: &'a History,
    pub(super) observed: Arc<Observations>,
    pub(super) graph: Arc<Graph>,
    /// The steps left for all levels together, if nobody asked about them.
    allowance: Option<AtomicU64>,
    /// The verdict on each level by itself, once it was asked for.
    verdicts: Vec<OnceLock<Judged>>,
}

/// The verdict on a history of transactions, with what breaks the model; `None` where it takes a search.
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
    /// True if it excludes a level, or the same level with a weaker order.
    pub(crate) fn rules_out(&self, level: Isolation) -> bool {
        self.excludes.iter().any(|out| out.base == level.base && out.reach <= level.reach)
    }

    /// The finding as the violation of a model.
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

/// The anomaly that breaks a level: something wrong, or a circle.
type Counterexample = (NonCycleAnomaly, Vec<Hop>);

fn cycle(cycle: Vec<Hop>) -> Counterexample {
    (NonCycleAnomaly::new(Anomaly::G2Item, 0, &[]), cycle)
}

pub(super) const ANTI: Kinds = Kind::Anti.bit();

/// The edges that say who comes first: dependencies, and the order that a level keeps.
pub(super) fn order_of(reach: Reach) -> Kinds {
    match reach {
        Reach::Nothing => 0,
        Reach::Session => Kind::Session.bit(),
        Reach::Time => Kind::Time.bit(),
    }
}

impl<'a> Transactions<'a> {
    /// Reads the dependencies of a history.
    ///
    /// # Errors
    /// Says why they do not show.
    pub fn new(history: &'a History) -> Result<Self, &'static str> {
        let observed = Observations::new(history)?;
        let graph = Graph::new(&observed);
        let verdicts = Isolation::all().map(|_| OnceLock::new()).collect();
        let (observed, graph) = (Arc::new(observed), Arc::new(graph));
        Ok(Transactions { history, observed, graph, allowance: None, verdicts })
    }

    /// A copy for levels that nobody asked about. It leaves undecided what takes more steps along edges.
    pub(crate) fn with_allowance(&self, steps: u64) -> Self {
        Transactions {
            history: self.history,
            observed: self.observed.clone(),
            graph: self.graph.clone(),
            allowance: Some(AtomicU64::new(steps)),
            verdicts: self.verdicts.clone(),
        }
    }

    /// Runs a search with its usual steps, or with a share of the allowance.
    pub(super) fn within<T>(&self, usual: u64, search: impl FnOnce(&mut u64) -> T) -> T {
        let share = self.allowance.as_ref().map_or(usual, |left| usual.min(left.load(Relaxed) / 4));
        let mut steps = share;
        let found = search(&mut steps);
        self.allowance.iter().for_each(|left| _ = left.fetch_sub(share - steps, Relaxed));
        found
    }

    /// Pays for a few passes over the graph; false if the allowance is used up.
    pub(super) fn pay_for_passes(&self) -> bool {
        let cost = PASSES_STEPS * u64::from(self.graph.transactions);
        let pay = |left: &AtomicU64| {
            left.fetch_update(Relaxed, Relaxed, |it| it.checked_sub(cost)).is_ok()
        };
        self.allowance.as_ref().is_none_or(pay)
    }

    /// Judges one level. It is undecided only if no verdict on another level decides it.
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
            // Write skew and its like are the mildest anomalies; the history may have a worse one, too.
            Judged::Broken(finding) if finding.anomaly == Anomaly::G2Item => {
                let reach = finding.excludes[0].reach;
                Some(Isolation { base: Base::SnapshotIsolation, reach }).filter(decides)
            }
            _ => None,
        };
        better.map_or(alone, |level| self.alone(level)).clone()
    }

    /// What breaks a level beside reads of values that nobody wrote. An excerpt from a longer history has
    /// such reads, because it lacks the earlier writers.
    pub(crate) fn beside_garbage(&self, isolation: Isolation) -> Option<Box<Finding>> {
        match self.ignoring_garbage(isolation) {
            Judged::Broken(finding) => Some(finding),
            _ => None,
        }
    }

    /// The verdict on a level, whatever those on the others are.
    fn alone(&self, isolation: Isolation) -> &Judged {
        self.verdicts[isolation.base as usize * 3 + isolation.reach as usize].get_or_init(|| {
            // Values that nobody wrote are reported first: others may follow from it.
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

    /// The verdict on a level by the reads of values that somebody wrote.
    fn ignoring_garbage(&self, isolation: Isolation) -> Judged {
        use Anomaly::{
            DirtyUpdate, DuplicateElements, FutureRead, G1a, G1b, IncompatibleOrder, Internal,
        };
        let broken = |broken| self.verdict(broken);
        let is_weakest = isolation.base == Base::ReadUncommitted;
        // The most specific comes first: a list with an item twice or too early is also out of order.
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
        // Circles of what was read and written come before what takes fewer transactions.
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
            // Real time does not order a session's operations of one moment.
            let is_other = reach == Reach::Session && !self.graph.sessions_follow_time;
            if reach > isolation.reach || is_other && isolation.reach == Reach::Time {
                continue;
            }
            match self.forbidden_cycle(&self.graph, isolation.base, reach) {
                // Of registers the weakest level says nothing about the order of versions.
                Ok(Some(_)) if is_weakest && !self.is_ordered() => {
                    return Judged::Unclear(UNORDERED);
                }
                Ok(Some(cycle)) => return broken(cycle),
                Ok(None) => {}
                Err(why) => return Judged::Unclear(why),
            }
        }
        if isolation.base == Base::ReadAtomic && isolation.reach > Reach::Nothing {
            // A read that is fractured whatever the order is named so.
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

    /// True if the order of all versions that were read is known.
    fn is_ordered(&self) -> bool {
        self.observed.keys.iter().all(|key| key.is_list || key.others.len() < 2)
    }

    /// An anomaly that breaks a level without a circle.
    fn find_non_cycle(&self, base: Base) -> Option<NonCycleAnomaly> {
        let is_out = |anomaly: Anomaly| anomaly.excludes(base, 0);
        let non_cycle = |anomaly, key, by: &[u32]| Some(NonCycleAnomaly::new(anomaly, key, by));
        if is_out(Anomaly::LostUpdate) {
            // Transactions that read a version and write the next.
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

    /// A circle that breaks a level, the worst that there is.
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
        // Nobody sees the cycles of levels that were not asked about.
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
        // Of readers it has at most one in a circle, so it looks for its own.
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
                    // One was found, so that a search without a limit will find it.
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

    /// An order that shows that a level holds, where no circle breaks it.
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
            // A transaction that read the last version and appends comes before all others that append.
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
        // Writes that nobody read and that a circle holds together have to be put in an order.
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
                // Transactions outside every circle keep their order in the whole graph.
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

    /// The operations in the order of a view without circles. One that has a snapshot and a commit is there
    /// twice if it writes.
    pub(super) fn sorted(&self, components: &Components, view: View) -> Vec<u32> {
        self.ranked(&|node| !components.ids()[node], view)
    }

    /// Like the above, by the rank of each node.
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
