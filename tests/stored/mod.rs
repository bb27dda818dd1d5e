//! What people stored with a release still opens. README.md describes the data.

mod append_only;
mod links;
mod scenarios;

use std::process::Command;

use serde_json::Value;

/// True while a release is being recorded.
fn is_recording() -> bool {
    std::env::var_os("RECORD_RELEASE").is_some_and(|value| value == "1")
}

/// A line of `facts/files.txt` has a command, a JSON pointer into its output, and the value there.
#[test]
fn stored_files_give_the_results_that_they_gave() {
    let split =
        |line: &'static str| <[&str; 3]>::try_from(Vec::from_iter(line.split('\t'))).unwrap();
    let facts: Vec<_> = include_str!("facts/files.txt").lines().map(split).collect();
    for facts in facts.chunk_by(|one, other| one[0] == other[0]) {
        let output = Command::new(env!("CARGO_BIN_EXE_consensus-playground"))
            .args(facts[0][0].split(' '))
            .arg("--json")
            .current_dir("tests/stored")
            .output()
            .unwrap();
        let first_line = output.stdout.split(|byte| *byte == b'\n').next().unwrap();
        let printed: Value = serde_json::from_slice(first_line).unwrap_or_default();
        for [command, pointer, value] in facts {
            let expected: Value = serde_json::from_str(value).unwrap();
            assert_eq!(printed.pointer(pointer), Some(&expected), "{command}: {output:?}");
        }
    }
}
