//! Invariants of a whole group: the properties of uniform total-order broadcast, the guarantees that follow
//! from them, and the conditions that make them hold. They are checked after every action, against history
//! variables that no handler can read. Each violation comes with an explanation.

use std::hash::{Hash, Hasher};

use super::TotalOrder;
use super::log::{CastId, Log};
use super::rules;
use super::state::Node;
use crate::model::ids::NodeId;
use crate::protocol::{Cluster, Invariant};
use crate::protocols::clients::{Executed, executed_again, stale_answers};
use stdx::sorted_map::{SortedMap, SortedSet};
use stdx::stable_hash::hash_of;
use stdx::{Phrase, phrase};

const INTEGRITY: u8 = 0;
const TOTAL_ORDER: u8 = 1;
const UNIFORM_AGREEMENT: u8 = 2;
const REPLICAS_AGREE: u8 = 3;
const ONE_SEQUENCER_PER_EPOCH: u8 = 4;
const EPOCHS_MONOTONE: u8 = 5;
const DURABLE_DELIVERED: u8 = 6;
const READS_ARE_CURRENT: u8 = 7;
const EXACTLY_ONCE: u8 = 8;

/// All invariants; the constants above are indexes into this list.
pub const INVARIANTS: &[Invariant] = &[
    Invariant {
        id: "integrity",
        source: "Défago et al., uniform integrity",
        text: "Between restarts, a replica delivers a message at most once, and only if some \
               replica has broadcast it.",
    },
    Invariant {
        id: "total-order",
        source: "Défago et al., uniform total order",
        text: "Of the sequences that any two replicas have delivered, one is a prefix of the other.",
    },
    Invariant {
        id: "uniform-agreement",
        source: "Défago et al., uniform agreement",
        text: "A message delivered by any replica, even one that then crashed, has the same \
               sequence number in the history of every later epoch.",
    },
    Invariant {
        id: "replicas-agree",
        source: "Schneider, determinism",
        text: "Replicas that have delivered the same messages are in the same state.",
    },
    Invariant {
        id: "one-sequencer-per-epoch",
        source: "Viewstamped Replication 1988",
        text: "An epoch has at most one sequencer, which does not resume it after a restart.",
    },
    Invariant {
        id: "epochs-monotone",
        source: "Viewstamped Replication 1988",
        text: "A node's epoch never decreases, even across a crash.",
    },
    Invariant {
        id: "durable-delivered",
        source: "Défago et al., uniform agreement",
        text: "Every delivered message is on the disks of S nodes, by default a majority.",
    },
    Invariant {
        id: "reads-are-current",
        source: "Schneider, agreement and order",
        text: "An answer reflects everything acknowledged before the request was sent.",
    },
    Invariant {
        id: "exactly-once",
        source: "this playground; compare Raft §8",
        text: "A client's request takes effect at most once.",
    },
];

/// History variables: facts about the run so far, recorded for the invariant checks.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The longest sequence that anybody has delivered.
    pub(super) order: Log,
    /// For each epoch, the highest position in `order` that was first delivered in that epoch.
    delivered_in: SortedMap<u64, u64>,
    /// For each delivered sequence, by its hash: the state that it led to, and the first node that reached
    /// it.
    states: SortedMap<u64, (u64, NodeId)>,
    /// For each epoch, the node that began it, and that node's incarnation at the time.
    begun: SortedMap<u64, (NodeId, u32)>,
    /// The number of messages that each node has broadcast in each of its incarnations.
    casts: SortedMap<(NodeId, u32), u32>,
    /// For each node, a summary of its state at the previous check.
    seen: SortedMap<NodeId, Seen>,
    /// The slot in which each write took effect.
    executed: Executed,
}

#[derive(Clone, Debug, Default)]
struct Seen {
    boots: u32,
    epoch: u64,
    /// The number of messages that the node has delivered since its last start, and their hash.
    delivered: u64,
    names: SortedSet<CastId>,
}

impl Hash for Ghost {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // `states` need not be hashed, because `order` determines it.
        (&self.order, &self.delivered_in, &self.begun, &self.casts, &self.executed).hash(state);
        for (id, seen) in &self.seen {
            (id, seen.boots, seen.epoch, seen.delivered).hash(state);
        }
    }
}

