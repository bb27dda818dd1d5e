//! A PostgreSQL table: tuples in the order in which they were written, and the entries of its indexes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::schema::Table;
use crate::statement::Mode;
use crate::store::{TransactionId, Transactions, Version};
use crate::value::{Key, KeyPart, Row};

/// A tuple, by its table's position in the schema and its own position in the heap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct TupleId {
    pub table: usize,
    pub position: usize,
}

/// One version of a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tuple {
    pub row: Row,
    /// The transaction that inserted the tuple; `None` once the insertion is rolled back.
    pub xmin: Option<TransactionId>,
    /// The transaction that has updated or deleted the tuple.
    pub xmax: Option<TransactionId>,
    /// The version that replaces this one.
    pub successor: Option<usize>,
    /// A heap-only tuple has no index entries. Scans reach it through its predecessor.
    pub is_heap_only: bool,
    /// The row locks of active transactions.
    pub lockers: Vec<(TransactionId, Mode)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Heap {
    pub tuples: Vec<Tuple>,
    /// For each index, its keys and their tuples.
    pub entries: Vec<Arc<BTreeSet<(Key, usize)>>>,
}

impl Tuple {
    pub fn new(row: Row, xmin: TransactionId, is_heap_only: bool) -> Tuple {
        Tuple {
            row,
            xmin: Some(xmin),
            xmax: None,
            successor: None,
            is_heap_only,
            lockers: Vec::new(),
        }
    }

    pub(crate) fn is_visible(&self, snapshot: Transactions) -> bool {
        let is_seen = |id: TransactionId| snapshot.contains(id);
        self.xmin.is_some_and(is_seen) && !self.xmax.is_some_and(is_seen)
    }
}

impl Heap {
    pub fn new(table: &Table) -> Heap {
        Heap { tuples: Vec::new(), entries: vec![Arc::default(); table.indexes.len()] }
    }

    /// The versions that one index entry leads to, from the oldest.
    pub fn chain(&self, first: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(first), |&position| {
            self.tuples[position].successor.filter(|&next| self.tuples[next].is_heap_only)
        })
    }

    /// All versions that an index has for a key.
    pub fn versions(&self, index: usize, key: &Key) -> impl Iterator<Item = usize> {
        let entries = self.entries[index].range((key.clone(), 0)..=(key.clone(), usize::MAX));
        entries.flat_map(|&(_, first)| self.chain(first))
    }

    /// The versions of each row, by the position of its first tuple.
    pub fn rows(&self) -> BTreeMap<Key, Vec<Version>> {
        let successors = BTreeSet::from_iter(self.tuples.iter().filter_map(|it| it.successor));
        let versions_of = |position: usize| {
            let Tuple { row, xmin, xmax, successor, .. } = &self.tuples[position];
            let deleter = xmax.filter(|_| successor.is_none());
            [(*xmin, false), (deleter, true)].into_iter().filter_map(|(writer, is_deleted)| {
                Some(Version { writer: writer?, row: row.clone(), is_deleted })
            })
        };
        let row = |first: usize| {
            let chain = std::iter::successors(Some(first), |&it| self.tuples[it].successor);
            (Key::from([KeyPart::Number(first.into())]), chain.flat_map(versions_of).collect())
        };
        (0..self.tuples.len()).filter(|it| !successors.contains(it)).map(row).collect()
    }

    pub(crate) fn add_entry(&mut self, table: &Table, index: usize, position: usize) {
        let key = table.key(index, &self.tuples[position].row);
        Arc::make_mut(&mut self.entries[index]).insert((key, position));
    }

    /// The heap with only its current tuples.
    pub(crate) fn vacuumed(&self, table: &Table) -> Heap {
        let mut heap = Heap::new(table);
        for tuple in self.tuples.iter().filter(|tuple| tuple.is_visible(Transactions::ALL)) {
            let position = heap.tuples.len();
            heap.tuples.push(Tuple { is_heap_only: false, ..tuple.clone() });
            (0..table.indexes.len()).for_each(|index| heap.add_entry(table, index, position));
        }
        heap
    }

    pub(crate) fn is_touched_by(&self, id: TransactionId) -> bool {
        self.tuples.iter().any(|tuple| {
            [tuple.xmin, tuple.xmax].contains(&Some(id))
                || tuple.lockers.iter().any(|it| it.0 == id)
        })
    }

    /// Releases a transaction's row locks, and undoes its writes unless it commits.
    pub fn end(&mut self, id: TransactionId, commits: bool) {
        for tuple in &mut self.tuples {
            tuple.lockers.retain(|(locker, _)| *locker != id);
            if !commits && tuple.xmax == Some(id) {
                (tuple.xmax, tuple.successor) = (None, None);
            }
            if !commits && tuple.xmin == Some(id) {
                tuple.xmin = None;
            }
        }
    }
}
