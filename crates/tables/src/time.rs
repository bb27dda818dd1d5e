//! Times as numbers or dates, and the check that the times of one file can be compared.
//!
//! `jiff` reads ISO 8601 and knows the calendar. A date in another layout is rearranged for it.

use std::str::FromStr;

use jiff::civil::{Date, DateTime};
use jiff::fmt::temporal::Pieces;
use stdx::{Phrase, phrase};

/// A time, as its integer part and its fraction in units of 10^-18. Only the order has a meaning.
pub type Timestamp = (u64, u64);

/// The longest span of times without a date; a longer one may have passed midnight.
const HALF_A_DAY: u64 = 12 * 60 * 60;
/// A year of two digits from this one on is in the 20th century, as in POSIX.
const FIRST_SHORT_YEAR: u16 = 69;
const NANOSECONDS: u32 = 1_000_000_000;
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// Parses a non-negative number, with an optional fraction or exponent.
pub fn timestamp(text: &str) -> Option<Timestamp> {
    /// The number of decimal places kept; further digits are ignored.
    const DIGITS: i32 = 18;
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let point = i32::try_from(whole.len()).ok()? + i32::from(exponent.parse::<i8>().ok()?);
    let digits = [whole, fraction].concat().into_bytes();
    let part = |indices: std::ops::Range<i32>| {
        indices.into_iter().try_fold(0_u64, |sum, index| {
            let digit = usize::try_from(index).ok().and_then(|index| digits.get(index));
            sum.checked_mul(10)?.checked_add(digit.map_or(0, |digit| u64::from(digit - b'0')))
        })
    };
    (!digits.is_empty() && digits.iter().all(u8::is_ascii_digit)).then_some(())?;
    Some((part(0..point)?, part(point..point + DIGITS)?))
}

/// The kind of a time. Only times of one kind can be compared.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Scale {
    Number,
    /// Dates with an offset from UTC.
    Universal,
    /// Dates with this name of a zone, or with none.
    Local(String),
    TimeOfDay,
}

/// The order of day, month and year in dates such as `01/02/26`, as the user states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// `dmy`
    DayFirst,
    /// `mdy`
    MonthFirst,
    /// `ymd`
    YearFirst,
}

impl FromStr for DateOrder {
    type Err = Phrase;

    fn from_str(text: &str) -> Result<Self, Phrase> {
        match &*text.to_ascii_lowercase() {
            "dmy" => Ok(DateOrder::DayFirst),
            "mdy" => Ok(DateOrder::MonthFirst),
            "ymd" => Ok(DateOrder::YearFirst),
            _ => Err(phrase!("expected dmy, mdy or ymd as the order of dates, found “{0}”", text)),
        }
    }
}

impl DateOrder {
    /// The year, month and day of a date that is written with these numbers.
    fn arrange(self, [first, second, third]: [u16; 3]) -> Result<[u16; 3], Problem> {
        let date @ [year, month, day] = match self {
            DateOrder::DayFirst => [in_full(third), second, first],
            DateOrder::MonthFirst => [in_full(third), first, second],
            DateOrder::YearFirst => [in_full(first), second, third],
        };
        match (year.try_into(), month.try_into(), day.try_into()) {
            (Ok(year), Ok(month), Ok(day)) if Date::new(year, month, day).is_ok() => Ok(date),
            _ => Err(Problem::Contradicts(self)),
        }
    }

    fn contradicted_by(self, date: &str) -> Phrase {
        match self {
            DateOrder::DayFirst => {
                phrase!("“{0}” is no date in the stated order: day, month, year", date)
            }
            DateOrder::MonthFirst => {
                phrase!("“{0}” is no date in the stated order: month, day, year", date)
            }
            DateOrder::YearFirst => {
                phrase!("“{0}” is no date in the stated order: year, month, day", date)
            }
        }
    }
}

