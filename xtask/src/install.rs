//! Installs from a git URL as others do, by Cargo and by npm, and has both run a scenario outside the
//! checkout.

use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};
use xshell::cmd;

use crate::project::Project;
use crate::test::REPORTER;
use crate::{npm, setup};

const SCENARIO: &str = "raft/figure-8";

/// Installs the project with Cargo and with npm, and fails if either installation does not run.
pub fn check(project: &Project) -> Result<()> {
    let url = snapshot(project)?;
    by_npm(project, &url)?;
    by_cargo(project, &url)
}

/// Tries the package from git beside the packed one: in Node, by npx and in Vite.
fn by_npm(project: &Project, url: &str) -> Result<()> {
    cmd!(project.shell, "node --test {REPORTER} tests/packaging/npm.test.mjs")
        .env("PLAYGROUND_REPOSITORY", url)
        .env("PLAYGROUND_PACKAGE", npm::folder(project, None)?)
        .env("CHROMIUM_PATH", setup::chromium(project)?)
        .run()?;
    Ok(())
}

fn by_cargo(project: &Project, url: &str) -> Result<()> {
    let shell = &project.shell;
    let home = std::env::temp_dir().join(format!("consensus-playground-{}", std::process::id()));
    let _home = Folder(home.clone());
    shell.create_dir(&home)?;
    let _there = shell.push_dir(&home);

    // This build gets its own target folder. In a shared one, Cargo would mistake an earlier build of our
    // crates for that of this snapshot.
    cmd!(shell, "cargo install --git {url} --locked --debug --root {home}")
        .env("CARGO_TARGET_DIR", home.join("target"))
        .run()?;
    let installed =
        home.join("bin").join(format!("consensus-playground{}", std::env::consts::EXE_SUFFIX));
    let run = cmd!(shell, "{installed} run {SCENARIO}").read()?;
    ensure!(run.contains("\nholds: "), "the installed binary says of {SCENARIO}:\n{run}");
    cmd!(shell, "{installed} render {SCENARIO} -o run.svg").run()?;
    ensure!(shell.read_file("run.svg")?.starts_with("<svg"), "the installed binary draws no SVG");
    Ok(())
}

/// Commits the working tree, without ignored files, to a separate repository, and returns its URL. So the
/// checkout needs no history, and uncommitted changes are included. The same files give the same commit.
fn snapshot(project: &Project) -> Result<String> {
    let shell = &project.shell;
    let repository = project.target.join("xtask/snapshot.git");
    shell.remove_path(&repository)?;
    let git = |values: &[&str]| -> Result<()> {
        let (root, name) = (&project.root, "Consensus Playground");
        let mut command = cmd!(shell, "git --git-dir={repository} --work-tree={root} {values...}");
        for who in ["AUTHOR", "COMMITTER"] {
            command = command
                .env(format!("GIT_{who}_NAME"), name)
                .env(format!("GIT_{who}_EMAIL"), "tests@playground.example")
                .env(format!("GIT_{who}_DATE"), "2000-01-01T00:00:00Z");
        }
        command.quiet().run().context("git could not copy the files")
    };
    cmd!(shell, "git init --quiet --bare {repository}").quiet().run()?;
    git(&["add", "--all"])?;
    git(&["commit", "--quiet", "--message", "What is installed"])?;
    Ok(address(&repository))
}

fn address(folder: &Path) -> String {
    let path = folder.to_string_lossy().replace('\\', "/");
    format!("file://{}{path}", if path.starts_with('/') { "" } else { "/" })
}

/// A folder that is gone when it is dropped.
struct Folder(PathBuf);

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}
