//! Anti-entropy (Demers §1.3): once in a while a node chooses a partner, and the two resolve the
//! differences between their copies: by push, by pull, or both ways; with all items at once, or by
//! comparing hashes first (Dynamo §4.7).

use super::message::Message;
use super::state::{Items, Node};
use super::{Gossip, ROUND, merkle, replica, rules};
use crate::model::ids::NodeId;
use crate::protocol::Context;
use stdx::stable_hash::{Purpose, draw};

type Ctx<'a> = Context<'a, Gossip>;

/// Starts a round of anti-entropy.
pub fn on_round(context: &mut Ctx<'_>, node: &mut Node) {
    let wait_ms = rules::interval_ms(context.settings);
    context.arm(ROUND, wait_ms, wait_ms);
    replica::drop_certificates(context, node);
    let has_rumors = context.setting(rules::RUMORS) > 0;
    if !has_rumors || context.enforces(rules::ANTI_ENTROPY_BACKS_UP) {
        for partner in partners(context, node) {
            begin(context, node, partner);
        }
    }
}

/// Chooses this round's partners, all different.
///
/// Protocols draw no random numbers, so a choice is a pseudo-random function of three inputs: the choosing
/// node; the number of choices it has made, which is on disk so that a restart does not repeat them; and the
/// local time, which reflects the simulator's random timer lengths. Every other node is equally likely,
/// regardless of earlier choices, which is all that the analysis of epidemics requires.
pub fn partners(context: &mut Ctx<'_>, node: &mut Node) -> Vec<NodeId> {
    let (mut first, mut end) = (0, context.node_count);
    if !context.enforces(rules::EVERY_NODE_IS_CHOSEN) {
        let middle = context.node_count / 2;
        (first, end) = if context.me.0 < middle { (first, middle) } else { (middle, end) };
    }
    // The excluded nodes, including this one, are kept sorted so that the next partner can be chosen from the
    // ids between them.
    let mut taken = vec![context.me];
    let mut chosen = Vec::new();
    let count = context.setting(rules::FAN_OUT).min(u32::from(end - first) - 1);
    for _ in 0..count {
        node.disk.choices += 1;
        let key = [u64::from(context.me.0), node.disk.choices, context.now_ms];
        let left = u64::from(end - first) - taken.len() as u64;
        let partner = |outcome: u16| {
            NodeId(
                taken.iter().fold(first + outcome, |pick, other| pick + u16::from(other.0 <= pick)),
            )
        };
        let word = &mut |_: &Ctx<'_>| draw(0, Purpose::Workload, key);
        let pick = partner(match left {
            1 => 0,
            _ => context.choose((left.into(), true), word, &|it| partner(it).to_string()) as u16,
        });
        taken.insert(taken.partition_point(|other| *other < pick), pick);
        chosen.push(pick);
    }
    chosen
}

/// Begins an exchange with a partner.
pub fn begin(context: &mut Ctx<'_>, node: &Node, partner: NodeId) {
    if context.setting(rules::EXCHANGE) == rules::EXCHANGE_MERKLE {
        let hashes = vec![(merkle::ROOT, node.tree[usize::from(merkle::ROOT)])];
        return context.send(partner, Message::Compare { level: 0, hashes });
    }
    let buckets = merkle::ALL_BUCKETS;
    match context.setting(rules::MODE) {
        rules::MODE_PULL => context.send(partner, Message::Pull { buckets }),
        rules::MODE_PUSH => send_items(context, node, partner, buckets, false),
        _ => send_items(context, node, partner, buckets, true),
    }
}

/// Sends all items in the given buckets. An empty message is sent only if `back` asks the receiver to reply
/// with its own items.
fn send_items(context: &mut Ctx<'_>, node: &Node, to: NodeId, buckets: u16, back: bool) {
    let items = merkle::in_buckets(&node.disk.items, buckets);
    if back || !items.is_empty() {
        context.send(to, Message::Items { items, buckets, back });
    }
}

/// Handles a `Pull` by sending the items in the requested buckets.
pub fn on_pull(context: &mut Ctx<'_>, node: &Node, from: NodeId, buckets: u16) {
    send_items(context, node, from, buckets, false);
}

/// Merges another node's items and, if `back` is set, replies with the items that are newer here.
pub fn on_items(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    items: &Items,
    buckets: u16,
    back: bool,
) {
    replica::merge(context, node, items);
    if !back {
        return;
    }
    let rules = context.rules;
    let mut newer = merkle::in_buckets(&node.disk.items, buckets);
    newer.retain(|key, own| {
        let theirs = items.get(key);
        theirs.is_none_or(|theirs| own.stamp.compared(rules) > theirs.stamp.compared(rules))
    });
    if !newer.is_empty() {
        context.send(from, Message::Items { items: newer, buckets, back: false });
    }
}

/// Compares another node's Merkle tree hashes with this node's. For those that differ, replies with the
/// hashes one level down or, at the leaves, exchanges the items. The two nodes take turns, so the initiator
/// sends the even levels.
pub fn on_compare(
    context: &mut Ctx<'_>,
    node: &Node,
    from: NodeId,
    level: u8,
    hashes: &[(u8, u64)],
) {
    let own = |place: u8| node.tree.get(usize::from(place)).copied().unwrap_or_default();
    let different = hashes.iter().map(|(place, hash)| (*place, *hash));
    let different = different.filter(|(place, hash)| own(*place) != *hash);
    if level < merkle::DEPTH {
        let below: Vec<(u8, u64)> = different
            .flat_map(|(place, _)| [2 * place, 2 * place + 1])
            .map(|place| (place, own(place)))
            .collect();
        if !below.is_empty() {
            context.send(from, Message::Compare { level: level + 1, hashes: below });
        }
        return;
    }
    let leaf = |place: u8| usize::from(place) - merkle::BUCKETS;
    let buckets = different.fold(0, |buckets, (place, _)| buckets | 1 << leaf(place));
    if buckets == 0 {
        return;
    }
    // The other node initiated the exchange, so push and pull are from its point of view.
    match context.setting(rules::MODE) {
        rules::MODE_PUSH => context.send(from, Message::Pull { buckets }),
        rules::MODE_PULL => send_items(context, node, from, buckets, false),
        _ => send_items(context, node, from, buckets, true),
    }
}
