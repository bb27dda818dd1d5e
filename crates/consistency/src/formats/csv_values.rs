//! Turns the rows of a history's table into maps of values.
//!
//! A table has no types, so the table itself is the evidence for a doubtful cell: `NA` is nil if it stands
//! where an operation has no value, and `1,2` is a list if both numbers were written.

use std::borrow::Cow;
use std::cell::OnceCell;

use stdx::{compact_sort, phrase};
use tables::cell::{self, Item};
use tables::{Cell, Clock, Row, timestamp};

use super::coverage::Coverage;
use super::csv::{Columns, TIMES};
use super::edn_json::{Notation, Reader, Sink, Value};
use super::error::FileError;
use super::fields::{EVENTS, OPERANDS, READS, Use, operands_of};

/// The most spellings of nil that are considered.
const DOUBTS_MAX: usize = 32;

/// The role of a cell in its row's operation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Nothing,
    Argument,
    Result,
    Other,
}

pub(super) struct TableValues<'a> {
    columns: &'a Columns<'a>,
    has_events: bool,
    /// The doubtful cells that mean nil in this table.
    nulls: Vec<&'a Cell<'a>>,
    /// The texts of all arguments, sorted.
    written: OnceCell<Vec<String>>,
}

impl<'a> TableValues<'a> {
    pub fn new(columns: &'a Columns<'a>) -> Result<Self, FileError> {
        let has_events = *columns.fields.layout == EVENTS;
        let mut values =
            TableValues { columns, has_events, nulls: Vec::new(), written: OnceCell::new() };
        values.nulls = values.find_nulls()?;
        Ok(values)
    }

    pub fn account(&self, coverage: &mut Coverage) {
        let Columns { table, uses, .. } = self.columns;
        coverage.lines.extend(table.captions.iter().map(|row| row.line));
        for (column, name) in table.names.iter().enumerate() {
            if uses[column] == Use::Unknown && !table.is_margin(column) {
                coverage.ignore_field(name);
            }
        }
    }

    /// A clock that knows whether the table's dates begin with the day.
    pub fn clock(&self) -> Clock {
        let mut clock = self.columns.fields.clock();
        for column in TIMES.iter().filter_map(|field| self.columns.column_of(field)) {
            self.columns.table.rows.iter().for_each(|row| clock.look_ahead(row.text(column)));
        }
        clock
    }

    /// Calls `visit` with the line, role and content of each cell that has a field.
    fn roles(&self, visit: &mut dyn FnMut(u32, Role, &'a Cell<'a>)) {
        for row in &self.columns.table.rows {
            let operation = self.columns.operation(row);
            let (arguments, results) = operands_of(operation);
            let is_call = || {
                self.columns.fields.meaning("type", self.columns.text(row, "type"))
                    == Some("invoke")
            };
            for (field, cell) in self.columns.cells(row, operation) {
                let role = match field {
                    "client" | "process" | "key" => Role::Argument,
                    "value" if self.has_events && READS.contains(&operation) => {
                        if is_call() {
                            Role::Nothing
                        } else {
                            Role::Result
                        }
                    }
                    _ if operation.is_empty() => Role::Other,
                    "value" if self.has_events => Role::Argument,
                    _ if arguments.contains(&field) => Role::Argument,
                    _ if results.contains(&field) => Role::Result,
                    _ if OPERANDS.contains(&field) => Role::Nothing,
                    _ => Role::Other,
                };
                visit(row.line, role, cell);
            }
        }
    }

    /// The cells that may mean nil, and whether some cell without a value is plainly nil.
    fn doubts(&self) -> (Vec<&'a Cell<'a>>, bool) {
        let (mut doubts, mut has_blanks) = (Vec::new(), false);
        self.roles(&mut |_, role, cell| {
            if self.is_nil(cell) {
                has_blanks |= role == Role::Nothing;
                return;
            }
            // The call of a read has no value, so any word there may stand for nil.
            let is_placeholder = || {
                self.has_events && !has_blanks && matches!(self.nested(&cell.text), Value::Text(_))
            };
            let is_doubtful = role != Role::Other && cell::may_be_null(&cell.text)
                || role == Role::Nothing && is_placeholder();
            if is_doubtful && doubts.len() < DOUBTS_MAX && !doubts.contains(&cell) {
                doubts.push(cell);
            }
        });
        (doubts, has_blanks)
    }

