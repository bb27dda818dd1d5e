//! The steps of a test run, and what each does.

use anyhow::{Result, ensure};
use clap::ValueEnum;
use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use xshell::{Cmd, cmd};

use super::node::{self, test_files};
use super::tier::Tier;
use super::timing::Timing;
use super::{linters, native};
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
    /// oxlint has no complaint about the JavaScript.
    Oxlint,
    /// Python is formatted, and Ruff has no complaint about it.
    Ruff,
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
            Step::Oxlint => "oxlint",
            Step::Ruff => "Ruff",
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
            Step::Oxlint => "See “Linters” in docs/building.md.",
            Step::Ruff => {
                "See “Linters” in docs/building.md; `target/xtask/ruff-*/bin/ruff format FILE` formats."
            }
            Step::Native => "Mend the test named above; docs/building.md says how to run it alone.",
            Step::Pkg | Step::Rebuild => {
                "Run `cargo xtask build` (with `--page` if no Rust has changed) and commit pkg/."
            }
            Step::Types => "Mend the types named above; www/jsconfig.json says what is checked.",
            Step::Wasm => {
                "Mend the test named above; `PLAYGROUND_ALL=1 node --test FILE` runs its file alone."
            }
            Step::Browser => {
                "`cargo xtask test --only browser NAME` runs one file of tests/browser/."
            }
            Step::Release => "Mend what is named above; docs/releasing.md says what is checked.",
            Step::Install => {
                "Mend what the command above complains of: what is installed is what Cargo.toml and \
                 package.json say, from the files that git would add."
            }
            Step::Manual => {
                "After a change to a document, run `cargo xtask manual` and commit pkg/."
            }
            Step::Docs => {
                "Mend what is named above; `cargo xtask test --only docs` runs this step alone."
            }
        }
    }
}

/// The end of a step that did not fail.
#[derive(Debug)]
pub enum Ending {
    /// All its tests ran.
    Passed,
    /// With the tests that did not run, and the remedy.
    Skipped(String),
}

/// Runs steps, and keeps what several of them need.
pub struct Runner<'a> {
    /// The checkout under test.
    pub project: &'a Project,
    /// The tests to run.
    pub tier: Tier,
    /// The browser tests that were named.
    files: Vec<String>,
    binary: OnceCell<PathBuf>,
    site: OnceCell<PathBuf>,
}

impl<'a> Runner<'a> {
    /// `files` are names of browser tests; none means all.
    pub fn new(project: &'a Project, tier: Tier, files: Vec<String>) -> Self {
        Runner { project, tier, files, binary: OnceCell::new(), site: OnceCell::new() }
    }

    /// Runs a step, and adds the times of its parts to `timings`.
    pub fn run(&self, step: Step, timings: &mut Vec<Timing>) -> Result<Ending> {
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
            Step::Native => native::run(project, self.tier, timings)?,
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
                // Drawing makes much short-lived garbage. These sizes cannot be set after the start.
                let heap = ["--min-semi-space-size=64", "--max-semi-space-size=64"];
                cmd!(shell, "node {heap...} --import ./tests/v8-flags.mjs --test {files...}")
                    .envs([self.tier.variable()])
                    .run()?;
            }
            Step::Oxlint => linters::oxlint(project)?,
            Step::Ruff => linters::ruff(project)?,
            Step::Browser if self.tier == Tier::Short => {
                match setup::find_or_fetch_chromium(project)? {
                    Some(chromium) => self.browser(&chromium)?,
                    None => return skip_browser(project, std::env::var("CI").ok().as_deref()),
                }
            }
            Step::Browser => self.browser(&setup::chromium(project)?)?,
            Step::Install => install::check(project)?,
            Step::Release => release::check(project)?,
            Step::Manual => self.manual()?,
            Step::Docs => self.docs()?,
        }
        Ok(Ending::Passed)
    }

    fn browser(&self, chromium: &Path) -> Result<()> {
        let project = self.project;
        setup::npm_packages(project)?;
        // A test waits for much of its time, so there are two more than there are cores.
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let concurrency = format!("--test-concurrency={}", cores.min(4) + 2);
        let command =
            cmd!(project.shell, "node --test {concurrency}").env("CHROMIUM_PATH", chromium);
        if self.files.is_empty() {
            return self.test_shipped_files(command, "tests/browser");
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
        let mut command = cmd!(project.shell, "node --test --test-concurrency=3");
        if self.tier != Tier::Short {
            command = command.env("CHROMIUM_PATH", setup::chromium(project)?);
        }
        self.test_shipped_files(command, "tests/manual")
    }

    /// Completes a command `node --test`, and runs it on the binary and pkg/ as they ship.
    fn test_shipped_files(&self, command: Cmd<'_>, folder: &str) -> Result<()> {
        let mut command = command
            .args(node::selection(self.project, folder, self.tier)?)
            .env("PLAYGROUND_SHIPPED", "1")
            .env("PLAYGROUND_BINARY", self.binary()?);
        // The site needs mdBook, which can take minutes to install.
        if self.tier != Tier::Short {
            command = command.env("PLAYGROUND_DIST", self.site()?);
        }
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

/// Ends the short tier's browser step on a machine without a browser. `ci` is the value of the variable `CI`.
fn skip_browser(project: &Project, ci: Option<&str>) -> Result<Ending> {
    let mut explanation = "These tests were skipped:\n".to_owned();
    for (file, title) in node::short_tests(project, "tests/browser")? {
        explanation += &format!("  {}: {title}\n", file.display());
    }
    explanation += setup::NO_CHROMIUM;
    ensure!(
        !matches!(ci, Some("true" | "1")),
        "{explanation}\nWith CI=true, this skip is a failure."
    );
    Ok(Ending::Skipped(explanation))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_browser_is_an_explained_skip_and_fails_in_ci() {
        let project = Project::open().unwrap();
        for ci in [None, Some("false")] {
            let Ok(Ending::Skipped(text)) = skip_browser(&project, ci) else { panic!("{ci:?}") };
            assert!(
                text.contains("end-to-end.test.mjs: a newcomer") && text.contains("CHROMIUM_PATH")
            );
        }
        let error = skip_browser(&project, Some("true")).unwrap_err().to_string();
        assert!(error.contains("CHROMIUM_PATH") && error.ends_with("is a failure."), "{error}");
    }
}
