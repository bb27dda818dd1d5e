//! Checks what a release ships, as far as one machine can: the workflows, the other systems, the wheel and
//! the crates. Nothing is optimised, since only the packaging is in question.

mod crates;
pub mod publish;
mod wheel;

use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};
use xshell::cmd;

use crate::modules;
use crate::pkg::LICENCES;
use crate::project::{Project, WASM};
use crate::setup::{self, runs};

const ACTIONLINT_VERSION: &str = "1.7.12";

/// Runs the release checks, the cheapest first, and fails if a release would fail.
pub fn check(project: &Project) -> Result<()> {
    licences(project)?;
    workflows(project)?;
    other_systems(project)?;
    wheel::check(project)?;
    crates::check(project)
}

/// Fails if a crate that is linked for any released system has no entry in the list of licences.
fn licences(project: &Project) -> Result<()> {
    let shell = &project.shell;
    let workflow = shell.read_file(".github/workflows/release.yml")?;
    let systems =
        workflow.lines().filter_map(|line| line.split_once(", target: ")?.1.strip_suffix(" }"));
    let targets = systems.chain([WASM]).map(|target| format!("--target={target}"));
    let modules = modules::packages();
    let ours = ["--package=consensus-playground", "--package=consensus-playground-web"];
    let tree = cmd!(shell, "cargo tree --locked {ours...} {modules...} {targets...}")
        .args(["--edges=normal,no-proc-macro", "--prefix=none"])
        .read()?;
    let listed = shell.read_file(format!("pkg/{LICENCES}"))?;
    let is_listed = |name: &str| listed.lines().any(|line| line.split(',').next() == Some(name));
    // Lines with parentheses are skipped: `cargo tree` uses them to mark a repeated crate, and for the path
    // of one of our own.
    let missing =
        Vec::from_iter(tree.lines().filter(|name| !name.contains('(') && !is_listed(name)));
    ensure!(missing.is_empty(), "{LICENCES} lacks {missing:?}: see docs/releasing.md");
    Ok(())
}

fn workflows(project: &Project) -> Result<()> {
    let actionlint = actionlint(project)?;
    // The files are passed explicitly, because actionlint finds them itself only in a git repository.
    let files = project.shell.read_dir(".github/workflows")?;
    Ok(cmd!(project.shell, "{actionlint} {files...}").run()?)
}

/// Finds actionlint, or installs it into the target folder.
fn actionlint(project: &Project) -> Result<PathBuf> {
    let shell = &project.shell;
    if runs(project, Path::new("actionlint")) {
        return Ok("actionlint".into());
    }
    let home = project.target.join(format!("xtask/actionlint-{ACTIONLINT_VERSION}"));
    let installed = home.join("bin/actionlint");
    if !runs(project, &installed) {
        println!("No actionlint found: installing it.");
        let install =
            if runs(project, Path::new("micromamba")) {
                cmd!(shell, "micromamba create -qy -p {home} actionlint={ACTIONLINT_VERSION}")
                    .args(["--override-channels", "--channel", "conda-forge"])
            } else {
                let package = "github.com/rhysd/actionlint/cmd/actionlint";
                cmd!(shell, "go install {package}@v{ACTIONLINT_VERSION}")
                    .env("GOBIN", home.join("bin"))
            };
        install
            .run()
            .context("could not install actionlint with micromamba or Go; put it on PATH")?;
    }
    Ok(installed)
}

/// Type-checks the command for Windows and macOS. Only the allocator needs a C compiler for the target.
fn other_systems(project: &Project) -> Result<()> {
    let targets = [
        ("x86_64-pc-windows-gnu", runs(project, Path::new("x86_64-w64-mingw32-gcc"))),
        ("aarch64-apple-darwin", cfg!(target_os = "macos")),
    ];
    for (target, has_c_compiler) in targets {
        setup::rust_target(project, target)?;
        let mut command = cmd!(project.shell, "cargo check --locked --target {target}");
        if !has_c_compiler {
            println!("No C compiler for {target}: checking without mimalloc.");
            command = command.args(["--no-default-features", "--features", "parallel"]);
        }
        command.run()?;
    }
    Ok(())
}
