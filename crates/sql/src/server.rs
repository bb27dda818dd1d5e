//! A server with its connections: the queueing of statements, the waking of waiters, and deadlocks.

mod choices;
pub(crate) mod overwrites;
mod replay;

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use stdx::{Phrase, phrase};

use self::overwrites::Overwrites;
use crate::choice::Choice;
use crate::clock::Clock;
use crate::expression::Scope;
use crate::innodb::InnoDb;
use crate::journal::Journal;
use crate::level::{Database, Isolation};
use crate::lock::{Lock, LockStatus};
use crate::plan::{Plan, Route};
use crate::postgres::Postgres;
use crate::refusal::Refusal;
use crate::reply::{Failure, Reply, Stop, is_suspended};
use crate::script::{Script, Statement};
use crate::session::{self, Session};
use crate::statement::{Action, Command, Control, Modes};
use crate::store::{Engine, Request, Store, Transaction, TransactionId};
use crate::value::{Row, Value, sort_rows};

/// A server in the middle of a script. Statements are named by their position in [`Script::statements`].
#[derive(Clone, Debug)]
pub struct Server {
    script: Arc<Script>,
    /// The default isolation level of each connection.
    isolation: Isolation,
    state: State,
    has_waited: Vec<bool>,
    chosen: Chosen,
}

/// The nondeterministic choices made so far. Servers that differ only in these behave alike from now on, and
/// count as equal.
#[derive(Clone, Debug, Default)]
struct Chosen {
    routes: BTreeMap<usize, Route>,
    /// The tables whose initial rows were reordered, each with the number of its arrangement.
    arrangements: Vec<(usize, u8)>,
    /// The number of locks after which the statement of the next move pauses.
    pause: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    engine: Engine,
    sessions: Vec<Session>,
    /// The statements that have been typed and not started, in the order of typing.
    queued: Vec<usize>,
    /// The statements that have started and not finished, in the order of their latest waits.
    waiting: Vec<usize>,
    /// The statements that have paused so that others can overtake them.
    paused: Vec<usize>,
    replies: Vec<Option<Reply>>,
    /// The transaction in which each statement has run.
    owners: Vec<Option<TransactionId>>,
    /// The access paths of the unfinished statements that do not use their usual plan.
    routes: BTreeMap<usize, Route>,
    /// The updates and upserts that have found a row, and left it as it was.
    matched: BTreeSet<usize>,
    clock: Clock,
    overwrites: Overwrites,
}

/// An event at the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Move {
    /// The user types a statement. It queues while its connection is busy.
    Type(usize),
    /// The server starts a queued statement.
    Start(usize),
    /// The server departs from its usual behaviour, for the move that follows.
    Choose(usize, Choice),
    /// A statement goes on after a wait or a pause.
    Resume(usize),
    /// A waiting statement fails as the victim of a deadlock.
    Abort(usize),
}

/// The way in which a run finds a statement's rows.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Access {
    /// A scan of the index with this name.
    Index(String),
    /// A scan of all keys of the index with this name.
    WholeIndex(String),
    /// A search in the index with this name, whose rows are then read in their order of storage.
    Bitmap(String),
    /// A scan of the whole table.
    Table,
    /// No scan, because the condition cannot be true.
    Nothing,
}

impl Access {
    /// The scan in words.
    pub fn description(&self) -> Phrase {
        match self {
            Access::Index(name) => phrase!("index {0}", *name),
            Access::WholeIndex(name) => phrase!("all of index {0}", *name),
            Access::Bitmap(name) => phrase!("bitmap scan of index {0}", *name),
            Access::Table => phrase!("table scan"),
            Access::Nothing => phrase!("no scan"),
        }
    }
}

impl Move {
    pub fn statement(self) -> usize {
        let (Move::Type(number)
        | Move::Start(number)
        | Move::Resume(number)
        | Move::Abort(number)
        | Move::Choose(number, _)) = self;
        number
    }
}

impl Server {
    /// A server with the script's tables and initial rows, whose connections default to `isolation`.
    pub(crate) fn new(script: Arc<Script>, isolation: Isolation) -> Result<Server, Refusal> {
        let mut engine = match script.database {
            Database::MySql => Engine(Box::new(InnoDb::new(&script.tables))),
            Database::PostgreSql => Engine(Box::new(Postgres::new(&script.tables))),
        };
        set_up(&mut *engine.0, &script)?;
        let state = State {
            engine,
            sessions: vec![Session::new(script.database, isolation); script.connections.len()],
            queued: Vec::new(),
            waiting: Vec::new(),
            replies: vec![None; script.statements.len()],
            paused: Vec::new(),
            routes: BTreeMap::new(),
            matched: BTreeSet::new(),
            clock: Clock::default(),
            overwrites: Overwrites::default(),
            owners: vec![None; script.statements.len()],
        };
        let has_waited = vec![false; script.statements.len()];
        Ok(Server { script, isolation, state, has_waited, chosen: Chosen::default() })
    }

