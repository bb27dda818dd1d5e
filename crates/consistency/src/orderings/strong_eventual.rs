//! Decides strong eventual consistency: replicas that received the same updates are in the same state.
//!
//! Source: Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types" (2011). A
//! history does not record deliveries, so we ask whether suitable ones exist, as in Burckhardt,
//! "Principles of eventual consistency" (2014):
//!
//! - Each operation takes effect between its call and its return, and sees some subset of the earlier
//!   updates.
//! - One total order of all updates, the *arbitration*, explains every result when restricted to that
//!   subset.
//! - After the last update, the final reads agree. The `eventual` module checks this part.
//!
//! Cost: polynomial for plain values. Lists and appended strings may have exponentially many
//! derivations, so the check gives up after a fixed number of steps.
//!
//! Updates are applied as early as possible and reads as late as possible, because more visible updates
//! can only explain more. One write explains a plain value and constrains nothing. A list or appended
//! string fixes the order of its updates, and the arbitration is a topological order of these
//! constraints. Multi-step transactions are outside the model's definition, and are not checked.

use std::collections::BTreeMap;

use stdx::compact_sort;
use stdx::delta_debugging::Chunks;

use crate::history::compile::{Compiled, Op, PENDING};
use crate::history::specification::{Effect, Outcome};

/// The result of checking strong eventual consistency.
pub(crate) enum Arbitration {
    /// The model holds; these are the record indices of all updates, in an order that explains every result.
    Holds(Vec<u32>),
    /// No order of updates explains the results of all these records.
    Violated(Vec<u32>),
    GaveUp(&'static str),
    NotApplicable(&'static str),
}

/// The maximum number of update sequences that are collected as explanations of one read.
const DERIVATIONS_MAX: usize = 16;
/// The maximum number of combinations of derivations that are tested for a common order.
const TRIES_MAX: u32 = 4096;
const STEPS_MAX: u64 = 10_000_000;

/// A reading operation, and the alternative sequences of updates that could have produced its result.
type Derivations = (u32, Vec<Vec<u32>>);

struct Arbiter<'a> {
    compiled: &'a Compiled,
    /// For each key, whether any operation appends to its string value.
    has_appends: Vec<bool>,
    /// For each key and value, the first update that wrote the value; `None` for the initial value.
    known: BTreeMap<(u32, u32), Option<u32>>,
    /// For each key and expected value, the compare-and-set operations with unknown outcome, and their
    /// new values.
    pending_cas: BTreeMap<(u32, u32), Vec<(u32, u32)>>,
    /// For each key and item (or lock holder), the operations that added the item (or acquired the lock).
    items: BTreeMap<(u32, u32), Vec<u32>>,
    /// For each key, the updates applied so far.
    updates: Vec<Vec<u32>>,
    pairs: Vec<(u32, u32)>,
    derivations: Vec<Derivations>,
    /// True if some read may have explanations that were not collected, so that a failure proves nothing.
    is_partial: bool,
    steps: u64,
}

/// Checks strong eventual consistency, and gives up after roughly `steps` steps.
pub(crate) fn check(compiled: &Compiled, steps: u64) -> Arbitration {
    let is_single = |op: &Op| op.steps.len() == 1 && op.outcome != Outcome::Refused;
    let is_transfer = |op: &Op| matches!(op.steps[0].effect, Effect::Pay(_) | Effect::Receive(_));
    if !compiled.ops.iter().all(|op| is_single(op) && !is_transfer(op)) {
        return Arbitration::NotApplicable(
            "this model speaks of single updates, and the history has transactions of several steps",
        );
    }
    let keys = compiled.start.len();
    let mut arbiter = Arbiter {
        compiled,
        has_appends: vec![false; keys],
        known: BTreeMap::new(),
        pending_cas: BTreeMap::new(),
        items: BTreeMap::new(),
        updates: vec![Vec::new(); keys],
        pairs: Vec::new(),
        derivations: Vec::new(),
        is_partial: false,
        steps: steps.min(STEPS_MAX),
    };
    for op in &compiled.ops {
        let step = op.steps[0];
        arbiter.has_appends[step.key as usize] |= matches!(step.effect, Effect::AppendText(_));
    }
    for (key, value) in (0..).zip(&compiled.start) {
        arbiter.known.insert((key, *value), None);
    }
    if let Err(stuck) = arbiter.place_all() {
        return Arbitration::Violated(vec![compiled.ops[stuck as usize].record]);
    }
    if arbiter.steps == 0 {
        return Arbitration::GaveUp("too many updates may explain a value that grew");
    }
    arbiter.arbitrate(steps)
}

impl Arbiter<'_> {
    /// Applies all operations in an order that real time allows. The error is the index of an operation
    /// whose result no earlier update explains.
    fn place_all(&mut self) -> Result<(), u32> {
        let ops = &self.compiled.ops;
        let has_result = |op: &Op| op.returned != PENDING && op.steps[0].effect.observes();
        let mut waiting: Vec<u32> = Vec::new();
        let mut next = 0;
        loop {
            let first = waiting.iter().copied().min_by_key(|op| ops[*op as usize].returned);
            let limit = first.map_or(PENDING, |op| ops[op as usize].returned);
            if let Some(op) = ops.get(next)
                && (op.call <= limit || waiting.is_empty())
            {
                waiting.push(next as u32);
                next += 1;
                // An update without a result to explain can be applied as soon as it is called.
                if op.mutates() && !has_result(op) {
                    waiting.pop();
                    self.apply_update(next as u32 - 1);
                }
                continue;
            }
            let Some(first) = first else { return Ok(()) };
            let before = waiting.len();
            waiting.retain(|index| {
                let op = &ops[*index as usize];
                let happens = op.mutates() && self.is_explained(*index);
                if happens {
                    self.apply_update(*index);
                }
                !happens
            });
            if waiting.len() < before {
                continue;
            }
            if has_result(&ops[first as usize]) && !self.is_explained(first) {
                return Err(first);
            }
            waiting.retain(|index| *index != first);
        }
    }

