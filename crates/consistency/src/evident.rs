//! Verdicts that take no search: what nobody wrote, several values at once, and agreement in the end.

use super::arbitration::{self, Arbitrated};
use super::compile::Compiled;
use super::machine::{Act, KeyAct};
use super::missing::Clash;
use super::model::{Model, Object};
use super::record::History;
use super::verdict::{Order, Verdict, Violation};
use super::{convergence, words};
use stdx::compact_sort;

/// The violation that one operation is, which found what nobody wrote.
pub(super) fn unwritten(
    history: &History,
    model: Model,
    reader: Option<u32>,
    violation: Violation,
) -> Violation {
    let culprits: Vec<u32> = reader.into_iter().collect();
    let end = |place: &u32| history.records[*place as usize].returned;
    Violation {
        at: culprits.iter().find_map(end).unwrap_or_default(),
        explanation: words::sentence(history, model, &culprits, violation.longest.viewer).english(),
        culprits,
        ..violation
    }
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
pub(super) fn arbitrated(history: &History, compiled: &Compiled, object: Object) -> Verdict {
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
    match arbitration::judge(compiled) {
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