/// A time that a [`Clock`] refuses.
#[derive(Debug, PartialEq, Eq)]
pub struct TimeError {
    /// The message for the user.
    pub message: Phrase,
    /// True if a [`DateOrder`] would tell how to read the time.
    pub needs_order: bool,
}

impl From<Phrase> for TimeError {
    fn from(message: Phrase) -> Self {
        TimeError { message, needs_order: false }
    }
}

/// The reason why a text gives no time.
enum Problem {
    Unreadable,
    Ambiguous,
    AmbiguousYear,
    Contradicts(DateOrder),
}

impl Problem {
    fn error(self, shown: &str, field: &str) -> TimeError {
        let needs_order = matches!(self, Problem::Ambiguous | Problem::AmbiguousYear);
        let message = match self {
            Problem::Unreadable => phrase!(
                "expected a number from 0 on or a date such as 2026-03-01 10:00:01.5+00 as {0}, \
                 found “{1}”",
                field,
                shown
            ),
            Problem::Ambiguous => phrase!(
                "the date “{0}” may begin with its day or its month; state the order of day, month and year",
                shown
            ),
            Problem::AmbiguousYear => phrase!(
                "the order of the dates depends on whether they begin with the day or the year, as at \
                 “{0}”; state the order of day, month and year",
                shown
            ),
            Problem::Contradicts(order) => order.contradicted_by(shown),
        };
        TimeError { message, needs_order }
    }
}

/// Reads the times of one file.
#[derive(Clone, Debug, Default)]
pub struct Clock {
    /// The user's statement, which replaces all guessing.
    order: Option<DateOrder>,
    /// The first time, with its text.
    first: Option<(Scale, String, Timestamp)>,
    /// The order in dates such as `01/02/2026`, once a date has shown it.
    is_day_first: Option<bool>,
    /// Each date such as `26.03.31`, as it is read and as it would be with the year first.
    readings: Vec<([u16; 3], [u16; 3])>,
    /// True once a date has had only one reading.
    has_certain_date: bool,
}

impl Clock {
    /// Without an `order`, the dates themselves must show it.
    pub fn new(order: Option<DateOrder>) -> Self {
        Clock { order, ..Clock::default() }
    }

    /// Looks ahead at a time, since `13/02/2026` also tells how to read an earlier `12/02/2026`.
    pub fn look_ahead(&mut self, text: &str) {
        if self.is_day_first.is_none() && text.bytes().take(3).any(|byte| b"/-".contains(&byte)) {
            let _ = self.date(text);
        }
    }

    /// True if the times so far have no dates.
    pub fn lacks_dates(&self) -> bool {
        matches!(self.first, Some((Scale::TimeOfDay, ..)))
    }

    /// Takes a whole number as the value of a field.
    ///
    /// # Errors
    /// The earlier times are dates.
    #[inline]
    pub fn whole(&mut self, number: u64, field: &str) -> Result<Timestamp, TimeError> {
        match self.first {
            Some((Scale::Number, ..)) => Ok((number, 0)),
            _ => self.read(&number.to_string(), field),
        }
    }

    /// Reads a number or a date as the value of a field.
    ///
    /// # Errors
    /// The text is no time, is ambiguous, contradicts the stated order, or cannot be compared with the
    /// earlier times.
    pub fn read(&mut self, text: &str, field: &str) -> Result<Timestamp, TimeError> {
        const SHOWN_MAX: usize = 60;
        let shown = &text[..text.floor_char_boundary(SHOWN_MAX)];
        let time =
            timestamp(text).map_or_else(|| self.date(text), |time| Ok((Scale::Number, time)));
        let (scale, time) = time.map_err(|problem| problem.error(shown, field))?;
        let first = self.first.get_or_insert_with(|| (scale.clone(), shown.to_owned(), time));
        if first.0 != scale {
            return Err(phrase!(
                "the time “{0}” cannot be compared with the first one, {1}; write all times as numbers, \
                 or all as dates with an offset such as +00",
                shown,
                first.1
            ).into());
        }
        if scale == Scale::TimeOfDay && first.2.0.abs_diff(time.0) > HALF_A_DAY {
            return Err(
                phrase!("the time “{0}” may be on another day; add the dates", shown).into()
            );
        }
        Ok(time)
    }

