//! The data of the figure of SQL sessions. A connection is an index into `connections`.

use serde::Serialize;
use sql::{Extent, LockMode};
use stdx::Phrase;

use crate::page::session::versions::levels::AnomalyCell;

/// Derives what all types of the view need.
macro_rules! view_types {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        #[serde(rename_all = "camelCase")]
        $item
    )*};
}

view_types! {
    /// One step of a run of SQL.
    pub(crate) struct SessionsView {
        pub connections: Vec<String>,
        /// The modelled server, and the number of statements that each connection got.
        pub reading: Phrase,
        pub levels: Vec<LevelChip>,
        /// The steps so far, and then those still to come.
        pub rows: Vec<StatementRow>,
        /// The most important line comes first.
        pub lines: Vec<LockLine>,
        pub waits: Vec<Wait>,
        /// True if `lines` and `waits` show the moment before this step's rollback of a victim.
        pub is_deadlock: bool,
        pub tables: Vec<TableRows>,
        /// After the last step, the comparison with the serial orders.
        pub verdict: Option<Phrase>,
        /// False if `verdict` says that no serial order gives the result.
        pub is_serial: bool,
        /// Present if the server has a choice.
        pub outcomes: Option<Offer>,
        /// The number of actions up to the first deadlock, or else to the end.
        pub decisive_step: usize,
    }

    /// The result of the whole order at one level.
    pub(crate) struct LevelChip {
        /// The database.
        pub family: String,
        pub name: Phrase,
        pub label: Phrase,
        pub details: Phrase,
        pub mood: Mood,
        pub is_chosen: bool,
        /// A value for the setup field `steps`; absent if the level cannot run the script.
        pub run: Option<String>,
    }

    /// One level in the table of anomalies.
    pub(crate) struct AnomalyRow {
        /// The result of the open run's SQL at this level.
        pub level: LevelChip,
        pub cells: Vec<AnomalyCell>,
    }

    /// A fact, with a button that opens another run.
    pub(crate) struct Offer {
        pub text: Phrase,
        pub mood: Mood,
        pub button: Phrase,
        /// A value for the setup field `steps`; absent if there is no run to offer.
        pub run: Option<String>,
    }

    pub(crate) struct StatementRow {
        pub connection: usize,
        pub text: String,
        /// In the SQL text, from 1.
        pub line: u32,
        /// The index or scan that the model assumes; empty for a statement that searches no rows.
        pub scan: Phrase,
        /// Absent until the statement is sent.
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
        /// A null stands for keys that are left out.
        pub keys: Vec<Option<String>>,
        pub spans: Vec<LockSpan>,
    }

    /// The keys have the positions from 1. The ends of the index lie before and after them.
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
        /// With the names of the columns.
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
