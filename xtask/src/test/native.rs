//! The Rust tests. Each test binary is run from here, so that each is timed.

use anyhow::{Result, ensure};
use serde_json::Value;
use std::path::{Path, PathBuf};
use xshell::cmd;

use super::tier::Tier;
use super::timing::part;
use crate::project::Project;
use crate::setup;

/// The packages that are tested together. With the two of xtask/, the dependencies would get other features
/// and be built again. The smoke test has a build of its own.
pub const PACKAGES: [&str; 5] =
    ["--workspace", "--exclude=xtask", "--exclude=splitter", "--exclude=smoke", "--locked"];

/// A test binary.
struct Binary {
    name: String,
    path: PathBuf,
    /// The folder of its package, where Cargo would run it.
    folder: PathBuf,
}

/// Builds and runs the tests.
pub fn run(project: &Project, tier: Tier) -> Result<()> {
    let shell = &project.shell;
    // Checked here, because plain `cargo test` skips the tests whose programs are missing.
    setup::node(project)?;
    setup::python(project)?;
    let builds = [
        ("the tests", [&PACKAGES[..], &["--tests"]].concat()),
        // They are examples, and too short to repay optimisation.
        ("xtask's tests", vec!["--package=xtask", "--locked", "--profile=dev", "--examples"]),
        (
            "the splitter's tests",
            vec!["--package=splitter", "--locked", "--profile=dev", "--examples"],
        ),
    ];
    for (name, selection) in builds {
        let name = format!("building {name}");
        for Binary { name, path, folder } in part(&name, || build(project, &selection))? {
            let _there = shell.push_dir(&folder);
            let command =
                cmd!(shell, "{path}").args(tier.harness_arguments()).envs([tier.variable()]);
            part(&name, || Ok(command.env("CARGO_MANIFEST_DIR", &folder).run()?))?;
        }
    }
    if tier != Tier::Long {
        let command = cmd!(shell, "cargo test {PACKAGES...} --doc");
        part("documentation tests", || Ok(command.run()?))?;
    }
    Ok(())
}

/// Builds the playground's binary as the tests have it: alone it would be built anew, with other features of
/// its dependencies.
pub fn build_binary(project: &Project) -> Result<()> {
    Ok(cmd!(project.shell, "cargo test {PACKAGES...} --test integration --no-run --quiet")
        .quiet()
        .run()?)
}

fn build(project: &Project, selection: &[&str]) -> Result<Vec<Binary>> {
    let format = "json-render-diagnostics";
    let command =
        cmd!(project.shell, "cargo test {selection...} --no-run --message-format {format}");
    eprintln!("$ {command}");
    let messages = command.read()?;
    let messages = messages.lines().filter_map(|line| serde_json::from_str(line).ok());
    let mut binaries: Vec<Binary> = messages.filter_map(|it| binary(project, &it)).collect();
    ensure!(!binaries.is_empty(), "Cargo built no test");
    binaries.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(binaries)
}

/// The test binary that a message of Cargo announces, named by its source.
fn binary(project: &Project, message: &Value) -> Option<Binary> {
    let path = message["executable"].as_str().filter(|_| message["profile"]["test"] == true)?;
    let source = Path::new(message["target"]["src_path"].as_str()?);
    Some(Binary {
        name: source.strip_prefix(&project.root).unwrap_or(source).display().to_string(),
        path: path.into(),
        folder: Path::new(message["manifest_path"].as_str()?).parent()?.to_owned(),
    })
}
