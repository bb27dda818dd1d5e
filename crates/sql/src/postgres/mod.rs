//! PostgreSQL: a heap of row versions, snapshots, row locks, and serializable snapshot isolation.

mod heap;
mod insert;
mod row_locks;
mod scan;
mod ssi;
mod write;

use std::collections::BTreeMap;
use std::sync::Arc;

use self::heap::{Heap, Tuple, TupleId};
use self::insert::Inserting;
use self::row_locks::Wait;
use self::scan::Scanning;
use self::ssi::{Predicate, Ssi};
use crate::choice::arrange;
use crate::level::Isolation;
use crate::lock::{Extent, Lock, LockMode, LockStatus};
use crate::plan::Plan;
use crate::reply::{Failure, Reply, Stop, is_suspended};
use crate::schema::Table;
use crate::statement::{Insert, Scan};
use crate::store::{Generated, Request, Store, Transaction, TransactionId, Transactions, Version};
use crate::value::{Key, Row};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Postgres {
    heaps: Vec<Arc<Heap>>,
    /// The next generated value of each column, by table.
    sequences: Vec<Vec<Option<i128>>>,
    active: BTreeMap<TransactionId, Active>,
    /// The active transactions that have written or locked, in the order of their real transaction ids.
    writers: Vec<TransactionId>,
    committed: Transactions,
    generated: Generated,
    /// The pending lock waits, in the order in which they began.
    waits: Vec<Wait>,
    ssi: Ssi,
}

/// A transaction that has a snapshot and has not ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Active {
    /// The transactions whose changes are visible, including this one. At read committed, each statement
    /// replaces the snapshot.
    snapshot: Transactions,
    scanning: Option<Scanning>,
    inserting: Option<Inserting>,
}

impl Postgres {
    pub fn new(tables: &[Table]) -> Postgres {
        let sequences = |table: &Table| table.columns.iter().map(|it| it.first_generated).collect();
        Postgres {
            heaps: tables.iter().map(|table| Arc::new(Heap::new(table))).collect(),
            sequences: tables.iter().map(sequences).collect(),
            active: BTreeMap::new(),
            writers: Vec::new(),
            committed: Transactions::default(),
            generated: Generated::new(),
            waits: Vec::new(),
            ssi: Ssi::default(),
        }
    }

    fn heap_mut(&mut self, table: usize) -> &mut Heap {
        Arc::make_mut(&mut self.heaps[table])
    }

    fn tuple(&self, id: TupleId) -> &Tuple {
        &self.heaps[id.table].tuples[id.position]
    }

    fn tuple_mut(&mut self, id: TupleId) -> &mut Tuple {
        &mut self.heap_mut(id.table).tuples[id.position]
    }

    fn snapshot(&self, id: TransactionId) -> Transactions {
        self.active.get(&id).map_or(self.committed, |state| state.snapshot)
    }

    fn assign_id(&mut self, id: TransactionId) {
        if !self.writers.contains(&id) {
            self.writers.push(id);
        }
    }

    /// The transaction's state, with the snapshot for its current statement.
    fn enter(&mut self, transaction: Transaction) -> &mut Active {
        let mut snapshot = self.committed;
        snapshot.insert(transaction.id);
        let is_new = !self.active.contains_key(&transaction.id);
        if is_new && transaction.isolation == Isolation::Serializable {
            self.ssi.begin(transaction.id, self.committed, transaction.is_read_only);
        }
        let state = self.active.entry(transaction.id).or_default();
        let is_resuming = state.scanning.is_some() || state.inserting.is_some();
        if is_new || !is_resuming && !transaction.isolation.keeps_snapshot() {
            state.snapshot = snapshot;
        }
        state
    }

    fn end(&mut self, id: TransactionId, commits: bool) {
        for heap in self.heaps.iter_mut().filter(|heap| heap.is_touched_by(id)) {
            Arc::make_mut(heap).end(id, commits);
        }
        self.active.remove(&id);
        self.writers.retain(|writer| *writer != id);
        self.stop_waiting(id);
    }

    /// A lock on a row, which is named by its key in `index`, by its primary key, or else by all its values.
    fn row_lock(
        &self,
        tables: &[Table],
        id: TupleId,
        index: Option<usize>,
        mode: LockMode,
    ) -> Lock {
        let (table, row) = (&tables[id.table], &self.tuple(id).row);
        let named_by = index.or(table.indexes.iter().position(|index| index.is_primary));
        Lock {
            index: index.map(|index| table.indexes[index].name.clone()),
            mode,
            key: Some(named_by.map_or(row.clone(), |index| table.key_values(index, row))),
            ..predicate_lock(table, Extent::Record)
        }
    }
}

