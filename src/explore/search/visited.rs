//! The states seen so far: fingerprints and, for each, the fingerprint of the state it was first
//! reached from. States themselves are not kept; a run is found again by following the parents back
//! and stepping forward.

use stdx::fingerprint_table::FingerprintTable;

/// The number of hash tables over which the fingerprints are spread. They are resized one at a time, so
/// growing never needs memory for two copies of the whole set.
const SHARDS: usize = 64;

/// The number of slots for recently inserted fingerprints, chosen to fit into the processor's cache. Most
/// states that are reached again were last reached very recently.
const RECENT: usize = 1 << 13;

/// A set of fingerprints, each with its parent.
pub struct Visited {
    shards: Vec<FingerprintTable<u64>>,
    recent: Box<[u64]>,
    count: u64,
}

impl Default for Visited {
    fn default() -> Self {
        Visited {
            shards: (0..SHARDS).map(|_| FingerprintTable::default()).collect(),
            // Fill each slot with the complement of its index. That value maps to another slot, so it never
            // causes a false hit.
            recent: (0..RECENT as u64).map(|slot| !slot).collect(),
            count: 0,
        }
    }
}

impl Visited {
    /// The number of states.
    pub(crate) fn len(&self) -> u64 {
        self.count
    }

    /// The size in bytes.
    pub fn bytes(&self) -> u64 {
        self.shards.iter().map(|shard| shard.bytes() as u64).sum()
    }

    /// Adds a fingerprint; false if it was there.
    pub fn insert(&mut self, fingerprint: u64, parent: u64) -> bool {
        if std::mem::replace(&mut self.recent[fingerprint as usize % RECENT], fingerprint)
            == fingerprint
        {
            return false;
        }
        let is_new = self.shards[shard_of(fingerprint)].insert(fingerprint, parent);
        self.count += u64::from(is_new);
        is_new
    }

    /// The parent of a fingerprint; `None` if it was never added.
    pub fn parent(&self, fingerprint: u64) -> Option<u64> {
        self.shards[shard_of(fingerprint)].get(fingerprint).copied()
    }
}

/// The index of a fingerprint's shard. It is taken from bits that the shard's own table does not use first.
fn shard_of(fingerprint: u64) -> usize {
    (fingerprint >> 32) as usize % SHARDS
}

#[cfg(test)]
mod tests {
    use super::*;
    use stdx::stable_hash::scramble;

    #[test]
    fn it_holds_what_was_added_and_nothing_else() {
        let mut visited = Visited::default();
        for number in 0..20_000 {
            assert!(visited.insert(scramble(number), number));
            assert!(!visited.insert(scramble(number), 7), "only the first parent counts");
        }
        assert_eq!(visited.len(), 20_000);
        for number in 0..20_000 {
            assert_eq!(visited.parent(scramble(number)), Some(number));
            assert!(visited.parent(scramble(number + 20_000)).is_none());
        }
        assert!(visited.bytes() <= 60 * 20_000, "{} bytes", visited.bytes());
    }
}