    /// The script that the server runs.
    pub fn script(&self) -> &Script {
        &self.script
    }

    /// The moves that the server may make next, from the likeliest. Empty when it waits for the user.
    pub(crate) fn moves(&self) -> Vec<Move> {
        let unsettled = self.unsettled();
        if !unsettled.is_empty() {
            return unsettled;
        }
        let is_idle = |statement: &usize| !self.is_busy(self.connection_of(*statement));
        Vec::from_iter(self.state.queued.iter().copied().find(is_idle).map(Move::Start))
    }

    /// The statements that have paused, and can go on at any time.
    pub(crate) fn paused(&self) -> &[usize] {
        &self.state.paused
    }

    fn is_running(&self, statement: usize) -> bool {
        self.state.waiting.contains(&statement) || self.state.paused.contains(&statement)
    }

    /// True if a statement of the connection waits or has paused.
    pub(crate) fn is_busy(&self, connection: usize) -> bool {
        let mut running = self.state.waiting.iter().chain(&self.state.paused);
        running.any(|&it| self.connection_of(it) == connection)
    }

    /// A hash of everything that determines later replies and the verdict. It ignores which statements have
    /// had to wait.
    pub(crate) fn outlook(&self) -> u64 {
        stdx::stable_hash::hash_of(&self.state)
    }

    /// The moves that resume waiters which can go on, or else those that abort the possible victims of a
    /// deadlock.
    fn unsettled(&self) -> Vec<Move> {
        let waiting = self.state.waiting.iter().copied();
        let woken = waiting.filter(|&it| self.blockers(self.connection_of(it)).is_empty());
        let woken = Vec::from_iter(woken.map(Move::Resume));
        if !woken.is_empty() {
            return woken;
        }
        let mut cycle = self.deadlock();
        let ids = Vec::from_iter(cycle.iter().filter_map(|&it| self.transaction_of(it)));
        let victim = self.store().victim(&ids);
        cycle.sort_by_key(|&statement| self.transaction_of(statement) != Some(victim));
        cycle.into_iter().map(Move::Abort).collect()
    }

    /// The waiting statements that are part of a cycle of waits.
    pub fn deadlock(&self) -> Vec<usize> {
        let is_in_cycle = |statement: &usize| {
            let start = self.connection_of(*statement);
            let mut reached = self.blockers(start);
            for _ in 0..self.state.waiting.len() {
                reached.extend(reached.clone().into_iter().flat_map(|it| self.blockers(it)));
                reached.sort_unstable();
                reached.dedup();
            }
            reached.contains(&start)
        };
        self.state.waiting.iter().copied().filter(is_in_cycle).collect()
    }

    /// Makes one of [`Server::moves`]; or, if there is none, types a connection's next statement.
    /// Returns the rows that the move has locked.
    pub(crate) fn apply(&mut self, step: Move) -> Result<Vec<Row>, Refusal> {
        let journal = Journal { pause: self.chosen.pause.take(), ..Journal::default() };
        match step {
            Move::Type(statement) => self.state.queued.push(statement),
            Move::Choose(statement, choice) => self.choose(statement, choice),
            Move::Start(statement) | Move::Resume(statement) => {
                let ticks = self.script.timing.as_ref().is_some_and(|it| it.ticks[statement]);
                if ticks && step == Move::Start(statement) {
                    self.state.clock.stamp(statement, self.timed_with(statement));
                }
                self.state.queued.retain(|other| *other != statement);
                let result = self.execute(statement, &journal);
                if !journal.updated.borrow().is_empty()
                    && (result == Ok(Reply::Affected(0))
                        || self.script.statements[statement]
                            .keeps_existing_row(&self.script.tables))
                {
                    self.state.matched.insert(statement);
                }
                self.note_overwrites(statement, &journal);
                self.conclude(statement, result)?;
            }
            Move::Abort(statement) => self.conclude(statement, Err(Failure::Deadlock.into()))?,
        }
        if self.unsettled().is_empty() {
            self.state.waiting.iter().for_each(|&statement| self.has_waited[statement] = true);
        }
        Ok(journal.locked.into_inner())
    }

    /// Replays a move that has already succeeded in the same state.
    pub(crate) fn repeat(&mut self, made: Move) {
        self.apply(made).expect("the server is deterministic");
    }

    pub(crate) fn store(&self) -> &dyn Store {
        &*self.state.engine.0
    }

    pub(crate) fn owner(&self, statement: usize) -> Option<TransactionId> {
        self.state.owners[statement]
    }

