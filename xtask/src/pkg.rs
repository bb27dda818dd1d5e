//! Builds pkg/: the WebAssembly module, its JavaScript glue, its types, below page/ what the page loads, and
//! below embed/ what other people's pages load.
//!
//! wasm-bindgen runs as a library, so its version is the one in Cargo.lock and no tool has to be installed;
//! the optimiser comes from npm's `binaryen`, and the page is bundled by npm's `esbuild`, both pinned in
//! package-lock.json.

pub mod freshness;

use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;
use wasm_encoder::{CustomSection, Section};
use wasmparser::{Parser, Payload, Validator};
use xshell::cmd;

use crate::manual;
use crate::modules;
use crate::parts::PARTS;
use crate::paths::Remap;
use crate::project::{Project, WASM};
use crate::scenarios;
use crate::setup;
use crate::split::{self, Question, Split, split};
use crate::subjects::{FETCHED, Subjects};
use freshness::CHECKSUM;

const MODULE: &str = "consensus_playground_bg.wasm";
/// The readers of recorded runs.
const TRACES: &str = "traces_bg.wasm";
const TRACES_GLUE: &str = "traces.js";
const GLUE: [&str; 3] =
    ["consensus_playground.js", "consensus_playground.d.ts", "consensus_playground_bg.wasm.d.ts"];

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

/// The files that xtask/gallery.mjs writes.
const LISTS: [&str; 5] =
    ["thumbnails.json", "lessons.json", "questions.json", "search.json", "endings.json"];

/// True for the sources that make pkg/ and pkg/subjects/ crates. No build writes them, and no site has them.
pub fn is_crate_file(name: &str) -> bool {
    let name = name.strip_prefix(&format!("{FETCHED}/")).unwrap_or(name);
    ["Cargo.toml", "LICENSE-APACHE", "LICENSE-MIT", "README.md", "lib.rs"].contains(&name)
}

/// File names, with `/` after a folder, and their bytes.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Builds the package into `out`.
pub fn build(project: &Project, out: &Path) -> Result<()> {
    build_modules(project, out)?;
    write(project, &make(project)?, out)
}

/// Builds only the nodes of modules/ into `out`.
pub fn build_modules(project: &Project, out: &Path) -> Result<()> {
    setup::wasm_target(project)?;
    write_changed(project, &modules::make(project, &Remap::new(project)?)?, out)
}

/// Builds the package into `out` with the modules and the glue that pkg/ has, so without compiling.
pub fn build_page(project: &Project, out: &Path) -> Result<()> {
    write(project, &make_page(project)?, out)
}

