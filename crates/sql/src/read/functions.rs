//! Functions and aggregates.

use std::cmp::Ordering;

use sqlparser::ast::{self, Expr, FunctionArg, FunctionArgExpr, FunctionArguments};
use stdx::phrase;

use super::binder::{Binder, Typed};
use super::data_types;
use crate::collation::Collation;
use crate::expression::{Arithmetic, Expression, Operator};
use crate::refusal::{Position, Refusal};
use crate::statement::{Aggregate, Function};
use crate::types::Type;
use crate::value::Value;

/// The arguments of a plain call, with `None` for `*`.
fn arguments(call: &ast::Function) -> Option<Vec<Option<&Expr>>> {
    let is_plain = call.parameters == FunctionArguments::None
        && call.within_group.is_empty()
        && call.filter.is_none()
        && call.null_treatment.is_none()
        && call.over.is_none();
    match &call.args {
        FunctionArguments::None if is_plain => Some(Vec::new()),
        FunctionArguments::List(list)
            if is_plain && list.duplicate_treatment.is_none() && list.clauses.is_empty() =>
        {
            let each = list.args.iter().map(|argument| match argument {
                FunctionArg::Unnamed(FunctionArgExpr::Expr(expression)) => Some(Some(expression)),
                FunctionArg::Unnamed(FunctionArgExpr::Wildcard) => Some(None),
                _ => None,
            });
            each.collect()
        }
        _ => None,
    }
}

/// The most fractional digits that `ROUND` keeps.
const ROUND_DIGITS_MAX: i128 = 10;

