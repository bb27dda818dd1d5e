//! Row locks. They are stored in the tuples; a waiter waits for the end of the holder's transaction.

use super::Postgres;
use super::heap::TupleId;
use crate::reply::{Failure, Stop};
use crate::statement::{Contention, Locking, Mode};
use crate::store::{Transaction, TransactionId};

/// A request for a row lock that could not be granted at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Wait {
    pub waiter: TransactionId,
    pub tuple: TupleId,
    pub mode: Mode,
    /// The unique index in which the waiter has found the tuple.
    pub index: Option<usize>,
    /// The transaction whose end is awaited; `None` while earlier waiters are ahead in the tuple's queue.
    pub holder: Option<TransactionId>,
    /// True if the waiter has a place in the tuple's queue, which gives waiters their order.
    pub is_queued: bool,
}

/// The result of a request for a row lock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Attempt {
    Locked,
    /// A committed transaction has updated or deleted the tuple.
    Outdated,
    Skipped,
}

/// A row that a statement wants to lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Pursuit {
    pub tuple: TupleId,
    /// True if `tuple` is newer than the version that the snapshot has shown.
    pub has_moved: bool,
}

impl Postgres {
    /// The transactions that a waiter waits for.
    pub(super) fn awaited(&self, id: TransactionId) -> Vec<TransactionId> {
        let Some(position) = self.waits.iter().position(|wait| wait.waiter == id) else {
            return Vec::new();
        };
        let wait = self.waits[position];
        match wait.holder {
            Some(holder) => Vec::from_iter(self.active.contains_key(&holder).then_some(holder)),
            // The queue of an outdated tuple dissolves, and its waiters race for the new version.
            None if self.is_outdated(wait.tuple) => Vec::new(),
            None => {
                let is_ahead = |other: &&Wait| {
                    other.is_queued
                        && other.tuple == wait.tuple
                        && other.mode.conflicts_with(wait.mode)
                };
                self.waits[..position].iter().filter(is_ahead).map(|other| other.waiter).collect()
            }
        }
    }

    fn is_outdated(&self, tuple: TupleId) -> bool {
        self.tuple(tuple).xmax.is_some_and(|xmax| self.committed.contains(xmax))
    }

    pub(super) fn stop_waiting(&mut self, id: TransactionId) {
        self.waits.retain(|wait| wait.waiter != id);
    }

    /// Waits for the end of a transaction, without a place in a queue.
    pub(super) fn wait_for(
        &mut self,
        (waiter, holder): (TransactionId, TransactionId),
        tuple: TupleId,
        mode: Mode,
        index: Option<usize>,
    ) -> Stop {
        self.stop_waiting(waiter);
        self.waits.push(Wait {
            waiter,
            tuple,
            mode,
            index,
            holder: Some(holder),
            is_queued: false,
        });
        Stop::Wait
    }

    /// Locks one version of a row.
    pub(super) fn lock_tuple(
        &mut self,
        id: TransactionId,
        tuple: TupleId,
        Locking { mode, contention }: Locking,
    ) -> Result<Attempt, Stop> {
        let version = self.tuple(tuple);
        if self.is_outdated(tuple) {
            self.stop_waiting(id);
            return Ok(Attempt::Outdated);
        }
        let conflicts = |other: &TransactionId| {
            let mut lockers = version.lockers.iter();
            *other != id
                && lockers.any(|&(locker, held)| locker == *other && held.conflicts_with(mode))
        };
        // Several holders are awaited in the order of their transaction ids.
        let Some(holder) = self.writers.iter().copied().find(conflicts) else {
            self.stop_waiting(id);
            self.assign_id(id);
            let lockers = &mut self.tuple_mut(tuple).lockers;
            match lockers.iter_mut().find(|(locker, _)| *locker == id) {
                Some((_, held)) => *held = mode.max(*held),
                None => lockers.push((id, mode)),
            }
            return Ok(Attempt::Locked);
        };
        // A transaction that upgrades its lock does not queue, since the queue may be waiting for it.
        let is_upgrade = version.lockers.iter().any(|(locker, _)| *locker == id);
        match contention {
            Contention::SkipLocked => Ok(Attempt::Skipped),
            Contention::Nowait => Err(Failure::Nowait.into()),
            Contention::Wait if is_upgrade => Err(self.wait_for((id, holder), tuple, mode, None)),
            Contention::Wait => Err(self.queue(id, tuple, mode, holder)),
        }
    }

    fn queue(
        &mut self,
        id: TransactionId,
        tuple: TupleId,
        mode: Mode,
        holder: TransactionId,
    ) -> Stop {
        if !self.waits.iter().any(|wait| wait.waiter == id && wait.is_queued) {
            self.stop_waiting(id);
            self.waits.push(Wait {
                waiter: id,
                tuple,
                mode,
                index: None,
                holder: None,
                is_queued: true,
            });
        }
        if self.awaited(id).is_empty() {
            self.waits
                .iter_mut()
                .filter(|it| it.waiter == id)
                .for_each(|it| it.holder = Some(holder));
        }
        Stop::Wait
    }

    /// Locks a row. Read committed follows it to its newest version; the other levels fail if it has changed.
    /// False if the row is deleted or skipped.
    pub(super) fn lock_row(
        &mut self,
        transaction: Transaction,
        pursuit: &mut Pursuit,
        locking: Locking,
    ) -> Result<bool, Stop> {
        loop {
            let version = self.tuple(pursuit.tuple);
            let successor = version.successor;
            let updater = version.xmax.filter(|xmax| self.active.contains_key(xmax));
            let is_queued = self.waits.iter().any(|it| it.waiter == transaction.id && it.is_queued);
            // While it follows a row's newer versions, a waiter joins no queue, so other waiters can overtake
            // it.
            if let Some(updater) = updater.filter(|_| pursuit.has_moved && !is_queued)
                && locking.contention == Contention::Wait
            {
                return Err(self.wait_for(
                    (transaction.id, updater),
                    pursuit.tuple,
                    locking.mode,
                    None,
                ));
            }
            match (self.lock_tuple(transaction.id, pursuit.tuple, locking)?, successor) {
                (Attempt::Locked, _) => return Ok(true),
                (Attempt::Outdated, _) if transaction.isolation.keeps_snapshot() => {
                    return Err(Failure::ConcurrentUpdate.into());
                }
                (Attempt::Outdated, Some(position)) => {
                    *pursuit =
                        Pursuit { tuple: TupleId { position, ..pursuit.tuple }, has_moved: true };
                }
                (Attempt::Outdated | Attempt::Skipped, _) => return Ok(false),
            }
        }
    }
}
