//! Resolves the names in an expression, and checks its types.

use rust_decimal::Decimal;
use sqlparser::ast::{self, CastKind, Expr, Ident, InTarget, Spanned, UnaryOperator};
use stdx::{Phrase, phrase};

use super::data_types;
use super::tokens::{folded, is_same_name, position};
use super::variables::{self, Shape};
use crate::client::Variable;
use crate::collation::Collation;
use crate::expression::{Arithmetic, Comparison, Expression, Operator, Scope};
use crate::level::Database;
use crate::refusal::{Position, Refusal};
use crate::reply::Stop;
use crate::schema::{Column, Table};
use crate::statement::Aggregate;
use crate::types::Type;
use crate::value::{Time, Value};

/// An expression with its type and its place in the text.
#[derive(Clone, Debug)]
pub(super) struct Typed {
    pub expression: Expression,
    pub kind: Type,
    pub at: Position,
}

/// The names that a statement's expressions can use.
pub(super) struct Binder<'a> {
    pub database: Database,
    /// The position reported for an error in an expression that has no position of its own.
    start: Position,
    pub table: Option<&'a Table>,
    alias: Option<String>,
    /// In an upsert's assignments, the name of the row that could not be inserted.
    pub proposed: Option<String>,
    /// The aggregates found so far; `None` where aggregates are not allowed.
    pub aggregates: Option<Vec<Aggregate>>,
    /// The position of the first column reference outside an aggregate.
    pub bare_column: Option<Position>,
    pub earlier: &'a [(usize, Shape)],
    pub variables: Vec<Variable>,
    /// The slots of the variables that hold a time.
    pub time_slots: Vec<usize>,
}

pub(super) fn find_column(
    table: &Table,
    name: &str,
    database: Database,
    at: Position,
) -> Result<usize, Refusal> {
    let found =
        table.visible_columns().find(|&it| is_same_name(&table.columns[it].name, name, database));
    found.ok_or_else(|| {
        let names =
            Vec::from_iter(table.visible_columns().map(|it| table.columns[it].name.as_str()));
        at.refuse(phrase!(
            "{0} has no column {1}; its columns are {2}",
            table.name,
            name,
            Phrase::data(&names.join(", "))
        ))
    })
}

impl Typed {
    /// PostgreSQL drops the padding of a `CHAR` when it becomes another kind of text.
    pub(crate) fn unpadded(self) -> Typed {
        let Type::Text { is_fixed: true, collation, .. } = self.kind else { return self };
        let (trim, at) =
            (Operator::Convert(Type::Text { length: None, is_fixed: true, collation }), self.at);
        Typed::apply(trim, vec![self], Type::text(collation), at)
    }

    pub fn constant(value: Value, kind: Type, at: Position) -> Typed {
        Typed { expression: Expression::Constant(value), kind, at }
    }

    pub fn apply(operator: Operator, operands: Vec<Typed>, kind: Type, at: Position) -> Typed {
        let operands = operands.into_iter().map(|operand| operand.expression).collect();
        Typed { expression: Expression::Apply(operator, operands), kind, at }
    }

    pub(crate) fn literal_text(&self) -> Option<&str> {
        if let Expression::Constant(Value::Text(text)) = &self.expression {
            Some(text)
        } else {
            None
        }
    }
}

