//! One worker's part of the parallel breadth-first search. It runs in rounds:
//!
//! 1. The worker expands states of the current level for a slice of time, and *claims* each successor: it
//!    sends the fingerprint and parent to the worker that owns the fingerprint.
//! 2. Owners grant the first claim to each fingerprint. Workers keep the granted states for the next level.
//! 3. All workers exchange their status.
//!
//! States never leave their process. So every worker searches the first levels in full, until a level is wide
//! enough for each to keep a share of it.

use std::mem::take;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use cluster::Peers;

use super::frontier::{Frontier, Queue};
use super::status::{Found, Status};
use crate::progress::Interruption;
use consensus_playground::explore::{Counts, Limits, Progress, Space, Visited};

/// A level is divided among the workers once it has this many states per worker.
const SHARE_MIN: usize = 512;
/// A level with this many states is divided among the workers, however many workers there are.
const COMMON_MAX: usize = 1 << 14;
/// The number of consecutive states that go to the same process when a level is divided.
const BLOCK: usize = 8;
/// The number of states expanded per round in the first levels, which every worker searches in full. A time
/// slice would not work there, because all workers must stop at the same state.
const COMMON_ROUND: usize = 256;
/// The time for which states are expanded in a round.
const SLICE: Duration = Duration::from_millis(100);
/// The number of states expanded between two checks of the clock.
const CLOCK_EVERY: usize = 16;
/// The size of the cache of a worker's latest claims, which avoids generating most duplicate states. A larger
/// one would not fit in the processor's cache, and would cost more than it saves.
const RECENT: usize = 1 << 13;

/// The data that the threads of a process share.
pub struct Shared<State> {
    pub limits: Limits,
    pub frontier: Frontier<State>,
    pub interruption: OnceLock<Interruption>,
}

/// The state of the whole search after a round.
#[derive(Clone)]
pub struct Report {
    pub progress: Progress,
    pub counts: Counts,
    pub found: Option<Found>,
    pub interruption: Option<Interruption>,
}

impl Default for Report {
    fn default() -> Self {
        let counts = Counts { depth: 1, ..Counts::default() };
        Report { progress: Progress::Running, counts, found: None, interruption: None }
    }
}

/// A worker.
pub struct Worker<'a, S: Space> {
    space: &'a S,
    shared: &'a Shared<S::State>,
    index: usize,
    workers: usize,
    /// True during the first levels, which every worker searches in full.
    is_common: bool,
    /// The visited fingerprints that this worker owns, and all fingerprints of the first levels.
    visited: Visited,
    recent: Vec<u64>,
    /// This round's claims, indexed by the owning worker. Each list alternates fingerprint and parent.
    claims: Vec<Vec<u64>>,
    claimed: Vec<(u64, S::State)>,
    next: Queue<S::State>,
    /// The order in which the claims of the workers are processed. The first claim to a state wins.
    precedence: Vec<usize>,
    status: Status,
    report: Report,
}

/// The worker that owns a fingerprint, chosen by bits that the hash tables do not use.
fn owner(fingerprint: u64, workers: usize) -> usize {
    (usize::from((fingerprint >> 40) as u16) * workers) >> 16
}

impl<'a, S: Space> Worker<'a, S> {
    /// Creates a worker with the initial states in its queue.
    pub fn new(space: &'a S, shared: &'a Shared<S::State>, peers: &Peers<'_>) -> Self {
        let workers = peers.count();
        let mut worker = Worker {
            space,
            shared,
            index: peers.index(),
            workers,
            is_common: true,
            visited: Visited::default(),
            // A slot's complement never maps to that slot, so no fingerprint is mistaken for a recent claim.
            recent: (0..RECENT as u64).map(|slot| !slot).collect(),
            claims: vec![Vec::new(); workers],
            claimed: Vec::new(),
            next: Queue::new(),
            precedence: (0..workers).collect(),
            status: Status::default(),
            report: Report::default(),
        };
        space.set_counting(worker.index == 0);
        for state in space.initial() {
            // An initial state is its own parent.
            let fingerprint = space.fingerprint(&state);
            worker.meet(fingerprint, fingerprint, &mut || state.clone());
        }
        *shared.frontier.of(worker.index) = take(&mut worker.next);
        worker
    }

