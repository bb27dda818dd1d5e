//! `sql`: the recordings of real servers, every order, and refusals.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::common::command::{complains, ends, json};
use crate::common::scratch::Scratch;

const INVOICES: &str = "src/protocols/sql/usual.sql";
const TABLE: &str =
    "CREATE TABLE t (id INT PRIMARY KEY, value INT); INSERT INTO t VALUES (1, 10);\n";

fn every_order(status: i32, level: &str, text: &str) -> Value {
    json(&ends(status, &["sql", "-", "--level", level, "--every-order", "--json"], Some(text)))
}

/// Each NAME.json has the results of NAME.sql on MySQL 9.6 and PostgreSQL 15.
#[test]
fn the_likeliest_outcome_is_that_of_the_real_server() {
    let mut compared = 0;
    for entry in
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/command/sql")).unwrap()
    {
        let path = entry.unwrap().path();
        if path.extension().is_some_and(|it| it == "sql") {
            let recorded = fs::read_to_string(path.with_extension("json")).unwrap();
            let recorded: Value = serde_json::from_str(&recorded).unwrap();
            for (level, real) in recorded.as_object().unwrap() {
                let model = json(&ends(
                    0,
                    &["sql", path.to_str().unwrap(), "--level", level, "--json"],
                    None,
                ));
                let pair = |it: &Value| (it["statements"].clone(), it["tables"].clone());
                assert_eq!(pair(&model), pair(real), "{} at {level}", path.display());
                compared += 1;
            }
        }
    }
    assert_eq!(compared, 54);
}

#[test]
fn the_text_names_the_index_the_gap_and_each_victim() {
    let text = ends(0, &["sql", INVOICES, "--level", "mysql/repeatable-read", "--locks"], None);
    for part in [
        "gets no rows; locks the gap (20, 30) [index by_num]",
        "T1 waits for an insert intention lock on the gap (20, 30) of invoices.by_num",
        "Outcome 2 of 2",
    ] {
        assert!(text.contains(part), "{part}\n{text}");
    }
}

#[test]
fn the_link_of_each_outcome_replays_that_outcome() {
    let report =
        json(&ends(0, &["sql", INVOICES, "--level", "mysql-repeatable-read", "--json"], None));
    let first_rows = "(1, 10, 'tea'), (2, 20, 'jam'), (3, 30, 'oil')";
    for (outcome, row) in
        [(&report, "(4, 24, 'ink')"), (&report["otherOutcomes"][0], "(5, 27, 'pen')")]
    {
        let scenario = ends(0, &["show", outcome["link"].as_str().unwrap()], None);
        let claim = format!("\nexpect n1 value invoices {first_rows}, {row}\nprogram 2\n");
        ends(0, &["run", "-"], Some(&scenario.replace("\nprogram 2\n", &claim)));
    }
    assert!(ends(0, &["show", INVOICES], None).contains("action n1 step-T2"));
}

#[test]
fn twelve_of_twenty_orders_deadlock_as_on_the_real_server() {
    let text = fs::read_to_string(INVOICES).unwrap();
    let orders = &every_order(1, "mysql/repeatable-read", &text)["orders"];
    let counts = ["deadlock", "notSerializable"].map(|class| &orders[class]["count"]);
    assert_eq!((&orders["count"], counts), (&json!(20), [&json!(12), &json!(0)]));
    assert_eq!(every_order(0, "mysql/read-committed", &text)["conclusion"]["checked"], 20);
}

#[test]
fn every_order_finds_a_lost_update_that_the_written_order_lacks() {
    let deposit = |name: &str| {
        let statements =
            ["BEGIN", "SELECT value FROM t", "UPDATE t SET value = :read + 1", "COMMIT"];
        statements.map(|it| format!("{name}: {it};\n")).concat()
    };
    let text = format!("{TABLE}{}{}", deposit("T1"), deposit("T2"));
    let report = every_order(1, "postgresql/read-committed", &text);
    assert_eq!(report["serializable"], true);
    assert_eq!(report["orders"]["notSerializable"]["count"], 18);
    assert_eq!(report["orders"]["notSerializable"]["example"]["tables"]["t"], json!([[1, 11]]));
    assert_eq!(every_order(0, "postgresql/repeatable-read", &text)["orders"]["error"]["count"], 18);
}

