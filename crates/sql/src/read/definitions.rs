//! `CREATE TABLE`, `CREATE INDEX` and `ALTER TABLE … ADD`.

use std::sync::OnceLock;

use sqlparser::ast::Expr;
use stdx::phrase;

use super::binder::Binder;
use super::columns::{self, Definition, NamedCollation};
use super::tokens::{Tokens, is_same_name};
use crate::level::Database::{self, MySql, PostgreSql};
use crate::limits::{COLUMNS_MAX, INDEXES_MAX, TABLES_MAX};
use crate::refusal::{Position, Refusal};
use crate::schema::{Column, Index, Table};
use crate::types::Type;

/// A key or a `CHECK`, before its names are resolved.
enum Constraint {
    Key {
        name: Option<String>,
        columns: Vec<(Position, String)>,
        is_unique: bool,
        is_primary: bool,
    },
    Check(Box<Expr>),
}

pub(super) fn find_table(tokens: &mut Tokens, tables: &[Table]) -> Result<usize, Refusal> {
    let (at, (schema, name)) = (tokens.position(), tokens.qualified_name()?);
    if ["ignore", "low_priority"].contains(&name.to_ascii_lowercase().as_str())
        && tokens.database == MySql
    {
        return Err(at.refuse(phrase!("{0} is not modelled", name)));
    }
    let found = tables.iter().position(|table| is_same_name(&table.name, &name, tokens.database));
    let is_in_schema = |&table: &usize| {
        schema.as_ref().is_none_or(|named| {
            is_same_name(tables[table].schema.get_or_init(|| named.clone()), named, tokens.database)
        })
    };
    found.filter(is_in_schema).ok_or_else(|| {
        let name = schema.as_ref().map_or(name.clone(), |schema| format!("{schema}.{name}"));
        at.refuse(phrase!("there is no table {0}; put its CREATE TABLE first", name))
    })
}

/// Reads a definition into `tables`. False if the statement is of another kind.
pub(super) fn define(tokens: &mut Tokens, tables: &mut Vec<Table>) -> Result<bool, Refusal> {
    if tokens.take("CREATE TABLE") {
        let table = create_table(tokens, tables)?;
        tables.push(table);
    } else if tokens.take("ALTER TABLE") {
        tokens.take_for(PostgreSql, "ONLY")?;
        let table = find_table(tokens, tables)?;
        for constraint in tokens.list(added_constraint)? {
            add(&mut tables[table], constraint, tokens.database)?;
        }
    } else if tokens.take("CREATE") {
        let is_unique = tokens.take("UNIQUE");
        if !tokens.take("INDEX") {
            return Err(tokens.expected(phrase!("TABLE or INDEX")));
        }
        tokens.take_for(PostgreSql, "IF NOT EXISTS")?;
        let name = if tokens.sees("ON") { None } else { Some(tokens.name()?) };
        tokens.take("USING BTREE");
        tokens.expect("ON")?;
        let (table, columns) = (find_table(tokens, tables)?, key_columns(tokens)?);
        let key = Constraint::Key { name, columns, is_unique, is_primary: false };
        add(&mut tables[table], key, tokens.database)?;
    } else {
        return Ok(false);
    }
    tokens.expect_end().map(|()| true)
}

fn create_table(tokens: &mut Tokens, tables: &[Table]) -> Result<Table, Refusal> {
    tokens.take("IF NOT EXISTS");
    let (at, (schema, name), database) =
        (tokens.position(), tokens.qualified_name()?, tokens.database);
    if tables.iter().any(|table| is_same_name(&table.name, &name, database)) {
        return Err(at.refuse(phrase!("the table {0} is defined twice", name)));
    }
    if tables.len() == TABLES_MAX {
        return Err(at.refuse(phrase!("a script has at most {0} tables", TABLES_MAX)));
    }
    let (mut definitions, mut constraints) = (Vec::new(), Vec::new());
    tokens.parenthesized(|tokens| {
        match constraint(tokens)? {
            Some(constraint) => constraints.push(constraint),
            None if definitions.len() == COLUMNS_MAX => {
                return Err(tokens
                    .position()
                    .refuse(phrase!("a table has at most {0} columns", COLUMNS_MAX)));
            }
            None => {
                let mut definition = columns::definition(tokens)?;
                constraints.extend(constraints_of(&mut definition));
                definitions.push(definition);
            }
        }
        Ok(())
    })?;
    let options = options(tokens)?;
    let schema = schema.map_or_else(OnceLock::new, OnceLock::from);
    let mut table =
        Table { name, schema, columns: Vec::new(), indexes: Vec::new(), checks: Vec::new() };
    for definition in definitions {
        let Definition { position, column: Column { name, .. }, .. } = &definition;
        if table.columns.iter().any(|other| is_same_name(&other.name, name, database)) {
            return Err(position.refuse(phrase!("the column {0} is defined twice", name)));
        }
        table.columns.push(completed(definition, &options, database)?);
    }
    constraints.into_iter().try_for_each(|constraint| add(&mut table, constraint, database))?;
    // The order of the indexes is the order of their locks and of their tests for duplicates.
    let Table { columns, indexes, .. } = &mut table;
    indexes.sort_by_key(|index| {
        let is_nullable =
            index.is_unique && index.columns.iter().any(|&it| columns[it].is_nullable);
        (!index.is_primary, database.is_mysql().then_some((!index.is_unique, is_nullable)))
    });
    Ok(table)
}