    fn date(&mut self, text: &str) -> Result<(Scale, Timestamp), Problem> {
        if let Some(time) = iso(text) {
            return self.note_certain_date().map(|()| time);
        }
        let (mut before, time, after) = around_time(text).ok_or(Problem::Unreadable)?;
        let mut suffix = Suffix::read(after).ok_or(Problem::Unreadable)?;
        for (half, is_pm) in [("上午", false), ("下午", true), ("午前", false), ("午後", true)]
        {
            if let Some(date) = before.trim_end().strip_suffix(half) {
                (before, suffix.is_pm) = (date, Some(is_pm));
            }
        }
        let (hour, rest) = time.split_once(':').unwrap_or_default();
        let hour = match (hour.parse::<u8>().map_err(|_| Problem::Unreadable)?, suffix.is_pm) {
            (hour @ 1..=12, Some(is_pm)) => hour % 12 + 12 * u8::from(is_pm),
            (hour, None) => hour,
            _ => return Err(Problem::Unreadable),
        };
        // Spreadsheets show minutes and seconds as `00:01.5`, so a time without a date needs all three.
        let is_time_of_day = before.is_empty() && rest.contains(':') && suffix.offset.is_empty();
        let [year, month, day] =
            if is_time_of_day { [2000, 1, 1] } else { self.day(before, suffix.year)? };
        let text = format!("{year:04}-{month:02}-{day:02}T{hour:02}:{rest}{}", suffix.offset);
        Ok(match iso(&text).ok_or(Problem::Unreadable)? {
            (_, time) if is_time_of_day => (Scale::TimeOfDay, time),
            (Scale::Local(_), time) => (Scale::Local(suffix.zone.to_owned()), time),
            universal => universal,
        })
    }

    /// The year, month and day in the text before a time.
    fn day(&mut self, text: &str, year: Option<u16>) -> Result<[u16; 3], Problem> {
        let (mut numbers, mut month) = (Vec::new(), None);
        let words = text.trim_end_matches('T').split(|c| " ,./-:年月日".contains(c));
        for word in words.filter(|word| !word.is_empty()) {
            let is_it = |name: &&str| word.get(..3).is_some_and(|it| it.eq_ignore_ascii_case(name));
            match (word.parse::<u16>(), MONTHS.iter().position(is_it)) {
                (Ok(number), _) => numbers.push(number),
                (_, Some(index)) => month = Some(index as u16 + 1),
                _ if WEEKDAYS.iter().any(is_it) => {}
                _ => return Err(Problem::Unreadable),
            }
        }
        numbers.extend(year);
        let (first, second, year) = match (&numbers[..], month) {
            (&[year @ 100..=9999, month, day], None) | (&[year @ 100..=9999, day], Some(month)) => {
                return self.note_certain_date().map(|()| [year, month, day]);
            }
            (&[day, year], Some(month))
                if text.trim().starts_with(|it: char| it.is_ascii_digit()) =>
            {
                return match self.order.filter(|_| year < 100) {
                    None => self.day_first(day, month, year),
                    Some(order @ DateOrder::MonthFirst) => Err(Problem::Contradicts(order)),
                    Some(order) => order.arrange([day, month, year]),
                };
            }
            (&[day, year], Some(month)) => return Ok([in_full(year), month, day]),
            (&[first, second, year], None) => (first, second, year),
            _ => return Err(Problem::Unreadable),
        };
        if let Some(order) = self.order {
            return order.arrange([first, second, year]);
        }
        // Dates with points never begin with the month. `26/03/01` may begin with any of the three.
        let is_day_first = text.contains('.') || first > 12 && year >= 100;
        if is_day_first || first <= 12 && second > 12 {
            self.is_day_first.get_or_insert(is_day_first);
        }
        match self.is_day_first {
            Some(true) => self.day_first(first, second, year),
            None if first != second || year < 100 => Err(Problem::Ambiguous),
            _ => Ok([in_full(year), first, second]),
        }
    }