type Report<'a> = &'a mut dyn FnMut(u8, Phrase);

/// Updates the history variables and checks the invariants after an event at node `touched`.
pub fn observe(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, TotalOrder>,
    touched: NodeId,
    report: Report<'_>,
) {
    check_epoch(ghost, cluster, touched, report);
    if let Some(node) = cluster.node(touched) {
        let casts = ghost.casts.entry((touched, node.disk.starts)).or_default();
        *casts = node.casts.max(*casts);
        check_sequencer(ghost, touched, cluster.boots(touched), node, report);
        check_integrity(ghost, cluster.boots(touched), touched, node, report);
        check_replicas_agree(ghost, touched, node, report);
        let grew = check_total_order(ghost, touched, node, report);
        let all = cluster.ids().filter(|id| grew || *id == touched);
        for id in all {
            check_agreement(ghost, id, cluster.node(id), report);
        }
        check_exactly_once(ghost, cluster, touched, report);
        check_reads(cluster, touched, report);
    }
    check_durable(ghost, cluster, report);
}

/// True if a node has lost its disk, and takes no part until it has the history again.
fn is_recovering(cluster: &Cluster<'_, TotalOrder>, id: NodeId) -> bool {
    cluster.disk(id).is_new.0 && cluster.rules.contains(rules::RECOVER_BEFORE_COUNTING)
}

fn check_epoch(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, TotalOrder>,
    id: NodeId,
    report: Report<'_>,
) {
    // Use the epoch on disk: an epoch that was never written was never sent, so a crash may lose it.
    let epoch = cluster.disk(id).epoch;
    if is_recovering(cluster, id) {
        return;
    }
    let seen = ghost.seen.entry(id).or_default();
    let before = seen.epoch;
    if epoch < before {
        report(
            EPOCHS_MONOTONE,
            phrase!("{0} had joined epoch {1} and is now back in epoch {2}.", id, before, epoch),
        );
    }
    seen.epoch = before.max(epoch);
}

fn check_sequencer(ghost: &mut Ghost, id: NodeId, boots: u32, node: &Node, report: Report<'_>) {
    if !node.is_sequencer() {
        return;
    }
    let epoch = node.disk.epoch;
    let (first, life) = *ghost.begun.entry(epoch).or_insert((id, boots));
    if (first, life) != (id, boots) {
        report(
            ONE_SEQUENCER_PER_EPOCH,
            phrase!(
                "{0} sequences epoch {1} since its start {2}, but {3} had begun that epoch in its start {4}.",
                id,
                epoch,
                boots,
                first,
                life
            ),
        );
    }
}

fn check_integrity(ghost: &mut Ghost, boots: u32, id: NodeId, node: &Node, report: Report<'_>) {
    let seen = ghost.seen.entry(id).or_default();
    if seen.boots != boots {
        *seen = Seen { boots, epoch: seen.epoch, ..Seen::default() };
    }
    for place in seen.delivered + 1..=node.delivered.len() {
        let Some(entry) = node.delivered.get(place) else { break };
        let name = entry.cast.id;
        if !seen.names.insert(name) {
            report(
                INTEGRITY,
                phrase!(
                    "{0} delivers “{1}”, message {2} of {3}, a second time, as number {4}.",
                    id,
                    entry,
                    name.count,
                    name.origin,
                    entry.number
                ),
            );
        }
        let sent = ghost.casts.get(&(name.origin, name.start)).copied().unwrap_or(0);
        if name.start > 0 && name.count > sent {
            report(
                INTEGRITY,
                phrase!("{0} delivers “{1}”, which nobody has broadcast.", id, entry),
            );
        }
    }
    seen.delivered = node.delivered.len();
}

fn check_replicas_agree(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) {
    let Some(chain) = node.delivered.chain_at(node.delivered.len()) else { return };
    let state = hash_of(&(&node.store, &node.sessions));
    let (first_state, first) = *ghost.states.entry(chain).or_insert((state, id));
    if state != first_state {
        let last = node.delivered.last().map(|entry| entry.to_string()).unwrap_or_default();
        report(
            REPLICAS_AGREE,
            phrase!(
                "{0} has delivered the same {1|message|messages} as {2}, the last “{3}”, but its \
                 state is another.",
                id,
                node.delivered.len(),
                first,
                last
            ),
        );
    }
}

