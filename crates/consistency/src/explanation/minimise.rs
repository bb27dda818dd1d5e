//! From "there is no order" to the few operations that show it.
//!
//! Method: leave operations out for as long as the rest still cannot be ordered (delta debugging,
//! Zeller 2002): whole keys, then all that one value is about, then single operations. A write may
//! only go when nothing is left that may have found it, since otherwise the rest would fail for
//! another reason than the whole. The history is first cut after the first return at which it fails; a long
//! one is halved by its values before that. All of it
//! within a bound of steps; where that is reached, what is left is still a violation.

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

/// Steps for one attempt to leave something out, and for all of them.
const TRIAL_STEPS: u64 = 500_000;
const ALL_STEPS: u64 = 5_000_000;

/// More operations than this say together why there is no order, and none alone.
const BLAMED_MAX: usize = 100;

/// A resumable check that tells the minimiser whether a reduced history still violates the model.
pub(crate) trait Oracle {
    fn start(history: History, object: Object, model: Model, limits: Limits) -> Self;

    /// Continues the check and subtracts its work from `steps`. Returns `None` if the steps run out first.
    fn decide(&mut self, steps: &mut u64) -> Option<Verdict>;
}

/// Makes a violation smaller, in slices.
pub(crate) struct Minimiser<O> {
    object: Object,
    model: Model,
    limits: Limits,
    violation: Violation,
    /// The records that are left.
    kept: Vec<u32>,
    /// The effects of the records, to see which depends on which; by record.
    ops: Vec<Option<Op>>,
    /// The last event that is left, and the returns between which it is sought.
    cut: u64,
    returns: Vec<u64>,
    /// Of `returns`: it is not violated up to the first, and is up to the second.
    bounds: (usize, usize),
    /// The most returns by which the next cut lies above the first bound.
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

/// The units that are being left out.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Large shares of the values of a long history. Each success makes all later attempts cheaper.
    Coarse,
    Returns,
    Keys,
    Values,
    Operations,
    OperationsAgain,
}

/// The coarse phase ends when no share of this size can be left out.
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
            // Later values go first, so that an early violation stays.
            minimiser.units.reverse();
            minimiser.chunks = Chunks::forward(minimiser.units.len().div_ceil(2));
        }
        minimiser
    }

    /// Starts the search for the first return at which the kept records fail.
    fn start_cutting(&mut self, history: &History) {
        let returned = |index: &u32| history.records[*index as usize].returned;
        self.returns = self.kept.iter().filter_map(returned).filter(|at| *at <= self.cut).collect();
        self.returns.sort_unstable();
        self.bounds = (0, self.returns.len());
        if self.respects_time() && self.kept.len() > SHORT_MAX {
            // The longest order explains every return before the first that it lacks, and seldom fewer than
            // any other order.
            let mut ordered = self.violation.longest.records.clone();
            compact_sort::numbers(&mut ordered);
            let lacking = self.kept.iter().filter(|index| ordered.binary_search(index).is_err());
            let first = lacking.filter_map(returned).min().unwrap_or(0);
            (self.bounds.0, self.stride) = (self.returns.partition_point(|at| *at < first), 1);
        }
    }

    /// The number of returns in the next attempt to cut.
    fn middle(&self) -> usize {
        self.bounds.0 + self.stride.min((self.bounds.1 - self.bounds.0) / 2)
    }

    fn respects_time(&self) -> bool {
        matches!(self.model, Model::Linearizable | Model::StrictSerializable)
    }

    pub fn trials(&self) -> u64 {
        self.trials
    }

    /// Goes on; the explained violation when it is as small as it gets.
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

    /// The next history to try: the records to keep and the last event.
    fn propose(&mut self, history: &History) -> Option<(Vec<u32>, u64)> {
        while self.bounds.0 + 1 < self.bounds.1 {
            let middle = self.middle();
            let cut = self.returns[middle - 1];
            let is_called = |index: &u32| history.records[*index as usize].call < cut;
            let kept: Vec<u32> = self.kept.iter().copied().filter(is_called).collect();
            if self.respects_time() {
                return Some((kept, cut));
            }
            // Otherwise answers are whole, and something may be found before it is written.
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
                // A proposal that is not tried has still gone through all kept records.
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

    /// The kept records by something that their first steps have in common.
    fn groups(&self, of: impl Fn(&KeyEffect) -> (u32, u32)) -> Vec<Vec<u32>> {
        let mut groups = std::collections::BTreeMap::<_, Vec<u32>>::new();
        for index in &self.kept {
            if let Some(step) = self.ops[*index as usize].as_ref().and_then(|op| op.steps.first()) {
                groups.entry(of(step)).or_default().push(*index);
            }
        }
        groups.into_values().collect()
    }

    /// True if everything that is left out is of no consequence to what the rest found.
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

    /// The smallest violation found so far.
    pub fn finish(&mut self, history: &History) -> Violation {
        let mut violation = std::mem::take(&mut self.violation);
        let mut culprits = self.kept.clone();
        compact_sort::by_number(&mut culprits, |index| history.records[*index as usize].call);
        let last = culprits.iter().filter_map(|index| history.records[*index as usize].returned);
        violation.at = last.filter(|returned| *returned <= self.cut).max().unwrap_or_default();
        let part = subhistory(history, &culprits, self.cut);
        let all: Vec<u32> = (0..culprits.len() as u32).collect();
        let viewer = violation.longest.viewer;
        // A history that could not be made small blames none of them.
        let last = (0..).zip(&part.records).filter(|(_, record)| record.returned.is_some());
        let last = last.max_by_key(|(_, record)| record.returned).map(|(index, _)| index);
        violation.explanation = match last.filter(|_| all.len() > BLAMED_MAX) {
            Some(last) => sentences::many_culprits(&part, last).english(),
            None => sentences::sentence(&part, self.model, &all, viewer).english(),
        };
        violation.culprits = culprits;
        violation
    }
}

/// Some records of a history, as far as an event.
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

/// The value or item that an act is about.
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

/// Operations that change the state and are left out, by what they are about.
struct RemovedWrites {
    /// By key, the kinds of steps there.
    kinds: BTreeMap<u32, u8>,
    /// Key and value, or item, of the steps of each kind that has one.
    numbers: [Vec<(u64, u32)>; 3],
}

/// Kinds of steps: on a value, on a set, on a queue, others, and those of which nobody knows whether they
/// took effect.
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

    /// True if what an operation found, or left for others, may depend on one of them.
    fn may_affect(&self, left: &Op, begins_empty: bool) -> bool {
        left.steps.iter().any(|step| {
            let Some(kinds) = self.kinds.get(&step.key) else { return false };
            if left.outcome != Outcome::Done || kinds & 1 << INDETERMINATE != 0 {
                return true;
            }
            // A queue is still empty without items that came and went, and an open dequeue need not happen.
            let needs_no_item =
                step.effect == Effect::PopNone || step.effect == Effect::PopAny && !left.required;
            let kind = match step.effect {
                _ if needs_no_item && begins_empty => return *kinds != 1 << QUEUE,
                // Nothing that was there before matters to them.
                Effect::Write(_) | Effect::MaybeCas(..) | Effect::AppendText(_) => return false,
                effect => kind_of(effect),
            };
            // An item that is added and taken away again belongs together.
            let Some(numbers) = self.numbers.get(usize::from(kind)) else { return true };
            let key_value = (pair(step.key, number(step.effect)), 0);
            kinds & !(1 << kind) != 0 || numbers.binary_search(&key_value).is_ok()
        })
    }
}
