//! The searches that follow the main search, whatever strategy and number of workers that used. They look for
//! fair cycles that violate an `eventually_` function, for runs beyond the default bounds that the user did
//! not declare, and for a run that leads to a dead end.

pub(crate) mod fair_cycle;
pub(crate) mod graph;
mod growth;
mod inquiry;
mod labels;
mod lasso;
mod refinement;

use std::collections::VecDeque;

use crate::explore::search::{
    Counts, Finding, Limits, Progress, Search, Space, Strategy, Way, begin,
};
use crate::explore::states::{Extent, Move, SearchState, TimeModel, Variant, Verdict, Worlds};
use crate::model::cutoff::Cutoff;
use inquiry::{Inquiry, Question};
use lasso::StateLimit;
use refinement::Refinement;

/// The number of states at which a search is probed for values that grow without bound.
const PROBED_AT: u64 = 1_000_000;
/// The number of states at which a search gives up if some values seem to grow without bound.
const GROWING_STATES_MAX: u64 = 50_000;
/// A state limit for user-defined protocols that use no model declarations such as `cluster(…)`. It limits
/// the search with `Extent::WholeGraph`, which a passing verdict does not need. It is also the smallest
/// number of extra states that the search for cycles gets.
const UNDECLARED_STATES: u64 = 5_000;
/// A search beyond the budget may visit the overall state limit divided by `BEYOND_DIVISOR`, plus
/// `BEYOND_FACTOR` states for each state that was found within the budget.
const BEYOND_DIVISOR: u64 = 50;
const BEYOND_FACTOR: u64 = 16;
/// The approximate cost of a state in relative time, as a multiple of that of an ordinary state.
const RELATIVE_COST: u64 = 25;
/// The strategies that are tried in turn to find a run to a dead end, each with its state limit. Depth-first
/// search suits a terminating model, in which every run reaches a dead end; breadth-first search suits a
/// deadlock, which often lies near the start.
const DEAD_END_SEARCHES: [(Strategy, u64); 3] =
    [(Strategy::Depth, 100), (Strategy::Breadth, 100), (Strategy::Depth, u64::MAX)];

/// Wraps a search so that, if it finds nothing, it continues with the search for fair cycles.
pub fn with_cycles(search: Box<dyn Search<Worlds>>, limits: Limits) -> Box<dyn Search<Worlds>> {
    if search.space().origin().config().design().is_none() {
        return search;
    }
    let mut search = Cycles {
        first: search,
        limits,
        ended: None,
        inquiries: VecDeque::new(),
        present: None,
        dead_end: None,
        found: None,
    };
    search.watch_first();
    Box::new(search)
}

/// True if a search with these counts should stop as if it had reached its state limit, because some values
/// seem to grow without bound. Always false if the state limit is not the default.
pub fn is_endless(worlds: &Worlds, counts: &Counts, limits: Limits) -> bool {
    let is_long = counts.distinct >= PROBED_AT || counts.depth as usize >= growth::RUN_STEPS / 8;
    is_long
        && growing_within_budget(worlds).is_some()
        && counts.distinct >= GROWING_STATES_MAX
        && limits.states == Limits::default().states
}

fn growing_within_budget(worlds: &Worlds) -> Option<&String> {
    let probe = || growth::growing(worlds, &worlds.initial().pop()?, &|_| true);
    worlds.is_design().then(|| worlds.growing.get_or_init(probe).as_ref())?
}

struct Cycles {
    first: Box<dyn Search<Worlds>>,
    limits: Limits,
    /// How the main search ended; `None` while it is still running.
    ended: Option<Progress>,
    inquiries: VecDeque<Inquiry>,
    present: Option<Refinement>,
    /// The search for a run to a dead end, which comes last, with its index in `DEAD_END_SEARCHES`.
    dead_end: Option<(usize, Box<dyn Search<Worlds>>)>,
    found: Option<(Vec<Move>, Finding)>,
}