/// Compares a node's deliveries with the first deliveries at the same positions. Returns true if it has
/// delivered a message that no node had before.
fn check_total_order(ghost: &mut Ghost, id: NodeId, node: &Node, report: Report<'_>) -> bool {
    let (mine, order) = (&node.delivered, &mut ghost.order);
    let known = mine.len().min(order.len());
    let differs = |place: &u64| mine.chain_at(*place) != order.chain_at(*place);
    if differs(&known) {
        let place = (1..=known).find(differs).unwrap_or(known);
        let words = |log: &Log| log.get(place).map(|entry| entry.to_string()).unwrap_or_default();
        report(
            TOTAL_ORDER,
            phrase!(
                "{0} delivers “{1}” as its message {2}, where “{3}” was delivered before.",
                id,
                words(mine),
                place,
                words(order)
            ),
        );
        return false;
    }
    let before = order.len();
    for place in before + 1..=mine.len() {
        let Some(entry) = mine.get(place) else { break };
        // The node skipped a message or, with a rule off, delivered one under a repeated number. The message
        // that belongs at this position is still to come.
        if entry.number != place {
            report(
                TOTAL_ORDER,
                phrase!(
                    "{0} delivers “{1}”, number {2}, as its message {3}.",
                    id,
                    entry,
                    entry.number,
                    place
                ),
            );
            break;
        }
        order.push(std::sync::Arc::clone(entry));
        ghost.delivered_in.insert(node.disk.installed, place);
    }
    order.len() > before
}

fn check_agreement(ghost: &Ghost, id: NodeId, node: Option<&Node>, report: Report<'_>) {
    let Some(node) = node.filter(|node| node.is_sequencer()) else { return };
    let epoch = node.disk.epoch;
    let earlier = ghost.delivered_in.range(..epoch).map(|(_, count)| *count).max();
    let Some(count) = earlier else { return };
    let lacks = |place: &u64| node.disk.log.chain_at(*place) != ghost.order.chain_at(*place);
    if lacks(&count) {
        let place = (1..=count).find(lacks).unwrap_or(count);
        let entry = ghost.order.get(place).map(|entry| entry.to_string()).unwrap_or_default();
        report(
            UNIFORM_AGREEMENT,
            phrase!(
                "{0} sequences epoch {1} without “{2}” at number {3}, which was delivered in an \
                 earlier epoch.",
                id,
                epoch,
                entry,
                place
            ),
        );
    }
}

fn check_durable(ghost: &Ghost, cluster: &Cluster<'_, TotalOrder>, report: Report<'_>) {
    let last = ghost.order.len();
    let (Some(entry), Some(chain)) = (ghost.order.last(), ghost.order.chain_at(last)) else {
        return;
    };
    // A recovering node counts as a holder, because it joins no quorum until it has the log again.
    let holds = |id: &NodeId| {
        cluster.disk(*id).log.chain_at(last) == Some(chain) || is_recovering(cluster, *id)
    };
    let holders = cluster.ids().filter(holds).count() as u32;
    let (quorum, _) = rules::quorums(cluster.node_count(), cluster.settings);
    if holders < quorum {
        report(
            DURABLE_DELIVERED,
            phrase!(
                "“{0}” is delivered as number {1}, but only {2} of {3|disk holds|disks hold} it.",
                entry,
                last,
                holders,
                cluster.node_count()
            ),
        );
    }
}

fn check_exactly_once(
    ghost: &mut Ghost,
    cluster: &Cluster<'_, TotalOrder>,
    id: NodeId,
    report: Report<'_>,
) {
    for (first, again) in executed_again(cluster.executions(), &mut ghost.executed) {
        report(
            EXACTLY_ONCE,
            phrase!(
                "{0} executes the same request as number {1} and again as number {2}.",
                id,
                first,
                again
            ),
        );
    }
}

fn check_reads(cluster: &Cluster<'_, TotalOrder>, id: NodeId, report: Report<'_>) {
    for (client, as_of, floor) in stale_answers(cluster) {
        report(
            READS_ARE_CURRENT,
            phrase!(
                "{0} answers client {1} as of number {2}, but number {3} had been acknowledged \
                 before the request was sent.",
                id,
                client,
                as_of,
                floor
            ),
        );
    }
}
