//! Counts repeated random draws. A draw is keyed by node, time and event. When time does not advance, in a
//! search or in a manually stepped run, the same event can recur at the same time, so its repetition count is
//! part of the key.

use std::sync::OnceLock;

use stdx::stable_hash::scramble;

/// The repetitions after which an event's draws recur. Without a bound a loop of messages that draws would
/// have infinitely many states.
const PERIOD: u8 = 64;

/// The events for which a node drew random numbers at the latest time at which it drew any, with a count for
/// each.
#[derive(Clone, Debug, Default)]
pub(crate) struct Drawn {
    at_ms: u64,
    events: Vec<(u64, u8)>,
}

impl Drawn {
    /// The events for which the node has drawn at time `now_ms`, with their counts.
    pub fn at(&self, now_ms: u64) -> &[(u64, u8)] {
        if self.at_ms == now_ms { &self.events } else { &[] }
    }

    /// Counts an event for which a handler has drawn.
    pub fn add(&mut self, now_ms: u64, event: u64) {
        if std::mem::replace(&mut self.at_ms, now_ms) != now_ms {
            self.events.clear();
        }
        match self.events.iter_mut().find(|(known, _)| *known == event) {
            Some((_, count)) => *count = (*count + 1) % PERIOD,
            None => self.events.push((event, 1)),
        }
    }

    /// The contribution of these counts to the hash of a search state; zero if nothing was drawn.
    pub fn sum(&self, now_ms: u64) -> u64 {
        let part = |(event, count): &(u64, u8)| scramble(*event).wrapping_mul(u64::from(*count));
        self.at(now_ms).iter().map(part).fold(0, u64::wrapping_add)
    }
}

/// The draws of one call of a handler.
pub(crate) struct Draws<'a> {
    before: &'a [(u64, u8)],
    event: OnceLock<u64>,
}

impl<'a> Draws<'a> {
    /// Starts a handler call that has not drawn yet. `before` holds the counts of earlier draws at the same
    /// time.
    pub fn after(before: &'a [(u64, u8)]) -> Self {
        Draws { before, event: OnceLock::new() }
    }

    /// The number of earlier handler calls that drew for this call's event. The first `event` passed in fixes
    /// that event for the whole call.
    pub fn repetitions(&self, event: u64) -> u64 {
        let event = self.event.get_or_init(|| event);
        self.before
            .iter()
            .find(|(known, _)| known == event)
            .map_or(0, |(_, count)| u64::from(*count))
    }

    /// The event for which the handler drew; `None` if it drew nothing.
    pub fn event(self) -> Option<u64> {
        self.event.into_inner()
    }
}
