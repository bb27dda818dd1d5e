//! The locking read: which records and gaps a scan locks on its way to the next matching row.

use super::locks::{Claim, Target};
use super::{Acquired, InnoDb};
use crate::level::Isolation;
use crate::lock::Extent;
use crate::plan::Plan;
use crate::ranges::Range;
use crate::reply::Stop;
use crate::schema::{Index, IndexId};
use crate::statement::{Contention, Locking, Mode, Scan, Verb};
use crate::store::Request;
use crate::value::{Key, KeyPart, Row};

/// The position of a scan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Cursor {
    /// The number of finished ranges.
    range: usize,
    place: Place,
    /// The locks on the current row that the scan got without waiting.
    new_locks: Vec<(Claim, Target)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
enum Place {
    #[default]
    Start,
    /// The scan waits at this record.
    At(Key),
    Past(Key),
}

/// The constant inputs of a locking scan.
pub(super) struct Search<'a> {
    pub request: Request<'a>,
    pub scan: &'a Scan,
    pub plan: &'a Plan,
    pub locking: Locking,
}

/// The result of looking at one record.
struct Visit {
    matching: Option<Row>,
    ends_range: bool,
}

impl Visit {
    const END: Visit = Visit { matching: None, ends_range: true };
    const NEXT: Visit = Visit { matching: None, ends_range: false };
}

