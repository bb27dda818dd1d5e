//! The clauses that several statements share.

use sqlparser::ast::{Expr, Ident};
use sqlparser::tokenizer::Token;
use stdx::{Phrase, phrase};

use super::binder::{Binder, Typed, find_column};
use super::definitions::find_table;
use super::tokens::{Tokens, folded, is_same_name};
use super::unmodelled;
use super::variables::Shape;
use crate::expression::Expression;
use crate::level::Database::{MySql, PostgreSql};
use crate::refusal::{Position, Refusal};
use crate::schema::Table;
use crate::statement::{Assignment, Output, Scan, SortKey, Verb};

/// The keywords that can follow a table or a result column, and so must not be read as an alias.
const CLAUSES: [&str; 20] = [
    "FROM",
    "WHERE",
    "SET",
    "ORDER",
    "LIMIT",
    "OFFSET",
    "FETCH",
    "FOR",
    "LOCK",
    "INTO",
    "RETURNING",
    "FORCE",
    "USE",
    "IGNORE",
    "USING",
    "VALUES",
    "VALUE",
    "SELECT",
    "DEFAULT",
    "ON",
];

/// Reads the clauses of one statement.
pub(super) struct Reader<'a> {
    pub tokens: &'a mut Tokens,
    pub tables: &'a [Table],
    pub binder: Binder<'a>,
    pub shape: Shape,
}

/// A member of the list after `SELECT` or `RETURNING`.
pub(super) enum Item {
    All(Position),
    One(Box<Expr>, Option<String>),
}

fn alias(tokens: &mut Tokens) -> Result<Option<String>, Refusal> {
    let is_bare = matches!(tokens.peek(), Token::Word(_))
        && !CLAUSES.iter().any(|word| tokens.sees(word))
        && unmodelled::advice(tokens).is_none();
    if tokens.take("AS") || is_bare { tokens.name().map(Some) } else { Ok(None) }
}

pub(super) fn items(tokens: &mut Tokens) -> Result<Vec<Item>, Refusal> {
    tokens.list(|tokens| {
        if tokens.sees("DISTINCT") {
            return Err(tokens.expected(phrase!("an expression")));
        }
        let at = tokens.position();
        if tokens.sees_at(1, ". *") {
            tokens.name()?;
            tokens.skip();
        }
        if tokens.take("*") {
            return Ok(Item::All(at));
        }
        Ok(Item::One(Box::new(tokens.expression()?), alias(tokens)?))
    })
}

/// The name of a result's column that has no alias.
fn column_name(expression: &Expr) -> Option<&Ident> {
    match expression {
        Expr::Identifier(name) => Some(name),
        Expr::CompoundIdentifier(parts) => parts.last(),
        Expr::Function(call) => call.name.0.last()?.as_ident(),
        _ => None,
    }
}

impl<'a> Reader<'a> {
    /// Reads a table's name and alias, and makes its columns available.
    pub fn table(&mut self) -> Result<usize, Refusal> {
        let table = find_table(self.tokens, self.tables)?;
        let alias = alias(self.tokens)?;
        self.binder.enter(&self.tables[table], alias);
        if self.tokens.sees(",") || unmodelled::advice(self.tokens) == Some(unmodelled::join()) {
            return Err(self.tokens.position().refuse(unmodelled::join()));
        }
        Ok(table)
    }

    /// Reads a table with its index hints into a `Scan`, whose other clauses are still empty.
    pub fn scan(&mut self, verb: Verb) -> Result<Scan, Refusal> {
        let table = self.table()?;
        let (indexes, mut hinted) = (&self.tables[table].indexes, None);
        for word in ["FORCE", "USE", "IGNORE"] {
            if self.tokens.take_for(MySql, &format!("{word} INDEX"))?
                || self.tokens.take_for(MySql, &format!("{word} KEY"))?
            {
                let named =
                    self.tokens.parenthesized(|tokens| find_index(tokens, &self.tables[table]))?;
                let allowed: &mut Vec<usize> =
                    hinted.get_or_insert_with(|| (0..indexes.len()).collect());
                allowed.retain(|index| named.contains(index) != (word == "IGNORE"));
            }
        }
        Ok(Scan { table, verb, filter: None, order: Vec::new(), offset: 0, limit: None, hinted })
    }

    pub fn filter(&mut self) -> Result<Option<Expression>, Refusal> {
        let condition =
            if self.tokens.take("WHERE") { Some(self.tokens.expression()?) } else { None };
        condition.map(|condition| self.binder.condition(&condition)).transpose()
    }

