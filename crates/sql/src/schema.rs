//! Tables, columns and indexes.

use std::sync::OnceLock;

use crate::expression::{Expression, Scope};
use crate::reply::{Failure, Stop};
use crate::types::Type;
use crate::value::{Key, KeyPart, Row, Value};

#[derive(Clone, Debug)]
pub(crate) struct Table {
    pub name: String,
    /// The schema or database of the table, taken from the first qualified name that refers to it.
    pub schema: OnceLock<String>,
    pub columns: Vec<Column>,
    /// The indexes, in the order in which the server maintains them. InnoDB's first index is the clustered
    /// one.
    pub indexes: Vec<Index>,
    pub checks: Vec<Expression>,
}

#[derive(Clone, Debug)]
pub(crate) struct Column {
    pub name: String,
    pub kind: Type,
    pub is_nullable: bool,
    pub default: Expression,
    /// The first generated value, for `AUTO_INCREMENT`, `SERIAL` and identity columns.
    pub first_generated: Option<i128>,
    /// `GENERATED ALWAYS`: statements cannot give a value.
    pub is_always_generated: bool,
    /// MySQL's `ON UPDATE CURRENT_TIMESTAMP`.
    pub is_set_on_update: bool,
    /// True for the row id that InnoDB adds to a table without a key.
    pub is_hidden: bool,
}

impl Column {
    pub fn new(name: String, kind: Type) -> Column {
        Column {
            name,
            kind,
            is_nullable: true,
            default: Expression::Constant(Value::Null),
            first_generated: None,
            is_always_generated: false,
            is_set_on_update: false,
            is_hidden: false,
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Index {
    pub name: String,
    /// The declared columns. InnoDB appends the remaining columns of the clustered index.
    pub columns: Vec<usize>,
    /// The number of declared columns.
    pub declared: usize,
    pub is_unique: bool,
    pub is_primary: bool,
}

/// An index, by its table's position in the schema and its own position in the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct IndexId {
    pub table: usize,
    pub index: usize,
}

impl Table {
    pub fn key(&self, index: usize, row: &[Value]) -> Key {
        self.indexes[index].columns.iter().map(|&column| self.key_part(column, row)).collect()
    }

    /// A row's values in the columns of an index.
    pub(crate) fn key_values(&self, index: usize, row: &[Value]) -> Row {
        self.indexes[index].columns.iter().map(|&column| row[column].clone()).collect()
    }

    pub(crate) fn key_part(&self, column: usize, row: &[Value]) -> KeyPart {
        row[column].key_part(self.columns[column].kind.collation())
    }

    /// The part of a row's key that must be unique. A key with NULL has no duplicates.
    pub(crate) fn unique_key(&self, index: usize, row: &[Value]) -> Option<Key> {
        let Index { is_unique, declared, .. } = self.indexes[index];
        let key = is_unique.then(|| Key::from(&self.key(index, row)[..declared]))?;
        (!key.contains(&KeyPart::Null)).then_some(key)
    }

    /// True if two rows differ in a column of an index, even where the collation calls them equal.
    pub(crate) fn changes_index(&self, index: usize, old: &[Value], new: &[Value]) -> bool {
        self.indexes[index].columns.iter().any(|&column| old[column] != new[column])
    }

    pub(crate) fn visible_columns(&self) -> impl Iterator<Item = usize> {
        (0..self.columns.len()).filter(|&column| !self.columns[column].is_hidden)
    }

    /// Checks `NOT NULL` and `CHECK` constraints.
    pub fn check(&self, row: &[Value], scope: Scope<'_>) -> Result<(), Stop> {
        if self
            .columns
            .iter()
            .zip(row)
            .any(|(column, value)| value.is_null() && !column.is_nullable)
        {
            return Err(Failure::Null.into());
        }
        for check in &self.checks {
            if check.evaluate(scope.at(row))?.truth() == Some(false) {
                return Err(Failure::Check.into());
            }
        }
        Ok(())
    }
}
