//! Rumor mongering (Demers §1.4): an update is a *hot* rumor for a node that has just received it. The node
//! pushes its hot rumors to a partner in every round, and stops spreading one after a set number of partners
//! already knew it. This is cheap and ends by itself, but it may end before every node has the update.

use super::message::Message;
use super::state::{Items, Node, Rumor, Stamp};
use super::{Gossip, RUMOR, exchange, replica, rules};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::Context;

type Ctx<'a> = Context<'a, Gossip>;

/// Starts spreading an update that is new to this node as a rumor.
pub fn begin(context: &mut Ctx<'_>, node: &mut Node, key: &Text, stamp: Stamp) {
    if context.setting(rules::RUMORS) == 0 {
        return;
    }
    if node.hot.is_empty() {
        arm(context);
    }
    node.hot.insert(key.clone(), Rumor { stamp, unnecessary: 0 });
}

fn arm(context: &mut Ctx<'_>) {
    let round_ms = context.setting(rules::ROUND_MS);
    context.arm(RUMOR, round_ms, round_ms);
}

/// Runs a round of rumor mongering: pushes the node's hot rumors to its partners.
pub fn on_rumor_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let mut items = Items::new();
    for (key, rumor) in &node.hot {
        // If anti-entropy has since brought a newer version, the rumor is outdated and is dropped. The newer
        // version is not this node's to spread.
        if let Some(version) = node.disk.items.get(key)
            && version.stamp == rumor.stamp
        {
            items.insert(key.clone(), version.clone());
        }
    }
    node.hot.retain(|key, _| items.contains_key(key));
    if items.is_empty() {
        return;
    }
    arm(context);
    for partner in exchange::partners(context, node) {
        context.send(partner, Message::Rumor { items: items.clone() });
    }
}

/// Handles a rumor: tells the sender which updates were already known, and starts spreading the new ones.
pub fn on_rumor(context: &mut Ctx<'_>, node: &mut Node, from: NodeId, items: &Items) {
    let news = replica::merge(context, node, items);
    for (key, stamp) in &news {
        begin(context, node, key, *stamp);
    }
    let is_known = |key: &Text| news.iter().all(|(new, _)| new != key);
    let known: Vec<(Text, Stamp)> = items
        .iter()
        .filter(|(key, _)| is_known(key))
        .map(|(key, version)| (key.clone(), version.stamp))
        .collect();
    if !known.is_empty() {
        context.send(from, Message::RumorReply { known });
    }
}

/// Counts a partner that already knew a rumor. After a set number of such partners, the node stops spreading
/// it.
pub fn on_rumor_reply(context: &mut Ctx<'_>, node: &mut Node, known: &[(Text, Stamp)]) {
    let enough = context.setting(rules::RUMORS);
    let was_hot = !node.hot.is_empty();
    for (key, stamp) in known {
        let Some(rumor) = node.hot.get_mut(key).filter(|rumor| rumor.stamp == *stamp) else {
            continue;
        };
        rumor.unnecessary += 1;
        if rumor.unnecessary >= enough {
            node.hot.remove(key);
        }
    }
    if was_hot && node.hot.is_empty() {
        context.disarm(RUMOR);
    }
}
