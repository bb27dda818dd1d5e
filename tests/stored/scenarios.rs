//! The scenario texts of the releases meet their expectations and reach their goals, and their names still
//! open a scenario.

use consensus_playground::course::{validate_blocks, verify_blocks};
use consensus_playground::scenario::{presets, text, transcript};

use super::is_recording;
use crate::common::tier::sample;

const RECORD: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored/scenarios.txt");

/// The record. With `RECORD_RELEASE=1`, new and changed scenarios are added first.
fn record() -> String {
    let mut record = std::fs::read_to_string(RECORD).unwrap();
    if is_recording() {
        let is_narration = |line: &str| {
            let keyword = line.split_whitespace().next().unwrap_or_default();
            // The indented lines are those of moves and goals, which need their titles.
            let is_needed = line.starts_with(' ') && keyword == "title";
            keyword.ends_with(".zh")
                || !is_needed && ["", "title", "about", "note", "hint"].contains(&keyword)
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
fn stored_scenario_texts_still_run() {
    let record = record();
    let stored: Vec<&str> = record.split("\n== ").skip(1).collect();
    assert!(stored.len() >= 900);
    let mut playable = Vec::new();
    for (id, source) in stored.iter().map(|it| it.split_once('\n').unwrap()) {
        assert!(presets::find(id).is_some(), "{id} is gone");
        let scenario = text::parse(source).unwrap_or_else(|error| panic!("{id}: {error}"));
        let report = transcript::report(&scenario);
        assert!(report.failures.is_empty(), "{id}: {:?}", report.failures);
        let has_blocks = !scenario.blocks.is_empty();
        assert!(report.expectations > 0 || has_blocks, "{id} checks nothing");
        if has_blocks {
            validate_blocks(&scenario).unwrap_or_else(|error| panic!("{id}: {error}"));
            playable.push((id, scenario));
        }
    }
    assert!(playable.len() >= 43);
    for (id, scenario) in sample(playable) {
        let complaints = verify_blocks(&scenario);
        assert!(complaints.is_empty(), "{id}: {complaints:?}");
    }
}
