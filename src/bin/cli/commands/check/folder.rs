//! Selects the files of a folder that `check` reads, and gives the reasons for skipping the others.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use files::{Diagnostic, Input, Kind, classify, is_spreadsheet};
use walkdir::{DirEntry, WalkDir};

use consensus_playground::scenario::bounds::TEXT_BYTES_MAX;

const OTHER_KIND: &str = "Skipped (another kind of file).";

/// An entry of a folder.
pub enum Entry {
    File(PathBuf),
    /// A skipped file or folder, with a message that gives the reason.
    Skipped(PathBuf, &'static str),
}

/// Lists the entries below a folder, sorted by name. An argument that is not a folder is returned as the only
/// entry.
pub fn entries(argument: &Path) -> Vec<Result<Entry, Diagnostic>> {
    if !argument.is_dir() {
        return vec![Ok(Entry::File(argument.to_owned()))];
    }
    let mut walk = WalkDir::new(argument).min_depth(1).sort_by_file_name().into_iter();
    let mut entries = Vec::new();
    while let Some(entry) = walk.next() {
        match entry.map(|entry| (why_not_opened(&entry), entry)) {
            Err(error) => entries.push(Err(error.to_string().into())),
            Ok((Some(why), entry)) => {
                if entry.file_type().is_dir() {
                    walk.skip_current_dir();
                }
                entries.push(Ok(Entry::Skipped(entry.into_path(), why)));
            }
            Ok((None, entry)) if entry.file_type().is_dir() => {}
            Ok((None, entry)) => entries.push(Ok(Entry::File(entry.into_path()))),
        }
    }
    entries
}

/// Like [`entries`], and also skips the files of a folder that are probably meant for another program.
pub fn inputs(argument: &Path) -> impl Iterator<Item = Result<Entry, Diagnostic>> {
    let is_folder = argument.is_dir();
    entries(argument).into_iter().map(move |entry| match entry? {
        Entry::File(path) if is_folder => Ok(match why_foreign(&path) {
            Some(why) => Entry::Skipped(path, why),
            None => Entry::File(path),
        }),
        other => Ok(other),
    })
}

fn why_not_opened(entry: &DirEntry) -> Option<&'static str> {
    let (name, path) = (entry.file_name().to_string_lossy(), entry.path());
    let is_folder = entry.file_type().is_dir();
    let has = |marker| is_folder && path.join(marker).exists();
    let is_generated = ["node_modules", "__pycache__"].contains(&&*name)
        || has("CACHEDIR.TAG")
        || has("pyvenv.cfg");
    if name.starts_with('.') {
        Some("Skipped (hidden).")
    } else if is_generated {
        Some("Not entered (packages or a build cache).")
    } else if !is_folder && path.is_dir() {
        Some("Not entered (a link to a folder).")
    } else {
        // A broken link is opened, so that it is reported.
        (!is_folder && path.exists() && !path.is_file()).then_some("Skipped (no regular file).")
    }
}

/// The reason to skip a file that is probably meant for another program. `None` if the file should be
/// checked, and also if it cannot be read, which is reported later.
fn why_foreign(file: &Path) -> Option<&'static str> {
    let Ok(input) = Input::open(file) else { return why_packed(file) };
    let kind = input.kind();
    match kind {
        Kind::Source if !is_protocol(&input.preview()) => {
            Some("Skipped (Python that is no protocol).")
        }
        // The extension `.edn` or `.jsonl` is not enough: the content must also look like a history.
        Kind::ForeignHistory if classify("", input.preview().as_bytes()) != kind => {
            Some(OTHER_KIND)
        }
        Kind::Module | Kind::ForeignRecording => {
            Some("Skipped (modules and other programs' traces are checked only if named).")
        }
        Kind::Report | Kind::Picture | Kind::Unknown => Some(OTHER_KIND),
        _ => None,
    }
}

/// The reason to skip a file that could not be opened as an input, such as an archive or a spreadsheet.
/// Archives are common in folders, so one counts as an input only if it is gzip or its inner name suggests
/// so, as in `history.edn.xz`.
fn why_packed(file: &Path) -> Option<&'static str> {
    let mut head = Vec::new();
    File::open(file).ok()?.take(TEXT_BYTES_MAX as u64).read_to_end(&mut head).ok()?;
    if is_spreadsheet(&file.to_string_lossy(), &head) {
        return Some("Skipped (a spreadsheet; save it as CSV).");
    }
    let inner = file.file_stem().unwrap_or_default().to_string_lossy();
    let is_gzip = file.extension().is_some_and(|ending| ending == "gz");
    (!is_gzip && classify(&inner, b"") == Kind::Unknown).then_some(OTHER_KIND)
}

/// True if Python source code is a protocol, even one with mistakes, and not other Python such as Sphinx's
/// `conf.py`.
fn is_protocol(source: &str) -> bool {
    let has =
        |starts: &[&str]| source.lines().any(|line| starts.iter().any(|it| line.starts_with(it)));
    let mut names = source.lines().filter_map(|line| line.strip_prefix("def on_"));
    let has_message_handler = names.any(|name| name.starts_with(char::is_uppercase));
    let mut imports = source
        .lines()
        .filter_map(|line| line.strip_prefix("import ").or(line.strip_prefix("from ")));
    let is_known =
        |rest: &str| language::modules().any(|it| rest.split([' ', ',']).next() == Some(it));
    has(&[
        "from consensus_playground ",
        "def always_",
        "def eventually_",
        "def sometimes_",
        "promises",
    ]) || (has_message_handler
        || has(&["def on_start(", "def timeout_", "def client_", "def command_", "def action_"]))
        && imports.all(is_known)
}
