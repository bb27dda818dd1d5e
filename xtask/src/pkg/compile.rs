//! Compiles the core and the readers of recorded runs for the browser: Cargo, then xtask/splitter, which runs
//! wasm-bindgen as a library, then npm's `binaryen`. The lock files pin all three, and no tool is installed.

use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};
use xshell::cmd;

use super::{Files, stamp::stamp};
use crate::paths::Remap;
use crate::project::{Project, WASM};
use crate::{modules, setup};

/// The JavaScript that calls the core, and its types.
pub const GLUE: [&str; 3] =
    ["consensus_playground.js", "consensus_playground.d.ts", "consensus_playground_bg.wasm.d.ts"];
/// The readers of recorded runs: their glue and their module.
pub const TRACES: [&str; 2] = ["traces.js", "traces_bg.wasm"];
const SPLITTER: [&str; 6] =
    ["run", "--quiet", "--locked", "--package=splitter", "--example=splitter", "--"];

/// The modules and their glue, by their names in pkg/.
pub fn make(project: &Project, remap: &Remap) -> Result<Files> {
    compile(project, remap)?;
    let (shell, linked) = (&project.shell, linked(project));
    let out = project.target.join("xtask/modules");
    shell.remove_path(&out)?;
    cmd!(shell, "cargo {SPLITTER...} bind {linked} {out}").quiet().run()?;
    let mut files = optimised(project, &out)?;
    let [glue, types @ ..] = GLUE;
    files.insert(glue.to_owned(), shell.read_binary_file(out.join(glue))?);

    // The trace readers go beside the one page that loads them, because every module at the top of pkg/ is
    // taken for a part of the core.
    let module = files.remove(TRACES[1]).context("the module of crates/traces is missing")?;
    let contents = [shell.read_binary_file(out.join(TRACES[0]))?, module];
    let mut traces =
        Files::from_iter(TRACES.map(|name| format!("programs/{name}")).into_iter().zip(contents));
    stamp(&mut traces)?;
    stamp(&mut files)?;
    files.extend(traces);
    for name in types {
        files.insert(name.to_owned(), shell.read_binary_file(out.join(name))?);
    }
    // A `#[wasm_bindgen(module = …)]` adds this folder.
    ensure!(!out.join("snippets").exists(), "wasm-bindgen wrote snippets, which pkg/ cannot ship");
    Ok(files)
}

/// Prints the contents of the modules that were built last or, given a module and a name, how a function got
/// there.
pub fn report(project: &Project, question: &[String]) -> Result<()> {
    let linked = linked(project);
    Ok(cmd!(project.shell, "cargo {SPLITTER...} report {linked} {question...}").quiet().run()?)
}

/// The folder of the linker's output.
pub fn linked(project: &Project) -> PathBuf {
    project.target.join(WASM).join("wasm")
}

/// The libraries for the browser, as arguments of Cargo.
const LIBRARIES: [&str; 2] =
    ["--package=consensus-playground-web", "--package=consensus-playground-traces"];

/// Runs Clippy on the libraries and on crates/modules/. One command builds their macros once, and this
/// profile does not optimise raft-rs's code generator.
pub fn lint(project: &Project) -> Result<()> {
    setup::wasm_target(project)?;
    let modules = modules::packages();
    let clippy = cmd!(project.shell, "cargo clippy --profile=wasm {LIBRARIES...} {modules...}");
    Ok(clippy.args(["--lib", "--target", WASM, "--locked", "--", "-D", "warnings"]).run()?)
}

/// Compiles the libraries for the browser.
fn compile(project: &Project, remap: &Remap) -> Result<()> {
    // Only the newer symbol mangling says for which types a generic function was instantiated. Relocations
    // say which numbers are addresses, which the splitter needs to take the module apart.
    let flags = [
        "-Csymbol-mangling-version=v0",
        "-Clink-arg=--emit-relocs",
        // Less inlining and unrolling keep the first load within its budget.
        "-Cllvm-args=--inline-threshold=75",
        "-Cllvm-args=--inlinehint-threshold=200",
        "-Cllvm-args=--unroll-runtime=false",
    ];
    LIBRARIES.into_iter().try_for_each(|package| {
        let command = ["rustc", "--profile=wasm", "--crate-type=cdylib", package];
        cargo_for_browser(project, remap, &command, &flags)
    })
}

/// Runs a command of Cargo that compiles libraries to WebAssembly, with these flags for the compiler.
pub fn cargo_for_browser(
    project: &Project,
    remap: &Remap,
    command: &[&str],
    flags: &[&str],
) -> Result<()> {
    // The flags are set here, so that flags from the user's environment or configuration cannot change the
    // output.
    let flags = format!("{}\x1f{}", remap.encoded_rustflags()?, flags.join("\x1f"));
    cmd!(project.shell, "cargo {command...} --lib --target {WASM} --locked")
        .env("CARGO_ENCODED_RUSTFLAGS", flags)
        .env("CARGO_INCREMENTAL", "0")
        .run()?;
    Ok(())
}

/// Optimises the WebAssembly modules in a folder for size and speed, and returns them.
fn optimised(project: &Project, folder: &Path) -> Result<Files> {
    let shell = &project.shell;
    let mut paths = shell.read_dir(folder)?;
    paths.retain(|path| path.extension().is_some_and(|it| it == "wasm"));
    let cache = project.target.join("xtask/optimised");
    cmd!(shell, "node xtask/optimise.mjs {cache}").args(&paths).quiet().run()?;
    let read = |path: PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        Ok((name, with_length(&shell.read_binary_file(path)?)?))
    };
    paths.into_iter().map(read).collect()
}

/// The module with its length in a first custom section, which www/lib/download-progress.js reads.
fn with_length(module: &[u8]) -> Result<Vec<u8>> {
    // The id of a custom section, its size, and the length of its name and the name.
    const SECTION: &[u8] = b"\x00\x09\x04size";
    let (header, sections) = module.split_at(b"\0asm\x01\0\0\0".len());
    Ok([header, SECTION, &u32::try_from(module.len())?.to_le_bytes(), sections].concat())
}
