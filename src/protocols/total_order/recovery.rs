//! Recovery of a replica whose disk was lost. It does not know which epochs it had joined, nor which messages
//! it had acknowledged. It takes no part until it holds the history of an epoch no earlier than any that it
//! can have joined.
//!
//! It asks all others and waits for every answer, so that it hears from any node that it had told of joining
//! an epoch. What was on the lost disk is then in the history of the latest epoch, since nobody could begin
//! one without a quorum of nodes that kept their disks. If too few of those are left for a quorum, no more
//! information exists than they have, and the group continues with that.
//!
//! One case is not covered: an epoch that the replica had joined, and of which no other has heard yet. It is
//! forgotten, although messages about it may still arrive. The protocol has no crash vectors to reject them.

use std::sync::Arc;

use super::log::Log;
use super::message::Message;
use super::state::{Disk, Node, Role};
use super::{Ctx, epoch, rules};
use crate::model::ids::NodeId;
use stdx::sorted_map::SortedMap;

/// The answers that a replica has received while recovering from the loss of its disk.
#[derive(Clone, Debug, Default, Hash)]
pub struct Recovery {
    /// When the recovery began, on the node's own clock. Answers to an earlier recovery are ignored.
    pub began_ms: u64,
    /// The answer of each replica that has replied.
    pub told: SortedMap<NodeId, Told>,
}

/// Another replica's answer to `Recover`: its epoch and its log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Told {
    /// The epoch that it has joined; zero where its own disk was lost, too.
    pub epoch: u64,
    /// The epoch whose history it holds.
    pub installed: u64,
    /// That history.
    pub log: Arc<Log>,
    /// True if the replica is the sequencer of its epoch, in which case its log is authoritative.
    pub is_sequencer: bool,
}

/// Starts a replica with a new disk.
pub fn begin(context: &mut Ctx<'_>, disk: Disk) -> Node {
    let mut node = Node::starting(disk, context.node_count);
    node.role = Role::Recovering(Recovery { began_ms: context.now_ms, told: SortedMap::new() });
    ask(context, &node);
    node
}

/// Sends `Recover` to all other replicas, and sets a timer to repeat it.
pub fn ask(context: &mut Ctx<'_>, node: &Node) {
    let Role::Recovering(recovery) = &node.role else { return };
    context.broadcast(&Message::Recover { began_ms: recovery.began_ms });
    epoch::arm_suspect(context);
}

/// Handles a `Recover` from a replica that has lost its disk.
pub fn on_recover(context: &mut Ctx<'_>, node: &Node, from: NodeId, began_ms: u64) {
    let Disk { epoch, installed, .. } = node.disk;
    let log = Arc::new(node.disk.log.clone());
    let told = Told { epoch, installed, log, is_sequencer: node.is_sequencer() };
    context.send(from, Message::Recovered { began_ms, told });
}

/// Handles a `Recovered`, another replica's answer to this one's `Recover`.
pub fn on_recovered(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    began_ms: u64,
    told: &Told,
) {
    let Role::Recovering(recovery) = &mut node.role else { return };
    if recovery.began_ms != began_ms {
        return;
    }
    recovery.told.insert(from, told.clone());
    if recovery.told.len() + 1 < usize::from(context.node_count) {
        return;
    }
    let all = || recovery.told.values();
    let remember = all().filter(|told| told.epoch > 0).count() as u32;
    let latest = all().map(|told| told.epoch).max().unwrap_or(0);
    let begun = all().find(|told| told.epoch == latest && told.is_sequencer);
    let (_, quorum) = rules::quorums(context.node_count, context.settings);
    // If the latest epoch has no sequencer yet, wait for one, unless too few nodes are left for a quorum.
    let most = || all().max_by_key(|told| (told.installed, told.log.len()));
    let Some(best) = begun.or_else(|| most().filter(|_| remember < quorum)) else { return };
    node.disk.log = Log::clone(&best.log);
    // If nobody remembers anything, the first epoch begins again.
    (node.disk.epoch, node.disk.installed) =
        (latest.max(1), best.installed.max(u64::from(latest == 0)));
    node.disk.is_new.0 = false;
    node.role = Role::Replica;
    epoch::arm_suspect(context);
    let (sequencer, epoch) = (node.sequencer(), node.disk.epoch);
    if node.disk.installed == epoch && sequencer != context.me {
        context.send(sequencer, Message::Ack { epoch, received: node.disk.log.len() });
    }
}
