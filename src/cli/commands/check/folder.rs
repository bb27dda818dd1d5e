//! The files that `check` takes from a folder.

use std::path::{Path, PathBuf};

use files::{Diagnostic, Input, Kind, classify};
use walkdir::{DirEntry, WalkDir};

use crate::scenario::bounds::TEXT_BYTES_MAX;

/// The files below a folder, in the order of their names; any other argument stands for itself.
pub fn files(argument: &Path) -> Vec<Result<PathBuf, Diagnostic>> {
    if !argument.is_dir() {
        return vec![Ok(argument.to_owned())];
    }
    let entries = WalkDir::new(argument).sort_by_file_name().into_iter();
    let entries = entries.filter_entry(|entry| entry.depth() == 0 || !is_ignored(entry));
    let paths = entries
        .map(|entry| entry.map(DirEntry::into_path).map_err(|error| error.to_string().into()));
    paths.filter(|path| !path.as_ref().is_ok_and(|path| path.exists() && !path.is_file())).collect()
}

/// True for hidden entries, installed packages and build caches.
fn is_ignored(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    let has = |marker| entry.file_type().is_dir() && entry.path().join(marker).exists();
    name.starts_with('.')
        || ["node_modules", "__pycache__"].contains(&&*name)
        || has("CACHEDIR.TAG")
        || has("pyvenv.cfg")
}

/// False for a file that is probably meant for another program. A file that cannot be opened is reported
/// later.
pub fn is_ours(file: &Path) -> bool {
    let Ok(input) = Input::open(file) else {
        // Archives are common in folders. Only the name inside, as in `history.edn.xz`, makes one an input.
        let inner = file.file_stem().unwrap_or_default().to_string_lossy();
        let is_gzip = file.extension().is_some_and(|ending| ending == "gz");
        return is_gzip
            || classify(&inner, b"") != Kind::Unknown
            || std::fs::File::open(file).is_err();
    };
    let (kind, head) = (input.kind(), input.bytes(TEXT_BYTES_MAX as u64).unwrap_or_default());
    match kind {
        Kind::Source => is_protocol(&stdx::text_file::decode_lossy(&head)),
        // The ending .edn or .jsonl alone is no reason.
        Kind::ForeignHistory => classify("", &head) == kind,
        Kind::Module | Kind::ForeignRecording | Kind::Report | Kind::Picture | Kind::Unknown => {
            false
        }
        _ => true,
    }
}

/// Tells a protocol, even one with mistakes, from other Python such as Sphinx's `conf.py`.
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
