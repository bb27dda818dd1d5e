//! Finds and names the anomalies of a schedule, after Adya (1999) and Bailis et al. (2014).

use consistency::History;
use consistency::transactions::{Anomaly, Base, Isolation, Judged, Kind, Reach, Transactions};
use stdx::{Phrase, phrase};

use consensus_playground::history::dependencies::{Dependencies, Edge};
use consensus_playground::history::predicates::source_row;
use consensus_playground::model::picture::{Cell, CellState};
use consensus_playground::model::schedule::{ScheduleStep, StepKind};

pub(super) const CYCLE: &str = "A cycle: there is no equivalent serial order.";
const MISS_OF_ABORTED: &str = "A statement missed a row because of a write that was rolled back.";
const MISS_OF_INTERMEDIATE: &str =
    "A statement missed a row because of a write that its writer later replaced.";
/// The maximum number of edges in a dependency graph that is searched for cycles of three edges, since that
/// search takes cubic time.
const TRIANGLE_EDGES_MAX: usize = 200;

/// The abbreviation and title of each anomaly that the Hermitage test suite covers.
const TITLES: [(&str, &str); 10] = [
    ("G0", "Dirty write"),
    ("G1a", "Aborted read"),
    ("G1b", "Intermediate read"),
    ("G1c", "Circular flow"),
    ("OTV", "Vanishing transaction"),
    ("PMP", "Phantom"),
    ("P4", "Lost update"),
    ("G-single", "Read skew"),
    ("G2-item", "Write skew"),
    ("G2", "Predicate write skew"),
];

pub(super) fn title(abbreviation: &str) -> Option<&'static str> {
    Some(TITLES.iter().find(|it| it.0 == abbreviation)?.1)
}

/// A condition on the two edges of a cycle.
type Condition = fn([&Edge<'_>; 2], &[ScheduleStep]) -> bool;

/// The anomalies that are cycles of two edges, the most serious first. Each has the kinds of its edges, a
/// further condition, its textbook name, and Hermitage's abbreviation if that differs from Adya's class.
const PATTERNS: [([Kind; 2], Condition, &str, &str); 11] = [
    ([Kind::Write, Kind::Write], |_, _| true, "dirty write", ""),
    ([Kind::Read, Kind::Write], |_, _| true, "dirty read", ""),
    ([Kind::Read, Kind::Read], |_, _| true, "dirty read", ""),
    ([Kind::Anti, Kind::Write], is_lost_update, "lost update", "P4"),
    (
        [Kind::Anti, Kind::Read],
        |[rw, wr], _| rw.key == wr.key && !is_predicate(rw),
        "fuzzy read",
        "",
    ),
    ([Kind::Anti, Kind::Read], is_phantom, "phantom", "PMP"),
    ([Kind::Anti, Kind::Read], |_, _| true, "read skew", ""),
    ([Kind::Anti, Kind::Read], |[rw, wr], _| wr.step < rw.step, "fractured read", "OTV"),
    ([Kind::Anti, Kind::Write], |_, _| true, "anomaly", ""),
    ([Kind::Anti, Kind::Anti], |edges, _| !edges.into_iter().any(is_predicate), "write skew", ""),
    ([Kind::Anti, Kind::Anti], |edges, _| edges.into_iter().any(is_predicate), "write skew", ""),
];

fn row<'a>(edge: &Edge<'a>) -> &'a str {
    source_row(edge.key).unwrap_or(edge.key)
}

fn is_predicate(edge: &Edge<'_>) -> bool {
    row(edge) != edge.key
}