    /// A date that begins with its day. With a year of two digits it may begin with the year instead, which
    /// is harmless as long as both readings put the file's dates in the same order.
    fn day_first(&mut self, day: u16, month: u16, year: u16) -> Result<[u16; 3], Problem> {
        let (date, other) = ([in_full(year), month, day], [in_full(day), month, year]);
        if year >= 100 {
            self.note_certain_date()?;
        } else if (1..=31).contains(&year) && !self.readings.contains(&(date, other)) {
            let disagrees = |known: &(_, _)| date.cmp(&known.0) != other.cmp(&known.1);
            if self.has_certain_date || self.readings.iter().any(disagrees) {
                return Err(Problem::AmbiguousYear);
            }
            self.readings.push((date, other));
        }
        Ok(date)
    }

    fn note_certain_date(&mut self) -> Result<(), Problem> {
        self.has_certain_date = true;
        if self.readings.is_empty() { Ok(()) } else { Err(Problem::AmbiguousYear) }
    }
}

fn in_full(year: u16) -> u16 {
    match year {
        ..FIRST_SHORT_YEAR => 2000 + year,
        FIRST_SHORT_YEAR..100 => 1900 + year,
        _ => year,
    }
}

fn iso(text: &str) -> Option<(Scale, Timestamp)> {
    let pieces = Pieces::parse(text).ok()?;
    let local = pieces.date().to_datetime(pieces.time().unwrap_or_default());
    let since = local.duration_since(DateTime::MIN);
    let (scale, offset) = match pieces.to_numeric_offset() {
        Some(offset) => (Scale::Universal, offset.seconds()),
        None => (Scale::Local(text.split_once('[').unwrap_or_default().1.to_owned()), 0),
    };
    let seconds = u64::try_from(since.as_secs() - i64::from(offset)).ok()?;
    // `jiff` reads the second 60 as 59. A fraction above one keeps it between its neighbours.
    let leap = u32::from(local.second() == 59 && is_leap_second(text)) * NANOSECONDS;
    let nanoseconds = since.subsec_nanos().unsigned_abs() + leap;
    Some((scale, (seconds, u64::from(nanoseconds) * u64::from(NANOSECONDS))))
}

/// True if a time in ISO 8601 has the second 60.
fn is_leap_second(text: &str) -> bool {
    let time = text.split_once(['T', 't', ' ']).unwrap_or_default().1;
    time.bytes().filter(|byte| *byte != b':').nth(4) == Some(b'6')
}

/// Splits a text around its time of day, such as `9:05:01.5`.
fn around_time(text: &str) -> Option<(&str, &str, &str)> {
    let hour_before = |(colon, _): (usize, &str)| {
        let digits = text[..colon].bytes().rev().take_while(u8::is_ascii_digit).count();
        matches!(digits, 1 | 2).then(|| colon - digits)
    };
    let Some(start) = text.match_indices(':').find_map(hour_before) else {
        return Some((text, "0:00", ""));
    };
    let (before, rest) = text.split_at(start);
    let length = rest.bytes().take_while(|it| it.is_ascii_digit() || b":.,".contains(it)).count();
    Some((before, rest.get(..length)?, rest.get(length..)?))
}

/// The words after a time of day.
#[derive(Default)]
struct Suffix<'a> {
    is_pm: Option<bool>,
    year: Option<u16>,
    offset: String,
    zone: &'a str,
}

