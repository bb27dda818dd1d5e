//! Decides whether a field that the reader does not know may hold something that the history lacks.
//!
//! The values decide: outcomes are few and repeat, keys repeat, and times seldom do. A name can clear a
//! field, as `host` does. So a name that is missing here costs the user a question, and never a verdict.

use stdx::phrase;
use tables::{Clock, Timestamp, cell, timestamp};

use super::coverage::Coverage;
use super::edn_json::Value;
use super::error::FileError;

/// The most fields that are examined.
const FIELDS_MAX: usize = 256;
/// The most distinct values of a field whose occurrences are counted.
const VALUES_MAX: usize = 16;
/// Up to this many operations, even keys and outcomes may all differ.
const FEW: u32 = 4;
/// The words of names that say where an operation ran or how long it took, or that belong to Jepsen.
const HARMLESS: &str = "node host hostname server replica region zone site datacenter dc shard thread worker \
    pid latency duration elapsed attempt attempts retries run test debug";
const QUALIFIERS: &str = "id name no number count s ms us ns";
/// A column is a row identifier if its name ends in one of these words and its values are unique.
const NUMBERINGS: &str = "id uuid index idx seq row line no number";
const OUTCOME_NAMES: &str = "ok success status state outcome result output code rc err error";
const FAILURE_STEMS: &str = "fail err abort timeout timed refus";

fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

fn names_failure(text: &str) -> bool {
    let starts = |word: &str, stem: &str| {
        word.get(..stem.len()).is_some_and(|it| it.eq_ignore_ascii_case(stem))
    };
    words(text).any(|word| FAILURE_STEMS.split(' ').any(|stem| starts(word, stem)))
}

fn is_like_date(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit())
        && text.matches(['-', '/', '.']).count() == 2
}

/// True if a field says that an operation did not succeed, whatever the other fields say.
pub(super) fn reports_failure(name: &str, value: &Value<'_>) -> bool {
    let is = |names: &[&str]| names.iter().any(|known| known.eq_ignore_ascii_case(name));
    let is_flag = is(&["ok", "success"]);
    (is_flag || is(&["status", "outcome", "result", "output"]))
        && (*value == Value::Boolean(false)
            || value.word().is_some_and(names_failure)
            || is_flag && cell::boolean(&value.spelling()) == Some(false))
}

/// The kinds of information in one row, or in any row of a file.
#[derive(Clone, Copy, Default)]
pub(super) struct Has {
    /// The time of an event, or of an operation's return.
    pub time: bool,
    pub outcome: bool,
    pub key: bool,
    /// The value of a write.
    pub argument: bool,
    /// The value of a read.
    pub result: bool,
}

/// The role of an event's value.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Carries {
    Argument,
    Result,
    #[default]
    Neither,
}

/// The values of one unknown field.
#[derive(Default)]
struct Field {
    name: String,
    /// The first line with a value.
    line: u32,
    filled: u32,
    /// The number of calls among the events that have the field.
    calls: u32,
    /// The first values, each with its number of occurrences.
    values: Vec<(String, u32)>,
    has_failure: bool,
    is_beside_no_outcome: bool,
    is_beside_argument: bool,
    is_beside_result: bool,
    /// The number of values that look like times.
    times: u32,
    has_dates: bool,
    is_unsorted: bool,
    last: Option<Timestamp>,
    clock: Clock,
}

/// The unknown fields of a file.
#[derive(Default)]
pub(super) struct UnknownFields {
    has_events: bool,
    rows: u32,
    calls: u32,
    is_call: bool,
    has: Has,
    row: Has,
    carries: Carries,
    fields: Vec<Field>,
}

impl UnknownFields {
    pub fn new(has_events: bool) -> Self {
        UnknownFields { has_events, ..UnknownFields::default() }
    }

