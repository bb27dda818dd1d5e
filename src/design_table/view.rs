//! Describes a table of designs and its results so far, for display on the command line and in the page.

use serde::Serialize;
use stdx::conclusion::Outcome;
use stdx::{Phrase, phrase};

use super::cell::Cell;
use super::declaration::Heading;
use super::search::{FailingRun, TableSearch, Verdict};
use crate::course::Words;
use crate::model::budget::BudgetedEvent;

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TableView {
    /// The title, description and shared lines of the `table` block; all may be empty.
    pub table: HeadingView,
    pub designs: Vec<HeadingView>,
    pub circumstances: Vec<HeadingView>,
    /// The cells, row by row.
    pub cells: Vec<CellView>,
    /// The footnotes: what a ✓ means, and the search bounds that all cells share.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub notes: Vec<Phrase>,
    /// True if, in some cell, search options restrict which events may happen.
    pub is_narrowed: bool,
    pub is_done: bool,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct HeadingView {
    pub title: Words,
    pub about: Words,
    /// The header lines and search options of this row, column or `table` block, separated by semicolons.
    pub lines: String,
}

#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CellView {
    #[cfg_attr(
        feature = "typescript",
        ts(type = r#""waiting" | "searching" | "holds" | "violated" | "undecided""#)
    )]
    pub state: &'static str,
    /// The verdict in a few words.
    #[cfg_attr(feature = "typescript", ts(as = "stdx::Untranslated"))]
    pub text: Phrase,
    /// The text that a `fails` line gives for the violated property, to show instead of `text`.
    pub failure: Option<Words>,
    /// The search bounds if the cell holds, the counterexample's length if it is violated, or the reason if
    /// it is undecided.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<stdx::Untranslated>"))]
    pub details: Vec<Phrase>,
    /// The English title of the cell's counterexample, "design · circumstance".
    pub title: String,
    /// An English sentence that says so if the verdict contradicts the table's `expect` line.
    pub surprise: Option<String>,
}

impl TableSearch {
    pub fn view(&self) -> TableView {
        let (table, cluster) = (&self.table, self.shared_cluster());
        let cell_view = |index| self.cell_view(index, cluster.is_some());
        TableView {
            table: heading_view(&table.shared),
            designs: table.designs.iter().map(heading_view).collect(),
            circumstances: table.circumstances.iter().map(heading_view).collect(),
            cells: (0..self.cells.len()).map(cell_view).collect(),
            notes: self.notes(cluster),
            is_narrowed: self.is_narrowed(),
            is_done: self.present().is_none(),
        }
    }

    fn cell_view(&self, index: usize, shares_cluster: bool) -> CellView {
        let (cell, verdict) = &self.cells[index];
        let (state, text, mut details) = match verdict {
            Some(verdict) => decided(cell, verdict, shares_cluster),
            None if self.present() == Some(index) => {
                let states = self.running().map_or(0, |view| view.distinct);
                (
                    "searching",
                    phrase!("searching…"),
                    vec![phrase!("{0|state|states} so far", states)],
                )
            }
            None => ("waiting", Phrase::default(), Vec::new()),
        };
        let surprise = self.surprise(index);
        details.extend(surprise.as_ref().map(|_| phrase!("not as expected")));
        let property = verdict.as_ref().and_then(|it| it.property.as_ref());
        let failure = self.table.failures.iter().find(|it| Some(&it.property.text) == property);
        let [title, _] = self.title(cell);
        CellView {
            state,
            text,
            failure: failure.map(|it| it.words.clone()),
            details,
            title,
            surprise,
        }
    }

    /// The numbers of nodes and clients in words, if they are the same in all cells.
    fn shared_cluster(&self) -> Option<Phrase> {
        let first = cluster(&self.cells.first()?.0);
        self.cells.iter().all(|(cell, _)| cluster(cell) == first).then_some(first)
    }

    fn is_narrowed(&self) -> bool {
        self.cells.iter().any(|(cell, _)| cell.is_narrowed)
    }

    fn notes(&self, cluster: Option<Phrase>) -> Vec<Phrase> {
        let mut notes =
            vec![phrase!("A ✓ means that every order of events within its bounds was tried.")];
        notes.extend(cluster.map(|cluster| phrase!("Each search has {0}.", cluster)));
        if !self.table.start.steps.is_empty() {
            notes.push(phrase!("Each search begins after the scenario's steps."));
        }
        if self.is_narrowed() {
            let note = phrase!("The lines of this table limit which events may happen.");
            notes.push(note);
        }
        if self.cells.iter().any(|(cell, _)| cell.looks_ahead) {
            notes.push(phrase!("Progress is checked on one schedule from each state, not on all."));
        }
        for scope in self.cells.iter().filter_map(|(_, verdict)| verdict.as_ref()?.narrower_scope) {
            let note = phrase!("Some ✓ mean less: {0}", scope);
            notes.extend((!notes.contains(&note)).then_some(note));
        }
        notes
    }
}