    /// Makes the update at `index` visible to later operations.
    fn apply_update(&mut self, index: u32) {
        let step = self.compiled.ops[index as usize].steps[0];
        let key = step.key;
        self.updates[key as usize].push(index);
        match step.effect {
            Effect::Write(value) | Effect::Cas(_, value) => self.add_value(key, value, index),
            Effect::MaybeCas(expected, value) => {
                self.pending_cas.entry((key, expected)).or_default().push((index, value));
                if let Some(from) = self.known.get(&(key, expected)).copied() {
                    self.apply_pending_cas(key, value, index, from);
                }
            }
            Effect::Push(item)
            | Effect::Add(item)
            | Effect::Acquire(item)
            | Effect::MaybeAcquire(item) => {
                self.items.entry((key, item)).or_default().push(index);
            }
            _ => {}
        }
    }

    /// Lets a compare-and-set with unknown outcome produce `value`, ordered after the update `from`
    /// that wrote its expected value.
    fn apply_pending_cas(&mut self, key: u32, value: u32, index: u32, from: Option<u32>) {
        if !self.known.contains_key(&(key, value)) {
            self.pairs.extend(from.map(|from| (from, index)));
            self.add_value(key, value, index);
        }
    }

    fn add_value(&mut self, key: u32, value: u32, index: u32) {
        if self.known.contains_key(&(key, value)) {
            return;
        }
        self.known.insert((key, value), Some(index));
        for (later, next) in self.pending_cas.get(&(key, value)).cloned().unwrap_or_default() {
            self.apply_pending_cas(key, next, later, Some(index));
        }
    }

