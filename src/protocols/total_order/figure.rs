//! The figure of total order broadcast: the sequence at every replica, delivered or held back.
//! A manual run is drawn in lanes, which show the order of arrival. Where time passes, heartbeats would
//! fill them.

use super::state::Disk;
use super::{Node, Role, TotalOrder, rules, view};
use crate::model::card::{CARD_CELLS_MAX, Card};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, Log, Mark, Picture, Tally, Tile,
};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, LOG_CELLS_MAX};
use stdx::worded;

type Seen<'a> = Observation<'a, TotalOrder>;

/// The most numbers that fit below a node's name.
const ARRIVALS_MAX: u64 = 3;

pub fn figure(seen: &Seen<'_>) -> Picture {
    let arrangement = if seen.is_manual() { Arrangement::Lanes } else { Arrangement::Rows };
    let mut figure = Picture::new(arrangement);
    let (stable_quorum, _) = rules::quorums(seen.node_count(), seen.settings());
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let sequencer =
        running().filter(|(_, node)| node.is_sequencer()).max_by_key(|(_, it)| it.disk.epoch);
    for id in seen.ids() {
        let activity = Some(match seen.node(id).map(|node| &node.role) {
            Some(Role::Collector(_)) => "collects logs".to_owned(),
            Some(Role::Sequencer { .. }) => "sequencer".to_owned(),
            Some(Role::Recovering(_)) => "recovering".to_owned(),
            _ => arrivals(seen, id).unwrap_or_else(|| "replica".to_owned()),
        });
        let tally =
            seen.node(id).and_then(|node| collected(node, seen.settings())).unwrap_or_default();
        let log = Log::new("number", sequence(seen, id, sequencer.map(|it| it.1)));
        // The lane of the first sequencer lies between the others, so that its messages leave to both sides.
        let tier = u16::from(seen.is_manual() && !(1..=seen.node_count() / 2).contains(&id.0));
        figure.tiles.push(Tile { tier, activity, ..Tile::of(id, vec![tally.into(), log.into()]) });
    }
    let stable = running().map(|(_, node)| node.stable).max().unwrap_or(0);
    if stable > 0 {
        let mark = worded!("known stable up to {0}", stable);
        figure.parts.push(Mark::new(mark, stable, &[]).into());
    }
    let Some((id, node)) = sequencer else {
        figure.summary.push_str("No node is the sequencer.");
        return figure;
    };
    figure.summary = worded!("{0} is the sequencer of epoch {1}.", id, node.disk.epoch);
    if let Some(next) = node.disk.log.get(stable + 1) {
        let nodes: NodeSet =
            seen.ids().filter(|id| seen.disk(*id).log.get(next.number) == Some(next)).collect();
        let name = worded!("received by {0} of {1}", nodes.len(), seen.node_count());
        let group = parts::quorum(&name, nodes, stable_quorum, "a quorum");
        figure.parts.push(Group { index: Some(next.number), ..group }.into());
    }
    figure
}

/// The logs that a candidate for sequencer has collected.
fn collected(node: &Node, settings: &[u32]) -> Option<Tally> {
    let Role::Collector(own) = &node.role else { return None };
    Some(Tally::new("logs", rules::quorums(node.count, settings).1, own.heard))
}

/// The order in which the numbers of a short sequence have reached a node, if each came in a step of its own.
fn arrivals(seen: &Seen<'_>, id: NodeId) -> Option<String> {
    let log = &seen.disk(id).log;
    if !(2..=ARRIVALS_MAX).contains(&log.len()) || !seen.node(id)?.early.is_empty() {
        return None;
    }
    let age = |number: u64| {
        let has = |past: &Seen<'_>| {
            let early = || past.node(id)?.early.get(&number);
            past.disk(id).log.get(number).or_else(early) == log.get(number)
        };
        seen.since_start(id).take_while(has).count()
    };
    let ages: Vec<usize> = (1..=log.len()).map(age).collect();
    let mut order = vec![String::new(); ages.len()];
    for (number, age) in (1_u64..).zip(&ages) {
        order[ages.iter().filter(|other| *other > age).count()] = number.to_string();
    }
    (!order.iter().any(String::is_empty)).then(|| worded!("received {0}", order.join(", ")))
}

/// What a node has received, with the gaps before what came early.
fn sequence(seen: &Seen<'_>, id: NodeId, sequencer: Option<&Node>) -> Vec<Entry> {
    let (disk, node) = (seen.disk(id), seen.node(id));
    let early = node.and_then(|node| node.early.keys().next_back().copied());
    let last = disk.log.len().max(early.unwrap_or(0));
    let sequencer = sequencer.filter(|sequencer| sequencer.disk.epoch >= disk.epoch);
    let cell = |number: u64| {
        let Some(entry) = disk.log.get(number).or_else(|| node?.early.get(&number)) else {
            return Entry::new(number, "gap".to_owned(), 0, CellState::Missing);
        };
        // It overtook a lower number: this node received in another order than it delivers.
        let came_early = seen
            .since_start(id)
            .any(|past| past.node(id).is_some_and(|it| it.early.get(&number) == Some(entry)));
        let (note, mut state) = match node {
            None => ("on disk", CellState::Open),
            Some(node)
                if number <= node.delivered_up_to || node.delivered_early.contains(&number) =>
            {
                (if came_early { "early, delivered" } else { "delivered" }, CellState::Settled)
            }
            Some(_) => (if came_early { "early, held back" } else { "held back" }, CellState::Open),
        };
        if sequencer
            .and_then(|it| it.disk.log.get(number))
            .is_some_and(|theirs| theirs.cast != entry.cast)
        {
            state = CellState::Bad;
        }
        let value = entry.fixed.as_deref().or(entry.cast.request.operation.brief_value());
        let cell = Entry::new(number, entry_text(entry), entry.epoch, state).with_value(value);
        Entry { note: note.to_owned(), ..cell }
    };
    (last.saturating_sub(LOG_CELLS_MAX) + 1..=last).map(cell).collect()
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(settings: &[u32], disk: &Disk, node: Option<&Node>) -> Card {
    let stable = node.map_or(0, |node| node.stable);
    let cells = view::last_cells(&disk.log, stable, CARD_CELLS_MAX, entry_text);
    node.map_or_else(Card::default, |node| activity(node).with_tally(collected(node, settings)))
        .with_log(disk.log.len(), cells)
}

/// A message in a few characters.
pub fn entry_text(entry: &super::log::Entry) -> String {
    match &entry.fixed {
        Some(value) => format!("{}={value}", entry.cast.request.operation.key()),
        None => entry.cast.request.operation.brief(),
    }
}

fn activity(node: &Node) -> Card {
    match &node.role {
        Role::Replica if node.disk.epoch == 0 => Card::of("waits for a leader"),
        Role::Replica => Card::of(worded!("follows {0}", node.sequencer())),
        Role::Collector(_) => Card::of("wants to lead"),
        Role::Sequencer { .. } => Card::of("sets the order"),
        Role::Recovering(_) => Card::of("catches up"),
    }
}
