//! Lost updates that a serial order of the transactions does not reveal.
//!
//! An ORM reads a row, computes in the application, and sends the result as a constant. The text does not
//! show that the write depends on the read, and the read is often outside the transaction.

use std::collections::BTreeMap;

use super::Server;
use crate::anomaly::Search;
use crate::expression::{Expression, Scope};
use crate::journal::Journal;
use crate::reply::Reply;
use crate::schema::Column;
use crate::script::{Script, Statement};
use crate::statement::{Action, Assignment, Contention, Verb};
use crate::value::{Key, Row, Value};

/// A write of a constant that replaced a value which the writing connection had not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Overwrite {
    pub write: usize,
    /// The statement in which the connection last read the column.
    pub read: usize,
    pub column: usize,
}

/// A connection, a table, a row's identity and a column.
type Cell = (usize, usize, Key, usize);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Overwrites {
    /// The last read of each cell that its connection may overwrite. Rows can share an identity, so there
    /// may be several values.
    reads: BTreeMap<Cell, (usize, Vec<Value>)>,
    found: Vec<Overwrite>,
}

/// The columns that a statement sets to a constant without testing their former value or a version column.
pub(crate) fn blind_columns(script: &Script, number: usize) -> Vec<usize> {
    let statement = &script.statements[number];
    let Some(table) = statement.table() else { return Vec::new() };
    let (columns, assignments) = (&script.tables[table].columns, new_values(script, number));
    let tests = |column: usize| statement.filter().is_some_and(|it| it.uses(column));
    let sets =
        |other: &Statement, column: usize| other.assignments().iter().any(|it| it.column == column);
    let is_blind = |it: &&&Assignment| {
        let writers = script.statements.iter().filter(|other| {
            other.connection != statement.connection
                && other.table() == Some(table)
                && sets(other, it.column)
        });
        // A version column protects another column only if every writer of that column also changes the
        // version.
        let is_version = |version: usize| {
            script.changes(table, version)
                && (columns[version].is_set_on_update
                    || writers.clone().all(|other| sets(other, version)))
        };
        let is_computed = |part: &Expression| match part {
            Expression::Column(column) => script.changes(table, *column),
            other => matches!(other, Expression::Now { .. }),
        };
        let is_stamp = assignments.len() > 1 && records_change(&columns[it.column]);
        let is_tested = tests(it.column)
            || (0..columns.len()).any(|column| tests(column) && is_version(column));
        !is_stamp && !is_tested && !it.value.any(&is_computed)
    };
    assignments.iter().filter(is_blind).map(|it| it.column).collect()
}

/// The `INSERT` of constants that follows a `DELETE` by key. Together they are an update.
fn reinsertion(script: &Script, delete: usize) -> Option<usize> {
    let statement = &script.statements[delete];
    let scan = statement.scan().filter(|it| matches!(it.verb, Verb::Delete))?;
    let is_own =
        |it: &Statement| it.connection == statement.connection && it.table() == Some(scan.table);
    let (next, insert) =
        script.statements.iter().enumerate().skip(delete + 1).find(|it| is_own(it.1))?;
    let has_constants = insert.insertions().next().is_some() && insert.variables.is_empty();
    (has_constants && searched_key(script, statement).is_some()).then_some(next)
}

/// The columns of a unique key, if a statement's condition tests no others.
fn searched_key<'a>(script: &'a Script, statement: &Statement) -> Option<&'a [usize]> {
    let (table, filter) = (&script.tables[statement.table()?], statement.filter()?);
    let mut keys =
        table.indexes.iter().filter(|it| it.is_unique).map(|it| &it.columns[..it.declared]);
    keys.find(|key| !filter.any(&|it| matches!(it, Expression::Column(it) if !key.contains(it))))
}

/// The values that a statement gives to existing rows.
fn new_values(script: &Script, number: usize) -> Vec<&Assignment> {
    match reinsertion(script, number) {
        Some(insert) => script.statements[insert].insertions().collect(),
        None => script.statements[number].assignments().iter().collect(),
    }
}

/// True for a column such as `updated_at`, which an ORM sets with every write, whatever it has read.
fn records_change(column: &Column) -> bool {
    let name = column.name.to_lowercase();
    let stems = ["updat", "modif", "chang", "edit", "save", "touch", "mtime"];
    column.kind.is_time() && (column.is_set_on_update || stems.iter().any(|it| name.contains(it)))
}

