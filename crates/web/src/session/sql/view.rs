//! The data of the figure of SQL sessions. A connection is an index into `connections`.

use serde::Serialize;
use sql::{Extent, LockMode};
use stdx::Phrase;

use crate::session::versions::levels::AnomalyCell;

/// Adds the common derives and serde attributes to each type of this view.
macro_rules! view_types {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        #[serde(rename_all = "camelCase")]
        $item
    )*};
}

view_types! {
    /// The figure of SQL sessions at one step.
    pub(crate) struct SessionsView {
        pub connections: Vec<String>,
        /// A sentence that names the modelled database server and says how many statements each connection
        /// has.
        pub reading: Phrase,
        pub levels: Vec<LevelChip>,
        /// The statements sent so far, followed by those still to be sent.
        pub rows: Vec<StatementRow>,
        /// The lock diagrams, one per index or table, the most important first.
        pub lines: Vec<LockLine>,
        pub waits: Vec<Wait>,
        /// True if this step hit a deadlock. `lines` and `waits` then show the state before the victim's
        /// rollback.
        pub is_deadlock: bool,
        pub tables: Vec<TableRows>,
        /// A sentence that compares the result with the serial orders; `None` before the last step.
        pub verdict: Option<Phrase>,
        /// False if `verdict` says that no serial order gives the result.
        pub is_serial: bool,
        /// A button that opens another outcome of the same statement order; `None` if there is only one
        /// outcome.
        pub outcomes: Option<Offer>,
        /// The number of actions up to the first deadlock, or else to the end.
        pub decisive_step: usize,
    }

    /// The result of running all statements in the current order at one isolation level.
    pub(crate) struct LevelChip {
        /// The name of the database that this isolation level belongs to.
        pub family: String,
        pub name: Phrase,
        pub label: Phrase,
        pub details: Phrase,
        pub mood: Mood,
        pub is_chosen: bool,
        /// The value for the setup field `steps` that opens this run; `None` if the level cannot run the
        /// script.
        pub run: Option<String>,
    }

    /// The row of one isolation level in the table of anomalies.
    pub(crate) struct AnomalyRow {
        /// The result of the open run's SQL at this level.
        pub level: LevelChip,
        pub cells: Vec<AnomalyCell>,
    }

    /// A message for the user, with a button that opens another run.
    pub(crate) struct Offer {
        pub text: Phrase,
        pub mood: Mood,
        pub button: Phrase,
        /// The value for the setup field `steps` that opens the other run; `None` if there is no such run.
        pub run: Option<String>,
    }

    pub(crate) struct StatementRow {
        pub connection: usize,
        pub text: String,
        /// The 1-based line of the statement in the SQL script.
        pub line: u32,
        /// The index or scan that the model assumes; empty for a statement that searches no rows.
        pub scan: Phrase,
        /// The statement's result; `None` until the statement is sent.
        pub result: Option<Phrase>,
        pub mood: Mood,
        /// True for a connection's first statement that is not sent yet.
        pub is_next: bool,
    }

    #[derive(Copy, PartialEq)]
    pub(crate) enum Mood {
        Neutral,
        Good,
        Warning,
        Bad,
    }

    /// The keys of an index, or the rows of a table, with their locks.
    pub(crate) struct LockLine {
        pub table: String,
        pub index: Option<String>,
        /// The keys in order. `None` stands for a range of keys that is omitted for lack of space.
        pub keys: Vec<Option<String>>,
        pub spans: Vec<LockSpan>,
    }

    /// One lock in a lock diagram. `from` and `to` are 1-based positions in the diagram's keys; 0 and the
    /// position after the last key stand for the two ends of the index.
    pub(crate) struct LockSpan {
        pub connection: usize,
        pub from: usize,
        pub to: usize,
        /// True if the lock covers the record at `to`.
        pub has_record: bool,
        /// True if an insert waits to add the key at `to`.
        pub is_insert: bool,
        pub is_exclusive: bool,
        /// True for a predicate lock, which blocks nobody.
        pub is_predicate: bool,
        pub is_waiting: bool,
        pub description: Phrase,
    }

    /// An edge of the waits-for graph.
    pub(crate) struct Wait {
        pub from: usize,
        pub to: usize,
        pub label: Phrase,
    }

    /// The first committed rows of a table.
    pub(crate) struct TableRows {
        /// The table's name followed by its column names, as in `t (id, value)`.
        pub name: String,
        pub rows: Vec<String>,
        pub count: usize,
    }
}

impl From<sql::Mood> for Mood {
    fn from(mood: sql::Mood) -> Mood {
        match mood {
            sql::Mood::Good => Mood::Good,
            sql::Mood::Warning => Mood::Warning,
            sql::Mood::Bad => Mood::Bad,
            _ => Mood::Neutral,
        }
    }
}

impl From<sql::LockLine> for LockLine {
    fn from(line: sql::LockLine) -> LockLine {
        let count = line.keys.len();
        let span = |span: sql::LockSpan| LockSpan {
            connection: span.connection,
            from: span.from,
            to: span.to,
            has_record: matches!(span.extent, Extent::Record | Extent::NextKey) && span.to <= count,
            is_insert: span.extent == Extent::InsertIntention,
            is_exclusive: span.mode == LockMode::Exclusive,
            is_predicate: span.mode == LockMode::Predicate,
            is_waiting: span.is_waiting,
            description: span.description,
        };
        let spans = line.spans.into_iter().map(span).collect();
        LockLine { table: line.table, index: line.index, keys: line.keys, spans }
    }
}
