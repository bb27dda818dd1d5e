//! The analysis of one run, and its report.

use super::cause::{Cause, TurningPoint};
use super::curve::{Curve, DENSE_STEPS_MAX};
use super::distance::{Distances, SEARCH_MODEL};
use super::events::events;
use super::futures::Futures;
use super::inputs::Origin;
use super::report::{Events, Jump, MissingRule, RunReport, Share};
use super::rules::{self, Remedy};
use super::script::kind_at;
use super::{Options, jumps};
use crate::model::action::ActionKind;
use crate::sentence::Transition;
use crate::timeline::{BranchId, Timeline};
use crate::world::bounds::ACTION_WORK_MAX;
use stdx::meter::Meter;
use stdx::{Phrase, compact_sort, phrase};

/// The work limit for sampling a run is this many units times the requested continuations per step. A long
/// run gets less, because its continuations are long and its reduced version is more informative.
const FUTURE_WORK: u64 = 400_000;
const LONG_RUN_FUTURE_WORK: u64 = 250_000;
/// The maximum number of rises in the chance of failure that a report names.
const JUMPS_MAX: usize = 4;
/// A violation counts as rare if at most this percentage of random continuations fail, over more than two
/// thirds of the run.
const RARE_PERCENT: u32 = 1;
/// A step needs at least this many sampled continuations to count as evidence that the violation is rare.
const RARE_FUTURES_MIN: u32 = 16;

pub(super) struct Run {
    pub timeline: Timeline,
    pub futures: Futures,
    pub events: Events,
    pub curve: Curve,
    pub distances: Option<Distances>,
    pub remedy: Option<Remedy>,
    /// The cause of the violation; `None` while the search for the step that made it unavoidable goes on.
    pub cause: Option<Cause>,
    turning_point: Option<TurningPoint>,
    /// The steps without which the run would not fail.
    pub needed: Vec<u32>,
    cause_work: u64,
    missing_rules: Vec<MissingRule>,
    reason: Phrase,
    is_reduced: bool,
}

impl Run {
    /// Starts the analysis of a run. For the original run, `roots` lists the steps that the reduction kept.
    /// For the reduced run, it is `None`.
    pub fn new(
        mut timeline: Timeline,
        futures: Futures,
        roots: Option<&[u32]>,
        options: Options,
    ) -> Self {
        let length = futures.length;
        let mut causes = roots.map_or_else(|| Vec::from_iter(1..=length as u32), <[u32]>::to_vec);
        // A liveness violation has no step of its own, and shows only in the time after the last step.
        let mut last = timeline.length(BranchId(0));
        if !futures.failure.is_liveness() {
            causes.push(length as u32);
            last = length;
        }
        timeline.seek(BranchId(0), last);
        let reason = futures.failure.reason(timeline.world()).unwrap_or_default();
        let each = if length <= DENSE_STEPS_MAX { FUTURE_WORK } else { LONG_RUN_FUTURE_WORK };
        let work_max = each * u64::from(options.futures.max(100));
        let curve = Curve::new(&timeline, &futures, &causes, options, work_max);
        let events = events(&timeline, length, causes.clone());
        let (remedy, missing_rules) = rules::examine(&timeline, &futures, &events);
        let turning_point =
            remedy.is_none().then(|| TurningPoint::new(&timeline, &futures, options.seed));
        let mut run = Run {
            timeline,
            futures,
            events,
            curve,
            distances: None,
            remedy,
            missing_rules,
            reason,
            is_reduced: roots.is_none(),
            cause: None,
            turning_point,
            needed: causes,
            cause_work: 0,
        };
        if let Some(remedy) = &run.remedy {
            run.set_cause(Cause::of_rule(&run, remedy.step));
        }
        run
    }

    pub fn work(&self) -> u64 {
        self.cause_work + self.curve.work + self.distances.as_ref().map_or(0, |it| it.work)
    }

    pub fn is_done(&self) -> bool {
        self.curve.is_done && self.distances.as_ref().is_none_or(|it| it.is_done)
    }

