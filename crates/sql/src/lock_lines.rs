//! Lays out the locks of each index along its keys, for drawing.

use std::collections::BTreeMap;

use stdx::Phrase;

use crate::lock::{Extent, Lock, LockMode, LockStatus};
use crate::schema::Table;
use crate::server::Server;
use crate::value::{KeyPart, Row};

/// The keys of an index, or the rows of a table, with their locks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LockLine {
    /// The table's name.
    pub table: String,
    /// The index's name; `None` for PostgreSQL's locks on a table and its rows.
    pub index: Option<String>,
    /// The displayed keys, in ascending order. `None` stands for keys that are left out.
    pub keys: Vec<Option<String>>,
    /// The locks.
    pub spans: Vec<LockSpan>,
}

/// A lock as drawn on a `LockLine`. Keys have positions from 1; the ends of the index lie before and after
/// them.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LockSpan {
    /// The owner.
    pub connection: usize,
    /// The position at which the gap begins; equal to `to` for a lock on a record.
    pub from: usize,
    /// The position of the record, or of the key that an insert waits to add.
    pub to: usize,
    /// The part of the index.
    pub extent: Extent,
    /// The strength.
    pub mode: LockMode,
    /// True if the owner does not have the lock yet.
    pub is_waiting: bool,
    /// The lock in words.
    pub description: Phrase,
}

impl Server {
    /// Returns a `LockLine` for each index with locks, those with waiters and gap locks first. Each shows at
    /// most `keys_max` keys, preferring those of waiting locks, then of gap locks, then of other locks.
    pub fn lock_lines(&self, keys_max: usize) -> Vec<LockLine> {
        let mut groups = BTreeMap::<_, Vec<(usize, Lock)>>::new();
        for (connection, lock) in self.locks() {
            // A granted insert intention lock blocks nobody.
            if lock.extent != Extent::InsertIntention || lock.status == LockStatus::Waiting {
                let name = (lock.table.clone(), lock.index.clone());
                groups.entry(name).or_default().push((connection, lock));
            }
        }
        let mut groups = Vec::from_iter(groups.into_values());
        groups.sort_by_key(|locks| locks.iter().map(|(_, lock)| urgency(lock)).min());
        groups.iter().filter_map(|locks| self.lock_line(locks, keys_max)).collect()
    }

    fn lock_line(&self, locks: &[(usize, Lock)], keys_max: usize) -> Option<LockLine> {
        let (_, first) = locks.first()?;
        let mut tables = self.script().tables.iter().enumerate();
        let (position, table) = tables.find(|(_, table)| table.name == first.table)?;
        let columns = key_columns(table, first.index.as_deref());
        let sortable = |key: &Row| -> Vec<KeyPart> {
            let collation = |column: usize| table.columns[column].kind.collation();
            key.iter().zip(&columns).map(|(value, &it)| value.key_part(collation(it))).collect()
        };
        let mut keys = BTreeMap::new();
        let mut add = |key: &Row, urgency: u8| {
            let entry = keys.entry(sortable(key)).or_insert_with(|| (urgency, first.key_text(key)));
            entry.0 = entry.0.min(urgency);
        };
        for row in self.store().rows(position) {
            add(&columns.iter().map(|&column| row[column].clone()).collect(), u8::MAX);
        }
        for (_, lock) in locks {
            let before = lock.previous_key.iter().filter(|_| lock.extent != Extent::Record);
            before.chain(&lock.key).chain(&lock.new_key).for_each(|key| add(key, urgency(lock)));
        }
        let mut ranked = Vec::from_iter(keys.iter().map(|(key, (urgency, _))| (*urgency, key)));
        ranked.sort_unstable();
        ranked.truncate(keys_max);
        let (mut texts, mut positions) = (Vec::new(), BTreeMap::new());
        for (key, (_, text)) in &keys {
            let text = ranked.iter().any(|it| it.1 == key).then(|| text.clone());
            if text.is_some() || texts.last() != Some(&None) {
                texts.push(text);
            }
            positions.insert(key, texts.len());
        }
        let at = |key: &Option<Row>| Some(positions[&sortable(key.as_ref()?)]);
        let span = |(connection, lock): &(usize, Lock)| {
            let to = at(&lock.new_key).or(at(&lock.key)).unwrap_or(texts.len() + 1);
            let from = match lock.extent {
                Extent::Record | Extent::InsertIntention => to,
                _ => at(&lock.previous_key).unwrap_or(0),
            };
            let (connection, extent, mode) = (*connection, lock.extent, lock.mode);
            let (is_waiting, description) =
                (lock.status == LockStatus::Waiting, lock.description());
            LockSpan { connection, from, to, extent, mode, is_waiting, description }
        };
        let mut spans = Vec::from_iter(locks.iter().map(span));
        // Locks on keys that are left out often get identical spans, so duplicates are removed.
        let mut seen = Vec::new();
        spans.retain(|it| {
            let look = (it.connection, it.from, it.to, it.extent, it.mode, it.is_waiting);
            let is_new = !seen.contains(&look);
            seen.extend(is_new.then_some(look));
            is_new
        });
        Some(LockLine { table: table.name.clone(), index: first.index.clone(), keys: texts, spans })
    }
}

fn urgency(lock: &Lock) -> u8 {
    match lock.status {
        LockStatus::Waiting => 0,
        _ if lock.is_gap() => 1,
        _ if lock.mode != LockMode::Predicate => 2,
        _ => 3,
    }
}

/// Without an index, a row is named by its primary key, or else by all its values.
fn key_columns(table: &Table, index: Option<&str>) -> Vec<usize> {
    let found = table.indexes.iter().find(|it| index.map_or(it.is_primary, |name| it.name == name));
    found.map_or_else(|| (0..table.columns.len()).collect(), |index| index.columns.clone())
}