#[test]
fn every_order_does_not_pass_without_evidence() {
    let many = |name: &str| format!("{name}: SELECT 1;\n").repeat(25);
    for (labelled, kind) in [
        ("T1: DELETE FROM t;\nT1: SELECT 1;".to_owned(), "nothing-checked"),
        ("T1: DELETE FROM t WHERE id = 9;\nT2: SELECT * FROM t;".to_owned(), "nothing-checked"),
        ("T1: COMMIT;\nT2: ROLLBACK;".to_owned(), "nothing-checked"),
        ("T1: BEGIN;\nT1: SELECT * FROM t;\nT2: DELETE FROM t;".to_owned(), "unfinished"),
        (["T1", "T2", "T3", "T4"].map(many).concat(), "limit"),
    ] {
        let report = every_order(3, "mysql/serializable", &format!("{TABLE}{labelled}"));
        assert_eq!(report["conclusion"]["reasons"][0]["kind"], kind, "{labelled}");
    }
}

#[test]
fn unknown_sql_is_bad_input_with_its_position() {
    let text = format!("{TABLE}T1: SELECT * FROM t JOIN s;\n");
    let file = Scratch::new("join.sql", text.as_bytes());
    let scenario = format!("protocol sql\nprogram\n{text}");
    for (arguments, input, position) in [
        (&["sql", file.path(), "--level", "mysql/serializable"][..], "", ":2:21"),
        (&["run", file.path()], "", ":2:21"),
        (&["run", "-"], &scenario, ":4:21"),
    ] {
        let error = complains(arguments, input.as_bytes());
        assert!(error.contains(position) && error.contains("joins are not modelled"), "{error}");
    }
    assert!(
        complains(&["sql", INVOICES, "--level", "oracle"], b"").contains("mysql/repeatable-read")
    );
}

#[test]
fn a_violation_names_its_choice_and_its_link_replays_it() {
    let upsert = |[a, b]: [u8; 2]| {
        format!(
            "INSERT INTO t VALUES ({a}, 0), ({b}, 0) ON CONFLICT (id) DO UPDATE SET value = t.value + 1;"
        )
    };
    let text = format!("{TABLE}T1: {}\nT2: {}", upsert([1, 2]), upsert([2, 1]));
    let report = every_order(1, "postgresql/read-committed", &text);
    let example = &report["orders"]["deadlock"]["example"];
    assert_eq!(example["condition"], "another statement overtakes the one in line 2");
    assert_eq!(
        (&report["orders"]["isCounted"], &report["version"]),
        (&json!(false), &json!("PostgreSQL 15"))
    );
    assert_eq!(
        report["connections"][1],
        json!({ "name": "T2", "statements": 1, "impliesBegin": false })
    );
    let scenario = ends(0, &["show", example["link"].as_str().unwrap()], None);
    let claim = scenario.replace("\nprogram 2\n", "\nexpect n1 result deadlock\nprogram 2\n");
    assert_ne!(claim, scenario);
    ends(0, &["run", "-"], Some(&claim));
}

/// Release 0.4.0 made both links, and printed this fingerprint.
#[test]
fn a_stored_link_replays_its_run_or_shows_its_text_with_the_question() {
    let link = include_str!("sql/without-begin.link").trim();
    assert!(ends(0, &["run", link], None).contains("fingerprint 319dc0abe7c5504e"));
    let scenario = ends(0, &["show", link], None);
    every_order(1, "mysql/repeatable-read", scenario.split_once("\nprogram\n").unwrap().1);
    let error = complains(&["show", include_str!("sql/unclear-heading.link").trim()], b"");
    assert!(error.contains("it is unclear") && error.contains("-- Meanwhile"), "{error}");
}

#[test]
fn the_remedies_in_the_answers_hold_in_every_order() {
    for name in [
        "conditional-update",
        "for-update",
        "insert-first",
        "locking-read-first",
        "optimistic",
        "retry-in-new-transaction",
        "same-order",
        "skip-locked",
        "ssi",
        "three-inserts-in-turn",
        "unique-and-upsert",
        "update-with-index",
    ] {
        let scenario = fs::read_to_string(format!("scenarios/sql/{name}.txt")).unwrap();
        let level = scenario.lines().find_map(|it| it.strip_prefix("set level ")).unwrap();
        every_order(0, level, scenario.split_once("\nprogram\n").unwrap().1);
    }
}
