//! One worker's part of the search, in rounds.
//!
//! 1. It expands states of the current level for a slice of time, and *claims* each successor: fingerprint
//!    and parent go to the worker that owns the fingerprint.
//! 2. Owners grant the first claim to each fingerprint. Workers keep the granted states for the next level.
//! 3. All exchange their status.
//!
//! States never leave their process. So all workers search the first levels alike, until a level is wide
//! enough for each to keep a share of it.

use std::mem::take;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use cluster::Peers;

use super::frontier::{Frontier, Queue};
use super::status::{Found, Status};
use crate::progress::Interruption;
use consensus_playground::explore::{Counts, Limits, Progress, Space, Visited};

/// The states of a level, for each worker, at which the level is shared out.
const SHARE_MIN: usize = 512;
/// The states of a level at which it is shared out among any number of workers.
const COMMON_MAX: usize = 1 << 14;
/// The number of neighbouring states that go to one process.
const BLOCK: usize = 8;
/// The states of a round in the first levels. Time would not do: all workers must stop at the same state.
const COMMON_ROUND: usize = 256;
/// The time for which states are expanded in a round.
const SLICE: Duration = Duration::from_millis(100);
/// States between two looks at the clock.
const CLOCK_EVERY: usize = 16;
/// The size of the cache of a worker's latest claims, which saves making most states twice. A larger one
/// falls out of the processor's cache, and costs more than it saves.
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
    /// True during the first levels, which all workers search alike.
    is_common: bool,
    /// The fingerprints that this worker owns, and all of the first levels.
    visited: Visited,
    recent: Vec<u64>,
    /// The claims of this round by owner: a fingerprint, its parent, the next fingerprint, and so on.
    claims: Vec<Vec<u64>>,
    claimed: Vec<(u64, S::State)>,
    next: Queue<S::State>,
    /// The workers in the order in which their claims are looked at.
    precedence: Vec<usize>,
    status: Status,
    report: Report,
}

/// The owner of a fingerprint, by bits that the tables do not use.
fn owner(fingerprint: u64, workers: usize) -> usize {
    (usize::from((fingerprint >> 40) as u16) * workers) >> 16
}

impl<'a, S: Space> Worker<'a, S> {
    /// A worker that has seen the initial states.
    pub fn new(space: &'a S, shared: &'a Shared<S::State>, peers: &Peers<'_>) -> Self {
        let workers = peers.count();
        let mut worker = Worker {
            space,
            shared,
            index: peers.index(),
            workers,
            is_common: true,
            visited: Visited::default(),
            // No fingerprint belongs into a slot with its complement, so none is taken for claimed.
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

    /// Makes, judges and claims a successor, unless it is known here already.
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

    /// Sends the claims of this round, answers those of others with a bit each, and keeps what is granted.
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
        // The first levels count once.
        let is_copy = self.is_common && self.index != 0;
        let all = peers.gather(&Status {
            table_bytes: self.visited.bytes(),
            interruption: interruption.get().copied(),
            ..if is_copy { Status::default() } else { self.status.clone() }
        });
        // Workers with fewer states win those that several have reached, which evens out the processes.
        self.precedence.sort_by_key(|&worker| all[worker].waiting + all[worker].next);
        let total = all.into_iter().fold(Status::default(), Status::plus);
        let mut depth = self.report.counts.depth;
        // After a finding it is chance whether the others completed their level, so it does not count.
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
            // Processes take turns, since they cannot steal from each other. Threads can, and get one
            // stretch each, so that their caches overlap less.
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

    /// The fingerprints from the finding back to an initial state, asked of their owners one by one.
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
