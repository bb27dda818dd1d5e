//! The conventions that a machine can check: small files, short lines, no leftovers, no path of
//! somebody's machine, nothing in the core that would make a replay differ, no protocol's name in
//! the page, and every message of the core in both languages.

mod layers;
mod plurals;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use consensus_playground::protocols::{PYTHON, REGISTRY};

const FOLDERS: [&str; 7] = ["src", "crates", "npm", "xtask", "www", "tests", "content/subjects"];
const FILE_LINES_MAX: usize = 600;
const RUST_COLUMNS_MAX: usize = 110;

/// A text file by its path below the root, with `/` between folders.
struct Source {
    path: String,
    text: String,
}

impl Source {
    fn ends(&self, endings: &[&str]) -> bool {
        endings.iter().any(|ending| self.path.ends_with(ending))
    }

    fn is_below(&self, folders: &[&str]) -> bool {
        folders.iter().any(|folder| self.path.starts_with(folder))
    }
}

fn sources() -> Vec<Source> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut folders: Vec<PathBuf> = FOLDERS.iter().map(|folder| root.join(folder)).collect();
    let mut found = Vec::new();
    while let Some(folder) = folders.pop() {
        let entries = fs::read_dir(&folder);
        for entry in entries.unwrap_or_else(|_| panic!("there is no {}", folder.display())) {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_string_lossy().into_owned();
            if path.is_dir() {
                let is_generated = path.ends_with("src/generated");
                if name != "node_modules" && name != "target" && !is_generated {
                    folders.push(path);
                }
                continue;
            }
            // A binary file has no style.
            let Ok(text) = fs::read_to_string(&path) else { continue };
            let path = path.strip_prefix(root).unwrap().to_string_lossy().replace('\\', "/");
            found.push(Source { path, text });
        }
    }
    found.sort_by(|one, other| one.path.cmp(&other.path));
    assert!(found.len() > 50, "the folders are there");
    found
}

