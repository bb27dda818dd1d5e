//! Finds the table of a history, checks its shape, and gives each cell its field.

use tables::{Cell, DELIMITERS, LINES_ABOVE_MAX, Mapping, Row, Table, title};

use stdx::phrase;

use super::error::FileError;
use super::fields::{EVENTS, Fields, LAYOUTS, Layout, OPERATIONS, Use};

const HEADER_BYTES_MAX: usize = 1 << 16;
/// A text with fewer columns is not taken for a table with the user's own names.
const COLUMNS_MIN: usize = 3;
pub(super) const TIMES: [&str; 3] = ["call", "return", "time"];
/// The fields that are compared for equality, and so must not have been rounded by a spreadsheet.
const DATA: [&str; 5] = ["client", "key", "value", "expected", "found"];

/// The position and layout of a table's header.
pub(super) struct Header {
    /// `None` for the first row that has a name for every column.
    line: Option<u32>,
    delimiter: u8,
    pub layout: &'static Layout,
}

/// True if a text starts like a history in CSV.
pub fn is_table(text: &str) -> bool {
    Header::known(text, &Mapping::default()).is_some()
}

/// True if the text is EDN. This is tested because an EDN comment that lists field names can look like
/// a CSV header.
fn is_edn(text: &str) -> bool {
    let mut lines = text.lines().map(|line| line.trim_start_matches(['[', '(', ' ', '\t']));
    let first = lines.find(|line| !line.is_empty() && !line.starts_with(';'));
    first.is_some_and(|line| line.starts_with('{') || line.starts_with("#jepsen"))
}

impl Header {
    /// The first line with two of a layout's typical fields.
    pub fn known(text: &str, mapping: &Mapping) -> Option<Self> {
        let layouts = Layout::of(mapping).map_or(LAYOUTS, |layout| [layout; 2]);
        for (number, line) in (1..).zip(text.lines().take(LINES_ABOVE_MAX)) {
            if line.len() > HEADER_BYTES_MAX || line.contains('{') {
                return None;
            }
            for (delimiter, layout) in
                DELIMITERS.into_iter().flat_map(|it| layouts.map(|of| (it, of)))
            {
                let fields = Fields::new(layout, mapping);
                let uses = line.split(char::from(delimiter)).map(|it| fields.use_of(&title(it)));
                let uses: Vec<Use> = uses.collect();
                let is_there = |field: &&&str| uses.iter().any(|it| it.fields().contains(field));
                if uses.len() > 1 && layout.typical.iter().filter(is_there).count() > 1 {
                    return (!is_edn(text)).then_some(Header {
                        line: Some(number),
                        delimiter,
                        layout,
                    });
                }
            }
        }
        None
    }

    /// The header of any table, for a text that has no other format.
    pub fn any(text: &str, mapping: &Mapping) -> Option<Self> {
        let has_maps = text.lines().take(LINES_ABOVE_MAX).any(|line| line.starts_with('{'));
        let (delimiter, _) =
            Table::shape(text).filter(|(_, width)| *width >= COLUMNS_MIN && !has_maps)?;
        Some(Header { line: None, delimiter, layout: Layout::of(mapping).unwrap_or(&OPERATIONS) })
    }
}

/// The table of a history, with the use of each column.
pub(super) struct Columns<'a> {
    pub table: Table<'a>,
    pub uses: Vec<Use>,
    pub fields: &'a Fields<'a>,
}

