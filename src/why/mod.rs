//! Explains a violation (docs/why.md). The analysis finds a shorter run that fails in the same way, the step
//! to blame, the causal past, the chance of failure after each step, and the most similar run that avoids the
//! violation.
//!
//! A *future* is a seeded random continuation of the run, which *escapes* if it avoids the violation. The
//! *curve* is the fraction of failing futures after each step. A *world* is the state of the whole
//! simulation, and a *design* is a Python model that uses features such as `action_` functions.
//!
//! Computation is counted in *work units* and never timed. A result therefore depends only on the run and the
//! options, not on the machine or on how the computation was divided into calls.

pub mod cause;
mod curve;
mod distance;
mod escape;
mod events;
mod failure;
mod futures;
mod inputs;
mod jumps;
mod needs;
pub mod picture;
mod reduction;
pub mod report;
mod rules;
mod run;
mod script;
mod shown;
mod successors;

pub use cause::{Cause, Code};
pub use failure::violated_goal;
pub use failure::violated_property;
pub(crate) use needs::needed_budget;
pub use report::{Escape, Events, Report, RunReport};
pub use rules::Remedy;
pub use shown::ShownViolation;

use crate::explore::{difference, expect_no_answer};
use crate::model::action::ActionKind;
use crate::scenario::bounds::WORDS_BYTES_MAX;
use crate::scenario::{Expectation, Language, Pace, Scenario, Step};
use crate::timeline::{BranchId, Timeline};
use crate::world::Schedule;
use crate::world::repair::{PROGRESS_MS, repairs};
use failure::{Failure, Goal};
use futures::Futures;
use reduction::Reduction;
use run::Run;
use stdx::{Phrase, Say, phrase};

/// The latest step at which a violation can be explained.
pub const STEPS_MAX: u64 = 100_000;
/// The largest number of random continuations per step that a caller may request.
pub const FUTURES_MAX: u32 = 100_000;
/// For a run of at most this many steps, no reduced version is shown.
const SHORT_STEPS: u64 = 20;
/// The work units after which the reduction (delta debugging) of the failing run stops.
const REDUCTION_WORK_MAX: u64 = 80_000_000;

/// How many random continuations an analysis samples, and with which seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// The number of random continuations to run from each step. A run that is costly to simulate gets fewer.
    pub futures: u32,
    /// The seed from which the random continuations are derived.
    pub seed: u32,
}

impl Default for Options {
    fn default() -> Self {
        Options { futures: 400, seed: 1 }
    }
}

/// The incremental analysis of one violation. [`Analysis::advance`] computes, and [`Analysis::report`]
/// returns the results so far.
pub struct Analysis {
    options: Options,
    property: &'static str,
    futures: Futures,
    /// The original failing run; `None` once the reduction has ended and the run has moved to `runs`.
    given: Option<Timeline>,
    reduction: Option<Reduction>,
    runs: Vec<Run>,
}

impl Analysis {
    /// Starts to explain the violation of `property`, or the run's first violation if `property` is `None`.
    ///
    /// # Errors
    ///
    /// Fails if the scenario cannot be run, if it has no such violation, or if a limit is exceeded.
    pub fn new(
        scenario: &Scenario,
        property: Option<&str>,
        options: Options,
    ) -> Result<Self, Phrase> {
        if !(1..=FUTURES_MAX).contains(&options.futures) {
            return Err(
                format!("expected 1 to {FUTURES_MAX} futures, found {}", options.futures).into()
            );
        }
        let open = |scenario| Timeline::open(scenario).map_err(|error| error.said());
        let scenario = &scenario.without_blocks();
        let timeline = open(scenario.clone())?;
        let (failure, length) = Failure::find(&timeline, property)?;
        if length > STEPS_MAX {
            return Err(phrase!(
                "the violation is at step {0}; at most {1} steps can be explained",
                length,
                STEPS_MAX
            ));
        }
        let is_loop = failure.is_liveness() && timeline.loop_of(BranchId(0)).is_some();
        let (origin, start) =
            (timeline.world_at(BranchId(0), 0), open(setup(scenario))?.world().clone());
        let actions = timeline.actions(BranchId(0), length);
        let is_timed = scenario.pace == Pace::ByTime
            || failure.is_liveness()
            || !script::scheduled(origin.clone(), &actions).is_empty();
        let futures =
            Futures { schedule: schedule(scenario, is_timed && !is_loop), failure, length };
        // A liveness counterexample that ends in a loop is not reduced: the loop needs all of its steps.
        let reduction =
            if is_loop { None } else { Reduction::new(futures.clone(), &origin, start, &actions) };
        Ok(Analysis {
            options,
            property: futures.failure.id(&origin),
            futures,
            given: Some(timeline),
            reduction: reduction.map(Reduction::keeping_the_cause),
            runs: Vec::new(),
        })
    }

