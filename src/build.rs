//! Finds pkg/, and tells Cargo which folders the library embeds, so that it notices an added file too.
//!
//! www/ and pkg/ are left out: only the binary embeds them, and naming them here would rebuild the library
//! after each edit of the page. A file added there is noticed through the changed file that imports it.

use std::path::{Path, PathBuf};

fn main() {
    locate_pkg();
    // The module for the browser embeds no folder.
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|target| target == "wasm32") {
        return;
    }
    for folder in ["scenarios", "content/course"] {
        // Cargo takes a missing path for one that always changed.
        if Path::new(folder).exists() {
            println!("cargo::rerun-if-changed={folder}");
        }
    }
}

/// In a checkout, pkg/ is here and contains the other crates. From a registry, each lies elsewhere.
fn locate_pkg() {
    let root = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").expect("Cargo sets it"));
    // With an absolute path, Cargo runs this script again after the checkout was moved or copied. It does not
    // compile `pkg::FOLDER` again then.
    println!("cargo::rerun-if-changed={}", root.join("src/build.rs").display());
    println!("cargo::rustc-check-cfg=cfg(separate_crates)");
    if root.join("pkg").is_dir() {
        println!("cargo::rustc-env=PKG_FOLDER={}", root.join("pkg").display());
    } else {
        println!("cargo::rustc-env=PKG_FOLDER={}", pkg::FOLDER);
        println!("cargo::rustc-env=MANUAL_FOLDER={}", manual::FOLDER);
        println!("cargo::rustc-env=PAGE_FOLDER={}", page::FOLDER);
        println!("cargo::rustc-env=SUBJECTS_FOLDER={}", subjects::FOLDER);
        println!("cargo::rustc-cfg=separate_crates");
    }
}
