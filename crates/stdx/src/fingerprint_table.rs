//! A table keyed by 64-bit fingerprints. It has no observable iteration order.

use hashbrown::HashTable;

/// Values by fingerprints, which are as good as random and so need no hashing.
pub struct FingerprintTable<V>(HashTable<(u64, V)>);

/// The most entries of a table whose values can be computed again.
const LEN_MAX: usize = 1 << 17;

impl<V> Default for FingerprintTable<V> {
    fn default() -> Self {
        FingerprintTable(HashTable::new())
    }
}

impl<V> FingerprintTable<V> {
    /// The number of values.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// True if there is no value.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The size in bytes, without what values point to.
    pub fn bytes(&self) -> usize {
        self.0.allocation_size()
    }

    /// The value of a fingerprint.
    pub fn get(&self, fingerprint: u64) -> Option<&V> {
        self.0.find(fingerprint, |(key, _)| *key == fingerprint).map(|(_, value)| value)
    }

    /// The value of a fingerprint, to be changed.
    pub fn get_mut(&mut self, fingerprint: u64) -> Option<&mut V> {
        self.0.find_mut(fingerprint, |(key, _)| *key == fingerprint).map(|(_, value)| value)
    }

    /// Adds a value; false if the fingerprint has one already, which stays.
    pub fn insert(&mut self, fingerprint: u64, value: V) -> bool {
        let is_new = self.get(fingerprint).is_none();
        if is_new {
            self.0.insert_unique(fingerprint, (fingerprint, value), |(key, _)| *key);
        }
        is_new
    }

    /// The value of a fingerprint, made if there is none. A table that is full forgets all values first.
    pub fn get_or_make(&mut self, fingerprint: u64, make: impl FnOnce() -> V) -> &V {
        self.get_or_make_within(LEN_MAX, fingerprint, make)
    }

    /// The same for a table that is full with so many values.
    pub fn get_or_make_within(
        &mut self,
        len_max: usize,
        fingerprint: u64,
        make: impl FnOnce() -> V,
    ) -> &V {
        if self.len() >= len_max && self.get(fingerprint).is_none() {
            self.0.clear();
        }
        let entry = self.0.entry(fingerprint, |(key, _)| *key == fingerprint, |(key, _)| *key);
        &entry.or_insert_with(|| (fingerprint, make())).into_mut().1
    }

    /// Forgets all values, and keeps its memory.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Keeps the values that `keeps` accepts.
    pub fn retain(&mut self, mut keeps: impl FnMut(&mut V) -> bool) {
        self.0.retain(|(_, value)| keeps(value));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stable_hash::scramble;

    #[test]
    fn it_holds_what_was_put_in_and_nothing_else() {
        let mut table = FingerprintTable::default();
        for number in 0..5_000 {
            assert_eq!(table.get(scramble(number)), None);
            assert!(table.insert(scramble(number), number));
            assert!(!table.insert(scramble(number), 7), "the first value stays");
        }
        table.retain(|number| *number % 3 == 0);
        assert_eq!(table.len(), 1_667);
        for number in 0..5_000 {
            let there = (number % 3 == 0).then_some(&number);
            assert_eq!(table.get(scramble(number)), there);
        }
    }

    #[test]
    fn a_full_table_forgets_what_can_be_made_again() {
        let mut table = FingerprintTable::default();
        for number in 0..=LEN_MAX as u64 {
            assert_eq!(*table.get_or_make(scramble(number), || number), number);
        }
        assert_eq!(table.len(), 1);
    }
}
