//! Tests of the figure of SQL sessions, and of the runs that its buttons open.

use super::view::{AnomalyRow, Offer, SessionsView};
use crate::session::Session;
use consensus_playground::scenario::presets;

fn usual() -> Session {
    let mut session = Session::from_text(presets::find("sql/your-own").unwrap().text).unwrap();
    session.timeline.seek(consensus_playground::timeline::BranchId(0), 4);
    session
}

fn offered(session: &Session, run: &Option<String>) -> Session {
    let mut opened =
        Session::from_text(&session.with_setup("steps", run.as_ref().unwrap()).unwrap()).unwrap();
    opened
        .timeline
        .seek(consensus_playground::timeline::BranchId(0), opened.timeline.scenario().open_at);
    opened
}

fn orders(session: &mut Session) -> Offer {
    std::iter::repeat_with(|| session.orders().unwrap()).take(1000).flatten().next().unwrap()
}

fn labels(view: &SessionsView) -> Vec<String> {
    view.levels.iter().map(|level| level.label.to_string()).collect()
}

fn results(view: &SessionsView) -> Vec<String> {
    view.rows.iter().filter_map(|row| Some(row.result.as_ref()?.to_string())).collect()
}

#[test]
fn a_deadlock_shows_all_levels_and_the_locks_before_the_rollback() {
    let view = usual().sessions().unwrap();
    let expected =
        ["both commit", "both commit", "T2’s commit fails", "both commit", "deadlock", "deadlock"];
    assert_eq!(labels(&view), expected);
    assert_eq!(results(&view)[2], "waits for T2; inserts 1 row after step 4");
    assert_eq!(
        view.lines[0].keys.iter().flatten().collect::<Vec<_>>(),
        ["10", "20", "24", "27", "30"]
    );
    let waits = Vec::from_iter(view.waits.iter().map(|it| (it.from, it.to, it.label.to_string())));
    assert_eq!(waits, [(0, 1, "insert 24".to_owned()), (1, 0, "insert 27".to_owned())]);
    assert_eq!((view.is_deadlock, view.rows.len(), view.decisive_step), (true, 6, 4));
}

#[test]
fn each_offer_opens_the_run_that_it_names() {
    let mut session = usual();
    let (view, all) = (session.sessions().unwrap(), orders(&mut session));
    assert_eq!(all.text, "12 of 20 orders deadlock");
    assert_eq!(labels(&offered(&session, &all.run).sessions().unwrap())[4], "both commit");
    let other = offered(&session, &view.outcomes.unwrap().run).sessions().unwrap();
    assert!(results(&other)[2].contains("error 1213"));
    assert_eq!(other.outcomes.unwrap().text, "The server may choose: outcome 2 of 2");
    let serializable = offered(&session, &view.levels[2].run).sessions().unwrap();
    assert!(serializable.levels[2].is_chosen && results(&serializable)[5].contains("error 40001"));
}

#[test]
fn beside_a_race_the_other_levels_race_too() {
    let upsert = |rows| format!("INSERT INTO t VALUES {rows} ON DUPLICATE KEY UPDATE n = n + 1;");
    let text = format!(
        "CREATE TABLE t (id INT PRIMARY KEY, n INT);\nT1: {}\nT2: {}",
        upsert("(1, 1), (2, 1)"),
        upsert("(2, 1), (1, 1)")
    );
    let mut session = usual().rewritten(&text).unwrap();
    assert_eq!(labels(&session.sessions().unwrap())[3..], ["both commit"; 3]);
    let example = orders(&mut session).run;
    let mut race = offered(&session, &example);
    let view = race.sessions().unwrap();
    assert_eq!(labels(&view)[3..], ["deadlock"; 3]);
    assert!(offered(&race, &view.levels[3].run).sessions().unwrap().is_deadlock);
}

