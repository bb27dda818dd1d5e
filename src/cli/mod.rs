//! The command line: its commands, and its messages about errors.

mod caveats;
mod child;
mod commands;
mod input;
mod memory;
mod modules;
mod names;
mod output;
mod progress;
mod report;
mod server;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use clap_complete::CompleteEnv;
use files::Diagnostic;
use stdx::conclusion::Conclusion;

use self::commands::{
    check, explore, explore::arguments as asked, history, manual, nodes, run, sweep, why,
};
use self::output::say;
use self::server::site;

/// See, break and understand the protocols that keep copies of data consistent.
#[derive(Parser)]
#[command(name = "consensus-playground", version, args_conflicts_with_subcommands = true)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    serve: ServeArguments,
}

#[derive(Args)]
struct ServeArguments {
    /// The port to listen on; 0 picks a free one.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Open the page in the browser.
    #[arg(long)]
    open: bool,
    /// Serve the page's sources instead of its bundle; in a checkout, read them from disk.
    #[arg(long)]
    sources: bool,
}

#[derive(Subcommand)]
enum Command {
    /// Serve the page (the default command). Idle connections are closed after a minute.
    Serve(ServeArguments),
    /// Open the manual in the browser. It is built in, and served until Ctrl-C.
    Manual(manual::ManualArguments),
    /// Run a scenario and print what happens.
    Run {
        /// A scenario's name, such as raft/figure-8; a .txt, .py or .wasm file; or `-` for standard input.
        #[arg(required_unless_present = "link", conflicts_with = "link")]
        file: Option<PathBuf>,
        /// A share link instead of a file.
        #[arg(long)]
        link: Option<String>,
        /// Print one JSON object instead of text.
        #[arg(long)]
        json: bool,
        /// Print a Mermaid sequence diagram instead of text.
        #[arg(long, conflicts_with = "json")]
        mermaid: bool,
        /// Write the client history as JSON lines, for the `history` command.
        #[arg(long, value_name = "FILE")]
        history: Option<PathBuf>,
    },
    /// List the built-in scenarios.
    List {
        /// List only this protocol's scenarios.
        protocol: Option<String>,
        /// Print one JSON object per scenario instead of text.
        #[arg(long)]
        json: bool,
    },
    /// Print the share link of a scenario.
    Link {
        /// The scenario's file or name, such as raft/figure-8, or `-` for standard input.
        file: PathBuf,
        /// Print one JSON object instead of text.
        #[arg(long)]
        json: bool,
    },
    /// Print the scenario in a share link.
    Show {
        /// The link, or its part that starts with `v1.`.
        link: String,
        /// Print one JSON object instead of text.
        #[arg(long)]
        json: bool,
    },
    /// Run randomised simulation tests: inject faults, repair them, and check safety and progress.
    #[command(after_help = sweep::ENDS)]
    Sweep(sweep::SweepArguments),
    /// Explain a violation: its causal past, when the run was lost, and what would have saved it.
    #[command(after_help = why::ENDS)]
    Why(why::WhyArguments),
    /// Check recorded client histories against consistency models.
    History(history::HistoryArguments),
    /// Check the scenarios and links in Markdown or HTML, a scenario, a chapter, or a protocol or task.
    Check(check::CheckArguments),
    /// Search all runs within a budget, shortest first, for a counterexample to an invariant.
    #[command(after_help = asked::ENDS)]
    Explore(Box<asked::ExploreArguments>),
    /// Run your own programs as the nodes of a distributed system, and check their answers.
    #[command(after_help = programs::command::ENDS)]
    Nodes(Box<programs::command::NodesArguments>),
    /// Run a command line of Maelstrom unchanged: `nodes` with Maelstrom's options and defaults.
    #[command(after_help = programs::command::TEST_ENDS)]
    Test(Box<programs::command::TestArguments>),
    /// Print a recorded run: a `nodes --record` file, a trace of etcd/raft or CCF, or a ShiViz log.
    Trace(programs::command::TraceArguments),
    /// Print a shell completion script for commands, options and scenario names. Example:
    /// `source <(consensus-playground completions bash)`.
    Completions {
        /// The shell.
        shell: names::Shell,
    },
}

/// The exit statuses, below the help of each command that does not list its own.
const ENDS: &str = "It ends with 0 if all held, 1 if an expectation or an invariant failed, 2 for bad input, \
    and 3 if a limit was reached first or Ctrl-C ended a search.";

