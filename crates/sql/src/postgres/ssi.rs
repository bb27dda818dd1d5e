//! Serializable snapshot isolation: predicate locks, rw-dependencies, and the test for dangerous structures.
//!
//! A dangerous structure is `first → pivot → last`, with two rw-dependencies between concurrent
//! transactions, in which `last` commits first (Ports and Grittner, 2012).

use std::collections::{BTreeMap, BTreeSet};

use super::heap::TupleId;
use crate::reply::Failure;
use crate::schema::IndexId;
use crate::store::{TransactionId, Transactions};

/// The default of `max_pred_locks_per_page`. One more tuple lock promotes all of them to a page lock.
const TUPLE_LOCKS_PER_PAGE: usize = 2;

/// The object of a predicate lock. Each table and each index has one page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Predicate {
    Table(usize),
    HeapPage(usize),
    Tuple(TupleId),
    IndexPage(IndexId),
}

/// A serializable transaction that is active or has committed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Member {
    snapshot: Transactions,
    locks: BTreeSet<Predicate>,
    /// Declared read-only, or committed without a write.
    is_read_only: bool,
    has_written: bool,
    /// The transaction will fail at its next read, write or commit.
    is_doomed: bool,
    /// The transactions that had committed before this one did.
    predecessors: Option<Transactions>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Ssi {
    members: BTreeMap<TransactionId, Member>,
    /// The rw-dependencies: each is a reader, and a concurrent writer whose write it did not see.
    dependencies: BTreeSet<(TransactionId, TransactionId)>,
}

impl Member {
    fn is_committed(&self) -> bool {
        self.predecessors.is_some()
    }

    /// False if this transaction committed before the committed transaction `other`.
    fn outlasts(&self, other: TransactionId) -> bool {
        self.predecessors.is_none_or(|earlier| earlier.contains(other))
    }
}

impl Ssi {
    pub fn begin(&mut self, id: TransactionId, snapshot: Transactions, is_read_only: bool) {
        let (locks, predecessors) = (BTreeSet::new(), None);
        let member = Member {
            snapshot,
            locks,
            is_read_only,
            has_written: false,
            is_doomed: false,
            predecessors,
        };
        self.members.insert(id, member);
    }

    pub fn lock(&mut self, id: TransactionId, predicate: Predicate) {
        let Some(Member { locks, .. }) = self.members.get_mut(&id) else { return };
        locks.insert(predicate);
        let table = match predicate {
            Predicate::IndexPage(_) => return,
            Predicate::Table(table) | Predicate::HeapPage(table) => table,
            Predicate::Tuple(tuple) => tuple.table,
        };
        let is_tuple = |lock: &Predicate| matches!(lock, Predicate::Tuple(it) if it.table == table);
        if locks.iter().filter(|lock| is_tuple(lock)).count() > TUPLE_LOCKS_PER_PAGE {
            locks.insert(Predicate::HeapPage(table));
        }
        if locks.contains(&Predicate::Table(table)) {
            locks.retain(|lock| !is_tuple(lock) && *lock != Predicate::HeapPage(table));
        } else if locks.contains(&Predicate::HeapPage(table)) {
            locks.retain(|lock| !is_tuple(lock));
        }
    }

    /// Notes that `reader` has looked at a tuple, whose latest unseen change is by `writer`.
    pub fn read(
        &mut self,
        reader: TransactionId,
        writer: Option<TransactionId>,
    ) -> Result<(), Failure> {
        let Some(member) = self.members.get(&reader) else { return Ok(()) };
        if member.is_doomed {
            return Err(Failure::Dependencies);
        }
        match writer.filter(|&writer| writer != reader && !member.snapshot.contains(writer)) {
            Some(writer) => self.depend(reader, writer, reader),
            None => Ok(()),
        }
    }

