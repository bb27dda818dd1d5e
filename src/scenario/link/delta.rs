//! Bytes as a delta against a dictionary: literal runs that alternate with copies.
//!
//! A literal run is its length and its bytes. A copy is its length and its offset in the dictionary. A delta
//! begins and ends with a literal run, which may be empty. Deflate's own preset dictionary would not do: it
//! reaches back 32 KB, and copies at most 258 bytes at a time.

use std::iter::successors;
use std::ops::Range;

use super::CONTENT_BYTES_MAX;
use super::pack::{Read, Reader, Writer};

/// A shorter copy saves too little to pay for its three numbers.
const COPY_BYTES_MIN: usize = 8;
const HASH_BITS: u32 = 14;
/// Bounds the work on repetitive input.
const CANDIDATES_MAX: usize = 64;

/// Hash chains over the offsets of a dictionary.
struct Matcher<'a> {
    dictionary: &'a [u8],
    first: Vec<Option<usize>>,
    next: Vec<Option<usize>>,
}

fn bucket(bytes: &[u8]) -> Option<usize> {
    let word = u64::from_le_bytes(*bytes.first_chunk::<COPY_BYTES_MIN>()?);
    Some((word.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> (u64::BITS - HASH_BITS)) as usize)
}

impl<'a> Matcher<'a> {
    fn new(dictionary: &'a [u8]) -> Self {
        let (mut first, mut next) = (vec![None; 1 << HASH_BITS], vec![None; dictionary.len()]);
        for offset in (0..dictionary.len()).rev() {
            if let Some(bucket) = bucket(&dictionary[offset..]) {
                next[offset] = first[bucket].replace(offset);
            }
        }
        Matcher { dictionary, first, next }
    }

    /// The longest range of the dictionary that `bytes` begins with.
    fn longest(&self, bytes: &[u8]) -> Option<Range<usize>> {
        let common = |offset: usize| {
            let pairs = self.dictionary[offset..].iter().zip(bytes);
            offset..offset + pairs.take_while(|(one, other)| one == other).count()
        };
        successors(self.first[bucket(bytes)?], |offset| self.next[*offset])
            .take(CANDIDATES_MAX)
            .map(common)
            .max_by_key(Range::len)
            .filter(|range| range.len() >= COPY_BYTES_MIN)
    }
}

pub(super) fn write(out: &mut Writer, content: &[u8], dictionary: &[u8]) {
    let matcher = Matcher::new(dictionary);
    let (mut written, mut position) = (0, 0);
    while position < content.len() {
        let Some(copy) = matcher.longest(&content[position..]) else {
            position += 1;
            continue;
        };
        out.count(position - written);
        out.bytes(&content[written..position]);
        out.count(copy.len());
        out.count(copy.start);
        position += copy.len();
        written = position;
    }
    out.count(content.len() - written);
    out.bytes(&content[written..]);
}

pub(super) fn read(reader: &mut Reader<'_>, dictionary: &[u8]) -> Read<Vec<u8>> {
    let mut content = Vec::new();
    loop {
        let length = reader.count("the length of a literal", CONTENT_BYTES_MAX - content.len())?;
        content.extend(reader.bytes("a literal", length)?);
        if reader.rest().is_empty() {
            return Ok(content);
        }
        let length_max = dictionary.len().min(CONTENT_BYTES_MAX - content.len());
        let length = reader.number("the length of a copy", length_max as u64)? as usize;
        let offset_max = (dictionary.len() - length) as u64;
        let offset = reader.number("the offset of a copy", offset_max)? as usize;
        content.extend(&dictionary[offset..offset + length]);
    }
}
