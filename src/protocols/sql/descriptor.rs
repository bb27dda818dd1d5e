//! The protocol descriptor for SQL scripts, and the isolation levels that they can run at.

use sql::Database::{MySql, PostgreSql};
use sql::Isolation::{ReadCommitted, ReadUncommitted, RepeatableRead, Serializable};
use sql::{Database, Isolation};

use crate::protocol::{CommandKind, Descriptor, Invariant, Setting, SettingRange};

/// The name in scenarios.
pub const ID: &str = "sql";

/// The values of the setting `level`. Append only: links hold the index.
pub const LEVELS: [(Database, Isolation); 7] = [
    (PostgreSql, ReadCommitted),
    (PostgreSql, RepeatableRead),
    (PostgreSql, Serializable),
    (MySql, ReadCommitted),
    (MySql, RepeatableRead),
    (MySql, Serializable),
    (MySql, ReadUncommitted),
];

/// The words for [`LEVELS`] in a scenario.
pub const LEVEL_NAMES: [&str; LEVELS.len()] = [
    "postgresql-read-committed",
    "postgresql-repeatable-read",
    "postgresql-serializable",
    "mysql-read-committed",
    "mysql-repeatable-read",
    "mysql-serializable",
    "mysql-read-uncommitted",
];

/// The index of MySQL's repeatable read.
const DEFAULT_LEVEL: u32 = 4;

const fn step(name: &'static str, text: &'static str) -> CommandKind {
    CommandKind { name, text }
}

pub const DESCRIPTOR: Descriptor = Descriptor {
    id: ID,
    title: "SQL transactions",
    source: "PostgreSQL 15 and MySQL 9.6",
    guarantee: "Read committed or more, except at READ UNCOMMITTED in MySQL.",
    period: "step",
    nodes_default: 1,
    nodes_range: (1, 1),
    messages: &[],
    timers: &[],
    commands: &[
        step("step-T1", "The first connection sends its next statement."),
        step("step-T2", "The second connection sends its next statement."),
        step("step-T3", "The third connection sends its next statement."),
        step("step-T4", "The fourth connection sends its next statement."),
    ],
    rules: &[],
    invariants: &[Invariant {
        id: "serializable-level",
        source: "SQL standard",
        text: "Serializable transactions that skip no locked rows give the result of a serial order.",
    }],
    settings: &[Setting {
        id: "level",
        text: "The database, and the default isolation level of its connections.",
        default: DEFAULT_LEVEL,
        range: SettingRange::Choice(&LEVEL_NAMES),
    }],
    operations: &[],
};

const _: () = assert!(DESCRIPTOR.commands.len() == sql::limits::CONNECTIONS_MAX);
