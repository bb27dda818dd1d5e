//! Invariants of a whole Multi-Paxos cluster: at most one decision per slot, the lemmas that ensure this, and
//! the consequences for disks and clients. They are checked after every action, against history variables
//! that no handler sees. Each violation comes with an explanation.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::MultiPaxos;
use super::pvalue::{Ballot, Command};
use super::state::{Disk, Node, Role};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::{Cluster, Invariant};
use crate::protocols::clients::{Executed, executed_again, stale_answers, validity_violation};
use stdx::sorted_map::SortedMap;
use stdx::{Phrase, phrase};

const AGREEMENT: u8 = 0;
const DECIDED_BY_A_QUORUM: u8 = 1;
const ONE_VALUE_PER_BALLOT: u8 = 2;
const BALLOTS_ARE_MONOTONE: u8 = 3;
const SAME_PREFIX: u8 = 4;
const DURABLE_DECIDED: u8 = 5;
const READS_ARE_CURRENT: u8 = 6;
const EXACTLY_ONCE: u8 = 7;
const PROMISED_COVERS_ACCEPTED: u8 = 8;
const VALIDITY: u8 = 9;

/// All invariants, in the order of their index constants.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "agreement",
        source: "Paxos Made Simple §2.1",
        text: "A slot has one decision: no two nodes ever learn different ones.",
    },
    Invariant {
        id: "decided-by-a-quorum",
        source: "Paxos Made Simple §2.1",
        text: "Every decided value was accepted by a phase-2 quorum in a single ballot.",
    },
    Invariant {
        id: "one-value-per-ballot",
        source: "Paxos Made Moderately Complex",
        text: "In one ballot only one value is proposed or accepted for a slot.",
    },
    Invariant {
        id: "ballots-are-monotone",
        source: "Paxos Made Moderately Complex",
        text: "An acceptor's promised ballot never decreases, even across a crash, and it accepts \
               nothing below it.",
    },
    Invariant {
        id: "same-prefix",
        source: "Paxos Made Moderately Complex",
        text: "Replicas execute slot after slot: each has executed a prefix of the same sequence.",
    },
    Invariant {
        id: "durable-decided",
        source: "Paxos Made Simple §2.5",
        text: "Every decided value is on the disks of a phase-2 quorum, by default a majority.",
    },
    Invariant {
        id: "reads-are-current",
        source: "Paxos Made Moderately Complex",
        text: "An answer reflects everything acknowledged before the request was sent.",
    },
    Invariant {
        id: "exactly-once",
        source: "Paxos Made Moderately Complex",
        text: "A client's request takes effect at most once.",
    },
    Invariant {
        id: "promised-covers-accepted",
        source: "Lamport's TLA+ specification of Paxos: maxBal ≥ maxVBal",
        text: "An acceptor's promised ballot is at least as high as each of its accepted ballots.",
    },
    Invariant {
        id: "validity",
        source: "Paxos Made Simple §2.1",
        text: "A request is committed only if a client sent it.",
    },
];

/// History variables.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The proposals of each slot and ballot, and the nodes that accepted them.
    votes: SortedMap<(u64, Ballot), Vote>,
    /// The first decision for each slot in this run, and the node that knew it first.
    decided: SortedMap<u64, (Arc<Command>, NodeId)>,
    /// The sum of the hashes of all votes and decisions.
    digest: u64,
    /// A summary of each node's state at the previous check.
    seen: SortedMap<NodeId, Seen>,
    /// The number of acceptances needed to decide a slot.
    quorum: u32,
    /// The slot in which each write took effect.
    executed: Executed,
}

#[derive(Clone, Debug)]
struct Vote {
    command: Arc<Command>,
    voters: NodeSet,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Seen {
    /// The highest ballot on its disk.
    promised: Ballot,
    /// Digests of what it had accepted, in memory and on the disk, and of what it knew as decided.
    accepted: u64,
    on_disk: u64,
    decided: u64,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.votes.len() as u64, self.decided.len() as u64, self.digest).hash(state);
        (&self.seen, self.quorum, &self.executed).hash(state);
    }
}

impl Ghost {
    /// True if any node has ever known the decision of this slot.
    pub(super) fn is_decided(&self, slot: u64) -> bool {
        self.decided.contains_key(&slot)
    }

