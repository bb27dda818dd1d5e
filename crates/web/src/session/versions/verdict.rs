//! Decides whether a schedule is serializable, from its dependency graph and the history checker. The verdict
//! does not rely on anything that the store claims.

use consistency::{Answer, History, Limits, Model, Object, Verdict, judge};
use serde::Serialize;
use stdx::conclusion::{Conclusion, Findings, LIMIT, NOTHING_CHECKED, Outcome};
use stdx::{Phrase, phrase};

use super::anomalies::{self, CYCLE, Occurrence};
use consensus_playground::history::dependencies::Dependencies;
use consensus_playground::history::from_schedule;
use consensus_playground::history::predicates::as_items;
use consensus_playground::model::picture::{Cell, CellState};
use consensus_playground::model::schedule::{ScheduleStep, StepKind};

/// The limits of the history checker. They are low, because the figure checks several levels at every step.
const LIMITS: Limits = Limits { steps: 100_000, memory_bytes: 4 << 20 };
/// The maximum number of aborts that are examined for a prevented cycle, each with its own dependency graph.
/// Only a store that retries transactions has more aborts.
const ABORTS_EXAMINED_MAX: usize = 3;

#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ScheduleVerdict {
    /// The verdict in a word or two, such as "lost update"; empty while there is no verdict.
    pub name: Phrase,
    /// The anomaly's class in Adya's terminology, such as G1c; empty without a named anomaly.
    pub class: Phrase,
    /// The explanation of the verdict, or the caption for `edges`.
    pub why: Phrase,
    /// `bad` for an anomaly or an unresolved deadlock, `settled` if the schedule is serializable, and else
    /// `open`.
    pub state: CellState,
    /// The edges of a dependency cycle or a deadlock. Each cell's `at` is the transaction that the edge
    /// leaves.
    pub edges: Vec<Cell>,
}

impl ScheduleVerdict {
    #[cfg(test)]
    pub fn of(steps: &[ScheduleStep]) -> Self {
        Self::with_test(steps, "").0
    }

    /// The verdict, and whether the tested anomaly occurs: `bad` if so, `settled` if the finished schedule
    /// is known to lack it, and else `open`. Of several anomalies, the verdict names the tested one.
    pub fn with_test(steps: &[ScheduleStep], tested: &str) -> (Self, CellState) {
        let steps = &as_items(steps);
        let history = from_schedule(steps);
        let graph = Dependencies::of(&history, steps);
        let mut found = anomalies::find(&history, &graph, steps);
        let place = found.iter().position(|it| it.is(tested));
        let has_ended =
            history.records.len() > 1 && history.records.iter().all(|it| it.returned.is_some());
        let is_named = !found.is_empty();
        let verdict = if is_named {
            let Occurrence { name, class, why, edges, .. } = found.swap_remove(place.unwrap_or(0));
            ScheduleVerdict { name, class, why, state: CellState::Bad, edges }
        } else {
            Self::without_named_anomaly(&history, &graph, steps, has_ended)
        };
        let is_decided = verdict.state == CellState::Settled
            || is_named && has_ended && !graph.has_unknown_source;
        let state = match place {
            Some(_) => CellState::Bad,
            None if is_decided && anomalies::title(tested).is_some() => CellState::Settled,
            None => CellState::Open,
        };
        (verdict, state)
    }

    fn without_named_anomaly(
        history: &History,
        graph: &Dependencies<'_>,
        steps: &[ScheduleStep],
        has_ended: bool,
    ) -> Self {
        let conclusion = conclude(history, graph, has_ended);
        let first_deadlock = (0..=steps.len()).find_map(|end| deadlock(&steps[..end]));
        let victim = steps.iter().find(|it| it.kind == StepKind::Abort && !it.value.is_empty());
        let (averting, averted) = has_ended.then(|| Self::averted(steps)).flatten().unzip();
        let waiter = steps.iter().find(|it| it.kind == StepKind::Wait);
        let state = match conclusion.outcome() {
            Outcome::Holds => CellState::Settled,
            Outcome::Violated => CellState::Bad,
            _ => CellState::Open,
        };
        let (name, state) = match (averting.or(victim), waiter) {
            _ if conclusion.is_violated() => ("not serializable".into(), state),
            _ if deadlock(steps).is_some() => ("deadlock".into(), CellState::Bad),
            (Some(step), _) if step.value.is_empty() => {
                (phrase!("T{0} rolls back", step.transaction), state)
            }
            (Some(step), _) => (phrase!("T{0} aborts", step.transaction), state),
            (_, Some(step)) => (phrase!("T{0} waits", step.transaction), state),
            _ if state == CellState::Settled => ("no anomaly".into(), state),
            _ => (Phrase::default(), state),
        };
        let (why, edges) = match (conclusion.is_violated(), first_deadlock, averted) {
            (false, Some(edges), _) => ("Deadlock: each needs another’s lock.".into(), edges),
            (false, _, Some(edges)) => ("The abort has prevented this cycle.".into(), edges),
            _ => (conclusion.summary().to_owned(), Vec::new()),
        };
        ScheduleVerdict { name, class: Phrase::default(), why, state, edges }
    }

