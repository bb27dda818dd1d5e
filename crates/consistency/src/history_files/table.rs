//! Histories as CSV, in the forms in which spreadsheets save it.
//!
//! The header names the fields of our JSON lines or of Jepsen's events, and each row becomes a map of them.
//! Cells have no types, so a cell that looks like a number is one.

use std::borrow::Cow;

use csv_core::{ReadFieldResult, ReaderBuilder};
use stdx::worded;

use super::maps::Sink;
use super::notation::{Notation, Reader, Value};
use super::{FileError, Format};

const DELIMITERS: [u8; 4] = *b",;\t|";
/// Titles and Excel's `sep=` line may stand above the header.
const LINES_ABOVE_MAX: usize = 20;
const HEADER_BYTES_MAX: usize = 1 << 16;
/// A header has at least two of the columns of one format.
const COLUMNS: [(Format, &[&str]); 2] = [
    (Format::Jsonl, &["client", "call", "return", "do"]),
    (Format::Json, &["process", "type", "f"]),
];
const TIMES: [&str; 3] = ["call", "return", "time"];
/// Columns of keywords, whose case means nothing.
const KEYWORDS: [&str; 4] = ["do", "result", "type", "f"];

struct Header {
    /// The offset of its line.
    start: usize,
    delimiter: u8,
    format: Format,
}

/// A line's number, and its cells.
type Row = (u32, Vec<String>);

pub(super) struct Table {
    /// The format whose fields the columns are.
    pub format: Format,
    names: Vec<String>,
    rows: Vec<Row>,
}

/// True if a text starts like a history in CSV.
pub fn is_table(text: &str) -> bool {
    header(text).is_some()
}

fn name_of(cell: &str) -> String {
    cell.trim().trim_matches(['"', ':']).trim().to_ascii_lowercase()
}

fn header(text: &str) -> Option<Header> {
    let mut start = 0;
    for line in text.split_inclusive('\n').take(LINES_ABOVE_MAX) {
        if line.len() > HEADER_BYTES_MAX || line.contains('{') {
            return None;
        }
        for delimiter in DELIMITERS {
            let has =
                |name: &&&str| line.split(char::from(delimiter)).any(|it| name_of(it) == **name);
            if let Some((format, _)) = COLUMNS.iter().find(|it| it.1.iter().filter(has).count() > 1)
            {
                return Some(Header { start, delimiter, format: *format });
            }
        }
        start += line.len();
    }
    None
}

fn line_feeds(bytes: &[u8]) -> u32 {
    bytes.iter().filter(|byte| **byte == b'\n').count() as u32
}

/// The rows from the header on, without the empty ones.
fn rows(text: &str, header: &Header) -> Result<Vec<Row>, FileError> {
    let mut reader = ReaderBuilder::new().delimiter(header.delimiter).build();
    let (above, mut rest) = text.as_bytes().split_at(header.start);
    let (mut line, mut buffer) = (1 + line_feeds(above), vec![0; rest.len() + 1]);
    let (mut rows, mut cells, mut row, mut filled) = (Vec::new(), Vec::new(), rest, 0);
    loop {
        let (result, read, written) = reader.read_field(rest, &mut buffer[filled..]);
        (rest, filled) = (&rest[read..], filled + written);
        let record_end = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::End => return Ok(rows),
            _ => continue,
        };
        let cell = str::from_utf8(&buffer[..std::mem::take(&mut filled)]).unwrap_or_default();
        cells.push(cell.trim().to_owned());
        if record_end {
            let source = &row[..row.len() - rest.len()];
            let next = line + line_feeds(source);
            let first = next - line_feeds(source.trim_ascii_start());
            // The parser takes all later rows into a cell whose quote is not closed.
            if cell.contains('\n') && !source.trim_ascii_end().ends_with(b"\"") {
                return Err(FileError::expected(first, "the end of a text in quotes", "the end"));
            }
            if cells.iter().any(|cell| !cell.is_empty()) {
                rows.push((first, std::mem::take(&mut cells)));
            }
            cells.clear();
            (line, row) = (next, rest);
        }
    }
}

impl Table {
    /// `None` if the text has no header of a history.
    pub fn read(text: &str) -> Result<Option<Self>, FileError> {
        let Some(header) = header(text) else { return Ok(None) };
        let mut rows = rows(text, &header)?;
        let Some((_, titles)) = rows.first().cloned() else { return Ok(None) };
        // Concatenated files repeat their header.
        rows.retain(|(_, cells)| *cells != titles);
        let names: Vec<String> = titles.iter().map(|title| name_of(title)).collect();
        // Some programs drop empty cells at the end of every row. One short last row was cut off.
        if let [others @ .., (line, last)] = &rows[..]
            && last.len() < names.len()
            && others.iter().all(|(_, cells)| cells.len() >= names.len())
            && others.iter().any(|(_, cells)| cells[names.len() - 1].is_empty())
        {
            return Err(FileError::expected(*line, "as many cells as the header has", "the end"));
        }
        for (line, cells) in &mut rows {
            if let Some(extra) = cells.iter().skip(names.len()).find(|cell| !cell.is_empty()) {
                return Err(FileError::instead(*line, "no more cells than the header has", extra));
            }
            cells.resize(names.len(), String::new());
            for (name, cell) in names.iter().zip(cells) {
                if KEYWORDS.contains(&&**name) {
                    *cell = name_of(cell);
                }
            }
        }
        let mut table = Table { format: header.format, names, rows };
        table.normalise_times(header.delimiter)?;
        Ok(Some(table))
    }

