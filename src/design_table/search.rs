//! Searches the cells of a table of designs one after another, a limited number of states per call.

use stdx::conclusion::{Conclusion, LIMIT, Outcome};
use stdx::{Phrase, Say, phrase};

use super::cell::Cell;
use super::declaration::{Table, TableError};
use crate::explore::{
    self, Counterexample, Exploration, ExplorationView, FoundRun, Progress, SearchFacts,
};
use crate::model::action::{Action, ActionKind};
use crate::model::budget::{Budget, BudgetedEvent};
use crate::model::caveat::UNTESTED_RULES;
use crate::scenario::{Language, Scenario};
use crate::timeline::{BranchId, Timeline};

/// The result of a cell's search.
#[derive(Clone)]
pub struct Verdict {
    /// The outcome of the search. It is "violated" only if `run` has a counterexample.
    pub conclusion: Conclusion,
    pub states: u64,
    /// The id of the violated property.
    pub property: Option<String>,
    /// If the cell holds, but that guarantees less than usual, a sentence on what it does guarantee.
    pub(super) narrower_scope: Option<&'static str>,
    pub(super) run: Option<FailingRun>,
    /// Set if the cell's switched-off rules never made a difference in its search. The first conclusion
    /// counts that as a gap in the evidence, and the second ignores it.
    untested_rules: Option<[Conclusion; 2]>,
}

/// The shortest run to a cell's violation.
#[derive(Clone)]
pub(super) struct FailingRun {
    /// The whole run, including the steps before the search. It opens where the search began.
    scenario: Scenario,
    pub steps: u64,
    /// The events of the whole run, and those of them that the search added.
    pub events: Budget,
    pub searched_events: Budget,
}

impl FailingRun {
    fn of(start: &Scenario, found: &FoundRun) -> Result<Self, Phrase> {
        let Counterexample { mut scenario, .. } = explore::counterexample_of(start, found)?;
        scenario.open_at += opened(start)?.length(BranchId(0));
        let timeline = opened(&scenario)?;
        let steps = timeline.length(BranchId(0));
        let events = events_in(&timeline.actions(BranchId(0), steps));
        Ok(FailingRun { scenario, steps, events, searched_events: events_in(&found.actions) })
    }
}

fn events_in(actions: &[Action]) -> Budget {
    let kinds = actions.iter().filter_map(|action| match &action.kind {
        ActionKind::Drop(_) => Some(BudgetedEvent::Drop),
        ActionKind::Duplicate(_) => Some(BudgetedEvent::Duplicate),
        kind => explore::budgeted_event_of(kind),
    });
    kinds.fold(Budget::default(), |all, kind| all.with(kind, all.of(kind).saturating_add(1)))
}

pub struct TableSearch {
    pub(super) table: Table,
    /// The cells row by row, each with its verdict once its search has ended.
    pub(super) cells: Vec<(Cell, Option<Verdict>)>,
    /// The search of the first cell without a verdict.
    pub(super) running: Option<Box<dyn Exploration>>,
}

impl TableSearch {
    /// Prepares the searches of all cells. A cell whose search exceeds `states_max` states is left undecided.
    pub fn new(table: Table, states_max: u64) -> Result<Self, TableError> {
        let cells = table.cells(states_max)?.into_iter().map(|cell| (cell, None)).collect();
        Ok(TableSearch { table, cells, running: None })
    }

    /// After the table was edited, reuses the verdicts and the running search of `former` for unchanged
    /// cells.
    pub fn take_over(&mut self, mut former: TableSearch) {
        let is_same = |one: &Cell, other: &Cell| {
            one.request == other.request && one.scenario == other.scenario
        };
        for (cell, verdict) in &mut self.cells {
            let same = former.cells.iter().find(|(other, _)| is_same(cell, other));
            *verdict = same.and_then(|(_, verdict)| verdict.clone());
        }
        if let Some((new, old)) = self.present().zip(former.present())
            && is_same(&self.cells[new].0, &former.cells[old].0)
        {
            self.running = former.running.take();
        }
        self.judge_untested_rules();
    }

    /// The index of the cell that is being searched; `None` if all have a verdict.
    pub fn present(&self) -> Option<usize> {
        self.cells.iter().position(|(_, verdict)| verdict.is_none())
    }

