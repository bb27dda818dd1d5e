//! The steps of a test run, and what each does.

use anyhow::{Context, Result, bail, ensure};
use clap::ValueEnum;
use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use xshell::cmd;

use super::native::{self, Scope};
use super::timing::Timing;
use crate::project::Project;
use crate::{dist, install, npm, pkg, release, setup};

/// One check. They run, or are waited for, in this order: cheap ones first, and those whose failure explains
/// others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Step {
    /// Rust and JavaScript are formatted.
    Fmt,
    /// The JavaScript type-checks against the generated types.
    Types,
    /// Clippy has no complaint about the native code.
    Clippy,
    /// Unit, integration and documentation tests.
    Native,
    /// Clippy has no complaint about the code for the browser.
    ClippyWasm,
    /// pkg/ was built from the present sources.
    Pkg,
    /// The manual is up to date, and its links, figures and tutorials work.
    Manual,
    /// The page works in Chromium.
    Browser,
    /// The module in Node answers as the native library does.
    Wasm,
    /// Other people's documents with runs in them work in Chromium: examples/, built by their generators.
    Docs,
    /// pkg/ is what the source builds, byte for byte.
    Rebuild,
    /// Cargo and npm install from the repository, and both programs run a scenario elsewhere.
    Install,
    /// The workflows are valid, Windows and macOS compile, the wheel runs, and the crates pack.
    Release,
}

impl Step {
    /// As `--only` takes it.
    pub fn name(&self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    /// As the output names it.
    pub fn headline(self) -> &'static str {
        match self {
            Step::Fmt => "formatting",
            Step::Clippy => "clippy",
            Step::Native => "native tests",
            Step::Pkg => "pkg/ is fresh",
            Step::Types => "JavaScript types",
            Step::Wasm => "WebAssembly in Node",
            Step::Browser => "the page in Chromium",
            Step::Install => "installed from git",
            Step::Release => "wheel, crates and workflows",
            Step::ClippyWasm => "clippy for WebAssembly",
            Step::Manual => "the manual",
            Step::Rebuild => "pkg/ is reproducible",
            Step::Docs => "examples in Chromium",
        }
    }

    /// The advice for a failed step, as a sentence.
    pub fn advice(self) -> &'static str {
        match self {
            Step::Fmt => "Run `cargo fmt --all` and `npx oxfmt`.",
            Step::Clippy | Step::ClippyWasm => "Mend what clippy names above.",
            Step::Native => "Mend the test named above; `cargo test NAME` runs it alone.",
            Step::Pkg | Step::Rebuild => "Run `cargo xtask build` and commit pkg/.",
            Step::Types => "Mend the types named above; www/jsconfig.json says what is checked.",
            Step::Wasm => {
                "Mend the test named above; its file in tests/wasm/ also runs alone with `node --test FILE`."
            }
            Step::Browser => {
                "Mend the test named above; `cargo xtask test --only browser NAME` runs its file alone."
            }
            Step::Release => "Mend what is named above; docs/releasing.md says what is checked.",
            Step::Install => {
                "Mend what the command above complains of: what is installed is what Cargo.toml and \
                 package.json say, from the files that git would add."
            }
            Step::Manual => "Mend the page named above, run `cargo xtask manual`, and commit pkg/.",
            Step::Docs => {
                "Mend what is named above; `cargo xtask test --only docs` runs this step alone."
            }
        }
    }
}

/// Runs steps, and keeps what several of them need.
pub struct Runner<'a> {
    /// The checkout under test.
    pub project: &'a Project,
    /// The native tests to run.
    pub scope: Scope,
    /// The browser tests that were named.
    files: Vec<String>,
    binary: OnceCell<PathBuf>,
    site: OnceCell<PathBuf>,
}

impl<'a> Runner<'a> {
    /// `files` are names of browser tests; none means all.
    pub fn new(project: &'a Project, scope: Scope, files: Vec<String>) -> Self {
        Runner { project, scope, files, binary: OnceCell::new(), site: OnceCell::new() }
    }

    /// Runs a step, and adds the times of its parts to `timings`.
    pub fn run(&self, step: Step, timings: &mut Vec<Timing>) -> Result<()> {
        let project = self.project;
        let shell = &project.shell;
        match step {
            Step::Fmt => {
                cmd!(shell, "cargo fmt --all --check").run()?;
                setup::npm_packages(project)?;
                let oxfmt = project.npm_tool("oxfmt/bin/oxfmt");
                cmd!(shell, "node {oxfmt} --check").run()?;
            }
            Step::Clippy => {
                cmd!(shell, "cargo clippy --workspace --all-targets --locked -- -D warnings")
                    .run()?;
            }
            Step::ClippyWasm => pkg::lint(project)?,
            Step::Native => native::run(project, self.scope, timings)?,
            Step::Pkg => pkg::freshness::check(project)?,
            Step::Rebuild => pkg::freshness::check_rebuild(project)?,
            Step::Types => {
                setup::npm_packages(project)?;
                let tsc = project.npm_tool("typescript/bin/tsc");
                cmd!(shell, "node {tsc} --project www/jsconfig.json").run()?;
            }
            Step::Wasm => {
                setup::npm_packages(project)?;
                let files = test_files(project, "tests/wasm")?;
                let variables = if self.scope == Scope::Quick { &native::QUICK[..] } else { &[] };
                // Drawing makes much short-lived garbage. These sizes cannot be set after the start.
                let heap = ["--min-semi-space-size=64", "--max-semi-space-size=64"];
                cmd!(shell, "node {heap...} --import ./tests/v8-flags.mjs --test {files...}")
                    .envs(variables.iter().copied())
                    .run()?;
            }
            Step::Browser => self.browser()?,
            Step::Install => install::check(project)?,
            Step::Release => release::check(project)?,
            Step::Manual => self.manual()?,
            Step::Docs => self.docs()?,
        }
        Ok(())
    }

