//! Workloads in which each answer can be judged alone.

use std::collections::BTreeMap;

use super::{Operation, Verdict};
use crate::message::shortened;

/// Every answer repeats what was asked.
pub(super) fn echo(operations: &[Operation]) -> Verdict {
    let answered = operations.iter().filter_map(|one| Some((one, one.answer()?)));
    let wrong = answered
        .clone()
        .filter(|(one, answer)| answer.field("echo") != &one.request["echo"])
        .map(|(one, answer)| {
            let (asked, told) = (one.request["echo"].to_string(), answer.field("echo").to_string());
            format!(
                "{} sent {} a request to echo {} and got {}.",
                one.client,
                one.node,
                shortened(&asked),
                shortened(&told)
            )
        });
    Verdict::of(wrong.collect(), format!("all {} answers repeat their requests", answered.count()))
}

/// No id is given twice.
pub(super) fn unique_ids(operations: &[Operation]) -> Verdict {
    let mut given: BTreeMap<String, &Operation> = BTreeMap::new();
    let mut wrong = Vec::new();
    for one in operations {
        // As it was written: some ids are larger than any number of a machine.
        let Some(id) = one.answer().and_then(|answer| answer.field_text("id")) else { continue };
        if let Some(first) = given.get(&id) {
            let again = match first.node == one.node {
                true => format!("{} gave the id {} twice", one.node, shortened(&id)),
                false => {
                    format!("{} and {} both gave the id {}", first.node, one.node, shortened(&id))
                }
            };
            let (first, second) = (first.called as f64 / 1000.0, one.called as f64 / 1000.0);
            wrong.push(format!("{again}, to requests at {first:.0} ms and {second:.0} ms."));
            continue;
        }
        given.insert(id, one);
    }
    Verdict::of(wrong, format!("all {} ids differ", given.len()))
}
