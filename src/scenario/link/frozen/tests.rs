//! Checks the archives, and adds to them when a release is recorded.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use super::*;
use crate::scenario::blocks::start_block;
use crate::scenario::link::{DEFLATE_LEVEL, Link, content, decode, sealed};
use crate::scenario::{DEPARTURE, presets, text};
use crate::timeline::Timeline;

/// A line for each version ever frozen: the run's id, its archive, its content's checksum and its link.
const LEDGER: &str = "tests/stored/links/frozen.txt";
/// The reader of a link downloads one whole archive; the writer, all archives of the subject.
const RUNS_PER_ARCHIVE: usize = 10;

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn ledger() -> Vec<[String; 4]> {
    let fields = |line: &str| line.split(' ').map(String::from).collect::<Vec<_>>().try_into();
    fs::read_to_string(path(LEDGER)).unwrap().lines().map(|line| fields(line).unwrap()).collect()
}

fn packed(source: &str) -> Vec<u8> {
    let link = Link { scenario: text::parse(source).unwrap(), recorded: None };
    content::write(&link)
}

fn checksum(content: &[u8]) -> String {
    format!("{:08x}", crc32fast::hash(content))
}

fn save(name: &str, lines: &[String]) {
    let json = serde_json::to_string_pretty(lines).unwrap() + "\n";
    fs::write(path(&format!("scenarios/frozen/{name}.json")), json).unwrap();
}

/// The bytes of an archive of these runs.
fn archive_of(runs: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let first = &runs[0].1;
    let mut bytes = first.clone();
    // The runs begin with the same source code, which can be too long for deflate to see the repetition.
    for (_, content) in &runs[1..] {
        let shared = first.iter().zip(content).take_while(|(one, other)| one == other).count();
        bytes.extend(&content[shared..]);
    }
    // A run gains these texts as soon as the user changes it.
    bytes.extend(DEPARTURE.concat().bytes());
    for link in runs.iter().map(|(_, content)| content::read(content).unwrap()) {
        if !link.scenario.blocks.is_empty() {
            bytes.extend(start_block(&link.scenario).bytes());
        }
    }
    bytes
}

/// Writes an archive of these runs, enters them in the ledger, and returns the archive's name.
fn freeze(runs: &[(&str, Vec<u8>)]) -> String {
    let bytes = archive_of(runs);
    let name = archive_name(bytes[0], crc32fast::hash(&bytes));
    let deflated = miniz_oxide::deflate::compress_to_vec(&bytes, DEFLATE_LEVEL);
    let ids = runs.iter().map(|(id, _)| (*id).to_owned());
    save(&name, &Vec::from_iter(ids.chain([URL_SAFE_NO_PAD.encode(deflated)])));
    let mut ledger = fs::read_to_string(path(LEDGER)).unwrap();
    for (id, content) in runs {
        ledger += &format!("{id} {name} {} {}\n", checksum(content), delta_link(content, &bytes));
    }
    fs::write(path(LEDGER), ledger).unwrap();
    name
}

/// Archives the runs that are new or changed since the last release, and rewrites the index.
fn freeze_changed_runs() {
    let frozen = BTreeMap::from_iter(ledger().into_iter().map(|[_, name, sum, _]| (sum, name)));
    let (mut index, mut changed) = (BTreeSet::new(), BTreeMap::<_, Vec<_>>::new());
    for preset in presets::all() {
        let content = packed(preset.text);
        let key = subject_key(&content).unwrap();
        match frozen.get(&checksum(&content)) {
            Some(name) => _ = index.insert(format!("{key} {name}")),
            None => changed.entry(key).or_default().push((preset.id, content)),
        }
    }
    for (key, runs) in changed {
        index.extend(runs.chunks(RUNS_PER_ARCHIVE).map(|runs| format!("{key} {}", freeze(runs))));
    }
    save(INDEX, &Vec::from_iter(index));
}

