//! Checks a parsed file against models and isolation levels.
//!
//! A file passes only if it could have shown a violation (see `History::lack_of_evidence`), and if it
//! records the session order or real-time order that the model depends on.

use std::cell::RefCell;

use stdx::{Phrase, phrase};

use super::incremental::{decide, judge};
use super::model_check;
use crate::formats::{HistoryFile, Recorded};
use crate::history::evidence::NO_RESULT;
use crate::history::{Command, Object};
use crate::model::{MODELS, Model};
use crate::transactions::{Anomaly, Base, Finding, Isolation, Judged, Reach, Transactions};
use crate::verdict::{Limits, Order, Verdict};

const NO_TRANSACTIONS: &str = "this level speaks of transactions, and the history has none";
const NO_TIME: &str = "the file has no calls, so the real-time order is not known";
const NO_SESSIONS: &str = "the file names no processes, so the sessions are not known";

/// The step limit for checking a model that the user did not request.
const AUXILIARY_STEPS: u64 = 500_000;

/// The step budgets for finding the strongest models that hold, each as (fixed steps, steps per operation).
struct Effort {
    search: (u64, u64),
    /// The budget for isolation levels, in graph edges visited, which are cheaper than search steps.
    graph: (u64, u64),
}

/// A budget that takes about as long as starting the program and reading the file.
const BRIEF: Effort = Effort { search: (45_000, 24), graph: (300_000, 700) };
const THOROUGH: Effort = Effort { search: (10_000_000, 600), graph: (100_000_000, 20_000) };

/// The verdict on one model or isolation level, with the anomalies behind a violation.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Answered {
    /// Whether the model or isolation level holds.
    pub verdict: Verdict,
    /// The transaction anomaly that violates the model, if the dependency graph showed one.
    pub finding: Option<Box<Finding>>,
    /// If `finding` is a read of a never-written value, another anomaly that remains when such reads
    /// are ignored.
    pub further: Option<Box<Finding>>,
}

impl From<Verdict> for Answered {
    fn from(verdict: Verdict) -> Self {
        Answered { verdict, finding: None, further: None }
    }
}

/// The strongest models or isolation levels that a history satisfies.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Strongest {
    /// The names of the models that hold, omitting any that another listed model implies.
    pub holding: Vec<String>,
    /// The names of the models whose check stopped at a limit.
    pub undecided: Vec<String>,
}

impl Strongest {
    /// True if `level` is listed as holding, or is implied by a listed level.
    pub fn covers(&self, level: Isolation) -> bool {
        self.holding.iter().filter_map(|name| Isolation::of(name)).any(|one| one.implies(level))
    }

    /// One English sentence that lists the strongest models that hold and the undecided ones.
    pub fn sentence(&self) -> Phrase {
        let (holding, undecided) = (Phrase::list(&self.holding), Phrase::list(&self.undecided));

        match (self.holding.is_empty(), self.undecided.is_empty()) {
            (true, true) => phrase!("No model was found to hold."),
            (true, false) => phrase!("No model was found to hold; undecided: {0}.", undecided),
            (false, true) => phrase!("The strongest that hold: {0}.", holding),
            (false, false) => {
                phrase!("The strongest that hold: {0}; undecided: {1}.", holding, undecided)
            }
        }
    }
}

/// Checks one file against any number of models, and builds its dependency graph only once.
pub struct Checker<'a> {
    file: &'a HistoryFile,
    transactions: Result<Transactions<'a>, &'static str>,
    limits: Limits,
    /// Whether each model searched so far holds, so that later checks with smaller limits can reuse the
    /// result.
    searched: RefCell<Vec<(Model, bool)>>,
}

/// The order that a file must record for this model to be checked: session order, real time or neither.
fn reach_of(model: Model) -> Reach {
    match model {
        Model::Eventual | Model::StrongEventual => Reach::Time,
        _ => Isolation::of_model(model).map_or(Reach::Session, |level| level.reach),
    }
}

impl HistoryFile {
    /// True if there is nothing to check, because no operation has a result that could be wrong.
    pub(crate) fn is_idle(&self) -> bool {
        self.lack == Some(NO_RESULT)
    }

    /// Turns a pass into "not applicable" if the history could not have shown a violation.
    pub(crate) fn require_evidence(&self, answered: Answered) -> Answered {
        match (&answered.verdict, self.lack) {
            (Verdict::Holds(_), Some(why)) => Verdict::NotApplicable(why).into(),
            _ => answered,
        }
    }