fn constraints_of(definition: &mut Definition) -> Vec<Constraint> {
    let columns = vec![(definition.position, definition.column.name.clone())];
    let key = |(is_primary, name)| Constraint::Key {
        name,
        columns: columns.clone(),
        is_unique: true,
        is_primary,
    };
    let checks = definition.checks.drain(..).map(|check| Constraint::Check(Box::new(check)));
    definition.keys.drain(..).map(key).chain(checks).collect()
}

fn completed(
    definition: Definition,
    options: &Options,
    database: Database,
) -> Result<Column, Refusal> {
    let mut column = definition.column;
    if let Type::Text { collation, .. } = &mut column.kind {
        *collation =
            definition.collation.get().or(options.collation.get()).unwrap_or(Ok(*collation))?;
    }
    column.first_generated = column.first_generated.map(|first| first.max(options.first_generated));
    if let Some(default) = &definition.default {
        column.default =
            Binder::new(database, definition.position).default_for(&column, default)?;
    }
    Ok(column)
}

#[derive(Default)]
struct Options {
    /// A collation that the model lacks matters only to a column of text.
    collation: NamedCollation,
    first_generated: i128,
}

fn options(tokens: &mut Tokens) -> Result<Options, Refusal> {
    let mut options = Options::default();
    loop {
        tokens.take_any(&[",", "DEFAULT"]);
        if tokens.take_for(MySql, "ENGINE")? {
            tokens.take("=");
            tokens.expect("InnoDB")?;
        } else if tokens.take_for(MySql, "AUTO_INCREMENT")? {
            tokens.take("=");
            options.first_generated = tokens.count()? as i128;
        } else if tokens.take_for(MySql, "COMMENT")? || tokens.take_for(MySql, "ROW_FORMAT")? {
            tokens.take("=");
            tokens.setting()?;
        } else if !columns::collation(tokens, &mut options.collation)? {
            return Ok(options);
        }
    }
}

fn added_constraint(tokens: &mut Tokens) -> Result<Constraint, Refusal> {
    tokens.expect("ADD")?;
    constraint(tokens)?.ok_or_else(|| tokens.expected(phrase!("a key, an index or CHECK")))
}

fn constraint(tokens: &mut Tokens) -> Result<Option<Constraint>, Refusal> {
    let name = if tokens.take("CONSTRAINT") { Some(tokens.name()?) } else { None };
    if tokens.take("CHECK") {
        return Ok(Some(Constraint::Check(Box::new(columns::check(tokens)?))));
    }
    let is_primary = tokens.take("PRIMARY KEY");
    let is_unique = is_primary || tokens.take("UNIQUE");
    // In PostgreSQL, `key varchar(9)` is a column, whereas `KEY name (column)` is a mistake.
    let may_be_index = is_unique
        || tokens.database == MySql
        || tokens.sees_at(1, "(")
        || tokens.names_column_at(3);
    let is_index =
        may_be_index && (tokens.take_for(MySql, "KEY")? || tokens.take_for(MySql, "INDEX")?);
    if !is_unique && !is_index {
        let is_other = name.is_some()
            || ["FOREIGN KEY", "FULLTEXT", "SPATIAL"].iter().any(|it| tokens.sees(it));
        return if is_other {
            Err(tokens.expected(phrase!("a key, an index or CHECK")))
        } else {
            Ok(None)
        };
    }
    let is_named = tokens.database == MySql && !tokens.sees("(") && !tokens.sees("USING");
    let name = if is_named { Some(tokens.name()?) } else { name };
    Ok(Some(Constraint::Key { name, columns: key_columns(tokens)?, is_unique, is_primary }))
}

