//! Refutes linearizability of a register by finding a stale read. Finding none proves nothing.
//!
//! Source: this follows directly from the definition. Cost: O(n log n) for n operations.
//!
//! A read is stale if some operation rules out its value, and lies in real time wholly between the read
//! and every write that it may have seen. Most real violations have this form, and a search would prove
//! one only by trying every order of all earlier operations.

use stdx::compact_sort;

use crate::history::compile::{Compiled, PENDING};
use crate::history::specification::{Effect, Outcome};

/// Each read is tested for staleness against at most this many operations that returned just before it.
const COMPARED_MAX: usize = 32;
/// Replaces `COMPARED_MAX` for keys with appends, whose strings cost more to compare.
const TEXTS_COMPARED_MAX: usize = 8;
/// With appends, each read costs one look-up per distinct length of the written strings. The scan gives
/// up beyond this many lengths.
const LENGTHS_MAX: usize = 32;

/// A read of an outdated or never-written value, with the operations that prove it, as indices into
/// `Compiled::ops`.
#[derive(Clone, Copy)]
pub(crate) struct StaleRead {
    pub reader: u32,
    /// Of the writes that could have supplied the value read, the one that returned last.
    pub source: Option<u32>,
    /// An operation between the write and the read that shows the value was replaced; `None` if no
    /// write of the value had begun.
    pub newer: Option<u32>,
}

/// Finds the stale read that returns first. Each element of `parts` lists one key's operations in call
/// order.
pub(crate) fn first(
    compiled: &Compiled,
    parts: &mut dyn Iterator<Item = &[u32]>,
) -> Option<StaleRead> {
    let mut writers = vec![None; compiled.spec.texts.len() as usize];
    let found = parts.filter_map(|indices| first_of_key(compiled, indices, &mut writers));
    found.min_by_key(|stale| compiled.ops[stale.reader as usize].returned)
}

/// True if all these operations are single reads or updates of the same register.
pub(crate) fn is_single_register(compiled: &Compiled, indices: &[u32]) -> bool {
    use Effect::{AppendText, Cas, FailedCas, MaybeCas, Read, Write};
    let steps = |index: &u32| &compiled.ops[*index as usize].steps[..];
    let is_plain = |index: &u32| {
        let [step] = steps(index) else { return false };
        step.key == steps(&indices[0])[0].key
            && compiled.ops[*index as usize].outcome == Outcome::Done
            && matches!(
                step.effect,
                Read(_) | Write(_) | Cas(..) | MaybeCas(..) | FailedCas(_) | AppendText(_)
            )
    };
    !indices.is_empty() && indices.iter().all(is_plain)
}

/// Finds the first stale read of one key. `writers` is scratch space shared between keys, which maps
/// each value to its last-returning write.
fn first_of_key(
    compiled: &Compiled,
    indices: &[u32],
    writers: &mut [Option<u32>],
) -> Option<StaleRead> {
    if !is_single_register(compiled, indices) {
        return None;
    }
    let op = |index: u32| &compiled.ops[index as usize];
    let effect = |index: u32| op(index).steps[0].effect;
    let texts = &compiled.spec.texts;
    let key = op(indices[0]).steps[0].key;
    let is_of_key = |index: &u32| op(*index).steps[0].key == key;
    let has_appends = indices.iter().any(|index| matches!(effect(*index), Effect::AppendText(_)));
    let mut returns: Vec<_> = indices.iter().map(|index| (op(*index).returned, *index)).collect();
    returns.retain(|(returned, _)| *returned != PENDING);
    compact_sort::sort(&mut returns);
    let (mut calls, mut lengths) = (indices.iter().copied().peekable(), Vec::new());
    for &(returned, reader) in &returns {
        while let Some(index) = calls.next_if(|index| op(*index).call <= returned) {
            let Some(value) = effect(index).written() else { continue };
            let last = &mut writers[value as usize];
            if last.filter(is_of_key).is_none_or(|last| op(last).returned < op(index).returned) {
                *last = Some(index);
            }
            if has_appends && !lengths.contains(&texts.text(value).len()) {
                lengths.push(texts.text(value).len());
            }
        }
        if lengths.len() > LENGTHS_MAX {
            return None;
        }
        let (Effect::Read(value) | Effect::Cas(value, _)) = effect(reader) else { continue };
        let text = &**texts.text(value);
        let may_become =
            |old: u32| old == value || has_appends && text.starts_with(&**texts.text(old));
        let prefixes = lengths.iter().filter_map(|length| texts.find(text.get(..*length)?));
        let sources = prefixes.chain([value]).filter_map(|value| writers[value as usize]);
        let source = sources.filter(is_of_key).max_by_key(|index| op(*index).returned);
        if source.is_none() && !may_become(compiled.start[key as usize]) {
            return Some(StaleRead { reader, source, newer: None });
        }
        let since = source.map(|index| op(index).returned);
        let rules_out = |index: &u32| match effect(*index) {
            _ if Some(op(*index).call) <= since => false,
            Effect::Read(other) | Effect::Write(other) | Effect::Cas(_, other) => {
                !may_become(other)
            }
            Effect::AppendText(end) => !text.contains(&**texts.text(end)),
            _ => false,
        };
        let earlier = &returns[..returns.partition_point(|(end, _)| *end < op(reader).call)];
        let between = earlier.iter().rev().take_while(|(end, _)| Some(*end) > since);
        let compared = between.take(if has_appends { TEXTS_COMPARED_MAX } else { COMPARED_MAX });
        // Prefer the overwriting write to a read of its value, because that gives a clearer explanation.
        let newer = compared.map(|(_, index)| *index).filter(rules_out);
        if let newer @ Some(_) = newer.min_by_key(|index| effect(*index).observes()) {
            return Some(StaleRead { reader, source, newer });
        }
    }
    None
}
