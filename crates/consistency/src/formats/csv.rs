//! Parses histories in CSV, including the dialects that spreadsheets write.
//!
//! The header names the fields of our JSON lines or of Jepsen's events, and each row becomes a map. A
//! cell that looks like a number is read as one.

use std::borrow::Cow;

use csv_core::{ReadFieldResult, ReaderBuilder};
use stdx::worded;

use super::edn_json::{Notation, Reader, Sink, Value};
use super::error::FileError;
use super::recorded::Format;

const DELIMITERS: [u8; 4] = *b",;\t|";
/// How many lines are searched for the header, since titles or Excel's `sep=` line may precede it.
const LINES_ABOVE_MAX: usize = 20;
const HEADER_BYTES_MAX: usize = 1 << 16;
/// The characteristic columns of each format. A line with at least two of one format's columns is the
/// header.
const COLUMNS: [(Format, &[&str]); 2] = [
    (Format::Jsonl, &["client", "call", "return", "do"]),
    (Format::Json, &["process", "type", "f"]),
];
const TIMES: [&str; 3] = ["call", "return", "time"];
/// The columns whose cells are compared for equality, and so must not have been rounded by a spreadsheet.
const DATA: [&str; 5] = ["client", "key", "value", "expected", "found"];
/// The columns whose cells are case-insensitive keywords.
const KEYWORDS: [&str; 4] = ["do", "result", "type", "f"];

struct Header {
    /// The byte offset of the header line in the text.
    start: usize,
    delimiter: u8,
    format: Format,
}

/// A line's number, and its cells.
type Row = (u32, Vec<String>);

pub(super) struct Table {
    /// The format whose field names the columns use: our JSON lines, or Jepsen's events.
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

/// True if the text is EDN. This is tested because an EDN comment that lists field names can look like
/// a CSV header.
fn is_edn(text: &str) -> bool {
    let mut lines = text.lines().map(|line| line.trim_start_matches(['[', '(', ' ', '\t']));
    let first = lines.find(|line| !line.is_empty() && !line.starts_with(';'));
    first.is_some_and(|line| line.starts_with('{') || line.starts_with("#jepsen"))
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
                return (!is_edn(text)).then_some(Header { start, delimiter, format: *format });
            }
        }
        start += line.len();
    }
    None
}

fn line_feeds(bytes: &[u8]) -> u32 {
    bytes.iter().filter(|byte| **byte == b'\n').count() as u32
}

/// Parses the non-empty CSV rows from the byte offset `start` on.
fn rows(text: &str, start: usize, delimiter: u8) -> Result<Vec<Row>, FileError> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
    let (above, mut rest) = text.as_bytes().split_at(start);
    let (mut line, mut buffer) = (1 + line_feeds(above), vec![0; rest.len() + 1]);
    let (mut rows, mut cells, mut row, mut filled) = (Vec::new(), Vec::new(), rest, 0);
    let mut field = rest;
    loop {
        let (result, read, written) = reader.read_field(rest, &mut buffer[filled..]);
        (rest, filled) = (&rest[read..], filled + written);
        let record_end = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::End => return Ok(rows),
            _ => continue,
        };
        let cell = str::from_utf8(&buffer[..std::mem::take(&mut filled)]).unwrap_or_default();
        let source = std::mem::replace(&mut field, rest).trim_ascii_start();
        let is_quoted = source.starts_with(b"\"")
            && source.starts_with(format!("\"{}\"", cell.replace('"', "\"\"")).as_bytes());
        // After an unclosed quote, the CSV parser silently takes the following rows into the cell, so
        // report that.
        if cell.contains('\n') && !is_quoted {
            let line = line + line_feeds(&row[..row.len() - source.len()]);
            return Err(FileError::expected(line, "the end of a text in quotes", "the end"));
        }
        cells.push(if is_quoted { cell } else { cell.trim() }.to_owned());
        if record_end {
            let source = &row[..row.len() - rest.len()];
            let next = line + line_feeds(source);
            let first = next - line_feeds(source.trim_ascii_start());
            if cells.iter().any(|cell| !cell.is_empty()) {
                rows.push((first, std::mem::take(&mut cells)));
            }
            cells.clear();
            (line, row) = (next, rest);
        }
    }
}

/// Refuses an operation among the lines above the header, where sorting a table may put it.
fn check_titles(text: &str, header: &Header, names: &[String]) -> Result<(), FileError> {
    let is_of_operation = |(name, cell): &(&String, &String)| match name.as_str() {
        "call" => cell.starts_with(|first: char| first.is_ascii_digit()),
        "type" => ["invoke", "ok", "fail", "info"].contains(&&*name_of(cell)),
        _ => false,
    };
    for (line, cells) in rows(&text[..header.start], 0, header.delimiter)? {
        if cells.iter().filter(|cell| !cell.is_empty()).count() > 2
            && let Some((_, cell)) = names.iter().zip(&cells).find(is_of_operation)
        {
            return Err(FileError::instead(line, "the header above all operations", cell));
        }
    }
    Ok(())
}

