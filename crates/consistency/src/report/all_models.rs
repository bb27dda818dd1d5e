//! Checks a history against many models in turn, a bounded number of steps at a time, so that a user
//! interface can show progress.
//!
//! The input is text, which is easy to pass to a worker. The limits apply to each model separately.

use stdx::conclusion::{Conclusion, IGNORED, INTERRUPTED};
use stdx::{Phrase, Say, phrase};

use super::anomaly::{AnomalyView, anomaly};
use super::cycle::CycleView;
use super::overview::{Overview, overview};
use super::picture::{PictureView, picture};
use super::ranking::Ranking;
use super::views::{Facts, LevelView, OrderView, Standing, Told, VerdictView};
use crate::checker::options::{Options, unknown};
use crate::checker::question::Question;
use crate::checker::{Answered, Checker, Judge};
use crate::formats::{Format, HistoryFile, Preview, Recorded, client_name, named};
use crate::history::{label, short};
use crate::model::{MODELS, Model};
use crate::transactions::Isolation;
use crate::verdict::{Limits, Order, Progress, Verdict};

/// The maximum total length of the orders included in a verdict; further orders are only counted.
const INDICES_MAX: usize = 20_000;
/// The maximum number of a violation's operations that are described; the rest are only counted.
const CULPRITS_MAX: usize = 200;
/// The maximum length of an operation's description, in characters.
const TEXT_MAX: usize = 160;

/// The models that would only repeat others in a history without transactions.
const OF_TRANSACTIONS: [&str; 4] =
    ["strict-serializable", "serializable", "snapshot-isolation", "read-committed"];

/// A resumable check of one history against a list of models.
pub struct Judging {
    file: HistoryFile,
    /// The sentences that each pass carries.
    remarks: Vec<Phrase>,
    omissions: Vec<Phrase>,
    limits: Limits,
    models: Vec<Model>,
    /// True if the caller named no models, so that all are checked.
    has_all: bool,
    question: Option<Question>,
    /// True if verdicts are reported under each model's id even though the history has nothing to check.
    is_named: bool,
    verdicts: Vec<Verdict>,
    /// The verdict on each isolation level, by name; empty until `levels` is called.
    levels: Vec<(String, Verdict)>,
    /// The anomalies found, by the name of the model or level that they violate.
    anomalies: Vec<(String, AnomalyView)>,
    judge: Option<Judge>,
}

impl Judging {
    /// Parses a history and prepares its checks. The format and object are detected if not given.
    /// `wanted` lists model ids separated by spaces, or is empty for all. `object` may continue with
    /// one option per line, such as `total-amount 100`.
    ///
    /// Three cases replace the models by a single check: a workload's invariant (id `rule`), the
    /// isolation level of the option `guarantee` (`level`), and a history with no result to check
    /// (`idle`). JSON lines without options count as a run in progress, whose models are each undecided
    /// until it has a result.
    ///
    /// # Errors
    /// An invalid option, or a parse error with its line.
    pub fn open(
        text: &str,
        format: Option<&str>,
        object: Option<&str>,
        wanted: &str,
        limits: Limits,
    ) -> Result<Self, (Option<u32>, Phrase)> {
        let options = Options::parse(format, object).map_err(|error| (None, error))?;
        let mut models = Vec::new();
        for word in wanted.split_whitespace() {
            match Model::of_id(word) {
                Some(model) => models.push(model),
                None => return Err((None, unknown("guarantee", word))),
            }
        }
        let has_all = models.is_empty();
        if has_all {
            models.extend(MODELS.iter().map(|info| info.model));
        }
        let file = options.read(text).map_err(|error| (Some(error.line), error.said()))?;
        let is_run = object.is_none() && file.recorded.format == Format::Jsonl;
        let question = Question::of(&file, &options);
        let remarks = match options.is_for_page {
            _ if is_run => Vec::new(),
            true => file.notes(),
            false => Vec::from_iter(
                Some(Phrase::join(file.remarks(), " ")).filter(|all| !all.is_empty()),
            ),
        };
        // Even with nothing to check, report each model separately if the caller named the models or
        // the run is still in progress.
        let is_named = (is_run || !wanted.is_empty()) && matches!(question, Some(Question::Idle));
        if question.is_some() && !is_named {
            models.truncate(1);
        }
        Ok(Judging {
            omissions: file.omissions(),
            file,
            remarks,
            limits,
            models,
            has_all,
            question,
            is_named,
            verdicts: Vec::new(),
            levels: Vec::new(),
            anomalies: Vec::new(),
            judge: None,
        })
    }

