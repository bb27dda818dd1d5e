//! The steps of a test run, and what each does.

use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use std::path::{Path, PathBuf};
use xshell::{Cmd, cmd};

use super::node::{self, REPORTER, test_files};
use super::outcome::{Counts, SKIPPED};
use super::tier::Tier;
use super::{linters, native, smoke};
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

    /// False for a step that is one check, such as a linter.
    pub fn has_tests(self) -> bool {
        use Step::{Browser, Docs, Install, Manual, Native, Wasm};
        matches!(self, Native | Manual | Browser | Wasm | Docs | Install)
    }

    /// The advice for a failed step, as a sentence.
    pub fn advice(self) -> &'static str {
        match self {
            Step::Fmt => "Run `cargo fmt --all` and `npx oxfmt`.",
            Step::Clippy | Step::ClippyWasm => "Mend what clippy names below.",
            Step::Oxlint => "See “Linters” in docs/building.md.",
            Step::Ruff => {
                "See “Linters” in docs/building.md; `target/xtask/ruff-*/bin/ruff format FILE` formats."
            }
            Step::Native => "Mend the test named below; docs/building.md says how to run it alone.",
            Step::Rebuild => "Run `cargo xtask build` and commit pkg/.",
            Step::Pkg => "Run `cargo xtask update`, and commit the changed files.",
            Step::Types => "Mend the types named below; www/jsconfig.json says what is checked.",
            Step::Wasm => {
                "Mend the test named below; `PLAYGROUND_ALL=1 node --test FILE` runs its file alone."
            }
            Step::Browser => {
                "`cargo xtask test --only browser NAME` runs one file of tests/browser/."
            }
            Step::Release => "Mend what is named below; docs/releasing.md says what is checked.",
            Step::Install => {
                "Mend what the command below complains of: what is installed is what Cargo.toml and \
                 package.json say, from the files that git would add."
            }
            Step::Manual => "After a change to a document, run `cargo xtask update`.",
            Step::Docs => {
                "Mend what is named below; `cargo xtask test --only docs` runs this step alone."
            }
        }
    }
}

/// The options that a run passes to the process of each step.
#[derive(Args)]
pub struct Settings {
    /// The tests to run.
    #[arg(long, ignore_case = true)]
    pub tier: Tier,
    /// An earlier step of this run has written the site.
    #[arg(long)]
    pub has_site: bool,
    /// The names of browser tests; none means all.
    #[arg(long = "file")]
    pub files: Vec<String>,
}

impl Settings {
    /// As a command line.
    pub fn arguments(&self) -> Vec<String> {
        let mut arguments = vec![format!("--tier={:?}", self.tier)];
        arguments.extend(self.has_site.then(|| "--has-site".to_owned()));
        arguments.extend(self.files.iter().map(|file| format!("--file={file}")));
        arguments
    }
}

/// Runs steps.
pub struct Runner<'a> {
    /// The checkout under test.
    pub project: &'a Project,
    /// The options of the run.
    pub settings: Settings,
}

