//! A released interface as a list of facts, one a line, in `facts/`. A later version may add facts and must
//! keep all.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

pub type Facts = BTreeSet<String>;

fn path(name: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/released/facts/{name}.txt"))
}

/// True while a release is being recorded.
pub fn is_freezing() -> bool {
    std::env::var_os("FREEZE").is_some_and(|value| value == "1")
}

/// The released facts. With `FREEZE=1` the present ones are added first; none is ever removed.
pub fn released(name: &str, present: &Facts) -> Facts {
    let text = fs::read_to_string(path(name)).unwrap_or_default();
    let mut facts: Facts = text.lines().map(str::to_owned).collect();
    if is_freezing() {
        facts.extend(present.iter().cloned());
        fs::write(path(name), lines(facts.iter())).unwrap();
    }
    assert!(!facts.is_empty(), "{} is missing or empty", path(name).display());
    facts
}

pub fn lines<'a>(facts: impl Iterator<Item = &'a String>) -> String {
    facts.map(|fact| format!("{fact}\n")).collect()
}
