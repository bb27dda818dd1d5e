//! English sentences that describe operations and explain violations.

use stdx::{Phrase, Say, phrase};

use crate::history::label::{client_id, client_phrase};
use crate::history::{Answer, Command, History, Record, Step, Value};
use crate::model::Model;

fn named(record: &Record, value: &Value) -> String {
    let value = value.as_deref().unwrap_or("nil");
    if record.key.is_empty() { value.to_owned() } else { format!("{}={value}", record.key) }
}

/// Adds the record's key to a phrase, using the template `with_key`. Without a key, the phrase is unchanged.
fn at_key(record: &Record, words: Phrase, with_key: &'static str) -> Phrase {
    if record.key.is_empty() { words } else { Phrase::sentence(with_key, &[&words, &record.key]) }
}

/// Describes an operation in the past tense, without its client: `wrote x=1`.
pub(super) fn past_tense(record: &Record) -> Phrase {
    verb_phrase(record, false)
}

/// An operation in the past tense (`wrote x=1`), or as it follows "had" (`written x=1`).
fn verb_phrase(record: &Record, is_participle: bool) -> Phrase {
    let verb = |past, participle| if is_participle { participle } else { past };
    let from = |words| at_key(record, words, "{0} from {1}");
    let to = |words| at_key(record, words, "{0} to {1}");
    let within = |words| at_key(record, words, "{0} in {1}");
    let lock = || at_key(record, phrase!("the lock"), "{0} of {1}");
    let refused = record.answer == Answer::Refused;
    let refusal = verb("was refused {0}", "been refused {0}");
    let of = |template, object: &dyn Say| Phrase::sentence(template, &[object]);
    match (&record.command, &record.answer) {
        (Command::Read, Answer::Found(value)) => phrase!("read {0}", named(record, value)),
        (Command::Read, Answer::Items(values)) => {
            phrase!("read {0}", named(record, &Some(values.join("|").into())))
        }
        (Command::ReadAll, Answer::Items(items)) => from(phrase!("read [{0}]", items.join(" "))),
        (Command::Read | Command::ReadAll, _) => at_key(record, phrase!("read"), "{0} {1}"),
        (Command::Write(value), _) => of(verb("wrote {0}", "written {0}"), &named(record, value)),
        (Command::Cas(expected, value), _) => {
            let (old, new) = (named(record, expected), value.as_deref().unwrap_or("nil"));
            match refused {
                true => phrase!("could not swap {0} for {1}", old, new),
                false => phrase!("swapped {0} for {1}", old, new),
            }
        }
        (Command::Append(item), _) => to(phrase!("appended {0}", item)),
        (Command::Add(item), _) => to(phrase!("added {0}", item)),
        (Command::Remove(item), _) => from(phrase!("removed {0}", item)),
        (Command::Contains(item), Answer::Present(false)) => {
            within(of(verb("did not find {0}", "not found {0}"), item))
        }
        (Command::Contains(item), _) => within(phrase!("found {0}", item)),
        (Command::Enqueue(item), _) => within(phrase!("enqueued {0}", item)),
        (Command::Dequeue, Answer::Found(Some(item))) => from(phrase!("dequeued {0}", item)),
        (Command::Dequeue, Answer::Found(None)) => within(phrase!("found no item")),
        (Command::Dequeue, _) => from(phrase!("dequeued")),
        (Command::Lock, _) if refused => of(refusal, &lock()),
        (Command::Lock, _) => of(verb("took {0}", "taken {0}"), &lock()),
        (Command::Unlock, _) if refused => phrase!("could not give back {0}", lock()),
        (Command::Unlock, _) => of(verb("gave back {0}", "given back {0}"), &lock()),
        (Command::Propose(value), Answer::Found(Some(decided))) => {
            phrase!("learned {0} when proposing {1}", decided, value)
        }
        (Command::Propose(value), _) => phrase!("proposed {0}", value),
        (Command::Transaction(steps), answer) => {
            let steps: Vec<Phrase> = steps.iter().map(step).collect();
            let template = match answer {
                Answer::Refused => verb("was refused [{0}]", "been refused [{0}]"),
                Answer::Aborted => "aborted [{0}]",
                _ => verb("did [{0}]", "done [{0}]"),
            };
            of(template, &Phrase::list(&steps))
        }
    }
}