fn predicate_lock(table: &Table, extent: Extent) -> Lock {
    let (mode, status) = (LockMode::Predicate, LockStatus::Granted);
    Lock {
        table: table.name.clone(),
        index: None,
        mode,
        extent,
        key: None,
        previous_key: None,
        new_key: None,
        shown_parts: usize::MAX,
        status,
    }
}

impl Store for Postgres {
    fn scan(&mut self, request: Request<'_>, scan: &Scan, plan: &Plan) -> Result<Reply, Stop> {
        let mut progress = self.enter(request.transaction).scanning.take().unwrap_or_default();
        let result = self.continue_scan(request, scan, plan, &mut progress);
        if is_suspended(&result) {
            self.active.entry(request.transaction.id).or_default().scanning = Some(progress);
        }
        result
    }

    fn insert(&mut self, request: Request<'_>, insert: &Insert) -> Result<Reply, Stop> {
        let mut progress = self.enter(request.transaction).inserting.take().unwrap_or_default();
        let result = self.continue_insert(request, insert, &mut progress);
        if is_suspended(&result) {
            self.active.entry(request.transaction.id).or_default().inserting = Some(progress);
        }
        result
    }

    fn take_snapshot(&mut self, transaction: Transaction) {
        self.enter(transaction);
    }

    fn commit(&mut self, id: TransactionId) -> Result<(), Failure> {
        self.ssi.commit(id, self.committed).inspect_err(|_| self.roll_back(id))?;
        self.committed.insert(id);
        self.end(id, true);
        Ok(())
    }

    fn roll_back(&mut self, id: TransactionId) {
        self.ssi.roll_back(id);
        self.end(id, false);
    }

    fn blockers(&self, id: TransactionId) -> Vec<TransactionId> {
        self.awaited(id)
    }

    /// Chooses the deadlock victim. Each waiter looks for a cycle once, after `deadlock_timeout`, so if
    /// statements are typed slowly, the last waiter finds it.
    fn victim(&self, cycle: &[TransactionId]) -> TransactionId {
        cycle.last().copied().unwrap_or(TransactionId::SETUP)
    }

    fn purge(&mut self, tables: &[Table]) {
        for (heap, table) in self.heaps.iter_mut().zip(tables) {
            *heap = Arc::new(heap.vacuumed(table));
        }
    }

    fn rearrange(&mut self, table: usize, definition: &Table, arrangement: u8) {
        let heap = self.heap_mut(table);
        arrange(&mut heap.tuples, arrangement);
        *heap = heap.vacuumed(definition);
    }

    fn locks(&self, tables: &[Table]) -> Vec<(TransactionId, Lock)> {
        let mut all = Vec::new();
        for (table, heap) in self.heaps.iter().enumerate() {
            for (position, tuple) in heap.tuples.iter().enumerate() {
                let lock = |mode| self.row_lock(tables, TupleId { table, position }, None, mode);
                all.extend(tuple.lockers.iter().map(|&(id, mode)| (id, lock(mode.reported()))));
            }
        }
        for wait in &self.waits {
            let lock = self.row_lock(tables, wait.tuple, wait.index, wait.mode.reported());
            all.push((wait.waiter, Lock { status: LockStatus::Waiting, ..lock }));
        }
        all.extend(self.ssi.locks().map(|(id, predicate)| {
            let lock = match predicate {
                Predicate::Table(table) => predicate_lock(&tables[table], Extent::Table),
                Predicate::HeapPage(table) => predicate_lock(&tables[table], Extent::Page),
                Predicate::Tuple(tuple) => self.row_lock(tables, tuple, None, LockMode::Predicate),
                Predicate::IndexPage(it) => Lock {
                    index: Some(tables[it.table].indexes[it.index].name.clone()),
                    ..predicate_lock(&tables[it.table], Extent::Page)
                },
            };
            (id, lock)
        }));
        all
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
        Some(self.active.get(&id)?.snapshot)
    }

    fn versions(&self, table: usize) -> BTreeMap<Key, Vec<Version>> {
        self.heaps[table].rows()
    }

    fn rows(&self, table: usize) -> Vec<Row> {
        let visible = self.heaps[table].tuples.iter().filter(|it| it.is_visible(self.committed));
        visible.map(|tuple| tuple.row.clone()).collect()
    }
}
