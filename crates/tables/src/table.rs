//! A table: its delimiter, its header, and the lines around its rows.

use crate::rows::{self, Cell, Row, UnclosedQuote};

/// The characters that may separate cells.
pub const DELIMITERS: [u8; 4] = *b",;\t|";
/// How many lines are searched for the header, since titles may precede it.
pub const LINES_ABOVE_MAX: usize = 20;

/// The rows of a text. Each line that has content is in one of the fields, or repeats the header.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Table<'a> {
    /// The character between cells.
    pub delimiter: u8,
    /// The names of the columns, each as [`title`] spells it, or `#3` for a third column without one.
    pub names: Vec<String>,
    /// The line of the header; 0 if there is none.
    pub header_line: u32,
    /// The rows of data.
    pub rows: Vec<Row<'a>>,
    /// The titles above the header, and a count of rows below the table.
    pub captions: Vec<Row<'a>>,
}

/// True if the name of a file ends like that of a table.
pub fn is_table_name(name: &str) -> bool {
    let ending = name.trim_end_matches(".gz").rsplit_once('.').unwrap_or_default().1;
    ending.eq_ignore_ascii_case("csv") || ending.eq_ignore_ascii_case("tsv")
}

/// A column's name or a keyword, without the differences that no user means.
pub fn title(cell: &str) -> String {
    cell.trim().trim_matches(['"', ':']).trim().to_ascii_lowercase()
}

impl<'a> Table<'a> {
    /// Splits a text into rows. The table has no header yet.
    ///
    /// # Errors
    /// A quote is not closed.
    pub fn read(text: &'a str, delimiter: u8) -> Result<Self, UnclosedQuote> {
        let mut rows = rows::read(text, delimiter)?;
        let is_rule =
            |cell: &str| cell.contains("--") && cell.bytes().all(|it| b"-+=:".contains(&it));
        // Database shells draw rules, and Excel names its delimiter.
        rows.retain(|row| {
            !(row.filled().all(is_rule) || row.line == 1 && text.starts_with("sep="))
        });
        Ok(Table { delimiter, rows, ..Table::default() })
    }

    /// The delimiter that gives most of the first lines one number of cells, and that number; `None` if
    /// no two lines have several cells.
    pub fn shape(text: &str) -> Option<(u8, usize)> {
        let mut best = (1, 0, 0);
        for delimiter in DELIMITERS {
            let width = |line: &str| {
                let unquoted = line.split('"').step_by(2).flat_map(str::bytes);
                1 + unquoted.filter(|byte| *byte == delimiter).count()
            };
            let widths: Vec<usize> = text.lines().take(2 * LINES_ABOVE_MAX).map(width).collect();
            for width in widths.iter().filter(|width| **width > 1) {
                let lines = widths.iter().filter(|other| *other == width).count();
                best = best.max((lines, *width, delimiter));
            }
        }
        (best.0 > 1).then_some((best.2, best.1))
    }

    /// Takes the row at this index for the header, and the rows above it for captions.
    pub fn with_header(mut self, index: usize) -> Self {
        self.captions = self.rows.drain(..index).collect();
        let mut header = self.rows.remove(0);
        // Concatenated files repeat their header.
        self.rows.retain(|row| !row.filled().eq(header.filled()));
        if self.rows.last().is_some_and(is_count) {
            self.captions.extend(self.rows.pop());
        }
        // R's `write.table` numbers the rows, and leaves that column out of the header.
        let is_numbered = |row: &Row<'_>| {
            row.cells.len() == header.cells.len() + 1
                && row.cells[0].is_quoted
                && row.text(0).parse::<u32>().is_ok()
        };
        let is_full = |row: &Row<'_>| !row.text(header.cells.len()).is_empty();
        if self.rows.iter().all(is_numbered) && self.rows.iter().any(is_full) {
            header.cells.insert(0, Cell::default());
        }
        let name = |(number, cell): (u32, &Cell<'_>)| match title(&cell.text) {
            name if name.is_empty() => format!("#{number}"),
            name => name,
        };
        Table {
            names: (1..).zip(&header.cells).map(name).collect(),
            header_line: header.line,
            ..self
        }
    }

    /// True for a column with neither a name nor content, such as the margin of a drawn table.
    pub fn is_margin(&self, column: usize) -> bool {
        self.names[column].starts_with('#')
            && self.rows.iter().all(|row| row.text(column).is_empty())
    }
}

/// True for psql's last line, `(7 rows)` in any language, and for MySQL's `7 rows in set (0.00 sec)`.
fn is_count(row: &Row<'_>) -> bool {
    let inner = row.text(0).strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
    let inner = inner.or(row.text(0).split_once(" in set").map(|(count, _)| count));
    row.cells.len() == 1 && inner.is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_data_is_left_in_the_rows() {
        for (text, header, names, captions) in [
            ("sep=;\nMonday\nA;B\n1;2\nA;B\n3;4\n", 1, "a b", &[2][..]),
            (" a | b\n---+---\n 1 | 2\n 3 | 4\n(2 rows)\n", 0, "a b", &[5]),
            ("| a | b |\n| 1 | 2 |\n| 3 | 4 |\n2 rows in set (0.00 sec)\n", 0, "#1 a b #4", &[4]),
            ("| a | b |\n|---|---|\n| 1 | 2 |\n| 3 | 4 |\n", 0, "#1 a b #4", &[]),
            ("\"a\"\t\"b\"\n\"1\"\t1\t2\n\"2\"\t3\t4\n", 0, "#1 a b", &[]),
        ] {
            let table =
                Table::read(text, Table::shape(text).unwrap().0).unwrap().with_header(header);
            assert_eq!(table.names.join(" "), names);
            assert_eq!(Vec::from_iter(table.captions.iter().map(|row| row.line)), captions);
            let second = table.names.iter().position(|name| name == "b").unwrap();
            assert_eq!(Vec::from_iter(table.rows.iter().map(|row| row.text(second))), ["2", "4"]);
        }
    }
}
