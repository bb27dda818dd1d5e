//! The change of one row in all of its table's indexes.

use super::InnoDb;
use super::locks::{Claim, Target};
use crate::lock::Extent;
use crate::ranges::Edge;
use crate::reply::Stop;
use crate::schema::{IndexId, Table};
use crate::statement::{Assignment, Contention, Mode, assigned};
use crate::store::{Request, Version};
use crate::value::{Key, Row, Time, Value};

/// An insert, update or deletion, which may wait at any index.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Change {
    pub old: Option<Row>,
    pub new: Option<Row>,
    /// The index that is being changed.
    index: usize,
    is_old_deleted: bool,
}

/// A record that has the unique key of a new row.
pub(super) struct Duplicate {
    pub row: Row,
}

impl Change {
    pub fn new(old: Option<Row>, new: Option<Row>) -> Change {
        Change { old, new, index: 0, is_old_deleted: false }
    }

    /// Prepares the update of a row. `None` if the assignments leave the row as it is; MySQL then writes
    /// nothing.
    pub fn update(
        request: Request<'_>,
        table: &Table,
        old: &Row,
        assignments: &[Assignment],
    ) -> Result<Option<Change>, Stop> {
        request.journal.note_update(old);
        let mut new = assigned(table, old, assignments, request.scope)?;
        if new[..] == old[..] {
            return Ok(None);
        }
        for (position, column) in table.columns.iter().enumerate() {
            if column.is_set_on_update && assignments.iter().all(|it| it.column != position) {
                let now = Value::Time(Time { at: request.scope.now, is_date: false });
                new[position] = column.kind.convert(now, request.scope.database)?;
            }
        }
        table.check(&new, request.scope)?;
        Ok(Some(Change::new(Some(old.clone()), Some(new.into()))))
    }
}

impl InnoDb {
    /// Continues a change. `check` is the mode in which duplicates are locked.
    pub(super) fn apply(
        &mut self,
        request: Request<'_>,
        table_id: usize,
        change: &mut Change,
        check: Mode,
    ) -> Result<Option<Duplicate>, Stop> {
        let table = &request.tables[table_id];
        while change.index < table.indexes.len() {
            let index = IndexId { table: table_id, index: change.index };
            let owner = request.transaction.id;
            let claim = Claim { owner, index, mode: Mode::Exclusive, extent: Extent::Record };
            match (&change.old, &change.new) {
                (Some(old), Some(new)) if !table.changes_index(index.index, old, new) => {
                    if index.index == 0 {
                        self.add_version(claim, table.key(0, new), new, false);
                    }
                }
                (old, new) => {
                    // A deletion has locked its clustered record already.
                    if let Some(row) =
                        new.as_ref().or(old.as_ref()).filter(|_| index.index > 0 || new.is_some())
                    {
                        request.journal.before_lock(row)?;
                    }
                    if let Some(old) = old.as_ref().filter(|_| !change.is_old_deleted) {
                        let key = table.key(index.index, old);
                        self.lock_implicitly(claim, &Target::Record(key.clone()))?;
                        self.add_version(claim, key, old, true);
                        change.is_old_deleted = true;
                    }
                    if let Some(new) = new {
                        let duplicate =
                            self.find_duplicate(table, Claim { mode: check, ..claim }, new)?;
                        if duplicate.is_some() {
                            return Ok(duplicate);
                        }
                        self.add_record(claim, table.key(index.index, new), new)?;
                    }
                }
            }
            (change.index, change.is_old_deleted) = (change.index + 1, false);
        }
        for (counter, value) in
            self.counters[table_id].iter_mut().zip(change.new.iter().flat_map(|it| &**it))
        {
            if let (Some(next), Some(given)) = (counter, value.integer()) {
                *next = (given + 1).max(*next);
            }
        }
        Ok(None)
    }

    fn add_version(&mut self, claim: Claim, key: Key, row: &Row, is_deleted: bool) {
        let Claim { owner, index, .. } = claim;
        self.state(owner).undo.push((index, key.clone()));
        let version = Version { writer: owner, row: row.clone(), is_deleted };
        self.indexes[index.table][index.index].push(key, version);
    }

    /// Revives a deleted record with the same key, or inserts into a gap.
    fn add_record(&mut self, claim: Claim, key: Key, row: &Row) -> Result<(), Stop> {
        let (records, target) = (self.records(claim.index), Target::Record(key.clone()));
        if records.newest(&key).is_some() {
            self.lock_implicitly(claim, &target)?;
        } else {
            let next = records.next(&key);
            self.lock_implicitly(claim.with(Extent::InsertIntention), &next)?;
            self.locks.split_gap(claim.index, &target, &next);
        }
        self.add_version(claim, key, row, false);
        Ok(())
    }

    /// Looks for a duplicate of the row's unique key. Locks the records with that key, even deleted ones, at
    /// every isolation level.
    fn find_duplicate(
        &mut self,
        table: &Table,
        claim: Claim,
        row: &Row,
    ) -> Result<Option<Duplicate>, Stop> {
        let Some(unique) = table.unique_key(claim.index.index, row) else { return Ok(None) };
        let start = Edge { prefix: unique.to_vec(), is_after: false };
        let mut target = self.records(claim.index).first_after(&start);
        let matching = |target: &Target| match target {
            Target::Record(key) if key.starts_with(&unique) => Some(key.clone()),
            _ => None,
        };
        if matching(&target).is_none() {
            return Ok(None);
        }
        self.state(claim.owner).has_checked_key = true;
        let is_clustered = claim.index.index == 0;
        while let Some(key) = matching(&target) {
            let extent = if is_clustered { Extent::Record } else { Extent::NextKey };
            self.lock(claim.with(extent), &target, Contention::Wait)?;
            let live = self.records(claim.index).newest(&key).filter(|it| !it.is_deleted);
            if live.is_some() || is_clustered {
                return Ok(live.map(|version| Duplicate { row: version.row.clone() }));
            }
            target = self.records(claim.index).next(&key);
        }
        let extent = if claim.mode == Mode::Shared { Extent::Gap } else { Extent::NextKey };
        self.lock(claim.with(extent), &target, Contention::Wait)?;
        Ok(None)
    }
}
