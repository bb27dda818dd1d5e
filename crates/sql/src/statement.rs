//! Statements with resolved names, and the parts of their execution that both databases share.

use std::cmp::Ordering;

use rust_decimal::Decimal;

use crate::collation::Collation;
use crate::expression::{
    Arithmetic, Comparison, Expression, Operator, Scope, arithmetic, evaluate_all, extreme,
};
use crate::level::Isolation;
use crate::lock::LockMode;
use crate::reply::Stop;
use crate::schema::Table;
use crate::types::Type;
use crate::value::{KeyPart, Row, Value};

#[derive(Clone, Debug)]
pub(crate) enum Command {
    Control(Control),
    Data(Box<Data>),
}

/// A statement about the transaction or the session.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Control {
    /// Begins a transaction. `takes_snapshot` is true for MySQL's `WITH CONSISTENT SNAPSHOT`.
    Begin {
        modes: Modes,
        takes_snapshot: bool,
    },
    Commit,
    Rollback,
    SetTransaction(Modes),
    SetSession(Modes),
    SetAutocommit(bool),
}

/// The characteristics of a transaction that a statement sets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Modes {
    pub isolation: Option<Isolation>,
    pub is_read_only: Option<bool>,
}

impl Modes {
    pub fn or(self, other: Modes) -> Modes {
        Modes {
            isolation: self.isolation.or(other.isolation),
            is_read_only: self.is_read_only.or(other.is_read_only),
        }
    }
}

/// A statement that reads or writes rows.
#[derive(Clone, Debug)]
pub(crate) struct Data {
    pub action: Action,
    /// The columns of `SELECT` or `RETURNING`.
    pub output: Option<Output>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// A `SELECT` without a table, with its condition.
    Compute(Option<Expression>),
    Scan(Scan),
    Insert(Insert),
}

/// `SELECT`, `UPDATE` or `DELETE`.
#[derive(Clone, Debug)]
pub(crate) struct Scan {
    pub table: usize,
    pub verb: Verb,
    pub filter: Option<Expression>,
    pub order: Vec<SortKey>,
    pub offset: usize,
    pub limit: Option<usize>,
    /// The indexes that MySQL's index hints allow the statement to use.
    pub hinted: Option<Vec<usize>>,
}

