//! Splits a text into rows and cells, and undoes quotes and escapes.

use std::borrow::Cow;

use csv_core::{ReadFieldResult, ReaderBuilder};

/// One cell of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cell<'a> {
    /// The text, without its quotes or the spaces around it.
    pub text: Cow<'a, str>,
    /// True if the text stood in quotes, by which R tells the word `"NA"` from a missing value.
    pub is_quoted: bool,
}

/// A row that is not empty.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Row<'a> {
    /// The line on which the row begins, from 1.
    pub line: u32,
    /// The cells, which may be more or fewer than the header has.
    pub cells: Vec<Cell<'a>>,
}

impl Row<'_> {
    /// The text in a column; empty if the row is shorter.
    pub fn text(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| &cell.text)
    }

    /// The texts of the cells that are not empty.
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(|cell| &*cell.text).filter(|text| !text.is_empty())
    }
}

/// A quote that takes the following rows into its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct UnclosedQuote {
    /// The line of the opening quote, from 1.
    pub line: u32,
}

/// How a quoted cell escapes a quotation mark: by doubling it, or with a backslash.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Quoting {
    Doubled,
    /// As in MySQL's `INTO OUTFILE` and R's `write.table`.
    Escaped,
}

pub(crate) fn read(text: &str, delimiter: u8) -> Result<Vec<Row<'_>>, UnclosedQuote> {
    let Some(mut rows) = split(text, delimiter, Quoting::Doubled)? else {
        return Ok(split(text, delimiter, Quoting::Escaped)?.unwrap_or_default());
    };
    if text.contains('\\') && (delimiter == b'\t' || text.contains("\\N")) {
        unescape(&mut rows);
    }
    Ok(rows)
}

fn line_feeds(text: &str) -> u32 {
    text.bytes().filter(|byte| *byte == b'\n').count() as u32
}

/// Returns `None` if doubled quotes were assumed, but the text escapes quotes with backslashes.
fn split(
    text: &str,
    delimiter: u8,
    quoting: Quoting,
) -> Result<Option<Vec<Row<'_>>>, UnclosedQuote> {
    let escape = (quoting == Quoting::Escaped).then_some(b'\\');
    let mut reader = ReaderBuilder::new().delimiter(delimiter).escape(escape).build();
    let (mut rows, mut row, mut buffer) = (Vec::new(), Row::default(), vec![0; text.len() + 1]);
    let (mut start, mut end, mut filled, mut line) = (0, 0, 0, 1);
    loop {
        let (result, read, written) =
            reader.read_field(&text.as_bytes()[end..], &mut buffer[filled..]);
        (end, filled) = (end + read, filled + written);
        let record_end = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::End => return Ok(Some(rows)),
            _ => continue,
        };
        let content = str::from_utf8(&buffer[..std::mem::take(&mut filled)]).unwrap_or_default();
        let spaced = &text[std::mem::replace(&mut start, end)..end];
        let source = spaced.trim_start_matches(['\r', '\n']);
        line += line_feeds(&spaced[..spaced.len() - source.len()]);
        let bare = source.strip_suffix(char::from(delimiter)).unwrap_or(source);
        let inner = bare.trim_end().strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let cell = match inner {
            Some(inner) if inner == content => Cell { text: inner.into(), is_quoted: true },
            Some(inner) if quoting == Quoting::Escaped || inner == content.replace('"', "\"\"") => {
                Cell { text: content.to_owned().into(), is_quoted: true }
            }
            _ if quoting == Quoting::Doubled && bare.starts_with('"') && bare.contains("\\\"") => {
                return Ok(None);
            }
            _ if content.contains('\n') => return Err(UnclosedQuote { line }),
            _ if bare.starts_with('"') => {
                Cell { text: content.trim().to_owned().into(), is_quoted: false }
            }
            _ => Cell { text: bare.trim().into(), is_quoted: false },
        };
        if row.cells.is_empty() {
            row.line = line;
        }
        row.cells.push(cell);
        line += line_feeds(source);
        if record_end {
            let next = Row { line, cells: Vec::with_capacity(row.cells.len()) };
            let row = std::mem::replace(&mut row, next);
            if row.filled().next().is_some() {
                rows.push(row);
            }
        }
    }
}

/// Undoes the backslashes of PostgreSQL's and MySQL's text formats, unless one of them is no escape.
fn unescape(rows: &mut [Row<'_>]) {
    let cells = rows.iter_mut().flat_map(|row| &mut row.cells);
    let escaped = cells.filter(|cell| cell.text.contains('\\') && cell.text != "\\N");
    let changes: Option<Vec<_>> = escaped.map(|it| Some((unescaped(&it.text)?, it))).collect();
    for (text, cell) in changes.unwrap_or_default() {
        cell.text = text.into();
    }
}

fn unescaped(text: &str) -> Option<String> {
    let (mut plain, mut rest) = (String::new(), text.chars());
    while let Some(next) = rest.next() {
        plain.push(match next {
            '\\' => match rest.next()? {
                '\\' => '\\',
                't' => '\t',
                'n' => '\n',
                'r' => '\r',
                _ => return None,
            },
            other => other,
        });
    }
    Some(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_dialect_gives_the_same_cells() {
        for (text, delimiter) in [
            (r#"a,"q""\x",\N"#, b','),
            (r#""a","q\"\\x",\N"#, b','),
            ("a\tq\"\\\\x\t\\N\r\n", b'\t'),
            ("a\tq\"\\x\t\\N\n\n", b'\t'),
            (r#" a | q"\x | \N "#, b'|'),
        ] {
            let rows = read(text, delimiter).unwrap();
            assert_eq!(Vec::from_iter(rows[0].filled()), ["a", r#"q"\x"#, r"\N"], "{text}");
        }
    }

    #[test]
    fn a_row_knows_its_line() {
        let rows = read("\na,\"b\nc\"\r\n,\r\n\r\nd,\n", b',').unwrap();
        assert_eq!(Vec::from_iter(rows.iter().map(|row| row.line)), [2, 6]);
        assert_eq!(read("a\nb,\"c\nd\n", b',').unwrap_err().line, 2);
    }
}
