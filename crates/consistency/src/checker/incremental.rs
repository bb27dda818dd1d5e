//! Checks a history against a model, either at once or a bounded number of steps at a time.
//!
//! Linearizability implies the weaker models and is often quicker to decide, so it is tried briefly
//! first. Then the model itself is checked, and a violation is minimised.

use super::model_check::{Check, OUT_OF_STEPS, Purpose, prepare};
use crate::explanation::minimise::{Minimiser, Oracle};
use crate::history::{History, Object};
use crate::model::Model;
use crate::transactions::Finding;
use crate::transactions::level_check::check_by_dependencies;
use crate::verdict::{Limits, Progress, Verdict};

/// A resumable check of one history against one model.
pub struct Judge {
    history: History,
    object: Object,
    model: Model,
    limits: Limits,
    purpose: Purpose,
    used: u64,
    stage: Stage,
    finding: Option<Box<Finding>>,
}

/// The base step limit for first trying a stronger model, which would imply the requested one.
const STRONGER_STEPS: u64 = 200_000;
/// In a long history, the attempt at a stronger model gets this many steps per operation.
const STRONGER_STEPS_EACH: u64 = 50;

enum Stage {
    /// Trying a stronger model first, because it implies the requested one and may be quicker to prove.
    Stronger(Box<Attempt>),
    Check(Box<Check>),
    Explain(Box<Minimiser<Judge>>),
    Done(Verdict),
}

/// A check of a stronger model than the requested one, abandoned after `rest` more steps.
struct Attempt {
    check: Check,
    model: Model,
    rest: u64,
}

/// Checks a history against a model, and explains a violation by a small set of operations.
pub fn judge(history: &History, object: Object, model: Model, limits: Limits) -> Verdict {
    let mut judge = Judge::new(history.clone(), object, model, limits);
    loop {
        if let Progress::Done(verdict) = judge.advance(u64::MAX) {
            return verdict;
        }
    }
}

/// Like [`judge`], but faster, because it does not minimise a violation.
pub fn decide(history: &History, object: Object, model: Model, limits: Limits) -> Verdict {
    let mut judge = Judge::new(history.clone(), object, model, limits);
    let mut steps = limits.steps;
    let found = judge.decide(&mut steps);
    found.unwrap_or(OUT_OF_STEPS)
}

impl Judge {
    /// Prepares a check; [`Judge::advance`] runs it.
    pub fn new(history: History, object: Object, model: Model, limits: Limits) -> Self {
        Judge::with_purpose(history, object, model, limits, Purpose::Shown)
    }

    fn with_purpose(
        history: History,
        object: Object,
        model: Model,
        limits: Limits,
        purpose: Purpose,
    ) -> Self {
        let known = match object {
            Object::Bank => check_by_dependencies(&history, model),
            _ => None,
        };
        let (known, finding) = known.unzip();
        let stage = match known {
            Some(verdict) => Stage::Done(verdict),
            None => begin(&history, object, model, None, limits, purpose),
        };
        Judge {
            history,
            object,
            model,
            limits,
            purpose,
            used: 0,
            stage,
            finding: finding.flatten(),
        }
    }

    /// The transaction anomaly that violates the model, if the dependency graph showed one.
    pub fn finding(&self) -> Option<&Finding> {
        self.finding.as_deref()
    }

    /// Continues the check for about `steps` search steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let mut left = steps.min(self.limits.steps.saturating_sub(self.used));
        let given = left;
        let next = match &mut self.stage {
            Stage::Done(verdict) => return Progress::Done(verdict.clone()),
            Stage::Stronger(attempt) => {
                attempt.advance(&mut left, self.limits).map(|found| match found {
                    verdict @ Verdict::Holds(_) => Stage::Done(verdict),
                    _ => {
                        let tried = Some(attempt.model);
                        begin(
                            &self.history,
                            self.object,
                            self.model,
                            tried,
                            self.limits,
                            self.purpose,
                        )
                    }
                })
            }
            Stage::Check(check) => match check.advance(self.model, &mut left, self.limits) {
                None => None,
                Some(Verdict::Violated(violation)) => {
                    let Judge { object, model, limits, .. } = *self;
                    Some(match check.immediate_explanation(&self.history, model, &violation) {
                        Some(explained) => Stage::Done(Verdict::Violated(explained)),
                        None => Stage::Explain(Box::new(Minimiser::new(
                            &self.history,
                            object,
                            model,
                            limits,
                            violation,
                            check.failed_records(),
                            std::mem::take(&mut check.compiled.ops),
                        ))),
                    })
                }
                Some(verdict) => Some(Stage::Done(verdict)),
            },
            Stage::Explain(minimiser) => minimiser
                .advance(&self.history, &mut left)
                .map(|found| Stage::Done(Verdict::Violated(found))),
        };
        self.used += given - left;
        if let Some(next) = next {
            self.stage = next;
        } else if self.used >= self.limits.steps {
            self.stage = Stage::Done(match &mut self.stage {
                // If the steps run out during minimisation, report the violation as reduced so far.
                Stage::Explain(minimiser) => Verdict::Violated(minimiser.finish(&self.history)),
                _ => OUT_OF_STEPS,
            });
        }
        self.progress()
    }

    fn progress(&self) -> Progress {
        match &self.stage {
            Stage::Done(verdict) => Progress::Done(verdict.clone()),
            Stage::Check(check) => check.progress(),
            Stage::Stronger(attempt) => attempt.check.progress(),
            Stage::Explain(minimiser) => {
                Progress::Running { done: 1, parts: 1, tried: minimiser.trials() }
            }
        }
    }
}