    /// The first ballot in which a quorum accepted this command for this slot, with its acceptors.
    pub(super) fn choice(&self, slot: u64, command: &Command) -> Option<(Ballot, NodeSet)> {
        self.votes.iter().find_map(|((at, ballot), vote)| {
            (*at == slot && *vote.command == *command && vote.voters.len() >= self.quorum)
                .then_some((*ballot, vote.voters))
        })
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after the node `touched` has changed.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, MultiPaxos>,
    touched: NodeId,
    report: Report<'_>,
) {
    let first_sight = !ghost.seen.contains_key(&touched);
    let mut seen = ghost.seen.get(&touched).copied().unwrap_or_default();
    let mut must_count_disks = false;
    if let Some(node) = cluster.node(touched) {
        ghost.quorum = node.quorums.phase_2;
        check_proposals(ghost, touched, node, report);
        if seen.accepted != node.disk.accepted.digest() {
            seen.accepted = node.disk.accepted.digest();
            let promised = if first_sight { Ballot::NONE } else { seen.promised };
            check_votes(ghost, touched, node, promised, report);
        }
        if seen.decided != node.decided.digest() {
            seen.decided = node.decided.digest();
            must_count_disks |= check_decided(ghost, cluster, touched, node, report);
        }
        check_prefix(touched, node, report);
        check_exactly_once(ghost, cluster, touched, report);
        check_reads(cluster, touched, report);
    } else {
        (seen.accepted, seen.decided) = (0, 0);
    }
    let disk = cluster.disk(touched);
    // Use the ballot on disk: a promise that was never written was never sent.
    if disk.promised < seen.promised {
        report(
            BALLOTS_ARE_MONOTONE,
            phrase!(
                "{0} had promised ballot {1} and has now promised only {2}.",
                touched,
                seen.promised,
                disk.promised
            ),
        );
    }
    seen.promised = seen.promised.max(disk.promised);
    if seen.on_disk != disk.accepted.digest() {
        seen.on_disk = disk.accepted.digest();
        must_count_disks = true;
        check_covered(touched, disk, report);
    }
    ghost.seen.insert(touched, seen);
    if must_count_disks {
        check_durable(ghost, cluster, report);
    }
}

/// Records a value, and optionally its acceptor, for a slot and ballot. Reports a violation if they already
/// have a different value.
fn enter(
    ghost: &mut Ghost,
    (slot, ballot): (u64, Ballot),
    command: &Arc<Command>,
    voter: Option<NodeId>,
    report: Report<'_>,
) {
    let vote = ghost.votes.entry((slot, ballot)).or_insert_with(|| {
        let voters = NodeSet::default();
        Vote { command: Arc::clone(command), voters }
    });
    if vote.command != *command {
        report(
            ONE_VALUE_PER_BALLOT,
            phrase!(
                "In ballot {0} slot {1} gets “{2}”, where “{3}” was proposed before.",
                ballot,
                slot,
                command,
                vote.command
            ),
        );
        // From now on only acceptances of the later value are counted.
        *vote = Vote { command: Arc::clone(command), voters: NodeSet::default() };
    }
    if let Some(voter) = voter {
        vote.voters.insert(voter);
    }
    let entered = stdx::stable_hash::hash_of(&(slot, ballot, voter, &**command));
    ghost.digest = ghost.digest.wrapping_add(entered);
}

fn check_proposals(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) {
    let Role::Leader(leader) = &node.role else { return };
    for (slot, proposal) in &leader.proposals {
        let known = ghost.votes.get(&(*slot, leader.ballot));
        if known.is_none_or(|vote| vote.command != proposal.command) {
            enter(ghost, (*slot, leader.ballot), &proposal.command, None, report);
        }
    }
    debug_assert_eq!(leader.ballot.node, id, "a ballot is led by its node");
}

fn check_votes(ghost: &mut Ghost, id: NodeId, node: &Node, promised: Ballot, report: Report<'_>) {
    for (slot, pvalue) in node.disk.accepted.iter() {
        let place = (slot, pvalue.ballot);
        let is_known = ghost
            .votes
            .get(&place)
            .is_some_and(|vote| vote.voters.contains(id) && vote.command == pvalue.command);
        if is_known {
            continue;
        }
        enter(ghost, place, &pvalue.command, Some(id), report);
        if pvalue.ballot < promised {
            report(
                BALLOTS_ARE_MONOTONE,
                phrase!(
                    "{0} accepts “{1}” for slot {2} in ballot {3}, after it had promised ballot {4}.",
                    id,
                    pvalue.command,
                    slot,
                    pvalue.ballot,
                    promised
                ),
            );
        }
    }
}

/// Checks the decisions that a node knows against the first decision for each slot. Returns true if any is
/// new.
fn check_decided(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, MultiPaxos>,
    id: NodeId,
    node: &Node,
    report: Report<'_>,
) -> bool {
    let mut grew = false;
    for (slot, command) in node.decided.iter() {
        if let Some((first, who)) = ghost.decided.get(&slot) {
            if first != command {
                report(
                    AGREEMENT,
                    phrase!(
                        "For slot {0} {1} learns “{2}”, but {3} had learned “{4}”.",
                        slot,
                        id,
                        command,
                        who,
                        first
                    ),
                );
            }
            continue;
        }
        if let Command::Request(request) = &**command
            && let Some(why) = validity_violation(cluster, request)
        {
            report(VALIDITY, why);
        }
        grew = true;
        ghost.decided.insert(slot, (Arc::clone(command), id));
        ghost.digest =
            ghost.digest.wrapping_add(stdx::stable_hash::hash_of(&(slot, id, &**command)));
        let ballots = ghost.votes.range((slot, Ballot::NONE)..(slot + 1, Ballot::NONE));
        let most = ballots
            .filter(|(_, vote)| vote.command == *command)
            .map(|(_, vote)| vote.voters.len())
            .max();
        let most = most.unwrap_or(0);
        if most < node.quorums.phase_2 {
            report(
                DECIDED_BY_A_QUORUM,
                phrase!(
                    "{0} takes “{1}” for decided in slot {2}, but in no ballot did more than \
                     {3|node|nodes} accept it; {4|is|are} needed.",
                    id,
                    command,
                    slot,
                    most,
                    node.quorums.phase_2
                ),
            );
        }
    }
    grew
}

fn check_prefix(id: NodeId, node: &Node, report: Report<'_>) {
    if let Some(slot) = node.early.last() {
        report(
            SAME_PREFIX,
            phrase!(
                "{0} has executed slot {1}, but not yet slot {2}: others execute that first.",
                id,
                slot,
                node.executed + 1
            ),
        );
    }
}

fn check_covered(id: NodeId, disk: &Disk, report: Report<'_>) {
    if let Some((slot, pvalue)) =
        disk.accepted.iter().find(|(_, pvalue)| pvalue.ballot > disk.promised)
    {
        report(
            PROMISED_COVERS_ACCEPTED,
            phrase!(
                "{0} has accepted “{1}” for slot {2} in ballot {3}, but has promised only {4}.",
                id,
                pvalue.command,
                slot,
                pvalue.ballot,
                disk.promised
            ),
        );
    }
}

fn check_durable(ghost: &Ghost, cluster: &Cluster<'_, MultiPaxos>, report: Report<'_>) {
    for (slot, (command, _)) in &ghost.decided {
        let holds = |id: &NodeId| {
            let accepted = cluster.disk(*id).accepted.get(*slot);
            accepted.is_some_and(|pvalue| pvalue.command == *command)
        };
        let holders = cluster.ids().filter(holds).count();
        if (holders as u32) < ghost.quorum {
            return report(
                DURABLE_DECIDED,
                phrase!(
                    "“{0}” is decided for slot {1}, but only {2} of {3|disk holds|disks hold} it; {4} must.",
                    command,
                    slot,
                    holders,
                    cluster.node_count(),
                    ghost.quorum
                ),
            );
        }
    }
}

fn check_exactly_once(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, MultiPaxos>,
    id: NodeId,
    report: Report<'_>,
) {
    for (first, again) in executed_again(cluster.executions(), &mut ghost.executed) {
        report(
            EXACTLY_ONCE,
            phrase!(
                "{0} executes the same request in slot {1} and again in slot {2}.",
                id,
                first,
                again
            ),
        );
    }
}

fn check_reads(cluster: &Cluster<'_, MultiPaxos>, id: NodeId, report: Report<'_>) {
    for (client, as_of, floor) in stale_answers(cluster) {
        report(
            READS_ARE_CURRENT,
            phrase!(
                "{0} answers client {1} from slot {2}, but slot {3} had been acknowledged before the \
                 request was sent.",
                id,
                client,
                as_of,
                floor
            ),
        );
    }
}
