//! The verdicts on a file, as the command line and the page give them.
//!
//! The checkers say whether a history satisfies a model. A file earns "holds" only if it also has the
//! evidence: what `History::lack_of_evidence` asks for, and the order of sessions or of real time where the
//! model speaks of it.

use std::cell::RefCell;

use stdx::{Phrase, phrase, worded};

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

/// The most steps for a model that nobody asked about.
const AUXILIARY_STEPS: u64 = 500_000;

/// The steps for all models that nobody asked about: a fixed number, and a number for each operation.
struct Effort {
    search: (u64, u64),
    /// For levels of isolation, whose steps along dependencies are shorter.
    graph: (u64, u64),
}

/// About the time of starting the command and reading the file.
const BRIEF: Effort = Effort { search: (45_000, 24), graph: (300_000, 700) };
const THOROUGH: Effort = Effort { search: (10_000_000, 600), graph: (100_000_000, 20_000) };

/// The verdict on one question.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Answered {
    /// The verdict.
    pub verdict: Verdict,
    /// The finding in the dependencies of transactions, where they break the model.
    pub finding: Option<Box<Finding>>,
    /// Where that is a garbage read, what breaks the model apart from such reads.
    pub further: Option<Box<Finding>>,
}

impl From<Verdict> for Answered {
    fn from(verdict: Verdict) -> Self {
        Answered { verdict, finding: None, further: None }
    }
}

/// The upper end of what a history satisfies.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Strongest {
    /// The names of the models that hold, without those that they imply.
    pub holding: Vec<String>,
    /// The names of the models whose check stopped at a limit.
    pub undecided: Vec<String>,
}

impl Strongest {
    /// True if a level of isolation is among those that hold, or implied by one.
    pub fn covers(&self, level: Isolation) -> bool {
        self.holding.iter().filter_map(|name| Isolation::of(name)).any(|one| one.implies(level))
    }

    /// It in a sentence.
    pub fn sentence(&self) -> String {
        let (holding, undecided) = (Phrase::list(&self.holding), Phrase::list(&self.undecided));
        let sentence = match (self.holding.is_empty(), self.undecided.is_empty()) {
            (true, true) => phrase!("No model was found to hold."),
            (true, false) => phrase!("No model was found to hold; undecided: {0}.", undecided),
            (false, true) => phrase!("The strongest that hold: {0}.", holding),
            (false, false) => {
                phrase!("The strongest that hold: {0}; undecided: {1}.", holding, undecided)
            }
        };
        sentence.english()
    }
}

/// Answers questions about one file; the dependencies of its transactions are read once for all.
pub struct Checker<'a> {
    file: &'a HistoryFile,
    transactions: Result<Transactions<'a>, &'static str>,
    limits: Limits,
    /// The verdicts of searches so far, which shorter searches must not call undecided.
    searched: RefCell<Vec<(Model, bool)>>,
}

/// The order that a model needs to know.
fn reach_of(model: Model) -> Reach {
    match model {
        Model::Eventual | Model::StrongEventual => Reach::Time,
        _ => Isolation::of_model(model).map_or(Reach::Session, |level| level.reach),
    }
}

impl HistoryFile {
    /// True if there is nothing to judge, because no operation has a result that could be wrong.
    pub(crate) fn is_idle(&self) -> bool {
        self.lack == Some(NO_RESULT)
    }

    /// A checker's verdict, unless it is a pass without evidence.
    pub(crate) fn require_evidence(&self, answered: Answered) -> Answered {
        match (&answered.verdict, self.lack) {
            (Verdict::Holds(_), Some(why)) => Verdict::NotApplicable(why).into(),
            _ => answered,
        }
    }

    /// Why the file cannot show that an order is kept, if it cannot.
    fn lacks(&self, reach: Reach) -> Option<&'static str> {
        match reach {
            Reach::Time if self.coverage.lacks_time => Some(NO_TIME),
            Reach::Session if self.coverage.lacks_sessions => Some(NO_SESSIONS),
            _ => None,
        }
    }
}

impl<'a> Checker<'a> {
    /// Prepares the checks; each of them has the whole of the limits.
    pub fn new(file: &'a HistoryFile, limits: Limits) -> Self {
        let Recorded { history, object, .. } = &file.recorded;
        let mut commands = history.records.iter().map(|record| &record.command);
        let has_transactions =
            *object == Object::Bank || commands.any(|one| matches!(one, Command::Transaction(_)));
        let transactions =
            if has_transactions { Transactions::new(history) } else { Err(NO_TRANSACTIONS) };
        Checker { file, transactions, limits, searched: RefCell::default() }
    }

    /// The verdicts on all levels of isolation, each before those that it implies; none if the history has no
    /// dependencies of transactions. Searches get few steps.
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

    /// The last word on a model after its own check. If that left it undecided, a stronger model may hold,
    /// or a weaker one be violated.
    pub(crate) fn final_verdict(&self, model: Model, answered: Answered) -> Answered {
        let Recorded { history, object, .. } = &self.file.recorded;
        // A history without final reads, or without transactions, lacks what these speak of.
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

    /// What the searches so far say of something, given which models imply it and which it implies.
    fn implied_by_earlier(&self, relation: &dyn Fn(Model) -> (bool, bool)) -> Option<bool> {
        self.searched.borrow().iter().find_map(|(model, holds)| {
            let (is_stronger, is_weaker) = relation(*model);
            (if *holds { is_stronger } else { is_weaker }).then_some(*holds)
        })
    }

    /// The verdict on a model, unless it takes a search.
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
            // A session sees its own transactions at their snapshots, and all others at their commits.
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

    /// Where the strongest model holds, it holds for those that it implies, with the same order; that is
    /// found sooner, since it may be sought for each key alone.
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
            // Whatever the sessions were, they follow real time.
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
                worded!("{0} Apart from that, {1}", violation.explanation, further.explanation);
        }
        Ok(Answered { verdict: Verdict::Violated(violation), finding: Some(finding), further })
    }

    /// Dependencies may not show what a search for an order of all transactions does: that a stronger model
    /// holds, or that a weaker one does not.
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

    /// The strongest levels of isolation that hold, or of other histories the strongest models. Searches get
    /// few steps. `None` if the file has no evidence for any.
    pub fn strongest(&self) -> Option<Strongest> {
        self.strongest_within(&THOROUGH)
    }

    /// Like [`Checker::strongest`], in about the time that reading the file took. More stays undecided.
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
        // An undecided level stands for its variants with sessions and real time.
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
                // One hard model must leave steps for the others.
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