    /// An explanation if the file does not record the given order (session order or real time);
    /// otherwise `None`.
    fn lacks(&self, reach: Reach) -> Option<&'static str> {
        match reach {
            Reach::Time if self.coverage.lacks_time => Some(NO_TIME),
            Reach::Session if self.coverage.lacks_sessions => Some(NO_SESSIONS),
            _ => None,
        }
    }
}

impl<'a> Checker<'a> {
    /// Prepares to check a file. The limits apply to each check separately.
    pub fn new(file: &'a HistoryFile, limits: Limits) -> Self {
        let Recorded { history, object, .. } = &file.recorded;
        let mut commands = history.records.iter().map(|record| &record.command);
        let has_transactions =
            *object == Object::Bank || commands.any(|one| matches!(one, Command::Transaction(_)));
        let transactions =
            if has_transactions { Transactions::new(history) } else { Err(NO_TRANSACTIONS) };
        Checker { file, transactions, limits, searched: RefCell::default() }
    }

    /// The verdicts on all isolation levels, strongest first, with a small step limit. Empty if the
    /// history has no dependency graph.
    pub(crate) fn levels(&self) -> Vec<(Isolation, Answered)> {
        let limits = Some(self.auxiliary_limits());
        let levels = Isolation::all().filter(|_| self.transactions.is_ok());
        levels
            .map(|level| (level, self.file.require_evidence(self.level_within(level, limits))))
            .collect()
    }

    /// The verdict on a consistency model.
    pub fn model(&self, model: Model) -> Answered {
        if self.file.is_idle() {
            return Verdict::NotApplicable(NO_RESULT).into();
        }
        let answered = self.without_search(model);
        self.final_verdict(
            model,
            answered.unwrap_or_else(|| self.remember(model, self.search(model)).into()),
        )
    }

    /// Finalises the verdict on a model. An undecided model still holds if a stronger one does, and is
    /// violated if a weaker one is.
    pub(crate) fn final_verdict(&self, model: Model, answered: Answered) -> Answered {
        let Recorded { history, object, .. } = &self.file.recorded;
        // Infer nothing for a model that does not apply: eventual consistency without final reads, or
        // isolation without transactions.
        let is_beside = model == Model::Eventual
            || model > Model::Serializable && matches!(self.transactions, Err(NO_TRANSACTIONS));
        if answered.verdict.holds().is_some() || is_beside {
            return self.file.require_evidence(answered);
        }
        let limits = self.auxiliary_limits();
        let others = MODELS.iter().map(|info| info.model);
        let mut others =
            others.filter(|other| *other != model && self.file.lacks(reach_of(*other)).is_none());
        let decided = others.find_map(|other| {
            let is_stronger = other.implies(model);
            if !is_stronger && !model.implies(other) {
                return None;
            }
            let check = if is_stronger { decide } else { judge };
            let found = self
                .without_search(other)
                .unwrap_or_else(|| check(history, *object, other, limits).into());
            (found.verdict.holds()? == is_stronger).then_some(found)
        });
        let answered = decided.unwrap_or(answered);
        self.file.require_evidence(Answered {
            verdict: self.remember(model, answered.verdict),
            ..answered
        })
    }

    fn auxiliary_limits(&self) -> Limits {
        Limits { steps: self.limits.steps.min(AUXILIARY_STEPS), ..self.limits }
    }

    fn remember(&self, model: Model, verdict: Verdict) -> Verdict {
        self.searched.borrow_mut().extend(verdict.holds().map(|holds| (model, holds)));
        verdict
    }

    /// A verdict that follows from earlier searches. `relation` says whether a searched model is
    /// (stronger, weaker) than the one in question.
    fn implied_by_earlier(&self, relation: &dyn Fn(Model) -> (bool, bool)) -> Option<bool> {
        self.searched.borrow().iter().find_map(|(model, holds)| {
            let (is_stronger, is_weaker) = relation(*model);
            (if *holds { is_stronger } else { is_weaker }).then_some(*holds)
        })
    }

