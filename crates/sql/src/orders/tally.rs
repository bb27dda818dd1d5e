//! The result of the search through every order.

use stdx::conclusion::{Conclusion, Findings, LIMIT, NOTHING_CHECKED};
use stdx::{Phrase, phrase};

use crate::choice::Latitude;
use crate::refusal::Refusal;
use crate::run::{Outcomes, Run};
use crate::serial::Serial;
use crate::verdict::Facts;

/// The statement orders for which at least one outcome has a given property, such as a deadlock.
#[derive(Clone, Debug, Default)]
pub struct Class {
    /// The number of such orders; 1 if only the example is known.
    pub count: u64,
    /// The simplest run that has the property.
    pub example: Option<Run>,
}

/// The counts and examples of the statement orders that the search has run to their end.
#[derive(Clone, Debug)]
pub struct Tally {
    start: Run,
    /// The number of orders; 0 if there are too many.
    pub orders: u64,
    /// The orders in which a transaction is the victim of a deadlock.
    pub deadlock: Class,
    /// The orders with a result that no serial order gives.
    pub not_serializable: Class,
    /// The orders that neither deadlock nor violate serializability, with the server's usual choices.
    pub safe: Class,
    /// The orders in which a statement fails, but not by a deadlock. This is no violation: the client can
    /// retry or give up.
    pub error: Class,
    /// The orders in which a transaction does not end, so that its replies are not compared with a serial
    /// order.
    pub unfinished: Class,
    /// The number of orders in which a committed statement changes or locks a row.
    working: u64,
    /// False if the violating orders were not counted: they need an unusual choice, or there are too many.
    pub is_counted: bool,
    /// True if a limit has cut off orders, outcomes or serial orders.
    pub is_cut: bool,
    /// A message that asks the user to insert a row which a statement searches for, and which exists in no
    /// order.
    pub(super) missing_row: Option<Phrase>,
    /// The number of statements that queue behind a busy connection in the example run of `safe`.
    safe_queued: usize,
}

impl Class {
    fn offer(&mut self, run: &Run) {
        if self.example.as_ref().is_none_or(|known| run.intricacy() < known.intricacy()) {
            self.example = Some(run.clone());
        }
    }

    fn add(&mut self, outcomes: &[(&Run, &Facts)], orders: u64, test: fn(&Facts) -> bool) {
        let members = Vec::from_iter(outcomes.iter().filter(|it| test(it.1)));
        self.count += if members.is_empty() { 0 } else { orders };
        members.into_iter().for_each(|it| self.offer(it.0));
    }
}

impl Tally {
    pub(super) fn new(start: &Run, is_cut: bool) -> Tally {
        Tally {
            start: start.clone(),
            orders: 0,
            deadlock: Class::default(),
            not_serializable: Class::default(),
            safe: Class::default(),
            error: Class::default(),
            unfinished: Class::default(),
            working: 0,
            is_counted: true,
            is_cut,
            missing_row: None,
            safe_queued: usize::MAX,
        }
    }

    /// Counts `orders` orders that have the same outcomes. `order` is one of them, in which `queued`
    /// statements queue behind a busy connection.
    pub(super) fn add_orders(
        &mut self,
        outcomes: &[(&Run, &Facts)],
        orders: u64,
        (queued, order): &(usize, Vec<usize>),
    ) -> Result<(), Refusal> {
        let any = |test: fn(&Facts) -> bool| outcomes.iter().any(|it| test(it.1));
        self.orders += orders;
        self.working += if any(|it| it.has_work) { orders } else { 0 };
        self.is_cut |= any(|it| it.serial == Serial::Undecided);
        self.deadlock.add(outcomes, orders, |it| it.has_deadlock);
        self.not_serializable.add(outcomes, orders, |it| it.serial == Serial::Impossible);
        self.error.add(outcomes, orders, |it| it.has_error);
        self.unfinished.add(outcomes, orders, |it| it.is_unfinished);
        if any(|it| it.has_deadlock || !matches!(it.serial, Serial::Order(_))) {
            return Ok(());
        }
        self.safe.count += orders;
        if *queued < self.safe_queued {
            // The runs in `outcomes` may have been reached through another order with further outcomes, so
            // `order` is replayed.
            let own = Outcomes::of(self.start.clone(), order.iter().copied(), Latitude::Usual)?;
            (self.safe.example, self.safe_queued) = (Some(own.likeliest().clone()), *queued);
        }
        Ok(())
    }

