//! Builds pkg/: the WebAssembly module, its JavaScript glue, its types, below page/ what the page loads, and
//! below embed/ what other people's pages load.

pub mod compile;
mod crates;
pub mod freshness;
mod stamp;

use anyhow::Result;
use std::collections::BTreeMap;
use std::path::Path;
use xshell::cmd;

use crate::manual;
use crate::modules;
use crate::paths::Remap;
use crate::project::Project;
use crate::scenarios;
use crate::setup;
use crate::subjects::{FETCHED, Subjects};
use compile::{GLUE, TRACES};
use freshness::{CHECKSUM, SOURCES};

/// The manifest that Node needs to import the glue. The npm package has the one at the root.
const PACKAGE: &str = "{\n  \"private\": true,\n  \"type\": \"module\"\n}\n";
/// The whole core for Node, with all its modules.
const NODE: &str = include_str!("../../npm/node.js");

/// The folders in the package with the bundled page, with what is embedded elsewhere, with the page of
/// people's own programs, with the figure of consistency and Compare, and with the command `render`. Nothing
/// else may lie there.
const BUNDLES: [&str; 5] = ["page", "embed", "programs", "consistency", "render"];
/// The folder with the element for bundlers, which the npm package exports. It names every module.
const FOR_BUNDLERS: &str = "npm";

/// The folders of content/ that the page fetches, from their copies in the package.
const COPIED: [&str; 2] = ["course", "words"];

/// The licences of all dependencies. xtask/licences.mjs writes them, so that a build needs no cargo-about.
pub const LICENCES: &str = "THIRD-PARTY-LICENSES.txt";

/// The files that xtask/gallery.mjs writes.
const LISTS: [&str; 5] =
    ["thumbnails.json", "lessons.json", "questions.json", "search.json", "endings.json"];

/// True for the files that make crates of pkg/, pkg/page/ and pkg/subjects/. No site has them.
pub fn is_crate_file(name: &str) -> bool {
    let name = match name.split_once('/') {
        Some(("page" | FETCHED, file)) => file,
        _ => name,
    };
    ["Cargo.toml", "LICENSE-APACHE", "LICENSE-MIT", "README.md", "lib.rs"].contains(&name)
}

/// File names, with `/` after a folder, and their bytes.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Builds the package into `out`.
pub fn build(project: &Project, out: &Path) -> Result<()> {
    build_modules(project, out)?;
    write(project, &make(project)?, out)
}

/// Builds only the nodes of crates/modules/ into `out`.
pub fn build_modules(project: &Project, out: &Path) -> Result<()> {
    setup::wasm_target(project)?;
    write_changed(project, &modules::make(project, &Remap::new(project)?)?, out)
}

/// Builds the package into `out` with the modules and the glue that pkg/ has, so without compiling.
pub fn build_page(project: &Project, out: &Path) -> Result<()> {
    write(project, &make_page(project)?, out)
}

/// Writes the files that derive from content/ alone, which is all that `serve --sources` needs.
pub fn write_subjects(project: &Project) -> Result<()> {
    write_changed(project, &for_cargo(project)?, &project.root)?;
    write_changed(project, &plain(project)?, &project.root.join("pkg"))
}

/// The generated files that Cargo compiles, by their paths in the checkout.
fn for_cargo(project: &Project) -> Result<Files> {
    let mut files = Subjects::read(&project.shell)?.lists(&project.shell)?;
    files.extend(crates::files(project)?);
    Ok(files)
}

fn make_page(project: &Project) -> Result<Files> {
    setup::npm_packages(project)?;
    let mut files = read(project)?;
    files.retain(|name, _| is_compiled(name) || name == CHECKSUM);
    files.extend(plain(project)?);
    files.extend(derived(project, &files)?);
    Ok(files)
}

/// True if the Rust compiler alone decides this file of the package.
fn is_compiled(name: &str) -> bool {
    name.ends_with(".wasm")
        || name.starts_with("modules/")
        || GLUE.contains(&name)
        || name.strip_prefix("programs/") == Some(TRACES[0])
        || name == SOURCES
}

/// The files of pkg/, without the manual, which has its own command and test.
fn read(project: &Project) -> Result<Files> {
    let folder = project.root.join("pkg");
    let mut names = names(project, &folder, "");
    names.retain(|name| !name.starts_with(manual::FOLDER) && !is_crate_file(name));
    let read =
        |name: String| Ok((name.clone(), project.shell.read_binary_file(folder.join(name))?));
    names.into_iter().map(read).collect()
}

fn write(project: &Project, files: &Files, out: &Path) -> Result<()> {
    let shell = &project.shell;
    for bundle in BUNDLES.into_iter().chain(COPIED).chain([FOR_BUNDLERS, FETCHED]) {
        shell.create_dir(out.join(bundle))?;
        for name in names(project, &out.join(bundle), &format!("{bundle}/")) {
            // Removes files left over from another build of the page.
            if !files.contains_key(&name) && !is_crate_file(&name) {
                shell.remove_path(out.join(name))?;
            }
        }
    }
    write_changed(project, files, out)
}

