//! A hash for digests. The standard one may change with the compiler, and is slow in an interpreter.

use std::hash::{Hash, Hasher};

/// The hash of a value, for [`crate::Node::digest`].
pub fn digest<T: Hash + ?Sized>(value: &T) -> u64 {
    let mut hasher = WordHasher(MULTIPLIER);
    value.hash(&mut hasher);
    hasher.finish()
}

const MULTIPLIER: u64 = 0xD6E8_FEB8_6659_FD93;

struct WordHasher(u64);

impl Hasher for WordHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            self.write_u64(chunk.iter().fold(1, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn write_u8(&mut self, value: u8) {
        self.write_u64(value.into());
    }

    fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }

    fn write_u64(&mut self, value: u64) {
        let mixed = (self.0 ^ value).wrapping_mul(MULTIPLIER);
        self.0 = (mixed ^ mixed >> 32).wrapping_mul(MULTIPLIER).rotate_left(32);
    }
}