impl Search<'_> {
    fn index_id(&self) -> IndexId {
        IndexId { table: self.scan.table, index: self.plan.index.unwrap_or(0) }
    }

    fn index(&self) -> &Index {
        &self.request.tables[self.scan.table].indexes[self.index_id().index]
    }

    fn is_clustered(&self) -> bool {
        self.index_id().index == 0
    }

    fn claim(&self, extent: Extent) -> Claim {
        let owner = self.request.transaction.id;
        Claim { owner, index: self.index_id(), mode: self.locking.mode, extent }
    }

    fn locks_gaps(&self) -> bool {
        self.request.transaction.isolation >= Isolation::RepeatableRead
    }

    /// True if the range has at most one record that is not deleted.
    fn is_unique(&self, range: &Range) -> bool {
        let is_whole =
            |it: &[KeyPart]| it.len() == self.index().declared && !it.contains(&KeyPart::Null);
        self.index().is_unique && range.equal_prefix().is_some_and(is_whole)
    }

    /// True if the range is scanned backwards. MySQL reads equal keys forwards, unless the order also depends
    /// on the appended primary key.
    fn is_backward(&self, range: &Range) -> bool {
        let is_forward =
            range.equal_prefix().is_some() && !self.is_lookup() && !self.plan.sorts_by_appended_key;
        self.plan.is_backward && !is_forward && !self.is_unique(range)
    }

    /// True for a `SELECT` of one key, which `EXPLAIN` calls `const` or `ref`.
    fn is_lookup(&self) -> bool {
        let is_single = matches!(&self.plan.ranges[..], [range] if range.equal_prefix().is_some());
        is_single && self.plan.regions.len() == 1 && matches!(self.scan.verb, Verb::Select(_))
    }

    /// Index condition pushdown: a `SELECT` tests a secondary record before it fetches and locks the row.
    fn pushes_conditions(&self) -> bool {
        let is_backward_lookup = self.plan.is_backward && self.is_lookup();
        matches!(self.scan.verb, Verb::Select(_))
            && !self.is_clustered()
            && !self.plan.is_covering
            && !is_backward_lookup
    }

    fn passes_pushed_conditions(&self, row: &Row) -> Result<bool, Stop> {
        for condition in self.scan.filter.iter().flat_map(|filter| filter.conjuncts()) {
            if condition.uses_only(&self.index().columns)
                && !condition.holds(self.request.scope.at(row))?
            {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// True for a `SELECT` of one row by a unique key. MySQL reads that row during planning, and never
    /// unlocks it.
    fn is_constant_lookup(&self) -> bool {
        self.is_lookup() && self.is_unique(&self.plan.ranges[0])
    }
}

impl InnoDb {
    pub(super) fn next_match(
        &mut self,
        search: &Search<'_>,
        cursor: &mut Cursor,
    ) -> Result<Option<Row>, Stop> {
        while let Some(range) = search.plan.ranges.get(cursor.range) {
            let visit = match self.advance(search, range, &cursor.place)? {
                Some(key) => {
                    if let Some(next) = self.records(search.index_id()).newest(&key) {
                        search.request.journal.before_lock(&next.row)?;
                    }
                    let is_first = cursor.place == Place::Start;
                    cursor.place = Place::At(key.clone());
                    let visit =
                        self.visit(search, range, (&key, is_first), &mut cursor.new_locks)?;
                    cursor.new_locks.clear();
                    cursor.place = Place::Past(key);
                    visit
                }
                None => Visit::END,
            };
            if visit.ends_range {
                *cursor = Cursor { range: cursor.range + 1, ..Cursor::default() };
            }
            if visit.matching.is_some() {
                return Ok(visit.matching);
            }
        }
        Ok(None)
    }

    /// The next record to visit; `None` at an end of the index.
    fn advance(
        &mut self,
        search: &Search<'_>,
        range: &Range,
        place: &Place,
    ) -> Result<Option<Key>, Stop> {
        let (records, is_backward) = (self.records(search.index_id()), search.is_backward(range));
        let next = match place {
            Place::At(key) if records.newest(key).is_some() => return Ok(Some(key.clone())),
            Place::At(key) | Place::Past(key) if is_backward => {
                return Ok(records.previous(&Target::Record(key.clone())).cloned());
            }
            Place::At(key) | Place::Past(key) => records.next(key),
            Place::Start if is_backward => {
                let after = records.first_after(&range.high);
                let last = records.previous(&after).cloned();
                self.lock_gap(search, &after)?;
                return Ok(last);
            }
            Place::Start => records.first_after(&range.low),
        };
        match next {
            Target::Record(key) => Ok(Some(key)),
            // A deleted record beyond the range does not end the scan, but the end of the page does.
            Target::Supremum
                if matches!(place, Place::Past(key) if !range.contains(key))
                    && !search.pushes_conditions() =>
            {
                Ok(None)
            }
            Target::Supremum => self.lock_gap(search, &next).map(|()| None),
        }
    }

    fn lock_gap(&mut self, search: &Search<'_>, target: &Target) -> Result<(), Stop> {
        if search.locks_gaps() {
            self.lock(search.claim(Extent::Gap), target, Contention::Wait)?;
        }
        Ok(())
    }

    fn visit(
        &mut self,
        search: &Search<'_>,
        range: &Range,
        (key, is_first): (&Key, bool),
        new_locks: &mut Vec<(Claim, Target)>,
    ) -> Result<Visit, Stop> {
        let (index, target) = (search.index_id(), Target::Record(key.clone()));
        let Some(newest) = self.records(index).newest(key).cloned() else { return Ok(Visit::NEXT) };
        let (is_inside, is_unique) = (range.contains(key), search.is_unique(range));
        let is_backward = search.is_backward(range);
        let is_clustered_forward = search.is_clustered() && !is_backward;
        let is_exact =
            range.equal_prefix().is_some() && (!is_backward || is_first && search.is_lookup());
        // In an equality search, or a forward scan of the clustered index with gap locks, InnoDB detects the
        // end of the range before it locks the record.
        if !is_inside && (is_exact || is_clustered_forward && search.locks_gaps()) {
            let last = self.records(index).previous(&target);
            let ended_exactly = !is_exact
                && range.high.is_after
                && last.is_some_and(|last| range.high.prefix[..] == last[..]);
            if !ended_exactly {
                self.lock_gap(search, &target)?;
            }
            return Ok(Visit::END);
        }
        let starts_exactly = is_clustered_forward && range.low.prefix[..] == key[..];
        let is_only_match = is_unique && !newest.is_deleted;
        let needs_gap = search.locks_gaps() && !starts_exactly && !is_only_match;
        let claim = search.claim(if needs_gap { Extent::NextKey } else { Extent::Record });
        let is_semi_consistent = matches!(search.scan.verb, Verb::Update(_))
            && !search.locks_gaps()
            && search.is_clustered()
            && search.plan.is_sorted
            && !is_unique;
        let contention = search.locking.contention;
        let first_try = if is_semi_consistent { Contention::SkipLocked } else { contention };
        let acquired = self.lock(claim, &target, first_try)?;
        if acquired == Acquired::Skipped {
            // A semi-consistent read waits only if the last committed version matches.
            let committed = self.records(index).row(key, self.committed);
            if let Some(row) = committed.filter(|_| is_semi_consistent) {
                if !is_inside {
                    return Ok(Visit::END);
                }
                if search.scan.accepts(&row, search.request.scope)? {
                    self.lock(claim, &target, Contention::Wait)?;
                }
            }
            return Ok(Visit::NEXT);
        }
        new_locks.extend((acquired == Acquired::Now).then_some((claim, target)));
        if newest.is_deleted {
            self.unlock_unmatched(search, new_locks);
            return Ok(Visit { matching: None, ends_range: is_unique && search.is_clustered() });
        }
        if search.pushes_conditions()
            && !(is_inside && search.passes_pushed_conditions(&newest.row)?)
        {
            self.unlock_unmatched(search, new_locks);
            return Ok(Visit { matching: None, ends_range: !is_inside });
        }
        let Some(row) = self.fetch_row(search, newest.row, new_locks)? else {
            return Ok(Visit::NEXT);
        };
        let is_match = is_inside && search.scan.accepts(&row, search.request.scope)?;
        // A backward scan keeps the lock of the record at which it stops.
        if !is_match && !search.is_constant_lookup() && (is_inside || !is_backward) {
            self.unlock_unmatched(search, new_locks);
        }
        Ok(Visit { matching: is_match.then_some(row), ends_range: is_unique || !is_inside })
    }

    /// Fetches the row of an index record. A shared read that needs no column outside the index leaves the
    /// row unlocked.
    fn fetch_row(
        &mut self,
        search: &Search<'_>,
        entry: Row,
        new_locks: &mut Vec<(Claim, Target)>,
    ) -> Result<Option<Row>, Stop> {
        if search.is_clustered() || search.plan.is_covering && search.locking.mode == Mode::Shared {
            return Ok(Some(entry));
        }
        search.request.journal.before_lock(&entry)?;
        let index = IndexId { table: search.scan.table, index: 0 };
        let key = search.request.tables[index.table].key(0, &entry);
        let (claim, target) =
            (Claim { index, ..search.claim(Extent::Record) }, Target::Record(key.clone()));
        match self.lock(claim, &target, search.locking.contention)? {
            Acquired::Skipped => return Ok(None),
            Acquired::Now => new_locks.push((claim, target)),
            Acquired::Before => {}
        }
        Ok(self.records(index).newest(&key).filter(|it| !it.is_deleted).map(|it| it.row.clone()))
    }

    /// Below repeatable read, releases the locks on a non-matching row that the scan got without waiting.
    fn unlock_unmatched(&mut self, search: &Search<'_>, new_locks: &[(Claim, Target)]) {
        if !search.locks_gaps() {
            new_locks.iter().for_each(|(claim, target)| self.locks.release(*claim, target));
        }
    }
}
