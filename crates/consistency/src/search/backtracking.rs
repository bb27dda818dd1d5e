//! Decides whether operations have a legal order that respects given constraints, real time, or both.
//!
//! Source: the depth-first search over prefixes of Wing and Gong, "Testing and verifying concurrent
//! objects" (1993), with the memoisation of Lowe, "Testing for linearizability" (2017). Cost:
//! exponential time and memory in the worst case. The memo compares whole entries, not hashes, so the
//! result is exact.
//!
//! Three prunings lose no order:
//!
//! - A read-only operation whose result matches the state is placed at once, without branching.
//! - A value is not overwritten if an unplaced read needs it and no unplaced write restores it.
//! - Values that no read can observe share one state; see `history::specification`.
//!
//! Candidates are kept in a linked list. With real time it is sorted by call, and an operation may go
//! next if it was called before every unplaced operation returned. Otherwise the list holds the
//! operations whose predecessors are all placed.

use stdx::compact_sort;
use stdx::stable_hash::scramble;

use crate::history::compile::{NO_RECORD, Op, PENDING};
use crate::history::intern::{IndexTable, Slices};
use crate::history::specification::{Effect, Specification};

/// Histories of up to this many operations skip the shortcuts: a full search is quick, and finds the
/// earliest violation.
pub(crate) const SHORT_MAX: usize = 64;

const NONE: u32 = u32::MAX;

/// The input of the search: operations, constraints on their order, and the initial state.
pub(crate) struct Problem {
    pub ops: Vec<Op>,
    /// Pairs of indices into `ops`; the first operation must precede the second.
    pub before: Vec<(u32, u32)>,
    /// True if an operation must precede every operation that is called after it returns.
    pub real_time: bool,
    /// For snapshot isolation, the keys that each operation's transaction writes; empty for other models.
    pub write_sets: Vec<WriteSet>,
    /// The initial state of each key.
    pub start: Vec<u32>,
}

/// The keys that a transaction writes under snapshot isolation. It may commit only while no other
/// writer of these keys is between its snapshot and its commit.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriteSet {
    pub keys: Vec<u32>,
    /// True at the transaction's commit, which releases the keys; false at its snapshot, which claims them.
    pub ends: bool,
}

/// The reason why the search returned to its caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchStatus {
    /// The given steps ran out, and the search can be resumed.
    Running,
    /// A legal order was found; `Search::placed` returns it.
    Order,
    /// Every possibility was tried, and no legal order exists.
    Exhausted,
    /// The search exceeded its memory limit.
    OutOfMemory,
    /// The search tried `Search::patience` prefixes without getting further in the history. It can be
    /// resumed.
    Stuck,
}

struct Frame {
    op: u32,
    state: u32,
    /// The earliest return time among the candidates skipped before this operation, restored on
    /// backtracking.
    limit: u64,
    /// True if the operation was a read placed without branching, so backtracking has no alternative to
    /// try here.
    forced: bool,
}

/// A resumable backtracking search for a legal order of operations.
pub(crate) struct Search {
    ops: Vec<Op>,
    real_time: bool,
    successors: Vec<Vec<u32>>,
    unplaced_predecessors: Vec<u32>,
    write_sets: Vec<WriteSet>,
    /// For each key, the number of transactions that write it and are between their snapshot and their
    /// commit.
    claimed: Vec<u32>,
    next: Vec<u32>,
    previous: Vec<u32>,
    /// Each operation's position in the `placed` bit set. Pending operations come first, then the
    /// others by call time, so that the set has long runs of ones and zeros which the memo can trim.
    bit: Vec<u32>,
    placed: Vec<u64>,
    open_words: usize,
    hash: u64,
    state: u32,
    required_left: u32,
    frames: Vec<Frame>,
    cursor: u32,
    limit: u64,
    /// True if all currently possible read-only operations have been added to the order.
    has_placed_read_only: bool,
    memo: Memo,
    value_counts: ValueCounts,
    longest: Vec<u32>,
    /// The length of the common prefix of the current order and `longest`.
    shared: usize,
    /// The earliest return time that no legal prefix has got past so far. Used only with real-time order.
    pub frontier: u64,
    /// The number of prefixes tried when `frontier` last advanced.
    tried_at_frontier: u64,
    /// After trying this many prefixes without progress, the search reports [`SearchStatus::Stuck`].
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
        // The candidate list is circular and doubly linked, with a sentinel at index `count`.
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

    /// Removes the last operation from the current order, and restores the state before it.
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

    /// The state after placing `op` next; `None` if its predecessors, its result or a write conflict
    /// forbid that.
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

    /// Updates the number of active writers of each key that `op` writes. `by` is 1 to apply the
    /// operation, or `u32::MAX` (a wrapping -1) to undo it.
    fn claim(&mut self, op: u32, by: u32) {
        if let Some(claim) = self.write_sets.get(op as usize) {
            let by = if claim.ends { by.wrapping_neg() } else { by };
            for key in &claim.keys {
                let claimed = &mut self.claimed[*key as usize];
                *claimed = claimed.wrapping_add(by);
            }
        }
    }

    /// Continues the search, and subtracts its work from `steps`. `memory` is the limit in bytes.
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
                // Backtrack if this set of placed operations was already explored with the same state.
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

    /// Adds to the order every read-only operation that may go next and whose result matches the state.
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
                    // Placing the last candidate may have appended newly enabled operations to the
                    // list, so continue with them.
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

    /// Moves the cursor past a candidate without placing it. With real time, its return then limits the
    /// later candidates.
    fn skip(&mut self, op: u32) {
        if self.real_time {
            self.limit = self.limit.min(self.ops[op as usize].returned);
        }
        self.cursor = self.next[op as usize];
    }

    /// Places the next candidate that is legal in the current state; false if none is left.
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

    /// Undoes operations back to the latest choice point, and moves on to its next candidate; false if
    /// there is no choice point.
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

    /// The record indices of the current order, which is complete once the search has succeeded.
    pub fn placed(&self) -> Vec<u32> {
        self.records(self.frames.iter().map(|frame| frame.op))
    }

    /// Maps operations to their record indices, and drops synthetic barrier operations.
    fn records(&self, ops: impl Iterator<Item = u32>) -> Vec<u32> {
        ops.map(|op| self.ops[op as usize].record).filter(|record| *record != NO_RECORD).collect()
    }

    /// The record indices of the longest legal prefix that the search has backtracked from.
    pub fn longest(&self) -> Vec<u32> {
        self.records(self.longest.iter().copied())
    }

    /// The number of distinct prefixes that the search has explored.
    pub fn tried(&self) -> u64 {
        self.memo.table.len() as u64
    }
}

/// Counts the unplaced reads and writes of each value, so that the search does not overwrite a value that a
/// read still needs and no remaining write can restore.
struct ValueCounts {
    /// For each key, its offset in `readers` and `writers`; `NONE` for keys that are not counted, such
    /// as those with appends.
    base: Vec<u32>,
    readers: Vec<u32>,
    writers: Vec<u32>,
    values: u32,
}

/// Reads and writes per value are not counted if keys × values exceeds this table size.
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

    /// False if `op` overwrites a value that an unplaced read needs and no unplaced write can restore.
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

/// The visited search nodes, each a set of placed operations with the resulting state.
struct Memo {
    entries: Slices<u64>,
    table: IndexTable,
}

impl Memo {
    fn new() -> Self {
        Memo { entries: Slices::new(), table: IndexTable::new() }
    }

    /// Records a search node, and returns true if it is new. To save memory, the bit set of completed
    /// operations is stored without its leading all-one and trailing all-zero words.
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
