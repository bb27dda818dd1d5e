//! Shrinks a failing input by removing ever smaller chunks of it (Zeller and Hildebrandt, "Simplifying and
//! isolating failure-inducing input", 2002).
//!
//! [`Chunks`] only proposes the next range to remove. The caller owns the input and runs the test, so it can
//! pause between attempts or stop at a limit. An input of n items takes O(n) attempts.
//!
//! ```
//! use stdx::delta_debugging::Chunks;
//!
//! let mut input = vec![1, 2, 3, 4, 5, 6];
//! let mut chunks = Chunks::forward(3);
//! while let Some(chunk) = chunks.next(input.len()) {
//!     let rest = [&input[..chunk.start], &input[chunk.end..]].concat();
//!     if rest.contains(&2) && rest.contains(&5) {
//!         input = rest;
//!         chunks.removed();
//!     }
//! }
//! assert_eq!(input, [2, 5]);
//! ```

use std::ops::Range;

/// The ranges to try removing: passes over the input, each with half the chunk size of the pass before.
#[derive(Clone, Debug)]
pub struct Chunks {
    size: usize,
    /// The start of the next chunk in a forward pass, and its end in a backward pass.
    cursor: usize,
    is_backward: bool,
}

impl Chunks {
    /// Passes from the first item to the last, starting with chunks of `size`. Halved sizes are rounded down.
    pub fn forward(size: usize) -> Self {
        Chunks { size, cursor: 0, is_backward: false }
    }

    /// Passes from the last item to the first, for inputs where a removal may also drop later items. Halved
    /// sizes are rounded up, and cover at most half of the remaining input.
    pub fn backward(size: usize) -> Self {
        Chunks { size, cursor: usize::MAX, is_backward: true }
    }

    /// The chunk size of the current pass; 0 after the last pass.
    pub fn size(&self) -> usize {
        self.size
    }

    /// The next chunk of an input that now has `length` items; `None` after the pass over single items.
    pub fn next(&mut self, length: usize) -> Option<Range<usize>> {
        while self.size > 0 {
            if let Some(chunk) = self.next_in_pass(length) {
                return Some(chunk);
            }
            self.halve(length);
        }
        None
    }

    /// Like [`Chunks::next`], but returns `None` at the end of each pass, until [`Chunks::halve`] is called.
    pub fn next_in_pass(&mut self, length: usize) -> Option<Range<usize>> {
        let edge = self.cursor.min(length);
        if self.is_backward {
            self.cursor = edge.checked_sub(1)?.checked_div(self.size)? * self.size;
            return Some(self.cursor..edge);
        }
        self.cursor = edge + self.size;
        Some(edge..self.cursor.min(length)).filter(|chunk| !chunk.is_empty())
    }

    /// Reports that the last chunk was removed, so that the items which moved into its range are tried too.
    pub fn removed(&mut self) {
        if !self.is_backward {
            self.cursor -= self.size;
        }
    }

    /// Starts the next pass over an input that now has `length` items.
    pub fn halve(&mut self, length: usize) {
        *self = match self.is_backward {
            false => Chunks::forward(self.size / 2),
            true if self.size <= 1 => Chunks::backward(0),
            true => Chunks::backward(self.size.min(length.max(1)).div_ceil(2)),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stable_hash::scramble;

    #[test]
    fn no_proper_subset_of_the_result_fails_a_monotone_test() {
        for seed in 0..2_000 {
            let length = seed as usize % 11;
            // Sets of items are bit masks. An input fails if it contains one of three random sets.
            let causes = [1, 2, 3].map(|cause| scramble(seed * 4 + cause) % (1 << length));
            let fails = |set: u64| causes.iter().any(|cause| cause & !set == 0);
            let set_of = |items: &[usize]| items.iter().map(|item| 1 << item).sum::<u64>();
            let size = 1 + seed as usize % 13;
            for mut chunks in [Chunks::forward(size), Chunks::backward(size)] {
                let (mut input, mut attempts) = (Vec::from_iter(0..length), 0);
                while let Some(chunk) = chunks.next(input.len()) {
                    attempts += 1;
                    let rest = [&input[..chunk.start], &input[chunk.end..]].concat();
                    if fails(set_of(&rest)) {
                        input = rest;
                        chunks.removed();
                    }
                }
                let result = set_of(&input);
                assert!(!(0..result).any(|set| set & !result == 0 && fails(set)), "seed {seed}");
                assert!(attempts <= 2 * length + 4, "seed {seed}");
            }
        }
    }

    #[test]
    fn the_order_of_chunks_is_fixed_because_minimised_runs_depend_on_it() {
        let all = |mut chunks: Chunks| Vec::from_iter(std::iter::from_fn(|| chunks.next(4)));
        assert_eq!(all(Chunks::forward(3)), [0..3, 3..4, 0..1, 1..2, 2..3, 3..4]);
        assert_eq!(all(Chunks::backward(3)), [3..4, 0..3, 2..4, 0..2, 3..4, 2..3, 1..2, 0..1]);
    }
}