    /// Begins a row.
    pub fn begin(&mut self, row: Has, carries: Carries, is_call: bool) {
        (self.calls, self.is_call) = (self.calls + u32::from(is_call), is_call);
        (self.rows, self.row, self.carries) = (self.rows + 1, row, carries);
        self.has.time |= row.time;
        self.has.outcome |= row.outcome;
        self.has.key |= row.key;
        self.has.argument |= row.argument;
        self.has.result |= row.result;
    }

    /// Notes an unknown field of the row.
    pub fn add(&mut self, line: u32, name: &str, value: &Value<'_>) {
        let index = self.fields.iter().position(|it| it.name == name).unwrap_or(self.fields.len());
        if index == self.fields.len() && index < FIELDS_MAX {
            self.fields.push(Field { name: name.to_owned(), ..Field::default() });
        }
        let Some(field) = self.fields.get_mut(index) else { return };
        let Has { time, key, argument, result, .. } = self.has;
        // Most histories lack nothing, and then only a field with dates matters.
        if self.row.outcome
            && time
            && key
            && argument
            && result
            && !value.word().is_some_and(is_like_date)
        {
            return;
        }
        let text = value.spelling();
        if text.is_empty() {
            return;
        }
        if field.filled == 0 {
            field.line = line;
        }
        field.filled += 1;
        field.calls += u32::from(self.is_call);
        field.is_beside_argument |= self.carries == Carries::Argument;
        field.is_beside_result |= self.carries == Carries::Result;
        field.is_beside_no_outcome |= !self.row.outcome;
        field.has_failure |= !self.row.outcome && value.word().is_some_and(names_failure);
        if !self.has.time {
            field.add_time(&text, value);
        }
        match field.values.iter().position(|(known, _)| *known == text) {
            Some(index) => field.values[index].1 += 1,
            None if field.values.len() < VALUES_MAX => field.values.push((text.into_owned(), 1)),
            None => {}
        }
    }

    /// Records the fields as ignored, or asks for the mapping of one that may hold what no row has.
    pub fn finish(&self, clock: &Clock, coverage: &mut Coverage) -> Result<(), FileError> {
        for field in &self.fields {
            coverage.ignore_field(&field.name);
            if clock.lacks_dates()
                && field.values.iter().filter(|it| is_like_date(&it.0)).count() > 1
            {
                let message = phrase!(
                    "the times have no dates, and `{0}` has several; join the two",
                    field.name
                );
                return Err(FileError { line: field.line, message });
            }
            let lacking = self.lacking(field);
            if field.filled == 0 || lacking.is_empty() {
                continue;
            }
            let name = &field.name;
            let message = phrase!(
                "the unknown field `{1}` may hold what the history lacks: `{0}`",
                lacking.join("`, `"),
                name
            );
            return Err(FileError { line: field.line, message }.mapping(&lacking, name));
        }
        Ok(())
    }

    /// The missing fields that this one may stand for.
    fn lacking(&self, field: &Field) -> Vec<&'static str> {
        let (has, rows) = (self.has, self.rows);
        let is_harmless = field.is_harmless();
        let is_data = !is_harmless && !field.is_numbering(rows) && !field.has_dates;
        // Time may have elapsed since the start of an operation, or since that of the test.
        let may_be_clock = !is_harmless || words(&field.name).any(|word| is_among(word, "elapsed"));
        let has_times = !has.time && may_be_clock && 2 * field.times > rows;
        let (distinct, counted) = (field.values.len() as u32, field.counts().sum::<u32>());
        let may_hold = if self.has_events {
            // Times that agree with the order of the file would change nothing.
            let are_unique = if field.is_named_like_numbering() {
                counted == distinct
            } else {
                counted < 2 * distinct
            };
            let is_beside_gap =
                !has.argument && field.is_beside_argument || !has.result && field.is_beside_result;
            // A call and its return have the same key, which a recorder may write in the call alone.
            let is_paired = field.filled == rows && 2 * counted >= 3 * distinct;
            let is_in_each_call = field.calls == self.calls
                && field.filled < rows
                && (counted > distinct || self.calls <= FEW)
                && !field.has_fractions();
            [
                ("time", has_times && field.is_unsorted && (field.has_dates || are_unique)),
                ("key", !has.key && is_data && distinct > 1 && (is_paired || is_in_each_call)),
                ("value", is_data && is_beside_gap),
            ]
        } else {
            let lacks_outcomes =
                !has.outcome || field.is_beside_no_outcome && field.is_named_like_outcome();
            let may_be_keys =
                distinct > 1 && 2 * field.filled > rows && (counted > distinct || rows <= FEW);
            [
                ("return", has_times),
                (
                    "result",
                    field.has_failure || lacks_outcomes && is_data && field.may_be_outcomes(rows),
                ),
                ("key", !has.key && is_data && may_be_keys && !field.has_fractions()),
            ]
        };
        may_hold.into_iter().filter(|(_, may)| *may).map(|(name, _)| name).collect()
    }
}

