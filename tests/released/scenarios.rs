//! The scenario texts of the release meet their expectations, and their names still open a scenario.

use consensus_playground::scenario::{presets, text, transcript};

use crate::released::facts::is_freezing;

const RECORD: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/scenarios.txt");

/// The record. With `FREEZE=1`, new and changed scenarios are added first.
fn record() -> String {
    let mut record = std::fs::read_to_string(RECORD).unwrap();
    if is_freezing() {
        let is_narration = |line: &str| {
            matches!(line.split([' ', '.']).next(), Some("" | "title" | "about" | "note"))
        };
        for preset in presets::all() {
            let lines: Vec<&str> = preset.text.lines().filter(|line| !is_narration(line)).collect();
            let entry = format!("== {}\n{}\n", preset.id, lines.join("\n"));
            if !record.contains(&entry) {
                record += &entry;
            }
        }
        std::fs::write(RECORD, &record).unwrap();
    }
    record
}

#[test]
fn released_scenario_texts_still_run() {
    let record = record();
    let released: Vec<&str> = record.split("\n== ").skip(1).collect();
    assert!(released.len() >= 497);
    for (id, source) in released.iter().map(|it| it.split_once('\n').unwrap()) {
        assert!(presets::find(id).is_some(), "{id} is gone");
        let scenario = text::parse(source).unwrap_or_else(|error| panic!("{id}: {error}"));
        let report = transcript::report(&scenario);
        assert!(
            report.failures.is_empty() && report.expectations > 0,
            "{id}: {:?}",
            report.failures
        );
    }
}
