//! The data in this folder only grows. `checksums.txt` has the length and the hash that each file had at each
//! release, and the file must still begin with those bytes.

use std::fs;
use std::path::Path;

use walkdir::WalkDir;

use super::is_recording;

const FOLDER: &str = "tests/stored";
const CHECKSUMS: &str = "tests/stored/checksums.txt";

fn entry(path: &str, bytes: &[u8]) -> String {
    let hash: String =
        hmac_sha256::Hash::hash(bytes)[..8].iter().map(|it| format!("{it:02x}")).collect();
    format!("{path} {} {hash}", bytes.len())
}

fn is_kept(line: &str, bytes: &[u8]) -> bool {
    let mut words = line.split(' ');
    let (path, length) = (words.next().unwrap(), words.next().unwrap().parse().unwrap());
    bytes.get(..length).is_some_and(|beginning| entry(path, beginning) == line)
}

/// The paths of the data, relative to the folder. The other files at its top are the tests themselves.
fn data_files() -> Vec<String> {
    let files = WalkDir::new(FOLDER).min_depth(2).sort_by_file_name().into_iter();
    let files = files.map(Result::unwrap).filter(|file| file.file_type().is_file());
    let relative =
        |path: &Path| path.strip_prefix(FOLDER).unwrap().to_string_lossy().replace('\\', "/");
    files.map(|file| relative(file.path())).chain(["scenarios.txt".to_owned()]).collect()
}

#[test]
fn no_stored_data_is_changed_or_removed() {
    let read = |path: &str| fs::read(Path::new(FOLDER).join(path)).unwrap_or_default();
    let mut checksums = fs::read_to_string(CHECKSUMS).unwrap();
    for line in checksums.lines() {
        let path = line.split(' ').next().unwrap();
        assert!(is_kept(line, &read(path)), "{FOLDER}/{path} has changed: only append to it");
    }
    if is_recording() {
        for line in data_files().iter().map(|path| entry(path, &read(path)) + "\n") {
            if !checksums.contains(&line) {
                checksums += &line;
            }
        }
        fs::write(CHECKSUMS, &checksums).unwrap();
    }
    assert!(checksums.lines().count() > 40, "{CHECKSUMS} has lost its lines");
}

#[test]
fn a_file_may_grow_but_not_change() {
    let line = entry("links.txt", b"one\ntwo\n");
    assert!(is_kept(&line, b"one\ntwo\n") && is_kept(&line, b"one\ntwo\nthree\n"));
    assert!(!is_kept(&line, b"one\n") && !is_kept(&line, b"one\ntoo\n") && !is_kept(&line, b""));
}