fn is_phantom([rw, wr]: [&Edge<'_>; 2], _: &[ScheduleStep]) -> bool {
    row(rw) == row(wr) && (is_predicate(rw) || is_predicate(wr))
}

/// True if an anti-dependency and a write dependency form a lost update. A statement such as `SET n = n + 1`
/// loses nothing if it has read the version that it replaces.
fn is_lost_update([rw, ww]: [&Edge<'_>; 2], steps: &[ScheduleStep]) -> bool {
    let before = &steps[ww.step - 1];
    let is_own_read =
        before.kind == StepKind::Read && before.writer.is_some() && before.key == ww.key;
    rw.key == ww.key && !is_predicate(rw) && !(is_own_read && rw.step < ww.step - 1)
}

pub(super) struct Occurrence {
    pub name: Phrase,
    /// The anomaly's class in Adya's terminology, such as G1c.
    pub class: Phrase,
    abbreviation: &'static str,
    pub why: Phrase,
    /// The edges of the dependency cycle, in order. Each cell's `at` is the transaction that the edge leaves.
    pub edges: Vec<Cell>,
}

impl Occurrence {
    pub fn is(&self, abbreviation: &str) -> bool {
        !abbreviation.is_empty() && [self.abbreviation, self.class.as_str()].contains(&abbreviation)
    }

    fn of_cycle(
        history: &History,
        edges: &[&Edge<'_>],
        name: &str,
        abbreviation: &'static str,
    ) -> Self {
        let anti = || edges.iter().filter(|it| it.kind == Kind::Anti);
        let class = match anti().count() {
            // PMP and OTV are special cases of G-single, and the table lists them separately.
            _ if matches!(abbreviation, "PMP" | "OTV") => abbreviation,
            0 if edges.iter().all(|it| it.kind == Kind::Write) => "G0",
            0 => "G1c",
            1 => "G-single",
            _ if anti().any(|it| is_predicate(it)) => "G2",
            _ => "G2-item",
        };
        let cell = |edge: &&Edge<'_>| {
            let text = phrase!("{0}: {1}", edge.kind.sign(), row(edge));
            Cell::entry(history.records[edge.from].client.into(), text, 0, CellState::Bad)
        };
        let edges = edges.iter().map(cell).collect();
        Occurrence {
            name: name.into(),
            class: class.into(),
            abbreviation,
            why: CYCLE.into(),
            edges,
        }
    }
}

/// One occurrence of each kind of anomaly, the most serious first.
pub(super) fn find(
    history: &History,
    graph: &Dependencies<'_>,
    steps: &[ScheduleStep],
) -> Vec<Occurrence> {
    bad_read(history).into_iter().chain(cycles(history, graph, steps)).collect()
}

/// Finds a read of a value that is not a committed version, which the dependency graph cannot represent.
fn bad_read(history: &History) -> Option<Occurrence> {
    let level = Isolation { base: Base::ReadCommitted, reach: Reach::Nothing };
    let Judged::Broken(finding) = Transactions::new(history).ok()?.judge(level) else {
        return None;
    };
    let (name, abbreviation) = match finding.anomaly {
        Anomaly::G0 | Anomaly::G1c => return None,
        Anomaly::G1a => ("dirty read", "G1a"),
        // G1b is not called a dirty read, because the writer may have committed before the read.
        Anomaly::G1b => ("intermediate read", "G1b"),
        Anomaly::Internal => ("inconsistent read", ""),
        other => (other.name(), ""),
    };
    // Predicate reads are modelled as reads of synthetic rows. The figure hides those, so do not name them.
    let is_derived = finding.key.as_deref().and_then(source_row).is_some();
    let why = match (finding.anomaly, is_derived) {
        (Anomaly::G1a, true) => MISS_OF_ABORTED.into(),
        (Anomaly::G1b, true) => MISS_OF_INTERMEDIATE.into(),
        _ => finding.explanation,
    };
    Some(Occurrence {
        name: name.into(),
        class: finding.name,
        abbreviation,
        why,
        edges: Vec::new(),
    })
}

/// The cycles of two or three transactions, which the figure can draw.
pub(super) fn cycles(
    history: &History,
    graph: &Dependencies<'_>,
    steps: &[ScheduleStep],
) -> Vec<Occurrence> {
    let leaving = |from| graph.edges.iter().filter(move |edge| edge.from == from);
    let mut found = Vec::new();
    for ([first, second], holds, name, abbreviation) in PATTERNS {
        let pair = graph.edges.iter().filter(|it| it.kind == first).find_map(|out| {
            let back = leaving(out.to).filter(|it| it.to == out.from && it.kind == second);
            back.map(|it| [out, it]).find(|pair| holds(*pair, steps))
        });
        found.extend(pair.map(|it| Occurrence::of_cycle(history, &it, name, abbreviation)));
    }
    for first in graph.edges.iter().filter(|_| graph.edges.len() <= TRIANGLE_EDGES_MAX) {
        for second in leaving(first.to) {
            for third in leaving(second.to).filter(|it| it.to == first.from) {
                let cycle =
                    Occurrence::of_cycle(history, &[first, second, third], "not serializable", "");
                if !found.iter().any(|known| known.class == cycle.class) {
                    found.push(cycle);
                }
            }
        }
    }
    found
}
