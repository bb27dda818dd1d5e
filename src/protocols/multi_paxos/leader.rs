//! The leader: phase 1 once for all slots, then phase 2 slot by slot ("Paxos Made Simple" §3; scout
//! and commander in "Paxos Made Moderately Complex"), and when to try.

use std::collections::VecDeque;
use std::sync::Arc;

use super::message::Message;
use super::pvalue::{Ballot, Command, Pvalue};
use super::state::{Candidate, Leader, Node, Proposal, Role};
use super::{Ctx, ELECTION, HEARTBEAT, acceptor, replica, rules};
use crate::model::ids::{NodeId, NodeSet};
use stdx::sorted_map::SortedMap;

/// The maximum number of preemptions that lengthen a node's election timeout.
const BACK_OFF_MAX: u32 = 4;

/// Restarts the election timer. The timeout can be longer for a node that was recently preempted.
pub fn arm_election(context: &mut Ctx<'_>, node: &Node) {
    let min_ms = context.setting(rules::ELECTION_MIN_MS);
    let max_ms = context.setting(rules::ELECTION_MAX_MS).max(min_ms);
    let times = 1 + node.preempted.min(BACK_OFF_MAX);
    context.arm(ELECTION, min_ms, max_ms * times);
}

/// Phase 1 (a): tries to become leader, with a ballot higher than all that this node knows.
pub fn campaign(context: &mut Ctx<'_>, node: &mut Node) {
    let round = node.disk.promised.max(node.seen).round + 1;
    let ballot = Ballot { round, node: context.me };
    let first = node.executed + 1;
    node.disk.promised = ballot;
    node.leader = None;
    let own = node.disk.accepted.starting_at(first);
    node.role = Role::Candidate(Candidate {
        ballot,
        first,
        promised: NodeSet::of(context.me),
        found: own.map(|(slot, pvalue)| (slot, Arc::clone(pvalue))).collect(),
    });
    context.disarm(HEARTBEAT);
    arm_election(context, node);
    context.broadcast(&Message::Prepare { ballot, first });
    count_promises(context, node);
}

/// The election timer fired.
pub fn on_election_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    if !node.is_leader() {
        campaign(context, node);
    }
}

/// Handles an acceptor's promise, which reports the values that it has accepted.
pub fn on_promise(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    pvalues: &[(u64, Arc<Pvalue>)],
) {
    let Role::Candidate(candidate) = &mut node.role else { return };
    // An acceptor that promised an earlier ballot may have accepted something since, so that promise does not
    // count.
    if candidate.ballot != ballot && context.enforces(rules::COUNT_PRESENT_BALLOT) {
        return;
    }
    candidate.promised.insert(from);
    for (slot, pvalue) in pvalues {
        let known = candidate.found.get(slot);
        // Of several values accepted for a slot only the one of the highest ballot can have been
        // decided, or is bound to be (P2c).
        if known.is_none_or(|known| known.ballot < pvalue.ballot) {
            candidate.found.insert(*slot, Arc::clone(pvalue));
        }
    }
    count_promises(context, node);
}

/// Becomes leader if the candidate has a quorum of promises.
fn count_promises(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Candidate(candidate) = &node.role else { return };
    let promises = candidate.promised.len();
    let is_enough = if promises < node.quorums.phase_1 {
        !context.enforces(rules::PHASE_1_NEEDS_MAJORITY)
    } else {
        // The promises must intersect every phase-2 quorum, so that every decided value is reported.
        promises + node.quorums.phase_2 > u32::from(context.node_count)
            || !context.enforces(rules::QUORUMS_INTERSECT)
    };
    if is_enough {
        let candidate = candidate.clone();
        lead(context, node, candidate);
    }
}

/// Becomes leader once phase 1 has succeeded for all slots: proposes again what earlier leaders left
/// undecided, then serves clients.
fn lead(context: &mut Ctx<'_>, node: &mut Node, candidate: Candidate) {
    let Candidate { ballot, first, mut found, .. } = candidate;
    if !found.is_empty() && !context.enforces(rules::ADOPT_HIGHEST_ACCEPTED_VALUE) {
        found.clear();
    }
    let last_found = found.last_key_value().map_or(0, |(slot, _)| *slot);
    let last = last_found.max(node.decided.last()).max(first - 1);
    context.witness_election();
    node.role = Role::Leader(Leader {
        ballot,
        proposals: SortedMap::new(),
        next: last + 1,
        waiting: VecDeque::new(),
    });
    node.leader = Some(context.me);
    node.preempted = 0;
    context.disarm(ELECTION);
    for slot in first..=last {
        if node.decided.get(slot).is_some() {
            continue;
        }
        match found.get(&slot) {
            Some(pvalue) => propose(context, node, slot, Arc::clone(&pvalue.command)),
            // No acceptor in the quorum has accepted a value for this slot, so nothing was decided. A no-op
            // fills it, because later slots cannot execute until it is decided.
            None if context.enforces(rules::FILL_HOLES) => {
                propose(context, node, slot, Arc::new(Command::NoOp));
            }
            None => {}
        }
    }
    on_heartbeat_timeout(context, node);
}