    /// Does one piece of the analysis. The cause comes first, then the sampling and the distances.
    pub fn advance(&mut self) {
        if let Some(mut point) = self.turning_point.take() {
            let goes_on = point.advance(&self.timeline, &self.futures);
            if !goes_on {
                self.set_cause(Cause::of_turn(self, &mut point));
            }
            self.cause_work = point.work();
            self.turning_point = goes_on.then_some(point);
            return;
        }
        if let Some(distances) = &mut self.distances
            && !distances.is_done
            && (self.curve.is_done || distances.work < 3 * self.curve.work)
        {
            return distances.advance(&self.timeline, &self.futures);
        }
        let round = self.curve.round;
        self.curve.advance(&self.timeline, &self.futures);
        let Futures { failure, length, .. } = &self.futures;
        if (self.curve.is_done || self.curve.round > round)
            && self.distances.is_none()
            && *length <= DENSE_STEPS_MAX
            && !failure.is_liveness()
            && self.is_rare(&self.curve.shares())
        {
            self.distances = Some(Distances::new(*length));
        }
    }

    fn is_rare(&self, curve: &[Share]) -> bool {
        let is_low =
            |share: &Share| share.futures >= RARE_FUTURES_MIN && share.percent() <= RARE_PERCENT;
        let low = curve
            .windows(2)
            .filter(|pair| is_low(&pair[0]))
            .map(|pair| pair[1].step - pair[0].step);
        3 * u64::from(low.sum::<u32>()) > 2 * self.futures.length
    }

    /// The largest rises in the chance of failure, the most important first.
    fn jumps(&self, curve: &[Share]) -> Vec<Jump> {
        let Futures { failure, length, .. } = &self.futures;
        let mut rises = jumps::jumps(curve, self.curve.suspect);
        let symptom = if failure.is_liveness() { 0 } else { *length as u32 };
        // Random continuations seldom fire timers, which exaggerates the rise at a timer that only starts a
        // race.
        let steps = Vec::from_iter(rises.iter().map(|rise| rise.after.step));
        let starts_race = |step: u32| {
            matches!(kind_at(&self.timeline, step.into()), ActionKind::Fire { .. })
                && steps.contains(&(step + 1))
        };
        let is_inflated =
            |step| self.curve.inputs.origin(step) == Origin::User || starts_race(step);
        jumps::rank(&mut rises, symptom, &is_inflated);
        let jump = |jumps::Rise { before, after }| Jump {
            step: after.step,
            before: before.percent(),
            after: after.percent(),
            text: self.events.steps[after.step as usize - 1].text.clone(),
        };
        rises.into_iter().take(JUMPS_MAX).map(jump).collect()
    }

    /// The headline of the explanation: the missing rule or the step to blame, followed by the violation.
    fn summary(&self) -> Phrase {
        let Futures { failure, length, .. } = &self.futures;
        let property = failure.id(self.timeline.world());
        let violation = |step: Option<u32>| match failure.is_liveness() {
            true => phrase!("There is no progress after step {0}.", length),
            false if step.map(u64::from) == Some(*length) => {
                phrase!("This violates “{0}”.", property)
            }
            false => phrase!("“{0}” is violated at step {1}.", property, length),
        };
        if let Some(Remedy { rule, step, .. }) = &self.remedy {
            return match *step {
                Some(step) => phrase!(
                    "Without the rule “{0}”, at step {1}, {2}. {3}",
                    rule,
                    step,
                    // The sentence is rebuilt here, because `events` has full sentences only for the last
                    // steps.
                    sentence_of(&self.timeline, BranchId(0), step.into()).unwrap_or_default(),
                    violation(Some(step))
                ),
                None => phrase!("The rule “{0}” is missing. {1}", rule, violation(None)),
            };
        }
        let headline = self.cause.as_ref().and_then(|it| it.headline(self, violation(it.step)));
        headline.unwrap_or_else(|| violation(None))
    }