    /// The columns of a text, for the page. `object` is as for [`Judging::open`].
    pub fn preview(text: &str, object: &str, is_readable: bool) -> Option<Preview> {
        let options = Options::parse(None, Some(object)).ok()?;
        Preview::of(text, &options.reading, &options.mapping, is_readable)
    }

    /// The history's format, type and size, and the models to be checked.
    pub fn facts(&self) -> Facts {
        let (format, object) = (self.file.format().0, named(&self.file.recorded).1);
        Facts {
            format,
            object,
            operations: self.file.recorded.history.records.len() as u32,
            clients: self.file.recorded.history.clients() as u32,
            models: self.models.iter().map(|model| self.id(*model)).collect(),
        }
    }

    /// Continues checking for about `steps` search steps, or until the current model has a verdict.
    pub fn advance(&mut self, steps: u64) -> Standing {
        let model = self.models.get(self.verdicts.len()).copied();
        let mut standing = Standing {
            judged: self.verdicts.len() as u32,
            of: self.models.len() as u32,
            model: model.map(|model| self.id(model)),
            done: 0,
            parts: 0,
            tried: 0,
            verdict: None,
        };
        let Some(model) = model else { return standing };
        let (answered, strongest) = match self.question {
            Some(question) => {
                let (answered, strongest) = question.answer(&self.file, self.limits);
                (Some(answered), strongest)
            }
            None if self.judge.is_some() => (None, None),
            None => (Checker::new(&self.file, self.limits).without_search(model), None),
        };
        let (progress, finding) = match answered {
            Some(Answered { verdict, finding, further }) => {
                (Progress::Done(verdict), further.or(finding))
            }
            None => {
                let judge = self.judge.get_or_insert_with(|| {
                    let Recorded { history, object, .. } = &self.file.recorded;
                    Judge::new(history.clone(), *object, model, self.limits)
                });
                (judge.advance(steps), None)
            }
        };
        match progress {
            Progress::Running { done, parts, tried } => {
                (standing.done, standing.parts, standing.tried) = (done, parts, tried);
            }
            Progress::Done(verdict) => {
                self.judge = None;
                let verdict = self.final_verdict(model, verdict);
                standing.judged += 1;
                let anomaly = finding.map(|finding| anomaly(&self.file.recorded, &finding));
                self.anomalies.extend(anomaly.clone().map(|it| (self.id(model).to_owned(), it)));
                let view = self.view_with_remarks(&verdict, strongest.as_ref());
                standing.verdict = Some(VerdictView { anomaly, ..view });
                self.verdicts.push(verdict);
            }
        }
        standing
    }

    /// Checks all isolation levels, strongest first. Empty if the history has no transactions, or if a
    /// single check replaces the models.
    pub fn levels(&mut self) -> Vec<LevelView> {
        if self.question.is_some() {
            return Vec::new();
        }
        let mut views = Vec::new();
        let levels = Checker::new(&self.file, self.limits).levels();
        for (level, Answered { verdict, finding, further }) in levels {
            let anomaly = further.or(finding).map(|found| anomaly(&self.file.recorded, &found));
            self.anomalies.extend(anomaly.clone().map(|it| (level.name(), it)));
            let weaker = Isolation::all().filter(|other| *other != level && level.implies(*other));
            let view = VerdictView {
                anomaly,
                orders: Vec::new(),
                ..self.view_with_remarks(&verdict, None)
            };
            let implies = weaker.map(Isolation::name).collect();
            views.push(LevelView { id: level.name(), implies, verdict: view });
            self.levels.push((level.name(), verdict));
        }
        views
    }

