//! The names of anomalies.

use sql::{Database, Isolation, Serial};

use super::{Level, MYSQL, POSTGRESQL, TABLE, run};

const READ_UNCOMMITTED: Level = (Database::MySql, Isolation::ReadUncommitted);
const MYSQL_READ_COMMITTED: Level = (Database::MySql, Isolation::ReadCommitted);
const SNAPSHOT: Level = (Database::PostgreSql, Isolation::RepeatableRead);

/// T1 runs `first` and `last` in one transaction, and T2 commits `between`.
fn around(first: &str, between: &str, last: &str) -> String {
    let labelled =
        |name, all: &str| String::from_iter(all.split("; ").map(|it| format!("{name}: {it};\n")));
    let (first, between, last) =
        (labelled("T1", first), labelled("T2", between), labelled("T1", last));
    format!("{TABLE}T1: BEGIN;\n{first}T2: BEGIN;\n{between}T2: COMMIT;\n{last}T1: COMMIT;")
}

fn label(text: &str, level: Level) -> String {
    run(text, level).verdict().label.to_string()
}

const GET: &str = "SELECT value FROM t WHERE id = 1";
const PUT: &str = "UPDATE t SET value = 11 WHERE id = 1";
const ADD: &str = "INSERT INTO t VALUES (5, 50)";
const LAST: &str = "SELECT id FROM t ORDER BY id DESC LIMIT 1";
const LEAST: &str = "SELECT id FROM t ORDER BY value LIMIT 1";
const COUNT: &str = "SELECT COUNT(*) FROM t";
const MISS: &str = "SELECT * FROM t WHERE id = 5";

#[test]
fn read_committed_shows_each_anomaly_in_both_databases() {
    let both = "UPDATE t SET value = value + 1";
    for (first, between, last, expected) in [
        (GET, PUT, GET, "non-repeatable read"),
        ("SELECT SUM(value) FROM t", PUT, "SELECT SUM(value) FROM t", "non-repeatable read"),
        (MISS, ADD, MISS, "phantom"),
        (COUNT, "DELETE FROM t", COUNT, "phantom"),
        (GET, PUT, "UPDATE t SET value = :read + 5 WHERE id = 1", "lost update"),
        (GET, PUT, "UPDATE t SET value = value - 5 WHERE id = 1", "stale read"),
        (GET, PUT, "UPDATE t SET value = 0 WHERE value > :read", "stale read"),
        (GET, both, "SELECT value FROM t WHERE id = 2", "read skew"),
        (
            GET,
            "SELECT value FROM t WHERE id = 2; DELETE FROM t WHERE id = 1",
            "DELETE FROM t WHERE id = 2",
            "write skew",
        ),
        (
            MISS,
            "SELECT * FROM t WHERE id = 6; INSERT INTO t VALUES (5, 0)",
            "INSERT INTO t VALUES (6, 0)",
            "write skew",
        ),
        (LAST, ADD, LAST, "phantom"),
        (LEAST, "UPDATE t SET value = 5 WHERE id = 2", LEAST, "non-repeatable read"),
        (LAST, &format!("{LAST}; {ADD}"), "INSERT INTO t VALUES (6, 60)", "write skew"),
        (
            GET,
            PUT,
            "UPDATE t SET value = value + 1 WHERE id = 1; UPDATE t SET value = :read WHERE id = 1",
            "lost update",
        ),
        // The counts are equal, so the second query is the cause.
        (
            &format!("{COUNT}; {GET}"),
            &format!("{PUT}; {ADD}; DELETE FROM t WHERE id = 2"),
            &format!("{COUNT}; {GET}"),
            "non-repeatable read",
        ),
        // Neither change matters to T1's queries.
        (GET, ADD, GET, "both commit"),
        ("SELECT id FROM t", PUT, "SELECT id FROM t", "both commit"),
    ] {
        for level in [POSTGRESQL, MYSQL_READ_COMMITTED] {
            let text = around(first, between, last);
            assert_eq!(label(&text, level), expected, "{level:?}\n{text}");
        }
    }
}

