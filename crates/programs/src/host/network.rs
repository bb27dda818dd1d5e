//! The network between the programs: messages in flight, their delays, and the links that are cut.
//!
//! Messages do not share a random number stream. The delay of a message depends on the seed, its content and
//! how often an identical message was sent before, so that dropping one leaves all others as they were.

use std::collections::{BTreeMap, BTreeSet};

use stdx::stable_hash::{Purpose, draw, hash_of};

use super::is_client;
use crate::message::{Body, Message, Name};
use crate::settings::{Latency, Spread};

/// The most messages on their way at once.
pub(super) const FLIGHTS_MAX: usize = 100_000;

/// The arrival time given to held messages, so far in the future that they wait until they are delivered
/// manually.
pub(super) const HELD: u64 = u64::MAX / 2;

/// A scheduled event.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Due {
    /// A message arrives.
    Message(u64),
    /// A node that asked for it is woken.
    Wake(usize),
    /// A client stops waiting for the answer to an operation.
    GiveUp(usize),
    /// A client may send its next automatic request.
    Ask,
}

/// The time of a scheduled event, and a sequence number that orders events with the same time.
pub(super) type Moment = (u64, u64);

/// A message on its way.
#[derive(Clone, Debug)]
pub(super) struct Flight {
    pub message: Message,
    /// The actual sender, which may differ from the message's `src`.
    pub by: Name,
    pub moment: Moment,
}

/// The network, and the queue of all scheduled events.
#[derive(Default)]
pub(super) struct Network {
    /// Future events, in their order.
    agenda: BTreeMap<Moment, Due>,
    flights: BTreeMap<u64, Flight>,
    cuts: BTreeSet<(Name, Name)>,
    /// How often each distinct message has been sent, by its hash.
    sent: BTreeMap<u64, u64>,
    last_message: u64,
    last_place: u64,
}

/// The delay of a message and whether it is lost, chosen at random when it is sent.
pub(super) struct Fate {
    /// Microseconds until it arrives.
    pub delay: u64,
    pub is_lost: bool,
}

impl Network {
    /// Schedules an event for the time `at`, and returns its key in the queue.
    pub(super) fn plan(&mut self, at: u64, due: Due) -> Moment {
        self.last_place += 1;
        let moment = (at, self.last_place);
        self.agenda.insert(moment, due);
        moment
    }

    /// The time of the next scheduled event.
    pub(super) fn next(&self) -> Option<u64> {
        self.agenda.first_key_value().map(|((at, _), _)| *at)
    }

    /// Removes and returns the next scheduled event, with its time.
    pub(super) fn pop(&mut self) -> Option<(u64, Due)> {
        self.agenda.pop_first().map(|((at, _), due)| (at, due))
    }

    /// Allocates the next message number.
    pub(super) fn number(&mut self) -> u64 {
        self.last_message += 1;
        self.last_message
    }

    /// Chooses at random the delay of a message, and whether it is lost.
    pub(super) fn fate(
        &mut self,
        seed: u64,
        latency: Latency,
        loss: u32,
        by: &str,
        message: &Message,
    ) -> Fate {
        let content = hash_of(&(by, &*message.dest, message.body.text()));
        let count = self.sent.entry(content).or_default();
        *count += 1;
        let word = |purpose| draw(seed, purpose, [content, *count, 0]);
        let Latency { low, high, spread } = latency;
        let delay = match spread {
            Spread::Even => low + word(Purpose::Delay) % (high - low + 1),
            Spread::Exponential => {
                let part = (word(Purpose::Delay) >> 11) as f64 / (1u64 << 53) as f64;
                (-(1.0 - part).ln() * high as f64) as u64
            }
        };
        Fate { delay, is_lost: word(Purpose::Loss) % 1000 < u64::from(loss) }
    }

    /// Sends a message that arrives at a moment.
    pub(super) fn send(&mut self, number: u64, message: Message, by: Name, at: u64) {
        let moment = self.plan(at, Due::Message(number));
        self.flights.insert(number, Flight { message, by, moment });
    }

    /// Takes a message out of the network.
    pub(super) fn take(&mut self, number: u64) -> Option<Flight> {
        let flight = self.flights.remove(&number)?;
        self.agenda.remove(&flight.moment);
        Some(flight)
    }

    /// Lets a message arrive later.
    pub(super) fn delay(&mut self, number: u64, by: u64) {
        if let Some(flight) = self.take(number) {
            self.send(number, flight.message, flight.by, flight.moment.0 + by);
        }
    }

    /// Moves a message to the front of the event queue.
    pub(super) fn hasten(&mut self, number: u64) {
        if let Some(flight) = self.take(number) {
            self.send(number, flight.message, flight.by, 0);
        }
    }

    /// Holds all in-flight messages between nodes until they are delivered or released.
    pub(super) fn hold(&mut self) {
        let is_near = |flight: &Flight| is_client(&flight.by) || is_client(&flight.message.dest);
        self.reschedule(|flight| !is_near(flight), HELD);
    }

    /// Schedules all held messages to arrive at the time `at`, in the order in which they were sent.
    pub(super) fn release(&mut self, at: u64) {
        self.reschedule(|flight| flight.moment.0 >= HELD, at);
    }

    fn reschedule(&mut self, is_chosen: impl Fn(&Flight) -> bool, at: u64) {
        let chosen = self.flights().filter(|(_, flight)| is_chosen(flight));
        for number in chosen.map(|(number, _)| number).collect::<Vec<_>>() {
            if let Some(flight) = self.take(number) {
                self.send(number, flight.message, flight.by, at);
            }
        }
    }

    /// A message on its way.
    pub(super) fn flight(&self, number: u64) -> Option<&Flight> {
        self.flights.get(&number)
    }

    /// Gives a message another content.
    pub(super) fn edit(&mut self, number: u64, body: Body) {
        if let Some(flight) = self.flights.get_mut(&number) {
            flight.message.body = body;
        }
    }

    /// The messages on their way, in the order in which they were sent.
    pub(super) fn flights(&self) -> impl Iterator<Item = (u64, &Flight)> {
        self.flights.iter().map(|(number, flight)| (*number, flight))
    }

    /// The number of messages on their way.
    pub(super) fn count(&self) -> usize {
        self.flights.len()
    }

    /// Cuts the link from one node to another.
    pub(super) fn cut(&mut self, from: &Name, to: &Name) {
        self.cuts.insert((from.clone(), to.clone()));
    }

    /// Restores the link from one node to another.
    pub(super) fn heal(&mut self, from: &Name, to: &Name) {
        self.cuts.remove(&(from.clone(), to.clone()));
    }

    /// Heals every cut.
    pub(super) fn heal_all(&mut self) {
        self.cuts.clear();
    }

    /// True if no message gets from one to the other.
    pub(super) fn is_cut(&self, from: &Name, to: &Name) -> bool {
        self.cuts.contains(&(from.clone(), to.clone()))
    }
}
