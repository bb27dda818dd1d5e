//! The check of one model, without the explanation of a violation.
//!
//! A check is made of parts: one for each key where the model is local (Herlihy and Wing 1990: a
//! history is linearizable exactly if that of each object is), one for each session where sessions
//! have views of their own, otherwise one. Where a relation depends on who wrote what was read and
//! that is not known, every choice is tried.

use stdx::compact_sort;

use crate::explanation::immediate;
use crate::history::compile::{Compiled, Op, compile};
use crate::history::specification::Effect;
use crate::history::{History, Object, writers};
use crate::linearizability::grow_only_conflict::{self, Conflict};
use crate::linearizability::stale_read::{self, StaleRead};
use crate::linearizability::window::{self, Window};
use crate::linearizability::{implied_order, unique_values};
use crate::model::Model;
use crate::orderings::session_views::{self, Choice};
use crate::orderings::single_register;
use crate::search::backtracking::{Problem, SHORT_MAX, Search, SearchStatus};
use crate::search::fast_path::FastPath;
use crate::search::relation::{self, ReadSource};
use crate::transactions::read_committed::{self, ReadCommittedResult};
use crate::transactions::snapshot_isolation;
use crate::verdict::{Limits, Order, Progress, Verdict, Violation};

/// Steps to find a long order of what is known to have no whole one.
const LONGEST_STEPS: u64 = 20_000;

/// The orders without progress before the first window is tried, and the most steps for one window.
const PATIENCE: u64 = 1024;
const WINDOW_STEPS: u64 = 500_000;
/// After so many choices of writers have failed, the check tries whether all fail for one reason.
const FAILURES_BEFORE_COMMON: u64 = 16;
/// The cost of compiling or copying one operation, in steps.
pub(super) const OPERATION_STEPS: u64 = 6;

pub(super) const OUT_OF_STEPS: Verdict = Verdict::GaveUp("the limit of steps was reached");

/// The use that is made of a check's result.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// It is shown, with the longest order if there is no whole one.
    Shown,
    /// Only the verdict counts.
    Verdict,
    /// Nobody asked for it, so no work starts that would exceed these steps.
    Auxiliary(u64),
}

/// One thing to be ordered.
enum Subproblem {
    /// These operations, by real time.
    RealTime(Vec<u32>),
    /// All operations: with sessions, or free.
    Sessions,
    Free,
    Snapshots,
    /// The view of a session.
    View(u32),
}

pub(super) struct Check {
    pub compiled: Compiled,
    purpose: Purpose,
    object: Object,
    parts: Vec<Subproblem>,
    sources: Vec<ReadSource>,
    choice: Choice,
    at: usize,
    /// The number of choices that failed.
    failures: u64,
    /// The next choice, while the views are tried without any.
    postponed: Option<Choice>,
    /// A read of an outdated or unwritten value, so that no order has to be sought.
    stale: Option<StaleRead>,
    /// A stretch of the present part that has no order.
    window: Option<Window>,
    /// Two operations that show that there is no order.
    conflict: Option<Conflict>,
    search: Option<Search>,
    orders: Vec<Order>,
}

/// Decides a model that nobody asked about. All work is paid from `steps`, by its estimated time.
pub(super) fn check_auxiliary(
    history: &History,
    object: Object,
    model: Model,
    steps: &mut u64,
    limits: Limits,
) -> Verdict {
    let count = history.records.len() as u64;
    let preparation = count * OPERATION_STEPS + session_views::sources_cost(count, model);
    // A check that could not go beyond its preparation is not prepared.
    if *steps < 2 * preparation {
        return OUT_OF_STEPS;
    }
    *steps -= preparation;
    match prepare(history, object, model, Purpose::Auxiliary(*steps)) {
        Ok(mut check) => check.advance(model, steps, limits).unwrap_or(OUT_OF_STEPS),
        Err(verdict) => verdict,
    }
}

