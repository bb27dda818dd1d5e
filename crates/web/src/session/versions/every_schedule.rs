//! Tests every schedule of two short transactions against an independent implementation of the dependency
//! graph.

use std::collections::BTreeSet;

use consensus_playground::model::action::ActionKind;
use consistency::Model;

use super::tests::{after, start};
use super::{CellState, ScheduleStep, ScheduleVerdict, StepKind};
use consensus_playground::history::judge_run;
use consensus_playground::model::ids::NodeId;
use consensus_playground::world::World;

const READ_X: u16 = 0;
const WRITE_X: u16 = 2;
const COMMIT: u16 = 4;
const ABORT: u16 = 5;

/// The store after both transactions have begun.
fn begun(setup: &str) -> World {
    let world = start(&format!("set example 4\nset statements 3\n{setup}"));
    (0..2).fold(world, |world, session| {
        after(&world, &ActionKind::NodeAction { node: NodeId(0), action: session })
    })
}

fn send(world: &World, transaction: u8, statement: u16) -> World {
    let chosen = after(world, &ActionKind::Choose { node: NodeId(0), outcome: statement });
    after(&chosen, &ActionKind::NodeAction { node: NodeId(0), action: transaction - 1 })
}

/// Calls `visit` at the end of every run in which T1 goes first, and each transaction sends one or two of
/// `statements` and then commits.
fn walk(world: &World, sent: &[(u8, u16)], statements: &[u16], visit: &mut dyn FnMut(&World)) {
    let open: Vec<u8> = [1, 2].into_iter().filter(|t| !sent.contains(&(*t, COMMIT))).collect();
    if open.is_empty() {
        visit(world);
    }
    for t in open.into_iter().filter(|t| *t == 1 || !sent.is_empty()) {
        let count = sent.iter().filter(|it| it.0 == t).count();
        let accesses = statements.iter().copied().filter(|_| count < 2);
        for next in accesses.chain((count > 0).then_some(COMMIT)) {
            walk(&send(world, t, next), &[sent, &[(t, next)]].concat(), statements, visit);
        }
    }
}

/// The reference implementation. Returns the dependency edges, each as its source transaction and label, and
/// whether a committed transaction read an aborted write.
///
/// The last digit of a value identifies its writer. Because of write locks, versions are in commit order.
fn reference(steps: &[ScheduleStep]) -> (BTreeSet<(u64, String)>, bool) {
    let of = |kind| steps.iter().filter(move |it| it.kind == kind);
    let commits: Vec<u8> = of(StepKind::Commit).map(|it| it.transaction).collect();
    let (mut edges, mut has_aborted_read) = (BTreeSet::new(), false);
    for key in ["x", "y"] {
        let mut edge = |from: u8, to: u8, sign: &str| {
            edges
                .extend((from != 0 && from != to).then(|| (from.into(), format!("{sign}: {key}"))));
        };
        let written =
            |t| of(StepKind::Write).filter(move |it| it.transaction == t && it.key == key);
        let versions: Vec<_> = [0].iter().chain(&commits).flat_map(|t| written(*t)).collect();
        versions.windows(2).for_each(|it| edge(it[0].transaction, it[1].transaction, "ww"));
        for read in of(StepKind::Read).filter(|it| it.key == key) {
            let (reader, writer) = (read.transaction, read.value.parse::<u8>().unwrap() % 10);
            if !commits.contains(&reader) || reader == writer {
                continue;
            }
            let Some(seen) = versions.iter().position(|it| it.value == read.value) else {
                has_aborted_read = true;
                continue;
            };
            edge(writer, reader, "wr");
            versions[seen + 1..].iter().for_each(|it| edge(reader, it.transaction, "rw"));
        }
    }
    (edges, has_aborted_read)
}

