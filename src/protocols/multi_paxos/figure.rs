//! The figure of Multi-Paxos: the slots of all nodes aligned. Each is decided by itself, so there are holes.

use super::state::Disk;
use super::{Command, MultiPaxos, Node, Role};
use crate::model::card::Card;
use crate::model::ids::{NodeId, NodeSet};
use crate::model::picture::{
    Arrangement, CellState, Entry, Group, Log, Mark, Part, Picture, Tally, Tile,
};
use crate::protocol::observation::Observation;
use crate::protocols::parts::{self, LOG_CELLS_MAX};
use stdx::worded;

type Seen<'a> = Observation<'a, MultiPaxos>;

pub fn figure(seen: &Seen<'_>) -> Picture {
    let mut figure = Picture::new(Arrangement::Rows);
    for id in seen.ids() {
        let (disk, node) = (seen.disk(id), seen.node(id));
        let last = last_slot(disk, node);
        let mut cells = Vec::new();
        for slot in last.saturating_sub(LOG_CELLS_MAX) + 1..=last {
            if is_filled_hole(seen, id, slot) {
                cells.push(Entry::new(slot, "hole".to_owned(), 0, CellState::Gone));
            }
            cells.push(cell(seen, id, slot));
        }
        let log = Log::new("slot", cells).into();
        let status = match node.map(|node| &node.role) {
            Some(Role::Candidate(_)) => "phase 1: prepare",
            Some(Role::Leader(_)) => "leader, in phase 2",
            _ => "acceptor",
        };
        let promises = node.and_then(promises).unwrap_or_default().into();
        let is_hub = node.and_then(Node::own_ballot).is_some();
        let activity = Some(status.to_owned());
        figure.tiles.push(Tile { is_hub, activity, ..Tile::of(id, vec![promises, log]) });
    }
    let running = || seen.ids().filter_map(|id| Some((id, seen.node(id)?)));
    let executed = running().map(|(_, node)| node.executed).max().unwrap_or(0);
    let mark = worded!("executed up to slot {0}", executed);
    figure.parts.push(Mark::new(mark, executed, &["dashed: not known to be chosen"]).into());
    let highest = running()
        .filter_map(|(id, node)| Some((id, node, node.own_ballot()?)))
        .max_by_key(|it| it.2);
    figure.summary = match highest {
        None => "No node leads.".to_owned(),
        Some((id, node, ballot)) if node.is_leader() => {
            worded!("{0} leads ballot {1}.", id, ballot)
        }
        Some((id, _, ballot)) => worded!("{0} asks for promises for ballot {1}.", id, ballot),
    };
    figure.parts.extend(highest.and_then(|(_, node, _)| acceptors(seen, node)));
    figure.add_bystanders(seen.quiet_clients(|record| !record.operation.is_read()));
    figure
}

fn promises(node: &Node) -> Option<Tally> {
    let Role::Candidate(own) = &node.role else { return None };
    Some(Tally::new("promises", node.quorums.phase_1, own.promised))
}

/// True if a no-op stands where the node has lately had a hole.
fn is_filled_hole(seen: &Seen<'_>, id: NodeId, slot: u64) -> bool {
    let is_hole = |past: Seen<'_>| {
        let accepted = &past.disk(id).accepted;
        accepted.get(slot).is_none() && accepted.last() > slot
    };
    seen.disk(id).accepted.get(slot).is_some_and(|own| matches!(*own.command, Command::NoOp))
        && seen.backwards().any(is_hole)
}

fn last_slot(disk: &Disk, node: Option<&Node>) -> u64 {
    disk.accepted.last().max(node.map_or(0, |node| node.decided.last()))
}

/// A slot as its node knows it, and the command in it.
fn known_entry<'a>(
    disk: &'a Disk,
    node: Option<&'a Node>,
    slot: u64,
) -> (Entry, Option<&'a Command>) {
    let (decided, accepted) =
        (node.and_then(|node| node.decided.get(slot)), disk.accepted.get(slot));
    let Some(command) = decided.or(accepted.map(|own| &own.command)) else {
        return (Entry::new(slot, "hole".to_owned(), 0, CellState::Missing), None);
    };
    let state = if decided.is_some() { CellState::Settled } else { CellState::Open };
    let mut entry = match &**command {
        Command::Request(request) => Entry::of_operation(slot, &request.operation, 0, state),
        Command::NoOp => Entry::no_op(slot, 0, state),
    };
    match accepted.filter(|own| own.command == *command) {
        Some(own) => entry.colour = own.ballot.number(),
        // A decision carries no ballot.
        None => entry.note.push_str("learned"),
    }
    (entry, Some(command))
}

/// A slot, marked if some node has decided another command for it.
fn cell(seen: &Seen<'_>, id: NodeId, slot: u64) -> Entry {
    let (entry, command) = known_entry(seen.disk(id), seen.node(id), slot);
    let mut decisions = seen.ids().filter_map(|id| seen.node(id)?.decided.get(slot));
    match (entry.state, decisions.any(|other| Some(&**other) != command)) {
        (CellState::Settled, true) => Entry { state: CellState::Bad, ..entry },
        (CellState::Open, true) => {
            Entry { state: CellState::Conflict, note: "superseded".to_owned(), ..entry }
        }
        _ => entry,
    }
}

/// The nodes that have accepted a leader's first open proposal.
fn acceptors(seen: &Seen<'_>, node: &Node) -> Option<Part> {
    let Role::Leader(leader) = &node.role else { return None };
    let (slot, proposal) = leader.proposals.first_key_value()?;
    let has = |id: &NodeId| {
        let own = seen.disk(*id).accepted.get(*slot);
        own.is_some_and(|own| own.ballot == leader.ballot && own.command == proposal.command)
    };
    let nodes: NodeSet = seen.ids().filter(has).collect();
    let name = worded!("accepted by {0} of {1}", nodes.len(), seen.node_count());
    let group = parts::quorum(&name, nodes, node.quorums.phase_2, "a quorum: chosen");
    (!nodes.is_empty()).then(|| Group { index: Some(*slot), ..group }.into())
}

/// The card of a running node, or of the disk that a crashed one has left.
pub fn card(disk: &Disk, node: Option<&Node>) -> Card {
    node.map_or_else(Card::default, activity)
        .with_entries(last_slot(disk, node), &|slot| Some(known_entry(disk, node, slot).0))
}

fn activity(node: &Node) -> Card {
    match &node.role {
        Role::Replica => match node.leader {
            Some(leader) => Card::of(worded!("follows {0}", leader)),
            None => Card::of("waits for a leader"),
        },
        Role::Candidate(_) => Card::of("wants to lead").with_tally(promises(node)),
        Role::Leader(_) => Card::of("leads"),
    }
}
