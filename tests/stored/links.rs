//! Stored links `#v1.` decode as they did, and replay to their fingerprints.

use std::path::{Path, PathBuf};

use consensus_playground::scenario::link::{Link, decode, encode};
use consensus_playground::scenario::{presets, text};
use consensus_playground::timeline::{BranchId, Moment, Timeline};

use super::is_recording;

#[test]
fn links_of_the_past_are_kept_for_ever() {
    let mut count = 0;
    for line in include_str!("links/v1.txt").lines().filter(|line| !line.starts_with('#')) {
        let (link, said) = line.split_once('\t').unwrap();
        let found = decode(link).unwrap();
        assert_eq!(Ok(&found.scenario), text::parse(&said.replace("\\n", "\n")).as_ref(), "{link}");
        assert_eq!(encode(&found), link, "today it would be another link");
        count += 1;
    }
    assert!(count >= 5);
}

/// Recorded runs that show a fault which was corrected since, and the fault: each still opens and plays to
/// its end, but is another run.
const CORRECTED: &[(&str, &str)] =
    &[("raft/log-lost-in-a-restart", "a crash took the whole log, not only what was not synced")];

/// Adds to the present version's file each link of a built-in run that none of `files` has.
fn record_links(folder: &Path, files: &[PathBuf]) {
    let kept: String = files.iter().map(|file| std::fs::read_to_string(file).unwrap()).collect();
    let present = folder.join(concat!(env!("CARGO_PKG_VERSION"), ".txt"));
    let mut lines = std::fs::read_to_string(&present).unwrap_or_default();
    for preset in presets::all() {
        let scenario = text::parse(preset.text).unwrap();
        let timeline = Timeline::open(scenario.clone()).unwrap();
        let branch = BranchId(0);
        let end = Moment { branch, index: timeline.length(branch) };
        let link = Link { scenario, recorded: Some(timeline.record(end)) };
        let link = encode(&link);
        if !kept.contains(&link) {
            lines += &format!("{}\t{link}\n", preset.id);
        }
    }
    if !lines.is_empty() {
        std::fs::write(present, lines).unwrap();
    }
}

/// A change that makes one of these runs diverge breaks links that people have.
#[test]
fn runs_of_every_version_still_replay() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/links/runs");
    let files = || -> Vec<PathBuf> {
        std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect()
    };
    if is_recording() {
        record_links(&folder, &files());
    }
    for path in files() {
        let version = path.file_stem().unwrap().to_string_lossy().into_owned();
        let lines = std::fs::read_to_string(&path).unwrap();
        for line in lines.lines() {
            let (name, link) = line.split_once('\t').unwrap();
            let Link { scenario, recorded } = decode(link).unwrap();
            let timeline = Timeline::open(scenario).unwrap();
            // Some commands print links without a fingerprint. `facts/link-contents.txt` has theirs.
            assert!(recorded.is_some() || version.ends_with("-samples"), "{version}: {name}");
            let divergence = recorded.and_then(|recorded| timeline.divergence(&recorded));
            if !CORRECTED.iter().any(|(corrected, _)| *corrected == name) {
                assert_eq!(divergence, None, "{version}: {name}");
            }
        }
    }
}
