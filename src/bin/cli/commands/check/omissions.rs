//! Collects what the checks of several inputs left out, by file.

use stdx::conclusion::Conclusion;

/// The number of files that a sentence names before it counts the rest.
const NAMES_MAX: usize = 2;

/// One omission, and the files that have it.
struct Group {
    kind: String,
    text: String,
    files: Vec<String>,
}

/// Omissions in the order of their first file.
#[derive(Default)]
pub struct Omissions(Vec<Group>);

impl Omissions {
    /// False if this file already has this omission.
    pub fn add(&mut self, file: &str, kind: &str, text: &str) -> bool {
        let known = self.0.iter().position(|group| group.kind == kind && group.text == text);
        let index = known.unwrap_or_else(|| {
            self.0.push(Group { kind: kind.to_owned(), text: text.to_owned(), files: Vec::new() });
            self.0.len() - 1
        });
        let files = &mut self.0[index].files;
        let is_new = files.last().is_none_or(|last| last != file);
        files.extend(is_new.then(|| file.to_owned()));
        is_new
    }

    /// Adds the omissions to a conclusion, without the names of files.
    pub fn of_one_input(&self, conclusion: Conclusion) -> Conclusion {
        self.append(conclusion, |group| vec![group.text.clone()])
    }

    /// Adds an omission for each file, for programs.
    pub fn by_file(&self, conclusion: Conclusion) -> Conclusion {
        self.append(conclusion, |Group { text, files, .. }| {
            files.iter().map(|file| format!("{file}: {text}")).collect()
        })
    }

    /// Adds one omission for all files that share it, so that the verdict's line stays short.
    pub fn summarised(&self, conclusion: Conclusion) -> Conclusion {
        self.append(conclusion, |Group { text, files, .. }| {
            vec![match files.len() {
                ..=NAMES_MAX => format!("{}: {text}", files.join(", ")),
                all => format!("{} and {} more: {text}", files[0], all - 1),
            }]
        })
    }

    fn append(&self, conclusion: Conclusion, texts: impl Fn(&Group) -> Vec<String>) -> Conclusion {
        self.0.iter().fold(conclusion, |whole, group| whole.omitting(&group.kind, texts(group)))
    }
}