#[test]
fn an_edit_moves_to_the_default_level_of_the_database_that_can_read_it() {
    let text = "CREATE TABLE t (id INT);\nT1: INSERT INTO t VALUES (1) RETURNING id;\nT2: SELECT * FROM t;";
    let view = usual().rewritten(text).unwrap().sessions().unwrap();
    assert!(view.levels[0].is_chosen && view.levels[4].run.is_none());
    assert_eq!(
        (&*labels(&view)[4], results(&view)),
        ("refuses line 2", vec!["gets 1 (autocommit)".to_owned(), "gets 1".to_owned()])
    );
    let error = usual().rewritten("T1: SELEC 1;").err().unwrap();
    assert_eq!((error.line, error.column), (Some(1), Some(5)));
}

/// The expected table is the one that Hermitage publishes. Each cell is also compared with the checker's
/// verdict, which does not use the schedules' `Evidence`.
#[test]
fn each_cell_of_the_table_opens_its_run_at_its_level_and_its_end() {
    let mut session = Session::from_text("protocol sql").unwrap();
    let rows = Vec::from_iter((0..).map_while(|row| session.anomaly_row(row)));
    let signs = |row: &AnomalyRow| Vec::from_iter(row.cells.iter().map(|it| it.sign)).join(" ");
    assert_eq!(
        Vec::from_iter(rows.iter().map(signs)),
        [
            "✓ ✓ ✓ ✓ ✓ ✗ ✗ ✗ ✗ ✗",
            "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✗ ✗",
            "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
            "✓ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗",
            "✓ ✓ ✓ ✓ ✓ ✗ ✗ ✗ ✗ ✗",
            "✓ ✓ ✓ ✓ ✓ R/O ✗ R/O ✗ ✗",
            "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
        ]
    );
    let names =
        "dirty read, ".repeat(5) + "phantom, lost update, read skew, write skew, write skew";
    for AnomalyRow { level, cells } in &rows {
        for (cell, name) in cells.iter().zip(names.split(", ")) {
            let mut opened = Session::from_text(&cell.run).unwrap();
            opened.timeline.seek(
                consensus_playground::timeline::BranchId(0),
                opened.timeline.scenario().open_at,
            );
            let view = opened.sessions().unwrap();
            let chosen = view.levels.iter().find(|it| it.is_chosen).unwrap();
            assert_eq!((&chosen.family, &chosen.name), (&level.family, &level.name));
            assert!(view.verdict.is_some(), "{}", cell.run);
            assert!(cell.sign == "✓" || !view.is_serial, "{}", cell.run);
            assert!(cell.sign != "✗" || chosen.label == name, "{}", cell.run);
        }
    }
}

/// No isolation level allows a dirty write (G0), so only this test shows that the G0 schedule can detect one.
#[test]
fn the_second_write_of_g0_goes_ahead_without_transactions() {
    let schedule = super::hermitage::TESTS[0].schedule;
    let program = schedule.script().replace("T1: BEGIN;", "").replace("T2: BEGIN;", "");
    assert!(schedule.shows_anomaly(&usual().run_as_written(&program, 0).unwrap()));
}

#[test]
fn the_chosen_level_names_a_line_that_only_the_present_order_cannot_run() {
    let text = "protocol sql\npace manual\naction n1 step-T2\nprogram
CREATE TABLE t (id INT PRIMARY KEY);
INSERT INTO t VALUES (1);
T1: SELECT id INTO @id FROM t;
T2: INSERT INTO t VALUES (2);";
    let view = Session::from_text(text).unwrap().sessions().unwrap();
    let chosen = view.levels.iter().find(|it| it.is_chosen).unwrap();
    assert_eq!(chosen.label, "refuses line 3");
}

#[test]
fn a_stored_run_keeps_its_rules_but_every_order_has_the_latest() {
    let mut session = Session::from_link(
        include_str!("../../../../../tests/command/sql/without-begin.link").trim(),
    )
    .unwrap();
    let view = session.sessions().unwrap();
    assert!(results(&view).iter().all(|it| !it.contains("deadlock")));
    assert!(view.reading.as_str().ends_with("implies the missing BEGIN."));
    let offer = orders(&mut session);
    assert!(offer.text.as_str().ends_with("orders deadlock"), "{}", offer.text);
    assert!(offered(&session, &offer.run).sessions().unwrap().is_deadlock);
}