/// The end of a command.
pub enum Ending {
    /// The command checked something. `main` prints the verdict.
    Concluded(Conclusion),
    /// All held.
    Held,
    /// An expectation or invariant failed; it has been said.
    Failed,
    /// Nothing failed, and it could not be decided whether all holds; it has been said.
    Undecided,
    /// A limit was reached before all was seen.
    Limited,
}

/// All commands, with what goes for each of them.
fn command() -> clap::Command {
    Arguments::command().after_help(ENDS).mut_subcommands(|command| {
        let command = match command.get_after_help() {
            Some(_) => command,
            None => command.after_help(ENDS),
        };
        names::completed(output::with_options(modules::with_option(command)))
    })
}

/// Runs the command line.
pub fn main() -> ExitCode {
    child::end_with_parent();
    CompleteEnv::with_factory(command).var(names::ASKS).complete();
    let matches = command().try_get_matches();
    let (arguments, matches) =
        match matches.and_then(|it| Ok((Arguments::from_arg_matches(&it)?, it))) {
            Ok(parsed) => parsed,
            Err(error) => return usage(&error),
        };
    output::configure(&matches);
    let result = modules::add_named(&matches).and_then(|()| match arguments.command {
        None => run_server(&arguments.serve),
        Some(Command::Serve(serve)) => run_server(&serve),
        Some(Command::Manual(arguments)) => manual::open(&arguments),
        Some(Command::Run { file, link, json, mermaid, history }) => {
            run::run(file.as_deref(), link.as_deref(), json, mermaid, history.as_deref())
        }
        Some(Command::List { protocol, json }) => names::list(protocol.as_deref(), json),
        Some(Command::Link { file, json }) => run::link(&file, json),
        Some(Command::Show { link, json }) => run::show(&link, json),
        Some(Command::Sweep(arguments)) => sweep::sweep(&arguments),
        Some(Command::Why(arguments)) => why::why(&arguments),
        Some(Command::History(arguments)) => history::history(&arguments),
        Some(Command::Check(arguments)) => check::check(&arguments),
        Some(Command::Explore(arguments)) => explore::explore(&arguments).map(Ending::from),
        Some(Command::Nodes(arguments)) => nodes::execute(&arguments),
        Some(Command::Test(arguments)) => commands::test::execute(&arguments),
        Some(Command::Trace(arguments)) => commands::trace::execute(&arguments),
        Some(Command::Completions { shell }) => names::completions(shell, &command()),
    });
    match result {
        Ok(Ending::Concluded(conclusion)) => {
            report::verdict(&conclusion);
            ExitCode::from(report::status(
                matches.subcommand_name().unwrap_or_default(),
                &conclusion,
            ))
        }
        Ok(Ending::Held) => ExitCode::SUCCESS,
        Ok(Ending::Failed) => ExitCode::from(1),
        Ok(Ending::Undecided) => ExitCode::from(2),
        Ok(Ending::Limited) => ExitCode::from(3),
        Err(error) => {
            report::error(&error);
            ExitCode::from(2)
        }
    }
}

fn run_server(arguments: &ServeArguments) -> Result<Ending, Diagnostic> {
    let site = if arguments.sources { site::Site::of_sources() } else { site::Site::new() };
    server::serve(site, arguments.port, "", arguments.open)
}

/// Help and version go to standard output; anything else is bad input, told in one line.
fn usage(error: &clap::Error) -> ExitCode {
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => {
            print!("{error}");
            ExitCode::SUCCESS
        }
        _ => {
            let text = error.to_string();
            let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
            let mut message = lines.next().unwrap_or("error: bad arguments").to_owned();
            // The first line of some errors ends with a colon, and the names follow.
            if message.ends_with(':') {
                message.push(' ');
                message.push_str(lines.next().unwrap_or_default());
            }
            let meant =
                meant(error).map_or(String::new(), |name| format!("; did you mean {name}?"));
            output::complain(&format!("{message}{meant} (try --help)"));
            ExitCode::from(2)
        }
    }
}

/// The command, option or value that was perhaps meant.
fn meant(error: &clap::Error) -> Option<&str> {
    let suggested =
        [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue];
    suggested.into_iter().find_map(|kind| match error.get(kind)? {
        ContextValue::String(name) => Some(name.as_str()),
        ContextValue::Strings(names) => names.first().map(String::as_str),
        _ => None,
    })
}
