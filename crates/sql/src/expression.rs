//! Expressions with resolved names and types, and their evaluation.

use std::cmp::Ordering;

use jiff::SignedDuration;
use jiff::civil::DateTime;
use rust_decimal::Decimal;
use stdx::phrase;

use crate::clock;
use crate::collation::Collation;
use crate::level::Database;
use crate::limits::TEXT_MAX;
use crate::reply::{Failure, Stop};
use crate::types::{Type, rounded};
use crate::value::{Time, Value};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Expression {
    Constant(Value),
    /// A column of the current row, or in an aggregating query the value of an aggregate.
    Column(usize),
    /// A column of the row that an upsert could not insert.
    Proposed(usize),
    /// A value that the client took from an earlier reply, by its index among the statement's variables.
    Variable(usize),
    /// The current time, with the given number of fractional digits of a second.
    Now {
        digits: u8,
    },
    Apply(Operator, Vec<Expression>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Operator {
    And,
    Or,
    Not,
    IsNull,
    Compare(Comparison, Collation),
    /// The first operand is compared with each of the others.
    In(Collation),
    Like(Collation),
    /// An arithmetic operation, with the type of its result.
    Arithmetic(Arithmetic, Type),
    AddSeconds(i64),
    Convert(Type),
    /// `CASE`. The operands alternate between conditions and results, and end with the result for `ELSE`.
    Case,
    Coalesce,
    /// `GREATEST` or `LEAST`.
    Extreme(Ordering, Collation),
    Concatenate,
    Absolute,
    Length {
        counts_bytes: bool,
    },
    Upper,
    Lower,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Comparison {
    Less,
    AtMost,
    Equal,
    Unequal,
    AtLeast,
    Greater,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Arithmetic {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
}

/// The values that an expression can refer to.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'a> {
    pub database: Database,
    pub variables: &'a [Option<Value>],
    pub row: &'a [Value],
    pub proposed: &'a [Value],
    /// True if the statement writes. In MySQL, division by zero is an error in a write, and NULL in a query.
    pub is_write: bool,
    pub now: DateTime,
}

impl<'a> Scope<'a> {
    pub fn new(database: Database) -> Self {
        Scope {
            database,
            variables: &[],
            row: &[],
            proposed: &[],
            is_write: false,
            now: clock::START,
        }
    }

    pub fn at(self, row: &'a [Value]) -> Self {
        Scope { row, ..self }
    }

    fn truth(self, truth: Option<bool>) -> Value {
        truth.map_or(Value::Null, |truth| Value::of_truth(truth, self.database))
    }
}

impl Value {
    pub(crate) fn of_truth(truth: bool, database: Database) -> Value {
        if database.is_mysql() { Value::number(u8::from(truth)) } else { Value::Boolean(truth) }
    }
}

impl Comparison {
    /// The comparison with its operands exchanged.
    pub fn mirrored(self) -> Comparison {
        match self {
            Comparison::Less => Comparison::Greater,
            Comparison::AtMost => Comparison::AtLeast,
            Comparison::AtLeast => Comparison::AtMost,
            Comparison::Greater => Comparison::Less,
            symmetric => symmetric,
        }
    }

    pub(crate) fn negated(self) -> Comparison {
        match self {
            Comparison::Less => Comparison::AtLeast,
            Comparison::AtMost => Comparison::Greater,
            Comparison::Equal => Comparison::Unequal,
            Comparison::Unequal => Comparison::Equal,
            Comparison::AtLeast => Comparison::Less,
            Comparison::Greater => Comparison::AtMost,
        }
    }

    fn accepts(self, order: Ordering) -> bool {
        match self {
            Comparison::Less => order.is_lt(),
            Comparison::AtMost => order.is_le(),
            Comparison::Equal => order.is_eq(),
            Comparison::Unequal => order.is_ne(),
            Comparison::AtLeast => order.is_ge(),
            Comparison::Greater => order.is_gt(),
        }
    }
}

impl Expression {
    /// True if `test` holds for this expression or for any part of it.
    pub fn any(&self, test: &impl Fn(&Expression) -> bool) -> bool {
        test(self)
            || matches!(self, Expression::Apply(_, operands) if operands.iter().any(|it| it.any(test)))
    }

    /// This expression and all its parts.
    pub(crate) fn parts(&self) -> Vec<&Expression> {
        let operands = if let Expression::Apply(_, all) = self { &all[..] } else { &[] };
        std::iter::once(self).chain(operands.iter().flat_map(Self::parts)).collect()
    }

    pub(crate) fn uses(&self, column: usize) -> bool {
        self.any(&|part| *part == Expression::Column(column))
    }

    pub fn is_constant(&self) -> bool {
        !self.any(&|part| matches!(part, Expression::Column(_) | Expression::Proposed(_)))
    }

    pub(crate) fn uses_only(&self, columns: &[usize]) -> bool {
        !self.any(&|part| matches!(part, Expression::Column(column) if !columns.contains(column)))
    }

    /// The operands of nested `AND`s.
    pub(crate) fn conjuncts(&self) -> Vec<&Expression> {
        match self {
            Expression::Apply(Operator::And, all) => all.iter().flat_map(Self::conjuncts).collect(),
            single => vec![single],
        }
    }

    pub fn holds(&self, scope: Scope<'_>) -> Result<bool, Stop> {
        Ok(self.evaluate(scope)?.truth() == Some(true))
    }

    pub fn evaluate(&self, scope: Scope<'_>) -> Result<Value, Stop> {
        match self {
            Expression::Constant(value) => Ok(value.clone()),
            Expression::Column(column) => Ok(scope.row[*column].clone()),
            Expression::Proposed(column) => Ok(scope.proposed[*column].clone()),
            Expression::Variable(slot) => Ok(scope.variables[*slot].clone().unwrap_or(Value::Null)),
            Expression::Now { digits } => Ok(Value::Time(Time::truncated(scope.now, *digits))),
            Expression::Apply(Operator::And, operands) => connect(operands, false, scope),
            Expression::Apply(Operator::Or, operands) => connect(operands, true, scope),
            Expression::Apply(Operator::Case, operands) => case(operands, scope),
            Expression::Apply(Operator::Coalesce, operands) => {
                let mut values = operands.iter().map(|operand| operand.evaluate(scope));
                values.find(|value| *value != Ok(Value::Null)).unwrap_or(Ok(Value::Null))
            }
            Expression::Apply(operator, operands) => {
                apply(*operator, &evaluate_all(operands, scope)?, scope)
            }
        }
    }
}

pub(crate) fn evaluate_all(all: &[Expression], scope: Scope<'_>) -> Result<Vec<Value>, Stop> {
    all.iter().map(|expression| expression.evaluate(scope)).collect()
}

/// `AND` or `OR` in three-valued logic. `decisive` is the truth value that ends the evaluation.
fn connect(operands: &[Expression], decisive: bool, scope: Scope<'_>) -> Result<Value, Stop> {
    let mut result = Some(!decisive);
    for operand in operands {
        match operand.evaluate(scope)?.truth() {
            Some(truth) if truth == decisive => return Ok(scope.truth(Some(decisive))),
            Some(_) => {}
            None => result = None,
        }
    }
    Ok(scope.truth(result))
}

fn case(operands: &[Expression], scope: Scope<'_>) -> Result<Value, Stop> {
    for branch in operands.chunks(2) {
        match branch {
            [condition, _] if !condition.holds(scope)? => {}
            [.., result] => return result.evaluate(scope),
            [] => {}
        }
    }
    Ok(Value::Null)
}

fn apply(operator: Operator, values: &[Value], scope: Scope<'_>) -> Result<Value, Stop> {
    let has_null = values.iter().any(Value::is_null);
    Ok(match (operator, values) {
        (Operator::IsNull, _) => scope.truth(Some(has_null)),
        (Operator::In(collation), [value, list @ ..]) if !value.is_null() => {
            let key = value.key_part(collation);
            let is_found = list.iter().any(|member| member.key_part(collation) == key);
            scope.truth((is_found || !has_null).then_some(is_found))
        }
        // PostgreSQL's GREATEST and LEAST ignore NULL.
        (Operator::Extreme(order, collation), _) if !(has_null && scope.database.is_mysql()) => {
            extreme(values, order, collation)
        }
        _ if has_null => Value::Null,
        (Operator::Not, [value]) => scope.truth(value.truth().map(|truth| !truth)),
        (Operator::Compare(comparison, collation), [left, right]) => {
            let order = left.key_part(collation).cmp(&right.key_part(collation));
            scope.truth(Some(comparison.accepts(order)))
        }
        (Operator::Like(collation), [text, pattern]) => {
            scope.truth(Some(is_like(&text.to_string(), &pattern.to_string(), collation)))
        }
        (Operator::Arithmetic(operation, kind), [Value::Number(left), Value::Number(right)]) => {
            arithmetic(operation, kind, (left.0, right.0), scope)?
        }
        (Operator::AddSeconds(seconds), [Value::Time(time)]) => {
            let at = time.at.checked_add(SignedDuration::from_secs(seconds));
            Value::Time(Time { at: at.map_err(|_| Failure::OutOfRange)?, is_date: false })
        }
        (Operator::Convert(kind), [value]) => kind.convert(value.clone(), scope.database)?,
        (Operator::Concatenate, _) => {
            let text: String = values.iter().map(Value::to_string).collect();
            if text.chars().count() > TEXT_MAX {
                let message = phrase!("a computed text has more than {0} characters", TEXT_MAX);
                return Err(Stop::Unmodelled(message));
            }
            Value::text(&text)
        }
        (Operator::Absolute, [Value::Number(number)]) => Value::number(number.0.abs()),
        (Operator::Length { counts_bytes }, [Value::Text(text)]) => {
            Value::number(if counts_bytes { text.len() } else { text.chars().count() })
        }
        (Operator::Upper, [text]) => Value::text(&text.to_string().to_uppercase()),
        (Operator::Lower, [text]) => Value::text(&text.to_string().to_lowercase()),
        _ => return Err(Stop::Unmodelled(phrase!("an operand has an unexpected type"))),
    })
}

/// The greatest or least value that is not NULL.
pub(crate) fn extreme(values: &[Value], order: Ordering, collation: Collation) -> Value {
    let known = values.iter().filter(|value| !value.is_null());
    let best = known.reduce(|best, value| {
        if value.key_part(collation).cmp(&best.key_part(collation)) == order { value } else { best }
    });
    best.cloned().unwrap_or(Value::Null)
}

pub(crate) fn arithmetic(
    operation: Arithmetic,
    kind: Type,
    (left, right): (Decimal, Decimal),
    scope: Scope<'_>,
) -> Result<Value, Stop> {
    if matches!(operation, Arithmetic::Divide | Arithmetic::Remainder) && right.is_zero() {
        let is_error = scope.is_write || !scope.database.is_mysql();
        return if is_error { Err(Failure::DivisionByZero.into()) } else { Ok(Value::Null) };
    }
    let larger_scale = left.scale().max(right.scale());
    let (result, scale) = match operation {
        Arithmetic::Add => (left.checked_add(right), larger_scale),
        Arithmetic::Subtract => (left.checked_sub(right), larger_scale),
        Arithmetic::Multiply => (left.checked_mul(right), left.scale() + right.scale()),
        Arithmetic::Remainder => (left.checked_rem(right), larger_scale),
        Arithmetic::Divide if kind.is_integer() => {
            (left.checked_div(right).map(|it| it.trunc()), 0)
        }
        Arithmetic::Divide => {
            (left.checked_div(right), quotient_scale(left, right, scope.database))
        }
    };
    match result.map(|result| rounded(result, scale)) {
        Some(result) if result.scale() == scale => {
            kind.convert(Value::number(result), scope.database)
        }
        _ if kind.is_integer() => Err(Failure::OutOfRange.into()),
        _ => Err(Stop::Unmodelled(phrase!("a computed number has more than 28 digits"))),
    }
}

/// The number of fractional digits of a quotient. MySQL adds four digits. PostgreSQL aims at 16 significant
/// digits, estimated in groups of four.
fn quotient_scale(dividend: Decimal, divisor: Decimal, database: Database) -> u32 {
    if database.is_mysql() {
        return dividend.scale() + 4;
    }
    let leading_group = |number: Decimal| {
        let digits = number.mantissa().unsigned_abs();
        let Some(length) = digits.checked_ilog10() else { return (0, 0) };
        let weight = (length as i32 - number.scale() as i32).div_euclid(4);
        let shift = weight * 4 + number.scale() as i32;
        let power = 10_u128.pow(shift.unsigned_abs());
        (weight, if shift < 0 { digits * power } else { digits / power })
    };
    let ((upper_weight, upper), (lower_weight, lower)) =
        (leading_group(dividend), leading_group(divisor));
    let weight = upper_weight - lower_weight - i32::from(upper <= lower);
    ((16 - weight * 4).max(0) as u32).max(dividend.scale()).max(divisor.scale())
}

/// Evaluates `LIKE` by dynamic programming, so that a pattern with many `%` does not take exponential time.
fn is_like(text: &str, pattern: &str, collation: Collation) -> bool {
    let text: Vec<char> = text.chars().map(|character| collation.weight(character)).collect();
    // Whether the pattern so far matches the text's prefix of each length.
    let mut matches = vec![false; text.len() + 1];
    matches[0] = true;
    let mut pattern = pattern.chars();
    while let Some(symbol) = pattern.next() {
        if symbol == '%' {
            for length in 1..matches.len() {
                matches[length] |= matches[length - 1];
            }
            continue;
        }
        let literal = if symbol == '\\' { pattern.next().unwrap_or(symbol) } else { symbol };
        let wanted = (symbol != '_').then(|| collation.weight(literal));
        for length in (1..matches.len()).rev() {
            matches[length] = matches[length - 1] && wanted.is_none_or(|it| it == text[length - 1]);
        }
        matches[0] = false;
    }
    matches[text.len()]
}
