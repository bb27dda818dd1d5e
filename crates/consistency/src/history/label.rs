//! Short descriptions of operations and clients, for pictures and messages.

use stdx::{Phrase, phrase};

use super::record::{Answer, Command, History, Record, Step, Text};

/// The maximum length of an operation's label on a timeline, in characters.
pub const LABEL_MAX: usize = 26;

/// An operation and its answer, such as `read x → 5` or `write x: 5`.
pub fn label(record: &Record) -> String {
    let key = if record.key.is_empty() { String::new() } else { format!(" {}", record.key) };
    // A colon separates the key from the value, as in `write x: 5`.
    let to = if key.is_empty() { String::new() } else { format!("{key}:") };
    let request = match &record.command {
        Command::Read => format!("read{key}"),
        Command::Write(value) => format!("write{to} {}", value_text(value.as_ref())),
        Command::Cas(old, new) => {
            format!("cas{to} {}→{}", value_text(old.as_ref()), value_text(new.as_ref()))
        }
        Command::Append(item) => format!("append{to} {item}"),
        Command::Add(item) => format!("add{to} {item}"),
        Command::Remove(item) => format!("remove{to} {item}"),
        Command::Contains(item) => format!("contains{to} {item}"),
        Command::ReadAll => format!("read{key}"),
        Command::Enqueue(item) => format!("enqueue{to} {item}"),
        Command::Dequeue => format!("dequeue{key}"),
        Command::Lock => format!("lock{key}"),
        Command::Unlock => format!("unlock{key}"),
        Command::Propose(value) => format!("propose {value}"),
        Command::Transaction(steps) if steps.is_empty() => "[]".to_owned(),
        Command::Transaction(steps) => {
            let steps: Vec<String> = steps.iter().map(step).collect();
            steps.join("; ")
        }
    };
    let response = match &record.answer {
        Answer::Done => return request,
        Answer::Unknown if record.returned.is_none() => return request,
        Answer::Unknown => "?".to_owned(),
        Answer::Refused => return request + " refused",
        Answer::Aborted => return request + " aborted",
        Answer::Found(value) => value_text(value.as_ref()).to_owned(),
        Answer::Items(items) => list(items),
        Answer::Present(truth) => if *truth { "yes" } else { "no" }.to_owned(),
    };
    format!("{request} → {response}")
}

fn step(step: &Step) -> String {
    match step {
        Step::Read(key, None) | Step::ReadList(key, None) => format!("read {key}"),
        Step::Read(key, Some(value)) => format!("read {key} → {}", value_text(value.as_ref())),
        Step::Write(key, value) => format!("write {key} {}", value_text(value.as_ref())),
        Step::Append(key, item) => format!("append {key} {item}"),
        Step::ReadList(key, Some(items)) => format!("read {key} → {}", list(items)),
        Step::Transfer(from, to, amount) => format!("{from} pays {to} {amount}"),
    }
}

pub(crate) fn value_text(value: Option<&Text>) -> &str {
    value.map_or("nil", |value| value)
}

pub(crate) fn list(items: &[Text]) -> String {
    format!("[{}]", items.join(" "))
}

/// Shortens a text to at most `most` characters by replacing its middle with `…`.
pub fn short(text: &str, most: usize) -> String {
    let count = text.chars().count();
    if count <= most {
        return text.to_owned();
    }
    let begin = most / 2;
    let end = most - begin - 1;
    let mut short: String = text.chars().take(begin).collect();
    short.push('…');
    short.extend(text.chars().skip(count - end));
    short
}

/// Estimates a label's width in pixels, with padding. Non-ASCII characters count almost double.
pub(crate) fn label_width(label: &str) -> u32 {
    let tenths: u32 = label.chars().map(|c| if c.is_ascii() { 67 } else { 120 }).sum();
    tenths / 10 + 14
}

/// A client's name, or its number if it has no name.
pub(crate) fn client_id(history: &History, client: u32) -> String {
    history.name(client).map_or_else(|| client.to_string(), |name| name.to_string())
}

/// The phrase that refers to a client in explanations, such as `client 3`.
pub(crate) fn client_phrase(history: &History, client: u32) -> Phrase {
    phrase!("client {0}", client_id(history, client))
}
