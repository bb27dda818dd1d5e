//! F-strings: the part of Python's format specification that applies to whole numbers and texts.

use crate::problem::{Checked, Spot, problem};
use crate::run::{Observer, Run};
use crate::tree::Expression;
use crate::value::Value;
use crate::work::TEXT_BYTES_MAX;
use stdx::phrase;

/// What follows a value in braces, such as `!r:>8`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Format {
    conversion: Option<char>,
    fill: Option<char>,
    align: Option<char>,
    has_sign: bool,
    has_zeros: bool,
    width: u8,
    base: Option<char>,
}

impl Format {
    pub fn read(suffix: &str, spot: Spot) -> Checked<Self> {
        match Self::parse(suffix) {
            Some(format) => Ok(format),
            None => problem(
                spot,
                phrase!(
                    "expected {0}, found {1}",
                    "“!r”, “:>8”, “:03d”, “:+”, “:x”, “:b”",
                    format!("“{suffix}”")
                ),
            ),
        }
    }

    fn parse(suffix: &str) -> Option<Self> {
        let (conversion, specification) = suffix.split_once(':').unwrap_or((suffix, ""));
        if !["", "!r", "!s"].contains(&conversion) || specification.contains('{') {
            return None;
        }
        let mut letters = specification.chars().peekable();
        let has_fill = specification.chars().nth(1).is_some_and(|it| "<>^".contains(it));
        let fill = letters.next_if(|_| has_fill);
        let mut take = |any: &str| letters.next_if(|it| any.contains(*it));
        let (align, has_sign, has_zeros) = (take("<>^"), take("+").is_some(), take("0").is_some());
        let digits: String = std::iter::from_fn(|| take("0123456789")).collect();
        let width = if digits.is_empty() { 0 } else { digits.parse().ok()? };
        let (conversion, base) = (conversion.chars().nth(1), take("sdbx"));
        letters.next().is_none().then_some(Format {
            conversion,
            fill,
            align,
            has_sign,
            has_zeros,
            width,
            base,
        })
    }

    /// Formats a value. Returns `None` if the format specification does not apply to the value's type.
    fn apply(self, value: &Value) -> Option<String> {
        let (sign, body, align) = match (value, self.base) {
            (Value::Text(text), None | Some('s')) if !self.has_sign => ("", text.to_string(), '<'),
            (_, Some('s')) => return None,
            (_, base) => {
                let number = value.number()?;
                let size = number.unsigned_abs();
                let digits = match base {
                    Some('b') => format!("{size:b}"),
                    Some('x') => format!("{size:x}"),
                    _ => size.to_string(),
                };
                let plus = if self.has_sign { "+" } else { "" };
                (
                    if number < 0 { "-" } else { plus },
                    digits,
                    if self.has_zeros { '=' } else { '>' },
                )
            }
        };
        let room = usize::from(self.width).saturating_sub(sign.len() + body.chars().count());
        let fill = self.fill.unwrap_or(if self.has_zeros { '0' } else { ' ' }).to_string();
        let [left, middle, right] = match self.align.unwrap_or(align) {
            '<' => [0, 0, room],
            '>' => [room, 0, 0],
            '=' => [0, room, 0],
            _ => [room / 2, 0, room - room / 2],
        }
        .map(|count| fill.repeat(count));
        Some(left + sign + &middle + &body + &right)
    }
}

impl<O: Observer> Run<'_, O> {
    pub(crate) fn f_string(
        &mut self,
        pieces: &[(Expression, Format)],
        spot: Spot,
    ) -> Checked<Value> {
        let mut text = String::new();
        for (value, format) in pieces {
            let mut value = self.value(value)?;
            match format.conversion {
                Some('r') => value = Value::text(&self.repr(&value, spot)?),
                Some(_) => value = Value::text(&self.print(&value, spot)?),
                None => {}
            }
            if (Format { conversion: None, ..*format }) == Format::default() {
                text += &self.print(&value, spot)?;
            } else if let Some(piece) = format.apply(&value.concrete()) {
                text += &piece;
            } else {
                return problem(
                    spot,
                    format!("this format does not work for {}", self.kind(&value)),
                );
            }
            if text.len() > TEXT_BYTES_MAX {
                return self.too_long(spot);
            }
        }
        self.text(&[&text], spot)
    }
}
