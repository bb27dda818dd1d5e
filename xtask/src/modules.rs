//! Builds the nodes of modules/ for pkg/modules/. They come first, because the core embeds one of them.

use anyhow::Result;

use crate::paths::Remap;
use crate::pkg::{Files, cargo_build};
use crate::project::{Project, WASM};

/// The licences of all dependencies, which xtask/licences.mjs writes.
pub const LICENCES: &str = "LICENSE-THIRD-PARTY";
const NAMES: [&str; 3] = ["raft-rs", "omnipaxos", "election"];

/// The modules, by their names in the package.
pub fn make(project: &Project, remap: &Remap) -> Result<Files> {
    // A search restores the whole memory for most steps, and the usual stack takes 1 MiB of it.
    cargo_build(project, remap, "module", &packages(), &["-Clink-arg=-zstack-size=32768"])?;
    let folder = project.target.join(WASM).join("module");
    let mut files = Files::new();
    for name in NAMES {
        let built = folder.join(format!("module_{}.wasm", name.replace('-', "_")));
        files.insert(format!("modules/{name}.wasm"), project.shell.read_binary_file(built)?);
    }
    // The page's help shows this copy.
    let licences = project.shell.read_binary_file(project.root.join(LICENCES))?;
    files.insert("modules/LICENSES.txt".to_owned(), licences);
    Ok(files)
}

/// Their packages, as arguments of Cargo.
pub fn packages() -> [String; 3] {
    NAMES.map(|name| format!("--package=module-{name}"))
}