impl Binder<'_> {
    pub(super) fn function(
        &mut self,
        call: &ast::Function,
        at: Position,
    ) -> Result<Typed, Refusal> {
        let name = call.name.to_string().to_ascii_uppercase();
        let typed = match (name.as_str(), arguments(call).as_deref()) {
            ("COUNT", Some(&[argument])) => Some(self.aggregate(&name, argument, at)?),
            ("SUM" | "AVG" | "MIN" | "MAX", Some(&[argument @ Some(_)])) => {
                Some(self.aggregate(&name, argument, at)?)
            }
            (_, Some(arguments)) if arguments.iter().all(Option::is_some) => {
                self.scalar(&name, &Vec::from_iter(arguments.iter().copied().flatten()), at)?
            }
            _ => None,
        };
        typed.ok_or_else(|| {
            at.refuse(phrase!("this call of {0} is not modelled for {1}", name, self.database))
        })
    }

    fn aggregate(
        &mut self,
        name: &str,
        argument: Option<&Expr>,
        at: Position,
    ) -> Result<Typed, Refusal> {
        let Some(mut aggregates) = self.aggregates.take() else {
            return Err(at.refuse(phrase!("{0} is allowed only in the list after SELECT", name)));
        };
        let bare_column = self.bare_column;
        let mut argument = match argument {
            Some(argument) => self.bind(argument)?,
            None => Typed::constant(Value::number(1), Type::INT, at),
        };
        let collation = argument.kind.collation();
        let is_small =
            matches!(argument.kind, Type::Integer { bits: ..64, .. }) && !self.database.is_mysql();
        let (function, kind) = match name {
            "COUNT" => (Function::Count, Type::BIGINT),
            "MIN" => (Function::Extreme(Ordering::Less, collation), argument.kind),
            "MAX" => (Function::Extreme(Ordering::Greater, collation), argument.kind),
            "SUM" => (Function::Sum, if is_small { Type::BIGINT } else { Type::DECIMAL }),
            _ => (Function::Average, Type::DECIMAL),
        };
        if matches!(function, Function::Sum | Function::Average) {
            argument = self.coerce(argument, Type::DECIMAL)?;
        }
        let expression = Expression::Column(aggregates.len());
        aggregates.push(Aggregate { function, argument: argument.expression });
        (self.aggregates, self.bare_column) = (Some(aggregates), bare_column);
        Ok(Typed { expression, kind, at })
    }

    fn scalar(
        &mut self,
        name: &str,
        arguments: &[&Expr],
        at: Position,
    ) -> Result<Option<Typed>, Refusal> {
        let is_mysql = self.database.is_mysql();
        let now = |digits, kind| Typed { expression: Expression::Now { digits }, kind, at };
        Ok(Some(match (name, arguments) {
            ("NOW" | "CURRENT_TIMESTAMP" | "LOCALTIMESTAMP", [] | [Expr::Value(_)]) => {
                let digits = arguments.first().map(|it| it.to_string().parse().unwrap_or(u64::MAX));
                match data_types::timestamp(digits, self.database) {
                    Some(kind @ Type::Timestamp { digits }) => now(digits, kind),
                    _ => return Ok(None),
                }
            }
            ("CURRENT_DATE" | "CURDATE", []) => {
                let time = now(6, Type::TIMESTAMP);
                Typed::apply(Operator::Convert(Type::Date), vec![time], Type::Date, at)
            }
            ("DATE_ADD" | "DATE_SUB", [time, interval]) if is_mysql => {
                self.shifted(time, interval, name == "DATE_SUB")?
            }
            ("VALUES", [Expr::Identifier(column)]) if is_mysql && self.proposed.is_some() => {
                let mut typed = self.column(None, column)?;
                if let Expression::Column(column) = typed.expression {
                    typed.expression = Expression::Proposed(column);
                }
                typed
            }
            ("IF", [condition, then, otherwise]) if is_mysql => {
                let (condition, results) =
                    (self.truth(condition)?, self.bind_all([*then, otherwise])?);
                self.choice(vec![condition], results, at)?
            }
            (_, []) => return Ok(None),
            _ => {
                let operands = self.bind_all(arguments.iter().copied())?;
                return self.strict(name, operands, at);
            }
        }))
    }

    /// A function of the values of one or more operands.
    fn strict(
        &self,
        name: &str,
        mut operands: Vec<Typed>,
        at: Position,
    ) -> Result<Option<Typed>, Refusal> {
        let is_mysql = self.database.is_mysql();
        Ok(Some(match (name, operands.len()) {
            ("COALESCE" | "GREATEST" | "LEAST", _) | ("IFNULL", 2)
                if is_mysql || name != "IFNULL" =>
            {
                let (operands, kind) = self.alternatives(operands)?;
                let operator = match name {
                    "GREATEST" => Operator::Extreme(Ordering::Greater, kind.collation()),
                    "LEAST" => Operator::Extreme(Ordering::Less, kind.collation()),
                    _ => Operator::Coalesce,
                };
                Typed::apply(operator, operands, kind, at)
            }
            ("CONCAT", _) if is_mysql => self.concatenation(operands),
            // PostgreSQL's CONCAT ignores NULL.
            ("CONCAT", _) => {
                let empty = Typed::constant(Value::text(""), Type::Null, at);
                let known = |it: Typed| Typed {
                    kind: it.kind,
                    ..self.test(Operator::Coalesce, vec![it, empty.clone()])
                };
                self.concatenation(operands.into_iter().map(known).collect())
            }
            ("LENGTH" | "CHAR_LENGTH", 1) => {
                let text =
                    self.coerce(operands.remove(0), Type::text(Collation::BINARY))?.unpadded();
                let counts_bytes = is_mysql && name == "LENGTH";
                Typed::apply(Operator::Length { counts_bytes }, vec![text], Type::INT, at)
            }
            ("ROUND", 1 | 2) => {
                let digits = operands.get(1).map_or(Some(0), |it| match &it.expression {
                    Expression::Constant(value) => {
                        value.integer().filter(|it| (0..=ROUND_DIGITS_MAX).contains(it))
                    }
                    _ => None,
                });
                let (Some(digits), number) =
                    (digits, self.coerce(operands.remove(0), Type::DECIMAL)?)
                else {
                    return Ok(None);
                };
                let kind = match number.kind {
                    Type::Integer { .. } if is_mysql => number.kind,
                    // MySQL does not pad a number with zeros when it is rounded to more digits than it has.
                    Type::Decimal { size: Some((_, scale)), .. }
                        if is_mysql && scale < digits as u32 =>
                    {
                        number.kind
                    }
                    _ => {
                        Type::Decimal { size: Some((u32::MAX, digits as u32)), is_unsigned: false }
                    }
                };
                Typed::apply(Operator::Convert(kind), vec![number], kind, at)
            }
            // Sleeping does nothing here: the order of the steps already determines what runs in the
            // meantime.
            ("SLEEP", 1) if is_mysql => Typed::constant(Value::number(0), Type::INT, at),
            ("PG_SLEEP", 1) if !is_mysql => {
                Typed::constant(Value::text(""), Type::text(Collation::BINARY), at)
            }
            ("MOD", 2) => self.arithmetic(Arithmetic::Remainder, operands, false)?,
            ("ABS" | "UPPER" | "LOWER", 1) => {
                let (operator, wanted) = match name {
                    "ABS" => (Operator::Absolute, Type::DECIMAL),
                    "UPPER" => (Operator::Upper, Type::text(Collation::BINARY)),
                    _ => (Operator::Lower, Type::text(Collation::BINARY)),
                };
                let operand = self.coerce(operands.remove(0), wanted)?.unpadded();
                Typed { kind: operand.kind, ..self.test(operator, vec![operand]) }
            }
            _ => return Ok(None),
        }))
    }
}
