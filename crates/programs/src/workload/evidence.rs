//! The evidence that a pass needs: requests that could have shown a failure, and succeeded.

use super::{Judgement, Operation, Outcome, Workload};
use crate::sentence::{Sentence, sentence};

/// The kinds of request that a passing run need not have sent, because the other kinds still test something.
const OPTIONAL: [&str; 3] = ["cas", "commit_offsets", "list_committed_offsets"];

/// Makes a passing verdict inconclusive if a kind of request never succeeded, and notes the kinds that were
/// not checked.
pub(super) fn weigh(workload: Workload, operations: &[Operation], judgement: &mut Judgement) {
    let mut missing = Vec::new();
    for kind in workload.requests().iter().map(|request| request.kind) {
        let mut sent = operations.iter().filter(|one| one.kind() == kind);
        let count = sent.clone().count();
        if count == 0 {
            let unsent = sentence!("unsent", "no `{kind}` was sent, so none was checked.", kind);
            if OPTIONAL.contains(&kind) { &mut judgement.notes } else { &mut missing }.push(unsent);
        } else if !sent.any(|one| one.answer().is_some()) {
            missing.push(sentence!(
                "no-success",
                "no `{kind}` succeeded ({count} sent), so none could be checked.",
                kind,
                count
            ));
        }
    }
    if !missing.is_empty() && judgement.holds != Some(false) {
        // Replace any other reasons for an inconclusive verdict, since they follow from the missing requests.
        (judgement.holds, judgement.sentences) = (None, missing);
    }
}

/// The requests by which availability is measured. The host's final requests count only if there are no
/// others, because it retries them until they succeed.
pub(crate) fn of_clients(operations: &[Operation]) -> impl Iterator<Item = &Operation> + Clone {
    let has_others = operations.iter().any(|one| !one.is_final);
    operations.iter().filter(move |one| !one.is_final || !has_others)
}

/// Checks that at least the fraction `part` of all requests succeeded.
pub(crate) fn available(operations: &[Operation], part: f64) -> Option<Sentence> {
    let failed = of_clients(operations).filter(|one| one.answer().is_none());
    let (count, all) = (failed.clone().count(), of_clients(operations).count());
    if (all - count) as f64 >= part * all as f64 {
        return None;
    }
    let first = failed.min_by_key(|one| one.called)?;
    let sentence = match first.outcome {
        Outcome::Failed(code) => sentence!(
            "unavailable-refused",
            "{count} of {all|1 request|# requests} did not succeed; the first, {kind} of {client} to \
             {node} at {at} ms, was refused with error {code}.",
            code
        ),
        _ => sentence!(
            "unavailable-silent",
            "{count} of {all|1 request|# requests} did not succeed; the first, {kind} of {client} to \
             {node} at {at} ms, was not answered."
        ),
    };
    Some(first.named_in(sentence).with("count", &count).with("all", &all))
}
