//! The Python models for src/protocols/python/examples.rs: compiled in natively, fetched in the page.

use anyhow::{Result, ensure};
use std::collections::BTreeMap;
use xshell::Shell;

use super::declaration::{DESIGNS, UNLISTED};
use super::{Subject, Subjects, notice};
use crate::pkg::Files;

/// The folder of pkg/ from which the page fetches the models.
pub const FETCHED: &str = "subjects";
/// The file that the page fetches with the interpreter: the two tables, and the default model.
pub const INDEX: &str = "index";
/// The file that lists a name and a checksum for each model of each release. Stored links carry the source
/// code of those versions.
const RELEASED: &str = "content/subjects/released.txt";

/// The Python subjects in the order of `released`, the list of released models. A stored scenario that names
/// no model means the first of them.
fn models<'a>(released: &str, subjects: &'a Subjects) -> Vec<&'a Subject> {
    let mut models = Vec::from_iter(subjects.all.iter().filter(|subject| subject.is_python()));
    models.sort_by_cached_key(|model| {
        let is_its = |line: &str| line.split(' ').next() == Some(&model.id);
        released.lines().position(is_its).unwrap_or(usize::MAX)
    });
    models
}

/// The models, each as `NAME.py`, and then the two tables.
fn core_files(shell: &Shell, subjects: &Subjects) -> Result<Vec<(String, String)>> {
    let released = shell.read_file(RELEASED)?;
    let (mut files, mut versions) = (Vec::new(), String::new());
    for model in models(&released, subjects) {
        let (id, path) = (&model.id, model.path("model.py"));
        let source = shell.read_file(&path)?;
        // Links contain the source byte for byte, so it must not have line ends that git would convert.
        ensure!(
            !source.contains(['\r', '\u{feff}']),
            "{path}: expected line feeds as line ends, and no byte order mark"
        );
        let current = format!("{:08x}", crc32fast::hash(source.trim().as_bytes()));
        let earlier = released.lines().filter_map(|line| line.strip_prefix(&format!("{id} ")));
        let listing = if model.declaration.family == UNLISTED { UNLISTED } else { "listed" };
        let fields = [id, listing, &current].into_iter().chain(earlier.filter(|it| *it != current));
        versions += &(Vec::from_iter(fields).join(" ") + "\n");
        files.push((format!("{id}.py"), source));
    }
    files.push(("versions.txt".to_owned(), versions));
    files.push(("counterexamples.txt".to_owned(), subjects.counterexamples(shell, true)?));
    Ok(files)
}

/// The JSON files of pkg/subjects/. Each maps names of the core's files to their texts.
pub fn for_page(shell: &Shell, subjects: &Subjects) -> Result<Files> {
    let mut downloads = BTreeMap::<String, BTreeMap<String, String>>::new();
    for (position, (name, text)) in core_files(shell, subjects)?.into_iter().enumerate() {
        let subject = name.strip_suffix(".py");
        let index = (subject.is_none() || position == 0).then_some(INDEX);
        for download in subject.into_iter().chain(index) {
            let files = downloads.entry(format!("{FETCHED}/{download}.json")).or_default();
            files.insert(name.clone(), text.clone());
        }
    }
    downloads.into_iter().map(|(name, files)| Ok((name, serde_json::to_vec(&files)?))).collect()
}

/// The files of src/generated/.
pub fn for_native(shell: &Shell, subjects: &Subjects) -> Result<Files> {
    let models = models(&shell.read_file(RELEASED)?, subjects);
    let row = |Subject { id, folder, declaration, .. }: &Subject| {
        let listing = match declaration.family.as_str() {
            DESIGNS => "Design",
            UNLISTED => "Unlisted",
            _ => "Gallery",
        };
        let source = format!("include_str!(\"../../{folder}/model.py\")");
        format!(
            "    Example {{ name: \"{id}\", listing: Listing::{listing}, source: {source} }},\n"
        )
    };
    let rows = String::from_iter(models.into_iter().map(row));
    let examples = format!("// {}\n[\n{rows}]\n", notice("the folders of content/subjects/"));
    let tables =
        core_files(shell, subjects)?.into_iter().filter(|(name, _)| name.ends_with(".txt"));
    let file =
        |(name, text): (String, String)| (format!("src/generated/python_{name}"), text.into());
    Ok(tables.chain([("models.rs".to_owned(), examples)]).map(file).collect())
}
