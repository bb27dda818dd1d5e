//! A parsed history, with the format and the line numbers of its file.

use super::subjects::Subject;
use crate::history::{Answer, History, OBJECTS, Object};

/// The file format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Log lines of Jepsen's etcd test.
    Etcd,
    /// Porcupine's key-value lines.
    Kv,
    /// EDN as Jepsen and Knossos store it.
    Edn,
    /// This crate's own format, with one JSON object per operation.
    Jsonl,
    /// Jepsen's log lines for any workload, or the text format of the Plume checker.
    Log,
    /// The events of Jepsen's EDN, in JSON.
    Json,
    /// Operations of etcd's robustness tests.
    Robustness,
}

/// Each format with its identifier and display name. A [`Format`] with several entries has variants
/// that are detected from the content.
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

/// A parsed history, with its format, type of object and line numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The format of the file that the history was read from.
    pub format: Format,
    /// The data type that the history operates on.
    pub object: Object,
    /// The object type or workload that determined how the file was interpreted.
    pub subject: Subject,
    /// The operations, in the order of their calls.
    pub history: History,
    /// For each operation, the line of the file on which it is called.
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

    /// True if the history is empty or all its operations were aborted.
    pub fn is_idle(&self) -> bool {
        self.history.records.iter().all(|record| record.answer == Answer::Aborted)
    }
}

/// A client's name in the file, or its number if it has no name.
pub fn client_name(recorded: &Recorded, client: u32) -> String {
    recorded.history.name(client).map_or_else(|| client.to_string(), |name| name.to_string())
}

/// The identifier of a history's format, and the name of its object type or workload.
pub fn named(recorded: &Recorded) -> (&'static str, &'static str) {
    let format = FORMATS.iter().find(|(format, ..)| *format == recorded.format);
    let object = OBJECTS.iter().find(|(object, _)| *object == recorded.object);
    let details = match recorded.subject.invariant {
        Some(_) => recorded.subject.name,
        None => object.map_or("", |(_, name)| *name),
    };
    (format.map_or("", |(_, name, _)| *name), details)
}
