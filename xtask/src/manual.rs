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
    // The reference of the command line is made of its help.
    native::build_binary(project)?;
    let generate = cmd!(shell, "node xtask/manual/generate.mjs");
    generate.env("PLAYGROUND_BINARY", project.binary("debug")).quiet().run()?;
    let (out, site_root) = (project.root.join("pkg").join(FOLDER), "../../");
    // Building needs mdBook, which can take minutes to install.
    let check = cmd!(shell, "node xtask/manual/build.mjs {out} {site_root} --check");
    check.quiet().ignore_stderr().run().or_else(|_| build(project, &out, site_root))
}

/// Builds the book into `out`, from where the relative address `site_root` leads to the playground.
pub fn build(project: &Project, out: &Path, site_root: &str) -> Result<()> {
    Ok(cmd!(project.shell, "node xtask/manual/build.mjs {out} {site_root}").quiet().run()?)
}
