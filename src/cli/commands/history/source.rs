//! Sources of a history: a file, or what a test left in a folder.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use consistency::history_files::{FileError, RUN_FILES, history_in};

use crate::cli::{Diagnostic, input};

/// Folders are looked into this deep: a store of runs has them by test and time, and clients below.
const DEPTH_MAX: usize = 5;
/// More folders of one depth are not looked into.
const FOLDERS_MAX: usize = 5_000;

/// A history's file, or files.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Source {
    /// Its name as people read it.
    pub(super) name: String,
    files: Vec<PathBuf>,
}

/// The text of a source, with the first line of each file where there are several.
pub(super) struct Content {
    pub(super) text: String,
    parts: Vec<(u32, String)>,
}

impl Source {
    /// The history that is meant by what was named.
    pub(super) fn of(named: &Path) -> Result<Self, Diagnostic> {
        if named.is_dir() {
            return in_folder(named);
        }
        // One client's part is no history of its own.
        let is_part = named.file_name().is_some_and(|name| name == "operations.json");
        let client = named.parent().filter(|_| is_part).unwrap_or(Path::new(""));
        if client.file_name().is_some_and(|name| name.to_string_lossy().starts_with("client-"))
            && let Some(run) = client.parent()
        {
            let run = if run == Path::new("") { Path::new(".") } else { run };
            return in_folder(run);
        }
        Ok(Source { name: named.display().to_string(), files: vec![named.to_owned()] })
    }

    /// True if several files are one history.
    pub(super) fn has_parts(&self) -> bool {
        self.files.len() > 1
    }

    /// Reads it, if it has at most so many bytes.
    pub(super) fn read(&self, bytes_max: usize) -> Result<Content, Diagnostic> {
        let read = |file| {
            input::read(file, bytes_max, "a history").map_err(
                |Diagnostic { message: error, .. }| {
                    let is_large = error.ends_with(" bytes");
                    Diagnostic::new(if is_large {
                        error + "; --max-size raises the limit"
                    } else {
                        error
                    })
                },
            )
        };
        if let [file] = &self.files[..] {
            return Ok(Content { text: read(file)?, parts: Vec::new() });
        }
        let mut content = Content { text: String::new(), parts: Vec::new() };
        let mut line = 1;
        for file in &self.files {
            content.parts.push((line, file.display().to_string()));
            let text = read(file)?;
            let text = stdx::text_file::plain(&text);
            line += text.lines().count() as u32;
            content.text.extend(text.lines().flat_map(|line| [line, "\n"]));
        }
        Ok(content)
    }
}

impl Content {
    /// The file of a line, where there are several, and the line in it.
    pub(super) fn place(&self, line: u32) -> (Option<&str>, u32) {
        let before = self.parts.partition_point(|(first, _)| *first <= line);
        match before.checked_sub(1).map(|part| &self.parts[part]) {
            Some((first, name)) => (Some(name), line - first + 1),
            None => (None, line),
        }
    }

    /// A line in words.
    pub(super) fn line(&self, line: u32) -> String {
        match self.place(line) {
            (Some(name), line) => format!("{name}, line {line}"),
            (None, line) => format!("line {line}"),
        }
    }

    /// The problem.
    pub(super) fn wrong(&self, name: &str, error: &FileError) -> Diagnostic {
        let (part, line) = self.place(error.line);
        Diagnostic::new(format!("{}: line {line}: {}", part.unwrap_or(name), error.message))
    }
}

/// The history that a test left in a folder, or in those below.
fn in_folder(folder: &Path) -> Result<Source, Diagnostic> {
    let name = folder.display();
    let bad = |error: std::io::Error| match error.kind() {
        ErrorKind::PermissionDenied => {
            Diagnostic::new(format!("{name}: this folder may not be read"))
        }
        _ => Diagnostic::new(format!("{name}: {error}")),
    };
    let mut paths: Vec<String> = Vec::new();
    let mut folders = vec![String::new()];
    for depth in 0..DEPTH_MAX {
        let mut below = Vec::new();
        for inner in folders.iter().take(FOLDERS_MAX) {
            let entries = match std::fs::read_dir(folder.join(inner)) {
                Err(error) if depth == 0 => return Err(bad(error)),
                Err(_) => continue,
                Ok(entries) => entries,
            };
            for entry in entries.flatten() {
                let name = entry.file_name().to_string_lossy().into_owned();
                let path = if inner.is_empty() { name } else { format!("{inner}/{name}") };
                // A link to a folder is one, too: `latest` is.
                let to = if entry.path().is_dir() { &mut below } else { &mut paths };
                to.push(path);
            }
        }
        let all: Vec<&str> = paths.iter().map(|path| &**path).collect();
        let found = history_in(&all);
        if !found.is_empty() {
            let files: Vec<PathBuf> = found.iter().map(|place| folder.join(all[*place])).collect();
            let name = match &files[..] {
                [file] => file.display().to_string(),
                [first, ..] => {
                    let run = first.ancestors().nth(2).unwrap_or(folder);
                    run.join("client-*/operations.json").display().to_string()
                }
                [] => continue,
            };
            return Ok(Source { name, files });
        }
        below.sort();
        // The newest runs come last.
        below.reverse();
        folders = below;
    }
    Err(Diagnostic::new(format!(
        "{name}: expected a folder with {RUN_FILES}, found none of them in it"
    )))
}
