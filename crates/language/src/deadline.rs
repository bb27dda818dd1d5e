//! Deadlines: the moments at which a comparison with the clock changes its result. Searches use
//! [`crate::symbolic`] instead; [`deadlines_ms`] stays because it is released.
//!
//! Code is run twice, a millisecond apart. A comparison whose sides have moved against each other depends on
//! the clock, however they were computed. The log belongs to the thread, because the released interfaces
//! between a search and the interpreter have no place for it.

use std::cell::RefCell;

use crate::problem::Spot;
use crate::tree::Comparison;

thread_local! {
    static LOG: RefCell<Option<Vec<Compared>>> = const { RefCell::new(None) };
}

/// A comparison of two integers, after a call of `now()`.
pub(crate) struct Compared {
    pub spot: Spot,
    pub how: Comparison,
    /// The left side minus the right.
    pub difference: i64,
    pub is_in_handler: bool,
}

impl Compared {
    pub fn log(self) {
        LOG.with_borrow_mut(|log| log.as_mut().map(|log| log.push(self)));
    }

    /// The time until the result changes, if the difference goes on as in its first millisecond.
    fn deadline_ms(&self, later: &Compared) -> Option<u64> {
        let slope = later.difference.checked_sub(self.difference)?;
        let zero_ms = self.difference.checked_div(slope)?.checked_neg()?;
        let result = |ms: i64| {
            let difference = self.difference.saturating_add(slope.saturating_mul(ms));
            match self.how {
                Comparison::Less | Comparison::GreaterOrEqual => difference < 0,
                Comparison::Greater | Comparison::LessOrEqual => difference > 0,
                _ => difference == 0,
            }
        };
        let moments = [zero_ms, zero_ms.saturating_add(1)];
        moments.into_iter().find(|ms| *ms > 0 && result(*ms) != result(0)).map(i64::unsigned_abs)
    }
}

/// The milliseconds until each deadline of the handlers that `run` calls, or else of its properties. `run` is
/// told whether this is the call that must be a millisecond later.
pub fn deadlines_ms(of_handlers: bool, run: &mut dyn FnMut(bool)) -> Vec<u64> {
    let mut logged = |is_later| {
        LOG.set(Some(Vec::new()));
        run(is_later);
        let mut log = LOG.take().unwrap_or_default();
        log.retain(|it| it.is_in_handler == of_handlers);
        log
    };
    let now = logged(false);
    let later = if now.is_empty() { Vec::new() } else { logged(true) };
    let pairs = now.iter().zip(&later).take_while(|(now, later)| now.spot == later.spot);
    pairs.filter_map(|(now, later)| now.deadline_ms(later)).collect()
}
