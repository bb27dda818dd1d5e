//! Is there a legal order? The search that every model comes down to: orders of operations that
//! respect given pairs, or real time, or both, and in which every answer is right.
//!
//! Method: depth first over prefixes of an order (Wing and Gong 1993), with a memo of the sets of
//! placed operations and states that were tried, so that none is tried twice (Lowe 2017). Exact: the
//! memo compares sets, not hashes. Three cuts that lose no order:
//!
//! - An operation that never changes anything and may come next comes next, without alternatives:
//!   in any order that has it later it can be moved here. So reads cost nothing.
//! - A value that somebody has yet to read, and nobody has yet to write, is not overwritten.
//! - What was never seen is one state (see the machine).
//!
//! With real time, operations stand in a list by their calls, and one may come next if it was called
//! before the earliest return among those not placed. Without, the list holds those whose
//! predecessors are all placed.

use stdx::compact_sort;
use stdx::stable_hash::scramble;

use crate::history::compile::{NO_RECORD, Op, PENDING};
use crate::history::intern::{IndexTable, Slices};
use crate::history::specification::{Effect, Specification};

/// Up to so many operations a search is quick, and finds the very first violation.
pub(crate) const SHORT_MAX: usize = 64;

const NONE: u32 = u32::MAX;

/// The operations to order.
pub(crate) struct Problem {
    pub ops: Vec<Op>,
    /// Pairs of operations by their place in `ops`: the first must come before the second.
    pub before: Vec<(u32, u32)>,
    /// True if an operation must come before those called after its return.
    pub real_time: bool,
    /// By operation what it claims; none where nothing is claimed.
    pub write_sets: Vec<WriteSet>,
    /// The value of each key at first.
    pub start: Vec<u32>,
}

/// Keys that an operation claims until another one ends that, which is possible only where nobody else claims
/// them.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriteSet {
    pub keys: Vec<u32>,
    /// True if it ends what the operation before it began.
    pub ends: bool,
}

/// The state of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchStatus {
    /// Not done.
    Running,
    /// There is an order: `Search::placed`.
    Order,
    /// There is none.
    Exhausted,
    /// The memory is used up.
    OutOfMemory,
    /// Not done, and `Search::patience` orders were tried without progress in time.
    Stuck,
}

struct Frame {
    op: u32,
    state: u32,
    /// The earliest return among the operations before this one in the list.
    limit: u64,
    /// True if it came without alternatives.
    forced: bool,
}

/// A search that can be interrupted.
pub(crate) struct Search {
    ops: Vec<Op>,
    real_time: bool,
    successors: Vec<Vec<u32>>,
    unplaced_predecessors: Vec<u32>,
    write_sets: Vec<WriteSet>,
    /// The number that claim each key.
    claimed: Vec<u32>,
    next: Vec<u32>,
    previous: Vec<u32>,
    /// The place of each operation in the bit set: the open ones first, since they may stay away for
    /// ever, then the others by their calls, so that the ones and zeros at the ends can be cut off.
    bit: Vec<u32>,
    placed: Vec<u64>,
    open_words: usize,
    hash: u64,
    state: u32,
    required_left: u32,
    frames: Vec<Frame>,
    cursor: u32,
    limit: u64,
    /// True if the operations without effect were placed since the last placing.
    has_placed_read_only: bool,
    memo: Memo,
    value_counts: ValueCounts,
    longest: Vec<u32>,
    /// The number of frames at the beginning that are as in `longest`.
    shared: usize,
    /// With real time, the first return that no order so far has explained.
    pub frontier: u64,
    /// The number of orders that had been tried when it was reached.
    tried_at_frontier: u64,
    /// The number of orders without progress after which the search reports [`SearchStatus::Stuck`].
    pub patience: u64,
}

