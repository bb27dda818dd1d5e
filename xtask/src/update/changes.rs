//! Finds the files of the checkout that a stage has changed.

use anyhow::Result;
use std::collections::{BTreeMap, BTreeSet};

use crate::pkg::Files;
use crate::project::Project;

/// The maximum number of changed files that are named for one folder. Beyond it, only their count is
/// reported.
const NAMES_MAX: usize = 4;

/// The contents of all files that git does not ignore.
pub struct Snapshot(Files);

impl Snapshot {
    pub fn take(project: &Project) -> Result<Snapshot> {
        // A file that an editor has just removed is simply absent.
        let read = |name: String| Some((name.clone(), project.shell.read_binary_file(name).ok()?));
        Ok(Snapshot(project.files(&[])?.into_iter().filter_map(read).collect()))
    }

    /// Reads the files again, and returns the paths of the added, changed and removed ones.
    pub fn refresh(&mut self, project: &Project) -> Result<Vec<String>> {
        let Snapshot(old) = std::mem::replace(self, Snapshot::take(project)?);
        let paths = BTreeSet::from_iter(old.keys().chain(self.0.keys()));
        Ok(paths.into_iter().filter(|path| old.get(*path) != self.0.get(*path)).cloned().collect())
    }
}

/// A line for each folder of these paths.
pub fn summary(paths: &[String]) -> Vec<String> {
    let mut folders = BTreeMap::<&str, Vec<&str>>::new();
    for path in paths {
        let (folder, name) = path.rsplit_once('/').unwrap_or((".", path));
        folders.entry(folder).or_default().push(name);
    }
    let line = |(folder, names): (&str, Vec<&str>)| match names.len() {
        ..=NAMES_MAX => format!("{folder}/: {}", names.join(", ")),
        count => format!("{folder}/: {count} files"),
    };
    folders.into_iter().map(line).collect()
}

/// The names, sizes and modification times of the files that match these pathspecs.
pub fn stamp(project: &Project, pathspecs: &[&str]) -> Result<String> {
    let line = |name: String| {
        let metadata = project.root.join(&name).metadata()?;
        Ok(format!("{name} {} {:?}\n", metadata.len(), metadata.modified()?))
    };
    project.files(pathspecs)?.into_iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn few_files_are_named_and_many_are_counted() {
        let paths = ["a/x", "a/y", "b/1", "b/2", "b/3", "b/4", "b/5", "top"].map(str::to_owned);
        assert_eq!(super::summary(&paths), ["./: top", "a/: x, y", "b/: 5 files"]);
    }
}
