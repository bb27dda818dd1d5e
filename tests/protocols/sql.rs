//! SQL as a subject: its steps, its choices and its refusals. `crates/sql` tests the model itself.

use consensus_playground::scenario::text;
use consensus_playground::timeline::Timeline;

const CROSSING: &str = "action n1 step-T1\naction n1 step-T2\naction n1 step-T1\n";

fn open(lines: &str) -> Result<Timeline, String> {
    let scenario =
        text::parse(&format!("protocol sql\n{lines}\n")).map_err(|error| error.to_string())?;
    Timeline::open(scenario).map_err(|error| error.to_string())
}

fn passes(lines: &str) {
    let timeline = open(lines).unwrap();
    let scenario = timeline.scenario();
    assert_eq!(text::parse(&text::print(scenario)).as_ref(), Ok(scenario));
    crate::common::command::ends(0, &["run", "-"], Some(&text::print(scenario)));
}

#[test]
fn a_choice_names_the_victim_and_the_seed_does_not() {
    for seed in 1..4 {
        let ending = "action n1 step-T2\naction n1 step-T1\naction n1 step-T2\n\
            expect n1 value invoices (1, 10, 'tea'), (2, 20, 'jam'), (3, 30, 'oil'),";
        passes(&format!("seed {seed}\n{CROSSING}{ending} (4, 24, 'ink')"));
        passes(&format!("seed {seed}\n{CROSSING}choose n1 1\n{ending} (5, 27, 'pen')"));
    }
}

#[test]
fn a_connection_without_a_statement_refuses_its_step() {
    passes("action n1 step-T1\naction n1 step-T3\nexpect refused");
}

#[test]
fn a_level_that_cannot_run_the_text_is_refused() {
    let text = "program\nCREATE TABLE t (id INT);\nT1: DELETE FROM t RETURNING id;";
    assert!(open(text).err().unwrap().contains("line 2, column 19 of the SQL: RETURNING"));
    assert!(open(&format!("set level postgresql-serializable\n{text}")).is_ok());
}

#[test]
fn the_server_does_not_crash() {
    assert!(open("crash n1").err().unwrap().contains("the SQL model has no crashes"));
}
