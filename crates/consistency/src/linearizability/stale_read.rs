//! Finds a stale read of a register or key without a search, in n log n.
//!
//! A read is stale if an operation lies, in real time, wholly between the read and every write that the read
//! may have seen, and rules out the value that was read. Most real violations of linearizability have this
//! form, and a search would prove one only by trying every order of all earlier operations.

use stdx::compact_sort;

use crate::history::compile::{Compiled, OPEN};
use crate::history::specification::{Act, Whole};

/// The number of returns before a read that are compared with it. Comparing appended texts costs more.
const COMPARED_MAX: usize = 32;
const TEXTS_COMPARED_MAX: usize = 8;
/// With appends, each length of a written text costs a look-up for each read.
const LENGTHS_MAX: usize = 32;

/// Operations that have no linearization, by their places among the compiled ones.
#[derive(Clone, Copy)]
pub(crate) struct StaleRead {
    pub reader: u32,
    /// The last to return of the writes that the reader may have seen.
    pub source: Option<u32>,
    /// The operation between the two; `None` if no write of the value had begun.
    pub newer: Option<u32>,
}

/// The stale read that returns first. Each part has the operations of one key, in the order of their calls.
pub(crate) fn first(
    compiled: &Compiled,
    parts: &mut dyn Iterator<Item = &[u32]>,
) -> Option<StaleRead> {
    let mut writers = vec![None; compiled.machine.texts.len() as usize];
    let found = parts.filter_map(|places| first_of_key(compiled, places, &mut writers));
    found.min_by_key(|stale| compiled.ops[stale.reader as usize].returned)
}

/// True if the operations are single steps on one key that holds a value.
pub(crate) fn is_of_one_value(compiled: &Compiled, places: &[u32]) -> bool {
    use Act::{AppendText, Differ, MaySwap, Read, Swap, Write};
    let steps = |place: &u32| &compiled.ops[*place as usize].steps[..];
    let is_plain = |place: &u32| {
        let [step] = steps(place) else { return false };
        step.key == steps(&places[0])[0].key
            && compiled.ops[*place as usize].whole == Whole::Done
            && matches!(
                step.act,
                Read(_) | Write(_) | Swap(..) | MaySwap(..) | Differ(_) | AppendText(_)
            )
    };
    !places.is_empty() && places.iter().all(is_plain)
}

/// `writers` has the write of each value that returns last. Entries of other keys are skipped.
fn first_of_key(
    compiled: &Compiled,
    places: &[u32],
    writers: &mut [Option<u32>],
) -> Option<StaleRead> {
    if !is_of_one_value(compiled, places) {
        return None;
    }
    let op = |place: u32| &compiled.ops[place as usize];
    let act = |place: u32| op(place).steps[0].act;
    let texts = &compiled.machine.texts;
    let key = op(places[0]).steps[0].key;
    let is_of_key = |place: &u32| op(*place).steps[0].key == key;
    let grows = places.iter().any(|place| matches!(act(*place), Act::AppendText(_)));
    let mut returns: Vec<_> = places.iter().map(|place| (op(*place).returned, *place)).collect();
    returns.retain(|(returned, _)| *returned != OPEN);
    compact_sort::sort(&mut returns);
    let (mut calls, mut lengths) = (places.iter().copied().peekable(), Vec::new());
    for &(returned, reader) in &returns {
        while let Some(place) = calls.next_if(|place| op(*place).call <= returned) {
            let Some(value) = act(place).written() else { continue };
            let last = &mut writers[value as usize];
            if last.filter(is_of_key).is_none_or(|last| op(last).returned < op(place).returned) {
                *last = Some(place);
            }
            if grows && !lengths.contains(&texts.text(value).len()) {
                lengths.push(texts.text(value).len());
            }
        }
        if lengths.len() > LENGTHS_MAX {
            return None;
        }
        let (Act::Read(value) | Act::Swap(value, _)) = act(reader) else { continue };
        let text = &**texts.text(value);
        let may_become = |old: u32| old == value || grows && text.starts_with(&**texts.text(old));
        let prefixes = lengths.iter().filter_map(|length| texts.find(text.get(..*length)?));
        let sources = prefixes.chain([value]).filter_map(|value| writers[value as usize]);
        let source = sources.filter(is_of_key).max_by_key(|place| op(*place).returned);
        if source.is_none() && !may_become(compiled.start[key as usize]) {
            return Some(StaleRead { reader, source, newer: None });
        }
        let since = source.map(|place| op(place).returned);
        let rules_out = |place: &u32| match act(*place) {
            _ if Some(op(*place).call) <= since => false,
            Act::Read(other) | Act::Write(other) | Act::Swap(_, other) => !may_become(other),
            Act::AppendText(end) => !text.contains(&**texts.text(end)),
            _ => false,
        };
        let earlier = &returns[..returns.partition_point(|(end, _)| *end < op(reader).call)];
        let between = earlier.iter().rev().take_while(|(end, _)| Some(*end) > since);
        let compared = between.take(if grows { TEXTS_COMPARED_MAX } else { COMPARED_MAX });
        // A write explains more than a read of that write.
        let newer = compared.map(|(_, place)| *place).filter(rules_out);
        if let newer @ Some(_) = newer.min_by_key(|place| act(*place).observes()) {
            return Some(StaleRead { reader, source, newer });
        }
    }
    None
}