    /// The verdict on a model, or `None` if it needs the backtracking search.
    pub(crate) fn without_search(&self, model: Model) -> Option<Answered> {
        let level = Isolation::of_model(model);
        if let Some(why) = self.file.lacks(reach_of(model)) {
            return Some(
                level.map_or(Verdict::NotApplicable(why).into(), |level| self.level(level)),
            );
        }
        let snapshots = Isolation { base: Base::SnapshotIsolation, reach: Reach::Session };
        match level {
            Some(level) => self.by_dependencies(level).ok(),
            // Snapshot isolation with session order implies causal consistency, and so all weaker models.
            None if Model::Causal.implies(model) => {
                self.by_dependencies(snapshots).ok().filter(|one| one.finding.is_none())
            }
            None => None,
        }
    }

    fn search(&self, model: Model) -> Verdict {
        let Recorded { history, object, .. } = &self.file.recorded;
        self.by_strongest(model).unwrap_or_else(|| judge(history, *object, model, self.limits))
    }

    /// Tries to prove a model by proving linearizability, which implies it and is often quicker because
    /// keys are checked separately.
    pub(crate) fn by_strongest(&self, model: Model) -> Option<Verdict> {
        let Recorded { history, object, .. } = &self.file.recorded;
        let strongest =
            if *object == Object::Bank { Model::StrictSerializable } else { Model::Linearizable };
        (strongest != model && strongest.implies(model))
            .then(|| decide(history, *object, strongest, self.limits))
            .filter(|verdict| verdict.holds() == Some(true))
    }

    /// The verdict on a level of isolation.
    pub fn level(&self, level: Isolation) -> Answered {
        if self.file.is_idle() {
            return Verdict::NotApplicable(NO_RESULT).into();
        }
        self.file.require_evidence(self.level_within(level, Some(self.limits)))
    }

    fn level_within(&self, level: Isolation, search: Option<Limits>) -> Answered {
        if let Some(why) = self.file.lacks(level.reach) {
            // Session order is part of real-time order, so a pass with real time holds for any sessions.
            if level.reach == Reach::Session && self.file.lacks(Reach::Time).is_none() {
                let timed = self.by_dependencies(Isolation { reach: Reach::Time, ..level });
                if let Some(holds) = timed.ok().filter(|timed| timed.finding.is_none()) {
                    return holds;
                }
            }
            let reach = if level.reach == Reach::Time { Reach::Session } else { Reach::Nothing };
            let weaker = self.level_within(Isolation { reach, ..level }, search);
            let is_broken = weaker.verdict.holds() == Some(false);
            return if is_broken { weaker } else { Verdict::NotApplicable(why).into() };
        }
        self.by_dependencies(level).unwrap_or_else(|why| {
            let found = search.and_then(|limits| self.by_models(level, limits));
            found.unwrap_or(Verdict::NotApplicable(why)).into()
        })
    }

