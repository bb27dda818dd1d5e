//! The Python models of `content/subjects/`, by name.
//!
//! A native build contains them. The page's core gets them as files: the two tables and the default model
//! with the interpreter, and any other model when a scenario names it. `xtask/src/subjects/` writes both.

#[cfg(test)]
mod tests;

/// A Python model that a scenario can name.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    /// Its name in scenarios.
    pub name: &'static str,
    /// Where the example is listed for users.
    pub listing: Listing,
    /// Its source code.
    pub source: &'static str,
}

/// Where an example is listed for users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    /// Listed in the gallery, as a subject or a part of one.
    Gallery,
    /// Listed as a design for users to start from. It declares its cluster and search budget, and fails if
    /// any of its rules is switched off.
    Design,
    /// Not listed: the models of `content/subjects/archive/`, and that of the course's first chapter.
    Unlisted,
}

/// All examples. The first is the default.
#[cfg(not(target_arch = "wasm32"))]
pub const EXAMPLES: &[Example] = &include!("../../generated/python_models.rs");

/// The example used by a scenario that names none.
pub(super) const DEFAULT: &str = "lock-server";

#[cfg(not(target_arch = "wasm32"))]
fn file(name: &str) -> Option<&'static str> {
    match name {
        "versions.txt" => Some(include_str!("../../generated/python_versions.txt")),
        "counterexamples.txt" => Some(include_str!("../../generated/python_counterexamples.txt")),
        _ => {
            let name = name.strip_suffix(".py")?;
            EXAMPLES.iter().find(|example| example.name == name).map(|example| example.source)
        }
    }
}

#[cfg(target_arch = "wasm32")]
use crate::lazy_modules::subjects::file;

/// Each example's name, with `listed` or `unlisted` and the checksums of the versions that stored links
/// carry.
fn versions() -> impl Iterator<Item = (&'static str, &'static str)> {
    file("versions.txt").unwrap_or_default().lines().filter_map(|line| line.split_once(' '))
}

fn checksum(source: &str) -> String {
    format!("{:08x}", crc32fast::hash(source.trim().as_bytes()))
}

/// The names of the examples that are shown in lists and suggested in hints.
pub fn listed() -> impl Iterator<Item = &'static str> {
    versions().filter(|(_, rest)| rest.starts_with("listed")).map(|(name, _)| name)
}

/// True if a scenario can name this example.
pub(super) fn exists(name: &str) -> bool {
    versions().any(|(known, _)| known == name)
}

/// An example's source code; `None` if there is no such example, or the page has yet to fetch it.
pub(crate) fn source(name: &str) -> Option<&'static str> {
    exists(name).then(|| file(&format!("{name}.py")))?
}

/// The example that has this source code, or had it in a release.
pub fn name_of(source: &str) -> Option<&'static str> {
    let checksum = checksum(source);
    versions().find(|(_, rest)| rest.split(' ').any(|it| it == checksum)).map(|(name, _)| name)
}

/// The examples' table of known counterexamples; empty in a page without the interpreter.
pub(crate) fn counterexamples() -> &'static str {
    file("counterexamples.txt").unwrap_or_default()
}
