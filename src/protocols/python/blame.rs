//! Finds the nodes responsible for a violated property, by evaluating it on modified copies of the cluster.
//!
//! Field values are replaced, but no node is removed: a property that counts nodes, indexes them or follows a
//! ring would mean something else in a smaller cluster.

use language::{Node, Program};

/// Fields are varied one at a time only if the number of nodes times the number of fields is at most this.
const CHANGES_MAX: usize = 64;
/// The maximum number of different replacement values that are tried for the same fields.
const DONORS_MAX: usize = 4;

/// A violated property and the nodes that it was evaluated on: the input of the search for the responsible
/// nodes.
pub(super) struct Inquiry<'a> {
    pub program: &'a Program,
    pub nodes: &'a [&'a Node],
    pub holds: &'a dyn Fn(&[&Node]) -> bool,
}

impl Inquiry<'_> {
    /// The indexes of the nodes responsible for the violation, given the fields that the property reads.
    /// Empty if no node stands out.
    pub fn blamed(&self, fields: &[usize]) -> Vec<usize> {
        let mut causes = Vec::new();
        if self.nodes.len() * fields.len() <= CHANGES_MAX {
            for field in fields.chunks(1) {
                let alone = self.single_causes(field);
                causes.extend(if alone.is_empty() { self.joint_causes(field) } else { alone });
            }
        }
        if causes.is_empty() {
            causes = self.joint_causes(fields);
        }
        (0..self.nodes.len()).filter(|place| causes.contains(place)).collect()
    }

    /// Replacement values for these fields: their initial values, and those that the nodes have now.
    fn donors(&self, fields: &[usize]) -> Vec<Node> {
        let (initial, mut donors) = (self.program.node(0, None), Vec::new());
        for node in std::iter::once(&initial).chain(self.nodes.iter().copied()) {
            let donor = self.program.with_fields(&initial, node, fields);
            if donors.len() < DONORS_MAX && !donors.contains(&donor) {
                donors.push(donor);
            }
        }
        donors
    }

    /// The nodes for which changing these fields at that node alone would make the property true.
    fn single_causes(&self, fields: &[usize]) -> Vec<usize> {
        let donors = self.donors(fields);
        let is_cause = |place: &usize| {
            donors.iter().any(|donor| {
                let changed = self.program.with_fields(self.nodes[*place], donor, fields);
                let mut nodes = self.nodes.to_vec();
                nodes[*place] = &changed;
                changed != *self.nodes[*place] && (self.holds)(&nodes)
            })
        };
        (0..self.nodes.len()).filter(is_cause).collect()
    }

    /// The nodes that must all have other values in these fields for the property to be true.
    fn joint_causes(&self, fields: &[usize]) -> Vec<usize> {
        for donor in self.donors(fields) {
            let changed = |node: &&Node| self.program.with_fields(node, &donor, fields);
            let alike: Vec<Node> = self.nodes.iter().map(changed).collect();
            let mut mixed: Vec<&Node> = alike.iter().collect();
            if !(self.holds)(&mixed) {
                continue;
            }
            // Restore each node's own values in turn. If that makes the property false again, the node is a
            // cause and keeps the replacement.
            let is_cause = |place: &usize| {
                mixed[*place] = self.nodes[*place];
                let is_cause = !(self.holds)(&mixed);
                if is_cause {
                    mixed[*place] = &alike[*place];
                }
                is_cause
            };
            return (0..self.nodes.len()).filter(is_cause).collect();
        }
        Vec::new()
    }
}
