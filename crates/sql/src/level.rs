//! Databases and their isolation levels.

use std::fmt;

/// A database that the crate models.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Database {
    /// PostgreSQL 15 and later.
    PostgreSql,
    /// MySQL 8.0.29 and later, with InnoDB.
    MySql,
}

impl Database {
    /// The name in lower case, as in `mysql/serializable`.
    pub fn id(self) -> &'static str {
        match self {
            Database::PostgreSql => "postgresql",
            Database::MySql => "mysql",
        }
    }

    /// The release against which the model is tested.
    pub fn version(self) -> &'static str {
        match self {
            Database::PostgreSql => "PostgreSQL 15",
            Database::MySql => "MySQL 9.6",
        }
    }

    pub(crate) fn is_mysql(self) -> bool {
        self == Database::MySql
    }
}

impl fmt::Display for Database {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Database::PostgreSql => "PostgreSQL",
            Database::MySql => "MySQL",
        })
    }
}

stdx::said_as_printed!(Database);

/// An isolation level of the SQL standard. Its meaning depends on the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Isolation {
    /// PostgreSQL treats this level as read committed.
    ReadUncommitted,
    /// PostgreSQL's default.
    ReadCommitted,
    /// MySQL's default.
    RepeatableRead,
    /// Serializable snapshot isolation in PostgreSQL, two-phase locking in MySQL.
    Serializable,
}

impl Isolation {
    /// All levels, from the weakest.
    pub const ALL: [Isolation; 4] = [
        Isolation::ReadUncommitted,
        Isolation::ReadCommitted,
        Isolation::RepeatableRead,
        Isolation::Serializable,
    ];

    /// The name with hyphens, as in `mysql/repeatable-read`.
    pub fn id(self) -> &'static str {
        match self {
            Isolation::ReadUncommitted => "read-uncommitted",
            Isolation::ReadCommitted => "read-committed",
            Isolation::RepeatableRead => "repeatable-read",
            Isolation::Serializable => "serializable",
        }
    }

    /// Parses the name of an isolation level, ignoring case and accepting spaces for hyphens.
    pub fn named(name: &str) -> Option<Isolation> {
        let id = name.to_ascii_lowercase().replace(' ', "-");
        Isolation::ALL.into_iter().find(|level| level.id() == id)
    }

    pub(crate) fn keeps_snapshot(self) -> bool {
        self >= Isolation::RepeatableRead
    }
}
