//! A thread's live instances and caches. They save time, and change no result.
//!
//! A plain run finds an instance that is in the right state. Time travel repeats steps that are cached. A
//! search returns to a state for each of its inputs, so a state that had to be replayed gets a snapshot.

use std::cell::RefCell;

use stdx::fingerprint_table::FingerprintTable;

use crate::instance::Instance;
use crate::snapshot::Snapshot;
use crate::state::{Origin, State, Step};

/// Enough for two clusters of nine side by side.
const INSTANCES_MAX: usize = 20;
const INSTANCE_BYTES_MAX: usize = 320 << 20;
const CACHE_BYTES_MAX: usize = 48 << 20;
/// The memory of a cached step beside its input and output.
const STEP_BYTES: usize = 400;

thread_local! {
    static POOL: RefCell<Pool> = RefCell::default();
}

#[derive(Default)]
struct Pool {
    /// The least recently used first.
    idle: Vec<Idle>,
    cache: Cache,
}

struct Idle {
    code: u64,
    state: u64,
    instance: Box<Instance>,
}

/// By the ids of states. It is emptied when it is full.
#[derive(Default)]
struct Cache {
    snapshots: FingerprintTable<Snapshot>,
    steps: FingerprintTable<Step>,
    bytes: usize,
}

/// The step from a state to the one with the id `next`. Unless it is cached, `run` takes it.
pub(crate) fn step(state: &State, next: u64, run: impl FnOnce(&mut Instance) -> Step) -> Step {
    POOL.with_borrow_mut(|pool| {
        if let Some(known) = pool.cache.steps.get(next) {
            return known.clone();
        }
        if pool.cache.bytes > CACHE_BYTES_MAX {
            pool.cache = Cache::default();
        }
        let mut instance = match pool.idle.iter().rposition(|idle| idle.state == state.id()) {
            Some(index) => pool.idle.remove(index).instance,
            None => pool.rebuild(state),
        };
        let step = run(&mut instance);
        pool.cache.add(next, &step);
        pool.put_back(Idle { code: state.0.code.id, state: next, instance });
        step
    })
}

impl Pool {
    fn rebuild(&mut self, state: &State) -> Box<Instance> {
        let (code, mut earlier, mut inputs) = (&state.0.code, state, Vec::new());
        let snapshot = loop {
            match (self.cache.snapshots.get(earlier.id()), &earlier.0.origin) {
                (Some(snapshot), _) | (_, Origin::Checkpoint(snapshot)) => break snapshot,
                (None, Origin::Step(before, input)) => {
                    inputs.push(input);
                    earlier = before;
                }
            }
        };
        let fits = |idle: &Idle| {
            idle.code == code.id && idle.instance.memory().len() <= snapshot.memory_bytes
        };
        let is_full = self.idle.len() >= INSTANCES_MAX;
        let mut instance = match self.idle.iter().position(fits).filter(|_| is_full) {
            Some(index) => self.idle.remove(index).instance,
            None => Box::new(Instance::new(&code.module).expect("the module has started before")),
        };
        instance.restore(snapshot, &code.image);
        inputs.iter().rev().for_each(|input| _ = instance.step(input));
        if !inputs.is_empty() {
            let snapshot = instance.save(&code.image);
            self.cache.bytes += snapshot.bytes();
            self.cache.snapshots.insert(state.id(), snapshot);
        }
        instance
    }

    fn put_back(&mut self, idle: Idle) {
        self.idle.push(idle);
        let bytes = |all: &[Idle]| all.iter().map(|it| it.instance.memory().len()).sum::<usize>();
        while self.idle.len() > INSTANCES_MAX || bytes(&self.idle) > INSTANCE_BYTES_MAX {
            self.idle.remove(0);
        }
    }
}

impl Cache {
    fn add(&mut self, next: u64, step: &Step) {
        self.bytes += STEP_BYTES;
        if let Ok((state, output)) = &step.result {
            self.bytes += output.len();
            self.bytes += state.recent_inputs().next().map_or(state.bytes(), <[u8]>::len);
        }
        self.steps.insert(next, step.clone());
    }
}