    /// True if the updates applied so far can explain the operation's result. Also records the order of
    /// updates that this result requires.
    fn is_explained(&mut self, index: u32) -> bool {
        let op = &self.compiled.ops[index as usize];
        let step = op.steps[0];
        let key = step.key;
        let spec = &self.compiled.spec;
        let has = |item: u32| self.items.contains_key(&(key, item));
        match step.effect {
            Effect::Read(value) | Effect::Cas(value, _) => {
                if !self.has_appends[key as usize] {
                    return self.known.contains_key(&(key, value));
                }
                let mut derivations = Vec::new();
                let text = spec.texts.text(value).clone();
                self.derive_text(key, &text, &mut Vec::new(), &mut derivations);
                self.add_derivations(index, derivations)
            }
            Effect::ReadSiblings(values) => {
                let mut values = spec.sequences.items(values).iter();
                values.all(|value| self.known.contains_key(&(key, *value)))
            }
            Effect::FailedCas(value) => {
                let mut others = self.known.range((key, 0)..=(key, u32::MAX));
                others.any(|((_, other), _)| *other != value)
                    || self.updates[key as usize].iter().any(|update| {
                        let effect = self.compiled.ops[*update as usize].steps[0].effect;
                        matches!(effect, Effect::AppendText(text) if text != 0)
                    })
            }
            Effect::Items(list) if spec.seen_lists.is_some() => {
                let mut derivations = Vec::new();
                let items = spec.sequences.items(list);
                self.derive_list(key, items, &mut Vec::new(), &mut derivations);
                self.add_derivations(index, derivations)
            }
            Effect::Items(list) => spec.sequences.items(list).iter().all(|item| has(*item)),
            Effect::Has(item) | Effect::Pop(item) | Effect::Release(item) => has(item),
            Effect::AcquireRefused(holder) => {
                let mut all = self.items.range((key, 0)..=(key, u32::MAX));
                all.any(|((_, other), _)| *other != holder)
            }
            _ => true,
        }
    }

    /// Records the update sequences that could explain a read, and returns false if there is none. A
    /// sequence of one update constrains no order, so then nothing is recorded.
    fn add_derivations(&mut self, index: u32, derivations: Vec<Vec<u32>>) -> bool {
        if derivations.is_empty() {
            // If the step limit cut the search short, an explanation may still exist.
            return self.steps == 0;
        }
        if derivations.iter().all(|derivation| derivation.len() > 1) {
            // An update is applied as early as possible, so later updates might explain its result too.
            self.is_partial |= self.compiled.ops[index as usize].mutates();
            self.derivations.push((index, derivations));
        }
        true
    }

    /// Spends one step. Returns false once the steps are used up or enough derivations are collected.
    fn take_step(&mut self, derivations: &[Vec<u32>]) -> bool {
        self.steps = self.steps.saturating_sub(1);
        self.is_partial |= derivations.len() == DERIVATIONS_MAX;
        self.steps > 0 && derivations.len() < DERIVATIONS_MAX
    }

    /// Collects the sequences of writes and appends that produce `text`, working backwards from its
    /// end. `last` holds the updates chosen so far, latest first.
    fn derive_text(
        &mut self,
        key: u32,
        text: &str,
        last: &mut Vec<u32>,
        derivations: &mut Vec<Vec<u32>>,
    ) {
        let start = self.compiled.start[key as usize];
        if **self.compiled.spec.texts.text(start) == *text {
            derivations.push(last.iter().rev().copied().collect());
        }
        for at in 0..self.updates[key as usize].len() {
            if !self.take_step(derivations) {
                return;
            }
            let update = self.updates[key as usize][at];
            let texts = &self.compiled.spec.texts;
            let is = |number: u32| **texts.text(number) == *text;
            let before = match self.compiled.ops[update as usize].steps[0].effect {
                _ if last.contains(&update) => continue,
                Effect::Write(value) | Effect::Cas(_, value) if is(value) => {
                    derivations
                        .push([update].into_iter().chain(last.iter().rev().copied()).collect());
                    continue;
                }
                Effect::MaybeCas(expected, value) if is(value) => &**texts.text(expected),
                Effect::AppendText(end) => match text.strip_suffix(&**texts.text(end)) {
                    Some(before) => before,
                    None => continue,
                },
                _ => continue,
            };
            last.push(update);
            self.derive_text(key, before, last, derivations);
            last.pop();
        }
    }