fn key_columns(tokens: &mut Tokens) -> Result<Vec<(Position, String)>, Refusal> {
    tokens.take("USING BTREE");
    let columns = tokens.parenthesized(|tokens| {
        let column = (tokens.position(), tokens.name()?);
        if tokens.sees("(") {
            let message =
                phrase!("an index on an expression or a prefix is not modelled; expected a column");
            return Err(column.0.refuse(message));
        }
        tokens.take("ASC");
        Ok(column)
    })?;
    tokens.take("USING BTREE");
    if tokens.take_for(MySql, "COMMENT")? {
        tokens.setting()?;
    }
    Ok(columns)
}

fn add(table: &mut Table, constraint: Constraint, database: Database) -> Result<(), Refusal> {
    let (name, named, is_unique, is_primary) = match constraint {
        Constraint::Key { name, columns, is_unique, is_primary } => {
            (name, columns, is_unique, is_primary)
        }
        Constraint::Check(condition) => {
            let check =
                Binder::new(database, Position::START).on(table, None).condition(&condition)?;
            table.checks.push(check);
            return Ok(());
        }
    };
    let at = named[0].0;
    let column =
        |(at, name): &(Position, String)| super::binder::find_column(table, name, database, *at);
    let columns = named.iter().map(column).collect::<Result<Vec<_>, _>>()?;
    if table.indexes.len() == INDEXES_MAX {
        return Err(at.refuse(phrase!("a table has at most {0} indexes", INDEXES_MAX)));
    }
    if is_primary && table.indexes.iter().any(|index| index.is_primary) {
        return Err(at.refuse(phrase!("the table {0} already has a PRIMARY KEY", table.name)));
    }
    columns.iter().filter(|_| is_primary).for_each(|&it| table.columns[it].is_nullable = false);
    let mut index =
        Index { name: String::new(), declared: columns.len(), columns, is_unique, is_primary };
    index.name = match name {
        _ if is_primary && database.is_mysql() => "PRIMARY".to_owned(),
        Some(name) => name,
        None => default_name(table, &index, database),
    };
    table.indexes.push(index);
    Ok(())
}

fn default_name(table: &Table, index: &Index, database: Database) -> String {
    let columns = Vec::from_iter(index.columns.iter().map(|&it| table.columns[it].name.as_str()));
    let (stem, separator, first_suffix) = match (database, index.is_primary, index.is_unique) {
        (MySql, ..) => (columns[0].to_owned(), "_", 2),
        (_, true, _) => (format!("{}_pkey", table.name), "", 1),
        (_, _, true) => (format!("{}_{}_key", table.name, columns.join("_")), "", 1),
        _ => (format!("{}_{}_idx", table.name, columns.join("_")), "", 1),
    };
    let suffixed = (first_suffix..).map(|suffix| format!("{stem}{separator}{suffix}"));
    let mut candidates = std::iter::once(stem.clone()).chain(suffixed);
    candidates
        .find(|name| table.indexes.iter().all(|other| other.name != *name))
        .unwrap_or_default()
}

/// Gives an InnoDB table its clustered index, and appends that index's columns to the other indexes.
pub(super) fn cluster(table: &mut Table) {
    let Table { columns, indexes, .. } = table;
    let is_candidate =
        |it: &Index| it.is_unique && it.columns.iter().all(|&column| !columns[column].is_nullable);
    match indexes
        .iter()
        .position(|index| index.is_primary)
        .or(indexes.iter().position(is_candidate))
    {
        Some(position) => indexes[..=position].rotate_right(1),
        None => {
            let name = "GEN_CLUST_INDEX".to_owned();
            indexes.insert(
                0,
                Index {
                    name,
                    columns: vec![columns.len()],
                    declared: 1,
                    is_unique: true,
                    is_primary: true,
                },
            );
            let row_id = Column::new("DB_ROW_ID".to_owned(), Type::BIGINT);
            columns.push(Column { first_generated: Some(1), is_hidden: true, ..row_id });
        }
    }
    indexes[0].is_primary = true;
    for column in indexes[0].columns.clone() {
        indexes
            .iter_mut()
            .filter(|it| !it.columns.contains(&column))
            .for_each(|it| it.columns.push(column));
    }
}
