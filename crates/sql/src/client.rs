//! The values that a client takes from earlier replies.

use crate::reply::Reply;
use crate::value::Value;

/// A value that a client takes from an earlier reply, identified by the statement that produced the reply.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Variable {
    /// `:read` or `:name`: a column of the first row.
    Column { statement: usize, column: usize },
    /// `:rows` or `:affected`.
    Count { statement: usize },
    /// `@name`: the statements and columns that assign it, latest first. A query that returns no row leaves
    /// it unchanged.
    Stored(Vec<(usize, usize)>),
}

impl Variable {
    /// The statement whose reply gives the value; for `@name`, the latest assignment.
    pub fn source(&self) -> usize {
        match *self {
            Variable::Column { statement, .. } | Variable::Count { statement } => statement,
            Variable::Stored(ref sources) => sources.first().map_or(usize::MAX, |it| it.0),
        }
    }

    /// The query whose first row gives the value.
    pub fn first_row_of(&self) -> Option<usize> {
        if let Variable::Column { statement, .. } = *self { Some(statement) } else { None }
    }

    /// The variable's value; `None` if its statement has failed, was skipped, or lacks the needed row. An
    /// unassigned `@name` is NULL.
    pub fn value(&self, replies: &[Option<Reply>]) -> Option<Value> {
        let cell = |statement: usize, column: usize| match replies[statement].as_ref()? {
            Reply::Rows(rows) => Some(rows.first()?[column].clone()),
            _ => None,
        };
        match *self {
            Variable::Column { statement, column } => cell(statement, column),
            Variable::Count { statement } => match replies[statement].as_ref()? {
                Reply::Rows(rows) => Some(Value::number(rows.len())),
                Reply::Affected(count) => Some(Value::number(*count)),
                _ => None,
            },
            Variable::Stored(ref sources) => {
                let stored =
                    sources.iter().find_map(|&(statement, column)| cell(statement, column));
                Some(stored.unwrap_or(Value::Null))
            }
        }
    }
}
