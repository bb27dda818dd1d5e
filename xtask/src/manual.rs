//! The manual: docs/ as a book. The scripts of xtask/manual/ do the work.

use anyhow::Result;
use std::path::Path;
use xshell::cmd;

use crate::project::Project;
use crate::setup;
use crate::test::native;

/// The book's folder, in pkg/ and in the site.
pub const FOLDER: &str = "manual/";

/// Writes the generated parts of docs/, and then pkg/manual/.
pub fn update(project: &Project) -> Result<()> {
    let shell = &project.shell;
    setup::npm_packages(project)?;
    // The command-line reference is generated from the binary's `--help`.
    native::build_binary(project)?;
    let generate = cmd!(shell, "node xtask/manual/generate.mjs");
    generate.env("PLAYGROUND_BINARY", project.binary("debug")).quiet().run()?;
    let out = project.root.join("pkg").join(FOLDER);
    let build = || cmd!(shell, "node xtask/manual/build.mjs {out} ../../").quiet();
    // The book is rebuilt only if `--check` finds it outdated, because building needs mdBook, which can take
    // minutes to install.
    Ok(build().arg("--check").ignore_stderr().run().or_else(|_| build().run())?)
}

/// Builds the book with its posters into the folder of a site.
pub fn build_for_site(project: &Project, site: &Path) -> Result<()> {
    let out = site.join(FOLDER);
    Ok(cmd!(project.shell, "node xtask/manual/build.mjs {out} ../ --posters").quiet().run()?)
}