    /// Ranks the verdicts so far: those on the isolation levels if they were checked, and otherwise those on
    /// the models, or on the one level that the options name.
    pub fn ranking(&self) -> Ranking {
        if let Some(Question::Level(level)) = self.question {
            return Ranking::of(&[(&level.name(), self.verdicts.first())], &|_, _| false);
        }
        if !self.levels.is_empty() {
            let levels = Vec::from_iter(self.levels.iter().map(|(name, it)| (&**name, Some(it))));
            let level = |index: usize| Isolation::of(levels[index].0);
            let implies = |one, other| {
                level(one).zip(level(other)).is_some_and(|(one, other)| one.implies(other))
            };
            return Ranking::of(&levels, &implies);
        }
        let has_transactions = match named(&self.file.recorded).1 {
            "store" => !matches!(self.verdict("read-committed"), Some(Verdict::NotApplicable(_))),
            object => object == "bank",
        };
        let mut models = self.models.clone();
        models.retain(|model| has_transactions || !OF_TRANSACTIONS.contains(&model.info().id));
        let ranked = models.clone();
        let stronger =
            |model: &Model| ranked.iter().filter(|other| other.implies(*model)).count() as u64;
        stdx::compact_sort::by_number(&mut models, stronger);
        let ids = models.iter().map(|model| model.info().id);
        let verdicts = Vec::from_iter(ids.map(|id| (id, self.verdict(id))));
        Ranking::of(&verdicts, &|one, other| models[one].implies(models[other]))
    }

    /// The overall conclusion so far. It is a pass only if all checked models and levels hold, directly
    /// or by implication.
    pub fn conclusion(&self) -> Conclusion {
        let level = match self.question {
            Some(Question::Level(level)) => Some(level.name()),
            _ => None,
        };
        let names = self.models.iter().map(|model| level.as_deref().unwrap_or(model.info().id));
        let levels = self.levels.iter().map(|(name, verdict)| (&**name, verdict));
        let all = levels.chain(names.zip(&self.verdicts));
        let mut parts: Vec<_> = all.map(|(name, it)| self.file.bare_conclusion(name, it)).collect();
        // If the strongest model or level holds, it implies the others, so their inconclusive results
        // can be dropped.
        if parts.first().is_some_and(Conclusion::holds) && (self.has_all || !self.levels.is_empty())
        {
            parts.retain(|part| part.holds() || part.is_violated());
        }
        if self.levels.is_empty() && self.verdicts.len() < self.models.len() {
            parts.push(Conclusion::inconclusive(INTERRUPTED, "The check has not ended."));
        }
        Conclusion::of_all(&parts).omitting(IGNORED, self.omissions.clone())
    }

    /// Prepares a verdict for display. Appends the remarks on unchecked input to a pass, and `last` to
    /// any verdict.
    fn view_with_remarks(&self, verdict: &Verdict, last: Option<&Phrase>) -> VerdictView {
        let mut view = self.view(verdict);
        let remarks = self.remarks.iter().filter(|_| verdict.holds() == Some(true));
        for sentence in remarks.chain(last) {
            view.why = match view.why.is_empty() {
                true => sentence.clone(),
                false => phrase!("{0} ({1})", view.why, sentence),
            };
        }
        view
    }

    /// Finalises a model's verdict: rejects a vacuous pass, and tries to infer an undecided verdict
    /// from other models.
    fn final_verdict(&self, model: Model, verdict: Verdict) -> Verdict {
        match verdict.holds() {
            _ if self.question.is_some() => verdict,
            Some(_) => self.file.require_evidence(verdict.into()).verdict,
            None => {
                let checker = Checker::new(&self.file, self.limits);
                // Linearizability implies eventual consistency, so try it, unless that check has
                // already failed.
                let may_follow = model == Model::Eventual
                    && checker.without_search(model).is_none()
                    && self.verdict("linearizable").is_none_or(|it| it.holds() == Some(true));
                let implied = may_follow.then(|| checker.by_strongest(model)).flatten();
                checker.final_verdict(model, implied.unwrap_or(verdict).into()).verdict
            }
        }
    }

