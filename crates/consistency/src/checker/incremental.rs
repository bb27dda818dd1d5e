//! From a history, a type of object and a model to a verdict, in slices.
//!
//! What is linearizable satisfies the weaker models of orders, and is often quicker to see, so that is tried
//! first for a while. Then comes the check of the model itself, and the explanation of a violation.

use super::model_check::{Check, OUT_OF_STEPS, Purpose, prepare};
use crate::explanation::minimise::{Minimiser, Oracle};
use crate::history::{History, Object};
use crate::model::Model;
use crate::transactions::Finding;
use crate::transactions::level_check::check_by_dependencies;
use crate::verdict::{Limits, Progress, Verdict};

/// A check that can be interrupted, shown and stopped.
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

/// Steps for the attempt to satisfy a model by a stronger one: at least so many, and for each operation.
const STRONGER_STEPS: u64 = 200_000;
const STRONGER_STEPS_EACH: u64 = 50;

enum Stage {
    /// A stronger model.
    Stronger(Box<Attempt>),
    Check(Box<Check>),
    Explain(Box<Minimiser<Judge>>),
    Done(Verdict),
}

/// The attempt to satisfy a stronger model, which is given up after so many more steps.
struct Attempt {
    check: Check,
    model: Model,
    rest: u64,
}

/// Judges a history in one go.
pub fn judge(history: &History, object: Object, model: Model, limits: Limits) -> Verdict {
    let mut judge = Judge::new(history.clone(), object, model, limits);
    loop {
        if let Progress::Done(verdict) = judge.advance(u64::MAX) {
            return verdict;
        }
    }
}

/// Judges a history without looking for the few operations that show a violation, which takes longer.
pub fn decide(history: &History, object: Object, model: Model, limits: Limits) -> Verdict {
    let mut judge = Judge::new(history.clone(), object, model, limits);
    let mut steps = limits.steps;
    let found = judge.decide(&mut steps);
    found.unwrap_or(OUT_OF_STEPS)
}

impl Judge {
    /// Prepares a check.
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

    /// The finding in the dependencies of transactions, where they break the model.
    pub fn finding(&self) -> Option<&Finding> {
        self.finding.as_deref()
    }

    /// Goes on for about `steps` steps.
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
                // A violation that is known is not thrown away for want of a shorter explanation.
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

/// The next thing to do: a model that implies this one, stronger than which none was tried, or this one.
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

/// The model to try after `tried`: one that implies this one by an order that can be shown, and is often
/// quicker to see.
fn stronger(object: Object, model: Model, tried: Option<Model>) -> Option<Model> {
    let is_free = model == Model::Serializable;
    let is_snapshots = model == Model::SnapshotIsolation && object == Object::Bank;
    let is_itself = matches!(model, Model::Linearizable | Model::StrictSerializable);
    // Agreement in the end is seen at once.
    let is_quick = matches!(model, Model::Eventual | Model::StrongEventual);
    match tried {
        None if is_itself || is_quick => None,
        None => {
            let is_implied = Model::Linearizable.implies(model) || is_free || is_snapshots;
            is_implied.then_some(Model::Linearizable)
        }
        // Sessions leave fewer orders to try.
        Some(Model::Linearizable) => (is_free || is_snapshots).then_some(Model::Sequential),
        Some(_) => None,
    }
}

impl Attempt {
    /// Goes on; the verdict on the stronger model, or that it takes too long.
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
