//! An anomaly of transactions as plain data: its circle, which pages draw.

use serde::Serialize;

use crate::formats::{Recorded, client_name};
use crate::history::{label, short};
use crate::transactions::{Dependency, Finding};

/// The most dependencies of a circle that are told; of the rest their count.
const DEPENDENCIES_MAX: usize = 30;
/// The most characters of a transaction that are told.
const TEXT_MAX: usize = 300;

/// An anomaly of transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AnomalyView {
    /// Its name, such as `G-single`.
    pub name: String,
    /// The narrower name that it has, too.
    pub also: Option<&'static str>,
    /// The levels of isolation that it excludes.
    pub excludes: Vec<String>,
    /// The circle: each transaction depends on the one before, and the first on the last. Empty where it
    /// takes none.
    pub circle: Vec<DependencyView>,
    /// The number of further dependencies before the last.
    pub more: usize,
}

/// A transaction of a circle, and why the next one comes after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DependencyView {
    /// Its place in the history.
    pub place: u32,
    /// The client's name.
    pub client: String,
    /// The transaction and its answer.
    pub text: String,
    /// The line on which it is called.
    pub line: u32,
    /// Why the next one comes after it, and the first after the last.
    pub why: String,
    /// The kind of that dependency.
    pub kind: &'static str,
}

/// An anomaly that breaks a level of isolation, for pages to draw.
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
        }
    };
    let more = finding.circle.len().saturating_sub(DEPENDENCIES_MAX);
    // The last one closes the circle, however long it is.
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
