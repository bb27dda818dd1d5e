//! `SELECT`, `UPDATE` and `DELETE`.

use std::collections::VecDeque;

use super::Postgres;
use super::heap::TupleId;
use super::row_locks::Pursuit;
use super::ssi::Predicate;
use super::write::Indexing;
use crate::plan::Plan;
use crate::reply::{Reply, Stop};
use crate::schema::IndexId;
use crate::statement::{Locking, Scan, Verb, assigned};
use crate::store::Request;
use crate::value::{KeyPart, Row};

/// The progress of a scan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Scanning {
    /// The heap's length when the statement began. The statement does not see its own new versions.
    heap_length: Option<usize>,
    /// The index entries that have been read, but whose tuples have not been visited yet.
    entries: VecDeque<usize>,
    /// The visible tuples that are still to be tested.
    tuples: VecDeque<usize>,
    pursuit: Option<Pursuit>,
    indexing: Option<Indexing>,
    rows: Vec<Row>,
}

impl Postgres {
    pub(super) fn continue_scan(
        &mut self,
        request: Request<'_>,
        scan: &Scan,
        plan: &Plan,
        progress: &mut Scanning,
    ) -> Result<Reply, Stop> {
        if progress.heap_length.is_none() {
            progress.heap_length = Some(self.heaps[scan.table].tuples.len());
            self.start_scan(request, scan, plan, progress)?;
        }
        loop {
            if let Some(indexing) = &mut progress.indexing {
                self.add_entries(request, indexing, &[])?;
                progress.indexing = None;
            } else if let Some(mut pursuit) = progress.pursuit {
                if request.data.locking().is_some() {
                    request.journal.before_lock(&self.tuple(pursuit.tuple).row)?;
                }
                let result = self.process(request, scan, &mut pursuit, progress);
                progress.pursuit = result.is_err().then_some(pursuit);
                result?;
            } else if progress.rows.len() < scan.rows_needed()
                && let Some(tuple) = self.next_match(request, scan, progress)?
            {
                progress.pursuit = Some(Pursuit { tuple, has_moved: false });
            } else {
                let rows = progress.rows.get(scan.offset..).unwrap_or_default();
                return request.reply(rows, rows.len() as u32);
            }
        }
    }

    /// Collects all candidates at once. A server reads a whole page, and the model has one for each table
    /// or index.
    fn start_scan(
        &mut self,
        request: Request<'_>,
        scan: &Scan,
        plan: &Plan,
        progress: &mut Scanning,
    ) -> Result<(), Stop> {
        let (id, table) = (request.transaction.id, scan.table);
        if let Verb::Update(assignments) = &scan.verb {
            // The planner evaluates constants, so their errors do not depend on the rows.
            for assignment in assignments.iter().filter(|it| it.value.is_constant()) {
                let kind = request.tables[table].columns[assignment.column].kind;
                kind.convert(assignment.value.evaluate(request.scope)?, request.scope.database)?;
            }
        }
        match plan.index {
            _ if plan.ranges.is_empty() => {}
            Some(index) => {
                self.ssi.lock(id, Predicate::IndexPage(IndexId { table, index }));
                progress.entries = self.matching_entries(request, IndexId { table, index }, plan);
            }
            None => {
                self.ssi.lock(id, Predicate::Table(table));
                for position in 0..self.heaps[table].tuples.len() {
                    if self.inspect(request, TupleId { table, position })? {
                        progress.tuples.push_back(position);
                    }
                }
            }
        }
        // Rows are sorted before they are locked, so a row that changes meanwhile keeps its place.
        if !plan.is_sorted {
            let mut matches = Vec::new();
            while let Some(tuple) = self.next_match(request, scan, progress)? {
                matches.push(tuple);
            }
            let sorted = scan.sorted(matches, |&it| self.tuple(it).row.clone(), request.scope)?;
            progress.tuples = sorted.into_iter().map(|tuple| tuple.position).collect();
        }
        Ok(())
    }