    fn find_nulls(&self) -> Result<Vec<&'a Cell<'a>>, FileError> {
        let ((doubts, has_blanks), mut nulls) = (self.doubts(), Vec::new());
        for cell in doubts {
            let (mut is_written, mut is_for_nothing, mut quotes_words) = (false, false, false);
            let mut result = None;
            self.roles(&mut |line, role, other| match role {
                Role::Nothing => is_for_nothing |= other == cell,
                Role::Argument => {
                    let is_list = other.text.ends_with([']', '}', ')']);
                    is_written |= other == cell || is_list && other.text.contains(&*cell.text);
                }
                Role::Result => result = result.or((other == cell).then_some(line)),
                Role::Other => {
                    quotes_words |= other.is_quoted && other.text.starts_with(char::is_alphabetic)
                }
            });
            let is_usual = is_for_nothing && (!has_blanks || quotes_words && !cell.is_quoted);
            let is_abbreviation = cell.text.contains(char::is_alphabetic);
            if cell::may_be_null(&cell.text) && (is_usual || is_abbreviation && !is_written) {
                nulls.push(cell);
            } else if let Some(line) = result.filter(|_| !is_written) {
                let message =
                    phrase!("nobody wrote “{0}”, and it may stand for no value", cell.text);
                return Err(FileError { line, message }.advising_nil(&cell.text));
            }
        }
        Ok(nulls)
    }

    fn is_nil(&self, cell: &Cell<'_>) -> bool {
        cell::is_null(&cell.text)
            || self.nulls.contains(&cell)
            || self.columns.fields.is_nil(&cell.text)
    }

    /// Calls `sink` with each row, as a map from fields to values.
    pub fn each(&'a self, sink: Sink<'_, 'a>) -> Result<(), FileError> {
        let Columns { table, uses, .. } = self.columns;
        let is_named = |column| table.rows.iter().any(|row| whole(row.text(column)).is_none());
        let has_names = self.columns.column_of("client").is_some_and(is_named);
        for row in &table.rows {
            let mut entries = self.known(row, has_names);
            for ((cell, of), name) in row.cells.iter().zip(uses).zip(&table.names) {
                if *of == Use::Unknown && !self.is_nil(cell) {
                    entries.push((Value::Name(name), scalar(&cell.text)));
                }
            }
            sink(row.line, Value::Map(entries))?;
        }
        Ok(())
    }

    fn known(&'a self, row: &'a Row<'a>, has_names: bool) -> Vec<(Value<'a>, Value<'a>)> {
        let (operation, mut entries) =
            (self.columns.operation(row), Vec::with_capacity(row.cells.len()));
        let (mut is_answered, mut is_failed, mut result) = (false, false, None);
        for (field, cell) in self.columns.cells(row, operation) {
            let text = &*cell.text;
            let is_time = TIMES.contains(&field);
            let value = match field {
                // An empty cell is nil if the operation needs that field; otherwise the field is omitted.
                _ if self.is_nil(cell) || is_time && cell::may_be_null(text) => {
                    match (field, operation) {
                        ("value", "write" | "cas") | ("expected", "cas") if !self.has_events => {
                            Value::Nil
                        }
                        ("found", "read" | "dequeue") | ("items", "read-all") => {
                            result = Some(field);
                            continue;
                        }
                        _ => continue,
                    }
                }
                _ if is_time => whole(text).map_or(Value::Text(text.into()), Value::Integer),
                "client" if has_names => Value::Text(text.into()),
                "value" if self.has_events && READS.contains(&operation) => self.list(text, 2),
                "value" if self.has_events => self.nested(text),
                "items" => self.list(text, 1),
                "steps" => self.nested(text),
                "do" | "result" | "present" | "type" | "f" => {
                    self.columns.fields.keyword(field, text).unwrap_or(Value::Text(text.into()))
                }
                _ => scalar(text),
            };
            is_answered |= field == "return";
            is_failed |= field == "result" && value.word() != Some("ok");
            entries.push((Value::Name(field), value));
        }
        let result = result.filter(|_| is_answered && !is_failed);
        entries.extend(result.map(|field| (Value::Name(field), Value::Nil)));
        entries
    }

