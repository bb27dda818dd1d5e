//! The committed changes that each committed statement has seen or missed.
//!
//! The stores record no reads, because that would keep the search from merging equal states. So a replay
//! works out the version of each row that a statement has read. A statement counts only if these versions
//! give its real reply, which is not so if it has skipped locked rows, for example.

use std::collections::{BTreeMap, BTreeSet};

use super::search::{Effect, Search};
use crate::level::Isolation;
use crate::limits::NAMING_WORK_MAX;
use crate::run::Run;
use crate::server::{Move, Server};
use crate::statement::{Action, Command};
use crate::store::{TransactionId, Transactions, Version};
use crate::value::Key;

/// A change that affects a statement of another transaction. Transactions are identified by their first
/// statement.
#[derive(Debug)]
pub(super) struct Dependency {
    pub statement: usize,
    pub is_write: bool,
    pub reader: usize,
    pub writer: usize,
    /// The table, and the row's identity there.
    pub row: (usize, Key),
    pub effect: Effect,
    /// See [`Search::columns`].
    pub columns: Vec<usize>,
    /// True for a wr-dependency, false for an rw-dependency.
    pub is_seen: bool,
}

#[derive(Default)]
pub(super) struct Dependencies {
    pub all: Vec<Dependency>,
    /// The first query whose reply can be explained only by an uncommitted row version.
    pub dirty_read: Option<usize>,
}

/// The versions and the snapshot that a statement had when it ran.
struct Execution {
    transaction: TransactionId,
    table: usize,
    /// The versions of the table's rows before the statement began.
    before: BTreeMap<Key, Vec<Version>>,
    snapshot: Transactions,
    /// The transactions that had committed when the statement ended.
    committed: Transactions,
    has_waited: bool,
    is_read_uncommitted: bool,
}

impl Execution {
    /// The number of a row's committed versions that the statement has seen.
    fn seen(&self, search: &Search<'_>, versions: &[Version]) -> usize {
        let count = |view: Transactions| {
            let is_seen = |it: &Version| it.writer != self.transaction && view.contains(it.writer);
            versions.iter().rposition(is_seen).map_or(0, |last| last + 1)
        };
        let locks = search.data.locking().is_some() || self.has_waited;
        // PostgreSQL moves on to a row's newest version only if the version in its snapshot matches the
        // condition.
        let finds_row = search.scope.database.is_mysql()
            || matches!(search.data.action, Action::Insert(_))
            || versions[..count(self.snapshot)].last().is_some_and(|it| search.matches(it));
        count(if locks && finds_row { self.committed } else { self.snapshot })
    }

    fn own_version(&self, key: &Key) -> Option<&Version> {
        self.before.get(key)?.last().filter(|it| it.writer == self.transaction)
    }
}

/// The executions of the statements that look for rows.
fn executions(run: &Run) -> BTreeMap<usize, Execution> {
    let (mut server, mut all) = (Server::clone(&run.start), BTreeMap::<usize, Execution>::new());
    for &made in run.steps().flat_map(|step| &step.moves) {
        let statement = made.statement();
        let table =
            run.script().statements[statement].table().filter(|_| matches!(made, Move::Start(_)));
        let (before, committed) =
            (table.map(|it| (it, server.store().versions(it))), server.store().committed());
        let is_read_uncommitted = run.script().database.is_mysql()
            && server.isolation_of(server.connection_of(statement))
                == Some(Isolation::ReadUncommitted);
        server.repeat(made);
        if let (Some((table, before)), Some(transaction)) = (before, server.owner(statement)) {
            let snapshot = server.store().read_view(transaction).unwrap_or(committed);
            all.insert(
                statement,
                Execution {
                    transaction,
                    table,
                    before,
                    snapshot,
                    committed,
                    has_waited: false,
                    is_read_uncommitted,
                },
            );
        } else if let (Move::Resume(_), Some(execution)) = (made, all.get_mut(&statement)) {
            (execution.committed, execution.has_waited) = (committed, true);
        }
    }
    all
}