    /// Searches with the other workers to the end, and calls `tell` after each round.
    pub fn search(
        &mut self,
        peers: &mut Peers<'_>,
        is_endless: &dyn Fn(&Counts) -> bool,
        tell: &dyn Fn(&Report),
    ) {
        loop {
            self.agree(peers);
            // All workers have the same counts, and so give up in the same round.
            if self.report.progress == Progress::Running && is_endless(&self.report.counts) {
                self.report.progress = Progress::StatesReached;
            }
            tell(&self.report);
            if self.report.progress != Progress::Running || self.report.interruption.is_some() {
                return;
            }
            self.expand();
            if !self.is_common {
                self.settle_claims(peers);
            }
        }
    }

    /// Expands states until the round or the level ends.
    fn expand(&mut self) {
        let (Shared { limits, frontier, interruption }, space) = (self.shared, self.space);
        let room = limits.states.saturating_sub(self.report.counts.distinct);
        let (quota, deadline) = (room.div_ceil(self.workers as u64), Instant::now() + SLICE);
        for count in 1.. {
            if count % CLOCK_EVERY == 1 {
                let queue = frontier.of(self.index);
                let (next, _) = queue.as_slices();
                space.prefetch(next.get(..CLOCK_EVERY).unwrap_or(next));
            }
            let first = frontier.of(self.index).pop_front();
            let Some((parent, state)) = first else {
                if !self.is_common && frontier.steal(self.index) {
                    continue;
                }
                return;
            };
            let mut goes_on = true;
            let pruned = space.successors(&state, &mut |_, fingerprint, make| {
                self.meet(fingerprint, parent, make);
                goes_on = self.status.found.is_none() && self.status.distinct < limits.states;
                goes_on
            });
            self.status.pruned.add(pruned);
            let is_over = match self.is_common {
                true => count == COMMON_ROUND,
                false => {
                    count % CLOCK_EVERY == 0
                        && (Instant::now() >= deadline || interruption.get().is_some())
                }
            };
            if !goes_on || is_over || self.claimed.len() as u64 >= quota {
                return;
            }
        }
    }

    /// Generates a successor, checks it and claims it, unless this worker has already seen it.
    fn meet(&mut self, fingerprint: u64, parent: u64, make: &mut dyn FnMut() -> S::State) {
        self.status.generated += 1;
        let slot = fingerprint as usize % RECENT;
        let recent = std::mem::replace(&mut self.recent[slot], fingerprint);
        if recent == fingerprint || (self.is_common && !self.visited.insert(fingerprint, parent)) {
            return;
        }
        let state = make();
        if let Some(finding) = self.space.finding(&state) {
            self.status.found.get_or_insert(Found { fingerprint, parent, finding });
        }
        if self.is_common {
            self.status.distinct += 1;
            self.next.push_back((fingerprint, state));
        } else {
            self.claims[owner(fingerprint, self.workers)].extend([fingerprint, parent]);
            self.claimed.push((fingerprint, state));
        }
    }

    /// Sends this round's claims to their owners, answers each claim of the other workers with one bit
    /// (granted or not), and keeps the states that were granted to this worker.
    fn settle_claims(&mut self, peers: &mut Peers<'_>) {
        let received = peers.exchange(self.claims.iter_mut().map(take).collect());
        let mut answers = vec![Vec::new(); self.workers];
        for &claimant in &self.precedence {
            let (claims, _) = received[claimant].as_chunks();
            answers[claimant] = vec![0; claims.len().div_ceil(64)];
            for (place, &[fingerprint, parent]) in claims.iter().enumerate() {
                let granted = u64::from(self.visited.insert(fingerprint, parent));
                answers[claimant][place / 64] |= granted << (place % 64);
                self.status.distinct += granted;
            }
        }
        let (answers, mut places) = (peers.exchange(answers), vec![0; self.workers]);
        self.next.extend(self.claimed.drain(..).filter(|(fingerprint, _)| {
            let owner = owner(*fingerprint, self.workers);
            let place = places[owner];
            places[owner] += 1;
            answers[owner][place / 64] >> (place % 64) & 1 == 1
        }));
    }

