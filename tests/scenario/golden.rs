//! The transcripts and fingerprints of the shipped scenarios, in `tests/golden`.
//!
//! `cargo xtask update` rewrites them by running this module; read the difference before you commit it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use consensus_playground::scenario::{presets, text, transcript};

use super::shipped::for_every_preset;
use crate::common::rewrites_goldens;

pub(super) const REWRITE: &str = "cargo xtask update";
/// The length of the long runs; the test of the WebAssembly module plays as far.
const LONG_RUN_ACTIONS: u32 = 5000;

fn golden_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden")
}

/// Compares with a golden file, or rewrites it; what is wrong, where something is.
fn compare(name: &str, found: &str) -> Option<String> {
    let path = golden_folder().join(name);
    if fs::read_to_string(&path).is_ok_and(|expected| expected == found) {
        return None;
    }
    if rewrites_goldens() {
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, found).unwrap();
        return None;
    }
    let Ok(expected) = fs::read_to_string(&path) else {
        return Some(format!("tests/golden/{name} is missing; write it with `{REWRITE}`"));
    };
    let (old, new): (Vec<_>, Vec<_>) = (expected.lines().collect(), found.lines().collect());
    let same = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
    Some(format!(
        "tests/golden/{name}, line {}:\n  was  {}\n  is   {}\nIf it is meant: `{REWRITE}`",
        same + 1,
        old.get(same).unwrap_or(&"(the end)"),
        new.get(same).unwrap_or(&"(the end)"),
    ))
}

#[test]
fn transcripts_are_as_they_were() {
    for_every_preset(|preset, scenario| {
        let found = transcript::report(scenario).lines.join("\n") + "\n";
        compare(&format!("{}.txt", preset.id), &found).map_or(Ok(()), Err)
    });
}

#[test]
#[ignore = "large"]
fn long_runs_end_as_they_did() {
    let fingerprints: BTreeMap<&str, String> = presets::all()
        .into_iter()
        .map(|preset| {
            let scenario = text::parse(preset.text).unwrap();
            let fingerprint = transcript::play(&scenario, LONG_RUN_ACTIONS).unwrap();
            (preset.id, format!("{fingerprint:016x}"))
        })
        .collect();
    let found = serde_json::to_string_pretty(&fingerprints).unwrap() + "\n";
    if let Some(why) = compare("long-runs.json", &found) {
        panic!("{why}");
    }
}

#[test]
fn no_golden_file_is_without_its_scenario() {
    let mut known: BTreeSet<PathBuf> =
        presets::all().iter().map(|preset| PathBuf::from(format!("{}.txt", preset.id))).collect();
    known.insert(PathBuf::from("long-runs.json"));
    let mut folders = vec![golden_folder()];
    let mut count = 0;
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.strip_prefix(golden_folder()).unwrap().to_owned();
            if !known.contains(&name) {
                assert!(rewrites_goldens(), "no scenario has {}: run `{REWRITE}`", path.display());
                fs::remove_file(path).unwrap();
            }
            count += 1;
        }
    }
    assert!(count > 1, "there is no golden file");
}
