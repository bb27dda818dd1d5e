//! The replica: it reports its versions, stores newer ones, stands in for other nodes and hands their
//! versions off (Dynamo §4.6). It keeps no state per request, so a duplicate message does no harm.

use super::message::Message;
use super::state::{Disk, Node, Round};
use super::version::{Stamp, Version, keep};
use super::{HAND_OFF, Quorum, REAP, rules};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::Context;

type Ctx<'a> = Context<'a, Quorum>;

/// Handles a `Read`: replies with the versions that this node holds of the key.
pub fn on_read(context: &mut Ctx<'_>, node: &Node, from: NodeId, round: Round, key: &Text) {
    context.send(from, Message::ReadReply { round, versions: node.disk.known(key) });
}

/// Handles a `Write`. It is acknowledged even if the replica keeps a newer version instead, because the write
/// is then superseded, not lost.
pub fn on_write(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    key: &Text,
    version: &Version,
) {
    keep_own(context, &mut node.disk, key, version);
    context.send(from, Message::WriteReply { round, home: context.me });
}

/// Handles a `WriteBack`: stores the versions that a read found, and acknowledges them.
pub fn on_write_back(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    key: &Text,
    versions: &[Version],
) {
    on_versions(context, node, key, versions);
    context.send(from, Message::WriteReply { round, home: context.me });
}

/// Stores a version of a key for which this node is a replica.
pub fn keep_own(context: &mut Ctx<'_>, disk: &mut Disk, key: &Text, version: &Version) {
    let held = disk.data.entry(key.clone()).or_default();
    let is_new = !held.contains(version);
    keep(context, held, version);
    let is_buried = is_new && version.value.is_none() && held.contains(version);
    if held.is_empty() {
        disk.data.remove(key);
    }
    if is_buried && context.setting(rules::TOMBSTONES_MS) > 0 {
        disk.buried.insert(key.clone(), context.now_ms);
        arm_reaping(context, disk);
    }
}

/// Sets the timer for when the oldest tombstone expires.
pub fn arm_reaping(context: &mut Ctx<'_>, disk: &Disk) {
    let kept_ms = u64::from(context.setting(rules::TOMBSTONES_MS));
    if let Some(first_ms) = disk.buried.values().min() {
        // Cap the wait, because the clock may have been set back since the tombstone was stored.
        let wait_ms = (first_ms + kept_ms).saturating_sub(context.now_ms).min(kept_ms);
        context.arm(REAP, wait_ms as u32, wait_ms as u32);
    }
}

/// Discards the expired tombstones. A node that missed the delete can then no longer learn of it from this
/// one.
pub fn on_reap_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    let kept_ms = u64::from(context.setting(rules::TOMBSTONES_MS));
    let now_ms = context.now_ms;
    let Disk { data, buried, .. } = &mut node.disk;
    let is_over = |since_ms: u64| now_ms >= since_ms + kept_ms;
    for (key, _) in buried.iter().filter(|(_, since_ms)| is_over(**since_ms)) {
        let held = data.entry(key.clone()).or_default();
        held.retain(|version| version.value.is_some());
        if held.is_empty() {
            data.remove(key);
        }
    }
    buried.retain(|_, since_ms| !is_over(*since_ms));
    arm_reaping(context, &node.disk);
}

/// Stores the versions from a read repair or a handoff. It sends no reply, since nobody waits for a repair.
pub fn on_versions(context: &mut Ctx<'_>, node: &mut Node, key: &Text, versions: &[Version]) {
    for version in versions {
        keep_own(context, &mut node.disk, key, version);
    }
}

/// Handles a `Hint`, with which a coordinator asks this node to stand in for the replica `home`.
pub fn on_hint(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    round: Round,
    (key, version): (&Text, &Version),
    home: NodeId,
) {
    keep_hint(context, node, key, version, home);
    context.send(from, Message::WriteReply { round, home });
}

/// Keeps a version for another node.
pub fn keep_hint(
    context: &mut Ctx<'_>,
    node: &mut Node,
    key: &Text,
    version: &Version,
    home: NodeId,
) {
    if node.disk.hints.is_empty() {
        arm(context);
    }
    let held = node.disk.hints.entry((home, key.clone())).or_default();
    keep(context, held, version);
    if held.is_empty() {
        node.disk.hints.remove(&(home, key.clone()));
    }
}

/// Sets the timer for the next attempt to hand hints off.
pub fn arm(context: &mut Ctx<'_>) {
    let wait_ms = context.setting(rules::HAND_OFF_MS);
    context.arm(HAND_OFF, wait_ms, wait_ms);
}

/// Handles the handoff timer: sends each hint to its intended replica, which may be reachable again.
pub fn on_hand_off_timeout(context: &mut Ctx<'_>, node: &mut Node) {
    for ((home, key), versions) in &node.disk.hints {
        context.send(*home, Message::HandOff { key: key.clone(), versions: versions.clone() });
    }
    // Hints must be kept until acknowledged: the message may be lost, or the replica may still be down.
    if !node.disk.hints.is_empty() && !context.enforces(rules::HINT_KEPT_UNTIL_HANDED_OFF) {
        node.disk.hints.clear();
    }
    if !node.disk.hints.is_empty() {
        arm(context);
    }
}

/// Handles a `HandOff`, in which a stand-in delivers the versions that it kept for this node.
pub fn on_hand_off(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    key: &Text,
    versions: &[Version],
) {
    on_versions(context, node, key, versions);
    let stamps = versions.iter().map(|version| version.stamp.clone()).collect();
    context.send(from, Message::HandOffReply { key: key.clone(), stamps });
}

/// Handles a `HandOffReply`: deletes the acknowledged hints. Those received since still have to be handed
/// off.
pub fn on_hand_off_reply(
    context: &mut Ctx<'_>,
    node: &mut Node,
    from: NodeId,
    key: &Text,
    stamps: &[Stamp],
) {
    let place = (from, key.clone());
    let Some(versions) = node.disk.hints.get_mut(&place) else { return };
    versions.retain(|version| !stamps.contains(&version.stamp));
    if versions.is_empty() {
        node.disk.hints.remove(&place);
        if node.disk.hints.is_empty() {
            context.disarm(HAND_OFF);
        }
    }
}
