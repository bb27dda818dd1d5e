//! The search for a fair cycle that violates one property.
//!
//! It goes breadth-first through the states within the budget. In each one in which all is repaired the
//! faults may end; the states from there on make the graph. For `eventually_` a run leaves the graph when the
//! property is true. The graph is examined whenever it has grown enough, so a cycle is found in an infinite
//! one too.

use std::collections::VecDeque;

use language::Handler;

use super::graph::{Cycle, Edge, Graph, NOWHERE, OUTSIDE};
use super::growth::{RUN_STEPS, growing};
use crate::explore::request::{CONVERGED, LIVENESS};
use crate::explore::search::{Finding, Space, Visited};
use crate::explore::states::{END_OF_FAULTS, Liveness, Move, Situation, Worlds, loop_mark};
use crate::model::action::ActionKind;
use crate::protocol::TimerChange;
use stdx::fingerprint_table::FingerprintTable;
use stdx::worded;

/// The factor by which the graph grows between two examinations.
const GROWTH: usize = 4;

/// The most states of the graph: in any case, and once a value seems to grow without bound.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub states: u64,
    pub if_growing: Option<u64>,
}

pub(super) struct PropertySearch {
    pub property: Handler,
    room: Room,
    parents: Visited,
    /// With fingerprint and depth.
    waiting: VecDeque<(u64, usize, Situation)>,
    vertices: FingerprintTable<u32>,
    fingerprints: Vec<u64>,
    /// A small number for the key of each event and step.
    numbers: FingerprintTable<u32>,
    graph: Graph,
    examined_at: usize,
    growing: Option<String>,
    /// A counterexample: to the property, or to an invariant on the way.
    pub found: Option<(Vec<Move>, Finding)>,
}

/// True if a property must stay true, too.
fn is_stability(property: &Handler) -> bool {
    property.name.starts_with("always_")
}

impl PropertySearch {
    pub fn new(worlds: &Worlds, property: Handler, room: Room) -> Self {
        let mut search = PropertySearch {
            property,
            room,
            parents: Visited::default(),
            waiting: VecDeque::new(),
            vertices: FingerprintTable::default(),
            fingerprints: Vec::new(),
            numbers: FingerprintTable::default(),
            graph: Graph::default(),
            examined_at: RUN_STEPS,
            growing: None,
            found: None,
        };
        for state in worlds.initial() {
            let fingerprint = worlds.fingerprint(&state);
            search.meet(worlds, fingerprint, (fingerprint, 0), &mut || state.clone());
        }
        search
    }

    pub fn waiting(&self) -> u64 {
        self.waiting.len() as u64
    }

    /// Expands a state. Returns the verdict once there is one.
    pub fn go_on(&mut self, worlds: &Worlds) -> Option<Liveness> {
        let Some((own, depth, state)) = self.waiting.pop_front() else {
            return Some(self.examine(worlds).unwrap_or(Liveness::Holds));
        };
        if !state.is_fair() {
            worlds.successors(&state, &mut |_, fingerprint, make| {
                self.meet(worlds, fingerprint, (own, depth + 1), make);
                true
            });
        } else {
            self.expand(worlds, &state, (own, depth + 1));
        }
        if self.found.is_some() {
            return None;
        }
        let states =
            self.fingerprints.len().max(self.parents.len() as usize - self.fingerprints.len())
                as u64;
        let is_hopeless =
            |most| self.growing.is_some() && (states >= most || depth >= 2 * RUN_STEPS);
        let is_full = states > self.room.states || self.room.if_growing.is_some_and(is_hopeless);
        if !is_full && self.graph.len() < self.examined_at {
            return None;
        }
        self.examined_at *= GROWTH;
        if let Some(Liveness::Violated) = self.examine(worlds) {
            return Some(Liveness::Violated);
        }
        if self.growing.is_none() {
            self.growing = growing(worlds, &state, &|state| self.is_vertex(worlds, state));
        }
        is_full.then(|| self.growing.take().map_or(Liveness::TooLarge(states), Liveness::Unbounded))
    }

    fn is_vertex(&self, worlds: &Worlds, state: &Situation) -> bool {
        is_stability(&self.property) || !worlds.is_true(&self.property, state)
    }

    /// Takes a state within the budget.
    fn meet(
        &mut self,
        worlds: &Worlds,
        fingerprint: u64,
        (parent, depth): (u64, usize),
        make: &mut dyn FnMut() -> Situation,
    ) {
        if !self.parents.insert(fingerprint, parent) {
            return;
        }
        let state = make();
        if worlds.is_repaired(&state) && self.is_vertex(worlds, &state) {
            let fair = state.clone().without_faults();
            self.vertex(worlds, worlds.fingerprint(&fair), (fingerprint, depth), &mut || {
                fair.clone()
            });
        }
        self.waiting.push_back((fingerprint, depth, state));
    }

