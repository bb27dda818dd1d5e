//! Value symmetry: if a protocol only compares values for equality, permuting them gives an equivalent state.
//!
//! A value is renamed if an allowed client operation writes or proposes it, it is not a key, the initial
//! state does not contain it, and [the protocol allows
//! it](crate::protocol::symmetry::Symmetry::is_like_others). A renaming must map the allowed operations onto
//! themselves: `put x 1` and `put x 2` can be swapped, unless `put y 2` is allowed too.
//!
//! The reduction is off for operations that compute values, for goals that may name one, for ordered links,
//! and for `answered`, whose repair schedule is drawn from the contents of messages. Protocols that store
//! hashes of values, return torn values or count money allow no renaming.

use crate::explore::request::{Goal, Plan};
use crate::model::budget::BudgetedEvent;
use crate::model::ids::NodeId;
use crate::model::operation::{Operation, Text};
use crate::protocol::symmetry::renamings;
use crate::world::World;

/// The most values that symmetry reduction permutes: 24 permutations, as for four nodes.
const VALUES_MAX: usize = 4;

/// A permutation of the values that clients write or propose, for symmetry reduction.
pub(super) struct Values {
    /// Each renamed value with its image.
    pub texts: Vec<(Text, Text)>,
    /// For each operation that clients may call, the index of the one that the permutation turns it into.
    pub offers: Vec<usize>,
}

/// The permutations of values that map the allowed client operations onto themselves, the identity first.
pub(super) fn value_renamings(origin: &World, plan: &Plan) -> Vec<Values> {
    let values = if has_values(origin, plan) { symmetric_values(origin, plan) } else { Vec::new() };
    let orders = renamings(values.len() as u16, false);
    let other = |names: &crate::protocol::symmetry::Renaming| {
        let renamed = |index: usize| &values[names.node(NodeId(index as u16)).index()];
        let all = (0..values.len()).map(|index| (values[index].clone(), renamed(index).clone()));
        let texts: Vec<(Text, Text)> = all.filter(|(value, other)| value != other).collect();
        let offers = renamed_offers(&plan.offers, &texts)?;
        Some(Values { texts, offers })
    };
    orders.iter().filter_map(other).collect()
}

fn has_values(origin: &World, plan: &Plan) -> bool {
    let keeps_values = |operation: &Operation| {
        !matches!(
            operation,
            Operation::Append { .. } | Operation::Transfer { .. } | Operation::Stamp { .. }
        )
    };
    plan.reductions.values
        && plan.budget.of(BudgetedEvent::Operation) > 0
        && !plan.goal.iter().any(|goal| matches!(goal, Goal::Expect(_)))
        && !plan.properties.answered
        && !origin.keeps_order()
        && plan.offers.iter().all(keeps_values)
        && origin.history().records().iter().all(|record| keeps_values(&record.operation))
}

/// The values in the allowed client operations that the protocol treats alike, that are no keys, and that are
/// absent from the initial state.
fn symmetric_values(origin: &World, plan: &Plan) -> Vec<Text> {
    let is_key = |value: &Text| {
        plan.offers
            .iter()
            .any(|offer| !matches!(offer, Operation::Propose { .. }) && offer.key() == value)
    };
    let mut symmetric: Vec<Text> = Vec::new();
    for value in plan.offers.iter().flat_map(values) {
        if symmetric.len() < VALUES_MAX
            && !symmetric.contains(value)
            && !is_key(value)
            && origin.is_like_others(value)
        {
            symmetric.push(value.clone());
        }
    }
    symmetric
}

/// The values that an operation writes, proposes or compares with.
fn values(operation: &Operation) -> Vec<&Text> {
    match operation {
        Operation::Put { value, .. }
        | Operation::Enqueue { value, .. }
        | Operation::Propose { value } => vec![value],
        Operation::Cas { expected, value, .. } => vec![expected, value],
        _ => Vec::new(),
    }
}

/// An operation with its values renamed.
fn renamed(operation: &Operation, texts: &[(Text, Text)]) -> Operation {
    let mut renamed = operation.clone();
    let read = |text: &mut Text| {
        if let Some((_, other)) = texts.iter().find(|(known, _)| known == text) {
            *text = other.clone();
        }
    };
    match &mut renamed {
        Operation::Put { value, .. }
        | Operation::Enqueue { value, .. }
        | Operation::Propose { value } => read(value),
        Operation::Cas { expected, value, .. } => {
            read(expected);
            read(value);
        }
        _ => {}
    }
    renamed
}