/// Writes the files that differ from those in `out`.
pub fn write_changed(project: &Project, files: &Files, out: &Path) -> Result<()> {
    let shell = &project.shell;
    for (name, content) in files {
        let path = out.join(name);
        // An unchanged file keeps its time, so the next `cargo run` need not embed it again.
        if shell.read_binary_file(&path).ok().as_ref() != Some(content) {
            shell.write_file(&path, content)?;
        }
    }
    Ok(())
}

/// The files in a folder of the package and in those below it, by their names in the package.
fn names(project: &Project, folder: &Path, prefix: &str) -> Vec<String> {
    let mut found = Vec::new();
    for path in project.shell.read_dir(folder).unwrap_or_default() {
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if path.is_dir() {
            found.extend(names(project, &path, &format!("{name}/")));
        } else {
            found.push(name);
        }
    }
    found
}

fn make(project: &Project) -> Result<Files> {
    setup::wasm_target(project)?;
    setup::npm_packages(project)?;
    let remap = Remap::new(project)?;
    // The sources are read before compiling, so that a file edited during the build is not recorded as
    // compiled.
    let candidates = freshness::candidates(project)?;
    let mut files = compile::make(project, &remap)?;
    files.extend(modules::make(project, &remap)?);
    let sources = freshness::list_of_sources(project, &candidates)?;
    files.insert(SOURCES.to_owned(), sources);
    files.extend(plain(project)?);
    files.extend(derived(project, &files)?);
    files.insert(CHECKSUM.to_owned(), freshness::checksum(&candidates, &files));
    for (name, content) in &files {
        remap.check(Path::new(name), content)?;
    }
    Ok(files)
}

/// The files that need neither the compiler nor the modules.
fn plain(project: &Project) -> Result<Files> {
    let subjects = Subjects::read(&project.shell)?;
    let mut files = subjects.fetched(&project.shell)?;
    files.insert("scenarios.json".to_owned(), scenarios::list(project, &subjects)?.into_bytes());
    for folder in COPIED {
        let content = project.root.join("content");
        for name in names(project, &content.join(folder), &format!("{folder}/")) {
            // Editors and file managers leave hidden files.
            if !name.contains("/.") {
                files.insert(name.clone(), project.shell.read_binary_file(content.join(name))?);
            }
        }
    }
    let licences = project.shell.read_binary_file(project.root.join("pkg").join(LICENCES))?;
    files.insert(LICENCES.to_owned(), licences);
    files.insert("package.json".to_owned(), PACKAGE.into());
    files.insert("node.js".to_owned(), NODE.into());
    // This page gives advice to someone who started a file server in pkg/ instead of the root.
    let advice = project.shell.read_binary_file(project.root.join("www/index.html"))?;
    files.insert("index.html".to_owned(), advice);
    Ok(files)
}

/// Builds the files that derive from the modules in `package`, which need not be in pkg/ yet: first the
/// gallery's lists, and then the bundles, whose build hash covers those lists.
fn derived(project: &Project, package: &Files) -> Result<Files> {
    let shell = &project.shell;
    let work = shell.create_temp_dir()?;
    let folder = work.path();
    for (name, content) in package {
        shell.write_file(folder.join(name), content)?;
    }
    cmd!(shell, "node xtask/gallery.mjs {folder}").env("PLAYGROUND_PKG", folder).quiet().run()?;
    let read = |name: &str| Ok((name.to_owned(), shell.read_binary_file(folder.join(name))?));
    let mut files: Files = LISTS.into_iter().map(read).collect::<Result<_>>()?;
    for name in BUNDLES.into_iter().chain([FOR_BUNDLERS]) {
        files.extend(bundle(project, folder, &folder.join("bundle"), name)?);
    }
    Ok(files)
}

/// Makes one of the bundles with the glue in `bound`.
fn bundle(project: &Project, bound: &Path, out: &Path, bundle: &str) -> Result<Files> {
    let shell = &project.shell;
    let glue = bound.join(GLUE[0]);
    let site = project.site.as_ref().map(|site| format!("{}/", site.trim_end_matches('/')));
    match bundle {
        "render" => {
            cmd!(shell, "node xtask/render-bundle.mjs {glue} {out} {site...}").quiet().run()?
        }
        _ => cmd!(shell, "node xtask/bundle.mjs {glue} {out} {bundle} {site...}").quiet().run()?,
    }
    let names = names(project, out, "").into_iter();
    names
        .map(|name| Ok((format!("{bundle}/{name}"), shell.read_binary_file(out.join(&name))?)))
        .collect()
}
