//! The replay of a run's transactions, one at a time, on another server.

use super::Server;
use crate::client::Variable;
use crate::journal::Journal;
use crate::level::Isolation;
use crate::reply::{Failure, Reply, Stop};
use crate::script::Statement;
use crate::session;
use crate::statement::{Action, Command, Contention, Control, Modes};
use crate::store::{Request, Transaction, TransactionId};

impl Server {
    /// The statements of each transaction that a connection has committed, if they read or write rows.
    /// A client that carries a value into a later transaction relies on it, so the two count as one.
    pub(crate) fn committed_transactions(&self, connection: usize) -> Vec<Vec<usize>> {
        let counts = |&statement: &usize| {
            let is_committed = |id| self.store().committed().contains(id);
            // Without concurrency NOWAIT would not fail, so such a statement counts as not sent.
            let has_run = !matches!(
                self.state.replies[statement],
                None | Some(Reply::Skipped | Reply::Failed(Failure::Nowait | Failure::ReadOnly))
            );
            self.connection_of(statement) == connection
                && matches!(self.script.statements[statement].command, Command::Data(_))
                && self.owner(statement).is_some_and(is_committed)
                && has_run
        };
        let statements = Vec::from_iter((0..self.script.statements.len()).filter(counts));
        let groups = statements.chunk_by(|&one, &next| self.owner(one) == self.owner(next));
        let mut units = Vec::<Vec<usize>>::new();
        for group in groups {
            let is_source = |unit: &Vec<usize>| {
                group.iter().flat_map(|&it| self.sources(it)).any(|it| unit.contains(&it))
            };
            let joined = units.split_off(units.iter().position(is_source).unwrap_or(units.len()));
            units.push([&joined.concat(), group].concat());
        }
        units.into_iter().map(|unit| self.without_refuted_queries(unit)).collect()
    }

    /// Removes from a transaction the queries that the client has learned are outdated. A duplicate key (even
    /// one that an upsert skips), or an optimistic lock that finds no row, tells it so about its earlier
    /// queries of that table. Such queries do no harm, unless a successful write relies on them.
    fn without_refuted_queries(&self, mut unit: Vec<usize>) -> Vec<usize> {
        let statements = &self.script.statements;
        let finds_absent_row = |upsert: usize| {
            let is_earlier =
                |&&it: &&usize| it < upsert && statements[it].table() == statements[upsert].table();
            let has_rows =
                |&it: &usize| self.state.replies[it].as_ref().is_some_and(Reply::has_rows);
            statements[upsert].keeps_existing_row(&self.script.tables)
                && !unit.iter().filter(is_earlier).any(has_rows)
        };
        let is_refusal =
            |number: usize| match (&self.state.replies[number], statements[number].data()) {
                (Some(Reply::Failed(Failure::Duplicate)), _) => true,
                _ if self.state.matched.contains(&number) => finds_absent_row(number),
                (Some(reply), Some(data)) if data.is_write() && !reply.has_rows() => {
                    match &data.action {
                        Action::Insert(_) if statements[number].assignments().is_empty() => true,
                        _ => self.script.tests_changing_column(&statements[number]),
                    }
                }
                _ => false,
            };
        let Some(refusal) = unit.iter().copied().find(|&it| is_refusal(it)) else { return unit };
        let is_write = |number: usize| statements[number].data().is_some_and(|it| it.is_write());
        let has_written = |&it: &usize| {
            it != refusal
                && is_write(it)
                && self.state.replies[it].as_ref().is_some_and(Reply::has_rows)
        };
        let writes = Vec::from_iter(unit.iter().copied().filter(has_written));
        let has_same_table = |it: usize| statements[it].table() == statements[refusal].table();
        // A client can overlook that a write found no row, and commit the rest as if it had.
        let reacts = |&write: &usize| {
            write > refusal
                && (has_same_table(write) || self.sources(write).any(|it| it >= refusal))
        };
        let is_error = matches!(self.state.replies[refusal], Some(Reply::Failed(_)));
        if !is_error && !writes.iter().all(reacts) {
            return unit;
        }
        let used = Vec::from_iter(writes.iter().flat_map(|&it| self.sources(it)));
        unit.retain(|&it| {
            it >= refusal || !has_same_table(it) || is_write(it) || used.contains(&it)
        });
        unit
    }

