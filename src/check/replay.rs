//! The conclusion on one run.

use stdx::conclusion::{Conclusion, Findings, NOTHING_CHECKED};
use stdx::wording::counted;

use crate::model::ids::NodeId;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::link::Recorded;
use crate::scenario::run::StepError;
use crate::scenario::transcript::{self, Report};
use crate::scenario::{Expectation, Scenario, Step};
use crate::timeline::{BranchId, Timeline};
use crate::why::shown_violation;
use crate::world::{Refusal, Status, World};

/// The kind of reason for a violation in a run that went as its scenario expects.
pub const REPRODUCED: &str = "reproduced";
/// The kind of reason for a run that a limit of the simulator ended.
pub const RUN_LIMIT: &str = "run-limit";

/// A scenario that has been run.
pub struct Replay<'a> {
    scenario: &'a Scenario,
    report: Report,
    /// The steps of the report's first failures.
    steps: Vec<usize>,
    /// Why the last of those steps is impossible, if it is.
    impossible: Option<StepError>,
}

impl<'a> Replay<'a> {
    /// Runs a scenario, and compares the run with the record of its link.
    pub fn of(scenario: &'a Scenario, recorded: Option<&Recorded>) -> Self {
        let (mut report, steps, impossible) = transcript::report_with_steps(scenario);
        // A run that ended early would take as long again, and differ anyway.
        if let (Some(recorded), None) = (recorded, &impossible)
            && let Ok(timeline) = Timeline::open(scenario.clone())
        {
            report.failures.extend(timeline.divergence(recorded));
        }
        Replay { scenario, report, steps, impossible }
    }

    /// The transcript and its counts.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Each way in which the run differs from what its scenario says, with the index of the step if it has
    /// one.
    pub fn failures(&self) -> impl Iterator<Item = (Option<usize>, Conclusion)> {
        self.report.failures.iter().enumerate().map(|(index, text)| {
            let step = self.steps.get(index).copied();
            let conclusion =
                match self.impossible.as_ref().filter(|_| index + 1 == self.steps.len()) {
                    Some(StepError::TooManyActions | StepError::Refused(Refusal::Bound(..))) => {
                        Conclusion::inconclusive(RUN_LIMIT, text)
                            .with_summary("A limit of the simulator ended the run.")
                    }
                    Some(_) => Conclusion::violated("impossible-step", text)
                        .with_summary("A step of the scenario is impossible."),
                    None if step.is_some() => Conclusion::violated("expectation", text)
                        .with_summary("The run does not meet its expectations."),
                    None => {
                        match text.strip_prefix("violated ").and_then(|rest| rest.split_once(':')) {
                            Some((what, _)) => Conclusion::violated("counterexample", text)
                                .with_summary(format!("The run violates {what}.")),
                            None => Conclusion::violated("replay", text),
                        }
                    }
                };
            (step, conclusion)
        })
    }

    /// The verdict on the expectations, the invariants, the protocol's consistency model, and liveness.
    pub fn conclusion(&self) -> Conclusion {
        let failures: Vec<Conclusion> = self.failures().map(|(_, failure)| failure).collect();
        let whole = Conclusion::of_all(&failures);
        if let Some(first) = failures.iter().find(|it| it.outcome() == whole.outcome()) {
            return whole.with_summary(first.summary());
        }
        let timeline = match Timeline::open(self.scenario.clone()) {
            Ok(timeline) => timeline,
            Err(error) => return Conclusion::inconclusive(RUN_LIMIT, error.to_string()),
        };
        let end = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
        let Report { expectations, actions, .. } = self.report;
        let violation = shown_violation(&timeline)
            .or_else(|| self.expected_anomaly())
            .or_else(|| failing_function(&end));
        if let Some((property, reason)) = violation {
            return match self.expectations().any(describes_failure)
                || timeline.loop_of(BranchId(0)).is_some()
            {
                true => Conclusion::violated(REPRODUCED, reason).with_summary(format!(
                    "The run went as expected, and reproduced a violation of {property}."
                )),
                false => Conclusion::violated("counterexample", reason)
                    .with_summary(format!("The run violates {property}.")),
            };
        }
        let invariants = format!("violated no invariant in {}.", counted(actions, "action"));
        let is_trivial =
            |it: &Expectation| matches!(it, Expectation::AllHold | Expectation::Invariant(..));
        if end.coverage().is_idle() && self.expectations().all(is_trivial) {
            return Conclusion::inconclusive(
                NOTHING_CHECKED,
                "No handler ran, so the invariants were not tested.",
            );
        }
        let text = match expectations {
            0 => format!("The run {invariants}"),
            _ => format!("The run met {}, and {invariants}", counted(expectations, "expectation")),
        };
        Findings::default().evidence(actions + expectations as u64, text).conclude()
    }

    /// The verdict on the scenario as a test, which passes if it reproduces a violation as expected.
    pub fn as_test(&self) -> Conclusion {
        let conclusion = self.conclusion();
        match conclusion.reasons()[0].kind == REPRODUCED {
            true => Findings::default()
                .evidence(1, "The run shows what its scenario expects.")
                .conclude(),
            false => conclusion,
        }
    }

    fn expectations(&self) -> impl DoubleEndedIterator<Item = &Expectation> {
        self.scenario.steps.iter().filter_map(|step| match step {
            Step::Expect(expectation) => Some(expectation),
            _ => None,
        })
    }

    /// A consistency model that the scenario expects to be violated, which the protocol need not promise.
    fn expected_anomaly(&self) -> Option<(String, String)> {
        self.expectations().rev().find_map(|expectation| match expectation {
            Expectation::History(model, false) => {
                let id = model.info().id;
                Some((id.to_owned(), format!("The history is not {id}.")))
            }
            _ => None,
        })
    }
}

/// True for an expectation with which an author can state a violation: by its name, or by the data that shows
/// it.
fn describes_failure(expectation: &Expectation) -> bool {
    match expectation {
        Expectation::Invariant(_, true) | Expectation::History(..) | Expectation::Reply(..) => true,
        Expectation::Fact { fact, .. } => fact.starts_with("value "),
        _ => false,
    }
}

/// The failure of a function that only searches and sweeps call, so that their links reproduce it.
fn failing_function(end: &World) -> Option<(String, String)> {
    let faults = [FaultKind::Crash, FaultKind::DiskLoss, FaultKind::ClockSkew];
    let reason = (0..end.config().nodes).map(NodeId).find_map(|node| {
        let of_lies =
            (end.config().has_lies() && end.is_liar(node) && end.status(node) == Status::Up)
                .then(|| end.lies(node).err())
                .flatten();
        let of_tolerance = || faults.into_iter().find_map(|fault| end.tolerance(fault, node).err());
        of_lies.map(|why| why.to_string()).or_else(of_tolerance)
    });
    Some(("no-failure".to_owned(), reason?))
}
