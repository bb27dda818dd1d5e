//! MySQL's InnoDB: clustered and secondary indexes, undo logs, read views, and locks on records and gaps.

mod cursor;
mod insert;
mod locks;
mod records;
mod scan;
mod write;

use std::collections::BTreeMap;

use self::insert::Inserting;
use self::locks::{Availability, Claim, LockTable, Target};
use self::records::Records;
use self::scan::Scanning;
use crate::level::Isolation;
use crate::lock::{Extent, Lock, LockStatus};
use crate::plan::Plan;
use crate::reply::{Failure, Reply, Stop, is_suspended};
use crate::schema::{IndexId, Table};
use crate::statement::{Contention, Insert, Mode, Scan};
use crate::store::{Generated, Request, Store, Transaction, TransactionId, Transactions, Version};
use crate::value::{Key, Row};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct InnoDb {
    /// The records of every index, by table and then by index.
    indexes: Vec<Vec<Records>>,
    /// The next generated value of each column, by table.
    counters: Vec<Vec<Option<i128>>>,
    locks: LockTable,
    active: BTreeMap<TransactionId, Active>,
    committed: Transactions,
    generated: Generated,
}

/// A transaction that has begun and not ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Active {
    /// True at repeatable read and serializable.
    locks_gaps: bool,
    /// True during a statement that has checked a unique key. At any isolation level, its locks survive the
    /// removal of their records.
    has_checked_key: bool,
    view: Option<Transactions>,
    /// The records to which the transaction has added a version.
    undo: Vec<(IndexId, Key)>,
    /// The length of `undo` when the current statement began.
    savepoint: usize,
    /// Intention locks on tables. They block nothing here, but count in the choice of a deadlock victim.
    intentions: Vec<(usize, Mode)>,
    scanning: Option<Scanning>,
    inserting: Option<Inserting>,
}

/// The result of a request for a lock that did not have to wait.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Acquired {
    Before,
    Now,
    Skipped,
}

impl Active {
    /// The row that the current statement is writing.
    fn new_row(&self) -> Option<&Row> {
        let updating = self.scanning.as_ref().and_then(|scan| scan.change.as_ref());
        updating.or_else(|| self.inserting.as_ref()?.change())?.new.as_ref()
    }
}

impl InnoDb {
    pub fn new(tables: &[Table]) -> InnoDb {
        let counters = |table: &Table| table.columns.iter().map(|it| it.first_generated).collect();
        InnoDb {
            indexes: tables.iter().map(|it| vec![Records::default(); it.indexes.len()]).collect(),
            counters: tables.iter().map(counters).collect(),
            locks: LockTable::default(),
            active: BTreeMap::new(),
            committed: Transactions::default(),
            generated: Generated::new(),
        }
    }

    fn records(&self, id: IndexId) -> &Records {
        &self.indexes[id.table][id.index]
    }

    fn state(&mut self, id: TransactionId) -> &mut Active {
        self.active.entry(id).or_default()
    }

    fn intend(&mut self, id: TransactionId, table: usize, mode: Mode) {
        let intentions = &mut self.state(id).intentions;
        if !intentions.iter().any(|&(locked, held)| locked == table && held >= mode) {
            intentions.push((table, mode));
        }
    }

    /// The implicit lock of the active transaction that has written a record.
    fn implicit_lock(&self, index: IndexId, key: &Key) -> Option<Claim> {
        let owner = self.records(index).newest(key)?.writer;
        let claim = Claim { owner, index, mode: Mode::Exclusive, extent: Extent::Record };
        self.active.contains_key(&owner).then_some(claim)
    }

    fn make_explicit(&mut self, index: IndexId, target: &Target) {
        if let Target::Record(key) = target
            && let Some(claim) = self.implicit_lock(index, key)
        {
            self.locks.ensure(claim, target);
        }
    }

    fn lock(
        &mut self,
        claim: Claim,
        target: &Target,
        contention: Contention,
    ) -> Result<Acquired, Stop> {
        self.make_explicit(claim.index, target);
        match (self.locks.request(claim, target), contention) {
            (Availability::Held, _) => Ok(Acquired::Before),
            (Availability::Free { .. }, _) => {
                self.locks.grant(claim, target);
                Ok(Acquired::Now)
            }
            (Availability::BlockedBy(_), Contention::SkipLocked) => Ok(Acquired::Skipped),
            (Availability::BlockedBy(_), Contention::Nowait) => Err(Failure::Nowait.into()),
            (Availability::BlockedBy(blocker), Contention::Wait) => {
                self.locks.enqueue(claim, target, blocker);
                Err(Stop::Wait)
            }
        }
    }

