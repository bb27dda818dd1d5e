//! Packs the published crates, and builds each from its archive alone.

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::time::UNIX_EPOCH;
use xshell::{Shell, cmd};

use crate::project::{Project, text};

/// Three quarters of the 10 MiB that crates.io accepts, so that no urgent release has to make room first.
const ARCHIVE_BYTES_MAX: u64 = (10 << 20) / 4 * 3;

/// Fails if a crate lacks a file that it needs, or is too large.
pub fn check(project: &Project) -> Result<()> {
    package(project, &[])
}

fn package(project: &Project, options: &[&str]) -> Result<()> {
    let shell = &project.shell;
    let crates = published(shell)?;
    // Cargo serves the crates to each other from a registry in the target folder, and caches them by that
    // path and their version. At a path used before, it would verify against the sources of that time.
    let home = shell.create_temp_dir()?;
    let target = home.path().join(UNIX_EPOCH.elapsed()?.as_millis().to_string());
    let mut command =
        cmd!(shell, "cargo package --locked --allow-dirty {options...} --target-dir {target}");
    for package in &crates {
        command = command.args(["--package", text(package, "name")?]);
    }
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "false").run()?;
    for package in &crates {
        let archive = format!("{}-{}.crate", text(package, "name")?, text(package, "version")?);
        let bytes = target.join("package").join(&archive).metadata()?.len();
        ensure!(
            bytes <= ARCHIVE_BYTES_MAX,
            "{archive} has {bytes} bytes; expected at most {ARCHIVE_BYTES_MAX} (docs/releasing.md)"
        );
    }
    Ok(())
}

/// Cargo's metadata of the workspace's crates, but for those with `publish = false`.
pub fn published(shell: &Shell) -> Result<Vec<Value>> {
    let metadata = cmd!(shell, "cargo metadata --format-version 1 --no-deps").quiet().read()?;
    let metadata: Value = serde_json::from_str(&metadata)?;
    let packages = metadata["packages"].as_array().context("no packages in the metadata")?;
    Ok(packages.iter().filter(|package| package["publish"].is_null()).cloned().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    /// Calls `check` with the name and metadata of each published crate, and the main crate's metadata.
    fn each_crate(check: impl Fn(&str, &Value, &Value)) {
        let crates = published(&Shell::new().unwrap()).unwrap();
        let main = crates.iter().find(|package| package["name"] == "consensus-playground").unwrap();
        assert!(crates.len() > 1);
        for package in &crates {
            check(text(package, "name").unwrap(), package, main);
        }
    }

    fn file(package: &Value, name: &str) -> String {
        let path = Path::new(text(package, "manifest_path").unwrap()).with_file_name(name);
        std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    /// Without the lock files, of some 20 KB, Cargo needs no registry.
    #[test]
    fn every_crate_has_a_quarter_of_its_limit_free() {
        let options = ["--no-verify", "--exclude-lockfile", "--offline", "--quiet"];
        package(&Project::open().unwrap(), &options).unwrap();
    }

    #[test]
    fn every_crate_has_what_a_registry_shows() {
        each_crate(|name, package, _| {
            assert!(package["description"].is_string(), "{name}");
            assert!(file(package, text(package, "readme").unwrap()).starts_with("# "), "{name}");
            // The limits are those of crates.io, which `cargo package` does not check.
            for key in ["keywords", "categories"] {
                assert!((1..=5).contains(&package[key].as_array().unwrap().len()), "{name}: {key}");
            }
            for keyword in package["keywords"].as_array().unwrap() {
                assert!(keyword.as_str().unwrap().len() <= 20, "{name}: {keyword}");
            }
        });
    }

    /// They are copies, because git on Windows checks a symbolic link out as a file that holds a path.
    #[test]
    fn every_crate_has_both_licences() {
        each_crate(|name, package, main| {
            for licence in ["LICENSE-MIT", "LICENSE-APACHE"] {
                assert!(file(package, licence) == file(main, licence), "{name}: {licence} differs");
            }
        });
    }

    #[test]
    fn all_crates_share_their_version_and_addresses() {
        each_crate(|name, package, main| {
            for key in ["version", "license", "homepage", "repository"] {
                assert_eq!(package[key], main[key], "{name}: {key}");
            }
        });
    }
}
