//! Shrinks a violating history to a few operations that still violate the model.
//!
//! Source: delta debugging (Zeller and Hildebrandt 2002). Cost: O(n) repeated checks of smaller
//! histories, within a fixed step limit. The result is a violation even if the limit is reached.
//!
//! A long history first loses large groups of values. Then it is cut after the earliest return at which
//! it fails. Then whole keys, all operations on one value, and single operations are removed in turn. A
//! write stays while a remaining operation may have read it, or the rest would fail for a new reason.

use std::collections::BTreeMap;
use std::ops::Range;

use stdx::compact_sort::{self, pair};
use stdx::delta_debugging::Chunks;

use super::sentences;
use crate::history::compile::Op;
use crate::history::specification::{Effect, KeyEffect, Outcome};
use crate::history::{Answer, History, Object};
use crate::model::Model;
use crate::search::backtracking::SHORT_MAX;
use crate::verdict::{Limits, Verdict, Violation};

/// The step limit for checking one reduced history.
const TRIAL_STEPS: u64 = 500_000;
/// The step limit for the whole minimisation.
const ALL_STEPS: u64 = 5_000_000;

/// With more culprits than this, the explanation gives their number instead of listing them.
const BLAMED_MAX: usize = 100;

/// A resumable check that tells the minimiser whether a reduced history still violates the model.
pub(crate) trait Oracle {
    fn start(history: History, object: Object, model: Model, limits: Limits) -> Self;

    /// Continues the check and subtracts its work from `steps`. Returns `None` if the steps run out first.
    fn decide(&mut self, steps: &mut u64) -> Option<Verdict>;
}

/// A resumable minimisation of a violating history.
pub(crate) struct Minimiser<O> {
    object: Object,
    model: Model,
    limits: Limits,
    violation: Violation,
    /// The indices of the records in the smallest violating history so far.
    kept: Vec<u32>,
    /// The compiled operation of each record, used to tell which reads may depend on which writes.
    ops: Vec<Option<Op>>,
    /// The time at which the history is cut off; operations that return later count as pending.
    cut: u64,
    returns: Vec<u64>,
    /// The bounds of a binary search in `returns`: the history up to the lower bound passes, and up to
    /// the upper bound fails.
    bounds: (usize, usize),
    /// The largest step above the lower bound that the search for the first failing return may take next.
    stride: usize,
    phase: Phase,
    units: Vec<Vec<u32>>,
    chunks: Chunks,
    /// The range of `units` that the current trial leaves out.
    proposed: Range<usize>,
    trial: Option<Trial<O>>,
    trials: u64,
    used: u64,
}

/// The stages of minimisation, each of which removes a different kind of group from the history.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Removes the operations on many values at once from a long history, which makes all later checks
    /// cheaper.
    Coarse,
    Returns,
    Keys,
    Values,
    Operations,
    OperationsAgain,
}

/// The coarse phase ends once its chunks are well below one in this many of the remaining values.
const COARSE_SHARES: usize = 8;

struct Trial<O> {
    oracle: O,
    left: u64,
    kept: Vec<u32>,
    cut: u64,
}

impl<O: Oracle> Minimiser<O> {
    pub fn new(
        history: &History,
        object: Object,
        model: Model,
        limits: Limits,
        violation: Violation,
        (kept, cut): (Vec<u32>, u64),
        compiled_ops: Vec<Op>,
    ) -> Self {
        let mut ops = vec![None; history.records.len()];
        for op in compiled_ops {
            let record = op.record as usize;
            ops[record] = Some(op);
        }
        let mut minimiser = Minimiser {
            object,
            model,
            limits,
            violation,
            kept,
            ops,
            cut,
            returns: Vec::new(),
            bounds: (0, 0),
            stride: usize::MAX,
            phase: Phase::Coarse,
            units: Vec::new(),
            chunks: Chunks::forward(0),
            proposed: 0..0,
            trial: None,
            trials: 0,
            used: 0,
        };
        if minimiser.kept.len() > SHORT_MAX {
            minimiser.units = minimiser.groups(|step| (step.key, number(step.effect)));
            // Try removing later values first, so that an early violation is the one that remains.
            minimiser.units.reverse();
            minimiser.chunks = Chunks::forward(minimiser.units.len().div_ceil(2));
        }
        minimiser
    }