    /// Continues the current cell's search for about `states` states. Returns true if that search has not
    /// ended.
    pub fn advance(&mut self, states: u64) -> bool {
        let Some(index) = self.present() else { return false };
        let (cell, verdict) = &mut self.cells[index];
        let search =
            self.running.take().map_or_else(|| explore::open(&cell.scenario, &cell.request), Ok);
        match search {
            Ok(mut search) => match search.advance(states) {
                Progress::Running => self.running = Some(search),
                _ => *verdict = Some(Verdict::of(&*search, None)),
            },
            Err(why) => {
                let why = phrase!("The scenario's steps are impossible here: {0}", why);
                *verdict = Some(Verdict::undecided(Conclusion::inconclusive("impossible", why), 0));
            }
        }
        if self.running.is_none() {
            self.judge_untested_rules();
        }
        self.running.is_some()
    }

    /// Updates the cells whose switched-off rules made no difference, as is normal in a column without
    /// faults. Such a cell holds once another cell with the same rules is violated or exercises them, and is
    /// undecided until then.
    fn judge_untested_rules(&mut self) {
        for index in 0..self.cells.len() {
            if self.verdict(index).is_none_or(|it| it.untested_rules.is_none()) {
                continue;
            }
            let own = &self.cells[index].0.scenario;
            let is_tested = self.cells.iter().any(|(Cell { scenario, .. }, verdict)| {
                let tests = |it: &Verdict| {
                    it.run.is_some() || it.untested_rules.is_none() && it.conclusion.holds()
                };
                scenario.protocol == own.protocol
                    && scenario.config.definition == own.config.definition
                    && scenario.config.rules == own.config.rules
                    && scenario.config.rules_off_at == own.config.rules_off_at
                    && verdict.as_ref().is_some_and(tests)
            });
            if let Some(Verdict { conclusion, untested_rules: Some(both), .. }) =
                &mut self.cells[index].1
            {
                *conclusion = both[usize::from(is_tested)].clone();
            }
        }
    }

    /// The progress of the current cell's search; `None` if no search is running.
    pub fn running(&self) -> Option<ExplorationView> {
        self.running.as_ref().map(|search| search.view())
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub fn expected(&self, index: usize) -> Option<Outcome> {
        self.cells[index].0.expected
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub fn budget(&self, index: usize) -> Budget {
        self.cells[index].0.budget
    }

    /// Stops the current cell's search early. `reason` is a code for the cause and its description.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn cut_short(&mut self, reason: (&'static str, Phrase)) {
        if let Some((index, search)) = self.present().zip(self.running.take()) {
            self.cells[index].1 = Some(Verdict::of(&*search, Some(reason)));
        }
    }

    pub fn verdict(&self, index: usize) -> Option<&Verdict> {
        self.cells.get(index)?.1.as_ref()
    }

    /// The title of a cell's counterexample, "design · circumstance", in English and in Chinese.
    pub(super) fn title(&self, cell: &Cell) -> [String; 2] {
        let design = &self.table.designs[cell.design].title;
        let circumstance = &self.table.circumstances[cell.circumstance].title;
        [[&design.en, &circumstance.en], [&design.zh, &circumstance.zh]]
            .map(|[design, circumstance]| format!("{design} · {circumstance}"))
    }

    /// The counterexample of a cell as a scenario that also declares the table; `None` unless the cell is
    /// violated.
    pub fn run(&self, index: usize) -> Result<Option<Scenario>, Phrase> {
        let Some(run) = self.verdict(index).and_then(|it| it.run.as_ref()) else {
            return Ok(None);
        };
        let mut scenario = run.scenario.clone();
        scenario.title = Language::ALL.into_iter().zip(self.title(&self.cells[index].0)).collect();
        let own = &self.table.start;
        let is_same = (own.protocol, &own.config.definition)
            == (scenario.protocol, &scenario.config.definition);
        let protocol = self.table.protocol_line().filter(|_| !is_same);
        scenario.blocks = self.table.blocks.for_cell(own, protocol.as_deref());
        Ok(Some(scenario))
    }

    /// The encoded link that replays a cell's counterexample; `None` unless the cell is violated.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn link(&self, index: usize) -> Result<Option<String>, Phrase> {
        use crate::scenario::link::{self, Link};
        let Some(scenario) = self.run(index)? else { return Ok(None) };
        let timeline = opened(&scenario)?;
        let end =
            crate::timeline::Moment { branch: BranchId(0), index: timeline.length(BranchId(0)) };
        Ok(Some(link::encode(&Link { scenario, recorded: Some(timeline.record(end)) })))
    }

