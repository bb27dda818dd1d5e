//! Merges the subjects' Chinese into the tables that the page fetches, one for each protocol.
//!
//! The Python models share a table, because a link or an edited copy no longer names its subject.

use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;
use xshell::Shell;

use super::{PYTHON, Subject, code_folder, notice, read_json};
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

/// The protocols' tables of pkg/words/zh/.
pub fn tables(shell: &Shell, subjects: &[Subject]) -> Result<Files> {
    let common: Table = read_json(shell, "content/words/zh/common.json")?;
    let sentences: Table = read_json(shell, "content/words/zh/sentence.json")?;
    let mut files = Files::new();
    for protocol in BTreeSet::from_iter(subjects.iter().map(|subject| &subject.protocol)) {
        let own = format!("{}/zh.json", code_folder(protocol));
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
        if protocol == PYTHON {
            let sections = [&words, &names, &common.words, &common.names, &sentences.words];
            table["sources"] = json!(vocabularies(shell, subjects, &tables, &sections)?);
        }
        files.insert(format!("words/zh/{protocol}.json"), format!("{table:#}\n").into());
    }
    Ok(files)
}

/// Maps the checksum of each Python model's docstring to the checksums of the model's translated names and
/// strings. In an edited copy of a model, any other text counts as the user's own.
fn vocabularies(
    shell: &Shell,
    subjects: &[Subject],
    own_tables: &BTreeMap<String, Table>,
    sections: &[&Entries],
) -> Result<Entries> {
    let keys = sections.iter().flat_map(|section| section.keys());
    let translated = BTreeSet::from_iter(keys.map(|key| spaced(key)));
    let mut vocabularies = BTreeMap::<String, BTreeSet<String>>::new();
    for subject in subjects.iter().filter(|subject| subject.is_python()) {
        let source = shell.read_file(subject.path("model.py"))?;
        let docstring = source.split(r#"""""#).nth(1).unwrap_or_default();
        let key = checksum(&Vec::from_iter(docstring.split_whitespace()).join(" "));
        // The subject's table also has the texts of earlier versions, which links still carry.
        let own =
            own_tables.get(&subject.path("zh.json")).into_iter().flat_map(|it| it.words.keys());
        let own = own.map(String::as_str).filter(|text| !text.contains('{'));
        let texts = texts_of(&source).chain(own).map(spaced).filter(|it| translated.contains(it));
        vocabularies.entry(key).or_default().extend(texts.map(|it| checksum(&it)));
    }
    Ok(vocabularies.into_iter().map(|(key, sums)| (key, Vec::from_iter(sums).join(","))).collect())
}

/// The strings of a source, and its identifiers with and without prefixes such as `always_`. The source is
/// scanned instead of compiled, so that a subject's update needs no build.
fn texts_of(source: &str) -> impl Iterator<Item = &str> {
    let lines = source.split(r#"""""#).step_by(2).flat_map(str::lines);
    let code = lines.filter_map(|line| line.split("# ").next());
    code.flat_map(|line| line.split(|it: char| !it.is_alphanumeric() && it != '_'))
        .flat_map(|name| successors(Some(name), |name| Some(name.split_once('_')?.1)))
        .chain(source.split('"'))
        .chain(source.split('\''))
}

fn spaced(text: &str) -> String {
    text.replace(['_', '-'], " ")
}

/// Equals `checksum` in www/i18n/messages.js. The texts themselves would enlarge the table's download.
fn checksum(text: &str) -> String {
    const PRIME: u32 = 16_777_213;
    format!("{:x}", text.bytes().fold(0, |sum, byte| (sum * 251 + u32::from(byte)) % PRIME))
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
