//! The checks of the Kafka-style log workload: a client that polls successive offsets must see every entry,
//! in order.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::shape::items;
use super::{Datum, Judgement, Operation};
use crate::message::Name;
use crate::sentence::{Sentence, sentence};

/// An entry of a log, as reported in the reply to an operation.
struct Entry<'a> {
    key: String,
    offset: i64,
    message: Datum,
    told: &'a Operation,
}

impl Entry<'_> {
    fn named_in(&self, sentence: Sentence) -> Sentence {
        let sentence = self.told.named_in(sentence).with("key", &self.key);
        sentence.with("offset", &self.offset).with("message", &self.message)
    }
}

/// A log's key as a string, which is how polls use it: as the name of a JSON field.
fn key_of(key: &Value) -> String {
    key.as_str().map_or_else(|| key.to_string(), str::to_owned)
}

/// The entries whose `send` was acknowledged.
fn acknowledged(operations: &[Operation]) -> impl Iterator<Item = Entry<'_>> {
    operations.iter().filter(|one| one.kind() == "send").filter_map(|told| {
        let offset = told.answer()?.field("offset").as_i64()?;
        let (key, message) = (key_of(&told.request["key"]), Datum::of(&told.request["msg"]));
        Some(Entry { key, offset, message, told })
    })
}

/// The entries that polls found: a list for each key of each poll.
fn polled(operations: &[Operation]) -> impl Iterator<Item = Vec<Entry<'_>>> {
    operations.iter().filter(|one| one.kind() == "poll").flat_map(|told| {
        let found = told.answer().and_then(|answer| answer.field("msgs").as_object());
        found.into_iter().flatten().map(move |(key, entries)| {
            let entry = |pair: &Value| {
                let (offset, message) = (pair[0].as_i64()?, Datum::of(&pair[1]));
                Some(Entry { key: key.clone(), offset, message, told })
            };
            items(entries).iter().filter_map(entry).collect()
        })
    })
}

/// The acknowledged entries that no poll found.
fn unseen(operations: &[Operation]) -> Vec<Entry<'_>> {
    let seen: BTreeSet<(String, Datum)> =
        polled(operations).flatten().map(|entry| (entry.key, entry.message)).collect();
    let is_unseen = |entry: &Entry| !seen.contains(&(entry.key.clone(), entry.message.clone()));
    acknowledged(operations).filter(is_unseen).collect()
}

/// The last acknowledged offset of some logs, up to which the last polls read.
pub(crate) struct Ends(BTreeMap<String, i64>);

impl Ends {
    fn of<'a>(entries: impl IntoIterator<Item = Entry<'a>>) -> Self {
        let mut ends = BTreeMap::new();
        for Entry { key, offset, .. } in entries {
            ends.entry(key).and_modify(|end| *end = offset.max(*end)).or_insert(offset);
        }
        Ends(ends)
    }

    /// The ends of all logs.
    pub(crate) fn of_all(operations: &[Operation]) -> Self {
        Ends::of(acknowledged(operations))
    }

    /// The ends of the logs with a message that no poll has found.
    pub(crate) fn of_unseen(operations: &[Operation]) -> Self {
        Ends::of(unseen(operations))
    }

    /// Returns one poll per log, from its beginning. A single poll for all logs would need a longer line than
    /// many libraries accept.
    pub(crate) fn first_polls(&self) -> Vec<Value> {
        self.0.keys().map(|key| poll(key, 0)).collect()
    }

    /// Returns the poll that continues after `last`, if that found entries but did not reach the end of the
    /// log.
    pub(crate) fn next_poll(&self, last: &Operation) -> Option<Value> {
        let (key, from) = last.request["offsets"].as_object()?.iter().next()?;
        let found = items(&last.answer()?.field("msgs")[key]).last()?[0].as_i64()?;
        (from.as_i64()?..*self.0.get(key)?).contains(&found).then(|| poll(key, found + 1))
    }
}

fn poll(key: &str, from: i64) -> Value {
    json!({ "type": "poll", "offsets": { key: from } })
}

/// All log entries that any reply reported, by key and offset.
type Known<'a> = BTreeMap<(&'a str, i64), &'a Entry<'a>>;

/// Finds offsets with two messages, and messages that are there more often than they were sent.
fn collect<'a>(
    operations: &[Operation],
    entries: impl Iterator<Item = &'a Entry<'a>>,
    wrong: &mut Vec<Sentence>,
) -> Known<'a> {
    let mut sends: BTreeMap<(String, Datum), usize> = BTreeMap::new();
    for one in operations.iter().filter(|one| one.kind() == "send") {
        let sent = (key_of(&one.request["key"]), Datum::of(&one.request["msg"]));
        *sends.entry(sent).or_default() += usize::from(one.may_count());
    }
    let mut known = Known::new();
    let mut places: BTreeMap<(&str, &Datum), Vec<i64>> = BTreeMap::new();
    for entry in entries {
        let first = *known.entry((&entry.key, entry.offset)).or_insert(entry);
        if first.message != entry.message {
            wrong.push(entry.named_in(sentence!(
                "two-messages",
                "offset {offset} of {key} holds {first} for {other} and {message} for {client}.",
                first = first.message,
                other = first.told.client
            )));
        }
        if !std::ptr::eq(first, entry) {
            continue;
        }
        let places = places.entry((&entry.key, &entry.message)).or_default();
        places.push(entry.offset);
        wrong.push(entry.named_in(match sends.get(&(entry.key.clone(), entry.message.clone())) {
            None => sentence!(
                "unsent-entry",
                "{client} found {message} at offset {offset} of {key}, where nobody sent it."
            ),
            Some(0) => sentence!(
                "refused-entry",
                "{client} found {message} at offset {offset} of {key}, though its `send` was refused."
            ),
            Some(count) if *count < places.len() => sentence!(
                "entry-twice",
                "{message} is in {key} more often than it was sent: at {other} and at {offset}.",
                other = places[0]
            ),
            Some(_) => continue,
        }));
    }
    known
}