/// The last version that each committed transaction has given to each row.
fn committed_versions(server: &Server, table: usize) -> BTreeMap<Key, Vec<Version>> {
    let (mut rows, committed) = (server.store().versions(table), server.store().committed());
    for versions in rows.values_mut() {
        let by_writer = versions.chunk_by(|one, next| one.writer == next.writer);
        let last = by_writer.filter_map(<[Version]>::last);
        *versions = last.filter(|it| committed.contains(it.writer)).cloned().collect();
    }
    rows
}

impl Dependencies {
    /// Computes the dependencies of a run. The result is empty if the run exceeds [`NAMING_WORK_MAX`].
    pub fn of(run: &Run) -> Dependencies {
        let server = run.server();
        let connections = 0..run.script().connections().len();
        let units = connections.flat_map(|it| server.committed_transactions(it));
        // Transactions between which the client carries a value count as one, as in the search for a serial
        // order.
        let mut first_statements = BTreeMap::new();
        let mut statements = Vec::new();
        for unit in units {
            let owners = unit.iter().filter_map(|&it| server.owner(it));
            first_statements.extend(owners.map(|id| (id, unit[0])));
            statements.extend(unit);
        }
        statements.sort_unstable();
        let mut dependencies = Dependencies::default();
        let rows: usize =
            (0..run.script().tables.len()).map(|it| server.store().versions(it).len()).sum();
        if rows * statements.len() * first_statements.len() > NAMING_WORK_MAX {
            return dependencies;
        }
        let executions = executions(run);
        for statement in statements {
            if let Some(execution) = executions.get(&statement) {
                dependencies.add(server, (statement, execution), &first_statements);
            }
        }
        dependencies
    }

    fn add(
        &mut self,
        server: &Server,
        (statement, execution): (usize, &Execution),
        first_statements: &BTreeMap<TransactionId, usize>,
    ) {
        let (script, variables) = (server.script(), server.variables(statement));
        let source = &script.statements[statement];
        let (Command::Data(data), Some(reply)) = (&source.command, server.reply(statement)) else {
            return;
        };
        let (table, scope) = (execution.table, server.scope(statement, &variables));
        let search = Search { data, table: &script.tables[table], scope };
        let rows = committed_versions(server, table);
        let seen = Vec::from_iter(rows.values().map(|versions| execution.seen(&search, versions)));
        // Computes the rows that the statement finds. If `toggled` is given, the visibility of that
        // transaction's changes is inverted: those that were missed count as seen, and vice versa.
        let found_with = |toggled: Option<TransactionId>| {
            search.found(rows.iter().zip(&seen).filter_map(|((key, versions), &seen)| {
                let index = versions.iter().position(|it| Some(it.writer) == toggled);
                let count = index.map_or(seen, |it| if it < seen { it } else { it + 1 });
                Some((key, execution.own_version(key).or(versions[..count].last())?))
            }))
        };
        let found = found_with(None);
        if !search.explains(&found, &reply) {
            let newest = execution.before.iter().filter_map(|(key, all)| Some((key, all.last()?)));
            if execution.is_read_uncommitted && search.explains(&search.found(newest), &reply) {
                self.dirty_read.get_or_insert(statement);
            }
            return;
        }
        let (reader, is_write) = (first_statements[&execution.transaction], data.is_write());
        for (&id, &writer) in first_statements.iter().filter(|it| *it.1 != reader) {
            let otherwise = found_with(Some(id));
            if !is_write && search.explains(&otherwise, &reply) {
                continue;
            }
            let keys = BTreeSet::from_iter(found.iter().chain(&otherwise).map(|it| it.0));
            for ((key, versions), &seen) in
                rows.iter().zip(&seen).filter(|it| keys.contains(it.0.0))
            {
                let Some(index) = versions.iter().position(|it| it.writer == id) else { continue };
                let (old, new) = (versions[..index].last(), &versions[index]);
                // The transaction's own version hides the others, but a write can still undo their changes.
                let counts = |effect: &Effect| {
                    execution.own_version(key).is_none() || is_write && *effect == Effect::Changes
                };
                if let Some(effect) = search.effect(old, new).filter(counts) {
                    self.all.push(Dependency {
                        statement,
                        is_write,
                        reader,
                        writer,
                        row: (table, key.clone()),
                        effect,
                        columns: old.map_or(Vec::new(), |old| search.columns(&old.row, &new.row)),
                        is_seen: index < seen,
                    });
                }
            }
        }
    }
}