impl Overwrites {
    fn record(&mut self, script: &Script, number: usize, journal: &Journal) {
        let statement = &script.statements[number];
        let (connection, Some(table)) = (statement.connection, statement.table()) else { return };
        let writes = |it: &&Statement| it.connection == connection && it.table() == Some(table);
        let blind_from = |first: usize| {
            Vec::from_iter(
                script.statements[first..].iter().filter(writes).flat_map(|it| &it.blind),
            )
        };
        let pending = blind_from(number);
        if self.reads.is_empty() && pending.is_empty() {
            return;
        }
        let key = identifying_columns(script, table);
        let cell = |row: &Row, column| {
            let identity = key.iter().map(|&it| script.tables[table].key_part(it, row));
            (connection, table, identity.collect(), column)
        };
        let insert = reinsertion(script, number);
        let is_replaced = |row: &&Row| {
            let (table, scope) = (&script.tables[table], Scope::new(script.database));
            let data = insert.and_then(|it| script.statements[it].data());
            data.is_none_or(|data| Search { data, table, scope }.finds(row))
        };
        for old in journal.updated.borrow().iter().filter(is_replaced) {
            for column in new_values(script, number).iter().map(|it| it.column) {
                if let Some((read, values)) = self.reads.remove(&cell(old, column))
                    && statement.blind.contains(&column)
                    && !values.contains(&old[column])
                {
                    self.found.push(Overwrite { write: insert.unwrap_or(number), read, column });
                }
            }
        }
        let later = blind_from(number + 1);
        for &column in later.iter().copied().filter(|&&it| statement.reads(it)) {
            for row in &*journal.returned.borrow() {
                let known = self.reads.entry(cell(row, column)).or_insert((number, Vec::new()));
                if known.0 != number {
                    *known = (number, Vec::new());
                }
                known.1.push(row[column].clone());
            }
        }
        self.reads.retain(|it, _| (it.0, it.1) != (connection, table) || pending.contains(&&it.3));
        self.found.sort_unstable();
        self.found.dedup();
    }
}

/// The primary key, or else the columns that no statement changes. A row that is deleted and inserted again
/// may get a new id, so there the key of that `DELETE` identifies it.
fn identifying_columns(script: &Script, table: usize) -> Vec<usize> {
    let replaces = |&(number, it): &(usize, &Statement)| {
        it.table() == Some(table) && reinsertion(script, number).is_some()
    };
    let key = script
        .statements
        .iter()
        .enumerate()
        .find(replaces)
        .and_then(|it| searched_key(script, it.1));
    if let Some(key) = key.filter(|key| key.iter().all(|&it| !script.changes(table, it))) {
        return key.to_vec();
    }
    let definition = &script.tables[table];
    match definition.indexes.iter().find(|it| it.is_primary) {
        Some(primary) => primary.columns.clone(),
        None => (0..definition.columns.len()).filter(|&it| !script.changes(table, it)).collect(),
    }
}

impl Server {
    /// Notes what one move of a statement has read and overwritten.
    pub(super) fn note_overwrites(&mut self, number: usize, journal: &Journal) {
        let unread = self.overwrites_of_absent_row(number, journal).unwrap_or_default();
        self.state.overwrites.found.extend(unread);
        self.state.overwrites.record(&self.script, number, journal);
    }

    /// Detects the overwrites of an upsert that follows a query which found no row. The upsert's values are
    /// meant for a new row; if another connection has inserted that row since the query, they replace its
    /// values.
    fn overwrites_of_absent_row(&self, write: usize, journal: &Journal) -> Option<Vec<Overwrite>> {
        let (script, upsert) = (&self.script, &self.script.statements[write]);
        if upsert.blind.is_empty() || !matches!(upsert.data()?.action, Action::Insert(_)) {
            return None;
        }
        let is_own =
            |it: &Statement| it.connection == upsert.connection && it.table() == upsert.table();
        let read = script.statements[..write].iter().rposition(is_own)?;
        let (query, variables) = (&script.statements[read], self.variables(read));
        let (data, table) = (query.data()?, &script.tables[query.table()?]);
        let search = Search { data, table, scope: self.scope(read, &variables) };
        let was_absent = matches!(&self.state.replies[read], Some(Reply::Rows(it)) if it.is_empty())
            && !data.is_write()
            && data.locking().is_none_or(|it| it.contention != Contention::SkipLocked)
            && journal.updated.borrow().iter().any(|it| search.finds(it));
        // An upsert often sets its own key again, only to get the row's id.
        let is_read = |&column: &usize| {
            query.reads(column) && !query.filter().is_some_and(|it| it.uses(column))
        };
        let columns = upsert.blind.iter().copied().filter(is_read);
        was_absent.then(|| columns.map(|column| Overwrite { write, read, column }).collect())
    }

    /// The first overwrite by a statement that has succeeded and committed.
    pub(crate) fn lost_update(&self) -> Option<Overwrite> {
        self.state.overwrites.found.iter().copied().find(|it| {
            matches!(self.state.replies[it.write], Some(Reply::Affected(_) | Reply::Rows(_)))
                && self.owner(it.write).is_some_and(|id| self.store().committed().contains(id))
        })
    }
}
