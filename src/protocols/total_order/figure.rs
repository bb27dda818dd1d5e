//! The figure of total order broadcast: the sequence at every replica, delivered or held back. A manual run
//! is drawn as a space-time diagram, which shows the order of arrival. In a timed run, heartbeats would
//! clutter that diagram.

use super::state::Disk;
use super::{Node, Role, TotalOrder, rules};
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, Log, Mark, NodePicture, Picture, Tally, Tile,
};
use crate::protocol::observation::{LocalState, Observation};
use crate::protocols::parts::{self, LOG_CELLS_MAX};
use stdx::{Phrase, phrase};

type Seen<'a> = Observation<'a, TotalOrder>;

/// The maximum number of sequence numbers that fit in the arrival order shown below a node's name.
const ARRIVALS_MAX: u64 = 3;

pub fn node_picture(local: &LocalState<'_, TotalOrder>) -> NodePicture {
    let (disk, node) = (local.disk, local.node);
    let role = match node.map(|node| (node, &node.role)) {
        None => NodePicture::new("replica", ""),
        Some((_, Role::Replica)) if disk.epoch == 0 => {
            NodePicture::new("replica", "waits for a leader")
        }
        Some((node, Role::Replica)) => {
            NodePicture::new("replica", phrase!("follows {0}", node.sequencer()))
        }
        Some((node, Role::Collector(own))) => {
            let (_, needed) = rules::quorums(node.count, local.owner.settings);
            NodePicture::new("collects logs", "wants to lead")
                .with_tally(Tally::new("logs", needed, own.heard))
        }
        Some((_, Role::Sequencer { .. })) => NodePicture::new("sequencer", "sets the order"),
        Some((_, Role::Recovering(_))) => NodePicture::new("recovering", "catches up"),
    };
    let entries = parts::last_entries(disk.log.len(), LOG_CELLS_MAX, &|number| {
        Some(known_entry(disk, node, number))
    });
    role.with_log(disk.log.len(), entries)
}

/// The message with a given sequence number, from the log or from those that arrived out of order.
fn received<'a>(
    disk: &'a Disk,
    node: Option<&'a Node>,
    number: u64,
) -> Option<&'a super::log::Entry> {
    disk.log.get(number).or_else(|| node?.early.get(&number)).map(|entry| &**entry)
}

/// The drawn entry for a sequence number. It is shown as settled once the node knows that the message is
/// stable.
fn known_entry(disk: &Disk, node: Option<&Node>, number: u64) -> Entry {
    let Some(entry) = received(disk, node, number) else {
        return Entry::new(number, "gap".into(), 0, CellState::Missing);
    };
    let is_stable = node.is_some_and(|node| number <= node.stable);
    let state = if is_stable { CellState::Settled } else { CellState::Open };
    let value = entry.fixed.as_deref().or(entry.cast.request.operation.brief_value());
    Entry::new(number, entry_text(entry), entry.epoch, state).with_value(value)
}

/// The short text of a log entry, such as `x=1`.
pub fn entry_text(entry: &super::log::Entry) -> Phrase {
    match &entry.fixed {
        Some(value) => format!("{}={value}", entry.cast.request.operation.key()).into(),
        None => entry.cast.request.operation.brief(),
    }
}

