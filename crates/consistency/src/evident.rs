//! Verdicts that take no search: what nobody wrote, several values at once, and agreement in the end.

use super::arbitration::{self, Arbitrated};
use super::compile::Compiled;
use super::machine::{Act, KeyAct};
use super::missing::Clash;
use super::model::{Model, Object};
use super::record::History;
use super::stale::StaleRead;
use super::verdict::{Order, Verdict, Violation};
use super::{convergence, words};
use stdx::compact_sort;

/// The violation by a read of a value that was outdated, or not written.
pub(super) fn stale(
    history: &History,
    compiled: &Compiled,
    model: Model,
    StaleRead { reader, source, newer }: StaleRead,
    violation: Violation,
) -> Violation {
    let place = |op: u32| compiled.ops[op as usize].record;
    let record = |op: u32| &history.records[place(op) as usize];
    let culprits: Vec<u32> =
        [source, newer, Some(reader)].into_iter().flatten().map(place).collect();
    let explanation = match newer {
        Some(newer) => words::after(history, record(newer), record(reader)),
        None => words::sentence(history, model, &culprits, violation.longest.viewer),
    };
    let at = record(reader).returned.unwrap_or_default();
    Violation { at, explanation: explanation.english(), culprits, ..violation }
}

/// The violation that two operations on a set or list are.
pub(super) fn clashing(history: &History, compiled: &Compiled, clash: &Clash) -> Violation {
    let (mut culprits, explanation) = clash.told(history, compiled);
    let explanation = explanation.english();
    compact_sort::by_number(&mut culprits, |place| history.records[*place as usize].call);
    let ends = culprits.iter().filter_map(|place| history.records[*place as usize].returned);
    let at = ends.max().unwrap_or_default();
    Violation { culprits, at, explanation, ..Violation::default() }
}

/// A read of several values side by side in an order of all operations, which leaves one.
pub(super) fn siblings(history: &History, compiled: &Compiled) -> Option<Verdict> {
    let is_several = |step: &KeyAct| matches!(step.act, Act::Among(_));
    let is_one = |op: &&super::compile::Op| op.steps.iter().any(is_several);
    let reader = compiled.ops.iter().find(is_one)?;
    let explanation = words::siblings(history, &history.records[reader.record as usize]).english();
    let culprits = vec![reader.record];
    Some(Verdict::Violated(Violation {
        culprits,
        at: reader.returned,
        explanation,
        ..Violation::default()
    }))
}

/// Checks that sessions agree in the end.
pub(super) fn converged(history: &History, compiled: &Compiled) -> Verdict {
    match convergence::judge(compiled) {
        Verdict::Violated(mut violation) => {
            violation.explanation = words::convergence(history, &violation.culprits).english();
            Verdict::Violated(violation)
        }
        verdict => verdict,
    }
}

/// Checks that one order of the updates explains every answer, and that sessions agree in the end.
pub(super) fn arbitrated(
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
    if let violated @ Verdict::Violated(_) = converged(history, compiled) {
        return violated;
    }
    match arbitration::judge(compiled, steps) {
        Arbitrated::Holds(records) => Verdict::Holds(vec![Order { viewer: None, records }]),
        Arbitrated::Violated(mut culprits) => {
            compact_sort::by_number(&mut culprits, |place| history.records[*place as usize].call);
            let ends =
                culprits.iter().filter_map(|place| history.records[*place as usize].returned);
            let at = ends.max().unwrap_or_default();
            let explanation =
                words::sentence(history, Model::StrongEventual, &culprits, None).english();
            Verdict::Violated(Violation { culprits, at, explanation, ..Violation::default() })
        }
        Arbitrated::GaveUp(why) => Verdict::GaveUp(why),
        Arbitrated::NotApplicable(why) => Verdict::NotApplicable(why),
    }
}