/// Writes the files that derive from the subjects' folders alone, which is all that `serve --sources` needs.
pub fn write_subjects(project: &Project) -> Result<()> {
    write_changed(project, &Subjects::read(&project.shell)?.lists(&project.shell)?, &project.root)?;
    write_changed(project, &plain(project)?, &project.root.join("pkg"))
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
        || name.strip_prefix("programs/") == Some(TRACES_GLUE)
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
    for bundle in BUNDLES.into_iter().chain([FOR_BUNDLERS, FETCHED]) {
        shell.create_dir(out.join(bundle))?;
        for name in names(project, &out.join(bundle), &format!("{bundle}/")) {
            // A file of another version of the page.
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
    // Read first, so that an edit during the build does not pass for compiled.
    let sources = freshness::sources(project)?;
    compile(project, &remap)?;

    let shell = &project.shell;
    let work = project.target.join("xtask");
    let (bound, apart) = (work.join("bindgen"), work.join("modules"));
    shell.remove_path(&bound)?;
    shell.remove_path(&apart)?;
    let Split { core, others } = split(&linked(project)?, PARTS)?;
    bind("consensus_playground", &core, &bound)?;
    for (name, module) in &others {
        shell.write_file(apart.join(format!("{name}.wasm")), module)?;
    }
    shell.copy_file(bound.join(MODULE), apart.join(MODULE))?;
    let readers = bind_traces(project, &work.join("traces"), &apart)?;
    let mut files = optimised(project, &apart)?;
    // Beside the one page that loads it, since every module at the top is taken for a part of the core.
    let module = files.remove(TRACES).context("the module of crates/traces is missing")?;
    let mut traces = Files::from([
        (format!("programs/{TRACES}"), module),
        (format!("programs/{TRACES_GLUE}"), readers),
    ]);
    split::stamp(&mut traces)?;
    let [glue, types @ ..] = GLUE;
    files.insert(glue.to_owned(), shell.read_binary_file(bound.join(glue))?);
    split::stamp(&mut files)?;
    files.extend(traces);
    for name in types {
        let text = shell.read_file(bound.join(name))?;
        let lines = text.lines().filter(|line| !split::is_for_modules(line));
        let text: String = lines.flat_map(|line| [line, "\n"]).collect();
        files.insert(name.to_owned(), text.into_bytes());
    }
    for path in shell.read_dir(&bound)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // A `#[wasm_bindgen(module = …)]` adds a folder of snippets, which nothing here would ship.
        if !files.contains_key(name.as_ref()) {
            bail!("wasm-bindgen wrote {name}, which xtask/src/pkg.rs does not know how to ship");
        }
    }
    files.extend(modules::make(project, &remap)?);
    files.extend(plain(project)?);
    files.extend(derived(project, &files)?);
    files.insert(CHECKSUM.to_owned(), freshness::checksum(&sources, &files));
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
    files.insert("package.json".to_owned(), PACKAGE.into());
    files.insert("node.js".to_owned(), NODE.into());
    // For a file server that was started in the wrong folder.
    let advice = project.shell.read_binary_file(project.root.join("www/index.html"))?;
    files.insert("index.html".to_owned(), advice);
    Ok(files)
}

/// What is made from the modules in `package`, which pkg/ need not hold yet: the gallery's lists, and then
/// the bundles, whose identity covers those files.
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

/// Reports the contents of the modules that were built last, or how a function got there.
pub fn report(project: &Project, question: Option<&Question<'_>>) -> Result<String> {
    let linked = linked(project).context("`cargo xtask build` comes first")?;
    split::report(&linked, PARTS, question)
}

/// The linker's last output.
fn linked(project: &Project) -> Result<Vec<u8>> {
    let path = project.target.join(WASM).join("wasm").join("consensus_playground.wasm");
    Ok(project.shell.read_binary_file(path)?)
}

/// The libraries for the browser, as arguments of Cargo.
const LIBRARIES: [&str; 2] =
    ["--package=consensus-playground", "--package=consensus-playground-traces"];

/// Runs Clippy on the libraries and on modules/. One command builds their macros once, and this profile does
/// not optimise raft-rs's code generator.
pub fn lint(project: &Project) -> Result<()> {
    setup::wasm_target(project)?;
    let modules = modules::packages();
    let clippy = cmd!(project.shell, "cargo clippy --profile=wasm {LIBRARIES...} {modules...}");
    Ok(clippy.args(["--lib", "--target", WASM, "--locked", "--", "-D", "warnings"]).run()?)
}

/// Compiles the libraries for the browser.
fn compile(project: &Project, remap: &Remap) -> Result<()> {
    // Only the newer form of symbols says which types a generic function is for. Relocations tell which
    // number is an address: the module is taken apart by them.
    let flags = [
        "-Csymbol-mangling-version=v0",
        "-Clink-arg=--emit-relocs",
        // Less inlining and unrolling keep the first load within its budget.
        "-Cllvm-args=--inline-threshold=75",
        "-Cllvm-args=--inlinehint-threshold=200",
        "-Cllvm-args=--unroll-runtime=false",
    ];
    cargo_build(project, remap, "wasm", &LIBRARIES, &flags)
}

/// Compiles packages to WebAssembly, with these flags for the compiler.
pub fn cargo_build(
    project: &Project,
    remap: &Remap,
    profile: &str,
    packages: &[impl AsRef<std::ffi::OsStr>],
    flags: &[&str],
) -> Result<()> {
    // Set here, flags from the user's environment or configuration cannot change the bytes.
    let flags = format!("{}\x1f{}", remap.encoded_rustflags()?, flags.join("\x1f"));
    cmd!(project.shell, "cargo build --profile={profile} --lib --target {WASM} --locked")
        .args(packages)
        .env("CARGO_ENCODED_RUSTFLAGS", flags)
        .env("CARGO_INCREMENTAL", "0")
        .run()?;
    Ok(())
}

/// Writes the module of crates/traces into `modules`, and returns its glue.
fn bind_traces(project: &Project, work: &Path, modules: &Path) -> Result<Vec<u8>> {
    let shell = &project.shell;
    let linked = shell.read_binary_file(project.target.join(WASM).join("wasm/traces.wasm"))?;
    // This module is not taken apart, so it needs no relocations.
    let mut module = wasm_encoder::Module::new();
    for payload in Parser::new(0).parse_all(&linked) {
        let payload = payload?;
        let is_relocation = matches!(&payload, Payload::CustomSection(section)
            if section.name() == "linking" || section.name().starts_with("reloc."));
        if let Some((id, range)) = payload.as_section().filter(|_| !is_relocation) {
            module.section(&wasm_encoder::RawSection { id, data: &linked[range] });
        }
    }
    bind("traces", &module.finish(), work)?;
    shell.copy_file(work.join(TRACES), modules.join(TRACES))?;
    Ok(shell.read_binary_file(work.join(TRACES_GLUE))?)
}

/// Writes a module with what JavaScript needs of it, the glue and the types.
fn bind(name: &str, module: &[u8], out: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen
        .input_bytes(name, module.to_vec())
        .web(true)?
        .typescript(true)
        // The library's default differs from the command line's: without this, init() has no default address.
        .omit_default_module_path(false)
        .remove_producers_section(true);
    bindgen.generate(out).context("wasm-bindgen could not write the JavaScript glue")
}

/// The modules in a folder, smaller and faster, and each checked to be one.
fn optimised(project: &Project, folder: &Path) -> Result<Files> {
    let shell = &project.shell;
    let paths = shell.read_dir(folder)?;
    let cache = project.target.join("xtask/optimised");
    cmd!(shell, "node xtask/optimise.mjs {cache}").args(&paths).quiet().run()?;
    let mut files = Files::new();
    for path in paths {
        let module = with_length(&shell.read_binary_file(&path)?)?;
        let valid = Validator::new().validate_all(&module);
        valid.with_context(|| format!("{} is no module", path.display()))?;
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        files.insert(name.into_owned(), module);
    }
    Ok(files)
}

/// The module with its length in a first custom section, which www/lib/download-progress.js reads.
fn with_length(module: &[u8]) -> Result<Vec<u8>> {
    let (header, sections) = module.split_at(wasm_encoder::Module::HEADER.len());
    let data = u32::try_from(module.len())?.to_le_bytes().to_vec().into();
    let mut marked = header.to_vec();
    CustomSection { name: "size".into(), data }.append_to(&mut marked);
    marked.extend(sections);
    Ok(marked)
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
