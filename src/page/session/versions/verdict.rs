//! The verdict on a schedule, from its dependency graph and the history checker. The store has no say.

use consistency::transactions::{Anomaly, Base, Isolation, Judged, Kind, Reach, Transactions};
use consistency::{Answer, History, Limits, Model, Object, Verdict, judge};
use serde::Serialize;
use stdx::conclusion::{Conclusion, Findings, LIMIT, NOTHING_CHECKED, Outcome};
use stdx::worded;

use crate::history::dependencies::{Dependencies, Edge};
use crate::history::from_schedule;
use crate::model::figure::{Cell, CellState};
use crate::model::schedule::{ScheduleStep, StepKind};

/// A figure asks for a verdict at each level in each step.
const LIMITS: Limits = Limits { steps: 100_000, memory_bytes: 4 << 20 };

const CYCLE: &str = "A cycle: there is no equivalent serial order.";

/// The cycles of two edges, the most serious first: their kinds, whether they must be on one row, the name
/// that courses use, and Adya's.
const CYCLES: [([Kind; 2], bool, &str, Anomaly); 8] = [
    ([Kind::Write, Kind::Write], false, "dirty write", Anomaly::G0),
    ([Kind::Read, Kind::Write], false, "dirty read", Anomaly::G1c),
    ([Kind::Read, Kind::Read], false, "dirty read", Anomaly::G1c),
    ([Kind::Anti, Kind::Write], true, "lost update", Anomaly::GSingle),
    ([Kind::Anti, Kind::Read], true, "fuzzy read", Anomaly::GSingle),
    ([Kind::Anti, Kind::Read], false, "read skew", Anomaly::GSingle),
    ([Kind::Anti, Kind::Write], false, "anomaly", Anomaly::GSingle),
    ([Kind::Anti, Kind::Anti], false, "write skew", Anomaly::G2Item),
];

#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ScheduleVerdict {
    /// In a word or two; empty while there is nothing to say.
    pub name: String,
    /// An anomaly's name in Adya's terms.
    pub class: String,
    /// The reason, or the caption of the edges.
    pub why: String,
    /// `bad` for an anomaly or a deadlock that lasts, `settled` only if serializability holds.
    pub state: CellState,
    /// The edges of a dependency cycle or a deadlock, each from the transaction `at`.
    pub edges: Vec<Cell>,
}

impl ScheduleVerdict {
    pub fn of(steps: &[ScheduleStep]) -> Self {
        let history = from_schedule(steps);
        let graph = Dependencies::of(&history, steps);
        if let Some(verdict) =
            Self::of_bad_read(&history).or_else(|| Self::of_cycle(&history, &graph))
        {
            return verdict;
        }
        let has_ended =
            history.records.len() > 1 && history.records.iter().all(|it| it.returned.is_some());
        let conclusion = conclude(&history, &graph, has_ended);
        let deadlock = (0..=steps.len()).map(|end| waits(&steps[..end])).find(|it| it.len() > 1);
        let victim = steps.iter().find(|it| it.kind == StepKind::Abort && !it.value.is_empty());
        let waiter = steps.iter().find(|it| it.kind == StepKind::Wait);
        let state = match conclusion.outcome() {
            Outcome::Holds => CellState::Settled,
            Outcome::Violated => CellState::Bad,
            _ => CellState::Open,
        };
        let (name, state) = match (victim, waiter) {
            _ if conclusion.is_violated() => ("not serializable".to_owned(), state),
            _ if waits(steps).len() > 1 => ("deadlock".to_owned(), CellState::Bad),
            (Some(step), _) => (worded!("T{0} aborts", step.transaction), state),
            (_, Some(step)) => (worded!("T{0} waits", step.transaction), state),
            _ if state == CellState::Settled => ("no anomaly".to_owned(), state),
            _ => (String::new(), state),
        };
        let averted =
            victim.filter(|_| has_ended).and_then(|_| Self::averted(history.clone(), steps));
        let (why, edges) = match (conclusion.is_violated(), deadlock, averted) {
            (false, Some(edges), _) => ("Deadlock: each needs the other’s lock.".to_owned(), edges),
            (false, _, Some(edges)) => ("The abort has prevented this cycle.".to_owned(), edges),
            _ => (conclusion.summary().to_owned(), Vec::new()),
        };
        ScheduleVerdict { name, class: String::new(), why, state, edges }
    }

    /// The cycle that there would be if all transactions had committed.
    fn averted(mut history: History, steps: &[ScheduleStep]) -> Option<Vec<Cell>> {
        history.records.iter_mut().for_each(|record| record.answer = Answer::Done);
        Some(Self::of_cycle(&history, &Dependencies::of(&history, steps))?.edges)
    }

    /// A read of a value that is no committed version, and so has no place in the graph.
    fn of_bad_read(history: &History) -> Option<Self> {
        let level = Isolation { base: Base::ReadCommitted, reach: Reach::Nothing };
        let Judged::Broken(finding) = Transactions::new(history).ok()?.judge(level) else {
            return None;
        };
        let name = match finding.anomaly {
            Anomaly::G0 | Anomaly::G1c => return None,
            Anomaly::G1a | Anomaly::G1b => "dirty read",
            other => other.name(),
        };
        let (name, class, why) = (name.to_owned(), finding.name, finding.explanation);
        Some(ScheduleVerdict { name, class, why, state: CellState::Bad, edges: Vec::new() })
    }

    /// A cycle between two transactions, which the figure can draw.
    fn of_cycle(history: &History, graph: &Dependencies<'_>) -> Option<Self> {
        let cell = |edge: &Edge<'_>| {
            let text = worded!("{0}: {1}", edge.kind.sign(), edge.key);
            Cell::entry(history.records[edge.from].client.into(), text, 0, CellState::Bad)
        };
        let of_kind = |kind| graph.edges.iter().filter(move |edge| edge.kind == kind);
        CYCLES.iter().find_map(|&([first, second], is_one_row, name, class)| {
            let edges = of_kind(first).find_map(|out| {
                let mut back = of_kind(second).filter(|it| (it.to, it.from) == (out.from, out.to));
                back.find(|it| !is_one_row || it.key == out.key).map(|it| vec![cell(out), cell(it)])
            })?;
            let (name, class, why) = (name.to_owned(), class.name().to_owned(), CYCLE.to_owned());
            Some(ScheduleVerdict { name, class, why, state: CellState::Bad, edges })
        })
    }
}

/// Whether the schedule is serializable. The figure leaves out an empty reason.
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
                [only] => worded!("The result is that of T{0} alone.", number(only)),
                [first, second] => {
                    worded!(
                        "The result is that of T{0} and then T{1}.",
                        number(first),
                        number(second)
                    )
                }
                _ => String::new(),
            };
            findings.evidence(graph.accesses, text)
        }
        _ => findings.gap(LIMIT, "The schedule is too long to check."),
    }
    .conclude()
}

/// The waits of T1 and T2 that have not ended.
fn waits(steps: &[ScheduleStep]) -> Vec<Cell> {
    let last = |transaction| steps.iter().rfind(|it| it.transaction == transaction);
    let waiting = [1, 2].into_iter().filter_map(last).filter(|it| it.kind == StepKind::Wait);
    let edge = |it: &ScheduleStep| {
        Cell::entry(it.transaction.into(), worded!("needs {0}", it.key), 0, CellState::Locked)
    };
    waiting.map(edge).collect()
}