/// Phase 2 (a): proposes a command for a slot.
pub fn propose(context: &mut Ctx<'_>, node: &mut Node, slot: u64, command: Arc<Command>) {
    let Role::Leader(leader) = &mut node.role else { return };
    let ballot = leader.ballot;
    let accepted = NodeSet::default();
    let proposal = Proposal { command: Arc::clone(&command), accepted, is_fresh: true };
    leader.proposals.insert(slot, proposal);
    leader.next = leader.next.max(slot + 1);
    context.broadcast(&Message::Accept { ballot, slot, command: Arc::clone(&command) });
    if acceptor::accept(context, node, ballot, slot, &command) {
        count_acceptance(context, node, context.me, slot);
    }
}

/// Handles an acceptor's `Accepted` message.
pub fn on_accepted(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    slot: u64,
) {
    let Role::Leader(leader) = &node.role else { return };
    let is_proposed = leader.proposals.contains_key(&slot);
    // An acceptance in an earlier ballot may have been for a different value.
    if is_proposed && leader.ballot != ballot && context.enforces(rules::COUNT_PRESENT_BALLOT) {
        return;
    }
    count_acceptance(context, node, from, slot);
}

/// Counts an acceptance, and decides the slot once a quorum has accepted.
fn count_acceptance(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, slot: u64) {
    let quorum = node.quorums.phase_2;
    let Some(proposal) = node.leading().and_then(|leader| leader.proposals.get_mut(&slot)) else {
        return; // It is decided already.
    };
    proposal.accepted.insert(from);
    let is_enough = proposal.accepted.len() >= quorum;
    let command = Arc::clone(&proposal.command);
    // Every later phase-1 quorum shares a node with these, and so will be told of the value.
    if is_enough || !context.enforces(rules::PHASE_2_NEEDS_MAJORITY) {
        context.broadcast(&Message::Decision { first: slot, commands: vec![Arc::clone(&command)] });
        replica::learn(context, node, slot, &command);
    }
}

/// The heartbeat timer fired: tell everybody who leads, and ask again where answers are missing.
pub fn on_heartbeat_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Leader(leader) = &mut node.role else { return };
    let heartbeat_ms = context.setting(rules::HEARTBEAT_MS);
    context.arm(HEARTBEAT, heartbeat_ms, heartbeat_ms);
    let ballot = leader.ballot;
    context.broadcast(&Message::Heartbeat { ballot, decided: node.executed });
    for (slot, proposal) in leader.proposals.iter_mut() {
        if std::mem::take(&mut proposal.is_fresh) {
            continue;
        }
        for to in context.others().filter(|to| !proposal.accepted.contains(*to)) {
            let command = Arc::clone(&proposal.command);
            context.send(to, Message::Accept { ballot, slot: *slot, command });
        }
    }
}

/// Handles a leader's heartbeat, and asks for any decisions that this node has missed.
pub fn on_heartbeat(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    decided: u64,
) {
    if ballot < node.disk.promised {
        return context.send(from, Message::Preempted { promised: node.disk.promised });
    }
    follow(context, node, ballot);
    if node.executed < decided {
        context.send(from, Message::CatchUp { first: node.executed + 1 });
    }
}

/// Treats the owner of `ballot` as the leader, stepping down if this node's own ballot is lower.
pub fn follow(context: &mut Ctx<'_>, node: &mut Node, ballot: Ballot) {
    node.seen = node.seen.max(ballot);
    give_way(context, node, ballot);
    if node.own_ballot().is_none() {
        node.leader = Some(ballot.node);
        node.preempted = 0;
        arm_election(context, node);
    }
}

/// Handles a `Preempted` message, which says that an acceptor has promised a higher ballot.
pub fn on_preempted(context: &mut Ctx<'_>, node: &mut Node, promised: Ballot) {
    if promised > node.disk.promised {
        node.seen = node.seen.max(promised);
        give_way(context, node, promised);
    }
}

/// Stops leading, or trying to, where `ballot` is above the node's own.
pub fn give_way(context: &mut Ctx<'_>, node: &mut Node, ballot: Ballot) {
    if node.own_ballot().is_none_or(|own| own >= ballot) {
        return;
    }
    // Retrying at once with a higher ballot would preempt the other proposer in turn, and the two could do so
    // for ever (§2.4).
    if context.enforces(rules::BACK_OFF) {
        node.role = Role::Replica;
        node.leader = None;
        node.preempted = node.preempted.saturating_add(1);
        context.disarm(HEARTBEAT);
        arm_election(context, node);
    } else {
        campaign(context, node);
    }
}