    /// A timeline of the history, marked with the order or the culprits from the verdict on the model
    /// `word`.
    pub fn picture(&self, word: &str) -> PictureView {
        let model = Model::of_id(word).unwrap_or(Model::Linearizable);
        picture(&self.file.recorded, model, self.verdict(word))
    }

    /// The dependency cycle that violates a model or level; empty if there is none.
    pub fn cycle(&self, word: &str) -> CycleView {
        let line = |line| phrase!("line {0}", line);
        self.anomaly(word).map(|it| it.cycle(&self.file.recorded, &line)).unwrap_or_default()
    }

    /// The whole history, with the operations that violate a model or level.
    pub fn overview(&self, word: &str) -> Overview {
        let cycle = self.anomaly(word).filter(|it| it.more == 0).map_or(&[][..], |it| &it.circle);
        let culprits = match self.verdict(word) {
            // Mark only the transactions on the cycle, not readers that merely revealed the order of
            // two writes.
            _ if cycle.len() > 1 => cycle.iter().map(|one| one.place).collect(),
            Some(Verdict::Violated(violation)) => violation.culprits.clone(),
            _ => Vec::new(),
        };
        overview(&self.file.recorded, &culprits)
    }

    fn anomaly(&self, word: &str) -> Option<&AnomalyView> {
        self.anomalies.iter().find(|(name, _)| name == word).map(|(_, anomaly)| anomaly)
    }

    fn verdict(&self, word: &str) -> Option<&Verdict> {
        if let Some((_, verdict)) = self.levels.iter().find(|(name, _)| name == word) {
            return Some(verdict);
        }
        let model = Model::of_id(word).unwrap_or(Model::Linearizable);
        let place = self.models.iter().position(|other| *other == model || self.id(*other) == word);
        self.verdicts.get(place?)
    }

    fn id(&self, model: Model) -> &'static str {
        self.question.filter(|_| !self.is_named).map_or(model.info().id, Question::id)
    }

    fn view(&self, verdict: &Verdict) -> VerdictView {
        match verdict {
            Verdict::Holds(orders) => {
                let (orders, more_orders) = self.orders(orders);
                VerdictView { state: "holds", orders, more_orders, ..VerdictView::default() }
            }
            Verdict::Violated(violation) => {
                let longest = Some(&violation.longest).filter(|order| !order.records.is_empty());
                let (orders, more_orders) = self.orders(longest.map_or(&[], std::slice::from_ref));
                let culprits = &violation.culprits;
                let described =
                    culprits.iter().take(CULPRITS_MAX).map(|place| self.describe(*place));
                let mut records = (0..).zip(&self.file.recorded.history.records);
                VerdictView {
                    state: "violated",
                    why: violation.explanation.clone(),
                    culprits: described.collect(),
                    more: culprits.len().saturating_sub(CULPRITS_MAX),
                    at: records
                        .find(|(_, record)| record.returned == Some(violation.at))
                        .map(|(place, _)| place)
                        .or_else(|| culprits.last().copied()),
                    orders,
                    more_orders,
                    tried: violation.tried,
                    anomaly: None,
                }
            }
            Verdict::GaveUp(why) => unknown_because("gave-up", why),
            Verdict::NotApplicable(why) => unknown_because("not-applicable", why),
        }
    }

    fn describe(&self, place: u32) -> Told {
        let record = &self.file.recorded.history.records[place as usize];
        Told {
            place,
            client: client_name(&self.file.recorded, record.client),
            text: short(&label(record), TEXT_MAX),
            line: self.file.recorded.lines.get(place as usize).copied().unwrap_or_default(),
        }
    }

    /// Converts as many orders as fit the size limit, and returns the number omitted.
    fn orders(&self, orders: &[Order]) -> (Vec<OrderView>, usize) {
        let (mut described, mut places) = (Vec::new(), 0);
        for order in orders {
            places += order.records.len();
            if places > INDICES_MAX {
                break;
            }
            described.push(OrderView {
                client: order.viewer.map(|(client, _)| client_name(&self.file.recorded, client)),
                session: order.viewer.map_or(0, |(_, session)| session),
                places: order.records.clone(),
            });
        }
        let more = orders.len() - described.len();
        (described, more)
    }
}

