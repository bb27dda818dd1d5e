//! Workloads in which nodes may differ for a while, and must come to agree.

use std::collections::{BTreeMap, BTreeSet};

use super::shape::items;
use super::{Datum, Judgement, Operation, Outcome, Workload};
use crate::message::{Body, Name};
use crate::sentence::{Sentence, sentence};

/// Each node's reply to the final read, after all faults were healed. Its first reply counts, because a retry
/// would hide a stale one.
fn last_reads(operations: &[Operation]) -> BTreeMap<&Name, &Body> {
    let last = operations.iter().rev().filter(|one| one.is_final);
    last.filter_map(|one| Some((&one.node, one.answer()?))).collect()
}

/// The reason for an inconclusive verdict if some node has not answered its final read.
fn unread(operations: &[Operation], reads: &BTreeMap<&Name, &Body>) -> Option<Sentence> {
    let node = &operations.iter().find(|one| !reads.contains_key(&one.node))?.node;
    Some(sentence!("unread", "{node} has not said what it knows in the end.", node))
}

/// Formats a list of node names, once for English and once for Chinese.
fn names(nodes: &[&Name]) -> (String, String) {
    let nodes: Vec<&str> = nodes.iter().map(|name| &***name).collect();
    let english = match nodes.as_slice() {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => nodes.concat(),
    };
    (english, nodes.join("、"))
}

/// An element of a set, and what reads showed of it.
#[derive(Default)]
struct Element<'a> {
    /// Its first request that was acknowledged.
    acknowledged: Option<&'a Operation>,
    /// True if not all of its requests were refused.
    may_count: bool,
    /// The first read of each node that found it.
    found: BTreeMap<&'a Name, &'a Operation>,
    /// The moment of the last read that missed it.
    missed: u64,
    /// The place of the last read that found it.
    last_read: Option<usize>,
}

impl Element<'_> {
    /// The earliest time at which a client knew that the element is in the set.
    fn known(&self) -> Option<u64> {
        self.found.values().chain(&self.acknowledged).filter_map(|one| one.returned).min()
    }
}

/// For a set workload: the type of the request that adds an element, the field with that element, and the
/// field of a read's reply.
fn words(workload: Workload) -> Option<(&'static str, &'static str, &'static str)> {
    match workload {
        Workload::Broadcast => Some(("broadcast", "message", "messages")),
        Workload::GSet => Some(("add", "element", "value")),
        _ => None,
    }
}

/// All elements that were sent or found.
fn elements(workload: Workload, operations: &[Operation]) -> BTreeMap<Datum, Element<'_>> {
    let mut elements: BTreeMap<Datum, Element> = BTreeMap::new();
    let Some((kind, item, list)) = words(workload) else { return elements };
    for (place, one) in operations.iter().enumerate() {
        if one.kind() == kind {
            let element = elements.entry(Datum::of(&one.request[item])).or_default();
            element.may_count |= one.may_count();
            element.acknowledged = element.acknowledged.or(one.answer().map(|_| one));
        } else if let Some(answer) = one.answer().filter(|_| one.kind() == "read") {
            for value in items(answer.field(list)) {
                let element = elements.entry(Datum::of(value)).or_default();
                element.found.entry(&one.node).or_insert(one);
                element.last_read = Some(place);
            }
            let missed = elements.values_mut().filter(|element| element.last_read != Some(place));
            missed.for_each(|element| element.missed = one.called);
        }
    }
    elements
}

/// For each element of a set, how long reads still missed it after it was known to exist. In milliseconds,
/// sorted.
pub(crate) struct StableLatencies(Vec<u64>);

impl StableLatencies {
    /// Computes the stable latencies of a run. Only workloads with a set have any.
    pub(crate) fn of(workload: Workload, operations: &[Operation]) -> Self {
        StableLatencies::among(&elements(workload, operations))
    }

