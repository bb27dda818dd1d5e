//! Finds the keys that locking statements search for, but that no row has in any order of the statements.
//!
//! Such a statement locks no row here, but would on the user's server. A pass then says little.

use stdx::{Phrase, phrase};

use crate::expression::{Expression, Operator};
use crate::ranges::{Analysis, Range, Region};
use crate::schema::Table;
use crate::script::Script;
use crate::server::Server;
use crate::value::{KeyPart, Row};

/// A key that a statement searches for: the values that its condition requires of some columns.
struct Wanted {
    statement: usize,
    table: usize,
    key: Region,
}

pub(super) struct MissingKeys(Vec<Wanted>);

impl MissingKeys {
    pub fn new(start: &Server) -> MissingKeys {
        let (script, mut wanted) = (start.script(), Vec::new());
        for (statement, source) in script.statements.iter().enumerate() {
            let locks = source.data().is_some_and(|it| it.locking().is_some());
            let Some(scan) = source.scan().filter(|_| locks) else { continue };
            let table = &script.tables[scan.table];
            let is_unique = |it: usize| {
                table.indexes.iter().any(|index| index.is_unique && index.columns.contains(&it))
            };
            // A column that changes holds a state, such as a job's status, and identifies no row.
            let is_key = |&it: &usize| is_unique(it) || !script.changes(scan.table, it);
            let columns = table.visible_columns().filter(is_key).collect();
            let variables = start.variables(statement);
            let analysis = Analysis { table, scope: start.scope(statement, &variables), columns };
            // Skip conditions on values that the client has read, since such a value is the key of an
            // existing row.
            let is_known = |it: &&Expression| {
                !it.any(&|part| matches!(part, Expression::Variable(_) | Expression::Now { .. }))
            };
            let known =
                scan.filter.iter().flat_map(Expression::conjuncts).filter(is_known).cloned();
            let condition = Expression::Apply(Operator::And, known.collect());
            let regions = analysis.regions(Some(&condition)).unwrap_or_default();
            let keys = regions.into_iter().map(|it| key_of(table, it)).filter(|it| !it.is_empty());
            wanted.extend(keys.map(|key| Wanted { statement, table: scan.table, key }));
        }
        MissingKeys(wanted)
    }

    /// Removes from the missing keys those that exist on this server, committed or not.
    pub fn look_in(&mut self, server: &Server) {
        let mut tables = Vec::from_iter(self.0.iter().map(|it| it.table));
        tables.sort_unstable();
        tables.dedup();
        for table in tables {
            let (definition, versions) =
                (&server.script().tables[table], server.store().versions(table));
            let has = |key: &Region, row: &Row| {
                key.iter()
                    .all(|(&column, range)| range.contains(&[definition.key_part(column, row)]))
            };
            let exists = |key: &Region| versions.values().flatten().any(|it| has(key, &it.row));
            self.0.retain(|it| it.table != table || !exists(&it.key));
        }
    }

    /// A message that asks the user to insert the first missing row.
    pub fn request(&self, script: &Script) -> Option<Phrase> {
        let Wanted { statement, table, key } = self.0.first()?;
        let (statement, table) = (&script.statements[*statement], &script.tables[*table]);
        let equality = |(&column, range): (&usize, &Range)| {
            let definition = &table.columns[column];
            let literal = statement.parts().into_iter().find_map(|part| match part {
                Expression::Constant(it)
                    if range.contains(&[it.key_part(definition.kind.collation())]) =>
                {
                    Some(it.literal())
                }
                _ => None,
            });
            let computed = || match range.equal_prefix() {
                Some([KeyPart::Number(number)]) => number.to_string(),
                _ => "…".to_owned(),
            };
            format!("{} = {}", definition.name, literal.unwrap_or_else(computed))
        };
        let condition = Vec::from_iter(key.iter().map(equality)).join(" AND ");
        Some(phrase!(
            "line {0} finds no row with {1} in any order; insert that row into {2} first",
            statement.line(),
            Phrase::data(&condition),
            table.name
        ))
    }
}

/// Reduces a region to its equalities. If they include a unique key, only that is kept, since the others
/// merely test the row that it identifies.
fn key_of(table: &Table, mut region: Region) -> Region {
    region.retain(|_, range| range.equal_prefix().is_some_and(|it| it != [KeyPart::Null]));
    let mut unique =
        table.indexes.iter().filter(|it| it.is_unique).map(|it| &it.columns[..it.declared]);
    if let Some(key) = unique.find(|columns| columns.iter().all(|it| region.contains_key(it))) {
        region.retain(|column, _| key.contains(column));
    }
    region
}
