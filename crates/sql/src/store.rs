//! The interface between the sessions and a database's storage.

use std::any::Any;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::{Hash, Hasher};

use crate::expression::Scope;
use crate::journal::Journal;
use crate::level::Isolation;
use crate::lock::Lock;
use crate::plan::{Plan, Route};
use crate::refusal::Position;
use crate::reply::{Failure, Reply, Stop};
use crate::schema::Table;
use crate::statement::{Data, Insert, Scan};
use crate::value::{Key, Row, Value};

/// A transaction, by the number of its first statement, so that ids do not depend on the order of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TransactionId(u8);

impl TransactionId {
    /// The writer of the initial rows.
    pub const SETUP: TransactionId = TransactionId(0);

    pub fn of(first_statement: usize) -> TransactionId {
        TransactionId(first_statement as u8 + 1)
    }

    pub(crate) fn first_statement(self) -> usize {
        usize::from(self.0) - 1
    }
}

/// A set of transactions. A snapshot is the set of those that had committed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Transactions(u128);

const _: () = assert!(crate::limits::STATEMENTS_MAX < u128::BITS as usize);

impl Transactions {
    pub const ALL: Transactions = Transactions(u128::MAX);

    pub fn contains(self, id: TransactionId) -> bool {
        self.0 >> id.0 & 1 == 1
    }

    pub fn insert(&mut self, id: TransactionId) {
        self.0 |= 1 << id.0;
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    pub id: TransactionId,
    pub isolation: Isolation,
    pub is_read_only: bool,
    /// True if the transaction is one statement outside `BEGIN`.
    pub is_autocommit: bool,
}

impl Transaction {
    /// A transaction of the setup or of a serial replay, which runs alone.
    pub fn alone(id: TransactionId) -> Transaction {
        Transaction {
            id,
            isolation: Isolation::ReadCommitted,
            is_read_only: false,
            is_autocommit: false,
        }
    }
}

/// A row as one transaction has written it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Version {
    pub writer: TransactionId,
    pub row: Row,
    pub is_deleted: bool,
}

/// The generated values, by the statement's position, its row and the column.
pub(crate) type Generated = BTreeMap<(Position, usize, usize), Value>;

/// A statement that a transaction executes.
#[derive(Clone, Copy)]
pub(crate) struct Request<'a> {
    pub transaction: Transaction,
    pub position: Position,
    pub tables: &'a [Table],
    pub data: &'a Data,
    pub scope: Scope<'a>,
    pub journal: &'a Journal,
    /// The access path that the server has chosen; `None` for the usual one.
    pub route: Option<Route>,
}

impl Request<'_> {
    /// The reply for the rows that the statement has found or written.
    pub fn reply(&self, rows: &[Row], affected: u32) -> Result<Reply, Stop> {
        match &self.data.output {
            Some(output) => {
                self.journal.returned.replace(rows.to_vec());
                output.of(rows, self.scope).map(Reply::Rows)
            }
            None => Ok(Reply::Affected(affected)),
        }
    }
}

/// `Clone`, `Eq` and `Hash` for a store of either database. With a trait object instead of an enum, code
/// that only runs a server needs no copy of the stores' code in its WebAssembly module.
pub(crate) trait StoreValue: Any + Debug + Send + Sync {
    fn cloned(&self) -> Box<dyn Store>;

    fn equals(&self, other: &dyn Any) -> bool;

    fn hash_into(&self, hasher: &mut dyn Hasher);
}

impl<T: Store + Clone + Eq + Hash> StoreValue for T {
    fn cloned(&self) -> Box<dyn Store> {
        Box::new(self.clone())
    }

    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

/// The store of one of the databases.
#[derive(Debug)]
pub(crate) struct Engine(pub Box<dyn Store>);

impl Clone for Engine {
    fn clone(&self) -> Engine {
        Engine(self.0.cloned())
    }
}

impl PartialEq for Engine {
    fn eq(&self, other: &Engine) -> bool {
        self.0.equals(&*other.0)
    }
}

impl Eq for Engine {}

impl Hash for Engine {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.hash_into(hasher);
    }
}

/// Rows, locks, and the progress of the statements that wait.
pub(crate) trait Store: StoreValue {
    /// Starts a statement, or continues the one for which this transaction has waited.
    fn scan(&mut self, request: Request<'_>, scan: &Scan, plan: &Plan) -> Result<Reply, Stop>;

    /// Starts or continues an insert.
    fn insert(&mut self, request: Request<'_>, insert: &Insert) -> Result<Reply, Stop>;

    /// Takes the transaction's snapshot, if its level keeps one and it has none yet.
    fn take_snapshot(&mut self, transaction: Transaction);

    fn commit(&mut self, id: TransactionId) -> Result<(), Failure>;

    fn roll_back(&mut self, id: TransactionId);

    /// The transactions that this one waits for; empty if it can go on.
    fn blockers(&self, id: TransactionId) -> Vec<TransactionId>;

    /// The likeliest victim of a deadlock. `cycle` is ordered by the start of each wait.
    fn victim(&self, cycle: &[TransactionId]) -> TransactionId;

    /// Removes the versions that the setup has replaced, as a server does after a while.
    fn purge(&mut self, tables: &[Table]);

    /// True if a table has a deleted key that bounds a gap, and that no snapshot needs.
    fn can_purge(&self, _table: usize) -> bool {
        false
    }

    /// Purges a table's deleted keys that no snapshot needs.
    fn purge_table(&mut self, _table: usize) {}

    /// Reorders the initial rows of a table, if the database keeps them in no particular order.
    fn rearrange(&mut self, _table: usize, _definition: &Table, _arrangement: u8) {}

    /// All locks, with their owners.
    fn locks(&self, tables: &[Table]) -> Vec<(TransactionId, Lock)>;

    fn committed(&self) -> Transactions;

    /// The generated column values. An insert takes its value from here if there is one, so that a replay can
    /// repeat a run's values.
    fn generated(&self) -> &Generated;

    fn generated_mut(&mut self) -> &mut Generated;

    /// The transactions whose changes an open transaction's snapshot contains.
    fn read_view(&self, id: TransactionId) -> Option<Transactions>;

    /// The versions of each row, from the oldest, uncommitted ones included. A row keeps its key for a run.
    fn versions(&self, table: usize) -> BTreeMap<Key, Vec<Version>>;

    /// The committed rows of a table.
    fn rows(&self, table: usize) -> Vec<Row>;
}