    /// Waits until the lock is available. The write that follows holds it implicitly.
    fn lock_implicitly(&mut self, claim: Claim, target: &Target) -> Result<(), Stop> {
        match self.locks.request(claim, target) {
            Availability::Held | Availability::Free { overtakes: false } => {}
            Availability::Free { overtakes: true } => self.locks.grant(claim, target),
            Availability::BlockedBy(blocker) => {
                self.locks.enqueue(claim, target, blocker);
                return Err(Stop::Wait);
            }
        }
        Ok(())
    }

    /// Undoes a transaction's writes after `savepoint`. Its locks stay.
    fn undo(&mut self, id: TransactionId, savepoint: usize, is_partial: bool) {
        let keeps_locks = is_partial && self.state(id).locks_gaps;
        for (index, key) in self.state(id).undo.split_off(savepoint).into_iter().rev() {
            if self.records(index).is_fresh(&key) {
                if keeps_locks {
                    self.make_explicit(index, &Target::Record(key.clone()));
                }
                self.widen_gap(index, &key);
            }
            self.indexes[index.table][index.index].pop(&key);
        }
    }

    /// Moves the locks of a record that is about to be removed to the gap that replaces it.
    fn widen_gap(&mut self, index: IndexId, key: &Key) {
        let (removed, next) = (Target::Record(key.clone()), self.records(index).next(key));
        let inherits =
            |owner| self.active.get(&owner).is_some_and(|it| it.locks_gaps || it.has_checked_key);
        self.locks.merge_gap(index, (&removed, &next), inherits);
    }

    /// The deleted records of a table that can be purged, because every snapshot already sees their deletion.
    fn purgeable(&self, table: usize) -> impl Iterator<Item = (IndexId, &Key)> {
        let is_obsolete = |version: &Version| {
            let mut views = self.active.values().filter_map(|it| it.view).chain([self.committed]);
            version.is_deleted && views.all(|view| view.contains(version.writer))
        };
        self.indexes[table].iter().enumerate().flat_map(move |(index, records)| {
            let obsolete =
                records.all().iter().filter(move |it| it.1.last().is_some_and(is_obsolete));
            obsolete.map(move |(key, _)| (IndexId { table, index }, key))
        })
    }

    /// Ends a statement, unless it waits. A failed statement is undone, and its transaction goes on.
    fn conclude(&mut self, id: TransactionId, result: Result<Reply, Stop>) -> Result<Reply, Stop> {
        if !is_suspended(&result) {
            if result.is_err() {
                let savepoint = self.state(id).savepoint;
                self.undo(id, savepoint, true);
            }
            let state = self.state(id);
            (state.scanning, state.inserting) = (None, None);
            (state.savepoint, state.has_checked_key) = (state.undo.len(), false);
        }
        result
    }

    fn enter(&mut self, transaction: Transaction) -> &mut Active {
        let state = self.state(transaction.id);
        state.locks_gaps = transaction.isolation >= Isolation::RepeatableRead;
        state
    }

    fn describe(
        &self,
        tables: &[Table],
        claim: Claim,
        target: &Target,
        status: LockStatus,
    ) -> Lock {
        let (table, records) = (&tables[claim.index.table], self.records(claim.index));
        let values = |key| Some(table.key_values(claim.index.index, &records.newest(key)?.row));
        let is_insert = claim.extent == Extent::InsertIntention && status == LockStatus::Waiting;
        let new_row = self.active.get(&claim.owner).filter(|_| is_insert).and_then(Active::new_row);
        Lock {
            table: table.name.clone(),
            index: Some(table.indexes[claim.index.index].name.clone()),
            mode: claim.mode.reported(),
            extent: claim.extent,
            key: if let Target::Record(key) = target { values(key) } else { None },
            previous_key: records.previous(target).and_then(values),
            new_key: new_row.map(|row| table.key_values(claim.index.index, row)),
            shown_parts: table.indexes[claim.index.index].declared,
            status,
        }
    }
}

impl Store for InnoDb {
    fn scan(&mut self, request: Request<'_>, scan: &Scan, plan: &Plan) -> Result<Reply, Stop> {
        let id = request.transaction.id;
        let mut progress = self.enter(request.transaction).scanning.take().unwrap_or_default();
        let result = self.continue_scan(request, scan, plan, &mut progress);
        self.state(id).scanning = Some(progress);
        self.conclude(id, result)
    }