    fn browser(&self) -> Result<()> {
        let project = self.project;
        setup::npm_packages(project)?;
        // A test waits for much of its time, so there are two more than there are cores.
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let concurrency = format!("--test-concurrency={}", cores.min(4) + 2);
        let command = cmd!(project.shell, "node --test {concurrency}")
            .env("CHROMIUM_PATH", setup::chromium(project)?);
        if self.files.is_empty() {
            let command = command
                .args(test_files(project, "tests/browser")?)
                .env("PLAYGROUND_SHIPPED", "1")
                .env("PLAYGROUND_DIST", self.site()?)
                .env("PLAYGROUND_BINARY", self.binary()?);
            return Ok(command.run()?);
        }
        let files = self.files.iter().map(|name| format!("tests/browser/{name}.test.mjs"));
        for file in files.clone() {
            ensure!(project.shell.path_exists(&file), "there is no {file}");
        }
        // The binary only serves files from disk, so any build of it will do.
        let binary = std::env::var_os("PLAYGROUND_BINARY");
        let binary = binary.map_or_else(|| project.binary("debug"), PathBuf::from);
        if !binary.exists() {
            cmd!(project.shell, "cargo build --locked").run()?;
        }
        // One at a time, since each may write the site.
        let command = command.arg("--test-concurrency=1").args(files);
        Ok(command.env("PLAYGROUND_BINARY", binary).run()?)
    }

    fn manual(&self) -> Result<()> {
        let project = self.project;
        setup::npm_packages(project)?;
        let files = test_files(project, "tests/manual")?;
        let command = cmd!(project.shell, "node --test --test-concurrency=3 {files...}")
            .env("CHROMIUM_PATH", setup::chromium(project)?)
            .env("PLAYGROUND_SHIPPED", "1")
            .env("PLAYGROUND_DIST", self.site()?)
            .env("PLAYGROUND_BINARY", self.binary()?);
        Ok(command.run()?)
    }

    fn docs(&self) -> Result<()> {
        let project = self.project;
        let shell = &project.shell;
        setup::npm_packages(project)?;
        let chromium = setup::chromium(project)?;
        let files = test_files(project, "tests/docs")?;
        let home = project.target.join("docs");
        let package = npm::folder(project, Some(dist::TEST_ADDRESS))?;
        cmd!(shell, "node xtask/examples.mjs {home} {package}").run()?;
        cmd!(shell, "node --test {files...}")
            .env("PLAYGROUND_DIST", self.site()?)
            .env("PLAYGROUND_EXAMPLES", home.join("examples"))
            .env("CHROMIUM_PATH", chromium)
            .run()?;
        Ok(())
    }

    /// A copy of the playground's binary, built once for all steps.
    fn binary(&self) -> Result<&Path> {
        once(&self.binary, || {
            native::build_binary(self.project)?;
            let copy = self.project.binary("xtask");
            self.project.shell.create_dir(self.project.target.join("xtask"))?;
            self.project.shell.copy_file(self.project.binary("debug"), &copy)?;
            Ok(copy)
        })
    }

    /// The site made of pkg/, written once for all steps.
    fn site(&self) -> Result<&Path> {
        once(&self.site, || {
            dist::write_for_tests(self.project, &self.project.root.join("pkg"))?;
            Ok(dist::test_folder(self.project))
        })
    }
}

fn once(cell: &OnceCell<PathBuf>, make: impl FnOnce() -> Result<PathBuf>) -> Result<&Path> {
    if let Some(path) = cell.get() {
        return Ok(path);
    }
    let path = make()?;
    Ok(cell.get_or_init(|| path))
}

/// The tests of a folder, listed here because Node's own search in a folder changed between its versions.
fn test_files(project: &Project, folder: &str) -> Result<Vec<PathBuf>> {
    let mut files =
        project.shell.read_dir(folder).with_context(|| format!("there is no folder {folder}/"))?;
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    // No test at all must not look like a success.
    if files.is_empty() {
        bail!("{folder}/ holds no file named *.test.mjs");
    }
    Ok(files)
}
