//! The project's own commands: `cargo xtask update`, `cargo xtask dist`, `cargo xtask test`,
//! `cargo xtask lint`, `cargo xtask bench`, `cargo xtask explore-all`.
//!
//! They are written in Rust so that a machine with Rust, Node and npm needs nothing else to start with;
//! what is missing beyond that, they fetch and say so.

mod bench;
mod dist;
mod explore_all;
mod install;
mod manual;
mod modules;
mod npm;
mod paths;
mod pkg;
mod project;
mod release;
mod scenarios;
mod setup;
mod subjects;
mod test;
mod update;

use anyhow::Result;
use clap::{Parser, Subcommand};
use std::path::PathBuf;
use std::process::ExitCode;

use project::Project;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Builds, tests and measures the playground.")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Regenerate every stale file: lists of subjects, pkg/, transcripts and the manual.
    Update,
    /// Build the WebAssembly package into pkg/.
    Build {
        /// Only bundle the page again, after a change to JavaScript or CSS. Compiles no Rust.
        #[arg(long)]
        page: bool,
        /// Only build the nodes of crates/modules/, which is enough for the command line.
        #[arg(long, conflicts_with = "page")]
        modules: bool,
        /// Write the package to this folder instead of pkg/.
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
    },
    /// Only write the generated parts of docs/, and build the manual into pkg/manual/.
    Manual,
    /// Say what is in the modules of the last build, the largest first: bytes, modules, name.
    Parts {
        /// Say instead how this module (core, judge, raft …) reaches something.
        #[arg(requires = "name")]
        module: Option<String>,
        /// Part of the name of that function.
        name: Option<String>,
    },
    /// Write the site, ready for any server and any folder: pages, manual, package, scenarios, and the page
    /// as one HTML file.
    Dist {
        /// The site's address, for the files that must name it: links from the single file, pictures of
        /// scenarios and lessons. The default is `homepage` in Cargo.toml.
        #[arg(long, value_name = "URL")]
        site: Option<String>,
        /// Write it to this folder instead of dist/.
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
    },
    /// Upload the crates that crates.io lacks, and wait for its rate limit. It can be run again.
    Publish,
    /// Draw contact sheets of all protocols' figures from pkg/, at the size of a laptop and of a phone.
    Sheets {
        /// Only these scenarios, each perhaps with a step: raft/figure-8@86.
        scenarios: Vec<String>,
        /// Write them to this folder instead of target/sheets/.
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
    },
    /// Run the smoke test; with `--short` the tests that a change must pass, with `--all` all of them.
    Test(test::Options),
    /// One step of `test` or `lint`, with its full output.
    #[command(hide = true)]
    TestStep(test::StepOptions),
    /// Check formats, lints and types: rustfmt, oxfmt, tsc, oxlint, Ruff and Clippy.
    Lint,
    /// Write the site that browser tests open, from www/ on disk, and print its folder last.
    #[command(hide = true)]
    TestSite,
    /// Run the benchmarks and print one table.
    Bench(bench::Options),
    /// Look for a run that breaks without each rule of each protocol, and print a table.
    ExploreAll(explore_all::Options),
}

fn main() -> ExitCode {
    match run(Arguments::parse().command) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            // Not returned from main: its trace would bury the sentence that says what to do.
            eprintln!("\n{error:#}");
            ExitCode::FAILURE
        }
    }
}

/// The folder that was named, relative to where the user stands, which need not be the root; or the
/// usual one.
fn folder(project: &Project, named: Option<PathBuf>, usual: &str) -> Result<PathBuf> {
    Ok(match named {
        Some(named) => std::path::absolute(named)?,
        None => project.root.join(usual),
    })
}

fn run(command: Command) -> Result<()> {
    let project = Project::open()?;
    match command {
        Command::Build { modules: true, out, .. } => {
            pkg::build_modules(&project, &folder(&project, out, "pkg")?)
        }
        Command::Build { page: true, out, .. } => {
            pkg::build_page(&project, &folder(&project, out, "pkg")?)
        }
        Command::Build { out, .. } => pkg::build(&project, &folder(&project, out, "pkg")?),
        Command::Update => update::run(&project),
        Command::Manual => manual::update(&project),
        Command::Parts { module, name } => {
            pkg::compile::report(&project, &Vec::from_iter(module.into_iter().chain(name)))
        }
        Command::Dist { out, site } => {
            let site = site.or_else(|| project.site.clone());
            let site = site.as_deref().map(dist::Site::read).transpose()?;
            dist::write(&project, &folder(&project, out, dist::FOLDER)?, site.as_ref())
        }
        Command::Publish => release::publish::run(&project),
        Command::Sheets { scenarios, out } => {
            let out = folder(&project, out, "target/sheets")?;
            setup::npm_packages(&project)?;
            let chromium = setup::chromium_if_there(&project)?;
            let chromium = anyhow::Context::context(chromium, "contact sheets need Chromium")?;
            let shell = &project.shell;
            Ok(xshell::cmd!(shell, "node xtask/sheets.mjs {out} {chromium} {scenarios...}")
                .run()?)
        }
        Command::Test(options) => test::run(&project, &options),
        Command::TestStep(options) => test::run_step(&project, options),
        Command::Lint => test::lint(&project),
        Command::TestSite => {
            let pkg = project.target.join("xtask/pkg");
            pkg::build_page(&project, &pkg)?;
            dist::write_for_tests(&project, &pkg)?;
            println!("{}", dist::test_folder(&project).display());
            Ok(())
        }
        Command::Bench(options) => bench::run(&project, &options),
        Command::ExploreAll(options) => explore_all::run(&project, &options),
    }
}