impl Oracle for Judge {
    fn start(history: History, object: Object, model: Model, limits: Limits) -> Self {
        Judge::with_purpose(history, object, model, limits, Purpose::Verdict)
    }

    fn decide(&mut self, steps: &mut u64) -> Option<Verdict> {
        while let Stage::Stronger(attempt) = &mut self.stage {
            self.stage = match attempt.advance(steps, self.limits)? {
                verdict @ Verdict::Holds(_) => Stage::Done(verdict),
                _ => {
                    let tried = Some(attempt.model);
                    begin(&self.history, self.object, self.model, tried, self.limits, self.purpose)
                }
            };
        }
        match &mut self.stage {
            Stage::Check(check) => check.advance(self.model, steps, self.limits),
            Stage::Done(verdict) => Some(verdict.clone()),
            Stage::Explain(_) | Stage::Stronger(_) => None,
        }
    }
}

/// Starts the next stage: an attempt at a stronger model if one is left after `tried`, or else the
/// check of `model` itself.
fn begin(
    history: &History,
    object: Object,
    model: Model,
    tried: Option<Model>,
    limits: Limits,
    purpose: Purpose,
) -> Stage {
    let stronger = stronger(object, model, tried);
    let prepared = stronger
        .and_then(|model| Some((prepare(history, object, model, Purpose::Verdict).ok()?, model)));
    if let Some((check, model)) = prepared {
        let all = history.records.len() as u64;
        let rest = STRONGER_STEPS.max(all * STRONGER_STEPS_EACH).min(limits.steps / 4);
        return Stage::Stronger(Box::new(Attempt { check, model, rest }));
    }
    match prepare(history, object, model, purpose) {
        Ok(check) => Stage::Check(Box::new(check)),
        Err(verdict) => Stage::Done(verdict),
    }
}

/// The next stronger model to try after `tried`. It implies `model`, and is often quicker to prove.
fn stronger(object: Object, model: Model, tried: Option<Model>) -> Option<Model> {
    let is_free = model == Model::Serializable;
    let is_snapshots = model == Model::SnapshotIsolation && object == Object::Bank;
    let is_itself = matches!(model, Model::Linearizable | Model::StrictSerializable);
    // The eventual models are cheap to check directly, so trying a stronger model gains nothing.
    let is_quick = matches!(model, Model::Eventual | Model::StrongEventual);
    match tried {
        None if is_itself || is_quick => None,
        None => {
            let is_implied = Model::Linearizable.implies(model) || is_free || is_snapshots;
            is_implied.then_some(Model::Linearizable)
        }
        // Sequential consistency adds session order, which leaves fewer orders to search than
        // serializability.
        Some(Model::Linearizable) => (is_free || is_snapshots).then_some(Model::Sequential),
        Some(_) => None,
    }
}

impl Attempt {
    /// Continues checking the stronger model. Gives up when the attempt's own limit is reached; `None`
    /// if `steps` run out first.
    fn advance(&mut self, steps: &mut u64, limits: Limits) -> Option<Verdict> {
        let mut given = self.rest.min(*steps);
        let before = given;
        let found = self.check.advance(self.model, &mut given, limits);
        let spent = before - given;
        *steps -= spent;
        self.rest -= spent;
        match found {
            None if self.rest == 0 => Some(Verdict::GaveUp("a stronger model took too long")),
            found => found,
        }
    }
}