    /// True for a statement of this connection that the user has not typed yet.
    pub(crate) fn is_untyped(&self, statement: usize, connection: usize) -> bool {
        let State { queued, replies, .. } = &self.state;
        self.connection_of(statement) == connection
            && replies[statement].is_none()
            && !queued.contains(&statement)
            && !self.is_running(statement)
    }

    /// True if a user sees the same replies, waits and tables on both servers.
    pub fn looks_like(&self, other: &Server) -> bool {
        (0..self.script.statements.len()).all(|it| self.reply(it) == other.reply(it))
            && self.has_waited == other.has_waited
            && self.tables() == other.tables()
    }

    fn execute(&mut self, number: usize, journal: &Journal) -> Result<Reply, Stop> {
        let (statement, variables) = (&self.script.statements[number], self.variables(number));
        let (scope, route) = (self.scope(number, &variables), self.route(number));
        if variables.contains(&None)
            || !statement.guard.as_ref().map_or(Ok(true), |it| it.holds(scope))?
        {
            return Ok(Reply::Skipped);
        }
        let store = &mut *self.state.engine.0;
        let (session, id) =
            (&mut self.state.sessions[statement.connection], TransactionId::of(number));
        if statement.implies_begin && session.transaction.is_none() {
            let begin = Control::Begin { modes: Modes::default(), takes_snapshot: false };
            session.control(store, id, begin)?;
        }
        let new_id = matches!(statement.command, Command::Data(_)).then_some(id);
        self.state.owners[number] = session.transaction.map(|it| it.id).or(new_id);
        let reply = match &statement.command {
            Command::Control(control) => {
                session.control(store, id, *control).map(|()| Reply::Done)?
            }
            Command::Data(data) => {
                let (tables, position) = (&self.script.tables[..], statement.position);
                let transaction = Transaction::alone(id);
                session.execute(
                    store,
                    Request { transaction, position, tables, data, scope, journal, route },
                )?
            }
        };
        match &reply {
            Reply::Rows(rows) if statement.stores_row && rows.len() > 1 => Err(Stop::Unmodelled(
                phrase!("INTO takes one row, but the query returns {0}", rows.len()),
            )),
            _ => Ok(reply),
        }
    }

    fn conclude(&mut self, number: usize, result: Result<Reply, Stop>) -> Result<(), Refusal> {
        let (statement, state) = (&self.script.statements[number], &mut self.state);
        state.waiting.retain(|other| *other != number);
        state.paused.retain(|other| *other != number);
        if !is_suspended(&result) {
            state.routes.remove(&number);
        }
        match result {
            Ok(reply) => state.replies[number] = Some(reply),
            Err(Stop::Wait) => state.waiting.push(number),
            Err(Stop::Pause) => state.paused.push(number),
            Err(Stop::Fail(failure)) => {
                state.sessions[statement.connection].fail(&mut *state.engine.0, failure);
                state.replies[number] = Some(Reply::Failed(failure));
            }
            Err(Stop::Unmodelled(message)) => return Err(statement.position.refuse(message)),
        }
        Ok(())
    }

    pub(crate) fn variables(&self, statement: usize) -> Vec<Option<Value>> {
        let variables = &self.script.statements[statement].variables;
        variables.iter().map(|variable| variable.value(&self.state.replies)).collect()
    }