    /// A sentence that reports a cell whose verdict contradicts the table's `expect` line; otherwise `None`.
    pub(super) fn surprise(&self, index: usize) -> Option<String> {
        let (cell, found) = (&self.cells[index].0, self.verdict(index)?.conclusion.outcome());
        let [title, _] = self.title(cell);
        match (cell.expected?, found) {
            (Outcome::Holds, Outcome::Violated) => {
                Some(format!("“{title}” is violated, but is expected to hold."))
            }
            (Outcome::Violated, Outcome::Holds) => {
                Some(format!("“{title}” holds, but is expected to be violated."))
            }
            _ => None,
        }
    }

    /// The overall result of the table, which holds if every cell is decided and has its expected verdict.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn conclusion(&self) -> Conclusion {
        let (mut findings, all) = (stdx::conclusion::Findings::default(), 0..self.cells.len());
        let outcome = |index| self.verdict(index).map(|it| it.conclusion.outcome());
        let count = |wanted| all.clone().filter(|index| outcome(*index) == Some(wanted)).count();
        let (holding, violated) = (count(Outcome::Holds), count(Outcome::Violated));
        for (index, (cell, verdict)) in self.cells.iter().enumerate() {
            let [title, _] = self.title(cell);
            match (verdict.as_ref().map(|it| &it.conclusion), self.surprise(index)) {
                (_, Some(text)) if holding + violated == all.len() => {
                    findings.violation("expectation", text)
                }
                (_, Some(text)) => findings.omission("expectation", text),
                (Some(it), None) if it.outcome() != Outcome::Inconclusive => continue,
                (Some(it), None) => findings.gap(
                    &it.reasons()[0].kind,
                    format!("“{title}” is undecided. {}", it.summary()),
                ),
                (None, None) => findings.gap(LIMIT, format!("“{title}” was not searched.")),
            };
        }
        let expected = match self.cells.iter().filter(|(cell, _)| cell.expected.is_some()).count() {
            0 => "The table has no `expect`.",
            _ => "All expected verdicts are right.",
        };
        let text = format!("Every cell is decided (✓ {holding}, ✗ {violated}). {expected}");
        findings.evidence(all.len() as u64, text).conclude()
    }
}

impl Verdict {
    fn of(search: &dyn Exploration, cut: Option<(&'static str, Phrase)>) -> Self {
        let view = search.view();
        let limit = if view.progress == Progress::DepthReached.word() {
            Some(phrase!("The search reached its limit of depth."))
        } else {
            let text = phrase!("The search reached its limit of states, at {0}.", view.distinct);
            (view.progress == Progress::StatesReached.word()).then_some(text)
        };
        let cut = cut.or(limit.map(|text| (LIMIT, text)));
        let facts = SearchFacts::of(search).cut_short(cut);
        let conclusion = facts.conclusion();
        let whole = |run: Option<FoundRun>| run.map(|it| FailingRun::of(search.scenario(), &it));
        let run = match search.run().and_then(|run| whole(run).transpose()) {
            Ok(run) => run,
            Err(why) => {
                return Verdict::undecided(Conclusion::inconclusive("run", why), view.distinct);
            }
        };
        if conclusion.is_violated() && run.is_none() {
            // A `sometimes_` function was never true. There is no counterexample, so the cell is undecided.
            let reason = &conclusion.reasons()[0];
            return Verdict::undecided(
                Conclusion::inconclusive(&reason.kind, &reason.text),
                view.distinct,
            );
        }
        // The search reports one property id for all `eventually_` functions, so look up which one failed.
        let properties = search.report().map_or_else(Vec::new, |report| report.properties);
        let goal = properties
            .iter()
            .filter(|it| it.verdict == "violated")
            .find_map(|it| Some(it.name.strip_prefix("eventually_")?.replace('_', "-")));
        let facts = facts.without(&[UNTESTED_RULES]);
        let otherwise = facts.conclusion();
        Verdict {
            narrower_scope: facts.narrower_scope().filter(|_| otherwise.holds()),
            untested_rules: (otherwise != conclusion).then(|| [conclusion.clone(), otherwise]),
            conclusion,
            states: view.distinct,
            property: goal.or(view.property),
            run,
        }
    }

    fn undecided(conclusion: Conclusion, states: u64) -> Self {
        Verdict {
            conclusion,
            states,
            property: None,
            narrower_scope: None,
            run: None,
            untested_rules: None,
        }
    }
}

fn opened(scenario: &Scenario) -> Result<Timeline, Phrase> {
    Timeline::open(scenario.clone()).map_err(|error| error.said())
}
