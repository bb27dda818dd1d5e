//! Repeated random draws. A draw is keyed by node, moment and event. Where time stands still, in a search or
//! in a run stepped by hand, one event recurs at one moment; so its repetitions are part of the key.

use std::sync::OnceLock;

use stdx::stable_hash::scramble;

/// The repetitions after which an event's draws recur. Without a bound a loop of messages that draws would
/// have infinitely many states.
const PERIOD: u8 = 64;

/// The events for which a node has drawn at its latest moment of drawing, with their counts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Drawn {
    at_ms: u64,
    events: Vec<(u64, u8)>,
}

impl Drawn {
    /// The events of this moment.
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

    /// Its part of a searched state; zero where nothing was drawn.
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
    /// None yet, after these of the same moment.
    pub fn after(before: &'a [(u64, u8)]) -> Self {
        Draws { before, event: OnceLock::new() }
    }

    /// The number of earlier calls that drew for the event that this call names first.
    pub fn repetitions(&self, event: u64) -> u64 {
        let event = self.event.get_or_init(|| event);
        self.before
            .iter()
            .find(|(known, _)| known == event)
            .map_or(0, |(_, count)| u64::from(*count))
    }

    /// That event, if the handler drew.
    pub fn event(self) -> Option<u64> {
        self.event.into_inner()
    }
}