    pub(crate) fn scope<'a>(&self, number: usize, variables: &'a [Option<Value>]) -> Scope<'a> {
        let scope = scope_of(&self.script, &self.script.statements[number]);
        Scope { variables, now: self.state.clock.now(number), ..scope }
    }

    pub(crate) fn connection_of(&self, statement: usize) -> usize {
        self.script.statements[statement].connection
    }

    /// The level at which a connection's next statement runs.
    pub(crate) fn isolation_of(&self, connection: usize) -> Option<Isolation> {
        self.state.sessions[connection].isolation()
    }

    fn transaction_of(&self, statement: usize) -> Option<TransactionId> {
        Some(self.state.sessions[self.connection_of(statement)].transaction?.id)
    }

    /// The reply to a statement that has finished. Rows without `ORDER BY` are sorted by their values.
    pub fn reply(&self, statement: usize) -> Option<Reply> {
        let mut reply = self.state.replies[statement].clone()?;
        if let (Reply::Rows(rows), Command::Data(data)) =
            (&mut reply, &self.script.statements[statement].command)
            && !matches!(&data.action, Action::Scan(scan) if !scan.order.is_empty())
        {
            sort_rows(rows);
        }
        Some(reply)
    }

    /// True if the statement was blocked at a time when nothing else could happen.
    pub fn has_waited(&self, statement: usize) -> bool {
        self.has_waited[statement]
    }

    /// The statement of a connection that has started and not finished.
    pub fn waiting(&self, connection: usize) -> Option<usize> {
        self.state.waiting.iter().copied().find(|&it| self.connection_of(it) == connection)
    }

    /// True if the connection has begun a transaction and not ended it.
    pub fn is_in_transaction(&self, connection: usize) -> bool {
        self.state.sessions[connection].transaction.is_some()
    }

    /// The connections that a connection waits for.
    pub fn blockers(&self, connection: usize) -> Vec<usize> {
        let Some(transaction) = self.state.sessions[connection].transaction else {
            return Vec::new();
        };
        let blockers = self.store().blockers(transaction.id);
        blockers.into_iter().map(|id| self.connection_of(id.first_statement())).collect()
    }

    /// All locks, each with its connection.
    pub fn locks(&self) -> Vec<(usize, Lock)> {
        let locks = self.store().locks(&self.script.tables);
        locks
            .into_iter()
            .map(|(id, lock)| (self.connection_of(id.first_statement()), lock))
            .collect()
    }

    /// The lock for which a connection waits.
    pub fn awaited_lock(&self, connection: usize) -> Option<Lock> {
        self.waiting(connection)?;
        let mut own = self.locks().into_iter().filter(|it| it.0 == connection).map(|it| it.1);
        own.find(|lock| lock.status == LockStatus::Waiting)
    }

    /// The scan of a `SELECT`, `UPDATE` or `DELETE`, once the values that it uses are known.
    pub fn access(&self, number: usize) -> Option<Access> {
        let (statement, variables) = (&self.script.statements[number], self.variables(number));
        let Command::Data(data) = &statement.command else { return None };
        let (Action::Scan(scan), false) = (&data.action, variables.contains(&None)) else {
            return None;
        };
        let (table, scope) = (&self.script.tables[scan.table], self.scope(number, &variables));
        let (route, name) = (self.route(number), |index: usize| table.indexes[index].name.clone());
        let plan = Plan::new(table, scan, data.output.as_ref(), scope, route).ok()?;
        Some(match plan.index {
            _ if plan.ranges.is_empty() => Access::Nothing,
            Some(index) if plan.is_bitmap => Access::Bitmap(name(index)),
            Some(index) if route == Some(Route::WholeIndex(index)) => {
                Access::WholeIndex(name(index))
            }
            Some(index) => Access::Index(name(index)),
            None => Access::Table,
        })
    }

    /// The names of a table's columns. The tables are numbered as in [`Server::tables`].
    pub fn columns(&self, table: usize) -> Vec<&str> {
        let table = &self.script.tables[table];
        table.visible_columns().map(|column| table.columns[column].name.as_str()).collect()
    }

    /// Each table's name and committed rows, sorted by their values.
    pub fn tables(&self) -> Vec<(&str, Vec<Row>)> {
        let mut tables = Vec::new();
        for (position, table) in self.script.tables.iter().enumerate() {
            let visible =
                |row: Row| table.visible_columns().map(|column| row[column].clone()).collect();
            let mut rows = Vec::from_iter(self.store().rows(position).into_iter().map(visible));
            sort_rows(&mut rows);
            tables.push((table.name.as_str(), rows));
        }
        tables
    }
}

/// Compares the states of two servers that run the same script.
impl PartialEq for Server {
    fn eq(&self, other: &Server) -> bool {
        self.state == other.state && self.has_waited == other.has_waited
    }
}

impl Eq for Server {}

impl Hash for Server {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.state, &self.has_waited).hash(hasher);
    }
}

fn scope_of(script: &Script, statement: &Statement) -> Scope<'static> {
    Scope {
        is_write: statement.data().is_some_and(|it| it.is_write()),
        ..Scope::new(script.database)
    }
}

fn set_up(store: &mut dyn Store, script: &Script) -> Result<(), Refusal> {
    let (id, transaction) = (TransactionId::SETUP, Transaction::alone(TransactionId::SETUP));
    for statement in &script.setup {
        let Command::Data(data) = &statement.command else { continue };
        let (scope, journal) = (scope_of(script, statement), &Journal::default());
        let (position, tables) = (statement.position, &script.tables[..]);
        match session::run(
            store,
            Request { transaction, position, tables, data, scope, journal, route: None },
        ) {
            Err(Stop::Fail(failure)) => {
                let message =
                    phrase!("this statement of the setup fails: {0}", failure.description());
                return Err(statement.position.refuse(message));
            }
            Err(Stop::Unmodelled(message)) => return Err(statement.position.refuse(message)),
            Ok(_) | Err(Stop::Wait | Stop::Pause) => {}
        }
    }
    // Only a serializable transaction can fail to commit.
    let _ = store.commit(id);
    store.purge(&script.tables);
    store.generated_mut().clear();
    Ok(())
}