impl<'a> Suffix<'a> {
    fn read(text: &'a str) -> Option<Self> {
        let mut suffix = Suffix::default();
        // JavaScript adds the zone in words, and Go a reading of its monotonic clock.
        let is_addition = |word: &&str| word.starts_with('(') || word.starts_with("m=");
        for word in text.split_whitespace().take_while(|word| !is_addition(word)) {
            let (name, number) =
                word.split_at(word.bytes().take_while(u8::is_ascii_alphabetic).count());
            let is_universal = ["utc", "gmt", "z"].iter().any(|it| it.eq_ignore_ascii_case(name));
            match (&*name.to_ascii_lowercase(), number.as_bytes()) {
                (half @ ("am" | "pm"), []) => suffix.is_pm = Some(half == "pm"),
                (_, []) if is_universal && suffix.offset.is_empty() => suffix.offset.push('Z'),
                (_, []) => suffix.zone = name,
                (_, [b'+' | b'-', digits @ ..]) if is_universal || name.is_empty() => {
                    let padding = if digits.len() == 1 { "0" } else { "" };
                    suffix.offset = [&number[..1], padding, &number[1..]].concat();
                }
                ("", [_, _, _, _]) => suffix.year = Some(number.parse().ok()?),
                _ => return None,
            }
        }
        Some(suffix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(texts: &[&str]) -> Result<Vec<Timestamp>, TimeError> {
        read_by(Clock::default(), texts)
    }

    fn read_in(order: &str, texts: &[&str]) -> Result<Vec<Timestamp>, TimeError> {
        read_by(Clock::new(Some(order.parse().unwrap())), texts)
    }

    fn read_by(mut clock: Clock, texts: &[&str]) -> Result<Vec<Timestamp>, TimeError> {
        texts.iter().for_each(|text| clock.look_ahead(text));
        texts.iter().map(|text| clock.read(text, "call")).collect()
    }

    #[test]
    fn numbers_keep_their_order_in_every_spelling() {
        let rising = ["0", "1e-05", "0.25", "0.3", "1", "1.0000001", "1.5E+1", "1700000000.123456"];
        assert!(read(&rising).unwrap().is_sorted_by(|one, next| one < next));
        assert_eq!(timestamp("2.50e1"), timestamp("25"));
        for wrong in ["-1", "-0.5", "1e99", "1.2.3", "", "."] {
            assert_eq!(timestamp(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn every_layout_gives_the_same_time() {
        let expected = read(&["2026-03-13T14:00:01Z"]);
        for text in [
            "2026-03-13 14:00:01+00",
            "2026-03-13 19:30:01.000+05:30",
            "2026-03-14T00:00:01+1000",
            "2026-03-13 15:00:01+01:00[Europe/Berlin]",
            "20260313T140001.000Z",
            "2026-03-13 14:00:01 UTC",
            "2026-03-13 15:00:01 +0100 CET m=+0.1",
            "2026/3/13 14:00:01,0",
            "2026年3月13日 14:00:01",
            "13.03.2026 14:00:01 CET",
            "13/03/2026 14:00:01",
            "3/13/26 2:00:01 PM",
            "2026/3/13 下午 2:00:01",
            "13-Mar-26 14:00:01",
            "13/Mar/2026:09:00:01 -0500",
            "Fri Mar 13 14:00:01 2026 UTC",
            "Fri, 13 Mar 2026 14:00:01 GMT",
            "Fri Mar 13 2026 15:00:01 GMT+0100 (Central European Time)",
            "March 13, 2026 3:00:01 pm GMT+1",
        ] {
            assert_eq!(read(&[text]), expected, "{text}");
        }
        for rising in [
            ["12/02/2026 23:59:59", "13/02/2026 00:00:01"],
            ["2026-03-13 12:59:59 AM", "2026-03-13 1:00:00 AM"],
            ["2026-10-25 02:59:59+02", "2026-10-25 02:00:00+01"],
            ["2026-03-13 23:59:59.9", "2026-03-14"],
            ["9:59:59.5", "10:00:00"],
            ["2016-12-31T23:59:59.9Z", "2016-12-31T23:59:60.1Z"],
            ["2016-12-31T23:59:60.9Z", "2017-01-01T00:00:00Z"],
            ["20170101T075959.5+0800", "20170101T075960+0800"],
            ["31.12.2016 23:59:59,5", "31.12.2016 23:59:60"],
            ["23:59:59.5", "23:59:60.25"],
            ["13.03.26 23:59:59", "14.03.26 00:00:01"],
            ["26.03.30 23:59:59", "26.03.31 00:00:01"],
            ["12/31/99 23:59:59", "01/01/00 00:00:01"],
        ] {
            assert!(read(&rising).unwrap().is_sorted_by(|one, next| one < next), "{rising:?}");
        }
    }

    #[test]
    fn a_doubtful_time_gets_a_message() {
        for (texts, part) in [
            (&["01/02/2026 10:00:01"][..], "its day or its month"),
            (&["26/03/01 10:00:01"], "its day or its month"),
            (&["26.03.31 23:59:59", "26.04.01 00:00:01"], "the day or the year"),
            (&["31.12.25 23:59:59", "01.01.26 00:00:01"], "the day or the year"),
            (&["26-Mar-31 23:59:59", "26-Apr-01 00:00:01"], "the day or the year"),
            (&["26.03.31 23:59:59", "2026-04-01 00:00:01"], "the day or the year"),
            (&["2026/3/31 23:59:59", "26.04.01 00:00:01"], "the day or the year"),
            (&["13/02/2026 10:00:01", "02/14/2026 10:00:01"], "expected a number"),
            (&["2026-03-01 10:00:01+00", "2026-03-01 10:00:02"], "cannot be compared"),
            (&["2026-10-25 02:59:59 CEST", "2026-10-25 02:00:00 CET"], "cannot be compared"),
            (&["5", "2026-03-01"], "cannot be compared"),
            (&["23:59:59", "00:00:01"], "another day"),
            (&["00:01.5"], "expected a number"),
            (&["2026-02-30 10:00:01"], "expected a number"),
            (&["2026/3/1 下午 14:00:01"], "expected a number"),
            (&["soon"], "expected a number"),
        ] {
            let error = read(texts).unwrap_err();
            assert!(error.message.as_str().contains(part), "{texts:?}");
            assert_eq!(error.needs_order, part.contains("day or"), "{texts:?}");
        }
    }

    #[test]
    fn a_stated_order_decides_the_dates_that_need_one() {
        for (order, text, date) in [
            ("dmy", "01/02/2026", "2026-02-01"),
            ("MDY", "01/02/2026", "2026-01-02"),
            ("mdy", "01.02.26", "2026-01-02"),
            ("dmy", "26.03.31", "2031-03-26"),
            ("ymd", "26/03/31", "2026-03-31"),
            ("dmy", "26-Mar-31", "2031-03-26"),
            ("ymd", "26-Mar-31", "2026-03-31"),
            ("dmy", "2026/1/2", "2026-01-02"),
            ("mdy", "1 Feb 2026", "2026-02-01"),
            ("ymd", "Feb 1, 26", "2026-02-01"),
        ] {
            let found = read_in(order, &[&format!("{text} 10:00:01"), date]).unwrap();
            assert_eq!(
                found,
                read(&[&format!("{date} 10:00:01"), date]).unwrap(),
                "{order} {text}"
            );
        }
    }

    #[test]
    fn a_date_that_contradicts_the_stated_order_is_refused() {
        for (order, text, words) in [
            ("mdy", "13/02/2026 10:00:01", "month, day, year"),
            ("mdy", "01-Mar-26", "month, day, year"),
            ("dmy", "02/13/2026", "day, month, year"),
            ("dmy", "30/02/2026", "day, month, year"),
            ("ymd", "01/02/2026", "year, month, day"),
        ] {
            let message = read_in(order, &[text]).unwrap_err().message;
            assert_eq!(
                message.as_str(),
                format!("“{text}” is no date in the stated order: {words}")
            );
        }
        assert!("ydm".parse::<DateOrder>().unwrap_err().as_str().contains("dmy, mdy or ymd"));
    }
}