impl<'a> Columns<'a> {
    pub fn read(text: &'a str, header: &Header, fields: &'a Fields<'a>) -> Result<Self, FileError> {
        let table = Table::read(text, header.delimiter).map_err(|error| {
            FileError::expected(error.line, "the end of a text in quotes", "the end")
        })?;
        let width = Table::shape(text).unwrap_or_default().1;
        let is_header = |row: &Row<'_>| match header.line {
            Some(line) => row.line == line,
            None => 2 * row.filled().count() > width.max(COLUMNS_MIN + 1),
        };
        let Some(index) = table.rows.iter().position(is_header) else {
            return Err(FileError::expected(1, "the header above all operations", "the end"));
        };
        let table = table.with_header(index);
        let uses = table.names.iter().map(|name| fields.use_of(name)).collect();
        Ok(Columns { table, uses, fields })
    }

    pub(crate) fn column_of(&self, field: &str) -> Option<usize> {
        self.uses.iter().position(|it| it.fields().contains(&field))
    }

    /// The text of a field in a row; empty if there is none.
    pub fn text<'r>(&self, row: &'r Row<'_>, field: &str) -> &'r str {
        self.column_of(field).map_or("", |column| row.text(column))
    }

    /// A row's operation, as a keyword; empty if it is unknown.
    pub fn operation(&self, row: &Row<'_>) -> &'static str {
        let field = self.fields.layout.keywords[0].0;
        self.fields.meaning(field, self.text(row, field)).unwrap_or_default()
    }

    /// The cells of a row that have a field, each with that field.
    pub fn cells<'r>(
        &'r self,
        row: &'r Row<'a>,
        operation: &'r str,
    ) -> impl Iterator<Item = (&'static str, &'r Cell<'a>)> {
        row.cells.iter().zip(&self.uses).flat_map(move |(cell, of)| {
            self.fields.takers(of, operation, &cell.text).iter().map(move |field| (*field, cell))
        })
    }

    /// Refuses a table that lacks columns or is damaged, and gives all rows the header's width.
    pub fn check(&mut self, text: &str) -> Result<(), FileError> {
        self.fields.check_met(self.table.header_line)?;
        self.check_needed()?;
        self.check_captions()?;
        let (width, rows) = (self.uses.len(), &mut self.table.rows);
        // Short rows are allowed, since some programs omit trailing empty cells. But if only the last
        // row is short, the file was probably truncated.
        if let [others @ .., last] = &rows[..]
            && last.cells.len() < width
            && others.iter().all(|row| row.cells.len() >= width)
            && (!text.ends_with('\n') || others.iter().any(|row| row.text(width - 1).is_empty()))
        {
            return Err(FileError::expected(
                last.line,
                "as many cells as the header has",
                "the end",
            ));
        }
        let is_exact = |field: &&str| TIMES.contains(field) || DATA.contains(field);
        let exact: Vec<bool> =
            self.uses.iter().map(|it| it.fields().iter().any(is_exact)).collect();
        for Row { line, cells, .. } in rows {
            if let Some(extra) = cells.iter().skip(width).find(|cell| !cell.text.is_empty()) {
                return Err(FileError::instead(
                    *line,
                    "no more cells than the header has",
                    &extra.text,
                ));
            }
            cells.resize(width, Cell::default());
            if let Some((cell, _)) =
                cells.iter().zip(&exact).find(|it| *it.1 && is_rounded(&it.0.text))
            {
                let message = phrase!(
                    "a spreadsheet has rounded the number “{0}”; format its column as text",
                    cell.text
                );
                return Err(FileError { line: *line, message });
            }
        }
        self.normalise_times()
    }

    fn check_needed(&self) -> Result<(), FileError> {
        let needed = self.fields.layout.needed.iter().copied();
        let missing: Vec<&str> = needed.filter(|field| self.column_of(field).is_none()).collect();
        if missing.is_empty() {
            return Ok(());
        }
        let expected = phrase!("a column for each of `{0}`", missing.join(" "));
        let advice = format!("--column {}=NAME", missing.join("=NAME,"));
        let names = self.table.names.join(",");
        Err(FileError::instead(self.table.header_line, &expected, &names).advising(&advice))
    }

    /// Refuses an operation among the lines above the header, where sorting a table may put it.
    fn check_captions(&self) -> Result<(), FileError> {
        let field = if *self.fields.layout == EVENTS { "type" } else { "call" };
        for row in self.table.captions.iter().filter(|row| row.filled().count() > 2) {
            let cell = self.text(row, field);
            let is_time = field == "call" && cell.starts_with(|first: char| first.is_ascii_digit());
            if is_time
                || self.fields.meaning(field, cell).is_some()
                || !self.operation(row).is_empty()
            {
                return Err(FileError::instead(row.line, "the header above all operations", cell));
            }
        }
        Ok(())
    }

    /// Turns decimal commas in times into points. Rejects times in which the mark could be a thousands
    /// separator.
    fn normalise_times(&mut self) -> Result<(), FileError> {
        let is_number = |cell: &Cell<'_>| {
            cell.text.starts_with(|first: char| first.is_ascii_digit())
                && cell.text.bytes().all(|byte| byte.is_ascii_digit() || b",.e+-".contains(&byte))
        };
        let columns: Vec<usize> = TIMES.iter().filter_map(|field| self.column_of(field)).collect();
        let mut times = Vec::new();
        for Row { line, cells, .. } in &mut self.table.rows {
            let cells = cells.iter_mut().enumerate().filter(|it| columns.contains(&it.0));
            times.extend(
                cells.filter(|it| is_number(it.1)).map(|(_, cell)| (*line, &mut cell.text)),
            );
        }
        for mark in [',', '.'] {
            let is_grouped = |time: &str| {
                let mut groups = time.split(mark).map(str::len);
                !time.starts_with('0') && groups.next() <= Some(3) && groups.all(|size| size == 3)
            };
            let mut marked = times.iter().filter(|(_, time)| time.contains(mark));
            // The mark could be a decimal or a thousands separator. That affects the order only if some
            // times lack it.
            let is_ambiguous = (mark == ',' || self.table.delimiter == b';')
                && marked.clone().all(|(_, time)| is_grouped(time))
                && times.iter().any(|(_, time)| !time.contains(mark));
            if let Some((line, time)) = marked.next().filter(|_| is_ambiguous) {
                return Err(FileError::instead(
                    *line,
                    "a time without a thousands separator",
                    time,
                ));
            }
        }
        for (_, time) in times.into_iter().filter(|(_, time)| time.contains(',')) {
            *time = time.replace(',', ".").into();
        }
        Ok(())
    }
}

/// True for scientific notation that may have lost digits. R writes 100000 as `1e+05`, which is exact.
fn is_rounded(cell: &str) -> bool {
    const EXACT_EXPONENT_MAX: usize = 10;
    let Some((number, exponent)) = cell.split_once('+') else { return false };
    let Some(number) = number.strip_suffix(['e', 'E']) else { return false };
    let (first, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let (Ok(_), Ok(exponent)) = (first.parse::<i8>(), exponent.parse::<usize>()) else {
        return false;
    };
    let exact = if fraction.is_empty() { EXACT_EXPONENT_MAX } else { fraction.len() };
    cell.contains('E') || exponent > exact
}
