//! The numbers of acceptors and proposers, and the quorum sizes, as the settings determine them.

use super::rules;
use crate::model::ids::NodeId;
use crate::model::view::{Formula, Quorum, intersecting_quorum};
use stdx::{Phrase, phrase};

/// The sizes of a cluster's roles and quorums.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sizes {
    /// The number of acceptors: the nodes from n1 up to this number.
    pub acceptors: u16,
    /// The number of proposers: the nodes from n1 up to this number.
    pub proposers: u16,
    /// The size of a phase-1 quorum: how many promises a proposer needs.
    pub phase_1: u32,
    /// The size of a phase-2 quorum: how many acceptances choose a value.
    pub phase_2: u32,
    /// True if acceptors send `Accepted` to every node, and not only to the proposer.
    pub tells_all: bool,
}

impl Sizes {
    /// Reads the sizes from the settings, where 0 means all nodes (for a role) or a majority (for a quorum).
    pub fn of(nodes: u16, settings: &[u32]) -> Self {
        let set = |setting_index: u8| settings[usize::from(setting_index)];
        // A scenario with more acceptors or proposers than nodes has already been rejected by `refuses`.
        let count = |setting_index: u8| match set(setting_index) as u16 {
            0 => nodes,
            count => count.min(nodes),
        };
        let acceptors = count(rules::ACCEPTORS);
        let quorum = |setting_index: u8| match set(setting_index) {
            0 => u32::from(acceptors) / 2 + 1,
            size => size,
        };
        Sizes {
            acceptors,
            proposers: count(rules::PROPOSERS),
            phase_1: quorum(rules::PHASE_1_QUORUM),
            phase_2: quorum(rules::PHASE_2_QUORUM),
            tells_all: set(rules::LEARNERS) == rules::TOLD_BY_ACCEPTORS,
        }
    }

    /// The ids of the acceptors.
    pub fn acceptors(self) -> impl Iterator<Item = NodeId> {
        (0..self.acceptors).map(NodeId)
    }

    /// True if a node is an acceptor.
    pub fn is_acceptor(self, node: NodeId) -> bool {
        node.0 < self.acceptors
    }

    /// True if any set of `promises` acceptors intersects every phase-2 quorum.
    pub fn meet(self, promises: u32) -> bool {
        promises + self.phase_2 > u32::from(self.acceptors)
    }
}

/// The reason why a cluster cannot run with these settings, if any. Quorums that do not intersect are
/// allowed, although they are unsafe.
pub fn refuses(nodes: u16, settings: &[u32]) -> Option<Phrase> {
    let set = |setting_index: u8| settings[usize::from(setting_index)];
    let acceptors = match set(rules::ACCEPTORS) {
        0 => u32::from(nodes),
        count => count,
    };
    let too_many = [
        (set(rules::ACCEPTORS), u32::from(nodes), "acceptors", "nodes"),
        (set(rules::PROPOSERS), u32::from(nodes), "proposers", "nodes"),
        (set(rules::PHASE_1_QUORUM), acceptors, "promises", "acceptors"),
        (set(rules::PHASE_2_QUORUM), acceptors, "acceptances", "acceptors"),
    ];
    let (wanted, available, what, of) =
        too_many.into_iter().find(|(wanted, available, ..)| wanted > available)?;
    Some(match (available, of) {
        (1, "nodes") => phrase!("{0} {1} are asked for, but there is only 1 node", wanted, what),
        (1, _) => phrase!("{0} {1} are asked for, but there is only 1 acceptor", wanted, what),
        _ => phrase!(
            "{0} {1} are asked for, but there are only {2} {3}",
            wanted,
            what,
            available,
            of
        ),
    })
}

/// The formulas |Q1| + |Q2| > n and n ≥ 2f + 1, filled in with this cluster's sizes.
pub fn formulas(nodes: u16, settings: &[u32]) -> Vec<Formula> {
    let sizes = Sizes::of(nodes, settings);
    let (count, q1, q2) = (u32::from(sizes.acceptors), sizes.phase_1, sizes.phase_2);
    let meets = sizes.meet(q1);
    // The phase-1 quorum, enlarged if necessary to intersect every phase-2 quorum.
    let needed = intersecting_quorum(sizes.acceptors, q1, q2);
    let crashes = count.saturating_sub(needed.max(q2));
    let quorums =
        |q1| vec![Quorum { name: "phase 1", size: q1 }, Quorum { name: "phase 2", size: q2 }];
    vec![
        Formula {
            text: "|Q1| + |Q2| > n",
            filled: format!("{q1} + {q2} > {count}").into(),
            voters: sizes.acceptors,
            holds: meets,
            meaning: if meets {
                "Whoever proposes next hears from an acceptor that accepted what was chosen.".into()
            } else {
                phrase!(
                    "A proposer may hear from nobody who knows what was chosen, and another value \
                     is chosen. The rule quorums-intersect makes it wait for {0|promise|promises}.",
                    needed
                )
            },
            quorums: quorums(q1),
        },
        Formula {
            text: "n ≥ 2f + 1",
            filled: format!("{count} ≥ 2·{crashes} + 1").into(),
            voters: sizes.acceptors,
            // The larger of two intersecting quorums is at least a majority, so n ≥ 2f + 1 always holds.
            holds: true,
            meaning: phrase!(
                "With f = {0|acceptor|acceptors} crashed the others still choose a value: {1} must \
                 promise, and {2} accept.",
                crashes,
                needed,
                q2
            ),
            quorums: quorums(needed),
        },
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(set: &[(u8, u32)]) -> Vec<u32> {
        let mut settings: Vec<u32> =
            rules::SETTINGS.iter().map(|setting| setting.default).collect();
        for (setting_index, value) in set {
            settings[usize::from(*setting_index)] = *value;
        }
        settings
    }

    #[test]
    fn only_the_impossible_is_refused() {
        for (set, why) in [
            (vec![], None),
            (vec![(rules::PHASE_1_QUORUM, 2), (rules::PHASE_2_QUORUM, 2)], None),
            (vec![(rules::PHASE_2_QUORUM, 5)], Some("5 acceptances")),
            (vec![(rules::PHASE_1_QUORUM, 4), (rules::ACCEPTORS, 3)], Some("only 3 acceptors")),
            (vec![(rules::ACCEPTORS, 5)], Some("only 4 nodes")),
            (vec![(rules::PROPOSERS, 9)], Some("9 proposers")),
        ] {
            let found = refuses(4, &settings(&set));
            match (why, found) {
                (None, found) => assert_eq!(found, None),
                (Some(why), found) => assert!(found.unwrap().as_str().contains(why), "{why}"),
            }
        }
    }

    #[test]
    fn formulas_have_the_numbers_of_the_cluster() {
        let found = formulas(5, &settings(&[]));
        assert_eq!((found[0].filled.as_str(), found[0].holds), ("3 + 3 > 5", true));
        assert_eq!((found[1].filled.as_str(), found[1].holds), ("5 ≥ 2·2 + 1", true));
        let halves = settings(&[(rules::PHASE_1_QUORUM, 2), (rules::PHASE_2_QUORUM, 2)]);
        let found = formulas(4, &halves);
        assert_eq!((found[0].filled.as_str(), found[0].holds), ("2 + 2 > 4", false));
        assert_eq!((found[1].filled.as_str(), found[1].holds), ("4 ≥ 2·1 + 1", true));
        assert!(found[0].meaning.as_str().contains("3 promises"));
    }
}