    fn by_dependencies(&self, level: Isolation) -> Result<Answered, &'static str> {
        let transactions = self.transactions.as_ref().map_err(|why| *why)?;
        let finding = match transactions.judge(level) {
            Judged::Holds(records) => {
                return Ok(Verdict::Holds(vec![Order { viewer: None, records }]).into());
            }
            Judged::Unclear(why) => return Err(why),
            Judged::Broken(finding) => finding,
        };
        let mut violation = finding.violation(&self.file.recorded.history);
        let is_garbage = finding.anomaly == Anomaly::GarbageRead;
        let further = if is_garbage { transactions.beside_garbage(level) } else { None };
        if let Some(further) = &further {
            violation.explanation =
                phrase!("{0} Apart from that, {1}", violation.explanation, further.explanation);
        }
        Ok(Answered { verdict: Verdict::Violated(violation), finding: Some(finding), further })
    }

    /// Decides an isolation level that the dependency graph left open, by searching for a stronger
    /// model that holds or a weaker one that is violated.
    fn by_models(&self, level: Isolation, limits: Limits) -> Option<Verdict> {
        use Model::{
            ReadCommitted, Sequential, Serializable, SnapshotIsolation, StrictSerializable,
        };
        let Recorded { history, object, .. } = &self.file.recorded;
        let models =
            [ReadCommitted, Serializable, SnapshotIsolation, Sequential, StrictSerializable];
        let has_transactions = !matches!(self.transactions, Err(NO_TRANSACTIONS));
        models.into_iter().filter(|_| has_transactions).find_map(|model| {
            let other = Isolation::of_model(model).filter(|other| other.reach <= level.reach)?;
            let (is_stronger, is_weaker) = (other.implies(level), level.implies(other));
            let verdict = match is_weaker {
                true => judge(history, *object, model, limits),
                false if is_stronger => decide(history, *object, model, limits),
                false => return None,
            };
            let verdict = self.remember(model, verdict);
            (if verdict.holds()? { is_stronger } else { is_weaker }).then_some(verdict)
        })
    }

    /// The strongest isolation levels that hold, or the strongest models if there are no transactions.
    /// The effort is limited. `None` if the file could not have shown a violation.
    pub fn strongest(&self) -> Option<Strongest> {
        self.strongest_within(&THOROUGH)
    }

    /// Like [`Checker::strongest`], but takes only about as long as reading the file, and so leaves
    /// more undecided.
    pub fn strongest_briefly(&self) -> Option<Strongest> {
        self.strongest_within(&BRIEF)
    }

    fn strongest_within(&self, effort: &Effort) -> Option<Strongest> {
        let steps = |(fixed, each): (u64, u64)| {
            fixed + each * self.file.recorded.history.records.len() as u64
        };
        let mut found = self.file.lack.is_none().then(Strongest::default)?;
        if let Ok(transactions) = &self.transactions {
            let transactions = Ok(transactions.with_allowance(steps(effort.graph)));
            Checker { transactions, searched: self.searched.clone(), ..*self }
                .strongest_levels(&mut found);
        } else {
            self.strongest_models(&mut found, steps(effort.search));
        }
        Some(found)
    }

    fn strongest_levels(&self, found: &mut Strongest) {
        let (mut holding, mut findings) = (Vec::<Isolation>::new(), Vec::<Box<Finding>>::new());
        let mut undecided = Vec::new();
        for level in Isolation::all().filter(|level| self.file.lacks(level.reach).is_none()) {
            let is_known = holding.iter().any(|stronger| stronger.implies(level))
                || findings.iter().any(|finding| finding.rules_out(level));
            if is_known || level.base == Base::RepeatableRead {
                continue;
            }
            let answered = self.level_within(level, None);
            let relation = |model| {
                Isolation::of_model(model)
                    .map_or((false, false), |other| (other.implies(level), level.implies(other)))
            };
            match answered.verdict.holds().or_else(|| self.implied_by_earlier(&relation)) {
                Some(true) => holding.push(level),
                Some(false) => findings.extend(answered.finding),
                None => undecided.push(level),
            }
        }
        // List the session and real-time variants of a level as undecided only if the plain level holds.
        let is_listed = |level: &&Isolation| {
            let plain = Isolation { reach: Reach::Nothing, ..**level };
            **level == plain
                || holding.iter().any(|it| it.implies(plain))
                    && !findings.iter().any(|finding| finding.rules_out(**level))
        };
        found.undecided = undecided.iter().filter(is_listed).map(|level| level.name()).collect();
        found.holding = holding.iter().map(|level| level.name()).collect();
    }

    fn strongest_models(&self, found: &mut Strongest, mut steps: u64) {
        let Recorded { history, object, .. } = &self.file.recorded;
        let is_of_transactions = matches!(object, Object::Bank | Object::Store);
        let (mut holding, mut undecided) = (Vec::<Model>::new(), Vec::new());
        let recall = |model: Model| {
            self.implied_by_earlier(&|other| (other.implies(model), model.implies(other)))
        };
        for info in MODELS.iter().filter(|info| self.file.lacks(reach_of(info.model)).is_none()) {
            let model = info.model;
            if holding.iter().any(|stronger| stronger.implies(model))
                || model >= Model::StrictSerializable && !is_of_transactions
            {
                continue;
            }
            let is_serial = model == Model::Serializable
                && holding.iter().any(|other| other.implies(Model::Sequential));
            let holds = recall(model).or(is_serial.then_some(true)).or_else(|| {
                // Give each model at most a third of the remaining steps, so that a hard one cannot
                // starve the others.
                let mut share = (steps / 3).min(self.limits.steps);
                steps -= share;
                let verdict =
                    model_check::check_auxiliary(history, *object, model, &mut share, self.limits);
                steps += share;
                if matches!(verdict, Verdict::GaveUp(_)) {
                    undecided.push(model);
                }
                self.remember(model, verdict).holds()
            });
            if holds == Some(true) {
                holding.retain(|weaker| !model.implies(*weaker));
                holding.push(model);
            }
        }
        undecided.retain(|model| recall(*model).is_none());
        let names = |models: Vec<Model>| models.iter().map(|it| it.info().id.to_owned()).collect();
        (found.holding, found.undecided) = (names(holding), names(undecided));
    }
}
