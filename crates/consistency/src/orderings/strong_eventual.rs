//! Strong eventual consistency (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated
//! data types", 2011): replicas that have received the same updates are in the same state. A history
//! does not say which updates a replica had received, so the question is whether they can have been
//! chosen, as in the axioms of Burckhardt, "Principles of eventual consistency" (2014):
//!
//! - each operation happens at a moment between its call and its return, and there sees some of the
//!   updates that happened before. So nothing is seen before its cause;
//! - one order of all updates, the arbitration, is everybody's: an answer is right after the updates
//!   that were seen, in that order. So who saw the same found the same;
//! - once no update is under way the last reads of all sessions agree (see `convergence`). A history
//!   ends, so that an update was never delivered to somebody is not to be seen in it.
//!
//! An update's answer says what it does wherever it is seen, as in the views of causality.
//!
//! Method: operations are put at their moments one after the other, an update as soon as what is
//! there explains its own answer, and a read as late as it may. As whatever was seen may be chosen,
//! more updates explain more, and none has to wait for its alternatives. To explain a value one
//! write is enough, so that nothing follows for the arbitration; a cas of which nobody knows the
//! outcome comes after what it found, and it makes a value known once, so that such pairs have no
//! circle. The items of a list, and texts that were appended, say in which order they were added:
//! the arbitration is an order of these pairs, and there is none where they form a cycle.
//! Where a value came about in several ways, all are tried, within a bound.
//!
//! Transactions of several steps are left out: they see one set of updates for all their keys, which
//! no published definition of this model speaks of.

use std::collections::BTreeMap;

use stdx::compact_sort;
use stdx::delta_debugging::Chunks;

use crate::history::compile::{Compiled, Op, PENDING};
use crate::history::specification::{Effect, Outcome};

/// The result.
pub(crate) enum Arbitration {
    /// The updates in an order that explains every answer.
    Holds(Vec<u32>),
    /// These records cannot be explained together.
    Violated(Vec<u32>),
    GaveUp(&'static str),
    NotApplicable(&'static str),
}

/// Ways to explain one answer that are looked for, combinations of them that are tried, and updates
/// that are looked at.
const DERIVATIONS_MAX: usize = 16;
const TRIES_MAX: u32 = 4096;
const STEPS_MAX: u64 = 10_000_000;

/// A reader and the ways to explain it: updates in the order that they must have.
type Derivations = (u32, Vec<Vec<u32>>);

struct Arbiter<'a> {
    compiled: &'a Compiled,
    /// By key, whether texts or lists grow there.
    has_appends: Vec<bool>,
    /// By key and value, the update that made it first; `None` for the beginning.
    known: BTreeMap<(u32, u32), Option<u32>>,
    /// By key and value, the unknown cas that expect it, with what they write.
    pending_cas: BTreeMap<(u32, u32), Vec<(u32, u32)>>,
    /// By key and item or holder, who added or took it.
    items: BTreeMap<(u32, u32), Vec<u32>>,
    /// By key, the updates that happened.
    updates: Vec<Vec<u32>>,
    pairs: Vec<(u32, u32)>,
    derivations: Vec<Derivations>,
    /// True if there may be more ways than were found.
    is_partial: bool,
    steps: u64,
}

/// Judges a history in about so many steps, or fewer.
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
    /// Puts every operation at its moment; one that nothing explains is the error.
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
                // Those that nothing holds up do not wait.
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

    /// An update happens.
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

    /// An unknown cas makes a value of what another made.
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

    /// True if what has happened explains what an operation was told. Notes what that says of the
    /// arbitration.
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

    /// Takes the ways to explain an operation; whether there is one. One update alone says nothing.
    fn add_derivations(&mut self, index: u32, derivations: Vec<Vec<u32>>) -> bool {
        if derivations.is_empty() {
            // The search stopped early, so there may still be one.
            return self.steps == 0;
        }
        if derivations.iter().all(|derivation| derivation.len() > 1) {
            // Later events may explain it in other ways.
            self.is_partial |= self.compiled.ops[index as usize].mutates();
            self.derivations.push((index, derivations));
        }
        true
    }

    /// True if another way is to be looked for; counts it.
    fn take_step(&mut self, derivations: &[Vec<u32>]) -> bool {
        self.steps = self.steps.saturating_sub(1);
        self.is_partial |= derivations.len() == DERIVATIONS_MAX;
        self.steps > 0 && derivations.len() < DERIVATIONS_MAX
    }

    /// The ways in which a text came about; `last` are the updates after it, the last first.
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

    /// The ways in which a list came about.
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

    /// Seeks the arbitration.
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
        // Readers are left out as long as the others still form a cycle.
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

    /// The updates in an order that explains these readers; `None` where there is none, or no more
    /// combination may be tried.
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

    /// All updates in an order that keeps these pairs; `None` where they form a cycle.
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
