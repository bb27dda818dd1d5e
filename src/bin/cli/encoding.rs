//! `--encoding`, for the text files of a command that are not UTF-8.

use clap::{Arg, ArgMatches, Command, value_parser};
use files::Encoding;

use super::report;

const OPTION: &str = "encoding";
const WITHOUT_FILES: [&str; 4] = ["serve", "manual", "list", "completions"];

/// Gives `--encoding` to a command that reads text files. `render` passes on its own option to Node.js.
pub(super) fn with_option(command: Command) -> Command {
    if WITHOUT_FILES.contains(&command.get_name()) || command.get_name() == "render" {
        return command;
    }
    let option = Arg::new(OPTION).long(OPTION).value_name("NAME");
    let help = "The encoding of files that are not UTF-8, such as gbk or windows-1252";
    command.arg(option.value_parser(value_parser!(Encoding)).help(help).help_heading("Input"))
}

/// Applies the option to every file that this process reads.
pub(super) fn configure(matches: &ArgMatches) {
    let chosen = matches.subcommand().and_then(|(_, it)| it.try_get_one(OPTION).ok()?);
    if let Some(encoding) = chosen {
        files::choose_encoding(*encoding, report::warning);
    }
}
