//! Builds the nodes of crates/modules/ for pkg/modules/. They come first, because the core embeds one of
//! them.

use anyhow::{Result, ensure};
use std::path::PathBuf;

use crate::paths::Remap;
use crate::pkg::Files;
use crate::pkg::compile::cargo_for_browser;
use crate::project::{Project, WASM};

const NAMES: [&str; 3] = ["raft-rs", "omnipaxos", "election"];
/// The modules that links name by their hash, each with the checksum of its sources. Even a new
/// version number changes a build, so the committed file is never replaced.
const RELEASED: [(&str, &str); 2] = [("omnipaxos", "324e4c23"), ("election", "9760d055")];

/// The modules, by their names in the package.
pub fn make(project: &Project, remap: &Remap) -> Result<Files> {
    // The modules that stored links name are built too, to check that these examples still link. The stack is
    // reduced from the usual 1 MiB, because a search restores a module's whole memory for most steps.
    let packages = packages();
    let command =
        ["build", "--profile=module"].into_iter().chain(packages.iter().map(String::as_str));
    cargo_for_browser(
        project,
        remap,
        &Vec::from_iter(command),
        &["-Clink-arg=-zstack-size=32768"],
    )?;
    let mut files = Files::new();
    for name in NAMES {
        let path = match RELEASED.iter().find(|(released, _)| *released == name) {
            Some((_, expected)) => {
                let found = checksum(project, name)?;
                ensure!(
                    found == *expected,
                    "the sources of pkg/modules/{name}.wasm have changed, but links name that file by its \
                     hash. If it behaves as before, write {found} into RELEASED in xtask/src/modules.rs; \
                     otherwise ship the new module under another name"
                );
                project.root.join(format!("pkg/modules/{name}.wasm"))
            }
            None => built(project, name),
        };
        files.insert(format!("modules/{name}.wasm"), project.shell.read_binary_file(path)?);
    }
    Ok(files)
}

fn checksum(project: &Project, name: &str) -> Result<String> {
    let mut hasher = crc32fast::Hasher::new();
    for path in project.files(&["crates/guest/src", &format!("crates/modules/{name}"), ":!*.md"])? {
        hasher.update(&project.shell.read_binary_file(path)?);
    }
    Ok(format!("{:08x}", hasher.finalize()))
}

/// The files in which Cargo has listed the sources of each module.
pub fn dependency_lists(project: &Project) -> [PathBuf; 3] {
    NAMES.map(|name| built(project, name).with_extension("d"))
}

fn built(project: &Project, name: &str) -> PathBuf {
    project.target.join(WASM).join(format!("module/module_{}.wasm", name.replace('-', "_")))
}

/// The modules' packages, as arguments of Cargo.
pub fn packages() -> [String; 3] {
    NAMES.map(|name| format!("--package=module-{name}"))
}
