//! `completions`: shell completion of commands, options and built-in names.

use std::env;
use std::ffi::OsStr;
use std::path::{Path, absolute};

use clap::{Args, Command};
use clap_complete::engine::{
    ArgValueCompleter, CompletionCandidate, PathCompleter, ValueCompleter,
};
use clap_complete::env::Shells;

use crate::{Diagnostic, Ending, input, output};

/// The environment variable with which a shell asks for completions.
pub const VARIABLE: &str = "COMPLETE";
const AFTER_HELP: &str = "\
Examples:
  source <(consensus-playground completions bash)";

#[derive(Args)]
#[command(after_help = AFTER_HELP)]
pub struct CompletionsArguments {
    /// The shell.
    #[arg(value_parser = ["bash", "elvish", "fish", "powershell", "zsh"])]
    shell: String,
}

pub fn execute(
    CompletionsArguments { shell }: &CompletionsArguments,
) -> Result<Ending, Diagnostic> {
    const NAME: &str = env!("CARGO_PKG_NAME");
    let shells = Shells::builtins();
    let completer = shells.completer(shell).ok_or_else(|| format!("{shell} is not supported"))?;
    // A program that was started by its path may not be on the PATH.
    let started = env::args_os().next().unwrap_or_else(|| NAME.into());
    let started = Path::new(&started);
    let is_name = started.components().count() == 1;
    let program = if is_name { started.to_owned() } else { absolute(started).unwrap_or_default() };
    let mut script = Vec::new();
    completer
        .write_registration(VARIABLE, NAME, NAME, &program.to_string_lossy(), &mut script)
        .map_err(|error| error.to_string())?;
    output::raw(String::from_utf8_lossy(&script));
    Ok(Ending::Done)
}

/// Makes a command's arguments complete to built-in names and files.
pub fn with_completers(command: Command) -> Command {
    command.mut_args(|argument| match argument.get_id().as_str() {
        "protocol" => argument.add(ArgValueCompleter::new(|prefix: &OsStr| {
            matching(prefix, input::protocol_names())
        })),
        "input" | "inputs" => argument.add(ArgValueCompleter::new(|prefix: &OsStr| {
            let mut found = matching(prefix, input::built_in_names());
            found.extend(PathCompleter::file().complete(prefix));
            found
        })),
        _ => argument,
    })
}

fn matching<'a>(prefix: &OsStr, names: impl Iterator<Item = &'a str>) -> Vec<CompletionCandidate> {
    let prefix = prefix.to_string_lossy();
    names.filter(|name| name.starts_with(&*prefix)).map(CompletionCandidate::new).collect()
}
