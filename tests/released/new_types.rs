//! A type that is added after a release can still grow: it is `pub(crate)`, has a private field, or is
//! `#[non_exhaustive]`.

use std::fs;
use std::path::Path;

use crate::released::facts::{self, Facts};

/// The `pub` enums, and the `pub` structs without a private field, that are not `#[non_exhaustive]`. It
/// relies on rustfmt's layout.
fn open_types(source: &str) -> Vec<String> {
    let lines: Vec<&str> = source.lines().collect();
    let open = |(at, line): (usize, &&str)| {
        let declaration = line.trim_start().strip_prefix("pub ")?;
        let (kind, rest) =
            declaration.split_once(' ').filter(|(kind, _)| ["enum", "struct"].contains(kind))?;
        let name = rest.split(|c: char| !c.is_alphanumeric() && c != '_').next()?;
        let is_attached = |line: &&&str| !line.is_empty() && !line.ends_with(['}', '{', ';']);
        if lines[..at]
            .iter()
            .rev()
            .take_while(is_attached)
            .any(|line| line.trim() == "#[non_exhaustive]")
        {
            return None;
        }
        let is_public = |field: &str| field.trim_start().starts_with("pub ");
        let is_open = match rest.split_once('(') {
            _ if kind == "enum" => true,
            Some((_, fields)) if rest.ends_with(';') => is_public(fields),
            _ if rest.ends_with([';', '}']) => true,
            _ => {
                let body =
                    lines[at + 1..].iter().map(|line| line.trim()).take_while(|line| *line != "}");
                body.filter(|line| line.contains(": ") && !line.starts_with(['/', '#']))
                    .all(is_public)
            }
        };
        is_open.then(|| format!("{kind} {name}"))
    };
    lines.iter().enumerate().filter_map(open).collect()
}

fn add_open_types(folder: &Path, found: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        // The command line is private.
        if path.is_dir() && !path.ends_with("src/cli") {
            add_open_types(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.extend(open_types(&fs::read_to_string(path).unwrap()));
        }
    }
}

#[test]
fn new_public_types_are_opaque_or_non_exhaustive() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = Vec::new();
    add_open_types(&root.join("src"), &mut found);
    for member in fs::read_dir(root.join("crates")).unwrap() {
        add_open_types(&member.unwrap().path().join("src"), &mut found);
    }
    // Types may move between files, so they are known by name, and those of one name are counted.
    found.sort();
    let numbered = |same: &[String]| {
        (1..=same.len()).map(|nth| format!("{} #{nth}", same[0])).collect::<Vec<_>>()
    };
    let present: Facts = found.chunk_by(|one, other| one == other).flat_map(numbered).collect();
    let new = facts::lines(present.difference(&facts::released("open-types", &present)));
    assert!(
        new.is_empty(),
        "make these pub(crate), opaque or #[non_exhaustive] (docs/stability.md):\n{new}"
    );
}

#[test]
fn open_types_are_told_from_those_that_can_grow() {
    let source = [
        "pub enum Open {\n    A,\n}",
        "#[non_exhaustive]\n#[derive(Clone)]\npub enum Marked {\n    A,\n}",
        "pub struct Fields {\n    /// A: b.\n    pub a: u8,\n}",
        "pub struct Opaque {\n    pub a: u8,\n    pub(crate) b: u8,\n}",
        "pub struct Tuple(pub u8);\npub struct Wrapper(u8);\npub struct Unit;",
        "pub(crate) enum Inner {\n    A,\n}",
    ];
    let found = open_types(&source.join("\n\n"));
    assert_eq!(found, ["enum Open", "struct Fields", "struct Tuple", "struct Unit"]);
}
