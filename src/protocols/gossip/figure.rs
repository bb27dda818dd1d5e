//! Gossip's figure: whose copies are stale, who told whom, and how many are up to date round by round.

use std::cmp::Ordering;

use super::state::Node;
use super::{Gossip, Version, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::operation::Text;
use crate::model::picture::{
    Arrangement, Edge, NodePicture, Part, Picture, Row, StepState, StoredValue, Trace, TraceKind,
    Tree,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::{arrows, copies, parts};
use stdx::{Phrase, phrase};

type Seen<'a> = Observation<'a, Gossip>;

/// The number of recent rounds for which the figure shows how many nodes were up to date.
const ROUNDS_SHOWN: u64 = 3;
/// With at least this many nodes, the figure shows a tree of who told whom instead of a card for each node.
const TREE_FROM: usize = 8;

pub fn node_picture(local: &LocalState<'_, Gossip>) -> NodePicture {
    let activity = |node: &Node| if node.hot.is_empty() { "listens" } else { "spreads news" };
    let mut picture = NodePicture::new("", local.node.map_or("", activity));
    for (index, (key, version)) in (1..).zip(&local.disk.items) {
        let (text, note) = match version.value() {
            Some(value) => (&**value, phrase!("version {0}", version.stamp)),
            None => ("∅", phrase!("deleted: {0}", version.stamp)),
        };
        picture
            .values
            .push(StoredValue { note, ..StoredValue::new(index, key, text, version.stamp.time) });
    }
    picture
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let (mut figure, current) = (Picture::default(), up_to_date(seen));
    figure.summary =
        phrase!("Up to date: {0} of {1|node|nodes}.", current.len(), seen.node_count());
    if seen.is_large() {
        return figure;
    }
    let size = seen.keys().max(1);
    let keys = copies::shown_keys(seen.history(), &mut stored_keys(seen), size);
    for id in seen.ids() {
        let standing = if current.contains(id) { "up to date" } else { "behind" };
        let (status, told) = news(seen, id, &keys).unwrap_or_default();
        figure.traces.extend(told);
        let own = node_picture(&seen.local(id));
        let rows = keys.iter().map(|key| copy(seen, id, &own, key)).collect();
        let mut tile = parts::tile(
            id,
            0,
            status.unwrap_or_else(|| standing.into()),
            vec![parts::table(size, rows)],
        );
        if let Some(rumor) = seen.node(id).and_then(|node| node.hot.values().next()) {
            tile.set_chip("infective".into(), rumor.stamp.time);
        }
        figure.tiles.push(tile);
    }
    // With several keys, the nodes' cards leave no space for the round-by-round progress.
    match round(seen).filter(|_| size == 1) {
        Some(_) if figure.tiles.len() >= TREE_FROM => {
            (figure.arrangement, figure.parts) = (Arrangement::Panel, vec![tree(seen).into()]);
        }
        Some(present) => figure.parts.push(spread(seen, present)),
        None => {}
    }
    figure.add_bystanders(seen.quiet_clients(|record| !record.operation.is_read()));
    figure
}

/// The round of a step, counted from 1. A manual run has none.
fn round(seen: &Seen<'_>) -> Option<u64> {
    let length = u64::from(seen.settings()[usize::from(rules::ROUND_MS)]);
    // A round begins with its earliest timer, and the first timers fire after half a period.
    (!seen.is_manual()).then(|| ((seen.now_ms() + length / 2) / length).max(1))
}

/// The figure part that shows how many nodes were up to date at the end of each recent round, and how many
/// are now.
fn spread(seen: &Seen<'_>, present: u64) -> Part {
    let step = |number: u64| {
        let (note, state) = match number.cmp(&present) {
            Ordering::Less => ("were up to date at its end", StepState::Done),
            Ordering::Equal => ("are up to date", StepState::Current),
            Ordering::Greater => ("", StepState::Pending),
        };
        let end = seen.backwards().find(|past| round(past) <= Some(number));
        let Some(end) = end.filter(|_| number <= present) else {
            return parts::step(&phrase!("round {0}", number), "", state);
        };
        let text =
            phrase!("round {0}: {1} of {2}", number, up_to_date(&end).len(), seen.node_count());
        parts::step(&text, note, state)
    };
    // Rounds before the latest write counted the holders of another version.
    let key = stored_keys(seen).next();
    let is_same = |past: &Seen<'_>| key.is_none_or(|key| newest(past, key) == newest(seen, key));
    let written = seen.backwards().take_while(is_same).last().and_then(|past| round(&past));
    let first = (present.saturating_sub(ROUNDS_SHOWN) + 1).max(written.unwrap_or(1));
    parts::track_of((first..first + ROUNDS_SHOWN).map(step).collect())
}

/// The tree of who passed the newest version to whom, with a level for each round in which it spread.
fn tree(seen: &Seen<'_>) -> Tree {
    // A node that got the version from a message older than the recent steps is shown as a root, in round
    // zero.
    let (mut holders, mut title) = (Vec::new(), Phrase::default());
    if let Some(key) = stored_keys(seen).next() {
        let version = newest_stored(seen, key);
        let holds = |step: &Seen<'_>, id: NodeId| step.disk(id).items.get(key) == version;
        for id in seen.ids().filter(|id| holds(seen, *id)) {
            let first = seen.backwards().take_while(|step| holds(step, id)).last();
            let told = first
                .filter(|step| step.before().is_some())
                .and_then(|step| Some((round(&step)?, step.received(id)?.0)));
            let (number, from) = told.unwrap_or((0, id));
            holders.push((number, from, id));
        }
        if let Some(&(.., id)) = holders.last() {
            title = copy(seen, id, &node_picture(&seen.local(id)), key).text;
        }
    }
    let (mut levels, mut edges, mut next) = (Vec::new(), Vec::new(), Some(0));
    while let Some(number) = next {
        let level = levels.len() as u64 + 1;
        for (_, from, id) in holders.iter().filter(|it| it.0 == number) {
            edges.push(Edge { from: from.0, to: id.0, level });
        }
        let text = if number == 0 { title.clone() } else { phrase!("round {0}", number) };
        levels.push(text);
        next = holders.iter().map(|it| it.0).filter(|later| *later > number).min();
    }
    Tree { root_label: "source".into(), levels, edges, ..Tree::default() }
}

fn stored_keys<'a>(seen: &Seen<'a>) -> impl Iterator<Item = &'a Text> {
    seen.ids().flat_map(|id| seen.disk(id).items.keys())
}

