//! Every order in which the connections of an SQL script can send their statements.
//!
//! A state is the set of outcomes of one prefix of an order, so each order is one path, whatever the server
//! chooses. Prefixes with equal outcomes share a state. The breadth-first search expands a state after all
//! its parents, so the number of paths to it is the sum of theirs.

use std::cell::RefCell;
use std::collections::BTreeMap;

use sql::{Outcomes, Refusal, Run, Serial};
use stdx::conclusion::{Conclusion, Findings, LIMIT, NOTHING_CHECKED};
use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

use super::{Breadth, Finding, Limits, Progress, Pruned, Space, Visit};

/// The most states of one search.
pub const STATES_MAX: u64 = 100_000;
/// The most orders. JSON's numbers are exact up to here.
const ORDERS_MAX: u128 = 1_000_000_000_000_000;

/// The orders that have some property in at least one of their outcomes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Class {
    pub count: u64,
    pub example: Option<Run>,
}

/// The orders that the search has followed to their end.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub orders: u64,
    pub deadlock: Class,
    pub not_serializable: Class,
    /// Neither of the above, in any outcome.
    pub safe: Class,
    /// A statement fails, but not by a deadlock. This is no fault: the client can retry or give up.
    pub error: Class,
    /// A transaction does not end, so its replies are not compared with a serial order.
    pub unfinished: Class,
    /// The number of orders in which a committed statement changes or locks a row.
    working: u64,
    /// True if a limit has cut off orders, outcomes or serial orders.
    pub is_cut: bool,
    /// The reason why the model cannot run one of the orders.
    pub refusal: Option<Refusal>,
}

struct Orders {
    start: Outcomes,
    /// The number of paths to each state that waits to be expanded.
    paths: RefCell<BTreeMap<u64, u64>>,
    tally: RefCell<Tally>,
}

impl Space for Orders {
    type State = Outcomes;
    type Step = usize;

    fn initial(&self) -> Vec<Outcomes> {
        vec![self.start.clone()]
    }

    fn successors(&self, state: &Outcomes, visit: Visit<'_, Self>) -> Pruned {
        let paths = self.paths.borrow_mut().remove(&self.fingerprint(state)).unwrap_or(1);
        let run = state.likeliest();
        let connections = 0..run.script().connections().len();
        let ready = Vec::from_iter(connections.filter(|&it| run.next_statement(it).is_some()));
        if ready.is_empty() {
            self.tally.borrow_mut().add(state, paths);
        }
        for connection in ready {
            let next = match state.step(connection) {
                Ok(next) => next,
                Err(refusal) => {
                    self.tally.borrow_mut().refusal.get_or_insert(refusal);
                    break;
                }
            };
            let fingerprint = self.fingerprint(&next);
            *self.paths.borrow_mut().entry(fingerprint).or_default() += paths;
            if !visit(&connection, fingerprint, &mut || next.clone()) {
                break;
            }
        }
        Pruned::default()
    }

    fn fingerprint(&self, state: &Outcomes) -> u64 {
        let servers = state.runs().iter().map(|run| hash_of(run.server()));
        servers.fold(state.is_complete().into(), u64::wrapping_add)
    }

    /// The search counts all orders, so it stops at none.
    fn finding(&self, _: &Outcomes) -> Option<Finding> {
        None
    }
}

impl Class {
    fn add(&mut self, example: Option<&Run>, orders: u64) {
        let Some(run) = example else { return };
        self.count += orders;
        // An example is clearer if no statement is typed into a connection that still waits.
        if self.example.as_ref().is_none_or(|known| run.queued_steps() < known.queued_steps()) {
            self.example = Some(run.clone());
        }
    }
}

impl Tally {
    fn add(&mut self, outcomes: &Outcomes, orders: u64) {
        let runs = Vec::from_iter(outcomes.distinct().into_iter().map(|run| (run, run.facts())));
        let find =
            |test: &dyn Fn(&sql::Facts) -> bool| runs.iter().find(|it| test(&it.1)).map(|it| it.0);
        let deadlock = find(&|it| it.has_deadlock);
        let not_serializable = find(&|it| it.serial == Serial::Impossible);
        let is_decided =
            outcomes.is_complete() && find(&|it| it.serial == Serial::Undecided).is_none();
        let is_safe = is_decided && deadlock.or(not_serializable).is_none();

        self.orders += orders;
        self.working += if find(&|it| it.has_work).is_some() { orders } else { 0 };
        self.is_cut |= !is_decided;
        self.deadlock.add(deadlock, orders);
        self.not_serializable.add(not_serializable, orders);
        self.safe.add(is_safe.then(|| outcomes.likeliest()), orders);
        self.error.add(find(&|it| it.has_error), orders);
        self.unfinished.add(find(&|it| it.is_unfinished), orders);
    }