    /// The vertex of a state after the faults, added if it is new.
    fn vertex(
        &mut self,
        worlds: &Worlds,
        fingerprint: u64,
        (parent, depth): (u64, usize),
        make: &mut dyn FnMut() -> Situation,
    ) -> u32 {
        if let Some(known) = self.vertices.get(fingerprint) {
            return *known;
        }
        let (state, mut vertex) = (make(), OUTSIDE);
        let violation = worlds.late_violation(&state);
        if self.is_vertex(worlds, &state) {
            vertex = self.fingerprints.len() as u32;
            self.fingerprints.push(fingerprint);
            self.parents.insert(fingerprint, parent);
            self.waiting.push_back((fingerprint, depth, state));
        }
        self.vertices.insert(fingerprint, vertex);
        if let Some(finding) = violation.filter(|_| self.found.is_none()) {
            self.parents.insert(fingerprint, parent);
            self.found = self.run_to(worlds, fingerprint).map(|(steps, _)| (steps, finding));
        }
        vertex
    }

    fn number(&mut self, key: u64) -> u32 {
        self.numbers.get(key).copied().unwrap_or_else(|| {
            let number = self.numbers.len() as u32;
            self.numbers.insert(key, number);
            number
        })
    }

    fn expand(&mut self, worlds: &Worlds, state: &Situation, parent: (u64, usize)) {
        let (mut targets, mut edges) = (Vec::new(), Vec::new());
        let transitions = worlds.transitions(state, &mut |step, fingerprint, make| {
            targets.push((self.number(step.key()), self.vertex(worlds, fingerprint, parent, make)));
            true
        });
        let (mut targets, mut last, mut lotteries) = (targets.into_iter(), None, 0);
        for it in &transitions {
            let (transition, to) =
                it.is_taken.then(|| targets.next()).flatten().unwrap_or((0, NOWHERE));
            let draw = (it.event, it.branch.lottery);
            lotteries += u32::from(last.replace(draw) != Some(draw));
            let lottery = if it.branch.lottery == 0 { 0 } else { lotteries };
            // A timer that is set anew is no longer the one that had to fire.
            let reset = it.branch.timers.iter().filter_map(|&(node, change)| {
                let TimerChange::Arm { timer, .. } = change else { return None };
                let event = Move::Act(ActionKind::Fire { node, timer }).key();
                (event != it.event && transitions.iter().any(|it| it.event == event))
                    .then_some(event)
            });
            for event in std::iter::once(it.event).chain(reset) {
                edges.push(Edge { to, event: self.number(event), transition, lottery });
            }
        }
        let is_true = match edges.is_empty() {
            true => worlds.is_true(&self.property, &state.stuttered()),
            false => worlds.is_true(&self.property, state),
        };
        self.graph.add(!is_true, &edges);
    }

    /// What the graph so far shows, if anything.
    fn examine(&mut self, worlds: &Worlds) -> Option<Liveness> {
        match self.graph.fair_cycle() {
            Cycle::None => None,
            Cycle::Blocked => Some(Liveness::Blocked),
            Cycle::Found(first, transitions) => {
                self.found = self.lasso_of(worlds, self.fingerprints[first as usize], &transitions);
                assert!(
                    self.found.is_some(),
                    "what was possible in a state is possible in it again"
                );
                Some(Liveness::Violated)
            }
        }
    }

    /// The steps to the state of a fingerprint, and that state.
    fn run_to(&self, worlds: &Worlds, last: u64) -> Option<(Vec<Move>, Situation)> {
        let parent = |child: &u64| self.parents.parent(*child).filter(|parent| parent != child);
        let path: Vec<u64> = std::iter::successors(Some(last), parent).collect();
        let (mut state, mut steps) = (worlds.initial().pop()?, Vec::new());
        for wanted in path.into_iter().rev().skip(1) {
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

    fn lasso_of(
        &self,
        worlds: &Worlds,
        first: u64,
        transitions: &[u32],
    ) -> Option<(Vec<Move>, Finding)> {
        let (mut steps, mut state) = self.run_to(worlds, first)?;
        steps.push(loop_mark());
        for transition in transitions {
            let step;
            (step, _, state) = worlds.successor(&state, &mut |step, _| {
                self.numbers.get(step.key()) == Some(transition)
            })?;
            steps.push(step);
        }
        let is_dead_end = transitions.is_empty();
        let state = if is_dead_end { state.stuttered() } else { state };
        Some((steps, finding(worlds, &self.property, &state, is_dead_end)))
    }
}

fn finding(worlds: &Worlds, property: &Handler, state: &Situation, is_dead_end: bool) -> Finding {
    let name = format!("eventually_{}", property.name);
    let reason = state.world().reason_against(property).unwrap_or_default();
    let why = match (is_dead_end, is_stability(property)) {
        (true, _) => worded!("Nothing can happen any more, and {0} is false: {1}", name, reason),
        (false, false) => {
            worded!("The loop can repeat for ever, and {0} is never true in it: {1}", name, reason)
        }
        (false, true) => worded!(
            "The loop can repeat for ever, and {0} is false at each start of it: {1}",
            name,
            reason
        ),
    };
    let property = if worlds.plan().properties.converged { CONVERGED } else { LIVENESS };
    Finding::Violation { property: property.to_owned(), why }
}
