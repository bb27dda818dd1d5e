//! Whether the committed pkg/ is what the sources build.
//!
//! Compiling the modules takes minutes. So a build records a checksum of their sources and of the result, and
//! the usual test compares that. The packaging test compiles them again.

use anyhow::{Result, ensure};
use hmac_sha256::Hash;
use std::collections::BTreeSet;

use super::{Files, is_compiled, make, make_page, read};
use crate::project::Project;
use crate::subjects::Subjects;

/// The file in pkg/ with the checksum.
pub const CHECKSUM: &str = "checksum.txt";

/// All that can change a compiled file, as pathspecs of git.
const SOURCES: &[&str] = &[
    "Cargo.*",
    crate::modules::LICENCES,
    "rust-toolchain.toml",
    "package-lock.json",
    "src",
    "crates",
    "modules",
    "xtask/src/modules.rs",
    "xtask/src/paths.rs",
    "xtask/src/pkg.rs",
    "xtask/src/split*",
    "xtask/optimise.mjs",
    ":!src/cli",
    ":!src/main.rs",
    ":!src/testing.rs",
    ":!crates/cluster",
    ":!crates/language/stubs",
    ":!crates/programs",
    ":(exclude,glob)crates/*/tests/**",
    ":!*.md",
    ":!*/subject.json",
    ":!*/zh.json",
];

/// Derives the lists of subjects and bundles the page again, and compares the checksum of the compiled files.
pub fn check(project: &Project) -> Result<()> {
    let mut lists = Subjects::read(&project.shell)?.lists(&project.shell)?;
    lists
        .retain(|path, fresh| !project.shell.read_binary_file(path).is_ok_and(|old| old == *fresh));
    ensure!(lists.is_empty(), "outdated: {}", Vec::from_iter(lists.into_keys()).join(", "));
    let mut fresh = make_page(project)?;
    fresh.insert(CHECKSUM.to_owned(), checksum(&sources(project)?, &fresh));
    compare(&read(project)?, &fresh)
}

/// True if the compiled files of pkg/ were built from the present sources.
pub fn is_compiled_from_sources(project: &Project) -> Result<bool> {
    let package = read(project)?;
    Ok(package.get(CHECKSUM) == Some(&checksum(&sources(project)?, &package)))
}

/// Builds everything again and compares it byte for byte.
pub fn check_rebuild(project: &Project) -> Result<()> {
    compare(&read(project)?, &make(project)?)
}

/// The sources of the compiled files, without those that git ignores.
pub fn sources(project: &Project) -> Result<Files> {
    let read = |name: String| Ok((name.clone(), project.shell.read_binary_file(name)?));
    project.files(SOURCES)?.into_iter().map(read).collect()
}

/// The content of the file `CHECKSUM`.
pub fn checksum(sources: &Files, package: &Files) -> Vec<u8> {
    let mut hash = Hash::new();
    for (name, content) in sources.iter().chain(package.iter().filter(|it| is_compiled(it.0))) {
        hash.update(format!("{name} {}\n", content.len()));
        hash.update(content);
    }
    let digits = hash.finalize().map(|byte| format!("{byte:02x}")).concat();
    format!("{digits}\n").into_bytes()
}

fn compare(committed: &Files, fresh: &Files) -> Result<()> {
    let mut faults = Vec::new();
    for name in BTreeSet::from_iter(committed.keys().chain(fresh.keys())) {
        let fault = match (committed.get(name), fresh.get(name)) {
            (old, new) if old == new => continue,
            (None, _) => "is missing",
            (_, None) => "is not part of the package; delete it",
            _ if name == CHECKSUM => "differs: the modules or their sources have changed",
            _ => "differs",
        };
        faults.push(format!("pkg/{name} {fault}"));
    }
    ensure!(faults.is_empty(), "{}", faults.join("\n"));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files<const N: usize>(all: [(&str, &str); N]) -> Files {
        all.into_iter().map(|(name, text)| (name.to_owned(), text.into())).collect()
    }

    #[test]
    fn the_checksum_covers_sources_and_compiled_files_but_no_bundle() {
        let of = |source, module, bundle| {
            let package = files([("part_qr.wasm", module), ("page/main.js", bundle)]);
            checksum(&files([("src/lib.rs", source)]), &package)
        };
        assert_ne!(of("a", "a", "a"), of("b", "a", "a"));
        assert_ne!(of("a", "a", "a"), of("a", "b", "a"));
        assert_eq!(of("a", "a", "a"), of("a", "a", "b"));
    }

    #[test]
    fn the_sources_are_those_of_the_core() {
        let sources = sources(&Project::open().unwrap()).unwrap();
        for pattern in SOURCES.iter().filter(|pattern| !pattern.starts_with(':')) {
            let start = pattern.trim_end_matches('*');
            assert!(sources.keys().any(|name| name.starts_with(start)), "{pattern}");
        }
        assert!(sources.contains_key("src/page/types.d.ts"));
        assert!(!sources.contains_key("src/cli/mod.rs"));
        assert!(
            !sources.keys().any(|name| name.starts_with("subjects/") || name.ends_with("zh.json"))
        );
    }

    #[test]
    fn changed_missing_and_stray_files_are_named() {
        let committed = files([("a", "1"), ("c", "1"), ("d", "1")]);
        let error = compare(&committed, &files([("a", "2"), ("b", "1"), ("d", "1")])).unwrap_err();
        let expected =
            "pkg/a differs\npkg/b is missing\npkg/c is not part of the package; delete it";
        assert_eq!(error.to_string(), expected);
        compare(&committed, &committed).unwrap();
    }
}