    /// Parses a cell that may hold a list or a map.
    fn nested<'c>(&self, text: &'c str) -> Value<'c> {
        if !text.ends_with([']', '}', ')']) || text.starts_with('(') && !text.contains(',') {
            return scalar(text);
        }
        let read = |notation| {
            let mut reader = Reader::new(text, 1, notation);
            let value = text.starts_with(['[', '{', '#']).then(|| reader.read().ok())??;
            reader.rest().is_empty().then_some(value)
        };
        let data = || read(Notation::Json).or_else(|| read(Notation::Edn));
        let array = || cell::array(text).map(of_item);
        // EDN would take PostgreSQL's `{1,2}` for a map.
        let value =
            if text.starts_with('{') { array().or_else(data) } else { data().or_else(array) };
        value.map_or_else(|| scalar(text), |value| self.untyped(value))
    }

    /// Like `nested`, but also reads `least` or more written values without brackets: `1,2` of SQL's
    /// `group_concat`, or R's `1:3`.
    fn list<'c>(&self, text: &'c str, least: usize) -> Value<'c> {
        let value = self.nested(text);
        if matches!(value, Value::List(_) | Value::Map(_))
            || least > 1 && !text.contains([',', ':'])
        {
            return value;
        }
        let written = self.written.get_or_init(|| {
            let mut written = Vec::new();
            self.roles(&mut |_, role, cell| {
                written.extend(
                    (role == Role::Argument).then(|| scalar(&cell.text).spelling().into_owned()),
                );
            });
            compact_sort::by(&mut written, Ord::cmp);
            written
        });
        let is_written =
            |value: &Value<'_>| written.binary_search(&value.spelling().into_owned()).is_ok();
        let items: Vec<Value<'c>> =
            match text.split_once(':').map(|(from, to)| (whole(from), whole(to))) {
                _ if is_written(&value) => vec![value.clone()],
                Some((Some(from), Some(to))) => {
                    (from..=to).take(written.len() + 1).map(Value::Integer).collect()
                }
                _ => text.split(',').map(|item| scalar(item.trim())).collect(),
            };
        if items.len() >= least && items.iter().all(is_written) {
            Value::List(items)
        } else {
            value
        }
    }

    /// Reads the scalars in a list or map by the rules for cells, so that `"1"` in a list equals the
    /// cell `1`.
    fn untyped<'c>(&self, item: Value<'c>) -> Value<'c> {
        match item {
            Value::Name(text) | Value::Other(text) | Value::Text(Cow::Borrowed(text)) => {
                let is_nil = self.nulls.iter().any(|cell| cell.text == text)
                    || self.columns.fields.is_nil(text);
                if is_nil { Value::Nil } else { scalar(text) }
            }
            Value::List(items) => {
                Value::List(items.into_iter().map(|it| self.untyped(it)).collect())
            }
            Value::Map(entries) => {
                Value::Map(entries.into_iter().map(|(key, it)| (key, self.untyped(it))).collect())
            }
            other => other,
        }
    }
}

fn of_item(item: Item<'_>) -> Value<'_> {
    match item {
        Item::Array(items) => Value::List(items.into_iter().map(of_item).collect()),
        Item::Text(text) => Value::Text(text),
        _ => Value::Nil,
    }
}

/// Parses an integer. Also accepts `1.0`, which data frames write in a column that has empty cells.
fn whole(text: &str) -> Option<i64> {
    let number = text.strip_suffix(".0").unwrap_or(text);
    let digits = number.strip_prefix('-').unwrap_or(number);
    number.parse().ok().filter(|_| number == "0" || !digits.starts_with(['0', '+']))
}

fn scalar(text: &str) -> Value<'_> {
    let is = |word: &str| text.eq_ignore_ascii_case(word);
    let number =
        || text.starts_with(|first: char| first.is_ascii_digit()).then(|| timestamp(text))?;
    match whole(text) {
        Some(number) => Value::Integer(number),
        None if cell::is_null(text) => Value::Nil,
        None if text.len() > 1 && text.starts_with(':') => Value::Name(&text[1..]),
        None if is("true") || is("false") => Value::Boolean(is("true")),
        None => match number() {
            // R writes 100000 as `1e+05` in some columns.
            Some((number, 0)) if text.contains("e+") => {
                i64::try_from(number).map_or(Value::Other(text), Value::Integer)
            }
            Some(_) => Value::Other(text),
            None => Value::Text(Cow::Borrowed(text)),
        },
    }
}