impl Search {
    pub fn new(problem: Problem, spec: &mut Specification) -> Self {
        let Problem { ops, before, real_time, write_sets, start } = problem;
        let count = ops.len();
        let mut successors = vec![Vec::new(); count];
        let mut unplaced_predecessors = vec![0; count];
        for (first, second) in before {
            successors[first as usize].push(second);
            unplaced_predecessors[second as usize] += 1;
        }
        let open = ops.iter().filter(|op| !op.required).count();
        let open_words = open.div_ceil(64);
        let mut indices = [0, open_words as u32 * 64];
        let mut bit = vec![0; count];
        let mut by_call: Vec<u32> = (0..count as u32).collect();
        compact_sort::by_number(&mut by_call, |op| ops[*op as usize].call);
        for op in by_call {
            let index = &mut indices[usize::from(ops[op as usize].required)];
            bit[op as usize] = *index;
            *index += 1;
        }
        let words = (indices[1] as usize).div_ceil(64).max(open_words);
        let mut search = Search {
            value_counts: ValueCounts::new(&ops, spec, &start),
            required_left: (count - open) as u32,
            next: vec![NONE; count + 1],
            previous: vec![NONE; count + 1],
            ops,
            real_time,
            successors,
            unplaced_predecessors,
            claimed: vec![0; if write_sets.is_empty() { 0 } else { start.len() }],
            write_sets,
            bit,
            placed: vec![0; words],
            open_words,
            hash: 0,
            state: spec.state(&start),
            frames: Vec::new(),
            cursor: NONE,
            limit: PENDING,
            has_placed_read_only: false,
            memo: Memo::new(),
            longest: Vec::new(),
            shared: 0,
            frontier: 0,
            tried_at_frontier: 0,
            patience: u64::MAX,
        };
        // The list is a ring through one more place than there are operations.
        search.next[count] = count as u32;
        search.previous[count] = count as u32;
        for op in 0..count as u32 {
            if real_time || search.unplaced_predecessors[op as usize] == 0 {
                search.link_last(op);
            }
        }
        search.restart();
        search
    }

    fn head(&self) -> u32 {
        self.ops.len() as u32
    }

    fn restart(&mut self) {
        self.cursor = self.next[self.head() as usize];
        self.limit = PENDING;
    }

    fn link_last(&mut self, op: u32) {
        let head = self.head();
        let last = self.previous[head as usize];
        self.next[last as usize] = op;
        self.previous[op as usize] = last;
        self.next[op as usize] = head;
        self.previous[head as usize] = op;
    }

    fn unlink(&mut self, op: u32) {
        let (before, after) = (self.previous[op as usize], self.next[op as usize]);
        self.next[before as usize] = after;
        self.previous[after as usize] = before;
    }

    fn relink(&mut self, op: u32) {
        let (before, after) = (self.previous[op as usize], self.next[op as usize]);
        self.next[before as usize] = op;
        self.previous[after as usize] = op;
    }

    fn push_op(&mut self, op: u32, state: u32, forced: bool) {
        self.frames.push(Frame { op, state: self.state, limit: self.limit, forced });
        self.state = state;
        self.unlink(op);
        self.flip(op);
        self.value_counts.remove(&self.ops[op as usize]);
        self.claim(op, 1);
        for index in 0..self.successors[op as usize].len() {
            let later = self.successors[op as usize][index];
            self.unplaced_predecessors[later as usize] -= 1;
            if !self.real_time && self.unplaced_predecessors[later as usize] == 0 {
                self.link_last(later);
            }
        }
        self.required_left -= u32::from(self.ops[op as usize].required);
    }

    /// Takes the last operation back.
    fn pop_op(&mut self) -> Option<Frame> {
        if self.frames.len() > self.longest.len() {
            self.longest.truncate(self.shared);
            self.longest.extend(self.frames[self.shared..].iter().map(|frame| frame.op));
            self.shared = self.frames.len();
        }
        let frame = self.frames.pop()?;
        self.shared = self.shared.min(self.frames.len());
        let op = frame.op;
        for index in (0..self.successors[op as usize].len()).rev() {
            let later = self.successors[op as usize][index];
            if !self.real_time && self.unplaced_predecessors[later as usize] == 0 {
                self.unlink(later);
            }
            self.unplaced_predecessors[later as usize] += 1;
        }
        self.value_counts.restore(&self.ops[op as usize]);
        self.claim(op, u32::MAX);
        self.relink(op);
        self.flip(op);
        self.state = frame.state;
        self.required_left += u32::from(self.ops[op as usize].required);
        Some(frame)
    }

    fn flip(&mut self, op: u32) {
        let bit = self.bit[op as usize];
        self.placed[bit as usize / 64] ^= 1 << (bit % 64);
        self.hash ^= scramble(u64::from(bit) + 1);
    }

    /// The state after an operation that may come next.
    #[inline]
    fn state_after(&self, op: u32, spec: &mut Specification) -> Option<u32> {
        if self.unplaced_predecessors[op as usize] != 0 {
            return None;
        }
        let details = &self.ops[op as usize];
        let state = spec.apply(self.state, details.outcome, &details.steps)?;
        if let Some(claim) = self.write_sets.get(op as usize).filter(|claim| claim.ends)
            && claim.keys.iter().any(|key| self.claimed[*key as usize] > 1)
        {
            return None;
        }
        Some(state)
    }

