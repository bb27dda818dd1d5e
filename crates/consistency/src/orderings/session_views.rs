//! Decides causal consistency, PRAM and the four session guarantees, by building one search problem per
//! session.
//!
//! Sources: Ahamad et al., "Causal memory" (1995); Lipton and Sandberg, "PRAM" (1988); Terry et al.,
//! "Session guarantees for weakly consistent replicated data" (1994); for objects other than registers,
//! Perrin et al., "Causal consistency: beyond memory" (2016). Cost: one backtracking search per
//! session, exponential in the worst case.
//!
//! A session's *view* is a legal order of its own operations and everyone's writes; other sessions'
//! results are not checked in it. Each model requires the view to respect different pairs of
//! operations. Causal order depends on which write each read saw. If several writes qualify, the
//! searches are repeated for every choice until one succeeds.

use std::collections::BTreeMap;

use stdx::compact_sort;

use crate::history::compile::{Compiled, Op, PENDING};
use crate::history::specification::{Effect, KeyEffect, Outcome};
use crate::model::Model;
use crate::search::backtracking::Problem;
use crate::search::relation::{self, Pairs, ReadSource, Relation};

/// An assignment of writers to reads: for each value read, an index into its list of possible writers.
pub(crate) type Choice = Vec<u32>;

/// The possible writers of each value read; empty if the model does not depend on them.
///
/// # Errors
/// The writers cannot be determined from the history.
pub(crate) fn sources(compiled: &Compiled, model: Model) -> Result<Vec<ReadSource>, &'static str> {
    if !has_sources(model) {
        return Ok(Vec::new());
    }
    relation::sources(&compiled.ops, &compiled.spec, &compiled.start)
}

/// An upper bound on the steps that [`sources`] takes for `count` operations, where every read may
/// match every write.
pub(crate) fn sources_cost(count: u64, model: Model) -> u64 {
    const ENTRIES_PER_STEP: u64 = 16;
    let entries = (count * count / 4).min(relation::SOURCES_MAX as u64);
    if has_sources(model) { entries / ENTRIES_PER_STEP } else { 0 }
}

fn has_sources(model: Model) -> bool {
    matches!(model, Model::Causal | Model::WritesFollowReads)
}

/// The sessions that need checking, because they received a result that depends on the state.
pub(crate) fn viewers(compiled: &Compiled) -> Vec<u32> {
    let mut viewers: Vec<u32> = compiled
        .ops
        .iter()
        .filter(|op| op.observes() && op.required)
        .map(|op| op.process)
        .collect();
    compact_sort::numbers(&mut viewers);
    viewers.dedup();
    viewers
}

/// Builds the search problem for the session `viewer`: its own operations and all writes, constrained
/// as the model requires.
pub(crate) fn view(
    compiled: &Compiled,
    model: Model,
    viewer: u32,
    sources: &[ReadSource],
    choice: &Choice,
) -> Problem {
    let mut all = compiled.ops.clone();
    let chosen: Pairs = sources
        .iter()
        .zip(choice)
        .filter_map(|(source, choice)| {
            let writer = source.writers.get(*choice as usize).copied().flatten()?;
            Some((writer, source.reader))
        })
        .collect();
    for (writer, _) in &chosen {
        all[*writer as usize].required = true;
    }
    // In a long history, other sessions' reads are kept as no-ops. They carry causal order, which
    // avoids a costly transitive closure.
    let is_long = all.len() > relation::SATURATE_MAX;
    let mut kept = Vec::new();
    let mut ops = Vec::new();
    for (index, op) in (0..).zip(&all) {
        let seen = if op.process == viewer { Some(op.clone()) } else { seen_by_others(op) };
        let is_cause = is_long && model == Model::Causal && op.returned != PENDING;
        if let Some(op) = seen.or_else(|| is_cause.then(|| Op::barrier(op.call))) {
            kept.push(index);
            ops.push(op);
        }
    }
    let mut indices = vec![None; all.len()];
    (0..).zip(&kept).for_each(|(index, op)| indices[*op as usize] = Some(index));
    let own = |op: &Op| op.process == viewer;
    let pairs = match model {
        Model::Causal => {
            let mut causal = relation::session_order(&all);
            causal.extend(chosen);
            if is_long {
                let among = |(first, second): &(u32, u32)| {
                    Some((indices[*first as usize]?, indices[*second as usize]?))
                };
                causal.iter().filter_map(among).collect()
            } else {
                let mut relation = Relation::new(all.len(), &causal);
                relation.close();
                relation.transitive_reduction(&kept)
            }
        }
        Model::ReadYourWrites => {
            let mut fence = Fence::default();
            let mut pairs = Vec::new();
            for index in 0..ops.len() as u32 {
                let op = &ops[index as usize];
                let (is_own, mutates, is_open) = (own(op), op.mutates(), op.returned == PENDING);
                if is_own && op.observes() {
                    fence.before(index, &mut ops, &mut pairs);
                }
                if is_own && mutates && !is_open {
                    fence.add(index);
                }
            }
            pairs
        }
        Model::MonotonicReads => relation::chains(&ops, |op| own(op) && op.observes()),
        Model::MonotonicWrites => relation::chains(&ops, Op::mutates),
        Model::WritesFollowReads => {
            let mut sources: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
            for (writer, reader) in &chosen {
                sources.entry(*reader).or_default().push(*writer);
            }
            let mut fences: BTreeMap<u32, Fence> = BTreeMap::new();
            let (mut pairs, mut late) = (Vec::new(), Vec::new());
            for (index, op) in (0..).zip(&all) {
                let fence = fences.entry(op.process).or_default();
                if let Some(index) = indices[index as usize].filter(|_| op.mutates()) {
                    fence.before(index, &mut ops, &mut pairs);
                }
                let found = sources.get(&index).filter(|_| op.returned != PENDING);
                for writer in found.into_iter().flatten() {
                    let is_later = all[*writer as usize].process == op.process && *writer > index;
                    if !is_later {
                        indices[*writer as usize].into_iter().for_each(|writer| fence.add(writer));
                        continue;
                    }
                    // The session read a value that it writes only later, so that write must precede
                    // the session's writes in between.
                    late.push(*writer);
                    let is_between = |later: &u32| {
                        let later = &all[*later as usize];
                        later.process == op.process && later.mutates()
                    };
                    let among =
                        |later| Some((indices[*writer as usize]?, indices[later as usize]?));
                    pairs.extend((index + 1..*writer).filter(is_between).filter_map(among));
                }
                if late.contains(&index) {
                    indices[index as usize].into_iter().for_each(|writer| fence.add(writer));
                }
            }
            pairs
        }
        _ => relation::session_order(&ops),
    };
    let before = relation::saturate(&ops, &compiled.spec, &compiled.start, pairs);
    Problem { ops, before, real_time: false, write_sets: Vec::new(), start: compiled.start.clone() }
}