    /// Turns decimal commas into points. Refuses times whose order their formatting may have changed.
    fn normalise_times(&mut self, delimiter: u8) -> Result<(), FileError> {
        let mut times: Vec<(u32, &mut String)> = Vec::new();
        for (line, cells) in &mut self.rows {
            let cells = self.names.iter().zip(cells).filter(|it| TIMES.contains(&&**it.0));
            times.extend(cells.map(|(_, cell)| (*line, cell)));
        }
        for mark in [',', '.'] {
            let is_grouped = |time: &str| {
                let mut groups = time.split(mark).map(str::len);
                !time.starts_with('0') && groups.next() <= Some(3) && groups.all(|size| size == 3)
            };
            let mut marked = times.iter().filter(|(_, time)| time.contains(mark));
            // If all times have the mark, both readings give the same order.
            let is_ambiguous = (mark == ',' || delimiter == b';')
                && marked.clone().all(|(_, time)| is_grouped(time))
                && times.iter().any(|(_, time)| !time.is_empty() && !time.contains(mark));
            if let Some((line, time)) = marked.next().filter(|_| is_ambiguous) {
                return Err(FileError::instead(
                    *line,
                    "a time without a thousands separator",
                    time,
                ));
            }
        }
        for (line, time) in times {
            if time.contains("E+") {
                let message = worded!(
                    "a spreadsheet has rounded the time “{0}”; format its column as text",
                    time
                );
                return Err(FileError { line, message });
            }
            *time = time.replace(',', ".");
        }
        Ok(())
    }

    /// Passes on each row as a map.
    pub fn each<'a>(&'a self, sink: Sink<'_, 'a>) -> Result<(), FileError> {
        let clients = self.names.iter().position(|name| name == "client");
        let is_named = |at: usize| self.rows.iter().any(|row| whole(&row.1[at]).is_none());
        let has_names = clients.is_some_and(is_named);
        for (line, cells) in &self.rows {
            let named = || self.names.iter().zip(cells).map(|(name, cell)| (&**name, &**cell));
            let cell = |name: &str| named().find(|it| it.0 == name).map_or("", |it| it.1);
            let is_answered =
                value(cell("return")) != Value::Nil && matches!(cell("result"), "" | "ok");
            let mut entries = Vec::new();
            for (name, text) in named().filter(|(name, _)| !name.is_empty()) {
                let value = match name {
                    "client" if has_names && !text.is_empty() => Value::Text(Cow::Borrowed(text)),
                    "value" if self.format == Format::Json => nested(text),
                    "items" | "steps" => nested(text),
                    _ => value(text),
                };
                // An empty cell is nil where the operation has that field, and otherwise absent.
                let is_needed = match (name, cell("do")) {
                    ("value", "write" | "cas") | ("expected", "cas") => true,
                    ("found", "read" | "dequeue") | ("items", "read-all") => is_answered,
                    _ => false,
                };
                if is_needed || value != Value::Nil {
                    entries.push((Value::Name(name), value));
                }
            }
            sink(*line, Value::Map(entries))?;
        }
        Ok(())
    }
}

/// A whole number. Data frames write `1.0` in a column that has empty cells.
fn whole(cell: &str) -> Option<i64> {
    let digits = cell.strip_suffix(".0").unwrap_or(cell);
    digits.parse().ok().filter(|number: &i64| number.to_string() == digits)
}

fn value(cell: &str) -> Value<'_> {
    let is = |word: &str| cell.eq_ignore_ascii_case(word);
    match whole(cell) {
        Some(number) => Value::Integer(number),
        None if ["", "nil", "null"].into_iter().any(is) => Value::Nil,
        None if is("true") || is("false") => Value::Truth(is("true")),
        None if Value::Other(cell).moment().is_some() && cell.as_bytes()[0].is_ascii_digit() => {
            Value::Other(cell)
        }
        None => Value::Text(Cow::Borrowed(cell)),
    }
}

/// A cell that may hold a list or a map, in JSON or EDN.
fn nested(cell: &str) -> Value<'_> {
    let read = |notation| {
        let mut reader = Reader::new(cell, 1, notation);
        reader.read().ok().filter(|_| reader.rest().is_empty())
    };
    let notations = cell.starts_with(['[', '{', '#']).then_some([Notation::Json, Notation::Edn]);
    notations.into_iter().flatten().find_map(read).unwrap_or_else(|| value(cell))
}
