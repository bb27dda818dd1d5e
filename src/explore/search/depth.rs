//! Depth-first search with a depth bound, and iterative deepening.
//!
//! Only the current run is stored, with the untried steps at each of its states. Of all other states, the
//! search keeps the fingerprint and, if there is a bound, the least depth at which each was reached. A state
//! that is reached again by a shorter run is expanded again, since more of its descendants then lie within
//! the bound. So the search visits exactly the states of a breadth-first search of the same depth.
//!
//! **Iterative deepening** (Korf 1985) searches to depth one, then to depth two, and so on, so its first
//! finding is at the end of a shortest run.

use std::collections::BTreeMap;

use super::Search;
use super::breadth::{Counts, Limits, Progress};
use super::space::{Finding, Space};

/// A depth-first search.
pub struct Depth<S: Space> {
    space: S,
    limits: Limits,
    /// The depth bound of the current round, in steps.
    bound: u32,
    /// The initial states of this round that are left.
    initial: Vec<S::State>,
    /// The state that the present run begins in.
    origin: Option<S::State>,
    path: Vec<Frame<S>>,
    /// The least depth at which each state was reached in this round, in steps; zero without a bound.
    reached: BTreeMap<u64, u32>,
    counts: Counts,
    /// The number of untried successors of all states on the current run.
    waiting: u64,
    /// True if a run of this round ends at the bound.
    is_cut: bool,
    found: Option<(Vec<S::Step>, Finding)>,
    is_over: Option<Progress>,
}

/// A state of the present run.
struct Frame<S: Space> {
    /// The step that led to this state; `None` for the initial state.
    step: Option<S::Step>,
    /// The successors that have not been tried.
    rest: Vec<Branch<S>>,
}

struct Branch<S: Space> {
    step: S::Step,
    fingerprint: u64,
    state: S::State,
}

impl<S: Space> Depth<S> {
    /// Creates a depth-first search, which uses iterative deepening if `deepens` is set.
    pub fn new(space: S, limits: Limits, deepens: bool) -> Self {
        let mut search = Depth {
            limits,
            bound: if deepens { limits.depth.min(1) } else { limits.depth },
            initial: Vec::new(),
            origin: None,
            path: Vec::new(),
            reached: BTreeMap::new(),
            counts: Counts { depth: 1, ..Counts::default() },
            waiting: 0,
            is_cut: false,
            found: None,
            is_over: None,
            space,
        };
        search.begin_round();
        search
    }

    fn begin_round(&mut self) {
        (self.is_cut, self.waiting) = (false, 0);
        self.reached.clear();
        self.initial = self.space.initial();
        self.initial.reverse();
    }

    /// Continues with the next initial state. If none is left, begins a round with a greater depth bound, or
    /// ends the search.
    fn next_run(&mut self) {
        if let Some(state) = self.initial.pop() {
            self.counts.generated += 1;
            let is_new = self.reached.insert(self.space.fingerprint(&state), 0).is_none();
            self.counts.distinct = self.counts.distinct.max(self.reached.len() as u64);
            if let Some(finding) = self.space.finding(&state) {
                self.found = Some((Vec::new(), finding));
            } else if is_new {
                self.enter(None, &state);
            }
            self.origin = Some(state);
        } else if !self.is_cut {
            self.is_over = Some(Progress::Exhausted);
        } else if self.bound >= self.limits.depth {
            self.is_over = Some(Progress::DepthReached);
        } else {
            self.bound += 1;
            self.begin_round();
        }
    }

    /// The depth to store with a visited state. Without a depth bound it is zero, so that no state is
    /// expanded twice.
    fn kept(&self, depth: u32) -> u32 {
        if self.bound == u32::MAX { 0 } else { depth }
    }

    /// Pushes a state onto the current run, and generates and checks its successors.
    fn enter(&mut self, step: Option<S::Step>, state: &S::State) {
        self.path.push(Frame { step, rest: Vec::new() });
        let depth = self.path.len() as u32;
        if depth > self.bound {
            self.is_cut = true;
            self.path.pop();
            return;
        }
        let (kept, most) = (self.kept(depth), self.limits.states);
        let (space, reached, counts) = (&self.space, &mut self.reached, &mut self.counts);
        let mut rest = Vec::new();
        let mut found = None;
        let pruned = space.successors(state, &mut |step, fingerprint, make| {
            counts.generated += 1;
            if reached.get(&fingerprint).is_some_and(|least| *least <= kept) {
                return true;
            }
            let is_new = reached.insert(fingerprint, kept).is_none();
            let state = make();
            if let Some(finding) = is_new.then(|| space.finding(&state)).flatten() {
                found = Some((step.clone(), finding));
                return false;
            }
            rest.push(Branch { step: step.clone(), fingerprint, state });
            (reached.len() as u64) < most
        });
        counts.pruned.add(pruned);
        counts.depth = counts.depth.max(depth + u32::from(!rest.is_empty() || found.is_some()));
        counts.distinct = counts.distinct.max(reached.len() as u64);
        if let Some((step, finding)) = found {
            let before = self.path.iter().filter_map(|frame| frame.step.clone());
            self.found = Some((before.chain([step]).collect(), finding));
        } else if self.reached.len() as u64 >= most {
            self.is_over = Some(Progress::StatesReached);
        }
        self.waiting += rest.len() as u64;
        self.counts.frontier_max = self.counts.frontier_max.max(self.waiting);
        // The first possible step is tried first.
        rest.reverse();
        if let Some(frame) = self.path.last_mut() {
            frame.rest = rest;
        }
    }
}

impl<S: Space> Search<S> for Depth<S> {
    /// Expands the next untried successor of the current state, or backtracks if none is left.
    fn go_on(&mut self) {
        let Some(frame) = self.path.last_mut() else { return self.next_run() };
        let Some(Branch { step, fingerprint, state }) = frame.rest.pop() else {
            self.path.pop();
            return;
        };
        self.waiting -= 1;
        let depth = self.path.len() as u32;
        // Skip the state if a shorter run has reached it since it was generated.
        if self.reached.get(&fingerprint).is_some_and(|least| *least < self.kept(depth)) {
            return;
        }
        self.enter(Some(step), &state);
    }

    fn progress(&self) -> Progress {
        match (&self.found, self.is_over) {
            (Some(_), _) => Progress::Found,
            (None, Some(end)) => end,
            (None, None) => Progress::Running,
        }
    }

    fn space(&self) -> &S {
        &self.space
    }

    fn counts(&self) -> Counts {
        // The nodes of an ordered map are about two thirds full.
        let table_bytes = (self.reached.len() * size_of::<(u64, u32)>() * 3 / 2) as u64;
        Counts { frontier: self.waiting, table_bytes, ..self.counts }
    }

    fn finding(&self) -> Option<&Finding> {
        self.found.as_ref().map(|(_, finding)| finding)
    }

    fn run(&self) -> Option<(S::State, Vec<S::Step>)> {
        let (steps, _) = self.found.as_ref()?;
        Some((self.origin.clone()?, steps.clone()))
    }
}