impl Runner<'_> {
    /// Runs a step in this process.
    pub fn run(&self, step: Step) -> Result<()> {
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
                cmd!(
                    shell,
                    "cargo clippy --workspace --all-targets --all-features --locked -- -D warnings"
                )
                .run()?;
            }
            Step::ClippyWasm => pkg::compile::lint(project)?,
            Step::Native if self.settings.tier == Tier::Smoke => smoke::native(project)?,
            Step::Native => native::run(project, self.settings.tier)?,
            Step::Pkg => pkg::freshness::check(project)?,
            Step::Rebuild => pkg::freshness::check_rebuild(project)?,
            Step::Types => {
                setup::npm_packages(project)?;
                let tsc = project.npm_tool("typescript/bin/tsc");
                cmd!(shell, "node {tsc} --project www/jsconfig.json").run()?;
            }
            Step::Wasm => self.wasm()?,
            Step::Oxlint => linters::oxlint(project)?,
            Step::Ruff => linters::ruff(project)?,
            Step::Browser if self.settings.tier.is_sampled() => {
                match setup::find_or_fetch_chromium(project)? {
                    Some(chromium) => self.browser(&chromium)?,
                    None => {
                        let ci = std::env::var("CI").ok();
                        print!("{}", skip_browser(project, self.settings.tier, ci.as_deref())?)
                    }
                }
            }
            Step::Browser => self.browser(&setup::chromium(project)?)?,
            Step::Install => install::check(project)?,
            Step::Release => release::check(project)?,
            Step::Manual => self.manual()?,
            Step::Docs => self.docs()?,
        }
        Ok(())
    }

    fn wasm(&self) -> Result<()> {
        let (project, tier) = (self.project, self.settings.tier);
        setup::npm_packages(project)?;
        let (mut shared, mut files) = (Vec::new(), Vec::new());
        for file in node::files_of_tier(project, "tests/wasm", tier)? {
            // With all cases, a file runs long enough to repay its own process.
            if tier.is_sampled() && node::can_share_core(&project.shell.read_file(&file)?) {
                shared.push(file);
            } else {
                files.push(file);
            }
        }
        files.extend((!shared.is_empty()).then(|| "tests/wasm/shared-core.mjs".into()));
        // Drawing makes much short-lived garbage. These sizes cannot be set after the start.
        let heap = ["--min-semi-space-size=64", "--max-semi-space-size=64"];
        let command = cmd!(project.shell, "node {heap...} --import ./tests/v8-flags.mjs --test");
        let command = command.arg(REPORTER).args(files).envs([tier.variable()]);
        Ok(command.env("PLAYGROUND_FILES", std::env::join_paths(shared)?).run()?)
    }

    fn browser(&self, chromium: &Path) -> Result<()> {
        let project = self.project;
        setup::npm_packages(project)?;
        // A test waits for much of its time, so there are two more than there are cores.
        let cores = std::thread::available_parallelism().map_or(2, usize::from);
        let concurrency = format!("--test-concurrency={}", cores.min(4) + 2);
        let command = cmd!(project.shell, "node --test {REPORTER} {concurrency}")
            .env("CHROMIUM_PATH", chromium);
        if self.settings.files.is_empty() {
            return self.test_shipped_files(command, "tests/browser");
        }
        let files = self.settings.files.iter().map(|name| format!("tests/browser/{name}.test.mjs"));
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
        let mut command = cmd!(project.shell, "node --test {REPORTER} --test-concurrency=3");
        if !self.settings.tier.is_sampled() {
            command = command.env("CHROMIUM_PATH", setup::chromium(project)?);
        }
        self.test_shipped_files(command, "tests/manual")
    }

    /// Completes a command `node --test`, and runs it on the binary and pkg/ as they ship.
    fn test_shipped_files(&self, command: Cmd<'_>, folder: &str) -> Result<()> {
        let mut command = command
            .args(node::selection(self.project, folder, self.settings.tier)?)
            .env("PLAYGROUND_SHIPPED", "1")
            .env("PLAYGROUND_BINARY", self.binary()?);
        // The site needs mdBook, which can take minutes to install.
        if !self.settings.tier.is_sampled() {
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
        cmd!(shell, "node --test {REPORTER} {files...}")
            .env("PLAYGROUND_DIST", self.site()?)
            .env("PLAYGROUND_EXAMPLES", home.join("examples"))
            .env("CHROMIUM_PATH", chromium)
            .run()?;
        Ok(())
    }

    /// A copy of the playground's binary, which no other build replaces.
    fn binary(&self) -> Result<PathBuf> {
        match self.settings.tier {
            Tier::Smoke => smoke::build_binary(self.project)?,
            _ => native::build_binary(self.project)?,
        }
        let copy = self.project.binary("xtask");
        self.project.shell.copy_file(self.project.binary("debug"), &copy)?;
        Ok(copy)
    }

    /// The site made of pkg/.
    fn site(&self) -> Result<PathBuf> {
        if !self.settings.has_site {
            dist::write_for_tests(self.project, &self.project.root.join("pkg"))?;
        }
        Ok(dist::test_folder(self.project))
    }
}

/// The log of a sampled tier's browser step on a machine without a browser. `ci` is the variable `CI`.
fn skip_browser(project: &Project, tier: Tier, ci: Option<&str>) -> Result<String> {
    let reason = setup::NO_CHROMIUM.replace('\n', " ");
    ensure!(!matches!(ci, Some("true" | "1")), "{reason}\nWith CI=true, this is a failure.");
    let tests = node::short_tests(project, "tests/browser", tier)?;
    let mut log = String::new();
    for (file, title) in &tests {
        log += &format!("{SKIPPED}{}: {title}\n", file.display());
    }
    let counts = Counts { skipped: tests.len(), ..Counts::default() };
    Ok(format!("{log}{SKIPPED}{reason}\n{}\n", counts.result_line()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test::outcome::Outcome;

    #[test]
    fn a_missing_browser_is_an_explained_skip_and_fails_in_ci() {
        let project = Project::open().unwrap();
        for ci in [None, Some("false")] {
            let outcome = Outcome::read(
                Step::Browser,
                true,
                &skip_browser(&project, Tier::Short, ci).unwrap(),
            );
            assert_eq!(outcome.verdict(), "SKIPPED");
            assert!(outcome.counts.skipped > 20);
            let text = outcome.skips.concat();
            assert!(
                text.contains("end-to-end.test.mjs: a newcomer") && text.contains("CHROMIUM_PATH")
            );
        }
        let error = skip_browser(&project, Tier::Short, Some("true")).unwrap_err().to_string();
        assert!(error.contains("CHROMIUM_PATH") && error.ends_with("is a failure."), "{error}");
    }
}
