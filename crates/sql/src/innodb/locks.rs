//! InnoDB's lock table.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::lock::Extent;
use crate::schema::IndexId;
use crate::statement::Mode;
use crate::store::TransactionId;
use crate::value::Key;

/// The record on which a lock is placed. A gap's lock is on the record after the gap.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Target {
    Record(Key),
    /// The pseudo-record after the last record.
    Supremum,
}

/// The owner and the type of a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Claim {
    pub owner: TransactionId,
    pub index: IndexId,
    pub mode: Mode,
    pub extent: Extent,
}

/// A transaction's locks of one type on one page. The number of such entries counts in the choice of a
/// deadlock victim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    pub claim: Claim,
    pub targets: BTreeSet<Target>,
    /// The transaction that a waiting lock waits for. InnoDB remembers only one blocker, so some deadlocks
    /// are detected late.
    pub blocker: Option<TransactionId>,
}

/// The answer to a request for a lock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Availability {
    /// The transaction already holds the lock, or at least the record part of a next-key lock.
    Held,
    /// The lock can be granted. `overtakes` is true if the request passes a waiter that this transaction
    /// blocks anyway.
    Free {
        overtakes: bool,
    },
    BlockedBy(TransactionId),
}

/// InnoDB's lock table. Granted locks come first, newest first; then waiting locks, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct LockTable {
    pub entries: Vec<Entry>,
}

impl Claim {
    pub fn with(self, extent: Extent) -> Claim {
        Claim { extent, ..self }
    }

    fn must_wait_for(self, other: Claim, target: &Target) -> bool {
        let overlaps = match self.extent {
            Extent::InsertIntention => matches!(other.extent, Extent::Gap | Extent::NextKey),
            Extent::Gap => false,
            _ => {
                *target != Target::Supremum
                    && matches!(other.extent, Extent::Record | Extent::NextKey)
            }
        };
        overlaps && self.owner != other.owner && self.mode.conflicts_with(other.mode)
    }

    /// The supremum has no record, so InnoDB does not distinguish its gap lock from its next-key lock.
    fn normalized(self, target: &Target) -> Claim {
        let is_plain = *target == Target::Supremum && self.extent != Extent::InsertIntention;
        if is_plain { self.with(Extent::NextKey) } else { self }
    }
}

impl Entry {
    fn is_on(&self, index: IndexId, target: &Target) -> bool {
        self.claim.index == index && self.targets.contains(target)
    }
}

impl LockTable {
    fn queue<'a>(&'a self, index: IndexId, target: &'a Target) -> impl Iterator<Item = &'a Entry> {
        self.entries.iter().filter(move |entry| entry.is_on(index, target))
    }

    /// The extent of the first granted lock that is at least as strong as the claim.
    pub fn covering(&self, claim: Claim, target: &Target) -> Option<Extent> {
        let claim = claim.normalized(target);
        let covers = |held: &Claim| {
            held.owner == claim.owner
                && held.mode >= claim.mode
                && held.extent != Extent::InsertIntention
                && (held.extent == claim.extent || held.extent == Extent::NextKey)
        };
        let granted = self.queue(claim.index, target).filter(|entry| entry.blocker.is_none());
        granted.map(|entry| entry.claim).find(covers).map(|held| held.extent)
    }

    /// Checks whether a lock can be granted. If a next-key lock is requested and the transaction holds only
    /// the record lock, this grants the gap lock.
    pub fn request(&mut self, claim: Claim, target: &Target) -> Availability {
        let is_next_key = claim.extent == Extent::NextKey && *target != Target::Supremum;
        let needed = if is_next_key { claim.with(Extent::Record) } else { claim };
        if claim.extent != Extent::InsertIntention
            && let Some(held) = self.covering(needed, target)
        {
            if is_next_key && held == Extent::Record {
                self.ensure(claim.with(Extent::Gap), target);
            }
            return Availability::Held;
        }
        let shared = Claim { mode: Mode::Shared, extent: Extent::Record, ..claim };
        let may_overtake = claim.mode == Mode::Exclusive
            && claim.extent != Extent::InsertIntention
            && self.covering(shared, target).is_some();
        let mut overtakes = false;
        for entry in self.queue(claim.index, target) {
            if !claim.must_wait_for(entry.claim, target) {
                continue;
            }
            if !(may_overtake && entry.blocker.is_some() && entry.claim.mode == Mode::Exclusive) {
                return Availability::BlockedBy(entry.claim.owner);
            }
            overtakes = true;
        }
        Availability::Free { overtakes }
    }

    /// Grants a lock, unless the transaction has one that is as strong.
    pub fn ensure(&mut self, claim: Claim, target: &Target) {
        if self.covering(claim, target).is_none() {
            self.grant(claim, target);
        }
    }