fn unknown_because(state: &'static str, why: &str) -> VerdictView {
    VerdictView { state, why: why.into(), ..VerdictView::default() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::IMPLICATIONS;

    const STALE: &str = r#"{"history":1,"object":"kv"}
{"client":"A","call":0,"return":1,"do":"write","key":"x","value":"1"}
{"client":"A","call":2,"return":3,"do":"write","key":"x","value":"2"}
{"client":"B","call":4,"return":5,"do":"read","key":"x","found":"1"}
"#;

    fn judged(text: &str, wanted: &str, limits: Limits, steps: u64) -> Vec<(String, VerdictView)> {
        let mut judging = Judging::open(text, None, None, wanted, limits).unwrap();
        let mut found = Vec::new();
        loop {
            let standing = judging.advance(steps);
            if let (Some(model), Some(verdict)) = (standing.model, standing.verdict) {
                found.push((model.to_owned(), verdict));
            }
            if standing.judged == standing.of {
                return found;
            }
        }
    }

    #[test]
    fn a_stale_read_is_told_with_its_place_and_order() {
        for steps in [1, 3, 1_000_000] {
            let found = judged(STALE, "linearizable sequential", Limits::default(), steps);
            let [(_, broken), (_, holds)] = &found[..] else { panic!("{found:?}") };
            assert_eq!((broken.state, broken.at), ("violated", Some(2)));
            assert_eq!(broken.culprits.last().map(|described| described.line), Some(4));
            assert!(broken.why.as_str().starts_with("client B read x=1 after"), "{}", broken.why);
            assert_eq!(holds.state, "holds");
            assert_eq!(holds.orders[0].places, [0, 2, 1]);
        }
    }

    #[test]
    fn all_models_have_a_verdict_that_agrees_with_the_map() {
        let found = judged(STALE, "", Limits::default(), 100);
        assert_eq!(found.len(), MODELS.len());
        let state = |id| found.iter().find(|(model, _)| model == id).unwrap().1.state;
        for (from, to) in IMPLICATIONS {
            assert!(state(from.info().id) != "holds" || state(to.info().id) != "violated");
        }
    }

    #[test]
    fn what_a_limit_stops_is_said_to_be_given_up() {
        let limits = Limits { steps: 1, ..Limits::default() };
        // A value that is written twice rules out the fast path, so the check needs search steps.
        let twice = STALE.replace("\"value\":\"2\"", "\"value\":\"1\"");
        let found = judged(&twice, "linearizable", limits, 100);
        assert_eq!(found[0].1.state, "gave-up");
        assert!(found[0].1.why.as_str().contains("steps"));
    }

    #[test]
    fn a_picture_has_the_points_of_its_verdict() {
        let mut judging =
            Judging::open(STALE, None, None, "linearizable sequential", Limits::default()).unwrap();
        assert!(judging.picture("linearizable").bars.iter().all(|bar| bar.number.is_none()));
        while judging.advance(1000).judged < 2 {}
        let broken = judging.picture("linearizable");
        assert_eq!(broken.lanes, ["A", "B"]);
        assert!(broken.bars[2].culprit && broken.bars[2].label == "read x → 1");
        let holds = judging.picture("sequential");
        let numbers: Vec<_> = holds.bars.iter().filter_map(|bar| bar.number).collect();
        assert_eq!(numbers, [1, 3, 2]);
        // This sequential order contradicts real time, so no linearization points are drawn.
        assert!(holds.bars.iter().all(|bar| bar.point.is_none() && !bar.culprit));
    }

    #[test]
    fn errors_name_the_line() {
        let text = STALE.replace("\"call\":4", "\"call\":\"soon\"");
        let error = Judging::open(&text, None, None, "", Limits::default()).err().unwrap();
        assert_eq!(error.0, Some(4));
        assert!(error.1.as_str().starts_with("line 4: "), "{}", error.1);
        let error = Judging::open(STALE, None, None, "strong", Limits::default()).err().unwrap();
        assert_eq!(error, (None, "there is no guarantee “strong”".into()));
    }
}
