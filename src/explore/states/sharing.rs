//! Whether it pays to look for an equal base state before making one. Where the nodes determine the messages
//! in flight, no two states share one, and the table of base states only costs time.

use std::cell::Cell;

/// The first base states of each period are looked up as a sample.
const PERIOD: u32 = 16_384;
const SAMPLE: u32 = 1_024;
/// The hits in a sample with which the rest of the period is looked up, too.
const HITS_MIN: u32 = SAMPLE / 16;

#[derive(Default)]
pub(super) struct Sharing {
    count: Cell<u32>,
    hits: Cell<u32>,
}

impl Sharing {
    /// Counts a base state that is needed; true if it is to be looked up.
    pub fn pays(&self) -> bool {
        let count = self.count.replace((self.count.get() + 1) % PERIOD);
        if count == 0 {
            self.hits.set(0);
        }
        count < SAMPLE || self.hits.get() >= HITS_MIN
    }

    pub fn looked_up(&self, is_hit: bool) {
        self.hits.set(self.hits.get() + u32::from(is_hit));
    }
}
