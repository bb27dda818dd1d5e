//! Interning of strings and integer sequences. Equal contents get equal ids, so a search state is a
//! single integer.

use stdx::stable_hash::scramble;

use super::record::Text;

/// A string interner. Id 0 is the empty string, which also stands for nil.
#[derive(Clone, Debug)]
pub(crate) struct Texts {
    texts: Vec<Text>,
    table: IndexTable,
}

impl Texts {
    pub fn new() -> Self {
        let mut texts = Texts { texts: Vec::new(), table: IndexTable::new() };
        texts.number(&Text::default());
        texts
    }

    fn hash(text: &str) -> u64 {
        text.as_bytes().chunks(8).fold(text.len() as u64, |hash, part| {
            let mut word = [0; 8];
            word[..part.len()].copy_from_slice(part);
            scramble(hash ^ u64::from_le_bytes(word))
        })
    }

    pub fn find(&self, text: &str) -> Option<u32> {
        self.table.find(Self::hash(text), |index| *self.texts[index as usize] == *text)
    }

    pub fn number(&mut self, text: &Text) -> u32 {
        let hash = Self::hash(text);
        if let Some(found) = self.table.find(hash, |index| self.texts[index as usize] == *text) {
            return found;
        }
        let number = self.texts.len() as u32;
        self.texts.push(text.clone());
        self.table.add(hash, number);
        number
    }

    pub fn text(&self, number: u32) -> &Text {
        &self.texts[number as usize]
    }

    pub fn len(&self) -> u32 {
        self.texts.len() as u32
    }
}

/// An interner for sequences of integers. Id 0 is the empty sequence.
#[derive(Clone, Debug)]
pub(crate) struct Sequences {
    items: Slices<u32>,
    table: IndexTable,
}

impl Sequences {
    pub fn new() -> Self {
        let mut empty = Sequences { items: Slices::new(), table: IndexTable::new() };
        empty.number(&[]);
        empty
    }

    pub fn number(&mut self, sequence: &[u32]) -> u32 {
        let hash = sequence
            .iter()
            .fold(sequence.len() as u64, |hash, item| scramble(hash ^ u64::from(*item)));
        let Sequences { items, table } = self;
        if let Some(found) = table.find(hash, |index| items.get(index) == sequence) {
            return found;
        }
        let number = items.add(&[sequence]);
        table.add(hash, number);
        number
    }

    pub fn items(&self, number: u32) -> &[u32] {
        self.items.get(number)
    }

    pub fn bytes(&self) -> u64 {
        self.items.bytes() + self.table.bytes()
    }
}

/// An arena of slices, addressed by id. It uses separate blocks, because one growing vector needs three
/// times its size while it reallocates.
#[derive(Clone, Debug)]
pub(crate) struct Slices<T> {
    blocks: Vec<Vec<T>>,
    /// The block and end offset of each slice. A slice starts where the previous one in its block ends.
    ends: Vec<(u32, u32)>,
}

/// The minimum size of an arena block. Only the first block starts smaller.
const BLOCK_BYTES: usize = 1 << 20;

impl<T: Copy> Slices<T> {
    pub fn new() -> Self {
        Slices { blocks: vec![Vec::new()], ends: Vec::new() }
    }

    /// Stores the concatenation of `parts` as one slice, and returns its id.
    pub fn add(&mut self, parts: &[&[T]]) -> u32 {
        let count: usize = parts.iter().map(|part| part.len()).sum();
        let least = BLOCK_BYTES / size_of::<T>();
        let is_full = self
            .blocks
            .last()
            .is_none_or(|last| last.len() + count > last.capacity().max(least) && !last.is_empty());
        if is_full {
            self.blocks.push(Vec::with_capacity(count.max(least)));
        }
        let number = self.ends.len() as u32;
        let block = self.blocks.len() - 1;
        parts.iter().for_each(|part| self.blocks[block].extend_from_slice(part));
        self.ends.push((block as u32, self.blocks[block].len() as u32));
        number
    }

    #[inline]
    pub fn get(&self, number: u32) -> &[T] {
        let number = number as usize;
        let (block, end) = self.ends[number];
        let start = match number.checked_sub(1).map(|before| self.ends[before]) {
            Some((other, start)) if other == block => start,
            _ => 0,
        };
        &self.blocks[block as usize][start as usize..end as usize]
    }

    pub fn bytes(&self) -> u64 {
        let last = self.blocks.last().map_or(0, Vec::capacity);
        let blocks = (self.blocks.len() - 1) * BLOCK_BYTES + last * size_of::<T>();
        (blocks + self.ends.capacity() * 8) as u64
    }
}

/// An open-addressing hash table of indices into a list that the caller owns. The caller compares the
/// entries, so hash collisions are harmless.
#[derive(Clone, Debug)]
pub(crate) struct IndexTable {
    /// Each slot packs the upper 32 bits of a hash with an index, or is `EMPTY`.
    slots: Vec<u64>,
    count: usize,
}

const EMPTY: u64 = u64::MAX;

impl IndexTable {
    pub fn new() -> Self {
        IndexTable { slots: vec![EMPTY; 16], count: 0 }
    }

    /// Finds a stored index that has this hash and satisfies `predicate`.
    #[inline]
    pub fn find(&self, hash: u64, predicate: impl Fn(u32) -> bool) -> Option<u32> {
        let mask = self.slots.len() - 1;
        let mut at = (hash >> 32) as usize & mask;
        loop {
            let slot = self.slots[at];
            if slot == EMPTY {
                return None;
            }
            if slot >> 32 == hash >> 32 && predicate(slot as u32) {
                return Some(slot as u32);
            }
            at = (at + 1) & mask;
        }
    }

    /// Inserts an index, which must not be in the table yet.
    pub fn add(&mut self, hash: u64, index: u32) {
        if self.count * 4 >= self.slots.len() * 3 {
            self.grow();
        }
        self.count += 1;
        Self::put(&mut self.slots, hash, index);
    }

    fn put(slots: &mut [u64], hash: u64, index: u32) {
        let mask = slots.len() - 1;
        let mut at = (hash >> 32) as usize & mask;
        while slots[at] != EMPTY {
            at = (at + 1) & mask;
        }
        slots[at] = (hash >> 32 << 32) | u64::from(index);
    }

    /// Doubles the table. No rehashing is needed, because each slot stores the hash bits that determine
    /// its position.
    fn grow(&mut self) {
        let mut slots = vec![EMPTY; self.slots.len() * 2];
        for slot in self.slots.iter().filter(|slot| **slot != EMPTY) {
            Self::put(&mut slots, *slot, *slot as u32);
        }
        self.slots = slots;
    }

    /// The table's memory use. If the table is about to grow, this includes the new allocation.
    pub fn bytes(&self) -> u64 {
        let is_full = (self.count + 1) * 4 >= self.slots.len() * 3;
        self.slots.len() as u64 * if is_full { 24 } else { 8 }
    }

    pub fn len(&self) -> usize {
        self.count
    }
}
