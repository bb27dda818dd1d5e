//! Derives the overall conclusion of a search. The command line, the web page, the grader and `api` all use
//! this module for it.

use stdx::conclusion::{Conclusion, Findings, INTERRUPTED, LIMIT};
use stdx::{Phrase, phrase};

use super::exploration::Exploration;
use super::report::SearchReport;
use crate::explore::search::{Finding, Progress};
use crate::model::caveat::Caveat;

/// The reason code of a conclusion about whether a run reaches the goal of a search.
const GOAL: &str = "goal";
const FULL_SCOPE: &str = "No run within the budget violates a property.";

/// The facts about a search from which its conclusion follows.
pub struct SearchFacts {
    progress: Progress,
    states: u64,
    finding: Option<Finding>,
    report: Option<SearchReport>,
    caveats: Vec<Caveat>,
    /// The kind and text of the reason why the caller ended the search early.
    cut: Option<(&'static str, Phrase)>,
}

impl SearchFacts {
    /// Collects the facts about a search that has visited `states` distinct states. `report` is `None` for
    /// the search of a specification model.
    pub fn new(
        progress: Progress,
        states: u64,
        finding: Option<Finding>,
        report: Option<SearchReport>,
        caveats: Vec<Caveat>,
    ) -> Self {
        SearchFacts { progress, states, finding, report, caveats, cut: None }
    }

    /// The present facts of an exploration.
    pub fn of(search: &dyn Exploration) -> Self {
        use Progress::{DepthReached, Exhausted, Found, Running, StatesReached};
        let view = search.view();
        let mut ends = [Found, Exhausted, StatesReached, DepthReached].into_iter();
        let progress = ends.find(|end| end.word() == view.progress).unwrap_or(Running);
        let finding = (progress == Found).then(|| match view.property {
            Some(property) => {
                Finding::Violation { property, why: view.why.unwrap_or_default(), goal: None }
            }
            None => Finding::Goal,
        });
        SearchFacts::new(progress, view.distinct, finding, search.report(), search.caveats())
    }

    /// Records the limit or interruption with which the caller ended the search early, as a reason code and a
    /// message.
    #[must_use]
    pub fn cut_short(self, cut: Option<(&'static str, Phrase)>) -> Self {
        SearchFacts { cut, ..self }
    }

    /// Drops the caveats of these kinds, for a search that is one part of a check.
    pub(crate) fn without(mut self, kinds: &[&str]) -> Self {
        self.caveats.retain(|caveat| !kinds.contains(&caveat.kind));
        self
    }

    /// Whether no run violates a property or, in a search for a goal, reaches the goal.
    pub fn conclusion(&self) -> Conclusion {
        match &self.finding {
            Some(Finding::Violation { property, why, .. }) => {
                let violated = self
                    .report
                    .iter()
                    .flat_map(|it| &it.properties)
                    .rfind(|it| it.verdict == "violated");
                let name =
                    violated.filter(|it| it.kind == "liveness").map_or(property, |it| &it.name);
                return Conclusion::violated("counterexample", why)
                    .with_summary(phrase!("A run violates {0}.", name));
            }
            Some(Finding::Goal) => {
                return Conclusion::violated(
                    GOAL,
                    "A run reaches the state that was searched for.",
                );
            }
            None => {}
        }
        let mut findings = self.incompleteness();
        for caveat in self.report.iter().flat_map(|report| report.unreached(&self.caveats)) {
            findings.violation(caveat.kind, &caveat.text);
        }
        Caveat::record_all(&self.caveats, &mut findings);
        findings.evidence(self.states, self.with_completeness(self.scope())).conclude()
    }

    /// The conclusion for a task that requires the goal to be reachable: it passes if some run reaches the
    /// goal.
    pub(crate) fn reachability(&self) -> Conclusion {
        match self.progress {
            Progress::Found => Findings::default()
                .evidence(1, "A run reaches the state that was searched for.")
                .conclude(),
            Progress::Exhausted => Conclusion::violated(GOAL, "no run reaches it"),
            _ => self.incompleteness().conclude(),
        }
    }

    /// Completes the summary of a passing verdict: appends “No bound cut off a run” if that is true.
    /// Otherwise the caveats name the bounds.
    pub(crate) fn with_completeness(&self, summary: &str) -> Phrase {
        let has_all_runs = self.report.as_ref().is_some_and(|report| {
            !report.is_sampled && report.properties.iter().all(|it| it.verdict != "undecided")
        });
        match has_all_runs && !self.caveats.iter().any(Caveat::is_omission) {
            true => phrase!("{0} No bound cut off a run.", summary),
            false => summary.into(),
        }
    }

    fn incompleteness(&self) -> Findings {
        let mut findings = Findings::default();
        match (&self.cut, self.progress) {
            (Some((kind, text)), _) => findings.gap(kind, text),
            (None, Progress::Exhausted) => &mut findings,
            (None, Progress::Running) => findings.gap(INTERRUPTED, "The search has not ended."),
            (None, _) => findings.gap(LIMIT, "The search reached a limit."),
        };
        findings
    }

    /// The statement that a passing verdict supports, if it differs from the usual `FULL_SCOPE`.
    pub(crate) fn narrower_scope(&self) -> Option<&'static str> {
        Some(self.scope()).filter(|scope| *scope != FULL_SCOPE)
    }

    /// The claim that a complete search supports.
    fn scope(&self) -> &'static str {
        let Some(report) = &self.report else {
            return "No state of the specification violates a property.";
        };
        let has_caveat = |kind| self.caveats.iter().any(|it| it.kind == kind);
        if report.is_sampled {
            "Nothing was found within the budget, with a sample of the random choices."
        } else if report.properties.is_empty() {
            "No run within the budget reaches the state that was searched for."
        } else if report
            .properties
            .iter()
            .any(|it| it.kind == "liveness" && it.verdict == "undecided")
        {
            "Nothing was found within the budget, with liveness checked on only one schedule from each state."
        } else if report.properties.len() == 1 && has_caveat("no-invariant") {
            "No handler fails within the budget, and no other property is declared."
        } else if has_caveat("no-requests") {
            "No run within the budget violates a property, but none has a client request."
        } else {
            FULL_SCOPE
        }
    }
}
