//! A node's part of the figure.

use serde::{Deserialize, Serialize};

/// What people see of a node. Scenarios can `expect` its role, fields, data and log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct View {
    /// One word. A `leader` and a `candidate` have their own outlines.
    pub role: String,
    /// Its term, ballot or view.
    pub epoch: u64,
    /// Names and values. Without a log, the first four are on the stage; in Raft's figure, the first.
    pub fields: Vec<(String, String)>,
    /// Its copy of the clients' data, as keys and values.
    pub data: Vec<(String, String)>,
    /// With a log, nodes are drawn as rows that are aligned by index.
    pub log: Option<Log>,
}

/// The end of a log.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Log {
    /// The number of entries before these.
    pub skipped: u32,
    /// The epoch and a short text of each entry.
    pub entries: Vec<(u64, String)>,
    /// The number of decided entries, the skipped ones included.
    pub decided: u32,
}

impl View {
    /// A view with a role and an epoch.
    pub fn new(role: &str, epoch: u64) -> Self {
        View { role: role.into(), epoch, ..View::default() }
    }

    /// Adds a field.
    pub fn field(mut self, name: &str, value: impl ToString) -> Self {
        self.fields.push((name.into(), value.to_string()));
        self
    }

    /// Sets the data.
    pub fn data(self, data: Vec<(String, String)>) -> Self {
        View { data, ..self }
    }

    /// Sets the [`Log`].
    pub fn log(self, skipped: u32, entries: Vec<(u64, String)>, decided: u32) -> Self {
        View { log: Some(Log { skipped, entries, decided }), ..self }
    }
}