    fn among(elements: &BTreeMap<Datum, Element>) -> Self {
        let found = elements.values().filter(|element| !element.found.is_empty());
        let latency = |one: &Element| Some(one.missed.saturating_sub(one.known()?) / 1000);
        let mut latencies: Vec<u64> = found.filter_map(latency).collect();
        latencies.sort_unstable();
        StableLatencies(latencies)
    }

    /// The quantile at `part`, a fraction from 0 to 1.
    pub(crate) fn quantile(&self, part: f64) -> Option<u64> {
        let place = (self.0.len() as f64 * part) as usize;
        self.0.get(place).or(self.0.last()).copied()
    }
}

/// Describes a lost element: one that was acknowledged or read, but that the nodes in `without` lack at the
/// end.
fn loss(element: &Element, with: &[&Name], without: &[&Name]) -> Option<Sentence> {
    if let Some(read) = without.iter().find_map(|node| element.found.get(node)) {
        return Some(read.named_in(sentence!(
            "forgotten",
            "{node} no longer holds {value}, which {client} had read there at {at} ms."
        )));
    }
    let sentence = match (element.acknowledged, with) {
        (None, _) => sentence!(
            "lost-read",
            "{who} never heard of {value}, which a client had read at {node} at {at} ms."
        ),
        (_, []) => sentence!(
            "lost-by-all",
            "{who} never heard of {value}, which {node} had acknowledged at {at} ms; nobody has it."
        ),
        (_, [_]) => sentence!(
            "lost-but-one",
            "{who} never heard of {value}, which {node} had acknowledged at {at} ms; only {others} has it."
        ),
        _ => sentence!(
            "lost-by-some",
            "{who} never heard of {value}, which {node} had acknowledged at {at} ms; {others} have it."
        ),
    };
    let witness = element.acknowledged.or(element.found.values().next().copied())?;
    let ((who, lacking), (others, having)) = (names(without), names(with));
    let sentence = sentence.with("node", &witness.node).with("at", &(witness.returned? / 1000));
    let sentence = sentence.with("who", &who).with("lacking", &lacking);
    Some(sentence.with("others", &others).with("having", &having))
}

/// Checks a set workload: in the end every node must hold all elements that were acknowledged or read, and no
/// node may ever hold one that nobody sent.
pub(super) fn set(workload: Workload, operations: &[Operation]) -> Judgement {
    let (reads, elements) = (last_reads(operations), elements(workload, operations));
    let list = words(workload).map_or("", |(_, _, list)| list);
    let contents = |answer: &Body| items(answer.field(list)).iter().map(Datum::of).collect();
    let held: BTreeMap<&Name, BTreeSet<Datum>> =
        reads.iter().map(|(node, answer)| (*node, contents(answer))).collect();
    let wrong = |(value, element): (&Datum, &Element)| {
        let (with, without): (Vec<&Name>, Vec<&Name>) =
            held.keys().partition(|node| held[**node].contains(value));
        let sentence = match element.found.values().next() {
            Some(read) if !element.may_count => read.named_in(sentence!(
                "stray",
                "{node} holds {value} at {at} ms, which nobody sent or which was refused."
            )),
            _ if without.is_empty() => return None,
            _ => loss(element, &with, &without)?,
        };
        Some(sentence.with("value", value))
    };
    let latencies = StableLatencies::among(&elements);
    let passed = sentence!(
        "spread",
        "{nodes|the node holds|all # nodes hold} {count|the acknowledged value|all # acknowledged values}; \
         reads found each within {median} ms (median), {most} ms (most)",
        nodes = held.len(),
        count = elements.values().filter(|element| element.acknowledged.is_some()).count(),
        median = latencies.quantile(0.5).unwrap_or_default(),
        most = latencies.quantile(1.0).unwrap_or_default()
    );
    let mut in_order: Vec<(&Datum, &Element)> = elements.iter().collect();
    in_order.sort_by_key(|(_, element)| element.known());
    let mut judgement = Judgement::of(in_order.into_iter().filter_map(wrong).collect(), passed);
    judgement.doubt(unread(operations, &reads));
    judgement
}