fn step(step: &Step) -> Phrase {
    let of = |value: &Value| value.as_deref().unwrap_or("nil").to_owned();
    match step {
        Step::Read(key, Some(value)) => phrase!("read {0}={1}", key, of(value)),
        Step::Read(key, None) | Step::ReadList(key, None) => phrase!("read {0}", key),
        Step::Write(key, value) => phrase!("write {0}={1}", key, of(value)),
        Step::Append(key, item) => phrase!("append {0} to {1}", item, key),
        Step::ReadList(key, Some(items)) => phrase!("read {0}=[{1}]", key, items.join(" ")),
        Step::Transfer(payer, payee, amount) => {
            phrase!("transfer {0} from {1} to {2}", amount, payer, payee)
        }
    }
}

fn client(history: &History, record: &Record) -> Phrase {
    phrase!("client {0} {1}", client_id(history, record.client), past_tense(record))
}

/// The sentence for an operation that contradicts an earlier one.
pub(super) fn after(history: &History, earlier: &Record, later: &Record) -> Phrase {
    let (then, before) = (client(history, later), verb_phrase(earlier, true));
    match earlier.client == later.client {
        true => phrase!("{0} after it had already {1}.", then, before),
        false => phrase!(
            "{0} after client {1} had already {2}.",
            then,
            client_id(history, earlier.client),
            before
        ),
    }
}

/// The value that a register holds just after this operation, if the operation reveals it.
fn value_of(record: &Record) -> Option<&Value> {
    match (&record.command, &record.answer) {
        (Command::Write(value), _) | (Command::Cas(_, value), Answer::Done) => Some(value),
        (Command::Read, Answer::Found(value)) => Some(value),
        _ => None,
    }
}

fn writes(record: &Record, value: &Value) -> bool {
    match &record.command {
        Command::Write(written) => written == value,
        Command::Cas(_, written) => written == value && record.answer != Answer::Refused,
        Command::Append(_) | Command::Transaction(_) => true,
        _ => false,
    }
}

/// True if the model requires `first` to be ordered before `second`.
fn precedes(model: Model, first: &Record, second: &Record) -> bool {
    let session = (first.client, first.session) == (second.client, second.session);
    match model {
        Model::Linearizable | Model::StrictSerializable | Model::StrongEventual => {
            first.returned.is_some_and(|returned| returned < second.call)
        }
        Model::Serializable | Model::SnapshotIsolation => false,
        _ => session && first.call < second.call,
    }
}

/// Explains in one sentence why the `culprits` have no legal order.
pub(super) fn sentence(
    history: &History,
    model: Model,
    culprits: &[u32],
    viewer: Option<(u32, u32)>,
) -> Phrase {
    let records: Vec<&Record> =
        culprits.iter().map(|index| &history.records[*index as usize]).collect();
    // Strong eventual consistency allows stale reads, so staleness must not be given as the reason.
    let keeps_order = model != Model::StrongEventual;
    for reader in records.iter().rev() {
        let (Command::Read, Answer::Found(value)) = (&reader.command, &reader.answer) else {
            continue;
        };
        let of_key = |other: &&&Record| other.key == reader.key;
        let mut writers = history.records.iter().filter(|other| {
            let may_touch = matches!(other.command, Command::Transaction(_));
            (other.key == reader.key || may_touch)
                && other.answer != Answer::Aborted
                && writes(other, value)
        });
        let initial = history.initial.iter().find(|(key, _)| *key == reader.key);
        let is_initial = initial.map(|(_, value)| value) == value.as_ref();
        if !is_initial && writers.clone().next().is_none() {
            return phrase!("{0}, which nobody had written.", client(history, reader));
        }
        let early = |writer: &Record| precedes(model, reader, writer);
        if !is_initial && writers.all(early) {
            return phrase!("{0} before anybody began to write it.", client(history, reader));
        }
        let other = records.iter().rev().filter(of_key).find(|other| {
            keeps_order
                && precedes(model, other, reader)
                && value_of(other).is_some_and(|other| other != value)
        });
        if let Some(other) = other {
            return after(history, other, reader);
        }
    }
    if let [first, second] = records[..]
        && keeps_order
        && precedes(model, first, second)
    {
        return after(history, first, second);
    }
    let descriptions: Vec<Phrase> = records.iter().map(|record| client(history, record)).collect();
    match (viewer, descriptions.split_last()) {
        (_, None) => phrase!("the causes of these operations form a cycle."),
        (_, Some((only, []))) => phrase!("nothing explains that {0}.", *only),
        (None, Some((last, rest))) => {
            phrase!("no order explains that {0} and {1}.", Phrase::list(rest), *last)
        }
        (Some((viewer, _)), Some((last, rest))) => {
            let rest = Phrase::list(rest);
            phrase!(
                "no order that client {0} could have seen explains that {1} and {2}.",
                client_id(history, viewer),
                rest,
                *last
            )
        }
    }
}

