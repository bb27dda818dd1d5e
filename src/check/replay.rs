//! The conclusion on one run.

use std::cell::OnceCell;

use stdx::conclusion::{Conclusion, Findings, NOTHING_CHECKED};
use stdx::wording::counted;

use crate::model::ids::NodeId;
use crate::protocol::tolerance::FaultKind;
use crate::scenario::link::Recorded;
use crate::scenario::run::StepError;
use crate::scenario::transcript::{self, Cause, Report};
use crate::scenario::{Expectation, Scenario, Step};
use crate::timeline::{BranchId, OpenError, Timeline};
use crate::why::ShownViolation;
use crate::world::{Coverage, Refusal, Status, World};

/// The kind of reason for a violation in a run that went as its scenario expects.
pub const REPRODUCED: &str = "reproduced";
/// The kind of reason for a run that a limit of the simulator ended.
pub const RUN_LIMIT: &str = "run-limit";

/// A scenario that has been run.
pub struct Replay<'a> {
    scenario: &'a Scenario,
    report: Report,
    /// The cause of each of the report's failures.
    causes: Vec<Cause>,
    timeline: OnceCell<Result<Timeline, OpenError>>,
}

impl<'a> Replay<'a> {
    /// Runs a scenario, and compares the run with the record of its link.
    pub fn of(scenario: &'a Scenario, recorded: Option<&Recorded>) -> Self {
        let (report, causes) = transcript::report_with_causes(scenario);
        let mut replay = Replay { scenario, report, causes, timeline: OnceCell::new() };
        // A run that ended early would take as long again, and differ anyway.
        if let Some(recorded) = recorded
            && !replay.causes.iter().any(|cause| matches!(cause, Cause::Impossible(..)))
            && let Ok((timeline, divergence)) = Timeline::open_recorded(scenario.clone(), recorded)
        {
            replay.causes.extend(divergence.is_some().then_some(Cause::Replay));
            replay.report.failures.extend(divergence);
            replay.timeline = OnceCell::from(Ok(timeline));
        }
        replay
    }

    /// The transcript and its counts.
    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Each way in which the run differs from what its scenario says, with the index of the step if it has
    /// one.
    pub fn failures(&self) -> impl Iterator<Item = (Option<usize>, Conclusion)> {
        self.report.failures.iter().zip(&self.causes).map(|(text, cause)| {
            let violated =
                |kind, summary: &str| Conclusion::violated(kind, text).with_summary(summary);
            match cause {
                Cause::Impossible(
                    step,
                    StepError::TooManyActions | StepError::Refused(Refusal::Bound(..)),
                ) => {
                    let limit = Conclusion::inconclusive(RUN_LIMIT, text);
                    (Some(*step), limit.with_summary("A limit of the simulator ended the run."))
                }
                Cause::Impossible(step, _) => (
                    Some(*step),
                    violated("impossible-step", "A step of the scenario is impossible."),
                ),
                Cause::Unmet(step) => (
                    Some(*step),
                    violated("expectation", "The run does not meet its expectations."),
                ),
                Cause::Violated(id) => {
                    (None, violated("counterexample", &format!("The run violates {id}.")))
                }
                Cause::Replay => (None, violated("replay", text)),
            }
        })
    }

    /// The verdict on the expectations, the invariants, the protocol's consistency model, and liveness.
    pub fn conclusion(&self) -> Conclusion {
        let failures: Vec<Conclusion> = self.failures().map(|(_, failure)| failure).collect();
        let whole = Conclusion::of_all(&failures);
        if let Some(first) = failures.iter().find(|it| it.outcome() == whole.outcome()) {
            return whole.with_summary(first.summary());
        }
        let timeline = match self.timeline.get_or_init(|| Timeline::open(self.scenario.clone())) {
            Ok(timeline) => timeline,
            Err(error) => return Conclusion::inconclusive(RUN_LIMIT, error.to_string()),
        };
        let end = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
        let Report { expectations, actions, .. } = self.report;
        let violation = ShownViolation::of(timeline)
            .or_else(|| self.expected_anomaly())
            .or_else(|| failing_function(&end));
        if let Some(ShownViolation { property, reason, is_expected }) = violation {
            return match is_expected {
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
            return Conclusion::inconclusive(NOTHING_CHECKED, Coverage::IDLE);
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
    fn expected_anomaly(&self) -> Option<ShownViolation> {
        self.expectations().rev().find_map(|expectation| match expectation {
            Expectation::History(model, false) => {
                let id = model.info().id;
                let reason = format!("The history is not {id}.");
                Some(ShownViolation { property: id.to_owned(), reason, is_expected: true })
            }
            _ => None,
        })
    }
}

/// The failure of a function that only searches and sweeps call, so that their links reproduce it.
fn failing_function(end: &World) -> Option<ShownViolation> {
    let faults = [FaultKind::Crash, FaultKind::DiskLoss, FaultKind::ClockSkew];
    let reason = (0..end.config().nodes).map(NodeId).find_map(|node| {
        let of_lies =
            (end.config().has_lies() && end.is_liar(node) && end.status(node) == Status::Up)
                .then(|| end.lies(node).err())
                .flatten();
        let of_tolerance = || faults.into_iter().find_map(|fault| end.tolerance(fault, node).err());
        of_lies.map(|why| why.to_string()).or_else(of_tolerance)
    });
    Some(ShownViolation { property: "no-failure".to_owned(), reason: reason?, is_expected: false })
}
