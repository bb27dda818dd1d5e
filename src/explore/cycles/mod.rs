//! The searches that follow the first one, in whatever order and on however many workers that ran: for fair
//! cycles that violate an `eventually_` function, and for runs beyond the bound on message copies.

mod fair_cycle;
mod graph;
mod growth;
mod labels;
mod lasso;
mod refinement;

use crate::explore::search::{Counts, Finding, Limits, Progress, Search, Space};
use crate::explore::states::{Move, Situation, Worlds};
use lasso::StateLimit;
use refinement::{Question, Refinement};

/// The number of states at which a search is probed for values that grow without bound.
const PROBED_AT: u64 = 1_000_000;
/// The number of states at which a search with such values gives up.
const GROWING_STATES_MAX: u64 = 50_000;
/// Source code that declares no design has been checked on one schedule already, and gets a short search.
const UNDECLARED_STATES_MAX: u64 = 5_000;

/// A search that goes on with fair cycles when it has found nothing else.
pub fn with_cycles(search: Box<dyn Search<Worlds>>, limits: Limits) -> Box<dyn Search<Worlds>> {
    let worlds = search.space();
    if worlds.origin().config().design().is_none() {
        return search;
    }
    let questions = worlds.goals().iter().rev().cloned().map(Question::Liveness).collect();
    let mut search =
        Cycles { first: search, limits, ended: None, questions, present: None, found: None };
    search.watch_first();
    Box::new(search)
}

/// True if a search that has come so far should end as if at its limit of states, because values seem to grow
/// without bound. Never if that limit is not the default.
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
    /// The end of the first search.
    ended: Option<Progress>,
    /// The remaining questions, the next one last.
    questions: Vec<Question>,
    present: Option<Refinement>,
    found: Option<(Vec<Move>, Finding)>,
}

impl Cycles {
    /// Notices the end of the first search, or that it would have none.
    fn watch_first(&mut self) {
        let worlds = self.first.space();
        let progress = match self.first.progress() {
            Progress::Running if !is_endless(worlds, &self.first.counts(), self.limits) => return,
            Progress::Running => Progress::StatesReached,
            progress => progress,
        };
        match progress {
            Progress::Exhausted => {
                self.questions.extend(worlds.copies.has_blocked().then_some(Question::Safety))
            }
            Progress::StatesReached if growing_within_budget(worlds).is_some() => {}
            _ => self.questions.clear(),
        }
        worlds.end_first_search(progress == Progress::Exhausted);
        self.ended = Some(progress);
    }

    fn state_limit(&self) -> StateLimit {
        let beyond = |more: u64| more + 2 * self.first.counts().distinct;
        let states = match (self.ended, self.space().is_design()) {
            (Some(Progress::Exhausted), true) => u64::from(u32::MAX / 2),
            (Some(Progress::Exhausted), false) => beyond(UNDECLARED_STATES_MAX),
            _ => GROWING_STATES_MAX,
        };
        let if_growing =
            (self.limits.states <= Limits::default().states).then(|| beyond(GROWING_STATES_MAX));
        StateLimit { states: states.min(self.limits.states), if_growing }
    }

    fn refine(&mut self) {
        let worlds = self.first.space();
        if self.present.is_none() {
            let limit = self.state_limit();
            self.present = self.questions.pop().map(|it| Refinement::new(worlds, it, limit));
        }
        let Some(present) = &mut self.present else { return };
        let Some(verdict) = present.go_on(worlds) else { return };
        self.found = present.counterexample.take();
        match present.question {
            // The finding names the violated property, which may be another.
            _ if self.found.is_some() => {}
            Question::Safety => worlds.cycle_evidence().safety = Some(verdict),
            Question::Liveness(_) => worlds.cycle_evidence().verdicts.push(verdict),
        }
        self.present = None;
    }
}

impl Search<Worlds> for Cycles {
    fn go_on(&mut self) {
        self.advance(1);
    }

    fn advance(&mut self, mut states: u64) -> Progress {
        while states > 0 && self.progress() == Progress::Running {
            if self.ended.is_some() {
                self.refine();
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
            Some(ended) if self.questions.is_empty() && self.present.is_none() => ended,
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

    fn run(&self) -> Option<(Situation, Vec<Move>)> {
        match &self.found {
            Some((steps, _)) => Some((self.space().initial().pop()?, steps.clone())),
            None => self.first.run(),
        }
    }
}
