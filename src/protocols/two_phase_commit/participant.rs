//! The participant, a shard: it votes, waits for the decision, and asks for it where it does not
//! come (BHG §7.4). Between its yes and the decision it is *uncertain*: it can do nothing alone.

use super::message::Message;
use super::state::Node;
use super::{Ctx, IN_DOUBT, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::Request;
use crate::protocols::bank::{self, COORDINATOR, Record, Refusal, State, Tx};
use stdx::phrase;

/// The coordinator asks for a vote.
pub fn on_prepare(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    tx: Tx,
    request: &Request,
    participants: NodeSet,
) {
    let vote = match node.disk.shard.state(tx) {
        None => {
            let early = !context.enforces(rules::LOCKS_UNTIL_DECISION);
            let me = (context.me, context.node_count);
            let vote = node.disk.shard.vote(me, tx, (request, participants), early);
            if vote.is_ok() {
                arm(context);
            }
            vote
        }
        // This `Prepare` is a late duplicate: the transaction has already committed.
        Some(State::Committed) if !node.disk.by_hand.0.contains_key(&tx) => {
            return context.send(from, Message::Acknowledge { tx });
        }
        Some(State::Aborted) => Err(Refusal::Aborted),
        Some(_) => Ok(()),
    };
    context.send(from, Message::Vote { tx, vote });
}

/// Sets the timer after which a participant in doubt asks for the decision.
pub fn arm(context: &mut Ctx<'_>) {
    let wait_ms = context.setting(rules::IN_DOUBT_MS);
    context.arm(IN_DOUBT, wait_ms, wait_ms + wait_ms / 4);
}

/// Handles a `Decision`, from the coordinator or from another participant that knows it.
pub fn on_decision(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, commit: bool) {
    let state = node.disk.shard.state(tx);
    if let Some(is_otherwise) = node.disk.by_hand.0.get_mut(&tx) {
        // An operator has already ended the transaction here, so only record whether the decision differs.
        *is_otherwise = state != Some(State::of(commit));
        if commit {
            context.send(COORDINATOR, Message::Acknowledge { tx });
        }
        return;
    }
    if commit && state == Some(State::Aborted) {
        return; // Nobody may commit what this shard refused.
    }
    // A shard without a record of a committed transaction has lost that record, and has nothing to apply.
    if !commit || state.is_some() {
        decide(context, node, tx, commit);
    }
    if commit {
        context.send(COORDINATOR, Message::Acknowledge { tx });
    }
}

fn decide(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, commit: bool) {
    if !node.disk.shard.decide(tx, commit) {
        return;
    }
    node.in_doubt.remove(&tx);
    if node.disk.shard.undecided().next().is_none() {
        context.disarm(IN_DOUBT);
    }
    bank::reply_all(context, node.reads.freed(&node.disk.shard));
}

/// Handles the in-doubt timer: asks for the decisions that have not arrived.
pub fn on_in_doubt_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let undecided: Vec<(Tx, NodeSet)> =
        node.disk.shard.undecided().map(|(tx, record)| (tx, record.participants)).collect();
    for (tx, participants) in undecided {
        // Having voted yes, the participant must not abort on its own: the others may have committed.
        if !context.enforces(rules::YES_GIVES_UP_THE_DECISION) {
            decide(context, node, tx, false);
            continue;
        }
        node.in_doubt.entry(tx).or_default();
        context.send(COORDINATOR, Message::Inquiry { tx });
        let others = participants.without(NodeSet::of(context.me));
        if !others.is_empty() && context.enforces(rules::COOPERATIVE_TERMINATION) {
            for to in others.iter() {
                context.send(to, Message::Inquiry { tx });
            }
        }
    }
    if node.disk.shard.undecided().next().is_some() {
        arm(context);
    }
}

/// Handles an `Inquiry` from another participant in doubt: replies with what this one knows.
pub fn on_inquiry(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, tx: Tx) {
    // An operator's decision here does not bind others.
    if node.disk.by_hand.0.contains_key(&tx) {
        return context.send(from, Message::Uncertain { tx });
    }
    match node.disk.shard.state(tx) {
        // A participant that has not voted may still abort on its own, which decides the transaction.
        None => decide(context, node, tx, false),
        Some(state) if state.is_decided() => {}
        Some(_) => return context.send(from, Message::Uncertain { tx }),
    }
    let commit = node.disk.shard.state(tx) == Some(State::Committed);
    context.send(from, Message::Decision { tx, commit });
}

/// Handles an `Uncertain`: records that the sender does not know the decision either.
pub fn on_uncertain(node: &mut Node, from: NodeId, tx: Tx) {
    if let Some(uncertain) = node.in_doubt.get_mut(&tx) {
        uncertain.insert(from);
    }
}

/// Handles an operator's command to end the oldest in-doubt transaction in which `other` also takes part. The
/// locks are released, and no other node is informed. The real decision later shows whether the guess was
/// right.
pub fn end_by_hand(context: &mut Ctx<'_>, node: &mut Node, other: NodeId, commit: bool) {
    let takes_part = |record: &Record| other == COORDINATOR || record.participants.contains(other);
    let is_it = |(tx, record): (Tx, &Record)| takes_part(record).then_some(tx);
    let Some(tx) = node.disk.shard.undecided().find_map(is_it) else {
        let me = context.me;
        return context.refuse(phrase!(
            "{0} is in doubt about no transaction that {1} takes part in",
            me,
            other
        ));
    };
    node.disk.by_hand.0.insert(tx, false);
    decide(context, node, tx, commit);
}

/// A client reads an account of this shard.
pub fn on_read(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let shard = &node.disk.shard;
    let is_locked = shard.lock_on(request.operation.key()).is_some();
    let waits = is_locked && context.enforces(rules::READS_WAIT_FOR_LOCKS);
    bank::reply_all(context, node.reads.ask(shard, request, waits));
}