/// The check to make, or the verdict where that is clear at once.
pub(super) fn prepare(
    history: &History,
    object: Object,
    model: Model,
    purpose: Purpose,
) -> Result<Check, Verdict> {
    let mut compiled = compile(history, object).map_err(Verdict::NotApplicable)?;
    let Compiled { spec, ops, start, .. } = &mut compiled;
    writers::require_writers(ops, spec, start);
    let transactional = is_transactional(&compiled, object);
    const NO_TRANSACTIONS: Verdict =
        Verdict::NotApplicable("this model speaks of transactions, and the history has none");
    let is_of_one_copy = matches!(
        model,
        Model::Linearizable | Model::StrictSerializable | Model::Sequential | Model::Serializable
    );
    if let Some(violated) = immediate::siblings(history, &compiled).filter(|_| is_of_one_copy) {
        return Err(violated);
    }
    let mut sources = Vec::new();
    let parts = match model {
        Model::Linearizable | Model::StrictSerializable if transactional => {
            vec![Subproblem::RealTime((0..compiled.ops.len() as u32).collect())]
        }
        Model::Linearizable | Model::StrictSerializable => local_parts(&compiled),
        Model::Sequential => vec![Subproblem::Sessions],
        Model::Serializable => vec![Subproblem::Free],
        Model::SnapshotIsolation | Model::ReadCommitted if !transactional => {
            return Err(NO_TRANSACTIONS);
        }
        Model::SnapshotIsolation => vec![Subproblem::Snapshots],
        Model::ReadCommitted => {
            return Err(match read_committed::check(&compiled) {
                ReadCommittedResult::Holds(records) => {
                    Verdict::Holds(vec![Order { viewer: None, records }])
                }
                ReadCommittedResult::Violated(culprits, why) => {
                    let explanation = format!("{why}.");
                    Verdict::Violated(Violation { culprits, explanation, ..Violation::default() })
                }
                ReadCommittedResult::Unclear(why) => Verdict::NotApplicable(why),
            });
        }
        Model::Eventual => return Err(immediate::check_eventual(history, &compiled)),
        Model::StrongEventual => {
            let steps = if let Purpose::Auxiliary(steps) = purpose { steps } else { u64::MAX };
            return Err(immediate::check_strong_eventual(history, &compiled, object, steps));
        }
        Model::Causal
        | Model::Pram
        | Model::ReadYourWrites
        | Model::MonotonicReads
        | Model::MonotonicWrites
        | Model::WritesFollowReads => {
            sources = session_views::sources(&compiled, model).map_err(Verdict::NotApplicable)?;
            session_views::viewers(&compiled).into_iter().map(Subproblem::View).collect()
        }
    };
    let choice = vec![0; sources.len()];
    let unwritten = writers::unwritten(&compiled.ops, &compiled.spec, &compiled.start);
    let stale =
        unwritten.map(|reader| StaleRead { reader, source: None, newer: None }).or_else(|| {
            let is_long = compiled.ops.len() > SHORT_MAX;
            is_long.then(|| {
                stale_read::first(&compiled, &mut parts.iter().filter_map(Subproblem::indices))
            })?
        });
    let is_of = |part: &Subproblem, op: u32| match part {
        Subproblem::RealTime(indices) => indices.binary_search(&op).is_ok(),
        Subproblem::View(process) => compiled.ops[op as usize].process == *process,
        _ => true,
    };
    let at = stale.and_then(|it| parts.iter().position(|part| is_of(part, it.reader)));
    let (at, search) = (at.unwrap_or(0), None);
    Ok(Check {
        compiled,
        object,
        parts,
        sources,
        choice,
        at,
        purpose,
        failures: 0,
        postponed: None,
        stale,
        window: None,
        conflict: None,
        search,
        orders: Vec::new(),
    })
}

/// Checks that an operation is one of the object's.
fn is_of_queue(op: &Op) -> bool {
    let is_one = |effect| {
        matches!(effect, Effect::Push(_) | Effect::Pop(_) | Effect::PopNone | Effect::PopAny)
    };
    matches!(op.steps[..], [step] if is_one(step.effect))
}

/// True if operations may be about several keys.
fn is_transactional(compiled: &Compiled, object: Object) -> bool {
    let is_long = |op: &Op| op.steps.len() > 1;
    object == Object::Bank || object == Object::Store && compiled.ops.iter().any(is_long)
}

