//! Finds and reads the source of a history: a file, or the output folder of a test run.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use consistency::Model;
use consistency::formats::{FileError, HistoryFile, Mapping, RUN_FILES, history_in, omitted_from};
use files::{Diagnostic, Input, Kind};
use stdx::Phrase;
use stdx::conclusion::Conclusion;

use super::HistoryArguments;

/// The maximum depth to which folders are searched. A store of test runs nests them by test and then by time,
/// with the clients' folders below that.
const DEPTH_MAX: usize = 5;
/// The maximum number of folders that are searched at each depth.
const FOLDERS_MAX: usize = 5_000;
const LATEST: &str = "latest";

/// The files of one history, or the reason why a folder has none.
#[derive(PartialEq, Eq)]
pub(super) struct Source {
    pub(super) name: String,
    files: Result<Vec<PathBuf>, Diagnostic>,
    /// Messages about the other contents of the folder, which are not checked.
    omissions: Vec<Phrase>,
}

/// A history that was read.
pub(super) struct Content {
    pub(super) name: String,
    pub(super) file: HistoryFile,
    /// Messages about the parts of the folder and of the file that are not checked.
    pub(super) omissions: Vec<Phrase>,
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
                Some(Err(error)) => Source { name, files: Err(error), omissions: Vec::new() },
                None => Source { name, files: Ok(vec![path.clone()]), omissions: Vec::new() },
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

    pub(super) fn read(
        &self,
        arguments: &HistoryArguments,
        mapping: &Mapping,
    ) -> Result<Content, Unchecked> {
        let files = self.files.as_ref().map_err(Clone::clone)?;
        let (mut text, mut parts, mut line, mut misplaced) = (String::new(), Vec::new(), 1, None);
        for file in files {
            let input = Input::open(file)?;
            // The guessed kind of file only affects the error message, so a readable history is never
            // rejected because of its name.
            misplaced = other_command(&input).filter(|_| arguments.format.is_none());
            // A text of any kind may still be a history, once its encoding is given.
            let instead = misplaced.clone().filter(|_| input.kind() == Kind::Module);
            let part = text_of(input, arguments).map_err(|error| instead.unwrap_or(error))?;
            if files.len() == 1 {
                text = part;
            } else {
                parts.push((line, file.display().to_string()));
                line += part.lines().count() as u32;
                text.extend(part.lines().flat_map(|line| [line, "\n"]));
            }
        }
        match HistoryFile::read_mapped(&text, &arguments.reading(), mapping, arguments.bytes_max())
        {
            Ok(file) => {
                let omissions = [self.omissions.clone(), file.omissions()].concat();
                Ok(Content { name: self.name.clone(), file, omissions, parts })
            }
            Err(error) => Err(match (misplaced, error.conclusion()) {
                (Some(misplaced), _) => Unchecked::Bad(misplaced),
                (_, Some(conclusion)) => Unchecked::Empty(error.message.to_string(), conclusion),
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
        let (part, line) = place(parts, error.line);
        let before = text.split_inclusive('\n').take((error.line - line) as usize);
        let text = &text[before.map(str::len).sum()..];
        let mut diagnostic = located(error, part.unwrap_or(&self.name), text, line);
        let subject = arguments.reading().subject.map(|subject| subject.name);
        if let Some(name) = subject.filter(|name| Model::of_id(name).is_some()) {
            diagnostic.message += &format!(
                "; --model {name} is a test of Jepsen: did you mean --consistency-model {name}?"
            );
        }
        diagnostic
    }
}

/// Converts a parse error into a diagnostic that points to its column in the given line of a file.
pub(super) fn located(error: &FileError, name: &str, text: &str, line: u32) -> Diagnostic {
    let excerpt = text.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default();
    Diagnostic::new(&error.message).at(name, text, line, error.column(excerpt).unwrap_or(0))
}

fn text_of(input: Input, arguments: &HistoryArguments) -> Result<String, Diagnostic> {
    input.text(arguments.bytes_max(), "a history").map_err(|mut error| {
        if error.message.ends_with(" bytes") {
            error.message += "; --max-size raises the limit";
        }
        error
    })
}

/// The error for an input that is meant for another subcommand; `None` if it may be a history.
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
    /// Maps a line of the combined text to its file (`None` if there is only one) and its line in that file.
    pub(super) fn place(&self, line: u32) -> (Option<&str>, u32) {
        place(&self.parts, line)
    }

    /// Describes the position of a line for use in a message.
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
    std::fs::read_dir(folder).map_err(|error| match error.kind() {
        ErrorKind::PermissionDenied => format!("{name}: this folder may not be read"),
        _ => format!("{name}: {error}"),
    })?;
    let paths = paths_in(folder);
    let paths: Vec<&str> = paths.iter().map(String::as_str).collect();
    let files: Vec<PathBuf> = history_in(&paths).iter().map(|it| folder.join(paths[*it])).collect();
    let name = match &files[..] {
        [file] => file.display().to_string(),
        [first, ..] => {
            let run = first.ancestors().nth(2).unwrap_or(folder);
            run.join("client-*/operations.json").display().to_string()
        }
        [] => {
            let message =
                format!("{name}: expected a folder with {RUN_FILES}, found none of them in it");
            return Err(message.into());
        }
    };
    Ok(Source { name, files: Ok(files), omissions: omitted_from(&paths) })
}

/// Lists the files below a folder. A subfolder whose contents are not listed, such as one within a run,
/// appears with a trailing slash.
fn paths_in(root: &Path) -> Vec<String> {
    let (mut paths, mut folders) = (Vec::new(), vec![String::new()]);
    let real = |inner: &str| root.join(inner).canonicalize().ok();
    let (real_root, latest) = (real(""), real(LATEST));
    // Jepsen creates symbolic links to its runs. Count each run once, as `latest` if that link points to it.
    let is_double = |inner: &str| {
        let target = real(inner);
        let is_inside =
            target.as_ref().zip(real_root.as_ref()).is_some_and(|(it, root)| it.starts_with(root));
        inner != LATEST
            && target.is_some()
            && (target == latest || root.join(inner).is_symlink() && is_inside)
    };
    for _ in 0..DEPTH_MAX {
        // The newest runs come last.
        folders.sort_by(|one, other| other.cmp(one));
        paths.extend(folders.split_off(folders.len().min(FOLDERS_MAX)));
        for inner in std::mem::take(&mut folders) {
            let Ok(entries) = std::fs::read_dir(root.join(&inner)) else {
                paths.push(inner);
                continue;
            };
            let path = |entry: std::fs::DirEntry| {
                format!("{inner}{}", entry.file_name().to_string_lossy())
            };
            let (below, files): (Vec<_>, Vec<_>) =
                entries.flatten().map(path).partition(|it| root.join(it).is_dir());
            let is_run = !history_in(&Vec::from_iter(files.iter().map(String::as_str))).is_empty();
            let below = below.into_iter().filter(|it| !is_double(it)).map(|it| it + "/");
            if is_run { &mut paths } else { &mut folders }.extend(below);
            paths.extend(files);
        }
    }
    paths.extend(folders);
    paths
}
