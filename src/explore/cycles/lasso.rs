//! The search for a lasso that violates one `eventually_` function: a prefix, followed by a fair cycle or a
//! dead end.
//!
//! The search goes breadth-first through the states within the budget. Faults may stop in any state in which
//! all of them have been repaired; the states from there on are the vertices of the graph. For `eventually_`,
//! a run leaves the graph when the property becomes true. With `Extent::WholeGraph` the run continues, but no
//! cycle may pass through a state in which the property is true. The graph is checked for fair cycles
//! whenever it has grown enough, so a cycle is found even in an infinite graph.

use std::collections::VecDeque;

use language::{Fairness, Handler};

use super::fair_cycle::{Cycle, fair_cycle};
use super::graph::{BLOCKED, Edge, Graph, OUTSIDE};
use super::growth::{RUN_STEPS, growing};
use super::labels::Labeller;
use crate::explore::search::{Finding, Space, Visited};
use crate::explore::states::{
    END_OF_FAULTS, Extent, Move, SearchState, Verdict, Worlds, is_stability, loop_mark,
};
use stdx::fingerprint_table::FingerprintTable;

/// The factor by which the graph grows between two checks for a fair cycle.
const GROWTH: usize = 4;
/// The number of frontier states that are prefetched into the processor's cache together.
const PREFETCHED: usize = 16;
/// The maximum number of iterations of a counterexample's loop that are unrolled into its prefix.
const UNROLLED_MAX: usize = 3;

/// The limits on the number of states in a search. `states` always applies; `if_growing` applies once a value
/// seems to grow without bound.
#[derive(Clone, Copy)]
pub(super) struct StateLimit {
    pub states: u64,
    pub if_growing: Option<u64>,
}

/// The end of a counterexample.
enum Violation {
    /// A cycle, given by its first vertex and the keys of its steps. For a dead end the list of steps is
    /// empty.
    Lasso(u32, Vec<u64>),
    /// An invariant is violated. The array holds the fingerprints of the violating state and of its parent.
    Invariant([u64; 2], Finding),
}

pub(super) struct LassoSearch {
    goal: Handler,
    /// True if the liveness property counts messages, and so cannot be evaluated in a state where the counter
    /// abstraction has merged copies of a message.
    counts_messages: bool,
    is_whole: bool,
    limit: StateLimit,
    /// The visited states in which faults can still happen. They make up the prefixes of lassos.
    prefixes: Visited,
    frontier: VecDeque<(u64, SearchState)>,
    depth: usize,
    left_in_level: usize,
    /// Maps the fingerprint of each state reached after faults have stopped to its vertex, or to `OUTSIDE`.
    vertices: FingerprintTable<u32>,
    /// The fingerprints of each vertex and of its parent.
    tree: Vec<[u64; 2]>,
    graph: Graph,
    labeller: Labeller,
    /// The size at which the graph is next checked for a fair cycle.
    examined_at: usize,
    growing: Option<String>,
    violation: Option<Violation>,
}

type Make<'a> = &'a mut dyn FnMut() -> SearchState;

impl LassoSearch {
    pub fn new(worlds: &Worlds, goal: &Handler, limit: StateLimit) -> Self {
        let code = worlds.origin().config().code();
        let mut search = LassoSearch {
            goal: goal.clone(),
            counts_messages: code.is_some_and(|code| code.program().counts_messages(goal)),
            is_whole: worlds.variant.extent == Extent::WholeGraph,
            limit,
            prefixes: Visited::default(),
            frontier: VecDeque::new(),
            depth: 0,
            left_in_level: 0,
            vertices: FingerprintTable::default(),
            tree: Vec::new(),
            graph: Graph::default(),
            labeller: Labeller::default(),
            examined_at: RUN_STEPS,
            growing: None,
            violation: None,
        };
        for state in worlds.initial() {
            let fingerprint = worlds.fingerprint(&state);
            search.visit_prefix(worlds, [fingerprint; 2], &mut || state.clone());
        }
        search
    }

    pub fn frontier(&self) -> u64 {
        self.frontier.len() as u64
    }