impl Field {
    fn add_time(&mut self, text: &str, value: &Value<'_>) {
        let time = match value {
            Value::Integer(number) => u64::try_from(*number).ok().map(|number| (number, 0)),
            _ if text.contains(|c: char| c.is_ascii_digit()) => {
                let time = self.clock.read(text, "").ok();
                self.has_dates |= time.is_some() && timestamp(text).is_none();
                time
            }
            _ => None,
        };
        // The field may hold times in a spelling that the clock does not know.
        if time.is_some() || text.starts_with(|first: char| first.is_ascii_digit()) {
            self.times += 1;
            self.is_unsorted |= time.is_none() || time < self.last;
            self.last = time;
        }
    }

    fn counts(&self) -> impl Iterator<Item = u32> {
        self.values.iter().map(|(_, count)| *count)
    }

    fn numbers(&self) -> Option<Vec<i64>> {
        self.values.iter().map(|(text, _)| text.parse().ok()).collect()
    }

    fn has_fractions(&self) -> bool {
        let is_time = |text: &str| Clock::default().read(&text.replace(',', "."), "").is_ok();
        self.numbers().is_none() && self.values.iter().all(|(text, _)| is_time(text))
    }

    fn is_harmless(&self) -> bool {
        words(&self.name).any(|word| is_among(word, HARMLESS))
            && words(&self.name).all(|word| is_among(word, HARMLESS) || is_among(word, QUALIFIERS))
    }

    fn is_named_like_numbering(&self) -> bool {
        words(&self.name).next_back().is_none_or(|last| is_among(last, NUMBERINGS))
    }

    fn is_named_like_outcome(&self) -> bool {
        words(&self.name).any(|word| is_among(word, OUTCOME_NAMES))
    }

    /// True for the numbers or ids of the rows.
    fn is_numbering(&self, rows: u32) -> bool {
        let is_counting = || {
            self.numbers().is_some_and(|all| all.is_sorted_by(|one, next| next.abs_diff(*one) == 1))
        };
        self.filled == rows
            && self.counts().all(|count| count == 1)
            && !self.is_named_like_outcome()
            && (self.is_named_like_numbering() || rows > FEW && is_counting())
    }

    fn may_be_outcomes(&self, rows: u32) -> bool {
        let is_sparse = self.filled < rows;
        if self.values.len() < 2 && !is_sparse {
            return false;
        }
        if self.is_named_like_outcome() {
            return true;
        }
        if is_sparse || self.has_fractions() {
            return !self.has_fractions();
        }
        // Names such as `db1` and `db2`, which differ only in their digits, are those of machines.
        let letters = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
        let is_numbered =
            |text: &String| !text.contains(' ') && letters(text) == letters(&self.values[0].0);
        let has_success = match self.numbers() {
            Some(codes) => codes.iter().any(|code| matches!(code, -9..=9 | 200..=299)),
            None => !self.values.iter().all(|(text, _)| is_numbered(text)),
        };
        has_success && self.counts().any(|count| FEW * count >= rows)
    }
}