    pub fn grant(&mut self, claim: Claim, target: &Target) {
        let claim = claim.normalized(target);
        match self.entries.iter_mut().find(|it| it.claim == claim && it.blocker.is_none()) {
            Some(similar) => _ = similar.targets.insert(target.clone()),
            None => {
                let targets = BTreeSet::from([target.clone()]);
                self.entries.insert(0, Entry { claim, targets, blocker: None });
            }
        }
    }

    pub fn enqueue(&mut self, claim: Claim, target: &Target, blocker: TransactionId) {
        let targets = BTreeSet::from([target.clone()]);
        self.entries.push(Entry { claim, targets, blocker: Some(blocker) });
    }

    pub fn blocker(&self, id: TransactionId) -> Option<TransactionId> {
        self.entries.iter().filter(|entry| entry.claim.owner == id).find_map(|entry| entry.blocker)
    }

    /// Splits a gap at a new record: the locks on the gap before `next` now cover both parts.
    pub(crate) fn split_gap(&mut self, index: IndexId, new: &Target, next: &Target) {
        let claims = self.queue(index, next).map(|entry| entry.claim);
        let on_gap = claims.filter(|claim| matches!(claim.extent, Extent::Gap | Extent::NextKey));
        for claim in Vec::from_iter(on_gap) {
            self.grant(claim.with(Extent::Gap), new);
        }
    }

    /// Turns the locks on a removed record into locks on the widened gap, and ends the waits for the record.
    pub(crate) fn merge_gap(
        &mut self,
        index: IndexId,
        (removed, next): (&Target, &Target),
        inherits: impl Fn(TransactionId) -> bool,
    ) {
        let claims = self.queue(index, removed).map(|entry| entry.claim);
        let inherited =
            claims.filter(|it| it.extent != Extent::InsertIntention && inherits(it.owner));
        for claim in Vec::from_iter(inherited) {
            self.grant(claim.with(Extent::Gap), next);
        }
        for entry in self.entries.iter_mut().filter(|entry| entry.is_on(index, removed)) {
            entry.targets.remove(removed);
            entry.blocker = None;
        }
    }

    pub fn release(&mut self, claim: Claim, target: &Target) {
        for entry in self.entries.iter_mut().filter(|entry| entry.claim == claim) {
            entry.targets.remove(target);
        }
        self.reconsider_waiters(claim.owner, |entry| entry.is_on(claim.index, target));
    }

    pub(crate) fn cancel_wait(&mut self, id: TransactionId) {
        let is_own = |entry: &Entry| entry.claim.owner == id && entry.blocker.is_some();
        let Some(position) = self.entries.iter().position(is_own) else { return };
        let Entry { claim, targets, .. } = self.entries.remove(position);
        self.reconsider_waiters(id, |it| it.claim.index == claim.index && it.targets == targets);
    }

    pub(crate) fn release_all(&mut self, id: TransactionId) {
        self.entries.retain(|entry| entry.claim.owner != id);
        self.reconsider_waiters(id, |_| true);
    }

    /// Grants the locks that waited for `former`, or finds their next blocker. As in InnoDB's
    /// contention-aware scheduling, the waiter that blocks the most others goes first.
    fn reconsider_waiters(&mut self, former: TransactionId, is_affected: impl Fn(&Entry) -> bool) {
        let waiters =
            self.entries.iter().filter(|it| it.blocker == Some(former) && is_affected(it));
        let mut waiters = Vec::from_iter(waiters.cloned());
        waiters.sort_by_key(|waiter| Reverse(self.dependents(waiter.claim.owner)));
        let mut newly_granted = 0;
        for waiter in waiters {
            let blocks = |held: &&Entry| {
                let conflicts = |target| {
                    held.is_on(waiter.claim.index, target)
                        && waiter.claim.must_wait_for(held.claim, target)
                };
                held.blocker.is_none() && waiter.targets.iter().any(conflicts)
            };
            // The oldest holder becomes the blocker.
            let (new, old) = self.entries.split_at(newly_granted);
            let holder = old.iter().rev().chain(new.iter().rev()).find(blocks);
            let blocker = holder.map(|entry| entry.claim.owner);
            let Some(position) = self.entries.iter().position(|it| *it == waiter) else { continue };
            self.entries[position].blocker = blocker;
            if blocker.is_none() {
                self.entries[..=position].rotate_right(1);
                newly_granted += 1;
            }
        }
    }

    /// The number of transactions that wait for this one, directly or not.
    fn dependents(&self, id: TransactionId) -> usize {
        let waiters = Vec::from_iter(self.entries.iter().filter_map(|entry| entry.blocker));
        let reaches = |&&first: &&TransactionId| {
            let chain = std::iter::successors(Some(first), |&next| self.blocker(next));
            chain.take(waiters.len()).any(|blocker| blocker == id)
        };
        waiters.iter().filter(reaches).count()
    }
}
