//! The server's answers to statements.

use std::fmt;

use stdx::{Phrase, phrase};

use crate::level::Database;
use crate::value::Row;
use crate::wording::row_text;

/// The answer to one statement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Reply {
    /// Success without a result, as for `BEGIN`.
    Done,
    /// The rows of a `SELECT` or of `RETURNING`.
    Rows(Vec<Row>),
    /// The count of a write. MySQL counts only changed rows, and 2 for an upsert that updates.
    Affected(u32),
    /// An error.
    Failed(Failure),
    /// The client did not send the statement: its `IF` was false, or a value that it uses was never read.
    Skipped,
}

impl Reply {
    /// True if the statement has found or written a row.
    pub(crate) fn has_rows(&self) -> bool {
        match self {
            Reply::Rows(rows) => !rows.is_empty(),
            Reply::Affected(count) => *count > 0,
            _ => false,
        }
    }
}

/// Shared links contain a hash of this text, so it must not change.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done => f.write_str("done"),
            Reply::Rows(rows) => {
                write!(f, "[{}]", Vec::from_iter(rows.iter().map(|it| row_text(it))).join(", "))
            }
            Reply::Affected(count) => write!(f, "{count} affected"),
            Reply::Failed(failure) => f.write_str(failure.id()),
            Reply::Skipped => f.write_str("skipped"),
        }
    }
}

/// An error that the real server would report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Failure {
    /// The transaction is the victim of a deadlock.
    Deadlock,
    /// PostgreSQL: the row has changed since the transaction's snapshot.
    ConcurrentUpdate,
    /// PostgreSQL: the transaction's rw-dependencies could form a cycle.
    Dependencies,
    /// A unique index already has the key.
    Duplicate,
    /// A row is locked, and the statement has `NOWAIT`.
    Nowait,
    /// PostgreSQL: an earlier statement of the transaction has failed.
    Aborted,
    /// NULL for a `NOT NULL` column.
    Null,
    /// A `CHECK` constraint is false.
    Check,
    /// A number does not fit its type.
    OutOfRange,
    /// A text does not fit its column.
    TooLong,
    /// A division by zero.
    DivisionByZero,
    /// A write in a `READ ONLY` transaction.
    ReadOnly,
    /// `SET TRANSACTION` after the transaction's start (MySQL) or first query (PostgreSQL).
    ActiveTransaction,
    /// PostgreSQL: an upsert would update one row twice.
    Cardinality,
}

impl Failure {
    /// The name in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Failure::Deadlock => "deadlock",
            Failure::ConcurrentUpdate | Failure::Dependencies => "serialization",
            Failure::Duplicate => "duplicate",
            Failure::Nowait => "nowait",
            Failure::Aborted => "aborted",
            Failure::Null => "null",
            Failure::Check => "check",
            Failure::OutOfRange => "out-of-range",
            Failure::TooLong => "too-long",
            Failure::DivisionByZero => "division-by-zero",
            Failure::ReadOnly => "read-only",
            Failure::ActiveTransaction => "active-transaction",
            Failure::Cardinality => "cardinality",
        }
    }

    /// PostgreSQL's SQLSTATE or MySQL's error number; `None` if the failure has no single code.
    pub fn code(self, database: Database) -> Option<&'static str> {
        let (postgresql, mysql) = match self {
            Failure::Deadlock => (Some("40P01"), Some("1213")),
            Failure::ConcurrentUpdate | Failure::Dependencies => (Some("40001"), None),
            Failure::Duplicate => (Some("23505"), Some("1062")),
            Failure::Nowait => (Some("55P03"), Some("3572")),
            Failure::Aborted => (None, None),
            Failure::Null => (Some("23502"), None),
            Failure::Check => (Some("23514"), Some("3819")),
            Failure::OutOfRange => (Some("22003"), None),
            Failure::TooLong => (Some("22001"), Some("1406")),
            Failure::DivisionByZero => (Some("22012"), Some("1365")),
            Failure::ReadOnly => (Some("25006"), Some("1792")),
            Failure::ActiveTransaction => (Some("25001"), Some("1568")),
            Failure::Cardinality => (Some("21000"), None),
        };
        if database.is_mysql() { mysql } else { postgresql }
    }

    /// The failure in words.
    pub fn description(self) -> Phrase {
        match self {
            Failure::Deadlock => phrase!("deadlock"),
            Failure::ConcurrentUpdate => phrase!("the row has changed since the snapshot"),
            Failure::Dependencies => phrase!("the rw-dependencies could form a cycle"),
            Failure::Duplicate => phrase!("duplicate key"),
            Failure::Nowait => phrase!("the row is locked"),
            Failure::Aborted => phrase!("the transaction has already failed"),
            Failure::Null => phrase!("NULL in a NOT NULL column"),
            Failure::Check => phrase!("a CHECK constraint is violated"),
            Failure::OutOfRange => phrase!("a number is out of range"),
            Failure::TooLong => phrase!("a text is too long for its column"),
            Failure::DivisionByZero => phrase!("division by zero"),
            Failure::ReadOnly => phrase!("the transaction is read-only"),
            Failure::ActiveTransaction => phrase!("the transaction has already begun"),
            Failure::Cardinality => phrase!("the upsert would update one row twice"),
        }
    }
}

/// The reason why a statement cannot go on.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Stop {
    /// The statement waits for a lock. The store keeps its progress.
    Wait,
    /// The statement lets others overtake it. The store keeps its progress.
    Pause,
    Fail(Failure),
    /// The model does not know what the real server would do.
    Unmodelled(Phrase),
}

/// True if a statement with this result will go on later.
pub(crate) fn is_suspended(result: &Result<Reply, Stop>) -> bool {
    matches!(result, Err(Stop::Wait | Stop::Pause))
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Stop {
        Stop::Fail(failure)
    }
}
