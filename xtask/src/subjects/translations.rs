//! Merges the subjects' Chinese into the tables that the page fetches, one for each protocol.
//!
//! The Python models share a table, because a link or an edited copy no longer names its subject.

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use xshell::Shell;

use super::{Subject, WRITTEN, notice, read_json};
use crate::pkg::Files;

/// Chinese texts by their English or their id.
type Entries = BTreeMap<String, String>;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Table {
    includes: Option<String>,
    names: Entries,
    words: Entries,
}

/// The protocols' tables of words/zh/.
pub fn tables(shell: &Shell, subjects: &[Subject]) -> Result<Files> {
    let common: Table = read_json(shell, "words/zh/common.json")?;
    let sentences: Table = read_json(shell, "words/zh/sentence.json")?;
    let mut files = Files::new();
    for protocol in BTreeSet::from_iter(subjects.iter().map(|subject| &subject.protocol)) {
        let own = format!("src/protocols/{protocol}/zh.json");
        let members = subjects.iter().filter(|subject| subject.protocol == *protocol);
        let paths = members.map(|subject| subject.path("zh.json")).chain([own.clone()]);
        let mut tables = BTreeMap::<String, Table>::new();
        for path in paths.filter(|path| shell.path_exists(path)) {
            tables.insert(path.clone(), read_json(shell, &path)?);
        }
        let mut words = merged(&tables, |table| &table.words)?;
        words.retain(|english, chinese| common.words.get(english) != Some(chinese));
        let names = merged(&tables, |table| &table.names)?;
        let sources = format!("{own} and its subjects' zh.json");
        let mut table = json!({ "//": notice(&sources), "names": names, "words": words });
        if let Some(base) = tables.get(&own).and_then(|table| table.includes.as_ref()) {
            table["includes"] = json!(base);
        }
        if protocol == WRITTEN {
            let tables = [&words, &names, &common.words, &common.names, &sentences.words];
            table["sources"] = json!(vocabularies(shell, subjects, &tables)?);
        }
        files.insert(format!("words/zh/{protocol}.json"), format!("{table:#}\n").into());
    }
    Ok(files)
}

/// The translated terms in the code of each Python model, by its docstring. In an edited copy, any other term
/// is the user's. The text is scanned instead of compiled, so that a subject's update needs no build.
fn vocabularies(shell: &Shell, subjects: &[Subject], tables: &[&Entries]) -> Result<Entries> {
    let keys = tables.iter().flat_map(|table| table.keys());
    let translated = BTreeSet::from_iter(keys.map(|key| key.replace(['_', '-'], " ")));
    let mut vocabularies = BTreeMap::<String, BTreeSet<String>>::new();
    for subject in subjects.iter().filter(|subject| subject.is_python()) {
        let source = shell.read_file(subject.path("model.py"))?;
        let docstring = source.split(r#"""""#).nth(1).unwrap_or_default();
        let lines = source.split(r#"""""#).step_by(2).flat_map(str::lines);
        let terms = lines.filter_map(|line| line.split("# ").next()).flat_map(terms_of);
        let key = Vec::from_iter(docstring.split_whitespace()).join(" ");
        vocabularies.entry(key).or_default().extend(terms.filter(|it| translated.contains(it)));
    }
    Ok(vocabularies
        .into_iter()
        .map(|(docstring, terms)| (docstring, Vec::from_iter(terms).join(",")))
        .collect())
}

/// Every sequence of one to three words in a line, as `TERM` in www/i18n/messages.js matches them.
fn terms_of(line: &str) -> Vec<String> {
    let words = Vec::from_iter(line.split(|it: char| !it.is_ascii_alphabetic()));
    (1..=3).flat_map(|length| words.windows(length)).map(|term| term.join(" ")).collect()
}

/// One section of all tables. Two translations of one text are an error, since one would silently win.
fn merged(tables: &BTreeMap<String, Table>, section: fn(&Table) -> &Entries) -> Result<Entries> {
    let mut entries = BTreeMap::new();
    for (path, table) in tables {
        for (english, chinese) in section(table) {
            let (first, origin) = *entries.entry(english).or_insert((chinese, path));
            ensure!(
                first == chinese,
                "“{english}” is “{chinese}” in {path}, but “{first}” in {origin}; expected the same \
                 translation, or different English"
            );
        }
    }
    Ok(entries
        .into_iter()
        .map(|(english, (chinese, _))| (english.clone(), chinese.clone()))
        .collect())
}