    fn work(&self) -> u64 {
        self.reduction.as_ref().map_or(0, |it| it.work)
            + self.runs.iter().map(Run::work).sum::<u64>()
    }

    /// Continues the analysis for about `work` work units. Returns true once the analysis is complete.
    pub fn advance(&mut self, work: u64) -> bool {
        self.advance_until(work, &|_| false)
    }

    /// Like [`Analysis::advance`], but stops before sampling the chance of failure at each step. Returns true
    /// once the cause is known for the first `runs` runs of the report.
    pub fn explain(&mut self, runs: usize, work: u64) -> bool {
        let has_causes = |it: &Self| it.runs.iter().take(runs).all(|run| run.cause.is_some());
        self.advance_until(work, &|it| it.given.is_none() && has_causes(it))
    }

    fn advance_until(&mut self, work: u64, is_enough: &dyn Fn(&Self) -> bool) -> bool {
        let until = self.work().saturating_add(work);
        while self.work() < until {
            if is_enough(self) {
                return true;
            }
            if self.given.is_some() {
                if !self
                    .reduction
                    .as_mut()
                    .is_some_and(|it| it.work < REDUCTION_WORK_MAX && it.advance())
                {
                    self.end_reduction();
                }
                continue;
            }
            if let Some(run) = self.runs.iter_mut().find(|run| run.cause.is_none()) {
                run.advance();
                continue;
            }
            // The run that is shown first gets four times as much computation as the second.
            let open = self.runs.iter_mut().zip([1, 4]).filter(|(run, _)| !run.is_done());
            let Some((run, _)) = open.min_by_key(|(run, weight)| run.work() * weight) else {
                return true;
            };
            run.advance();
        }
        false
    }

    fn end_reduction(&mut self) {
        let Some(given) = self.given.take() else { return };
        let (scenario, length) = (given.scenario(), self.futures.length);
        let best = self.reduction.as_ref().map(Reduction::best);
        let shorter =
            best.filter(|best| length > SHORT_STEPS && 3 * best.actions.len() as u64 <= 2 * length);
        // A reduction to zero steps is discarded: such a run lacks progress only because nothing was
        // requested.
        let reduced = shorter
            .filter(|best| !best.actions.is_empty())
            .and_then(|best| self.reduced(scenario, best));
        let notes = scenario.steps.iter().filter(|step| matches!(step, Step::Note(..))).count();
        // The steps that the reduction kept are the roots of the causal past. Without a reduction, all steps
        // are.
        let roots = best.map_or_else(|| (1..=length as u32).collect(), |best| best.ids.clone());
        self.runs.extend(reduced);
        self.runs.push(Run::new(given, self.futures.clone(), Some(&roots), self.options));
        // A short run with several notes is shown before its reduction, since the user has just watched it.
        if notes > 1 && length <= curve::DENSE_STEPS_MAX {
            self.runs.reverse();
        }
    }

    /// Turns the result of the reduction into a scenario that reproduces the violation, and starts its
    /// analysis. Returns `None` if the scenario does not reproduce it.
    fn reduced(&self, given: &Scenario, best: &script::Replay) -> Option<Run> {
        let mut timeline = Timeline::open(setup(given)).ok()?;
        best.actions.iter().try_for_each(|action| timeline.act(action)).ok()?;
        let (mut scenario, end) = (timeline.export(timeline.cursor()), timeline.world());
        for (language, title) in scenario.title.iter_mut() {
            let mark = if *language == Language::Zh { "（缩减）" } else { " (reduced)" };
            if title.len() + mark.len() <= WORDS_BYTES_MAX {
                title.push_str(mark);
            }
        }
        let failure = self.futures.failure.clone();
        let (steps, violations) = (&mut scenario.steps, end.violations().iter());
        steps.extend(violations.map(|it| Step::Expect(Expectation::Invariant(it.invariant, true))));
        match &failure {
            Failure::Invariant(..) => {}
            Failure::Model(model) => steps.push(Step::Expect(Expectation::History(*model, false))),
            Failure::Liveness { goal, is_repaired } => {
                steps.extend(repairs(end).into_iter().filter(|_| *is_repaired).map(Step::Act));
                if let Goal::Answer(client, operation) = goal.clone()
                    && end.is_idle(client)
                {
                    steps.push(Step::Act(ActionKind::Invoke { client, node: None, operation }));
                }
                steps.push(Step::Run(PROGRESS_MS));
            }
        }
        let schedule = schedule(given, end.now_ms() > 0 || failure.is_liveness());
        let futures = Futures { failure, schedule, length: end.step() };
        let mut timeline = Timeline::open(scenario.clone()).ok()?;
        if let Failure::Liveness { goal, .. } = &futures.failure {
            let last = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
            match goal {
                Goal::Property(_) => {}
                Goal::Answer(client, _) => scenario.steps.push(expect_no_answer(&last, *client)?),
                Goal::Convergence => scenario.steps.extend(difference(&last)?.expectations()),
            }
            timeline = Timeline::open(scenario).ok()?;
        }
        // The reduction judged liveness by random continuations, so check that the scenario itself fails.
        Failure::find(&timeline, Some(self.property)).ok()?;
        Some(Run::new(timeline, futures, None, self.options))
    }

