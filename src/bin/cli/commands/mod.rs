//! One module for each command. Each has its arguments and a function `execute`.

mod check;
pub mod completions;
mod explore;
mod failures;
mod history;
mod link;
mod list;
pub mod manual;
mod nodes;
mod render;
mod run;
pub mod serve;
mod show;
mod sql;
mod sweep;
mod test;
mod trace;
mod why;

use clap::Subcommand;

use super::{Diagnostic, Ending};

#[derive(Subcommand)]
pub enum Command {
    /// Serve the page (the default command).
    ///
    /// Idle connections are closed after a minute.
    Serve(serve::ServeArguments),
    /// Open the manual in the browser.
    ///
    /// The manual is built in, and is served until Ctrl-C.
    Manual(manual::ManualArguments),
    /// List the built-in scenarios.
    List(list::ListArguments),
    /// Run a scenario and print what happens.
    Run(run::RunArguments),
    /// Print the share link of a run.
    Link(link::LinkArguments),
    /// Print a run as the text of a scenario.
    Show(show::ShowArguments),
    /// Draw a run as SVG, PNG or PDF, or the runs of a Markdown file.
    ///
    /// It needs Node.js 20 or later, and for PNG and PDF the npm package @napi-rs/canvas. Nothing is
    /// downloaded.
    Render(Box<render::RenderArguments>),
    /// Check documents, scenarios, source code, tasks or folders.
    Check(check::CheckArguments),
    /// Test a protocol with random faults.
    ///
    /// Each seed gives two runs. The first has random faults; after they are repaired, every client must get
    /// an answer. In the second the network is slow and unreliable, and clients retry early. An even seed
    /// adds a third, with the lost disks and clock skew that the protocol tolerates. All histories must
    /// satisfy the protocol's consistency model. Nodes and settings vary with the seed, unless a scenario or
    /// an option gives them.
    Sweep(sweep::SweepArguments),
    /// Search all runs within a budget for a counterexample.
    Explore(Box<explore::ExploreArguments>),
    /// Explain the violation in a run.
    ///
    /// The answer comes first: the missing rule, or the step and the line to read. A long run is reduced to a
    /// short one that fails in the same way. Then random futures are run from each step, and the share that
    /// ends in the violation shows when the run was lost. A share of 100% is a sample, not a proof.
    Why(why::WhyArguments),
    /// Show what happens when a site fails or is cut off.
    ///
    /// For a scenario with `site` lines, prints whether writes go on, whether acknowledged writes are lost,
    /// the recovery time and each site's latency. All are measured in runs, and each row has a link to one.
    Failures(failures::FailuresArguments),
    /// Run SQL transactions in a model of PostgreSQL or MySQL.
    ///
    /// Prints each statement's rows, waits and errors, and the tables at the end. No server is needed.
    Sql(sql::SqlArguments),
    /// Check recorded client histories against consistency models.
    History(history::HistoryArguments),
    /// Run your own programs as nodes, and check their answers.
    #[command(after_help = programs::command::ENDS)]
    Nodes(Box<programs::command::NodesArguments>),
    /// Like `nodes`, with Maelstrom's options and defaults.
    #[command(after_help = programs::command::TEST_ENDS)]
    Test(Box<programs::command::TestArguments>),
    /// Print a recording, a trace of etcd/raft or CCF, or a ShiViz log.
    Trace(programs::command::TraceArguments),
    /// Print a completion script for a shell.
    Completions(completions::CompletionsArguments),
}

impl Command {
    pub fn execute(&self) -> Result<Ending, Diagnostic> {
        match self {
            Command::Serve(arguments) => serve::execute(arguments),
            Command::Manual(arguments) => manual::execute(arguments),
            Command::List(arguments) => list::execute(arguments),
            Command::Run(arguments) => run::execute(arguments),
            Command::Link(arguments) => link::execute(arguments),
            Command::Show(arguments) => show::execute(arguments),
            Command::Render(arguments) => render::execute(arguments),
            Command::Check(arguments) => check::execute(arguments),
            Command::Sweep(arguments) => sweep::execute(arguments),
            Command::Explore(arguments) => explore::execute(arguments),
            Command::Why(arguments) => why::execute(arguments),
            Command::Failures(arguments) => failures::execute(arguments),
            Command::Sql(arguments) => sql::execute(arguments),
            Command::History(arguments) => history::execute(arguments),
            Command::Nodes(arguments) => nodes::execute(arguments),
            Command::Test(arguments) => test::execute(arguments),
            Command::Trace(arguments) => trace::execute(arguments),
            Command::Completions(arguments) => completions::execute(arguments),
        }
    }
}