/// One part for each key, and of sets that are never read as a whole for each item.
fn local_parts(compiled: &Compiled) -> Vec<Subproblem> {
    let key = |op: &Op| op.steps.first().map_or(0, |step| step.key);
    let mut is_whole = vec![false; compiled.start.len()];
    for step in compiled.ops.iter().flat_map(|op| &op.steps) {
        let by_item = matches!(
            step.effect,
            Effect::Add(_) | Effect::Remove(_) | Effect::Has(_) | Effect::Lacks(_)
        );
        is_whole[step.key as usize] |= !by_item;
    }
    let mut parts: std::collections::BTreeMap<(u32, u32), Vec<u32>> = Default::default();
    for (index, op) in (0..).zip(&compiled.ops) {
        let key = key(op);
        let item = match op.steps.first().map(|step| step.effect) {
            Some(
                Effect::Add(item) | Effect::Remove(item) | Effect::Has(item) | Effect::Lacks(item),
            ) if !is_whole[key as usize] => item,
            _ => 0,
        };
        parts.entry((key, item)).or_default().push(index);
    }
    parts.into_values().map(Subproblem::RealTime).collect()
}

impl Subproblem {
    fn indices(&self) -> Option<&[u32]> {
        if let Subproblem::RealTime(indices) = self { Some(indices) } else { None }
    }
}

impl Check {
    pub fn progress(&self) -> Progress {
        Progress::Running {
            done: self.at as u32,
            parts: self.parts.len() as u32,
            tried: self.search.as_ref().map_or(0, Search::tried),
        }
    }

    /// Goes on; the verdict where there is one. That of a violation is not explained yet.
    pub fn advance(&mut self, model: Model, steps: &mut u64, limits: Limits) -> Option<Verdict> {
        loop {
            let Some(part) = self.parts.get(self.at) else {
                let Some(choice) = self.postponed.take() else {
                    return Some(Verdict::Holds(self.witness()));
                };
                (self.choice, self.at, self.orders) = (choice, 0, Vec::new());
                continue;
            };
            let viewer = match part {
                Subproblem::View(process) => Some(self.compiled.processes[*process as usize]),
                _ => None,
            };
            if *steps == 0 {
                return None;
            }
            let mut is_impossible = self.stale.is_some();
            let mut is_certain = is_impossible;
            let mut search = match self.search.take() {
                Some(search) => search,
                None => {
                    if let Some(indices) = part.indices().filter(|_| !is_certain) {
                        *steps = steps.saturating_sub(indices.len() as u64);
                        match unique_values::order(&self.compiled, self.object, indices) {
                            FastPath::Order(records) => {
                                self.orders.push(Order { viewer, records });
                                self.at += 1;
                                continue;
                            }
                            FastPath::Impossible => {
                                (is_impossible, is_certain) = (true, true);
                                if matches!(self.object, Object::Set | Object::List) {
                                    self.conflict =
                                        grow_only_conflict::conflict(&self.compiled, indices);
                                }
                                if self.conflict.is_some() {
                                    return Some(Verdict::Violated(Violation::default()));
                                }
                            }
                            FastPath::NeedsSearch => {}
                        }
                    }
                    if is_certain
                        && self.purpose != Purpose::Shown
                        && self.compiled.ops.len() > SHORT_MAX
                    {
                        return Some(Verdict::Violated(Violation::default()));
                    }
                    if !self.pay_for_problem(steps) {
                        return Some(OUT_OF_STEPS);
                    }
                    let (problem, contradicts) = self.problem(model);
                    is_impossible |= contradicts;
                    // Putting all of some before each of others would tear values apart.
                    let has_fences =
                        matches!(model, Model::ReadYourWrites | Model::WritesFollowReads);
                    let is_long = problem.ops.len() > relation::SATURATE_MAX;
                    if is_long && !problem.real_time && !has_fences && !is_impossible {
                        *steps = steps.saturating_sub(problem.ops.len() as u64);
                        match single_register::order(&problem) {
                            FastPath::Order(records) => {
                                self.orders.push(Order { viewer, records });
                                self.at += 1;
                                continue;
                            }
                            FastPath::Impossible => is_impossible = true,
                            FastPath::NeedsSearch => {}
                        }
                    }
                    self.compiled.spec.keys = problem.start.len() as u32;
                    let has_windows = problem.real_time && problem.ops.len() > SHORT_MAX;
                    let mut search = Search::new(problem, &mut self.compiled.spec);
                    if has_windows {
                        search.patience = PATIENCE;
                    }
                    search
                }
            };
            let found = if is_impossible && matches!(self.purpose, Purpose::Auxiliary(_)) {
                SearchStatus::Exhausted
            } else if is_impossible {
                // Only to show how far one comes.
                let mut few = LONGEST_STEPS;
                let found = search.advance(&mut self.compiled.spec, &mut few, limits.memory_bytes);
                *steps = steps.saturating_sub(LONGEST_STEPS - few);
                if found == SearchStatus::Order { found } else { SearchStatus::Exhausted }
            } else {
                self.search(&mut search, steps, limits)
            };
            match found {
                SearchStatus::Running => {
                    self.search = Some(search);
                    return None;
                }
                SearchStatus::Stuck => self.search = Some(search),
                SearchStatus::Order => {
                    self.orders.push(Order { viewer, records: search.placed() });
                    self.at += 1;
                }
                SearchStatus::OutOfMemory => {
                    return Some(Verdict::GaveUp("the limit of memory was reached"));
                }
                SearchStatus::Exhausted => {
                    if self.stale.is_none()
                        && self.postponed.is_none()
                        && let Some(next) = session_views::next_choice(&self.sources, &self.choice)
                    {
                        (self.choice, self.failures) = (next, self.failures + 1);
                        if self.failures == FAILURES_BEFORE_COMMON {
                            let common = session_views::common_choice(&self.sources);
                            self.postponed = Some(std::mem::replace(&mut self.choice, common));
                        }
                        self.at = 0;
                        self.orders.clear();
                        *steps = steps.saturating_sub(1);
                        continue;
                    }
                    if self.compiled.has_ambiguous_dequeue && !is_certain {
                        return Some(Verdict::GaveUp("an open dequeue may have taken any item"));
                    }
                    return Some(Verdict::Violated(Violation {
                        longest: Order { viewer, records: search.longest() },
                        tried: search.tried(),
                        ..Violation::default()
                    }));
                }
            }
        }
    }

