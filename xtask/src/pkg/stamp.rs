//! Makes the WebAssembly linker refuse modules of different builds.
//!
//! The core exports its table under a name with the hash of the build, and other modules import it by that
//! name. The core imports one function from the glue by the same name. The name replaces others of its
//! length, after optimising, so a module whose code has not changed is not optimised again.

use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use hmac_sha256::Hash;

/// The name that xtask/splitter gives the core's table.
const TABLE_NAME: &str = "build_xxxxxxxxxxxxxxxxxxxxxxxxx";
/// A function that every module of wasm-bindgen imports from its glue.
const GLUE_IMPORT: &str = "__wbindgen_init_externref_table";

/// Writes the hash of these files, a glue and its modules, into each of them.
pub fn stamp(files: &mut BTreeMap<String, Vec<u8>>) -> Result<()> {
    let mut hash = Hash::new();
    files.values().for_each(|content| hash.update(content));
    let digits = hash.finalize().map(|byte| format!("{byte:02x}")).concat();
    let stamp = format!("build_{digits}");
    let stamp = &stamp.as_bytes()[..TABLE_NAME.len()];
    for (name, content) in files {
        let is_name =
            |bytes: &[u8]| bytes == TABLE_NAME.as_bytes() || bytes == GLUE_IMPORT.as_bytes();
        let windows = content.windows(stamp.len()).enumerate();
        let starts: Vec<usize> = windows.filter(|it| is_name(it.1)).map(|it| it.0).collect();
        ensure!(!starts.is_empty(), "{name} has no import that could name its build");
        for start in starts {
            content[start..start + stamp.len()].copy_from_slice(stamp);
        }
    }
    Ok(())
}
