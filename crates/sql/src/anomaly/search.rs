//! Evaluates a statement on given row versions, to tell whether other versions would change its reply.

use crate::expression::Scope;
use crate::reply::Reply;
use crate::schema::Table;
use crate::statement::{Action, Assignment, Data, Insert, Scan, Upsert, Verb, assigned, new_row};
use crate::store::Version;
use crate::value::{Key, Row, Value, sort_rows};

/// A row's identity, and one of its versions.
type Found<'a> = (&'a Key, &'a Version);

/// The effect of a row's change on a statement.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Effect {
    /// The row begins to match the statement's condition.
    Enters,
    /// The row no longer matches.
    Leaves,
    /// The row still matches, with other values.
    Changes,
}

/// A statement that searches for rows. An `INSERT` searches for rows that have the same unique keys as its
/// new rows.
pub(crate) struct Search<'a> {
    pub data: &'a Data,
    pub table: &'a Table,
    pub scope: Scope<'a>,
}

impl Search<'_> {
    pub fn matches(&self, version: &Version) -> bool {
        !version.is_deleted && self.finds(&version.row)
    }

    pub fn finds(&self, row: &Row) -> bool {
        let has_key_of = |given: &Vec<Assignment>| {
            let Ok(new) = new_row(self.table, given, self.scope) else { return false };
            (0..self.table.indexes.len()).any(|index| {
                let key = self.table.unique_key(index, &new);
                key.is_some() && key == self.table.unique_key(index, row)
            })
        };
        match &self.data.action {
            Action::Scan(scan) => scan.accepts(row, self.scope) == Ok(true),
            Action::Insert(insert) => insert.rows.iter().any(has_key_of),
            Action::Compute(_) => false,
        }
    }

    /// The assignments that apply to every matching row.
    fn unconditional_assignments(&self) -> &[Assignment] {
        match &self.data.action {
            Action::Scan(Scan { verb: Verb::Update(assignments), .. }) => assignments,
            Action::Insert(Insert {
                upsert: Some(Upsert { assignments: Some(all), filter: None, .. }),
                ..
            }) => all,
            _ => &[],
        }
    }

    /// The values of a row on which the statement depends.
    fn inputs(&self, row: &Row) -> Vec<Option<Value>> {
        match (&self.data.action, &self.data.output) {
            (Action::Scan(scan), Some(output)) if !self.data.is_write() => {
                let all = scan.order.iter().map(|it| &it.value).chain(output.inputs());
                all.map(|it| it.evaluate(self.scope.at(row)).ok()).collect()
            }
            _ => row.iter().cloned().map(Some).collect(),
        }
    }

    /// How the change from `old` to `new` affects the statement; `None` if it cannot tell the two versions
    /// apart.
    pub(super) fn effect(&self, old: Option<&Version>, new: &Version) -> Option<Effect> {
        match (old.filter(|it| self.matches(it)), self.matches(new)) {
            (Some(old), true) => {
                (self.inputs(&old.row) != self.inputs(&new.row)).then_some(Effect::Changes)
            }
            (Some(_), false) => Some(Effect::Leaves),
            (None, matches) => matches.then_some(Effect::Enters),
        }
    }

    /// The changed columns that a query reads, or that a write sets without using their values.
    pub fn columns(&self, old: &Row, new: &Row) -> Vec<usize> {
        let counts = |&column: &usize| {
            let others = Vec::from_iter((0..old.len()).filter(|&it| it != column));
            match (&self.data.action, &self.data.output) {
                (Action::Scan(scan), Some(output)) if !self.data.is_write() => {
                    scan.filter.iter().chain(output.inputs()).any(|it| !it.uses_only(&others))
                }
                _ => self
                    .unconditional_assignments()
                    .iter()
                    .any(|it| it.column == column && it.value.uses_only(&others)),
            }
        };
        (0..old.len()).filter(|&it| old[it] != new[it]).filter(counts).collect()
    }

    /// The rows that remain of these versions after the condition and `LIMIT`.
    pub fn found<'v>(&self, versions: impl Iterator<Item = Found<'v>>) -> Vec<Found<'v>> {
        let matching = Vec::from_iter(versions.filter(|(_, version)| self.matches(version)));
        let Action::Scan(scan) = &self.data.action else { return matching };
        scan.limited(matching, |it| it.1.row.clone(), self.scope).unwrap_or_default()
    }

    /// True if finding these rows gives the reply. The reply to an `INSERT` is not checked.
    pub fn explains(&self, found: &[Found<'_>], reply: &Reply) -> bool {
        let Action::Scan(scan) = &self.data.action else { return true };
        let rows = Vec::from_iter(found.iter().map(|it| it.1.row.clone()));
        // MySQL does not count a row that an update leaves as it is.
        let is_counted = |row: &&Row| match &scan.verb {
            Verb::Update(assignments) if self.scope.database.is_mysql() => {
                assigned(self.table, row, assignments, self.scope).is_ok_and(|new| new != ***row)
            }
            _ => true,
        };
        match (reply, &scan.verb, &self.data.output) {
            (Reply::Rows(real), Verb::Select(_), Some(output)) => {
                let mut both = [output.of(&rows, self.scope).unwrap_or_default(), real.clone()];
                both.iter_mut().for_each(|rows| sort_rows(rows));
                both[0] == both[1]
            }
            (Reply::Rows(real), ..) => real.len() == rows.len(),
            (Reply::Affected(count), ..) => {
                *count as usize == rows.iter().filter(is_counted).count()
            }
            _ => false,
        }
    }
}
