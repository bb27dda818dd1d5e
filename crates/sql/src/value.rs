//! Values, and the keys by which they are ordered.

use std::fmt;
use std::sync::Arc;

use jiff::SignedDuration;
use jiff::civil::{Date, DateTime};
use rust_decimal::Decimal;

use crate::collation::Collation;

/// The values of a row, by column.
pub type Row = Arc<[Value]>;

/// A value of SQL.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Value {
    /// NULL.
    Null,
    /// A boolean, which only PostgreSQL has. MySQL's booleans are the numbers 0 and 1.
    Boolean(bool),
    /// An integer or a decimal.
    Number(Number),
    /// A text.
    Text(Arc<str>),
    /// A date or a timestamp.
    Time(Time),
}

/// An exact number of up to 28 digits. It prints all digits of its scale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Number(pub(crate) Decimal);

impl Number {
    /// The number, if its type has no fractional digits.
    pub fn integer(self) -> Option<i128> {
        (self.0.scale() == 0).then(|| self.0.mantissa())
    }
}

/// A date or a timestamp, without a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Time {
    pub(crate) at: DateTime,
    pub(crate) is_date: bool,
}

impl Time {
    /// Reads `2030-01-31`, optionally followed by `12:00` or `12:00:00`.
    pub(crate) fn parse(text: &str) -> Option<Time> {
        let text = text.trim();
        // jiff also accepts offsets and fractions, which the model would drop.
        let is_plain = text.bytes().all(|byte| byte.is_ascii_digit() || b"-: T".contains(&byte));
        if !is_plain || text.matches('-').count() != 2 {
            return None;
        }
        Some(Time { at: text.parse().ok()?, is_date: text.len() == 10 })
    }

    /// A timestamp that is truncated to `digits` fractional digits of a second.
    pub(crate) fn truncated(at: DateTime, digits: u8) -> Time {
        let excess = at.subsec_nanosecond() % 10_i32.pow(9 - u32::from(digits));
        Time { at: at.saturating_sub(SignedDuration::from_nanos(excess.into())), is_date: false }
    }

    pub(crate) fn date(date: Date) -> Time {
        Time { at: date.into(), is_date: true }
    }
}

impl Value {
    pub(crate) fn number(number: impl Into<Decimal>) -> Value {
        let mut number: Decimal = number.into();
        if number.is_zero() {
            number.set_sign_positive(true);
        }
        Value::Number(Number(number))
    }

    pub(crate) fn text(text: &str) -> Value {
        Value::Text(text.into())
    }

    pub(crate) fn is_null(&self) -> bool {
        *self == Value::Null
    }

    pub(crate) fn decimal(&self) -> Option<Decimal> {
        match self {
            Value::Number(number) => Some(number.0),
            _ => None,
        }
    }

    pub(crate) fn integer(&self) -> Option<i128> {
        Number(self.decimal()?).integer()
    }

    /// The value as a condition; `None` for unknown.
    pub(crate) fn truth(&self) -> Option<bool> {
        match self {
            Value::Boolean(truth) => Some(*truth),
            _ => self.decimal().map(|number| !number.is_zero()),
        }
    }

    pub(crate) fn key_part(&self, collation: Collation) -> KeyPart {
        match self {
            Value::Null => KeyPart::Null,
            Value::Boolean(truth) => KeyPart::Number(u8::from(*truth).into()),
            Value::Number(number) => KeyPart::Number(number.0),
            Value::Text(text) => KeyPart::Text(collation.sort_key(text)),
            Value::Time(time) => KeyPart::Time(time.at),
        }
    }

    /// The value as SQL writes it.
    pub fn literal(&self) -> String {
        match self {
            Value::Text(text) => format!("'{}'", text.replace('\'', "''")),
            Value::Time(_) => format!("'{self}'"),
            _ => self.to_string(),
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.write_str("NULL"),
            Value::Boolean(truth) => write!(f, "{truth}"),
            Value::Number(number) => write!(f, "{}", number.0),
            Value::Text(text) => f.write_str(text),
            Value::Time(Time { at, is_date: true }) => write!(f, "{}", at.date()),
            Value::Time(Time { at, .. }) => write!(f, "{} {}", at.date(), at.time()),
        }
    }
}

/// A value in a form whose derived order is the order of SQL, with NULL first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum KeyPart {
    Null,
    Number(Decimal),
    Text(Arc<str>),
    Time(DateTime),
}

/// The key of an index record.
pub(crate) type Key = Arc<[KeyPart]>;

/// Sorts rows by their values, with NULL first and texts by code point.
pub(crate) fn sort_rows(rows: &mut [Row]) {
    rows.sort_by_cached_key(|row| {
        Vec::from_iter(row.iter().map(|value| value.key_part(Collation::BINARY)))
    });
}
