//! One connection: its settings, its transaction, and the execution of its statements.

use stdx::phrase;

use crate::expression::Scope;
use crate::level::{Database, Isolation};
use crate::plan::Plan;
use crate::reply::{Failure, Reply, Stop};
use crate::statement::{Action, Control, Data, Mode, Modes};
use crate::store::{Request, Store, Transaction, TransactionId};
use crate::value::Row;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Session {
    database: Database,
    defaults: Modes,
    /// MySQL: the modes that `SET TRANSACTION` has given to the next transaction.
    next: Modes,
    is_autocommit: bool,
    pub transaction: Option<Transaction>,
    has_queried: bool,
    /// PostgreSQL: the transaction is rolled back, and ignores statements until its end.
    has_failed: bool,
}

impl Session {
    pub fn new(database: Database, isolation: Isolation) -> Session {
        Session {
            database,
            defaults: Modes { isolation: Some(isolation), is_read_only: None },
            next: Modes::default(),
            is_autocommit: true,
            transaction: None,
            has_queried: false,
            has_failed: false,
        }
    }

    /// The level of the open transaction, or else of the next one.
    pub fn isolation(&self) -> Option<Isolation> {
        self.transaction.map(|it| it.isolation).or(self.next.or(self.defaults).isolation)
    }

    fn begin(&mut self, id: TransactionId, modes: Modes, is_autocommit: bool) -> Transaction {
        let modes = modes.or(std::mem::take(&mut self.next)).or(self.defaults);
        let isolation = modes.isolation.unwrap_or(Isolation::ReadCommitted);
        let is_read_only = modes.is_read_only == Some(true);
        *self.transaction.insert(Transaction { id, isolation, is_read_only, is_autocommit })
    }

    fn end(&mut self, store: &mut dyn Store, commits: bool) -> Result<(), Failure> {
        let has_failed = std::mem::take(&mut self.has_failed);
        self.has_queried = false;
        match self.transaction.take() {
            Some(_) if has_failed && commits => return Err(Failure::Aborted),
            Some(transaction) if commits => return store.commit(transaction.id),
            Some(transaction) => store.roll_back(transaction.id),
            None => {}
        }
        Ok(())
    }

    /// Handles a statement's error. MySQL ends the transaction only for a deadlock; PostgreSQL always does.
    pub fn fail(&mut self, store: &mut dyn Store, failure: Failure) {
        let Some(transaction) = self.transaction else { return };
        let is_mysql = self.database.is_mysql();
        if transaction.is_autocommit || is_mysql && failure == Failure::Deadlock {
            // A rollback cannot fail.
            let _ = self.end(store, false);
        } else if !is_mysql {
            store.roll_back(transaction.id);
            self.has_failed = true;
        }
    }

    /// Executes a statement that controls the transaction or the session. If it begins a transaction, that
    /// gets the id `id`.
    pub fn control(
        &mut self,
        store: &mut dyn Store,
        id: TransactionId,
        control: Control,
    ) -> Result<(), Stop> {
        let (is_mysql, is_open) = (self.database.is_mysql(), self.transaction.is_some());
        match control {
            Control::Commit | Control::Rollback => {
                self.next = Modes::default();
                self.end(store, control == Control::Commit)?;
            }
            _ if self.has_failed => return Err(Failure::Aborted.into()),
            Control::Begin { modes, takes_snapshot } if is_mysql || !is_open => {
                self.end(store, true)?;
                let transaction = self.begin(id, modes, false);
                if takes_snapshot {
                    store.take_snapshot(transaction);
                }
            }
            Control::SetTransaction(_) if is_mysql && is_open => {
                return Err(Failure::ActiveTransaction.into());
            }
            Control::SetTransaction(modes) if is_mysql => self.next = modes.or(self.next),
            Control::Begin { modes, .. } | Control::SetTransaction(modes) => self.change(modes)?,
            Control::SetSession(_) if is_open && !is_mysql => {
                let message = phrase!("set a session's defaults outside a transaction");
                return Err(Stop::Unmodelled(message));
            }
            Control::SetSession(modes) => {
                self.defaults = modes.or(self.defaults);
                self.next.isolation.take_if(|_| modes.isolation.is_some());
                self.next.is_read_only.take_if(|_| modes.is_read_only.is_some());
            }
            Control::SetAutocommit(is_on) => {
                if is_on && !self.is_autocommit {
                    self.end(store, true)?;
                }
                self.is_autocommit = is_on;
            }
        }
        Ok(())
    }

    /// PostgreSQL's `SET TRANSACTION`, which does nothing outside a transaction.
    fn change(&mut self, modes: Modes) -> Result<(), Failure> {
        let Some(transaction) = &mut self.transaction else { return Ok(()) };
        let isolation = modes.isolation.unwrap_or(transaction.isolation);
        let is_read_only = modes.is_read_only.unwrap_or(transaction.is_read_only);
        let is_weakened = transaction.is_read_only && !is_read_only;
        if self.has_queried && (isolation != transaction.isolation || is_weakened) {
            return Err(Failure::ActiveTransaction);
        }
        (transaction.isolation, transaction.is_read_only) = (isolation, is_read_only);
        Ok(())
    }

    /// Starts or continues a statement that reads or writes rows. Only the id of `request.transaction` is
    /// used, in case this statement begins a transaction.
    pub fn execute(&mut self, store: &mut dyn Store, request: Request<'_>) -> Result<Reply, Stop> {
        let Request { data, scope, transaction: Transaction { id, .. }, .. } = request;
        let is_mysql = self.database.is_mysql();
        if self.has_failed {
            return Err(Failure::Aborted.into());
        }
        // MySQL begins a transaction only for a statement with a table.
        if is_mysql && matches!(data.action, Action::Compute(_)) {
            return compute(data, scope);
        }
        let writes = data.locking().is_some_and(|it| it.mode == Mode::Exclusive || !is_mysql);
        let transaction = match self.transaction {
            Some(transaction) => transaction,
            // MySQL rejects the write before it begins a transaction, so `SET TRANSACTION` stays in force.
            None if writes && self.next.is_read_only == Some(true) => {
                return Err(Failure::ReadOnly.into());
            }
            None => self.begin(id, Modes::default(), self.is_autocommit),
        };
        self.has_queried = true;
        if transaction.is_read_only && writes {
            return Err(Failure::ReadOnly.into());
        }
        let reply = run(store, Request { transaction, ..request })?;
        if transaction.is_autocommit {
            self.end(store, true)?;
        }
        Ok(reply)
    }
}

pub(crate) fn run(store: &mut dyn Store, request: Request<'_>) -> Result<Reply, Stop> {
    let Request { tables, data, scope, .. } = request;
    match &data.action {
        Action::Compute(_) => {
            store.take_snapshot(request.transaction);
            compute(data, scope)
        }
        Action::Scan(scan) => {
            let plan =
                Plan::new(&tables[scan.table], scan, data.output.as_ref(), scope, request.route)?;
            store.scan(request, scan, &plan)
        }
        Action::Insert(insert) => store.insert(request, insert),
    }
}

fn compute(data: &Data, scope: Scope<'_>) -> Result<Reply, Stop> {
    let has_row = match &data.action {
        Action::Compute(Some(condition)) => condition.holds(scope)?,
        _ => true,
    };
    let rows = Vec::from_iter(has_row.then(Row::default));
    data.output.as_ref().map_or(Ok(Reply::Done), |output| output.of(&rows, scope).map(Reply::Rows))
}
