//! Checks that examples are found by name and by source, in all their released versions.

use std::fs;

use super::*;

const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/content/subjects/released.txt");

#[test]
fn an_example_is_recognised_by_its_source_until_that_is_edited() {
    assert_eq!(EXAMPLES[0].name, DEFAULT);
    for Example { name, source: text, .. } in EXAMPLES {
        assert_eq!(source(name), Some(*text));
        assert_eq!(name_of(text), Some(*name), "run `cargo xtask update`");
        assert_eq!(name_of(&format!("{text}limit = 1\n")), None);
    }
    assert_eq!((source("versions"), source(""), name_of("")), (None, None, None));
}

/// With `RECORD_RELEASE=1`, adds the present versions to the record first.
#[test]
fn every_released_version_is_known() {
    let mut record = fs::read_to_string(RELEASED).unwrap();
    if std::env::var_os("RECORD_RELEASE").is_some_and(|value| value == "1") {
        for (name, _) in versions() {
            let line = format!("{name} {}\n", checksum(source(name).unwrap()));
            if !record.contains(&line) {
                record += &line;
            }
        }
        fs::write(RELEASED, &record).unwrap();
    }
    assert!(record.lines().count() > 100);
    for (name, checksum) in record.lines().map(|line| line.split_once(' ').unwrap()) {
        let is_known = versions().any(|(known, rest)| known == name && rest.contains(checksum));
        assert!(is_known, "stored scenarios name the model {name}, so it must keep its name");
    }
}
