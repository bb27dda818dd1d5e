//! The limits of a script. Reading refuses a script beyond them, before any statement runs.

/// The most characters in a script.
pub const CHARACTERS_MAX: usize = 200_000;
/// The most connections.
pub const CONNECTIONS_MAX: usize = 4;
/// The most statements that are labelled with a connection, over all connections.
pub const STATEMENTS_MAX: usize = 100;
/// The most rows in all `INSERT` statements together.
pub const ROWS_MAX: usize = 1_000;
/// The most setup statements, which are those without a connection label.
pub(crate) const SETUP_STATEMENTS_MAX: usize = 1_200;
/// The most tables.
pub const TABLES_MAX: usize = 20;
/// The most columns in a table.
pub const COLUMNS_MAX: usize = 100;
/// The most indexes on a table.
pub(crate) const INDEXES_MAX: usize = 16;
/// The deepest nesting of parentheses.
pub const NESTING_MAX: usize = 16;
/// The most operators and words in a statement, outside `CREATE TABLE`'s list of columns. Literals do not
/// count.
pub const OPERATORS_MAX: usize = 400;
/// The most key ranges that a condition may expand to.
pub(crate) const RANGES_MAX: usize = 500;
/// The most characters in a computed text.
pub const TEXT_MAX: usize = 10_000;
/// The most server states that one step leads to.
pub const STEP_OUTCOMES_MAX: usize = 1_000;
/// The most server states that are tracked at once for one order of the statements.
pub const OUTCOMES_MAX: usize = 64;
/// The most states in each stage of the search through every order.
pub const STATES_MAX: usize = 100_000;
/// The most statement orders that are counted. JSON numbers represent counts up to this value exactly.
pub(crate) const ORDERS_MAX: u128 = 1_000_000_000_000_000;
/// The number of random statement orders that are tried if there are too many to try all.
pub(crate) const SAMPLES: u64 = 500;
/// The most transactions that one search for a serial order replays.
pub(crate) const SERIAL_REPLAYS_MAX: usize = 2_000;
/// The limit on the work of classifying an anomaly: the product of a run's rows, committed statements and
/// committed transactions.
pub(crate) const NAMING_WORK_MAX: usize = 50_000;
