//! Replaces node numbers with the names shown on the page. Source code counts nodes from 0, so `leader 1`
//! would seem to mean n1, although it is n2.

use language::Program;

use crate::model::ids::NodeId;

/// Usual names of fields that hold one node.
const SINGLE: &[&str] = &["leader", "voted_for", "primary", "coordinator"];
/// Usual names of fields that hold a list or set of nodes. A plain number there is a count.
const GROUPS: &[&str] = &["votes", "voters", "in_sync", "suspected"];

/// The printed value of a node's or a message's field, with names in place of node numbers.
pub fn named(program: &Program, field: &str, printed: String) -> String {
    let place = program.fields.iter().position(|known| *known.name == *field);
    let inferred = place.map(|place| program.nodes_in_field(place)).unwrap_or_default();
    let is_collection = printed.starts_with(['[', '{']);
    let member = if is_collection { inferred.member(0) } else { inferred };
    if member.is_node() || holds_nodes(program, field, is_collection) {
        with_names(&printed).unwrap_or(printed)
    } else {
        printed
    }
}

/// True if a field's name or `show(node = …)` says that its numbers are nodes.
pub fn holds_nodes(program: &Program, field: &str, is_collection: bool) -> bool {
    let is_declared = program.shown.iter().any(|(way, name)| **way == *"node" && **name == *field);
    is_declared || if is_collection { GROUPS } else { SINGLE }.contains(&field)
}

/// Rewrites a printed node number, or a list or set of them, with node names; `None` for any other value.
fn with_names(printed: &str) -> Option<String> {
    let numbers = printed.trim_matches(['[', ']', '{', '}']);
    let name = |number: &str| Some(NodeId(number.parse::<u8>().ok()?.into()).to_string());
    let names: Vec<String> = numbers.split(", ").map(name).collect::<Option<_>>()?;
    Some(printed.replacen(numbers, &names.join(", "), 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_fields_that_hold_nodes_get_names() {
        let text = "memory(owner = 0)\nshow(node = \"owner\")\nshow(node = \"target\")\n\
                    def on_Probe(sender, target):\n    pass\n";
        let program = Program::read(text).unwrap();
        for (field, printed, shown) in [
            ("leader", "3", "n4"),
            ("votes", "{0, 2}", "{n1, n3}"),
            ("owner", "[1]", "[n2]"),
            ("target", "0", "n1"),
            ("votes", "2", "2"),
            ("votes", "{0: 1}", "{0: 1}"),
            ("votes", "[]", "[]"),
            ("leader", "-1", "-1"),
            ("leader", "None", "None"),
            ("term", "1", "1"),
        ] {
            assert_eq!(named(&program, field, printed.to_owned()), shown, "{field}");
        }
    }
}