    fn insert(&mut self, request: Request<'_>, insert: &Insert) -> Result<Reply, Stop> {
        let id = request.transaction.id;
        let mut progress = self.enter(request.transaction).inserting.take().unwrap_or_default();
        let result = self.continue_insert(request, insert, &mut progress);
        self.state(id).inserting = Some(progress);
        self.conclude(id, result)
    }

    fn take_snapshot(&mut self, transaction: Transaction) {
        let committed = self.committed;
        if transaction.isolation == Isolation::RepeatableRead {
            self.enter(transaction).view.get_or_insert(committed);
        }
    }

    fn commit(&mut self, id: TransactionId) -> Result<(), Failure> {
        self.active.remove(&id);
        self.committed.insert(id);
        self.locks.release_all(id);
        Ok(())
    }

    fn roll_back(&mut self, id: TransactionId) {
        self.locks.cancel_wait(id);
        self.undo(id, 0, false);
        self.active.remove(&id);
        self.locks.release_all(id);
    }

    fn blockers(&self, id: TransactionId) -> Vec<TransactionId> {
        Vec::from_iter(self.locks.blocker(id))
    }

    /// Chooses the deadlock victim: the transaction with the fewest written rows and lock entries; among
    /// equals, the last to wait.
    fn victim(&self, cycle: &[TransactionId]) -> TransactionId {
        let weight = |id: &TransactionId| {
            let entries =
                self.locks.entries.iter().filter(|entry| entry.claim.owner == *id).count();
            let rows = |it: &Active| it.undo.iter().filter(|(index, _)| index.index == 0).count();
            entries + self.active.get(id).map_or(0, |state| rows(state) + state.intentions.len())
        };
        cycle.iter().rev().copied().min_by_key(weight).unwrap_or(TransactionId::SETUP)
    }

    fn purge(&mut self, _: &[Table]) {
        self.indexes.iter_mut().flatten().for_each(Records::purge);
    }

    fn can_purge(&self, table: usize) -> bool {
        self.purgeable(table).next().is_some()
    }

    fn purge_table(&mut self, table: usize) {
        for (index, key) in Vec::from_iter(self.purgeable(table).map(|(id, key)| (id, key.clone())))
        {
            self.widen_gap(index, &key);
            self.indexes[table][index.index].remove(&key);
        }
    }

    fn locks(&self, tables: &[Table]) -> Vec<(TransactionId, Lock)> {
        let mut all = Vec::new();
        for entry in &self.locks.entries {
            let status = entry.blocker.map_or(LockStatus::Granted, |_| LockStatus::Waiting);
            all.extend(entry.targets.iter().map(|target| (entry.claim, target.clone(), status)));
        }
        for (index, key) in self.active.values().flat_map(|state| &state.undo) {
            let target = Target::Record(key.clone());
            let claim = self.implicit_lock(*index, key);
            let claim = claim.filter(|&claim| self.locks.covering(claim, &target).is_none());
            all.extend(claim.map(|claim| (claim, target, LockStatus::Implicit)));
        }
        all.sort_by(|(a, left, _), (b, right, _)| (a.index, left).cmp(&(b.index, right)));
        all.dedup();
        let mut ties = BTreeMap::new();
        let described = |(claim, target, status): (Claim, Target, LockStatus)| {
            let mut lock = self.describe(tables, claim, &target, status);
            let has_ties = || self.records(claim.index).has_ties(lock.shown_parts);
            if *ties.entry(claim.index).or_insert_with(has_ties) {
                lock.shown_parts = usize::MAX;
            }
            (claim.owner, lock)
        };
        all.into_iter().map(described).collect()
    }

    fn committed(&self) -> Transactions {
        self.committed
    }

    fn generated(&self) -> &Generated {
        &self.generated
    }

    fn generated_mut(&mut self) -> &mut Generated {
        &mut self.generated
    }

    fn read_view(&self, id: TransactionId) -> Option<Transactions> {
        self.active.get(&id)?.view
    }

    fn versions(&self, table: usize) -> BTreeMap<Key, Vec<Version>> {
        self.indexes[table][0].all().clone()
    }

    fn rows(&self, table: usize) -> Vec<Row> {
        let clustered = &self.indexes[table][0];
        clustered.keys().filter_map(|key| clustered.row(key, self.committed)).collect()
    }
}