    /// Considers a complete run as an example, without counting its order.
    pub(super) fn add_example(&mut self, run: &Run) {
        let facts = run.facts();
        self.is_cut |= facts.serial == Serial::Undecided;
        for (class, is_member) in [
            (&mut self.deadlock, facts.has_deadlock),
            (&mut self.not_serializable, facts.serial == Serial::Impossible),
        ] {
            if is_member {
                (class.count, self.is_counted) = (1, false);
                class.offer(run);
            }
        }
    }

    /// True if an order deadlocks, or has a result that no serial order gives.
    pub fn is_violated(&self) -> bool {
        self.deadlock.count + self.not_serializable.count > 0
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
            _ if !self.is_counted => self.uncounted_violation(),
            (Some(deadlocks), 0) => deadlocks,
            (Some(deadlocks), _) => {
                phrase!("{0}, and {1|is|are} not serializable", deadlocks, others)
            }
            (None, 1) => phrase!("1 of {0|order|orders} is not serializable", orders),
            (None, 2..) => phrase!("{0} of {1|order|orders} are not serializable", others, orders),
            _ if self.is_cut && orders > 0 => {
                phrase!("no violation was found, but a limit has cut the search short")
            }
            _ if self.is_cut => phrase!("there are too many orders to try"),
            _ if orders == 1 => phrase!("only one connection has statements"),
            _ if self.unfinished.count > 0 => {
                phrase!(
                    "none of {0|order|orders} deadlocks; add COMMIT to check the results too",
                    orders
                )
            }
            _ if let Some(request) = &self.missing_row => request.clone(),
            _ if self.working == 0 => phrase!("no committed statement changes or locks a row"),
            _ => phrase!("{0|order is|orders are} serializable, and none deadlocks", orders),
        }
    }

    fn uncounted_violation(&self) -> Phrase {
        let examples = [&self.deadlock, &self.not_serializable].map(|it| it.example.as_ref());
        let conditions = examples.into_iter().flatten().next().and_then(Run::conditions);
        match (examples[0].is_some(), conditions) {
            (true, Some(conditions)) => phrase!("an order deadlocks if {0}", conditions),
            (false, Some(conditions)) => phrase!("an order is not serializable if {0}", conditions),
            (true, None) => phrase!("an order deadlocks; there are too many orders to count"),
            (false, None) => {
                phrase!("an order is not serializable; there are too many orders to count")
            }
        }
    }

    /// The verdict, with its reasons.
    pub fn conclusion(&self) -> Conclusion {
        let sentence = |text: &Phrase| {
            format!("{}{}.", text.as_str()[..1].to_uppercase(), &text.as_str()[1..])
        };
        let (mut findings, summary) = (Findings::default(), sentence(&self.summary()));
        if self.deadlock.count > 0 {
            findings.violation("deadlock", &summary);
        }
        if self.not_serializable.count > 0 {
            findings.violation("not-serializable", &summary);
        }
        if self.is_cut {
            findings.gap(LIMIT, &summary);
        }
        if self.unfinished.count > 0 {
            findings
                .gap("unfinished", "A transaction does not end, so its result was not checked.");
        }
        if !self.is_cut && (self.orders == 1 || self.working == 0) {
            findings.gap(NOTHING_CHECKED, &summary);
        }
        if let Some(request) = &self.missing_row {
            findings.gap("missing-row", sentence(request));
        }
        findings.evidence(self.working, summary).conclude()
    }
}
