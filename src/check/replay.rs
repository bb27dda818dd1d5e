//! Runs one scenario and computes the verdict on that run.

use std::cell::OnceCell;

use stdx::Say;
use stdx::conclusion::{Conclusion, Findings, LIMIT, NOTHING_CHECKED};
use stdx::wording::counted;

use crate::scenario::link::Recorded;
use crate::scenario::run::StepError;
use crate::scenario::transcript::{self, Cause, Report};
use crate::scenario::{Expectation, Scenario};
use crate::timeline::{OpenError, Timeline};
use crate::why::ShownViolation;
use crate::world::{Coverage, Refusal};

/// The kind of reason for a violation in a run that went as its scenario expects.
pub const REPRODUCED: &str = "reproduced";
/// The kind of reason for a run that a limit of the simulator ended.
const RUN_LIMIT: &str = "run-limit";

/// A scenario that has been run.
pub struct Replay<'a> {
    scenario: &'a Scenario,
    report: Report,
    /// The cause of each of the report's failures.
    causes: Vec<Cause>,
    coverage: Coverage,
    timeline: OnceCell<Result<Timeline, OpenError>>,
}

impl<'a> Replay<'a> {
    /// Runs a scenario, and compares the run with the record of its link.
    pub fn of(scenario: &'a Scenario, recorded: Option<&Recorded>) -> Self {
        let (report, causes, coverage) = transcript::report_with_causes(scenario);
        let mut replay = Replay { scenario, report, causes, coverage, timeline: OnceCell::new() };
        // Skip the comparison if a step was impossible: replaying would take as long again, and the result
        // would differ from the record anyway.
        if let Some(recorded) = recorded
            && !replay.causes.iter().any(|cause| matches!(cause, Cause::Impossible(..)))
            && let Ok((timeline, divergence)) = Timeline::open_recorded(scenario.clone(), recorded)
        {
            replay.causes.extend(divergence.is_some().then_some(Cause::Replay));
            replay.report.failures.extend(divergence.map(|it| it.to_string()));
            replay.timeline = OnceCell::from(Ok(timeline));
        }
        replay
    }

    pub(super) fn scenario(&self) -> &Scenario {
        self.scenario
    }

    /// True if the run has failed, and only by violating invariants.
    pub(super) fn has_only_violations(&self) -> bool {
        !self.causes.is_empty() && self.causes.iter().all(|it| matches!(it, Cause::Violated(_)))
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
                    StepError::TooManyActions
                    | StepError::NeverSettles
                    | StepError::Refused(Refusal::Bound(..)),
                ) => {
                    let limit = Conclusion::inconclusive(RUN_LIMIT, text);
                    (Some(*step), limit.with_summary("A limit of the simulator ended the run."))
                }
                Cause::Undecided(step) => {
                    let limit = Conclusion::inconclusive(RUN_LIMIT, text);
                    (Some(*step), limit.with_summary("A limit left an expectation undecided."))
                }
                // The step may need a message that the simulator has lost.
                Cause::Impossible(step, _) if self.coverage.cutoffs.has_limit() => {
                    let limit = Conclusion::inconclusive(RUN_LIMIT, text);
                    (
                        Some(*step),
                        limit.with_summary("A step is impossible after a limit of the simulator."),
                    )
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
        let (conclusion, limits) = (self.ignoring_limits(), self.coverage.reached_limits());
        if !conclusion.holds() {
            return conclusion.omitting(LIMIT, limits);
        }
        let mut findings = Findings::default();
        for limit in limits {
            findings.gap(LIMIT, limit);
        }
        findings.include(&conclusion).conclude()
    }

    fn ignoring_limits(&self) -> Conclusion {
        let failures: Vec<Conclusion> = self.failures().map(|(_, failure)| failure).collect();
        let whole = Conclusion::of_all(&failures);
        if let Some(first) = failures.iter().find(|it| it.outcome() == whole.outcome()) {
            return whole.with_summary(first.summary());
        }
        let timeline = match self.timeline.get_or_init(|| Timeline::open(self.scenario.clone())) {
            Ok(timeline) => timeline,
            Err(error) => return Conclusion::inconclusive(RUN_LIMIT, error.said()),
        };
        let Report { expectations, actions, .. } = self.report;
        if let Some(violation) = ShownViolation::of(timeline) {
            let ShownViolation { property, reason, is_expected } = &violation;
            return match is_expected {
                true => Conclusion::violated(REPRODUCED, reason).with_summary(format!(
                    "The run went as expected, and reproduced a violation of {property}."
                )),
                false => violation.conclusion(),
            };
        }
        let invariants = format!("violated no invariant in {}.", counted(actions, "action"));
        let is_trivial =
            |it: &Expectation| matches!(it, Expectation::AllHold | Expectation::Invariant(..));
        if self.coverage.is_idle() && timeline.expected().all(|(_, it)| is_trivial(it)) {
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
                .conclude()
                .omitting(LIMIT, self.coverage.reached_limits()),
            false => conclusion,
        }
    }
}
