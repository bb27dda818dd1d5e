//! The acceptor: it promises ballots and accepts values, and its disk is the cluster's memory
//! ("Paxos Made Simple" §2.2).

use std::sync::Arc;

use super::message::Message;
use super::pvalue::{Ballot, Command, Pvalue};
use super::state::Node;
use super::{Ctx, leader, rules};
use crate::model::ids::NodeId;

/// Phase 1 (b): a candidate asks for a promise.
pub fn on_prepare(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    first: u64,
) {
    let is_below = ballot < node.disk.promised;
    if is_below && context.enforces(rules::PROMISE_ONLY_HIGHER_BALLOTS) {
        return context.send(from, Message::Preempted { promised: node.disk.promised });
    }
    // Promising the same ballot again is harmless: it has the same candidate, and the promise is the same.
    node.disk.promised = ballot;
    let pvalues = node
        .disk
        .accepted
        .starting_at(first)
        .map(|(slot, pvalue)| (slot, Arc::clone(pvalue)))
        .collect();
    context.send(from, Message::Promise { ballot, pvalues });
    leader::give_way(context, node, ballot);
    if node.own_ballot().is_none() {
        // Give the candidate one election timeout to finish. Until then this node knows no leader.
        if !is_below {
            node.leader = None;
        }
        leader::arm_election(context, node);
    }
}

/// Phase 2 (b): a leader asks to accept a value.
pub fn on_accept(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    ballot: Ballot,
    slot: u64,
    command: &Arc<Command>,
) {
    let is_below = ballot < node.disk.promised;
    if !accept(context, node, ballot, slot, command) {
        return context.send(from, Message::Preempted { promised: node.disk.promised });
    }
    context.send(from, Message::Accepted { ballot, slot });
    if !is_below {
        leader::follow(context, node, ballot);
    }
}

/// Accepts a value and returns true, unless a higher ballot is promised. The leader also calls this, since it
/// is an acceptor too.
pub fn accept(
    context: &mut Ctx<'_>,
    node: &mut Node,
    ballot: Ballot,
    slot: u64,
    command: &Arc<Command>,
) -> bool {
    // The promise told a candidate what this acceptor had accepted in lower ballots. Accepting a lower ballot
    // now would make that report false.
    let is_below = ballot < node.disk.promised;
    if is_below && context.enforces(rules::ACCEPT_ONLY_AT_PROMISED_BALLOT) {
        return false;
    }
    // The acceptor may have missed this ballot's `Prepare`. Raising the promise keeps a lower ballot from
    // overwriting this value.
    if ballot > node.disk.promised && context.enforces(rules::ACCEPTING_PROMISES) {
        node.disk.promised = ballot;
    }
    node.disk.accepted.insert(slot, Arc::new(Pvalue { ballot, command: Arc::clone(command) }));
    true
}
