//! The commands for programs without the rest of the playground:
//! `cargo run --example nodes -- -w echo -- ./node`, or with `test` or `trace` as the first argument.

use std::io::Write;
use std::process::ExitCode;

use clap::{Parser, Subcommand};
use programs::command::{self, Console, ENDS, NodesArguments, TestArguments, TraceArguments};

#[derive(Parser)]
#[command(after_help = ENDS, args_conflicts_with_subcommands = true)]
struct Arguments {
    #[command(subcommand)]
    other: Option<Command>,
    #[command(flatten)]
    nodes: NodesArguments,
}

#[derive(Subcommand)]
enum Command {
    Test(Box<TestArguments>),
    Trace(TraceArguments),
}

fn main() -> ExitCode {
    let mut console = Console {
        // Whoever reads may stop, as `head` does.
        say: &mut |line| drop(writeln!(std::io::stdout(), "{line}")),
        progress: &mut |_| {},
        is_stopped: &|| false,
        #[cfg(unix)]
        audience: None,
    };
    let Arguments { other, nodes } = Arguments::parse();
    let ending = match other {
        None => command::nodes(&nodes, &mut console),
        Some(Command::Test(test)) => command::test(&test, &mut console),
        Some(Command::Trace(trace)) => command::trace(&trace, console.say),
    };
    ExitCode::from(match ending {
        Ok(command::Ending::Held) => 0,
        Ok(command::Ending::Failed) => 1,
        Ok(command::Ending::Undecided) => 3,
        Err(error) => {
            eprintln!("error: {error}");
            2
        }
    })
}