    /// Finds an abort that broke a dependency cycle, and returns it with the cycle's edges. Only the steps
    /// before the abort count, because without the abort later steps might have waited or read other values.
    fn averted(steps: &[ScheduleStep]) -> Option<(&ScheduleStep, Vec<Cell>)> {
        let aborts = steps.iter().enumerate().filter(|(_, it)| it.kind == StepKind::Abort);
        aborts.take(ABORTS_EXAMINED_MAX).find_map(|(at, abort)| {
            let steps = &steps[..at];
            let mut history = from_schedule(steps);
            for record in history.records.iter_mut().filter(|it| it.returned.is_none()) {
                record.answer = Answer::Done;
            }
            let cycles = anomalies::cycles(&history, &Dependencies::of(&history, steps), steps);
            let is_own = |edge: &Cell| edge.at == u64::from(abort.transaction);
            Some((abort, cycles.into_iter().find(|it| it.edges.iter().any(is_own))?.edges))
        })
    }
}

/// Decides whether the schedule is serializable. The explanation may be empty, and the figure then omits it.
fn conclude(history: &History, graph: &Dependencies<'_>, has_ended: bool) -> Conclusion {
    let mut findings = Findings::default();
    match (judge(history, Object::Bank, Model::Serializable, LIMITS), graph.serial_order()) {
        (Verdict::Violated(violation), _) => findings.violation("reads", violation.explanation),
        (_, None) => findings.violation("cycle", CYCLE),
        _ if !has_ended => findings.gap("unfinished", ""),
        _ if graph.accesses == 0 => {
            findings.gap(NOTHING_CHECKED, "No committed transaction has read or written a row.")
        }
        _ if graph.has_unknown_source => {
            findings.gap("ambiguous", "A value that was read does not identify its writer.")
        }
        (Verdict::Holds(_), Some(order)) => {
            let number = |record: usize| history.records[record].client;
            let text = match order[..] {
                [only] => phrase!("The result is that of T{0} alone.", number(only)),
                [first, second] => {
                    phrase!(
                        "The result is that of T{0} and then T{1}.",
                        number(first),
                        number(second)
                    )
                }
                [first, second, third] => phrase!(
                    "The result is that of T{0}, T{1} and then T{2}.",
                    number(first),
                    number(second),
                    number(third)
                ),
                _ => Phrase::default(),
            };
            findings.evidence(graph.accesses, text)
        }
        _ => findings.gap(LIMIT, "The schedule is too long to check."),
    }
    .conclude()
}

/// The edges of a cycle in the waits-for graph of T1 to T3 at the end of the steps.
fn deadlock(steps: &[ScheduleStep]) -> Option<Vec<Cell>> {
    let edge = |from: u8, to: u8| {
        let own = steps.iter().rev().filter(|it| it.transaction == from);
        let mut waits = own.take_while(|it| it.kind == StepKind::Wait);
        // A wait step that does not name the blocking transaction is between T1 and T2.
        let wait = waits.find(|it| it.value.parse().unwrap_or(3 - from) == to)?;
        Some(Cell::entry(from.into(), phrase!("needs {0}", wait.key), 0, CellState::Locked))
    };
    let cycles: [&[u8]; 5] = [&[1, 2, 1], &[1, 3, 1], &[2, 3, 2], &[1, 2, 3, 1], &[1, 3, 2, 1]];
    cycles.iter().find_map(|cycle| cycle.windows(2).map(|it| edge(it[0], it[1])).collect())
}
