//! Whether the committed pkg/ is what the sources build.
//!
//! Compiling the modules takes minutes. So a build records a checksum of their sources and of the result, and
//! the usual test compares that. The packaging test compiles them again.

use anyhow::{Result, ensure};
use hmac_sha256::Hash;
use std::collections::BTreeSet;

use super::{Files, compile, for_cargo, is_compiled, make, make_page, read};
use crate::modules;
use crate::project::Project;

/// The file in pkg/ with the checksum.
pub const CHECKSUM: &str = "checksum.txt";

/// The file in pkg/ that lists the sources which the compiler read. So the command line, the tests and
/// whatever else is not compiled for the browser can change without a rebuild.
pub const SOURCES: &str = "sources.txt";

/// The files that decide how those sources are compiled, as pathspecs of git.
const RECIPE: &[&str] = &[
    "Cargo.lock",
    "Cargo.toml",
    "crates/*/Cargo.toml",
    "package-lock.json",
    "rust-toolchain.toml",
    "xtask/optimise.mjs",
    "xtask/splitter",
    "xtask/src/modules.rs",
    "xtask/src/paths.rs",
    "xtask/src/pkg/compile.rs",
    "xtask/src/pkg/stamp.rs",
    ":!*/tests.rs",
];

/// The start of a file's inline tests, which the checksum ignores. Clippy requires them to be at the end of
/// the file, so changing them does not move the line numbers in panic messages.
const INLINE_TESTS: &str = "\n#[cfg(test)]\nmod tests {";

/// Derives the lists of subjects and bundles the page again, and compares the checksum of the compiled files.
pub fn check(project: &Project) -> Result<()> {
    let mut lists = for_cargo(project)?;
    lists
        .retain(|path, fresh| !project.shell.read_binary_file(path).is_ok_and(|old| old == *fresh));
    ensure!(lists.is_empty(), "outdated: {}", Vec::from_iter(lists.into_keys()).join(", "));
    let mut fresh = make_page(project)?;
    fresh.insert(CHECKSUM.to_owned(), checksum(&candidates(project)?, &fresh));
    compare(&read(project)?, &fresh)
}

/// True if the compiled files of pkg/ were built from the present sources.
pub fn is_compiled_from_sources(project: &Project) -> Result<bool> {
    let package = read(project)?;
    Ok(package.get(CHECKSUM) == Some(&checksum(&candidates(project)?, &package)))
}

/// Builds everything again and compares it byte for byte.
pub fn check_rebuild(project: &Project) -> Result<()> {
    compare(&read(project)?, &make(project)?)
}

/// Every file that a build might read, without inline tests.
pub fn candidates(project: &Project) -> Result<Files> {
    let read =
        |name: String| Ok((name.clone(), without_tests(project.shell.read_binary_file(name)?)));
    let names = project.files(RECIPE)?.into_iter().chain(project.files(&["src", "crates"])?);
    names.map(read).collect()
}

fn without_tests(mut source: Vec<u8>) -> Vec<u8> {
    let start = str::from_utf8(&source).ok().and_then(|text| text.find(INLINE_TESTS));
    source.truncate(start.unwrap_or(source.len()));
    source
}

/// The content of the file `SOURCES` for the last build, from the lists that Cargo writes for `make`.
pub fn list_of_sources(project: &Project, candidates: &Files) -> Result<Vec<u8>> {
    let mut names = BTreeSet::from_iter(project.files(RECIPE)?);
    let libraries = ["web.d", "traces.d"].map(|name| compile::linked(project).join(name));
    let (root, target) = (project.root.canonicalize()?, project.target.canonicalize()?);
    for list in libraries.into_iter().chain(modules::dependency_lists(project)) {
        for path in prerequisites(&project.shell.read_file(list)?) {
            let path = std::fs::canonicalize(path)?;
            let Ok(name) = path.strip_prefix(&root) else { continue };
            let name = name.to_string_lossy().replace('\\', "/");
            // Files of pkg/ that the compiler reads are build outputs, so they do not count as sources.
            if !name.starts_with("pkg/") && !path.starts_with(&target) {
                ensure!(
                    candidates.contains_key(&name),
                    "{name} is compiled, but not in src/ or crates/"
                );
                names.insert(name);
            }
        }
    }
    Ok(String::from_iter(names.into_iter().map(|name| name + "\n")).into_bytes())
}

/// The paths after the colon of a Makefile's rule, in which a backslash escapes a space.
fn prerequisites(rule: &str) -> Vec<String> {
    let (_, paths) = rule.split_once(": ").unwrap_or_default();
    paths.replace("\\ ", "\0").split_whitespace().map(|path| path.replace('\0', " ")).collect()
}

/// The content of the file `CHECKSUM`.
pub fn checksum(candidates: &Files, package: &Files) -> Vec<u8> {
    let list = String::from_utf8_lossy(package.get(SOURCES).map_or(&[], Vec::as_slice));
    let sources = list.lines().filter_map(|name| candidates.get_key_value(name));
    let mut hash = Hash::new();
    for (name, content) in sources.chain(package.iter().filter(|it| is_compiled(it.0))) {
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
    fn the_checksum_covers_listed_sources_and_compiled_files_but_no_bundle() {
        let of = |source, unlisted, module, bundle| {
            let package =
                [(SOURCES, "src/lib.rs\n"), ("part_qr.wasm", module), ("page/main.js", bundle)];
            checksum(&files([("src/lib.rs", source), ("src/other.rs", unlisted)]), &files(package))
        };
        assert_ne!(of("a", "a", "a", "a"), of("b", "a", "a", "a"));
        assert_ne!(of("a", "a", "a", "a"), of("a", "a", "b", "a"));
        assert_eq!(of("a", "a", "a", "a"), of("a", "b", "a", "b"));
    }

    #[test]
    fn tests_and_the_command_line_are_no_sources() {
        let list = Project::open().unwrap().shell.read_file(format!("pkg/{SOURCES}")).unwrap();
        let has = |part: &str| list.lines().any(|name| name.contains(part));
        for part in [
            "raft/election.rs",
            "web/types/types.d.ts",
            "raft-rs/src/",
            "traces/src/",
            "Cargo.lock",
        ] {
            assert!(has(part), "{part}");
        }
        for part in ["tests.rs", "/tests/", "src/bin/", "src/api/", "zh.json", "programs/src/"] {
            assert!(!has(part), "{part}");
        }
        let tested = format!("fn a() {{}}\n{INLINE_TESTS}\n}}\n");
        assert_eq!(without_tests(tested.into()), b"fn a() {}\n");
    }

    #[test]
    fn every_pattern_of_the_recipe_names_a_file() {
        let project = Project::open().unwrap();
        for pattern in RECIPE.iter().filter(|pattern| !pattern.starts_with(':')) {
            assert!(!project.files(&[pattern]).unwrap().is_empty(), "{pattern}");
        }
    }

    #[test]
    fn a_folder_may_have_spaces() {
        assert_eq!(prerequisites("/a\\ b/web.wasm: /a\\ b/c.rs /d.rs\n"), ["/a b/c.rs", "/d.rs"]);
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