    /// Collects the sequences of appends that produce `list`, working backwards from its last item.
    fn derive_list(
        &mut self,
        key: u32,
        list: &[u32],
        last: &mut Vec<u32>,
        derivations: &mut Vec<Vec<u32>>,
    ) {
        let Some((item, before)) = list.split_last() else {
            return derivations.push(last.iter().rev().copied().collect());
        };
        for update in self.items.get(&(key, *item)).cloned().unwrap_or_default() {
            if !self.take_step(derivations) {
                return;
            }
            if !last.contains(&update) {
                last.push(update);
                self.derive_list(key, before, last, derivations);
                last.pop();
            }
        }
    }

    /// Searches for one total order of the updates that explains all reads.
    fn arbitrate(&self, steps: u64) -> Arbitration {
        let record = |index: &u32| self.compiled.ops[*index as usize].record;
        let all: Vec<&Derivations> = self.derivations.iter().collect();
        let pairs: usize = all.iter().map(|(_, derivations)| derivations[0].len()).sum();
        let cost = (1 + pairs + self.compiled.ops.len()) as u64;
        let mut tries = (steps / cost).min(TRIES_MAX.into()) as u32;
        if let Some(order) = self.order(&all, &mut tries) {
            return Arbitration::Holds(order.iter().map(record).collect());
        }
        if tries == 0 || self.is_partial {
            return Arbitration::GaveUp("what was read may have come about in too many ways");
        }
        // Shrink the set of conflicting reads: drop reads while the remaining ones still allow no order.
        let mut culprits = all;
        let mut chunks = Chunks::forward(culprits.len().div_ceil(2));
        while tries > 0
            && let Some(chunk) = chunks.next(culprits.len())
        {
            let rest = [&culprits[..chunk.start], &culprits[chunk.end..]].concat();
            if self.order(&rest, &mut tries).is_none() && tries > 0 {
                culprits = rest;
                chunks.removed();
            }
        }
        Arbitration::Violated(culprits.iter().map(|(reader, _)| record(reader)).collect())
    }

    /// An order of all updates that explains these reads. `None` if there is none, or if `tries` runs out.
    fn order(&self, readers: &[&Derivations], tries: &mut u32) -> Option<Vec<u32>> {
        let mut choice = vec![0; readers.len()];
        while *tries > 0 {
            *tries -= 1;
            let mut pairs = self.pairs.clone();
            for ((_, derivations), choice) in readers.iter().zip(&choice) {
                pairs.extend(derivations[*choice].windows(2).map(|pair| (pair[0], pair[1])));
            }
            if let Some(order) = self.topological_order(pairs) {
                return Some(order);
            }
            let mut digits = choice.iter_mut().zip(readers);
            loop {
                let (digit, (_, derivations)) = digits.next()?;
                *digit += 1;
                if *digit < derivations.len() {
                    break;
                }
                *digit = 0;
            }
        }
        None
    }

    /// Sorts the updates so that each pair's first precedes its second; `None` if the pairs form a cycle.
    fn topological_order(&self, mut pairs: Vec<(u32, u32)>) -> Option<Vec<u32>> {
        compact_sort::pairs(&mut pairs);
        pairs.dedup();
        let mut before = vec![0_u32; self.compiled.ops.len()];
        pairs.iter().for_each(|(_, second)| before[*second as usize] += 1);
        let mut updates = self.updates.concat();
        compact_sort::numbers(&mut updates);
        updates.reverse();
        updates.retain(|update| before[*update as usize] == 0);
        let mut order = Vec::new();
        while let Some(update) = updates.pop() {
            order.push(update);
            let from = pairs.partition_point(|(first, _)| *first < update);
            for (_, second) in pairs[from..].iter().take_while(|(first, _)| *first == update) {
                before[*second as usize] -= 1;
                if before[*second as usize] == 0 {
                    updates.push(*second);
                }
            }
        }
        (order.len() == self.updates.iter().map(Vec::len).sum::<usize>()).then_some(order)
    }
}
