//! Reads the subjects, each of which is declared in the folder of its model (docs/internals/subjects.md).
//! Every list of subjects is derived from these declarations.

mod declaration;
mod examples;
mod gallery;
mod runs;
#[cfg(test)]
mod tests;
mod translations;

use anyhow::{Context, Result, bail, ensure};
use serde::de::DeserializeOwned;
use std::collections::BTreeSet;
use xshell::Shell;

use crate::pkg::Files;
use declaration::{DESIGNS, Declaration, Gallery, PART, UNLISTED};
pub use examples::FETCHED;

/// The protocol that runs Python models.
const PYTHON: &str = "written";
/// The folder of the models that have been superseded. Stored scenarios still name them.
const ARCHIVE: &str = "content/subjects/archive";
const GALLERY: &str = "content/subjects/gallery.json";
/// The generated tables of counterexamples: of the models in Rust, and of those in Python.
pub const COUNTEREXAMPLES: [&str; 2] =
    ["src/generated/counterexamples.txt", "src/generated/python_counterexamples.txt"];
/// The marker line in a table of counterexamples after which the large searches are listed.
const LARGER: &str = "== larger";

/// All subjects, in the gallery's order and each followed by its parts; then the designs
/// and the unlisted ones.
pub struct Subjects {
    all: Vec<Subject>,
    gallery: Gallery,
}

struct Subject {
    id: String,
    /// The protocol that runs the model. A built-in protocol runs itself.
    protocol: String,
    folder: String,
    declaration: Declaration,
    /// The names of its scenarios, in the gallery's order.
    runs: Vec<String>,
}

impl Subject {
    fn is_python(&self) -> bool {
        self.protocol == PYTHON
    }

    /// The id of the subject to which this model belongs: its own id, unless it is a further model of another
    /// subject.
    fn whole(&self) -> &str {
        self.declaration.of.as_ref().unwrap_or(&self.id)
    }

    /// The words after `protocol` in its scenarios.
    fn reference(&self) -> String {
        let Subject { id, protocol, .. } = self;
        if id == protocol { id.clone() } else { format!("{protocol} {id}") }
    }

    /// The folder of its runs, below scenarios/.
    fn run_folder(&self) -> &str {
        if self.is_python() { PYTHON } else { &self.id }
    }

    fn path(&self, file: &str) -> String {
        format!("{}/{file}", self.folder)
    }
}

impl Subjects {
    /// Reads and checks the declarations in the shell's folder.
    pub fn read(shell: &Shell) -> Result<Subjects> {
        let gallery: Gallery = read_json(shell, GALLERY)?;
        let families = gallery.families.iter().map(|family| family.id.as_str());
        let families = Vec::from_iter(families.chain([DESIGNS, UNLISTED, PART]));
        let mut all = discover(shell)?;
        runs::assign(shell, &mut all)?;
        for subject in &all {
            declaration::check(subject, &families, &all)
                .with_context(|| subject.path("subject.json"))?;
        }
        all.sort_by_key(|Subject { declaration, id, .. }| {
            let family = families.iter().position(|family| *family == declaration.family);
            (family, declaration.order.unwrap_or(u32::MAX), id.clone())
        });
        let ids = Vec::from_iter(all.iter().map(|subject| subject.id.clone()));
        all.sort_by_key(|subject| ids.iter().position(|id| id == subject.whole()));
        Ok(Subjects { all, gallery })
    }

    /// The id of the subject to which a model belongs.
    pub fn whole_of<'a>(&'a self, model: &'a str) -> &'a str {
        self.all.iter().find(|subject| subject.id == model).map_or(model, Subject::whole)
    }

    /// The id of each scenario in the gallery's order, and whether the gallery lists it.
    pub fn runs(&self) -> Vec<(String, bool)> {
        runs::ordered(&self.all)
    }

    /// The files of src/generated/, by their paths in the checkout.
    pub fn lists(&self, shell: &Shell) -> Result<Files> {
        let mut files = examples::for_native(shell, self)?;
        files.insert(COUNTEREXAMPLES[0].to_owned(), self.counterexamples(shell, false)?.into());
        let listed = self.runs().into_iter().filter(|(_, is_listed)| *is_listed);
        let ids = String::from_iter(listed.map(|(id, _)| id + "\n"));
        let list = format!("# {}\n{ids}", notice("each subject.json"));
        files.insert("src/generated/listed_scenarios.txt".to_owned(), list.into());
        Ok(files)
    }

