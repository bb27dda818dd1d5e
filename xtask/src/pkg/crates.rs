//! Writes the files that make crates of pkg/ and three of its folders. The binary embeds those folders, and
//! crates.io limits the size of each crate.

use anyhow::Result;

use super::Files;
use crate::project::Project;

/// The folder, the name and the contents of each crate.
const CRATES: [(&str, &str, &str); 4] = [
    ("pkg", "pkg", "The WebAssembly modules and bundled scripts"),
    ("pkg/manual", "manual", "The built manual"),
    ("pkg/page", "page", "The bundled main page"),
    ("pkg/subjects", "subjects", "The Python models"),
];
const LICENCES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

const README: &str = "\
The command `consensus-playground` embeds these files; install that crate instead. They are a separate crate
because crates.io limits the size of each. In the repository, `cargo xtask update` writes all of them.
";
const LIBRARY: &str = "\
//! Tells the build script of `consensus-playground` where Cargo has unpacked this crate's files.

/// The folder of this crate.
pub const FOLDER: &str = env!(\"CARGO_MANIFEST_DIR\");
";

/// The files, by their paths in the checkout.
pub fn files(project: &Project) -> Result<Files> {
    let mut files = Files::new();
    for (folder, name, contents) in CRATES {
        let title = format!("{contents} of the Consensus Playground");
        files.insert(format!("{folder}/Cargo.toml"), manifest(name, &title).into());
        files.insert(format!("{folder}/README.md"), format!("# {title}\n\n{README}").into());
        files.insert(format!("{folder}/lib.rs"), LIBRARY.into());
        for licence in LICENCES {
            files.insert(format!("{folder}/{licence}"), project.shell.read_binary_file(licence)?);
        }
    }
    Ok(files)
}

/// The Cargo.toml of one of these crates. It excludes what neither the binary nor its page reads: the element
/// for bundlers, type declarations and example modules. It also excludes the lessons, which the library
/// already has.
fn manifest(name: &str, title: &str) -> String {
    format!(
        r#"# Written by `cargo xtask update`; do not edit.
[package]
name = "consensus-playground-{name}"
description = "{title}."
readme = "README.md"
keywords = ["consensus", "assets"]
categories = ["simulation"]
exclude = ["/npm", "/course", "*.d.ts", "/sources.txt", "/modules/election.wasm", "/modules/omnipaxos.wasm"]
edition.workspace = true
homepage.workspace = true
license.workspace = true
repository.workspace = true
rust-version.workspace = true
version.workspace = true

[lib]
name = "{name}"
path = "lib.rs"
bench = false
doc = false
doctest = false
test = false

[lints]
workspace = true
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use xshell::cmd;

    /// A binary from the registry would serve a page that cannot load the missing module.
    #[test]
    fn the_published_crate_has_every_module() {
        let project = Project::open().unwrap();
        let list = cmd!(project.shell, "cargo package --list --allow-dirty --offline");
        let list = list.arg("--package=consensus-playground-pkg").read().unwrap();
        let modules = project.files(&[":(glob)pkg/*.wasm", "pkg/modules/raft-rs.wasm"]).unwrap();
        assert!(modules.len() > 30);
        for module in modules {
            assert!(list.lines().any(|line| Some(line) == module.strip_prefix("pkg/")), "{module}");
        }
    }
}
