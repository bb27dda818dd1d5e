//! The termination protocol. The coordinator drives a transaction to its decision, and if the coordinator is
//! silent any site takes over (Skeen 1981; with quorums Skeen 1982). Several may do so at once: a site never
//! switches between pre-commit and pre-abort, so two that take over can only help each other or wait.

use super::message::Message;
use super::state::{Node, Quorums, sites};
use super::{Ctx, IN_DOUBT, VOTES, coordinator, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Outcome;
use crate::protocols::bank::{self, COORDINATOR, State, Tx};
use stdx::sorted_map::SortedMap;

/// Sets the timer after which a site with an undecided transaction takes over.
pub fn arm(context: &mut Ctx<'_>) {
    let wait_ms = context.setting(rules::IN_DOUBT_MS);
    context.arm(IN_DOUBT, wait_ms, wait_ms + wait_ms / 2);
}

/// The sites of a transaction, as its record says.
fn sites_of(node: &Node, tx: Tx) -> NodeSet {
    let record = node.disk.shard.records.get(&tx);
    sites(record.map_or_else(NodeSet::default, |record| record.participants))
}

/// Pre-commits at the coordinator once it has all votes, and asks all other sites to pre-commit.
pub fn lead_to_commit(context: &mut Ctx<'_>, node: &mut Node, tx: Tx) {
    node.heard.insert(tx, SortedMap::new());
    take_side(context, node, tx, State::PreCommitted, sites_of(node, tx));
    count(context, node, tx);
}

/// Enters the state `side` (pre-committed or pre-aborted), and asks the sites in `to` to do the same.
fn take_side(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, side: State, to: NodeSet) {
    if let Some(record) = node.disk.shard.records.get_mut(&tx)
        && matches!(record.state, State::Begun | State::Prepared)
    {
        record.state = side;
    }
    for to in to.without(NodeSet::of(context.me)).iter() {
        let message = match side {
            State::PreCommitted => Message::PreCommit { tx },
            _ => Message::PreAbort { tx },
        };
        context.send(to, message);
    }
}

/// Handles the in-doubt timer: no decision has arrived, so this site tries to finish its undecided
/// transactions.
pub fn on_in_doubt_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let mut undecided: Vec<Tx> = node.disk.shard.undecided().map(|(tx, _)| tx).collect();
    undecided.retain(|tx| !node.voting.contains_key(tx));
    for tx in undecided {
        let is_led_by_n1 = context.me == COORDINATOR;
        if !is_led_by_n1 && !context.enforces(rules::TERMINATION_WITHOUT_COORDINATOR) {
            context.send(COORDINATOR, Message::Inquiry { tx });
            continue;
        }
        if node.heard.contains_key(&tx) {
            // A site that has not answered by now is presumed to have crashed.
            conclude(context, node, tx);
        }
        if node.disk.shard.state(tx).is_some_and(|state| !state.is_decided()) {
            node.heard.entry(tx).or_default();
            for to in sites_of(node, tx).without(NodeSet::of(context.me)).iter() {
                context.send(to, Message::Inquiry { tx });
            }
        }
    }
    if node.disk.shard.undecided().next().is_some() {
        arm(context);
    }
}

/// Handles an `Acknowledge`, in which another site reports its state.
pub fn on_acknowledge(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, tx: Tx, state: State) {
    let Some(heard) = node.heard.get_mut(&tx) else { return };
    // Messages can be reordered, but a site's state only advances, so keep the later state.
    let before = heard.insert(from, state);
    heard.insert(from, before.map_or(state, |before| before.max(state)));
    let is_complete = heard.len() + 1 >= sites_of(node, tx).len() as usize;
    count(context, node, tx);
    if is_complete && node.heard.contains_key(&tx) {
        conclude(context, node, tx);
    }
}

/// The sites that are known to be in one of `states`, including this site if it is.
fn sites_in(context: &Ctx<'_>, node: &Node, tx: Tx, states: &[State]) -> NodeSet {
    let heard = node.heard.get(&tx).into_iter().flatten();
    let others = heard.filter(|(_, state)| states.contains(state)).map(|(id, _)| *id);
    let mut found: NodeSet = others.collect();
    if node.disk.shard.state(tx).is_some_and(|state| states.contains(&state)) {
        found.insert(context.me);
    }
    found
}

/// Decides the transaction if a quorum has pre-committed or pre-aborted.
fn count(context: &mut Ctx<'_>, node: &mut Node, tx: Tx) {
    let quorums = Quorums::of(sites_of(node, tx).len());
    if sites_in(context, node, tx, &[State::PreCommitted]).len() >= quorums.commit {
        decide_for_all(context, node, tx, true);
    } else if sites_in(context, node, tx, &[State::PreAborted]).len() >= quorums.abort {
        decide_for_all(context, node, tx, false);
    }
}

/// Once no more replies are expected, moves towards commit or abort, whichever can still reach its quorum.
fn conclude(context: &mut Ctx<'_>, node: &mut Node, tx: Tx) {
    let uncertain = sites_in(context, node, tx, &[State::Begun, State::Prepared]);
    let pre_committed = sites_in(context, node, tx, &[State::PreCommitted]).len();
    let pre_aborted = sites_in(context, node, tx, &[State::PreAborted]).len();
    if !context.enforces(rules::QUORUM_TERMINATION) {
        // Skeen 1981: silent sites are presumed crashed, and those that replied decide. A pre-committed site
        // proves that all voted yes; if all are uncertain, nobody has committed.
        let commit = is_proven(context, pre_committed);
        return decide_for_all(context, node, tx, commit);
    }
    let quorums = Quorums::of(sites_of(node, tx).len());
    let may_reach = pre_committed + uncertain.len() >= quorums.commit;
    if may_reach && is_proven(context, pre_committed) {
        take_side(context, node, tx, State::PreCommitted, uncertain);
    } else if pre_aborted + uncertain.len() >= quorums.abort {
        take_side(context, node, tx, State::PreAborted, uncertain);
    }
    count(context, node, tx);
}

/// True if all have voted yes, as far as it can be known without the coordinator.
fn is_proven(context: &mut Ctx<'_>, pre_committed: u32) -> bool {
    pre_committed > 0 || !context.enforces(rules::PRE_COMMIT_PROVES_THE_VOTES)
}

/// Decides, and tells every site.
pub fn decide_for_all(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, commit: bool) {
    let others = sites_of(node, tx).without(NodeSet::of(context.me));
    if decide(context, node, tx, commit) {
        for to in others.iter() {
            context.send(to, Message::Decision { tx, commit });
        }
    }
}

/// Applies a decision. Returns false if the site had already decided.
pub fn decide(context: &mut Ctx<'_>, node: &mut Node, tx: Tx, commit: bool) -> bool {
    if !node.disk.shard.decide(tx, commit) {
        return false;
    }
    node.heard.remove(&tx);
    node.voting.remove(&tx);
    if context.me == COORDINATOR {
        let record = node.disk.shard.records.get(&tx);
        if let Some(request) = record.and_then(|record| record.request.clone()) {
            let outcome = if commit { Outcome::Done } else { Outcome::Aborted };
            coordinator::answer(context, node, &request, outcome);
        }
        if node.voting.is_empty() {
            context.disarm(VOTES);
        }
    }
    if node.disk.shard.undecided().next().is_none() {
        context.disarm(IN_DOUBT);
    }
    bank::reply_all(context, node.reads.freed(&node.disk.shard));
    true
}
