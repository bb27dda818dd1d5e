//! Binary operators and `CASE`.

use sqlparser::ast::{BinaryOperator, CaseWhen, Expr, Interval};
use stdx::phrase;

use super::binder::{Binder, Typed};
use crate::collation::Collation;
use crate::expression::{Arithmetic, Comparison, Operator};
use crate::refusal::{Position, Refusal};
use crate::types::Type;
use crate::value::Value;

/// The units of an interval that have a fixed length, in seconds.
const UNITS: [(&str, i64); 5] =
    [("second", 1), ("minute", 60), ("hour", 3_600), ("day", 86_400), ("week", 604_800)];

impl Binder<'_> {
    pub(super) fn binary(
        &mut self,
        left: &Expr,
        operator: &BinaryOperator,
        right: &Expr,
    ) -> Result<Typed, Refusal> {
        use BinaryOperator::*;
        if matches!(operator, And | Or) {
            let operands = vec![self.truth(left)?, self.truth(right)?];
            return Ok(
                self.test(if *operator == And { Operator::And } else { Operator::Or }, operands)
            );
        }
        if let (Plus | Minus, Expr::Interval(_)) = (operator, right) {
            return self.shifted(left, right, *operator == Minus);
        }
        let operands = vec![self.bind(left)?, self.bind(right)?];
        let is_mysql = self.database.is_mysql();
        match operator {
            Lt => self.compare(Comparison::Less, operands),
            LtEq => self.compare(Comparison::AtMost, operands),
            Eq => self.compare(Comparison::Equal, operands),
            NotEq => self.compare(Comparison::Unequal, operands),
            GtEq => self.compare(Comparison::AtLeast, operands),
            Gt => self.compare(Comparison::Greater, operands),
            Plus => self.arithmetic(Arithmetic::Add, operands, false),
            Minus => self.arithmetic(Arithmetic::Subtract, operands, false),
            Multiply => self.arithmetic(Arithmetic::Multiply, operands, false),
            Modulo => self.arithmetic(Arithmetic::Remainder, operands, false),
            Divide => self.arithmetic(Arithmetic::Divide, operands, is_mysql),
            // In MySQL, `||` is OR.
            StringConcat if !is_mysql => {
                Ok(self.concatenation(operands.into_iter().map(Typed::unpadded).collect()))
            }
            _ => Err(operands[0].at.refuse(phrase!(
                "{0} is not modelled for {1}",
                operator.to_string(),
                self.database
            ))),
        }
    }

    pub(super) fn compare(
        &self,
        comparison: Comparison,
        operands: Vec<Typed>,
    ) -> Result<Typed, Refusal> {
        let (operands, kind) = self.unify(operands)?;
        Ok(self.test(Operator::Compare(comparison, kind.collation()), operands))
    }

    /// Binds `IN` on row values, such as `(a, b) IN ((1, 2), (3, 4))`.
    pub(super) fn row_in(&mut self, row: &[Expr], list: &[Expr]) -> Result<Typed, Refusal> {
        let mut alternatives = Vec::new();
        for member in list {
            let values = match member {
                Expr::Tuple(values) if values.len() == row.len() => values,
                _ => return Err(self.unmodelled(member)),
            };
            let mut equalities = Vec::new();
            for (column, value) in row.iter().zip(values) {
                let operands = vec![self.repeated(column)?, self.bind(value)?];
                equalities.push(self.compare(Comparison::Equal, operands)?);
            }
            alternatives.push(self.test(Operator::And, equalities));
        }
        match alternatives.is_empty() {
            true => Err(self.unmodelled(&row[0])),
            false => Ok(self.test(Operator::Or, alternatives)),
        }
    }

    pub(super) fn concatenation(&self, operands: Vec<Typed>) -> Typed {
        let column = operands.iter().find(|it| it.kind.is_text() && it.literal_text().is_none());
        let collation =
            column.map_or(Collation::default_of(self.database), |it| it.kind.collation());
        Typed { kind: Type::text(collation), ..self.test(Operator::Concatenate, operands) }
    }

    /// Builds an arithmetic expression. `is_fractional` is true if the result is a decimal even for integer
    /// operands.
    pub(super) fn arithmetic(
        &self,
        operation: Arithmetic,
        operands: Vec<Typed>,
        is_fractional: bool,
    ) -> Result<Typed, Refusal> {
        let numbers = operands.into_iter().map(|operand| self.coerce(operand, Type::DECIMAL));
        let (operands, widest) = self.unify(numbers.collect::<Result<_, _>>()?)?;
        // MySQL computes in 64 bits, and the result is unsigned if an operand is.
        let signed_by = if operation == Arithmetic::Remainder { &operands[..1] } else { &operands };
        let is_unsigned =
            signed_by.iter().any(|it| matches!(it.kind, Type::Integer { is_unsigned: true, .. }));
        let kind = match widest {
            Type::Integer { .. } if !self.database.is_mysql() => widest,
            Type::Integer { .. } if !is_fractional => Type::Integer { bits: 64, is_unsigned },
            _ => Type::DECIMAL,
        };
        Ok(Typed { kind, ..self.test(Operator::Arithmetic(operation, kind), operands) })
    }

    /// A time plus or minus an interval.
    pub(super) fn shifted(
        &mut self,
        time: &Expr,
        interval: &Expr,
        is_back: bool,
    ) -> Result<Typed, Refusal> {
        let seconds =
            if let Expr::Interval(interval) = interval { seconds(interval) } else { None };
        let seconds = seconds.ok_or_else(|| self.unmodelled(interval))?;
        let time = self.bind(time)?;
        let keeps_date =
            self.database.is_mysql() && time.kind == Type::Date && seconds % 86_400 == 0;
        let operator = Operator::AddSeconds(if is_back { -seconds } else { seconds });
        let sum = self.test(operator, vec![self.coerce(time, Type::TIMESTAMP)?]);
        let kind = if keeps_date { Type::Date } else { Type::TIMESTAMP };
        Ok(Typed { kind, ..self.test(Operator::Convert(kind), vec![sum]) })
    }

    /// Converts the alternative results of `CASE`, `COALESCE` or `GREATEST` to one common type.
    pub(super) fn alternatives(&self, operands: Vec<Typed>) -> Result<(Vec<Typed>, Type), Refusal> {
        if let Some(text) = operands.iter().find(|it| it.kind.is_text())
            && self.database.is_mysql()
            && operands.iter().any(|it| it.kind.is_number())
        {
            return Err(text.at.refuse(phrase!(
                "this is {0}; expected {1}",
                text.kind.family(),
                Type::INT.family()
            )));
        }
        self.unify(operands)
    }

    pub(super) fn case(
        &mut self,
        subject: Option<&Expr>,
        branches: &[CaseWhen],
        otherwise: Option<&Expr>,
        at: Position,
    ) -> Result<Typed, Refusal> {
        let subject = subject.map(|subject| self.repeated(subject)).transpose()?;
        let mut conditions = Vec::new();
        for CaseWhen { condition, .. } in branches {
            conditions.push(match subject.clone() {
                Some(subject) => {
                    let value = self.bind(condition)?;
                    self.compare(Comparison::Equal, vec![subject, value])?
                }
                None => self.truth(condition)?,
            });
        }
        let mut results = self.bind_all(branches.iter().map(|it| &it.result).chain(otherwise))?;
        results.extend(otherwise.is_none().then(|| Typed::constant(Value::Null, Type::Null, at)));
        self.choice(conditions, results, at)
    }

    /// Builds a `CASE` expression. `results` has one more member than `conditions`, for `ELSE`.
    pub(super) fn choice(
        &self,
        conditions: Vec<Typed>,
        results: Vec<Typed>,
        at: Position,
    ) -> Result<Typed, Refusal> {
        let (results, kind) = self.alternatives(results)?;
        let mut conditions = conditions.into_iter();
        let operands =
            results.into_iter().flat_map(|result| conditions.next().into_iter().chain([result]));
        Ok(Typed::apply(Operator::Case, operands.collect(), kind, at))
    }
}

/// The length of `INTERVAL 5 MINUTE` or `INTERVAL '5 minutes'`.
fn seconds(interval: &Interval) -> Option<i64> {
    let text = interval.to_string().to_ascii_lowercase().replace('\'', " ");
    let [_, count, unit] = Vec::from_iter(text.split_whitespace())[..] else { return None };
    let (_, length) = UNITS.iter().find(|(name, _)| *name == unit.trim_end_matches('s'))?;
    Some(i64::from(count.parse::<i32>().ok()?) * length)
}