/// For each allowed operation, the index of the one that renaming its values turns it into; `None` unless
/// that permutes the list. Equal operations keep their order.
fn renamed_offers(offers: &[Operation], texts: &[(Text, Text)]) -> Option<Vec<usize>> {
    let mut others = Vec::new();
    for offer in offers {
        let other = renamed(offer, texts);
        let mut indices = (0..offers.len()).filter(|index| offers[*index] == other);
        others.push(indices.find(|index| !others.contains(index))?);
    }
    Some(others)
}

impl Values {
    /// Permutes a bit set of called operations. The higher bits stand for other actions, and are kept.
    pub fn called(&self, called: u32) -> u32 {
        let set = (0..).zip(&self.offers).filter(|(index, _)| called & 1 << *index != 0);
        let actions = called & u32::MAX.unbounded_shl(self.offers.len() as u32);
        set.fold(actions, |bits, (_, other): (u32, &usize)| bits | 1 << *other)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::Request;
    use crate::scenario::text;
    use crate::timeline::{BranchId, Timeline};

    fn count(header: &str, request: &str) -> usize {
        let scenario = text::parse(header).unwrap();
        let plan = Request::parse(&scenario, request).unwrap().plan;
        let timeline = Timeline::open(scenario).unwrap();
        let origin = timeline.world_at(BranchId(0), timeline.length(BranchId(0)));
        let all = value_renamings(&origin, &plan);
        let first = all.first().unwrap();
        assert!(first.texts.is_empty() && first.offers.iter().copied().eq(0..plan.offers.len()));
        for values in &all {
            assert_eq!(
                values.called((1 << plan.offers.len()) - 1).count_ones() as usize,
                plan.offers.len()
            );
        }
        all.len()
    }

    #[test]
    fn values_are_each_other_where_nothing_tells_them_apart() {
        let paxos = "protocol paxos\nnodes 3\nclients 2\n";
        let abd = "protocol abd\nnodes 3\nclients 2\n";
        let puts = "offer put x 1\noffer put x 2\noffer get x\n";
        for (header, request, orders) in [
            (paxos, "", 6),
            (abd, "", 2),
            (abd, puts, 2),
            (
                abd,
                "offer put x 1\noffer put x 2\noffer put x 3\noffer put x 4\noffer put x 5\n",
                24,
            ),
            // Only 1 and 2 are written to the same key, so only they can be swapped.
            (abd, "offer put x 1\noffer put x 2\noffer put y 3\n", 2),
            (abd, "offer put x 1\noffer put y 2\noffer get x\n", 1),
            // A value that is also a key is not renamed, and `append` switches the reduction off.
            (abd, "offer put x 1\noffer put x x\n", 1),
            ("protocol raft\nnodes 3\n", "offer put x 1\noffer put x 2\noffer append y 3\n", 1),
            ("protocol raft\nnodes 3\n", puts, 2),
            ("protocol raft\nnodes 3\nset compact-after 2\n", puts, 1),
            // A proposer without a request may invent this value, so the protocol treats it specially.
            (paxos, "offer propose made-up\noffer propose a\n", 1),
            // The reduction is off, or a goal, a property, the network or the history distinguishes values.
            (abd, "no values\n", 1),
            (abd, "goal reply A 1\n", 1),
            (abd, "property answered\n", 1),
            ("protocol abd\nnodes 3\nnetwork ordered\n", "", 1),
            ("protocol abd\nnodes 3\ninvoke A put x 1 to n1\n", puts, 1),
            ("protocol abd\nnodes 3\ninvoke A put x 3 to n1\n", puts, 2),
            // Protocols that keep concurrent values side by side, or store their hashes, allow no renaming.
            ("protocol quorum\nnodes 3\n", puts, 1),
            ("protocol quorum\nnodes 3\nset versions last-writer-wins\n", puts, 2),
            ("protocol gossip\nnodes 3\n", puts, 2),
            ("protocol gossip\nnodes 3\nset exchange merkle\n", puts, 1),
            ("protocol multi_paxos\nnodes 3\n", puts, 1),
        ] {
            assert_eq!(count(header, request), orders, "{header}{request}");
        }
    }
}