    pub fn states(&self) -> u64 {
        self.prefixes.len().max(self.tree.len() as u64)
    }

    /// Expands a state. Returns the verdict once there is one.
    pub fn go_on(&mut self, worlds: &Worlds) -> Option<Verdict> {
        if self.violation.is_some() {
            return Some(Verdict::Violated);
        }
        let Some((own, state)) = self.next_state(worlds) else { return Some(self.examine()) };
        if state.is_fair() {
            self.add_vertex(worlds, &state, own);
        } else {
            worlds.successors(&state, &mut |_, fingerprint, make| {
                self.visit_prefix(worlds, [fingerprint, own], make);
                true
            });
        }
        let states = self.states();
        let is_hopeless =
            |most| self.growing.is_some() && (states >= most || self.depth >= 2 * RUN_STEPS);
        let is_full = states > self.limit.states || self.limit.if_growing.is_some_and(is_hopeless);
        // With the counter abstraction or with unlimited events, values can grow without bound even before
        // faults stop.
        let is_widened = worlds.variant.extent == Extent::Widened;
        let is_abstract_prefix =
            |it: &SearchState| !it.is_fair() && (is_widened || it.has_summary());
        let size = if is_abstract_prefix(&state) { states as usize } else { self.graph.len() };
        if self.violation.is_some() || (!is_full && size < self.examined_at) {
            return None;
        }
        self.examined_at *= GROWTH;
        if self.examine() == Verdict::Violated {
            return Some(Verdict::Violated);
        }
        if self.growing.is_none() {
            self.growing =
                growing(worlds, &state, &|it| is_abstract_prefix(it) || self.is_vertex(worlds, it));
        }
        is_full.then(|| self.growing.take().map_or(Verdict::TooLarge(states), Verdict::Unbounded))
    }

    fn next_state(&mut self, worlds: &Worlds) -> Option<(u64, SearchState)> {
        if self.left_in_level == 0 {
            (self.left_in_level, self.depth) = (self.frontier.len(), self.depth + 1);
        }
        if self.left_in_level.is_multiple_of(PREFETCHED) {
            let (next, _) = self.frontier.as_slices();
            worlds.prefetch(next.get(..PREFETCHED).unwrap_or(next));
        }
        self.left_in_level = self.left_in_level.checked_sub(1)?;
        self.frontier.pop_front()
    }

    fn may_be_false(&self, worlds: &Worlds, state: &SearchState) -> bool {
        (self.counts_messages && state.has_summary()) || !worlds.is_true(&self.goal, state)
    }

    fn is_vertex(&self, worlds: &Worlds, state: &SearchState) -> bool {
        self.is_whole || is_stability(&self.goal) || self.may_be_false(worlds, state)
    }

    fn visit_prefix(&mut self, worlds: &Worlds, [own, parent]: [u64; 2], make: Make<'_>) {
        if !self.prefixes.insert(own, parent) {
            return;
        }
        let state = make();
        if worlds.is_repaired(&state) && self.is_vertex(worlds, &state) {
            let fair = state.clone().without_faults();
            self.visit_vertex(worlds, [worlds.fingerprint(&fair), own], &mut || fair.clone());
        }
        self.frontier.push_back((own, state));
    }

    /// Returns the vertex of a state reached after faults have stopped, or `OUTSIDE` if the state is not part
    /// of the graph. A new vertex is added to the frontier.
    fn visit_vertex(&mut self, worlds: &Worlds, [own, parent]: [u64; 2], make: Make<'_>) -> u32 {
        if let Some(known) = self.vertices.get(own) {
            return *known;
        }
        let (state, mut vertex) = (make(), OUTSIDE);
        // An invariant may rely on the declared budget, so it is not checked with `Extent::WholeGraph`, whose
        // runs exceed that budget.
        if !self.is_whole
            && let Some(finding) = worlds.late_violation(&state)
        {
            self.violation.get_or_insert(Violation::Invariant([own, parent], finding));
        } else if self.is_vertex(worlds, &state) && worlds.is_within_constraint(&state) {
            vertex = self.tree.len() as u32;
            self.tree.push([own, parent]);
            self.frontier.push_back((own, state));
        }
        self.vertices.insert(own, vertex);
        vertex
    }

