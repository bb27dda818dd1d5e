//! Decides a safety or liveness question for any number of equal messages in flight, by combining an
//! under-approximation with an over-approximation.
//!
//! A *bounded* search limits the copies of a message. It has only real runs, and is complete if its bound
//! blocked nothing. An *abstract* search covers all runs, and is a proof if it finds nothing. If neither
//! decides the question, the bound and the threshold of the abstraction are doubled for another round. Each
//! round may visit at most half as many states as the previous one.

use super::inquiry::{Inquiry, Question};
use super::is_endless;
use super::lasso::{LassoSearch, StateLimit};
use crate::explore::search::{Breadth, Finding, Limits, Progress};
use crate::explore::states::{DOUBLINGS_MAX, Extent, Move, TimeModel, Variant, Verdict, Worlds};

/// The number of states after which a bounded search that has met its bound on message copies pauses to let
/// the abstract search run, which is often smaller.
const BOUNDED_STATES_FIRST: u64 = 50_000;
/// The state limit of a search that could not let time pass in some state. Such a search can prove nothing,
/// and only looks for a short counterexample.
const STALLED_STATES_MAX: u64 = 5_000;
/// After this many calls of the solver for time constraints, a search counts as having exceeded both
/// `BOUNDED_STATES_FIRST` and `STALLED_STATES_MAX`.
const SOLVER_CALLS_MAX: usize = 2_000;
/// The second round may visit at most this many states plus a sixteenth of the first round's limit, because
/// states with many message copies are slow to expand.
const WIDENED_STATES: u64 = 100_000;

/// The maximum number of restarts with a larger `Horizon`, the limit up to which gaps between times stay
/// exact. After that, the required limit is assumed to grow without end.
const RESTARTS_MAX: u32 = 24;

/// A single bounded or abstract search, for safety or for liveness, with its own state space.
enum Pass {
    Safety(Box<Breadth<Worlds>>),
    Liveness(Box<Worlds>, Box<LassoSearch>),
}

impl Pass {
    fn new(question: &Question, worlds: Worlds, limit: StateLimit) -> Self {
        match question {
            Question::Safety => {
                let limits = Limits { states: limit.states, ..Limits::default() };
                Pass::Safety(Box::new(Breadth::new(worlds, limits)))
            }
            Question::Liveness(goal) => {
                let search = LassoSearch::new(&worlds, goal, limit);
                Pass::Liveness(Box::new(worlds), Box::new(search))
            }
        }
    }

    fn worlds(&self) -> &Worlds {
        match self {
            Pass::Safety(search) => search.space(),
            Pass::Liveness(worlds, _) => worlds,
        }
    }

    /// Expands one state, and returns the verdict once there is one. A search that has met a limit proves
    /// nothing, so its verdict becomes `Incomplete`.
    fn go_on(&mut self) -> Option<Verdict> {
        let verdict = self.expand();
        let worlds = self.worlds();
        let is_optional = worlds.variant.extent != Extent::Budget || worlds.has_relative_time();
        let is_incomplete =
            verdict != Some(Verdict::Violated) && is_optional && worlds.cutoffs().has_limit();
        let lacks_offers = verdict == Some(Verdict::Holds) && worlds.lacks_further_offers();
        match worlds.outgrown_time().is_some() || is_incomplete || lacks_offers {
            true => Some(Verdict::Incomplete),
            false => verdict,
        }
    }

    fn expand(&mut self) -> Option<Verdict> {
        let search = match self {
            Pass::Liveness(worlds, search) => {
                let verdict = search.go_on(worlds);
                let ends = verdict.is_some()
                    || search.states() > STALLED_STATES_MAX
                    || worlds.solver_calls() > SOLVER_CALLS_MAX;
                let gives_up =
                    ends && worlds.has_time_stalled() && verdict != Some(Verdict::Violated);
                return if gives_up {
                    Some(Verdict::Unbounded("now()".to_owned()))
                } else {
                    verdict
                };
            }
            Pass::Safety(search) => search,
        };
        let (progress, counts) = (search.advance(1), search.counts());
        match progress {
            Progress::Running if !is_endless(search.space(), &counts, Limits::default()) => None,
            Progress::Found => Some(Verdict::Violated),
            Progress::Exhausted => Some(Verdict::Holds),
            _ => Some(Verdict::TooLarge(counts.distinct)),
        }
    }