    /// True if a step injects a fault. A repair does not, and neither does a loss that a crash or a
    /// partition entails.
    pub fn is_fault(&self, step: u64) -> bool {
        use ActionKind::{Heal, HealAll, Restart, Resume, SyncDisk};
        let kind = kind_at(&self.timeline, step);
        let is_repair =
            matches!(kind, Restart(_) | Resume(_) | SyncDisk(_) | Heal { .. } | HealAll)
                || matches!(kind, ActionKind::RecoverSite(_));
        !is_repair && self.curve.inputs.origin(step as u32) == Origin::Fault
    }

    /// Stores the cause and marks its steps for the diagram. Adds a note if the last step violates other
    /// invariants too.
    fn set_cause(&mut self, mut cause: Cause) {
        for step in cause.race.into_iter().flatten().chain(cause.step).chain(cause.occasion) {
            let kind = kind_at(&self.timeline, step.into());
            let event = &mut self.events.steps[step as usize - 1];
            event.is_cause = true;
            if *kind == ActionKind::Wait {
                event.label.clone_from(&event.text);
            }
        }
        let (world, Futures { failure, length, .. }) = (self.timeline.world(), &self.futures);
        let others: Vec<Phrase> = (world.violations().iter().filter(|it| it.step == *length))
            .map(|it| world.descriptor().invariants[usize::from(it.invariant)].id)
            .filter(|id| *id != failure.id(world) && !failure.is_liveness())
            .map(|id| phrase!("“{0}”", id))
            .collect();
        if !others.is_empty() {
            let others = Phrase::list(&others);
            cause.notes.push(phrase!("Step {0} also violates {1}.", length, others));
        }
        self.cause = Some(cause);
    }

    pub fn report(&self) -> RunReport {
        let (curve, length) = (self.curve.shares(), self.futures.length as u32);
        let mut jumps = self.jumps(&curve);
        let blamed = self.cause.as_ref().and_then(|cause| cause.step);
        let suspect = blamed.or(self.missing_rules.first().map(|rule| rule.step)).unwrap_or(length);
        let turning_step = jumps.first().map(|jump| jump.step);
        let repeats_after =
            Some(self.curve.repeats_after).filter(|it| *it < self.curve.inputs.last);
        compact_sort::by_number(&mut jumps, |jump| jump.step.into());
        let counts = || curve.iter().map(|share| share.futures);
        let sample = match (counts().min().unwrap_or(0), counts().max().unwrap_or(0)) {
            (fewest, most) if fewest < most => {
                phrase!("{0} to {1|random future|random futures} a step", fewest, most)
            }
            (_, most) if self.futures.length <= DENSE_STEPS_MAX => {
                phrase!("{0|random future|random futures} a step", most)
            }
            (_, most) => phrase!(
                "{0|random future|random futures} at each of {1|step|steps}",
                most,
                curve.len()
            ),
        };
        let is_rare = self.is_rare(&curve);
        let lost = curve.iter().rev().take_while(|share| share.failed == share.futures).last();
        RunReport {
            is_reduced: self.is_reduced,
            length,
            reason: self.reason.clone(),
            summary: self.summary(),
            sample,
            fault_model: self
                .futures
                .fault_model(repeats_after, self.timeline.world().config().is_design()),
            turning_step,
            remedy: self.remedy.clone(),
            cause: self.cause.clone(),
            jumps,
            suspect,
            no_escape_from: lost.map(|share| share.step).filter(|step| *step < length),
            is_rare,
            distances: self
                .distances
                .iter()
                .filter(|_| is_rare)
                .flat_map(|it| it.known.iter().rev().copied())
                .collect(),
            search_model: SEARCH_MODEL.into(),
            missing_rules: self.missing_rules.clone(),
            curve,
        }
    }
}

/// The sentence that describes a step, without its full stop; `None` if the branch has no such step.
pub(super) fn sentence_of(timeline: &Timeline, branch: BranchId, step: u64) -> Option<Phrase> {
    let action = &timeline.action(branch, step.checked_sub(1)?)?.kind;
    let before = &timeline.world_at(branch, step - 1);
    let after = &timeline.world_from(before, branch, step);
    let _meter = Meter::start(ACTION_WORK_MAX);
    Some(Transition { before, action, after }.worded().sentence().body)
}