    /// The Python models, the gallery's index and the translations, by their names in pkg/.
    pub fn fetched(&self, shell: &Shell) -> Result<Files> {
        let mut files = examples::for_page(shell, self)?;
        files.insert("words/terms.json".to_owned(), gallery::index(self)?.into());
        files.extend(translations::tables(shell, &self.all)?);
        Ok(files)
    }

    /// The subjects' tables as one, with the subject as a first column.
    fn counterexamples(&self, shell: &Shell, of_python: bool) -> Result<String> {
        let mut subjects = Vec::from_iter(self.all.iter().filter(|it| it.is_python() == of_python));
        subjects.sort_by_key(|subject| &subject.id);
        let mut sections = [
            format!("# {}\n", notice("each subject's counterexamples.txt")),
            format!("{LARGER}\n"),
        ];
        for subject in subjects {
            let path = subject.path("counterexamples.txt");
            if !shell.path_exists(&path) {
                continue;
            }
            let mut section = 0;
            for (number, line) in (1..).zip(read_text(shell, &path)?.lines().map(str::trim)) {
                match Vec::from_iter(line.split(" | "))[..] {
                    _ if line.is_empty() || line.starts_with('#') => {}
                    [LARGER] => section = 1,
                    [_, _, _, _, actions] if actions.trim().parse::<u32>().is_ok() => {
                        sections[section] += &format!("{} | {line}\n", subject.reference());
                    }
                    _ => bail!(
                        "{path}:{number}: expected “rule | header | request | property | number of actions”"
                    ),
                }
            }
        }
        Ok(sections.concat())
    }
}

fn discover(shell: &Shell) -> Result<Vec<Subject>> {
    let homes = [
        ("src/protocols", None),
        ("crates/modules", Some("wasm")),
        ("content/subjects", Some(PYTHON)),
        (ARCHIVE, Some(PYTHON)),
    ];
    let mut taken = BTreeSet::from([PYTHON, "wasm", examples::INDEX].map(str::to_owned));
    let mut all = Vec::new();
    for (home, protocol) in homes {
        for id in names_in(shell, home)? {
            let folder = format!("{home}/{id}");
            let path = format!("{folder}/subject.json");
            if !shell.path_exists(&path) && !shell.path_exists(format!("{folder}/model.py")) {
                continue;
            }
            ensure!(
                id.chars()
                    .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_".contains(c)),
                "{folder}: expected a name of lower-case letters, digits and hyphens"
            );
            ensure!(taken.insert(id.clone()), "{folder}: the name “{id}” is taken");
            let protocol = protocol.unwrap_or(&id).to_owned();
            let declaration = read_json(shell, &path)?;
            all.push(Subject { id, protocol, folder, declaration, runs: Vec::new() });
        }
    }
    Ok(all)
}

/// The folder of a built-in protocol's code. Stored scenarios call the interpreter `written`.
pub fn code_folder(protocol: &str) -> String {
    format!("src/protocols/{}", if protocol == PYTHON { "python" } else { protocol })
}

/// The sorted names of a folder's entries, without hidden ones.
fn names_in(shell: &Shell, folder: &str) -> Result<Vec<String>> {
    let paths = shell.read_dir(folder)?;
    let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
    Ok(names.filter(|name| !name.starts_with('.')).map(str::to_owned).collect())
}

/// Reads a file without the byte order mark that some editors add.
fn read_text(shell: &Shell, path: &str) -> Result<String> {
    Ok(shell.read_file(path)?.trim_start_matches('\u{feff}').to_owned())
}

fn read_json<T: DeserializeOwned>(shell: &Shell, path: &str) -> Result<T> {
    serde_json::from_str(&read_text(shell, path)?).with_context(|| path.to_owned())
}

/// The warning at the top of a derived file.
fn notice(sources: &str) -> String {
    format!("Written by `cargo xtask update` from {sources}; do not edit.")
}