    fn matching_entries(&self, request: Request<'_>, id: IndexId, plan: &Plan) -> VecDeque<usize> {
        let columns = &request.tables[id.table].indexes[id.index].columns;
        let matches = |key: &[KeyPart]| {
            plan.regions.iter().any(|region| {
                let mut parts = columns.iter().zip(key.chunks(1));
                parts.all(|(column, part)| region.get(column).is_none_or(|it| it.contains(part)))
            })
        };
        let entries = self.heaps[id.table].entries[id.index].iter();
        let mut entries = Vec::from_iter(entries.filter(|(key, _)| matches(key)));
        // PostgreSQL's indexes have NULL last.
        entries.sort_by_cached_key(|(key, _)| {
            Vec::from_iter(key.iter().map(|it| (*it == KeyPart::Null, it)))
        });
        if plan.is_backward {
            entries.reverse();
        }
        if plan.is_bitmap {
            entries.sort_by_key(|(_, position)| position);
        }
        entries.into_iter().map(|&(_, position)| position).collect()
    }

    /// True if the tuple is visible. Records a concurrent change of the tuple as an rw-dependency.
    fn inspect(&mut self, request: Request<'_>, id: TupleId) -> Result<bool, Stop> {
        let (reader, tuple) = (request.transaction.id, self.tuple(id));
        let is_visible = tuple.is_visible(self.snapshot(reader));
        self.ssi.read(reader, if is_visible { tuple.xmax } else { tuple.xmin })?;
        Ok(is_visible)
    }

    fn next_match(
        &mut self,
        request: Request<'_>,
        scan: &Scan,
        progress: &mut Scanning,
    ) -> Result<Option<TupleId>, Stop> {
        let (id, table) = (request.transaction.id, scan.table);
        loop {
            if let Some(position) = progress.tuples.pop_front() {
                if scan.accepts(&self.heaps[table].tuples[position].row, request.scope)? {
                    return Ok(Some(TupleId { table, position }));
                }
                continue;
            }
            let Some(first) = progress.entries.pop_front() else { return Ok(None) };
            for position in Vec::from_iter(self.heaps[table].chain(first)) {
                let tuple = TupleId { table, position };
                let is_own_write =
                    Some(position) >= progress.heap_length && self.tuple(tuple).xmin == Some(id);
                if !is_own_write && self.inspect(request, tuple)? {
                    if self.tuple(tuple).xmin != Some(id) {
                        self.ssi.lock(id, Predicate::Tuple(tuple));
                    }
                    progress.tuples.push_back(position);
                    break;
                }
            }
        }
    }

    /// Locks, changes or returns one matching row.
    fn process(
        &mut self,
        request: Request<'_>,
        scan: &Scan,
        pursuit: &mut Pursuit,
        progress: &mut Scanning,
    ) -> Result<(), Stop> {
        let table = &request.tables[scan.table];
        let result_of = |old: &Row| match &scan.verb {
            Verb::Update(assignments) => {
                let new = assigned(table, old, assignments, request.scope)?;
                table.check(&new, request.scope).map(|()| Row::from(new))
            }
            _ => Ok(old.clone()),
        };
        if !pursuit.has_moved {
            // Constraints are checked on the snapshot's version, before any wait.
            result_of(&self.tuple(pursuit.tuple).row)?;
        }
        if request.data.is_write() {
            self.assign_id(request.transaction.id);
        }
        let locking: Option<Locking> = request.data.locking();
        if let Some(locking) = locking
            && !self.lock_row(request.transaction, pursuit, locking)?
        {
            return Ok(());
        }
        let old = self.tuple(pursuit.tuple).row.clone();
        // The condition is tested again on a newer version. That version stays locked in any case.
        if pursuit.has_moved && !scan.accepts(&old, request.scope)? {
            return Ok(());
        }
        let row = result_of(&old)?;
        match scan.verb {
            Verb::Select(_) => {}
            Verb::Update(_) => {
                request.journal.note_update(&old);
                progress.indexing = Some(self.update_tuple(request, pursuit.tuple, row.clone())?);
            }
            Verb::Delete => {
                request.journal.note_update(&old);
                self.delete_tuple(request, pursuit.tuple)?;
            }
        }
        progress.rows.push(row);
        Ok(())
    }
}
