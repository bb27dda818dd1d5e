//! Fail-over: a replica that suspects the sequencer collects what a majority has received, and only
//! then orders in an epoch of its own (after Viewstamped Replication's view change).

use std::sync::Arc;

use super::log::Log;
use super::message::Message;
use super::state::{Collector, Node, Role, next_epoch_of};
use super::{Ctx, HEARTBEAT, SUSPECT, delivery, ordering, recovery, rules};
use crate::model::ids::{NodeId, NodeSet};

/// Resets the timer after which a replica suspects that the sequencer has failed.
pub fn arm_suspect(context: &mut Ctx<'_>) {
    let min_ms = context.setting(rules::SUSPECT_MIN_MS);
    let max_ms = context.setting(rules::SUSPECT_MAX_MS);
    context.arm(SUSPECT, min_ms, max_ms);
}

/// Handles the suspicion timer: the replica tries to take over as sequencer. A wrong suspicion only costs an
/// epoch change.
pub fn on_suspect_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    match node.role {
        Role::Sequencer { .. } => return,
        Role::Recovering(_) => return recovery::ask(context, node),
        Role::Replica | Role::Collector(_) => arm_suspect(context),
    }
    // A collector without enough replies asks again in the same epoch, which no other node can claim.
    if !matches!(node.role, Role::Collector(_)) {
        node.disk.epoch = next_epoch_of(context.me, node.disk.epoch, node.count);
        node.role = Role::Collector(Collector {
            heard: NodeSet::of(context.me),
            installed: node.disk.installed,
            log: Arc::new(node.disk.log.clone()),
        });
    }
    context.broadcast(&Message::Collect { epoch: node.disk.epoch });
    try_to_begin(context, node);
}

/// Joins a later epoch, after which the node rejects messages of older epochs.
pub fn join(context: &mut Ctx<'_>, node: &mut Node, epoch: u64) {
    node.disk.epoch = epoch;
    node.role = Role::Replica;
    node.early.clear();
    context.disarm(HEARTBEAT);
    arm_suspect(context);
}

/// True if a message of `epoch` may be processed. If the epoch is later, the node joins it. If it is older,
/// the node replies with `Refused` and returns false.
pub fn heeds(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, epoch: u64) -> bool {
    if epoch > node.disk.epoch {
        join(context, node, epoch);
        return true;
    }
    // A collector may already have the logs of a majority in this epoch. It would never learn of anything
    // that an older sequencer orders after that.
    if epoch < node.disk.epoch && context.enforces(rules::REFUSE_OLD_EPOCH) {
        context.send(from, Message::Refused { epoch: node.disk.epoch });
        return false;
    }
    true
}

/// Handles a `Collect`: sends this replica's log to the node that is starting a new epoch.
pub fn on_collect(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, epoch: u64) {
    if !heeds(context, node, from, epoch) {
        return;
    }
    // Answer a repeated `Collect` too, since the first reply may be lost, unless its epoch has already begun.
    if node.disk.installed < epoch || epoch < node.disk.epoch {
        let log = Arc::new(node.disk.log.clone());
        context.send(from, Message::Received { epoch, installed: node.disk.installed, log });
    }
}

/// Handles a `Received`, in which a replica sends its log to the collector.
pub fn on_received(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    epoch: u64,
    (installed, log): (u64, &Arc<Log>),
) {
    if epoch != node.disk.epoch {
        return; // To an attempt that is over.
    }
    let Role::Collector(collector) = &mut node.role else { return };
    collector.heard.insert(from);
    // Within an epoch all logs are prefixes of the sequencer's, so the longest contains the others. A later
    // epoch began with everything that was delivered before it.
    let is_better = (installed, log.len()) > (collector.installed, collector.log.len());
    if is_better && context.enforces(rules::TAKE_THE_LATEST_HISTORY) {
        collector.installed = installed;
        collector.log = Arc::clone(log);
    }
    try_to_begin(context, node);
}

/// Begins the new epoch if the collector has the logs of a quorum.
fn try_to_begin(context: &mut Ctx<'_>, node: &mut Node) {
    let Role::Collector(collector) = &node.role else { return };
    let (_, quorum) = rules::quorums(context.node_count, context.settings);
    // A stable message is on a majority, and any two majorities overlap, so some collected log contains it.
    if collector.heard.len() < quorum && context.enforces(rules::COLLECT_BEFORE_ORDERING) {
        return;
    }
    node.disk.log = Log::clone(&collector.log);
    begin(context, node);
    let log = Arc::new(node.disk.log.clone());
    context.broadcast(&Message::Begin { epoch: node.disk.epoch, log });
    for cast in node.pending.clone() {
        ordering::order(context, node, &cast);
    }
    ordering::advance_stable(context, node);
}

/// Becomes the sequencer of the node's present epoch, with the history that it has.
pub fn begin(context: &mut Ctx<'_>, node: &mut Node) {
    let mut acked = vec![0; usize::from(context.node_count)];
    acked[context.me.index()] = node.disk.log.len();
    node.disk.installed = node.disk.epoch;
    node.role = Role::Sequencer { acked };
    node.early.clear();
    context.disarm(SUSPECT);
    let heartbeat_ms = context.setting(rules::HEARTBEAT_MS);
    context.arm(HEARTBEAT, heartbeat_ms, heartbeat_ms);
}

/// Handles a `Begin`: adopts the log with which the new sequencer begins its epoch.
pub fn on_begin(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, epoch: u64, log: &Arc<Log>) {
    if !heeds(context, node, from, epoch) || !matches!(node.role, Role::Replica) {
        return;
    }
    arm_suspect(context);
    // Ignore a duplicate `Begin`, which would erase the messages ordered since.
    if node.disk.installed < epoch {
        node.disk.log = Log::clone(log);
        node.disk.installed = epoch;
        node.early.clear();
        delivery::deliver(context, node);
        delivery::forward_pending(context, node);
    }
    context.send(from, Message::Ack { epoch, received: node.disk.log.len() });
}

/// Handles a `Refused`, which reports that its sender has joined a later epoch.
pub fn on_refused(context: &mut Ctx<'_>, node: &mut Node, epoch: u64) {
    if epoch > node.disk.epoch {
        join(context, node, epoch);
    }
}