    /// The steps and the finding of the counterexample. `None` if the run may be unfair, or if its steps
    /// cannot be given concrete times within the clock's range.
    fn counterexample(&self) -> Option<(Vec<Move>, Finding)> {
        let run = match self {
            Pass::Safety(search) => search.run().map(|it| it.1).zip(search.finding().cloned()),
            Pass::Liveness(worlds, _) if worlds.has_split_draw() => return None,
            Pass::Liveness(worlds, search) => search.counterexample(worlds),
        };
        assert!(run.is_some(), "the transitions of a state never change");
        let worlds = self.worlds();
        run.filter(|(steps, _)| !worlds.has_relative_time() || worlds.closes_loop(steps).is_some())
    }

    fn is_large_and_incomplete(&self) -> bool {
        let Pass::Liveness(worlds, search) = self else { return false };
        let is_large =
            search.states() > BOUNDED_STATES_FIRST || worlds.solver_calls() > SOLVER_CALLS_MAX;
        is_large && worlds.copies.has_blocked()
    }
}

pub(super) struct Refinement {
    pub inquiry: Inquiry,
    /// The state limit of the first round. `limit` is that of the current round.
    first_limit: StateLimit,
    limit: StateLimit,
    doublings: u32,
    restarts: u32,
    /// This round's bounded search, while it is unfinished. `proof` holds the abstract search in the same
    /// way.
    bounded: Option<Pass>,
    proof: Option<Pass>,
    has_tried_proof: bool,
    /// The verdict to report if the abstract search proves nothing. It is set when the bounded search reaches
    /// its limit.
    exhaustion: Option<Verdict>,
    /// The values that seemed to grow without bound in an abstract search.
    growing: Option<String>,
    pub counterexample: Option<(Vec<Move>, Finding)>,
}

impl Refinement {
    pub fn new(worlds: &Worlds, inquiry: Inquiry, limit: StateLimit) -> Self {
        let Inquiry { question, variant, .. } = &inquiry;
        // For safety within the budget, the main search has already served as the first round's bounded
        // search.
        let is_new = matches!(question, Question::Liveness(_)) || variant.extent != Extent::Budget;
        let bounded = is_new.then(|| Pass::new(question, worlds.bounded(*variant), limit));
        Refinement {
            inquiry,
            first_limit: limit,
            limit,
            doublings: 0,
            restarts: 0,
            bounded,
            proof: None,
            has_tried_proof: false,
            exhaustion: None,
            growing: None,
            counterexample: None,
        }
    }

    fn variant(&self) -> Variant {
        Variant { doublings: self.doublings, ..self.inquiry.variant }
    }

    /// Handles a search that ended incomplete. If the code compared times further apart than the search keeps
    /// exact, restarts with a larger `Horizon`; otherwise returns `Incomplete`. The last resort is no
    /// `Horizon` at all, which a search for cycles cannot use.
    fn restart(&mut self, worlds: &Worlds, ended: &Pass) -> Option<Verdict> {
        let time = match ended.worlds().outgrown_time() {
            Some(time) if self.restarts < RESTARTS_MAX => time,
            Some(_) => TimeModel::Relative(None),
            None => return Some(Verdict::Incomplete),
        };
        let mut inquiry = self.inquiry.clone();
        inquiry.variant.time = time;
        let restarts = self.restarts + 1;
        *self = Refinement { restarts, ..Refinement::new(worlds, inquiry, self.first_limit) };
        None
    }

    pub fn frontier(&self) -> u64 {
        match self.proof.as_ref().or(self.bounded.as_ref()) {
            Some(Pass::Safety(search)) => search.counts().frontier,
            Some(Pass::Liveness(_, search)) => search.frontier(),
            None => 0,
        }
    }

