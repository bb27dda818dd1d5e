//! The command line: one module for each command, over the shared `input`, `output` and `report`.
//! Exit statuses depend on the command; see `report::status`.

mod child;
mod columns;
mod commands;
mod embedded;
mod encoding;
mod input;
mod mapping;
mod memory;
mod modules;
mod options;
mod output;
mod progress;
mod report;
mod server;
mod suggest;

use std::process::ExitCode;

use clap::builder::styling::{AnsiColor, Styles};
use clap::error::{ContextKind, ContextValue};
use clap::{CommandFactory, FromArgMatches, Parser};
use clap_complete::CompleteEnv;
use files::Diagnostic;
use stdx::conclusion::Conclusion;

use self::commands::{Command, completions, manual, serve};
use self::output::{GOOD, NOTE, say};

#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The width of the help, unless the terminal is narrower.
const HELP_COLUMNS: usize = 80;
const AFTER_HELP: &str = "\
Examples:
  consensus-playground --open
  consensus-playground run raft/figure-8
  consensus-playground explore paxos --without durable-promise
  consensus-playground history history.edn

`consensus-playground help COMMAND` has the options and exit statuses.";

/// See, break and understand the protocols that keep copies of data consistent.
#[derive(Parser)]
#[command(name = "consensus-playground", version, args_conflicts_with_subcommands = true)]
#[command(after_help = AFTER_HELP)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    serve: serve::ServeArguments,
}

/// The result of a command.
pub enum Ending {
    /// The command checks nothing.
    Done,
    /// `execute` prints the verdict, and derives the exit status from it.
    Concluded(Conclusion),
    /// Another program has printed the result, and ended with this status.
    Delegated(u8),
}

/// All commands, with the options that they share.
fn command() -> clap::Command {
    let styles = Styles::styled()
        .header(GOOD)
        .usage(GOOD)
        .literal(NOTE)
        .placeholder(AnsiColor::Cyan.on_default());
    let root = Arguments::command().styles(styles).max_term_width(HELP_COLUMNS);
    with_styled_headings(root).mut_subcommands(|command| {
        with_styled_headings(completions::with_completers(output::with_options(
            encoding::with_option(modules::with_option(command)),
        )))
    })
}

/// Gives the headings below the options the style of clap's own.
fn with_styled_headings(command: clap::Command) -> clap::Command {
    let Some(text) = command.get_after_help().map(ToString::to_string) else { return command };
    let style = |text: String, heading| text.replace(heading, &format!("{GOOD}{heading}{GOOD:#}"));
    command.after_help(["Examples:", "Exit status:"].into_iter().fold(text, style))
}

fn main() -> ExitCode {
    child::end_with_parent();
    CompleteEnv::with_factory(command).var(completions::VARIABLE).complete();
    let status = execute().unwrap_or_else(|error| usage(&error));
    if let Some(error) = output::write_error() {
        report::error(&format!("could not write to standard output: {error}").into());
        return report::BAD_INPUT.into();
    }
    status.into()
}

/// Returns the exit status.
fn execute() -> Result<u8, clap::Error> {
    let matches = command().try_get_matches()?;
    let Arguments { command, serve } = Arguments::from_arg_matches(&matches)?;
    let (name, command) =
        (matches.subcommand_name().unwrap_or_default(), command.unwrap_or(Command::Serve(serve)));
    output::configure(&matches);
    encoding::configure(&matches);
    Ok(match modules::load_named(&matches).and_then(|()| command.execute()) {
        Ok(Ending::Done) => 0,
        Ok(Ending::Delegated(status)) => status,
        Ok(Ending::Concluded(conclusion)) => {
            report::verdict(&conclusion);
            report::status(name, &conclusion)
        }
        Err(error) => {
            report::error(&error);
            if let Some(page) = manual::page_for(name, error.kind) {
                report::help(&format!("see `consensus-playground manual {page}`"));
            }
            report::BAD_INPUT
        }
    })
}

/// Prints the help, the version, or a wrong use of the options.
fn usage(error: &clap::Error) -> u8 {
    if !error.use_stderr() {
        output::raw(error.render().ansi());
        return 0;
    }
    // The first paragraph has the fault, and may list the missing arguments or the possible values.
    let text = error.to_string();
    let lines: Vec<&str> =
        text.lines().map(str::trim).take_while(|line| !line.is_empty()).collect();
    let hint = suggestion(error).map_or(String::new(), |name| format!("; did you mean {name}?"));
    report::error(
        &format!("{}{hint} (try --help)", lines.join(" ").trim_start_matches("error: ")).into(),
    );
    report::BAD_INPUT
}

/// The command, option or value that was perhaps meant.
fn suggestion(error: &clap::Error) -> Option<&str> {
    let suggested =
        [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue];
    suggested.into_iter().find_map(|kind| match error.get(kind)? {
        ContextValue::String(name) => Some(name.as_str()),
        ContextValue::Strings(names) => names.first().map(String::as_str),
        _ => None,
    })
}