fn decided(
    cell: &Cell,
    verdict: &Verdict,
    shares_cluster: bool,
) -> (&'static str, Phrase, Vec<Phrase>) {
    match (&verdict.run, verdict.conclusion.outcome()) {
        (Some(run), _) => {
            let text = phrase!("violates {0}", verdict.property.as_deref().unwrap_or_default());
            let length = phrase!("{0|step|steps}", run.steps);
            ("violated", text, needless_fault(cell, run).into_iter().chain([length]).collect())
        }
        (None, Outcome::Holds) => {
            ("holds", phrase!("holds"), bounds(cell, verdict.states, shares_cluster))
        }
        _ => ("undecided", phrase!("undecided"), vec![verdict.conclusion.summary().to_owned()]),
    }
}

/// The search bounds to show in a cell that holds: its budget, its cluster size unless all cells share
/// that, and its number of states.
fn bounds(cell: &Cell, states: u64, shares_cluster: bool) -> Vec<Phrase> {
    let kinds = BudgetedEvent::all().filter(|kind| cell.budget.of(*kind) > 0);
    let mut bounds: Vec<_> = kinds.map(|kind| events(kind, cell.budget.of(kind))).collect();
    bounds.extend(bounds.is_empty().then(|| phrase!("without faults or timeouts")));
    bounds.extend((!shares_cluster).then(|| cluster(cell)));
    bounds.push(phrase!("{0|state|states}", states));
    bounds
}

/// A remark for a failing cell whose run has none of the faults that its column adds.
fn needless_fault(cell: &Cell, run: &FailingRun) -> Option<Phrase> {
    let kinds = Vec::from_iter(BudgetedEvent::all().filter(|it| cell.own_faults.of(*it) > 0));
    let is_needed = |kind: &BudgetedEvent| {
        let in_other_columns = cell.budget.of(*kind).saturating_sub(cell.own_faults.of(*kind));
        run.searched_events.of(*kind) > in_other_columns
    };
    Some(match kinds[..] {
        _ if kinds.is_empty() || kinds.iter().any(is_needed) => return None,
        [kind @ BudgetedEvent::Crash] if run.events.of(kind) == 0 => {
            phrase!("fails even without the crash")
        }
        [kind @ BudgetedEvent::Drop] if run.events.of(kind) == 0 => {
            phrase!("fails even without the loss")
        }
        _ => phrase!("fails even without this column’s fault"),
    })
}

fn heading_view(Heading { title, about, parts, .. }: &Heading) -> HeadingView {
    let lines = parts.iter().map(|part| part.text.as_str()).collect::<Vec<_>>().join("; ");
    HeadingView { title: title.clone(), about: about.clone(), lines }
}

fn cluster(Cell { scenario, .. }: &Cell) -> Phrase {
    let config = &scenario.config;
    match config.clients == 0 || scenario.descriptor().operations.is_empty() {
        true => phrase!("{0|node|nodes}", config.nodes),
        false => phrase!("{0|node|nodes} and {1|client|clients}", config.nodes, config.clients),
    }
}

fn events(kind: BudgetedEvent, count: u8) -> Phrase {
    match kind {
        BudgetedEvent::Operation => phrase!("≤ {0|request|requests}", count),
        BudgetedEvent::Timer => phrase!("≤ {0|timeout|timeouts}", count),
        BudgetedEvent::Crash => phrase!("≤ {0|crash|crashes}", count),
        BudgetedEvent::Duplicate => phrase!("≤ {0|duplicated message|duplicated messages}", count),
        BudgetedEvent::Drop => phrase!("≤ {0|lost message|lost messages}", count),
        BudgetedEvent::Cut => phrase!("≤ {0|partition|partitions}", count),
        BudgetedEvent::Retry => phrase!("≤ {0|retry|retries}", count),
        BudgetedEvent::GiveUp => phrase!("≤ {0|abandoned request|abandoned requests}", count),
        BudgetedEvent::Wait => phrase!("≤ {0|wait|waits}", count),
        BudgetedEvent::Command => phrase!("≤ {0|command|commands}", count),
        BudgetedEvent::Hold => phrase!("≤ {0|stalled disk|stalled disks}", count),
        BudgetedEvent::Disk => phrase!("≤ {0|lost disk|lost disks}", count),
        BudgetedEvent::Jump => phrase!("≤ {0|clock jump|clock jumps}", count),
        BudgetedEvent::Liar => phrase!("≤ {0|Byzantine node|Byzantine nodes}", count),
    }
}