    /// The result in one sentence, without its full stop.
    pub fn summary(&self) -> Phrase {
        let (orders, others) = (self.orders, self.not_serializable.count);
        let deadlocks = match self.deadlock.count {
            0 => None,
            1 => Some(phrase!("1 of {0|order|orders} deadlocks", orders)),
            count => Some(phrase!("{0} of {1|order|orders} deadlock", count, orders)),
        };
        match (deadlocks, others) {
            _ if self.refusal.is_some() => phrase!("the model cannot run one of the orders"),
            (Some(deadlocks), 0) => deadlocks,
            (Some(deadlocks), _) => {
                phrase!("{0}, and {1|is|are} not serializable", deadlocks, others)
            }
            (None, 1) => phrase!("1 of {0|order|orders} is not serializable", orders),
            (None, 2..) => phrase!("{0} of {1|order|orders} are not serializable", others, orders),
            _ if self.is_cut => phrase!("there are too many orders to try"),
            _ if orders == 1 => phrase!("only one connection has statements"),
            _ if self.unfinished.count > 0 => {
                phrase!(
                    "none of {0|order|orders} deadlocks; add COMMIT to check the results too",
                    orders
                )
            }
            _ if self.working == 0 => phrase!("no committed statement changes or locks a row"),
            _ => phrase!("{0|order is|orders are} serializable, and none deadlocks", orders),
        }
    }

    /// Violated if an order deadlocks, or has a result that no serial order gives.
    pub fn conclusion(&self) -> Conclusion {
        let (mut findings, summary) = (Findings::default(), format!("{}.", self.summary()));
        let summary = summary[..1].to_uppercase() + &summary[1..];
        if self.deadlock.count > 0 {
            findings.violation("deadlock", &summary);
        }
        if self.not_serializable.count > 0 {
            findings.violation("not-serializable", &summary);
        }
        if self.is_cut {
            findings.gap(LIMIT, "A limit has cut off some orders or outcomes.");
        }
        if self.unfinished.count > 0 {
            findings
                .gap("unfinished", "A transaction does not end, so its result was not checked.");
        }
        if !self.is_cut && (self.orders == 1 || self.working == 0) {
            findings.gap(NOTHING_CHECKED, &summary);
        }
        if self.deadlock.count == 0 {
            findings.omission("bound", "Races within statements were not tried.");
        }
        findings.evidence(self.working, summary).conclude()
    }
}

/// A search that can be advanced in slices.
pub(crate) struct OrderSearch(Breadth<Orders>);

impl OrderSearch {
    /// `start` is a run without steps.
    pub fn new(start: Run) -> OrderSearch {
        let tally = Tally { is_cut: is_too_large(&start), ..Tally::default() };
        let depth = if tally.is_cut { 0 } else { u32::MAX };
        let orders = Orders { start: start.into(), paths: RefCell::default(), tally: tally.into() };
        OrderSearch(Breadth::new(orders, Limits { states: STATES_MAX, depth }))
    }

    /// Expands up to so many states. Returns the tally once the search has ended.
    pub fn advance(&mut self, states: u64) -> Option<Tally> {
        let progress = self.0.advance(states);
        let tally = self.0.space().tally.borrow();
        let is_cut = tally.is_cut || progress != Progress::Exhausted;
        (progress != Progress::Running || tally.refusal.is_some())
            .then(|| Tally { is_cut, ..tally.clone() })
    }
}

/// True if the numbers of steps alone exceed a limit.
fn is_too_large(start: &Run) -> bool {
    let mut taken = [0; sql::limits::CONNECTIONS_MAX];
    let mut orders: u128 = 1;
    for (steps, connection) in (1..).zip(start.script().written_order()) {
        taken[connection] += 1;
        orders = orders * steps / taken[connection];
        if orders > ORDERS_MAX {
            return true;
        }
    }
    taken.iter().map(|steps| steps + 1).product::<u128>() > STATES_MAX.into()
}
