//! The list of shipped scenarios that the page offers before it opens one: names and descriptions of
//! `scenarios/<folder>/*.txt`, in the gallery's order. Their texts stay files
//! of their own, fetched when they are opened. A folder is named after its protocol, or after the built-in
//! module that its scenarios run.

use std::path::Path;

use anyhow::{Result, bail};
use serde_json::{Map, Value, json};
use xshell::Shell;

use crate::project::Project;
use crate::subjects::{Subjects, code_folder};

/// The list as JSON.
pub fn list(project: &Project, subjects: &Subjects) -> Result<String> {
    let shell = &project.shell;
    let mut entries = Vec::new();
    for runs in subjects.runs().chunk_by(|one, next| folder_of(&one.0) == folder_of(&next.0)) {
        let folder = folder_of(&runs[0].0);
        let source = project.root.join(code_folder(folder));
        // A module's title is its name.
        let title = if source.is_dir() { title_of(shell, &source)? } else { folder.to_owned() };
        for (id, is_listed) in runs {
            let mut entry = entry(shell, subjects, id, &title)?;
            // An unlisted scenario keeps its address, and so its page in the site.
            if !is_listed {
                entry["unlisted"] = true.into();
            }
            entries.push(entry);
        }
    }
    let lines: Vec<String> = entries.iter().map(Value::to_string).collect();
    Ok(format!("[\n{}\n]\n", lines.join(",\n")))
}

fn folder_of(id: &str) -> &str {
    id.split_once('/').map_or(id, |(folder, _)| folder)
}

/// The name that people read, from the descriptor in a protocol's folder.
fn title_of(shell: &Shell, folder: &Path) -> Result<String> {
    for file in
        ["mod.rs", "descriptor.rs"].map(|name| folder.join(name)).iter().filter(|it| it.is_file())
    {
        let source = shell.read_file(file)?;
        if let Some((title, _)) =
            source.split_once("title: \"").and_then(|(_, it)| it.split_once('"'))
        {
            return Ok(title.to_owned());
        }
    }
    bail!("{} has no `title: \"…\"`", folder.display())
}

fn entry(shell: &Shell, subjects: &Subjects, id: &str, protocol_title: &str) -> Result<Value> {
    let text = shell.read_file(format!("scenarios/{id}.txt"))?;
    // `protocol written pbft` is about `pbft`, and `protocol raft` about `raft`.
    let names = text.lines().find_map(|line| line.strip_prefix("protocol ")).unwrap_or_default();
    let model = names.split_whitespace().last().unwrap_or_default();
    let subject = subjects.whole_of(model);
    let mut entry = json!({
        "id": id,
        "protocol": names.split_whitespace().next(),
        "protocolTitle": protocol_title,
        "subject": subject,
        "title": words(&text, "title"),
        "about": words(&text, "about"),
    });
    if subject != model {
        entry["part"] = model.into();
    }
    Ok(entry)
}

/// The words after a keyword, by language.
fn words(text: &str, keyword: &str) -> Map<String, Value> {
    let of = |keyword: String| {
        let start = format!("{keyword} ");
        text.lines().find_map(|line| line.strip_prefix(start.as_str())).map(str::trim)
    };
    let languages = [("en", keyword.to_owned()), ("zh", format!("{keyword}.zh"))];
    let words =
        languages.into_iter().filter_map(|(language, keyword)| Some((language, of(keyword)?)));
    words.map(|(language, words)| (language.to_owned(), words.into())).collect()
}
