//! Collects what the checks of several inputs left out, by file.

use stdx::conclusion::Conclusion;

/// The maximum number of files that a message lists by name. The rest are only counted.
const NAMES_MAX: usize = 2;

/// One omission (something that was not checked), and the files to which it applies.
struct Group {
    kind: String,
    text: String,
    files: Vec<String>,
}

/// The omissions of all inputs, ordered by the first file to which each applies.
#[derive(Default)]
pub struct Omissions(Vec<Group>);

impl Omissions {
    /// Records an omission for a file. Returns false if it was already recorded for that file.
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

    /// Adds the omissions to a conclusion separately for each file, for machine-readable output.
    pub fn by_file(&self, conclusion: Conclusion) -> Conclusion {
        self.append(conclusion, |Group { text, files, .. }| {
            files.iter().map(|file| format!("{file}: {text}")).collect()
        })
    }

    /// Adds each omission to a conclusion once for all files that share it, so that the verdict line stays
    /// short.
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
