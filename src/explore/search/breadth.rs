//! Breadth-first search, whose first finding is at the end of a shortest run.
//!
//! A state is checked when it is generated, not when it is expanded, which saves a whole level. Only the
//! frontier holds complete states. Of all others, only the fingerprint and the parent's fingerprint are
//! stored ([`super::visited`]), from which [`Breadth::run`] reconstructs the steps.
//!
//! The search can be paused between any two states and resumed later: [`Breadth::advance`] expands a given
//! number of states and returns.

use std::collections::VecDeque;

use super::Search;
use super::space::{Finding, Pruned, Space};
use super::visited::Visited;

/// The number of frontier states that are prefetched into the processor's cache together.
const PREFETCHED: usize = 16;

/// The limits at which a search ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of distinct states.
    pub states: u64,
    /// The maximum number of steps in a run.
    pub depth: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Limits { states: 10_000_000, depth: u32::MAX }
    }
}

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The search has more states to expand.
    Running,
    /// Every state that can be reached was seen, and nothing was found.
    Exhausted,
    /// The search found a violation or reached its goal.
    Found,
    /// The search reached its limit on states without finding anything.
    StatesReached,
    /// The search reached its depth limit without finding anything, and left states unexpanded.
    DepthReached,
}

impl Progress {
    /// The name of this status in the output.
    pub fn word(self) -> &'static str {
        match self {
            Progress::Running => "running",
            Progress::Exhausted => "exhausted",
            Progress::Found => "found",
            Progress::StatesReached => "states reached",
            Progress::DepthReached => "depth reached",
        }
    }
}

/// The counts of a search so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of distinct states.
    pub distinct: u64,
    /// The number of generated states, counting the initial states and every repetition.
    pub generated: u64,
    /// The depth of the search: the number of states, including the initial one, on the longest of the
    /// shortest runs to each state.
    pub depth: u32,
    /// States that wait to be expanded.
    pub frontier: u64,
    /// The largest size that the frontier has had.
    pub frontier_max: u64,
    /// The transitions that were left out.
    pub pruned: Pruned,
    /// Bytes of the table of visited states.
    pub table_bytes: u64,
}

impl Counts {
    /// The expected number of pairs of states that share a fingerprint by chance, times a million:
    /// n² / 2⁶⁵ for n distinct states.
    pub fn expected_collisions_millionths(&self) -> u64 {
        let pairs = u128::from(self.distinct) * u128::from(self.distinct);
        ((pairs * 1_000_000) >> 65) as u64
    }
}

/// A breadth-first search.
pub struct Breadth<S: Space> {
    space: S,
    limits: Limits,
    visited: Visited,
    frontier: VecDeque<(u64, S::State)>,
    /// The number of states at the front of the frontier that belong to the level being expanded.
    left_in_level: usize,
    counts: Counts,
    found: Option<(u64, Finding)>,
    is_over_states: bool,
}

impl<S: Space> Breadth<S> {
    /// Creates a search that has visited only the initial states.
    pub fn new(space: S, limits: Limits) -> Self {
        let mut search = Breadth {
            limits,
            visited: Visited::default(),
            frontier: VecDeque::new(),
            left_in_level: 0,
            counts: Counts::default(),
            found: None,
            is_over_states: false,
            space,
        };
        for state in search.space.initial() {
            search.counts.generated += 1;
            let fingerprint = search.space.fingerprint(&state);
            search.meet(fingerprint, &state);
        }
        search.counts.depth = 1;
        search.left_in_level = search.frontier.len();
        search
    }

    /// The space that is searched.
    pub fn space(&self) -> &S {
        &self.space
    }

    /// The counts so far.
    pub fn counts(&self) -> Counts {
        Counts {
            distinct: self.visited.len(),
            frontier: self.frontier.len() as u64,
            table_bytes: self.visited.bytes(),
            ..self.counts
        }
    }

    /// The violation or goal that the search has found, if any.
    pub fn finding(&self) -> Option<&Finding> {
        self.found.as_ref().map(|(_, finding)| finding)
    }

    /// Whether the search is still running, or why it has ended.
    pub fn progress(&self) -> Progress {
        if self.found.is_some() {
            Progress::Found
        } else if self.is_over_states {
            Progress::StatesReached
        } else if !self.frontier.is_empty() && self.counts.depth <= self.limits.depth {
            Progress::Running
        } else if self.frontier.is_empty() {
            Progress::Exhausted
        } else {
            Progress::DepthReached
        }
    }