#[test]
fn a_missing_key_that_a_write_finds_is_a_phantom() {
    let text =
        around(MISS, ADD, "UPDATE t SET value = 20 WHERE id = 5; SELECT * FROM t WHERE id = 5");
    assert_eq!(label(&text, MYSQL), "phantom");
    assert_eq!(run(&text, SNAPSHOT).verdict().anomaly, None);
}

#[test]
fn the_sentence_has_the_transactions_and_the_steps() {
    let text = around(GET, PUT, "UPDATE t SET value = :read + 5 WHERE id = 1");
    assert_eq!(
        run(&text, MYSQL).verdict().sentence,
        "Lost update: T1 misses T2’s change in step 1, and overwrites it in step 4. \
         No serial order gives this result."
    );
}

#[test]
fn a_value_carried_out_of_its_transaction_can_lose_an_update() {
    let text =
        format!("{TABLE}T1: {GET};\nT2: {PUT};\nT1: UPDATE t SET value = :read + 5 WHERE id = 1;");
    assert_eq!([MYSQL, POSTGRESQL].map(|level| label(&text, level)), ["lost update"; 2]);
}

#[test]
fn only_the_overwriting_of_a_column_that_was_read_loses_an_update() {
    let sell = |buyer| format!("UPDATE t SET value = value - 1, buyer = {buyer} WHERE id = 1");
    let stamped = around(GET, &sell(2), &sell(1)).replace(
        TABLE,
        "CREATE TABLE t (id INT PRIMARY KEY, value INT, buyer INT);\n\
         INSERT INTO t VALUES (1, 1, 0);\n",
    );
    let upsert = "INSERT INTO t VALUES (1, 0) ON CONFLICT (id) \
        DO UPDATE SET value = 0 WHERE t.value = 11";
    for text in [stamped, around(GET, PUT, upsert)] {
        assert_eq!(label(&text, POSTGRESQL), "stale read", "{text}");
    }
}

#[test]
fn a_large_run_is_checked_but_not_named() {
    let rows = Vec::from_iter((3..1000).map(|it| format!("({it}, 0)"))).join(", ");
    let large = |queries: usize| {
        let text = around(&vec![GET; queries].join("; "), PUT, GET);
        label(&text.replace("(2, 20)", &rows), POSTGRESQL)
    };
    assert_eq!([large(23), large(24)], ["non-repeatable read", "not serializable"]);
}

#[test]
fn only_mysql_reads_uncommitted_rows() {
    let text = format!("{TABLE}T1: BEGIN;\nT1: {PUT};\nT2: {GET};\nT1: ROLLBACK;");
    assert_eq!(label(&text, READ_UNCOMMITTED), "dirty read");
    assert_eq!(label(&text, (Database::PostgreSql, Isolation::ReadUncommitted)), "T1 rolls back");
}

#[test]
fn a_cycle_of_three_and_a_skipped_row_have_no_name() {
    let three = around(
        "SELECT * FROM t",
        "UPDATE t SET value = 25 WHERE id = 2",
        "SELECT 1;\nT3: SELECT * FROM t;\nT1: UPDATE t SET value = 0 WHERE id = 1",
    );
    let skipped =
        around("SELECT * FROM t FOR UPDATE", "SELECT * FROM t FOR UPDATE SKIP LOCKED", PUT);
    for text in [three, skipped] {
        let verdict = run(&text, SNAPSHOT).verdict();
        assert_eq!((verdict.facts.serial, verdict.anomaly), (Serial::Impossible, None), "{text}");
    }
}

#[test]
fn a_statement_after_commit_sees_the_new_value() {
    let run = run(&format!("{}\nT1: {GET};", around(GET, PUT, GET)), MYSQL);
    let replies = super::replies(&run);
    assert_eq!([&replies[3], &replies[5]], ["T1 [10]", "T1 [11]"]);
    assert_eq!(run.verdict().anomaly, None);
}

#[test]
fn a_change_that_was_read_again_before_the_write_is_not_lost() {
    let last = format!("{GET} FOR UPDATE; UPDATE t SET value = :read + 1 WHERE id = 1");
    assert_eq!(label(&around(GET, PUT, &last), MYSQL), "non-repeatable read");
}
