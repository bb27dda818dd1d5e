//! Invariants of a whole Paxos cluster. They are checked after every action against history variables that no
//! handler can read.
//!
//! A proposal, an acceptance or a learned value counts only once the node's writes have reached its disk,
//! because no message reveals it earlier. A crash before that undoes it.

use std::sync::Arc;

use super::Paxos;
use super::ballot::{Ballot, Proposal};
use super::sizes::Sizes;
use super::state::{Attempt, Disk, Node};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Text;
use crate::protocol::symmetry::Renaming;
use crate::protocol::wording::listed;
use crate::protocol::{Cluster, Invariant};
use stdx::sorted_map::{SortedMap, SortedSet};
use stdx::{Phrase, phrase};

const ONLY_PROPOSED_CHOSEN: u8 = 0;
const ONE_VALUE_CHOSEN: u8 = 1;
const LEARNED_ONLY_IF_CHOSEN: u8 = 2;
const ONE_VALUE_PER_BALLOT: u8 = 3;
const PROMISED_COVERS_ACCEPTED: u8 = 4;
const PROMISES_ARE_KEPT: u8 = 5;
const CHOSEN_IS_ON_DISKS: u8 = 6;

/// All invariants; constants such as `ONE_VALUE_CHOSEN` are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "only-proposed-chosen",
        source: "Paxos Made Simple §2.1",
        text: "Only a value that has been proposed is chosen.",
    },
    Invariant {
        id: "one-value-chosen",
        source: "Paxos Made Simple §2.1",
        text: "Only a single value is chosen: no phase-2 quorum ever accepts another.",
    },
    Invariant {
        id: "learned-only-if-chosen",
        source: "Paxos Made Simple §2.1",
        text: "A learner never learns that a value is chosen unless it is.",
    },
    Invariant {
        id: "one-value-per-ballot",
        source: "Paxos Made Simple §2.2",
        text: "In one ballot only one value is proposed or accepted.",
    },
    Invariant {
        id: "promised-covers-accepted",
        source: "Lamport's TLA+ specification of Paxos: maxBal ≥ maxVBal",
        text: "An acceptor's promised ballot is at least as high as its accepted ballot.",
    },
    Invariant {
        id: "promises-are-kept",
        source: "Paxos Made Simple §2.2, P1a",
        text: "An acceptor's promised ballot never decreases, even across a crash, and it accepts \
               nothing below it.",
    },
    Invariant {
        id: "chosen-is-on-disks",
        source: "Paxos Made Simple §2.2, P2; §2.5",
        text: "Once a value is chosen, it stays accepted on the disks of a phase-2 quorum.",
    },
];

/// Facts about the run so far, for the invariant checks. The model checker clones them at every transition,
/// so each is behind an `Arc`. `Arc::make_mut` copies one: call it only when there is something to change.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ghost {
    /// The values that clients proposed, and the values accepted on the scenario's initial disks.
    asked: Arc<SortedSet<Text>>,
    /// The first value proposed or accepted in each ballot.
    proposed: Arc<SortedMap<Ballot, Text>>,
    /// Each node's accepted proposal, as held in memory at the previous check.
    seen: Arc<SortedMap<NodeId, Option<Proposal>>>,
    /// The proposals that each node made (false) or accepted (true) but whose writes are not yet on disk.
    pending: Arc<SortedMap<NodeId, Vec<(Proposal, bool)>>>,
    /// The nodes that accepted each proposal.
    accepted: Arc<SortedMap<Proposal, NodeSet>>,
    /// The values chosen, each with the ballot that chose it first.
    chosen: Arc<SortedMap<Text, Ballot>>,
    /// The highest promised ballot that each node's disk has ever held.
    promised: Arc<SortedMap<NodeId, Ballot>>,
}

impl Ghost {
    /// The values chosen, each with the ballot that chose it first.
    pub(super) fn chosen(&self) -> &SortedMap<Text, Ballot> {
        &self.chosen
    }

    /// The nodes that have ever accepted each proposal.
    pub(super) fn accepted(&self) -> &SortedMap<Proposal, NodeSet> {
        &self.accepted
    }