    /// Exchanges the status with all workers, and begins the next level if this one is complete.
    fn agree(&mut self, peers: &mut Peers<'_>) {
        let Shared { limits, frontier, interruption } = self.shared;
        self.status.waiting = frontier.of(self.index).len() as u64;
        self.status.next = self.next.len() as u64;
        // Every worker searches the first levels, so only worker 0 reports their counts.
        let is_copy = self.is_common && self.index != 0;
        let all = peers.gather(&Status {
            table_bytes: self.visited.bytes(),
            interruption: interruption.get().copied(),
            ..if is_copy { Status::default() } else { self.status.clone() }
        });
        // A state that several workers claim goes to the one with the fewest states, which balances the load.
        self.precedence.sort_by_key(|&worker| all[worker].waiting + all[worker].next);
        let total = all.into_iter().fold(Status::default(), Status::plus);
        let mut depth = self.report.counts.depth;
        // After a finding, whether the other workers completed the level depends on timing, so the depth does
        // not advance.
        if total.waiting == 0 && total.next > 0 && (total.found.is_none() || self.is_common) {
            depth += 1;
            self.begin_level(peers);
        }
        // The last round may pass the limit by a few states, which are left out.
        let excess = total.distinct.saturating_sub(limits.states);
        let waiting = total.waiting + total.next - excess;
        let progress = if total.found.is_some() {
            Progress::Found
        } else if total.distinct >= limits.states {
            Progress::StatesReached
        } else if waiting == 0 {
            Progress::Exhausted
        } else if depth > limits.depth {
            Progress::DepthReached
        } else {
            Progress::Running
        };
        let counts = Counts {
            distinct: total.distinct - excess,
            generated: total.generated,
            depth,
            frontier: waiting,
            frontier_max: self.report.counts.frontier_max.max(waiting),
            pruned: total.pruned,
            table_bytes: total.table_bytes,
        };
        let interruption = total.interruption.filter(|_| progress == Progress::Running);
        self.report = Report { progress, counts, found: total.found, interruption };
    }

    fn begin_level(&mut self, peers: &mut Peers<'_>) {
        if self.is_common && self.next.len() >= COMMON_MAX.min(SHARE_MIN * self.workers) {
            self.is_common = false;
            self.space.set_counting(true);
            // Processes get alternating blocks, since they cannot steal from each other. Threads can steal,
            // so each gets one contiguous range, and their caches overlap less.
            let (states, threads) = (self.next.len(), self.shared.frontier.threads());
            let process = |place: usize| place / BLOCK % (self.workers / threads);
            let mut holders =
                (0..states).map(|place| process(place) * threads + place * threads / states);
            self.next.retain(|_| holders.next() == Some(self.index));
            if self.index != 0 {
                self.status = Status::default();
            }
        }
        std::mem::swap(&mut *self.shared.frontier.of(self.index), &mut self.next);
        // Waits until all queues are filled, or a thread without states would find none to steal.
        peers.gather(&());
    }

    /// The fingerprints from the state that was found back to an initial state. Each parent is requested from
    /// the worker that owns the fingerprint.
    pub fn trace(&self, peers: &mut Peers<'_>) -> Vec<u64> {
        let Some(found) = &self.report.found else { return Vec::new() };
        let (mut path, mut parent) = (vec![found.fingerprint], found.parent);
        while path.last() != Some(&parent) {
            path.push(parent);
            let answers = peers.gather(&self.visited.parent(parent));
            parent = answers[owner(parent, self.workers)].expect("an expanded state was granted");
        }
        path
    }
}
