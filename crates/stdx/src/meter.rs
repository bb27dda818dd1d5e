//! Counts units of work, so that a limit is reached at the same place on every machine.
//!
//! Whoever works calls [`add`]; whoever wants to know holds a [`Meter`]. The count belongs to the thread,
//! so that no handler of a protocol has to pass it on. A meter starts at zero, so nothing
//! that happened before it shows in its count.

use std::cell::Cell;

thread_local! {
    /// The work that the innermost meter has counted, and its limit.
    static COUNT: Cell<(u64, u64)> = const { Cell::new((0, u64::MAX)) };
}

/// Counts the work of this thread until it is dropped. An outer meter does not see that work.
pub struct Meter {
    outer: (u64, u64),
}

impl Meter {
    /// Starts to count, with a limit that [`left`] tells those who can stop.
    pub fn start(most: u64) -> Self {
        Meter { outer: COUNT.replace((0, most)) }
    }

    /// Stops, and returns the work that was counted.
    pub fn stop(self) -> u64 {
        COUNT.get().0
    }
}

impl Drop for Meter {
    fn drop(&mut self) {
        COUNT.set(self.outer);
    }
}

/// Counts work that was done.
pub fn add(work: u64) {
    let (done, most) = COUNT.get();
    COUNT.set((done.saturating_add(work), most));
}

/// The work that may still be done.
pub fn left() -> u64 {
    let (done, most) = COUNT.get();
    most.saturating_sub(done)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_meter_counts_the_same_whatever_is_around_it() {
        let outer = Meter::start(10);
        add(12);
        assert_eq!(left(), 0);
        let inner = Meter::start(100);
        add(7);
        assert_eq!((left(), inner.stop()), (93, 7));
        assert_eq!(outer.stop(), 12);
        assert!(left() > u64::MAX / 2);
    }
}
