//! How a site responds to messages: it votes, pre-commits or pre-aborts on request, learns decisions, and
//! reports its state.

use super::message::Message;
use super::state::Node;
use super::{Ctx, rules, termination};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::Request;
use crate::protocols::bank::{self, Refusal, State, Tx};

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
            let me = (context.me, context.node_count);
            let vote = node.disk.shard.vote(me, tx, (request, participants), false);
            if vote.is_ok() {
                termination::arm(context);
            }
            vote
        }
        Some(State::Aborted) => Err(Refusal::Aborted),
        Some(_) => Ok(()),
    };
    context.send(from, Message::Vote { tx, vote });
}

/// Handles a `PreCommit` or `PreAbort`, which asks the site to enter the state `side`.
pub fn on_side(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, tx: Tx, side: State) {
    let Some(record) = node.disk.shard.records.get_mut(&tx) else {
        // This site has not voted, so no site can have all the votes. Treat the message as an inquiry.
        return on_inquiry(context, node, from, tx);
    };
    match record.state {
        State::Begun | State::Prepared => record.state = side,
        // A site must not change sides, because it may already have been counted in the other quorum.
        State::PreCommitted | State::PreAborted
            if record.state != side && !context.enforces(rules::NEVER_BOTH_SIDES) =>
        {
            record.state = side;
        }
        _ => {}
    }
    termination::arm(context);
    on_inquiry(context, node, from, tx);
}

/// Handles an `Inquiry`: replies with this site's state, or with the decision if it knows it.
pub fn on_inquiry(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, tx: Tx) {
    // A site that has not voted may still abort on its own, which decides the transaction.
    let state = node.disk.shard.state(tx).unwrap_or_else(|| {
        node.disk.shard.decide(tx, false);
        State::Aborted
    });
    context.send(
        from,
        match state {
            State::Committed => Message::Decision { tx, commit: true },
            State::Aborted => Message::Decision { tx, commit: false },
            state => Message::Acknowledge { tx, state },
        },
    );
}

/// Handles a `Decision`.
pub fn on_decision(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, commit: bool) {
    // A site without a record of a committed transaction has lost that record, and has nothing to apply.
    if !commit || node.disk.shard.state(tx).is_some() {
        termination::decide(context, node, tx, commit);
    }
}

/// A client reads an account of this shard.
pub fn on_read(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    let shard = &node.disk.shard;
    let is_locked = shard.lock_on(request.operation.key()).is_some();
    bank::reply_all(context, node.reads.ask(shard, request, is_locked));
}