    fn sources(&self, statement: usize) -> impl Iterator<Item = usize> {
        self.script.statements[statement].variables.iter().map(Variable::source)
    }

    /// True if a statement has used a value from another transaction.
    pub(crate) fn has_carried_value(&self) -> bool {
        let carries =
            |statement| self.sources(statement).any(|it| self.owner(it) != self.owner(statement));
        self.lost_update().is_some_and(|it| self.owner(it.read) != self.owner(it.write))
            || (0..self.script.statements.len()).filter(|&it| self.owner(it).is_some()).any(carries)
    }

    /// True if a committed statement has changed or locked a row.
    pub(crate) fn has_committed_work(&self) -> bool {
        let has_worked = |&statement: &usize| {
            let has_row = self.state.replies[statement].as_ref().is_some_and(Reply::has_rows);
            let command = &self.script.statements[statement].command;
            has_row && matches!(command, Command::Data(it) if it.locking().is_some())
        };
        let connections = 0..self.script.connections.len();
        connections
            .flat_map(|it| self.committed_transactions(it))
            .any(|it| it.iter().any(has_worked))
    }

    /// True if the database guarantees a serial order: no statement skips locked rows, no value
    /// outlives its transaction, and every connection is serializable from its start.
    pub fn guarantees_serial_order(&self) -> bool {
        let is_serializable =
            |modes: &Modes| modes.isolation.is_none_or(|it| it == Isolation::Serializable);
        let keeps_guarantee = |statement: &Statement| match &statement.command {
            Command::Data(data) => {
                data.locking().is_none_or(|it| it.contention != Contention::SkipLocked)
            }
            Command::Control(
                Control::Begin { modes, .. }
                | Control::SetTransaction(modes)
                | Control::SetSession(modes),
            ) => is_serializable(modes),
            Command::Control(_) => true,
        };
        self.isolation == Isolation::Serializable
            && !self.has_carried_value()
            && self.script.statements.iter().all(keeps_guarantee)
    }

    /// A copy of this server that stores its rows and generates its ids as `original` did.
    pub(crate) fn with_choices_of(&self, original: &Server) -> Server {
        let mut server = self.clone();
        *server.state.engine.0.generated_mut() = original.store().generated().clone();
        for &(table, arrangement) in &original.chosen.arrangements {
            server.state.engine.0.rearrange(table, &self.script.tables[table], arrangement);
        }
        server
    }

    /// The server after one more transaction; `None` if a reply differs from that of `original`.
    pub(crate) fn after_replay(&self, statements: &[usize], original: &Server) -> Option<Server> {
        let (mut server, script) = (self.clone(), &self.script);
        let id = TransactionId::of(*statements.first()?);
        for &number in statements {
            let (statement, variables) = (&script.statements[number], original.variables(number));
            let Command::Data(data) = &statement.command else { continue };
            let (tables, scope) = (&script.tables[..], original.scope(number, &variables));
            let (transaction, position) = (Transaction::alone(id), statement.position);
            let (journal, route) = (&Journal::default(), original.route(number));
            let request = Request { transaction, position, tables, data, scope, journal, route };
            server.state.replies[number] = match session::run(&mut *server.state.engine.0, request)
            {
                Ok(reply) => Some(reply),
                Err(Stop::Fail(failure)) => Some(Reply::Failed(failure)),
                Err(Stop::Wait | Stop::Pause | Stop::Unmodelled(_)) => None,
            };
            if server.reply(number) != original.reply(number) {
                return None;
            }
        }
        server.state.engine.0.commit(id).ok()?;
        Some(server)
    }
}
