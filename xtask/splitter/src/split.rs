//! Splits a WebAssembly module, so that a page loads only what it shows: a core, a module for each protocol's
//! own code, and modules for what is not needed at first.
//!
//! The core knows protocols only through the registry: it reaches their code only through the functions and
//! vtables that are named there. So whatever is reachable only from there moves into modules, one for each
//! protocol. Such a module imports the core's memory, table, stack pointer and the functions it calls, and
//! writes its own functions into their original table slots when it is instantiated. Until then those slots
//! are empty, and the core never calls them: it requests the protocol first.
//!
//! A [`Part`] consists of exported functions and everything that only they reach. In the core, such an export
//! becomes an indirect call to a table slot that initially holds a function which throws, so that the page
//! can fetch the part and retry. The failed call has had no effect.
//!
//! Static values move with the code that alone refers to them, above all the strings of a protocol's
//! descriptor. They keep their addresses.
//!
//! All this is done to the linker's output before anything else changes it, because the linker's relocations
//! say which number in code and data stands for which function or value. wasm-bindgen and wasm-opt then
//! process the modules.

mod linked;
mod owned;
mod report;
#[cfg(test)]
mod tests;
mod write;

use std::collections::BTreeMap;

use anyhow::Result;

use crate::parts::Part;
use linked::Linked;
use owned::Registry;
pub use report::Question;

/// The name under which a part's module imports everything.
const CORE: &str = "core";
/// The name of the core's table, until xtask/src/pkg/stamp.rs replaces it by that of the build.
const TABLE_NAME: &str = "build_xxxxxxxxxxxxxxxxxxxxxxxxx";
/// The table through which functions are called indirectly.
const TABLE: u32 = 0;

/// The core's module, and the others by the names of their files.
pub struct Split {
    pub core: Vec<u8>,
    pub others: BTreeMap<String, Vec<u8>>,
}

/// Splits the linker's output into the core and the lazily loaded modules.
///
/// # Errors
/// The module does not have the form that the compiler and linker produce, or lacks the registry or an
/// export.
pub fn split(module: &[u8], parts: &[Part]) -> Result<Split> {
    let linked = Linked::read(module)?;
    let registry = Registry::read(&linked)?;
    let owned = linked.owned(&linked.reached(&registry, parts)?);
    let late = write::late_exports(&linked, &owned, parts)?;
    let shared = write::shared(&linked, &owned);
    let mut others = BTreeMap::new();
    for (id, own) in &owned {
        let kind = if registry.protocols.contains_key(id) { "protocol" } else { "part" };
        others.insert(format!("{kind}_{id}"), write::part(&linked, own, &late, &shared)?);
    }
    Ok(Split { core: write::core(&linked, &owned, &late)?, others })
}

/// Reports which module each function and value goes into, or how a module reaches a function: see
/// [`report::report`].
///
/// # Errors
/// The same as for [`split`], or nothing has the name in the question.
pub fn report(module: &[u8], parts: &[Part], question: Option<&Question<'_>>) -> Result<String> {
    let linked = Linked::read(module)?;
    let reached = linked.reached(&Registry::read(&linked)?, parts)?;
    report::report(&linked, &reached, question)
}

/// True if a line of the generated TypeScript declarations describes an export that the core has only for the
/// other modules.
pub fn is_for_modules(line: &str) -> bool {
    let name =
        line.trim_start().trim_start_matches("export const ").trim_start_matches("readonly ");
    let Some((name, _)) = name.split_once(':') else { return false };
    name == TABLE_NAME || name.strip_prefix('f').is_some_and(|number| number.parse::<u32>().is_ok())
}
