//! Gossip's figure: whose copies are stale, and who told whom.

use super::{Gossip, Version};
use crate::model::figure::{Cell, CellState, Figure};
use crate::model::ids::NodeId;
use crate::model::operation::Text;
use crate::protocol::observation::Observation;
use crate::protocols::{arrows, copies, parts};
use stdx::worded;

type Seen<'a> = Observation<'a, Gossip>;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let size = seen.keys().max(1);
    let on_disks = || seen.ids().flat_map(|id| seen.disk(id).items.keys());
    let keys = copies::shown_keys(seen.history(), &mut on_disks(), size);
    let (mut figure, mut current) = (Figure::default(), 0);
    for id in seen.ids() {
        let is_current = on_disks().all(|key| has_newest(seen, id, key));
        current += u32::from(is_current);
        let standing = if is_current { "up to date" } else { "behind" };
        let (status, told) = news(seen, id, &keys).unwrap_or_else(|| (standing.to_owned(), None));
        figure.arrows.extend(told);
        let rows = keys.iter().map(|key| copy(seen, id, key)).collect();
        let mut tile = parts::tile(id, 0, &status, vec![parts::table(size, rows)]);
        if let Some(rumor) = seen.node(id).and_then(|node| node.hot.values().next()) {
            (tile.chip, tile.colour) = (Some("infective".to_owned()), rumor.stamp.time);
        }
        figure.tiles.push(tile);
    }
    figure.summary = worded!("Up to date: {0} of {1} nodes.", current, seen.node_count());
    figure
}

fn newest<'a>(seen: &Seen<'a>, key: &Text) -> Option<&'a Version> {
    seen.ids().filter_map(|id| seen.disk(id).items.get(key)).max_by_key(|version| version.stamp)
}

/// A node without the key lacks nothing if the newest version deletes it.
fn has_newest(seen: &Seen<'_>, id: NodeId, key: &Text) -> bool {
    let newest = newest(seen, key);
    match seen.disk(id).items.get(key) {
        None => newest.and_then(Version::value).is_none(),
        own => own == newest,
    }
}

fn copy(seen: &Seen<'_>, id: NodeId, key: &Text) -> Cell {
    let is_stale = !has_newest(seen, id, key);
    let Some(own) = seen.disk(id).items.get(key) else { return copies::no_copy(key, is_stale) };
    let value = own.value().map(|value| &**value);
    let version =
        if value.is_some() { worded!("version {0}", own.stamp) } else { "deleted".to_owned() };
    copies::copy(key, value, &version, own.stamp.time, is_stale)
}

/// Where the copy came from that a node took last; and the trace of its message, while it is the newest.
fn news(seen: &Seen<'_>, id: NodeId, keys: &[&Text]) -> Option<(String, Option<Cell>)> {
    seen.changes().filter(|(.., changed)| *changed == id).find_map(|(before, after, _)| {
        let (key, version) = keys.iter().find_map(|key| {
            let own = seen.disk(id).items.get(*key)?;
            let has = |step: &Seen<'_>| step.disk(id).items.get(*key) == Some(own);
            (has(&after) && !has(&before)).then_some((key, own))
        })?;
        match (after.received(id), version.value()) {
            (Some((from, message)), value) => {
                let text = format!("{key}={}", value.map_or("∅", |value| value));
                let text = match hops(&before, from, key, version) {
                    Some(hops) => worded!("hop {0}: {1}", hops + 1, text),
                    None => text,
                };
                let told = arrows::trace(from, id, message.kind(), &text, CellState::Now);
                Some((
                    worded!("got {0} from {1}", key, from),
                    has_newest(seen, id, key).then_some(told),
                ))
            }
            _ if version.stamp.node != id => None,
            (None, Some(_)) => Some((worded!("wrote {0}", key), None)),
            (None, None) => Some((worded!("deleted {0}", key), None)),
        }
    })
}

/// How many messages have carried a version from its writer to a node; `None` if that is too long ago.
fn hops(seen: &Seen<'_>, mut id: NodeId, key: &Text, version: &Version) -> Option<u32> {
    let mut count = 0;
    for (before, after, changed) in seen.changes() {
        if id == version.stamp.node {
            break;
        }
        let has = |step: &Seen<'_>| step.disk(id).items.get(key) == Some(version);
        if changed == id && has(&after) && !has(&before) {
            (id, count) = (after.received(id)?.0, count + 1);
        }
    }
    (id == version.stamp.node).then_some(count)
}