    /// Charges for building the present part's problem; false if an extra check cannot pay. A requested
    /// check builds each problem once for free, since only the number of choices is exponential.
    fn pay_for_problem(&self, steps: &mut u64) -> bool {
        let is_auxiliary = matches!(self.purpose, Purpose::Auxiliary(_));
        let count = self.compiled.ops.len();
        let cost = match self.parts[self.at].indices() {
            _ if !is_auxiliary && self.failures == 0 => 0,
            Some(indices) => indices.len() as u64 * OPERATION_STEPS,
            None => count as u64 * OPERATION_STEPS + relation::cost(count),
        };
        if is_auxiliary && cost > *steps {
            return false;
        }
        *steps = steps.saturating_sub(cost);
        true
    }

    /// Continues the search of the present part.
    fn search(&mut self, search: &mut Search, steps: &mut u64, limits: Limits) -> SearchStatus {
        let weight = match self.purpose {
            Purpose::Auxiliary(_) => self.compiled.step_weight(),
            _ => 1,
        };
        let mut left = *steps / weight;
        let found = search.advance(&mut self.compiled.spec, &mut left, limits.memory_bytes);
        *steps = left * weight;
        // After a finished search, a window only shortens the explanation.
        let is_explained = found == SearchStatus::Exhausted && self.purpose == Purpose::Shown;
        if found == SearchStatus::Stuck || is_explained && search.patience != u64::MAX {
            self.window = self.refuting_window(search, steps, limits);
            search.patience *= 4;
        }
        if self.window.is_some() { SearchStatus::Exhausted } else { found }
    }

    /// A window without an order, around the frontier of a search. Each attempt is wider and longer.
    fn refuting_window(
        &mut self,
        stuck: &Search,
        steps: &mut u64,
        limits: Limits,
    ) -> Option<Window> {
        const STEPS_PER_ORDER: u64 = 32;
        let indices = self.parts[self.at].indices()?;
        let margin = (stuck.patience / PATIENCE).ilog2() as usize / 2 + 1;
        let window = window::around(&self.compiled, indices, stuck.frontier, margin)?;
        let mut problem = self.local(&window.indices);
        window.cut_off(&mut problem.ops);
        let spec = &mut self.compiled.spec;
        let given = (stuck.patience * STEPS_PER_ORDER).min(WINDOW_STEPS);
        let mut left = given;
        let found = Search::new(problem, spec).advance(spec, &mut left, limits.memory_bytes);
        // The user's limit is for the search itself: a fruitless shortcut must not leave it undecided.
        if self.purpose != Purpose::Shown {
            *steps = steps.saturating_sub(given - left);
        }
        (found == SearchStatus::Exhausted).then_some(window)
    }