    /// Counts what an operation claims, or the other way round, by `u32::MAX`, which is one less.
    fn claim(&mut self, op: u32, by: u32) {
        if let Some(claim) = self.write_sets.get(op as usize) {
            let by = if claim.ends { by.wrapping_neg() } else { by };
            for key in &claim.keys {
                let claimed = &mut self.claimed[*key as usize];
                *claimed = claimed.wrapping_add(by);
            }
        }
    }

    /// Goes on for about `steps` steps; takes away what it used.
    pub fn advance(
        &mut self,
        spec: &mut Specification,
        steps: &mut u64,
        memory: u64,
    ) -> SearchStatus {
        while *steps > 0 {
            if self.required_left == 0 {
                return SearchStatus::Order;
            }
            if !self.has_placed_read_only {
                self.place_read_only(spec, steps);
                if self.required_left == 0 {
                    return SearchStatus::Order;
                }
                if self.limit > self.frontier {
                    (self.frontier, self.tried_at_frontier) = (self.limit, self.tried());
                }
                self.has_placed_read_only = true;
                self.restart();
                // The set alone is what must not be tried twice, so it is noted when closed.
                if !self.memo.insert(self.hash, self.state, &self.placed, self.open_words) {
                    if !self.backtrack() {
                        return SearchStatus::Exhausted;
                    }
                    continue;
                }
                if self.memo.bytes() + spec.bytes() > memory {
                    return SearchStatus::OutOfMemory;
                }
                if self.tried() - self.tried_at_frontier >= self.patience {
                    return SearchStatus::Stuck;
                }
            }
            if !self.branch(spec, steps) && !self.backtrack() {
                return SearchStatus::Exhausted;
            }
        }
        SearchStatus::Running
    }

    /// Places every operation that may come next and never changes anything.
    fn place_read_only(&mut self, spec: &mut Specification, steps: &mut u64) {
        loop {
            self.restart();
            let mut any = false;
            while self.cursor != self.head() && self.ops[self.cursor as usize].call <= self.limit {
                let op = self.cursor;
                *steps = steps.saturating_sub(1);
                let is_free = self.ops[op as usize].can_place_eagerly();
                let next = self.next[op as usize];
                if is_free && self.state_after(op, spec) == Some(self.state) {
                    self.push_op(op, self.state, true);
                    any = true;
                    // Operations that have just become possible are linked behind.
                    self.cursor = if next == self.head() {
                        self.next[self.previous[op as usize] as usize]
                    } else {
                        next
                    };
                } else {
                    self.skip(op);
                }
            }
            if !any || self.required_left == 0 {
                return;
            }
        }
    }

    /// Goes past an operation of the list.
    fn skip(&mut self, op: u32) {
        if self.real_time {
            self.limit = self.limit.min(self.ops[op as usize].returned);
        }
        self.cursor = self.next[op as usize];
    }

    /// Places the next operation that leads to something new.
    fn branch(&mut self, spec: &mut Specification, steps: &mut u64) -> bool {
        while self.cursor != self.head() && self.ops[self.cursor as usize].call <= self.limit {
            let op = self.cursor;
            *steps = steps.saturating_sub(1);
            if let Some(state) = self.state_after(op, spec)
                && self.value_counts.allows(&self.ops[op as usize], self.state, state, spec)
            {
                self.push_op(op, state, false);
                self.has_placed_read_only = false;
                return true;
            }
            self.skip(op);
        }
        false
    }

    /// Takes operations back up to the last that had alternatives, and goes past it.
    fn backtrack(&mut self) -> bool {
        while let Some(frame) = self.pop_op() {
            if !frame.forced {
                self.limit = frame.limit;
                self.has_placed_read_only = true;
                self.skip(frame.op);
                return true;
            }
        }
        false
    }

    /// The records of the order that was found.
    pub fn placed(&self) -> Vec<u32> {
        self.records(self.frames.iter().map(|frame| frame.op))
    }

    /// Records without what only keeps others apart.
    fn records(&self, ops: impl Iterator<Item = u32>) -> Vec<u32> {
        ops.map(|op| self.ops[op as usize].record).filter(|record| *record != NO_RECORD).collect()
    }

    /// The records of the longest order that was tried.
    pub fn longest(&self) -> Vec<u32> {
        self.records(self.longest.iter().copied())
    }

