//! The states of the current level that the threads of one process have yet to expand.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// A queue of states with their fingerprints, in the order in which they were generated, because neighbouring
/// states share cached work.
pub type Queue<State> = VecDeque<(u64, State)>;

/// One thread's queue, aligned so that two threads never write to the same cache line.
#[repr(align(128))]
struct Slot<State>(Mutex<Queue<State>>);

/// A queue for each thread.
pub struct Frontier<State>(Vec<Slot<State>>);

impl<State> Frontier<State> {
    pub fn new(threads: usize) -> Self {
        Frontier((0..threads).map(|_| Slot(Mutex::default())).collect())
    }

    pub fn threads(&self) -> usize {
        self.0.len()
    }

    /// The queue of a worker of this process, by its index among all workers.
    pub fn of(&self, worker: usize) -> MutexGuard<'_, Queue<State>> {
        self.0[worker % self.0.len()].0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Work stealing: moves the back half of another worker's queue to this worker's empty queue. Returns
    /// false if no worker has states to spare.
    pub fn steal(&self, worker: usize) -> bool {
        let stolen = (1..self.0.len()).find_map(|distance| {
            let mut other = self.of(worker + distance);
            let half = other.len() / 2;
            (half > 0).then(|| other.split_off(half))
        });
        stolen.map(|states| *self.of(worker) = states).is_some()
    }
}