fn up_to_date(seen: &Seen<'_>) -> NodeSet {
    // Each key is looked up once: there may be a thousand nodes.
    let mut versions: Vec<(&Text, Option<&Version>)> = Vec::new();
    for key in stored_keys(seen) {
        if let Err(place) = versions.binary_search_by_key(&key, |(known, _)| known) {
            versions.insert(place, (key, newest(seen, key)));
        }
    }
    let has_all = |id: &NodeId| versions.iter().all(|(key, newest)| has(seen, *id, key, *newest));
    seen.ids().filter(has_all).collect()
}

/// The newest version of a key on any disk. `None` after a delete that left no death certificate: a value
/// that outlives the delete is stale, although no disk shows that.
fn newest<'a>(seen: &Seen<'a>, key: &Text) -> Option<&'a Version> {
    newest_stored(seen, key).filter(|it| Some(it.stamp) >= seen.ghost().newest_delete(key))
}

fn newest_stored<'a>(seen: &Seen<'a>, key: &Text) -> Option<&'a Version> {
    seen.ids().filter_map(|id| seen.disk(id).items.get(key)).max_by_key(|version| version.stamp)
}

fn has_newest(seen: &Seen<'_>, id: NodeId, key: &Text) -> bool {
    has(seen, id, key, newest(seen, key))
}

/// True if a node is up to date on a key. A node that lacks the death certificate would adopt an old value,
/// so it counts as behind, unless certificates expire.
fn has(seen: &Seen<'_>, id: NodeId, key: &Text, newest: Option<&Version>) -> bool {
    let certificates_expire = seen.settings()[usize::from(rules::CERTIFICATES_MS)] > 0;
    match seen.disk(id).items.get(key) {
        None if certificates_expire => newest.and_then(Version::value).is_none(),
        own => own == newest,
    }
}

fn copy(seen: &Seen<'_>, id: NodeId, own: &NodePicture, key: &Text) -> Row {
    let is_stale = !has_newest(seen, id, key);
    let Some(value) = own.value(key) else { return copies::no_copy(key, is_stale) };
    let mut row = copies::copy(value, is_stale);
    // Only the timestamps explain why one of two equal values, two deletions or two tied writes is stale.
    if let Some(held) = seen.disk(id).items.get(key)
        && is_stale
    {
        let is_alike =
            |it: &&Version| held.value() == it.value() || held.stamp.time == it.stamp.time;
        row.note = match newest(seen, key).filter(is_alike) {
            Some(newest) => format!("{} < {}", held.stamp, newest.stamp).into(),
            None => phrase!("stale: {0}", held.stamp),
        };
    }
    row
}

/// The origin of a node's latest copy, unless the node has crashed since; and the trace of the message that
/// brought the copy, while no newer version exists.
fn news(seen: &Seen<'_>, id: NodeId, keys: &[&Text]) -> Option<(Option<Phrase>, Option<Trace>)> {
    seen.changes().filter(|(.., changed)| *changed == id).find_map(|(before, after, _)| {
        let (key, version) = keys.iter().find_map(|key| {
            let own = seen.disk(id).items.get(*key)?;
            let has = |step: &Seen<'_>| step.disk(id).items.get(*key) == Some(own);
            (has(&after) && !has(&before)).then_some((key, own))
        })?;
        let (status, trace) = match (after.received(id), version.value()) {
            (Some((from, message)), value) => {
                let text = match round(&after) {
                    Some(number) => phrase!("round {0}", number),
                    None => format!("{key}={}", value.map_or("∅", |value| value)).into(),
                };
                let told = arrows::trace(from, id, message.kind(), &text, TraceKind::Current);
                Some((
                    match value {
                        Some(_) => phrase!("got {0} from {1}", key, from),
                        None => phrase!("got {0}’s deletion", key),
                    },
                    has_newest(seen, id, key).then_some(told),
                ))
            }
            _ if version.stamp.node != id => None,
            (None, Some(_)) => Some((phrase!("wrote {0}", key), None)),
            (None, None) => Some((phrase!("deleted {0}", key), None)),
        }?;
        Some(((!seen.has_crashed_since(id, &after)).then_some(status), trace))
    })
}
