//! Finds the violation that a complete run exhibits, and decides whether the run's scenario expects it.

use consistency::{Model, Verdict};
use stdx::conclusion::Conclusion;
use stdx::{Phrase, Say, phrase};

use super::failure::{Failure, Goal, STALL_MS, end_of};
use crate::explore::{ANSWERED, CONVERGED, UNREPAIRED};
use crate::history::{OperationRecord, judge_run};
use crate::model::ids::NodeId;
use crate::model::operation::Operation;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::Expectation;
use crate::timeline::Timeline;
use crate::world::repair::repairs;
use crate::world::{Schedule, Status, World};

pub struct ShownViolation {
    pub property: Phrase,
    pub reason: Phrase,
    /// True if the scenario itself declares this violation, for example with an `expect` line.
    pub is_expected: bool,
}

impl ShownViolation {
    /// The first violation of a run, if it has one. The run must have met all of its `expect` lines.
    pub fn of(timeline: &Timeline) -> Option<Self> {
        let end = end_of(timeline);
        Self::of_guarantee(timeline, &end)
            .or_else(|| expected_anomaly(timeline))
            .or_else(|| failing_function(&end))
    }

    pub fn conclusion(&self) -> Conclusion {
        Conclusion::violated("counterexample", &self.reason)
            .with_summary(phrase!("The run violates {0}.", self.property))
    }

    fn of_guarantee(timeline: &Timeline, end: &World) -> Option<Self> {
        let failure = Failure::first(timeline, end)?;
        let liveness = |name| phrase!("liveness ({0})", name);
        let (property, is_expected) = match &failure {
            Failure::Model(model) => return Self::of_model(timeline, end, *model),
            Failure::Liveness { goal: goal @ Goal::Property(function), .. } => {
                return Self::of_function(timeline, end, goal, &function.name);
            }
            // Diverging replicas are reported only if the scenario ends by expecting them, so this is
            // expected.
            Failure::Liveness { goal: Goal::Convergence, .. } => (liveness(CONVERGED), true),
            Failure::Liveness { goal: Goal::Answer(..), is_repaired } => {
                // Every request is unanswered at first, so only an `expect reply A open` at the last step
                // counts.
                let is_expected = expected_replies(timeline, end)
                    .any(|(step, record)| step == end.step() && record.completion.is_none());
                (liveness(if *is_repaired { ANSWERED } else { UNREPAIRED }), is_expected)
            }
            Failure::Invariant(place, _) => {
                let expected = Expectation::Invariant(*place, true);
                (failure.id(end).into(), timeline.expected().any(|(_, it)| *it == expected))
            }
        };
        Some(ShownViolation { property, reason: failure.reason(end)?, is_expected })
    }

    fn of_model(timeline: &Timeline, end: &World, model: Model) -> Option<Self> {
        if model == Model::Eventual && !have_writes_spread(end) {
            return None;
        }
        let Ok(Verdict::Violated(violation)) = judge_run(end, model) else { return None };
        let is_named = timeline.expected().any(
            |(_, it)| matches!(it, Expectation::History(named, false) if model.implies(*named)),
        );
        // `violation.at` is a position in the history, which has two positions for each step.
        let has_wrong_reply = expected_replies(timeline, end)
            .filter_map(|(step, it)| it.completion.as_ref().filter(|it| it.return_step <= step))
            .any(|reply| reply.return_step == violation.at / 2);
        Some(ShownViolation {
            property: name_of(model),
            reason: violation.explanation,
            is_expected: is_named || has_wrong_reply,
        })
    }

    fn of_function(timeline: &Timeline, end: &World, goal: &Goal, name: &str) -> Option<Self> {
        let property = format!("eventually_{name}");
        let final_loop = timeline.loop_of(timeline.cursor().branch);
        let reason = match final_loop {
            Some(_) if !goal.is_lasting() && goal.is_met(end, end.step()) => return None,
            Some((start, last)) if start == last && is_met_later(goal, end) => return None,
            Some(_) => phrase!(
                "{0} is false in the final loop; only a search checks that a loop is fair.",
                property
            ),
            None => phrase!("{0} stayed false after the faults ended.", property),
        };
        Some(ShownViolation {
            property: property.into(),
            reason,
            is_expected: final_loop.is_some(),
        })
    }
}

fn name_of(model: Model) -> Phrase {
    phrase!("consistency ({0})", model.info().id)
}

/// For each `expect reply` line of the scenario, its step and the client operation that it refers to.
fn expected_replies<'a>(
    timeline: &'a Timeline,
    end: &'a World,
) -> impl Iterator<Item = (u64, &'a OperationRecord)> {
    timeline.expected().filter_map(|(step, expectation)| {
        let Expectation::Reply(client, _) = expectation else { return None };
        let mut records = end.history().records().iter();
        Some((step, records.rfind(|it| it.client == *client && it.call_step <= step)?))
    })
}

/// True if all faults are repaired and the last write had time to spread before the last request. Only then
/// does a stale read violate eventual consistency.
fn have_writes_spread(end: &World) -> bool {
    let records = end.history().records();
    let last_ms = records.last().map_or(0, |it| it.call_ms);
    let write = records.iter().rfind(|it| !matches!(it.operation, Operation::Get { .. }));
    repairs(end).is_empty() && write.is_none_or(|it| it.call_ms + STALL_MS <= last_ms)
}

/// True if the goal is met when the run continues from `end` with its pending messages and timers.
fn is_met_later(goal: &Goal, end: &World) -> bool {
    const ACTIONS_MAX: u64 = 1_000;
    let mut world = end.clone();
    while !goal.is_met(&world, end.step())
        && world.step() < end.step() + ACTIONS_MAX
        && world.next_action(Schedule::ByTime).is_some_and(|next| world.apply(&next).is_ok())
    {}
    goal.is_met(&world, end.step())
}

/// The violation of a consistency model that the scenario expects to be violated, even if the protocol does
/// not guarantee that model.
fn expected_anomaly(timeline: &Timeline) -> Option<ShownViolation> {
    let anomalies = timeline.expected().filter_map(|(step, expectation)| match expectation {
        Expectation::History(model, false) => Some((step, *model)),
        _ => None,
    });
    let (step, model) = anomalies.last()?;
    let reason =
        Failure::Model(model).reason(&timeline.world_at(timeline.cursor().branch, step))?;
    Some(ShownViolation { property: name_of(model), reason, is_expected: true })
}

/// Reports an error in a model's functions for forged messages or for tolerated faults. A plain run does not
/// call them, but the link from a search or a sweep must reproduce their error.
fn failing_function(end: &World) -> Option<ShownViolation> {
    let faults = [FaultKind::Crash, FaultKind::DiskLoss, FaultKind::ClockSkew];
    let reason = (0..end.config().nodes).map(NodeId).find_map(|node| {
        let of_lies =
            (end.config().has_lies() && end.is_liar(node) && end.status(node) == Status::Up)
                .then(|| end.lies(node).err())
                .flatten();
        let of_tolerance = || faults.into_iter().find_map(|fault| end.tolerance(fault, node).err());
        of_lies.map(|why| why.said()).or_else(of_tolerance)
    });
    Some(ShownViolation { property: "no-failure".into(), reason: reason?, is_expected: false })
}