impl Cycles {
    /// Checks whether the main search has ended or seems endless, and if so queues the follow-up searches.
    fn watch_first(&mut self) {
        let worlds = self.first.space();
        let progress = match self.first.progress() {
            Progress::Running if !is_endless(worlds, &self.first.counts(), self.limits) => return,
            Progress::Running => Progress::StatesReached,
            progress => progress,
        };
        let is_complete = progress == Progress::Exhausted;
        let within_budget = |question| Inquiry::new(worlds, question, Extent::Budget);
        if is_complete && worlds.copies.has_blocked() {
            self.inquiries.push_back(within_budget(Question::Safety));
        }
        if is_complete
            || progress == Progress::StatesReached && growing_within_budget(worlds).is_some()
        {
            let goals = worlds.goals().iter().cloned();
            self.inquiries.extend(goals.map(Question::Liveness).map(within_budget));
        }
        if is_complete {
            self.inquiries.extend(Inquiry::beyond_budget(worlds));
        }
        if self.inquiries.iter().any(is_widened) {
            worlds.cycle_evidence().widened = Some(Verdict::Incomplete);
        }
        // An `eventually_` function has judged every dead end already.
        let is_judged = !worlds.goals().is_empty();
        if is_complete && worlds.has_dead_end() && worlds.plan().goal.is_empty() && !is_judged {
            self.dead_end = dead_end_search(worlds, 0);
        }
        worlds.end_first_search(is_complete);
        self.ended = Some(progress);
    }

    fn state_limit(&self, variant: Variant) -> StateLimit {
        let (distinct, usual) = (self.first.counts().distinct, Limits::default().states);
        let beyond = |more: u64| more + 2 * distinct;
        let share = self.limits.states.max(usual) / BEYOND_DIVISOR;
        let is_relative = variant.time != TimeModel::Absolute;
        let states = match (self.space().is_design(), variant.extent) {
            _ if self.ended != Some(Progress::Exhausted) => GROWING_STATES_MAX,
            (false, Extent::Budget) => {
                beyond(UNDECLARED_STATES.max(self.limits.states / BEYOND_DIVISOR))
            }
            (false, Extent::WholeGraph) => UNDECLARED_STATES,
            // A passing verdict does not depend on this search, so it gets only a small state limit.
            (true, Extent::WholeGraph) if is_relative => share,
            (true, Extent::Budget) if !is_relative => u64::from(u32::MAX / 2),
            _ => share + BEYOND_FACTOR * distinct,
        };
        let states = (states / if is_relative { RELATIVE_COST } else { 1 }).min(self.limits.states);
        let if_growing = (self.limits.states <= usual).then(|| beyond(GROWING_STATES_MAX));
        StateLimit { states, if_growing }
    }

    /// Expands one state of the current follow-up search, starting the next queued search if none is running.
    fn follow_up(&mut self) {
        let worlds = self.first.space();
        if self.present.is_none() {
            let Some(inquiry) = self.inquiries.pop_front() else { return self.seek_dead_end() };
            let limit = self.state_limit(inquiry.variant);
            self.present = Some(Refinement::new(worlds, inquiry, limit));
        }
        let Some(verdict) = self.present.as_mut().and_then(|it| it.go_on(worlds)) else { return };
        let Some(Refinement { inquiry, counterexample, .. }) = self.present.take() else { return };
        // The counterexample names the violated property itself, which may differ from the one that the
        // inquiry asked about.
        self.found = counterexample;
        match inquiry.retried(worlds, &verdict) {
            _ if self.found.is_some() => {}
            Some(again) => self.inquiries.push_front(again),
            None if verdict == Verdict::Holds => self.record(&inquiry, verdict),
            None => self.record(&inquiry, inquiry.earlier.clone().unwrap_or(verdict)),
        }
    }

