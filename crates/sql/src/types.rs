//! The types of columns and expressions, and the conversion of a value that is stored.

use rust_decimal::{Decimal, RoundingStrategy};
use stdx::{Phrase, phrase};

use crate::collation::Collation;
use crate::level::Database;
use crate::reply::{Failure, Stop};
use crate::value::{Time, Value};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Type {
    /// The type of the literal NULL.
    Null,
    Boolean,
    Integer {
        bits: u8,
        is_unsigned: bool,
    },
    /// An exact decimal number. `size` is the precision and the scale.
    Decimal {
        size: Option<(u32, u32)>,
        is_unsigned: bool,
    },
    /// A character string. `is_fixed` is true for `CHAR`.
    Text {
        length: Option<usize>,
        is_fixed: bool,
        collation: Collation,
    },
    Date,
    /// A date with a time of day. `digits` is the number of fractional digits of a second.
    Timestamp {
        digits: u8,
    },
}

impl Type {
    pub const INT: Type = Type::Integer { bits: 32, is_unsigned: false };
    pub(crate) const BIGINT: Type = Type::Integer { bits: 64, is_unsigned: false };
    pub const DECIMAL: Type = Type::Decimal { size: None, is_unsigned: false };

    pub(crate) const TIMESTAMP: Type = Type::Timestamp { digits: 6 };

    pub fn text(collation: Collation) -> Type {
        Type::Text { length: None, is_fixed: false, collation }
    }

    /// The type of a condition.
    pub fn truth(database: Database) -> Type {
        if database.is_mysql() { Type::INT } else { Type::Boolean }
    }

    pub(crate) fn is_integer(self) -> bool {
        matches!(self, Type::Integer { .. })
    }

    pub fn is_number(self) -> bool {
        matches!(self, Type::Integer { .. } | Type::Decimal { .. })
    }

    pub fn is_text(self) -> bool {
        matches!(self, Type::Text { .. })
    }

    pub fn is_time(self) -> bool {
        matches!(self, Type::Date | Type::Timestamp { .. })
    }

    pub(crate) fn is_comparable_with(self, other: Type) -> bool {
        self == Type::Null || other == Type::Null || self.family() == other.family()
    }

    pub fn collation(self) -> Collation {
        match self {
            Type::Text { collation, .. } => collation,
            _ => Collation::BINARY,
        }
    }

    pub fn family(self) -> Phrase {
        match self {
            Type::Null => Phrase::Plain("NULL".to_owned()),
            Type::Boolean => phrase!("a boolean"),
            Type::Integer { .. } | Type::Decimal { .. } => phrase!("a number"),
            Type::Text { .. } => phrase!("a text"),
            Type::Date | Type::Timestamp { .. } => phrase!("a date"),
        }
    }

    /// Rounds a value to this type, or fails as a server in strict mode does.
    pub fn convert(self, value: Value, database: Database) -> Result<Value, Stop> {
        match (self, value) {
            (_, Value::Null) => Ok(Value::Null),
            (Type::Integer { bits, is_unsigned }, Value::Number(number)) => {
                let number = rounded(number.0, 0);
                let range = match is_unsigned {
                    true => 0..1 << bits,
                    false => -(1 << (bits - 1))..1 << (bits - 1),
                };
                in_range(number, range.contains(&number.mantissa()))
            }
            (Type::Decimal { size, is_unsigned }, Value::Number(number)) => {
                let number = size.map_or(number.0, |(_, scale)| rounded(number.0, scale));
                let digits =
                    number.mantissa().unsigned_abs().checked_ilog10().map_or(0, |it| it + 1);
                let fits = size.is_none_or(|(precision, _)| digits <= precision);
                in_range(number, fits && !(is_unsigned && number < Decimal::ZERO))
            }
            (Type::Text { length, is_fixed, .. }, value) => {
                fitted(&value.to_string(), length, is_fixed, database)
            }
            (Type::Date, Value::Time(time)) => Ok(Value::Time(Time::date(time.at.date()))),
            (Type::Timestamp { digits }, Value::Time(time)) => {
                Ok(Value::Time(Time::truncated(time.at, digits)))
            }
            (Type::Integer { .. } | Type::Decimal { .. }, Value::Text(text)) => {
                let number = Decimal::from_str_exact(text.trim()).map_err(|_| {
                    Stop::Unmodelled(phrase!("“{0}” is used as a number, but is none", text))
                })?;
                self.convert(Value::number(number), database)
            }
            (_, value) => Ok(value),
        }
    }
}

/// A number with exactly `scale` fractional digits. Both servers round halves away from zero.
pub(crate) fn rounded(number: Decimal, scale: u32) -> Decimal {
    let mut number = number.round_dp_with_strategy(scale, RoundingStrategy::MidpointAwayFromZero);
    number.rescale(scale);
    number
}

fn in_range(number: Decimal, fits: bool) -> Result<Value, Stop> {
    if fits { Ok(Value::number(number)) } else { Err(Failure::OutOfRange.into()) }
}

fn fitted(
    text: &str,
    length: Option<usize>,
    is_fixed: bool,
    database: Database,
) -> Result<Value, Stop> {
    let trimmed = text.trim_end_matches(' ');
    let Some(length) = length else {
        return Ok(Value::text(if is_fixed { trimmed } else { text }));
    };
    if trimmed.chars().count() > length {
        return Err(Failure::TooLong.into());
    }
    Ok(Value::text(&match (is_fixed, database) {
        (true, Database::MySql) => trimmed.to_owned(),
        (true, Database::PostgreSql) => format!("{trimmed:length$}"),
        (false, _) => text.chars().take(length).collect(),
    }))
}
