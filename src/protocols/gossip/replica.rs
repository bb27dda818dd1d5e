//! A node's own copy of the store: it answers requests immediately, merges versions from other nodes, and
//! drops expired death certificates (Demers §1.1, §2).

use super::state::{Content, Disk, Items, Node, Stamp, Version, Written};
use super::{Gossip, merkle, rules, rumor};
use crate::model::operation::{Operation, Outcome, Text};
use crate::protocol::{Answer, Context, Request};

type Ctx<'a> = Context<'a, Gossip>;

/// Answers a client's request from the local copy. No other node has to be reachable.
pub fn on_request(context: &mut Ctx<'_>, node: &mut Node, request: &Request) {
    node.written = None;
    let outcome = match &request.operation {
        Operation::Get { key } => match node.disk.items.get(key).and_then(Version::value) {
            Some(value) => Outcome::Found(value.clone()),
            None => Outcome::Absent,
        },
        Operation::Put { key, value } => {
            if node.disk.sessions.earlier(request).is_none() {
                write(context, node, request, key, Content::Value(value.clone()));
            }
            Outcome::Done
        }
        Operation::Delete { key } => {
            if node.disk.sessions.earlier(request).is_none() {
                write(context, node, request, key, Content::Deleted { at_ms: context.now_ms });
            }
            Outcome::Done
        }
        // The simulator rejects operations that the descriptor does not list, so this is not reached.
        _ => Outcome::Refused,
    };
    // `as_of` is 0 because the nodes have no common order of operations, and so no index to report.
    context.reply(request, Answer::Done { outcome, as_of: 0 });
}

fn write(context: &mut Ctx<'_>, node: &mut Node, request: &Request, key: &Text, content: Content) {
    let stamp = next_stamp(context, &mut node.disk);
    let deletes = matches!(content, Content::Deleted { .. });
    node.disk.sessions.remember(request, Outcome::Done);
    node.written = Some(Written { key: key.clone(), stamp, deletes });
    if deletes && !context.enforces(rules::DEATH_CERTIFICATES) {
        node.disk.items.remove(key);
        return follow(context, node);
    }
    if take(context, node, key, &Version { stamp, content }) {
        follow(context, node);
        rumor::begin(context, node, key, stamp);
    }
}

/// Returns a timestamp higher than all that this node has assigned and, because its clock advances with every
/// version received, higher than all that it has seen.
fn next_stamp(context: &Ctx<'_>, disk: &mut Disk) -> Stamp {
    let next = disk.clock + 1;
    let is_wall = context.setting(rules::CLOCK) == rules::CLOCK_WALL;
    disk.clock = if is_wall { next.max(context.now_ms) } else { next };
    Stamp { time: disk.clock, node: context.me }
}

/// Merges another node's versions, keeping the newer one for each key. Returns the keys and stamps that were
/// new to this node.
pub fn merge(context: &mut Ctx<'_>, node: &mut Node, items: &Items) -> Vec<(Text, Stamp)> {
    let mut news = Vec::new();
    for (key, version) in items {
        // Lamport's second rule: the next write at this node must be ordered after every version that it has
        // received.
        if version.stamp.time > node.disk.clock && context.enforces(rules::CLOCK_ABOVE_ALL_SEEN) {
            node.disk.clock = version.stamp.time;
        }
        if take(context, node, key, version) {
            news.push((key.clone(), version.stamp));
        }
    }
    if !news.is_empty() {
        follow(context, node);
    }
    news
}

/// Adopts a version if it is newer than the node's own. Returns true if it did.
fn take(context: &mut Ctx<'_>, node: &mut Node, key: &Text, version: &Version) -> bool {
    let takes = match node.disk.items.get(key).map(|own| own.stamp) {
        // An expired death certificate is needed only if the node has a value for it to delete.
        None => !is_over(context, version),
        Some(own) if own == version.stamp => false,
        Some(own) => {
            is_newer(context, version.stamp, own) || !context.enforces(rules::NEWER_VERSION_WINS)
        }
    };
    if takes {
        node.disk.items.insert(key.clone(), version.clone());
    }
    takes
}

fn is_newer(context: &mut Ctx<'_>, stamp: Stamp, than: Stamp) -> bool {
    if stamp.time != than.time {
        return stamp.time > than.time;
    }
    stamp.node > than.node && context.enforces(rules::TIE_BROKEN_BY_NODE)
}

/// True if a version is a death certificate that need not be kept any longer.
fn is_over(context: &mut Ctx<'_>, version: &Version) -> bool {
    let Content::Deleted { at_ms } = version.content else { return false };
    let kept_ms = u64::from(context.setting(rules::CERTIFICATES_MS));
    if kept_ms == 0 || context.now_ms < at_ms + kept_ms {
        return false;
    }
    let needed_ms = rules::certificates_min_ms(context.node_count, context.settings);
    // Other nodes may not have received the certificate yet, so it is kept for a minimum time even if the
    // setting is shorter.
    context.now_ms >= at_ms + needed_ms || !context.enforces(rules::CERTIFICATES_OUTLIVE_THE_SPREAD)
}

/// Drops the death certificates that have expired.
pub fn drop_certificates(context: &mut Ctx<'_>, node: &mut Node) {
    if node.keeps_certificates {
        return;
    }
    let before = node.disk.items.len();
    node.disk.items.retain(|_, version| !is_over(context, version));
    if node.disk.items.len() < before {
        follow(context, node);
    }
}

/// Rebuilds the Merkle tree, if one is used, after the items have changed.
fn follow(context: &mut Ctx<'_>, node: &mut Node) {
    let compares = context.setting(rules::EXCHANGE) == rules::EXCHANGE_MERKLE;
    if compares && context.enforces(rules::HASHES_FOLLOW_WRITES) {
        grow(context, node);
    }
}

/// Builds the Merkle tree of the node's current items.
pub fn grow(context: &mut Ctx<'_>, node: &mut Node) {
    if node.disk.items.values().any(|version| version.value().is_none()) {
        context.enforces(rules::HASHES_COVER_CERTIFICATES);
    }
    node.tree = merkle::tree(&node.disk.items, context.rules);
}
