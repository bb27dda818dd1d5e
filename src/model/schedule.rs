//! A schedule: the interleaved steps of transactions, as source code reports them by `show(schedule = …)`.

use serde::Serialize;
use stdx::Phrase;

use super::picture::Cell;

/// A schedule of transactions, with the labels for its figure.
#[derive(Clone, Debug, Default)]
pub struct Schedule {
    pub steps: Vec<ScheduleStep>,
    /// What each transaction is for, from T1 on.
    pub titles: Vec<Phrase>,
    /// The name of a number that the application cares about, and that number.
    pub gauge: Vec<Cell>,
    /// The index of the setting that selects an isolation level, and the name of each value.
    pub levels: Option<(usize, Vec<LevelName>)>,
    pub tests: Vec<AnomalyTest>,
}

#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LevelName {
    /// The family that the isolation level belongs to, such as a database's name; may be empty.
    pub family: Phrase,
    pub name: Phrase,
}

/// A run that provokes an anomaly.
#[derive(Clone, Debug)]
pub struct AnomalyTest {
    /// Hermitage's abbreviation, such as `G1a`.
    pub anomaly: Phrase,
    /// The index of the setting that selects the transactions, and its value.
    pub setting: (usize, u32),
    /// The index of each action of the run.
    pub actions: Vec<u8>,
}

#[derive(Clone, Debug)]
pub struct ScheduleStep {
    /// The transaction's number, from 1. The writes of transaction 0 are the initial values.
    pub transaction: u8,
    pub kind: StepKind,
    /// The row, or the text of a statement.
    pub key: String,
    /// The value read or written (empty for an absent row), the mode of a lock, the awaited transaction,
    /// the reason for an abort, or the result of a statement.
    pub value: String,
    /// The transaction whose version a read saw. Without it, the value must identify the version.
    pub writer: Option<u8>,
    /// Present for a *miss*, a read of a row that failed a predicate: the values that would have matched.
    pub matching: Option<Vec<String>>,
}

/// What a transaction does in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum StepKind {
    Begin,
    /// It begins, and takes a snapshot.
    Snapshot,
    Read,
    Write,
    /// It gets a lock, and holds it to its end.
    Lock,
    /// It waits for a lock.
    Wait,
    Commit,
    Abort,
    /// A statement has no effect.
    Skip,
    /// A statement starts or resumes. The steps up to the next statement belong to it.
    #[cfg_attr(feature = "typescript", ts(skip))]
    Statement,
}

impl StepKind {
    pub fn of(word: &str) -> Option<Self> {
        Some(match word {
            "begin" => StepKind::Begin,
            "snapshot" => StepKind::Snapshot,
            "statement" => StepKind::Statement,
            "read" | "miss" => StepKind::Read,
            "write" => StepKind::Write,
            "lock" => StepKind::Lock,
            "wait" => StepKind::Wait,
            "commit" => StepKind::Commit,
            "abort" => StepKind::Abort,
            "skip" => StepKind::Skip,
            _ => return None,
        })
    }
}
