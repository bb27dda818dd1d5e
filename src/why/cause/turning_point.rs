//! Finds the *turning point*: the step after which a run cannot avoid its violation.
//!
//! The scan goes backwards from the violation, until it meets a state from which the violation is avoidable.
//! If it ends at a fault, it goes on with that fault moved to ever earlier steps. That finds the step which
//! left the run vulnerable to the fault, such as an acknowledgement before the write to disk, or a message
//! that nobody will send again.

use stdx::stable_hash::hash_of;

use super::state_graph::StateGraph;
use crate::model::action::ActionKind;
use crate::timeline::{BranchId, Timeline};
use crate::why::failure::is_fault_or_repair;
use crate::why::futures::Futures;
use crate::why::script::{is_choice, kind_at};
use crate::world::World;

/// When sampling, the violation counts as unavoidable from a state if this many random continuations all
/// fail.
const FUTURES: u32 = 40;
/// The number of random continuations per state once the scan has used `SAMPLING_WORK` work units, so that a
/// costly run still gets an answer.
const FUTURES_MIN: u32 = 6;
const SAMPLING_WORK: u64 = 20_000_000;
/// The backward scan moves one step at a time for about this many probes, and then doubles its stride each
/// time.
const SINGLE_STEPS: u64 = 32;

/// The evidence for the claim that a violation was unavoidable.
#[derive(Clone, Copy)]
pub(super) enum Evidence {
    /// The state graph was explored, and the violation is unavoidable from this many of its states.
    Exact(usize),
    /// The smallest number of random continuations on which a state was judged unable to avoid the violation.
    Sampled(u32),
}

/// Decides whether the violation is unavoidable from a state: by exploring the state graph while that is
/// small enough, and otherwise by sampling random continuations.
pub(super) struct Oracle {
    graph: Option<StateGraph>,
    seed: u32,
    fewest_futures: u32,
    pub work: u64,
}

impl Oracle {
    pub fn evidence(&self) -> Evidence {
        let exact = self.graph.as_ref().map(|graph| Evidence::Exact(graph.doomed_states()));
        exact.unwrap_or(Evidence::Sampled(self.fewest_futures))
    }

    /// Whether the violation is unavoidable from `world`; `None` if the state graph cannot decide. Sampling
    /// stops at the first continuation that avoids the violation, so most states cost little.
    pub fn is_doomed(&mut self, world: &World, futures: &Futures) -> Option<bool> {
        if let Some(graph) = &mut self.graph {
            let before = graph.work;
            let verdict = graph.is_doomed(world.fork(0), futures);
            self.work += graph.work - before;
            return verdict;
        }
        for count in 0..FUTURES {
            if count >= FUTURES_MIN && self.work > SAMPLING_WORK {
                self.fewest_futures = self.fewest_futures.min(count);
                break;
            }
            if !futures.fails(world, hash_of(&(self.seed, world.step(), count)), &mut self.work) {
                return Some(false);
            }
        }
        Some(true)
    }
}

/// The incremental backward search for the step after which the violation is unavoidable.
pub(in crate::why) struct TurningPoint {
    pub(super) oracle: Oracle,
    /// The earliest step after which the violation is known to be unavoidable.
    pub step: u64,
    /// The latest step after which the violation is known to be avoidable; `None` until one is found.
    escaping: Option<u64>,
    probes: u64,
    /// The step of the fault at which the first scan ended, if it ended at one. The second scan injects the
    /// faults up to this step into each earlier state that it examines.
    pub fault: Option<u64>,
    /// True if the violation would have been avoidable, had all the moved faults come just before `step`.
    pub escapes_earlier_faults: bool,
}

impl TurningPoint {
    pub fn new(timeline: &Timeline, futures: &Futures, seed: u32) -> Self {
        let graph =
            StateGraph::applies(timeline.world(), &futures.failure).then(StateGraph::default);
        let oracle = Oracle { graph, seed, fewest_futures: FUTURES, work: 0 };
        TurningPoint {
            oracle,
            step: futures.length,
            escaping: None,
            probes: 0,
            fault: None,
            escapes_earlier_faults: false,
        }
    }

    /// Examines one more state of the run. Returns false once `step` is final.
    pub fn advance(&mut self, timeline: &Timeline, futures: &Futures) -> bool {
        let probe = match self.escaping {
            _ if self.step == 0 => return false,
            None => self.step.saturating_sub(1 << self.probes.saturating_sub(SINGLE_STEPS)),
            Some(escaping) if escaping + 1 < self.step => (escaping + self.step) / 2,
            Some(_) if self.fault.is_none() && is_movable(timeline, self.step) => {
                (self.fault, self.escaping, self.probes) = (Some(self.step), None, 0);
                return true;
            }
            Some(_) => return false,
        };
        self.probes += 1;
        let mut world = timeline.world_at(BranchId(0), probe);
        let later = probe + 1..=self.fault.unwrap_or(0);
        let mut has_all = self.fault.is_some();
        for step in later.filter(|step| is_movable(timeline, *step)) {
            // A fault may be impossible this early, such as the loss of a message that has not been sent yet.
            has_all &= world.apply(&kind_at(timeline, step).clone().at(0)).is_ok();
        }
        match self.oracle.is_doomed(&world, futures) {
            Some(true) => self.step = probe,
            Some(false) => (self.escaping, self.escapes_earlier_faults) = (Some(probe), has_all),
            // The state graph cannot decide. Sampling allows different continuations, so start over.
            None => {
                *self = TurningPoint::new(timeline, futures, self.oracle.seed)
                    .sampling(self.oracle.work);
            }
        }
        true
    }

    pub fn work(&self) -> u64 {
        self.oracle.work
    }

    fn sampling(mut self, work: u64) -> Self {
        (self.oracle.graph, self.oracle.work) = (None, work);
        self
    }
}

/// True if the scan may move this step to an earlier point: a fault such as a crash or a loss, its repair, or
/// a choice that belongs to one. Clock faults, duplicates and Byzantine nodes are not moved, since only later
/// code can mishandle them.
fn is_movable(timeline: &Timeline, step: u64) -> bool {
    let step = (step..).find(|step| !is_choice(timeline, *step)).unwrap_or(step);
    match kind_at(timeline, step) {
        ActionKind::SetClockRate { .. } | ActionKind::JumpClock { .. } | ActionKind::Corrupt(_) => {
            false
        }
        kind => is_fault_or_repair(kind) || matches!(kind, ActionKind::Drop(_)),
    }
}