    /// Starts the binary search for the shortest prefix of the history that violates the model.
    fn start_cutting(&mut self, history: &History) {
        let returned = |index: &u32| history.records[*index as usize].returned;
        self.returns = self.kept.iter().filter_map(returned).filter(|at| *at <= self.cut).collect();
        self.returns.sort_unstable();
        self.bounds = (0, self.returns.len());
        if self.respects_time() && self.kept.len() > SHORT_MAX {
            // The history is linearizable up to the first return that the longest legal prefix lacks,
            // and usually fails soon after. So the search starts there, with small steps.
            let mut ordered = self.violation.longest.records.clone();
            compact_sort::numbers(&mut ordered);
            let lacking = self.kept.iter().filter(|index| ordered.binary_search(index).is_err());
            let first = lacking.filter_map(returned).min().unwrap_or(0);
            (self.bounds.0, self.stride) = (self.returns.partition_point(|at| *at < first), 1);
        }
    }

    /// The number of returns in the next prefix of the history to test.
    fn middle(&self) -> usize {
        self.bounds.0 + self.stride.min((self.bounds.1 - self.bounds.0) / 2)
    }

    fn respects_time(&self) -> bool {
        matches!(self.model, Model::Linearizable | Model::StrictSerializable)
    }

    pub fn trials(&self) -> u64 {
        self.trials
    }

    /// Continues minimising. Returns the explained violation when done, or `None` if `steps` run out first.
    pub fn advance(&mut self, history: &History, steps: &mut u64) -> Option<Violation> {
        while *steps > 0 {
            let Some(mut trial) = self.trial.take() else {
                match self.propose(history) {
                    Some((kept, cut)) if self.used < ALL_STEPS => {
                        let part = subhistory(history, &kept, cut);
                        let oracle = O::start(part, self.object, self.model, self.limits);
                        self.used += kept.len() as u64;
                        *steps = steps.saturating_sub(kept.len() as u64);
                        self.trials += 1;
                        self.trial = Some(Trial { oracle, left: TRIAL_STEPS, kept, cut });
                        continue;
                    }
                    _ => return Some(self.finish(history)),
                }
            };
            let mut given = trial.left.min(*steps);
            let before = given;
            let found = trial.oracle.decide(&mut given);
            let spent = before - given;
            trial.left -= spent;
            self.used += spent;
            *steps -= spent;
            match found {
                Some(verdict) => self.record_result(trial, verdict.holds() == Some(false)),
                None if trial.left == 0 => self.record_result(trial, false),
                None => self.trial = Some(trial),
            }
        }
        None
    }

    /// The next reduced history to test, as its record indices and cut-off time; `None` when
    /// minimisation is over.
    fn propose(&mut self, history: &History) -> Option<(Vec<u32>, u64)> {
        while self.bounds.0 + 1 < self.bounds.1 {
            let middle = self.middle();
            let cut = self.returns[middle - 1];
            let is_called = |index: &u32| history.records[*index as usize].call < cut;
            let kept: Vec<u32> = self.kept.iter().copied().filter(is_called).collect();
            if self.respects_time() {
                return Some((kept, cut));
            }
            // In models without real time, a read may see a write that is called later, so the prefix
            // is valid only if it drops no such write.
            if self.is_sound(history, &kept) {
                return Some((kept, u64::MAX));
            }
            self.bounds.0 = middle;
        }
        loop {
            while let Some(chunk) = self.chunks.next_in_pass(self.units.len()) {
                self.proposed = chunk.clone();
                let mut dropped = self.units[chunk].concat();
                compact_sort::numbers(&mut dropped);
                let is_gone = |index: &u32| dropped.binary_search(index).is_ok();
                let kept: Vec<u32> =
                    self.kept.iter().copied().filter(|index| !is_gone(index)).collect();
                if kept.len() < self.kept.len() && !kept.is_empty() && self.is_sound(history, &kept)
                {
                    return Some((kept, self.cut));
                }
                // A rejected candidate still cost a pass over the records, so it counts against the
                // step limit.
                self.used += self.kept.len() as u64;
                if self.used >= ALL_STEPS {
                    return None;
                }
            }
            self.chunks.halve(self.units.len());
            if self.phase == Phase::Coarse
                && self.chunks.size() <= self.units.len() / COARSE_SHARES / 2
            {
                (self.phase, self.units, self.chunks) =
                    (Phase::Returns, Vec::new(), Chunks::forward(0));
                self.start_cutting(history);
                return self.propose(history);
            }
            if self.chunks.size() == 0 {
                let singles = || self.kept.iter().rev().map(|index| vec![*index]).collect();
                (self.phase, self.units) = match self.phase {
                    Phase::Coarse | Phase::Returns => {
                        (Phase::Keys, self.groups(|step| (step.key, 0)))
                    }
                    Phase::Keys => {
                        (Phase::Values, self.groups(|step| (step.key, number(step.effect))))
                    }
                    Phase::Values => (Phase::Operations, singles()),
                    Phase::Operations => (Phase::OperationsAgain, singles()),
                    Phase::OperationsAgain => return None,
                };
                self.chunks = Chunks::forward(self.units.len().div_ceil(2).max(1));
            }
        }
    }

