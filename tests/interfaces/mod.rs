//! What the manual shows, as lists of facts that are compared with the files in `golden/`.

mod command_line;

use std::collections::BTreeSet;
use std::fs;

use crate::common::rewrites_goldens;

type Facts = BTreeSet<String>;

/// Fails unless the golden file has exactly these facts. Lines for which `is_checked` is false are ignored.
fn assert_golden(name: &str, present: &Facts, is_checked: impl Fn(&String) -> bool) {
    let path = format!("tests/interfaces/golden/{name}.txt");
    let text = fs::read_to_string(&path).unwrap();
    let (golden, unchecked): (Facts, Facts) = text.lines().map(str::to_owned).partition(is_checked);
    if rewrites_goldens() {
        let lines: String = present.union(&unchecked).map(|fact| format!("{fact}\n")).collect();
        return fs::write(path, lines).unwrap();
    }
    let lost = golden.difference(present).map(|fact| format!("- {fact}\n"));
    let new = present.difference(&golden).map(|fact| format!("+ {fact}\n"));
    let changes: String = lost.chain(new).collect();
    assert!(
        changes.is_empty(),
        "{path} differs:\n{changes}If that is meant, rewrite it with UPDATE_GOLDENS=1. \
         A line with - needs an upgrade step in CHANGELOG.md."
    );
}
