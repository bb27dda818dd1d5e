//! Choices, serial orders, and the words of a run.

use sql::{Database, Isolation, Serial};

use crate::{MYSQL, POSTGRESQL, TABLE, outcomes, replies, run};

const LOST_UPDATE: &str = "T1: BEGIN;\nT2: BEGIN;\n\
    T1: SELECT value FROM t WHERE id = 1;\nT2: SELECT value FROM t WHERE id = 1;\n\
    T1: UPDATE t SET value = :read + 1 WHERE id = 1;\nT1: COMMIT;\n\
    T2: UPDATE t SET value = :read + 2 WHERE id = 1;\nT2: COMMIT;";

#[test]
fn three_inserts_of_one_key_deadlock_only_in_mysql_and_either_waiter_may_win() {
    let insert = |name| format!("{name}: BEGIN;\n{name}: INSERT INTO t VALUES (3, 30);\n");
    let text = format!("{TABLE}{}T1: ROLLBACK;", ["T1", "T2", "T3"].map(insert).concat());
    let waiters = |level| {
        let outcomes = outcomes(&text, level).unwrap();
        let mut all =
            Vec::from_iter(outcomes.distinct().into_iter().map(|it| replies(it)[1..3].join(", ")));
        all.sort();
        all
    };
    assert_eq!(waiters(MYSQL), ["T2 1 affected, T3 deadlock", "T2 deadlock, T3 1 affected"]);
    assert_eq!(waiters(POSTGRESQL), ["T2 1 affected, T3 open", "T2 open, T3 1 affected"]);
}

#[test]
fn a_lost_update_has_no_serial_order_and_its_remedies_have_one() {
    let serial = |text: &str, level| run(&format!("{TABLE}{text}"), level).serial();
    assert_eq!(serial(LOST_UPDATE, MYSQL), Serial::Impossible);
    assert_eq!(serial(LOST_UPDATE, POSTGRESQL), Serial::Impossible);
    let snapshot = (Database::PostgreSql, Isolation::RepeatableRead);
    assert_eq!(serial(LOST_UPDATE, snapshot), Serial::Order(vec![0]));
    let locking = LOST_UPDATE.replace("FROM t WHERE id = 1", "FROM t WHERE id = 1 FOR UPDATE");
    assert_eq!(serial(&locking, MYSQL), Serial::Order(vec![0, 1]));
}

#[test]
fn a_value_that_outlives_its_transaction_joins_the_two() {
    let without_transactions = LOST_UPDATE.lines().filter(|it| it.contains(" t "));
    let text = format!("{TABLE}{}", Vec::from_iter(without_transactions).join("\n"));
    let run = run(&text, (Database::PostgreSql, Isolation::Serializable));
    assert_eq!(run.serial(), Serial::Impossible);
    assert!(!run.server().guarantees_serial_order());
}

#[test]
fn a_serial_order_may_differ_from_the_order_of_commits() {
    let text = format!(
        "{TABLE}T1: BEGIN;\nT1: SELECT * FROM t;\nT2: DELETE FROM t;\nT1: SELECT * FROM t;\nT1: COMMIT;"
    );
    assert_eq!(run(&text, MYSQL).serial(), Serial::Order(vec![0, 1]));
    assert_eq!(run(&text, POSTGRESQL).serial(), Serial::Impossible);
}

#[test]
fn a_dirty_read_has_no_serial_order() {
    let text =
        format!("{TABLE}T1: BEGIN;\nT1: DELETE FROM t;\nT2: SELECT * FROM t;\nT1: ROLLBACK;");
    assert_eq!(
        run(&text, (Database::MySql, Isolation::ReadUncommitted)).serial(),
        Serial::Impossible
    );
    assert_eq!(run(&text, MYSQL).serial(), Serial::Order(vec![1]));
}

#[test]
fn generated_ids_with_holes_are_no_anomaly() {
    let text = "CREATE TABLE t (id SERIAL PRIMARY KEY, value INT);\n\
        T1: BEGIN;\nT1: INSERT INTO t (value) VALUES (1);\nT2: INSERT INTO t (value) VALUES (2), (3);\n\
        T1: ROLLBACK;\nT1: SELECT id FROM t;";
    for run in [MYSQL, POSTGRESQL].map(|level| run(text, level)) {
        assert_eq!(replies(&run)[3], "T1 [2, 3]");
        assert_eq!(run.serial(), Serial::Order(vec![1, 0]));
    }
}

#[test]
fn only_a_run_whose_transactions_all_commit_is_good() {
    let label = |text: &str| {
        let verdict = run(&format!("{TABLE}{text}"), POSTGRESQL).verdict();
        (verdict.label, verdict.mood == sql::Mood::Good)
    };
    assert_eq!(label("T1: DELETE FROM t;\nT2: DELETE FROM t;"), ("both commit".into(), true));
    for (text, expected) in [
        ("T1: COMMIT;", "no transaction"),
        ("T1: BEGIN;\nT1: DELETE FROM t;", "T1 stays open"),
        ("T1: BEGIN;\nT1: DELETE FROM t;\nT2: DELETE FROM t;", "T2 still waits"),
        ("T1: BEGIN;\nT1: DELETE FROM t;\nT1: ROLLBACK;", "T1 rolls back"),
        ("T1: INSERT INTO t VALUES (1, 0);", "T1: duplicate key"),
        (LOST_UPDATE, "lost update"),
        ("T1: SELECT 1;\nT2: DELETE FROM t WHERE id = 9;", "both commit"),
    ] {
        assert_eq!(label(text), (expected.into(), false));
    }
}

#[test]
fn a_line_of_locks_keeps_the_ends_of_a_gap_among_many_keys() {
    let rows = Vec::from_iter((1..=50).map(|it| format!("({})", 10 * it))).join(", ");
    let text = format!(
        "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES {rows};\n\
         T1: BEGIN;\nT1: DELETE FROM t WHERE id = 405;\nT2: INSERT INTO t VALUES (407);"
    );
    let run = run(&text, MYSQL);
    let [line] = &run.server().lock_lines(4)[..] else { panic!("one index has locks") };
    let keys = Vec::from_iter(line.keys.iter().map(|key| key.as_deref().unwrap_or("…")));
    assert_eq!(keys, ["10", "…", "400", "407", "410", "…"]);
    assert_eq!(Vec::from_iter(line.spans.iter().map(|it| (it.from, it.to))), [(3, 5), (4, 4)]);
    assert_eq!(
        run.transcript().sentence,
        "T2 waits for T1, because it needs to insert into the gap (400, 410) of t.PRIMARY"
    );
}
