//! The writing of tuples and their index entries.

use super::Postgres;
use super::heap::{Tuple, TupleId};
use super::ssi::Predicate;
use crate::reply::{Failure, Stop};
use crate::schema::IndexId;
use crate::statement::Mode;
use crate::store::{Request, TransactionId};
use crate::value::{Row, Value};

/// A new tuple that does not have all its index entries yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Indexing {
    pub tuple: TupleId,
    next_index: usize,
}

impl Postgres {
    pub(super) fn insert_tuple(
        &mut self,
        request: Request<'_>,
        table: usize,
        row: Row,
    ) -> Result<Indexing, Stop> {
        let id = request.transaction.id;
        self.ssi.write(id, &[Predicate::Table(table)])?;
        self.assign_id(id);
        let tuple = self.append(table, Tuple::new(row, id, false));
        Ok(Indexing { tuple, next_index: 0 })
    }

    /// Deletes a locked tuple.
    pub(super) fn delete_tuple(&mut self, request: Request<'_>, old: TupleId) -> Result<(), Stop> {
        let changed =
            [Predicate::Tuple(old), Predicate::HeapPage(old.table), Predicate::Table(old.table)];
        self.ssi.write(request.transaction.id, &changed)?;
        self.tuple_mut(old).xmax = Some(request.transaction.id);
        Ok(())
    }

    /// Replaces a locked tuple. If any indexed column changes, every index gets a new entry.
    pub(super) fn update_tuple(
        &mut self,
        request: Request<'_>,
        old: TupleId,
        row: Row,
    ) -> Result<Indexing, Stop> {
        self.delete_tuple(request, old)?;
        let table = &request.tables[old.table];
        let count = table.indexes.len();
        let is_heap_only =
            (0..count).all(|it| !table.changes_index(it, &self.tuple(old).row, &row));
        let tuple = self.append(old.table, Tuple::new(row, request.transaction.id, is_heap_only));
        self.tuple_mut(old).successor = Some(tuple.position);
        Ok(Indexing { tuple, next_index: if is_heap_only { count } else { 0 } })
    }

    fn append(&mut self, table: usize, tuple: Tuple) -> TupleId {
        let tuples = &mut self.heap_mut(table).tuples;
        tuples.push(tuple);
        TupleId { table, position: tuples.len() - 1 }
    }

    /// Adds the remaining index entries. False if one of the `arbiters` of an upsert has the key.
    pub(super) fn add_entries(
        &mut self,
        request: Request<'_>,
        indexing: &mut Indexing,
        arbiters: &[usize],
    ) -> Result<bool, Stop> {
        let TupleId { table, position } = indexing.tuple;
        let row = self.tuple(indexing.tuple).row.clone();
        while indexing.next_index < request.tables[table].indexes.len() {
            let index = IndexId { table, index: indexing.next_index };
            let duplicate = self.find_duplicate(request, index, &row)?;
            // A transaction that has looked for the key gets a serialization failure, which it can retry.
            self.ssi.write(request.transaction.id, &[Predicate::IndexPage(index)])?;
            match duplicate {
                Some(_) if arbiters.contains(&index.index) => return Ok(false),
                Some(_) => return Err(Failure::Duplicate.into()),
                None => {
                    self.heap_mut(table).add_entry(&request.tables[table], index.index, position)
                }
            }
            indexing.next_index += 1;
        }
        Ok(true)
    }

    /// Finds the current tuple with the row's unique key, regardless of the snapshot. Waits for uncommitted
    /// changes.
    pub(super) fn find_duplicate(
        &mut self,
        request: Request<'_>,
        IndexId { table, index }: IndexId,
        row: &[Value],
    ) -> Result<Option<TupleId>, Stop> {
        let id = request.transaction.id;
        let Some(key) = request.tables[table].unique_key(index, row) else { return Ok(None) };
        let heap = &self.heaps[table];
        let is_settled = |writer: TransactionId| writer == id || self.committed.contains(writer);
        let found = heap.versions(index, &key).find_map(|position| {
            let Tuple { xmin, xmax, .. } = heap.tuples[position];
            let undecided = [Some(xmin?), xmax].into_iter().flatten().find(|&it| !is_settled(it));
            (undecided.is_some() || xmax.is_none())
                .then_some((TupleId { table, position }, undecided))
        });
        match found {
            Some((tuple, Some(writer))) => {
                Err(self.wait_for((id, writer), tuple, Mode::Shared, Some(index)))
            }
            _ => {
                self.stop_waiting(id);
                Ok(found.map(|(tuple, _)| tuple))
            }
        }
    }
}