    /// The number of orders tried.
    pub fn tried(&self) -> u64 {
        self.memo.table.len() as u64
    }
}

/// The values of each key that are still to be read and to be written, to see that one would be
/// overwritten too early.
struct ValueCounts {
    /// For each key the place of its first value in the counts; `NONE` where values can come about
    /// in other ways than by being written.
    base: Vec<u32>,
    readers: Vec<u32>,
    writers: Vec<u32>,
    values: u32,
}

/// More keys times values are not counted.
const VALUE_COUNTS_MAX: u64 = 1 << 20;

impl ValueCounts {
    fn new(ops: &[Op], spec: &Specification, start: &[u32]) -> Self {
        let values = spec.texts.len();
        let mut base: Vec<u32> =
            (0..start.len() as u32).map(|key| key.wrapping_mul(values)).collect();
        if u64::from(values) * start.len() as u64 > VALUE_COUNTS_MAX {
            base.fill(NONE);
        }
        for step in ops.iter().flat_map(|op| &op.steps) {
            match step.effect {
                Effect::Read(_)
                | Effect::Write(_)
                | Effect::Cas(..)
                | Effect::FailedCas(_)
                | Effect::MaybeCas(..) => {}
                _ => base[step.key as usize] = NONE,
            }
        }
        let used =
            if base.iter().all(|base| *base == NONE) { 0 } else { start.len() * values as usize };
        let mut value_counts =
            ValueCounts { base, readers: vec![0; used], writers: vec![0; used], values };
        for op in ops {
            value_counts.restore(op);
        }
        value_counts
    }

    fn count(&mut self, op: &Op, by: u32) {
        for step in &op.steps {
            let base = self.base[step.key as usize];
            if base == NONE {
                continue;
            }
            let (read, written) = match step.effect {
                Effect::Read(value) => (Some(value), None),
                Effect::Write(value) | Effect::MaybeCas(_, value) => (None, Some(value)),
                Effect::Cas(expected, value) => (Some(expected), Some(value)),
                _ => (None, None),
            };
            if let Some(value) = read.filter(|_| op.required) {
                let readers = &mut self.readers[(base + value) as usize];
                *readers = readers.wrapping_add(by);
            }
            if let Some(value) = written {
                let writers = &mut self.writers[(base + value) as usize];
                *writers = writers.wrapping_add(by);
            }
        }
    }

    fn remove(&mut self, op: &Op) {
        self.count(op, u32::MAX);
    }

    fn restore(&mut self, op: &Op) {
        self.count(op, 1);
    }

    /// True if nobody has to read what this operation overwrites, who could not read it otherwise.
    fn allows(&mut self, op: &Op, state: u32, after: u32, spec: &Specification) -> bool {
        if self.readers.is_empty() || state == after {
            return true;
        }
        self.remove(op);
        let allows = op.steps.iter().all(|step| {
            let base = self.base[step.key as usize];
            let value = spec.key_state(state, step.key);
            if base == NONE || value >= self.values || spec.key_state(after, step.key) == value {
                return true;
            }
            let index = (base + value) as usize;
            self.readers[index] == 0 || self.writers[index] > 0
        });
        self.restore(op);
        allows
    }
}

/// The sets of placed operations, each with its state, that were tried.
struct Memo {
    entries: Slices<u64>,
    table: IndexTable,
}

impl Memo {
    fn new() -> Self {
        Memo { entries: Slices::new(), table: IndexTable::new() }
    }

    /// Notes one; whether it is new. Of the words after the open ones, those full of ones at the
    /// beginning and of zeros at the end are only counted.
    fn insert(&mut self, hash: u64, state: u32, placed: &[u64], open_words: usize) -> bool {
        let (open, rest) = placed.split_at(open_words);
        let full = rest.iter().take_while(|word| **word == u64::MAX).count();
        let rest = &rest[full..];
        let used = rest.len() - rest.iter().rev().take_while(|word| **word == 0).count();
        let first = (u64::from(state) << 32) | full as u64;
        let parts = [&[first][..], open, &rest[..used]];
        let hash = scramble(hash ^ scramble(u64::from(state) ^ 0x5DEE_CE66_D1CE_4E5B));
        let Memo { entries, table } = self;
        let predicate = |index: u32| entries.get(index).iter().eq(parts.iter().copied().flatten());
        if table.find(hash, predicate).is_some() {
            return false;
        }
        table.add(hash, entries.add(&parts));
        true
    }

    fn bytes(&self) -> u64 {
        self.entries.bytes() + self.table.bytes()
    }
}