/// Orders a growing set of operations before later ones. It inserts no-op barriers to avoid a quadratic
/// number of constraints.
#[derive(Default)]
struct Fence {
    /// The operations added since the last barrier.
    new: Vec<u32>,
    last: Option<u32>,
}

impl Fence {
    fn add(&mut self, index: u32) {
        self.new.push(index);
    }

    /// Orders all operations added so far before the operation at `index`.
    fn before(&mut self, index: u32, ops: &mut Vec<Op>, pairs: &mut Pairs) {
        if self.new.len() + usize::from(self.last.is_some()) > 1 {
            let between = ops.len() as u32;
            ops.push(Op::barrier(ops[index as usize].call));
            pairs.extend(self.new.drain(..).chain(self.last).map(|first| (first, between)));
            self.last = Some(between);
        } else if let Some(only) = self.new.pop() {
            self.last = Some(only);
        }
        pairs.extend(self.last.filter(|first| *first != index).map(|first| (first, index)));
    }
}

/// An operation as other sessions see it: only its writes, without results to check. `None` if it is
/// read-only.
fn seen_by_others(op: &Op) -> Option<Op> {
    if !op.mutates() {
        return None;
    }
    let mut op = op.clone();
    op.steps = op.steps.iter().filter_map(without_result).collect();
    if op.steps.iter().any(|step| matches!(step.effect, Effect::Pay(_))) {
        op.outcome = Outcome::Unknown;
    }
    (!op.steps.is_empty()).then_some(op)
}

fn without_result(step: &KeyEffect) -> Option<KeyEffect> {
    let effect = match step.effect {
        effect if !effect.mutates() => return None,
        Effect::Cas(_, value) => Effect::Write(value),
        Effect::Pop(_) => Effect::PopAny,
        Effect::Acquire(holder) => Effect::MaybeAcquire(holder),
        Effect::Release(holder) => Effect::MaybeRelease(holder),
        effect => effect,
    };
    Some(KeyEffect { key: step.key, effect })
}

/// The part common to all assignments of writers to reads: a read with several possible writers is
/// assigned none.
pub(crate) fn common_choice(sources: &[ReadSource]) -> Choice {
    sources.iter().map(|source| if source.writers.len() == 1 { 0 } else { u32::MAX }).collect()
}

/// The next assignment of writers to reads, counting like an odometer; `None` after the last.
pub(crate) fn next_choice(sources: &[ReadSource], choice: &Choice) -> Option<Choice> {
    let mut next = choice.clone();
    for (digit, source) in next.iter_mut().zip(sources) {
        *digit += 1;
        if (*digit as usize) < source.writers.len() {
            return Some(next);
        }
        *digit = 0;
    }
    None
}
