//! Anomalies in hand-written schedules with predicates. `tests/wasm/isolation.test.mjs` tests the SQL store.

use super::tests::steps_of;
use super::{CellState, ScheduleVerdict, Session};

#[test]
fn a_miss_depends_only_on_writes_that_change_the_match() {
    for (steps, name, class) in [
        ("r1 x 1 0 5, w2 x 5, c2, r1 x 5 2, c1", "phantom", "PMP"),
        ("r1 x 1 0, w2 x 2, c2, r1 x 2 2 1, c1", "phantom", "PMP"),
        ("r1 x 1 0 5, w2 x 2, c2, r1 x 2 2 5, c1", "no anomaly", ""),
        ("r1 x 1 0 5, w2 x 5, w2 x 2, c2, r1 x 2 2 5, c1", "no anomaly", ""),
        ("r1 x 1 0 5, w2 x 5, a2, w3 x 5, c3, r1 x 5 3, c1", "phantom", "PMP"),
        ("w2 x 2, r1 x 2 2 5, r1 y 1 0, a2, c1", "no anomaly", ""),
        ("r1 x 1 0, w2 x 2, c2, r1 x 2 2, a1", "T1 rolls back", ""),
        ("w2 x 2, r1 x 2 2 1, a2, c1", "dirty read", "G1a"),
        ("r1 x 1 0 5, r2 y 1 0 5, w1 y 5, w2 x 5, c1, c2", "write skew", "G2"),
        ("r1 x 1 0, r2 x 1 0, w1 x 2, c1, w2 x 2, c2", "lost update", "G-single"),
        ("r2 x 1 0, w1 x 2, c1, r2 x 2 1, w2 x 3, c2", "fuzzy read", "G-single"),
    ] {
        let verdict = ScheduleVerdict::of(&steps_of(&format!("w0 x 1, w0 y 1, {steps}")));
        assert_eq!((verdict.name.as_str(), verdict.class.as_str()), (name, class), "{steps}");
    }
}

#[test]
fn an_abort_prevents_only_a_cycle_that_its_transaction_was_part_of() {
    for (steps, name) in [
        ("r1 x, r2 y, w1 y 1, w2 x 2, c1, a2", "T2 rolls back"),
        ("r1 x, r2 y, w1 y 1, w2 x 2, r3 z, a3, c1, a2", "T2 rolls back"),
        ("w2 x 2, w2 y 2, a2, r1 x, w1 y 1, c1", "no anomaly"),
        ("w2 x 2, w2 y 2, a2, r1 x, w1 y 1, a1, r3 x, c3", "no anomaly"),
    ] {
        let verdict = ScheduleVerdict::of(&steps_of(steps));
        assert_eq!(verdict.name, name, "{steps}");
        assert_eq!(verdict.edges.is_empty(), name == "no anomaly", "{steps}");
    }
}

#[test]
fn a_bad_read_is_explained_without_derived_rows() {
    for (steps, name, why) in [
        ("w1 x 2, r1 x 1 0, c1", "inconsistent read", "its own transaction"),
        ("w2 x 2, r1 x 2 2, a2, c1", "dirty read", "read 2 in x"),
        ("w2 x 2, r1 x 2 2 1, a2, c1", "dirty read", "a write that was rolled back"),
        ("w2 x 2, w2 x 1, c2, r1 x 2 2 1, c1", "intermediate read", "its writer later replaced"),
    ] {
        let verdict = ScheduleVerdict::of(&steps_of(&format!("w0 x 1, {steps}")));
        assert!(verdict.name == name && verdict.why.as_str().contains(why), "{steps}: {verdict:?}");
    }
}

#[test]
fn a_test_passes_only_for_a_known_anomaly_and_a_finished_schedule() {
    for (steps, anomaly, state) in [
        ("r1 x, w2 x 2, c2, w1 x 1, c1", "P4", CellState::Bad),
        ("r1 x, w2 x 2, c2, w1 x 1, c1", "G0", CellState::Settled),
        ("r1 x, w2 x 2, c2, w1 x 1, c1", "G7", CellState::Open),
        ("r1 x, w2 x 2, c2, w1 x 1", "P4", CellState::Open),
        ("c1, c2", "P4", CellState::Open),
        ("w2 x 2, w2 y 2, c2, r1 x 2, r1 y, c1", "OTV", CellState::Bad),
        ("r1 y, w2 x 2, w2 y 2, c2, r1 x 2, c1", "OTV", CellState::Settled),
    ] {
        assert_eq!(ScheduleVerdict::with_test(&steps_of(steps), anomaly).1, state, "{steps}");
    }
}

#[test]
fn a_cell_opens_the_variant_in_which_its_anomaly_occurs() {
    let session = Session::from_text("protocol written sql-isolation\n").unwrap();
    let row = session.level_row(4).unwrap();
    let cell = row.cells.iter().find(|it| it.anomaly == "PMP").unwrap();
    assert_eq!(cell.sign, "R/O");
    let text = session.at_level(&cell.run).unwrap();
    assert!(text.contains("set level mysql-repeatable-read\nset example pmp-write\n"), "{text}");
    assert!(session.at_level("4 99").is_err());
}
