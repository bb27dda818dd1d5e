//! `INSERT`, with `ON CONFLICT`.

use super::Postgres;
use super::heap::TupleId;
use super::row_locks::Attempt;
use super::write::Indexing;
use crate::expression::Scope;
use crate::reply::{Failure, Reply, Stop};
use crate::schema::IndexId;
use crate::statement::{Insert, Locking, assigned, new_row};
use crate::store::Request;
use crate::value::{Row, Value};

/// The progress of an insert.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Inserting {
    /// The number of finished rows.
    finished: usize,
    written: Vec<TupleId>,
    phase: Phase,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
enum Phase {
    #[default]
    Starting,
    /// An upsert looks for the row's keys before it writes.
    Checking(Row),
    Adding(Indexing),
    Resolving {
        proposed: Row,
        existing: TupleId,
    },
    Updating(Indexing),
}

impl Postgres {
    pub(super) fn continue_insert(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        progress: &mut Inserting,
    ) -> Result<Reply, Stop> {
        // The planner evaluates all given values, so their errors come before any write.
        for given in &insert.rows {
            new_row(&request.tables[insert.table], given, request.scope)?;
        }
        while progress.finished < insert.rows.len() {
            progress.phase = self.next_phase(request, insert, progress)?;
            progress.finished += usize::from(progress.phase == Phase::Starting);
        }
        let rows = Vec::from_iter(progress.written.iter().map(|&it| self.tuple(it).row.clone()));
        request.reply(&rows, rows.len() as u32)
    }

    fn next_phase(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        progress: &mut Inserting,
    ) -> Result<Phase, Stop> {
        let table = insert.table;
        let arbiters = insert.upsert.as_ref().map_or(&[][..], |upsert| &upsert.indexes);
        match &mut progress.phase {
            Phase::Starting => {
                self.propose(request, insert, progress.finished).map(Phase::Checking)
            }
            Phase::Checking(row) => {
                request.journal.before_lock(row)?;
                for &index in arbiters {
                    if let Some(existing) =
                        self.find_duplicate(request, IndexId { table, index }, row)?
                    {
                        return Ok(Phase::Resolving { proposed: row.clone(), existing });
                    }
                }
                self.insert_tuple(request, table, row.clone()).map(Phase::Adding)
            }
            Phase::Adding(indexing) => {
                if self.add_entries(request, indexing, arbiters)? {
                    progress.written.push(indexing.tuple);
                    return Ok(Phase::Starting);
                }
                // The key appeared while the insert waited on another index, so the speculative insertion is
                // undone.
                self.tuple_mut(indexing.tuple).xmin = None;
                Ok(Phase::Checking(self.tuple(indexing.tuple).row.clone()))
            }
            Phase::Resolving { proposed, existing } => {
                self.resolve(request, insert, (proposed, *existing), &progress.written)
            }
            Phase::Updating(indexing) => {
                self.add_entries(request, indexing, &[])?;
                progress.written.push(indexing.tuple);
                Ok(Phase::Starting)
            }
        }
    }

    /// Builds the row to insert, with its generated values. A sequence is never rolled back, and explicit
    /// values do not advance it.
    fn propose(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        number: usize,
    ) -> Result<Row, Stop> {
        let (table, given) = (&request.tables[insert.table], &insert.rows[number]);
        let mut row = new_row(table, given, request.scope)?;
        for (column, sequence) in self.sequences[insert.table].iter_mut().enumerate() {
            if let Some(next) =
                sequence.as_mut().filter(|_| given.iter().all(|it| it.column != column))
            {
                let kind = table.columns[column].kind;
                let value = kind.convert(Value::number(*next), request.scope.database)?;
                let place = (request.position, number, column);
                row[column] = self.generated.entry(place).or_insert(value).clone();
                *next += 1;
            }
        }
        table.check(&row, request.scope)?;
        Ok(row.into())
    }

    fn resolve(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        (proposed, existing): (&Row, TupleId),
        written: &[TupleId],
    ) -> Result<Phase, Stop> {
        let (transaction, table) = (request.transaction, &request.tables[insert.table]);
        let upsert = insert.upsert.as_ref().ok_or(Failure::Duplicate)?;
        let mut is_outdated = false;
        if upsert.assignments.is_some() {
            if written.contains(&existing) {
                return Err(Failure::Cardinality.into());
            }
            is_outdated =
                self.lock_tuple(transaction.id, existing, Locking::EXCLUSIVE)? != Attempt::Locked;
        }
        let is_visible = self.tuple(existing).is_visible(self.snapshot(transaction.id));
        if transaction.isolation.keeps_snapshot() && (is_outdated || !is_visible) {
            return Err(Failure::ConcurrentUpdate.into());
        }
        if is_outdated {
            return Ok(Phase::Checking(proposed.clone()));
        }
        let (old, scope) = (self.tuple(existing).row.clone(), Scope { proposed, ..request.scope });
        let applies =
            upsert.filter.as_ref().map_or(Ok(true), |filter| filter.holds(scope.at(&old)))?;
        let Some(assignments) = upsert.assignments.as_ref().filter(|_| applies) else {
            return Ok(Phase::Starting);
        };
        request.journal.note_update(&old);
        let new = assigned(table, &old, assignments, scope)?;
        table.check(&new, scope)?;
        self.update_tuple(request, existing, new.into()).map(Phase::Updating)
    }
}
