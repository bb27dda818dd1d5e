//! Explains the violations whose culprits are already known, and so need no minimising.

use stdx::compact_sort;

use super::sentences;
use crate::history::compile::{Compiled, Op};
use crate::history::specification::{Effect, KeyEffect};
use crate::history::{History, Object};
use crate::linearizability::grow_only_conflict::Conflict;
use crate::linearizability::stale_read::StaleRead;
use crate::model::Model;
use crate::orderings::eventual;
use crate::orderings::strong_eventual::{self, Arbitration};
use crate::verdict::{Order, Verdict, Violation};

/// Adds the culprits and the explanation to a violation caused by reading an outdated or never-written
/// value.
pub(crate) fn stale(
    history: &History,
    compiled: &Compiled,
    model: Model,
    StaleRead { reader, source, newer }: StaleRead,
    violation: Violation,
) -> Violation {
    let index = |op: u32| compiled.ops[op as usize].record;
    let record = |op: u32| &history.records[index(op) as usize];
    let culprits: Vec<u32> =
        [source, newer, Some(reader)].into_iter().flatten().map(index).collect();
    let explanation = match newer {
        Some(newer) => sentences::after(history, record(newer), record(reader)),
        None => sentences::sentence(history, model, &culprits, violation.longest.viewer),
    };
    let at = record(reader).returned.unwrap_or_default();
    Violation { at, explanation, culprits, ..violation }
}

/// Builds the violation for two conflicting operations on a set or list.
pub(crate) fn grow_only_violation(
    history: &History,
    compiled: &Compiled,
    conflict: &Conflict,
) -> Violation {
    let (mut culprits, explanation) = describe(conflict, history, compiled);
    compact_sort::by_number(&mut culprits, |index| history.records[*index as usize].call);
    let ends = culprits.iter().filter_map(|index| history.records[*index as usize].returned);
    let at = ends.max().unwrap_or_default();
    Violation { culprits, at, explanation, ..Violation::default() }
}

/// A violation if some read returned several concurrent values, which a single copy of the data never holds.
pub(crate) fn siblings(history: &History, compiled: &Compiled) -> Option<Verdict> {
    let is_several = |step: &KeyEffect| matches!(step.effect, Effect::ReadSiblings(_));
    let is_one = |op: &&Op| op.steps.iter().any(is_several);
    let reader = compiled.ops.iter().find(is_one)?;
    let explanation = sentences::siblings(history, &history.records[reader.record as usize]);
    let culprits = vec![reader.record];
    Some(Verdict::Violated(Violation {
        culprits,
        at: reader.returned,
        explanation,
        ..Violation::default()
    }))
}

/// Checks eventual consistency, and adds an explanation to a violation.
pub(crate) fn check_eventual(history: &History, compiled: &Compiled) -> Verdict {
    match eventual::check(compiled) {
        Verdict::Violated(mut violation) => {
            violation.explanation = sentences::convergence(history, &violation.culprits);
            Verdict::Violated(violation)
        }
        verdict => verdict,
    }
}

/// Checks strong eventual consistency: the final reads agree, and one order of the updates explains
/// every result.
pub(crate) fn check_strong_eventual(
    history: &History,
    compiled: &Compiled,
    object: Object,
    steps: u64,
) -> Verdict {
    if object == Object::Consensus {
        return Verdict::NotApplicable(
            "what was decided is no update that one may have seen or not",
        );
    }
    if !history.contents.is_empty() {
        return Verdict::NotApplicable(
            "this model orders updates, and who added what was there at the beginning is not known",
        );
    }
    if let violated @ Verdict::Violated(_) = check_eventual(history, compiled) {
        return violated;
    }
    match strong_eventual::check(compiled, steps) {
        Arbitration::Holds(records) => Verdict::Holds(vec![Order { viewer: None, records }]),
        Arbitration::Violated(mut culprits) => {
            compact_sort::by_number(&mut culprits, |index| history.records[*index as usize].call);
            let ends =
                culprits.iter().filter_map(|index| history.records[*index as usize].returned);
            let at = ends.max().unwrap_or_default();
            let explanation = sentences::sentence(history, Model::StrongEventual, &culprits, None);
            Verdict::Violated(Violation { culprits, at, explanation, ..Violation::default() })
        }
        Arbitration::GaveUp(why) => Verdict::GaveUp(why),
        Arbitration::NotApplicable(why) => Verdict::NotApplicable(why),
    }
}

/// The record indices of two conflicting operations, and a sentence that explains the conflict.
fn describe(
    conflict: &Conflict,
    history: &History,
    compiled: &Compiled,
) -> (Vec<u32>, stdx::Phrase) {
    let item = |item: u32| compiled.spec.texts.text(item);
    match *conflict {
        Conflict::Lost(reader, other, lost) => {
            (vec![reader, other], sentences::lost(history, [reader, other], item(lost)))
        }
        Conflict::Early(reader, writer, early) => {
            (vec![reader, writer], sentences::early(history, reader, item(early)))
        }
        Conflict::Incomparable(readers, [mine, theirs]) => (
            readers.to_vec(),
            sentences::incomparable_reads(history, readers, [item(mine), item(theirs)]),
        ),
    }
}
