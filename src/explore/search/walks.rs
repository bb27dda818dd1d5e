//! Random walks, and swarms of them, for spaces too large to be exhausted.
//!
//! A walk starts in the initial state and takes random steps until none is enabled or the depth limit is
//! reached; then the next walk begins. A plain walk draws uniformly among the enabled steps. In a **swarm**
//! (Groce et al. 2012, Holzmann et al. 2011) each walk has its own weights for each kind of step and for each
//! individual step, and some weights are zero: one walk never crashes a node, another never delivers a
//! certain message. So some walk produces combinations of events that uniform draws would hardly ever
//! produce.
//!
//! All draws are derived from the seed, the walk and the step, so a search can be repeated. The runs that
//! walks find are long; [`super::minimise()`] shortens them.

use super::Search;
use super::breadth::{Counts, Limits, Progress};
use super::hints::Hints;
use super::space::Finding;
use super::visited::Visited;
use stdx::stable_hash::{hash_of, scramble};

/// The maximum number of steps in a walk. A depth limit can only lower it.
const WALK_STEPS_MAX: u32 = 200;
/// The weights that a swarm draws from, for kinds of steps and for single ones.
const KIND_WEIGHTS: [u64; 8] = [0, 1, 1, 2, 4, 4, 8, 16];
const STEP_WEIGHTS: [u64; 8] = [0, 1, 1, 1, 1, 4, 4, 16];

/// A search that makes one random walk after another.
pub struct Walks<S: Hints> {
    space: S,
    limits: Limits,
    seed: u64,
    is_swarm: bool,
    walk: u64,
    origin: Option<S::State>,
    /// The state that the present walk has reached, and the steps to it.
    state: Option<S::State>,
    steps: Vec<S::Step>,
    visited: Visited,
    counts: Counts,
    found: Option<Finding>,
    /// True if no walk can take any step, so that the search is over.
    is_stuck: bool,
}

impl<S: Hints> Walks<S> {
    /// Creates the search, without beginning the first walk.
    pub fn new(space: S, limits: Limits, seed: u64, is_swarm: bool) -> Self {
        let origin = space.initial().into_iter().next();
        let mut walks = Walks {
            limits: Limits { depth: limits.depth.min(WALK_STEPS_MAX), ..limits },
            seed,
            is_swarm,
            walk: 0,
            state: None,
            steps: Vec::new(),
            visited: Visited::default(),
            counts: Counts { depth: 1, ..Counts::default() },
            found: None,
            is_stuck: false,
            origin,
            space,
        };
        if let Some(state) = &walks.origin {
            walks.counts.generated = 1;
            walks.visited.insert(walks.space.fingerprint(state), 0);
            walks.found = walks.space.finding(state);
        }
        walks
    }

    /// A pseudo-random number that is determined by the seed, the current walk and the key `of`.
    fn draw(&self, of: u64) -> u64 {
        scramble(hash_of(&(self.seed, self.walk, of)))
    }

    /// The weight of a step when this walk draws one.
    fn weight(&self, step: &S::Step) -> u64 {
        if !self.is_swarm {
            return 1;
        }
        let [kind, step] = self.space.names(step).map(|name| (self.draw(name) >> 61) as usize);
        KIND_WEIGHTS[kind] * STEP_WEIGHTS[step]
    }
}

impl<S: Hints> Search<S> for Walks<S> {
    /// Takes a step, or begins the next walk.
    fn go_on(&mut self) {
        let Some(state) = self.state.take() else {
            self.steps.clear();
            self.walk += 1;
            self.state = self.origin.clone();
            self.is_stuck |= self.state.is_none();
            return;
        };
        if self.steps.len() as u32 >= self.limits.depth {
            return;
        }
        let (mut total, mut drawn) = (0_u64, self.draw(!(self.steps.len() as u64)));
        let mut choice = None;
        let pruned = self.space.successors(&state, &mut |step, fingerprint, make| {
            let weight = self.weight(step);
            total += weight;
            drawn = scramble(drawn);
            // Weighted reservoir sampling: each step replaces the choice so far with probability `weight /
            // total`.
            if weight > 0 && drawn % total < weight {
                choice = Some((step.clone(), fingerprint, make()));
            }
            true
        });
        self.counts.pruned.add(pruned);
        let Some((step, fingerprint, next)) = choice else {
            self.is_stuck = self.steps.is_empty() && !self.is_swarm;
            return;
        };
        self.counts.generated += 1;
        self.steps.push(step);
        self.counts.depth = self.counts.depth.max(self.steps.len() as u32 + 1);
        if self.visited.insert(fingerprint, 0) {
            self.found = self.space.finding(&next);
        }
        self.state = Some(next);
    }

    /// Random walks cannot tell that they have visited every state, so they only report exhaustion if no step
    /// is possible. Their state limit counts every visit, including repeated ones.
    fn progress(&self) -> Progress {
        if self.found.is_some() {
            Progress::Found
        } else if self.is_stuck {
            Progress::Exhausted
        } else if self.counts.generated >= self.limits.states || self.walk > self.limits.states {
            Progress::StatesReached
        } else {
            Progress::Running
        }
    }

    fn space(&self) -> &S {
        &self.space
    }

    fn counts(&self) -> Counts {
        let (distinct, table_bytes) = (self.visited.len(), self.visited.bytes());
        Counts { distinct, table_bytes, ..self.counts }
    }

    fn finding(&self) -> Option<&Finding> {
        self.found.as_ref()
    }

    fn run(&self) -> Option<(S::State, Vec<S::Step>)> {
        self.found.as_ref()?;
        Some((self.origin.clone()?, self.steps.clone()))
    }
}
