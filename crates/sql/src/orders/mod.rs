//! Every order in which the connections of a script can send their statements.
//!
//! The search has a stage for each [`Latitude`], and ends with the first stage that finds a violation. So
//! a violation names only the kinds of choices that it needs. The first stage also counts the orders.

mod keys;
mod stage;
mod tally;

use stdx::stable_hash::scramble;

use self::keys::MissingKeys;
use self::stage::Stage;
pub use self::tally::{Class, Tally};
use crate::choice::Latitude;
use crate::limits::{CONNECTIONS_MAX, ORDERS_MAX, SAMPLES, STATES_MAX};
use crate::refusal::Refusal;
use crate::run::{Outcomes, Run};

/// A search through all statement orders, which can be advanced incrementally.
pub struct OrderSearch {
    start: Run,
    phase: Phase,
    tally: Tally,
    keys: MissingKeys,
}

enum Phase {
    Searching(Box<Stage>),
    /// There are too many orders to try all. The value is the number tried at random so far.
    Sampling(u64),
    Done,
}

impl OrderSearch {
    /// Creates a search from `start`, a run in which no step has been taken.
    pub fn new(start: Run) -> OrderSearch {
        let (tally, keys) =
            (Tally::new(&start, is_too_large(&start)), MissingKeys::new(start.server()));
        let phase = match tally.is_cut {
            true => Phase::Sampling(0),
            false => Phase::Searching(Box::new(Stage::new(&start, Latitude::Usual))),
        };
        OrderSearch { start, phase, tally, keys }
    }

    /// Expands at most `states` states. Returns the tally once the search has ended.
    ///
    /// # Errors
    /// The reason why the model cannot run one of the orders.
    pub fn advance(&mut self, states: u64) -> Result<Option<&Tally>, Refusal> {
        for _ in 0..states {
            match &mut self.phase {
                Phase::Searching(stage) => {
                    if !stage.advance(&mut self.tally, &mut self.keys)? {
                        let latitude = stage.latitude;
                        self.phase = self.after(latitude);
                    }
                }
                Phase::Sampling(count) if *count == SAMPLES || self.tally.is_violated() => {
                    self.phase = Phase::Done;
                }
                Phase::Sampling(count) => {
                    let order = sample(&self.start, *count);
                    *count += 1;
                    let outcomes = Outcomes::of(self.start.clone(), order, Latitude::Usual)?;
                    outcomes.runs().iter().for_each(|run| self.tally.add_example(run));
                }
                Phase::Done => return Ok(Some(&self.tally)),
            }
        }
        Ok(None)
    }

    fn after(&mut self, ended: Latitude) -> Phase {
        let is_mysql = self.start.script().database().is_mysql();
        let is_next = |&it: &Latitude| it > ended && !(is_mysql && it == Latitude::Storage);
        match Latitude::ALL.into_iter().find(is_next) {
            _ if self.tally.is_violated() => Phase::Done,
            _ if self.tally.is_cut && ended == Latitude::Usual => Phase::Sampling(0),
            Some(next) if !self.tally.is_cut => {
                Phase::Searching(Box::new(Stage::new(&self.start, next)))
            }
            _ => {
                self.tally.missing_row = self.keys.request(self.start.script());
                Phase::Done
            }
        }
    }
}

/// Returns an order of the steps: the script's written order for seed 0, and a random one for any other seed.
fn sample(start: &Run, seed: u64) -> Vec<usize> {
    let mut order = Vec::from_iter(start.script().written_order());
    for last in (1..order.len()).filter(|_| seed > 0) {
        let random = scramble(seed << 8 | last as u64);
        order.swap(last, (random % (last as u64 + 1)) as usize);
    }
    order
}

/// True if the connections have so many steps that the search is certain to exceed a limit.
fn is_too_large(start: &Run) -> bool {
    let mut taken = [0; CONNECTIONS_MAX];
    let mut orders: u128 = 1;
    for (steps, connection) in (1..).zip(start.script().written_order()) {
        taken[connection] += 1;
        orders = orders * steps / taken[connection];
        if orders > ORDERS_MAX {
            return true;
        }
    }
    taken.iter().map(|steps| steps + 1).product::<u128>() > STATES_MAX as u128
}
