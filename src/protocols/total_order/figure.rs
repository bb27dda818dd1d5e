//! The figure of total order broadcast: the sequence at every replica, delivered or held back.
//! A manual run is drawn in lanes, which show the order of arrival. Where time passes, heartbeats would
//! fill them.

use super::{Node, Role, TotalOrder, card, rules};
use crate::model::figure::{Arrangement, Cell, CellState, Figure, Part, PartKind, Tile};
use crate::model::ids::{NodeId, NodeSet};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, LOG_CELLS_MAX};
use stdx::worded;

type Seen<'a> = Observation<'a, TotalOrder>;

/// The most numbers that fit below a node's name.
const ARRIVALS_MAX: u64 = 3;

pub fn figure(seen: &Seen<'_>) -> Figure {
    let arrangement = if seen.is_manual() { Arrangement::Lanes } else { Arrangement::Rows };
    let mut figure = Figure { arrangement, ..Figure::default() };
    let (stable_quorum, collect_quorum) = rules::quorums(seen.node_count(), seen.settings());
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let sequencer =
        running().filter(|(_, node)| node.is_sequencer()).max_by_key(|(_, it)| it.disk.epoch);
    for id in seen.ids() {
        let (status, tally) = match seen.node(id).map(|node| &node.role) {
            Some(Role::Collector(own)) => {
                ("collects logs", parts::tally("logs", collect_quorum, own.heard))
            }
            Some(Role::Sequencer { .. }) => ("sequencer", parts::no_tally()),
            Some(Role::Recovering(_)) => ("recovering", parts::no_tally()),
            _ => ("replica", parts::no_tally()),
        };
        let log =
            Part::new(PartKind::Log, "number", 0, sequence(seen, id, sequencer.map(|it| it.1)));
        let arrivals = if status == "replica" { arrivals(seen, id) } else { None };
        let status = Some(arrivals.unwrap_or_else(|| status.to_owned()));
        // The lane of the first sequencer lies between the others, so that its messages leave to both sides.
        let tier = u16::from(seen.is_manual() && !(1..=seen.node_count() / 2).contains(&id.0));
        figure.tiles.push(Tile { tier, status, ..Tile::of(id, vec![tally, log]) });
    }
    let stable = running().map(|(_, node)| node.stable).max().unwrap_or(0);
    if stable > 0 {
        let mark = worded!("known stable up to {0}", stable);
        figure.parts.push(Part::new(PartKind::Mark, &mark, stable, Vec::new()));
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
        figure.parts.push(parts::quorum(&name, next.number, nodes, stable_quorum, "a quorum"));
    }
    figure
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
        seen.backwards().take_while(has).count()
    };
    let ages: Vec<usize> = (1..=log.len()).map(age).collect();
    let mut order = vec![String::new(); ages.len()];
    for (number, age) in (1_u64..).zip(&ages) {
        order[ages.iter().filter(|other| *other > age).count()] = number.to_string();
    }
    (!order.iter().any(String::is_empty)).then(|| worded!("received {0}", order.join(", ")))
}

/// What a node has received, with the gaps before what came early.
fn sequence(seen: &Seen<'_>, id: NodeId, sequencer: Option<&Node>) -> Vec<Cell> {
    let (disk, node) = (seen.disk(id), seen.node(id));
    let early = node.and_then(|node| node.early.keys().next_back().copied());
    let last = disk.log.len().max(early.unwrap_or(0));
    let sequencer = sequencer.filter(|sequencer| sequencer.disk.epoch >= disk.epoch);
    let cell = |number: u64| {
        let Some(entry) = disk.log.get(number).or_else(|| node?.early.get(&number)) else {
            return Cell::entry(number, "gap".to_owned(), 0, CellState::Missing);
        };
        // It overtook a lower number: this node received in another order than it delivers.
        let came_early = seen
            .backwards()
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
        Cell { note: note.to_owned(), ..Cell::entry(number, card::text(entry), entry.epoch, state) }
    };
    (last.saturating_sub(LOG_CELLS_MAX) + 1..=last).map(cell).collect()
}