pub fn figure(seen: &Seen<'_>) -> Picture {
    let arrangement = if seen.is_manual() { Arrangement::Lanes } else { Arrangement::Rows };
    let mut figure = Picture::new(arrangement);
    let (stable_quorum, _) = rules::quorums(seen.node_count(), seen.settings());
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let sequencer =
        running().filter(|(_, node)| node.is_sequencer()).max_by_key(|(_, it)| it.disk.epoch);
    for id in seen.ids() {
        let NodePicture { status, tally, entries, .. } = node_picture(&seen.local(id));
        let activity = Some(arrivals(seen, id).unwrap_or(status));
        let log = Log::new("number", sequence(seen, id, entries, sequencer.map(|it| it.1)));
        // The lane of the first sequencer lies between the others, so that its messages leave to both sides.
        let tier = u16::from(seen.is_manual() && !(1..=seen.node_count() / 2).contains(&id.0));
        figure.tiles.push(Tile { tier, activity, ..Tile::of(id, vec![tally.into(), log.into()]) });
    }
    let stable = running()
        .map(|(_, node)| node.stable)
        .chain(once_stable(seen, stable_quorum))
        .max()
        .unwrap_or(0);
    if stable > 0 {
        let mark = phrase!("known stable up to {0}", stable);
        let own = seen.of_each(|node| node.stable);
        figure
            .parts
            .push(Mark::new(mark, stable, own, &["“stable” means confirmed by a quorum"]).into());
    }
    let Some((id, node)) = sequencer else {
        figure.summary = "No node is the sequencer.".into();
        return figure;
    };
    figure.summary = phrase!("{0} is the sequencer of epoch {1}.", id, node.disk.epoch);
    if let Some(next) = node.disk.log.get(stable + 1) {
        let nodes: NodeSet =
            seen.ids().filter(|id| seen.disk(*id).log.get(next.number) == Some(next)).collect();
        let name = phrase!("on {0} of {1|log|logs}", nodes.len(), seen.node_count());
        let group = parts::quorum(&name, nodes, stable_quorum, "a quorum");
        figure.parts.push(Group { index: Some(next.number), ..group }.into());
    }
    figure
}

/// The last message that was delivered as stable, even if the nodes that delivered it have crashed.
fn once_stable(seen: &Seen<'_>, quorum: u32) -> Option<u64> {
    let last = seen.ghost().order.last()?;
    let holders = seen.ids().filter(|id| {
        seen.local(*id).rules.contains(rules::DELIVER_ONLY_STABLE)
            && seen.disk(*id).log.get(last.number).is_some_and(|own| own.cast == last.cast)
    });
    (holders.count() >= quorum as usize).then_some(last.number)
}

/// A label with the order in which the messages of a short log reached a replica; `None` unless each arrived
/// in a separate step.
fn arrivals(seen: &Seen<'_>, id: NodeId) -> Option<Phrase> {
    let log = &seen.disk(id).log;
    let node = seen.node(id).filter(|node| matches!(node.role, Role::Replica))?;
    if !(2..=ARRIVALS_MAX).contains(&log.len()) || !node.early.is_empty() {
        return None;
    }
    let age = |number: u64| {
        let logged = received(seen.disk(id), None, number);
        let has = |past: &Seen<'_>| received(past.disk(id), past.node(id), number) == logged;
        seen.since_start(id).take_while(has).count()
    };
    let ages: Vec<usize> = (1..=log.len()).map(age).collect();
    let mut order = vec![String::new(); ages.len()];
    for (number, age) in (1_u64..).zip(&ages) {
        order[ages.iter().filter(|other| *other > age).count()] = number.to_string();
    }
    (!order.iter().any(String::is_empty)).then(|| phrase!("received {0}", order.join(", ")))
}

/// Adds the messages that arrived out of order to a node's entries, and shows each entry as delivered or held
/// back.
fn sequence(
    seen: &Seen<'_>,
    id: NodeId,
    mut cells: Vec<Entry>,
    sequencer: Option<&Node>,
) -> Vec<Entry> {
    let (disk, node) = (seen.disk(id), seen.node(id));
    let last_early = node.and_then(|node| node.early.keys().next_back().copied()).unwrap_or(0);
    let early = |number| (number > disk.log.len()).then(|| known_entry(disk, node, number));
    cells.retain(|cell| cell.first + LOG_CELLS_MAX > last_early);
    cells.append(&mut parts::last_entries(last_early, LOG_CELLS_MAX, &early));
    let sequencer = sequencer.filter(|sequencer| sequencer.disk.epoch >= disk.epoch);
    for cell in &mut cells {
        let number = cell.first;
        let Some(entry) = received(disk, node, number) else { continue };
        // The message overtook one with a lower number, so this node's order of receipt differs from that of
        // delivery.
        let came_early = seen
            .since_start(id)
            .filter_map(|past| past.node(id)?.early.get(&number))
            .any(|early| **early == *entry);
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
        (cell.note, cell.state) = (note.into(), state);
    }
    cells
}
