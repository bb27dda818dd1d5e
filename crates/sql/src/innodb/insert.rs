//! `INSERT`, with `IGNORE` or `ON DUPLICATE KEY UPDATE`.

use super::InnoDb;
use super::locks::{Claim, Target};
use super::write::Change;
use crate::expression::Scope;
use crate::lock::Extent;
use crate::reply::{Failure, Reply, Stop};
use crate::schema::IndexId;
use crate::statement::{Assignment, Contention, Insert, Mode, new_row};
use crate::store::Request;
use crate::value::{Key, Row, Value};

/// The progress of an insert.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Inserting {
    /// The number of finished rows.
    finished: usize,
    affected: u32,
    /// The `AUTO_INCREMENT` values that the statement has reserved and not used.
    reserved: std::ops::Range<i128>,
    phase: Phase,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
enum Phase {
    #[default]
    Starting,
    /// The row is being added to the indexes. `savepoint` and `next_value` are the state to restore on a
    /// duplicate key.
    Adding {
        change: Change,
        savepoint: usize,
        next_value: i128,
    },
    /// An upsert is locking the existing row that has the same key.
    Locking {
        proposed: Row,
        existing: Key,
    },
    Updating(Change),
}

impl Inserting {
    pub fn change(&self) -> Option<&Change> {
        match &self.phase {
            Phase::Adding { change, .. } | Phase::Updating(change) => Some(change),
            Phase::Starting | Phase::Locking { .. } => None,
        }
    }
}

impl InnoDb {
    pub(super) fn continue_insert(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        progress: &mut Inserting,
    ) -> Result<Reply, Stop> {
        while progress.finished < insert.rows.len() {
            progress.phase = self.next_phase(request, insert, progress)?;
            progress.finished += usize::from(progress.phase == Phase::Starting);
        }
        Ok(Reply::Affected(progress.affected))
    }

    fn next_phase(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        progress: &mut Inserting,
    ) -> Result<Phase, Stop> {
        let (owner, table) = (request.transaction.id, &request.tables[insert.table]);
        let assignments = insert.upsert.as_ref().and_then(|upsert| upsert.assignments.as_deref());
        let check = if assignments.is_some() { Mode::Exclusive } else { Mode::Shared };
        match &mut progress.phase {
            Phase::Starting => self.start_row(request, insert, progress),
            Phase::Adding { change, savepoint, next_value } => {
                let Some(duplicate) = self.apply(request, insert.table, change, check)? else {
                    progress.affected += 1;
                    return Ok(Phase::Starting);
                };
                insert.upsert.as_ref().ok_or(Failure::Duplicate)?;
                self.undo(owner, *savepoint, true);
                progress.reserved.start = *next_value;
                let existing = table.key(0, &duplicate.row);
                let proposed = change.new.clone().filter(|_| assignments.is_some());
                Ok(proposed
                    .map_or(Phase::Starting, |proposed| Phase::Locking { proposed, existing }))
            }
            Phase::Locking { proposed, existing } => {
                request.journal.before_lock(proposed)?;
                let index = IndexId { table: insert.table, index: 0 };
                let claim = Claim { owner, index, mode: Mode::Exclusive, extent: Extent::Record };
                self.lock(claim, &Target::Record(existing.clone()), Contention::Wait)?;
                let old = self.records(index).newest(existing).ok_or(Failure::Duplicate)?;
                let request = Request { scope: Scope { proposed, ..request.scope }, ..request };
                let assignments: &[Assignment] = assignments.unwrap_or_default();
                let change = Change::update(request, table, &old.row, assignments)?;
                Ok(change.map_or(Phase::Starting, Phase::Updating))
            }
            Phase::Updating(change) => {
                if self.apply(request, insert.table, change, check)?.is_some() {
                    return Err(Failure::Duplicate.into());
                }
                progress.affected += 2;
                Ok(Phase::Starting)
            }
        }
    }

    fn start_row(
        &mut self,
        request: Request<'_>,
        insert: &Insert,
        progress: &mut Inserting,
    ) -> Result<Phase, Stop> {
        let table = &request.tables[insert.table];
        let is_ignoring = insert.upsert.as_ref().is_some_and(|it| it.assignments.is_none());
        // IGNORE would store an adjusted value instead of failing.
        let checked = |stop| match stop {
            Stop::Fail(failure) if is_ignoring => Stop::Unmodelled(stdx::phrase!(
                "INSERT IGNORE is modelled only for duplicate keys, not for this error: {0}",
                failure.description()
            )),
            other => other,
        };
        let given = &insert.rows[progress.finished];
        let mut row = new_row(table, given, request.scope).map_err(checked)?;
        let generated = Vec::from_iter((0..row.len()).filter(|&column| {
            let is_unset = row[column].is_null() || row[column].integer() == Some(0);
            table.columns[column].first_generated.is_some() && is_unset
        }));
        // The constraints are checked before a value is generated.
        generated.iter().for_each(|&column| row[column] = Value::number(0));
        table.check(&row, request.scope).map_err(checked)?;
        let mut next_value = progress.reserved.start;
        for (position, column) in table.columns.iter().enumerate() {
            let Some(counter) = &mut self.counters[insert.table][position] else { continue };
            let reserved = &mut progress.reserved;
            if column.is_hidden {
                row[position] = Value::number(*counter);
                *counter += 1;
            } else if generated.contains(&position) {
                if reserved.is_empty() {
                    let is_first = reserved.end == 0;
                    let count = insert.rows.len() - if is_first { 0 } else { progress.finished };
                    *reserved = *counter..*counter + count as i128;
                    *counter = reserved.end;
                }
                next_value = reserved.start;
                let value =
                    column.kind.convert(Value::number(next_value), request.scope.database)?;
                let place = (request.position, progress.finished, position);
                row[position] = self.generated.entry(place).or_insert(value).clone();
                reserved.start += 1;
            } else if let Some(given) = row[position].integer().filter(|_| reserved.end > 0) {
                reserved.start = reserved.start.max(given + 1);
            }
        }
        self.intend(request.transaction.id, insert.table, Mode::Exclusive);
        let savepoint = self.state(request.transaction.id).undo.len();
        Ok(Phase::Adding { change: Change::new(None, Some(row.into())), savepoint, next_value })
    }
}