/// Fails with every line of these files about which `complain` says something.
fn each_line(of: impl Fn(&Source) -> bool, complain: impl Fn(&str) -> Option<String>) {
    let mut wrong = Vec::new();
    let chosen: Vec<Source> = sources().into_iter().filter(of).collect();
    assert!(!chosen.is_empty(), "no file is left to look at");
    for source in chosen {
        for (number, line) in (1..).zip(source.text.lines()) {
            if let Some(why) = complain(line) {
                wrong.push(format!("{}:{number}: {why}", source.path));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// True if `line` has `word` with no letter, digit or underscore around it.
fn has_word(line: &str, word: &str) -> bool {
    let is_part = |c: char| c.is_alphanumeric() || c == '_';
    line.match_indices(word).any(|(at, _)| {
        let before = line[..at].chars().next_back();
        let after = line[at + word.len()..].chars().next();
        !before.is_some_and(is_part) && !after.is_some_and(is_part)
    })
}

fn first_of(line: &str, words: &[&str]) -> Option<String> {
    words.iter().find(|word| has_word(line, word)).map(|word| format!("`{word}`"))
}

/// This file names what it forbids.
fn is_not_this(source: &Source) -> bool {
    source.path != "tests/lints/mod.rs"
}

#[test]
fn a_file_holds_one_idea() {
    let long: Vec<String> = sources()
        .iter()
        .filter(|source| source.ends(&[".rs", ".js", ".mjs", ".css"]))
        .map(|source| (source, source.text.lines().count()))
        .filter(|(_, lines)| *lines > FILE_LINES_MAX)
        .map(|(source, lines)| format!("{}: {lines} lines", source.path))
        .collect();
    assert!(long.is_empty(), "look for the second idea in\n{}", long.join("\n"));
}

#[test]
fn a_crate_has_one_integration_binary() {
    for source in sources() {
        let parts: Vec<&str> = source.path.split('/').collect();
        let (["tests", below @ ..] | ["crates", _, "tests", below @ ..]) = &parts[..] else {
            continue;
        };
        let binary = match below {
            [file] => file.strip_suffix(".rs"),
            [folder, "main.rs"] => Some(*folder),
            _ => None,
        };
        assert!(
            matches!(binary, None | Some("integration")),
            "make {} a module of `integration`",
            source.path
        );
    }
}

#[test]
fn lines_of_rust_fit_on_a_page() {
    each_line(
        |source| source.ends(&[".rs"]),
        |line| {
            let columns = line.chars().count();
            (columns > RUST_COLUMNS_MAX).then(|| format!("{columns} columns"))
        },
    );
}

#[test]
fn no_line_ends_in_blanks_and_every_file_in_a_newline() {
    let is_ours = |source: &Source| source.ends(&[".rs", ".js", ".mjs", ".css", ".html", ".toml"]);
    each_line(is_ours, |line| {
        line.ends_with([' ', '\t', '\r']).then(|| "a blank at the end".into())
    });
    for source in sources().iter().filter(|source| is_ours(source)) {
        assert!(source.text.ends_with('\n'), "{} ends without a newline", source.path);
    }
}

#[test]
fn no_path_of_a_machine_is_written_down() {
    each_line(is_not_this, |line| {
        let found = ["/root/", "/home/", "/work/"].into_iter().find(|path| line.contains(path))?;
        Some(format!("`{found}`"))
    });
}

#[test]
fn nothing_is_left_unfinished() {
    // Links are packed bytes in letters, among which anything may occur.
    let is_written =
        |source: &Source| is_not_this(source) && !source.path.starts_with("tests/stored/links/");
    each_line(is_written, |line| {
        let leftovers = ["todo!(", "unimplemented!(", "dbg!(", "FIXME", "XXX"];
        let found = leftovers.into_iter().find(|leftover| line.contains(leftover))?;
        Some(format!("`{found}`"))
    });
}

#[test]
fn only_the_door_knows_javascript() {
    each_line(
        |source| {
            source.is_below(&["src/", "crates/"])
                && !source.is_below(&[
                    "crates/web/src/wasm.rs",
                    "crates/web/src/wasm/",
                    "crates/traces/src/wasm.rs",
                ])
        },
        // Words about it are welcome, names are not.
        |line| {
            let is_comment = line.trim_start().starts_with("//");
            (!is_comment)
                .then(|| first_of(line, &["wasm_bindgen", "js_sys", "web_sys", "JsValue"]))?
        },
    );
}

#[test]
fn the_core_has_nothing_that_makes_a_replay_differ() {
    const OUTSIDE: [&str; 7] = [
        "crates/web/src/wasm.rs",
        "crates/web/src/wasm/",
        "src/bin/cli/",
        "crates/cluster/",
        "crates/modules/",
        "crates/programs/",
        "crates/traces/",
    ];
    const FORBIDDEN: [&str; 9] = [
        "HashMap",
        "HashSet",
        "Instant",
        "SystemTime",
        "f32",
        "f64",
        "RandomState",
        "thread_rng",
        "DefaultHasher",
    ];
    each_line(
        |source| source.is_below(&["src/", "crates/"]) && !source.is_below(&OUTSIDE),
        |line| (!line.trim_start().starts_with("//")).then(|| first_of(line, &FORBIDDEN))?,
    );
}

#[test]
fn only_the_writer_creates_files_and_only_the_output_module_prints() {
    const FORBIDDEN: [&str; 7] = [
        "fs::write",
        "File::create",
        "File::options",
        "OpenOptions",
        "print!",
        "println!",
        "eprintln!",
    ];
    for source in
        sources().iter().filter(|it| it.is_below(&["src/bin/cli/", "crates/programs/src/"]))
    {
        let product = source.text.split("mod tests {").next().unwrap();
        assert_eq!(first_of(product, &FORBIDDEN), None, "{}", source.path);
    }
}

#[test]
fn rust_files_begin_with_what_they_are() {
    for source in sources().iter().filter(|source| source.ends(&[".rs"])) {
        assert!(source.text.starts_with("//!"), "{} has no module documentation", source.path);
    }
}

/// The quoted strings of a line of JavaScript, as far as a simple reading finds them.
fn strings(line: &str) -> Vec<&str> {
    let code = line.split(" // ").next().unwrap_or(line);
    let is_comment = ["//", "*", "/*"].iter().any(|mark| code.trim_start().starts_with(mark));
    if is_comment { Vec::new() } else { code.split(['"', '\'', '`']).skip(1).step_by(2).collect() }
}

/// True if a text names a protocol: as a word of its own or at the beginning of a path. Parts of longer
/// names do not count, since some protocols are called by common words.
fn names(text: &str, id: &str) -> bool {
    let is_it = |word: &str| {
        word.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    text.split(|c: char| c.is_whitespace() || "=,;&?".contains(c)).any(is_it)
}

#[test]
fn the_page_knows_no_protocol() {
    let ids: Vec<&str> = REGISTRY.iter().map(|entry| entry.descriptor().id).collect();
    let mut places = Vec::new();
    for source in
        sources().iter().filter(|source| source.is_below(&["www/"]) && source.ends(&[".js"]))
    {
        if source.is_below(&["www/locale/"]) {
            continue;
        }
        for (number, line) in (1..).zip(source.text.lines()) {
            for text in strings(line) {
                let low = text.to_lowercase();
                if ids.iter().any(|id| names(&low, id)) {
                    places.push(format!("{}:{number}: “{text}”", source.path));
                }
            }
        }
    }
    // The scenario that a first visitor sees must be named somewhere, once.
    places.retain(|place| {
        let is_default = place.ends_with("/who-leads”");
        !is_default
    });
    assert!(places.is_empty(), "the view model lacks a field:\n{}", places.join("\n"));
}

#[test]
fn the_default_scenario_is_named_once_and_exists() {
    let named: Vec<String> = sources()
        .iter()
        .filter(|source| source.is_below(&["www/"]) && source.ends(&[".js"]))
        .flat_map(|source| {
            source.text.lines().flat_map(strings).map(str::to_owned).collect::<Vec<_>>()
        })
        .filter(|text| {
            REGISTRY.iter().any(|entry| text.starts_with(&format!("{}/", entry.descriptor().id)))
        })
        .collect();
    assert_eq!(named.len(), 1, "{named:?}");
    assert!(consensus_playground::scenario::presets::find(&named[0]).is_some(), "{named:?}");
}

/// The texts of a descriptor that are for people; ids, kinds of message and operations are notation.
fn sentences(value: &serde_json::Value, into: &mut BTreeSet<String>) {
    const FOR_PEOPLE: [&str; 5] = ["title", "guarantee", "period", "text", "without"];
    match value {
        serde_json::Value::Object(fields) => {
            for (name, value) in fields {
                match value.as_str() {
                    Some(text) if FOR_PEOPLE.contains(&name.as_str()) => {
                        into.insert(text.to_owned());
                    }
                    _ => sentences(value, into),
                }
            }
        }
        serde_json::Value::Array(items) => items.iter().for_each(|item| sentences(item, into)),
        _ => {}
    }
}

/// A table of pkg/words/zh/, with the entries of the one that it includes; null if there is none.
fn table(name: &str) -> serde_json::Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("pkg/words/zh/{name}.json"));
    let Ok(text) = fs::read_to_string(path) else { return serde_json::Value::Null };
    let mut own: serde_json::Value = serde_json::from_str(&text)
        .unwrap_or_else(|error| panic!("pkg/words/zh/{name}.json: {error}"));
    if let Some(base) = own["includes"].as_str().map(table) {
        for section in ["names", "words"] {
            let entries = base[section].as_object().unwrap().clone();
            own[section].as_object_mut().unwrap().extend(entries);
        }
    }
    own
}

#[test]
fn every_descriptor_is_said_in_chinese() {
    let common = table("common");
    let mut missing = Vec::new();
    for entry in REGISTRY {
        let (descriptor, own) = (entry.descriptor(), table(entry.descriptor().id));
        let is_there = |section: &str, key: &str| {
            [&own, &common].iter().any(|table| table[section].get(key).is_some())
        };
        let mut texts = BTreeSet::new();
        sentences(&serde_json::to_value(descriptor).unwrap(), &mut texts);
        texts.extend(descriptor.timers.iter().map(|timer| timer.name.to_owned()));
        missing.extend(
            texts
                .iter()
                .filter(|text| !text.is_empty() && !is_there("words", text))
                .map(|text| (descriptor.id, text.clone())),
        );
        let ids = (descriptor.invariants.iter().map(|invariant| invariant.id))
            .chain(descriptor.settings.iter().map(|setting| setting.id))
            .chain(descriptor.commands.iter().map(|command| command.name));
        missing.extend(
            ids.filter(|id| !is_there("names", id))
                .map(|id| (descriptor.id, format!("the name of {id}"))),
        );
    }
    assert!(missing.is_empty(), "the Chinese tables lack {missing:#?}");
}

#[test]
fn every_protocol_says_in_one_sentence_what_it_promises() {
    for entry in REGISTRY {
        let (id, guarantee) = (entry.descriptor().id, entry.descriptor().guarantee);
        assert!((30..200).contains(&guarantee.len()), "{id}: “{guarantee}”");
        assert!(guarantee.ends_with('.') && !guarantee.contains(". "), "{id}: “{guarantee}”");
    }
}

#[test]
fn every_rule_is_named_by_a_scenario_or_a_test_of_its_own() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut text: String =
        consensus_playground::scenario::presets::all().iter().map(|preset| preset.text).collect();
    for entry in REGISTRY {
        let descriptor = entry.descriptor();
        let name = if descriptor.id == PYTHON { "python" } else { descriptor.id };
        let own = root.join(format!("tests/protocols/{name}.rs"));
        text +=
            &fs::read_to_string(&own).unwrap_or_else(|_| panic!("there is no {}", own.display()));
        for rule in descriptor.rules {
            assert!(has_word(&text, rule.id), "nothing shows {} {}", descriptor.id, rule.id);
        }
    }
}

/// True if a scenario's text switches a rule off: from the beginning, or in a step.
fn switches_off(text: &str, rule: &str) -> bool {
    text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>()).any(|words| {
        let is_without = words.first() == Some(&"without") && words.contains(&rule);
        is_without || words == ["rule", rule, "off"]
    })
}

#[test]
fn what_a_rule_protects_is_shown_broken_without_it() {
    let presets = consensus_playground::scenario::presets::all();
    let mut missing = Vec::new();
    for entry in REGISTRY {
        let descriptor = entry.descriptor();
        // A rule that protects no invariant is there for progress, which no invariant is about.
        for rule in descriptor.rules.iter().filter(|rule| !rule.protects.is_empty()) {
            let breaks = |text: &str| {
                let expected = |line: &str| {
                    let found = line.trim().strip_prefix("expect violated ");
                    found.is_some_and(|invariant| rule.protects.contains(&invariant.trim()))
                };
                switches_off(text, rule.id) && text.lines().any(expected)
            };
            let is_own = |id: &str| id.split('/').next() == Some(descriptor.id);
            if !presets.iter().any(|preset| is_own(preset.id) && breaks(preset.text)) {
                missing.push(format!("{} {}: {:?}", descriptor.id, rule.id, rule.protects));
            }
        }
    }
    assert!(
        missing.is_empty(),
        "no scenario shows what goes wrong without\n{}",
        missing.join("\n")
    );
}

/// The templates of the sentences that a source makes by `phrase!`, as the compiler reads them.
fn templates(text: &str) -> impl Iterator<Item = String> {
    text.split("phrase!(").skip(1).filter_map(|rest| {
        let literal = rest.trim_start().strip_prefix('"')?.split_once('"')?.0;
        let mut lines = literal.split("\\\n");
        let first = lines.next()?.to_owned();
        Some(lines.fold(first, |whole, line| whole + line.trim_start()))
    })
}

#[test]
fn every_sentence_with_a_template_is_said_in_chinese() {
    let mut tables = std::collections::BTreeMap::new();
    let of_sentences =
        ["src/sentence/", "src/situation/", "src/protocol/wording.rs", "src/protocols/wording.rs"];
    let of_readers = ["crates/consistency/src/formats/", "crates/tables/"];
    let of_modules = ["crates/sandbox/", "src/protocol/node_module.rs"];
    let of_sql = ["crates/sql/", "crates/web/src/session/sql/"];
    let (mut missing, mut count) = (Vec::new(), 0);
    let is_core = |source: &&Source| {
        source.is_below(&[
            "src/",
            "crates/consistency/",
            "crates/language/",
            "crates/sandbox/",
            "crates/sql/src/",
            "crates/tables/",
            "crates/web/",
        ])
    };
    for source in sources().iter().filter(is_core) {
        let protocol =
            source.path.strip_prefix("src/protocols/").and_then(|rest| rest.split('/').next());
        let protocol = protocol.map(|folder| if folder == "python" { PYTHON } else { folder });
        let own = match protocol {
            _ if source.is_below(&of_sentences) => vec!["sentence"],
            Some(protocol) if source.path.ends_with("/wording.rs") => {
                vec![protocol, "sentence"]
            }
            Some(protocol) => vec![protocol],
            None if source.is_below(&of_sql) => vec!["sql"],
            None if source.is_below(&of_readers) => vec!["readers"],
            None if source.is_below(&["src/why/"]) => vec!["why"],
            None if source.is_below(&["src/experiments/failures/"]) => vec!["failures"],
            None if source.is_below(&["src/design_table/"]) => vec!["table"],
            None if source.is_below(&of_modules) => vec!["wasm"],
            None if source.path == "src/world/coverage.rs" => vec!["written", "wasm"],
            // The language and its editor speak of written protocols only.
            None => vec!["written"],
        };
        // A template of signs alone is the same in every language.
        for template in templates(&source.text).filter(|text| text.contains(char::is_alphabetic)) {
            count += 1;
            let template = stdx::wording::plural(&template).into_owned();
            let is_known = own.iter().chain(&["common"]).any(|name| {
                let table = tables.entry((*name).to_owned()).or_insert_with(|| table(name));
                table["words"].get(&template).is_some()
            });
            if !is_known {
                missing.push(format!("{}: {template}", source.path));
            }
        }
    }
    assert!(count > 400, "{count} sentences");
    assert!(missing.is_empty(), "the Chinese tables lack\n{}", missing.join("\n"));
}