    fn record_result(&mut self, trial: Trial<O>, is_violated: bool) {
        if self.bounds.0 + 1 < self.bounds.1 {
            let middle = self.middle();
            if is_violated {
                self.bounds.1 = middle;
                self.kept = trial.kept;
                self.cut = trial.cut;
            } else {
                self.stride = self.stride.saturating_mul(8);
                self.bounds.0 = middle;
            }
            return;
        }
        if is_violated {
            self.units.drain(self.proposed.clone());
            self.chunks.removed();
            self.kept = trial.kept;
        }
    }

    /// Groups the remaining records by the value of `of` for their first step.
    fn groups(&self, of: impl Fn(&KeyEffect) -> (u32, u32)) -> Vec<Vec<u32>> {
        let mut groups = std::collections::BTreeMap::<_, Vec<u32>>::new();
        for index in &self.kept {
            if let Some(step) = self.ops[*index as usize].as_ref().and_then(|op| op.steps.first()) {
                groups.entry(of(step)).or_default().push(*index);
            }
        }
        groups.into_values().collect()
    }

    /// True if no operation in `kept` may depend on a write that would be removed.
    fn is_sound(&self, history: &History, kept: &[u32]) -> bool {
        let mut is_kept = vec![false; self.ops.len()];
        kept.iter().for_each(|index| is_kept[*index as usize] = true);
        let op = |index: &u32| self.ops[*index as usize].as_ref();
        let dropped = self.kept.iter().filter(|index| !is_kept[**index as usize]).filter_map(op);
        let dropped = RemovedWrites::new(dropped.filter(|op| op.mutates()));
        !kept
            .iter()
            .filter_map(op)
            .any(|left| dropped.may_affect(left, history.contents.is_empty()))
    }

    /// Ends the minimisation, and explains the smallest violation found so far.
    pub fn finish(&mut self, history: &History) -> Violation {
        let mut violation = std::mem::take(&mut self.violation);
        let mut culprits = self.kept.clone();
        compact_sort::by_number(&mut culprits, |index| history.records[*index as usize].call);
        let last = culprits.iter().filter_map(|index| history.records[*index as usize].returned);
        violation.at = last.filter(|returned| *returned <= self.cut).max().unwrap_or_default();
        let part = subhistory(history, &culprits, self.cut);
        let all: Vec<u32> = (0..culprits.len() as u32).collect();
        let viewer = violation.longest.viewer;
        // If too many culprits remain to list, the explanation names only the last one to return.
        let last = (0..).zip(&part.records).filter(|(_, record)| record.returned.is_some());
        let last = last.max_by_key(|(_, record)| record.returned).map(|(index, _)| index);
        violation.explanation = match last.filter(|_| all.len() > BLAMED_MAX) {
            Some(last) => sentences::many_culprits(&part, last),
            None => sentences::sentence(&part, self.model, &all, viewer),
        };
        violation.culprits = culprits;
        violation
    }
}