#[test]
fn an_archive_holds_its_source_once_and_gives_short_links() {
    let source = format!("{}memory(needle = 0)\n", "# A long model.\n".repeat(2500));
    let run = |id| (id, packed(&format!("protocol written\ntitle {id}\nprogram\n{source}")));
    let runs = ["One", "Two", "Three"].map(run);
    let bytes = archive_of(&runs);
    assert_eq!(bytes.windows(6).filter(|word| word == b"needle").count(), 1);
    for (id, content) in &runs {
        assert!(delta_link(content, &bytes).len() < 60, "{id}");
    }
}

/// With `RECORD_RELEASE=1`, archives the changed runs afterwards.
#[test]
fn every_version_that_a_link_can_name_is_kept() {
    let mut names = BTreeSet::from([INDEX.to_owned()]);
    for [id, name, sum, link] in ledger() {
        assert_eq!(unsealed(&link).map(|content| checksum(&content)), Ok(sum), "{id}");
        names.insert(name);
    }
    let files = presets::folder().get_dir("frozen").unwrap().files();
    let stems = files.map(|file| file.path().file_stem().unwrap().to_string_lossy().into_owned());
    assert_eq!(names, stems.collect(), "{LEDGER} names every archive");
    for line in file(INDEX).unwrap() {
        assert!(names.contains(line.split_once(' ').unwrap().1), "the index names {line}");
    }
    if std::env::var_os("RECORD_RELEASE").is_some_and(|value| value == "1") {
        freeze_changed_runs();
    }
}

#[test]
#[ignore = "large"]
fn every_frozen_version_replays() {
    for [id, name, _, link] in ledger() {
        assert!(Timeline::open(decode(&link).unwrap().scenario).is_ok(), "{id} in {name}");
    }
}

#[test]
fn an_edited_run_with_edited_source_is_short_and_loses_nothing() {
    // The archived version, since the run may have changed after the last release.
    let [.., link] =
        ledger().into_iter().rfind(|[id, ..]| id == "written/pbft-normal-case").unwrap();
    let archived = text::print(&decode(&link).unwrap().scenario);
    let edited =
        archived.replacen("\ndef ", "\n# 我的\ndef ", 3).replace("\ntitle ", "\ntitle My ");
    let content = packed(&edited);
    let whole = sealed(content.clone());
    let short = shorten(&whole).unwrap();
    assert!(whole.len() > 4000 && short.len() < 200, "{} and {short}", whole.len());
    assert_eq!(unsealed(&format!("(https://example.org/#{short}).")), Ok(content));
}

#[test]
fn a_run_that_shares_little_stays_self_contained() {
    let note: String = (0..200).map(|number| (number * 7919).to_string()).collect();
    for source in [
        "protocol raft\ncrash n1".to_owned(),
        format!("protocol raft\nnote {}", &note[..900]),
        format!("protocol written\nprogram\n# {note}\nmemory(n = 0)\n"),
    ] {
        let link = sealed(packed(&source));
        assert_eq!(shorten(&link), Ok(link));
    }
}

#[test]
fn an_unknown_or_altered_archive_is_refused() {
    let content = packed("protocol raft");
    let error = decode(&delta_link(&content, b"123456789")).unwrap_err().to_string();
    assert!(error.contains("scenarios/frozen/raft-cbf43926.json is missing"), "{error}");
    let [_, name, ..] = &ledger()[0];
    let lines = file(name).unwrap();
    assert!(unpack(name, &lines).is_some() && unpack("raft-cbf43926", &lines).is_none());
}

#[test]
fn a_delta_stays_within_its_dictionary_and_the_size_limit() {
    let read = |bytes: &[u8]| delta::read(&mut Reader::new(bytes), &[7; 100]);
    assert_eq!(read(&[1, 5, 2, 98, 0]), Ok(vec![5, 7, 7]));
    let oversized = [[0, 100, 0].repeat(CONTENT_BYTES_MAX / 100 + 1), vec![0]].concat();
    for wrong in [&[][..], &[0, 2, 99, 0], &[0, 101, 0, 0], &[0, 2, 0], &[3, 1], &oversized] {
        assert!(read(wrong).is_err());
    }
}
