//! Builds the nodes of modules/ for pkg/modules/. They come first, because the core embeds one of them.

use std::collections::BTreeSet;

use anyhow::{Context, Result};
use xshell::cmd;

use crate::paths::Remap;
use crate::pkg::{Files, cargo_build};
use crate::project::{Project, WASM};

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
    files.insert("modules/LICENSES.txt".to_owned(), licences(project)?.into_bytes());
    Ok(files)
}

/// Other people's crates in the modules and in their interpreter, with the licence texts.
fn licences(project: &Project) -> Result<String> {
    let (shell, packages) = (&project.shell, packages());
    let tree = cmd!(
        shell,
        "cargo tree --locked {packages...} -p consensus-playground-sandbox --target {WASM}"
    )
    .args(["--edges=normal,no-proc-macro", "--prefix=none", "--no-dedupe", "--format={p}: {l}"])
    .quiet()
    .read()?;
    let mut list = "The modules and their interpreter contain these crates from crates.io, unchanged.\n\
                    Where a crate offers Apache-2.0, it is used under that licence, whose text follows.\n\n"
        .to_owned();
    let mut texts = String::new();
    for line in BTreeSet::from_iter(tree.lines()) {
        let (name, licence) = line.split_once(": ").unwrap_or_default();
        let unpacked = name.replace(" v", "-");
        let Some((folder, _)) = project.dependencies.iter().find(|it| *it.1 == unpacked) else {
            continue;
        };
        list += &format!("{line}\n");
        // That of raft serves as the text of Apache-2.0.
        if name.starts_with("raft ") || !licence.contains("Apache-2.0") {
            let read = |file: &&str| shell.read_file(folder.join(file)).ok();
            let text = ["LICENSE", "LICENSE.txt", "LICENSE-MIT"].iter().find_map(read);
            texts += &format!(
                "\n==== {line}\n\n{}",
                text.with_context(|| format!("{name} has no licence file"))?
            );
        }
    }
    Ok(list + &texts)
}

/// Their packages, as arguments of Cargo.
pub fn packages() -> [String; 3] {
    NAMES.map(|name| format!("--package=module-{name}"))
}