/// The history of only the `kept` records. Operations that return after `cut` become pending.
fn subhistory(history: &History, kept: &[u32], cut: u64) -> History {
    let records = kept.iter().map(|index| {
        let mut record = history.records[*index as usize].clone();
        if record.returned.is_some_and(|returned| returned > cut) {
            record.returned = None;
            record.answer = Answer::Unknown;
        }
        record
    });
    History { records: records.collect(), ..history.without_records() }
}

/// The id of the value or item that an effect reads or writes; 0 if it has none.
fn number(effect: Effect) -> u32 {
    match effect {
        Effect::Read(number)
        | Effect::Write(number)
        | Effect::Cas(number, _)
        | Effect::FailedCas(number) => number,
        Effect::MaybeCas(_, number) | Effect::AppendText(number) | Effect::Add(number) => number,
        Effect::Remove(number)
        | Effect::Has(number)
        | Effect::Lacks(number)
        | Effect::Push(number) => number,
        Effect::Pop(number) => number,
        _ => 0,
    }
}

/// A summary of the writes that a reduced history would drop.
struct RemovedWrites {
    /// For each key, a bit set of the kinds of removed write, such as `VALUE` or `QUEUE`.
    kinds: BTreeMap<u32, u8>,
    /// The sorted (key, value) pairs of the removed writes, separately for registers, sets and queues.
    numbers: [Vec<(u64, u32)>; 3],
}

/// The kind of effect that reads or writes a register's value. Kinds serve as bit positions and array
/// indices.
const VALUE: u8 = 0;
const SET: u8 = 1;
const QUEUE: u8 = 2;
const OTHER: u8 = 3;
const INDETERMINATE: u8 = 4;

fn kind_of(effect: Effect) -> u8 {
    match effect {
        Effect::Read(_) | Effect::Write(_) | Effect::Cas(..) | Effect::MaybeCas(..) => VALUE,
        Effect::Has(_) | Effect::Lacks(_) | Effect::Add(_) | Effect::Remove(_) => SET,
        Effect::Push(_) | Effect::Pop(_) => QUEUE,
        _ => OTHER,
    }
}

impl RemovedWrites {
    fn new<'a>(ops: impl Iterator<Item = &'a Op>) -> Self {
        let mut dropped =
            RemovedWrites { kinds: BTreeMap::new(), numbers: [const { Vec::new() }; 3] };
        for op in ops {
            for step in op.steps.iter().filter(|step| step.effect.mutates()) {
                let kind =
                    if op.outcome == Outcome::Done { kind_of(step.effect) } else { INDETERMINATE };
                *dropped.kinds.entry(step.key).or_default() |= 1 << kind;
                let number = match step.effect {
                    Effect::Cas(_, value) => value,
                    effect => number(effect),
                };
                if let Some(numbers) = dropped.numbers.get_mut(usize::from(kind)) {
                    numbers.push((pair(step.key, number), 0));
                }
            }
        }
        dropped.numbers.iter_mut().for_each(|numbers| compact_sort::sort(numbers));
        dropped
    }

    /// True if the remaining operation `left` may depend on one of the removed writes.
    fn may_affect(&self, left: &Op, begins_empty: bool) -> bool {
        left.steps.iter().any(|step| {
            let Some(kinds) = self.kinds.get(&step.key) else { return false };
            if left.outcome != Outcome::Done || kinds & 1 << INDETERMINATE != 0 {
                return true;
            }
            // Removing items from the history cannot invalidate a dequeue that found the queue empty,
            // or one that never returned.
            let needs_no_item =
                step.effect == Effect::PopNone || step.effect == Effect::PopAny && !left.required;
            let kind = match step.effect {
                _ if needs_no_item && begins_empty => return *kinds != 1 << QUEUE,
                // These writes return no result, so removing earlier writes cannot make them illegal.
                Effect::Write(_) | Effect::MaybeCas(..) | Effect::AppendText(_) => return false,
                effect => kind_of(effect),
            };
            // Operations on the same value or item must be removed together. For other kinds of effect,
            // assume a dependency.
            let Some(numbers) = self.numbers.get(usize::from(kind)) else { return true };
            let key_value = (pair(step.key, number(step.effect)), 0);
            kinds & !(1 << kind) != 0 || numbers.binary_search(&key_value).is_ok()
        })
    }
}
