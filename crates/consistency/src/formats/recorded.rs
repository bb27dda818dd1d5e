//! A parsed history, with the format and the line numbers of its file.

use super::subjects::Subject;
use crate::history::{Answer, History, OBJECTS, Object};

/// The format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Log lines of Jepsen's etcd test.
    Etcd,
    /// Porcupine's key-value lines.
    Kv,
    /// EDN as Jepsen and Knossos store it.
    Edn,
    /// Our own lines of JSON.
    Jsonl,
    /// Lines as Jepsen logs them, whatever it tests, or as Plume writes them.
    Log,
    /// The events of Jepsen's EDN, in JSON.
    Json,
    /// Operations of etcd's robustness tests.
    Robustness,
}

/// All formats with their words and names. The content tells the kinds of one [`Format`] apart.
pub const FORMATS: &[(Format, &str, &str)] = &[
    (Format::Etcd, "etcd", "log lines of Jepsen's etcd test"),
    (Format::Kv, "kv", "porcupine's key-value lines"),
    (Format::Edn, "edn", "Jepsen's EDN"),
    (Format::Jsonl, "jsonl", "JSON lines"),
    (Format::Log, "log", "Jepsen's log lines"),
    (Format::Json, "json", "Jepsen's events in JSON"),
    (Format::Robustness, "robustness", "operations of etcd's robustness tests"),
    (Format::Log, "plume", "Plume's text"),
    (Format::Jsonl, "array", "a JSON array"),
    (Format::Jsonl, "csv", "CSV"),
];

/// A history as it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The format.
    pub format: Format,
    /// The type of the object.
    pub object: Object,
    /// The subject of the history.
    pub subject: Subject,
    /// The operations, in the order of their calls.
    pub history: History,
    /// The line on which each of them is called.
    pub lines: Vec<u32>,
    /// The number of operations that failed.
    pub failed: u32,
}

impl Recorded {
    /// A history without operations.
    pub(super) fn new(format: Format, subject: Subject) -> Self {
        let (history, lines) = (History::default(), Vec::new());
        Recorded { format, object: subject.object, subject, history, lines, failed: 0 }
    }

    /// True if no operation is known to have happened.
    pub fn is_idle(&self) -> bool {
        self.history.records.iter().all(|record| record.answer == Answer::Aborted)
    }
}

/// The name of a client in the file.
pub fn client_name(recorded: &Recorded, client: u32) -> String {
    recorded.history.name(client).map_or_else(|| client.to_string(), |name| name.to_string())
}

/// The words of the format a history was read in and of what it is about: a type of object, or a test.
pub fn named(recorded: &Recorded) -> (&'static str, &'static str) {
    let format = FORMATS.iter().find(|(format, ..)| *format == recorded.format);
    let object = OBJECTS.iter().find(|(object, _)| *object == recorded.object);
    let details = match recorded.subject.invariant {
        Some(_) => recorded.subject.name,
        None => object.map_or("", |(_, name)| *name),
    };
    (format.map_or("", |(_, name, _)| *name), details)
}