    /// The overall verdict, which names the violated property.
    pub fn conclusion(&self) -> stdx::conclusion::Conclusion {
        let text = format!("The run violates {}.", self.property);
        stdx::conclusion::Conclusion::violated("counterexample", text)
    }

    /// The results so far.
    pub fn report(&self) -> Report {
        let phase = match self.runs.iter().find(|run| !run.is_done()) {
            _ if self.given.is_some() => "reducing",
            Some(run) if run.curve.is_done => "searching",
            Some(_) => "sampling",
            None => "done",
        };
        let reduced = self.reduction.as_ref().map_or(u64::MAX, |it| it.best().actions.len() as u64);
        Report {
            property: self.property.to_owned(),
            seed: self.options.seed,
            phase: phase.to_owned(),
            shortest: reduced.min(self.futures.length) as u32,
            runs: self.runs.iter().map(Run::report).collect(),
        }
    }

    /// The steps and messages of the run at index `run` of [`Report::runs`].
    pub fn events(&self, run: usize) -> &Events {
        &self.runs[run].events
    }

    /// For each step of the run at index `run`, the term, ballot or view of the acting node afterwards (0 if
    /// no running node acts). Empty for a long run.
    pub fn epochs(&self, run: usize) -> Vec<u64> {
        let Run { timeline, events, futures, .. } = &self.runs[run];
        if futures.length > curve::DENSE_STEPS_MAX {
            return Vec::new();
        }
        let mut world = timeline.world_at(BranchId(0), 0);
        let epoch = |event: &report::Event| {
            world = timeline.world_from(&world, BranchId(0), world.step() + 1);
            let node = event.lane.filter(|lane| *lane < events.nodes && !event.is_stopped);
            node.map_or(0, |it| world.node_view(crate::model::ids::NodeId(it as u16)).period)
        };
        events.steps.iter().map(epoch).collect()
    }

    /// The scenario of the run at index `run` of [`Report::runs`].
    pub fn scenario(&self, run: usize) -> &Scenario {
        self.runs[run].timeline.scenario()
    }

    /// Looks for the most similar run that avoids the violation and diverges at `step` or earlier from the
    /// run at index `run`. Returns `None` if none is found.
    pub fn escape(&self, run: usize, step: u32) -> Option<Escape> {
        let Run { timeline, futures, cause, .. } = self.runs.get(run)?;
        let lost_at = cause.as_ref().and_then(|it| it.unavoidable_from);
        escape::closest(timeline, futures, lost_at, step, self.options.seed)
    }
}

/// Chooses whether random continuations order their events by simulated time or at random. A Python model
/// that reads the clock or has ordered timers always gets simulated time.
fn schedule(scenario: &Scenario, is_timed: bool) -> Schedule {
    let needs_time =
        scenario.config.design().is_some_and(|it| it.reads_clock || it.has_ordered_timers);
    if is_timed || needs_time { Schedule::ByTime } else { Schedule::Random }
}

/// The scenario from which a reduced run starts. It has no steps, no workload and a reliable network, so
/// nothing happens in it but the steps that are replayed.
fn setup(given: &Scenario) -> Scenario {
    let (steps, about) = Default::default();
    let mut setup = Scenario { steps, about, pace: Pace::ByHand, open_at: 0, ..given.clone() };
    setup.config.make_reliable();
    setup.config.workload = None;
    setup
}
