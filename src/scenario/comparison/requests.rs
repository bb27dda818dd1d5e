//! Maps a comparison's generic reads and writes to operations that both protocols support, and decides on
//! which side of a partition each client is.

use super::{Comparison, FaultKind, Plan};
use crate::model::ids::{ClientId, Endpoint, EndpointSet};
use crate::model::operation::{
    APPEND, DEQUEUE, ENQUEUE, GET, LOCK, Operation, OperationKind, PROPOSE, PUT, UNLOCK,
};

/// The pairs of operations that can serve as a comparison's read and write, in order of preference.
pub const VOCABULARIES: [[OperationKind; 2]; 4] =
    [[GET, PUT], [GET, APPEND], [DEQUEUE, ENQUEUE], [UNLOCK, LOCK]];

fn operation(kind: OperationKind, number: u32) -> Option<Operation> {
    let value = if kind == APPEND { format!("{number}.") } else { number.to_string() };
    let parts = kind.parts.iter().map(|part| match *part {
        "value" | "expected" | "amount" => &*value,
        "payee" => "y",
        _ => "x",
    });
    Operation::parse(&[kind.name].into_iter().chain(parts).collect::<Vec<_>>()).ok()
}

impl Comparison {
    pub fn offers(&self, kind: &OperationKind) -> bool {
        self.headers.iter().all(|header| header.descriptor().operations.contains(kind))
    }

    /// The operations that serve as read and write for these two protocols. If they share no such pair, a
    /// single operation such as `propose` serves as both. `None` if they share no operation at all.
    pub fn vocabulary(&self) -> Option<[OperationKind; 2]> {
        let singles =
            [PROPOSE].iter().chain(self.headers[0].descriptor().operations).map(|kind| [*kind; 2]);
        VOCABULARIES
            .into_iter()
            .chain(singles)
            .find(|pair| pair.iter().all(|kind| self.offers(kind)))
    }

    /// The plan that both sides run: each request has a concrete operation, and each partition includes the
    /// clients that it cuts off.
    pub fn resolved(&self) -> Plan {
        let mut plan = self.plan.clone();
        // Failing over changes when answers arrive, so it is off for old links, which must not change.
        // A link is old if it has neither extra helpers nor a fault that names a role.
        plan.fails_over =
            self.has_extra_helpers || plan.faults.iter().any(|it| it.role().is_some());
        for fault in &mut plan.faults {
            if let FaultKind::Partition(side) = &mut fault.kind {
                *side = self.with_clients(*side);
            }
        }
        plan.preparation.retain(|operation| self.offers(&operation.kind()));
        let Some([read, write]) = self.vocabulary() else {
            return Plan { calls: Vec::new(), ..plan };
        };
        // Give each write a fresh value, so that the result of a read identifies the write that it saw.
        let given = self.plan.calls.iter().filter_map(|call| call.operation.as_ref());
        let taken: Vec<&str> =
            given.chain(&self.plan.preparation).filter_map(Operation::brief_value).collect();
        let mut numbers = (1..u32::MAX).filter(|number| !taken.contains(&&*number.to_string()));
        let mut next = |kind| operation(kind, if kind == write { numbers.next()? } else { 0 });
        // Write an initial value only if the requests are generic reads and writes. It would change the
        // results of the operations of an imported run.
        let is_generic = plan.calls.first().is_none_or(|call| call.operation.is_none());
        if is_generic && plan.origin_ms > 0 && plan.preparation.is_empty() && read == GET {
            plan.preparation.extend(next(write));
        }
        let mut order: Vec<usize> = (0..plan.calls.len()).collect();
        stdx::compact_sort::by_number(&mut order, |index| plan.calls[*index].at_ms);
        for index in order {
            let call = &mut plan.calls[index];
            let given = call.operation.take().filter(|operation| self.offers(&operation.kind()));
            call.operation = given.or_else(|| next(if call.is_write { write } else { read }));
        }
        plan
    }

    /// Adds to one side of a partition the clients whose home replica (the one they contact first) is on that
    /// side. This does not apply to a client in another site than its home, or if the partition lists clients
    /// itself.
    fn with_clients(&self, named: EndpointSet) -> EndpointSet {
        let (sites, mut side) = (&self.headers[0].config.sites, named);
        for (client, home) in (0..).map(|id| Endpoint::Client(ClientId(id))).zip(&self.plan.homes) {
            let follows = match sites.locate(client) {
                Some(site) => !named.has_clients() && sites[site].members.contains(*home),
                None => !named.without(sites.members()).has_clients(),
            };
            if follows && named.contains(*home) {
                side.insert(client);
            }
        }
        side
    }

    /// Rewrites each partition to list its smaller side, which the figure labels as cut off.
    pub fn name_minorities(&mut self) {
        let config = &self.headers[0].config;
        for index in 0..self.plan.faults.len() {
            let FaultKind::Partition(side) = self.plan.faults[index].kind else { continue };
            let others = config.members().without(self.with_clients(side));
            if others.nodes().len() < side.nodes().len() && !others.is_empty() {
                let is_implied =
                    !side.has_clients() && self.with_clients(others.nodes().into()) == others;
                self.plan.faults[index].kind =
                    FaultKind::Partition(if is_implied { others.nodes().into() } else { others });
            }
        }
    }
}