#[derive(Clone, Debug)]
pub(crate) enum Verb {
    Select(Option<Locking>),
    Update(Vec<Assignment>),
    Delete,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Locking {
    pub mode: Mode,
    pub contention: Contention,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Mode {
    Shared,
    Exclusive,
}

impl Mode {
    pub fn conflicts_with(self, other: Mode) -> bool {
        self == Mode::Exclusive || other == Mode::Exclusive
    }

    pub fn reported(self) -> LockMode {
        if self == Mode::Shared { LockMode::Shared } else { LockMode::Exclusive }
    }
}

/// What a statement does when it meets a row that another transaction has locked.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Contention {
    Wait,
    Nowait,
    SkipLocked,
}

impl Locking {
    pub(crate) const EXCLUSIVE: Locking =
        Locking { mode: Mode::Exclusive, contention: Contention::Wait };
    pub const SHARED: Locking = Locking { mode: Mode::Shared, contention: Contention::Wait };
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SortKey {
    pub value: Expression,
    pub collation: Collation,
    pub is_descending: bool,
    /// True if NULL counts as greater than any value.
    pub is_null_greatest: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Assignment {
    pub column: usize,
    pub value: Expression,
}

#[derive(Clone, Debug)]
pub(crate) struct Insert {
    pub table: usize,
    /// For each row, the columns that it gives.
    pub rows: Vec<Vec<Assignment>>,
    pub upsert: Option<Upsert>,
}

/// What an `INSERT` does when it meets a duplicate key.
#[derive(Clone, Debug)]
pub(crate) struct Upsert {
    /// The unique indexes whose duplicates it handles.
    pub indexes: Vec<usize>,
    /// The assignments to the existing row; `None` for `DO NOTHING` and `INSERT IGNORE`.
    pub assignments: Option<Vec<Assignment>>,
    pub filter: Option<Expression>,
}

#[derive(Clone, Debug)]
pub(crate) struct Output {
    pub columns: Vec<Expression>,
    /// The query's aggregates. If there are any, `columns` refer to their values instead of the table's
    /// columns.
    pub aggregates: Vec<Aggregate>,
}

#[derive(Clone, Debug)]
pub(crate) struct Aggregate {
    pub function: Function,
    pub argument: Expression,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Function {
    Count,
    Sum,
    Average,
    /// `MAX` or `MIN`.
    Extreme(Ordering, Collation),
}

impl Data {
    pub fn is_write(&self) -> bool {
        !matches!(
            self.action,
            Action::Compute(_) | Action::Scan(Scan { verb: Verb::Select(_), .. })
        )
    }

    /// The lock that the statement's own text asks for.
    pub fn locking(&self) -> Option<Locking> {
        match &self.action {
            Action::Compute(_) => None,
            Action::Scan(Scan { verb: Verb::Select(locking), .. }) => *locking,
            _ => Some(Locking::EXCLUSIVE),
        }
    }
}

impl Scan {
    pub fn accepts(&self, row: &[Value], scope: Scope<'_>) -> Result<bool, Stop> {
        self.filter.as_ref().map_or(Ok(true), |filter| filter.holds(scope.at(row)))
    }

    /// True if the condition demands that an expression equals a constant.
    pub(crate) fn fixes(&self, value: &Expression) -> bool {
        self.filter.iter().flat_map(Expression::conjuncts).any(|condition| {
            matches!(condition, Expression::Apply(Operator::Compare(Comparison::Equal, _), both)
                if both.contains(value) && both.iter().any(Expression::is_constant))
        })
    }

    /// True if `ORDER BY` or an equality decides each column of a unique key, so that no two rows tie.
    pub(crate) fn has_definite_order(&self, table: &Table) -> bool {
        let is_decided = |&column: &usize| {
            let own = Expression::Column(column);
            self.order.iter().any(|key| key.value == own) || self.fixes(&own)
        };
        let mut unique = table.indexes.iter().filter(|it| it.is_unique);
        unique.any(|it| it.columns[..it.declared].iter().all(is_decided))
    }

    /// The number of matching rows after which the statement needs no more.
    pub(crate) fn rows_needed(&self) -> usize {
        self.limit.map_or(usize::MAX, |limit| limit.saturating_add(self.offset))
    }

    /// Applies `ORDER BY`, `OFFSET` and `LIMIT`.
    pub fn limited<T>(
        &self,
        items: Vec<T>,
        row_of: impl Fn(&T) -> Row,
        scope: Scope<'_>,
    ) -> Result<Vec<T>, Stop> {
        let sorted = self.sorted(items, row_of, scope)?;
        Ok(sorted.into_iter().take(self.rows_needed()).skip(self.offset).collect())
    }

    /// Sorts by `ORDER BY`. Rows that tie keep their order.
    pub fn sorted<T>(
        &self,
        items: Vec<T>,
        row_of: impl Fn(&T) -> Row,
        scope: Scope<'_>,
    ) -> Result<Vec<T>, Stop> {
        let mut keyed = Vec::new();
        for item in items {
            let row = row_of(&item);
            let part = |key: &SortKey| {
                let part = key.value.evaluate(scope.at(&row))?.key_part(key.collation);
                Ok((key.is_null_greatest && part == KeyPart::Null, part))
            };
            keyed.push((self.order.iter().map(part).collect::<Result<Vec<_>, Stop>>()?, item));
        }
        keyed.sort_by(|(left, _), (right, _)| {
            let mut orders = self
                .order
                .iter()
                .zip(left.iter().zip(right))
                .map(|(key, (a, b))| if key.is_descending { b.cmp(a) } else { a.cmp(b) });
            orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
        });
        Ok(keyed.into_iter().map(|(_, item)| item).collect())
    }
}

/// The row after the assignments. In MySQL each assignment sees the earlier ones.
pub(crate) fn assigned(
    table: &Table,
    old: &[Value],
    assignments: &[Assignment],
    scope: Scope<'_>,
) -> Result<Vec<Value>, Stop> {
    let mut new = old.to_vec();
    for Assignment { column, value } in assignments {
        let value = value.evaluate(scope.at(if scope.database.is_mysql() { &new } else { old }))?;
        new[*column] = table.columns[*column].kind.convert(value, scope.database)?;
    }
    Ok(new)
}

/// A row to insert, without its generated values.
pub(crate) fn new_row(
    table: &Table,
    given: &[Assignment],
    scope: Scope<'_>,
) -> Result<Vec<Value>, Stop> {
    let defaults = table.columns.iter().map(|column| column.default.evaluate(scope));
    assigned(table, &defaults.collect::<Result<Vec<_>, _>>()?, given, scope)
}

impl Output {
    /// The result for these rows of the table.
    pub fn of(&self, rows: &[Row], scope: Scope<'_>) -> Result<Vec<Row>, Stop> {
        let project = |row: &[Value]| evaluate_all(&self.columns, scope.at(row)).map(Row::from);
        if self.aggregates.is_empty() {
            return rows.iter().map(|row| project(row)).collect();
        }
        let values = self.aggregates.iter().map(|aggregate| aggregate.of(rows, scope));
        Ok(vec![project(&values.collect::<Result<Vec<_>, _>>()?)?])
    }

    /// The expressions that refer to the table's columns.
    pub fn inputs(&self) -> Vec<&Expression> {
        match self.aggregates.is_empty() {
            true => self.columns.iter().collect(),
            false => self.aggregates.iter().map(|aggregate| &aggregate.argument).collect(),
        }
    }
}

impl Aggregate {
    fn of(&self, rows: &[Row], scope: Scope<'_>) -> Result<Value, Stop> {
        let values = rows.iter().map(|row| self.argument.evaluate(scope.at(row)));
        let mut values = values.collect::<Result<Vec<_>, _>>()?;
        values.retain(|value| !value.is_null());
        let calculate = |operation, left: Value, right: Decimal| {
            let left = left.decimal().unwrap_or_default();
            arithmetic(operation, Type::DECIMAL, (left, right), scope)
        };
        let sum = || {
            let mut numbers = values.iter().filter_map(Value::decimal);
            numbers.try_fold(Value::Null, |sum, number| calculate(Arithmetic::Add, sum, number))
        };
        match self.function {
            Function::Count => Ok(Value::number(values.len())),
            Function::Extreme(order, collation) => Ok(extreme(&values, order, collation)),
            Function::Average if !values.is_empty() => {
                calculate(Arithmetic::Divide, sum()?, values.len().into())
            }
            Function::Sum | Function::Average => sum(),
        }
    }
}
