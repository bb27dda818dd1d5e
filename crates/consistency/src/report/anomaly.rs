//! A serialisable description of a transaction anomaly and its dependency cycle.

use serde::Serialize;
use stdx::Phrase;

use crate::formats::{Recorded, client_name};
use crate::history::{Text, label, short};
use crate::transactions::{Dependency, Finding};

/// The maximum number of a cycle's dependencies that are listed; the rest are only counted.
const DEPENDENCIES_MAX: usize = 30;
/// The maximum length of a transaction's description, in characters.
const TEXT_MAX: usize = 300;

/// A transaction anomaly, prepared for display.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AnomalyView {
    /// The anomaly's name, such as `G-single`.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub name: Phrase,
    /// A more specific name for the anomaly, such as `write skew`, if it has one.
    pub also: Option<&'static str>,
    /// The names of the isolation levels that the anomaly violates.
    pub excludes: Vec<String>,
    /// The dependency cycle: each transaction must precede the next, and the last the first. Empty if
    /// the anomaly is not a cycle.
    pub circle: Vec<DependencyView>,
    /// The number of dependencies omitted from a long cycle, just before its last entry.
    pub more: usize,
}

/// A transaction on a dependency cycle, and the reason why it must precede the next one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DependencyView {
    /// The transaction's index in the history.
    pub place: u32,
    /// The client's name.
    pub client: String,
    /// A description of the transaction's steps and results.
    pub text: String,
    /// The line of the file on which the transaction is called.
    pub line: u32,
    /// The reason why this transaction must precede the next one in the cycle.
    #[cfg_attr(test, ts(as = "stdx::Untranslated"))]
    pub why: Phrase,
    /// The kind of the dependency that leads to the next transaction, such as `anti-dependency`.
    pub kind: &'static str,
    #[serde(skip)]
    pub(super) key: Option<Text>,
}

/// Prepares an anomaly for display, with the client names and line numbers of its file.
pub fn anomaly(recorded: &Recorded, finding: &Finding) -> AnomalyView {
    let described = |dependency: &Dependency| {
        let record = &recorded.history.records[dependency.from as usize];
        DependencyView {
            place: dependency.from,
            client: client_name(recorded, record.client),
            text: short(&label(record), TEXT_MAX),
            line: recorded.lines.get(dependency.from as usize).copied().unwrap_or_default(),
            why: dependency.why.clone(),
            kind: dependency.kind.name(),
            key: dependency.key.clone(),
        }
    };
    let more = finding.circle.len().saturating_sub(DEPENDENCIES_MAX);
    // When a long cycle is truncated, leave room for its last dependency, which closes the cycle.
    let first =
        finding.circle.iter().take(finding.circle.len().min(DEPENDENCIES_MAX).saturating_sub(1));
    AnomalyView {
        name: finding.name.clone(),
        also: finding.also.map(|also| also.name()),
        excludes: finding.excludes.iter().map(|level| level.name()).collect(),
        circle: first.chain(finding.circle.last()).map(described).collect(),
        more,
    }
}
