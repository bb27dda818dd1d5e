//! Turns a comparison's reads and writes into operations that both protocols offer, and locates its clients.

use crate::model::ids::{ClientId, Endpoint, EndpointSet};
use crate::model::operation::{
    APPEND, DEQUEUE, ENQUEUE, GET, LOCK, Operation, OperationKind, PROPOSE, PUT, UNLOCK,
};
use crate::scenario::comparison::{Comparison, FaultKind, Plan};

/// The operations that can stand for a read and a write, best first.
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
    pub(super) fn offers(&self, kind: &OperationKind) -> bool {
        self.headers.iter().all(|header| header.sheet().operations.contains(kind))
    }

    /// Without a pair of operations in common, a single one such as `propose` stands for both.
    pub(super) fn vocabulary(&self) -> Option<[OperationKind; 2]> {
        let singles =
            [PROPOSE].iter().chain(self.headers[0].sheet().operations).map(|kind| [*kind; 2]);
        VOCABULARIES
            .into_iter()
            .chain(singles)
            .find(|pair| pair.iter().all(|kind| self.offers(kind)))
    }

    /// The plan as both runs follow it: each call has its operation, and each partition its clients.
    pub(super) fn resolved(&self) -> Plan {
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
        // A read tells which write it saw only if every value is written once.
        let given = self.plan.calls.iter().filter_map(|call| call.operation.as_ref());
        let taken: Vec<&str> =
            given.chain(&self.plan.preparation).filter_map(Operation::brief_value).collect();
        let mut numbers = (1..u32::MAX).filter(|number| !taken.contains(&&*number.to_string()));
        let mut next = |kind| operation(kind, if kind == write { numbers.next()? } else { 0 });
        // An added write would change the answers to an imported run's own operations.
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

    /// A client is on the side of its home, unless its site is another or the partition names clients.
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

    /// Names each partition by its smaller side, which the figure calls cut off.
    pub(super) fn name_minorities(&mut self) {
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
