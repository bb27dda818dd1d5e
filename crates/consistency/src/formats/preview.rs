//! The first rows of a history, with the choices for mapping its columns and words on the page.

use serde::Serialize;
use stdx::text_file;
use tables::{IGNORE, Mapping, cell, title};

use super::csv::Columns;
use super::detection::Detected;
use super::edn_json::Value;
use super::error::FileError;
use super::fields::{Fields, LAYOUTS, Use};
use super::file::{BYTES_MAX, HistoryFile, Reading};
use crate::history::short;

/// The choices for a column that holds both the arguments and the results.
const SHARED: [&str; 2] = ["value, found", "value, items"];
const ROWS_MAX: usize = 5;
const COLUMNS_MAX: usize = 64;
const WORDS_MAX: usize = 24;
const CELL_MAX: usize = 40;
/// The part of a readable history that is searched for columns and words.
const HEAD_BYTES: usize = 1 << 16;

/// The columns of a table, or the fields of JSON or EDN.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Preview {
    /// True if a mapping may mend the error in the file.
    is_needed: bool,
    /// True if the error is a date that does not show the order of day, month and year.
    needs_date_order: bool,
    columns: Vec<PreviewColumn>,
    /// The fields of a row for each operation, and those of a row for each event.
    fields: [Vec<&'static str>; 2],
    /// The words that are no keywords, in the columns that need keywords.
    words: Vec<PreviewWord>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct PreviewColumn {
    name: String,
    /// The field that the column is read as, `ignore`, or nothing.
    field: &'static str,
    cells: Vec<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct PreviewWord {
    word: String,
    choices: &'static [&'static str],
}

impl Preview {
    /// `None` for a format without names.
    pub(crate) fn of(
        text: &str,
        reading: &Reading<'_>,
        mapping: &Mapping,
        is_readable: bool,
    ) -> Option<Self> {
        let text = &*text_file::plain(text);
        let error = (!is_readable)
            .then(|| HistoryFile::read_mapped(text, reading, mapping, BYTES_MAX).err())
            .flatten();
        let needs_date_order = error.as_ref().is_some_and(FileError::needs_date_order);
        let is_needed =
            error.is_some_and(|it| !mapping.is_empty() || *it.without_advice() != it.message);
        // A mapping may concern any row.
        let is_whole = is_needed || !mapping.is_empty();
        let text = if is_whole { text } else { &text[..text.floor_char_boundary(HEAD_BYTES)] };
        let detected =
            Detected::of(text, reading.format, mapping).ok().filter(Detected::has_names)?;
        let fields = Fields::new(detected.layout(), mapping);
        let mut preview = Preview {
            is_needed,
            needs_date_order,
            columns: Vec::new(),
            fields: [[LAYOUTS[0].fields, &SHARED].concat(), LAYOUTS[1].fields.to_vec()],
            words: Vec::new(),
        };
        if let Some(header) = &detected.header {
            let text = if is_whole { text } else { text.rsplit_once('\n').map_or(text, |it| it.0) };
            let table = Columns::read(text, header, &fields).ok()?.table;
            let shown: Vec<usize> =
                (0..table.names.len()).filter(|it| !table.is_margin(*it)).collect();
            for (index, row) in table.rows.iter().enumerate() {
                shown
                    .iter()
                    .for_each(|it| preview.add(&fields, index, &table.names[*it], row.text(*it)));
            }
        } else {
            let mut index = 0;
            // The rows above an error are enough.
            let _ = detected.source(text).each(&mut |_, map: Value<'_>| {
                if map.field("history").is_none() {
                    map.others(&[])
                        .for_each(|(name, it)| preview.add(&fields, index, name, &it.spelling()));
                    index += 1;
                }
                Ok(())
            });
        }
        (!preview.columns.is_empty()).then_some(preview)
    }

    fn add(&mut self, fields: &Fields<'_>, row: usize, name: &str, text: &str) {
        let index =
            self.columns.iter().position(|it| it.name == name).unwrap_or(self.columns.len());
        if index == self.columns.len() && index < COLUMNS_MAX {
            let field = match fields.use_of(name) {
                Use::Fields(fields) => fields[0],
                Use::Ignored => IGNORE,
                Use::Unknown => "",
            };
            self.columns.push(PreviewColumn { name: name.to_owned(), field, cells: Vec::new() });
        }
        let Some(column) = self.columns.get_mut(index) else { return };
        if row < ROWS_MAX {
            column.cells.resize(row, String::new());
            column.cells.push(short(text, CELL_MAX));
        }
        let Some(choices) = fields.layout.words_of(column.field) else { return };
        let word = title(text);
        let is_known = cell::is_null(text)
            || choices.contains(&&*word)
            || column.field == "present" && cell::boolean(&word).is_some();
        if !is_known && self.words.len() < WORDS_MAX && self.words.iter().all(|it| it.word != word)
        {
            self.words.push(PreviewWord { word, choices });
        }
    }
}
