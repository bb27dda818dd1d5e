//! `INSERT`, `UPDATE` and `DELETE`.

use stdx::phrase;

use super::binder::{Binder, find_column};
use super::clauses::{Reader, find_index};
use super::tokens::Tokens;
use super::unmodelled;
use crate::level::Database::{MySql, PostgreSql};
use crate::refusal::Refusal;
use crate::schema::Table;
use crate::statement::{Action, Assignment, Data, Insert, Scan, Upsert, Verb};

fn column_list(tokens: &mut Tokens, table: &Table) -> Result<Vec<usize>, Refusal> {
    let mut seen = Vec::new();
    tokens.parenthesized(|tokens| {
        let (at, name) = (tokens.position(), tokens.name()?);
        let column = find_column(table, &name, tokens.database, at)?;
        if seen.contains(&column) {
            return Err(at.refuse(phrase!("the column {0} is given twice", name)));
        }
        seen.push(column);
        Ok(column)
    })
}

/// The values of one row. Without a list of columns, PostgreSQL lets a row end early.
fn row(
    tokens: &mut Tokens,
    binder: &mut Binder<'_>,
    table: &Table,
    listed: Option<&[usize]>,
) -> Result<Vec<Assignment>, Refusal> {
    let (start, columns) =
        (tokens.position(), listed.map_or_else(|| table.visible_columns().collect(), Vec::from));
    let values = tokens.list(|tokens| {
        if tokens.take("DEFAULT") { Ok(None) } else { tokens.expression().map(Some) }
    })?;
    let may_end_early = listed.is_none() && tokens.database == PostgreSql;
    if values.len() > columns.len() || values.len() < columns.len() && !may_end_early {
        return Err(start.refuse(phrase!(
            "the row has {0|value|values}; expected {1}",
            values.len(),
            columns.len()
        )));
    }
    let mut row = Vec::new();
    for (column, value) in columns.into_iter().zip(values) {
        let (definition, Some(value)) = (&table.columns[column], value) else { continue };
        if definition.is_always_generated {
            return Err(binder
                .place(&value)
                .refuse(phrase!("the column {0} is generated; leave it out", definition.name)));
        }
        row.push(Assignment { column, value: binder.value_for(definition, &value)? });
    }
    Ok(row)
}

impl Reader<'_> {
    pub(super) fn update(&mut self) -> Result<Data, Refusal> {
        let scan = self.scan(Verb::Delete)?;
        self.tokens.expect("SET")?;
        let verb = Verb::Update(self.assignments(scan.table)?);
        self.rest_of_change(Scan { verb, ..scan })
    }

    pub(super) fn delete(&mut self) -> Result<Data, Refusal> {
        self.tokens.expect("FROM")?;
        let scan = self.scan(Verb::Delete)?;
        self.rest_of_change(scan)
    }

    fn rest_of_change(&mut self, mut scan: Scan) -> Result<Data, Refusal> {
        if self.tokens.sees("FROM") || self.tokens.sees("USING") {
            return Err(self.tokens.position().refuse(unmodelled::join()));
        }
        scan.filter = self.filter()?;
        if self.tokens.database == MySql {
            scan.order = self.order(&[])?;
        }
        if self.tokens.take_for(MySql, "LIMIT")? {
            scan.limit = Some(self.tokens.count()?);
        }
        Ok(Data { action: Action::Scan(scan), output: self.returning()? })
    }

    pub(super) fn insert(&mut self) -> Result<Data, Refusal> {
        let ignores = self.tokens.take_for(MySql, "IGNORE")?;
        if self.tokens.database == PostgreSql || self.tokens.sees("INTO") {
            self.tokens.expect("INTO")?;
        }
        let table = self.table()?;
        // The inserted values cannot refer to the table's columns, so the table is hidden while they are
        // read.
        let own = self.binder.table.take();
        let rows = self.rows(table)?;
        self.binder.table = own;
        let indexes = &self.tables[table].indexes;
        let unique = Vec::from_iter((0..indexes.len()).filter(|&index| indexes[index].is_unique));
        let upsert = match ignores {
            true => Some(Upsert { indexes: unique, assignments: None, filter: None }),
            false if self.tokens.take_for(PostgreSql, "ON CONFLICT")? => {
                Some(self.on_conflict(table, unique)?)
            }
            false => self.on_duplicate_key(table, unique)?,
        };
        self.binder.proposed = None;
        Ok(Data {
            action: Action::Insert(Insert { table, rows, upsert }),
            output: self.returning()?,
        })
    }

    fn rows(&mut self, position: usize) -> Result<Vec<Vec<Assignment>>, Refusal> {
        if self.tokens.take_for(MySql, "SET")? {
            return Ok(vec![self.assignments(position)?]);
        }
        let Reader { tokens, binder, tables, .. } = self;
        let table = &tables[position];
        if tokens.take_for(PostgreSql, "DEFAULT VALUES")?
            || tokens.take_for(MySql, "( ) VALUES ( )")?
        {
            return Ok(vec![Vec::new()]);
        }
        let listed = if tokens.sees("(") { Some(column_list(tokens, table)?) } else { None };
        let at = tokens.position();
        if tokens.take("SELECT") {
            let constants =
                row(tokens, binder, table, listed.as_deref()).ok().filter(|_| !tokens.sees("FROM"));
            let refusal = || {
                at.refuse(phrase!(
                    "INSERT … SELECT is modelled only for one row of constants; use VALUES"
                ))
            };
            return constants.map(|row| vec![row]).ok_or_else(refusal);
        }
        if !tokens.take_for(MySql, "VALUE")? {
            tokens.expect("VALUES")?;
        }
        tokens.list(|tokens| {
            tokens.expect("(")?;
            let row = row(tokens, binder, table, listed.as_deref())?;
            tokens.expect(")").map(|()| row)
        })
    }

    fn on_duplicate_key(
        &mut self,
        table: usize,
        indexes: Vec<usize>,
    ) -> Result<Option<Upsert>, Refusal> {
        let alias =
            if self.tokens.take_for(MySql, "AS")? { self.tokens.name()? } else { String::new() };
        if !self.tokens.take_for(MySql, "ON DUPLICATE KEY UPDATE")? {
            return Ok(None);
        }
        self.binder.proposed = Some(alias);
        Ok(Some(Upsert { indexes, assignments: Some(self.assignments(table)?), filter: None }))
    }

    fn on_conflict(&mut self, position: usize, mut indexes: Vec<usize>) -> Result<Upsert, Refusal> {
        let (at, table) = (self.tokens.position(), &self.tables[position]);
        if self.tokens.take("DO NOTHING") {
            return Ok(Upsert { indexes, assignments: None, filter: None });
        }
        if self.tokens.take("ON CONSTRAINT") {
            let named = find_index(self.tokens, table)?;
            indexes.retain(|index| *index == named);
        } else {
            let columns = column_list(self.tokens, table)?;
            let is_same = |own: &[usize]| {
                own.len() == columns.len() && own.iter().all(|it| columns.contains(it))
            };
            indexes.retain(|&index| is_same(&table.indexes[index].columns));
        }
        if indexes.is_empty() {
            return Err(
                at.refuse(phrase!("ON CONFLICT needs a unique index on exactly these columns"))
            );
        }
        if self.tokens.take("DO NOTHING") {
            return Ok(Upsert { indexes, assignments: None, filter: None });
        }
        self.tokens.expect("DO UPDATE SET")?;
        self.binder.proposed = Some("excluded".to_owned());
        Ok(Upsert {
            indexes,
            assignments: Some(self.assignments(position)?),
            filter: self.filter()?,
        })
    }
}