/// The first entry of a poll that is out of order, or that follows one which was skipped.
fn disorder(found: &[Entry], known: &Known) -> Option<Sentence> {
    let first = found.first()?;
    let from = first.told.request["offsets"][&first.key].as_i64().unwrap_or(first.offset);
    let mut next = from;
    for entry in found {
        let named = |sentence| Some(entry.named_in(sentence).with("from", &from));
        if entry.offset < next {
            return named(sentence!(
                "poll-back",
                "{client} read {key} from {from} on at {node} and found {offset} where {next} or a later \
                 offset was due.",
                next
            ));
        }
        let key = entry.key.as_str();
        if let Some((_, skipped)) = known.range((key, next)..(key, entry.offset)).next() {
            return named(sentence!(
                "poll-skip",
                "{client} read {key} from {from} on at {node} and found {offset}, but not {missing}, which \
                 holds {skipped}.",
                missing = skipped.offset,
                skipped = skipped.message
            ));
        }
        next = entry.offset.saturating_add(1);
    }
    None
}

/// True if each log seems to have its own leader: nodes were polled for logs that other nodes write, and none
/// answered.
fn has_leaders(operations: &[Operation], sent: &[Entry]) -> bool {
    let mut takers: BTreeMap<&str, BTreeSet<&Name>> = BTreeMap::new();
    for entry in sent {
        takers.entry(&entry.key).or_default().insert(&entry.told.node);
    }
    let is_of_other = |one: &&Operation| {
        let keys = one.request["offsets"].as_object().into_iter().flatten();
        let mut nodes = keys.filter_map(|(key, _)| takers.get(key.as_str())).flatten();
        one.kind() == "poll" && nodes.any(|node| **node != one.node)
    };
    let mut polls = operations.iter().filter(is_of_other).peekable();
    polls.peek().is_some() && polls.all(|one| one.answer().is_none())
}

/// Finds entries that are lost, skipped, made up, in the wrong order, or not the same for everybody.
pub(super) fn judge(operations: &[Operation]) -> Judgement {
    let sent: Vec<Entry> = acknowledged(operations).collect();
    let polls: Vec<Vec<Entry>> = polled(operations).collect();
    let mut wrong = Vec::new();
    let known = collect(operations, sent.iter().chain(polls.iter().flatten()), &mut wrong);
    wrong.extend(polls.iter().filter_map(|found| disorder(found, &known)));
    let mut latest = BTreeMap::new();
    for entry in &sent {
        let sender = (&entry.told.client, entry.told.session, &entry.key);
        if let Some(before) = latest.insert(sender, entry.offset).filter(|it| *it > entry.offset) {
            wrong.push(entry.named_in(sentence!(
                "send-back",
                "{client} sent {message} to {key} and got the offset {offset}, though its message before \
                 had got {before}.",
                before
            )));
        }
    }
    let (unseen, all) = (unseen(operations), sent.len());
    wrong.extend(unseen.first().map(|entry| {
        entry.named_in(sentence!(
            "unseen",
            "{count} of {all|1 acknowledged message|# acknowledged messages} {count|was|were} never seen \
             by a poll; the first is {message}, \
             which {client} sent to {key} at {at} ms and {node} gave the offset {offset}.",
            count = unseen.len(),
            all
        ))
    }));
    let count = operations.iter().filter(|one| one.kind() == "poll" && one.answer().is_some());
    let held = sentence!(
        "polled",
        "{count|1 poll|# polls} found {all|the acknowledged message|all # acknowledged messages}, in order",
        count = count.count(),
        all
    );
    let mut judgement = Judgement::of(wrong, held);
    let has_crossed =
        |entry: &Entry| known[&(&*entry.key, entry.offset)].told.node != entry.told.node;
    let has_nodes = operations.iter().any(|one| one.node != operations[0].node);
    let must_share = has_nodes && !has_leaders(operations, &sent);
    judgement.doubt((must_share && !polls.iter().flatten().any(has_crossed)).then(|| {
        sentence!(
            "own-messages",
            "no poll found a message that another node had taken, so the run does not show that they \
             share logs."
        )
    }));
    judgement.notes.push(sentence!(
        "committed-offsets",
        "Committed offsets are checked for their form only, as in Maelstrom."
    ));
    judgement
}
