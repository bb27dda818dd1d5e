//! Tells Cargo which folders the library embeds, so that it notices an added file too.
//!
//! www/ and pkg/ are left out: only the binary embeds them, and naming them here would rebuild the library
//! after each edit of the page. A file added there is noticed through the changed file that imports it.

use std::path::Path;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // The module for the browser embeds nothing.
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|target| target == "wasm32") {
        return;
    }
    for folder in ["scenarios", "course"] {
        // Cargo takes a missing path for one that always changed.
        if Path::new(folder).exists() {
            println!("cargo::rerun-if-changed={folder}");
        }
    }
}
