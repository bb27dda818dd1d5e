//! `cargo xtask publish`: uploads the crates that the registry lacks.
//!
//! Cargo builds all crates before it uploads the first, and uploads them in the order of their dependencies.
//! But it gives up at a version that exists already, and at the registry's rate limit.

use anyhow::{Context, Result, bail, ensure};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::Duration;
use xshell::cmd;

use super::crates::published;
use crate::project::{Project, text};

/// The wait before a retry. After five new crates, crates.io accepts one more from an account per this
/// interval.
const PAUSE: Duration = Duration::from_secs(10 * 60);

/// Parts of the error messages for temporary failures: the rate limit, and an upload that the index does not
/// list yet.
const TEMPORARY: [&str; 2] = ["(status 429", "is already uploaded"];

pub fn run(project: &Project) -> Result<()> {
    ensure!(
        project.site.is_some() && project.repository.is_some(),
        "set `homepage` and `repository` in Cargo.toml first: see docs/releasing.md"
    );
    let crates = published(&project.shell)?;
    let names = crates.iter().map(|package| text(package, "name")).collect::<Result<_>>()?;
    publish(names, |names| cargo_publish(project, names), || std::thread::sleep(PAUSE))?;
    println!("All {} crates of version {} are published.", crates.len(), project.version);
    Ok(())
}

/// Calls `upload` with the crates that are still unpublished, until it succeeds or fails with an error that
/// is not temporary.
fn publish(
    mut left: Vec<&str>,
    mut upload: impl FnMut(&[&str]) -> Result<Option<String>>,
    mut pause: impl FnMut(),
) -> Result<()> {
    while !left.is_empty() {
        let Some(failure) = upload(&left)? else { break };
        if let Some(index) = left.iter().position(|name| exists_already(name, &failure)) {
            println!("Skipping {}, which is published.", left.remove(index));
        } else if TEMPORARY.iter().any(|words| failure.contains(words)) {
            println!(
                "The registry is not ready: trying again in {} minutes.",
                PAUSE.as_secs() / 60
            );
            pause();
        } else {
            bail!(
                "Cargo could not publish. Remove the cause, and run `cargo xtask publish` again."
            );
        }
    }
    Ok(())
}

fn exists_already(name: &str, failure: &str) -> bool {
    let start = format!("error: crate {name}@");
    failure.lines().any(|line| line.starts_with(&start) && line.contains(" already exists on "))
}

/// Shows Cargo's messages as they come, and returns them if it fails.
fn cargo_publish(project: &Project, names: &[&str]) -> Result<Option<String>> {
    let packages = names.iter().flat_map(|name| ["--package", name]);
    let command = cmd!(project.shell, "cargo publish --locked --color never {packages...}");
    let mut cargo = Command::from(command).stderr(Stdio::piped()).spawn()?;
    let mut messages = String::new();
    for line in BufReader::new(cargo.stderr.take().context("Cargo has no output")?).lines() {
        let line = line? + "\n";
        eprint!("{line}");
        messages += &line;
    }
    Ok((!cargo.wait()?.success()).then_some(messages))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::Cell;

    /// The first name is the start of the others, as in the workspace.
    const CRATES: [&str; 4] = ["a", "a-b", "a-c", "a-d"];
    const LIMITED: &str =
        "the remote server responded with an error (status 429 Too Many Requests)";

    /// Publishes to a registry that has the crates `there`, and that accepts `allowed` more and then one
    /// for each pause. Returns its crates and the number of pauses.
    fn publish_to(there: &[&str], allowed: usize) -> (Vec<String>, usize) {
        let mut there = Vec::from_iter(there.iter().map(|name| name.to_string()));
        let (limit, pauses) = (there.len() + allowed, Cell::new(0));
        let cargo = |names: &[&str]| {
            assert!(!names.is_empty(), "without a name, Cargo would publish the main crate");
            if let Some(name) = there.iter().find(|name| names.contains(&name.as_str())) {
                return Ok(Some(format!(
                    "error: crate {name}@0.5.0 already exists on crates.io index"
                )));
            }
            for name in names.iter().rev() {
                if there.len() == limit + pauses.get() {
                    return Ok(Some(LIMITED.to_owned()));
                }
                there.push(name.to_string());
            }
            Ok(None)
        };
        publish(CRATES.into(), cargo, || pauses.set(pauses.get() + 1)).unwrap();
        (there, pauses.get())
    }

    #[test]
    fn each_crate_is_uploaded_once_after_any_interruption_and_under_any_limit() {
        let order = ["a-d", "a-c", "a-b", "a"];
        for done in 0..=order.len() {
            for allowed in 0..=order.len() {
                let (there, pauses) = publish_to(&order[..done], allowed);
                assert_eq!(there, order);
                assert_eq!(pauses, order.len().saturating_sub(done + allowed));
            }
        }
    }

    #[test]
    fn an_upload_that_the_index_lacks_is_awaited() {
        let mut failure = Some("crate version `0.5.0` is already uploaded".to_owned());
        let mut pauses = 0;
        publish(CRATES.into(), |_| Ok(failure.take()), || pauses += 1).unwrap();
        assert_eq!(pauses, 1);
    }

    #[test]
    fn another_failure_ends_the_command() {
        let cargo = |_: &[&str]| Ok(Some("error: no token found".to_owned()));
        assert!(publish(CRATES.into(), cargo, || panic!("a pause would not help")).is_err());
    }
}