    /// Expands up to `states` states.
    pub fn advance(&mut self, states: u64) -> Progress {
        for _ in 0..states {
            if self.progress() != Progress::Running {
                break;
            }
            let Some((parent, state)) = self.begin_next() else { break };
            let mut reached = Reached {
                visited: &mut self.visited,
                frontier: &mut self.frontier,
                found: &mut self.found,
            };
            let (space, counts, most) = (&self.space, &mut self.counts, self.limits.states);
            let mut is_over = false;
            let pruned = space.successors(&state, &mut |_, fingerprint, make| {
                counts.generated += 1;
                reached.meet(space, fingerprint, parent, make);
                is_over = reached.visited.len() >= most;
                reached.found.is_none() && !is_over
            });
            self.counts.pruned.add(pruned);
            self.is_over_states = is_over;
            self.end_of_state();
        }
        self.progress()
    }

    /// Takes the next state to be expanded.
    fn begin_next(&mut self) -> Option<(u64, S::State)> {
        let waiting = self.frontier.len() as u64;
        self.counts.frontier_max = self.counts.frontier_max.max(waiting);
        if self.left_in_level.is_multiple_of(PREFETCHED) {
            let (next, _) = self.frontier.as_slices();
            self.space.prefetch(next.get(..PREFETCHED).unwrap_or(next));
        }
        let next = self.frontier.pop_front();
        self.left_in_level = self.left_in_level.saturating_sub(1);
        next
    }

    /// Called after each expansion. Begins the next level if the current one is finished.
    fn end_of_state(&mut self) {
        if self.left_in_level == 0 && !self.frontier.is_empty() {
            self.left_in_level = self.frontier.len();
            self.counts.depth += 1;
        }
    }

    fn meet(&mut self, fingerprint: u64, state: &S::State) {
        let mut reached = Reached {
            visited: &mut self.visited,
            frontier: &mut self.frontier,
            found: &mut self.found,
        };
        // An initial state is its own parent.
        reached.meet(&self.space, fingerprint, fingerprint, &mut || state.clone());
    }

    /// The steps of a shortest run to what was found, from the initial state on.
    pub fn run(&self) -> Option<(S::State, Vec<S::Step>)> {
        self.run_to(self.found.as_ref()?.0)
    }

    /// The initial state and the steps of the run by which a fingerprint was first reached; `None`
    /// where it never was.
    pub fn run_to(&self, fingerprint: u64) -> Option<(S::State, Vec<S::Step>)> {
        let mut path = vec![fingerprint];
        loop {
            let last = *path.last()?;
            let parent = self.visited.parent(last)?;
            if parent == last {
                break;
            }
            path.push(parent);
        }
        run_along(&self.space, path)
    }
}

/// The initial state and the steps of the run through these fingerprints, which are given from the last to
/// the first; `None` if there is no such run.
pub fn run_along<S: Space>(space: &S, mut path: Vec<u64>) -> Option<(S::State, Vec<S::Step>)> {
    let first = path.pop()?;
    let initial = space.initial().into_iter().find(|state| space.fingerprint(state) == first)?;
    let (mut state, mut steps) = (initial.clone(), Vec::new());
    while let Some(fingerprint) = path.pop() {
        let mut next = None;
        space.successors(&state, &mut |step, reached, make| {
            if reached == fingerprint {
                next = Some((step.clone(), make()));
            }
            next.is_none()
        });
        let (step, successor) = next?;
        steps.push(step);
        state = successor;
    }
    Some((initial, steps))
}

/// The parts of a breadth-first search that are updated when it generates a state.
struct Reached<'a, State> {
    visited: &'a mut Visited,
    frontier: &'a mut VecDeque<(u64, State)>,
    found: &'a mut Option<(u64, Finding)>,
}

impl<State> Reached<'_, State> {
    /// Records a generated state. If it is new, checks it, adds it to the frontier and returns true.
    fn meet<S: Space<State = State>>(
        &mut self,
        space: &S,
        fingerprint: u64,
        parent: u64,
        make: &mut dyn FnMut() -> State,
    ) -> bool {
        let is_new = self.visited.insert(fingerprint, parent);
        if is_new {
            let state = make();
            if let (None, Some(finding)) = (&self.found, space.finding(&state)) {
                *self.found = Some((fingerprint, finding));
            }
            self.frontier.push_back((fingerprint, state));
        }
        is_new
    }
}

impl<S: Space> Search<S> for Breadth<S> {
    fn go_on(&mut self) {
        Breadth::advance(self, 1);
    }

    fn advance(&mut self, states: u64) -> Progress {
        Breadth::advance(self, states)
    }

    fn progress(&self) -> Progress {
        Breadth::progress(self)
    }

    fn space(&self) -> &S {
        Breadth::space(self)
    }

    fn counts(&self) -> Counts {
        Breadth::counts(self)
    }

    fn finding(&self) -> Option<&Finding> {
        Breadth::finding(self)
    }

    fn run(&self) -> Option<(S::State, Vec<S::Step>)> {
        Breadth::run(self)
    }
}