/// The most possible sums that are tracked individually. Beyond that, only the smallest and the largest are
/// used.
const SUMS_MAX: usize = 10_000;

fn delta(add: &Operation) -> i128 {
    i128::from(add.request["delta"].as_i64().unwrap_or_default())
}

/// Describes the first read whose value is above or below every sum of a subset of the additions, so that
/// staleness cannot explain it.
fn made_up(operations: &[Operation]) -> Option<Sentence> {
    let deltas = || operations.iter().filter(|one| one.may_count()).map(delta);
    let low: i128 = deltas().filter(|delta| *delta < 0).sum();
    let high: i128 = deltas().filter(|delta| *delta > 0).sum();
    operations.iter().filter(|one| one.kind() == "read" && !one.is_final).find_map(|read| {
        let value = read.answer()?.field("value").as_i64()?;
        (!(low..=high).contains(&value.into())).then(|| {
            read.named_in(sentence!(
                "made-up-sum",
                "{client} read {value} at {node} at {at} ms, but the additions make only {low} to {high}.",
                value,
                low,
                high
            ))
        })
    })
}

/// Checks a counter workload: in the end every node must report the sum of all additions.
pub(super) fn counter(operations: &[Operation]) -> Judgement {
    let reads = last_reads(operations);
    let adds = || operations.iter().filter(|one| one.kind() == "add");
    let sum: i128 = adds().filter(|one| one.answer().is_some()).map(delta).sum();
    let open: Vec<i128> = adds().filter(|one| one.outcome == Outcome::Open).map(delta).collect();
    let mut sums = BTreeSet::from([sum]);
    for delta in &open {
        let with: Vec<i128> = sums.iter().map(|sum| sum + delta).collect();
        sums.extend(with);
        if sums.len() > SUMS_MAX {
            break;
        }
    }
    let low = sum + open.iter().filter(|delta| **delta < 0).sum::<i128>();
    let high = sum + open.iter().filter(|delta| **delta > 0).sum::<i128>();
    let is_possible = |value: i128| match sums.len() > SUMS_MAX {
        true => (low..=high).contains(&value),
        false => sums.contains(&value),
    };
    let wrong = |(node, answer): (&&Name, &&Body)| {
        let value = answer.field("value");
        let sentence = match open.len() {
            _ if value.as_i64().is_some_and(|value| is_possible(value.into())) => return None,
            0 => sentence!(
                "other-sum",
                "{node} counts {value}, but the acknowledged additions make {sum}."
            ),
            count => sentence!(
                "other-sums",
                "{node} counts {value}, but the acknowledged additions make {sum}, and {count} that were \
                 never answered could make it {low} to {high}.",
                count,
                low,
                high
            ),
        };
        Some(sentence.with("node", node).with("value", value).with("sum", &sum))
    };
    let passed = sentence!(
        "summed",
        "{nodes|the node knows|all # nodes know} the sum of {count|1 addition|# additions}, {sum}",
        nodes = reads.len(),
        count = adds().filter(|one| one.answer().is_some()).count(),
        sum
    );
    let mut judgement = Judgement::of(reads.iter().filter_map(wrong).collect(), passed);
    judgement.fail(made_up(operations));
    judgement.doubt(unread(operations, &reads));
    let mut values = operations.iter().filter_map(|one| one.answer()?.field("value").as_i64());
    judgement.doubt(values.all(|value| value == 0).then(|| {
        sentence!("only-zero", "every read found 0, as it would in a counter that never counts.")
    }));
    if !open.is_empty() {
        judgement.notes.push(sentence!(
            "open-additions",
            "Additions with an unknown outcome: {count}. With them, sums from {low} to {high} can be right.",
            count = open.len(),
            low,
            high
        ));
    }
    judgement
}
