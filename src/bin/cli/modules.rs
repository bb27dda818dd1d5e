//! Reading the WebAssembly modules that a command names.

use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use files::{Diagnostic, Input};

use consensus_playground::protocols::wasm;
use consensus_playground::scenario::Scenario;

const OPTION: &str = "module";

/// The loaded files. Modules are registered for the whole process, and every printed command needs them.
static FILES: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Gives `--module` to a command that reads scenarios or links.
pub(super) fn with_option(command: Command) -> Command {
    if !["run", "link", "show", "explore", "sweep", "why", "failures", "check"]
        .contains(&command.get_name())
    {
        return command;
    }
    let option = Arg::new(OPTION).long(OPTION).value_name("FILE").action(ArgAction::Append);
    let help = "The file of a WebAssembly module that the scenario or link names";
    command.arg(
        option
            .value_parser(value_parser!(PathBuf))
            .help(help)
            .help_heading(super::options::HEADING),
    )
}

/// Loads the files of `--module`.
pub(super) fn load_named(matches: &ArgMatches) -> Result<(), Diagnostic> {
    let files = matches.subcommand().and_then(|(_, it)| it.try_get_many::<PathBuf>(OPTION).ok()?);
    files.into_iter().flatten().try_for_each(|file| load(Input::open(file)?).map(drop))
}

/// Loads a module, and returns its scenario without steps.
pub(super) fn load(input: Input) -> Result<Scenario, Diagnostic> {
    let name = input.name().to_owned();
    FILES.lock().unwrap_or_else(PoisonError::into_inner).push(name.clone().into());
    let added = wasm::add_module(&input.bytes(wasm::FILE_BYTES_MAX as u64 + 1)?);
    added.map(Scenario::defined).map_err(|why| format!("{name}: {why}").into())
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
