//! The nodes that make a property false, found by asking it about changed copies of the cluster.
//!
//! Values are replaced, and no node is left out: a property that counts nodes, indexes them or follows a ring
//! means something else in a smaller cluster.

use language::{Node, Program};

/// The most fields of all nodes that are changed one by one.
const CHANGES_MAX: usize = 64;
/// The most different values that are tried in one place.
const DONORS_MAX: usize = 4;

/// A property, asked about all nodes.
type Holds<'a> = &'a dyn Fn(&[&Node]) -> bool;

/// The places of the nodes to blame for a property that reads these fields; none, if none stands out.
pub(super) fn blamed(
    program: &Program,
    nodes: &[&Node],
    fields: &[usize],
    holds: Holds<'_>,
) -> Vec<usize> {
    let initial = program.node(0, None);
    // The values that may stand in for others: the initial ones, and those of other nodes.
    let donors = |fields: &[usize]| {
        let mut donors: Vec<Node> = Vec::new();
        for node in std::iter::once(&initial).chain(nodes.iter().copied()) {
            let donor = program.with_fields(&initial, node, fields);
            if donors.len() < DONORS_MAX && !donors.contains(&donor) {
                donors.push(donor);
            }
        }
        donors
    };
    let places = 0..nodes.len();
    // A cause: another value in one field of one node would make the property true.
    let is_cause = |place: &usize| {
        fields.chunks(1).any(|field| {
            donors(field).iter().any(|donor| {
                let (changed, mut others) =
                    (program.with_fields(nodes[*place], donor, field), nodes.to_vec());
                others[*place] = &changed;
                changed != *nodes[*place] && holds(&others)
            })
        })
    };
    if nodes.len() * fields.len() <= CHANGES_MAX {
        let causes: Vec<usize> = places.clone().filter(is_cause).collect();
        if !causes.is_empty() {
            return causes;
        }
    }
    // Several things are wrong. Where the property holds with one node's values in all, those nodes are to
    // blame whose own values it takes to make it false.
    for donor in donors(fields) {
        let alike: Vec<Node> =
            nodes.iter().map(|node| program.with_fields(node, &donor, fields)).collect();
        if !holds(&alike.iter().collect::<Vec<_>>()) {
            continue;
        }
        let mut mixed = nodes.to_vec();
        let is_needed = |place: &usize| {
            mixed[*place] = &alike[*place];
            let is_needed = holds(&mixed);
            if is_needed {
                mixed[*place] = nodes[*place];
            }
            is_needed
        };
        return places.filter(is_needed).collect();
    }
    Vec::new()
}