impl<'a> Binder<'a> {
    pub fn new(database: Database, start: Position) -> Binder<'a> {
        Binder {
            database,
            start,
            table: None,
            alias: None,
            proposed: None,
            aggregates: None,
            bare_column: None,
            earlier: &[],
            variables: Vec::new(),
            time_slots: Vec::new(),
        }
    }

    pub fn on(mut self, table: &'a Table, alias: Option<String>) -> Binder<'a> {
        self.enter(table, alias);
        self
    }

    pub fn enter(&mut self, table: &'a Table, alias: Option<String>) {
        (self.table, self.alias) = (Some(table), alias);
    }

    pub fn place(&self, expression: &Expr) -> Position {
        Some(position(expression.span().start)).filter(|at| at.line > 0).unwrap_or(self.start)
    }

    pub fn condition(&mut self, expression: &Expr) -> Result<Expression, Refusal> {
        Ok(self.truth(expression)?.expression)
    }

    pub fn truth(&mut self, expression: &Expr) -> Result<Typed, Refusal> {
        let typed = self.bind(expression)?;
        self.coerce(typed, Type::truth(self.database))
    }

    /// An expression whose value is stored in a column.
    pub fn value_for(&mut self, column: &Column, expression: &Expr) -> Result<Expression, Refusal> {
        let typed = self.bind(expression)?;
        Ok(if column.kind.is_text() { typed.unpadded() } else { self.coerce(typed, column.kind)? }
            .expression)
    }

    /// The default of a column, which must be valid at the time of the setup.
    pub(crate) fn default_for(
        &mut self,
        column: &Column,
        expression: &Expr,
    ) -> Result<Expression, Refusal> {
        let convert = Operator::Convert(column.kind);
        let default = Expression::Apply(convert, vec![self.value_for(column, expression)?]);
        default.evaluate(Scope::new(self.database)).map(|_| default).map_err(|stop| {
            self.place(expression).refuse(match stop {
                Stop::Fail(failure) => failure.description(),
                Stop::Unmodelled(message) => message,
                Stop::Wait | Stop::Pause => Phrase::default(),
            })
        })
    }

    pub fn bind(&mut self, expression: &Expr) -> Result<Typed, Refusal> {
        match expression {
            Expr::Nested(inner) => self.bind(inner),
            Expr::Identifier(name) => self.column(None, name),
            Expr::CompoundIdentifier(parts) if parts.len() == 2 => {
                self.column(Some(&parts[0]), &parts[1])
            }
            Expr::Value(value) => self.literal(&value.value, position(value.span.start)),
            Expr::BinaryOp { left, op, right } => self.binary(left, op, right),
            Expr::Function(function) => self.function(function, self.place(expression)),
            _ => self
                .other(expression, self.place(expression))?
                .ok_or_else(|| self.unmodelled(expression)),
        }
    }

    pub(crate) fn unmodelled(&self, expression: &Expr) -> Refusal {
        let text: String = expression.to_string().chars().take(60).collect();
        self.place(expression).refuse(phrase!("the expression {0} is not modelled", text))
    }

    fn other(&mut self, expression: &Expr, at: Position) -> Result<Option<Typed>, Refusal> {
        let (typed, is_negated) = match expression {
            Expr::UnaryOp { op: UnaryOperator::Not, expr } => (self.truth(expr)?, true),
            Expr::UnaryOp { op: UnaryOperator::Minus, expr } => {
                let operands =
                    vec![Typed::constant(Value::number(0), Type::INT, at), self.bind(expr)?];
                (self.arithmetic(Arithmetic::Subtract, operands, false)?, false)
            }
            Expr::IsNull(inner) | Expr::IsNotNull(inner) => {
                let operand = self.bind(inner)?;
                (
                    self.test(Operator::IsNull, vec![operand]),
                    matches!(expression, Expr::IsNotNull(_)),
                )
            }
            Expr::IsTrue(inner) | Expr::IsNotTrue(inner) => {
                (self.has_truth(inner, true)?, matches!(expression, Expr::IsNotTrue(_)))
            }
            Expr::IsFalse(inner) | Expr::IsNotFalse(inner) => {
                (self.has_truth(inner, false)?, matches!(expression, Expr::IsNotFalse(_)))
            }
            Expr::In { expr, target: InTarget::List(list), negated, global: false }
                if let Expr::Tuple(row) = &**expr =>
            {
                (self.row_in(row, list)?, *negated)
            }
            Expr::In { expr, target: InTarget::List(list), negated, global: false } => {
                let operands = self.bind_all(std::iter::once(&**expr).chain(list))?;
                let (operands, kind) = self.unify(operands)?;
                (self.test(Operator::In(kind.collation()), operands), *negated)
            }
            Expr::Between { expr, negated, low, high } => {
                let (value, low, high) = (self.repeated(expr)?, self.bind(low)?, self.bind(high)?);
                let above = self.compare(Comparison::AtLeast, vec![value.clone(), low])?;
                let below = self.compare(Comparison::AtMost, vec![value, high])?;
                (self.test(Operator::And, vec![above, below]), *negated)
            }
            Expr::Like { negated, any: false, expr, pattern, escape_char: None } => {
                let operands = self.bind_all([&**expr, pattern])?;
                let (operands, kind) = self.unify(operands)?;
                self.coerce(operands[0].clone(), Type::text(Collation::BINARY))?;
                (self.test(Operator::Like(kind.collation()), operands), *negated)
            }
            Expr::Case { operand, conditions, else_result, .. } => {
                (self.case(operand.as_deref(), conditions, else_result.as_deref(), at)?, false)
            }
            Expr::Cast {
                kind: CastKind::Cast | CastKind::DoubleColon,
                expr,
                data_type,
                format: None,
            } => {
                let operand = self.bind(expr)?;
                (self.cast(operand, data_type)?, false)
            }
            Expr::TypedString(typed) => {
                let operand = self.literal(&typed.value.value, at)?;
                (self.cast(operand, &typed.data_type)?, false)
            }
            // `SHOW CREATE TABLE` prints the strings in constraints with a character set prefix such as
            // `_utf8mb4`.
            Expr::Prefixed { prefix, value } if prefix.value.starts_with("_utf8") => {
                (self.bind(value)?, false)
            }
            _ => return Ok(None),
        };
        Ok(Some(if is_negated { self.test(Operator::Not, vec![typed]) } else { typed }))
    }

    pub(crate) fn bind_all<'e>(
        &mut self,
        all: impl IntoIterator<Item = &'e Expr>,
    ) -> Result<Vec<Typed>, Refusal> {
        all.into_iter().map(|expression| self.bind(expression)).collect()
    }

    /// Binds an operand that the caller will duplicate. Nested duplication would grow exponentially, so an
    /// operand that may itself contain copies is refused.
    pub fn repeated(&mut self, expression: &Expr) -> Result<Typed, Refusal> {
        let typed = self.bind(expression)?;
        let may_copy =
            |it: &Expression| matches!(it, Expression::Apply(Operator::And | Operator::Case, _));
        if typed.expression.any(&may_copy) { Err(self.unmodelled(expression)) } else { Ok(typed) }
    }

    /// Builds a boolean expression from an operator and at least one operand.
    pub fn test(&self, operator: Operator, operands: Vec<Typed>) -> Typed {
        let at = operands[0].at;
        Typed::apply(operator, operands, Type::truth(self.database), at)
    }

    fn has_truth(&mut self, expression: &Expr, wanted: bool) -> Result<Typed, Refusal> {
        let operand = self.truth(expression)?;
        let never =
            Typed::constant(Value::of_truth(false, self.database), operand.kind, operand.at);
        let opposite = self.test(Operator::Not, vec![operand]);
        let condition = if wanted { self.test(Operator::Not, vec![opposite]) } else { opposite };
        Ok(self.test(Operator::Coalesce, vec![condition, never]))
    }

    fn cast(&self, operand: Typed, name: &ast::DataType) -> Result<Typed, Refusal> {
        let (at, kind) = (operand.at, data_types::modelled(name, self.database, operand.at)?);
        match kind {
            // A cast truncates a text silently, whereas the model's conversion, made for columns, gives an
            // error.
            Type::Text { length: Some(_), .. } => {
                Err(at.refuse(phrase!("a cast to {0} is not modelled", name.to_string())))
            }
            Type::Text { .. } if operand.kind.is_text() => Ok(operand.unpadded()),
            Type::Text { .. } => Ok(Typed::apply(Operator::Convert(kind), vec![operand], kind, at)),
            _ => Ok(Typed::apply(
                Operator::Convert(kind),
                vec![self.coerce(operand, kind)?],
                kind,
                at,
            )),
        }
    }

    pub(crate) fn names_table(&self, name: &str) -> bool {
        let own = self.alias.as_deref().or(self.table.map(|table| table.name.as_str()));
        own.is_some_and(|own| is_same_name(own, name, self.database))
    }

    pub fn column(&mut self, qualifier: Option<&Ident>, name: &Ident) -> Result<Typed, Refusal> {
        let (database, at) = (self.database, position(qualifier.unwrap_or(name).span.start));
        let Some(table) = self.table else {
            return Err(at.refuse(phrase!(
                "a column such as {0} cannot be used here; put a text in single quotes",
                name.to_string()
            )));
        };
        let qualifier = qualifier.map(|qualifier| folded(qualifier, database));
        let is_proposed =
            qualifier.iter().zip(&self.proposed).any(|(a, b)| is_same_name(a, b, database));
        match qualifier {
            Some(qualifier) if !is_proposed && !self.names_table(&qualifier) => {
                return Err(at.refuse(phrase!("the statement has no table {0}", qualifier)));
            }
            None if self.proposed.is_some() && !database.is_mysql() => {
                let message = phrase!(
                    "{0} is ambiguous; write {1}.{0} or EXCLUDED.{0}",
                    name.to_string(),
                    table.name
                );
                return Err(at.refuse(message));
            }
            _ => {}
        }
        let column = find_column(table, &folded(name, database), database, at)?;
        self.bare_column.get_or_insert(at);
        let expression =
            if is_proposed { Expression::Proposed(column) } else { Expression::Column(column) };
        Ok(Typed { expression, kind: table.columns[column].kind, at })
    }

    fn literal(&mut self, value: &ast::Value, at: Position) -> Result<Typed, Refusal> {
        let (value, kind) = match value {
            ast::Value::Null => (Value::Null, Type::Null),
            ast::Value::Boolean(truth) => {
                (Value::of_truth(*truth, self.database), Type::truth(self.database))
            }
            ast::Value::Number(digits, false) => number(digits).ok_or_else(|| {
                at.refuse(phrase!(
                    "this number is not modelled; expected at most 28 digits and no exponent"
                ))
            })?,
            ast::Value::SingleQuotedString(text) | ast::Value::DoubleQuotedString(text) => {
                (Value::text(text), Type::text(Collation::default_of(self.database)))
            }
            ast::Value::Placeholder(name) => {
                let (variable, kind) =
                    variables::resolve(name, self.earlier).map_err(|it| at.refuse(it))?;
                self.time_slots.extend(kind.is_time().then_some(self.variables.len()));
                self.variables.push(variable);
                return Ok(Typed {
                    expression: Expression::Variable(self.variables.len() - 1),
                    kind,
                    at,
                });
            }
            _ => return Err(at.refuse(phrase!("this kind of literal is not modelled"))),
        };
        Ok(Typed::constant(value, kind, at))
    }

    /// Converts an operand to the family of `wanted`, where the database does so without a cast.
    pub(crate) fn coerce(&self, operand: Typed, wanted: Type) -> Result<Typed, Refusal> {
        let at = operand.at;
        if operand.kind.is_comparable_with(wanted) {
            return Ok(operand);
        }
        if let Some(text) = operand.literal_text() {
            let value = match (wanted, text.to_ascii_lowercase().as_str()) {
                (Type::Boolean, "t" | "true" | "yes" | "on" | "1") => {
                    Some((Value::Boolean(true), wanted))
                }
                (Type::Boolean, "f" | "false" | "no" | "off" | "0") => {
                    Some((Value::Boolean(false), wanted))
                }
                _ if wanted.is_number() => number(text.trim()),
                // PostgreSQL reads the literal in the column's type, and so drops a time of day.
                (Type::Date, _) if !self.database.is_mysql() => {
                    Time::parse(text).map(|time| (Value::Time(Time::date(time.at.date())), wanted))
                }
                _ if wanted.is_time() => Time::parse(text).map(|time| (Value::Time(time), wanted)),
                _ => None,
            };
            let refusal =
                || at.refuse(phrase!("the model cannot read “{0}” as {1}", text, wanted.family()));
            return value.map(|(value, kind)| Typed::constant(value, kind, at)).ok_or_else(refusal);
        }
        // MySQL converts every row's text, which is why such a comparison cannot use the index.
        if self.database.is_mysql() && operand.kind.is_text() && wanted.is_number() {
            return Ok(Typed::apply(
                Operator::Convert(Type::DECIMAL),
                vec![operand],
                Type::DECIMAL,
                at,
            ));
        }
        Err(at.refuse(phrase!("this is {0}; expected {1}", operand.kind.family(), wanted.family())))
    }

    /// Converts operands to one family, and returns their common type.
    pub fn unify(&self, operands: Vec<Typed>) -> Result<(Vec<Typed>, Type), Refusal> {
        let rank = |operand: &&Typed| match operand.kind {
            Type::Null => 0,
            _ if operand.literal_text().is_some() => 1,
            Type::Text { .. } => 2,
            Type::Integer { bits, .. } => 3 + bits,
            Type::Decimal { .. } | Type::Timestamp { .. } => u8::MAX,
            _ => 3,
        };
        let kind =
            operands.iter().rev().max_by_key(rank).map_or(Type::Null, |operand| operand.kind);
        let operands = operands.into_iter().map(|operand| self.coerce(operand, kind));
        Ok((operands.collect::<Result<_, _>>()?, kind))
    }
}

fn number(digits: &str) -> Option<(Value, Type)> {
    let value =
        Value::number(Decimal::from_str_exact(digits).ok().filter(|_| !digits.contains('_'))?);
    let kind = match value.integer() {
        Some(integer) if i32::try_from(integer).is_ok() => Type::INT,
        Some(integer) if i64::try_from(integer).is_ok() => Type::BIGINT,
        _ => Type::DECIMAL,
    };
    Some((value, kind))
}
