//! The nodes that make a property false, found by asking it about changed copies of the cluster.
//!
//! Values are replaced, and no node is left out: a property that counts nodes, indexes them or follows a ring
//! means something else in a smaller cluster.

use language::{Node, Program};

/// The most fields of all nodes that are changed one by one.
const CHANGES_MAX: usize = 64;
/// The most different values that are tried in one place.
const DONORS_MAX: usize = 4;

/// A property that is false for these nodes.
pub(super) struct Inquiry<'a> {
    pub program: &'a Program,
    pub nodes: &'a [&'a Node],
    pub holds: &'a dyn Fn(&[&Node]) -> bool,
}

impl Inquiry<'_> {
    /// The places of the nodes to blame, if the property reads these fields; none, if none stands out.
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

    /// The values that may stand in for others: the initial ones, and those of the nodes.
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

    /// The nodes at each of which other values in these fields would make the property true.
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
            // Each node gets its own values back, unless they make the property false.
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
