//! Sources of a history: a file, or what a test left in a folder.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use consistency::Model;
use consistency::formats::{FileError, HistoryFile, RUN_FILES, history_in};
use files::{Diagnostic, Input, Kind};
use stdx::conclusion::Conclusion;

use super::HistoryArguments;

/// Folders are looked into this deep: a store of runs has them by test and time, and clients below.
const DEPTH_MAX: usize = 5;
/// More folders of one depth are not looked into.
const FOLDERS_MAX: usize = 5_000;

/// The files of one history, or the reason why a folder has none.
#[derive(PartialEq, Eq)]
pub(super) struct Source {
    pub(super) name: String,
    files: Result<Vec<PathBuf>, Diagnostic>,
}

/// A history that was read.
pub(super) struct Content {
    pub(super) name: String,
    pub(super) file: HistoryFile,
    parts: Vec<Part>,
}

/// One of several files that are read as one text: its first line in that text, and its name.
type Part = (u32, String);

/// The reason why a source gets no check.
pub(super) enum Unchecked {
    Empty(String, Conclusion),
    Bad(Diagnostic),
}

impl From<Diagnostic> for Unchecked {
    fn from(error: Diagnostic) -> Self {
        Unchecked::Bad(error)
    }
}

impl Source {
    /// The histories at these paths. All clients of a run are one history, whichever of them are named.
    pub(super) fn all(paths: &[PathBuf]) -> Vec<Self> {
        let mut sources = Vec::new();
        for path in paths {
            let name = path.display().to_string();
            let source = match folder_of(path).map(in_folder) {
                Some(Ok(source)) => source,
                Some(Err(error)) => Source { name, files: Err(error) },
                None => Source { name, files: Ok(vec![path.clone()]) },
            };
            if source.files().len() < 2 || !sources.contains(&source) {
                sources.push(source);
            }
        }
        sources
    }

    pub(super) fn files(&self) -> &[PathBuf] {
        self.files.as_deref().unwrap_or_default()
    }

    pub(super) fn read(&self, arguments: &HistoryArguments) -> Result<Content, Unchecked> {
        let files = self.files.as_ref().map_err(Clone::clone)?;
        let (mut text, mut parts, mut line, mut misplaced) = (String::new(), Vec::new(), 1, None);
        for file in files {
            let input = Input::open(file)?;
            // The kind only words the error, so a readable history is never refused for its name.
            misplaced = other_command(&input).filter(|_| arguments.format.is_none());
            let part = text_of(input, arguments).map_err(|it| misplaced.clone().unwrap_or(it))?;
            if files.len() == 1 {
                text = part;
            } else {
                parts.push((line, file.display().to_string()));
                line += part.lines().count() as u32;
                text.extend(part.lines().flat_map(|line| [line, "\n"]));
            }
        }
        match HistoryFile::read(&text, &arguments.reading(), arguments.bytes_max()) {
            Ok(file) => Ok(Content { name: self.name.clone(), file, parts }),
            Err(error) => Err(match (misplaced, error.conclusion()) {
                (Some(misplaced), _) => Unchecked::Bad(misplaced),
                (_, Some(conclusion)) => Unchecked::Empty(error.message, conclusion),
                _ => Unchecked::Bad(self.diagnostic(&error, &text, &parts, arguments)),
            }),
        }
    }

    fn diagnostic(
        &self,
        error: &FileError,
        text: &str,
        parts: &[Part],
        arguments: &HistoryArguments,
    ) -> Diagnostic {
        let mut message = error.message.clone();
        let subject = arguments.reading().subject.map(|subject| subject.name);
        if let Some(name) = subject.filter(|name| Model::of_id(name).is_some()) {
            message += &format!(
                "; --model {name} is a test of Jepsen: did you mean --consistency-model {name}?"
            );
        }
        let (part, line) = place(parts, error.line);
        let before = text.split_inclusive('\n').take((error.line - line) as usize);
        let text = &text[before.map(str::len).sum()..];
        let excerpt = text.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default();
        let column = error.column(excerpt).unwrap_or(0);
        Diagnostic::new(message).at(part.unwrap_or(&self.name), text, line, column)
    }
}

fn text_of(input: Input, arguments: &HistoryArguments) -> Result<String, Diagnostic> {
    input.text(arguments.bytes_max(), "a history").map_err(|mut error| {
        if error.message.ends_with(" bytes") {
            error.message += "; --max-size raises the limit";
        }
        error
    })
}

/// The error for an input that another command reads.
fn other_command(input: &Input) -> Option<Diagnostic> {
    let is_other = !matches!(input.kind(), Kind::History | Kind::ForeignHistory | Kind::Unknown);
    is_other.then(|| format!("{}: {}", input.name(), input.kind().refusal("a history")).into())
}

fn place(parts: &[Part], line: u32) -> (Option<&str>, u32) {
    match parts.iter().rfind(|(first, _)| *first <= line) {
        Some((first, name)) => (Some(name), line - first + 1),
        None => (None, line),
    }
}

impl Content {
    /// The file of a line, where there are several, and the line in that file.
    pub(super) fn place(&self, line: u32) -> (Option<&str>, u32) {
        place(&self.parts, line)
    }

    /// A line in words.
    pub(super) fn line(&self, line: u32) -> String {
        match self.place(line) {
            (Some(name), line) => format!("{name}, line {line}"),
            (None, line) => format!("line {line}"),
        }
    }
}

/// The folder that a path stands for. One client's file of an etcd run is no history of its own.
fn folder_of(path: &Path) -> Option<&Path> {
    if path.is_dir() {
        return Some(path);
    }
    let client = path.parent().filter(|_| path.ends_with("operations.json"))?;
    let is_client = client.file_name()?.to_string_lossy().starts_with("client-");
    let run = client.parent().filter(|_| is_client)?;
    Some(if run == Path::new("") { Path::new(".") } else { run })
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
            return Ok(Source { name, files: Ok(files) });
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
