//! Finds the claims in the cells of a Jupyter notebook, and places them in the notebook's file.

use serde::Deserialize;
use serde_json::value::RawValue;

use super::{Claim, Found, Lines, Survey, Unchecked, survey_text};

/// The first lines of code cells whose other lines are shown as a document.
const DOCUMENT_MAGICS: [&str; 2] = ["%%html", "%%markdown"];

#[derive(Deserialize)]
struct Notebook<'a> {
    #[serde(borrow)]
    cells: Vec<Cell<'a>>,
}

#[derive(Deserialize)]
struct Cell<'a> {
    cell_type: String,
    /// A string, or a list of strings.
    #[serde(borrow)]
    source: &'a RawValue,
}

/// A cell's text, and the offset in the file of each of its characters.
#[derive(Default)]
struct Source {
    text: String,
    offsets: Vec<usize>,
}

pub(super) fn is_notebook(name: &str, document: &str) -> bool {
    name.to_ascii_lowercase().trim_end_matches(".gz").ends_with(".ipynb")
        || serde_json::from_str::<Notebook<'_>>(document).is_ok()
}

pub(super) fn survey(document: &str) -> Survey {
    let (lines, mut survey) = (Lines::of(document), Survey::default());
    let mistake = |why: &dyn ToString| {
        let why = why.to_string();
        let why = why.split(" at line ").next().unwrap_or_default();
        Claim::Mistake(format!("expected a Jupyter notebook: {why}").into())
    };
    let cells = match serde_json::from_str::<Notebook<'_>>(document) {
        Ok(notebook) => notebook.cells,
        Err(error) => {
            let (line, column) = (error.line(), error.column().max(1));
            survey.found.push(Found { line, column, claim: mistake(&error), markup: None });
            return survey;
        }
    };
    for cell in cells {
        let start = offset_in(document, cell.source);
        match Source::of(document, cell.source) {
            Err(error) => survey.found.push(lines.found_at(start, mistake(&error))),
            Ok(source) if cell.cell_type != "code" || source.is_document() => {
                source.add_claims(&lines, &mut survey)
            }
            Ok(source) if source.text.trim().is_empty() => {}
            Ok(_) => survey.unchecked.push((lines.at(start), Unchecked::CodeCell)),
        }
    }
    survey
}

fn offset_in(document: &str, part: &RawValue) -> usize {
    part.get().as_ptr().addr() - document.as_ptr().addr()
}

impl Source {
    fn of(document: &str, value: &RawValue) -> serde_json::Result<Self> {
        let mut source = Source::default();
        for string in serde_json::from_str(value.get()).unwrap_or_else(|_| vec![value]) {
            let (text, written) = (serde_json::from_str::<String>(string.get())?, string.get());
            let mut at = 1;
            for c in text.chars() {
                source.offsets.push(offset_in(document, string) + at);
                at += match written.as_bytes()[at..] {
                    [b'\\', b'u', ..] => "\\u0000".len() * c.len_utf16(),
                    [b'\\', ..] => 2,
                    _ => c.len_utf8(),
                };
            }
            source.text += &text;
        }
        Ok(source)
    }

    fn is_document(&self) -> bool {
        let first = self.text.split_whitespace().next().unwrap_or_default();
        DOCUMENT_MAGICS.iter().any(|magic| magic.eq_ignore_ascii_case(first))
    }

    fn add_claims(&self, file: &Lines<'_>, survey: &mut Survey) {
        let own = Lines::of(&self.text);
        let offset = |line: usize, column: usize| {
            let index = self.text[..own.start(line)].chars().count() + column - 1;
            self.offsets.get(index).or(self.offsets.last()).copied().unwrap_or_default()
        };
        let Survey { found, unchecked } = survey_text("cell.md", &self.text);
        for Found { line, column, claim, .. } in found {
            survey.found.push(match claim {
                Claim::Text { text, is_block: true } => {
                    let first =
                        file.found_at(offset(line + 1, column), Claim::Address(String::new()));
                    // Jupyter writes each line of a cell on a line of the file, but other programs may not.
                    let last = file.at(offset(line + text.lines().count(), 1));
                    let is_block = last + 1 == first.line + text.lines().count();
                    let line = first.line - usize::from(is_block);
                    Found { line, claim: Claim::Text { text, is_block }, ..first }
                }
                claim => file.found_at(offset(line, column), claim),
            });
        }
        survey
            .unchecked
            .extend(unchecked.into_iter().map(|(line, why)| (file.at(offset(line, 1)), why)));
    }
}
