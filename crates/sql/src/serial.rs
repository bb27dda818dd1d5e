//! The search for a serial order of the committed transactions that gives the same replies and tables.
//!
//! The search replays the transactions, so it compares values, not versions. The replay reuses the run's
//! generated ids, times, plans and order of storage, because a server makes no guarantee about them.

use std::collections::BTreeSet;

use stdx::stable_hash::hash_of;

use crate::limits::SERIAL_REPLAYS_MAX;
use crate::run::Run;
use crate::server::Server;

/// Whether the committed transactions could have run one after the other.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Serial {
    /// This order gives the same result. It lists each transaction's connection.
    Order(Vec<usize>),
    /// No order gives the same result.
    Impossible,
    /// [`SERIAL_REPLAYS_MAX`] replays did not decide it.
    Undecided,
}

impl Run {
    /// Looks for a serial order that keeps the order within each connection.
    pub fn serial(&self) -> Serial {
        if self.server.lost_update().is_some() {
            return Serial::Impossible;
        }
        let connections = 0..self.script().connections().len();
        let transactions =
            Vec::from_iter(connections.map(|it| self.server.committed_transactions(it)));
        let mut stack = vec![(self.start.with_choices_of(&self.server), Vec::<usize>::new())];
        let (mut seen, mut replays) = (BTreeSet::new(), 0);
        let rows = |server: &Server| Vec::from_iter(server.tables().into_iter().map(|it| it.1));
        while let Some((server, order)) = stack.pop() {
            let count = |connection| order.iter().filter(|&&it| it == connection).count();
            let done = Vec::from_iter((0..transactions.len()).map(count));
            let next = |connection: usize| transactions[connection].get(done[connection]);
            let mut candidates =
                Vec::from_iter((0..done.len()).filter_map(|it| Some((next(it)?, it))));
            if candidates.is_empty() && rows(&server) == rows(&self.server) {
                return Serial::Order(order);
            }
            if !seen.insert((done.clone(), hash_of(&rows(&server)))) {
                continue;
            }
            // The transaction that was sent first is the likeliest, and so goes on top of the stack.
            let step_of = |statements: &[usize]| {
                self.steps().rposition(|step| statements.contains(&step.statement))
            };
            candidates.sort_by_key(|(statements, _)| std::cmp::Reverse(step_of(statements)));
            for (statements, connection) in candidates {
                replays += 1;
                if replays > SERIAL_REPLAYS_MAX {
                    return Serial::Undecided;
                }
                let replayed = server.after_replay(statements, &self.server);
                stack.extend(replayed.map(|it| (it, [&order[..], &[connection]].concat())));
            }
        }
        Serial::Impossible
    }
}
