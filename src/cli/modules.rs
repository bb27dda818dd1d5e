//! Reading the WebAssembly modules that a command names.

use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use consensus_playground::protocols::wasm;
use consensus_playground::scenario::Scenario;

use crate::cli::{Diagnostic, input};

const OPTION: &str = "module";

/// The files that this process has read.
static FILES: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Gives `--module` to a command that reads scenarios or links.
pub(super) fn with_option(command: Command) -> Command {
    if !["run", "link", "show", "explore", "why", "check"].contains(&command.get_name()) {
        return command;
    }
    let option = Arg::new(OPTION).long(OPTION).value_name("FILE").action(ArgAction::Append);
    let help = "The file of a WebAssembly module that the scenario or link names";
    command.arg(option.value_parser(value_parser!(PathBuf)).help(help))
}

/// Adds the files of `--module`.
pub(super) fn add_named(matches: &ArgMatches) -> Result<(), Diagnostic> {
    let files = matches.subcommand().and_then(|(_, it)| it.try_get_many::<PathBuf>(OPTION).ok()?);
    files.into_iter().flatten().try_for_each(|file| scenario(file).map(drop))
}

/// True if a file is taken for a module.
pub(super) fn is_module(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("wasm"))
        || file.is_file() && input::bytes(file, 4).is_ok_and(|start| start == b"\0asm")
}

/// The empty scenario of the module in a file.
pub(super) fn scenario(file: &Path) -> Result<Scenario, Diagnostic> {
    FILES.lock().unwrap_or_else(PoisonError::into_inner).push(file.to_owned());
    let added = wasm::add_module(&input::bytes(file, wasm::FILE_BYTES_MAX as u64 + 1)?);
    added
        .map(Scenario::defined)
        .map_err(|why| Diagnostic::new(format!("{}: {why}", file.display())))
}

/// The options that give another command the same modules, each after a space.
pub(super) fn options() -> String {
    let option =
        |file: &PathBuf| format!(" --module '{}'", file.to_string_lossy().replace('\'', r"'\''"));
    FILES.lock().unwrap_or_else(PoisonError::into_inner).iter().map(option).collect()
}

/// The command that replays a link.
pub(super) fn replay_command(link: impl std::fmt::Display) -> String {
    format!("consensus-playground run{} --link '{link}'", options())
}
