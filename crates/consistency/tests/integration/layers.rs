//! Checks that the crate's modules import each other in one direction only.

use std::fs;
use std::path::Path;

use stdx::scc::Components;

/// The top-level modules. Each may import only the modules listed before it.
const LAYERS: &str = "history model verdict search linearizability orderings transactions invariants \
                      explanation formats checker report history_files typescript types lib";

/// The name and code of each Rust file at or below `path`, without comments and unit tests.
fn modules(path: &Path) -> Vec<(String, String)> {
    if path.is_dir() {
        return fs::read_dir(path)
            .unwrap()
            .flat_map(|entry| modules(&entry.unwrap().path()))
            .collect();
    }
    let text = fs::read_to_string(path).unwrap();
    let lines = text.lines().take_while(|line| *line != "mod tests {");
    let code = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
    vec![(path.file_stem().unwrap().to_str().unwrap().to_owned(), code)]
}

/// The names that follow a path prefix such as `crate::`, including each name of a list in braces.
fn imports<'a>(code: &'a str, prefix: &'a str) -> impl Iterator<Item = &'a str> {
    let paths = code.split(prefix).skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(list) => list.split('}').next().unwrap().split_terminator(',').collect(),
        None => vec![rest],
    });
    paths.map(|path| path.trim().split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap())
}

#[test]
fn imports_have_no_cycle() {
    let rank = |name: &str| {
        let rank = LAYERS.split(' ').position(|layer| layer == name);
        rank.unwrap_or_else(|| panic!("`crate::{name}` is not a layer"))
    };
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("src")).unwrap();
    for path in entries
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir() || path.extension().is_some_and(|it| it == "rs"))
    {
        let (layer, files) = (path.file_stem().unwrap().to_str().unwrap(), modules(&path));
        let mut edges = Vec::new();
        for (file, code) in &files {
            for other in imports(code, "crate::") {
                assert!(rank(other) < rank(layer), "{layer}/{file} imports `crate::{other}`");
            }
            let sibling = |name| {
                let index = files.iter().position(|(other, _)| other == name);
                index.unwrap_or_else(|| panic!("{layer}/{file}: import `{name}` from its own file"))
                    as u32
            };
            edges.push(Vec::from_iter(imports(code, "super::").map(sibling)));
        }
        let of = |file: u32| &edges[file as usize];
        let components = Components::new(
            files.len(),
            |file| 0..of(file).len(),
            |file, edge| Some(of(file)[edge]),
        );
        for members in components.iter() {
            let names = Vec::from_iter(members.iter().map(|file| &files[*file as usize].0));
            assert_eq!(names.len(), 1, "in {layer}, {names:?} import each other");
        }
    }
}