/// The explanation for too many culprits to list. It gives their number and describes the record `last`.
pub(super) fn many_culprits(history: &History, last: u32) -> Phrase {
    let count = history.records.len();
    let last = client(history, &history.records[last as usize]);
    phrase!("no order explains all {0|operation|operations} up to this one: {1}.", count, last)
}

/// Names an item together with the key of its collection, such as `3 in x`.
fn item_of(record: &Record, item: &str) -> Phrase {
    at_key(record, item.said(), "{0} in {1}")
}

/// The sentence for a read that missed an item which an earlier operation had added or seen.
pub(super) fn lost(history: &History, [reader, other]: [u32; 2], item: &str) -> Phrase {
    let [reader, other] = [reader, other].map(|index| &history.records[index as usize]);
    let verb =
        if matches!(other.answer, Answer::Done) { phrase!("added") } else { phrase!("found") };
    let who = match other.client == reader.client {
        true => phrase!("it"),
        false => client_phrase(history, other.client),
    };
    let (client, item) = (client_phrase(history, reader.client), item_of(reader, item));
    phrase!("{0} did not find {1}, which {2} had already {3}.", client, item, who, verb)
}

/// The sentence for a read that returned an item before its addition began.
pub(super) fn early(history: &History, reader: u32, item: &str) -> Phrase {
    let reader = &history.records[reader as usize];
    let (client, item) = (client_phrase(history, reader.client), item_of(reader, item));
    phrase!("{0} found {1} before anybody began to add it.", client, item)
}

/// The sentence for two reads that each contain an item which the other lacks.
pub(super) fn incomparable_reads(
    history: &History,
    readers: [u32; 2],
    [mine, theirs]: [&str; 2],
) -> Phrase {
    let [first, second] = readers.map(|index| &history.records[index as usize]);
    let (one, other) =
        (client_phrase(history, first.client), client_phrase(history, second.client));
    let mine = item_of(first, mine);
    phrase!("{0} found {1} and not {2}, and {3} the other way round.", one, mine, theirs, other)
}

/// The sentence for a read that returned several concurrent values, where the model allows only one.
pub(super) fn siblings(history: &History, reader: &Record) -> Phrase {
    phrase!("{0}: several values side by side, where one copy has one.", client(history, reader))
}

/// The sentence for final reads that disagree after all writes have ended.
pub(super) fn convergence(history: &History, culprits: &[u32]) -> Phrase {
    let descriptions: Vec<Phrase> = culprits
        .iter()
        .filter_map(|index| history.records.get(*index as usize))
        .map(|record| client(history, record))
        .collect();
    phrase!(
        "after all writes had ended, {0}.",
        descriptions
            .into_iter()
            .reduce(|one, other| phrase!("{0}, but {1}", one, other))
            .unwrap_or_else(|| "".said())
    )
}
