//! The npm package: pkg/ and more, as one file that any client of npm installs.

use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use xshell::cmd;

use crate::project::Project;
use crate::setup;

/// Makes the package's folder below the target folder.
pub fn folder(project: &Project, site: Option<&str>) -> Result<PathBuf> {
    setup::npm_packages(project)?;
    let shell = &project.shell;
    let folder = project.target.join("xtask/npm");
    shell.remove_path(&folder)?;
    shell.create_dir(&folder)?;
    let (site, repository) = (site.unwrap_or_default(), project.repository.as_deref());
    cmd!(shell, "node xtask/npm.mjs {folder} {site} {repository...}").run()?;
    Ok(folder)
}

/// Packs a folder as `npm publish` would: the name of the file, and what is in it.
pub fn pack(project: &Project, folder: &Path) -> Result<(String, Vec<u8>)> {
    let shell = &project.shell;
    let name = format!("consensus-playground-{}.tgz", project.version);
    let out = project.target.join("xtask");
    let npm = setup::NPM;
    cmd!(shell, "{npm} pack {folder} --pack-destination {out} --silent")
        .quiet()
        .ignore_stdout()
        .run()
        .context("npm could not pack the package; the message above says why")?;
    let content = shell.read_binary_file(out.join(&name))?;
    Ok((name, content))
}

#[cfg(test)]
mod tests {
    use serde_json::Value;
    use std::fs;
    use std::path::Path;

    fn root(name: &str) -> String {
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(name)).unwrap()
    }

    /// npm takes it from package.json.
    #[test]
    fn one_version_goes_for_cargo_and_npm() {
        let manifest = root("Cargo.toml");
        let version = manifest.lines().find_map(|line| line.strip_prefix("version = ")).unwrap();
        for name in ["package.json", "package-lock.json"] {
            let package: Value = serde_json::from_str(&root(name)).unwrap();
            assert_eq!(package["version"].to_string(), version, "{name}");
        }
    }

    /// A crate that lacks a folder which the binary embeds cannot be built.
    #[test]
    fn the_crate_has_what_the_binary_embeds() {
        let manifest = root("Cargo.toml");
        let included = manifest.lines().find(|line| line.starts_with("include = ")).unwrap();
        let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../src")];
        let mut embedded = 0;
        while let Some(folder) = folders.pop() {
            for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
                if path.is_dir() {
                    folders.push(path);
                    continue;
                }
                let text = fs::read_to_string(&path).unwrap_or_default();
                for part in text.split("$CARGO_MANIFEST_DIR/").skip(1) {
                    let name = part.split('"').next().unwrap();
                    assert!(
                        included.contains(&format!("\"/{name}\"")),
                        "{name}: {}",
                        path.display()
                    );
                    embedded += 1;
                }
            }
        }
        assert!(embedded >= 4, "{embedded}");
    }
}
