//! The steps of `cargo xtask build` between the linker and the optimiser. xtask starts this program as
//! `bind LINKED OUT`, which fills the folder OUT, or as `report LINKED [MODULE NAME]`. LINKED is the folder
//! of the linker's output.

#[path = "../../../crates/web/src/wasm/parts.rs"]
mod parts;
mod split;

use anyhow::{Context, Result, bail};
use std::fs;
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;
use wasmparser::{Parser, Payload};

use parts::PARTS;
use split::{Question, Split};

fn main() -> Result<()> {
    let arguments = Vec::from_iter(std::env::args().skip(1));
    match Vec::from_iter(arguments.iter().map(String::as_str))[..] {
        ["bind", linked, out] => {
            bind_core(&read(linked, "web")?, Path::new(out))?;
            bind("traces", without_relocations(&read(linked, "traces")?)?, Path::new(out))
        }
        ["report", linked] => report(linked, None),
        ["report", linked, module, name] => report(linked, Some(&Question { module, name })),
        _ => bail!("expected `bind LINKED OUT` or `report LINKED [MODULE NAME]`"),
    }
}

fn read(linked: &str, library: &str) -> Result<Vec<u8>> {
    let path = Path::new(linked).join(format!("{library}.wasm"));
    fs::read(&path).with_context(|| format!("{}: run `cargo xtask build` first", path.display()))
}

fn report(linked: &str, question: Option<&Question<'_>>) -> Result<()> {
    print!("{}", split::report(&read(linked, "web")?, PARTS, question)?);
    Ok(())
}

/// Writes the core with its glue and types, and a module for each protocol and part.
fn bind_core(linked: &[u8], out: &Path) -> Result<()> {
    let Split { core, others } = split::split(linked, PARTS)?;
    bind("consensus_playground", core, out)?;
    for (name, module) in others {
        fs::write(out.join(format!("{name}.wasm")), module)?;
    }
    for name in ["consensus_playground.d.ts", "consensus_playground_bg.wasm.d.ts"] {
        let text = fs::read_to_string(out.join(name))?;
        let lines = text.lines().filter(|line| !split::is_for_modules(line));
        fs::write(out.join(name), String::from_iter(lines.flat_map(|line| [line, "\n"])))?;
    }
    Ok(())
}

/// Only a module that is split needs its relocations.
fn without_relocations(linked: &[u8]) -> Result<Vec<u8>> {
    let mut module = wasm_encoder::Module::new();
    for payload in Parser::new(0).parse_all(linked) {
        let payload = payload?;
        let is_relocation = matches!(&payload, Payload::CustomSection(section)
            if section.name() == "linking" || section.name().starts_with("reloc."));
        if let Some((id, range)) = payload.as_section().filter(|_| !is_relocation) {
            module.section(&wasm_encoder::RawSection { id, data: &linked[range] });
        }
    }
    Ok(module.finish())
}

/// Writes a module with what JavaScript needs of it, the glue and the types.
fn bind(name: &str, module: Vec<u8>, out: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen
        .input_bytes(name, module)
        .web(true)?
        .typescript(true)
        // The library's default differs from the command line's: without this, init() has no default address.
        .omit_default_module_path(false)
        .remove_producers_section(true);
    bindgen.generate(out).context("wasm-bindgen could not write the JavaScript glue")
}
