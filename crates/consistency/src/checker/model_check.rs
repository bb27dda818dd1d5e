//! Decides one model for one history, without minimising a violation.
//!
//! The check is split into subproblems: one per key for linearizability, which is local (Herlihy and
//! Wing 1990); one per session for models where each session has its own view; otherwise just one. Each
//! tries the fast paths before the backtracking search. If the model depends on which write a read saw,
//! and several writes qualify, every choice is tried.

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

/// The step limit for finding a long legal prefix to display, when the history is already known to
/// violate the model.
const LONGEST_STEPS: u64 = 20_000;

/// The number of states that the search may visit without progress before it tries to refute a small
/// window of the history instead.
const PATIENCE: u64 = 1024;
/// The step limit for searching one window of the history.
const WINDOW_STEPS: u64 = 500_000;
/// After this many failed assignments of writers to reads, test whether the constraints common to all
/// assignments already fail.
const FAILURES_BEFORE_COMMON: u64 = 16;
/// The cost of compiling or copying one operation, measured in search steps.
pub(super) const OPERATION_STEPS: u64 = 6;

pub(super) const OUT_OF_STEPS: Verdict = Verdict::GaveUp("the limit of steps was reached");

/// Why a check runs, which determines how much work it may do.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// The user sees the result, so a violation also needs the longest legal prefix.
    Shown,
    /// The caller needs only to know whether the model holds.
    Verdict,
    /// The user did not request this model, so the check starts no work that would exceed this many steps.
    Auxiliary(u64),
}

/// A part of a check that needs its own legal order of operations.
enum Subproblem {
    /// Order the operations with these indices, respecting real time.
    RealTime(Vec<u32>),
    /// Order all operations, respecting the order within each session.
    Sessions,
    /// Order all operations, with no session or real-time constraints.
    Free,
    Snapshots,
    /// Order the operations of this session together with the writes of all other sessions.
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
    /// The number of assignments of writers to reads that allowed no legal order.
    failures: u64,
    /// The next assignment of writers to reads, saved while the constraints common to all assignments
    /// are tested.
    postponed: Option<Choice>,
    /// A read of an outdated or never-written value, which proves a violation without a search.
    stale: Option<StaleRead>,
    /// A short stretch of the history that was found not to be linearizable.
    window: Option<Window>,
    /// Two operations on a set or list whose results contradict each other.
    conflict: Option<Conflict>,
    search: Option<Search>,
    orders: Vec<Order>,
}

/// Checks a model that the user did not request. All work, including preparation, is subtracted from
/// `steps`.
pub(super) fn check_auxiliary(
    history: &History,
    object: Object,
    model: Model,
    steps: &mut u64,
    limits: Limits,
) -> Verdict {
    let count = history.records.len() as u64;
    let preparation = count * OPERATION_STEPS + session_views::sources_cost(count, model);
    // Skip the preparation if too few steps would remain for the check itself.
    if *steps < 2 * preparation {
        return OUT_OF_STEPS;
    }
    *steps -= preparation;
    match prepare(history, object, model, Purpose::Auxiliary(*steps)) {
        Ok(mut check) => check.advance(model, steps, limits).unwrap_or(OUT_OF_STEPS),
        Err(verdict) => verdict,
    }
}

/// Sets up the search for a model. Returns the verdict as `Err` if no search is needed.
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
                    Verdict::Violated(Violation {
                        culprits,
                        explanation: explanation.into(),
                        ..Violation::default()
                    })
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

/// True if the operation is a single enqueue or dequeue.
fn is_of_queue(op: &Op) -> bool {
    let is_one = |effect| {
        matches!(effect, Effect::Push(_) | Effect::Pop(_) | Effect::PopNone | Effect::PopAny)
    };
    matches!(op.steps[..], [step] if is_one(step.effect))
}

/// True if the history may have transactions that touch several keys.
fn is_transactional(compiled: &Compiled, object: Object) -> bool {
    let is_long = |op: &Op| op.steps.len() > 1;
    object == Object::Bank || object == Object::Store && compiled.ops.iter().any(is_long)
}

/// Splits the operations into independent subproblems: one per key, or one per item for a set that is
/// never read as a whole.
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

    /// Continues the check, and returns `None` if `steps` run out first. A violation is returned
    /// without an explanation.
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
                    // These models insert barrier operations, which may have to lie between a write and
                    // its reads. The single-register fast path cannot handle that.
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
                // The violation is already proved. This short search only finds a legal prefix to display.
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

    /// Subtracts the cost of building the current search problem from `steps`; false if an unrequested
    /// check cannot afford it. A requested check pays only for rebuilds, since their number can be
    /// exponential.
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

    /// Continues the backtracking search. If it stalls, tries to refute a small window of the history
    /// instead.
    fn search(&mut self, search: &mut Search, steps: &mut u64, limits: Limits) -> SearchStatus {
        let weight = match self.purpose {
            Purpose::Auxiliary(_) => self.compiled.step_weight(),
            _ => 1,
        };
        let mut left = *steps / weight;
        let found = search.advance(&mut self.compiled.spec, &mut left, limits.memory_bytes);
        *steps = left * weight;
        // If the search has already failed, a small failing window still helps to shorten the explanation.
        let is_explained = found == SearchStatus::Exhausted && self.purpose == Purpose::Shown;
        if found == SearchStatus::Stuck || is_explained && search.patience != u64::MAX {
            self.window = self.refuting_window(search, steps, limits);
            search.patience *= 4;
        }
        if self.window.is_some() { SearchStatus::Exhausted } else { found }
    }

    /// Looks for a non-linearizable window of operations around the point where the search is stuck.
    /// Each call tries a wider window, with more steps.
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
        // Do not charge a requested check for this shortcut, or a failed shortcut could use up the
        // user's step limit.
        if self.purpose != Purpose::Shown {
            *steps = steps.saturating_sub(given - left);
        }
        (found == SearchStatus::Exhausted).then_some(window)
    }

    /// Explains a violation that a stale read or two conflicting operations prove; `None` if it needs
    /// minimising.
    pub(crate) fn immediate_explanation(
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

    /// Builds the current search problem. The flag is true if its ordering constraints already form a cycle.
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

    /// Builds the linearizability problem for these operations. If they all use one key, the state is
    /// reduced to that key.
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
            // The implied ordering constraints are valid only for a set or queue that starts empty.
            _ if start != [0] => Vec::new(),
            Object::Set | Object::Queue => implied_order::pairs(&ops, &self.compiled.spec),
            Object::Store if ops.iter().all(is_of_queue) => {
                implied_order::pairs(&ops, &self.compiled.spec)
            }
            _ => Vec::new(),
        };
        Problem { ops, before, real_time: true, write_sets: Vec::new(), start }
    }

    /// The indices of the records that have no legal order, and a cut-off time: operations that return
    /// later count as pending.
    pub(crate) fn failed_records(&self) -> (Vec<u32>, u64) {
        let ops = &self.compiled.ops;
        let records = |indices: &[u32]| indices.iter().map(|at| ops[*at as usize].record).collect();
        match (&self.window, self.parts.get(self.at).and_then(Subproblem::indices)) {
            (Some(window), _) => (records(&window.indices), window.cut),
            (None, Some(indices)) => (records(indices), u64::MAX),
            (None, None) => (ops.iter().map(|op| op.record).collect(), u64::MAX),
        }
    }

    /// The legal orders that prove the model. Per-key linearizations are merged into one: each
    /// operation is placed at the latest call time among itself and its predecessors on that key.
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