    /// Expands a state. Returns the verdict once there is one. `worlds` is the space of the first search,
    /// which collects the evidence.
    pub fn go_on(&mut self, worlds: &Worlds) -> Option<Verdict> {
        let Inquiry { question, variant, .. } = &self.inquiry;
        if matches!(question, Question::Liveness(_)) && variant.time == TimeModel::Relative(None) {
            return Some(Verdict::Incomplete);
        }
        if self.proof.is_some() {
            return self.go_on_proving(worlds);
        }
        if !self.has_tried_proof && self.bounded.as_ref().is_none_or(Pass::is_large_and_incomplete)
        {
            self.has_tried_proof = true;
            let space = worlds.abstracted(self.variant());
            self.proof = Some(Pass::new(&self.inquiry.question, space, self.limit));
            return None;
        }
        match self.bounded {
            Some(_) => self.go_on_bounded(worlds),
            None => {
                let verdict = self.exhaustion.take().or_else(|| self.widen(worlds))?;
                Some(self.growing.take().map_or(verdict, Verdict::GrowsWithDelay))
            }
        }
    }

    fn go_on_proving(&mut self, worlds: &Worlds) -> Option<Verdict> {
        let verdict = self.proof.as_mut()?.go_on()?;
        let proof = self.proof.take()?;
        if proof.worlds().outgrown_time().is_some() {
            return self.restart(worlds, &proof);
        }
        if let Verdict::Unbounded(growing) = &verdict {
            self.growing = Some(growing.clone());
        }
        let reached = worlds.evidence().reached;
        let reaches_more = proof.worlds().evidence().reached.iter().any(|it| !reached.contains(it));
        // The abstract search has no bound on message copies, so raising the bound would not unblock the
        // event.
        let is_final = verdict == Verdict::Blocked && self.doublings > 0;
        if !is_final && (verdict != Verdict::Holds || reaches_more) {
            return None;
        }
        self.bounded.iter().chain([&proof]).for_each(|pass| worlds.absorb(pass.worlds()));
        Some(verdict)
    }

    fn go_on_bounded(&mut self, worlds: &Worlds) -> Option<Verdict> {
        let verdict = self.bounded.as_mut()?.go_on()?;
        let bounded = self.bounded.take()?;
        if verdict == Verdict::Incomplete {
            return self.restart(worlds, &bounded);
        }
        worlds.absorb(bounded.worlds());
        match verdict {
            Verdict::Violated => {
                self.counterexample = bounded.counterexample();
                if self.counterexample.is_none() {
                    return Some(Verdict::Incomplete);
                }
                worlds.set_finding_in(self.variant());
            }
            // The abstract search may still succeed, because it forgets the due times of repeating timers.
            Verdict::Unbounded(_) if verdict.blames_clock() => {
                self.exhaustion = Some(verdict);
                return None;
            }
            Verdict::Unbounded(_) => {}
            _ if !bounded.worlds().copies.has_blocked() => {}
            Verdict::TooLarge(_) => {
                self.exhaustion =
                    Some(if self.doublings == 0 { verdict } else { Verdict::FewCopies });
                return None;
            }
            _ => return None,
        }
        Some(verdict)
    }

    /// Begins the next round with a doubled bound on message copies. Returns a verdict instead if the bound
    /// cannot be doubled again.
    fn widen(&mut self, worlds: &Worlds) -> Option<Verdict> {
        if self.doublings == DOUBLINGS_MAX {
            return Some(Verdict::NetworkFull);
        }
        let states = self.limit.states;
        self.limit.states = match self.doublings {
            0 => (states / 2).min(WIDENED_STATES + states / 16),
            _ => states / 2,
        };
        self.doublings += 1;
        self.bounded =
            Some(Pass::new(&self.inquiry.question, worlds.bounded(self.variant()), self.limit));
        self.has_tried_proof = false;
        None
    }
}
