//! Locks, as a server reports them.

use stdx::{Phrase, Say, phrase};

use crate::value::{Row, Value};

/// A lock that a transaction holds or waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Lock {
    /// The table's name.
    pub table: String,
    /// The index's name; `None` for PostgreSQL's locks on the table or its rows.
    pub index: Option<String>,
    /// Shared, exclusive, or a predicate lock.
    pub mode: LockMode,
    /// The part of the index or table.
    pub extent: Extent,
    /// The record's key; `None` for the end of the index, or for a lock on a whole page or table.
    pub key: Option<Row>,
    /// The key at which the gap begins; `None` for the start of the index.
    pub previous_key: Option<Row>,
    /// Granted, implicit or waiting.
    pub status: LockStatus,
    /// The key that a waiting insert adds.
    pub(crate) new_key: Option<Row>,
    /// The number of leading key columns that are displayed. The appended primary key is needed only to break
    /// ties.
    pub(crate) shown_parts: usize,
}

/// The strength of a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LockMode {
    /// Compatible with other shared locks.
    Shared,
    /// Compatible with no other lock on the record.
    Exclusive,
    /// PostgreSQL's `SIReadLock`, which records a read and blocks nobody.
    Predicate,
}

/// The part of an index or table that a lock covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Extent {
    /// One index record or row.
    Record,
    /// The gap before a record. A gap lock blocks only inserts.
    Gap,
    /// A record and the gap before it.
    NextKey,
    /// The right to insert into the gap before a record.
    InsertIntention,
    /// PostgreSQL: a page. The model keeps each table and each index on one page.
    Page,
    /// PostgreSQL: the whole table, with the rows that do not exist yet.
    Table,
}

/// Whether a transaction has its lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LockStatus {
    /// The transaction holds the lock.
    Granted,
    /// InnoDB: the transaction has written the record. `data_locks` omits such a lock.
    Implicit,
    /// The transaction waits for the lock.
    Waiting,
}

impl LockMode {
    /// The name in JSON.
    pub fn id(self) -> &'static str {
        match self {
            LockMode::Shared => "shared",
            LockMode::Exclusive => "exclusive",
            LockMode::Predicate => "predicate",
        }
    }
}

impl Extent {
    /// The name in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Extent::Record => "record",
            Extent::Gap => "gap",
            Extent::NextKey => "next-key",
            Extent::InsertIntention => "insert-intention",
            Extent::Page => "page",
            Extent::Table => "table",
        }
    }
}

impl LockStatus {
    /// The name in JSON.
    pub fn id(self) -> &'static str {
        match self {
            LockStatus::Granted => "granted",
            LockStatus::Implicit => "implicit",
            LockStatus::Waiting => "waiting",
        }
    }
}

impl Lock {
    /// The lock in words, such as "an exclusive lock on the gap (20, 30) of invoices.by_num".
    pub fn description(&self) -> Phrase {
        let (place, (from, to)) = (self.place(), self.ends());
        let part = match self.extent {
            Extent::InsertIntention => {
                return phrase!(
                    "an insert intention lock on the gap {0} of {1}",
                    self.gap(),
                    place
                );
            }
            _ if self.is_gap() => phrase!("the gap {0} of {1}", self.gap(), place),
            Extent::Record if self.index.is_some() => {
                phrase!("the key {0} of {1}", to, place)
            }
            Extent::Record => phrase!("the row {0} of {1}", to, place),
            Extent::Gap | Extent::NextKey => {
                phrase!("the interval {0} of {1}", format!("({from}, {to}]"), place)
            }
            Extent::Page => phrase!("a page of {0}", place),
            Extent::Table => phrase!("the whole table {0}", place),
        };
        match self.mode {
            LockMode::Shared => phrase!("a shared lock on {0}", part),
            LockMode::Exclusive => phrase!("an exclusive lock on {0}", part),
            LockMode::Predicate => phrase!("a predicate lock on {0}", part),
        }
    }

    /// A waiting lock in two words, such as "insert 24".
    pub fn request(&self) -> Phrase {
        match &self.new_key {
            Some(key) => phrase!("insert {0}", self.key_text(key)),
            None => phrase!("lock {0}", self.ends().1),
        }
    }

    /// Describes the awaited lock, as a phrase that completes the sentence "it needs …".
    pub(crate) fn need(&self) -> Phrase {
        match self.extent {
            Extent::InsertIntention => {
                phrase!("to insert into the gap {0} of {1}", self.gap(), self.place())
            }
            _ => self.description(),
        }
    }

    /// True if the lock covers a gap and no record.
    pub(crate) fn is_gap(&self) -> bool {
        self.extent == Extent::Gap || self.extent == Extent::NextKey && self.key.is_none()
    }

    /// The gap before the record, as an open interval.
    pub(crate) fn gap(&self) -> Phrase {
        let (from, to) = self.ends();
        format!("({from}, {to})").said()
    }

    fn place(&self) -> Phrase {
        match &self.index {
            Some(index) => format!("{}.{index}", self.table).said(),
            None => self.table.said(),
        }
    }

    fn ends(&self) -> (String, String) {
        let text = |key: &Option<Row>| key.as_deref().map(|key| self.key_text(key));
        (text(&self.previous_key).unwrap_or("-∞".into()), text(&self.key).unwrap_or("+∞".into()))
    }

    /// Formats a key with slashes between its parts, because a comma separates the ends of an interval.
    pub(crate) fn key_text(&self, key: &[Value]) -> String {
        Vec::from_iter(key.iter().take(self.shown_parts).map(Value::literal)).join("/")
    }
}