    /// Reads `ORDER BY`, whose keys may name the columns of `output`.
    pub fn order(&mut self, output: &[Expression]) -> Result<Vec<SortKey>, Refusal> {
        if !self.tokens.take("ORDER BY") {
            return Ok(Vec::new());
        }
        let Reader { tokens, binder, shape, .. } = self;
        let database = tokens.database;
        tokens.list(|tokens| {
            let key = tokens.expression()?;
            let listed = match &key {
                Expr::Identifier(name) => shape
                    .columns
                    .iter()
                    .position(|(it, _)| is_same_name(it, &folded(name, database), database)),
                Expr::Value(number) => {
                    let number = number
                        .to_string()
                        .parse()
                        .ok()
                        .filter(|it| (1..=output.len()).contains(it));
                    Some(number.ok_or_else(|| binder.unmodelled(&key))? - 1)
                }
                _ => None,
            };
            let (value, kind) = match listed {
                Some(column) => (output[column].clone(), shape.columns[column].1),
                None => {
                    binder.bind(&key).map(|Typed { expression, kind, .. }| (expression, kind))?
                }
            };
            let is_descending = !tokens.take("ASC") && tokens.take("DESC");
            let is_null_greatest = if tokens.take_for(PostgreSql, "NULLS FIRST")? {
                is_descending
            } else if tokens.take_for(PostgreSql, "NULLS LAST")? {
                !is_descending
            } else {
                database == PostgreSql
            };
            Ok(SortKey { value, collation: kind.collation(), is_descending, is_null_greatest })
        })
    }

    pub fn output(&mut self, items: &[Item]) -> Result<Output, Refusal> {
        let mut columns = Vec::new();
        for item in items {
            match (item, self.binder.table) {
                (Item::All(at), None) => {
                    return Err(at.refuse(phrase!("* needs a table; expected FROM")));
                }
                (Item::All(at), Some(table)) => {
                    self.binder.bare_column.get_or_insert(*at);
                    for column in table.visible_columns() {
                        columns.push(Expression::Column(column));
                        self.shape
                            .columns
                            .push((table.columns[column].name.clone(), table.columns[column].kind));
                    }
                }
                (Item::One(expression, alias), _) => {
                    let typed = self.binder.bind(expression)?;
                    let own =
                        column_name(expression).map(|name| folded(name, self.binder.database));
                    columns.push(typed.expression);
                    self.shape
                        .columns
                        .push((alias.clone().or(own).unwrap_or_default(), typed.kind));
                }
            }
        }
        Ok(Output { columns, aggregates: self.binder.aggregates.take().unwrap_or_default() })
    }

    pub fn returning(&mut self) -> Result<Option<Output>, Refusal> {
        if !self.tokens.take_for(PostgreSql, "RETURNING")? {
            return Ok(None);
        }
        let items = items(self.tokens)?;
        self.output(&items).map(Some)
    }

    pub fn assignments(&mut self, table: usize) -> Result<Vec<Assignment>, Refusal> {
        let (table, binder) = (&self.tables[table], &mut self.binder);
        let mut assigned = Vec::new();
        self.tokens.list(|tokens| {
            let (at, mut name) = (tokens.position(), tokens.name()?);
            if binder.names_table(&name) && tokens.take_for(MySql, ".")? {
                name = tokens.name()?;
            }
            let column = find_column(table, &name, tokens.database, at)?;
            let definition = &table.columns[column];
            if tokens.database == PostgreSql && assigned.contains(&column) {
                return Err(at.refuse(phrase!("the column {0} is given twice", name)));
            }
            assigned.push(column);
            tokens.expect("=")?;
            if definition.is_always_generated
                || definition.first_generated.is_some() && tokens.sees("DEFAULT")
            {
                return Err(at.refuse(phrase!("the column {0} is generated; leave it out", name)));
            }
            let value = match tokens.take("DEFAULT") {
                true => definition.default.clone(),
                false => binder.value_for(definition, &tokens.expression()?)?,
            };
            Ok(Assignment { column, value })
        })
    }
}

pub(super) fn find_index(tokens: &mut Tokens, table: &Table) -> Result<usize, Refusal> {
    let (at, name) = (tokens.position(), tokens.name()?);
    table
        .indexes
        .iter()
        .position(|index| is_same_name(&index.name, &name, tokens.database))
        .ok_or_else(|| {
            let names = Vec::from_iter(table.indexes.iter().map(|index| index.name.as_str()));
            at.refuse(phrase!(
                "{0} has no index {1}; its indexes are {2}",
                table.name,
                name,
                Phrase::data(&names.join(", "))
            ))
        })
}