    fn record(&mut self, inquiry: &Inquiry, mut verdict: Verdict) {
        let worlds = self.first.space();
        match (inquiry.variant.extent, &inquiry.question) {
            (Extent::Budget, Question::Liveness(goal)) => {
                if verdict == Verdict::Holds
                    && worlds.cutoffs().contains(Cutoff::Constraint)
                    && !worlds.liveness_evidence().true_goals.contains(&goal.line)
                {
                    verdict = Verdict::Constrained;
                }
                self.inquiries.retain(|it| verdict == Verdict::Holds || !it.is_about(goal));
                worlds.cycle_evidence().verdicts.push(verdict);
            }
            (Extent::Budget, Question::Safety) => worlds.cycle_evidence().safety = Some(verdict),
            (Extent::WholeGraph, Question::Liveness(goal)) => worlds
                .cycle_evidence()
                .unfollowed
                .extend((verdict != Verdict::Holds).then_some(goal.line)),
            _ if verdict == Verdict::Holds && self.inquiries.iter().any(is_widened) => {}
            _ => {
                self.inquiries.retain(|it| !is_widened(it));
                // A complete search without the default bounds makes the remaining `Extent::WholeGraph`
                // searches redundant, unless a declared bound cut it off.
                let is_covered = verdict == Verdict::Holds && !Inquiry::leaves_states_out(worlds);
                self.inquiries.retain(|_| !is_covered);
                worlds.cycle_evidence().widened = Some(verdict);
            }
        }
    }

    fn seek_dead_end(&mut self) {
        let worlds = self.first.space();
        let Some((index, search)) = &mut self.dead_end else { return };
        self.dead_end = match search.advance(1) {
            Progress::Running => return,
            Progress::StatesReached => dead_end_search(worlds, *index + 1),
            _ => {
                if let Some((_, steps)) = search.run() {
                    worlds.dead_end_steps.get_or_init(|| steps);
                }
                None
            }
        };
    }
}

fn is_widened(inquiry: &Inquiry) -> bool {
    inquiry.variant.extent == Extent::Widened
}

fn dead_end_search(worlds: &Worlds, index: usize) -> Option<(usize, Box<dyn Search<Worlds>>)> {
    let &(strategy, states) = DEAD_END_SEARCHES.get(index)?;
    let space = worlds.bounded(Variant { extent: Extent::DeadEnds, ..Variant::default() });
    let limits = Limits { states, ..Limits::default() };
    Some((index, begin(space, Way { strategy, ..Way::default() }, limits)))
}

impl Search<Worlds> for Cycles {
    fn go_on(&mut self) {
        self.advance(1);
    }

    fn advance(&mut self, mut states: u64) -> Progress {
        while states > 0 && self.progress() == Progress::Running {
            if self.ended.is_some() {
                self.follow_up();
                states -= 1;
            } else {
                let slice = states.min(growth::RUN_STEPS as u64);
                self.first.advance(slice);
                self.watch_first();
                states -= slice;
            }
        }
        self.progress()
    }

    fn progress(&self) -> Progress {
        match self.ended {
            _ if self.found.is_some() => Progress::Found,
            Some(ended)
                if self.inquiries.is_empty()
                    && self.present.is_none()
                    && self.dead_end.is_none() =>
            {
                ended
            }
            _ => Progress::Running,
        }
    }

    fn space(&self) -> &Worlds {
        self.first.space()
    }

    fn counts(&self) -> Counts {
        let counts = self.first.counts();
        Counts {
            frontier: self.present.as_ref().map_or(counts.frontier, Refinement::frontier),
            ..counts
        }
    }

    fn finding(&self) -> Option<&Finding> {
        self.found.as_ref().map(|(_, finding)| finding).or(self.first.finding())
    }

    fn run(&self) -> Option<(SearchState, Vec<Move>)> {
        match &self.found {
            Some((steps, _)) => Some((self.space().of_finding().initial().pop()?, steps.clone())),
            None => self.first.run(),
        }
    }
}