/// Checks the figure's verdict, the history checker and the invariant against [`reference()`] on every
/// schedule. Returns the number of schedules, and how many of them have a cycle.
fn compare(setup: &str, statements: &[u16]) -> (u32, u32) {
    let (mut schedules, mut cycles) = (0, 0);
    walk(&begun(setup), &[], statements, &mut |world| {
        let steps = world.schedule().unwrap().unwrap().steps;
        let (edges, has_aborted_read) = reference(&steps);
        let precedes = |t| edges.iter().any(|edge| edge.0 == t);
        let has_cycle = precedes(1) && precedes(2);
        let verdict = ScheduleVerdict::of(&steps);
        let is_right = if has_cycle || has_aborted_read {
            let mut drawn = verdict.edges.iter().map(|it| (it.at, it.text.to_string()));
            verdict.state == CellState::Bad
                && (drawn.len() == 2 || matches!(verdict.class.as_str(), "G1a" | "G1b"))
                && drawn.all(|it| edges.contains(&it))
        } else {
            let is_last = |t| verdict.why.as_str().ends_with(&format!("then T{t}."));
            verdict.state == CellState::Settled && !(1..=2).any(|t| precedes(t) && is_last(t))
        };
        assert!(is_right, "{setup}: {verdict:?} {edges:?} {steps:?}");
        let holds = |model| judge_run(world, model).unwrap().holds();
        for model in [Model::StrictSerializable, Model::Serializable] {
            assert_eq!(holds(model), Some(!has_cycle && !has_aborted_read), "{setup}: {steps:?}");
        }
        if setup != "set level 0" {
            // Snapshot isolation allows a cycle only if all its edges are anti-dependencies (rw).
            let is_allowed = !has_cycle || edges.iter().all(|edge| edge.1.starts_with("rw"));
            assert_eq!(holds(Model::SnapshotIsolation), Some(is_allowed), "{setup}: {steps:?}");
            assert_eq!(holds(Model::ReadCommitted), Some(true), "{setup}: {steps:?}");
        }
        let is_violation = has_cycle && setup.contains("without");
        assert_eq!(!world.violations().is_empty(), is_violation, "{setup}: {steps:?}");
        schedules += 1;
        cycles += u32::from(has_cycle);
    });
    (schedules, cycles)
}

/// Each isolation level, and the two serializable levels without a rule that they need. Those two can then
/// allow cycles, which the invariant must report.
const SETUPS: [&str; 7] = [
    "set level 0",
    "set level 1",
    "set level 2",
    "set level 3",
    "set level 4",
    "set level 3\nwithout hold-shared-locks",
    "set level 4\nwithout abort-pivots",
];

#[test]
fn every_schedule_on_one_row_agrees_with_the_reference() {
    let has_cycles = SETUPS.map(|setup| compare(setup, &[READ_X, WRITE_X]).1 > 0);
    assert_eq!(has_cycles, [true, true, false, false, false, true, false]);
}

#[test]
#[ignore = "large"]
fn every_schedule_on_two_rows_agrees_with_the_reference() {
    let counts = SETUPS.map(|setup| compare(setup, &[0, 1, 2, 3]));
    assert_eq!(counts, [390, 352, 80, 0, 0, 258, 80].map(|cycles| (3248, cycles)));
}

fn verdict_at_read_committed(statements: &[(u8, u16)]) -> ScheduleVerdict {
    let world = statements.iter().fold(begun("set level 1"), |world, it| send(&world, it.0, it.1));
    ScheduleVerdict::of(&world.schedule().unwrap().unwrap().steps)
}

/// The lost update is phenomenon P4 of Berenson et al., "A Critique of ANSI SQL Isolation Levels".
#[test]
fn an_overwritten_blind_write_is_a_lost_update() {
    let statements = [(1, READ_X), (2, WRITE_X), (2, COMMIT), (1, WRITE_X), (1, COMMIT)];
    let verdict = verdict_at_read_committed(&statements);
    let edges: Vec<_> = verdict.edges.iter().map(|it| (it.at, it.text.as_str())).collect();
    assert_eq!((verdict.name.as_str(), edges), ("lost update", vec![(1, "rw: x"), (2, "ww: x")]));
}

#[test]
fn the_tick_needs_a_committed_read_or_write() {
    for (end, state) in [(ABORT, CellState::Open), (COMMIT, CellState::Settled)] {
        assert_eq!(verdict_at_read_committed(&[(1, READ_X), (1, end), (2, COMMIT)]).state, state);
    }
}