/// True for scientific notation that may have lost digits. R writes 100000 as `1e+05`, which is exact.
fn is_rounded(cell: &str) -> bool {
    const EXACT_EXPONENT_MAX: usize = 10;
    let Some((number, exponent)) = cell.split_once("E+").or_else(|| cell.split_once("e+")) else {
        return false;
    };
    let (first, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let (Ok(_), Ok(exponent)) = (first.parse::<i8>(), exponent.parse::<usize>()) else {
        return false;
    };
    let exact = if fraction.is_empty() { EXACT_EXPONENT_MAX } else { fraction.len() };
    cell.contains('E') || exponent > exact
}

impl Table {
    /// Parses a CSV text; `None` if it has no header with the columns of a history.
    pub fn read(text: &str) -> Result<Option<Self>, FileError> {
        let Some(header) = header(text) else { return Ok(None) };
        let mut rows = rows(text, header.start, header.delimiter)?;
        let Some((_, titles)) = rows.first().cloned() else { return Ok(None) };
        // Concatenated files repeat their header.
        rows.retain(|(_, cells)| *cells != titles);
        let names: Vec<String> = titles.iter().map(|title| name_of(title)).collect();
        check_titles(text, &header, &names)?;
        // Short rows are allowed, since some programs omit trailing empty cells. But if only the last
        // row is short, the file was probably truncated.
        if let [others @ .., (line, last)] = &rows[..]
            && last.len() < names.len()
            && others.iter().all(|(_, cells)| cells.len() >= names.len())
            && (!text.ends_with('\n')
                || others.iter().any(|(_, cells)| cells[names.len() - 1].is_empty()))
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
                } else if TIMES.iter().chain(&DATA).any(|it| it == name) && is_rounded(cell) {
                    let message = worded!(
                        "a spreadsheet has rounded the number “{0}”; format its column as text",
                        cell
                    );
                    return Err(FileError { line: *line, message });
                }
            }
        }
        let mut table = Table { format: header.format, names, rows };
        table.normalise_times(header.delimiter)?;
        Ok(Some(table))
    }

    /// Turns decimal commas in timestamps into points. Rejects timestamps in which the mark could be a
    /// thousands separator.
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
            // The mark could be a decimal or a thousands separator. That affects the order only if some
            // timestamps lack it.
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
        for (_, time) in times {
            *time = time.replace(',', ".");
        }
        Ok(())
    }

    /// Calls `sink` with each row, as a map from column names to values.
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
                // An empty cell means nil if the operation needs that field; otherwise the field is omitted.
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

/// Parses an integer. Also accepts `1.0`, which data frames write in a column that has empty cells.
fn whole(cell: &str) -> Option<i64> {
    let digits = cell.strip_suffix(".0").unwrap_or(cell);
    digits.parse().ok().filter(|number: &i64| number.to_string() == digits)
}

fn value(cell: &str) -> Value<'_> {
    let is = |word: &str| cell.eq_ignore_ascii_case(word);
    match whole(cell) {
        Some(number) => Value::Integer(number),
        None if ["", "nil", "null"].into_iter().any(is) || cell == "None" => Value::Nil,
        None if cell.len() > 1 && cell.starts_with(':') => Value::Name(&cell[1..]),
        None if is("true") || is("false") => Value::Boolean(is("true")),
        None if Value::Other(cell).timestamp().is_some() && cell.as_bytes()[0].is_ascii_digit() => {
            Value::Other(cell)
        }
        None => Value::Text(Cow::Borrowed(cell)),
    }
}

/// Parses a cell that may hold a list or a map, in JSON or EDN.
fn nested(cell: &str) -> Value<'_> {
    let read = |notation| {
        let mut reader = Reader::new(cell, 1, notation);
        reader.read().ok().filter(|_| reader.rest().is_empty())
    };
    let notations = cell.starts_with(['[', '{', '#']).then_some([Notation::Json, Notation::Edn]);
    notations.into_iter().flatten().find_map(read).map_or_else(|| value(cell), untyped)
}

/// Reinterprets the scalars inside a list or map by the rules for CSV cells, so that `"1"` in a list
/// equals the cell `1`.
fn untyped(item: Value<'_>) -> Value<'_> {
    match item {
        Value::Name(text) | Value::Other(text) | Value::Text(Cow::Borrowed(text)) => value(text),
        Value::List(items) => Value::List(items.into_iter().map(untyped).collect()),
        Value::Map(entries) => {
            Value::Map(entries.into_iter().map(|(key, item)| (key, untyped(item))).collect())
        }
        other => other,
    }
}