    /// Notes that `writer` changes what these predicates cover.
    pub fn write(&mut self, writer: TransactionId, changed: &[Predicate]) -> Result<(), Failure> {
        let Some(member) = self.members.get_mut(&writer) else { return Ok(()) };
        if member.is_doomed {
            return Err(Failure::Dependencies);
        }
        member.has_written = true;
        // The write's row lock protects the tuple from now on.
        member
            .locks
            .retain(|lock| !(matches!(lock, Predicate::Tuple(_)) && changed.contains(lock)));
        let snapshot = member.snapshot;
        let readers = self.members.iter().filter(|&(&id, reader)| {
            id != writer
                && !snapshot.contains(id)
                && changed.iter().any(|it| reader.locks.contains(it))
        });
        let readers = Vec::from_iter(readers.map(|(&id, _)| id));
        readers.into_iter().try_for_each(|reader| self.depend(reader, writer, writer))
    }

    /// Adds a dependency. If that completes a dangerous structure, the writer fails; or the reader, if the
    /// writer has committed.
    fn depend(
        &mut self,
        reader: TransactionId,
        writer: TransactionId,
        current: TransactionId,
    ) -> Result<(), Failure> {
        let takes_part = |id| self.members.get(&id).is_some_and(|member| !member.is_doomed);
        if !takes_part(reader) || !takes_part(writer) || !self.dependencies.insert((reader, writer))
        {
            return Ok(());
        }
        let is_dangerous = self.dependencies.iter().any(|&(from, to)| {
            from == writer && self.is_dangerous(reader, writer, to)
                || to == reader && self.is_dangerous(from, reader, writer)
        });
        match self.members.get_mut(&writer).filter(|_| is_dangerous) {
            Some(pivot) if writer != current && !pivot.is_committed() => pivot.is_doomed = true,
            Some(_) => return Err(Failure::Dependencies),
            None => {}
        }
        Ok(())
    }

    fn is_dangerous(
        &self,
        first: TransactionId,
        pivot: TransactionId,
        last: TransactionId,
    ) -> bool {
        let reader = &self.members[&first];
        self.members[&last].is_committed()
            && self.members[&pivot].outlasts(last)
            && (first == last || reader.outlasts(last))
            && !reader.is_doomed
            // A read-only transaction is safe unless its snapshot includes `last`, the transaction that
            // committed first.
            && (!reader.is_read_only || reader.snapshot.contains(last))
    }

    /// Commits, and dooms each pivot whose dangerous structure this completes.
    pub fn commit(&mut self, id: TransactionId, committed: Transactions) -> Result<(), Failure> {
        let Some(member) = self.members.get_mut(&id) else { return Ok(()) };
        if member.is_doomed {
            return Err(Failure::Dependencies);
        }
        (member.predecessors, member.is_read_only) = (Some(committed), !member.has_written);
        let pivots = self.dependencies.iter().filter(|(_, to)| *to == id).map(|(from, _)| *from);
        for pivot in Vec::from_iter(pivots) {
            let mut firsts = self.dependencies.iter().filter(|(_, to)| *to == pivot);
            if firsts.any(|&(first, _)| self.is_dangerous(first, pivot, id)) {
                self.members.entry(pivot).and_modify(|member| member.is_doomed = true);
            }
        }
        self.forget_if_idle();
        Ok(())
    }

    pub(crate) fn roll_back(&mut self, id: TransactionId) {
        self.members.remove(&id);
        self.dependencies.retain(|&(reader, writer)| reader != id && writer != id);
        self.forget_if_idle();
    }

    /// Clears all state once every tracked transaction has committed, since no later one can be concurrent
    /// with them.
    fn forget_if_idle(&mut self) {
        if self.members.values().all(Member::is_committed) {
            *self = Ssi::default();
        }
    }

    pub fn locks(&self) -> impl Iterator<Item = (TransactionId, Predicate)> {
        self.members.iter().flat_map(|(&id, member)| member.locks.iter().map(move |&it| (id, it)))
    }
}