    /// Explains a violation, if that takes no further search.
    pub fn immediate_explanation(
        &self,
        history: &History,
        model: Model,
        found: &Violation,
    ) -> Option<Violation> {
        match self.stale {
            Some(stale) => {
                Some(immediate::stale(history, &self.compiled, model, stale, found.clone()))
            }
            None => Some(immediate::grow_only_violation(
                history,
                &self.compiled,
                self.conflict.as_ref()?,
            )),
        }
    }

    /// The operations to order, and whether it is known that they cannot be: an operation that must be
    /// there would have to come before itself.
    fn problem(&self, model: Model) -> (Problem, bool) {
        let Compiled { spec, ops, start, .. } = &self.compiled;
        let problem = match &self.parts[self.at] {
            Subproblem::View(viewer) => {
                session_views::view(&self.compiled, model, *viewer, &self.sources, &self.choice)
            }
            Subproblem::Snapshots => snapshot_isolation::problem(&self.compiled),
            Subproblem::RealTime(indices) => return (self.local(indices), false),
            part => {
                let sessions = match part {
                    Subproblem::Sessions => relation::session_order(ops),
                    _ => Vec::new(),
                };
                let before = relation::saturate(ops, spec, start, sessions);
                let (ops, start) = (ops.clone(), start.clone());
                Problem { ops, before, real_time: false, write_sets: Vec::new(), start }
            }
        };
        let mut is_missing = vec![true; problem.ops.len()];
        let sorted = relation::topological_order(problem.ops.len(), &problem.before);
        sorted.iter().for_each(|op| is_missing[*op as usize] = false);
        let contradicts = problem.ops.iter().zip(is_missing).any(|(op, it)| op.required && it);
        (problem, contradicts)
    }

    /// The operations of one key, as the only one; all operations where they share several.
    fn local(&self, indices: &[u32]) -> Problem {
        let mut ops: Vec<_> =
            indices.iter().map(|index| self.compiled.ops[*index as usize].clone()).collect();
        let mut start = self.compiled.start.clone();
        let mut steps = ops.iter().flat_map(|op| &op.steps);
        let key = steps.next().map_or(0, |step| step.key);
        if steps.all(|step| step.key == key) {
            start = vec![start[key as usize]];
            ops.iter_mut().flat_map(|op| &mut op.steps).for_each(|step| step.key = 0);
        }
        let before = match self.object {
            // They know how to begin with nothing.
            _ if start != [0] => Vec::new(),
            Object::Set | Object::Queue => implied_order::pairs(&ops, &self.compiled.spec),
            Object::Store if ops.iter().all(is_of_queue) => {
                implied_order::pairs(&ops, &self.compiled.spec)
            }
            _ => Vec::new(),
        };
        Problem { ops, before, real_time: true, write_sets: Vec::new(), start }
    }

    /// The records that have no order, and the position after which a return counts as open.
    pub fn failed_records(&self) -> (Vec<u32>, u64) {
        let ops = &self.compiled.ops;
        let records = |indices: &[u32]| indices.iter().map(|at| ops[*at as usize].record).collect();
        match (&self.window, self.parts.get(self.at).and_then(Subproblem::indices)) {
            (Some(window), _) => (records(&window.indices), window.cut),
            (None, Some(indices)) => (records(indices), u64::MAX),
            (None, None) => (ops.iter().map(|op| op.record).collect(), u64::MAX),
        }
    }

    /// The orders that were found. Those of single keys become one: each operation takes effect at
    /// the latest call up to it in the order of its key, which is within its time.
    fn witness(&mut self) -> Vec<Order> {
        let orders = std::mem::take(&mut self.orders);
        if orders.len() < 2 || !matches!(self.parts.first(), Some(Subproblem::RealTime(_))) {
            return orders;
        }
        let mut calls = std::collections::BTreeMap::new();
        self.compiled.ops.iter().for_each(|op| {
            calls.insert(op.record, op.call);
        });
        let mut points = Vec::new();
        for order in &orders {
            let mut point = 0;
            for record in &order.records {
                point = point.max(calls.get(record).copied().unwrap_or_default());
                points.push((point, *record));
            }
        }
        compact_sort::by_number(&mut points, |(point, _)| *point);
        let records = points.into_iter().map(|(_, record)| record).collect();
        vec![Order { viewer: None, records }]
    }
}
