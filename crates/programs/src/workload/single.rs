//! Workloads in which each answer can be judged alone.

use std::collections::BTreeMap;

use super::{Judgement, Operation};
use crate::message::{Body, shortened};
use crate::sentence::sentence;

/// Checks that every echo request got a reply that repeats it.
pub(super) fn echo(operations: &[Operation]) -> Judgement {
    let wrong = |one: &Operation| {
        let sentence = match one.answer().map(|answer| answer.field("echo")) {
            Some(told) if *told == one.request["echo"] => return None,
            Some(told) => sentence!(
                "other-echo",
                "{client} sent {node} a request to echo {asked} and got {told}.",
                told = shortened(&told.to_string())
            ),
            None if one.returned.is_some() => sentence!(
                "refused-echo",
                "{client} sent {node} a request to echo {asked} at {at} ms and got an error."
            ),
            None => sentence!(
                "no-echo",
                "{client} sent {node} a request to echo {asked} at {at} ms and got no answer."
            ),
        };
        Some(one.named_in(sentence).with("asked", &shortened(&one.request["echo"].to_string())))
    };
    let count = operations.len();
    let held = sentence!(
        "echoed",
        "{count|the only answer repeats its request|all # answers repeat their requests}",
        count
    );
    Judgement::of(operations.iter().filter_map(wrong).collect(), held)
}

/// An id, without the spacing and the order of fields in which it was written.
fn id_of(answer: &Body) -> Option<String> {
    /// The most digits that a number can have without the risk of losing precision when it is parsed.
    const DIGITS_MAX: usize = 15;
    let written = answer.field_text("id")?;
    let is_exact = written.split(|c: char| !c.is_ascii_digit()).all(|run| run.len() <= DIGITS_MAX);
    Some(if is_exact { answer.field("id").to_string() } else { written })
}

/// Checks that no id was generated twice.
pub(super) fn unique_ids(operations: &[Operation]) -> Judgement {
    let mut given: BTreeMap<String, &Operation> = BTreeMap::new();
    let mut wrong = Vec::new();
    for one in operations {
        let Some(id) = one.answer().and_then(id_of) else { continue };
        let Some(first) = given.get(&id) else {
            given.insert(id, one);
            continue;
        };
        let again = match first.node == one.node {
            true => sentence!(
                "id-twice",
                "{node} gave the id {id} twice, to requests at {first} ms and {at} ms."
            ),
            false => sentence!(
                "id-shared",
                "{other} and {node} both gave the id {id}, to requests at {first} ms and {at} ms.",
                other = first.node
            ),
        };
        let again = one.named_in(again).with("id", &shortened(&id));
        wrong.push(again.with("first", &(first.called / 1000)));
    }
    let count = given.len();
    let mut judgement = Judgement::of(wrong, sentence!("unique", "all {count} ids differ", count));
    judgement.doubt((count < 2).then(|| sentence!("one-id", "it takes two ids to compare them.")));
    judgement
}
