//! The records of an InnoDB index, with their versions.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Included, Unbounded};
use std::sync::Arc;

use super::locks::Target;
use crate::ranges::Edge;
use crate::store::{Transactions, Version};
use crate::value::{Key, KeyPart, Row};

/// An index. Each record has at least one version, and the newest is last. A deleted record stays, and still
/// bounds its gaps. In a secondary index, only the index's own columns of a version are current.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Records(Arc<BTreeMap<Key, Vec<Version>>>);

impl Records {
    pub fn newest(&self, key: &Key) -> Option<&Version> {
        self.0.get(key)?.last()
    }

    /// The newest version that one of `writers` wrote.
    pub fn version(&self, key: &Key, writers: Transactions) -> Option<&Version> {
        self.0.get(key)?.iter().rfind(|version| writers.contains(version.writer))
    }

    /// The row as it appears in a snapshot that sees only the transactions in `writers`.
    pub fn row(&self, key: &Key, writers: Transactions) -> Option<Row> {
        self.version(key, writers).filter(|it| !it.is_deleted).map(|version| version.row.clone())
    }

    pub fn all(&self) -> &BTreeMap<Key, Vec<Version>> {
        &self.0
    }

    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &Key> {
        self.0.keys()
    }

    /// True if two records agree in the first `parts` of their keys.
    pub(crate) fn has_ties(&self, parts: usize) -> bool {
        self.keys().zip(self.keys().skip(1)).any(|(key, next)| key[..parts] == next[..parts])
    }

    /// The first record after the key range boundary `edge`.
    pub(crate) fn first_after(&self, edge: &Edge) -> Target {
        let from: (_, std::ops::Bound<&[KeyPart]>) = (Included(&edge.prefix[..]), Unbounded);
        let mut keys = self.0.range::<[KeyPart], _>(from).map(|(key, _)| key);
        keys.find(|key| edge.precedes(key)).cloned().map_or(Target::Supremum, Target::Record)
    }

    /// The record after a key, which need not exist.
    pub fn next(&self, key: &Key) -> Target {
        let mut later = self.0.range::<Key, _>((Excluded(key), Unbounded));
        later.next().map_or(Target::Supremum, |(key, _)| Target::Record(key.clone()))
    }

    pub fn previous(&self, target: &Target) -> Option<&Key> {
        match target {
            Target::Record(key) => self.0.range::<Key, _>(..key).next_back().map(|(key, _)| key),
            Target::Supremum => self.keys().next_back(),
        }
    }

    pub fn push(&mut self, key: Key, version: Version) {
        Arc::make_mut(&mut self.0).entry(key).or_default().push(version);
    }

    /// True if undoing the newest version removes the record.
    pub fn is_fresh(&self, key: &Key) -> bool {
        self.0.get(key).is_some_and(|versions| versions.len() == 1)
    }

    pub fn pop(&mut self, key: &Key) {
        let is_fresh = self.is_fresh(key);
        let records = Arc::make_mut(&mut self.0);
        if is_fresh {
            records.remove(key);
        } else if let Some(versions) = records.get_mut(key) {
            versions.pop();
        }
    }

    pub fn remove(&mut self, key: &Key) {
        Arc::make_mut(&mut self.0).remove(key);
    }

    pub fn purge(&mut self) {
        Arc::make_mut(&mut self.0).retain(|_, versions| {
            versions.drain(..versions.len() - 1);
            !versions[0].is_deleted
        });
    }
}