    /// Adds the next vertex of the frontier to the graph, with its edges.
    fn add_vertex(&mut self, worlds: &Worlds, state: &SearchState, own: u64) {
        let mut successors = Vec::with_capacity(PREFETCHED);
        let transitions = worlds.transitions(state, &mut |step, fingerprint, make| {
            successors.push((step.key(), self.visit_vertex(worlds, [fingerprint, own], make)));
            true
        });
        if self.is_whole && !self.may_be_false(worlds, state) {
            return self.graph.end_vertex(false);
        }
        let mut successors = successors.into_iter();
        for transition in &transitions {
            let successor = transition.is_taken.then(|| successors.next()).flatten();
            let (step, to) = successor.unwrap_or((0, BLOCKED));
            let label = self.labeller.label(&mut self.graph, (transition, step), &transitions);
            self.graph.edges.push(Edge { to, label });
        }
        let is_dead_end = transitions.iter().all(|it| it.fairness == Fairness::None);
        if is_dead_end && self.may_be_false(worlds, &state.stuttered()) {
            self.violation.get_or_insert(Violation::Lasso(self.graph.len() as u32, Vec::new()));
        }
        self.graph.end_vertex(!is_stability(&self.goal) || self.may_be_false(worlds, state));
    }

    /// Checks the graph built so far for a fair cycle, and returns the verdict that would apply if the graph
    /// were complete.
    fn examine(&mut self) -> Verdict {
        match fair_cycle(&self.graph) {
            Cycle::None => Verdict::Holds,
            Cycle::Blocked => Verdict::Blocked,
            Cycle::Found(first, steps) => {
                self.violation = Some(Violation::Lasso(first, steps));
                Verdict::Violated
            }
        }
    }

    /// The steps and the finding of the violation.
    pub fn counterexample(&self, worlds: &Worlds) -> Option<(Vec<Move>, Finding)> {
        let (first, cycle) = match self.violation.as_ref()? {
            Violation::Lasso(first, cycle) => (self.tree[*first as usize], cycle),
            Violation::Invariant(last, finding) => {
                return Some((self.run_to(worlds, *last)?.0, finding.clone()));
            }
        };
        let (mut steps, mut state) = self.run_to(worlds, first)?;
        steps.push(loop_mark());
        for key in cycle {
            let step;
            (step, _, state) = worlds.successor(&state, &mut |step, _| step.key() == *key)?;
            steps.push(step);
        }
        // With relative time, the loop's first iterations may be timed differently from all later ones, so
        // unroll them into the prefix until the loop can repeat.
        let mark = steps.len() - cycle.len() - 1;
        let round = steps[mark + 1..].to_vec();
        for _ in 0..UNROLLED_MAX {
            if !worlds.has_relative_time() || worlds.closes_loop(&steps) != Some(false) {
                break;
            }
            steps.splice(mark..mark, round.clone());
        }
        Some((steps, worlds.liveness_violation(&self.goal, &state, cycle.is_empty())))
    }

    /// Reconstructs the run to the state with the fingerprint `last`. Returns its steps and that state.
    fn run_to(
        &self,
        worlds: &Worlds,
        [last, parent]: [u64; 2],
    ) -> Option<(Vec<Move>, SearchState)> {
        let parent_of = |child: &u64| match self.vertices.get(*child) {
            Some(vertex) => Some(self.tree[*vertex as usize][1]),
            None => self.prefixes.parent(*child).filter(|parent| parent != child),
        };
        let ancestors: Vec<u64> = std::iter::successors(Some(parent), parent_of).collect();
        let (mut state, mut steps) = (worlds.initial().pop()?, Vec::new());
        for wanted in ancestors.into_iter().rev().skip(1).chain([last]) {
            let step;
            if !state.is_fair() && self.vertices.get(wanted).is_some() {
                (step, state) = (END_OF_FAULTS, state.without_faults());
            } else {
                (step, _, state) = worlds.successor(&state, &mut |_, reached| reached == wanted)?;
            }
            steps.push(step);
        }
        Some((steps, state))
    }
}