    /// True if every field is the same `Arc` in both, so that neither has changed since one was cloned.
    pub(super) fn is_same(&self, other: &Ghost) -> bool {
        Arc::ptr_eq(&self.asked, &other.asked)
            && Arc::ptr_eq(&self.proposed, &other.proposed)
            && Arc::ptr_eq(&self.seen, &other.seen)
            && Arc::ptr_eq(&self.pending, &other.pending)
            && Arc::ptr_eq(&self.accepted, &other.accepted)
            && Arc::ptr_eq(&self.chosen, &other.chosen)
            && Arc::ptr_eq(&self.promised, &other.promised)
    }

    /// A copy whose maps are sorted by the renamed values, to be hashed for symmetry reduction.
    pub(super) fn renamed(&self, names: &Renaming) -> Ghost {
        let value = |value: &Text| names.text(value).clone();
        Ghost {
            asked: self.asked.in_order_of(value).into(),
            chosen: self.chosen.in_order_of(value).into(),
            accepted: self.accepted.in_order_of(|it| (it.ballot, value(&it.value))).into(),
            ..self.clone()
        }
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the record of the run in `ghost`, and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, Paxos>,
    touched: NodeId,
    report: Report<'_>,
) {
    let sizes = Sizes::of(cluster.node_count(), cluster.settings);
    let disk = cluster.disk(touched);
    let mut is_unchanged = false;
    match cluster.node(touched) {
        Some(node) => {
            is_unchanged = *disk == node.disk
                && !ghost.pending.contains_key(&touched)
                && ghost.seen.get(&touched) == Some(&node.disk.accepted);
            let pending = note_proposals(ghost, touched, node);
            if *disk != node.disk {
                Arc::make_mut(&mut ghost.pending).insert(touched, pending);
            } else {
                for (proposal, is_accepted) in pending {
                    check_ballot(ghost, touched, &proposal, is_accepted, report);
                    if is_accepted {
                        check_acceptance(ghost, sizes, touched, proposal, report);
                    }
                }
                check_learned(ghost, sizes, touched, node, report);
            }
        }
        None => {
            Arc::make_mut(&mut ghost.pending).remove(&touched);
            Arc::make_mut(&mut ghost.seen).insert(touched, disk.accepted.clone());
        }
    }
    check_disk(ghost, touched, disk, report);
    // Whether a quorum's disks hold the chosen value can change only if this node's accepted value has.
    if !is_unchanged {
        check_chosen_is_on_disks(ghost, cluster, sizes, report);
    }
}

/// Records the value that a client proposed at the node. Returns the node's proposals (false) and acceptances
/// (true) that have not been checked yet.
fn note_proposals(ghost: &mut Ghost, id: NodeId, node: &Node) -> Vec<(Proposal, bool)> {
    if let Some(value) = node.asked.as_ref().filter(|value| !ghost.asked.contains(*value)) {
        Arc::make_mut(&mut ghost.asked).insert(value.clone());
    }
    let mut pending = Vec::new();
    if ghost.pending.contains_key(&id) {
        pending = Arc::make_mut(&mut ghost.pending).remove(&id).unwrap_or_default();
    }
    if let Attempt::Accepting { proposal } = &node.attempt {
        let is_new = ghost.proposed.get(&proposal.ballot) != Some(&proposal.value)
            && !pending.iter().any(|(known, _)| known == proposal);
        if is_new {
            pending.push((proposal.clone(), false));
        }
    }
    let accepted = &node.disk.accepted;
    let seen = ghost.seen.get(&id);
    if seen == Some(accepted) {
        return pending;
    }
    if let Some(proposal) = accepted {
        if seen.is_none() {
            // A value accepted on a scenario's initial disk counts as proposed before the run.
            Arc::make_mut(&mut ghost.asked).insert(proposal.value.clone());
        }
        pending.push((proposal.clone(), true));
    }
    Arc::make_mut(&mut ghost.seen).insert(id, accepted.clone());
    pending
}

fn check_ballot(
    ghost: &mut Ghost,
    id: NodeId,
    proposal: &Proposal,
    is_accepted: bool,
    report: Report<'_>,
) {
    let Proposal { ballot, value } = proposal;
    let Some(first) = ghost.proposed.get(ballot) else {
        Arc::make_mut(&mut ghost.proposed).insert(*ballot, value.clone());
        return;
    };
    if first != value {
        let why = if is_accepted {
            phrase!(
                "{0} accepts “{1}” in ballot {2}, where “{3}” was proposed.",
                id,
                value,
                ballot,
                first
            )
        } else {
            phrase!(
                "{0} proposes “{1}” in ballot {2}, where “{3}” was proposed.",
                id,
                value,
                ballot,
                first
            )
        };
        report(ONE_VALUE_PER_BALLOT, why);
    }
}

/// Checks and records an acceptance that has reached the disk. If it completes a quorum, its value is chosen.
fn check_acceptance(
    ghost: &mut Ghost,
    sizes: Sizes,
    id: NodeId,
    proposal: Proposal,
    report: Report<'_>,
) {
    let promised = ghost.promised.get(&id).copied().unwrap_or_default();
    let Proposal { ballot, value } = proposal.clone();
    if ballot < promised {
        report(
            PROMISES_ARE_KEPT,
            phrase!(
                "{0} accepts “{1}” in ballot {2}, after it promised {3}.",
                id,
                value,
                ballot,
                promised
            ),
        );
    }
    let acceptors = Arc::make_mut(&mut ghost.accepted).entry(proposal).or_default();
    acceptors.insert(id);
    if acceptors.len() < sizes.phase_2 || ghost.chosen.contains_key(&value) {
        return;
    }
    let names = listed(acceptors.iter());
    if !ghost.asked.contains(&value) {
        report(
            ONLY_PROPOSED_CHOSEN,
            phrase!(
                "“{0}” is chosen in ballot {1} by {2}, but no client proposed it.",
                value,
                ballot,
                names
            ),
        );
    }
    if let Some((other, before)) = ghost.chosen.first_key_value() {
        report(
            ONE_VALUE_CHOSEN,
            phrase!(
                "“{0}” is chosen in ballot {1}, accepted by {2}, but “{3}” was chosen in ballot {4}.",
                value,
                ballot,
                names,
                other,
                before
            ),
        );
    }
    Arc::make_mut(&mut ghost.chosen).insert(value, ballot);
}

fn check_learned(ghost: &Ghost, sizes: Sizes, id: NodeId, node: &Node, report: Report<'_>) {
    let Some(value) = node.learned.as_ref().filter(|value| !ghost.chosen.contains_key(*value))
    else {
        return;
    };
    let same_value = ghost.accepted.iter().filter(|(proposal, _)| proposal.value == *value);
    let most = same_value.map(|(_, acceptors)| acceptors.len()).max().unwrap_or(0);
    report(
        LEARNED_ONLY_IF_CHOSEN,
        phrase!(
            "{0} takes “{1}” for chosen, but in no ballot did more than {2|acceptor|acceptors} accept it; \
             {3|is|are} needed.",
            id,
            value,
            most,
            sizes.phase_2
        ),
    );
}

fn check_disk(ghost: &mut Ghost, id: NodeId, disk: &Disk, report: Report<'_>) {
    if let Some(accepted) = disk.accepted.as_ref().filter(|it| it.ballot > disk.promised) {
        report(
            PROMISED_COVERS_ACCEPTED,
            phrase!(
                "{0} has accepted “{1}” in ballot {2}, but has promised only {3}.",
                id,
                accepted.value,
                accepted.ballot,
                disk.promised
            ),
        );
    }
    // Use the promise on disk: a promise that was never written was never sent.
    let promised = ghost.promised.get(&id).copied();
    if promised < Some(disk.promised) {
        Arc::make_mut(&mut ghost.promised).insert(id, disk.promised);
    } else if let Some(promised) = promised.filter(|before| disk.promised < *before) {
        report(
            PROMISES_ARE_KEPT,
            phrase!(
                "{0} had promised {1} and has now promised only {2}.",
                id,
                promised,
                disk.promised
            ),
        );
    }
}

fn check_chosen_is_on_disks(
    ghost: &Ghost,
    cluster: &Cluster<'_, Paxos>,
    sizes: Sizes,
    report: Report<'_>,
) {
    for (value, ballot) in &*ghost.chosen {
        let holds = |id: &NodeId| {
            cluster.disk(*id).accepted.as_ref().is_some_and(|accepted| accepted.value == *value)
        };
        let holders: NodeSet = sizes.acceptors().filter(holds).collect();
        if holders.len() < sizes.phase_2 {
            return report(
                CHOSEN_IS_ON_DISKS,
                phrase!(
                    "“{0}” was chosen in ballot {1}, but only {2} of {3|disk holds|disks hold} it; {4} must.",
                    value,
                    ballot,
                    holders.len(),
                    sizes.acceptors,
                    sizes.phase_2
                ),
            );
        }
    }
}
